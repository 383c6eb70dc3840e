"""Which actions of a procedure have nothing to do in a state. A generated scenario leaves them out."""

from collections.abc import Callable

from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.state import ClusterState
from designer.engine.status.unfinished import node_ids_of
from designer.infrastructure.storage.arbitration import lacks_preference
from designer.infrastructure.storage.pair import REPLICATING_STATES
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.fault_syntax import LossKind, format_target, parse_target
from designer.runbook.timing.rehearsal import vms_away


def what_is_left(design: Design, state: ClusterState, action: Action, *, is_returning: bool) -> Action | None:
    """Return the action without the pairs that replicate already, or None if nothing of it is left to do."""
    if action.kind is not ActionKind.REPAIR:
        return None if _is_needless(design, state, action, is_returning=is_returning) else action
    replicating = {pair.id for pair in state.pairs if pair.state in REPLICATING_STATES}
    (losses,) = parse_target(action.target, design)
    left = tuple(loss for loss in losses if loss.kind is not LossKind.PAIR or loss.id not in replicating)
    return action.evolve(target=format_target((left,))) if left else None


def _is_needless(design: Design, state: ClusterState, action: Action, *, is_returning: bool) -> bool:
    if action.kind is ActionKind.PREFER:
        return is_returning and _has_own_volumes(design, state, action.target)
    if action.kind is ActionKind.PLANNED_FAILOVER:
        return is_returning and _are_vms_at_their_sites(design, state)
    is_done = _IS_DONE.get(action.kind)
    return is_done is not None and is_done(design, state, action)


def _are_vms_at_their_sites(design: Design, state: ClusterState) -> bool:
    return all(design.node(vm.node).site == design.node(design.vm(vm.id).node).site for vm in state.vms)


def _is_evacuated(design: Design, state: ClusterState, action: Action) -> bool:
    return all(state.node(node_id).paused for node_id in node_ids_of(design, action.target))


def _is_resumed(design: Design, state: ClusterState, action: Action) -> bool:
    return not any(state.node(node_id).paused for node_id in node_ids_of(design, action.target))


def _has_weight(design: Design, state: ClusterState, action: Action) -> bool:
    weight = state.node(action.target).weight
    return action.vote == (design.node(action.target).votes if weight is None else weight)


def _is_witness_there(design: Design, state: ClusterState, action: Action) -> bool:
    is_return = design.witness is not None and action.target == design.witness.id
    return state.temporary_share == (() if is_return else (action.target,))


def _is_volume_there(design: Design, state: ClusterState, action: Action) -> bool:
    writable = state.pair(action.target).writable
    return writable is not None and design.site_of(writable) == design.node(action.to or "").site


def _has_own_volumes(design: Design, state: ClusterState, array_id: str) -> bool:
    """Whether every volume that prefers the array in the design does so now."""
    own = (lun for lun in mirrored_volumes(design) if lun.writable_array == array_id and not lacks_preference(lun))
    return all(state.pair(lun.id).writable == array_id for lun in own)


def _is_all_home(design: Design, state: ClusterState, _: Action) -> bool:
    writable = {pair.id: pair.arrays_writable for pair in state.pairs}
    are_volumes_home = all(lun.writable_array in writable[lun.id] for lun in design.luns if lun.csv)
    return are_volumes_home and not vms_away(design, state)


def _is_reversed(_design: Design, state: ClusterState, _action: Action) -> bool:
    """Whether there is no replication to reverse, which only an unplanned failover leaves."""
    return not state.replica_losses


def _is_off(_: Design, state: ClusterState, action: Action) -> bool:
    return not is_powered_on(state, state.vm(action.target))


def _is_running(_: Design, state: ClusterState, action: Action) -> bool:
    return is_powered_on(state, state.vm(action.target))


_IS_DONE: dict[ActionKind, Callable[[Design, ClusterState, Action], bool]] = {
    ActionKind.EVACUATE: _is_evacuated,
    ActionKind.RESUME: _is_resumed,
    ActionKind.VOTE: _has_weight,
    ActionKind.MOVE_WITNESS: _is_witness_there,
    ActionKind.MOVE_VOLUME: _is_volume_there,
    ActionKind.FAILBACK: _is_all_home,
    ActionKind.REVERSE: _is_reversed,
    ActionKind.SHUTDOWN: _is_off,
    ActionKind.START: _is_running,
}
"""The steps shut down and start only VMs. Nodes and sites are switched off without asking here."""
