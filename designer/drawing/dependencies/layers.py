"""Layered layout of a directed acyclic graph whose edges point down.

An edge that skips rows gets a narrow slot in each of them, so no edge passes through a vertex.
"""

from collections import defaultdict
from collections.abc import Hashable, Mapping, Sequence
from itertools import accumulate, combinations, pairwise
from statistics import fmean

from msgspec import Struct

from designer.drawing.graphics.geometry import Rect

_GAP_ACROSS = 16.0
_GAP_DOWN = 22.0
_SLOPE = 0.14
"""Extra height between two rows for each point that an edge runs sideways, so that edges do not lie flat."""
_SWEEPS = 8

Edge = tuple[str, str]
_Rows = list[list[Hashable]]
_Neighbours = Mapping[Hashable, Sequence[Hashable]]


class Vertex(Struct, frozen=True):
    """A vertex; lower ranks are drawn higher, and unused ranks take no room."""

    key: str
    rank: int
    width: float
    height: float


class Layers(Struct, frozen=True):
    """The place of each vertex, and for each edge the slots of zero width that it passes, top first."""

    places: Mapping[str, Rect]
    slots: Mapping[Edge, tuple[Rect, ...]]


def lay_out(vertices: Sequence[Vertex], edges: Sequence[Edge]) -> Layers:
    """Place the vertices, with the top left corner at the origin. Every edge must lead to a higher rank."""
    ranks = sorted({vertex.rank for vertex in vertices})
    row_of = {vertex.key: ranks.index(vertex.rank) for vertex in vertices}
    rows: _Rows = [[vertex.key for vertex in vertices if vertex.rank == rank] for rank in ranks]
    above: defaultdict[Hashable, list[Hashable]] = defaultdict(list)
    below: defaultdict[Hashable, list[Hashable]] = defaultdict(list)
    passed = {edge: [(edge, row) for row in range(row_of[edge[0]] + 1, row_of[edge[1]])] for edge in edges}
    for edge, slots in passed.items():
        for slot in slots:
            rows[slot[1]].append(slot)
        path: list[Hashable] = [edge[0], *slots, edge[1]]
        for upper, lower in pairwise(path):
            below[upper].append(lower)
            above[lower].append(upper)
    rows = _untangled(rows, above, below)
    widths: dict[Hashable, float] = {vertex.key: vertex.width for vertex in vertices}
    x = _centres(rows, widths, above, below)
    heights = [max(vertex.height for vertex in vertices if vertex.rank == rank) for rank in ranks]
    runs = [max((abs(x[key] - x[lower]) for key in row for lower in below[key]), default=0.0) for row in rows]
    steps = (height + _GAP_DOWN + round(_SLOPE * run) for height, run in zip(heights, runs, strict=True))
    tops = list(accumulate(steps, initial=0.0))
    return Layers(
        {v.key: Rect(x[v.key] - v.width / 2, tops[row_of[v.key]], v.width, heights[row_of[v.key]]) for v in vertices},
        {
            edge: tuple(Rect(x[slot], tops[slot[1]], 0.0, heights[slot[1]]) for slot in slots)
            for edge, slots in passed.items()
        },
    )


def _untangled(rows: _Rows, above: _Neighbours, below: _Neighbours) -> _Rows:
    """Order each row by the barycentre heuristic and return the order with the fewest crossings."""
    candidates = [rows]
    for sweep in range(_SWEEPS):
        rows = list(rows)
        is_down = sweep % 2 == 0
        for at in range(1, len(rows)) if is_down else reversed(range(len(rows) - 1)):
            fixed, neighbours = (rows[at - 1], above) if is_down else (rows[at + 1], below)
            centre = {key: fmean(map(fixed.index, neighbours[key])) for key in rows[at] if neighbours[key]}
            moved = iter(sorted(centre, key=centre.__getitem__))
            rows[at] = [next(moved) if key in centre else key for key in rows[at]]
        candidates.append(rows)
    return min(candidates, key=lambda candidate: _crossings(candidate, below))


def _crossings(rows: _Rows, below: _Neighbours) -> int:
    count = 0
    for upper, lower in pairwise(rows):
        ends = [(start, lower.index(end)) for start, key in enumerate(upper) for end in below[key]]
        count += sum((a[0] - b[0]) * (a[1] - b[1]) < 0 for a, b in combinations(ends, 2))
    return count


def _centres(
    rows: _Rows, widths: Mapping[Hashable, float], above: _Neighbours, below: _Neighbours
) -> dict[Hashable, float]:
    """Move vertices towards their neighbours, keeping their order and staying within the width of the widest row."""
    packed = []
    for row in rows:
        steps = [(widths.get(left, 0.0) + widths.get(right, 0.0)) / 2 + _GAP_ACROSS for left, right in pairwise(row)]
        packed.append(list(accumulate(steps, initial=widths.get(row[0], 0.0) / 2)))
    spans = [offsets[-1] + widths.get(row[-1], 0.0) / 2 for row, offsets in zip(rows, packed, strict=True)]
    spare = [max(spans) - span for span in spans]
    x = {key: packed[at][place] + spare[at] / 2 for at, row in enumerate(rows) for place, key in enumerate(row)}
    for sweep in range(_SWEEPS + 1):
        is_down = sweep % 2 == 0
        first, second = (above, below) if is_down else (below, above)
        for at in range(len(rows)) if is_down else reversed(range(len(rows))):
            wanted = [fmean(x[other] for other in first[key] or second[key] or (key,)) for key in rows[at]]
            shifts = _non_decreasing([goal - offset for goal, offset in zip(wanted, packed[at], strict=True)])
            for key, offset, shift in zip(rows[at], packed[at], shifts, strict=True):
                x[key] = offset + round(min(max(shift, 0.0), spare[at]))
    return x


def _non_decreasing(values: Sequence[float]) -> list[float]:
    """The nearest non-decreasing sequence by least squares (pool adjacent violators)."""
    pools: list[list[float]] = []
    for value in values:
        pools.append([value])
        while len(pools) > 1 and fmean(pools[-2]) > fmean(pools[-1]):
            pools[-2:] = [pools[-2] + pools[-1]]
    return [fmean(pool) for pool in pools for _ in pool]
