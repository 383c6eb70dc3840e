"""The settled cluster between two events: failed components, current votes, pair states and VM placement."""

from collections.abc import Collection, Hashable, Iterable, Mapping
from copy import replace
from dataclasses import dataclass, field
from operator import is_
from typing import Any

from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.infrastructure.storage.access import arrays_at_paths, nodes_with_pool, replication_up
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.pair import COPYING, PairStatus
from designer.infrastructure.storage.volumes import pairs_at_start
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import LunPair, PairState
from designer.model.classes import Grouping
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import unfit_vms
from designer.resilience.cluster.array_race import favoured_array
from designer.resilience.cluster.shared_volumes import carries
from designer.resilience.cluster.votes import Votes, count_votes, down_at_start, initial_votes


@dataclass(frozen=True)
class Condition:
    """The settled cluster. ``vms`` gives the node that each VM runs on, or None if it is off.

    ``idle`` names VMs that never ran because they cannot run where the design places them; no failure affects them.
    Of those, the ``unfit`` lack memory or processors there, and are never started elsewhere.
    ``crashes`` lists a VM once for each restart of its guest on the same node. ``failovers`` lists a VM with
    the new owner of its group once for each failover.

    With Hyper-V Replica, ``clusters`` holds the conditions of the primary and the standby, and ``stale`` names the VMs
    whose replicas have fallen behind. ``backup_mbit`` is the rate of the link last used, unless that was the fastest.
    """

    down: Down
    votes: Votes
    pairs: tuple[PairStatus, ...]
    vms: tuple[tuple[str, str | None], ...]
    idle: frozenset[str] = frozenset()
    crashes: tuple[str, ...] = ()
    failovers: tuple[tuple[str, str], ...] = ()
    clusters: tuple[Condition, ...] = ()
    stale: frozenset[str] = frozenset()
    backup_mbit: float | None = None
    unfit: frozenset[str] = frozenset()

    def pair(self, lun_id: str) -> PairStatus:
        """The condition of one pair; raises ``KeyError`` for an unknown id."""
        return self._pair_by_lun[lun_id]

    def node_of(self, vm_id: str) -> str | None:
        """Where a VM runs, or None."""
        return self._node_by_vm.get(vm_id)

    def failovers_used(self, vm_id: str) -> int:
        """How often the VM's group has failed over."""
        return len(self._owners_by_vm.get(vm_id, ()))

    def owner_of(self, vm: VirtualMachine) -> str:
        """The node that owns the VM's group, also if the VM is off."""
        return self.node_of(vm.id) or self._owners_by_vm.get(vm.id, [vm.node])[-1]

    def places_after(self, moved: Mapping[str, str | None]) -> tuple[tuple[str, str | None], ...]:
        """Return the placement after the named VMs have moved or stopped.

        Entries of the other VMs are reused, which saves a lot of memory in a large failure matrix.
        """
        places = list(self.vms)
        for vm_id, node_id in moved.items():
            place = self.position_by_vm[vm_id]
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
    def position_by_vm(self) -> dict[str, int]:
        """The index of each VM in ``vms``, by id."""
        return {vm_id: place for place, vm_id in enumerate(self.vm_ids)}

    def as_case(self, design: Design) -> Case:
        """Return the case in which nothing more fails. It is the same object each time, so its answers are kept."""
        case = next((case for case in self._cases if case.design is design), None)
        if case is None:
            self._cases.append(case := Case(design, self, self.down))
        return case

    @cached_property
    def _cases(self) -> list[Case]:
        return []

    @cached_property
    def _pair_by_lun(self) -> dict[str, PairStatus]:
        return {pair.lun: pair for pair in self.pairs}

    @cached_property
    def _owners_by_vm(self) -> dict[str, list[str]]:
        owners: dict[str, list[str]] = {}
        for vm_id, node_id in self.failovers:
            owners.setdefault(vm_id, []).append(node_id)
        return owners

    @cached_property
    def _node_by_vm(self) -> dict[str, str | None]:
        return dict(self.vms)


@dataclass(frozen=True)
class Case:
    """A failure to evaluate: the design, the cluster's condition just before, and everything that is down now.

    ``copied`` gives the time at which each running resync ends, in microseconds after the failure.

    A case caches its answers, and a large cluster has thousands of cases. They share answers by asking another case:

    - ``prior`` is the case in which nothing more fails. Ask it what no failure changes, such as the classes of VMs.
    - ``base`` is the case to ask about storage. If only nodes fail and the storage stays as it was, that is ``prior``,
      which :func:`case_of_loss` then stores as ``ground``. Otherwise there is no ``ground``, and it is this case.

    So ``node:p1`` and ``node:p2`` usually have the same ``base``, while ``array:array-p`` is its own.
    """

    design: Design
    before: Condition
    down: Down
    copied: Mapping[str, int] = field(default_factory=dict, compare=False)
    ground: Case | None = field(default=None, compare=False, repr=False)
    answers: dict[Hashable, Any] = field(default_factory=dict, init=False, compare=False, repr=False)
    """What ``memoize`` has cached."""

    @property
    def base(self) -> Case:
        """The case to ask about storage, so that node failures share the answers."""
        return self.ground or self

    @cached_property
    def prior(self) -> Case:
        """The case to ask about what no failure changes, so that all failures of one condition share the answers."""
        return self.before.as_case(self.design)

    def arrays_reached(self, node_id: str) -> tuple[str, ...]:
        """Return the ids of working arrays that the node has a working host path to."""
        return () if node_id in self.down.nodes else self.arrays_at_paths(node_id)

    @memoize()
    def arrays_at_paths(self, node_id: str) -> tuple[str, ...]:
        """Return the ids of working arrays on the node's working host paths, even if the node is down."""
        if self.ground:
            return self.ground.arrays_at_paths(node_id)
        return arrays_at_paths(self.design, self.down, self.design.node(node_id))

    def outside(self, node_ids: tuple[str, ...]) -> frozenset[str]:
        """Return the running nodes that are not among these."""
        return self.design.node_ids.difference(node_ids, self.down.nodes)

    @memoize(lambda _, lun: lun.class_key)
    def replicates(self, lun: LunPair) -> bool:
        """Whether both arrays of the pair are up and a replication link between them works."""
        return replication_up(self.design, self.down, lun)

    def state_of(self, lun: LunPair) -> Hashable:
        """Return the LUN's settings and state. LUNs for which these are equal fail over alike."""
        return lun_state(lun, self.before.pair(lun.id)), lun.id in self.down.swaps

    @memoize(state_of)
    def sides(self, lun: LunPair) -> tuple[str, ...]:
        """Return the arrays on which the LUN is writable: one, or both for a synchronized active-active pair."""
        pair = self.before.pair(lun.id)
        replicating = self.replicates(lun)
        if pair.state is PairState.SYNCHRONIZED and not replicating:
            pair = replace(pair, writable=favoured_array(self.design, self.down, lun, pair.writable))
        return kind_of(self.design, lun).writable_stores(self.design, self.down, lun, pair, replicating=replicating)

    @memoize(lambda _, vm, node_id: (vm.luns, node_id))
    def reaches_disks(self, vm: VirtualMachine, node_id: str) -> bool:
        """Whether the node has host paths of its own to a writable side of all LUNs of the VM."""
        return self._reaches(node_id, map(self.sides, map(self.design.lun, vm.luns)))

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
        return self.carrier_of_volumes(tuple(map(self.design.lun, vm.luns)), node_id)

    def carrier_of_volumes(self, luns: Collection[LunPair], node_id: str) -> str | None:
        """Return the node that gives this node redirected access to all these LUNs, or None."""
        members = self.before.votes.members
        if node_id in self.down.nodes or node_id not in members or not all(lun.csv for lun in luns):
            return None
        return self._first_carrier(tuple(map(self.sides, luns)), node_id)

    @memoize()
    def _first_carrier(self, open_sides: tuple[tuple[str, ...], ...], node_id: str) -> str | None:
        design = self.design
        able = [member for member in self.before.votes.members if self._reaches(member, open_sides)]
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
    def _partitions(self) -> tuple[tuple[str, ...], ...]:
        return partitions(self.design, self.down)


def lun_state(lun: LunPair, pair: PairStatus) -> Hashable:
    """Return the LUN's settings and the state of its pair. The same nodes can use LUNs for which these are equal."""
    return lun.class_key, pair.state, pair.writable, pair.copy, pair.halted


def case_of_loss(design: Design, before: Condition, down: Down) -> Case:
    """Build the case for these failures, with a ``ground`` if only nodes fail and the storage is unaffected."""
    if replace(down, nodes=before.down.nodes) == before.down and _keeps_pool(design, before.down, down):
        intact = before.as_case(design)
        case = Case(design, before, down, ground=intact)
        if all(case.replicates(lun) is intact.replicates(lun) for lun in _replicated_by_nodes(intact)):
            return case
    return Case(design, before, down)


@memoize()
def _replicated_by_nodes(case: Case) -> list[LunPair]:
    """Return one volume of each class whose replication a node failure can stop."""
    luns = map(case.design.lun, case.design.classes.luns.counts)
    return [lun for lun in luns if kind_of(case.design, lun).replicates_by_nodes]


def _keeps_pool(design: Design, before: Down, down: Down) -> bool:
    """Whether the nodes that still run have the same access to the storage pools."""
    return not design.pool_nodes or nodes_with_pool(design, down) == nodes_with_pool(design, before) - down.nodes


def at_start(design: Design, *, ignores_sizes: bool = False) -> Condition:
    """Return the initial condition: failures, pairs and VMs as in the design. VMs that cannot run are off."""
    return _start_of(design, ignores_sizes)


@memoize(same=is_)
def _start_of(design: Design, ignores_sizes: bool) -> Condition:  # noqa: FBT001 - memoized, so it needs a position
    if design.replica is not None:
        starts = (at_start(cluster, ignores_sizes=ignores_sizes) for cluster in each_cluster(design))
        return joined_condition(design, down_at_start(design), tuple(starts))
    pairs = pairs_at_start(design)
    votes, down = initial_votes(design), down_at_start(design)
    active_members = count_votes(design, votes, down).active_members
    unfit = frozenset[str]() if ignores_sizes else unfit_vms(design)
    idle = unfit.union(idle_vms(design, active_members, pairs))
    return Condition(
        down=down,
        votes=replace(votes, members=active_members)
        if active_members
        else votes,  # a node that reaches no member never joined
        pairs=pairs,
        vms=tuple((vm.id, None if vm.id in idle else vm.node) for vm in design.vms),
        idle=idle,
        unfit=unfit,
    )


def joined_condition(design: Design, down: Down, clusters: tuple[Condition, ...]) -> Condition:
    """Return the condition of a design with two clusters. Its votes are the primary's."""
    primary, standby = clusters
    places = dict((*primary.vms, *standby.vms))
    return replace(
        primary,
        down=down,
        pairs=tuple(pair for pair in (*primary.pairs, *standby.pairs) if pair.lun in design.by_id),
        vms=tuple((vm.id, places[vm.id]) for vm in design.vms),
        idle=primary.idle | standby.idle,
        unfit=primary.unfit | standby.unfit,
        clusters=clusters,
    )


def idle_vms(design: Design, active_members: Collection[str], pairs: Iterable[PairStatus]) -> tuple[str, ...]:
    """Return the VMs that cannot run even before any failure, in design order.

    Either the cluster never starts on their node, or the node has no path to one of their disks. ``active_members`` are
    the nodes with quorum, and ``pairs`` the initial pairs, one per LUN. A non-clustered VM needs no quorum.
    """
    down = down_at_start(design)
    case = Case(design, Condition(down, Votes((), 0, tuple(active_members)), tuple(pairs), ()), down)
    state_by_lun = {lun.id: case.state_of(lun) for lun in design.luns}

    def situation(vm: VirtualMachine) -> Hashable:
        return vm.node, design.group_of(vm.id) is None, *map(state_by_lun.__getitem__, vm.luns)

    def can_run(vm: VirtualMachine) -> bool:
        if vm.node in down.nodes:
            return False
        if vm.node not in active_members and design.group_of(vm.id) is not None:
            return False
        return case.reaches_disks(vm, vm.node) or case.carrier_of(vm, vm.node) is not None

    classes = Grouping.by_key((vm.id, situation(vm)) for vm in design.vms)
    idle = {vm.id for vm in design.vms_by_id(classes.counts) if not can_run(vm)}
    return tuple(vm_id for vm_id, first in classes.of.items() if first in idle)


def is_unprotected(case: Case, after: Condition) -> bool:
    """Whether any volume has lost its protection once the cluster has settled, even if no VM uses it."""
    design = case.design
    is_same = after.pairs == case.before.pairs
    return any(
        kind_of(design, design.lun(pair.lun)).is_unprotected(
            design, after.down, pair, replicating=case.base.replicates(design.lun(pair.lun))
        )
        for pair in _distinct_pairs(case.prior if is_same else Case(design, after, after.down))
    )


@memoize()
def _distinct_pairs(case: Case) -> tuple[PairStatus, ...]:
    """Return one pair for each class of LUN and state."""
    first_of = case.design.classes.luns.of
    return tuple({(first_of[pair.lun], pair.state): pair for pair in case.before.pairs}.values())


def settle_pair(case: Case, lun: LunPair, pair: PairStatus, *, written: bool) -> PairStatus:
    """Return a pair's settled state when its roles do not change."""
    kind = kind_of(case.design, lun)
    return kind.settle(lun, pair, case.sides(lun), replicating=case.replicates(lun), written=written)
