"""Symmetry reduction: find interchangeable nodes, so that one can represent all.

Large clusters are k-of-n systems: only the number of surviving nodes matters. The reduction reorders the sum and is
exact.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from math import prod

from msgspec import Struct

from designer.analysis.availability.logic.components import Wiring
from designer.model.classes import Grouping
from designer.model.design import Design

_MOST_DOWN = 16
_NEGLIGIBLE = 1e-16
FEWEST = 7
"""Smallest block worth reducing; fewer nodes are computed individually."""


class Block(Struct, frozen=True):
    """Symmetric nodes in variable order, with each node's variable indices in corresponding order."""

    nodes: tuple[str, ...]
    variables: tuple[tuple[int, ...], ...]

    def of(self, node_id: str) -> tuple[int, ...]:
        return self.variables[self.nodes.index(node_id)]

    def exchanged(self, one: str, other: str) -> dict[int, int]:
        """Return the mapping that swaps the variables of two nodes."""
        pairs = tuple(zip(self.of(one), self.of(other), strict=True))
        return dict(pairs) | {there: here for here, there in pairs}


class Canonicalizer:
    """Canonicalises sets of failed components by moving failures to the first nodes of each block."""

    def __init__(self, blocks: Iterable[Block], wiring: Wiring) -> None:
        own: dict[str, list[str]] = {}
        for part in wiring.parts:
            own.setdefault(part.element, []).append(part.id)
        self._parts = tuple(tuple(own[node_id] for node_id in block.nodes) for block in blocks)
        self._place = {
            part: (at, node, place)
            for at, nodes in enumerate(self._parts)
            for node, parts in enumerate(nodes)
            for place, part in enumerate(parts)
        }

    def of(self, down: Iterable[str]) -> frozenset[str]:
        """Return the canonical form, equal for sets that differ only in which symmetric nodes they affect."""
        canonical, struck = set[str](), dict[tuple[int, int], list[int]]()
        for part in down:
            if part in self._place:
                at, node, place = self._place[part]
                struck.setdefault((at, node), []).append(place)
            else:
                canonical.add(part)
        for at, nodes in enumerate(self._parts):
            patterns = sorted(sorted(places) for (block, _), places in struck.items() if block == at)
            canonical.update(parts[place] for parts, places in zip(nodes, patterns, strict=False) for place in places)
        return frozenset(canonical)


def most_down(blocks: Iterable[Block], down: Sequence[float]) -> int:
    """Return the number of simultaneous failures per block beyond which the probability is below rounding error.

    For independent events, P(at least k) <= (sum of probabilities)^k / k!.
    """
    most = _MOST_DOWN
    for block in blocks:
        expected = sum(max(_samples(down[at]), default=0.0) for own in block.variables for at in own)
        while prod(expected / number for number in range(1, most + 2)) > _NEGLIGIBLE:
            most *= 2
    return most


def is_negligible(down: Iterable[float], at_least: int) -> bool:
    """Whether ``at_least`` of these independent failures at once are less likely than rounding error.

    Of arrays of samples the 95th percentile counts, as no higher one is reported.
    """
    samples = sorted(_samples(sum(down)))
    expected = samples[len(samples) * 95 // 100]
    return prod(expected / number for number in range(1, at_least + 1)) <= _NEGLIGIBLE


def _samples(chance: float | Iterable[float]) -> Iterable[float]:
    return chance if isinstance(chance, Iterable) else [chance]


def blocks_of(design: Design, wiring: Wiring) -> tuple[Block, ...]:
    """Find the blocks of symmetric nodes; none if the nodes are few or differ.

    Symmetric nodes are of one class and have the same MTTF and MTTR.
    """
    if len(design.nodes) < FEWEST:
        return ()
    parts = {part.id: part for part in wiring.parts}
    variables, figures = defaultdict[str, list[int]](list), defaultdict[str, list[object]](list)
    for at, variable in enumerate(wiring.variables):
        own = [parts[name] for name in variable.gate.names()]
        for element in {part.element for part in own}:
            variables[element].append(at)
            figures[element].append(tuple((part.kind, part.strikes, part.mttf_h, part.mttr_h) for part in own))
    classes = sorted(design.classes.nodes.of.items(), key=lambda entry: variables[entry[0]])
    symmetric = Grouping.by_key((node_id, (first, *figures[node_id])) for node_id, first in classes)
    large = (nodes for nodes in symmetric.members.values() if len(nodes) >= FEWEST)
    return tuple(Block(nodes, tuple(tuple(variables[node_id]) for node_id in nodes)) for nodes in large)
