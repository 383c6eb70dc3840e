"""What a repair does not put right, and what an administrator must do about it.

When a site is back, a client expects everything to be as before. But its VMs stay where they restarted, and some
arrays do not resume replication. The ending says so, or the picture would look like a fault of the design.
"""

from collections.abc import Collection, Iterator

from designer.base.texts import Message, msg, msg_n
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, NodeStatus
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.names import vms_text, volumes_text
from designer.engine.status.run_status import RunStatus
from designer.infrastructure.storage.access import replication_up
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.model.array import PairState
from designer.model.design import Design

_RESUMABLE = frozenset({PairState.PARTITIONED, PairState.SUSPENDED, PairState.FAILED_OVER, PairState.R1_UPDATED})


def resumable_pairs(design: Design, state: ClusterState) -> list[str]:
    """Return the pairs whose replication is stopped although their two stores are connected."""
    down = down_of(state)
    stopped = (pair.id for pair in state.pairs if pair.state in _RESUMABLE)
    return [lun_id for lun_id in stopped if replication_up(design, down, design.lun(lun_id))]


def awaiting_resume(design: Design, state: ClusterState) -> list[str]:
    """Return the data volumes whose replication could be resumed, and on which no procedure works."""
    busy: set[str | None] = set()
    for procedure in state.procedures:
        busy.add(procedure.subject)
        busy.update(stage.pair for stage in procedure.stages)
    logs = log_volumes(design)
    return [lun_id for lun_id in resumable_pairs(design, state) if lun_id not in busy and lun_id not in logs]


def after_repair_texts(design: Design, timeline: Timeline, status: RunStatus) -> Iterator[Message]:
    """Yield a sentence for each thing that only an administrator can put back at the end of the run."""
    end = timeline.end
    if lun_ids := awaiting_resume(design, end):
        volumes = volumes_text(design, lun_ids)
        yield msg("Replication of {volumes} stays stopped until an administrator resumes it.", volumes=volumes)
    if lun_ids := _volumes_left_behind(design, end, status.unprotected):
        yield msg_n(
            "{volumes} stays at the other site until an administrator moves it back.",
            "{volumes} stay at the other site until an administrator moves them back.",
            len(lun_ids),
            volumes=volumes_text(design, lun_ids),
        )

    returned = _returned_nodes(timeline) if status.away else set()
    new_vms = () if end.backup is None else end.backup.new_vms  # the status says that these do not return
    away = [vm_id for vm_id in status.away if design.vm(vm_id).node in returned and vm_id not in new_vms]
    at_standby = () if end.replica is None else end.replica.at_standby
    if vm_ids := [vm_id for vm_id in away if vm_id in at_standby]:
        yield msg_n(
            "{who} returns to the primary site only with a planned failover.",
            "{who} return to the primary site only with a planned failover.",
            len(vm_ids),
            who=vms_text(design, vm_ids),
        )
    if vm_ids := [vm_id for vm_id in away if vm_id not in at_standby and _has_manual_failback(design, vm_id)]:
        yield msg_n(
            "Automatic failback is off, so {who} returns only when an administrator moves it back.",
            "Automatic failback is off, so {who} return only when an administrator moves them back.",
            len(vm_ids),
            who=vms_text(design, vm_ids),
        )


def _volumes_left_behind(design: Design, state: ClusterState, unprotected: Collection[str]) -> list[str]:
    """Return the protected volumes that have changed sides, so that VMs on their own nodes have redirected access."""
    used: set[str] = set()
    for vm in state.vms:
        if vm.through and vm.node == design.vm(vm.id).node:
            used.update(design.vm(vm.id).luns)
    protected = (lun for lun in design.luns if lun.id in used and lun.id not in unprotected)
    return [lun.id for lun in protected if lun.writable_array not in state.pair(lun.id).arrays_writable]


def _returned_nodes(timeline: Timeline) -> set[str]:
    """Return the nodes that were down or out of their cluster during the run, and accept VMs at its end."""
    ready = _members(timeline.end).difference(node.id for node in timeline.end.nodes if node.paused)
    always_there = set(ready)
    before = timeline.start
    for step in timeline.steps:
        if step.state.nodes is not before.nodes or step.state.quorums != before.quorums:
            always_there &= _members(step.state)
        before = step.state
    return ready - always_there


def _members(state: ClusterState) -> set[str]:
    running = {node.id for node in state.nodes if node.condition is NodeStatus.UP}
    return {node_id for quorum in state.quorums for node_id in quorum.active_members if node_id in running}


def _has_manual_failback(design: Design, vm_id: str) -> bool:
    group = design.group_of(vm_id)
    return group is not None and not group.auto_failback
