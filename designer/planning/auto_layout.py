"""Automatic layout: sites as lanes, nodes in rows, arrays below them.

Deterministic and free of overlaps for any number of nodes and arrays. Also defines the card sizes. Units are points, in
multiples of 8.
"""

from collections.abc import Iterator, Sequence
from itertools import chain, count
from math import ceil

from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.note import Note
from designer.model.site import Site, SiteRole

NODE_WIDTH, NODE_HEIGHT = 232, 128
ARRAY_WIDTH, ARRAY_HEIGHT = 232, 72
WITNESS_WIDTH, WITNESS_HEIGHT = 184, 56
MEDIATOR_WIDTH, MEDIATOR_HEIGHT = WITNESS_WIDTH, WITNESS_HEIGHT
POOL_HEIGHT, POOL_GAP = 120, 40
"""A storage pool has no position of its own: it spans both racks, ``POOL_GAP`` below the nodes."""
NOTE_WIDTH, NOTE_HEIGHT = 184, 72
BOX_WIDTH, BOX_HEIGHT = 208, 72
SITE_PADDING, SITE_HEAD = 16, 48
CLUSTER_HEAD, _ARROW_ROOM, _DISKS_HEIGHT = 24, 80, 64
"""Two clusters need more room, for their names and the arrow between them; so do a single host's own disks."""
COLUMN_GAP, ROW_GAP = 16, 24
STORAGE_GAP = 88
SITE_GAP = 184
_ROOM_PER_COLUMN, _MOST_SPARE = 16, 32
"""A wider diagram is shown smaller, so its headings and labels need more room."""
_CHARACTER_WIDTH, _WIDEST_HEADING = 13, 512
"""The layout has no fonts, so it estimates the width that a site's name needs in the large text of a slide."""
MARGIN = 40
EMPTY_WIDTH, EMPTY_HEIGHT = 264, 160
"""Size of an empty site."""


def arrange(design: Design, former: Layout | None = None) -> Layout:
    """Place every site, node, array, note, the witness and the mediator; link routes are left to the router.

    The witness is above the lanes. A mediator that does not share its site is below them, next to the arrays.
    Boxes get no place here: see ``box_places``. A note stays in the lane that holds it in ``former``, which by
    default is the design's own layout.
    """
    thirds = [site for site in design.sites if site.role is SiteRole.THIRD]
    below = [site for site in thirds if _arbiters(design, site.id) and witness_site(design) != site.id]
    above = [site for site in thirds if site not in below]

    # 1. The lanes stand side by side.
    top = _lanes_top(design, above)
    height = _lane_height(design)
    gap = SITE_GAP + 2 * _spare_room(design) + (_ARROW_ROOM if design.replica else 0)
    places: list[Place] = []
    x = MARGIN
    for site in design.data_sites:
        places += _lane(design, site, x, top, height=height)
        x += _lane_width(design, site) + gap

    # 2. Their frames grow alike to hold the notes. So far, only a frame has a height.
    notes = _lane_notes(design, former or design.layout, [place for place in places if place.height])
    for note in notes.values():
        height = max(height, note.y + NOTE_HEIGHT + SITE_PADDING - top)
    places = [place.evolve(height=height) if place.height else place for place in places]

    # 3. The witness and the mediator are centred above and below the lanes.
    centre = (MARGIN + max(x - gap, MARGIN + EMPTY_WIDTH)) // 2
    arbiter_x = (centre - WITNESS_WIDTH // 2) // 8 * 8
    places += _third_sites(design, above, centre, MARGIN)
    if _has_external_witness(design) and design.witness is not None:
        places.append(Place(element=design.witness.id, x=arbiter_x, y=MARGIN + SITE_HEAD))
    bottom = top + height + MARGIN
    if below:
        places += _third_sites(design, below, centre, bottom)
        bottom += _third_height(design, below[0]) + MARGIN
    elif design.mediator is not None and design.mediator.site is None:
        places.append(Place(element=design.mediator.id, x=arbiter_x, y=bottom))
        bottom += MEDIATOR_HEIGHT + MARGIN

    # 4. The other notes stay with what they point at, or form the last row.
    places += notes.values()
    for other in sorted(design.laid_out_notes, key=lambda note: note.about is None):
        if other.id not in notes:
            places.append(_outer_note(design, other, former or design.layout, places, bottom=bottom))
    return design.layout.evolve(places=tuple(places))


def _lanes_top(design: Design, above: Sequence[Site]) -> int:
    heights = [_third_height(design, site) for site in above]
    if _has_external_witness(design):
        heights.append(SITE_HEAD + WITNESS_HEIGHT + SITE_PADDING)
    return max(heights) + 2 * MARGIN if heights else MARGIN


def _cluster_head(design: Design) -> int:
    has_cluster = any(design.nodes_in(site.id)[1:] for site in design.sites)
    return CLUSTER_HEAD if design.replica and has_cluster else 0


def _columns(design: Design, site: Site) -> int:
    """Return the number of nodes in a row, chosen so that the whole diagram has about the shape of a screen.

    Beside another site, up to 6 nodes stand in two columns, up to 12 in three, and up to 20 in four. A site that
    stands alone has twice the room.
    """
    count = max(len(design.nodes_in(site.id)), 1)
    widening = 2 if len(design.data_sites) == 1 else 1
    columns = 2
    while widening * columns * (columns + 1) < count:
        columns += 1
    rows = ceil(count / (widening * columns))
    return ceil(count / rows)


def _spare_room(design: Design) -> int:
    """Return the room to add for headings and labels, once the diagram is more than four columns wide."""
    columns = sum(_columns(design, site) for site in design.data_sites)
    return min(_ROOM_PER_COLUMN * max(ceil(columns / 2) - 2, 0), _MOST_SPARE)


def _indent(count: int, columns: int, row: int) -> int:
    """Return how far a row moves to the right to be centred.

    Below two or more rows it moves by whole columns, because their host paths run down between the columns.
    """
    missing = max((row + 1) * columns - count, 0)
    pitch = NODE_WIDTH + COLUMN_GAP
    return missing * pitch // 2 if row == 1 else missing // 2 * pitch


def _lane_width(design: Design, site: Site) -> int:
    columns = max(_columns(design, site), len(design.arrays_in(site.id)))
    return max(2 * SITE_PADDING + _row_width(columns), heading_width(site))


def heading_width(site: Site) -> int:
    """Return the width that a site needs for its name."""
    return min(_CHARACTER_WIDTH * len(site.name), _WIDEST_HEADING) // 16 * 16


def _nodes_height(design: Design) -> int:
    rows = max((ceil(len(design.nodes_in(site.id)) / _columns(design, site)) for site in design.data_sites), default=0)
    return rows * NODE_HEIGHT + max(rows - 1, 0) * ROW_GAP


def _storage_height(design: Design, site: Site) -> int:
    height = 0
    if design.arrays_in(site.id):
        height += ARRAY_HEIGHT + (STORAGE_GAP if _nodes_height(design) else 0)
    if any(pool.site in {None, site.id} for pool in design.pools):
        height += POOL_GAP + POOL_HEIGHT
    return height


def _lane_height(design: Design) -> int:
    """Return the height that all lanes share, without their notes."""
    lanes = design.data_sites
    storage_height = max((_storage_height(design, site) for site in lanes), default=0)
    has_single_host = not design.is_stretched and any(len(design.nodes_in(site.id)) == 1 for site in lanes)
    if has_single_host and design.vms and not storage_height:
        storage_height = _DISKS_HEIGHT
    arbiter_count = max((len(_arbiters(design, site.id)) for site in lanes), default=0)
    content_height = _nodes_height(design) + storage_height + arbiter_count * (ROW_GAP + WITNESS_HEIGHT)
    height = SITE_HEAD + content_height + 2 * SITE_PADDING if content_height else EMPTY_HEIGHT
    spare = _spare_room(design)
    if any(design.arrays_in(site.id) for site in lanes):
        spare *= 2  # above the nodes, and again above the arrays
    return height + _cluster_head(design) + max(spare - SITE_PADDING, 0)


def _lane(design: Design, site: Site, x: int, top: int, *, height: int) -> list[Place]:
    width = _lane_width(design, site)
    spare = _spare_room(design)
    places = [Place(element=site.id, x=x, y=top, width=width, height=height)]
    columns, head = _columns(design, site), top + SITE_HEAD + _cluster_head(design)
    nodes = design.nodes_in(site.id)
    left = x + (width - _row_width(columns)) // 2
    for index, node in enumerate(nodes):
        row, column = divmod(index, columns)
        node_x = left + _indent(len(nodes), columns, row) + column * (NODE_WIDTH + COLUMN_GAP)
        node_y = head + max(spare, SITE_PADDING) + row * (NODE_HEIGHT + ROW_GAP)
        places.append(Place(element=node.id, x=node_x, y=node_y))
    arrays = design.arrays_in(site.id)
    nodes_height = _nodes_height(design)
    array_y = head + 2 * spare + nodes_height + (STORAGE_GAP if nodes_height else 0)
    left = x + (width - _row_width(len(arrays))) // 2
    for index, array in enumerate(arrays):
        places.append(Place(element=array.id, x=left + index * (ARRAY_WIDTH + COLUMN_GAP), y=array_y))
    for index, arbiter in enumerate(reversed(_arbiters(design, site.id))):
        y = top + height - SITE_PADDING - WITNESS_HEIGHT - index * (ROW_GAP + WITNESS_HEIGHT)
        places.append(Place(element=arbiter, x=x + (width - WITNESS_WIDTH) // 2, y=y))
    return places


def _row_width(columns: int) -> int:
    return columns * NODE_WIDTH + max(columns - 1, 0) * COLUMN_GAP


def witness_site(design: Design) -> str | None:
    """Return the witness's site, or that of the array that holds a disk witness."""
    witness = design.witness
    if witness is None:
        return None
    if witness.site is not None:
        return witness.site
    return design.array(witness.array).site if witness.array is not None else None


def site_members(design: Design, site_id: str) -> tuple[str, ...]:
    """Return the ids of a site's nodes, arrays and boxes, and of the witness and the mediator if they are there."""
    inside = [node.id for node in design.nodes_in(site_id)] + [array.id for array in design.arrays_in(site_id)]
    return (*inside, *reversed(_arbiters(design, site_id)), *(box.id for box in design.boxes if box.site == site_id))


def _arbiters(design: Design, site_id: str) -> list[str]:
    """Return the ids of the mediator and the witness, top first, if they are at this site."""
    ids = [mediator.id for mediator in design.mediators if mediator.site == site_id]
    return [*ids, design.witness.id] if design.witness is not None and witness_site(design) == site_id else ids


def _has_external_witness(design: Design) -> bool:
    return design.witness is not None and witness_site(design) is None


def _third_height(design: Design, site: Site) -> int:
    return SITE_HEAD + max(len(_arbiters(design, site.id)), 1) * (WITNESS_HEIGHT + SITE_PADDING)


def _third_sites(design: Design, thirds: Sequence[Site], centre: int, top: int) -> list[Place]:
    places: list[Place] = []
    width = WITNESS_WIDTH + 2 * SITE_PADDING
    total = len(thirds) * width + max(len(thirds) - 1, 0) * MARGIN
    x = (centre - total // 2) // 8 * 8
    for site in thirds:
        places.append(Place(element=site.id, x=x, y=top, width=width, height=_third_height(design, site)))
        places += [
            Place(element=arbiter, x=x + SITE_PADDING, y=top + SITE_HEAD + index * (WITNESS_HEIGHT + SITE_PADDING))
            for index, arbiter in enumerate(_arbiters(design, site.id))
        ]
        x += width + MARGIN
    return places


def _lane_notes(design: Design, former: Layout, frames: Sequence[Place]) -> dict[str, Place]:
    """Place the notes that stood in a lane in rows at its end."""
    places = {}
    for frame in frames:
        columns, top = ((frame.width or 0) - SITE_PADDING) // (NOTE_WIDTH + COLUMN_GAP), frame.y + (frame.height or 0)
        note_ids = [note.id for note in design.laid_out_notes if _stands_in(former, note.id, frame.element)]
        for index, key in enumerate(note_ids):
            row, column = divmod(index, columns)
            places[key] = _note(key, frame.x + SITE_PADDING, column, top + row * (NOTE_HEIGHT + SITE_PADDING))
    return places


def _outer_note(design: Design, note: Note, former: Layout, places: Sequence[Place], *, bottom: int) -> Place:
    """Place a note as far from its target as it was; if that is taken, in the last row, below its target."""
    target = _middle_of(design, note.about, Layout(places=tuple(places)))
    old, old_target = former.place_of(note.id), _middle_of(design, note.about, former)
    left = MARGIN if target is None else target[0] - NOTE_WIDTH // 2
    slots: Iterator[Place] = (_note(note.id, left, column, bottom) for column in count())
    if old and old_target and target:
        kept = _note(note.id, old.x + target[0] - old_target[0], 0, old.y + target[1] - old_target[1])
        slots = chain((kept,), slots)
    # Cards outside a site are those of the witness and the mediator, and have no size of their own.
    taken = [(it.x, it.y, it.width or WITNESS_WIDTH, it.height or WITNESS_HEIGHT) for it in places]
    return next(
        slot
        for slot in slots
        if not any(
            -NOTE_WIDTH < slot.x - x < width and -NOTE_HEIGHT < slot.y - y < height for x, y, width, height in taken
        )
    )


def _middle_of(design: Design, element_id: str | None, layout: Layout) -> tuple[int, int] | None:
    """Return the middle of an element's top edge, on the grid. A link is between its ends, and a VM at its node."""
    element = design.find(element_id or "")
    ends = [getattr(element, field, None) for field in ("a", "b", "node")]
    places = [place for key in filter(None, ends if any(ends) else [element_id]) if (place := layout.place_of(key))]
    if not places:
        return None
    x = sum(place.x + (place.width or NODE_WIDTH) // 2 for place in places) // len(places)
    return x // 8 * 8, sum(place.y for place in places) // len(places) // 8 * 8


def _note(note_id: str, left: int, column: int, top: int) -> Place:
    return Place(
        element=note_id, x=left + column * (NOTE_WIDTH + COLUMN_GAP), y=top, width=NOTE_WIDTH, height=NOTE_HEIGHT
    )


def _stands_in(layout: Layout, note_id: str, site_id: str) -> bool:
    """Whether the middle of the note is within the site's frame."""
    note, site = layout.place_of(note_id), layout.place_of(site_id)
    if note is None or site is None:
        return False
    x, y = note.x + (note.width or NOTE_WIDTH) // 2, note.y + (note.height or NOTE_HEIGHT) // 2
    return 0 <= x - site.x <= (site.width or EMPTY_WIDTH) and 0 <= y - site.y <= (site.height or EMPTY_HEIGHT)
