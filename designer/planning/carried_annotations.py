"""What becomes of frames and bent arrows when the cluster under them is laid out differently.

A frame goes round its members, wherever they now stand. Its boxes and notes come along with the rest of them, if there
is room: a DMZ to the right of the sites moves out with its boxes when a site widens. A frame round all nodes of a 2+1
also holds the fourth node of a 2+2. One without members stays where it is.

The bends of an arrow suit only the places that its ends had when it was bent, so they go when an end moves.
"""

from collections.abc import Callable, Mapping, Sequence

from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.note import Note
from designer.model.site import SiteRole
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.view import View
from designer.planning import frames
from designer.planning.auto_layout import arrange, site_members
from designer.planning.box_places import box_places
from designer.planning.footprints import Box, bounding_box, footprint, padded
from designer.planning.frames import Rects


def carried_places(source: Design, target: Design, only: Mapping[str, Sequence[str]] | None = None) -> list[Place]:
    """Return places in ``target`` for what floats in ``source``, and for the boxes and notes in its frames.

    ``only`` limits them to some elements, and gives for each frame the further members that it has in the target.
    """
    wanted = source.floating_ids & target.floating_ids
    if only is not None:
        wanted = wanted.intersection(only)
    floating = [place for place in source.layout.places if place.element in wanted]
    frame_ids = {box.id for box in source.boxes if box.is_frame and box.view is View.OVERVIEW}
    places = [place for place in floating if place.element not in frame_ids]
    frame_places = [place for place in floating if place.element in frame_ids]
    if not frame_places:
        return places

    old_rects = symbol_rects(source)
    old = frames.framable(source, old_rects, View.OVERVIEW)
    members = {}
    for place in frame_places:
        own = frames.member_ids(source, place.element, old_rects)
        members[place.element] = _members_in(target, (*own, *(only or {}).get(place.element, ())), source)

    # 1. The boxes and notes of each frame go first, since the frame has to hold them.
    carried: dict[str, Place] = {}
    for member_ids in members.values():
        loose = [place for place in _loose_places(source, target, member_ids, old) if place.element not in carried]
        if loose:
            carried |= {place.element: place for place in loose}
            target = target.evolve(layout=target.layout.with_places(*loose))
    places += carried.values()

    # 2. Each frame goes round the members that the target has.
    new = _symbols(target)
    for place in frame_places:
        rect = old_rects[place.element]
        present = [key for key in members[place.element] if key in new]
        if present:
            were = [old[key] for key in frames.member_ids(source, place.element, old_rects) if key in old]
            moved = frames.followed(rect, were, (new[key] for key in present))
            rect = frames.kept_clear(target, moved, present, new, tolerated=frames.unmoved_under(rect, old, moved, new))
        places.append(frames.frame_place(place, rect, members[place.element]))
    return places


def without_stale_bends(before: Design, after: Design, rects_of: Callable[[Design], Rects]) -> Layout:
    """Return the layout of ``after`` without the bends of those arrows of which one end has moved or grown."""
    bent = [before.find(route.link) for route in after.layout.routes if before.layout.route_of(route.link)]
    arrows = [arrow for arrow in bent if isinstance(arrow, Arrow)]
    if not arrows:
        return after.layout
    old, new = rects_of(before), rects_of(after)
    stale = frozenset(arrow.id for arrow in arrows if _span(before, arrow, old) != _span(after, arrow, new))
    return after.layout.without(stale) if stale else after.layout


def _span(design: Design, arrow: Arrow, rects: Rects) -> tuple[Box, ...]:
    """Return the rectangles of the arrow's ends, as seen from the first. A VM is where its node is."""
    keys = [getattr(design.find(end), "node", end) for end in arrow.ends]
    ends = [rects[key] for key in keys if key in rects]
    return tuple(end.moved(-ends[0].x, -ends[0].y) for end in ends)


def symbol_rects(design: Design) -> dict[str, Box]:
    """Return the rectangle of every symbol. A site encloses its members."""
    places = (*arrange(design).places, *design.layout.places, *box_places(design))
    rects = {place.element: footprint(design.by_id[place.element], place) for place in places}
    for site in design.sites:
        members = (padded(rects[key]) for key in site_members(design, site.id))
        rects[site.id] = bounding_box([rects[site.id], *members])
    return rects


def _symbols(design: Design) -> dict[str, Box]:
    shown = {box.id for box in design.shown_boxes}
    hidden = {box.id for box in design.boxes} - shown
    rects = {key: rect for key, rect in symbol_rects(design).items() if key not in hidden}
    return frames.framable(design, rects, View.OVERVIEW)


def _members_in(target: Design, members: Sequence[str], source: Design) -> tuple[str, ...]:
    """Return the members that a frame has in the target design.

    A frame with several members, among them all nodes of a site, also gets that site's new nodes.
    """
    # Notes are not shared between variants, so the same id may be that of another note.
    kept = [key for key in members if not _is_other_note(source.find(key), target.find(key))]
    for site in source.sites:
        node_ids = {node.id for node in source.nodes_in(site.id)}
        if len(members) > 1 and node_ids and node_ids.issubset(members):
            kept += [node.id for node in target.nodes_in(site.id) if node.id not in source.by_id]
    return tuple(dict.fromkeys(kept))


def _is_other_note(own: object, other: object) -> bool:
    return isinstance(own, Note) and isinstance(other, Note) and own.text != other.text


def _loose_places(source: Design, target: Design, members: Sequence[str], old: Rects) -> list[Place]:
    """Return places for a frame's boxes and notes, as far as before from its other members if there is room."""
    new = _symbols(target)
    present = [key for key in members if key in old and key in new]
    loose = [key for key in present if isinstance(target.by_id[key], ExternalBox | Note)]
    if not loose:
        return []
    group = bounding_box(old[key] for key in loose)
    fixed = [key for key in present if key not in loose]
    dx, dy = _offset(source, group, fixed, old=old, new=new)

    site_ids = {site.id for site in target.sites}
    # A box without a place of its own gives way.
    yielding = {box.id for box in target.boxes if target.layout.place_of(box.id) is None}
    obstacles = [rect for key, rect in new.items() if key not in {*loose, *site_ids, *yielding}]
    places = []
    for key in loose:
        rect = old[key].moved(dx, dy)
        own = target.layout.place_of(key)
        is_locked = own is not None and own.locked
        if is_locked or not _suits_sites(target, key, rect, new) or any(map(rect.meets, obstacles)):
            return []
        place = source.layout.place_of(key) or Place(element=key, x=0, y=0)
        places.append(place.evolve(x=rect.x, y=rect.y))
    return places


def _suits_sites(design: Design, element_id: str, rect: Box, rects: Rects) -> bool:
    """Whether a box would stand in its own site and no other, or a note on no site's edge."""
    element = design.by_id[element_id]
    met = [rects[site.id] for site in design.sites if rects[site.id].meets(rect)]
    if not isinstance(element, ExternalBox):
        return all(site.contains(rect) for site in met)
    return not met if element.site is None else rects[element.site].contains(padded(rect))


def _offset(source: Design, group: Box, fixed: Sequence[str], *, old: Rects, new: Rects) -> tuple[int, int]:
    """Return how far a frame's boxes move: as the nearest of its ``fixed`` members, or else the nearest site edges."""
    if fixed:
        nearest = min(fixed, key=lambda key: old[key].gap(group.x, group.y))
        return new[nearest].x - old[nearest].x, new[nearest].y - old[nearest].y
    across: list[tuple[int, int]] = []
    down: list[tuple[int, int]] = []
    for site in source.sites:
        if site.role is not SiteRole.THIRD and site.id in new:
            was, now = old[site.id], new[site.id]
            across += [(was.x, now.x), (was.right, now.right)]
            down += [(was.y, now.y), (was.bottom, now.bottom)]
    return _shift(group.x, across), _shift(group.y, down)


def _shift(coordinate: int, moves: Sequence[tuple[int, int]]) -> int:
    """Return how far the nearest edge has moved, given the old and the new coordinate of each."""
    old, new = min(moves, key=lambda move: abs(move[0] - coordinate), default=(0, 0))
    return new - old
