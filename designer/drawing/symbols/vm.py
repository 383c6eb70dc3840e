"""Clustered roles: chips with a state dot and letter. A role that is not a VM also has the icon of its kind."""

from functools import lru_cache
from math import ceil

from msgspec import Struct

from designer.base.texts import Message
from designer.drawing.graphics.geometry import Point, Rect, Transform, circle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card, dot, line
from designer.drawing.symbols.display_state import OF_DAMAGED_VMS, STATUS_LETTER, STATUS_ROLE, VmStatus
from designer.drawing.symbols.icons import SIZE, folder_icon, gear_icon, table_icon
from designer.drawing.symbols.vm_mark import vm_mark
from designer.model.workload import WorkloadKind

CHIP_HEIGHT = 19.0
CHIP_GAP = 3.0
ICON_WIDTH = 13.0
_ICONS = {
    WorkloadKind.FILE_SERVER: folder_icon,
    WorkloadKind.SQL_SERVER: table_icon,
    WorkloadKind.GENERIC_SERVICE: gear_icon,
}
_DOT_X = 10.5
_RADIUS = 5.6
_TEXT_LEFT = 20.0
_TEXT_RIGHT = 6.0
_NAME = Style(11)
_COUNT = Style(11, Face.MEDIUM, Role.DIM)
_SHORT_NAME_EMS = 4.5
_GHOST_DASH = (3.0, 2.0)


class ChipLook(Struct, frozen=True):
    """What a chip shows. A ghost is a VM that is migrating to this node."""

    name: str
    width: float
    status: VmStatus = VmStatus.RUNNING
    ghost: bool = False
    moving: bool = False
    kind: WorkloadKind = WorkloadKind.VIRTUAL_MACHINE
    height: float | None = None
    """None is the usual height for the size of the text."""


def chip(look: ChipLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a chip with its corner at the origin."""
    role = Role.PRIMARY if look.moving or look.ghost else STATUS_ROLE[look.status]
    quiet = look.status in {VmStatus.OFFLINE, VmStatus.FAILED, *OF_DAMAGED_VMS} or look.ghost
    outline = Stroke(role, 1.6 if look.moving else 1.0, _GHOST_DASH if quiet else ())
    height = look.height or chip_height(lettering)
    left, right = text_margins(lettering)
    box = card(Rect(0, 0, look.width, height), 5, Role.PANEL, outline)
    name = Style(lettering.size(_NAME), role=Role.DIM if quiet else Role.TEXT)
    icon = kind_icon(look.kind, Point(left - 2, height / 2), name.role)
    left += ICON_WIDTH if icon else 0.0
    room = look.width - left - right
    words = lettering.whole(look.name, Rect(left, 0, room, height), name)
    marks: tuple[Mark, ...] = (box, *state_dot(lettering, Point(_DOT_X, height / 2), look.status), *icon, *words)
    return (Group(marks, opacity=0.75),) if look.ghost else marks


def text_margins(lettering: Lettering) -> tuple[float, float]:
    """Return the room that a chip needs to the left and to the right of its name."""
    return (_TEXT_LEFT - 2, _TEXT_RIGHT - 2) if lettering.is_brief else (_TEXT_LEFT, _TEXT_RIGHT)


def chip_height(lettering: Lettering) -> float:
    return max(CHIP_HEIGHT, 1.22 * lettering.least)


def least_chip_height(lettering: Lettering) -> float:
    """Return the height that still holds the name and the state's dot."""
    return max(2 * _RADIUS + 3, lettering.size(_NAME))


@lru_cache(maxsize=4096)
def chip_width(name: str, kind: WorkloadKind, lettering: Lettering) -> float:
    """Return the width of a chip that shows the whole name."""
    icon = ICON_WIDTH if kind in _ICONS else 0.0
    return ceil(lettering.width(name, _NAME) + icon + sum(text_margins(lettering)))


def short_chip_width(lettering: Lettering) -> float:
    """Return the width of a chip with a short name, such as VM-01."""
    return _SHORT_NAME_EMS * lettering.size(_NAME) + sum(text_margins(lettering))


@lru_cache(maxsize=512)
def vm_count(text: Message, status: VmStatus, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw ``20 VMs`` in place of chips, with the sign of a state."""
    style = Style(lettering.size(_NAME), Face.MEDIUM)
    radius, middle = 0.3 * style.size, box.height / 2
    at = Point(3.3 * radius, baseline(middle, style.size))
    return _state_sign(Point(radius, middle), radius, status), lettering.line(text, at, style, room=box.width - at.x)


def _state_sign(centre: Point, radius: float, status: VmStatus) -> Mark:
    """Show a state by its shape, where a letter would be too small to read."""
    if status is VmStatus.RUNNING:
        return dot(centre, 0.85 * radius, STATUS_ROLE[status])
    return Group((vm_mark(status, 2 * radius),), Transform(e=centre.x - radius, f=centre.y - radius))


def kind_icon(kind: WorkloadKind, left: Point, role: Role = Role.TEXT) -> tuple[Mark, ...]:
    """Draw the icon of a role's kind, given the middle of its left edge; a VM has none."""
    if kind not in _ICONS:
        return ()
    scale = ICON_WIDTH / SIZE
    return (Group(_ICONS[kind](role), Transform(a=scale, d=scale, e=left.x, f=left.y - ICON_WIDTH / 2)),)


def state_dot(lettering: Lettering, centre: Point, status: VmStatus) -> tuple[Mark, ...]:
    """Draw a state's letter on a disc (running, pending, paused) or in a ring (any other)."""
    if lettering.least or status in OF_DAMAGED_VMS:
        return (_state_sign(centre, _RADIUS, status),)
    role = STATUS_ROLE[status]
    full = status in {VmStatus.RUNNING, VmStatus.PENDING, VmStatus.PAUSED}
    disc = dot(centre, _RADIUS, role) if full else line(circle(centre, _RADIUS - 0.6), role, 1.2)
    style = Style(7.6, Face.BOLD, Role.ON_SOLID if full else role)
    at = Point(centre.x, baseline(centre.y, style.size))
    return disc, lettering.line(STATUS_LETTER[status], at, style, anchor="middle")


@lru_cache(maxsize=512)
def more_chip(count: int, width: float, lettering: Lettering, height: float | None = None) -> tuple[Mark, ...]:
    """Draw the overflow chip with the number of hidden VMs."""
    height = height or chip_height(lettering)
    box = card(Rect(0, 0, width, height), 5, Role.BACKGROUND, Stroke(Role.LINE, 1.0))
    at = Point(width / 2, baseline(height / 2, lettering.size(_COUNT)))
    return box, lettering.line(f"+{count}", at, _COUNT, anchor="middle")


def more_chip_width(count: int, lettering: Lettering) -> float:
    return ceil(lettering.width(f"+{count}", _COUNT) + 2 * _TEXT_RIGHT)
