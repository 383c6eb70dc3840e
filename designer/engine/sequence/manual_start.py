"""Which VMs wait for an administrator to start them, and the actions that do so."""

from collections.abc import Iterable

from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import AWAITS_START, ClusterState
from designer.infrastructure.storage.access import reachable_arrays
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.failover.options import is_started_by_hand

_LONGEST_TARGET = 370
"""With its verb and its time, such an action is still short enough to be typed after ``--do``."""


def manual_starts(design: Design, state: ClusterState) -> list[Loss]:
    """Return a target of ``repair`` for each VM that its running cluster leaves off, although it could start.

    Such a VM is set to start manually, or has used up its failovers or its restarts.
    """
    left_off = [vm for vm in state.vms if vm.waits_for in AWAITS_START]
    if not left_off:
        return []
    down = down_of(state)
    running_clusters = [quorum for quorum in state.quorums if quorum.active_members]
    cluster_nodes = {node_id for quorum in running_clusters for node_id, _ in quorum.votes}
    members = [design.node(node_id) for quorum in running_clusters for node_id in quorum.active_members]
    reached = {store for node in members for store in reachable_arrays(design, down, node)}
    targets = []
    for vm in left_off:
        group = state.group_of(vm.id)
        has_faulty_resource = group is not None and bool(group.faults)
        reaches_luns = all(not reached.isdisjoint(design.lun(lun_id).arrays) for lun_id in design.vm(vm.id).luns)
        has_disks = reaches_luns or vm.id in _failed_over(state)  # a replica has its disks at the standby site
        if vm.node in cluster_nodes and has_disks and not has_faulty_resource:
            targets.append(Loss(LossKind.VM, vm.id))
    return targets


def configured_off_in(design: Design, state: ClusterState) -> frozenset[str]:
    """Return the VMs that could be started, and are off only because they are set to No auto start.

    One that an administrator has failed over to its replica is wanted, and so is not among them.
    """
    failed_over = _failed_over(state)
    startable = (design.vm(start.id) for start in manual_starts(design, state) if start.id not in failed_over)
    return frozenset(vm.id for vm in startable if is_started_by_hand(design, vm))


def _failed_over(state: ClusterState) -> tuple[str, ...]:
    return () if state.replica is None else state.replica.at_standby


def repair_actions(losses: Iterable[Loss | str]) -> tuple[Action, ...]:
    """Repair all at one instant, in as few actions as the length of a target allows."""
    targets: list[str] = []
    for word in map(str, losses):
        if targets and len(targets[-1]) + len(word) < _LONGEST_TARGET:
            targets[-1] += f"+{word}"
        else:
            targets.append(word)
    return tuple(Action(kind=ActionKind.REPAIR, target=target) for target in targets)
