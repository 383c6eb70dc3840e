"""The storage pool: a dashed band across its site or both racks.

It has a drum below each column of servers, since it consists of their drives. Its volumes and its name follow.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.texts import Message, msg_in, with_dot
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.symbols.array import RADIUS
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.link import LinkKind, directed, stroke_of
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum
from designer.drawing.symbols.pill import pill
from designer.planning.auto_layout import POOL_HEIGHT

_PADDING = 12.0
_TOP, _SHELF_TOP, _SHELF_HEIGHT, _INSET, _TILE_GAP = 7.0, 57.0, 28.0, 5.0, 4.0
_DRUM_HEIGHT, _LARGE_DRUM_HEIGHT = 44.0, 58.0
_VOLUMES_UP_TO = 26.0
"""The text size up to which the band shows its volumes; beyond it, the drums take their room."""
_MIDDLE = 120.0
"""Least width between the two racks' volumes, for the mirror's arrow."""
_WIDEST_TILE, _NAMED_TILE = 132.0, 44.0
_NAME = Style(13, Face.SEMIBOLD)
_FACTS = Style(11, role=Role.DIM)
_TILE = Style(10.5, Face.MEDIUM)


class RackLook(Struct, frozen=True):
    """The part of the band below one rack. ``columns`` are the middles of its servers, from the band's corner."""

    shelf: Rect
    columns: tuple[float, ...]
    caption: tuple[Message | str, ...]
    """The role or the number of copies, if it has one, and the drives."""
    health: Health


class PoolLook(Struct, frozen=True):
    """What the band shows. ``racks`` are its halves, left first; ``state`` is the pill's text."""

    name: str
    facts: Message
    racks: tuple[RackLook, ...]
    state: Message
    width: float
    health: Health = Health.UP
    is_writable: bool = True


def pool_band(look: PoolLook, lettering: Lettering) -> tuple[Mark, ...]:
    """The marks of a pool without its volumes, corner at the origin. PENDING health means that copies are missing."""
    role = Role.REPLICATION if look.health is Health.UP else look.health.role_or(Role.PENDING)
    weight = lettering.weight**0.75
    outline = Stroke(role, 1.2 * weight, (5 * weight, 4 * weight))
    drums: list[Mark] = []
    captions: list[Mark] = []
    for rack in look.racks:
        boxes = _drum_boxes(rack, lettering)
        for box in boxes:
            drums += drum(box, is_writable=look.is_writable, health=rack.health)
        captions += _caption(rack, boxes, lettering)
    band = card(Rect(0, 0, look.width, POOL_HEIGHT), RADIUS, Role.PANEL, outline)
    return (band, Group(tuple(drums)), *_heading(look, role, lettering), *captions, *_mirror(look, role, lettering))


def has_volumes(lettering: Lettering) -> bool:
    """Whether the text leaves room for the volumes."""
    return lettering.least <= _VOLUMES_UP_TO


def _drum_boxes(rack: RackLook, lettering: Lettering) -> list[Rect]:
    """Return a drum for each column above the shelf that is clear of the previous one, and at least one."""
    height = _DRUM_HEIGHT if has_volumes(lettering) else _LARGE_DRUM_HEIGHT
    width = DRUM_ASPECT * height
    middles = [x for x in sorted(rack.columns) if rack.shelf.x + width / 2 <= x <= rack.shelf.right - width / 2]
    boxes: list[Rect] = []
    for x in middles or [rack.shelf.centre.x]:
        if not boxes or x - width / 2 >= boxes[-1].right + _PADDING:
            boxes.append(Rect(x - width / 2, _TOP, width, height))
    return boxes


def _caption(rack: RackLook, drums: Sequence[Rect], lettering: Lettering) -> list[Mark]:
    """Write the caption beside the first drum, in one line or in two; leave it out if it fits neither way."""
    left, size = drums[0].right + _INSET + 3, lettering.size(_FACTS)
    room = (drums[1].x - _INSET if drums[1:] else rack.shelf.right + _INSET) - left
    first, *rest = rack.caption
    one_line = (with_dot(first, rest[0]),) if rest else (first,)
    for rows in (one_line, rack.caption):
        if len(rows) * size <= drums[0].height and all(lettering.width(text, _FACTS) <= room for text in rows):
            top = drums[0].centre.y - (len(rows) - 1) * 0.6 * size
            return [
                lettering.line(text, Point(left, baseline(top + number * 1.2 * size, size)), _FACTS)
                for number, text in enumerate(rows)
            ]
    return []


def _heading(look: PoolLook, role: Role, lettering: Lettering) -> list[Mark]:
    """Write the name along the bottom, and as far as they fit the state and the facts."""
    size = lettering.size(_NAME)
    middle = POOL_HEIGHT - max(17, 0.65 * size)
    y, right = baseline(middle, size), look.width - _PADDING
    name = lettering.line(look.name, Point(_PADDING, y), _NAME, room=right - _PADDING)
    marks: list[Mark] = [name]
    state = pill(lettering, look.state, Point(right + 2, middle), role=role, ground=TINT_OF.get(role, Role.BACKGROUND))
    if state.rect.x >= _PADDING + name.width + _INSET:
        marks += state.marks
    facts = lettering.line(look.facts, Point(_PADDING + name.width + size, y), _FACTS)
    if facts.origin.x + facts.width <= state.rect.x - _INSET:
        marks.append(facts)
    return marks


def _mirror(look: PoolLook, role: Role, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the arrow between two racks."""
    if not look.racks[1:]:
        return ()
    left, right = (rack.shelf for rack in look.racks)
    is_whole = look.health is Health.UP
    y = left.centre.y if has_volumes(lettering) else _TOP + _LARGE_DRUM_HEIGHT / 2
    health = look.health if look.health.is_down else Health.UP
    stroke = stroke_of(LinkKind.TWO_WAY, health, replicating=is_whole, weight=lettering.weight**0.75)
    ends = (Point(left.right + _PADDING, y), Point(right.x - _PADDING, y))
    arrow = directed(ends, stroke, forward=is_whole, backward=is_whole)
    if not has_volumes(lettering):
        return arrow
    at = Point((left.right + right.x) / 2, y - 5 - 6 * lettering.weight)
    words = msg_in("between the racks of a pool", "mirror")
    return (*arrow, lettering.line(words, at, Style(11, Face.MEDIUM, role), anchor="middle"))


def shelves_of(band: Rect, racks: Sequence[Rect], lettering: Lettering) -> tuple[Rect, ...]:
    """Return the room for each rack's volumes, from the band's corner: inside the racks if they stand side by side."""
    inner, outer = (band.width - _MIDDLE) / 2, (band.width + _MIDDLE) / 2
    if len(racks) > 1 and band.x + _MIDDLE < racks[0].right <= racks[1].x < band.right - _MIDDLE:
        spare = max(_PADDING, (_MIDDLE - racks[1].x + racks[0].right) / 2)
        inner, outer = racks[0].right - band.x - spare, racks[1].x - band.x + spare
    height = max(_SHELF_HEIGHT, 1.15 * lettering.least)
    spans = (
        ((_PADDING, inner), (outer, band.width - _PADDING))
        if len(racks) > 1
        else ((_PADDING, band.width - _PADDING),) * len(racks)
    )
    return tuple(Rect(left, _SHELF_TOP, right - left, height) for left, right in spans)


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
