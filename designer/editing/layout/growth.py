"""Make room for a site that has grown: its neighbour moves aside, with its members, as far as it must.

For example, a third node makes the primary site 248 points wider. The secondary site stood 184 points away, and 92 are
needed for the links between them, so it moves 156 points to the right. A locked site does not move.
"""

from collections.abc import Collection, Iterable, Mapping

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.shifting import shifted
from designer.editing.layout.spacing import collision_free_offset
from designer.model.design import Design
from designer.planning.auto_layout import MARGIN, SITE_GAP

_Boxes = Mapping[str, Box]
_LINK_CORRIDOR = SITE_GAP // 2
"""The room that the links need between two sites that stand side by side."""


def with_room_for_growth(before: Design, after: Design, dragged: Collection[str]) -> Design:
    """Push aside the neighbours of the sites that an edit made grow.

    What the user has ``dragged`` stays where it is, and a site that they have moved or resized pushes nothing.
    """
    old, new = bounds.boxes(before), bounds.boxes(after)
    grown_ids, held_ids = [], set()
    for site in after.sites:
        if site.id in old and site.id not in dragged:
            was, now = old[site.id], new[site.id]
            if now.width > was.width or now.height > was.height:
                grown_ids.append(site.id)
        if any(key in dragged for key in (site.id, *bounds.members_of(after, site.id))):
            held_ids.add(site.id)
    after = _with_neighbours_pushed(after, old, grown_ids, held_ids)

    # A new site that is empty was put there by hand, or at a free place. Any other has grown round its members.
    for site in after.sites:
        is_put_down = after.layout.place_of(site.id) is not None and not bounds.members_of(after, site.id)
        if site.id not in old and not is_put_down:
            after = _off_other_sites(after, site.id, old)
    return after


def without_new_overlaps(design: Design, old: _Boxes) -> Design:
    """Separate what the program has laid over each other. ``old`` says on which side of each other the sites belong.

    Sites that overlap in ``old`` too stay as they are. A witness or box outside all sites gives way to a site.
    """
    new = bounds.boxes(design)
    known_ids = [site.id for site in design.sites if site.id in old]
    changed_ids = [key for key in known_ids if old[key] != new[key]]
    locked_ids = [key for key in known_ids if _is_locked(design, key)] if changed_ids else []
    design = _with_neighbours_pushed(design, old, [*locked_ids, *changed_ids], ())
    for site in design.sites:
        if site.id not in old:
            design = _off_other_sites(design, site.id, old)

    members = {key for site in design.sites for key in bounds.members_of(design, site.id)}
    card_ids = [design.witness.id] if design.witness else []
    card_ids += [box.id for box in design.laid_out_boxes]
    for key in card_ids:
        if key not in members:
            design = _off_other_sites(design, key, old)
    return design


def _with_neighbours_pushed(design: Design, old: _Boxes, site_ids: Iterable[str], held_ids: Collection[str]) -> Design:
    """Let each of the sites push the others in turn. One that has had its turn is not pushed back."""
    firm_ids = set(held_ids)
    for site_id in site_ids:
        firm_ids.add(site_id)
        design = _pushed_by(design, old, site_id, firm_ids)
    return design


def _pushed_by(design: Design, old: _Boxes, pusher_id: str, firm_ids: set[str]) -> Design:
    """Push the sites that are too close to this one. Each then pushes the next."""
    for site in design.sites:
        if site.id in firm_ids or site.id not in old or _is_locked(design, site.id):
            continue
        new = bounds.boxes(design)
        offset = _push_offset(old[pusher_id], old[site.id], pusher=new[pusher_id], neighbour=new[site.id])
        if any(offset):
            design = _off_other_sites(shifted(design, {site.id: offset}), site.id, old, among=firm_ids)
            design = _pushed_by(design, old, site.id, firm_ids | {site.id})
    return design


def _push_offset(old_pusher: Box, old_neighbour: Box, *, pusher: Box, neighbour: Box) -> tuple[int, int]:
    """Return the least offset that keeps the neighbour clear on the side where it was; none if they overlapped."""
    old_gaps = old_pusher.gaps_to(old_neighbour)
    old_gap = max(old_gaps)
    side = old_gaps.index(old_gap)
    is_side_by_side = side % 2 == 0
    clearance = min(old_gap, _LINK_CORRIDOR if is_side_by_side else MARGIN)
    gaps = pusher.gaps_to(neighbour)
    is_clear_on_another_side = any(gap >= 0 for index, gap in enumerate(gaps) if index != side)
    if old_gap < 0 or gaps[side] >= clearance or is_clear_on_another_side:
        return 0, 0
    distance = clearance - gaps[side]
    return ((distance, 0), (0, distance), (-distance, 0), (0, -distance))[side]


def _off_other_sites(design: Design, element_id: str, old: _Boxes, among: Collection[str] | None = None) -> Design:
    """Move a symbol to a free place if it newly overlaps a site; with ``among``, only one of those counts."""
    new = bounds.boxes(design)
    for site in design.sites:
        if site.id == element_id or (among is not None and site.id not in among):
            continue
        overlapped_before = element_id in old and site.id in old and old[element_id].meets(old[site.id])
        if new[element_id].meets(new[site.id]) and not overlapped_before and not _is_locked(design, element_id):
            return shifted(design, {element_id: collision_free_offset(design, (element_id,))})
    return design


def _is_locked(design: Design, element_id: str) -> bool:
    """Whether the symbol is locked, or is a site with a locked member."""
    return any(bounds.is_locked(design, key) for key in (element_id, *bounds.members_of(design, element_id)))
