"""The line icons that the cards had before their pictograms."""

from designer.drawing.graphics.geometry import Curve, Point, Rect, circle, ellipse, joined, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Mark, dot, line

_WIDTH = 1.5


def server_icon(role: Role = Role.TEXT) -> tuple[Mark, ...]:
    """Two stacked units, each with a lamp and a slot."""
    boxes = joined(rounded_rectangle(Rect(2, top, 14, 6.2), 1.8) for top in (2.2, 9.8))
    slots = joined(polyline((Point(9, middle), Point(13, middle))) for middle in (5.3, 12.9))
    lamps = tuple(dot(Point(5.2, middle), 0.95, role) for middle in (5.3, 12.9))
    return (line(boxes, role, _WIDTH), line(slots, role, 1.3), *lamps)


def array_icon(role: Role = Role.TEXT) -> tuple[Mark, ...]:
    """A drum of two platters."""
    side = Curve(
        "MLCCL",
        (*(3, 4.4, 3, 13.6), *(3, 15.2, 5.7, 16.3, 9, 16.3), *(12.3, 16.3, 15, 15.2, 15, 13.6), *(15, 4.4)),
    )
    middle = Curve("MCC", (*(3, 9), *(3, 10.6, 5.7, 11.7, 9, 11.7), *(12.3, 11.7, 15, 10.6, 15, 9)))
    return (line(joined((ellipse(Point(9, 4.4), 6, 2.7), side, middle)), role, _WIDTH),)


def disk_icon(role: Role = Role.THIRD) -> tuple[Mark, ...]:
    return (
        line(joined((rounded_rectangle(Rect(2, 3, 14, 12), 2.2), circle(Point(9, 9), 3.2))), role, _WIDTH),
        dot(Point(9, 9), 0.95, role),
    )
