"""Default places of boxes: in rows at the bottom of their site, or outside, beside what they are connected to.

These places are derived, so a box follows its cluster and its arrows until the user moves something. A backup
repository goes beside its site's array if there is room, because a further row would shrink the whole picture.
"""

from collections.abc import Iterable, Iterator
from itertools import count
from math import ceil
from operator import is_
from statistics import fmean

from designer.base.memoize import memoize
from designer.model.design import Design
from designer.model.layout import Place
from designer.model.site import SiteRole
from designer.model.surroundings import ExternalBox
from designer.model.view import View
from designer.planning.auto_layout import (
    BOX_HEIGHT,
    BOX_WIDTH,
    MARGIN,
    POOL_GAP,
    SITE_HEAD,
    SITE_PADDING,
    arrange,
    site_members,
)
from designer.planning.footprints import Box, bounding_box, box_size, footprint, padded, pool_bands

_GAP = 48
"""Room for an arrow between two cards."""
_BESIDE_ARRAY = 40
"""In a site of two columns, this puts the array under the inner one."""
_ROW = BOX_HEIGHT + _GAP
_LETTER, _LONGEST_LABEL = 14, 18
"""The width that a letter of an arrow's label is given, and the most letters that get it."""


@memoize(same=is_)  # an edit asks for them, and then its picture
def box_places(design: Design) -> list[Place]:
    """Return places for the boxes that have none or give way to a card, and for what grows or moves for them."""
    if not design.laid_out_boxes:
        return []
    known = {place.element: place for place in (*arrange(design).places, *design.layout.places)}
    plan = _BoxPlan(design, {key: place for key, place in known.items() if key not in design.floating_ids})
    before = dict(plan.rects)
    unplaced = {
        box.id: box.site for box in design.shown_boxes if box.is_repository and box.site and box.id not in before
    }
    for box_id, site_id in unplaced.items():
        plan.put_beside_array(box_id, site_id)
    if unplaced.keys() - plan.rects.keys():  # one needs a further row anyway, so both stand in it
        plan.rects = dict(before)
    for site in design.sites:
        plan.widen(site.id)
    for edges in sorted({(before[site.id].y, before[site.id].bottom) for site in design.sites}):
        plan.fill([site.id for site in design.sites if (before[site.id].y, before[site.id].bottom) == edges])
    while waiting := plan.waiting(None):
        plan.put_outside(max(waiting, key=lambda box: any(key in plan.rects for key in plan.partners(box))))
    places = []
    for key, rect in plan.rects.items():
        # A site that is sized by hand encloses the boxes too, but keeps its own size for when they have gone.
        is_enlarged_by_hand = key in plan.sized and rect.around(before[key]) == rect
        if rect != before.get(key) and not is_enlarged_by_hand:
            size = {"width": rect.width, "height": rect.height} if key in plan.members else {}
            places.append(known.get(key, Place(element=key, x=0, y=0)).evolve(x=rect.x, y=rect.y, **size))
    return places


class _BoxPlan:
    """The rectangles of all that has a place so far."""

    def __init__(self, design: Design, known: dict[str, Place]) -> None:
        self.design = design
        self.arrows = [arrow for arrow in design.shown_arrows if arrow.view is View.OVERVIEW]
        self.members = {site.id: site_members(design, site.id) for site in design.sites}
        self.locked = {key for key, place in known.items() if place.locked}
        self.sized = {key for key, place in known.items() if place.sized_by_hand}
        self.rects = {key: footprint(design.by_id[key], place) for key, place in known.items()}
        stored = {box.id: self.rects.pop(box.id) for box in design.boxes if box.id in known}
        self._enclose()
        cards = [*self._of(key for keys in self.members.values() for key in keys), *pool_bands(self.design, self.rects)]
        for box in design.laid_out_boxes:
            if box.id not in stored:
                continue
            if box.id in self.locked or known[box.id].may_overlap or not any(map(stored[box.id].meets, cards)):
                self.rects[box.id] = stored[box.id]
        self._enclose()

    def waiting(self, site_id: str | None) -> list[ExternalBox]:
        return [box for box in self.design.laid_out_boxes if box.site == site_id and box.id not in self.rects]

    def partners(self, box: ExternalBox) -> list[str]:
        """Return the other ends of the box's arrows; for one without a place, its node or site if it has one."""
        if box.is_repository and box.site is None:
            return [other.id for other in self.design.boxes if other.is_repository and other.site]
        own_arrows = [arrow for arrow in self.arrows if box.id in arrow.ends]
        ends = [self.design.by_id[end] for arrow in own_arrows for end in arrow.ends if end != box.id]
        return [
            end.id if end.id in self.rects else getattr(end, "node", "") or getattr(end, "site", "") or end.id
            for end in ends
        ]

    def widen(self, site_id: str) -> None:
        """Make room in a site for a box that the user has made wider than it. What is to its right gives way."""
        frame = self.rects[site_id]
        widest = max((box.width or 0 for box in self.waiting(site_id)), default=0)
        dx = widest + 2 * SITE_PADDING - frame.width
        if dx <= 0 or site_id in self.locked:
            return
        for key, rect in self.rects.items():
            if rect.x >= frame.right and key not in self.locked:
                self.rects[key] = rect.moved(dx, 0)
        self.rects[site_id] = Box(frame.x, frame.y, frame.width + dx, frame.height)

    def fill(self, level: list[str]) -> None:
        """Place the boxes of sites that are level and equally tall, and keep them so. A third site on top grows up."""
        if not (rows := max(ceil(len(self.waiting(key)) / len(self._columns(key))) for key in level)):
            return
        old = bounding_box(self._of(level))
        top = max(self._first_row(level), old.bottom - SITE_PADDING - rows * _ROW + _GAP)
        below = {key: self.rects.pop(key) for key, rect in list(self.rects.items()) if rect.y >= old.bottom}
        is_topmost = all(self.design.site(key).role is SiteRole.THIRD for key in level) and below.keys() & self.members
        top, step = (old.y + SITE_HEAD, -BOX_HEIGHT - SITE_PADDING) if is_topmost else (top, _ROW)
        for site_id in level:
            while waiting := self.waiting(site_id):
                box = max(waiting, key=lambda box: self._pull(box)[0])
                order = sorted((abs(x - self._pull(box)[1]), x) for x in self._columns(site_id, box_size(box)[0]))
                rise = box_size(box)[1] - BOX_HEIGHT if is_topmost else 0
                self._put(box, ((x, y - rise) for y in count(top, step) for _, x in order))
        self._enclose()
        new = bounding_box(self._of(level))
        for key in set(level) - self.locked - self.sized:
            self.rects[key] = Box(self.rects[key].x, new.y, self.rects[key].width, new.height)
        drop = (new.bottom - old.bottom) * any(map(new.meets, below.values()))
        for key, rect in below.items():
            self.rects[key] = Box(rect.x, rect.y + drop * (key not in self.locked), rect.width, rect.height)

    def put_beside_array(self, box_id: str, site_id: str) -> None:
        """Try the site's outer edge, away from the replication. A centred array gives way."""
        arrays = self.design.arrays_in(site_id)
        if len(arrays) != 1:
            return
        frame = self.rects[site_id]
        array = self.rects[arrays[0].id]
        lanes = self._of(site.id for site in self.design.data_sites)
        is_on_the_right = any(lane.right <= frame.x for lane in lanes)
        if is_on_the_right:
            slot = Box(frame.right - SITE_PADDING - BOX_WIDTH, array.y, BOX_WIDTH, BOX_HEIGHT)
            dx = min(slot.x - _BESIDE_ARRAY - array.right, 0)
        else:
            slot = Box(frame.x + SITE_PADDING, array.y, BOX_WIDTH, BOX_HEIGHT)
            dx = max(slot.right + _BESIDE_ARRAY - array.x, 0)

        is_centred = abs(array.x + array.right - frame.x - frame.right) <= SITE_PADDING
        may_give_way = is_centred and arrays[0].id not in self.locked
        if dx and not may_give_way:
            return

        moved = {box_id: slot, arrays[0].id: array.moved(dx, 0)}
        cards = [rect for key, rect in self.rects.items() if key not in self.members and key not in moved]
        cards += pool_bands(self.design, self.rects)
        for rect in moved.values():
            if frame.around(rect) != frame or any(map(rect.meets, cards)):
                return
        self.rects |= moved

    def put_outside(self, box: ExternalBox) -> None:
        """Place a box beside its partners; below the sites if it has some on both sides, or a box is in the way."""
        width, height = box_size(box)
        whole = bounding_box(self._of(self.members) or [Box(MARGIN, MARGIN, 0, 0)])
        near = self._of(self.partners(box)) or [Box(whole.x, whole.bottom - SITE_PADDING - BOX_HEIGHT, 0, BOX_HEIGHT)]
        sides = {rect.x + rect.right > whole.x + whole.right for rect in near}
        first, left = near[0], near[0].right if True in sides else whole.x
        way = Box(left, first.y, (whole.right if True in sides else first.x) - left, first.height)
        if len(sides) > 1 or (way.width > 0 and any(map(way.meets, self._of(it.id for it in self.design.boxes)))):
            middle = (bounding_box(near).x + bounding_box(near).right - width) // 2
            self._put(box, ((x, whole.bottom + _GAP + SITE_PADDING) for x in _outwards(middle, BOX_WIDTH + _GAP)))
            return
        letters = max((len(it.name) for it in self.arrows if box.id in it.ends), default=0)
        gap = _GAP * (1 + bool(letters)) + SITE_PADDING + _LETTER * min(letters, _LONGEST_LABEL)
        x = whole.right + gap if sides.pop() else whole.x - gap - width
        if first.x > whole.right:
            x = first.x
        elif first.right < whole.x:
            x = first.right - width
        self._put(box, ((x, y) for y in _outwards(first.y + (first.height - height) // 2, _ROW)))

    def _put(self, box: ExternalBox, corners: Iterable[tuple[int, int]]) -> None:
        cards = [rect for key, rect in self.rects.items() if key not in self.members]
        slots = (Box(x, y, *box_size(box)) for x, y in corners)
        self.rects[box.id] = next(slot for slot in slots if not any(map(slot.grown(SITE_PADDING).meets, cards)))

    def _pull(self, box: ExternalBox) -> tuple[int, float]:
        """Return how early a box chooses its column, and the x that it wants. Arrows between sites come first."""
        frame, whole = self.rects[box.site or ""], bounding_box(self._of(self.members))
        partners = [key for key in self.partners(box) if key != box.site]
        near = self._of(partners)
        away = [rect for rect in near if not rect.meets(frame)]
        if len(near) < len(partners) and not away:
            return 2, frame.right if frame.x > whole.x else frame.x
        wanted = fmean(rect.x + (rect.width - BOX_WIDTH) / 2 for rect in away or near) if near else frame.x
        return 3 if away else len(near[:1]), wanted

    def _columns(self, site_id: str, width: int = BOX_WIDTH) -> list[int]:
        frame = self.rects[site_id]
        spare = frame.width - 2 * SITE_PADDING - width
        if (steps := spare // (width + _GAP)) < 1:
            return [frame.x + SITE_PADDING + spare // 2]
        return [frame.x + SITE_PADDING + spare * step // steps for step in range(steps + 1)]

    def _first_row(self, level: list[str]) -> int:
        """Return the highest place for a row: below the cluster, with room for a host's own disks."""
        frame, boxes = bounding_box(self._of(level)), {box.id for box in self.design.boxes}
        cards = (key for site_id in level for key in self.members[site_id] if key not in boxes)
        bottoms = [self.rects[key].bottom + _GAP * (key in self.design.node_ids) for key in cards]
        bottoms += (note.bottom for note in self._of(it.id for it in self.design.notes) if note.meets(frame))
        bottoms += (pool.bottom for pool in pool_bands(self.design, self.rects) if pool.grown(POOL_GAP).meets(frame))
        return max(bottoms) + _GAP if bottoms else frame.y + SITE_HEAD

    def _enclose(self) -> None:
        for site_id in self.members.keys() & self.rects.keys():
            self.rects[site_id] = bounding_box([self.rects[site_id], *map(padded, self._of(self.members[site_id]))])

    def _of(self, keys: Iterable[str]) -> list[Box]:
        return [self.rects[key] for key in keys if key in self.rects]


def _outwards(start: int, step: int) -> Iterator[int]:
    return (start + sign * way for way in count(0, step) for sign in (-1, 1))
