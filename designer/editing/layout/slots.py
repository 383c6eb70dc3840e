"""Tidy places for new symbols, chosen so that no card has to move within its site."""

from collections.abc import Sequence
from itertools import product

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.model.array import Array
from designer.model.design import Design
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.site import Site, SiteRole
from designer.model.witness import Witness
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    COLUMN_GAP,
    MARGIN,
    NODE_HEIGHT,
    NODE_WIDTH,
    ROW_GAP,
    SITE_GAP,
    SITE_HEAD,
    SITE_PADDING,
    STORAGE_GAP,
    WITNESS_HEIGHT,
    WITNESS_WIDTH,
    witness_site,
)
from designer.planning.footprints import NEW_SITE, pool_bands, pool_room

_COLUMN, _ROW = NODE_WIDTH + COLUMN_GAP, NODE_HEIGHT + ROW_GAP
_FIRST_ROW = SITE_HEAD + SITE_PADDING
"""How far below the top of a site its nodes begin, which leaves room for the LAN."""
_THIRD_SITE = bounds.padded(Box(0, 0, WITNESS_WIDTH, WITNESS_HEIGHT))
_FIRST_SITE = NEW_SITE.moved(0, _THIRD_SITE.height + MARGIN)
_ARBITER_ROW = WITNESS_HEIGHT + SITE_PADDING
SHEET = Box(0, 0, 2 * _FIRST_SITE.width + SITE_GAP, _FIRST_SITE.bottom + MARGIN)
"""The area in which a drawing starts: two sites, and the witness above them."""


def is_on_sheet(design: Design) -> bool:
    """Whether the design is empty, or was started on the empty canvas and its first site has not been moved."""
    if not (lanes := _lane_ids(design)):
        return True
    places = (design.layout.place_of(site_id) for site_id in lanes)
    return any(place is not None and (place.x, place.y) == (_FIRST_SITE.x, _FIRST_SITE.y) for place in places)


def slot_of(design: Design, element_id: str) -> Box | None:
    """Return the place for a symbol that has none yet; None if any free place will do."""
    element = design.by_id[element_id]
    match element:
        case Node() | Array():
            return card_slot(design, element.site, type(element), without=element_id)
        case Site() if element.role is SiteRole.THIRD:
            return _above(_row(design), _THIRD_SITE.width, _THIRD_SITE.height)
        case Site():
            return _lane_slot(design, element)
        case Witness() if witness_site(design) is None:
            return _above(_row(design), WITNESS_WIDTH, WITNESS_HEIGHT)
        case Mediator(site=None):
            row = _row(design)
            return Box(_centred(row, WITNESS_WIDTH), row.bottom + MARGIN, WITNESS_WIDTH, WITNESS_HEIGHT)
        case Witness(site=str(site_id)) | Mediator(site=str(site_id)) if design.site(site_id).role is SiteRole.THIRD:
            return _arbiter_slot(design, site_id, element_id)
        case Witness(array=str(array_id)):
            array = bounds.boxes(design)[array_id]
            return Box(_centred(array, WITNESS_WIDTH), array.bottom + ROW_GAP, WITNESS_WIDTH, WITNESS_HEIGHT)
        case _:
            return None


def card_slot(
    design: Design, site_id: str, kind: type[Node | Array], *, near: tuple[int, int] | None = None, without: str = ""
) -> Box:
    """Return a free place for a node or an array, in line with the others of its kind.

    Cards stand on a grid that begins at the first of their kind. A site fills its rows first (nearest to ``near``, else
    from the left), then grows down, and if arrays are in the way, to the right. ``without`` is a member that does not
    count. In a site that is two nodes wide, the third node thus opens a second row, unless an array stands below.
    """
    frame = bounds.frame_without(design, site_id, (without,))
    boxes = bounds.boxes(design)
    obstacles = {key: boxes[key] for key in bounds.members_of(design, site_id) if key != without}
    alike = _of_kind(design, obstacles, kind) or [_first_card(design, frame, kind)]
    origin = alike[0]
    rows = sorted({card.y for card in alike})

    def free_slots(columns: Sequence[int], tops: Sequence[int]) -> list[Box]:
        slots = [Box(origin.x + column * _COLUMN, y, origin.width, origin.height) for y in tops for column in columns]
        return [slot for slot in slots if not any(map(slot.meets, obstacles.values()))]

    # 1. A gap in the existing rows.
    columns = _columns_inside(frame, origin)
    slots = free_slots(columns, rows)

    # 2. A new row of nodes.
    if not slots and kind is Node:
        has_array_below = any(array.y >= rows[-1] for array in _of_kind(design, obstacles, Array))
        if not has_array_below:
            slots = free_slots(columns, [rows[-1] + _ROW])
    if slots:
        return slots[0] if near is None else min(slots, key=lambda slot: slot.gap(*near))

    # 3. The first array goes beside what has taken its place, or else below it, which pushes no neighbour.
    if kind is Array and not _of_kind(design, obstacles, Array):
        inner = inner_area(frame)
        below_nodes = Box(inner.x, origin.y, inner.width, inner.bottom - origin.y)
        lowest = max(obstacle.bottom for obstacle in obstacles.values())
        below_all = Box(origin.x, lowest + ROW_GAP, origin.width, origin.height)
        return nearest_free_place(origin, below_nodes, list(obstacles.values())) or below_all

    # 4. A new column.
    column = columns.stop
    while not (slots := free_slots([column], rows)):
        column += 1
    return slots[0]


def inner_area(frame: Box) -> Box:
    """Return the part of a site's frame in which a card can stand without making the site grow."""
    width, height = frame.width - 2 * SITE_PADDING, frame.height - SITE_HEAD - SITE_PADDING
    return Box(frame.x + SITE_PADDING, frame.y + SITE_HEAD, width, height)


def nearest_free_place(card: Box, area: Box, obstacles: Sequence[Box]) -> Box | None:
    """Return the nearest place in the area at which the card is clear of the obstacles; None if there is none."""
    lefts = {card.x, area.x, area.right - card.width}
    tops = {card.y, area.y, area.bottom - card.height}
    for obstacle in obstacles:
        lefts |= {obstacle.right + COLUMN_GAP, obstacle.x - COLUMN_GAP - card.width}
        tops |= {obstacle.bottom + COLUMN_GAP, obstacle.y - COLUMN_GAP - card.height}
    free = []
    for left, top in product(sorted(lefts), sorted(tops)):
        place = Box(left, top, card.width, card.height)
        if area.contains(place) and not any(map(place.grown(COLUMN_GAP // 2).meets, obstacles)):
            free.append(place)
    return min(free, key=lambda place: abs(place.x - card.x) + abs(place.y - card.y), default=None)


def _of_kind(design: Design, places: dict[str, Box], kind: type[Node | Array]) -> list[Box]:
    return [place for key, place in places.items() if type(design.by_id[key]) is kind]


def _first_card(design: Design, frame: Box, kind: type[Node | Array]) -> Box:
    if kind is Node:
        return Box(frame.x + SITE_PADDING, frame.y + _FIRST_ROW, NODE_WIDTH, NODE_HEIGHT)
    return Box(_centred(frame, NODE_WIDTH), _array_row(design, frame), NODE_WIDTH, ARRAY_HEIGHT)


def _columns_inside(frame: Box, origin: Box) -> range:
    """Return the columns that fit into the frame. That of ``origin`` is 0, and those to its left are negative."""
    to_the_left = (origin.x - frame.x - SITE_PADDING) // _COLUMN
    to_the_right = (frame.right - SITE_PADDING - origin.right) // _COLUMN
    return range(-max(0, to_the_left), max(0, to_the_right) + 1)


def _offset_into_frame(card: Box, frame: Box) -> tuple[int, int]:
    """Return the least offset at which a card lies within a site's frame, so that the site need not grow for it."""
    needed = bounds.padded(card)
    dx = max(min(0, frame.right - needed.right), frame.x - needed.x)
    dy = max(min(0, frame.bottom - needed.bottom), frame.y - needed.y)
    return dx, dy


def dropped_card(design: Design, site_id: str, kind: type[Node | Array], centre: tuple[int, int]) -> Box:
    """Return the place for a node or an array that is dropped into a site.

    It lines up with the others of its kind. It stays where it is dropped if that place is free, and lining up would
    take it far away or make the site grow.
    """
    boxes, slot = bounds.solid_boxes(design), card_slot(design, site_id, kind, near=centre)
    frame, (x, y) = boxes[site_id], centre
    is_slot_inside = frame.around(bounds.padded(slot)) == frame
    if (is_slot_inside and slot.grown(_COLUMN + SITE_PADDING).holds(x, y)) or not frame.holds(x, y):
        return slot
    card = Box((x - slot.width // 2) // 8 * 8, (y - slot.height // 2) // 8 * 8, slot.width, slot.height)
    card = card.moved(*_offset_into_frame(card, frame))
    obstacles = [boxes[key] for key in bounds.members_of(design, site_id)] + list(pool_bands(design, boxes))
    is_free = not any(map(card.grown(COLUMN_GAP // 2).meets, obstacles))
    # A pool lies below the lowest node, so a node dropped under it would drag it along.
    is_under_pool = any(card.y > room.y for room in pool_room(design, site_id, boxes))
    return card if is_free and not is_under_pool and frame.around(bounds.padded(card)) == frame else slot


def _lane_ids(design: Design) -> list[str]:
    return [site.id for site in design.data_sites]


def _lane_slot(design: Design, site: Site) -> Box:
    """Return the frame beside the other site, as tall as it, with the primary site on the left."""
    width, is_left = _FIRST_SITE.width, site.role is SiteRole.PRIMARY
    others = [bounds.boxes(design)[key] for key in _lane_ids(design) if key != site.id]
    if is_left and not others:
        return _FIRST_SITE
    other = others[0] if others else _FIRST_SITE
    return Box(other.x - SITE_GAP - width if is_left else other.right + SITE_GAP, other.y, width, other.height)


def _arbiter_slot(design: Design, site_id: str, element_id: str) -> Box:
    """Stack the mediator above the witness, as the automatic layout does, so that their paths do not cross."""
    frame = bounds.frame_without(design, site_id, (element_id,))
    rise = _ARBITER_ROW if isinstance(design.by_id[element_id], Mediator) else 0
    return Box(frame.x + SITE_PADDING, frame.bottom - _ARBITER_ROW - rise, WITNESS_WIDTH, WITNESS_HEIGHT)


def _row(design: Design) -> Box:
    """Return the gap between the two sites, or where it will be."""
    boxes = bounds.boxes(design)
    lanes = sorted((boxes[key] for key in _lane_ids(design)), key=lambda box: box.x) or [_FIRST_SITE]
    whole = lanes[0].around(lanes[-1])
    return Box(lanes[0].right, whole.y, lanes[1].x - lanes[0].right if lanes[1:] else SITE_GAP, whole.height)


def _array_row(design: Design, frame: Box) -> int:
    """Return the top of a site's first array: below the nodes, and level with the arrays of a site beside it."""
    nodes = (design.layout.place_of(node.id) for node in design.nodes)
    arrays = (design.layout.place_of(array.id) for array in design.arrays)
    rows = [place.y + NODE_HEIGHT + STORAGE_GAP for place in nodes if place and place.y < frame.bottom]
    rows += [place.y for place in arrays if place and place.y < frame.bottom]
    return max([frame.y + _FIRST_ROW + NODE_HEIGHT + STORAGE_GAP, *rows])


def _above(row: Box, width: int, height: int) -> Box:
    return Box(_centred(row, width), row.y - MARGIN - height, width, height)


def _centred(outer: Box, width: int) -> int:
    return (outer.x + (outer.width - width) // 2) // 8 * 8
