"""The structure function as BDDs: each VM's outcome for every combination of failed variables.

Reachability, partitions and arbitration are evaluated symbolically; storage options come from
:mod:`designer.resilience.failover.options` case by case. Tests check state by state that the result equals the failure
evaluator's.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from functools import cached_property
from itertools import chain, combinations

from designer.analysis.availability.logic.bdd import FALSE, Bdd
from designer.analysis.availability.logic.components import Wiring
from designer.analysis.availability.logic.losses import array_pairs
from designer.analysis.availability.logic.skeleton import skeleton_of
from designer.analysis.availability.logic.states import STOPPED, Level, StateEvaluator
from designer.analysis.availability.logic.symmetry import Block, blocks_of
from designer.analysis.availability.logic.vm_outcomes import ReplicationCase, SharedBdds, is_unconstrained
from designer.base.record import record
from designer.model.design import Design
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.fault_syntax import Loss

_STOPPED = tuple(int(level in STOPPED) for level in Level)
BEYOND = (Level.RUNS, Level.RUNS, Level.AWAY, Level.MANUAL, Level.OUT, Level.OUT)
"""Terminal mapping that ignores local restarts and treats a lack of memory as an outage."""


@record
class Row:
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

    ``judge`` gives the same answers from the failure evaluator, one state at a time.
    """

    judge: StateEvaluator
    wiring: Wiring
    diagram: Bdd
    derivation: "_Derivation"

    @cached_property
    def stopped(self) -> int:
        """The BDD for "some VM needs a repair or manual intervention"."""
        return self.derivation.stopped()

    @cached_property
    def blocks(self) -> tuple[Block, ...]:
        """Sets of symmetric nodes."""
        return self.derivation.blocks

    @cached_property
    def rows(self) -> tuple[Row, ...]:
        """All VMs, grouped by equivalence up to node symmetry."""
        return self.rows_beside(frozenset())

    def rows_beside(self, odd: frozenset[str]) -> tuple[Row, ...]:
        """Return the rows with the ``odd`` nodes excluded from symmetry."""
        if odd not in self._rows:
            self._rows[odd] = self.derivation.rows(odd)
        return self._rows[odd]

    @cached_property
    def _rows(self) -> dict[frozenset[str], tuple[Row, ...]]:
        return {}

    @property
    def takes_limits_lightly(self) -> bool:
        """Whether memory and other limits were ignored because there are too many cases to evaluate."""
        _ = self.rows
        return self.derivation.shared.takes_limits_lightly

    def reduced(self, design: Design) -> Design:
        """Return the design's skeleton, unless limits decide outcomes, which takes every VM."""
        return design if self.derivation.limits_decide else skeleton_of(design)

    @property
    def fewest_ignored(self) -> int | None:
        """The fewest individual node failures at which the function can be wrong; None if it is exact."""
        return self.derivation.fewest_ignored

    @cached_property
    def levels(self) -> tuple[tuple[int, tuple[str, ...]], ...]:
        """The level function and the ids of each set of equivalent VMs."""
        return self.derivation.levels()

    def losses(self, down: Callable[[int], bool]) -> tuple[Loss, ...]:
        """Return the losses caused by the failed variables, given by index."""
        return self.wiring.losses_when({one.id for at, one in enumerate(self.wiring.variables) if down(at)})


def derive_structure(design: Design, wiring: Wiring, *, abridged: bool = False) -> Structure:
    """Derive the structure function, with votes as configured. For ``abridged`` see :class:`.Connectivity`."""
    judge = StateEvaluator(design)
    derivation = _Derivation(judge, wiring, abridged=abridged)
    return Structure(judge, wiring, derivation.diagram, derivation)


class _Derivation:
    """Builds the VMs' level functions by case analysis over which replication links failed first."""

    def __init__(self, judge: StateEvaluator, wiring: Wiring, *, abridged: bool) -> None:
        self.judge = judge
        self.design = judge.design
        self.shared = SharedBdds(judge, wiring, abridged=abridged)
        self.diagram = self.shared.diagram

    @property
    def fewest_ignored(self) -> int | None:
        _ = self._situations  # they count the votes
        return self.shared.net.fewest_ignored

    @property
    def limits_decide(self) -> bool:
        return any(situation.limits_decide for situation in self._situations)

    def stopped(self) -> int:
        diagram = self.diagram
        if not is_unconstrained(self.design):
            return diagram.some(diagram.with_terminals(row.level, _STOPPED) for row in self.rows(frozenset()))
        return diagram.some(diagram.both(situation.here, situation.stopped()) for situation in self._situations)

    def levels(self) -> tuple[tuple[int, tuple[str, ...]], ...]:
        levels = dict.fromkeys((vm.id for vm in self.judge.vms), int(Level.OUT))
        for situation in self._situations:
            for vm_id, level in situation.levels().items():
                levels[vm_id] = self.diagram.choose(situation.here, level, levels[vm_id])
        alike: dict[int, list[str]] = {}
        for vm_id, level in levels.items():
            alike.setdefault(level, []).append(vm_id)
        return tuple((level, tuple(vms)) for level, vms in alike.items())

    @cached_property
    def blocks(self) -> tuple[Block, ...]:
        """Sets of symmetric nodes; none if limits or the node order affect the outcome."""
        if self.limits_decide or any(situation.arbitration.follows_order for situation in self._situations):
            return ()
        return blocks_of(self.design, self.shared.wiring)

    def rows(self, odd: frozenset[str]) -> tuple[Row, ...]:
        """Return the level functions, shared by VMs on symmetric nodes that are not ``odd``."""
        if not self.blocks:
            return tuple(Row(level, vms) for level, vms in self.levels())
        self.shared.takes_limits_lightly = not is_unconstrained(self.design)
        block_of = {node_id: block for block in self.blocks for node_id in block.nodes}
        alike: dict[object, list[VirtualMachine]] = {}
        for vm in self.judge.vms:
            kinds = tuple(situation.kind_of(vm) for situation in self._situations)
            alike.setdefault((block_of.get(vm.node, vm.node), kinds), []).append(vm)
        return tuple(row for vms in alike.values() for row in self._rows_of(vms, block_of.get(vms[0].node), odd))

    def _rows_of(self, vms: list[VirtualMachine], block: Block | None, odd: frozenset[str]) -> Iterator[Row]:
        """Yield one row if VMs on two home nodes are equivalent beyond local restarts, else one row per home."""
        at_home: dict[str, list[VirtualMachine]] = {}
        for vm in vms:
            at_home.setdefault(vm.node, []).append(vm)
        levels = {home: self.level_without_limits(own[0]) for home, own in tuple(at_home.items())[:2]}
        if len({self.diagram.with_terminals(level, BEYOND) for level in levels.values()}) > 1:
            block, odd = None, frozenset(at_home)
        even = tuple(home for home in at_home if home not in odd)
        for homes in (*((home,) for home in at_home if home in odd), *((even,) if even else ())):
            level = levels.get(homes[0]) or self.level_without_limits(at_home[homes[0]][0])
            yield Row(level, tuple(vm.id for home in homes for vm in at_home[home]), homes[0], block)

    def level_without_limits(self, vm: VirtualMachine) -> int:
        """Combine one VM's level functions from all cases."""
        found = int(Level.OUT)
        for situation in self._situations:
            found = self.diagram.choose(situation.here, situation.level_without_limits(vm), found)
        return found

    @cached_property
    def _situations(self) -> tuple["ReplicationCase", ...]:
        """One case per feasible set of array pairs whose replication failed first."""
        diagram, lost, joined = self.diagram, self.shared.lost, array_pairs(self.design)
        found = []
        for cut in chain.from_iterable(combinations(joined, size) for size in range(len(joined) + 1)):
            here = diagram.every(lost.cut(pair) if pair in cut else diagram.negation(lost.cut(pair)) for pair in joined)
            if here != FALSE:
                found.append(ReplicationCase(self.shared, frozenset(cut), here))
        return tuple(found)
