"""Orthogonal link routing around rectangular obstacles, keeping links apart.

Candidate paths of at most five segments are tried in a fixed order, and the cheapest one that crosses no obstacle wins.
If none is free (overlapping symbols), the one that crosses the fewest wins.
"""

from collections.abc import Iterable, Iterator, Sequence
from itertools import chain, filterfalse, islice, pairwise, permutations, product, starmap
from math import inf
from typing import Literal

from msgspec import Struct

from designer.drawing.graphics.geometry import Point, Rect, crosses, distance, length_of

Side = Literal["left", "right", "top", "bottom"]
_OUTWARD: dict[Side, tuple[int, int]] = {"left": (-1, 0), "right": (1, 0), "top": (0, -1), "bottom": (0, 1)}
OPPOSITE: dict[Side, Side] = {"left": "right", "right": "left", "top": "bottom", "bottom": "top"}
_STUB_PAIRS = ((8.0, 8.0), (5.0, 12.0), (12.0, 5.0), (8.0, 16.0), (16.0, 8.0), (5.0, 20.0), (11.0, 24.0), (5.0, 28.0))
"""Stub lengths at the two ends, in the order tried; parallel links end up with different ones."""
_STUB = 28.0
"""Stub length of a manually routed link."""
_INSET = 10.0
"""Minimum distance of a port from a symbol's corner."""
_CROWD, _STUBS_WHEN_CROWDED = 24, 4
"""Above this many routed links, fewer stubs are tried for speed; some overlap is unavoidable anyway."""

_STRIP, _LINEAR = 64.0, 64
"""Strip width of the spatial index, and the obstacle count above which it replaces a linear search."""

_CLEARANCES = (8.0, 4.0, 12.0, 20.0)
_ALONG_EDGE = (-4.0, 0.0, 4.0)
"""Offsets from a site's edge at which channels are excluded."""
_LANE_STEP = 24.0
LEVEL_SIDES = frozenset({"left", "right"})
_NEAR, _CLOSE = 3.0, 9.0
"""Distances below which parallel lines look merged, and hard to follow."""
_BEND_COST = 14.0
_BACK_COST = 10_000.0
_SHARED_COST = 400.0
_CLOSE_COST = 60.0
_CROSSING_COST = 40.0
_OFF_LANE_COST = 4.0
_HIT_COST = 100_000.0
_TRIES = 4
_MAX_BLOCKED_TRIES = 10

Lanes = dict[float, float]
"""Preferred coordinates of vertical or horizontal segments, with the cost of each."""


class LinkAnchor(Struct, frozen=True):
    """The point and side at which a link leaves a symbol."""

    point: Point
    side: Side


def port(rect: Rect, side: Side, share: float = 0.5) -> LinkAnchor:
    """The port at ``share`` of a side's length."""
    if side in {"left", "right"}:
        return LinkAnchor(Point(rect.x if side == "left" else rect.right, rect.y + rect.height * share), side)
    return LinkAnchor(Point(rect.x + rect.width * share, rect.y if side == "top" else rect.bottom), side)


_Piece = tuple[float, float, float, float]
"""Bounding box of a segment: left, top, right, bottom."""
_Segment = tuple[_Piece, Point, Point]
"""A segment of a path: its bounding box and its ends."""
_Obstacle = tuple[float, float, float, float, Rect]
_Channels = tuple[Sequence[float], Sequence[float]]
"""Coordinates available to vertical segments, and to horizontal ones."""


class LinkRouter:
    """Greedy router: routes links one at a time around the obstacles, each avoiding the earlier ones."""

    def __init__(self, obstacles: Sequence[Rect], sites: Sequence[Rect] = ()) -> None:
        """Links may cross the edges of ``sites`` but not follow them, and prefer the middle of a gap between sites."""
        self._boxes = [(rect.x, rect.y, rect.right, rect.bottom, rect) for rect in obstacles]
        self._taken: list[tuple[_Piece, tuple[_Segment, ...]]] = []
        """The reserved paths, each as its bounding box and its segments."""
        across = tuple((site.x, site.right) for site in sites)
        down = tuple((site.y, site.bottom) for site in sites)
        self._sites = tuple(sites)
        self._lanes = (_lanes(across), _lanes(down))
        self._channels = (
            (*self._lanes[0], *sorted(_channels(((box[0], box[2]) for box in self._boxes), across))),
            (*self._lanes[1], *sorted(_channels(((box[1], box[3]) for box in self._boxes), down))),
        )
        self._clear: dict[tuple[Point, Point], bool] = {}
        self._beside: dict[tuple[Point, Point], float] = {}
        self._strips = None
        if len(self._boxes) > _LINEAR:
            self._strips = (
                _strips((box[0], box[2], box) for box in self._boxes),
                _strips((box[1], box[3], box) for box in self._boxes),
            )

    def avoiding(self, rectangles: Sequence[Rect]) -> LinkRouter:
        """Return an independent copy of the router with additional obstacles."""
        wider = LinkRouter((*(box[4] for box in self._boxes), *rectangles), self._sites)
        wider._taken = list(self._taken)
        return wider

    @property
    def taken(self) -> tuple[tuple[Point, ...], ...]:
        """The reserved paths, in the order of reservation."""
        return tuple((pieces[0][1], *(end for _, _, end in pieces)) for _, pieces in self._taken)

    def route(self, choices: Sequence[tuple[LinkAnchor, LinkAnchor]], *, room: float = 0.0) -> tuple[Point, ...]:
        """Find the cheapest path over all port pairs and reserve it."""
        points = self.cheapest(choices, room=room)
        self.take(points)
        return points

    def cheapest(self, choices: Sequence[tuple[LinkAnchor, LinkAnchor]], *, room: float = 0.0) -> tuple[Point, ...]:
        """Find the cheapest path over all port pairs, lengthening both stubs by ``room`` if possible."""
        best: tuple[float, tuple[Point, ...]] | None = None
        for start, end in choices:
            if best is None or best[0] >= _lower_bound(start, end):
                route = self._best(start, end, room)
                best = route if best is None else min(best, route)
            if best[0] <= distance(start.point, end.point) + 0.01:
                break
        if best is not None and best[0] >= _HIT_COST and room:
            return self.cheapest(choices)
        return best[1] if best is not None else ()

    def take(self, points: Sequence[Point]) -> None:
        """Reserve the path, so that later links avoid it."""
        if len(points) > 1:
            self._taken.append(_pieces_of(tuple(points)))
            self._beside.clear()

    def cost_of(self, points: tuple[Point, ...]) -> float:
        """Return the path's length plus the penalties for its bends, and for the obstacles and links that it meets."""
        return _plain_cost(points) + self._neighbour_cost(points, inf) + self._hits(points) * _HIT_COST

    def is_free(self, points: Sequence[Point]) -> bool:
        """Whether the path enters no obstacle."""
        return all(map(self._is_clear, pairwise(points)))

    def _is_clear(self, piece: tuple[Point, Point]) -> bool:
        """Whether a segment crosses no obstacle; memoized, since candidate paths share most segments."""
        known = self._clear.get(piece)
        if known is None:
            known = self._clear[piece] = next(self._crossed_obstacles(*piece), None) is None
        return known

    def count_near(self, rect: Rect, gap: float) -> int:
        """How many obstacles the rectangle overlaps or comes nearer to than ``gap``."""
        left, top, right, bottom = rect.x, rect.y, rect.right + gap, rect.bottom + gap
        return sum(left < x2 + gap and x < right and top < y2 + gap and y < bottom for x, y, x2, y2, _ in self._boxes)

    def _hits(self, points: Sequence[Point]) -> int:
        """Count the obstacles crossed, per segment."""
        return sum(len({id(rect) for rect in self._crossed_obstacles(a, b)}) for a, b in pairwise(points))

    def _crossed_obstacles(self, a: Point, b: Point) -> Iterator[Rect]:
        """Yield the obstacles that a segment crosses, possibly with duplicates."""
        left, top, right, bottom = _box(a, b)
        slanted = left != right and top != bottom
        for x, y, x2, y2, rect in self._boxes if self._strips is None else self._near(left, top, right, bottom):
            if left < x2 and right > x and top < y2 and bottom > y and (not slanted or crosses(a, b, rect)):
                yield rect

    def _near(self, left: float, top: float, right: float, bottom: float) -> Iterator[_Obstacle]:
        """Yield the obstacles in the strips that a segment touches, possibly with duplicates."""
        upright, level = self._strips or ({}, {})
        strips, low, high = (level, top, bottom) if right - left > bottom - top else (upright, left, right)
        for strip in range(int(low // _STRIP), int(high // _STRIP) + 1):
            yield from strips.get(strip, ())

    def _best(self, start: LinkAnchor, end: LinkAnchor, room: float) -> tuple[float, tuple[Point, ...]]:
        """Return the cheapest free path, else the least blocked one.

        Further stubs are tried only while every path found overlaps another link.
        """
        best: tuple[float, tuple[Point, ...]] | None = None
        for bundle in self._free_bundles(start, end, room):
            alone = False
            for points in islice(_forward(filter(self.is_free, bundle)), _TRIES):
                plain = _plain_cost(points)
                extra = self._neighbour_cost(points, _HIT_COST if best is None else best[0] - plain)
                if best is None or plain + extra < best[0]:  # ties keep the first, which runs in a lane
                    best = plain + extra, points
                alone = alone or extra < _SHARED_COST
                if extra == 0:
                    break
            if alone:
                break
        return best or self._least_blocked(start, end, room)

    def _least_blocked(self, start: LinkAnchor, end: LinkAnchor, room: float) -> tuple[float, tuple[Point, ...]]:
        """Return the path that crosses the fewest obstacles among the first few candidates."""
        straight = [(start.point, end.point)] if _faces(start, end) else []
        bundles = (self._bundle(start, end, stubs, self._channels) for stubs in self._stubs(start, end, room))
        paths = islice(_forward(chain(straight, chain.from_iterable(bundles))), _MAX_BLOCKED_TRIES)
        costs = [(_plain_cost(points) + self._hits(points) * _HIT_COST, points) for points in paths]
        return min(costs, default=(_HIT_COST * _MAX_BLOCKED_TRIES, (start.point, end.point)))

    def _free_bundles(self, start: LinkAnchor, end: LinkAnchor, room: float) -> Iterator[Iterable[tuple[Point, ...]]]:
        """Yield candidate paths: the straight one, then a bundle for each unblocked pair of stubs."""
        if _faces(start, end):
            yield [(start.point, end.point)]
        for p, q in self._stubs(start, end, room):
            if self._is_clear((start.point, p)) and self._is_clear((q, end.point)):
                yield self._bundle(start, end, (p, q), self._channels_in_sight((p, q)))

    def _stubs(self, start: LinkAnchor, end: LinkAnchor, room: float) -> Iterator[tuple[Point, Point]]:
        for first, last in _STUB_PAIRS[: _STUBS_WHEN_CROWDED if len(self._taken) > _CROWD else None]:
            yield stub(start, first + room), stub(end, last + room)

    def _channels_in_sight(self, points: Iterable[Point]) -> _Channels:
        """Return the channels in line of sight of all the points, which must be outside obstacles."""
        left, top, right, bottom = -inf, -inf, inf, inf
        for px, py in points:
            for x, y, x2, y2, _ in self._boxes:
                if y < py < y2:
                    left, right = (max(left, x2), right) if x2 <= px else (left, min(right, x))
                if x < px < x2:
                    top, bottom = (max(top, y2), bottom) if y2 <= py else (top, min(bottom, y))
        upright, level = self._channels
        return [x for x in upright if left <= x <= right], [y for y in level if top <= y <= bottom]

    def _bundle(
        self, start: LinkAnchor, end: LinkAnchor, stubs: tuple[Point, Point], channels: _Channels
    ) -> Iterator[tuple[Point, ...]]:
        """Yield the paths from stub to stub, cheapest first."""
        (p, q), levels = stubs, (start.side in LEVEL_SIDES, end.side in LEVEL_SIDES)
        for _, middle in sorted(_middles(p, q, levels, channels, self._lanes)):
            yield start.point, p, *starmap(Point, middle), q, end.point

    def _neighbour_cost(self, points: Sequence[Point], most: float) -> float:
        """Cost of overlapping or crossing other links; stops early once above both ``most`` and the overlap cost."""
        cost, enough = 0.0, max(most, _SHARED_COST)
        for piece in pairwise(points):
            if piece not in self._beside:
                self._beside[piece] = self._piece_cost(*piece)
            cost += self._beside[piece]
            if cost > enough:
                break
        return cost

    def _piece_cost(self, a: Point, b: Point) -> float:
        """Return the cost of the reserved segments that the segment from ``a`` to ``b`` crosses or runs beside.

        This is the router's innermost loop, so the comparisons of boxes are written out instead of being called.
        """
        left, top, right, bottom = box = _box(a, b)
        is_upright, is_level = left == right, top == bottom
        # Only what comes within these bounds can cost anything.
        min_x, max_x = left - _CLOSE, right + _CLOSE
        min_y, max_y = top - _CLOSE, bottom + _CLOSE
        cost = 0.0
        for (path_left, path_top, path_right, path_bottom), segments in self._taken:
            if path_right < min_x or path_left > max_x or path_bottom < min_y or path_top > max_y:
                continue
            for other, c, d in segments:
                other_left, other_top, other_right, other_bottom = other
                if other_right < min_x or other_left > max_x or other_bottom < min_y or other_top > max_y:
                    continue
                is_perpendicular = (is_upright and c.y == d.y) or (is_level and c.x == d.x)
                if not is_perpendicular and (gap := _parallel_gap(box, other)) < _CLOSE:
                    cost += _SHARED_COST if gap < _NEAR else _CLOSE_COST
                    continue
                boxes_overlap = left < other_right and right > other_left and top < other_bottom and bottom > other_top
                # At a right angle, segments cross whenever their boxes overlap.
                if boxes_overlap and (is_perpendicular or _intersect(a, b, c, d)):
                    cost += _CROSSING_COST
        return cost


def through(start: LinkAnchor, waypoints: Sequence[Point], end: LinkAnchor) -> tuple[Point, ...]:
    """Route orthogonally through manual waypoints, leaving both ports at right angles.

    Dynamic programming over headings picks the shortest path with the fewest bends that never doubles back.
    """
    out, inwards = _OUTWARD[start.side], _OUTWARD[OPPOSITE[end.side]]
    ways: dict[tuple[int, int], tuple[float, tuple[Point, ...]]] = {out: (0.0, (start.point,))}
    for stop in (*waypoints, end.point):
        following: dict[tuple[int, int], tuple[float, tuple[Point, ...]]] = {}
        for heading, (cost, way) in ways.items():
            starts = ((), (stub(start, _STUB),)) if len(way) == 1 else ((),)
            ends = ((), (stub(end, _STUB),)) if stop == end.point else ((),)
            for first, last in product(starts, ends):
                for corner in _corners_between((*way, *first)[-1], (*last, stop)[0]):
                    leg = (way[-1], *first, *corner, *last, stop)
                    leg_cost, arriving = _leg_cost(leg, heading, is_first=len(way) == 1)
                    known = following.get(arriving)
                    if known is None or cost + leg_cost < known[0]:
                        following[arriving] = cost + leg_cost, (*way, *leg[1:])
        ways = following
    return _simplified(min((cost + (0 if key == inwards else _BACK_COST), way) for key, (cost, way) in ways.items())[1])


def port_towards(rect: Rect, point: Point, share: float = 0.5) -> LinkAnchor:
    """Return the port facing the point: aligned with it if the side allows, else at ``share`` of the side."""
    beside = max(rect.x - point.x, point.x - rect.right)
    across = max(rect.y - point.y, point.y - rect.bottom)
    if beside < _STUB and across < _STUB:
        return port(rect, facing_side(rect, point), share)
    if beside >= _STUB:
        side: Side = "right" if point.x > rect.right else "left"
        in_line = rect.y + _INSET <= point.y <= rect.bottom - _INSET
        return LinkAnchor(Point(port(rect, side).point.x, point.y), side) if in_line else port(rect, side, share)
    side = "bottom" if point.y > rect.bottom else "top"
    in_line = rect.x + _INSET <= point.x <= rect.right - _INSET
    return LinkAnchor(Point(point.x, port(rect, side).point.y), side) if in_line else port(rect, side, share)


def facing_ports(first: Rect, second: Rect, share: float = 0.5) -> tuple[LinkAnchor, LinkAnchor] | None:
    """Return the ports for a straight horizontal or vertical link between two symbols, or None.

    ``share`` is the position within the overlap of the two sides.
    """
    low, high = max(first.y, second.y) + _INSET, min(first.bottom, second.bottom) - _INSET
    if low <= high and (first.right < second.x or second.right < first.x):
        y = low - _INSET + (high - low + 2 * _INSET) * share
        near, other = (first.right, second.x) if first.right < second.x else (first.x, second.right)
        sides: tuple[Side, Side] = ("right", "left") if first.right < second.x else ("left", "right")
        return LinkAnchor(Point(near, y), sides[0]), LinkAnchor(Point(other, y), sides[1])
    low, high = max(first.x, second.x) + _INSET, min(first.right, second.right) - _INSET
    if low <= high and (first.bottom < second.y or second.bottom < first.y):
        x = low - _INSET + (high - low + 2 * _INSET) * share
        near, other = (first.bottom, second.y) if first.bottom < second.y else (first.y, second.bottom)
        sides = ("bottom", "top") if first.bottom < second.y else ("top", "bottom")
        return LinkAnchor(Point(x, near), sides[0]), LinkAnchor(Point(x, other), sides[1])
    return None


def facing_side(rect: Rect, towards: Point) -> Side:
    """Return the side of the rectangle that faces the point."""
    dx, dy = towards.x - rect.centre.x, towards.y - rect.centre.y
    if abs(dx) * rect.height >= abs(dy) * rect.width:
        return "right" if dx > 0 else "left"
    return "bottom" if dy > 0 else "top"


def _channels(edges: Iterable[tuple[float, float]], sites: Iterable[tuple[float, float]]) -> set[float]:
    """Return the coordinates beside obstacles, given as (low, high) edges, except those along a site's edge."""
    passing = {value for low, high in edges for gap in _CLEARANCES for value in (low - gap, high + gap)}
    return passing - {value + step for pair in sites for value in pair for step in _ALONG_EDGE}


def _lanes(sites: Sequence[tuple[float, float]]) -> Lanes:
    """Return the preferred lanes for sites given as (low, high) edges: the middle of each gap, then beside it."""
    gaps = [(site[1], other[0]) for site, other in permutations(sites, 2) if site[1] < other[0]]
    beside = {(low + high) / 2 + step: 1.0 for low, high in gaps for step in (-_LANE_STEP, _LANE_STEP)}
    return beside | {(low + high) / 2: 0.0 for low, high in gaps}


def _strips(obstacles: Iterable[tuple[float, float, _Obstacle]]) -> dict[int, list[_Obstacle]]:
    """Build a spatial index of (low, high, obstacle) entries by strip number."""
    strips: dict[int, list[_Obstacle]] = {}
    for low, high, box in obstacles:
        for strip in range(int(low // _STRIP), int(high // _STRIP) + 1):
            strips.setdefault(strip, []).append(box)
    return strips


def _pieces_of(points: tuple[Point, ...]) -> tuple[_Piece, tuple[_Segment, ...]]:
    """Return the bounding box of a path, and its segments with their boxes."""
    xs, ys = [point.x for point in points], [point.y for point in points]
    frame = min(xs), min(ys), max(xs), max(ys)
    return frame, tuple((_box(a, b), a, b) for a, b in pairwise(points))


def _box(a: Point, b: Point) -> _Piece:
    left, right = (a.x, b.x) if a.x <= b.x else (b.x, a.x)
    top, bottom = (a.y, b.y) if a.y <= b.y else (b.y, a.y)
    return left, top, right, bottom


def _plain_cost(points: tuple[Point, ...]) -> float:
    return length_of(points) + _BEND_COST * (len(points) - 2)


def _lower_bound(start: LinkAnchor, end: LinkAnchor) -> float:
    """Lower bound on the cost between the ports, with one point of slack for a nearly straight path."""
    bends = (start.side in LEVEL_SIDES) != (end.side in LEVEL_SIDES)
    return abs(start.point.x - end.point.x) + abs(start.point.y - end.point.y) + _BEND_COST * bends - 1


def stub(start: LinkAnchor, reach: float) -> Point:
    dx, dy = _OUTWARD[start.side]
    return Point(start.point.x + dx * reach, start.point.y + dy * reach)


def _corners_between(a: Point, b: Point) -> tuple[tuple[Point, ...], ...]:
    """Return the corner options of an L-shaped path between two points; no corner if they are aligned."""
    return ((),) if a.x == b.x or a.y == b.y else ((Point(b.x, a.y),), (Point(a.x, b.y),))


def _leg_cost(leg: Sequence[Point], heading: tuple[int, int], *, is_first: bool) -> tuple[float, tuple[int, int]]:
    """Return the cost of a leg entered with this heading, and the heading at its end."""
    cost = 0.0
    for a, b in pairwise(leg):
        if a == b:
            continue
        there = ((b.x > a.x) - (b.x < a.x), (b.y > a.y) - (b.y < a.y))
        if there != heading:
            leads_back = there == (-heading[0], -heading[1])
            cost += _BACK_COST if leads_back or (is_first and a == leg[0]) else _BEND_COST
        cost, heading = cost + distance(a, b), there
    return cost, heading


def _faces(start: LinkAnchor, end: LinkAnchor) -> bool:
    """Whether a straight line leaves both ports outwards."""
    (sx, sy), (ex, ey) = _OUTWARD[start.side], _OUTWARD[end.side]
    if (sx, sy) != (-ex, -ey):
        return False
    dx, dy = end.point.x - start.point.x, end.point.y - start.point.y
    return (abs(dy) < 0.5 and dx * sx > 0) if sx else (abs(dx) < 0.5 and dy * sy > 0)


def _middles(  # noqa: PLR0917 - two ends and their routing context
    p: Point,
    q: Point,
    levels: tuple[bool, bool],
    channels: _Channels,
    lanes: tuple[Lanes, Lanes],
) -> Iterator[tuple[float, tuple[tuple[float, float], ...]]]:
    """Yield the middle sections from ``p`` to ``q`` with their length and bend cost, as plain tuples for speed.

    ``levels`` says whether each port is left horizontally, ``channels`` where segments may run, and ``lanes`` where
    they preferably do.
    """
    starts_level, ends_level = levels
    direct = abs(p.x - q.x) + abs(p.y - q.y)
    upright_start, upright_end = _BEND_COST * starts_level, _BEND_COST * ends_level
    level_start, level_end = _BEND_COST - upright_start, _BEND_COST - upright_end
    # Between ports on the same axis this bends close to one of them, so it counts as off-lane.
    off = _OFF_LANE_COST if starts_level == ends_level else 0.0
    yield direct + _BEND_COST + upright_start + level_end + off, (Point(p.x, q.y),)
    yield direct + _BEND_COST + level_start + upright_end + off, (Point(q.x, p.y),)
    bends = 2 * _BEND_COST + level_start + level_end
    for x in (*channels[0], (p.x + q.x) / 2):
        off = lanes[0].get(x, _OFF_LANE_COST)
        yield abs(p.x - x) + abs(x - q.x) + abs(p.y - q.y) + bends + off, ((x, p.y), (x, q.y))
    bends = 2 * _BEND_COST + upright_start + upright_end
    for y in (*channels[1], (p.y + q.y) / 2):
        off = lanes[1].get(y, _OFF_LANE_COST)
        yield abs(p.y - y) + abs(y - q.y) + abs(p.x - q.x) + bends + off, ((p.x, y), (q.x, y))


def _forward(paths: Iterable[Sequence[Point]]) -> Iterator[tuple[Point, ...]]:
    """Simplify the paths and drop those that double back."""
    return filterfalse(_turns_back, map(_simplified, paths))


def _simplified(points: Sequence[Point]) -> tuple[Point, ...]:
    """Remove duplicate and collinear points."""
    kept: list[Point] = []
    for point in points:
        if kept and distance(kept[-1], point) < 0.01:
            continue
        while len(kept) > 1 and _is_straight(kept[-2], kept[-1], point):
            kept.pop()
        kept.append(point)
    return tuple(kept)


def _is_straight(a: Point, b: Point, c: Point) -> bool:
    forward = (b.x - a.x) * (c.x - b.x) + (b.y - a.y) * (c.y - b.y) > 0
    return forward and abs((b.x - a.x) * (c.y - b.y) - (b.y - a.y) * (c.x - b.x)) < 0.01


def _turns_back(points: Sequence[Point]) -> bool:
    """Whether the path folds onto itself at a corner."""
    return any(
        (b.x - a.x) * (c.x - b.x) + (b.y - a.y) * (c.y - b.y) < -0.01
        for a, b, c in zip(points, points[1:], points[2:], strict=False)
    )


def _parallel_gap(piece: _Piece, other: _Piece) -> float:
    """Return the distance between two parallel segments that run side by side; infinity otherwise."""
    (left, top, right, bottom), (x, y, x2, y2) = piece, other
    if right - left < 0.01 and x2 - x < 0.01 and min(bottom, y2) - max(top, y) > 1:
        return abs(left - x)
    if bottom - top < 0.01 and y2 - y < 0.01 and min(right, x2) - max(left, x) > 1:
        return abs(top - y)
    return inf


def _intersect(a: Point, b: Point, c: Point, d: Point) -> bool:
    """Whether the segments ab and cd properly intersect."""
    return _orientation(a, b, c) * _orientation(a, b, d) < 0 and _orientation(c, d, a) * _orientation(c, d, b) < 0


def _orientation(a: Point, b: Point, c: Point) -> float:
    return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
