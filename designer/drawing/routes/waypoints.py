"""Manual link editing: compute the waypoints after a segment or a corner is dragged.

The link stays orthogonal: a segment moves perpendicular to itself and stretches its neighbours, and a corner moves both
its segments. :func:`designer.drawing.routes.routing.through` draws a link through its waypoints.
"""

from collections.abc import Iterable, Sequence

from designer.drawing.graphics.geometry import Point, distance, point_along, towards

_ROOM = 32.0
"""Distance from the symbol at which a dragged end segment bends, leaving room for the stub."""
_SLANT = 0.5
_ON_PATH = 4.0
"""Waypoints are stored as whole numbers, for another form of the view, so they may lie this far off."""


def piece_at(way: Sequence[Point], at: Point) -> int:
    """Return the index of the segment nearest to the point."""
    return min(range(len(way) - 1), key=lambda index: _gap(way[index], way[index + 1], at))


def is_level(way: Sequence[Point], piece: int) -> bool:
    """Whether the segment is horizontal."""
    start, end = way[piece], way[piece + 1]
    return abs(end.x - start.x) >= abs(end.y - start.y)


def bent_at_piece(way: Sequence[Point], piece: int, to: Point) -> tuple[Point, ...]:
    """Return the waypoints after moving one segment so that it passes through ``to``."""
    start, end = way[piece], way[piece + 1]
    if min(abs(end.x - start.x), abs(end.y - start.y)) > _SLANT:
        return (*way[1 : piece + 1], to, *way[piece + 1 : -1])
    room = min(_ROOM, distance(start, end) / 3)
    first = towards(start, end, room) if piece == 0 else start
    last = towards(end, start, room) if piece == len(way) - 2 else end
    level = is_level(way, piece)
    moved = (Point(point.x, to.y) if level else Point(to.x, point.y) for point in (first, last))
    return (*way[1:piece], *moved, *way[piece + 2 : -1])


def bent_by(way: Sequence[Point], dx: float, dy: float) -> tuple[Point, ...] | None:
    """Return the waypoints after nudging the longest perpendicular segment; None if there is none.

    One of the two offsets must be zero. Ties go to the segment nearest the middle of the path.
    """
    across = [piece for piece in range(len(way) - 1) if is_level(way, piece) == (dy != 0)]
    if not across:
        return None
    middle = (len(way) - 2) / 2
    piece = max(across, key=lambda index: (round(distance(way[index], way[index + 1])), -abs(index - middle)))
    start, end = way[piece], way[piece + 1]
    return bent_at_piece(way, piece, Point((start.x + end.x) / 2 + dx, (start.y + end.y) / 2 + dy))


def bent_at_corner(way: Sequence[Point], corner: int, to: Point) -> tuple[Point, ...]:
    """Return the waypoints after moving one corner to ``to``; its neighbours stay aligned with it."""
    points, before = list(way), way[corner]
    for neighbour in (corner - 1, corner + 1):
        near = way[neighbour]
        points[neighbour] = Point(to.x if near.x == before.x else near.x, to.y if near.y == before.y else near.y)
    points[corner] = to
    return tuple(points[1:-1])


def bend_at(way: Sequence[Point], at: Point, reach: float) -> int | None:
    """Return the index of the nearest corner within reach of the point, or None."""
    near = [number for number in range(1, len(way) - 1) if distance(way[number], at) <= reach]
    return min(near, key=lambda number: distance(way[number], at), default=None)


def passes_through(way: Sequence[Point], waypoints: Iterable[Point]) -> bool:
    """Whether each of the waypoints lies on the path."""
    for point in waypoints:
        piece = piece_at(way, point)
        if _gap(way[piece], way[piece + 1], point) > _ON_PATH:
            return False
    return True


def _gap(start: Point, end: Point, at: Point) -> float:
    """Return the distance from the point to a segment."""
    whole = distance(start, end)
    if whole == 0:
        return distance(start, at)
    along = ((at.x - start.x) * (end.x - start.x) + (at.y - start.y) * (end.y - start.y)) / whole**2
    return distance(at, point_along((start, end), along))
