"""Which elements are up, as functions of the variables of the reliability model."""

from collections.abc import Hashable, Sequence

from designer.analysis.availability.logic.bdd import FALSE
from designer.analysis.availability.logic.state_space import StateSpace
from designer.infrastructure.topology.down import Failure
from designer.model.design import Design
from designer.resilience.cluster.fault_syntax import Loss, LossKind, down_by

ArrayPair = frozenset[str]


def array_pairs(design: Design) -> tuple[ArrayPair, ...]:
    """Return the array pairs that mirror LUNs and have a replication link, in design order."""
    lines = {frozenset((link.a, link.b)) for link in design.replication_links}
    pairs = (frozenset(copy.array for copy in lun.copies) for lun in design.luns if lun.r2 is not None)
    return tuple(pair for pair in dict.fromkeys(pairs) if pair in lines)


class ElementStates:
    """Functions that give which elements are up, given the losses that each gate causes."""

    def __init__(self, design: Design, diagram: StateSpace, gates: Sequence[tuple[int, tuple[Loss, ...]]]) -> None:
        self.design = design
        self.diagram = diagram
        self._down: dict[tuple[str, object], int] = {}
        self._cut: dict[str, int] = {}
        for function, losses in gates:
            down = down_by(self.design, losses)
            for name in ("nodes", "arrays", "sites", "links", "fabrics", "paths", "nics", "switches"):
                for element in getattr(down, name):
                    self._down[name, element] = diagram.either(function, self._down.get((name, element), FALSE))
            for name in (name for name in ("witness", "mediator") if getattr(down, name)):
                self._down[name, None] = diagram.either(function, self._down.get((name, None), FALSE))
            lines = down_by(self.design, tuple(loss for loss in losses if loss.kind is LossKind.LINK)).links
            for link_id in lines:
                self._cut[link_id] = diagram.either(function, self._cut.get(link_id, FALSE))

    def up(self, failure: Failure, element: Hashable = None) -> int:
        """Return the condition "the element is up". Failures that no gate causes never happen."""
        return self.diagram.negation(self._down.get((failure, element), FALSE))

    def cut(self, pair: ArrayPair) -> int:
        """Return the condition "every replication link of the pair has failed", regardless of the arrays."""
        lines = [link.id for link in self.design.replication_links if {link.a, link.b} == pair]
        return self.diagram.every(self._cut.get(line, FALSE) for line in lines)
