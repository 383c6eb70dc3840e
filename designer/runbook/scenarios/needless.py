"""Which actions of a procedure have nothing to do in a state. A generated scenario leaves them out."""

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


def _is_needless(design: Design, state: ClusterState, action: Action, *, is_returning: bool) -> bool:  # noqa: C901, PLR0911, PLR0912 - one case for each kind of action
    target = action.target
    match action.kind:
        case ActionKind.PREFER if is_returning:
            own = (lun for lun in mirrored_volumes(design) if lun.writable_array == target)
            return all(state.pair(lun.id).writable == target for lun in own if not lacks_preference(lun))
        case ActionKind.PLANNED_FAILOVER if is_returning:
            return all(design.node(vm.node).site == design.node(design.vm(vm.id).node).site for vm in state.vms)
        case ActionKind.EVACUATE:
            return all(state.node(node_id).paused for node_id in node_ids_of(design, target))
        case ActionKind.RESUME:
            return not any(state.node(node_id).paused for node_id in node_ids_of(design, target))
        case ActionKind.VOTE:
            weight = state.node(target).weight
            return action.vote == (design.node(target).votes if weight is None else weight)
        case ActionKind.MOVE_WITNESS:
            is_return = design.witness is not None and target == design.witness.id
            return state.temporary_share == (() if is_return else (target,))
        case ActionKind.MOVE_VOLUME:
            array_id = state.pair(target).writable
            return array_id is not None and design.site_of(array_id) == design.node(action.to or "").site
        case ActionKind.FAILBACK:
            writable = {pair.id: pair.arrays_writable for pair in state.pairs}
            are_volumes_home = all(lun.writable_array in writable[lun.id] for lun in design.luns if lun.csv)
            return are_volumes_home and not vms_away(design, state)
        case ActionKind.REVERSE:  # only an unplanned failover leaves replication to reverse
            return not state.replica_losses
        # The steps shut down and start only VMs. Nodes and sites are switched off without asking here.
        case ActionKind.SHUTDOWN:
            return not is_powered_on(state, state.vm(target))
        case ActionKind.START:
            return is_powered_on(state, state.vm(target))
    return False
