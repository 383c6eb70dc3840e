"""Routes of the user's arrows: between the sides that give the shortest free path with room for the label."""

from collections.abc import Sequence
from functools import lru_cache
from itertools import pairwise, product
from math import inf

from msgspec import Struct

from designer.drawing.graphics.geometry import Point, Rect, crosses, distance, length_of, point_along, rectangle
from designer.drawing.routes.routing import (
    OPPOSITE,
    LinkAnchor,
    LinkRouter,
    facing_ports,
    facing_side,
    port,
    port_towards,
    stub,
    through,
)

_SHARES = (0.5, 0.25, 0.75, 0.37, 0.63, 0.12, 0.88)
_HEAD, _CLEAR = 16.0, 12.0
_APART = 22.0
"""Two heads on one edge need this distance, since they grow when the diagram is shown small."""
_COVERS_CARD, _COVERS_LINE, _BESIDE_LINE, _CRAMPED, _BEND = 900.0, 150.0, 60.0, 200.0, 70.0
"""Costs, as the length of a detour that is as bad."""

_OVER_CARDS = 5
"""A label may stand this many times farther from its line, to clear two boxes that are close together."""
_TRIES, _BLOCKED = 6, 50_000.0
"""Only this many pairs of ports are tried, unless the cost shows that all their paths cross a card."""

_Path = tuple[Point, ...]
_Size = tuple[float, float]


class ArrowEnds(Struct, frozen=True):
    """What an arrow joins, and the size of its label."""

    a: Rect
    b: Rect
    label: _Size | None
    waypoints: _Path

    @property
    def has_free_end(self) -> bool:
        """Whether ``b`` is only a point on the empty canvas."""
        return not self.b.width


@lru_cache(maxsize=16)
def arrow_routes(
    arrows: tuple[ArrowEnds, ...], cards: tuple[Rect, ...], sites: tuple[Rect, ...], lines: tuple[_Path, ...]
) -> tuple[_Path, ...]:
    """Return each arrow's path. Short arrows choose first, and the others avoid them and the room for their labels."""
    router, wide, routes = LinkRouter(cards), LinkRouter([card.grown(_CLEAR - 0.5) for card in cards], sites), {}
    edges = (rectangle(site.grown(side)).flattened()[0] for site in sites for side in (-2.5, 2.5))
    for points in (*lines, *edges):
        router.take(points)
        wide.take(points)
    for index, arrow in sorted(enumerate(arrows), key=lambda it: distance(it[1].a.centre, it[1].b.centre)):
        has_twin = sum({other.a, other.b} == {arrow.a, arrow.b} for other in arrows) > 1
        points, label = _route(arrow, router, wide, (0.2, 0.8, 0.5) if has_twin else _SHARES[:3])
        routes[index] = points
        router.take(points)
        wide.take(points)
        if label:
            router, wide = router.avoiding([label]), wide.avoiding([label])
    return tuple(routes[index] for index in range(len(arrows)))


@lru_cache(maxsize=16)
def label_places(
    paths: tuple[_Path, ...], sizes: tuple[_Size | None, ...], cards: tuple[Rect, ...], lines: tuple[_Path, ...]
) -> tuple[Rect | None, ...]:
    """Return the place of each path's label; None if it has none, or would cover a card wherever it stood."""
    router = LinkRouter(cards)
    places: dict[int, Rect | None] = {}
    for index, points in sorted(enumerate(paths), key=lambda it: length_of(it[1])):
        others = (*lines, *paths[:index], *paths[index + 1 :])
        _, rect = _label(sizes[index], points, router, [piece for other in others for piece in pairwise(other)])
        places[index] = rect if rect and not router.count_near(rect, 0) else None
        if rect and places[index]:
            router = router.avoiding([rect])
    return tuple(places[index] for index in range(len(paths)))


def _route(
    arrow: ArrowEnds, router: LinkRouter, wide: LinkRouter, shares: Sequence[float]
) -> tuple[_Path, Rect | None]:
    """``wide`` proposes paths that keep clear of the cards, and ``router`` judges them."""
    pieces = [piece for points in router.taken for piece in pairwise(points)]
    if points := _given_path(arrow, router):
        return points, _label(arrow.label, points, router, pieces)[1]
    straight = [pair for share in shares if (pair := facing_ports(arrow.a, arrow.b, share))]
    pairs = list(product(_ports(arrow.a, pieces, wide), _ports(arrow.b, pieces, wide)))
    if arrow.a == arrow.b:
        pairs = [(port(arrow.a, side, 0.1), port(arrow.a, side, 0.4)) for side in OPPOSITE]
    elif arrow.b.contains(arrow.a):
        straight, pairs = [(end, _on_frame(end, arrow.b)) for end, _ in pairs], []
    elif arrow.a.contains(arrow.b):
        straight, pairs = [(_on_frame(end, arrow.a), end) for _, end in pairs], []
    best: tuple[float, _Path, Rect | None] = inf, (), None
    for number, (start, end) in enumerate((*straight, *sorted(pairs, key=_reach))):
        points = start.point, end.point
        if number >= len(straight):
            if _reach((start, end)) + _BEND >= best[0] or (number >= len(straight) + _TRIES and best[0] < _BLOCKED):
                break
            points = start.point, *wide.cheapest([(_outside(start), _outside(end))])[1:-1], end.point
            points = points if router.is_free(points) and points[2:] else router.cheapest([(start, end)])
        cost = router.cost_of(points) + _BEND * len(points[2:]) + _CRAMPED * (distance(*points[-2:]) < _HEAD)
        if cost < best[0]:
            extra, label = _label(arrow.label, points, router, pieces)
            best = (cost + extra, points, label) if cost + extra < best[0] else best
    return best[1:]


def _given_path(arrow: ArrowEnds, router: LinkRouter) -> _Path:
    """Return the path of an arrow that was bent by hand or has a free end; for any other, no points.

    Bends that lead under a card are not followed, because the arrow would seem to end there.
    """
    if arrow.waypoints and router.is_free(points := _through_waypoints(arrow, router)):
        return points
    return _to_free_end(arrow, router) if arrow.has_free_end else ()


def _through_waypoints(arrow: ArrowEnds, router: LinkRouter) -> _Path:
    """Return the path of an arrow that was bent by hand."""
    first, last = arrow.waypoints[0], arrow.waypoints[-1]
    if arrow.has_free_end:
        end = LinkAnchor(arrow.b.centre, facing_side(arrow.b.grown(1), last))
    else:
        end = _vacant_port(arrow.b, last, router)
    return through(_vacant_port(arrow.a, first, router), arrow.waypoints, end)


def _to_free_end(arrow: ArrowEnds, router: LinkRouter) -> _Path:
    """Return the path to a point on the empty canvas, which it may reach from any side."""
    tip = arrow.b.centre
    start = _vacant_port(arrow.a, tip, router)
    return router.cheapest([(start, LinkAnchor(tip, side)) for side in OPPOSITE])


def _vacant_port(rect: Rect, point: Point, router: LinkRouter) -> LinkAnchor:
    """Return the port that faces the point, where no other line ends if that is possible."""
    taken = [other[index] for other in router.taken if other[0] != other[-1] for index in (0, -1)]
    ports = [port_towards(rect, point, share) for share in _SHARES]
    return min(ports, key=lambda anchor: any(distance(anchor.point, end) < _APART for end in taken))


def _reach(pair: tuple[LinkAnchor, LinkAnchor]) -> float:
    return abs(pair[0].point.x - pair[1].point.x) + abs(pair[0].point.y - pair[1].point.y)


def _ports(rect: Rect, pieces: Sequence[tuple[Point, Point]], wide: LinkRouter) -> list[LinkAnchor]:
    """Return a port on each side that has room, where no other line arrives if that is possible."""
    reach = rect.grown(_APART)
    ends = [point for piece in pieces for point in piece if reach.holds(point)]
    sides = ([port(rect, side, share) for share in _SHARES] for side in OPPOSITE)
    ports = [min(side, key=lambda it: any(distance(it.point, end) < _APART for end in ends)) for side in sides]
    return [it for it in ports if wide.is_free((_outside(it).point, stub(it, _CLEAR + 5)))] or ports


def _outside(end: LinkAnchor) -> LinkAnchor:
    return LinkAnchor(stub(end, _CLEAR), end.side)


def _on_frame(inner: LinkAnchor, frame: Rect) -> LinkAnchor:
    """Return the port on the inside of a frame that faces the port of a card in it."""
    edge, (x, y) = port(frame, inner.side).point, inner.point
    return LinkAnchor(Point(edge.x, y) if inner.side in {"left", "right"} else Point(x, edge.y), OPPOSITE[inner.side])


def _label(
    size: _Size | None, points: _Path, router: LinkRouter, pieces: Sequence[tuple[Point, Point]]
) -> tuple[float, Rect | None]:
    """Return the cost and rectangle of the best place for the label: on the path, else beside it."""
    if size is None:
        return 0.0, None
    (width, height), own = size, sorted(pairwise(points), key=lambda piece: -distance(*piece))
    least, best = inf, None
    for side, (a, b), share in product((0, -1, 1, -_OVER_CARDS, _OVER_CARDS), own, _SHARES):
        x, y = point_along((a, b), share)
        off = side * _HEAD / 2 + ((side > 0) - (side < 0)) * (width if a.x == b.x else height) / 2
        x, y = (x + off, y) if a.x == b.x else (x, y + off)
        rect = Rect(x - width / 2, y - height / 2, width, height)
        cost = _COVERS_CARD * router.count_near(rect, 2) + _BESIDE_LINE * abs(side) ** 0.5
        cost += _CRAMPED * (not side and rect.grown(_HEAD).holds(points[-1]))
        if cost < least:
            room = rect.grown(2)
            cost += _COVERS_LINE * any(crosses(*piece, room) for piece in pieces)
            least, best = (cost, rect) if cost < least else (least, best)
        if not least:
            break
    return least, best
