"""Route SAN links, the most expensive part of a large diagram.

Separate areas are routed independently, so an edit at one site does not change the routes of the other.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.drawing.graphics.geometry import Curve, Point, Rect, around, polyline, rounded_polyline
from designer.drawing.routes.routing import LEVEL_SIDES, LinkAnchor, LinkRouter, through
from designer.drawing.symbols.link import CORNER

CROWD = 64
"""Above this many SAN links, they are drawn directly from node to array without obstacle avoidance."""
_REACH = 40.0
"""Maximum distance of a route from the symbols it avoids, including its clearance."""

Wanted = tuple[tuple[tuple[LinkAnchor, LinkAnchor], ...], tuple[Point, ...]]
"""A SAN link's candidate port pairs, preferred first, and its manual waypoints."""
_Path = tuple[Point, ...]
_Route = tuple[Curve, _Path]


def san_ways(cards: Sequence[Rect], taken: Sequence[_Path], wanted: Sequence[Wanted]) -> list[_Route]:
    """Return each link's curve and points: through its waypoints, a direct curve if free, else routed.

    Routes avoid the ``cards``, the ``taken`` paths and each other.
    """
    if len(wanted) > CROWD:
        return [_direct_route(*choices[0], waypoints) for choices, waypoints in wanted]
    spans = [_span((choices[0][0].point, *waypoints, choices[0][1].point)) for choices, waypoints in wanted]
    others = [(path, _span(path)) for path in taken]
    ways: dict[int, _Route] = {}
    for island in _islands(spans, cards):
        places = [place for place, span in enumerate(spans) if island.overlaps(span, _REACH)]
        obstacles = tuple(card for card in cards if island.overlaps(card, _REACH))
        near = tuple(path for path, span in others if island.overlaps(span, _REACH))
        ways.update(zip(places, _route_island(obstacles, near, tuple(wanted[place] for place in places)), strict=True))
    return [ways[place] for place in range(len(wanted))]


def _span(points: Iterable[Point]) -> Rect:
    xs, ys = zip(*points, strict=True)
    return Rect(min(xs), min(ys), max(xs) - min(xs), max(ys) - min(ys))


def _islands(spans: Sequence[Rect], cards: Sequence[Rect]) -> Iterator[Rect]:
    """Merge the spans and nearby cards into areas so far apart that their links never meet."""
    islands: list[Rect] = []
    for rect in (*spans, *cards):
        grown = rect
        while near := [island for island in islands if island.overlaps(grown, 2 * _REACH)]:
            islands = [island for island in islands if island not in near]
            grown = around((grown, *near))
        islands.append(grown)
    return (island for island in islands if any(island.overlaps(span, _REACH) for span in spans))


def _route_island(
    obstacles: tuple[Rect, ...], taken: tuple[_Path, ...], wanted: tuple[Wanted, ...]
) -> tuple[_Route, ...]:
    router = LinkRouter(obstacles)
    for path in taken:
        router.take(path)
    ways: list[_Route] = []
    for choices, waypoints in wanted:
        start, end = choices[0]
        flat = hanging = sagging_points(start, end)
        if waypoints:
            flat = through(start, waypoints, end)
        elif start.side != "bottom" or start.point.y >= end.point.y or not router.is_free(flat):
            flat = router.cheapest(choices)
        router.take(flat)
        ways.append((_s_curve(start, end) if flat == hanging else rounded_polyline(flat, CORNER), flat))
    return tuple(ways)


def _direct_route(start: LinkAnchor, end: LinkAnchor, waypoints: tuple[Point, ...]) -> _Route:
    """Return a route without obstacle avoidance: through the waypoints, else a straight line or direct curve."""
    if waypoints:
        flat = through(start, waypoints, end)
        return rounded_polyline(flat, CORNER), flat
    ends = (start.point, end.point)
    return polyline(ends) if start.side in LEVEL_SIDES else _s_curve(start, end), ends


def sagging_points(start: LinkAnchor, end: LinkAnchor) -> _Path:
    """Return points along the S-curve between two ports."""
    return tuple(_s_curve(start, end).flattened()[0])


def _s_curve(start: LinkAnchor, end: LinkAnchor) -> Curve:
    """Return an S-curve from a port to a lower one."""
    (x1, y1), (x2, y2) = start.point, end.point
    pull = (y2 - y1) * 0.55
    return Curve("MC", (x1, y1, x1, y1 + pull, x2, y2 - pull, x2, y2))
