"""The structure function as BDDs: each VM's outcome for every combination of failed variables.

Reachability, partitions and arbitration are evaluated symbolically; storage options come from
:mod:`designer.resilience.failover.options` case by case. Tests check state by state that the result equals the failure
evaluator's.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cached_property
from itertools import chain, combinations

from designer.analysis.availability.logic.bdd import FALSE, Bdd
from designer.analysis.availability.logic.components import Wiring
from designer.analysis.availability.logic.losses import array_pairs
from designer.analysis.availability.logic.states import STOPPED, Level, StateEvaluator, placeless_skeleton_of
from designer.analysis.availability.logic.symmetry import Block, blocks_of
from designer.analysis.availability.logic.vm_outcomes import ReplicationCase, SharedBdds
from designer.base.record import record
from designer.model.classes import Grouping
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import Loss

_STOPPED = tuple(int(level in STOPPED) for level in Level)
BEYOND = (Level.RUNS, Level.RUNS, Level.AWAY, Level.MANUAL, Level.OUT, Level.OUT)
"""Terminal mapping that ignores local restarts and treats a lack of memory as an outage."""


@record
class EquivalentVms:
    """VMs that are equivalent except for their node; ``level`` is the function of those on ``home``.

    The other functions follow by swapping node variables. Without symmetric nodes ``block`` is None and all VMs share
    one function.
    """

    level: int
    vms: tuple[str, ...]
    home: str = ""
    block: Block | None = None


@dataclass(frozen=True)
class Structure:
    """The structure function of a design, as nodes of the BDD ``diagram``.

    It is built by case analysis over which replication links failed first; ``derivation`` holds what the cases share.
    ``judge`` gives the same answers from the failure evaluator, one state at a time.
    """

    judge: StateEvaluator
    wiring: Wiring
    diagram: Bdd
    derivation: SharedBdds
    _rows: dict[frozenset[str], tuple[EquivalentVms, ...]] = field(
        default_factory=dict, init=False, compare=False, repr=False
    )

    @cached_property
    def stopped(self) -> int:
        """The BDD for "some VM needs a repair or manual intervention"."""
        diagram = self.diagram
        if not self.derivation.is_unconstrained:
            return diagram.some(diagram.with_terminals(row.level, _STOPPED) for row in self.rows)
        return diagram.some(diagram.both(case.here, case.stopped()) for case in self._cases)

    @cached_property
    def levels(self) -> tuple[tuple[int, tuple[str, ...]], ...]:
        """The level function and the ids of each set of equivalent VMs."""
        levels = dict.fromkeys((vm.id for vm in self.judge.vms), int(Level.OUT))
        for case in self._cases:
            for vm_id, level in case.levels().items():
                levels[vm_id] = self.diagram.choose(case.here, level, levels[vm_id])
        return tuple((levels[first], vms) for first, vms in Grouping.by_key(levels.items()).members.items())

    @cached_property
    def blocks(self) -> tuple[Block, ...]:
        """Sets of symmetric nodes; none if limits or the node order affect the outcome."""
        if any(case.limits_decide or case.arbitration.follows_order for case in self._cases):
            return ()
        return blocks_of(self.judge.design, self.wiring)

    @property
    def rows(self) -> tuple[EquivalentVms, ...]:
        """All VMs, grouped by equivalence up to node symmetry."""
        return self.rows_beside(frozenset())

    def rows_beside(self, odd: frozenset[str]) -> tuple[EquivalentVms, ...]:
        """Return the rows with the ``odd`` nodes excluded from symmetry."""
        if not self.blocks:
            return tuple(EquivalentVms(level, vms) for level, vms in self.levels)
        if odd not in self._rows:
            block_of = {node_id: block for block in self.blocks for node_id in block.nodes}
            alike: dict[object, list[VirtualMachine]] = {}
            for vm in self.judge.vms:
                keys = tuple(case.kind_of(vm) for case in self._cases)
                alike.setdefault((block_of.get(vm.node, vm.node), keys), []).append(vm)
            rows = (self._rows_of(vms, block_of.get(vms[0].node), odd) for vms in alike.values())
            self._rows[odd] = tuple(chain.from_iterable(rows))
        return self._rows[odd]

    @property
    def takes_limits_lightly(self) -> bool:
        """Whether memory and other limits were ignored because there are too many cases to evaluate."""
        return not (self.derivation.is_unconstrained or all(case.covers_limits for case in self._cases))

    @property
    def forces_after_few_failures(self) -> bool:
        """Whether memory after forced quorum is ignored in states with many failures."""
        return any(case.forces_after_few_failures for case in self._cases)

    def reduced(self, design: Design) -> Design:
        """Return the design's skeleton, unless limits decide outcomes, which takes every VM."""
        return design if any(case.limits_decide for case in self._cases) else placeless_skeleton_of(design)

    @property
    def fewest_ignored(self) -> int | None:
        """The fewest individual node failures at which the function can be wrong; None if it is exact."""
        _ = self._cases  # they count the votes
        return self.derivation.net.fewest_ignored

    def losses(self, down: Callable[[int], bool]) -> tuple[Loss, ...]:
        """Return the losses caused by the failed variables, given by index."""
        return self.wiring.losses_when({variable.id for at, variable in enumerate(self.wiring.variables) if down(at)})

    def _rows_of(self, vms: list[VirtualMachine], block: Block | None, odd: frozenset[str]) -> Iterator[EquivalentVms]:
        """Yield one row if VMs on two home nodes are equivalent beyond local restarts, else one row per home."""
        at_home: dict[str, list[VirtualMachine]] = {}
        for vm in vms:
            at_home.setdefault(vm.node, []).append(vm)
        levels = {home: self._level_without_limits(own[0]) for home, own in tuple(at_home.items())[:2]}
        if len({self.diagram.with_terminals(level, BEYOND) for level in levels.values()}) > 1:
            block, odd = None, frozenset(at_home)
        even = tuple(home for home in at_home if home not in odd)
        for homes in (*((home,) for home in at_home if home in odd), *((even,) if even else ())):
            level = levels.get(homes[0]) or self._level_without_limits(at_home[homes[0]][0])
            yield EquivalentVms(level, tuple(vm.id for home in homes for vm in at_home[home]), homes[0], block)

    def _level_without_limits(self, vm: VirtualMachine) -> int:
        """Combine one VM's level functions from all cases."""
        level = int(Level.OUT)
        for case in self._cases:
            level = self.diagram.choose(case.here, case.level_without_limits(vm), level)
        return level

    @cached_property
    def _cases(self) -> tuple[ReplicationCase, ...]:
        """One case per feasible set of array pairs whose replication failed first.

        Limits that are ignored while replication works are ignored in the other, far rarer cases too.
        """
        diagram, lost, joined = self.diagram, self.derivation.lost, array_pairs(self.judge.design)
        cases: list[ReplicationCase] = []
        for cut in chain.from_iterable(combinations(joined, size) for size in range(len(joined) + 1)):
            here = diagram.every(lost.cut(pair) if pair in cut else diagram.negation(lost.cut(pair)) for pair in joined)
            if here != FALSE:
                with_limits = not cases or cases[0].limits_decide
                cases.append(ReplicationCase(self.derivation, frozenset(cut), here, with_limits=with_limits))
        return tuple(cases)


def derive_structure(design: Design, wiring: Wiring, *, abridged: bool = False) -> Structure:
    """Derive the structure function, with votes as configured. For ``abridged`` see :class:`.Connectivity`."""
    judge = StateEvaluator(design)
    shared = SharedBdds(judge, wiring, abridged=abridged)
    return Structure(judge, wiring, shared.diagram, shared)
