"""Find free positions for symbols that the program places: new ones, copies, and those that a menu sends to a site."""

from collections.abc import Iterable, Sequence
from itertools import product

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import with_places
from designer.editing.layout.slots import slot_of
from designer.model.design import Design
from designer.model.layout import Place
from designer.model.site import Site
from designer.planning.auto_layout import COLUMN_GAP, SITE_HEAD, SITE_PADDING

_DEPTH_COST = 3
"""Weight of vertical growth: a site should grow sideways rather than down towards its arrays."""


def free_offset(block: Box, obstacles: Sequence[Box], frame: Box | None) -> tuple[int, int]:
    """Return the offset that clears the obstacles: inside the frame if possible, else in the same row or column.

    Ties prefer the least growth of the frame, then growth to the right or down, then the shortest distance.
    """
    across = {0, *(value for box in obstacles for value in _beside(block.x, block.right, box.x, box.right))}
    down = {0, *(value for box in obstacles for value in _beside(block.y, block.bottom, box.y, box.bottom))}
    if frame is not None:
        across |= {frame.x + SITE_PADDING - block.x, frame.right - SITE_PADDING - block.right}
        down |= {frame.y + SITE_HEAD - block.y, frame.bottom - SITE_PADDING - block.bottom}
    offsets = sorted(product(across, down), key=lambda way: _offset_cost(block, way[0], way[1], frame))
    for dx, dy in offsets:
        moved = block.moved(dx, dy)
        if all(max(moved.gaps_to(box)) >= COLUMN_GAP for box in obstacles):
            return dx, dy
    return 0, 0


def collision_free_offset(design: Design, element_ids: tuple[str, ...]) -> tuple[int, int]:
    """Return the common offset at which the symbols cover nothing else."""
    if not element_ids:
        return 0, 0
    boxes = bounds.boxes(design)
    block = bounds.bounding_box(boxes[element_id] for element_id in element_ids)
    frame, obstacles = surroundings(design, element_ids)
    return free_offset(block, obstacles, frame)


def offset_into_site(design: Design, element_ids: tuple[str, ...], site_id: str) -> tuple[int, int]:
    """Return the common offset that puts the symbols at a free position in the site."""
    boxes = bounds.boxes(design)
    block = bounds.bounding_box(boxes[element_id] for element_id in element_ids)
    frame = boxes[site_id]
    inner = bounds.padded(block)
    dx, dy = frame.x - inner.x, frame.y - inner.y
    moved = Box(block.x + dx, block.y + dy, block.width, block.height)
    obstacles = [boxes[member] for member in bounds.members_of(design, site_id) if member not in element_ids]
    more = free_offset(moved, obstacles, frame)
    return dx + more[0], dy + more[1]


def with_free_positions(design: Design, fresh: Iterable[str]) -> Design:
    """Give each new symbol without a position a free one in its site, next to the others.

    A design without stored positions is left to the automatic layout, unless this is its first symbol.
    A new box keeps its default place.
    """
    boxes = {box.id for box in design.boxes}
    for element_id in (key for key in fresh if key not in boxes):
        if design.layout.place_of(element_id) is not None or not bounds.has_place(design.by_id[element_id]):
            continue
        if not design.layout.places and bounds.positioned_ids(design) != [element_id]:
            continue
        slot = slot_of(design, element_id)
        box = slot or bounds.boxes(design)[element_id]
        frame, obstacles = surroundings(design, (element_id,))
        if slot is None and frame is not None and not frame.contains(box):
            box = Box(frame.x + SITE_PADDING, frame.y + SITE_HEAD, box.width, box.height)
        is_free = slot is not None and not any(slot.meets(obstacle) for obstacle in obstacles)
        dx, dy = (0, 0) if is_free else free_offset(box, obstacles, frame)
        place = Place(element=element_id, x=box.x + dx, y=box.y + dy)
        if isinstance(design.by_id[element_id], Site):
            place = place.evolve(width=box.width, height=box.height)
        design = with_places(design, [place])
    return design


def with_additions_placed(before: Design, after: Design) -> Design:
    """Give the symbols that an edit has added free positions among the others, as those stood ``before`` it."""
    fresh = [key for key in bounds.positioned_ids(after) if key not in before.by_id]
    if not before.laid_out_boxes:
        return with_free_positions(after, fresh)
    # A box would give way to a new card that is not placed yet, and its place would then seem free.
    former = [place for key, place in bounds.places(before).items() if key in after.by_id]
    held = with_places(after, [place.evolve(may_overlap=True) for place in former])
    placed = with_free_positions(held, fresh)
    return with_places(after, [place for place in placed.layout.places if place.element in fresh])


def covers_another(design: Design, element_id: str) -> bool:
    """Whether the symbol overlaps one that a free position would avoid."""
    _, obstacles = surroundings(design, (element_id,))
    return any(map(bounds.boxes(design)[element_id].meets, obstacles))


def surroundings(design: Design, element_ids: tuple[str, ...]) -> tuple[Box | None, list[Box]]:
    """Return the frame of the elements' common site, computed without them, and their obstacles.

    The obstacles of a site are other sites and symbols outside all sites; those of a card are the cards it may meet.
    A symbol outside all sites, unless it is a note, also avoids the sites.
    """
    if design.floating_ids.issuperset(element_ids):
        return None, _alike_floating(design, element_ids)
    boxes = bounds.solid_boxes(design)
    members = {site.id: bounds.members_of(design, site.id) for site in design.sites}
    standing = {member for inside in members.values() for member in inside}
    loose = [box for key, box in boxes.items() if key not in {*standing, *members, *element_ids}]
    if not members.keys().isdisjoint(element_ids):
        return None, [*loose, *(boxes[key] for key in members if key not in element_ids)]
    home = next((key for key, inside in members.items() if set(element_ids) <= set(inside)), None)
    near = members[home] if home is not None else standing
    cards = [boxes[key] for key in boxes if key in near and key not in element_ids]
    if standing.isdisjoint(element_ids) and not any(note.id in element_ids for note in design.notes):
        cards += [boxes[key] for key in members]
    return (bounds.frame_without(design, home, element_ids) if home is not None else None), [*loose, *cards]


def _alike_floating(design: Design, element_ids: tuple[str, ...]) -> list[Box]:
    """Return the other floating symbols of the same view, so that a copy does not hide its original."""
    boxes = bounds.boxes(design)
    views = {design.view_of(key) for key in element_ids}
    others = sorted(design.floating_ids.intersection(boxes).difference(element_ids))
    frame_ids = {frame.id for frame in design.frames}
    if frame_ids.isdisjoint(element_ids):
        others = [key for key in others if key not in frame_ids]
    return [boxes[key] for key in others if design.view_of(key) in views]


def _beside(low: int, high: int, from_low: int, from_high: int) -> tuple[int, int]:
    """Return the offsets that put a span after and before another one."""
    return from_high + COLUMN_GAP - low, from_low - COLUMN_GAP - high


def _offset_cost(block: Box, dx: int, dy: int, frame: Box | None) -> tuple[bool, bool, int, bool, int, int, int]:
    """Return the sort key of a candidate offset; lower is better."""
    growth = _resize_penalty(block.moved(dx, dy), frame)
    strays, goes_back = dx != 0 and dy != 0, dx < 0 or dy < 0
    return growth > 0, growth > 0 and strays, growth, growth > 0 and goes_back, abs(dx) + abs(dy), -dx, -dy


def _resize_penalty(box: Box, frame: Box | None) -> int:
    """Penalty for enlarging the frame to hold the box."""
    if frame is None:
        return 0
    grown = frame.around(bounds.padded(box))
    return grown.width - frame.width + _DEPTH_COST * (grown.height - frame.height)
