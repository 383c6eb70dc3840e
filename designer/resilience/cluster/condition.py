"""The settled cluster between two events: failed components, current votes, pair states and VM placement."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from designer.base.record import record
from designer.model.array import LunPair, PairState, ReplicationMode
from designer.model.design import Design
from designer.model.policy import FailoverPolicy
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.array_race import favoured_array
from designer.resilience.cluster.failover_kind import Option, StoragePlan
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.storage_affinity import StorageAffinity
from designer.resilience.cluster.votes import Votes, count_votes, initial_votes
from designer.resilience.storage.active_active import is_active_active, open_sides
from designer.resilience.storage.failover_table import CopyAge
from designer.resilience.storage.pool import is_pool_unprotected
from designer.resilience.storage.shared_volumes import carries
from designer.resilience.storage.storage_replica import is_replica, resumes_automatically
from designer.storage.access import arrays_at_paths, nodes_with_pool, replication_up
from designer.topology.down import Down
from designer.topology.reach import partitions

COPYING = frozenset({PairState.SYNC_IN_PROGRESS, PairState.R1_UPDATING})
REPLICATING_STATES = frozenset({PairState.SYNCHRONIZED, PairState.SYNC_IN_PROGRESS, PairState.CONSISTENT})
R2_WRITABLE = frozenset({PairState.FAILED_OVER, PairState.R1_UPDATING, PairState.R1_UPDATED})
"""States in which the side with the R2 personality is the one that hosts write to."""

_DOMINO_STATES = frozenset({PairState.SYNCHRONIZED, PairState.SYNC_IN_PROGRESS})
_COPIES = {
    PairState.SYNCHRONIZED: CopyAge.EQUAL,
    PairState.CONSISTENT: CopyAge.RECENT,
    PairState.SYNC_IN_PROGRESS: CopyAge.PARTIAL,
    PairState.R1_UPDATING: CopyAge.PARTIAL,
}
"""Age of the passive copy by pair state. It is ``OLD`` in all other states."""


@record
class PairCondition:
    """One pair: its state, the writable array, and the age of the passive copy.

    ``halted`` means that domino mode or an arbitration without a winner has made both sides Not Ready, until an
    administrator acts or the link is restored.
    """

    lun: str
    state: PairState
    writable: str
    copy: CopyAge
    halted: bool = False


Attachment = tuple[tuple[str, ...], FailoverPolicy]
"""The arrays that a node reaches and the policy in effect on it, which decide how storage comes online there."""

VmClass = tuple[tuple[str, ...], str, str]
"""A clustered VM's LUNs, home site and group settings. VMs of one class have the same failover options."""


class CaseCache:
    """A cache shared by cases that differ only in which nodes have failed. Callers fill it.

    A large cluster has thousands of two-node failures, and almost everything is the same among them.
    """

    @cached_property
    def reached(self) -> dict[str, tuple[str, ...]]:
        """Ids of the arrays on each node's working host paths, even if the node is down."""
        return {}

    @cached_property
    def replicates(self) -> dict[str, bool]:
        """Whether each LUN's arrays are up and a link between them works."""
        return {}

    @cached_property
    def options(self) -> dict[tuple[VmClass, frozenset[str]], tuple[Option, ...]]:
        """Where each class of VM could start, given the running nodes outside the surviving partition."""
        return {}

    @cached_property
    def owners(self) -> dict[str, tuple[tuple[str, Attachment], ...]]:
        """The possible owners in order, by group settings."""
        return {}

    @cached_property
    def plans(self) -> dict[tuple[tuple[str, ...], frozenset[str]], dict[Attachment, StoragePlan | None]]:
        """How LUNs would come online on a node, given the running nodes outside the surviving partition."""
        return {}

    @cached_property
    def stand_ins(self) -> dict[str, VirtualMachine]:
        """The VM whose options serve each VM, by id."""
        return {}

    @cached_property
    def first_of_kind(self) -> dict[object, VirtualMachine]:
        """The stand-in of each kind of VM."""
        return {}

    is_shared = False
    """Whether the cache serves several cases, in all of which the running nodes reach the same storage."""

    by_nodes: tuple[LunPair, ...] | None = None
    """One Storage Replica volume for each two arrays: node failures can stop the replication of these."""

    active: tuple[LunPair, ...] | None = None
    """The active-active LUNs."""

    bonds: StorageAffinity | None = None
    tenants: "tuple[NodeVms, ...] | None" = None
    """The VMs that need no restart as long as their nodes survive."""

    settled: tuple[tuple[PairCondition, ...], Mapping[int, PairCondition]] | None = None
    """The settled pairs if no roles change and all LUNs are written to, and by index those that differ if not."""

    unprotected: tuple[tuple[PairCondition, ...], bool] | None = None
    """The pairs that were last checked, and whether any of them has stopped replicating."""


@record
class NodeVms:
    """The VMs of one node and their verdicts if it survives. ``ids`` are those that run.

    Without a node, these are VMs that are down in any case. ``clustered`` VMs also need quorum. ``carried`` names
    one VM for each set of volumes in redirected access, which depends on another node.
    """

    node: str | None
    clustered: bool
    ids: tuple[str, ...]
    verdicts: Mapping[str, VmVerdict]
    carried: tuple[str, ...] = ()


@dataclass(frozen=True)
class Condition:
    """The settled cluster. ``vms`` gives the node that each VM runs on, or None if it is off.

    ``idle`` names VMs that never ran because they cannot run where the design places them; no failure affects them.
    ``crashes`` lists a VM once for each restart of its guest on the same node.
    """

    down: Down
    votes: Votes
    pairs: tuple[PairCondition, ...]
    vms: tuple[tuple[str, str | None], ...]
    idle: frozenset[str] = frozenset()
    crashes: tuple[str, ...] = ()

    def pair(self, lun_id: str) -> PairCondition:
        """The condition of one pair; raises ``KeyError`` for an unknown id."""
        return self._pair_by_lun[lun_id]

    def node_of(self, vm_id: str) -> str | None:
        """Where a VM runs, or None."""
        return self._node_by_vm.get(vm_id)

    def places_after(self, moved: Mapping[str, str | None]) -> tuple[tuple[str, str | None], ...]:
        """Return the placement after the named VMs have moved or stopped.

        Entries of the other VMs are reused, which saves a lot of memory in a large failure matrix.
        """
        places = list(self.vms)
        for vm_id, node_id in moved.items():
            place = self._place_by_vm[vm_id]
            if places[place][1] != node_id:
                places[place] = (vm_id, node_id)
        return tuple(places)

    @cached_property
    def vm_ids(self) -> tuple[str, ...]:
        """The ids of all VMs, in the design's order."""
        return tuple(vm_id for vm_id, _ in self.vms)

    @cached_property
    def is_copying(self) -> bool:
        """Whether any pair is resynchronizing."""
        return any(pair.state in COPYING for pair in self.pairs)

    @cached_property
    def _place_by_vm(self) -> dict[str, int]:
        return {vm_id: place for place, vm_id in enumerate(self.vm_ids)}

    def ground_in(self, design: Design) -> CaseCache:
        """Return the cache shared by all cases in which only nodes fail from this condition."""
        known = self._grounds.get(id(design))
        if known is None:
            # Hold the design so that its id() cannot be reused.
            known = self._grounds[id(design)] = (design, CaseCache())
        return known[1]

    @cached_property
    def _grounds(self) -> dict[int, tuple[Design, CaseCache]]:
        return {}

    @cached_property
    def _pair_by_lun(self) -> dict[str, PairCondition]:
        return {pair.lun: pair for pair in self.pairs}

    @cached_property
    def _node_by_vm(self) -> dict[str, str | None]:
        return dict(self.vms)


@dataclass(frozen=True)
class Case:
    """A failure to evaluate: the design, the cluster's condition just before, and everything that is down now.

    ``copied`` gives the time at which each running resync ends, in microseconds after the failure. ``ground`` is valid
    only for this ``design``, ``before`` and ``down``, apart from the failed nodes.
    """

    design: Design
    before: Condition
    down: Down
    copied: Mapping[str, int] = field(default_factory=dict, compare=False)
    ground: CaseCache = field(default_factory=CaseCache, compare=False, repr=False)

    def arrays_reached(self, node_id: str) -> tuple[str, ...]:
        """Return the ids of working arrays that the node has a working host path to."""
        return () if node_id in self.down.nodes else self.arrays_at_paths(node_id)

    def arrays_at_paths(self, node_id: str) -> tuple[str, ...]:
        """Return the ids of working arrays on the node's working host paths, even if the node is down."""
        reached = self.ground.reached
        if node_id not in reached:
            reached[node_id] = arrays_at_paths(self.design, self.down, self.design.node(node_id))
        return reached[node_id]

    def outside(self, node_ids: tuple[str, ...]) -> frozenset[str]:
        """Return the running nodes that are not among these."""
        if node_ids not in self._outside:
            self._outside[node_ids] = self.design.node_ids.difference(node_ids, self.down.nodes)
        return self._outside[node_ids]

    def replicates(self, lun: LunPair) -> bool:
        """Whether both arrays of the pair are up and a replication link between them works."""
        known = self.ground.replicates.get(lun.id)
        if known is None:
            known = self.ground.replicates[lun.id] = replication_up(self.design, self.down, lun)
        return known

    def sides(self, lun: LunPair) -> tuple[str, ...]:
        """Return the arrays on which the LUN is writable: one, or both for a synchronized active-active pair."""
        known = self._sides.get(lun.id)
        if known is None:
            known = self._sides[lun.id] = self._open_sides(lun)
        return known

    def _open_sides(self, lun: LunPair) -> tuple[str, ...]:
        pair = self.before.pair(lun.id)
        if not is_active_active(lun):
            return (pair.writable,)
        if pair.halted and not lun.domino:
            return ()
        first, replicating = pair.writable, self.replicates(lun)
        if pair.state is PairState.SYNCHRONIZED and not replicating:
            first = favoured_array(self.design, self.down, lun, first)
        return open_sides(self.design, lun, pair.state, first, self.down, replicating=replicating)

    def reaches_disks(self, vm: VirtualMachine, node_id: str) -> bool:
        """Whether the node has host paths of its own to a writable side of all LUNs of the VM."""
        key = (node_id, vm.luns)
        known = self._direct.get(key)
        if known is None:
            known = self._direct[key] = self._reaches(node_id, map(self.sides, map(self.design.lun, vm.luns)))
        return known

    def reaches_volume(self, lun: LunPair, node_id: str) -> bool:
        """Whether the node has host paths of its own to a writable side of the LUN, or can use its pool."""
        return self._reaches(node_id, (self.sides(lun),))

    def _reaches(self, node_id: str, open_sides: Iterable[tuple[str, ...]]) -> bool:
        arrays = self.arrays_reached(node_id)
        return all(any(side in arrays for side in sides) for sides in open_sides)

    def carrier_of(self, vm: VirtualMachine, node_id: str) -> str | None:
        """Return the node that gives this node redirected access to the VM's Cluster Shared Volumes, or None.

        It is another connected cluster member with its own paths, preferably at the same site (S68).
        """
        if not vm.luns or self.design.group_of(vm.id) is None:
            return None
        key = (node_id, vm.luns)
        if key not in self._carriers_by_luns:
            self._carriers_by_luns[key] = self.carrier_of_volumes(tuple(map(self.design.lun, vm.luns)), node_id)
        return self._carriers_by_luns[key]

    def carrier_of_volumes(self, luns: Collection[LunPair], node_id: str) -> str | None:
        """Return the node that gives this node redirected access to all these LUNs, or None."""
        members = self.before.votes.members
        if node_id in self.down.nodes or node_id not in members or not all(lun.csv for lun in luns):
            return None
        open_sides = tuple(map(self.sides, luns))
        key = (node_id, open_sides)
        if key not in self._carriers:
            if open_sides not in self._able:
                self._able[open_sides] = [member for member in members if self._reaches(member, open_sides)]
            self._carriers[key] = self._first_carrier(self._able[open_sides], node_id)
        return self._carriers[key]

    def _first_carrier(self, able: list[str], node_id: str) -> str | None:
        design = self.design
        heard = next((group for group in self._partitions if node_id in group), ()) if able else ()
        site, remote = design.node(node_id).site, None
        for member in able:
            if member != node_id and member in heard:
                if design.node(member).site == site:
                    return member
                if remote is None and carries(design, member, node_id):
                    remote = member
        return remote

    @cached_property
    def options(self) -> dict[tuple[VmClass, tuple[str, ...]], tuple[Option, ...]]:
        """Cache of where each class of VM can start among the given nodes. Callers fill it."""
        return {}

    @cached_property
    def halted(self) -> dict[tuple[str, ...], bool]:
        """Cache of whether domino mode blocks any of these LUNs. Callers fill it."""
        return {}

    @cached_property
    def _sides(self) -> dict[str, tuple[str, ...]]:
        return {}

    @cached_property
    def _direct(self) -> dict[tuple[str, tuple[str, ...]], bool]:
        return {}

    @cached_property
    def _able(self) -> dict[tuple[tuple[str, ...], ...], list[str]]:
        return {}

    @cached_property
    def _carriers_by_luns(self) -> dict[tuple[str, tuple[str, ...]], str | None]:
        return {}

    @cached_property
    def _carriers(self) -> dict[tuple[str, tuple[tuple[str, ...], ...]], str | None]:
        return {}

    @cached_property
    def _partitions(self) -> tuple[tuple[str, ...], ...]:
        return partitions(self.design, self.down)

    @cached_property
    def _outside(self) -> dict[tuple[str, ...], frozenset[str]]:
        return {}

    @cached_property
    def missed_us(self) -> dict[tuple[str, ...], int]:
        """Cache of the heartbeat detection time, keyed by the surviving nodes. Callers fill it."""
        return {}


def case_of_loss(design: Design, before: Condition, down: Down) -> Case:
    """Build the case for these failures. Node failures share one cache, unless they affect storage."""
    if replace(down, nodes=before.down.nodes) == before.down and _keeps_pool(design, before.down, down):
        ground = before.ground_in(design)
        if ground.by_nodes is None:
            intact = Case(design, before, before.down, ground=ground)
            for node in design.nodes if design.pools else ():
                intact.arrays_at_paths(node.id)  # a later case would find no pool for its failed nodes
            ground.is_shared = True
            ground.by_nodes = _replicas_by_arrays(intact)
        if all(replication_up(design, down, lun) is ground.replicates[lun.id] for lun in ground.by_nodes):
            return Case(design, before, down, ground=ground)
    case = Case(design, before, down)
    _replicas_by_arrays(case)
    return case


def _keeps_pool(design: Design, before: Down, down: Down) -> bool:
    """Whether the nodes that still run have the same access to the storage pool, if there is one."""
    return not design.pools or nodes_with_pool(design, down) == nodes_with_pool(design, before) - down.nodes


def _replicas_by_arrays(case: Case) -> tuple[LunPair, ...]:
    """Return one Storage Replica volume for each two arrays, and cache for all of them whether they replicate.

    The cache is filled here because some callers use it with the failed nodes left out.
    """
    found: dict[frozenset[str], LunPair] = {}
    for lun in filter(is_replica, case.design.luns):
        first = found.setdefault(frozenset(copy.array for copy in lun.copies), lun)
        case.ground.replicates[lun.id] = case.replicates(first)
    return tuple(found.values())


def at_start(design: Design) -> Condition:
    """Return the initial condition: no failures, and pairs and VMs as in the design. VMs that cannot run are off."""
    pairs = pairs_at_start(design)
    votes = initial_votes(design)
    living = count_votes(design, votes, Down()).living
    idle = frozenset(idle_vms(design, living, pairs))
    return Condition(
        down=Down(),
        votes=replace(votes, members=living) if living else votes,  # a node that reaches no member never joined
        pairs=pairs,
        vms=tuple((vm.id, None if vm.id in idle else vm.node) for vm in design.vms),
        idle=idle,
    )


def idle_vms(design: Design, living: Collection[str], pairs: Iterable[PairCondition]) -> tuple[str, ...]:
    """Return the VMs that cannot run even before any failure, in design order.

    Either the cluster never starts on their node, or the node has no path to one of their disks. ``living`` are the
    nodes with quorum, and ``pairs`` the initial pairs, one per LUN. A non-clustered VM needs no quorum.
    """
    case = Case(design, Condition(Down(), Votes((), 0, tuple(living)), tuple(pairs), ()), Down())
    return tuple(
        vm.id
        for vm in design.vms
        if (vm.node not in living and design.group_of(vm.id) is not None)
        or not (case.reaches_disks(vm, vm.node) or case.carrier_of(vm, vm.node))
    )


def pairs_at_start(design: Design) -> tuple[PairCondition, ...]:
    """Return the design's pairs, reconciled with the replication links and consistency groups.

    A healthy asynchronous pair is Consistent. Without a link, no pair stays synchronized. A working link ends
    Partitioned: the pair is Suspended until it is resumed (S34), or resynchronizes with auto link recovery. If R2 is
    writable and the design names no side, the replica is used. Storage Replica has no fixed R1 and replicates from
    whichever side is writable. An active-active pair never fails over to R2: one side is suspended instead.
    """
    return apply_consistency_groups(design, tuple(_pair_at_start(design, lun) for lun in design.luns))


def _pair_at_start(design: Design, lun: LunPair) -> PairCondition:
    if lun.r2 is None:
        return PairCondition(lun.id, lun.state, lun.r1.array, CopyAge.EQUAL)
    state, up = lun.state, replication_up(design, Down(), lun)
    if lun.mode is ReplicationMode.ASYNC and state is PairState.SYNCHRONIZED:
        state = PairState.CONSISTENT
    writable = lun.writable or (lun.r2.array if state in R2_WRITABLE else lun.r1.array)
    if is_active_active(lun):
        state = _AS_ACTIVE.get(state, state)
    copy = _COPIES.get(state, CopyAge.OLD)
    resuming = R2_WRITABLE if is_replica(lun) else frozenset[PairState]()
    if resumes_automatically(lun):
        resuming |= {PairState.PARTITIONED}
    if up and state in resuming:
        # An active-active pair with nothing to copy serves hosts on both sides at once.
        is_equal = is_active_active(lun) and not lun.stale_s and lun.state not in COPYING
        state = PairState.SYNCHRONIZED if is_equal else PairState.SYNC_IN_PROGRESS
        copy = _COPIES[state]
    elif up and state is PairState.PARTITIONED:
        state = PairState.SUSPENDED
    elif not up and state in {PairState.SYNCHRONIZED, PairState.CONSISTENT}:
        state, copy = PairState.SUSPENDED, CopyAge.OLD
    elif not up and state is PairState.SYNC_IN_PROGRESS:
        state = PairState.SUSPENDED
    elif not up and state in R2_WRITABLE:
        state = PairState.FAILED_OVER
    return PairCondition(lun.id, state, writable, copy)


_AS_ACTIVE = {PairState.CONSISTENT: PairState.SYNCHRONIZED, **dict.fromkeys(R2_WRITABLE, PairState.PARTITIONED)}
"""Equivalent states of an active-active pair."""


def is_unprotected(case: Case, after: Condition) -> bool:
    """Whether any replicated pair has stopped replicating once the cluster has settled, even if no VM uses it.

    A pool is unprotected when one rack no longer holds a current copy.
    """
    if case.design.pools and is_pool_unprotected(case.design, after.down):
        return True
    ground = case.ground
    if ground.unprotected is None or ground.unprotected[0] is not after.pairs:
        ground.unprotected = (
            after.pairs,
            any(
                lun.r2 is not None and not (pair.state in REPLICATING_STATES and case.replicates(lun))
                for lun, pair in zip(case.design.luns, after.pairs, strict=True)
            ),
        )
    return ground.unprotected[1]


def halts(lun: LunPair, pair: PairCondition, *, replicating: bool) -> bool:
    """Whether domino mode blocks both sides, which it does at the first write that cannot be mirrored (S35, S59)."""
    if lun.r2 is None:
        return False
    return pair.halted or (lun.domino and pair.state in _DOMINO_STATES and not replicating)


def settle_pair(case: Case, lun: LunPair, pair: PairCondition, *, written: bool) -> PairCondition:
    """Return a pair's settled state when its roles do not change.

    With replication down, the first write makes it Suspended; without writes it is only Partitioned. A running resync
    completes if the link works, and otherwise leaves an unusable copy.
    """
    if lun.r2 is None:
        return pair
    if case.replicates(lun):
        return _caught_up(lun, pair)
    is_arbitrated = is_active_active(lun) and pair.state is PairState.SYNCHRONIZED
    if halts(lun, pair, replicating=False) or (is_arbitrated and not case.sides(lun)):
        return replace(pair, state=PairState.PARTITIONED, halted=True)
    if is_arbitrated:
        pair = replace(pair, writable=case.sides(lun)[0])
    match pair.state:
        case PairState.SYNCHRONIZED | PairState.CONSISTENT | PairState.PARTITIONED if written:
            return replace(pair, state=PairState.SUSPENDED, copy=CopyAge.OLD)
        case PairState.SYNCHRONIZED | PairState.CONSISTENT:
            return replace(pair, state=PairState.PARTITIONED)
        case PairState.SYNC_IN_PROGRESS:
            return replace(pair, state=PairState.SUSPENDED)
        case PairState.R1_UPDATING | PairState.R1_UPDATED:
            return replace(pair, state=PairState.FAILED_OVER)
        case _:
            return pair


def _caught_up(lun: LunPair, pair: PairCondition) -> PairCondition:
    match pair.state:
        case PairState.SYNC_IN_PROGRESS:
            return healthy_pair(lun, pair.writable)
        case PairState.R1_UPDATING:
            return replace(pair, state=PairState.R1_UPDATED, copy=CopyAge.OLD)
        case _:
            return pair


def healthy_pair(lun: LunPair, writable: str) -> PairCondition:
    """Return a healthy pair replicating from ``writable``: Synchronized, or Consistent if asynchronous."""
    if lun.mode is ReplicationMode.ASYNC:
        return PairCondition(lun.id, PairState.CONSISTENT, writable, CopyAge.RECENT)
    return PairCondition(lun.id, PairState.SYNCHRONIZED, writable, CopyAge.EQUAL)


def after_manual_change(lun: LunPair, pair: PairCondition, state: PairState) -> PairCondition:
    """Return the pair after a manual suspend or split; unchanged if its state rules that out or it has no replica."""
    if lun.r2 is None or pair.state not in REPLICATING_STATES | {PairState.PARTITIONED, PairState.SUSPENDED}:
        return pair
    if state is PairState.SPLIT and pair.copy is CopyAge.PARTIAL:
        return pair
    return replace(pair, state=state, copy=_stale_copy(pair))


def handled_together(design: Design, lun_id: str) -> tuple[str, ...]:
    """Return the members of the LUN's consistency group, which are administered together, or just the LUN."""
    group = design.lun(lun_id).consistency_group
    return (lun_id,) if group is None else tuple(lun.id for lun in design.luns if lun.consistency_group == group)


def apply_consistency_groups(design: Design, pairs: tuple[PairCondition, ...]) -> tuple[PairCondition, ...]:
    """Apply consistency groups: if one member has stopped replicating, all are suspended."""
    sets = {lun.id: lun.consistency_group for lun in design.luns if lun.consistency_group and lun.r2 is not None}
    if not sets:
        return pairs
    apart = {sets[pair.lun] for pair in pairs if pair.lun in sets and pair.state in _NOT_REPLICATING}
    suspended = {sets[pair.lun] for pair in pairs if pair.lun in sets and pair.state is PairState.SUSPENDED}

    def after(pair: PairCondition) -> PairCondition:
        group = sets.get(pair.lun)
        joined = pair.state in REPLICATING_STATES and group in apart
        if group is None or not (joined or (pair.state is PairState.PARTITIONED and group in suspended)):
            return pair
        return replace(pair, state=PairState.SUSPENDED, copy=_stale_copy(pair))

    return tuple(after(pair) for pair in pairs)


def _stale_copy(pair: PairCondition) -> CopyAge:
    return CopyAge.PARTIAL if pair.copy is CopyAge.PARTIAL else CopyAge.OLD


_NOT_REPLICATING = frozenset({PairState.PARTITIONED, PairState.SUSPENDED})
