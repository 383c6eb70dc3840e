"""What a VM's storage allows at each node, and when. The failure evaluator decides each case."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import combinations, product

from designer.analysis.availability.logic.bdd import FALSE, TRUE
from designer.analysis.availability.logic.connectivity import Connectivity
from designer.analysis.availability.logic.losses import ArrayPair, array_pairs
from designer.infrastructure.storage.io_pause import exceeds_disk_timeout
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.topology.algebra import first_match
from designer.model.array import LunPair, PairState
from designer.model.node import Node
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.resilience.cluster.array_race import favoured_arrays
from designer.resilience.cluster.condition import Case, Condition
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.failover.options import has_direct_access, has_enabler, is_configured, options
from designer.resilience.failover.storage_plan import moved_together


@dataclass(frozen=True)
class StorageOption:
    """Storage options at a node: the kind of failover needed to start there, and whether a running VM keeps I/O."""

    effort: FailoverKind | None
    keeps: bool


@dataclass(frozen=True)
class _AssumedCase(Case):
    """A case with given facts: by LUN id, arbitration winners and replication, and by node id, the stores reached."""

    winners: Mapping[str, str | None] = field(default_factory=dict)
    replicating: Mapping[str, bool] = field(default_factory=dict)
    reached: Mapping[str, tuple[str, ...]] = field(default_factory=dict)

    def arrays_at_paths(self, node_id: str) -> tuple[str, ...]:
        return self.reached.get(node_id, ())

    def replicates(self, lun: LunPair) -> bool:
        return self.replicating[lun.id]

    def sides(self, lun: LunPair) -> tuple[str, ...]:
        if lun.id not in self.winners:
            return super().sides(lun)
        winner = self.winners[lun.id]
        return () if winner is None else (winner,)


_Fate = tuple[bool, tuple[str | None, ...]]
"""Whether a LUN replicates, and the winner of its arbitration if there is one."""


class StorageOptions:
    """The storage options after replication between the array pairs ``cut`` has failed, which led to ``before``."""

    def __init__(self, net: Connectivity, before: Condition, cut: frozenset[ArrayPair]) -> None:
        self.design = net.design
        self.diagram = net.diagram
        self._access = net.access
        self._before = before
        self._linked = frozenset(array_pairs(self.design)) - cut
        self._options: dict[object, StorageOption] = {}
        self._at: dict[object, list[tuple[StorageOption, int]]] = {}
        self._fates_by_kind: dict[object, dict[_Fate, int]] = {}
        self._keys: dict[tuple[str, bool], object] = {}

    def at(self, vm: VirtualMachine, group: ResourceGroup | None, node: Node) -> list[tuple[StorageOption, int]]:
        """List a node's storage options, each with its condition on reachability, replication and arbitration."""
        is_owner = group is not None and (group.hosts is None or node.id in group.hosts)
        key = ((self.key(vm, group), is_owner), node.id)
        if key not in self._at:
            diagram, conditions = self.diagram, dict[StorageOption, int]()
            luns = [self.design.lun(lun_id) for lun_id in moved_together(self.design, vm)]
            wired = sorted(self._access.stores(node).keys() & {array for lun in luns for array in lun.arrays})
            for fates, then in self._fates_of(luns):
                for stores, reached in self._reached(node, wired):
                    if (when := diagram.both(then, reached)) != FALSE:
                        case = (key[0], node.cluster_enabler_installed, stores, frozenset(fates.items()))
                        if case not in self._options:
                            self._options[case] = self._evaluate(vm, node, stores=stores, fates=fates)
                        way = self._options[case]
                        conditions[way] = diagram.either(when, conditions.get(way, FALSE))
            self._at[key] = list(conditions.items())
        return self._at[key]

    def keeps(self, vm: VirtualMachine, group: ResourceGroup | None, node: Node) -> int:
        """Return the condition "the node has its own paths to a writable side of all the VM's LUNs"."""
        return self.diagram.some(when for way, when in self.at(vm, group, node) if way.keeps)

    def long_pause(self, vm: VirtualMachine) -> int:
        """Return the condition "the arrays arbitrate, and the VM's I/O stops for longer than the disk timeout"."""
        design = self.design
        luns = (lun for lun in map(design.lun, vm.luns) if kind_of(design, lun).has_mediator and not lun.domino)
        slow = (lun for lun in luns if exceeds_disk_timeout(design, kind_of(design, lun).io_pause_us(design, lun)))
        return self.diagram.some(when for lun in slow for (_, winner), when in self._fates(lun).items() if winner)

    def features(self) -> list[int]:
        """Return the conditions, other than reachability, on which any VM's storage options depend."""
        kinds = {self._kind(lun): lun for lun in self.design.luns}
        return [when for lun in kinds.values() for when in self._fates(lun).values()]

    def _reached(self, node: Node, wired: list[str]) -> Iterator[tuple[tuple[str, ...], int]]:
        """Yield each non-empty subset of ``wired``, with the condition that the node reaches exactly these."""
        diagram, reaches = self.diagram, {store: self._access.reaches(node, store) for store in wired}
        for size in range(1, len(wired) + 1):
            for stores in combinations(wired, size):
                yield (
                    stores,
                    diagram.every(way if store in stores else diagram.negation(way) for store, way in reaches.items()),
                )

    def _kind(self, lun: LunPair) -> object:
        """Return a key that is equal for LUNs that always share their fate."""
        pair = self._before.pair(lun.id)
        return lun.arrays, lun.technology, lun.mode, lun.no_preference, pair.writable, pair.state

    def _fates_of(self, luns: list[LunPair]) -> Iterator[tuple[dict[object, _Fate], int]]:
        """Yield each combination of fates, by kind of LUN, with its condition."""
        kinds = {self._kind(lun): lun for lun in luns}
        for chosen in product(*(self._fates(lun).items() for lun in kinds.values())):
            fates = dict(zip(kinds, (fate for fate, _ in chosen), strict=True))
            yield fates, self.diagram.every(when for _, when in chosen)

    def _fates(self, lun: LunPair) -> dict[_Fate, int]:
        kind = self._kind(lun)
        if kind not in self._fates_by_kind:
            self._fates_by_kind[kind] = first_match(self.diagram, self._fate_rules(lun))
        return self._fates_by_kind[kind]

    def _fate_rules(self, lun: LunPair) -> Iterator[tuple[_Fate, int]]:
        access, pair = self._access, self._before.pair(lun.id)
        if lun.arrays in self._linked:
            yield (True, ()), access.replication_up(lun)
            if kind_of(self.design, lun).has_mediator and pair.state is PairState.SYNCHRONIZED:
                for favoured, then in favoured_arrays(access.reach, lun, pair.writable).items():
                    for winner, when in access.mediation.winners(lun, favoured).items():
                        yield (False, (winner,)), self.diagram.both(then, when)
        yield (False, ()), TRUE

    def _evaluate(
        self, vm: VirtualMachine, node: Node, *, stores: tuple[str, ...], fates: Mapping[object, _Fate]
    ) -> StorageOption:
        """Ask the evaluator about one case. Other nodes reach nothing: redirected access is added separately."""
        by_lun = {lun_id: fates[self._kind(self.design.lun(lun_id))] for lun_id in moved_together(self.design, vm)}
        winners = {lun_id: winner[0] for lun_id, (_, winner) in by_lun.items() if winner}
        replicating = {lun_id: works for lun_id, (works, _) in by_lun.items()}
        case = _AssumedCase(
            self.design,
            self._before,
            self._before.down,
            winners=winners,
            replicating=replicating,
            reached={node.id: stores},
        )
        ways = options(case, vm, (node.id,))
        return StorageOption(ways[0].effort if ways else None, has_direct_access(case, vm, node))

    def key(self, vm: VirtualMachine, group: ResourceGroup | None) -> object:
        """Return a key that is equal for VMs with equivalent storage."""
        design, known = self.design, (vm.id, group is None)
        if known not in self._keys:
            state_of, luns = self._before.as_case(design).state_of, map(design.lun, moved_together(design, vm))
            enabler = group and (is_configured(design, group), has_enabler(design, group), group.policy)
            self._keys[known] = frozenset((state_of(lun), lun.id in vm.luns) for lun in luns), enabler
        return self._keys[known]
