"""Finish the drawing after a change.

After the user's own edit, nothing moves that the edit did not name, and what they have made overlap overlaps. Where the
program has changed the drawing, as in Tidy or in a variant that follows another, it also separates what would overlap.
"""

from collections.abc import Collection

from designer.editing.layout import bounds
from designer.editing.layout.framing import with_following_frames
from designer.editing.layout.growth import with_room_for_growth, without_new_overlaps
from designer.editing.layout.shifting import pinned, with_places
from designer.editing.layout.spacing import with_additions_placed
from designer.model.design import Design
from designer.model.layout import Place
from designer.model.site import Site


def kept_still(before: Design, after: Design, dragged: Collection[str]) -> Design:
    """Keep in place what the user's edit did not name, apart from the neighbours of a site that had to grow.

    Frames follow their members. New cards and the ``dragged`` ones belong to the frame that they lie in.
    """
    if before.layout == after.layout and _layout_inputs(before) == _layout_inputs(after):
        return after
    edited = pinned(before, _with_former_places(before, after))
    added = [key for key in edited.by_id if key not in before.by_id] if edited.frames else []
    return with_following_frames(before, edited, with_room_for_growth(before, edited, dragged), (*dragged, *added))


def kept_apart(before: Design, after: Design) -> Design:
    """Separate the symbols that a change by the program has made overlap. Frames follow their members."""
    if before.layout == after.layout and _layout_inputs(before) == _layout_inputs(after):
        return after
    return with_following_frames(before, after, without_new_overlaps(after, bounds.boxes(before)), ())


def _with_former_places(before: Design, after: Design) -> Design:
    """Store the places that the symbols had, if the edit would otherwise move one of them or shrink a site.

    That happens where a place is derived: a site encloses its members, a box without a place of its own stands beside
    what it is connected to, and a box under a card gives way.
    """
    former = _unnamed_places(before, after)
    old, new = bounds.boxes(before), bounds.boxes(after)
    for key in former:
        is_site = isinstance(after.by_id[key], Site)
        has_stayed = new[key].contains(old[key]) if is_site else (new[key].x, new[key].y) == (old[key].x, old[key].y)
        if not has_stayed:
            after = with_additions_placed(before, with_places(after, list(former.values())))
            break

    shown = bounds.places(after)
    covered = []
    for box in after.laid_out_boxes:
        place = after.layout.place_of(box.id)
        has_given_way_before = box.id in former and place != former[box.id]
        if place is not None and place != shown[box.id] and not has_given_way_before:
            covered.append(place.evolve(may_overlap=True))
    return with_places(after, covered)


def _unnamed_places(before: Design, after: Design) -> dict[str, Place]:
    """Return the former place of each symbol that the edit has not placed; for a site, with the size that it had."""
    old_boxes, remaining = bounds.boxes(before), bounds.solid_boxes(after)
    stored_before = {place.element: place for place in before.layout.places}
    stored_after = {place.element: place for place in after.layout.places}
    places = {}
    for key, place in bounds.places(before).items():
        if key not in remaining or stored_after.get(key) not in (stored_before.get(key), place):
            continue
        box = old_boxes[key]
        is_site = isinstance(after.by_id[key], Site)
        has_changed_site = getattr(before.by_id[key], "site", None) != getattr(after.by_id[key], "site", None)
        if is_site:
            places[key] = place.evolve(x=box.x, y=box.y, width=box.width, height=box.height)
        elif key in stored_after or not has_changed_site:
            places[key] = place
    return places


def _layout_inputs(design: Design) -> tuple[object, ...]:
    """Return the fields besides the layout that affect positions; names and values do not."""
    sites = [(site.id, site.role) for site in design.sites]
    nodes = [(node.id, node.site) for node in design.nodes]
    arrays = [(array.id, array.site) for array in design.arrays]
    boxes = [(box.site, box.width, box.height, box.is_frame) for box in design.boxes]
    return sites, nodes, arrays, design.witness, design.mediators, len(design.pools), boxes, design.arrows
