"""What arrays and pools have in common in a close-up: the row of a LUN, and the strokes of the paths to it."""

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Mark, card
from designer.film.closeup_layout import LUN_HEIGHT, LUN_PITCH, LUN_TOP, NODE_WIDTH, PADDING, SiteBox

ACTIVE_PATH = Stroke(Role.PRIMARY, 3.2)
IDLE_PATH = Stroke(Role.FAINT, 1.4, (1.6, 3.4))


def lun_box(site: SiteBox, row: int) -> Rect:
    storage = site.storage
    return Rect(storage.x + 10, storage.y + LUN_TOP + row * LUN_PITCH, storage.width - 20, LUN_HEIGHT)


class LunLook(Struct, frozen=True):
    name: str
    role: Message | str
    access: Message
    is_writable: bool


def lun_marks(look: LunLook, box: Rect, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw a LUN, solid if hosts can write to it. Without room for both, it gives its role or its access."""
    ink = Role.ON_SOLID if look.is_writable else Role.TEXT
    fill, edge = (Role.REPLICATION, Role.REPLICATION) if look.is_writable else (Role.BACKGROUND, Role.OFFLINE)
    words: Message | str = msg("{name} · {state}", name=look.role, state=look.access) if look.role else look.access
    name_style, state_style = Style(11, Face.MEDIUM, ink), Style(10.5, Face.SEMIBOLD, ink)
    if box.width < NODE_WIDTH - 2 * PADDING:
        words = look.role or look.access
    elif lettering.width(look.name, name_style) + lettering.width(words, state_style) + 22 > box.width:
        words = look.access
    y = baseline(box.centre.y, 11)
    state = lettering.line(words, Point(box.right - 8, y), state_style, anchor="end")
    name = lettering.line(look.name, Point(box.x + 8, y), name_style, room=state.origin.x - box.x - 14)
    return card(box, 5, fill, Stroke(edge, 1.0)), name, state
