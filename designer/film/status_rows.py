"""The four figures of Status, as the window and the exported films show them in every run."""

from msgspec import Struct

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.base.units import duration_text
from designer.drawing.graphics.ink import Role
from designer.engine.backup.job import usable_backups
from designer.engine.kernel.guest_status import GuestStatus
from designer.engine.kernel.state import ClusterState, NodeStatus, VmCondition, VmData
from designer.engine.status.run_status import RunStatus, whole_sites_down
from designer.film.failed_parts import FailedParts, has_lost_protected_vm
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.copies import has_redundancy
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design

NOT_AS_DESIGNED = msg("Differences from the design")
_VMS, _QUORUM = msg_in("status", "VMs"), msg_in("status", "Quorum")
_SECOND_COPY, _DATA_LOST = msg_in("status", "Second copy"), msg_in("status", "Data lost")
_ALL_COPIES = msg_in("status", "Fully mirrored")


class StatusRow(Struct, frozen=True):
    """One figure of Status, such as "Quorum: 5 of 5 votes".

    ``role`` rates the value: ``ONLINE``, ``PENDING`` or ``FAILED``, or ``DIM`` where there is nothing to rate.
    """

    name: Message
    value: Message
    role: Role


def status_rows(
    design: Design, state: ClusterState, status: RunStatus, planned_off: frozenset[str] = frozenset()
) -> tuple[StatusRow, ...]:
    """Return the rows for the ``status`` of a state. The VMs in ``planned_off`` may stay off, as their tier plans."""
    return _vms_row(state, status, planned_off), *cluster_rows(design, state, status)


def cluster_rows(design: Design, state: ClusterState, status: RunStatus) -> tuple[StatusRow, ...]:
    """Return all rows but that of the VMs."""
    return _quorum_row(design, state, status), _copy_row(design, state, status), _loss_row(design, state, status)


def _vms_row(state: ClusterState, status: RunStatus, planned_off: frozenset[str]) -> StatusRow:
    role = Role.PENDING if status.not_running else Role.ONLINE
    unplanned = {vm_id: guest for vm_id, guest in status.not_running if vm_id not in planned_off}
    is_paused_critical = (vm.condition is VmCondition.PAUSED_CRITICAL for vm in state.vms if vm.id in unplanned)
    if unplanned and (GuestStatus.DOWN in unplanned.values() or any(is_paused_critical)):
        role = Role.FAILED
    return running_row(status.running_count, status.vm_count, role)


def running_row(count: int, total: int, role: Role) -> StatusRow:
    return StatusRow(_VMS, msg("{count} of {total} running", count=count, total=total), role)


def _quorum_row(design: Design, state: ClusterState, status: RunStatus) -> StatusRow:
    """Build the row of the votes. Of two clusters, it shows the one that has quorum and runs more VMs."""

    def rank(place: int) -> tuple[bool, int]:
        hosted_count = sum(vm.node in clusters[place].node_ids for vm in state.vms)
        return bool(hosted_count and state.quorums[place].active_members), hosted_count

    clusters = each_cluster(design)
    place = max(range(len(clusters)), key=rank) if clusters[1:] else 0
    quorum = state.quorums[place]
    if is_single_host(clusters[place]):
        return StatusRow(_QUORUM, msg_in("quorum", "no cluster"), Role.DIM)
    if not status.has_quorum:
        return StatusRow(_QUORUM, msg_in("quorum", "lost"), Role.FAILED)
    gone = {node_id for node_id in quorum.active_members if state.node(node_id).condition is NodeStatus.DOWN}
    held = quorum.votes_held - sum(vote for node_id, vote in quorum.votes if node_id in gone)
    # A node that is shut down or started cleanly puts nothing in doubt, as long as a majority is there.
    if (gone or not quorum.settled) and (held < quorum.need or FailedParts(design, state).has_any):
        return StatusRow(_QUORUM, msg_in("quorum", "not yet decided"), Role.PENDING)
    if quorum.forced_by is not None:
        return StatusRow(_QUORUM, msg_in("quorum", "forced"), Role.PENDING)
    votes = msg_n("{held} of {n} vote", "{held} of {n} votes", quorum.total, held=held)
    return StatusRow(_QUORUM, votes, Role.ONLINE if held == quorum.total else Role.PENDING)


def _copy_row(design: Design, state: ClusterState, status: RunStatus) -> StatusRow:
    """Count the volumes that the design gives a second copy, or with two clusters the VMs."""
    if total := len(replicated_vms(design)):
        is_one_site_left = any(design.nodes_in(site_id) for site_id in whole_sites_down(design, state))
        count = 0 if is_one_site_left else max(total - len(status.without_replica), 0)
        value = msg_n("{count} of {n} VM", "{count} of {n} VMs", total, count=count)
    else:
        copied = {lun.id for lun in design.luns if has_redundancy(design, lun)}
        copied.difference_update(log_volumes(design))
        total, count = len(copied), len(copied.difference(status.unprotected))
        value = msg_n("{count} of {n} volume", "{count} of {n} volumes", total, count=count)
    if not total:
        return StatusRow(_SECOND_COPY, msg_in("second copy", "not designed"), Role.DIM)
    is_attacked = state.backup is not None and state.backup.has_encrypted_backups
    if count and is_attacked and any(vm.data is not VmData.SOUND for vm in state.vms):
        return StatusRow(_SECOND_COPY, msg_in("second copy", "does not help"), Role.FAILED)
    # A volume that has lost two of its four copies still has a second one.
    name = _ALL_COPIES if any(pool.copies > 2 for pool in design.pools) else _SECOND_COPY
    return StatusRow(name, value, Role.ONLINE if count == total else Role.PENDING)


def _loss_row(design: Design, state: ClusterState, status: RunStatus) -> StatusRow:
    """Build the row of lost data.

    Disks without any working copy come before lost changes, unless their VM's tier relies on backup.
    """
    if _has_vms_with(state, VmData.ENCRYPTED) and not usable_backups(design, state):
        return StatusRow(_DATA_LOST, msg_in("loss of data", "no working copy"), Role.FAILED)
    if _has_vms_with(state, VmData.ENCRYPTED) or _has_vms_with(state, VmData.RESTORING):
        return StatusRow(_DATA_LOST, msg_in("loss of data", "since the backup"), Role.FAILED)
    if has_lost_protected_vm(design, state):
        return StatusRow(_DATA_LOST, msg_in("loss of data", "no working copy"), Role.FAILED)
    if status.outdated_copy is not None:
        return StatusRow(_DATA_LOST, msg_in("loss of data", "since replication stopped"), Role.FAILED)
    if status.lost_us == 0:
        return StatusRow(_DATA_LOST, msg_in("loss of data", "none"), Role.ONLINE)
    value = msg("no bound") if status.lost_us is None else msg("up to {time}", time=duration_text(status.lost_us))
    return StatusRow(_DATA_LOST, value, Role.FAILED)


def _has_vms_with(state: ClusterState, data: VmData) -> bool:
    return state.backup is not None and any(vm.data is data for vm in state.vms)
