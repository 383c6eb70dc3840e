"""Overlap resolution: push overlapping sites apart and find free positions for new symbols."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import combinations, permutations, product
from math import hypot

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.collision import FreeSpace, free_space_for
from designer.editing.layout.framing import with_following_frames
from designer.editing.layout.shifting import shifted, with_places
from designer.editing.layout.shrinking import shrunk
from designer.editing.layout.slots import offset_into_frame, slot_of
from designer.model.design import Design
from designer.model.layout import Place
from designer.model.site import Site, SiteRole
from designer.planning.auto_layout import COLUMN_GAP, MARGIN, SITE_GAP, SITE_HEAD, SITE_PADDING, witness_site

_DEPTH_COST = 3
"""Weight of vertical growth: a site should grow sideways rather than down towards its arrays."""
_LINK_CORRIDOR = SITE_GAP // 2
_FAR = 1 << 24
"""Size of an unbounded rectangle; nothing is placed beyond it."""
_SIDEWAYS_PREFERENCE = 4
"""How many times farther a new site may move to sit beside another site rather than above or below it."""


def kept_apart(before: Design, after: Design, put_down: Collection[str] = ()) -> Design:
    """Push sites apart after an edit that made them overlap or grow too close, once those that can have shrunk.

    The site that grew or moved stays. Its neighbour moves with its members to the side it was on, restoring the
    previous distance, and pushes the next one in turn. A site moved past another's centre swaps sides with it. A new
    site goes to the nearest free area. Sites that already overlapped stay, and so do locked ones, which push the other
    site instead. If neither can move, the cards that made a site grow go to a free position inside it.

    A witness or box outside all sites moves to the nearest free position if a site now covers it.

    Frames then follow their members; the cards that were ``put_down`` by hand join or leave them.
    """
    has_same_geometry = before.layout == after.layout and _layout_inputs(before) == _layout_inputs(after)
    if has_same_geometry:
        return after
    old = bounds.boxes(before)
    settled = _kept_outside(_sites_apart(shrunk(before, after), old), old)
    return with_following_frames(before, after, settled, put_down)


def _sites_apart(after: Design, old: Mapping[str, Box]) -> Design:
    new = bounds.boxes(after)
    pairs = combinations([site.id for site in after.sites], 2)
    if not any(_sites_collide(old, new, first, other) for first, other in pairs):
        return after
    firm: list[str] = []
    for site_id in _by_priority(after, old):
        after = _pushed_off(after, site_id, firm, old)
        firm.append(site_id)
    for first, other in permutations((key for key in firm if _is_immovable(after, key)), 2):
        if first in old and other in old and _sites_collide(old, bounds.boxes(after), first, other):
            after = _pull_back_cards(after, first, other, old)
    return after


def _pull_back_cards(design: Design, site_id: str, other: str, old: Mapping[str, Box]) -> Design:
    """Pull back the cards of a site that came too close to the other site.

    Cards moved within the site stop together at the limit; cards new to the site go to a free position.
    """
    side, beyond = _keep_out_zone(old[site_id], old[other])
    boxes = bounds.boxes(design)
    free = [key for key in bounds.members_of(design, site_id) if not bounds.is_locked(design, key)]
    moved = [key for key in free if key in old and boxes[key] != old[key] and old[site_id].contains(old[key])]
    design = _clamp_cards(design, moved, beyond, side, old=old)
    for key in free:
        box = bounds.boxes(design)[key]
        if bounds.padded(box).meets(beyond):
            frame, obstacles = surroundings(design, (key,))
            others = (old[site.id] for site in design.sites if site.id != site_id and site.id in old)
            halves = (
                _keep_out_zone(old[site_id], frame_box)[1] for frame_box in others if not frame_box.meets(old[site_id])
            )
            # A site's frame extends this far beyond its cards.
            obstacles += [bounds.padded(half.around(half.moved(0, SITE_HEAD))) for half in halves]
            design = shifted(design, {key: free_offset(box, obstacles, frame)})
    return design


def _keep_out_zone(own: Box, other: Box) -> tuple[int, Box]:
    """Return the side of the other site, indexed as in :func:`_gaps`, and the half-plane from its clearance on."""
    gaps = _gaps(own, other)
    side = gaps.index(max(gaps))
    room = min(gaps[side], _LINK_CORRIDOR)
    return side, (
        Box(other.x - room, -_FAR, _FAR, 2 * _FAR),
        Box(-_FAR, other.y - room, 2 * _FAR, _FAR),
        Box(other.right + room - _FAR, -_FAR, _FAR, 2 * _FAR),
        Box(-_FAR, other.bottom + room - _FAR, 2 * _FAR, _FAR),
    )[side]


def _clamp_cards(design: Design, moved: Sequence[str], beyond: Box, side: int, *, old: Mapping[str, Box]) -> Design:
    """Move the cards out of ``beyond`` together, or back to their old positions if they would cover others."""
    boxes = bounds.boxes(design)
    over = max((-_gaps(bounds.padded(boxes[key]), beyond)[side] for key in moved), default=0)
    if over <= 0:
        return design
    way = ((-over, 0), (0, -over), (over, 0), (0, over))[side]
    if free_space_for(design, moved).nearest(*way) == way:
        return shifted(design, dict.fromkeys(moved, way))
    return shifted(design, {key: (old[key].x - boxes[key].x, old[key].y - boxes[key].y) for key in moved})


def _kept_outside(after: Design, old: Mapping[str, Box]) -> Design:
    outside = [after.witness.id] if after.witness is not None and witness_site(after) is None else []
    for key in (*outside, *(box.id for box in after.laid_out_boxes if box.site is None)):
        boxes = bounds.boxes(after)
        under = [site.id for site in after.sites if boxes[site.id].meets(boxes[key])]
        if not bounds.is_locked(after, key) and not all(_overlapped_before(old, site_id, key) for site_id in under):
            after = shifted(after, {key: free_space_for(after, (key,)).nearest(0, 0)})
    return after


def free_offset(block: Box, obstacles: Sequence[Box], frame: Box | None) -> tuple[int, int]:
    """Return the offset that clears the obstacles: inside the frame if possible, else in the same row or column.

    Ties prefer the least growth of the frame, then growth to the right or down, then the shortest distance.
    """
    across = {0, *(value for box in obstacles for value in _beside(block.x, block.right, box.x, box.right))}
    down = {0, *(value for box in obstacles for value in _beside(block.y, block.bottom, box.y, box.bottom))}
    if frame is not None:
        across |= {frame.x + SITE_PADDING - block.x, frame.right - SITE_PADDING - block.right}
        down |= {frame.y + SITE_HEAD - block.y, frame.bottom - SITE_PADDING - block.bottom}
    near = (way for way in product(across, down) if max(map(abs, way)) < _FAR // 2)
    offsets = sorted(near, key=lambda way: _offset_cost(block, way[0], way[1], frame))
    for dx, dy in offsets:
        moved = block.moved(dx, dy)
        if not any(_overlap(moved, box, COLUMN_GAP) for box in obstacles):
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
    A new box keeps its default place, and a box gives way to a card that needs its place.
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
        yielding = [
            rect for key, rect in bounds.boxes(design).items() if key in boxes and not bounds.is_locked(design, key)
        ]
        obstacles = [rect for rect in obstacles if rect not in yielding]
        is_free = slot is not None and not any(slot.meets(obstacle) for obstacle in obstacles)
        dx, dy = (0, 0) if is_free else free_offset(box, obstacles, frame)
        place = Place(element=element_id, x=box.x + dx, y=box.y + dy)
        if isinstance(design.by_id[element_id], Site):
            place = place.evolve(width=box.width, height=box.height)
        design = with_places(design, [place])
    return design


def dropped(design: Design, element_id: str) -> Design:
    """Settle a symbol that was just dropped: within the frame of its site if it has one, and off other symbols."""
    for site in design.sites:
        if element_id in bounds.members_of(design, site.id):
            frame = bounds.frame_without(design, site.id, (element_id,))
            design = shifted(design, {element_id: offset_into_frame(bounds.boxes(design)[element_id], frame)})
    return uncovered(design, element_id)


def uncovered(design: Design, element_id: str) -> Design:
    """Move a symbol off anything it overlaps."""
    return shifted(design, {element_id: free_space_for(design, (element_id,)).nearest(0, 0)})


def surroundings(design: Design, element_ids: tuple[str, ...]) -> tuple[Box | None, list[Box]]:
    """Return the frame of the elements' common site, computed without them, and their obstacles.

    The obstacles of a site are other sites and symbols outside all sites; those of a card are the cards it may meet.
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


def _by_priority(design: Design, old: Mapping[str, Box]) -> list[str]:
    """Order the sites by priority to stay in place: locked, changed, unchanged (nearest first), new."""
    boxes = bounds.boxes(design)
    locked = [site.id for site in design.sites if _is_immovable(design, site.id)]
    known = [site.id for site in design.sites if site.id in old and site.id not in locked]
    changed = [key for key in known if old[key] != boxes[key]]
    near = sorted(
        (key for key in known if key not in changed),
        key=lambda key: min((max(_gaps(old[other], old[key])) for other in changed), default=0),
    )
    fresh = (site.id for site in design.sites if site.id not in old and site.id not in locked)
    return [*locked, *changed, *near, *fresh]


def _pushed_off(design: Design, site_id: str, firm: Sequence[str], old: Mapping[str, Box]) -> Design:
    """Move a site off the fixed ones; fall back to the nearest free area if the pushes do not converge."""
    if _is_immovable(design, site_id):
        return design
    if site_id not in old:
        return shifted(design, {site_id: _new_site_offset(design, site_id)})
    for _ in range(len(firm)):
        boxes = bounds.boxes(design)
        own = boxes[site_id]
        hits = [key for key in firm if _sites_collide(old, boxes, key, site_id)]
        if not hits:
            break
        first = hits[0]
        reach = (old[first], old[site_id]) if first in old else (boxes[first], own)
        design = shifted(design, {site_id: _push_offset(reach, boxes[first], own)})
    boxes = bounds.boxes(design)
    room = FreeSpace(
        [(boxes[site_id], boxes[key]) for key in firm if not _overlapped_before(old, key, site_id)],
        gaps=(MARGIN, MARGIN),
    )
    return shifted(design, {site_id: room.nearest(0, 0)})


def _new_site_offset(design: Design, site_id: str) -> tuple[int, int]:
    """Return the offset that moves a new site clear of the other sites and of a witness outside them.

    A primary or secondary site joins the other's row unless it was clearly dropped above or below.
    """
    boxes = bounds.boxes(design)
    others = [boxes[site.id] for site in design.sites if site.id != site_id]
    if design.witness is not None and witness_site(design) is None:
        others.append(boxes[design.witness.id])
    own, is_lane = boxes[site_id], design.site(site_id).role is not SiteRole.THIRD
    room = FreeSpace([(own, other) for other in others], gaps=(SITE_GAP if is_lane else MARGIN, MARGIN))
    nearest, (dx, _) = room.nearest(0, 0), room.nearest(0, 0, down=False)
    if nearest == (0, 0) or not is_lane or abs(dx) > _SIDEWAYS_PREFERENCE * hypot(*nearest):
        return nearest
    top = next(other.y for other in others if _overlap(own, other))
    in_line = own.moved(dx, top - own.y)
    return dx, 0 if any(_overlap(in_line, other) for other in others) else top - own.y


def _push_offset(were: tuple[Box, Box], firm: Box, own: Box) -> tuple[int, int]:
    """Return the offset that restores a site's previous side of, and distance from, the fixed site.

    Uses the opposite side if the fixed site was moved past its centre.
    """
    gaps = _gaps(*were)
    side = gaps.index(max(gaps))
    gap = min(gaps[side], SITE_GAP) if gaps[side] >= 0 else MARGIN
    if _size(firm) == _size(were[0]) and _centre_offsets(firm, own)[side] > 0:
        side = (side + 2) % len(gaps)
    offsets = (
        (firm.right + gap - own.x, 0),
        (0, firm.bottom + gap - own.y),
        (firm.x - gap - own.right, 0),
        (0, firm.y - gap - own.bottom),
    )
    return offsets[side]


def _gaps(box: Box, other: Box) -> tuple[int, int, int, int]:
    """Return the gaps to ``other`` on the right, below, left and above; negative if it is not on that side."""
    return other.x - box.right, other.y - box.bottom, box.x - other.right, box.y - other.bottom


def _centre_offsets(box: Box, other: Box) -> tuple[int, int, int, int]:
    """Return twice the distance by which the first centre is right of, below, left of and above the other."""
    across, down = box.x + box.right - other.x - other.right, box.y + box.bottom - other.y - other.bottom
    return across, down, -across, -down


def _sites_collide(old: Mapping[str, Box], new: Mapping[str, Box], first: str, other: str) -> bool:
    """Whether two sites newly overlap, or one has grown into the corridor for links between them.

    The corridor applies only to side-by-side sites that changed size; the user may move a site as close as they like.
    """
    if _overlapped_before(old, first, other):
        return False
    least = 0
    if first in old and other in old and any(_size(old[key]) != _size(new[key]) for key in (first, other)):
        right, below, left, above = _gaps(old[first], old[other])
        least = min(_LINK_CORRIDOR, max(right, left)) if max(right, left) > max(below, above) else 0
    return _overlap(new[first], new[other], least)


def _size(box: Box) -> tuple[int, int]:
    return box.width, box.height


def _overlapped_before(old: Mapping[str, Box], first: str, other: str) -> bool:
    return first in old and other in old and _overlap(old[first], old[other])


def _is_immovable(design: Design, site_id: str) -> bool:
    """Whether the site or any of its members is locked."""
    known = bounds.places(design)
    return any(known[key].locked for key in (site_id, *bounds.members_of(design, site_id)))


def _overlap(box: Box, other: Box, gap: int = 0) -> bool:
    return max(_gaps(box, other)) < gap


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


def _layout_inputs(design: Design) -> tuple[object, ...]:
    """Return the fields besides the layout that affect positions; names and values do not."""
    sites = [(site.id, site.role) for site in design.sites]
    nodes = [(node.id, node.site) for node in design.nodes]
    arrays = [(array.id, array.site) for array in design.arrays]
    boxes = [(box.site, box.width, box.height, box.is_frame) for box in design.boxes]
    return sites, nodes, arrays, design.witness, design.mediators, len(design.pools), boxes
