"""The settled cluster between two events: failed components, current votes, pair states and VM placement."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from functools import cached_property

from designer.base.record import record
from designer.model.array import LunPair, PairState
from designer.model.design import Design
from designer.model.policy import FailoverPolicy
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.array_race import favoured_array
from designer.resilience.cluster.failover_kind import Option, StoragePlan
from designer.resilience.cluster.outcome import VmVerdict
from designer.resilience.cluster.shared_volumes import carries
from designer.resilience.cluster.storage_affinity import StorageAffinity
from designer.resilience.cluster.votes import Votes, count_votes, initial_votes
from designer.storage.access import arrays_at_paths, nodes_with_pool, replication_up
from designer.storage.lookup import kind_of
from designer.storage.pair import COPYING, PairCondition
from designer.storage.volumes import pairs_at_start
from designer.topology.down import Down
from designer.topology.reach import partitions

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

    distinct: tuple[tuple[PairCondition, ...], tuple[tuple[LunPair, PairCondition], ...]] | None = None
    """The pairs that were last checked for protection, and one of each class and state among them."""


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
        replicating = self.replicates(lun)
        if pair.state is PairState.SYNCHRONIZED and not replicating:
            pair = replace(pair, writable=favoured_array(self.design, self.down, lun, pair.writable))
        return kind_of(self.design, lun).writable_stores(self.design, self.down, lun, pair, replicating=replicating)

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
    for lun in (lun for lun in case.design.luns if kind_of(case.design, lun).replicates_by_nodes):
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


def is_unprotected(case: Case, after: Condition) -> bool:
    """Whether any volume has lost its protection once the cluster has settled, even if no VM uses it."""
    design, ground = case.design, case.ground
    if ground.distinct is None or ground.distinct[0] is not after.pairs:
        volumes = zip(design.luns, after.pairs, strict=True)
        ground.distinct = after.pairs, tuple({(lun.make, pair.state): (lun, pair) for lun, pair in volumes}.values())
    return any(
        kind_of(design, lun).is_unprotected(design, after.down, pair, replicating=case.replicates(lun))
        for lun, pair in ground.distinct[1]
    )


def settle_pair(case: Case, lun: LunPair, pair: PairCondition, *, written: bool) -> PairCondition:
    """Return a pair's settled state when its roles do not change."""
    kind = kind_of(case.design, lun)
    return kind.settle(lun, pair, case.sides(lun), replicating=case.replicates(lun), written=written)
