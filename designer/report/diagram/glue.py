"""Which symbol the end of a line is glued to, and where."""

from collections.abc import Collection, Sequence

from msgspec import Struct

from designer.drawing.graphics.geometry import Point, Rect
from designer.report.diagram.cells import CellStyle

_TOUCH = 1.0
_PORT_REACH = 20.0
"""How far from a card a line may end, at a port that sticks out of it."""


class Terminal(Struct, frozen=True):
    """A vertex that lines can end at: a card, or the frame of a site."""

    id: str
    rect: Rect
    is_frame: bool


def terminal_at(point: Point, terminals: Sequence[Terminal], known_ends: Collection[str]) -> Terminal | None:
    """Return the smallest symbol on whose edge a line ends, or else the card or frame that has the end within reach.

    ``known_ends`` are the ids of the vertices that the line is known to join. They are preferred to their neighbours.
    """
    ranked = []
    for number, terminal in enumerate(terminals):
        rect = terminal.rect
        if not rect.grown(_TOUCH if terminal.is_frame else _PORT_REACH).holds(point):
            continue
        is_on_edge = rect.grown(_TOUCH).holds(point) and not rect.grown(-_TOUCH).holds(point)
        is_known = terminal.id in known_ends
        rank = (not is_on_edge, not is_known, terminal.is_frame, not rect.holds(point), rect.width * rect.height)
        ranked.append((rank, number))
    return terminals[min(ranked)[1]] if ranked else None


def glue_style(end: str, point: Point, rect: Rect) -> CellStyle:
    """Fix an edge's ``exit`` or ``entry`` at a point, given as shares of a vertex's size and an offset from there."""
    inside = Point(min(max(point.x, rect.x), rect.right), min(max(point.y, rect.y), rect.bottom))
    return {
        f"{end}X": (inside.x - rect.x) / rect.width,
        f"{end}Y": (inside.y - rect.y) / rect.height,
        f"{end}Dx": point.x - inside.x,
        f"{end}Dy": point.y - inside.y,
        f"{end}Perimeter": 0,
    }
