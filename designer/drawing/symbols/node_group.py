"""One card for the equal nodes of a site, drawn as a stack."""

from designer.base.record import record
from designer.base.texts import Message
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Mark, card
from designer.drawing.symbols.node import RADIUS, memory_bar, memory_figures

_SHEETS = 3
_LINES = 9.5
"""Height of the card, in text sizes."""
_WIDTH = 19.0


@record
class GroupLook:
    """What the card shows: ``P1–P16``, ``16 × 32 cores · 512 GiB``, ``320 VMs`` and the memory of all, in MiB."""

    name: str
    facts: Message
    vms: Message
    used_mib: int
    available_mib: int
    width: float
    height: float


def group_rect(nodes: Rect, lettering: Lettering) -> Rect:
    """Return the card's rectangle, in the middle of the area of the nodes that it stands for."""
    size = 1.5 * lettering.least
    width, height = min(nodes.width, _WIDTH * size), min(nodes.height, _LINES * size)
    return Rect(nodes.centre.x - width / 2, nodes.centre.y - height / 2, width, height)


def group_card(look: GroupLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a group, corner at the origin."""
    unit = min(look.height / _LINES, look.width / _WIDTH)
    size, step = max(lettering.least, 0.85 * unit), unit / 3
    front = Rect(0, 0, look.width - (_SHEETS - 1) * step, look.height - (_SHEETS - 1) * step)
    outline = Stroke(Role.LINE, lettering.weight)
    sheets = (card(front.moved(n * step, n * step), 2 * RADIUS, Role.PANEL, outline) for n in reversed(range(_SHEETS)))
    room, row = front.width - 2 * unit, front.height / 10
    plain, dim = Style(size, Face.MEDIUM), Style(size, role=Role.DIM)
    marks = (
        lettering.line(look.name, Point(unit, 2.5 * row), Style(1.3 * size, Face.SEMIBOLD), room=room),
        lettering.line(look.facts, Point(unit, 4.6 * row), dim, room=room),
        *memory_bar(Rect(unit, 5.7 * row, room, 0.6 * row), look.used_mib, look.available_mib),
        lettering.line(look.vms, Point(unit, 8.6 * row), plain, room=room),
    )
    figures = memory_figures(look.used_mib, look.available_mib)
    if lettering.width(look.vms, plain) + unit + lettering.width(figures, dim) > room:
        return (*sheets, *marks)
    return (*sheets, *marks, lettering.line(figures, Point(unit + room, 8.6 * row), dim, anchor="end"))
