"""The pictures by which a client recognises a server, storage, a switch, a site and a witness.

Every diagram, thumbnail and film draws them from here. Each fills the rectangle that it is given, at any size, and has
no text. A state shows in the shape as well as the colour, so that it survives grey print:

- what has failed is hollow and crossed out;
- a drum is filled where it is writable, and outlined where it is a copy.
"""

from functools import lru_cache

from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    Rect,
    Transform,
    circle,
    joined,
    rectangle,
    rounded_rectangle,
)
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Group, Mark, Path, area, card, dot, line
from designer.drawing.symbols import icons
from designer.drawing.symbols.display_state import Health

DRUM_ASPECT = 0.9
"""The width of a drum as a share of its height."""

_CACHE_SIZE = 1024
_MOST_BAYS, _MOST_PORTS = 8, 12
_ARC = 0.5523
"""How far the control points of a quarter ellipse lie from its ends, as a share of the radius."""


@lru_cache(maxsize=_CACHE_SIZE)
def server_front(box: Rect, health: Health = Health.UP, *, blank: float = 0.0) -> tuple[Mark, ...]:
    """Draw a rack server from the front: drive bays and a lamp. It looks best three to eight times as wide as high.

    The bays leave the width ``blank`` free for a label, which ends at ``label_end``.
    """
    if health is Health.DOWN:
        return _failed_chassis(box)
    if health is Health.OFF:
        return _unlit_chassis(box)
    unit = box.height
    lamp = Point(box.right - 0.45 * unit, box.centre.y)
    bays_end = label_end(box) - blank
    left = box.x + 0.25 * unit
    bays = _slots(Rect(left, box.y + 0.22 * unit, bays_end - left, 0.56 * unit), _MOST_BAYS)
    chassis = area(rounded_rectangle(box, 0.14 * unit), Role.CHASSIS)
    return chassis, area(bays, Role.BAY), _lamp(lamp, 0.13 * unit, health)


def small_server(_role: Role) -> tuple[Mark, ...]:
    """Draw two pale fronts in the square of an icon, for a server outside the cluster."""
    fronts = (mark for top in (3.0, 9.8) for mark in server_front(Rect(0, top, icons.SIZE, 5.2)))
    return (Group(tuple(fronts), opacity=0.7),)


def label_end(front: Rect) -> float:
    """Return the x at which the bays or a label on a server's front must end, clear of the lamp."""
    return front.right - 0.95 * front.height


@lru_cache(maxsize=_CACHE_SIZE)
def switch_front(box: Rect, health: Health = Health.UP) -> tuple[Mark, ...]:
    """Draw a switch from the front: two rows of small, light ports, which distinguish it from a server."""
    if health is Health.DOWN:
        return _failed_chassis(box)
    if health is Health.OFF:
        return _unlit_chassis(box)
    unit = box.height
    lamp = Point(box.right - 0.45 * unit, box.centre.y)
    left = box.x + 0.25 * unit
    rows = (Rect(left, box.y + top * unit, lamp.x - 0.45 * unit - left, 0.2 * unit) for top in (0.24, 0.56))
    ports = joined(_slots(row, _MOST_PORTS, aspect=1.3) for row in rows)
    chassis = area(rounded_rectangle(box, 0.14 * unit), Role.CHASSIS)
    return chassis, area(ports, Role.ON_CHASSIS), _lamp(lamp, 0.13 * unit, health)


@lru_cache(maxsize=_CACHE_SIZE)
def drum(box: Rect, *, is_writable: bool = True, health: Health = Health.UP) -> tuple[Mark, ...]:
    """Draw storage as a drum of three platters. While it serves no I/O, it is outlined with dashes."""
    width = 0.045 * box.height
    inner = box.grown(-width / 2)
    body, rims = _drum_body(inner), _drum_rims(inner)
    if health is Health.DOWN:
        return Path(body, Role.FAILED_TINT, Stroke(Role.FAILED, width)), cross(box.centre, 0.22 * box.height)
    if health is Health.OFF:
        return Path(body, Role.TRACK, Stroke(Role.OFFLINE, width)), line(rims, Role.OFFLINE, width)
    if health is not Health.UP:
        dashed = Stroke(Role.PENDING, width, (3 * width, 2 * width))
        return Path(body, Role.PANEL, dashed), line(rims, Role.PENDING, width)
    if is_writable:
        return Path(body, Role.REPLICATION, Stroke(Role.REPLICATION, width)), line(rims, Role.PANEL, width)
    return Path(body, Role.PANEL, Stroke(Role.REPLICATION, width)), line(rims, Role.REPLICATION, width)


def building(box: Rect, role: Role) -> tuple[Mark, ...]:
    """Draw the sign of a site into a square."""
    return _enlarged(icons.building_icon(role), box)


def scales(box: Rect, role: Role = Role.THIRD) -> tuple[Mark, ...]:
    """Draw the sign of a witness into a square."""
    return _enlarged(icons.scales_icon(role), box)


def target(box: Rect, role: Role) -> tuple[Mark, ...]:
    """Draw the sign of a mediator into a square: rings round the point that both arrays race for."""
    centre, unit = box.centre, box.height / icons.SIZE
    rings = joined((circle(centre, 6.8 * unit), circle(centre, 3.8 * unit)))
    return (Group((line(rings, role, 1.3 * unit), dot(centre, 1.3 * unit, role))),)


def cross(centre: Point, reach: float) -> Mark:
    """Draw the sign of a failure."""
    left, right, top, bottom = centre.x - reach, centre.x + reach, centre.y - reach, centre.y + reach
    return line(Curve("MLML", (left, top, right, bottom, right, top, left, bottom)), Role.FAILED, 0.42 * reach)


def _lamp(centre: Point, radius: float, health: Health) -> Mark:
    """Draw a device's lamp.

    A lamp is lit while its device serves the cluster, and a ring while it is stopped or isolated.
    """
    if health is Health.UP:
        return dot(centre, radius, Role.LAMP)
    return line(circle(centre, 1.2 * radius), Role.ON_CHASSIS, 0.55 * radius)


def _unlit_chassis(box: Rect) -> tuple[Mark, ...]:
    width = 0.05 * box.height
    lamp = circle(Point(box.right - 0.45 * box.height, box.centre.y), 0.13 * box.height)
    outline = card(box.grown(-width / 2), 0.14 * box.height, Role.TRACK, Stroke(Role.OFFLINE, width))
    return outline, line(lamp, Role.OFFLINE, width)


def _failed_chassis(box: Rect) -> tuple[Mark, ...]:
    width = 0.07 * box.height
    outline = card(box.grown(-width / 2), 0.14 * box.height, Role.FAILED_TINT, Stroke(Role.FAILED, width))
    return outline, cross(box.centre, 0.26 * box.height)


def _slots(row: Rect, most: int, aspect: float = 0.7) -> Curve:
    """Return equal slots from the left of the row, as many as fit. They are one curve, which is quick to paint."""
    width = aspect * row.height
    pitch = width + 0.3 * min(width, row.height)
    count = max(1, min(most, int((row.width - width) / pitch) + 1))
    return joined(rectangle(Rect(row.x + place * pitch, row.y, width, row.height)) for place in range(count))


def _drum_body(box: Rect) -> Curve:
    bulge = _bulge(box)
    top, bottom = box.y + bulge, box.bottom - bulge
    over = _half_ellipse(box.x, box.right, top, -bulge)
    under = _half_ellipse(box.right, box.x, bottom, bulge)
    return Curve("MCCLCCZ", (box.x, top, *over, box.right, bottom, *under))


def _drum_rims(box: Rect) -> Curve:
    bulge = _bulge(box)
    platter = (box.height - 2 * bulge) / 3
    levels = (box.y + bulge + place * platter for place in range(3))
    return joined(Curve("MCC", (box.x, y, *_half_ellipse(box.x, box.right, y, bulge))) for y in levels)


def _bulge(box: Rect) -> float:
    return 0.15 * min(box.width, box.height)


def _half_ellipse(start_x: float, end_x: float, y: float, bulge: float) -> tuple[float, ...]:
    """Return the coordinates of two cubic curves from one side to the other; a positive ``bulge`` hangs down."""
    middle_x, reach = (start_x + end_x) / 2, _ARC * (end_x - start_x) / 2
    first = (start_x, y + _ARC * bulge, middle_x - reach, y + bulge, middle_x, y + bulge)
    second = (middle_x + reach, y + bulge, end_x, y + _ARC * bulge, end_x, y)
    return *first, *second


def _enlarged(icon: tuple[Mark, ...], box: Rect) -> tuple[Mark, ...]:
    scale = box.height / icons.SIZE
    return (Group(icon, Transform(a=scale, d=scale, e=box.x, f=box.y)),)
