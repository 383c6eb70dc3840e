"""The display state of replication between two clusters in a simulation: the arrows and the sites' roles.

Each replicated VM belongs to the arrow that leaves the site with its valid copy. While a planned failover has moved
two of five VMs, an arrow for three points to the standby site, and one for two points back. An unplanned failover ends
a VM's replication until it is reversed, so that VM belongs to neither arrow.
"""

from collections.abc import Iterable
from copy import replace

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.base.units import duration_text
from designer.drawing.symbols.display_state import DisplayState, Health, ReplicaArrow, VmStatus, standby_key
from designer.engine.kernel.state import REPLICA, ClusterState, PartHealth, ReplicaState, ReplicaStatus, VmCondition
from designer.engine.kernel.timeline import Interval
from designer.engine.narration.replica import backlog_text
from designer.infrastructure.two_clusters.clusters import Clusters, clusters_of
from designer.model.design import Design


def with_replica(
    shown: DisplayState, design: Design, state: ClusterState, intervals: Iterable[Interval]
) -> DisplayState:
    """Add the standby's witness, the arrows and the roles."""
    if (replica := state.replica) is None:
        return shown
    shown = _with_standby_witness(shown, replica)
    clusters = clusters_of(design)

    # Sort the VMs by the direction in which they replicate.
    replicated = {vm.id for vm in clusters.replicated}
    at_primary = replicated.difference(replica.at_standby)
    forth = at_primary.difference(replica.unreversed)
    back = set(replica.at_standby).difference(replica.unreversed)
    arrived = {vm_id for vm_id in replicated if shown.vms[vm_id].node in clusters.standby.node_ids}

    # A VM that leaves sends its last changes, until its replication is reversed.
    writing = _writing_vms(shown, state, replica)
    leaving = {vm.id for vm in state.vms if vm.is_held_off or vm.condition is VmCondition.STOPPING}
    idle = ReplicaArrow(clusters.has_path and _both_ends_work(clusters, shown), note=_note(replica, intervals))
    arrow = _sent_by(idle, replica, forth & (writing | (leaving - arrived)))
    arrow = replace(arrow, vms=len(forth) if arrow.is_sending or back else None)
    reverse = _sent_by(idle, replica, back & (writing | (leaving & arrived)))
    reverse = replace(reverse, is_reversed=True, vms=len(back) or None)

    # After an unplanned failover of all VMs, the arrow keeps the direction that it last had.
    is_only_reversed = not forth and bool(back or at_primary)
    staying = _staying_vms(shown, replica, at_primary)
    return replace(
        shown,
        replica=reverse if is_only_reversed else arrow,
        replica_back=reverse if back and forth else None,
        captions=_roles(clusters, staying, is_reversed=bool(back)) if arrived else {},
    )


def with_backlog_of(state: ClusterState, later: ClusterState) -> ClusterState:
    """Give the state the backlog of a later one, if replicas are behind in both."""
    now, then = state.replica, later.replica
    if now is None or then is None or not (now.behind and then.behind):
        return state
    return replace(state, replica=replace(now, backlog_mb=then.backlog_mb))


def _with_standby_witness(shown: DisplayState, replica: ReplicaState) -> DisplayState:
    witness = replica.standby_witness
    if witness is None or witness.health is not PartHealth.DOWN:
        return shown
    health = Health.OFF if witness.is_switched_off else Health.DOWN
    return replace(shown, health={**shown.health, standby_key(witness.id): health})


def _writing_vms(shown: DisplayState, state: ClusterState, replica: ReplicaState) -> set[str]:
    """Return the VMs that run, except those whose initial replication is interrupted."""
    running = {vm_id for vm_id, vm in shown.vms.items() if vm.status in {VmStatus.RUNNING, VmStatus.UNREACHABLE}}
    is_transferring = state.procedure_of(REPLICA) is not None
    return running if is_transferring else running.difference(replica.copying)


def _staying_vms(shown: DisplayState, replica: ReplicaState, at_primary: set[str]) -> set[str]:
    """Return the VMs that keep the primary site in production. After an unplanned failover, failed ones do not."""
    if not replica.unreversed:
        return at_primary
    return {vm_id for vm_id in at_primary if shown.vms[vm_id].status is not VmStatus.FAILED}


def _sent_by(arrow: ReplicaArrow, replica: ReplicaState, writers: set[str]) -> ReplicaArrow:
    """Return the arrow of one direction, in which these VMs have changes to send."""
    senders = writers - _stalled(replica)
    is_disturbed = bool(replica.behind or replica.unreversed or replica.copying)
    is_halted = not senders and (is_disturbed or replica.status is ReplicaStatus.STOPPED)
    return replace(arrow, is_flowing=arrow.is_flowing and not is_halted, is_sending=bool(senders))


def _stalled(replica: ReplicaState) -> set[str]:
    """Return the VMs that send nothing although they run."""
    first_mb, last_mb = replica.backlog_mb
    is_sent = replica.is_outrun or last_mb < first_mb or replica.status is ReplicaStatus.CATCHING_UP
    return {*replica.resync_due, *(() if is_sent else replica.behind)}


def _both_ends_work(clusters: Clusters, shown: DisplayState) -> bool:
    """Whether each cluster has storage and, unless the arrays replicate, a node that runs."""
    ends = (clusters.primary, clusters.standby)
    stores = [{array.id for array in end.arrays} | {pool.id for pool in end.pools} for end in ends]
    hosts = [] if clusters.copies_volumes else [set(end.node_ids) for end in ends]
    down = {key for key, health in shown.health.items() if health.is_down}
    return all(parts - down for parts in stores + hosts if parts)


def _roles(clusters: Clusters, staying: set[str], *, is_reversed: bool) -> dict[str, Message]:
    """Name the sites once a VM has failed over. The primary is a standby only if changes are replicated to it."""
    primary, standby = clusters.primary.nodes[0].site, clusters.standby.nodes[0].site
    if any(vm.id in staying for vm in clusters.recovered):
        return dict.fromkeys((primary, standby), msg_in("a site", "partly production"))
    former = msg_in("a site", "standby") if is_reversed else msg_in("a site", "former production")
    return {primary: former, standby: msg_in("a site", "production")}


def _note(replica: ReplicaState, intervals: Iterable[Interval]) -> Message | None:
    """Return the data lost, the backlog as far as it has grown or shrunk, or the count of unprotected VMs."""
    status, (first_mb, last_mb) = replica.status, replica.backlog_mb
    if status is ReplicaStatus.FAILED_OVER:
        lost_us = replica.latest_lost_us
        return msg("data lost") if lost_us is None else msg("up to {time} lost", time=duration_text(lost_us))
    if replica.copying:
        return msg("initial replication")
    if replica.behind:
        share = next((interval.fraction for interval in intervals if interval.subject == REPLICA), 0.0)
        backlog_mb = first_mb + share * (last_mb - first_mb)
        return msg("{size} behind", size=backlog_text(backlog_mb / 1000)) if backlog_mb else msg("falling behind")
    return msg_n("{n} VM to resync", "{n} VMs to resync", len(replica.resync_due)) if replica.resync_due else None
