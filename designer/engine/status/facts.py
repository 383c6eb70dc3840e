"""Turn a state into facts: everything that is not as at rest, and that a status or a caption may mention.

A fact has a kind, a subject and sometimes a detail, such as ``(GUEST, "vm-01", GuestStatus.PAUSED)``. A healthy
cluster has only the facts that say where its volumes are writable. States share their unchanged parts, so
:meth:`FactReader.changes` reads only what a step has touched.
"""

from collections.abc import Hashable, Iterable, Iterator
from enum import Enum, auto
from operator import attrgetter, is_not
from typing import NamedTuple

from msgspec import Struct

from designer.engine.kernel.guest_status import GuestStatus, guest_status, not_running
from designer.engine.kernel.state import (
    CLUSTER,
    MOVEMENTS,
    STANDBY_CLUSTER,
    Act,
    ClusterState,
    CopyCondition,
    FabricCondition,
    GroupState,
    IsolatedCopy,
    NodeState,
    NodeStatus,
    PairCondition,
    PairWrites,
    PartHealth,
    Procedure,
    ProcedureKind,
    VmData,
    VmState,
    Waiting,
)
from designer.engine.kernel.tracking.differences import changed_places, exchanged
from designer.infrastructure.storage.capacity.logs import log_volumes
from designer.infrastructure.storage.lookup import kind_of
from designer.model.array import PairState
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.failover.dependencies import WORDS
from designer.resilience.network.link_quality import Quality


class FactKind(Enum):
    """What a fact says of its subject. The comments name the subject, and then the detail."""

    FAILED = auto()  # a part of the equipment; its Loss
    SWITCHED_OFF = auto()  # a part of the equipment; its Loss
    DEGRADED = auto()  # a link; its Loss
    OUT_OF_CLUSTER = auto()  # a running node
    NODE_PAUSED = auto()  # a node
    VOTE = auto()  # a node; its NodeWeight, which is not that of the design
    TEMPORARY_WITNESS = auto()  # a site
    FORCED = auto()  # the node on which quorum was forced
    NO_QUORUM = auto()  # a cluster; whether the design has another one
    UNHEARD = auto()  # a node; since when its heartbeats are missed
    AWAITED = auto()  # a node that has left, and whose VMs do not fail over yet
    QUARANTINED = auto()  # a node
    POOL_OFFLINE = auto()  # a pool
    POOL_BEHIND = auto()  # a node whose drives lack current copies
    UNPROTECTED = auto()  # a replicated volume
    WRITABLE = auto()  # a volume with one source; that store
    SERVED_ALONE = auto()  # an active-active volume; the only array that serves it
    SPLIT = auto()  # a volume whose two copies are written separately
    PREFERRED = auto()  # an active-active volume; its preferred array, which is not that of the design
    IO_HELD = auto()  # a volume whose arrays arbitrate
    COPY = auto()  # a volume that resynchronizes, or a node whose drives are repaired; the procedure's serial number
    NO_REPLICA = auto()  # a VM of two clusters
    REPLICA_GAP = auto()  # the same; why, as a ReplicaGap
    DATA_LOST = auto()  # a volume or a VM; a LostChanges
    GUEST = auto()  # a VM that does not run; its GuestStatus
    OUTAGE = auto()  # the same, whatever its status
    DAMAGED = auto()  # a VM that is encrypted or being restored; its VmData
    CRASHED_IN_SHUTDOWN = auto()  # a VM that an administrator was shutting down
    BLOCKED = auto()  # a VM that is down; what it waits for
    AWAY = auto()  # a VM on another node than in the design
    REDIRECTED = auto()  # a VM; the node that carries its disk I/O
    MOVE = auto()  # a VM; its MoveInProgress
    UNCONVERGED = auto()  # a VM in an outage in which its memory copy has not converged
    VOLUME_MOVE = auto()  # a volume; the procedure's serial number


class StateFact(Struct, frozen=True, gc=False):
    """One thing that holds in a state, such as "VM-01 is paused". :class:`FactKind` lists subjects and details."""

    kind: FactKind
    subject: str
    detail: Hashable = None


class ReplicaGap(Enum):
    """Why a VM has no current replica."""

    UNREVERSED = auto()
    COPYING = auto()
    RESYNC_DUE = auto()
    BEHIND = auto()


class LostChanges(NamedTuple):
    """The time of lost changes, or None if that has no bound. ``number`` tells a VM's losses apart."""

    lost_us: int | None
    number: int = 0
    is_by_restore: bool = False


class MoveInProgress(NamedTuple):
    """A VM's migration or move. A rollback has its source as its target."""

    kind: ProcedureKind
    source: str
    target: str
    serial: int


_KEYWORDS = {name: keyword for keyword, name in WORDS.items()}
_IN_SYNC = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT})
_equipment_of = attrgetter(
    "nodes", "arrays", "fabrics", "sites", "links", "witness", "quorum", "degraded", "switches_down",
    "mediator_down", "pools_offline", "no_swap", "temporary_share", "backup",
)  # fmt: skip
_replication_of = attrgetter("standby", "standby_witness", "behind", "resync_due", "unreversed", "copying", "lost")


class FactReader:
    """Finds the facts in the states of one design's runs."""

    def __init__(self, design: Design) -> None:
        self._design = design
        self._homes = design.workload.homes
        logs = log_volumes(design)
        replicated = [lun for lun in design.luns if lun.r2 is not None and lun.id not in logs]
        self._replicated = {lun.id: lun for lun in replicated}
        self._with_one_source = {lun.id for lun in replicated if kind_of(design, lun).has_one_source}

    def facts(self, state: ClusterState) -> list[StateFact]:
        """Return all facts of the state."""
        facts = list(self._of_equipment(state))
        stopped = not_running(state)
        for vm, home in zip(state.vms, self._homes, strict=True):
            if vm.id in stopped or vm.node != home or vm.through:
                facts += _of_vm(vm, stopped.get(vm.id, GuestStatus.RUNNING), home)
        for pair in state.pairs:
            facts += self._of_pair(state, pair)
        for account in state.writes:
            facts += _of_writes(account)
        for group in filter(attrgetter("faults"), state.groups):
            facts += _of_group(group)
        for procedure in state.procedures:
            facts += _of_procedure(procedure)
        return facts

    def changes(self, before: ClusterState, after: ClusterState) -> tuple[list[StateFact], list[StateFact]]:
        """Return the facts that end and those that begin between two states."""
        if before is after:
            return [], []
        old, new = self._touched(before, after)
        if old == new:
            return [], []
        old_set, new_set = set(old), set(new)
        return [fact for fact in old if fact not in new_set], [fact for fact in new if fact not in old_set]

    def _touched(self, before: ClusterState, after: ClusterState) -> tuple[list[StateFact], list[StateFact]]:
        """Return the facts before and after, of the parts that differ."""
        old: list[StateFact] = []
        new: list[StateFact] = []
        if _equipment_differs(before, after):
            old += self._of_equipment(before)
            new += self._of_equipment(after)
        for place in _vm_places(before, after):
            was, now, home = before.vms[place], after.vms[place], self._homes[place]
            old += _of_vm(was, guest_status(before, was), home)
            new += _of_vm(now, guest_status(after, now), home)
        for place in _pair_places(before, after):
            old += self._of_pair(before, before.pairs[place])
            new += self._of_pair(after, after.pairs[place])
        for place in changed_places(before.writes, after.writes):
            old += _of_writes(before.writes[place])
            new += _of_writes(after.writes[place])
        for place in changed_places(before.groups, after.groups):
            old += _of_group(before.groups[place])
            new += _of_group(after.groups[place])
        if before.procedures is not after.procedures:
            dropped, added = exchanged(before.procedures, after.procedures)
            for procedure in dropped:
                old += _of_procedure(procedure)
            for procedure in added:
                new += _of_procedure(procedure)
        return old, new

    def _of_equipment(self, state: ClusterState) -> Iterator[StateFact]:
        yield from self._of_parts(state)
        for node in state.nodes:
            yield from self._of_node(node)
        for cluster, quorum in zip((CLUSTER, STANDBY_CLUSTER), state.quorums, strict=False):
            # The quorum keeps dead nodes until the regroup.
            if all(state.node(node_id).condition is not NodeStatus.UP for node_id in quorum.active_members):
                yield StateFact(FactKind.NO_QUORUM, cluster, state.replica is not None)
            elif quorum.forced_by is not None:
                yield StateFact(FactKind.FORCED, quorum.forced_by)
        yield from (StateFact(FactKind.TEMPORARY_WITNESS, site_id) for site_id in state.temporary_share)
        yield from (StateFact(FactKind.POOL_OFFLINE, pool_id) for pool_id in state.pools_offline)
        yield from _of_replicas(state)
        for number, (vm_id, lost_us) in enumerate(state.restore_losses):
            yield StateFact(FactKind.DATA_LOST, vm_id, LostChanges(lost_us, number, is_by_restore=True))

    def _of_parts(self, state: ClusterState) -> Iterator[StateFact]:
        """Yield what is down, apart from the nodes."""
        for kind, parts in ((LossKind.SITE, state.sites), (LossKind.ARRAY, state.arrays), (LossKind.LINK, state.links)):
            for part in parts:
                if part.health is PartHealth.DOWN:
                    yield _down(Loss(kind, part.id), is_switched_off=part.is_switched_off)
        witnesses = {CLUSTER: state.witness, STANDBY_CLUSTER: state.replica.standby_witness if state.replica else None}
        for cluster, witness in witnesses.items():
            if witness is not None and witness.health is PartHealth.DOWN:
                yield _down(Loss(LossKind.WITNESS, cluster), is_switched_off=witness.is_switched_off)
        if state.mediator_down and (mediator := self._design.mediator) is not None:
            is_site_off = any(site.id == mediator.site and site.is_switched_off for site in state.sites)
            yield _down(Loss(LossKind.MEDIATOR, mediator.id), is_switched_off=is_site_off)
        for fabric in state.fabrics:
            if fabric.condition is not FabricCondition.FULL:
                yield _down(
                    Loss(LossKind.FABRIC if fabric.condition is FabricCondition.LOST else LossKind.PATH, fabric.site)
                )
        yield from (_down(Loss(LossKind.SWITCH, switch_id)) for switch_id in state.switches_down)
        yield from (_down(Loss(LossKind.SWAP, lun_id)) for lun_id in state.no_swap)
        for link in state.degraded:
            yield StateFact(
                FactKind.DEGRADED, link.link, Loss(LossKind.LINK, link.link, Quality(link.loss_ppm, link.latency_us))
            )

    def _of_node(self, node: NodeState) -> Iterator[StateFact]:
        if node.condition is NodeStatus.DOWN:
            yield _down(Loss(LossKind.NODE, node.id), is_switched_off=node.is_switched_off)
        elif node.condition is not NodeStatus.UP:
            yield StateFact(FactKind.OUT_OF_CLUSTER, node.id)
        yield from (_down(Loss(LossKind.NIC, f"{node.id}/{network}")) for network in node.lost_nics)
        if node.lost_drive:
            yield _down(Loss(LossKind.DRIVE, node.id))
        if not node.enabler:
            yield _down(Loss(LossKind.ENABLER, node.id))
        if node.paused:
            yield StateFact(FactKind.NODE_PAUSED, node.id)
        if node.weight not in {None, self._design.node(node.id).votes}:
            yield StateFact(FactKind.VOTE, node.id, node.weight)
        if node.missed_us or node.unrebuilt:
            yield StateFact(FactKind.POOL_BEHIND, node.id)

    def _of_pair(self, state: ClusterState, pair: PairCondition) -> Iterator[StateFact]:
        lun = self._replicated.get(pair.id)
        if lun is None:
            return
        if pair.state not in _IN_SYNC:
            yield StateFact(FactKind.UNPROTECTED, pair.id)
        if pair.state is PairState.SPLIT:
            yield StateFact(FactKind.SPLIT, pair.id)
        if pair.preferred not in {"", lun.writable_array}:
            yield StateFact(FactKind.PREFERRED, pair.id, pair.preferred)
        if pair.id in state.io_pauses:
            yield StateFact(FactKind.IO_HELD, pair.id)
        elif pair.id in self._with_one_source:
            if pair.writable is not None:
                yield StateFact(FactKind.WRITABLE, pair.id, pair.writable)
        elif len(serving := pair.arrays_writable) == 1 and state.array(serving[0]).health is PartHealth.UP:
            yield StateFact(FactKind.SERVED_ALONE, pair.id, serving[0])


def _of_vm(vm: VmState, status: GuestStatus, home: str) -> Iterator[StateFact]:
    if status is not GuestStatus.RUNNING:
        yield StateFact(FactKind.GUEST, vm.id, status)
        yield StateFact(FactKind.OUTAGE, vm.id)
        if vm.is_unconverged:
            yield StateFact(FactKind.UNCONVERGED, vm.id)
    if status is GuestStatus.DOWN and vm.waits_for not in {None, Waiting.HOST_OFF}:
        yield StateFact(FactKind.BLOCKED, vm.id, vm.waits_for)
    if vm.data is not VmData.SOUND:
        yield StateFact(FactKind.DAMAGED, vm.id, vm.data)
    if vm.has_crashed_in_shutdown:
        yield StateFact(FactKind.CRASHED_IN_SHUTDOWN, vm.id)
    if vm.node != home:
        yield StateFact(FactKind.AWAY, vm.id)
    # A starting VM still has the carrier of its last run, perhaps on another node.
    if vm.through and status not in {GuestStatus.DOWN, GuestStatus.SHUT_DOWN, GuestStatus.STARTING}:
        yield StateFact(FactKind.REDIRECTED, vm.id, vm.through)


def _down(loss: Loss, *, is_switched_off: bool = False) -> StateFact:
    return StateFact(FactKind.SWITCHED_OFF if is_switched_off else FactKind.FAILED, loss.id, loss)


def replica_backlog_mb(state: ClusterState) -> float:
    """Return the size of the changes that wait for the replicas. It grows at every step, so it is no fact."""
    return state.replica.backlog_mb[1] if state.replica is not None and state.replica.behind else 0


def powered_test_copies(state: ClusterState) -> list[IsolatedCopy]:
    """Return the test copies that boot or run. Those of a node that has just failed are noted only a step later."""
    powered = (copy for copy in state.test_copies if copy.condition in {CopyCondition.STARTING, CopyCondition.RUNNING})
    return [copy for copy in powered if state.node(copy.node).condition is not NodeStatus.DOWN]


def running_test_count(state: ClusterState) -> int:
    return sum(copy.condition is CopyCondition.RUNNING for copy in powered_test_copies(state))


def is_failing_over(state: ClusterState, vm_id: str) -> bool:
    """Whether the VM is on its way to the other cluster."""
    return state.replica is not None and vm_id in state.replica.switching


def _of_replicas(state: ClusterState) -> Iterator[StateFact]:
    if (replica := state.replica) is None:
        return
    gaps = dict.fromkeys(replica.behind, ReplicaGap.BEHIND)
    gaps |= dict.fromkeys(replica.resync_due, ReplicaGap.RESYNC_DUE)
    gaps |= dict.fromkeys(replica.copying, ReplicaGap.COPYING)
    gaps |= dict.fromkeys(replica.unreversed, ReplicaGap.UNREVERSED)
    for vm_id, gap in gaps.items():
        yield StateFact(FactKind.NO_REPLICA, vm_id)
        yield StateFact(FactKind.REPLICA_GAP, vm_id, gap)
    for number, (vm_id, lost_us) in enumerate(replica.lost):
        if lost_us != 0:
            yield StateFact(FactKind.DATA_LOST, vm_id, LostChanges(lost_us, number))


def _of_writes(account: PairWrites) -> Iterable[StateFact]:
    return (StateFact(FactKind.DATA_LOST, account.pair, LostChanges(account.lost_us)),) if account.lost_us else ()


def _of_group(group: GroupState) -> Iterable[StateFact]:
    return map(_down, faulty_resources(group))


def faulty_resources(group: GroupState) -> list[Loss]:
    """Return the group's resources that need a repair. The state knows a built-in one by its name, not its keyword."""
    return [Loss(LossKind.RESOURCE, f"{group.id}/{_KEYWORDS.get(name, name)}") for name in group.faults]


def _of_procedure(procedure: Procedure) -> Iterator[StateFact]:
    kind, stage = procedure.kind, procedure.stage
    if kind in MOVEMENTS:
        yield StateFact(
            FactKind.MOVE, procedure.subject, MoveInProgress(kind, procedure.source, procedure.target, procedure.serial)
        )
    elif kind is ProcedureKind.VOLUME:
        yield StateFact(FactKind.VOLUME_MOVE, procedure.moved_lun, procedure.serial)
    elif kind is ProcedureKind.RESYNC:
        yield StateFact(FactKind.COPY, procedure.subject, procedure.serial)
    elif kind is ProcedureKind.POOL_REPAIR:
        yield StateFact(FactKind.COPY, procedure.target, procedure.serial)
    elif kind is ProcedureKind.ISOLATION:
        yield StateFact(FactKind.AWAITED, procedure.subject)
    elif kind is ProcedureKind.QUARANTINE:
        yield StateFact(FactKind.QUARANTINED, procedure.subject)
    elif kind is ProcedureKind.MEMBERSHIP and (stage is None or stage.act is Act.DETECT):
        yield from (StateFact(FactKind.UNHEARD, unheard.node, unheard.since_us) for unheard in procedure.unheard)


def _equipment_differs(before: ClusterState, after: ClusterState) -> bool:
    old, new = _equipment_of(before), _equipment_of(after)
    if any(map(is_not, old, new, strict=False)) and old != new:
        return True
    if before.replica is None or after.replica is None:
        return False
    return bool(_replication_of(before.replica) != _replication_of(after.replica))


def _vm_places(before: ClusterState, after: ClusterState) -> Iterable[int]:
    """Return the indices of the VMs whose facts may differ: all of them once a node has gone down or come back."""
    if before.nodes is not after.nodes and _dead_nodes(before) != _dead_nodes(after):
        return range(len(after.vms))
    return changed_places(before.vms, after.vms)


def _dead_nodes(state: ClusterState) -> list[str]:
    return [node.id for node in state.nodes if node.condition is NodeStatus.DOWN]


def _pair_places(before: ClusterState, after: ClusterState) -> Iterable[int]:
    """Return the indices of the pairs whose facts may differ: all of them once an array or an I/O pause has changed."""
    if before.io_pauses != after.io_pauses or (before.arrays is not after.arrays and before.arrays != after.arrays):
        return range(len(after.pairs))
    return changed_places(before.pairs, after.pairs)
