"""The storage pool: one band across its site or both racks, with their copies of the volumes."""

from collections.abc import Sequence

from designer.base.record import record
from designer.base.texts import Message, msg_in
from designer.drawing.graphics.geometry import Point, Rect, Transform
from designer.drawing.graphics.ink import Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.symbols.array import RADIUS
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.icons import array_icon
from designer.drawing.symbols.link import LinkKind, directed, stroke_of
from designer.drawing.symbols.pill import pill
from designer.planning.auto_layout import POOL_HEIGHT

_PADDING = 12.0
_TEXT_LEFT = 38.0
_SHELF_HEIGHT, _INSET, _TILE_GAP = 36.0, 5.0, 4.0
_CAPTIONS_UP_TO = 22.0
"""The text size up to which a rack has a caption."""
_MIDDLE = 120.0
"""Least width between the two racks' volumes, for the mirror's arrow."""
_WIDEST_TILE, _NAMED_TILE = 132.0, 44.0
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_TILE = Style(10.5, Face.MEDIUM)


@record
class PoolLook:
    """What the band shows. ``racks`` are the captions of its halves, left first; ``state`` is the pill's text."""

    name: str
    facts: Message
    racks: tuple[Message, ...]
    state: Message
    width: float
    shelves: tuple[Rect, ...]
    health: Health = Health.UP


def pool_band(look: PoolLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a pool without its volumes, corner at the origin. PENDING health means that copies are missing."""
    box = Rect(0, 0, look.width, POOL_HEIGHT)
    down, whole = look.health is Health.DOWN, look.health is Health.UP
    role = Role.FAILED if down else Role.REPLICATION if whole else Role.PENDING
    tint = Role.FAILED_TINT if down else Role.REPLICATION_TINT if whole else Role.BACKGROUND
    middle = 19 + (lettering.size(_FACTS) - _FACTS.size) / 4
    state = pill(lettering, look.state, Point(look.width - _PADDING + 2, middle), role=role, ground=tint)
    marks: list[Mark] = [
        card(box, RADIUS, Role.PANEL, Stroke(role, (1.6 if down else 1.2) * lettering.weight)),
        *_heading(look, lettering, middle, state.rect.x - 6),
        *state.marks,
    ]
    if lettering.least <= _CAPTIONS_UP_TO:
        for shelf, caption in zip(look.shelves, look.racks, strict=True):
            marks.append(lettering.line(caption, Point(shelf.x, shelf.y - 8), _FACTS, room=shelf.width))
    if len(look.shelves) > 1:
        left, right = look.shelves
        ends = (Point(left.right + _PADDING, left.centre.y), Point(right.x - _PADDING, left.centre.y))
        health = Health.DOWN if down else Health.UP
        stroke = stroke_of(LinkKind.TWO_WAY, health, replicating=whole, weight=lettering.weight)
        marks += directed(ends, stroke, forward=whole, backward=whole)
        at = Point((left.right + right.x) / 2, left.centre.y - 5 - 6 * lettering.weight)
        words = msg_in("between the racks of a pool", "mirror")
        marks.append(lettering.line(words, at, Style(11, Face.MEDIUM, role), anchor="middle"))
    return tuple(marks)


def _heading(look: PoolLook, lettering: Lettering, middle: float, right: float) -> tuple[Mark, ...]:
    """Draw the name and the facts: in two lines, or in one that leaves out facts that do not fit."""
    if not lettering.is_brief:
        return (
            Group(array_icon(Role.FAILED if look.health is Health.DOWN else Role.TEXT), Transform(e=11, f=9)),
            lettering.line(look.name, Point(_TEXT_LEFT, 22.5), _NAME, room=right - _TEXT_LEFT),
            lettering.line(look.facts, Point(_TEXT_LEFT, 38.5), _FACTS, room=look.width - _TEXT_LEFT - _PADDING),
        )
    y = baseline(middle, lettering.least)
    name = lettering.line(look.name, Point(_PADDING, y), _NAME, room=right - _PADDING)
    facts = lettering.line(look.facts, Point(_PADDING + name.width + lettering.least, y), _FACTS)
    return (name, facts) if facts.origin.x + facts.width <= right else (name,)


def shelves_of(band: Rect, racks: Sequence[Rect], lettering: Lettering) -> tuple[Rect, ...]:
    """Return the room for each rack's volumes, from the band's corner: inside the racks if they stand side by side."""
    inner, outer = (band.width - _MIDDLE) / 2, (band.width + _MIDDLE) / 2
    if len(racks) > 1 and band.x + _MIDDLE < racks[0].right <= racks[1].x < band.right - _MIDDLE:
        spare = max(_PADDING, (_MIDDLE - racks[1].x + racks[0].right) / 2)
        inner, outer = racks[0].right - band.x - spare, racks[1].x - band.x + spare
    height = max(_SHELF_HEIGHT, 1.25 * lettering.least)
    spans = (
        ((_PADDING, inner), (outer, band.width - _PADDING))
        if len(racks) > 1
        else ((_PADDING, band.width - _PADDING),) * len(racks)
    )
    return tuple(Rect(left, POOL_HEIGHT - _PADDING - height, right - left, height) for left, right in spans)


def volume_slots(shelf: Rect, names: Sequence[str], lettering: Lettering) -> tuple[Rect, ...]:
    """Return a slot for each volume; none if their names would not fit."""
    if not names:
        return ()
    tile = min(_WIDEST_TILE * lettering.weight, (shelf.width + _TILE_GAP) / len(names) - _TILE_GAP)
    widest = max(lettering.width(name, _TILE) for name in names) + 2 * _INSET
    if tile < min(widest, _NAMED_TILE * lettering.weight * (1 + lettering.is_brief)):
        return ()
    return tuple(Rect(shelf.x + index * (tile + _TILE_GAP), shelf.y, tile, shelf.height) for index in range(len(names)))


def volume_tile(
    name: Message | str, slot: Rect, *, health: Health, lettering: Lettering, writable: bool = True
) -> tuple[Mark, ...]:
    """Draw the copies of a volume, corner at the origin; dashed if missing or stale, tinted if writable."""
    box = Rect(0, 0, slot.width, slot.height)
    whole = health is Health.UP
    stroke = Stroke(Role.REPLICATION, lettering.weight) if whole else Stroke(Role.OFFLINE, lettering.weight, (3.0, 2.0))
    marks: list[Mark] = [
        card(box.grown(-0.5), _INSET, Role.REPLICATION_TINT if whole and writable else Role.PANEL, stroke)
    ]
    at = Point(box.centre.x, baseline(box.centre.y, lettering.size(_TILE)))
    return (*marks, lettering.line(name, at, _TILE, anchor="middle", room=box.width - 2 * _INSET))
