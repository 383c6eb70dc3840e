"""Shrink a site when what held its edge is moved away or removed.

A site grows round whatever is put into it, the site beside it grows to stay level, and a site in the way is pushed
aside. This module takes all three back. For example, a box below the array makes both sites 120 points taller; once the
box is deleted, the bottom edges of both follow the contents up again.

An edge follows the contents by as much as they have drawn back, so the margins stay as they were. No site becomes
smaller than a new one, or tighter than the automatic layout makes it. A site that is locked or sized by hand stays.
"""

from collections.abc import Mapping, Sequence
from itertools import permutations

from msgspec import Struct

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import shifted, with_places
from designer.editing.layout.slots import kept_over_gap
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.planning.auto_layout import BOX_HEIGHT, MARGIN, SITE_GAP, SITE_PADDING, arrange, witness_site
from designer.planning.footprints import NEW_SITE, footprint, pool_room

_Boxes = Mapping[str, Box]
_Span = tuple[int, int]
"""The start and the end of something along one axis."""

_WIDEST_MARGIN = BOX_HEIGHT
"""Contents that leave room for another card before an edge do not hold that edge."""


class _Change(Struct, frozen=True):
    """A site's frame and the room that its contents need, before and after an edit."""

    old_frame: Box
    old_needed: Box
    frame: Box
    needed: Box

    def around(self, other: _Change) -> _Change:
        return _Change(
            self.old_frame.around(other.old_frame),
            self.old_needed.around(other.old_needed),
            self.frame.around(other.frame),
            self.needed.around(other.needed),
        )

    def across(self, least: int) -> _Span:
        """Return the left and the right edge, which stay at least so far apart."""
        boxes = self.old_frame, self.old_needed, self.frame, self.needed
        return _shrunk_span(*((box.x, box.right) for box in boxes), least=least)

    def down(self, least: int) -> _Span:
        """Return the top and the bottom edge, which stay at least so far apart."""
        boxes = self.old_frame, self.old_needed, self.frame, self.needed
        return _shrunk_span(*((box.y, box.bottom) for box in boxes), least=least)


def shrunk(before: Design, after: Design) -> Design:
    """Let the frames of the sites follow contents that have drawn back, and close the gaps that this leaves."""
    if not after.layout.places:
        return after
    old, new = bounds.boxes(before), bounds.boxes(after)
    changes = _changes(before, after, old, new)
    if not any(_may_shrink(after, site_id, change) for site_id, change in changes.items()):
        return after

    usual = {place.element: footprint(after.by_id[place.element], place) for place in arrange(after).places}
    places = []
    for site_id, change in changes.items():
        place = after.layout.place_of(site_id)
        if place is None or place.locked or place.sized_by_hand or _awaits_witness(before, after, site_id):
            continue
        width, height = _least_size(after, site_id, new, usual)
        left, right = change.across(width)
        row = change
        if (neighbour := _level_neighbour(after, site_id, changes)) is not None:
            row = change.around(neighbour)
            if neighbour.frame.height < neighbour.old_frame.height:
                # Growth round a member is not stored, so the neighbour is back at the height that both once had.
                height = min(height, neighbour.frame.height)
        top, bottom = row.down(height)
        if _is_level_with_fixed_site(after, site_id, old):
            top = change.frame.y
        # Only the stored frame is cut. What a site gains by enclosing its members is never stored.
        stored = footprint(after.by_id[site_id], place)
        left, right = max(left, stored.x), min(right, stored.right)
        top, bottom = max(top, stored.y), min(bottom, stored.bottom)
        if left < right and top < bottom and Box(left, top, right - left, bottom - top) != stored:
            places.append(place.evolve(x=left, y=top, width=right - left, height=bottom - top))

    fitted = with_places(after, places)
    lanes = [usual[site.id] for site in after.data_sites]
    usual_gap = lanes[1].x - lanes[0].right if lanes[1:] else SITE_GAP
    closed = _with_closed_gap(fitted, list(changes), old, usual_gap)
    if closed is not fitted:
        closed = kept_over_gap(before, closed)
    return _with_third_site_raised(closed, list(changes), old)


def _changes(before: Design, after: Design, old: _Boxes, new: _Boxes) -> dict[str, _Change]:
    """Return the change of each site that was there before, unless the edit moved or resized the site itself."""
    changes = {}
    for site in after.sites:
        if site.id not in old:
            continue
        old_place, place = before.layout.place_of(site.id), after.layout.place_of(site.id)
        has_moved = old_place and place and (old_place.x, old_place.y) != (place.x, place.y)
        if has_moved and (old[site.id].x, old[site.id].y) != (new[site.id].x, new[site.id].y):
            continue
        old_needed, needed = _needed(before, site.id, old), _needed(after, site.id, new)
        # The first contents of an empty site have not drawn back from anywhere.
        changes[site.id] = _Change(old[site.id], old_needed if old_needed.area else needed, new[site.id], needed)
    return changes


def _may_shrink(design: Design, site_id: str, change: _Change) -> bool:
    """Whether the contents have drawn back in a site that is large enough to follow them."""
    frame = change.old_frame
    is_small = frame.width <= NEW_SITE.width and frame.height <= NEW_SITE.height
    has_drawn_back = change.needed.around(change.old_needed) != change.needed
    return has_drawn_back and (not is_small or design.site(site_id).role is SiteRole.THIRD)


def _awaits_witness(before: Design, after: Design, site_id: str) -> bool:
    """Whether this is a third site whose witness was deleted. It keeps the place below its mediator for the next."""
    is_third = after.site(site_id).role is SiteRole.THIRD
    return is_third and witness_site(before) == site_id and after.witness is None


def _needed(design: Design, site_id: str, boxes: _Boxes) -> Box:
    """Return the part of the frame that the site's members, its pool and the notes in it take up."""
    frame = boxes[site_id]
    needed = bounds.contents(design, site_id, boxes) or Box(frame.x, frame.y, 0, 0)
    needed = bounds.bounding_box([needed, *map(bounds.padded, pool_room(design, site_id, boxes))])
    for note in design.laid_out_notes:
        if frame.around(boxes[note.id]) == frame:
            needed = needed.around(boxes[note.id].grown(SITE_PADDING))
    return needed


def _level_neighbour(design: Design, site_id: str, changes: Mapping[str, _Change]) -> _Change | None:
    """Return the change of the site that was level with this one, and so keeps a common height with it."""
    lanes = _lanes(design, list(changes))
    if site_id not in lanes or not lanes[1:]:
        return None
    other_id = next(key for key in lanes if key != site_id)
    frame, other, place = changes[site_id].old_frame, changes[other_id], design.layout.place_of(other_id)
    is_level = frame.y == other.old_frame.y or frame.bottom == other.old_frame.bottom
    return other if is_level and not (place and place.sized_by_hand) else None


def _is_level_with_fixed_site(design: Design, site_id: str, old: _Boxes) -> bool:
    """Whether the site shared its top edge with one that does not shrink."""
    fixed = (place.element for place in design.layout.places if place.sized_by_hand or place.locked)
    lanes = _lanes(design, [site.id for site in design.sites if site.id in old])
    return site_id in lanes and any(key in lanes and old[key].y == old[site_id].y for key in fixed)


def _shrunk_span(*spans: _Span, least: int) -> _Span:
    """Shrink along one axis, given the old frame, the old contents, the present frame and the present contents."""
    (old_start, old_end), (held_start, held_end), (start, end), (needed_start, needed_end) = spans
    if needed_end < held_end and old_end - held_end < _WIDEST_MARGIN:
        followed = needed_end + max(old_end - held_end, 0)
        end = min(end, max(followed, start + least))
    if needed_start > held_start and held_start - old_start < _WIDEST_MARGIN:
        followed = needed_start - max(held_start - old_start, 0)
        start = max(start, min(followed, end - least))
    return start, end


def _least_size(design: Design, site_id: str, drawn: _Boxes, usual: _Boxes) -> tuple[int, int]:
    """Return the size of a new site, or the height that gives the cluster the margins of the automatic layout."""
    frame = usual[site_id]
    if design.site(site_id).role is SiteRole.THIRD:
        return frame.width, frame.height
    level = [site.id for site in design.sites if drawn[site.id].y < drawn[site_id].bottom]
    level = [key for key in level if drawn[key].bottom > drawn[site_id].y]
    cards = [node.id for key in level for node in design.nodes_in(key)]
    cards += [array.id for key in level for array in design.arrays_in(key)]
    if not cards:
        return NEW_SITE.width, NEW_SITE.height
    margins = frame.height - bounds.bounding_box(usual[key] for key in cards).height
    return NEW_SITE.width, max(NEW_SITE.height, bounds.bounding_box(drawn[key] for key in cards).height + margins)


def _with_closed_gap(design: Design, site_ids: Sequence[str], old: _Boxes, usual_gap: int) -> Design:
    """Move two sites together again if they stood close, and one has become narrower.

    The site that kept its size moves, unless the edit put something into it: that must stay where it was dropped.
    """
    new = bounds.boxes(design)
    for left, right in permutations(_lanes(design, site_ids), 2):
        old_gap, gap = old[right].x - old[left].right, new[right].x - new[left].right
        if not 0 <= old_gap <= usual_gap < gap:
            continue
        moves = [(right, usual_gap - gap), (left, gap - usual_gap)]
        if new[left].right == old[left].right:
            moves.reverse()
        for site_id, dx in moves:
            if _is_free_to_move(design, site_id, old, new):
                return _moved_if_clear(design, site_id, dx, 0)
    return design


def _with_third_site_raised(design: Design, site_ids: Sequence[str], old: _Boxes) -> Design:
    """Let a third site that stood right below the others follow their bottom edge."""
    third, lanes = design.site_with_role(SiteRole.THIRD), _lanes(design, site_ids)
    if third is None or third.id not in site_ids or not lanes:
        return design
    new = bounds.boxes(design)
    old_bottom, bottom = max(old[key].bottom for key in lanes), max(new[key].bottom for key in lanes)
    stood_below = 0 <= old[third.id].y - old_bottom <= MARGIN
    if stood_below and bottom < old_bottom and _is_free_to_move(design, third.id, old, new):
        return _moved_if_clear(design, third.id, 0, bottom - old_bottom)
    return design


def _is_free_to_move(design: Design, site_id: str, old: _Boxes, new: _Boxes) -> bool:
    """Whether nothing of the site is locked, and the edit has placed none of its members."""
    members = bounds.members_of(design, site_id)
    if any(bounds.is_locked(design, key) for key in (site_id, *members)):
        return False
    return all(old.get(key) == new[key] for key in members)


def _moved_if_clear(design: Design, site_id: str, dx: int, dy: int) -> Design:
    """Move the site with the notes in it, unless it would then cover something."""
    boxes = bounds.solid_boxes(design)
    frame = boxes[site_id]
    notes = [note.id for note in design.laid_out_notes if frame.around(boxes[note.id]) == frame]
    carried = {site_id, *bounds.members_of(design, site_id), *notes}
    target = frame.moved(dx, dy)
    is_blocked = any(target.meets(box) for key, box in boxes.items() if key not in carried)
    if is_blocked or any(bounds.is_locked(design, key) for key in notes):
        return design
    return shifted(design, dict.fromkeys((site_id, *notes), (dx, dy)))


def _lanes(design: Design, site_ids: Sequence[str]) -> list[str]:
    return [key for key in site_ids if design.site(key).role is not SiteRole.THIRD]
