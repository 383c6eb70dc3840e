"""Join the verdicts of the two clusters of a design (docs/storage/hyper-v-replica.md).

Each cluster is evaluated alone. What stays down at the primary is then failed over by an administrator.

If one of the primary's three nodes fails, its VMs restart on the other two and nothing is failed over. If the whole
primary site fails, its own verdict is that all VMs stay down, and the joined one that they start from their replicas.
"""

from collections.abc import Callable, Iterator, Mapping
from copy import replace
from operator import is_

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_n, sentences, with_full_stop
from designer.base.units import US_PER_MS
from designer.infrastructure.storage.failover_table import NO_COPY, DataLoss
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.clusters import Clusters, clusters_of, is_single_host
from designer.infrastructure.two_clusters.links import replica_mbit
from designer.infrastructure.two_clusters.sizing import ReplicaLoad, replica_load
from designer.model.design import Design
from designer.model.tiers import tier_groups
from designer.resilience.cluster.condition import Case, Condition, joined_condition
from designer.resilience.cluster.fault_syntax import Instant, newly_down
from designer.resilience.cluster.misfit_texts import replicas_off_text
from designer.resilience.cluster.outcome import Outcome, VmVerdict, affected, notable
from designer.resilience.evaluation.configured_off import configured_off_note, off_as_configured
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.reasons import reason
from designer.resilience.evaluation.summary import Verdict, as_outage_if_all_off, summed_up, with_uncovered, worst_of
from designer.resilience.failover.planned_off import not_failed_over, planned_off_text
from designer.resilience.failover.replica_failover import (
    failover_starts,
    in_cluster,
    lent_witness_loss,
    protected_vms,
    replica_hosts,
    sends_last_changes,
)

WAITING_LOSES_NOTHING = msg("Waiting for the repair instead of failing over loses no data.")
_Evaluate = Callable[[Design, tuple[Instant, ...], Condition], Verdict]


class _Replication(Struct, frozen=True):
    """How replication fares after an instant, for the VMs that have a replica and are not failed over."""

    running: set[str]
    behind: set[str]
    """The running VMs whose changes no longer reach the replica in time."""
    crashed: set[str]
    """The VMs whose log a crash has spoilt."""
    has_logs: bool
    backup_mbit: float | None
    """The rate of the slower link that replication has fallen back on, if it has."""


def join_verdicts(
    design: Design,
    before: Condition,
    instant: Instant,
    earlier: tuple[VmVerdict, ...],
    *,
    evaluate: _Evaluate,
) -> Verdict:
    """Evaluate one instant with the evaluator of a single cluster. A race within a site takes its default ending."""
    # 1. Evaluate each cluster alone.
    clusters = clusters_of(design)
    at_primary = in_cluster(clusters.primary, instant) + lent_witness_loss(clusters, instant)
    at_standby = in_cluster(clusters.standby, instant)
    primary = _evaluated(before.clusters[0].as_case(clusters.primary), at_primary, evaluate)
    standby = _evaluated(before.clusters[1].as_case(clusters.standby), at_standby, evaluate)
    down = before.down.plus(newly_down(design, before.down, instant))

    # 2. Fail over what stays down at the primary, except the VMs that are planned to stay off.
    planned_off = _planned_off(clusters, down, (*notable(primary.vms), *notable(standby.vms)))
    primary = replace(primary, vms=with_uncovered(primary.vms, planned_off))
    local = {vm.vm: vm for vm in primary.vms + standby.vms}
    loss = DataLoss.NONE if sends_last_changes(clusters, down) else DataLoss.INTERVAL
    moved = _failed_over(clusters, before, primary, standby, loss=loss)
    vms = _joined_vms(clusters, earlier, local, moved)

    # 3. Find the replicas that become stale.
    joined = joined_condition(design, down, (primary.after, standby.after))
    replication = _replication(clusters, before, joined, local=local, moved=moved)

    # 4. Record the condition from which the next failure starts.
    after = replace(
        joined,
        vms=joined.places_after({vm_id: verdict.node for vm_id, verdict in moved.items()}),
        stale=before.stale | replication.crashed | replication.behind,
        backup_mbit=before.backup_mbit if moved or replication.backup_mbit is None else replication.backup_mbit,
    )
    is_unprotected = bool(after.stale or moved)
    resync_due = tuple(vm.id for vm in clusters.replicated if vm.id in replication.crashed)

    is_intact_but_down = primary.outcome is Outcome.O and primary.data_loss is DataLoss.NONE
    can_wait = bool(moved and primary.pool) and is_intact_but_down
    configured = configured_off_note(design, off_as_configured(design, vms))
    reason = sentences(
        _cluster_text(clusters.primary, primary, moved, is_struck=bool(at_primary)),
        _cluster_text(clusters.standby, standby, {}, is_struck=bool(at_standby)),
        _own_vms_text(design, standby),
        *_failover_texts(clusters, moved),
        *(_left_behind_texts(clusters, moved, local) if primary.affected or planned_off else ()),
        planned_off_text(len(planned_off)) if planned_off else None,
        configured and with_full_stop(configured),
        WAITING_LOSES_NOTHING if can_wait else None,
        _protection_text(len(replication.behind), len(resync_due), has_logs=replication.has_logs),
        msg("Replication continues.") if replication.running and not is_unprotected else None,
    )

    quorum = primary.quorum if primary.quorum.standings else standby.quorum
    verdict = summed_up(vms, quorum, after, reason=reason, unprotected=is_unprotected)
    return replace(as_outage_if_all_off(design, verdict), resync_due=resync_due)


def _evaluated(intact: Case, instant: Instant, evaluate: _Evaluate) -> Verdict:
    return evaluate(intact.design, (instant,), intact.before) if instant else _undisturbed(intact, evaluate)


@memoize()
def _undisturbed(intact: Case, evaluate: _Evaluate) -> Verdict:
    """Return the verdict of a cluster in which nothing fails, which all failures at the other site share."""
    return evaluate(intact.design, ((),), intact.before)


def _planned_off(clusters: Clusters, down: Down, verdicts: tuple[VmVerdict, ...]) -> set[str]:
    """Return the VMs that stay down, and that the plan does not fail over."""
    staying_down = {vm.vm for vm in verdicts if vm.stays_down}
    never_ran = {vm.vm for vm in verdicts if vm.never_ran}
    return staying_down.intersection(not_failed_over(clusters, down, staying_down | never_ran))


@memoize(same=is_)
def _whole_load(design: Design) -> ReplicaLoad:
    """Return the load of all replicated VMs, which is the same for every failure."""
    return replica_load(design)


def _replication(
    clusters: Clusters,
    before: Condition,
    after: Condition,
    *,
    local: Mapping[str, VmVerdict],
    moved: Mapping[str, VmVerdict],
) -> _Replication:
    load = _whole_load(clusters.design)
    primary_after = after.clusters[0]
    staying = [vm.id for vm in clusters.copied if vm.id not in moved]
    running = {vm_id for vm_id in staying if primary_after.node_of(vm_id)}

    # A crash spoils a VM's log, if the product keeps one.
    has_logs = bool(load.log_limit_percent and clusters.copied)
    crashed: set[str] = set()
    if has_logs:
        crashed = {vm_id for vm_id in staying if _restarts_after_crash(local[vm_id], before, primary_after)}

    # A link that is too slow leaves all replicas behind, and a lost one those that it cuts off.
    link_mbit = replica_mbit(clusters.design, after.down)
    is_on_backup_link = bool(running) and 0 < link_mbit < replica_mbit(clusters.design)
    is_link_too_slow = is_on_backup_link and not replace(load, link_mbit=link_mbit).keeps_up
    behind = running if is_link_too_slow else running - protected_vms(clusters, after)
    return _Replication(running, behind, crashed, has_logs, backup_mbit=link_mbit if is_on_backup_link else None)


def _joined_vms(
    clusters: Clusters, earlier: tuple[VmVerdict, ...], local: Mapping[str, VmVerdict], moved: Mapping[str, VmVerdict]
) -> tuple[VmVerdict, ...]:
    """Return each VM's verdict: that of its failover, or else the worst that it has had in its own cluster."""
    verdicts = []
    for position, vm in enumerate(clusters.design.vms):
        if vm.id in moved:
            verdicts.append(moved[vm.id])
        elif earlier:
            verdicts.append(worst_of(earlier[position], local[vm.id]))
        else:
            verdicts.append(local[vm.id])
    fails_over = any(verdict.started for verdict in moved.values())
    return with_uncovered(tuple(verdicts), _uncovered(clusters, local, fails_over=fails_over))


def _failed_over(
    clusters: Clusters, before: Condition, primary: Verdict, standby: Verdict, *, loss: DataLoss
) -> dict[str, VmVerdict]:
    """Return the verdicts of the replicated VMs that cannot start at the primary, if the standby can be used."""
    if not any(vm.stays_down for vm in notable(primary.vms)):
        return {}
    local = {vm.vm: vm for vm in primary.vms}
    if _subnet_stays(clusters, local):
        return {}
    lost = [vm.id for vm in clusters.replicated if local[vm.id].stays_down and not local[vm.id].uncovered]
    hosts = replica_hosts(clusters, standby.after, standby.quorum) if lost else {}
    outcome = Outcome.M_T if standby.quorum.active_members else Outcome.QT
    decided_us = clusters.design.cluster.timings.manual_decision_ms * US_PER_MS
    verdicts = {}
    for start in failover_starts(clusters, lost, hosts, standby.after):
        has_host = start.node is not None
        if has_host or local[start.vm].outcome is Outcome.O:
            data_loss = DataLoss.SINCE_SUSPEND if start.vm in before.stale else loss
            downtime_us = decided_us + start.reachable_us if has_host else None
            verdicts[start.vm] = VmVerdict(
                start.vm, outcome, start.node, data_loss, downtime_us, started=has_host, misfit=start.misfit
            )
    return verdicts


def _uncovered(clusters: Clusters, local: Mapping[str, VmVerdict], *, fails_over: bool) -> set[str]:
    """Return the standby's own VMs that are disturbed, and in a failover the VMs that were not to be replicated.

    Where there are tiers, only they say which VMs need not survive.
    """
    excuses = fails_over and not tier_groups(clusters.design)
    own = {vm.id for vm in clusters.standby.vms if local[vm.id].outcome is not Outcome.N}
    bare = (vm.id for vm in clusters.primary.vms if excuses and vm.is_vm and not (vm.replicated or vm.kept_local))
    return own.union(vm_id for vm_id in bare if local[vm_id].outcome is Outcome.O)


def _subnet_stays(clusters: Clusters, local: Mapping[str, VmVerdict]) -> bool:
    """Whether VMs that are down cannot fail over, because others still use their subnet at the primary."""
    are_down = (local[vm.id].stays_down for vm in clusters.copied if not local[vm.id].never_ran)
    return clusters.moves_subnet and set(are_down) == {True, False}


def _restarts_after_crash(vm: VmVerdict, before: Condition, after: Condition) -> bool:
    """Whether the VM runs again after its host or its storage failed under it, which breaks its log (S274)."""
    has_rebooted = vm.outcome is not Outcome.N and vm.started and not (vm.paused or vm.disconnected or vm.displaced)
    return has_rebooted and before.node_of(vm.vm) is not None and after.crashes == before.clusters[0].crashes


def _cluster_text(
    cluster: Design, verdict: Verdict, moved: Mapping[str, VmVerdict], *, is_struck: bool
) -> Message | None:
    """Say what happens within one cluster, apart from the VMs that are failed over."""
    vms = tuple(vm for vm in verdict.vms if vm.vm not in moved and not (moved and vm.outcome is Outcome.O))
    vms = tuple(vm for vm in vms if not vm.uncovered)
    if not is_struck or not cluster.sites:
        return None
    site = cluster.sites[0].name
    if affected(vms) or any(vm.path_pause_us for vm in vms):
        quorum = None if is_single_host(cluster) or not verdict.quorum.standings else verdict.quorum
        return reason(cluster, quorum, vms, unprotected=False, pool=verdict.pool)
    if is_single_host(cluster) or not verdict.quorum.standings:
        return None
    kept, lost = (
        msg("The cluster at {site} keeps quorum.", site=site),
        msg("The cluster at {site} loses quorum.", site=site),
    )
    return sentences(kept if verdict.quorum.active_members else lost, verdict.pool)


def _own_vms_text(design: Design, standby: Verdict) -> Message | None:
    own = [vm.vm for vm in standby.affected if not vm.never_ran]
    if not own:
        return None
    return msg("This concerns {vms} at the standby site, which the targets do not cover.", vms=named(design, own))


def _failover_texts(clusters: Clusters, moved: Mapping[str, VmVerdict]) -> Iterator[Message | None]:
    """Say what the administrator does, and which replicas do not fit."""
    started = [vm for vm in moved.values() if vm.started]
    if any(vm.outcome is Outcome.QT for vm in started):
        yield msg("Quorum must first be forced at the standby site.")
    if started:
        yield msg_n(
            "An administrator fails over {n} VM to its replica at {site}.",
            "An administrator fails over {n} VMs to their replicas at {site}.",
            len(started),
            site=clusters.standby.sites[0].name,
        )
    yield replicas_off_text(vm.misfit for vm in moved.values() if vm.misfit)


def _left_behind_texts(
    clusters: Clusters, moved: Mapping[str, VmVerdict], local: Mapping[str, VmVerdict]
) -> Iterator[Message]:
    """Say why VMs that are down at the primary are not failed over."""
    left_behind = []
    for vm in clusters.primary.vms:
        verdict = local[vm.id]
        is_excused = verdict.never_ran or verdict.uncovered
        if verdict.outcome is Outcome.O and vm.id not in moved and not is_excused:
            left_behind.append(vm.id)
    replicated = {vm.id for vm in clusters.replicated}

    if without_replica := [vm_id for vm_id in left_behind if vm_id not in replicated]:
        yield msg_n(
            "{vms} has no replica, and stays off.",
            "{vms} have no replica, and stay off.",
            len(without_replica),
            vms=named(clusters.design, without_replica),
        )
    if replicated.intersection(left_behind):
        yield msg("The replicas cannot be started.") if clusters.has_path else NO_COPY
    if _subnet_stays(clusters, local):
        yield msg("No VM is failed over, because moving the subnet would cut off those that still run.")


def _protection_text(behind: int, crashed: int, *, has_logs: bool) -> Message | None:
    if behind and not has_logs:
        return msg_n(
            "{n} VM keeps running, but its replica falls behind.",
            "{n} VMs keep running, but their replicas fall behind.",
            behind,
        )
    if behind:
        return msg_n(
            "{n} VM keeps running and logs its changes, but its replica falls behind.",
            "{n} VMs keep running and log their changes, but their replicas fall behind.",
            behind,
        )
    if not crashed:
        return None
    return msg_n(
        "{n} restarted VM is unprotected until it has been resynchronized.",
        "{n} restarted VMs are unprotected until they have been resynchronized.",
        crashed,
    )
