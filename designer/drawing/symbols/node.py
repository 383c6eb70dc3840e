"""The node card: name, hardware summary, memory bar, vote pill and slots for VM chips."""

from collections.abc import Iterator

from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, msg_in, msg_n
from designer.base.units import MIB_PER_GIB
from designer.drawing.graphics.geometry import Point, Rect, Transform, rounded_rectangle
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, area, card
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.icons import server_icon
from designer.drawing.symbols.pill import Pill, pill
from designer.drawing.symbols.vm import CHIP_HEIGHT, chip_height
from designer.planning.auto_layout import NODE_HEIGHT, NODE_WIDTH

RADIUS = 9.0
PADDING = 12.0
CHIPS_TOP = 74.0
CHIP_GAP = 4.0
_TEXT_LEFT = 38.0
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_FIGURES = Style(10.5, role=Role.DIM)
_FULL = Style(10.5, Face.SEMIBOLD, Role.FAILED)
_BAR = Rect(PADDING, 47, NODE_WIDTH - 2 * PADDING, 7)
_DRIVE = Rect(PADDING, 58, 4.5, 10)
_DRIVE_STEP = 6.5
_MOST_DRIVES = 8
_FACTS_UP_TO = 27.0
"""The text size up to which a brief card shows the hardware."""
_WHOLE_GIB_FROM = 10 * MIB_PER_GIB


@record
class NodeLook:
    """What a node card shows; memory in MiB. ``votes`` are the current votes, out of ``configured``.

    ``drives`` are the node's drives in the storage pool, of which ``failed_drives`` have failed.
    """

    name: str
    facts: Message
    used_mib: int
    available_mib: int
    votes: int
    configured: int
    health: Health = Health.UP
    drives: int = 0
    failed_drives: int = 0
    brief_facts: tuple[Message, ...] = ()
    """Shorter forms of ``facts``, longest first."""


def node_card(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a node without its VMs, corner at the origin."""
    box = Rect(0, 0, NODE_WIDTH, NODE_HEIGHT)
    down = look.health is Health.DOWN
    outline = Stroke(Role.FAILED, 1.6 * lettering.weight) if down else Stroke(Role.LINE, lettering.weight)
    marks: list[Mark] = [card(box, RADIUS, Role.PANEL, outline)]
    if lettering.is_brief:
        return (*marks, *_brief_contents(look, lettering))
    right = None if _is_ordinary(look) else _corner_pill(look, lettering, 19)
    room = (NODE_WIDTH - PADDING if right is None else right.rect.x - 6) - _TEXT_LEFT
    marks.append(Group(server_icon(Role.FAILED if down else Role.TEXT), Transform(e=11, f=10)))
    marks.append(lettering.line(look.name, Point(_TEXT_LEFT, 23), _NAME, room=room))
    marks.append(lettering.line(look.facts, Point(_TEXT_LEFT, 38.5), _FACTS, room=NODE_WIDTH - _TEXT_LEFT - PADDING))
    marks.extend(_memory(look, lettering))
    marks.extend(_drives(look, lettering))
    marks.extend(() if right is None else right.marks)
    return tuple(marks)


def vm_area(lettering: Lettering) -> Rect:
    """Return the part of the card that shows its VMs."""
    top = CHIPS_TOP
    if lettering.is_brief:
        top = max(_brief_bar(lettering.least).bottom + 7, CHIPS_TOP - 2 * (chip_height(lettering) - CHIP_HEIGHT))
    return Rect(PADDING, top, NODE_WIDTH - 2 * PADDING, NODE_HEIGHT - 6 - top)


def chip_slots(count: int, widest: float, lettering: Lettering | None = None) -> tuple[Rect, ...]:
    """Return the chip slots row by row: three per row if chips of width ``widest`` fit, else two.

    There are at most two rows, so there may be fewer slots than ``count``. A brief card has none that cut a name.
    """
    columns, rows, top, height = 3 if widest <= _chip_width(3) else 2, 2, CHIPS_TOP, CHIP_HEIGHT
    if lettering is not None and lettering.is_brief:
        room, height = vm_area(lettering), chip_height(lettering)
        columns = next((number for number in (3, 2, 1) if widest <= _chip_width(number)), 0)
        top, rows = room.y, int((room.height + CHIP_GAP) // (height + CHIP_GAP))
    width = _chip_width(max(columns, 1))
    return tuple(
        Rect(
            PADDING + index % columns * (width + CHIP_GAP), top + index // columns * (height + CHIP_GAP), width, height
        )
        for index in range(min(count, rows * columns))
    )


def memory_bar(box: Rect, used_mib: int, available_mib: int, health: Health = Health.UP) -> tuple[Mark, ...]:
    """Draw how much of the memory is used."""
    share = min(1.0, used_mib / available_mib) if available_mib else float(used_mib > 0)
    role = Role.OFFLINE if health is Health.DOWN else Role.FAILED if used_mib > available_mib else Role.ONLINE
    filled = Rect(box.x, box.y, max(box.height / 2, box.width * share), box.height)
    bar = (area(rounded_rectangle(filled, box.height / 2), role),) if share > 0 else ()
    return (area(rounded_rectangle(box, box.height / 2), Role.TRACK), *bar)


def votes_text(votes: int, configured: int) -> Message:
    """``1 vote``, ``0 votes``; ``vote in reserve`` for the one that dynamic quorum has withdrawn."""
    if configured and not votes:
        return msg("vote in reserve")
    return msg_n("{n} vote", "{n} votes", votes)


def memory_figures(used_mib: int, available_mib: int) -> Message:
    """``59 of 93 GiB``; tenths below 10 GiB."""
    return msg("{used} of {total}\u00a0GiB", used=_gib(used_mib), total=_gib(available_mib))


def _gib(mib: int) -> Decimal:
    return Decimal(mib / MIB_PER_GIB, 0 if mib >= _WHOLE_GIB_FROM else 1, keep_zeros=False)


def _chip_width(columns: int) -> float:
    return (NODE_WIDTH - 2 * PADDING - (columns - 1) * CHIP_GAP) / columns


def _brief_bar(size: float) -> Rect:
    """Return the memory bar of a brief card: below the name and, while there is room for them, the facts."""
    return Rect(PADDING, 20 + 2.2 * size if size <= _FACTS_UP_TO else 22 + 0.9 * size, _BAR.width, 4 + size / 6)


def _is_ordinary(look: NodeLook) -> bool:
    """Whether the node runs and has its one vote, which goes without saying."""
    return look.health is Health.UP and look.votes == look.configured == 1


def _brief_contents(look: NodeLook, lettering: Lettering) -> Iterator[Mark]:
    """Yield the name, facts and memory bar in large type."""
    size, room = lettering.least, _BAR.width
    name, middle = Style(size * 1.12 if size <= _FACTS_UP_TO else size, Face.SEMIBOLD), 10 + size / 2
    is_ordinary = _is_ordinary(look)
    corner = _corner_pill(look, lettering, middle)
    needed = lettering.width(look.name, name)
    has_corner = not is_ordinary and needed + 4 <= corner.rect.x - PADDING
    if has_corner:
        yield from corner.marks
    yield lettering.line(look.name, Point(PADDING, baseline(middle, name.size)), name, room=room)
    if size <= _FACTS_UP_TO:
        facts = look.brief_facts or (look.facts,)
        if look.failed_drives:
            facts = (msg_n("{n} drive failed", "{n} drives failed", look.failed_drives),)
        style = _FULL if look.failed_drives else _FACTS
        at = Point(PADDING, 13 + 2.05 * size)
        if is_ordinary or has_corner:
            yield lettering.line(lettering.fitting(facts, style, room), at, style, room=room)
        else:
            yield from _corner_pill(look, lettering, at.y - 0.35 * size).marks
    yield from memory_bar(_brief_bar(size), look.used_mib, look.available_mib, look.health)


def _corner_pill(look: NodeLook, lettering: Lettering, middle: float) -> Pill:
    at = Point(NODE_WIDTH - PADDING + 2, middle)
    if look.health is Health.DOWN:
        return pill(lettering, msg_in("state of an element", "failed"), at, role=Role.FAILED, ground=Role.FAILED_TINT)
    if look.health is Health.PENDING:
        return pill(lettering, msg_in("state of an element", "stopped"), at, role=Role.PENDING, ground=Role.BACKGROUND)
    if look.health is Health.ISOLATED:
        return pill(lettering, msg_in("state of an element", "isolated"), at, role=Role.PENDING, ground=Role.BACKGROUND)
    if look.votes == 0:
        return pill(lettering, votes_text(0, look.configured), at, role=Role.DIM, ground=Role.BACKGROUND)
    return pill(lettering, votes_text(look.votes, look.configured), at, role=Role.PRIMARY, ground=Role.PRIMARY_TINT)


def _drives(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the pool drives as a row of bays with their count; a failed one is hollow."""
    if not look.drives:
        return ()
    shown = min(look.drives, _MOST_DRIVES)
    fill = Role.OFFLINE if look.health is Health.DOWN else Role.REPLICATION
    bays = [_DRIVE.moved(index * _DRIVE_STEP, 0) for index in range(shown)]
    marks = [
        card(bay, 1, Role.PANEL, Stroke(Role.FAILED))
        if index < look.failed_drives
        else area(rounded_rectangle(bay, 1), fill)
        for index, bay in enumerate(bays)
    ]
    count = msg_n("{n} drive", "{n} drives", look.drives)
    if look.failed_drives:
        count = msg("{n} of {all}", n=look.drives - look.failed_drives, all=look.drives)
    at = Point(bays[-1].right + 4, baseline(62.5, _FIGURES.size))
    return (*marks, lettering.line(count, at, _FULL if look.failed_drives else _FIGURES))


def _memory(look: NodeLook, lettering: Lettering) -> tuple[Mark, ...]:
    style = _FULL if look.used_mib > look.available_mib else _FIGURES
    at = Point(_BAR.right, baseline(62.5, style.size))
    figures = lettering.line(
        memory_figures(look.used_mib, look.available_mib), at, style, anchor="end", room=_BAR.width
    )
    return (*memory_bar(_BAR, look.used_mib, look.available_mib, look.health), figures)
