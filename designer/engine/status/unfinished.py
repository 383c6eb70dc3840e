"""Find the actions that were refused or left something behind, unless the rest of the run has made up for it.

A refused "Resume P1" no longer matters once P1 is not paused, and a VM that could not return no longer matters once it
is at home. So each action is judged by its aim in the final state, and by the actions after it.
"""

from collections.abc import Iterator

from designer.engine.kernel.guest_status import GuestStatus, guest_status, is_running
from designer.engine.kernel.queries import running_in_quarantine
from designer.engine.kernel.state import ClusterState, NodeStatus
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.status.facts import FactReader, ReplicaGap
from designer.model.design import Design
from designer.model.scenario import KINDS_WITH_DESTINATION, Action, ActionKind

_RETURNS = frozenset({ActionKind.RESUME, ActionKind.FAILBACK})
_DEPARTURES = frozenset({ActionKind.DRAIN, ActionKind.EVACUATE, ActionKind.SHUTDOWN})


def unfinished_actions(design: Design, timeline: Timeline) -> Iterator[ActionResult]:
    """Yield the results of the actions that remain unfinished, in order. A repeated action counts by its last try."""
    results = timeline.actions
    last_tries = {result.action.command: place for place, result in enumerate(results)}
    for place in sorted(last_tries.values()):
        result, later = results[place], results[place + 1 :]
        if result.refusal is not None and result.action.kind is ActionKind.END_TEST:
            # The test was refused itself, or is over already.
            is_over = bool(later) or any(earlier.action.kind is ActionKind.TEST_FAILOVER for earlier in results)
        elif result.refusal is not None:
            is_over = bool(later) and _is_aim_reached(design, timeline.end, result.action)
        else:
            left = set(result.stayed).difference(*(other.moved for other in later))
            if result.action.kind is ActionKind.PLANNED_FAILOVER:
                left -= _running_at_other_site(design, timeline.state_after(result.steps.start - 1), timeline.end)
            is_over = all(bool(later) and _is_in_place(design, timeline.end, result.action, key) for key in left)
        if not is_over:
            yield result


def _running_at_other_site(design: Design, before: ClusterState, end: ClusterState) -> set[str]:
    site_of = design.site_by_node
    moved = (new for old, new in zip(before.vms, end.vms, strict=True) if site_of[old.node] != site_of[new.node])
    return {vm.id for vm in moved if is_running(end, vm)}


def _is_aim_reached(design: Design, end: ClusterState, action: Action) -> bool:
    """Whether the final state is what a refused action was to bring about."""
    nodes = [end.node(node_id) for node_id in node_ids_of(design, action.target)]
    vms = [vm for vm in end.vms if vm.id == action.target]
    all_run = all(is_running(end, vm) for vm in end.vms)
    aims = {
        ActionKind.RESUME: not any(node.paused for node in nodes),
        ActionKind.START: all(node.condition is not NodeStatus.DOWN for node in nodes)
        and all(is_running(end, vm) for vm in vms),
        ActionKind.SHUTDOWN: all(node.is_switched_off for node in nodes) and all(vm.is_shut_down for vm in vms),
        ActionKind.DRAIN: all(node.paused for node in nodes),
        ActionKind.EVACUATE: all(node.paused for node in nodes),
        ActionKind.FAILBACK: all(vm.node == design.vm(vm.id).node for vm in end.vms),
        ActionKind.FAILOVER: all_run,
        ActionKind.REPAIR: all_run,
        ActionKind.RESTORE: all(is_running(end, vm) for vm in vms) if vms else all_run,
        ActionKind.REVERSE: all(fact.detail is not ReplicaGap.UNREVERSED for fact in FactReader(design).facts(end)),
        ActionKind.CANCEL: True,
        ActionKind.CLEAR_QUARANTINE: action.target not in running_in_quarantine(end),
    }
    if vms and action.kind in KINDS_WITH_DESTINATION:
        return vms[0].node == action.to
    return aims.get(action.kind, False)


def _is_in_place(design: Design, end: ClusterState, action: Action, key: str) -> bool:
    """Whether it no longer matters that the action has left the VM or volume ``key`` behind."""
    vm = next((vm for vm in end.vms if vm.id == key), None)
    if action.kind in _DEPARTURES:
        nodes = [end.node(node_id) for node_id in node_ids_of(design, action.target)]
        is_back_in_service = not any(node.paused or node.is_switched_off for node in nodes)
        has_left = vm is not None and (
            vm.node not in {node.id for node in nodes} or guest_status(end, vm) is GuestStatus.SHUT_DOWN
        )
        return is_back_in_service or has_left
    if action.kind not in _RETURNS:
        return vm is not None and vm.node == action.to
    if vm is not None:
        return vm.node == design.vm(key).node
    return any(pair.id == key and pair.writable == design.lun(key).writable_array for pair in end.pairs)


def node_ids_of(design: Design, element_id: str) -> list[str]:
    """Return the node with this id, or the nodes of the site."""
    return [node.id for node in design.nodes if element_id in {node.id, node.site}]
