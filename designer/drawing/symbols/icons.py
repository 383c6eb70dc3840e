"""Vector icons for cards, each in an 18-point box with its corner at the origin."""

from math import cos, radians, sin

from designer.drawing.graphics.geometry import Curve, Point, Rect, circle, ellipse, joined, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Mark, dot, line

SIZE = 18.0
_WIDTH = 1.5


def building_icon(role: Role) -> tuple[Mark, ...]:
    """A tower with windows, and a lower wing."""
    walls = Curve("MLLLMLLML", (*(3, 16, 3, 2, 10, 2, 10, 16), *(10, 7, 15.5, 7, 15.5, 16), *(1, 16, 17.5, 16)))
    windows = joined(polyline((Point(5.2, y), Point(7.8, y))) for y in (5.5, 9, 12.5))
    return (line(joined((walls, windows)), role, _WIDTH),)


def folder_icon(role: Role = Role.THIRD) -> tuple[Mark, ...]:
    shape = Curve(
        "MLLLLCLCLCLCZ",
        (
            *(3.7, 3.5),
            *(7.2, 3.5),
            *(9.2, 5.7),
            *(14.4, 5.7),
            *(14.4, 5.7),
            *(15.5, 5.7, 16.2, 6.4, 16.2, 7.4),
            *(16.2, 13.2),
            *(16.2, 14.2, 15.5, 14.9, 14.4, 14.9),
            *(3.6, 14.9),
            *(2.5, 14.9, 1.8, 14.2, 1.8, 13.2),
            *(1.8, 5.2),
            *(1.8, 4.2, 2.6, 3.5, 3.7, 3.5),
        ),
    )
    return (line(shape, role, _WIDTH),)


def table_icon(role: Role = Role.TEXT) -> tuple[Mark, ...]:
    """A database table with a header row and a first column."""
    rules = (polyline((Point(2.5, 7.5), Point(15.5, 7.5))), polyline((Point(7.5, 3), Point(7.5, 15))))
    return (line(joined((rounded_rectangle(Rect(2.5, 3, 13, 12), 1.8), *rules)), role, _WIDTH),)


def gear_icon(role: Role = Role.TEXT) -> tuple[Mark, ...]:
    """A gear with six teeth."""
    corners = ((-20, 5.2), (-11, 7.4), (11, 7.4), (20, 5.2))
    rim = [(radians(tooth + turn), reach) for tooth in range(30, 390, 60) for turn, reach in corners]
    points = tuple(Point(round(9 + reach * cos(angle), 2), round(9 + reach * sin(angle), 2)) for angle, reach in rim)
    return line(polyline(points, closed=True), role, _WIDTH), dot(Point(9, 9), 1.7, role)


def scales_icon(role: Role = Role.REPLICATION) -> tuple[Mark, ...]:
    """A pair of scales."""
    strokes = (((9, 2.5), (9, 15.5)), ((5.5, 15.5), (12.5, 15.5)), ((4, 4.8), (14, 4.8)))
    frame = (polyline(tuple(Point(x, y) for x, y in points)) for points in strokes)
    pans = (polyline((Point(x, 5.6), Point(x + 2.5, 11), Point(x - 2.5, 11)), closed=True) for x in (4, 14))
    return (line(joined((*frame, *pans)), role, 1.3),)


def cloud_icon(role: Role = Role.THIRD) -> tuple[Mark, ...]:
    shape = Curve(
        "MCCCCZ",
        (
            *(5, 14.5),
            *(1, 14.5, 0.8, 9.3, 4.6, 9),
            *(4.6, 3.2, 12.4, 2.6, 13.2, 7.6),
            *(17.6, 7.4, 18, 14.5, 13.4, 14.5),
            *(11, 14.5, 8, 14.5, 5, 14.5),
        ),
    )
    return (line(shape, role, _WIDTH),)


def archive_icon(role: Role) -> tuple[Mark, ...]:
    """A storage box with a lid."""
    body = Curve("MLLLML", (*(3.2, 7, 3.2, 15, 14.8, 15, 14.8, 7), *(7, 10, 11, 10)))
    return (line(joined((rounded_rectangle(Rect(2, 3, 14, 4), 1.2), body)), role, 1.3),)


def wall_icon(role: Role) -> tuple[Mark, ...]:
    joints = Curve(
        "ML" * 6, (*(2, 7, 16, 7, 2, 11, 16, 11), *(9, 3, 9, 7, 9, 11, 9, 15), *(6, 7, 6, 11, 12, 7, 12, 11))
    )
    return (line(joined((rounded_rectangle(Rect(2, 3, 14, 12), 1.2), joints)), role, 1.3),)


def router_icon(role: Role) -> tuple[Mark, ...]:
    """A flat unit with two aerials."""
    body = joined((rounded_rectangle(Rect(2, 9, 14, 6), 1.8), Curve("MLML", (5.5, 9, 4, 3, 12.5, 9, 14, 3))))
    return line(body, role, 1.3), dot(Point(5.2, 12), 0.9, role), dot(Point(8.2, 12), 0.9, role)


def switch_icon(role: Role) -> tuple[Mark, ...]:
    """A unit with two opposed arrows."""
    rightwards = Curve("MLMLL", (*(5, 6.8, 13, 6.8), *(11.2, 5, 13, 6.8, 11.2, 8.6)))
    leftwards = Curve("MLMLL", (*(13, 11.2, 5, 11.2), *(6.8, 9.4, 5, 11.2, 6.8, 13)))
    return (line(joined((rounded_rectangle(Rect(2, 2.5, 14, 13), 1.8), rightwards, leftwards)), role, 1.3),)


def directory_icon(role: Role) -> tuple[Mark, ...]:
    """A tree of three entries."""
    entries = (rounded_rectangle(Rect(x, y, 4.5, 4.5), 1.2) for x, y in ((6.75, 2.25), (2.25, 11.25), (11.25, 11.25)))
    branches = Curve("MLLLML", (*(4.5, 11.25, 4.5, 9, 13.5, 9, 13.5, 11.25), *(9, 6.75, 9, 9)))
    return (line(joined((*entries, branches)), role, 1.3),)


def database_icon(role: Role) -> tuple[Mark, ...]:
    """A drum of two layers."""
    body = Curve("MLCL", (*(3, 4.5), *(3, 13.5), *(3, 16.5, 15, 16.5, 15, 13.5), *(15, 4.5)))
    seam = Curve("MC", (3, 9, 3, 12, 15, 12, 15, 9))
    return (line(joined((ellipse(Point(9, 4.5), 6, 2.25), body, seam)), role, 1.3),)


def person_icon(role: Role) -> tuple[Mark, ...]:
    return (line(joined((circle(Point(9, 5.6), 3), Curve("MC", (3, 16, 3.5, 9.5, 14.5, 9.5, 15, 16)))), role, 1.3),)
