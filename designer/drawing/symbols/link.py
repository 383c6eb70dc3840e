"""Line styles and arrowheads of links. Link types differ in width and dash pattern, not only in colour."""

from collections.abc import Sequence
from enum import StrEnum

from designer.base.texts import Message, msg, with_commas, with_dot
from designer.base.units import milliseconds_text
from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    distance,
    length_of,
    point_along,
    polyline,
    rounded_polyline,
    towards,
)
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Group, Mark, Path, area, line
from designer.drawing.symbols.display_state import Health
from designer.resilience.cluster.fault_syntax import packet_loss_text
from designer.resilience.network.link_quality import Quality


class LinkKind(StrEnum):
    """Link types with a distinct line style."""

    REPLICATION = "replication"
    LAN = "lan"
    HEARTBEAT = "heartbeat"
    SAN = "san"
    WITNESS = "witness"
    MEDIATOR = "mediator"
    REMOTE_SAN = "remote-san"
    DRIVES = "drives"
    TWO_WAY = "two-way"


CORNER = 8.0
STROKES = {
    LinkKind.REPLICATION: Stroke(Role.REPLICATION, 3.0),
    LinkKind.LAN: Stroke(Role.PRIMARY, 1.8),
    LinkKind.HEARTBEAT: Stroke(Role.DIM, 1.0, (4.0, 3.0)),
    LinkKind.SAN: Stroke(Role.DIM, 1.7, (1.7, 3.4)),
    LinkKind.WITNESS: Stroke(Role.THIRD, 1.4, (9.0, 4.0)),
    LinkKind.MEDIATOR: Stroke(Role.REPLICATION, 1.3, (8.0, 3.0, 1.5, 3.0)),
    LinkKind.REMOTE_SAN: Stroke(Role.DIM, 2.6, (2.6, 3.4)),
    LinkKind.DRIVES: Stroke(Role.DIM, 1.3),
    LinkKind.TWO_WAY: Stroke(Role.REPLICATION, 3.0),
}
_DOWN_DASH = (6.0, 5.0)
_DEGRADED_DASH = (14.0, 4.0, 3.0, 4.0)
_ARROW_LENGTH, _ARROW_HALF = 13.0, 6.5
_SHORTEST_ARROW = 5.0
ARROW_ROOM = 20.0
"""Extra stub length of a link with arrowheads, to fit the head and a rounded corner."""
_CROSS = 5.5


def stroke_of(kind: LinkKind, health: Health = Health.UP, *, replicating: bool = True, weight: float = 1.0) -> Stroke:
    """Return a link's stroke, enlarged by ``weight``; a link in trouble changes colour and pattern."""
    stroke = STROKES[kind]
    if health is Health.DOWN:
        stroke = Stroke(Role.FAILED, max(1.4, stroke.width * 0.7), _DOWN_DASH)
    elif health is Health.OFF:
        stroke = Stroke(Role.OFFLINE, max(1.4, stroke.width * 0.7), _DOWN_DASH)
    elif not replicating:
        stroke = Stroke(Role.PENDING, stroke.width, (10.0, 5.0))
    elif health is Health.DEGRADED:
        stroke = Stroke(Role.PENDING, max(2.4, stroke.width), _DEGRADED_DASH)
    return Stroke(stroke.role, stroke.width * weight, tuple(length * weight for length in stroke.dash))


def quality_text(quality: Quality) -> Message:
    """Label a degraded link: ``+50 ms, 1 % loss``."""
    latency = msg("+{time}", time=milliseconds_text(quality.latency_us))
    loss = msg("{share} loss", share=packet_loss_text(quality))
    return with_commas(latency if quality.latency_us else None, loss if quality.loss_ppm else None)


def degraded_texts(name: Message | str, quality: Quality) -> tuple[Message, Message]:
    """Return the labels of a degraded link, with its name and without."""
    return with_dot(name, quality_text(quality)), quality_text(quality)


def line_marks(curve: Curve, stroke: Stroke) -> tuple[Mark, ...]:
    return (Path(curve, None, stroke),)


def directed(points: Sequence[Point], stroke: Stroke, *, forward: bool, backward: bool) -> tuple[Mark, ...]:
    """Draw a line with arrowheads at either or both ends; the line is shortened to end inside the heads."""
    path = list(points)
    heads: list[Mark] = []
    size = max(1.0, stroke.width / STROKES[LinkKind.REPLICATION].width)
    if forward:
        heads.append(_arrowhead(path[-2], path[-1], stroke.role, size))
        path[-1] = towards(points[-1], points[-2], _head_length(points[-2], points[-1], size) - 2 * size)
    if backward:
        heads.append(_arrowhead(path[1], path[0], stroke.role, size))
        path[0] = towards(points[0], points[1], _head_length(points[1], points[0], size) - 2 * size)
    return (Path(rounded_polyline(path, CORNER), None, stroke), *heads)


def cross(at: Point) -> tuple[Mark, ...]:
    """Draw the failure cross, with a halo in the panel colour."""
    x, y = at
    arms = (
        polyline((Point(x - _CROSS, y - _CROSS), Point(x + _CROSS, y + _CROSS))),
        polyline((Point(x - _CROSS, y + _CROSS), Point(x + _CROSS, y - _CROSS))),
    )
    return tuple(line(arm, role, width) for role, width in ((Role.PANEL, 5.0), (Role.FAILED, 2.2)) for arm in arms)


def flow_marks(curve: Curve, points: Sequence[Point], share: float, *, role: Role = Role.PRIMARY) -> tuple[Mark, ...]:
    """Draw a transfer: a bold dashed arrow with a marker at ``share`` of its length."""
    bead = point_along(points, share)
    return (
        Path(curve, None, Stroke(role, 2.4, (9.0, 5.0))),
        _arrowhead(points[-2], points[-1], role),
        *((Group((_progress_marker(bead),)),) if length_of(points) > 0 and share > 0 else ()),
    )


def _progress_marker(at: Point) -> Mark:
    half = 6.0
    corners = (Point(at.x, at.y - half), Point(at.x + half, at.y), Point(at.x, at.y + half), Point(at.x - half, at.y))
    return Path(polyline(corners, closed=True), Role.PRIMARY, Stroke(Role.PANEL, 1.2))


def _head_length(before: Point, tip: Point, size: float) -> float:
    """Return the arrowhead length, limited by the last segment."""
    return max(min(_ARROW_LENGTH * size, distance(before, tip)), _SHORTEST_ARROW)


def _arrowhead(before: Point, tip: Point, role: Role, size: float = 1.0) -> Mark:
    length, half = _head_length(before, tip, size), _ARROW_HALF * size
    back = towards(tip, before, length)
    dx, dy = (tip.x - back.x) / length, (tip.y - back.y) / length
    left = Point(back.x - dy * half, back.y + dx * half)
    right = Point(back.x + dy * half, back.y - dx * half)
    return area(polyline((tip, left, right), closed=True), role)
