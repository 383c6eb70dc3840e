"""The cells of a draw.io page, before they are written. All coordinates are those of the scene."""

from dataclasses import dataclass, field

from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Stroke
from designer.importing.diagrams.diagram import Facts
from designer.report.diagram.look import colour

LAYER = "1"
"""The id of the parent of all cells that nothing holds."""

CellStyle = dict[str, str | float]


@dataclass(kw_only=True)
class DrawioCell:
    """``label`` is HTML. ``facts`` are shown under Edit Data. A decoration is ignored by the import."""

    id: str
    parent: str
    style: CellStyle = field(default_factory=dict)
    label: str = ""
    facts: Facts = ()
    is_decoration: bool = True
    is_visible: bool = True


@dataclass(kw_only=True)
class VertexCell(DrawioCell):
    rect: Rect


@dataclass(kw_only=True)
class EdgeCell(DrawioCell):
    """``points`` run from end to end. ``source`` and ``target`` are the ids of vertices, or None for a loose end."""

    points: tuple[Point, ...]
    source: str | None
    target: str | None

    @property
    def waypoints(self) -> tuple[Point, ...]:
        return self.points[1:-1]


def stroke_style(stroke: Stroke | None) -> CellStyle:
    if stroke is None:
        return {"strokeColor": "none"}
    style: CellStyle = {"strokeColor": colour(stroke.role), "strokeWidth": stroke.width}
    if stroke.dash:
        # Without fixDash, the lengths would be multiples of the line's width.
        style |= {"dashed": 1, "fixDash": 1, "dashPattern": " ".join(map(number_text, stroke.dash))}
    return style


def number_text(value: float, decimals: int = 2) -> str:
    """Format without trailing zeros, and never as ``-0``."""
    text = f"{value:.{decimals}f}".rstrip("0").rstrip(".")
    return "0" if text == "-0" else text
