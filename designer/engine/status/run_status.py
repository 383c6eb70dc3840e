"""The status of a state: how many VMs run, quorum, second copies, lost data, and all that is not as designed."""

from collections.abc import Iterator
from typing import cast

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import Message, msg, msg_n, with_full_stop
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.guest_status import GuestStatus, guest_status
from designer.engine.kernel.queries import quarantine_obstacle
from designer.engine.kernel.state import (
    CLUSTER,
    STANDBY_CLUSTER,
    ClusterState,
    NodeStatus,
    PartHealth,
    ProcedureKind,
    VmCondition,
    VmData,
)
from designer.engine.narration.link_costs import disk_delays
from designer.engine.narration.names import at_sentence_start, nodes_text, outermost, parts_text, vms_text
from designer.engine.narration.replica import backlog_text
from designer.engine.status.facts import (
    FactKind,
    FactReader,
    LostChanges,
    ReplicaGap,
    StateFact,
    replica_backlog_mb,
    running_test_count,
)
from designer.engine.status.reasons import removed_vote_text
from designer.infrastructure.storage.access import is_witness_host_down
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.cluster.votes import Votes, last_voter
from designer.resilience.evaluation.name_lists import named
from designer.resilience.evaluation.vote_texts import LAST_NODE_NEEDS_WITNESS

_OUTDATED_COPY = msg("Changes since replication stopped are lost, though this run left no time for any.")
_NO_QUORUM_OF = {
    CLUSTER: msg("The primary cluster has no quorum."),
    STANDBY_CLUSTER: msg("The standby cluster has no quorum."),
}


class RunStatus(Struct, frozen=True):
    """How things stand in one state.

    ``not_running`` gives the status of each VM that does not serve its users. ``has_quorum`` is whether a cluster with
    VMs runs. ``unprotected`` are the volumes that lack a second copy which the design gives them. ``lost_us`` is the
    longest time of changes that was lost so far: 0 without a loss, and None if that has no bound.

    ``faults`` has a sentence for all that is down, paused, changed or unprotected. ``stopped`` names the VMs that
    do not run. ``away`` are the running VMs on another node than in the design, and ``moves`` words them and the
    switched volumes. A move is no deviation from the design.
    """

    vm_count: int
    not_running: tuple[tuple[str, GuestStatus], ...]
    has_quorum: bool
    unprotected: tuple[str, ...]
    lost_us: int | None
    faults: tuple[Message, ...]
    away: tuple[str, ...]
    stopped: tuple[Message, ...]
    moves: tuple[Message, ...]
    without_replica: tuple[str, ...] = ()
    """With two clusters, the VMs whose replica is not current."""
    blackouts: tuple[Message, ...] = ()
    """The sentence on the VMs in the blackout of a live migration. That is as designed, so ``stopped`` omits them."""
    outdated_copy: Message | None = None
    """The sentence on an outdated copy that has taken over, if the run has counted no lost changes."""

    @property
    def running_count(self) -> int:
        return self.vm_count - len(self.not_running)

    @property
    def has_lost_data(self) -> bool:
        return self.lost_us != 0

    @property
    def not_as_designed(self) -> tuple[Message, ...]:
        return *self.faults, *self.stopped


def status_of(design: Design, state: ClusterState) -> RunStatus:
    """Say how things stand in a state of a run of the design."""
    facts = _StateFacts(design, state)
    not_running = {fact.subject: cast("GuestStatus", fact.detail) for fact in facts.of(FactKind.GUEST)}
    away = tuple(vm_id for vm_id in facts.subjects(FactKind.AWAY) if vm_id not in not_running)
    migrating = facts.paused_for_migration()
    stopped = tuple(vm_id for vm_id in not_running if vm_id not in migrating)
    lost_us = longest_loss_us(facts.of(FactKind.DATA_LOST))
    return RunStatus(
        vm_count=len(state.vms),
        not_running=tuple(not_running.items()),
        has_quorum=facts.has_quorum(),
        unprotected=facts.unprotected_volumes(),
        lost_us=lost_us,
        faults=(
            *facts.damaged_vms(),
            *facts.equipment(),
            *facts.quorum(),
            *facts.settings(),
            *facts.storage(),
            *facts.replicas(),
        ),
        away=away,
        stopped=(_stopped_text(design, stopped),) if stopped else (),
        moves=(*((_away_text(design, away),) if away else ()), *facts.switched_volumes()),
        without_replica=tuple(facts.subjects(FactKind.NO_REPLICA)),
        blackouts=(_blackout_text(design, migrating),) if migrating else (),
        outdated_copy=_OUTDATED_COPY if lost_us == 0 and state.has_taken_outdated_copy else None,
    )


def longest_loss_us(facts: list[StateFact]) -> int | None:
    """Return the longest time of changes that these facts call lost; None if one has no bound."""
    losses_us = [fact.detail.lost_us for fact in facts if isinstance(fact.detail, LostChanges)]
    return None if None in losses_us else max((lost_us or 0 for lost_us in losses_us), default=0)


def whole_sites_down(design: Design, state: ClusterState) -> set[str]:
    """Return the sites that are down with all their nodes and arrays."""
    working = {design.node(node.id).site for node in state.nodes if node.condition is not NodeStatus.DOWN}
    working |= {design.site_of(array.id) for array in state.arrays if array.health is PartHealth.UP}
    return {site.id for site in state.sites if site.health is PartHealth.DOWN} - working


def _stopped_text(design: Design, vm_ids: tuple[str, ...]) -> Message:
    return msg_n("{who} is not running.", "{who} are not running.", len(vm_ids), who=vms_text(design, vm_ids))


def _away_text(design: Design, vm_ids: tuple[str, ...]) -> Message:
    return msg_n(
        "{who} runs on another server.", "{who} run on other servers.", len(vm_ids), who=vms_text(design, vm_ids)
    )


def _blackout_text(design: Design, vm_ids: list[str]) -> Message:
    who = vms_text(design, vm_ids)
    return msg_n("{who} is paused for its migration.", "{who} are paused for their migration.", len(vm_ids), who=who)


class _StateFacts:
    """The facts of one state, grouped by kind, with methods that turn each topic into sentences."""

    def __init__(self, design: Design, state: ClusterState) -> None:
        self._design, self._state = design, state
        self._by_kind = group_by(FactReader(design).facts(state), lambda fact: fact.kind)

    def of(self, kind: FactKind) -> list[StateFact]:
        return list(self._by_kind.get(kind, ()))

    def subjects(self, kind: FactKind) -> list[str]:
        return [fact.subject for fact in self.of(kind)]

    def paused_for_migration(self) -> list[str]:
        """Return the VMs that are in the blackout of a live migration."""
        state = self._state
        migrating = (state.vm(move.subject) for move in state.procedures if move.kind is ProcedureKind.LIVE)
        paused = (vm for vm in migrating if vm.condition is VmCondition.PAUSED)
        return [vm.id for vm in paused if guest_status(state, vm) is GuestStatus.PAUSED]

    def has_quorum(self) -> bool:
        stopped = self.subjects(FactKind.NO_QUORUM)
        clusters = dict(zip((CLUSTER, STANDBY_CLUSTER), each_cluster(self._design), strict=False))
        hosts = {vm.node for vm in self._state.vms}
        with_vms = [key for key, cluster in clusters.items() if not hosts.isdisjoint(cluster.node_ids)]
        return any(key not in stopped for key in with_vms or clusters)

    def unprotected_volumes(self) -> tuple[str, ...]:
        design = self._design
        pools = {design.pool_by_node[node_id].id for node_id in self.subjects(FactKind.POOL_BEHIND)}
        pools.update(self.subjects(FactKind.POOL_OFFLINE))
        lun_ids = set(self.subjects(FactKind.UNPROTECTED))
        lun_ids.update(lun_id for vm_id in self.subjects(FactKind.NO_REPLICA) for lun_id in design.vm(vm_id).luns)
        # A pair changes its state a step after its array has failed, but the copy is gone at once.
        down = {array.id for array in self._state.arrays if array.health is PartHealth.DOWN}
        lun_ids.update(lun.id for lun in design.luns if lun.r2 is not None and not down.isdisjoint(lun.arrays))
        # A volume that is replicated to another pool has its second copy there.
        lun_ids.update(lun.id for lun in design.luns if lun.r2 is None and not pools.isdisjoint(lun.arrays))
        lun_ids -= log_volumes(design)
        return tuple(lun.id for lun in design.luns if lun.id in lun_ids)

    def damaged_vms(self) -> Iterator[Message]:
        design, facts = self._design, self.of(FactKind.DAMAGED)
        if encrypted := [fact.subject for fact in facts if fact.detail is VmData.ENCRYPTED]:
            yield msg("The data of {who} is encrypted.", who=vms_text(design, encrypted))
        if restoring := [fact.subject for fact in facts if fact.detail is VmData.RESTORING]:
            yield msg("The data of {who} is being restored.", who=vms_text(design, restoring))
        if new_vms := self._state.backup.new_vms if self._state.backup else None:
            yield msg_n(
                "{who} was restored onto other storage. Adding it to the cluster and moving it back is not simulated.",
                "{who} were restored onto other storage. Adding them to the cluster "
                "and moving them back is not simulated.",
                len(new_vms),
                who=vms_text(design, sorted(new_vms)),
            )

    def equipment(self) -> Iterator[Message]:
        design, whole = self._design, whole_sites_down(self._design, self._state)
        failed = self._parts(FactKind.FAILED)
        if self._is_witness_down_with_host():
            failed.append(Loss(LossKind.WITNESS, CLUSTER))
        if failed := outermost(design, failed, whole):
            names = at_sentence_start(parts_text(design, failed, whole))
            yield msg_n("{parts} is down.", "{parts} are down.", _grammatical_count(failed), parts=names)
        if off := outermost(design, self._parts(FactKind.SWITCHED_OFF), whole):
            names = at_sentence_start(parts_text(design, off, whole))
            yield msg_n("{parts} is switched off.", "{parts} are switched off.", len(off), parts=names)
        if degraded := self._parts(FactKind.DEGRADED):
            yield msg("Degraded: {parts}.", parts=parts_text(design, degraded, whole))
            yield from map(with_full_stop, disk_delays(design, self._state))

    def _is_witness_down_with_host(self) -> bool:
        witness = self._state.witness
        is_up = witness is not None and witness.health is PartHealth.UP
        return is_up and is_witness_host_down(each_cluster(self._design)[0], down_of(self._state))

    def _parts(self, kind: FactKind) -> list[Loss]:
        parts = (fact.detail for fact in self.of(kind) if isinstance(fact.detail, Loss))
        return sorted(parts, key=lambda part: (part.kind is not LossKind.SITE, part.kind is not LossKind.NODE))

    def quorum(self) -> Iterator[Message]:
        design, state, stopped = self._design, self._state, {fact.subject: fact for fact in self.of(FactKind.NO_QUORUM)}
        outside = set(self.subjects(FactKind.OUT_OF_CLUSTER))
        quarantined = [node_id for node_id in self.subjects(FactKind.QUARANTINED) if node_id in outside]
        for key, cluster, quorum in zip((CLUSTER, STANDBY_CLUSTER), each_cluster(design), state.quorums, strict=False):
            if key not in stopped:
                continue
            running = outside.intersection(cluster.node_ids)
            outside -= running
            if running and not is_single_host(cluster):
                yield _NO_QUORUM_OF[key] if stopped[key].detail is True else msg("The cluster has no quorum.")
            if last_voter(cluster, Votes(quorum.votes, quorum.witness_votes, quorum.members)) in running:
                yield LAST_NODE_NEEDS_WITNESS
        if quarantined and (quarantine := quarantine_obstacle(design, state, quarantined)):
            yield with_full_stop(quarantine)
        outside.difference_update(quarantined)
        if outside:
            names = nodes_text(design, outside)
            yield msg_n("{nodes} is out of the cluster.", "{nodes} are out of the cluster.", len(outside), nodes=names)
        if forced := self.subjects(FactKind.FORCED):
            yield msg("Quorum is forced on {nodes}.", nodes=nodes_text(design, forced))

    def settings(self) -> Iterator[Message]:
        """Yield a sentence for each setting that an administrator has changed, such as a paused node or a vote."""
        design = self._design
        off = self.subjects(FactKind.SWITCHED_OFF)
        if paused := [node_id for node_id in self.subjects(FactKind.NODE_PAUSED) if node_id not in off]:
            yield msg_n(
                "{nodes} stays paused for maintenance until an administrator resumes it.",
                "{nodes} stay paused for maintenance until an administrator resumes them.",
                len(paused),
                nodes=nodes_text(design, paused),
            )
        if removed := [fact.subject for fact in self.of(FactKind.VOTE) if fact.detail == 0]:
            yield removed_vote_text(design, removed)
        if added := [fact.subject for fact in self.of(FactKind.VOTE) if fact.detail == 1]:
            yield msg_n(
                "{nodes} now has a vote, but has none in the design.",
                "{nodes} now have votes, but have none in the design.",
                len(added),
                nodes=nodes_text(design, added),
            )
        for site_id in self.subjects(FactKind.TEMPORARY_WITNESS):
            yield msg("A temporary share at {site} is the witness.", site=design.name_of(site_id))
        if preferred := self.subjects(FactKind.PREFERRED):
            yield msg_n("{n} volume prefers the other array.", "{n} volumes prefer the other array.", len(preferred))

    def storage(self) -> Iterator[Message]:
        design = self._design
        if self.of(FactKind.POOL_OFFLINE):
            yield msg("A storage pool is offline.")
        elif self.of(FactKind.POOL_BEHIND):
            yield msg("A storage pool is degraded.")
        if count := len(self.of(FactKind.UNPROTECTED)):
            yield msg_n("{n} volume has no up-to-date copy.", "{n} volumes have no up-to-date copy.", count)
        if carriers := {str(fact.detail) for fact in self.of(FactKind.REDIRECTED)}:
            yield msg("Disk I/O is redirected through {nodes}.", nodes=nodes_text(design, carriers))

    def switched_volumes(self) -> Iterator[Message]:
        design = self._design
        writable = self.of(FactKind.WRITABLE)
        if switched := [fact for fact in writable if fact.detail != design.lun(fact.subject).writable_array]:
            stores = named(design, dict.fromkeys(str(fact.detail) for fact in switched))
            yield msg_n(
                "{n} volume has switched to {arrays}.",
                "{n} volumes have switched to {arrays}.",
                len(switched),
                arrays=stores,
            )

    def replicas(self) -> Iterator[Message]:
        gaps = [fact.detail for fact in self.of(FactKind.REPLICA_GAP)]
        if count := gaps.count(ReplicaGap.UNREVERSED):
            yield msg_n(
                "{n} VM has no replica until replication is reversed.",
                "{n} VMs have no replica until replication is reversed.",
                count,
            )
        if count := gaps.count(ReplicaGap.RESYNC_DUE):
            yield msg_n(
                "The replica of {n} VM stays out of date until it is resynchronized during off-peak hours.",
                "The replicas of {n} VMs stay out of date until they are resynchronized during off-peak hours.",
                count,
            )
        if count := gaps.count(ReplicaGap.COPYING) + gaps.count(ReplicaGap.BEHIND):
            yield msg_n("{n} VM has no current replica.", "{n} VMs have no current replica.", count)
        if backlog_mb := replica_backlog_mb(self._state):
            yield msg("The backlog is {size}.", size=backlog_text(backlog_mb / 1000))
        if total := len(self._state.test_copies):
            yield msg_n(
                "A test failover is in progress, with {count} of {n} test copy running.",
                "A test failover is in progress, with {count} of {n} test copies running.",
                total,
                count=running_test_count(self._state),
            )


def _grammatical_count(parts: list[Loss]) -> int:
    """Return the number that chooses between "is" and "are" for these parts.

    A fabric counts twice, because its name, "all server-to-array fabrics of a site", is a plural.
    """
    return len(parts) + sum(part.kind is LossKind.FABRIC for part in parts)
