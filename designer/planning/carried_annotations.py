"""What becomes of frames and bent arrows when the cluster under them is laid out differently.

A frame has no automatic place, yet in another variant it must surround the same things. So each of its edges keeps its
distance from the nearest edge of a site, and the frame then grows round what it held. A frame round all nodes of a 2+1
thus holds the fourth node of a 2+2, and a DMZ to the right of the sites moves out with its boxes when a site widens.

The bends of an arrow suit only the places that its ends had when it was bent, so they go when an end moves.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence

from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.site import SiteRole
from designer.model.surroundings import Arrow
from designer.model.view import View
from designer.planning.auto_layout import arrange, site_members
from designer.planning.box_places import box_places
from designer.planning.footprints import Box, bounding_box, footprint, padded

_CLEARANCE = 8
_Rects = Mapping[str, Box]
_EdgeMoves = Sequence[tuple[int, int]]
"""The old and the new coordinate of each site's edges, along one axis."""


def carried_places(source: Design, target: Design) -> list[Place]:
    """Return places in ``target`` for what floats in ``source``, and for its frames' boxes outside the sites."""
    floating = [place for place in source.layout.places if place.element in source.floating_ids & target.floating_ids]
    places = [place for place in floating if source.view_of(place.element) is not View.OVERVIEW]
    frames = [place for place in floating if place not in places]
    if not frames:
        return places

    old, new = symbol_rects(source), symbol_rects(target)
    across, down = _edge_moves(source, old, new)
    for box in source.laid_out_boxes:
        is_framed = any(_holds(old[frame.element], old[box.id]) for frame in frames)
        if is_framed and box.site is None and box in target.boxes:
            rect = old[box.id]
            new[box.id] = rect.moved(_shift(rect.x, across), _shift(rect.y, down))
            places.append(Place(element=box.id, x=new[box.id].x, y=new[box.id].y))

    for frame in frames:
        was = old[frame.element]
        left, right = (x + _shift(x, across) for x in (was.x, was.right))
        top, bottom = (y + _shift(y, down) for y in (was.y, was.bottom))
        rect = Box(left, top, right - left, bottom - top)
        if rect.width <= 0 or rect.height <= 0:
            rect = Box(left, top, was.width, was.height)
        for key in _held_ids(was, source, target, old):
            if key in new and not _holds(rect, new[key]):
                rect = rect.around(new[key].grown(_CLEARANCE))
        places.append(frame.evolve(x=rect.x, y=rect.y, width=rect.width, height=rect.height))
    return places


def without_stale_bends(before: Design, after: Design, rects_of: Callable[[Design], _Rects]) -> Layout:
    """Return the layout of ``after`` without the bends of those arrows of which one end has moved or grown."""
    bent = [before.find(route.link) for route in after.layout.routes if before.layout.route_of(route.link)]
    arrows = [arrow for arrow in bent if isinstance(arrow, Arrow)]
    if not arrows:
        return after.layout
    old, new = rects_of(before), rects_of(after)
    stale = frozenset(arrow.id for arrow in arrows if _span(before, arrow, old) != _span(after, arrow, new))
    return after.layout.without(stale) if stale else after.layout


def _span(design: Design, arrow: Arrow, rects: _Rects) -> tuple[Box, ...]:
    """Return the rectangles of the arrow's ends, as seen from the first. A VM is where its node is."""
    keys = [getattr(design.find(end), "node", end) for end in (arrow.a, arrow.b)]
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


def _edge_moves(source: Design, old: _Rects, new: _Rects) -> tuple[_EdgeMoves, _EdgeMoves]:
    across: list[tuple[int, int]] = []
    down: list[tuple[int, int]] = []
    for site in source.sites:
        if site.role is not SiteRole.THIRD and site.id in new:
            was, now = old[site.id], new[site.id]
            across += [(was.x, now.x), (was.right, now.right)]
            down += [(was.y, now.y), (was.bottom, now.bottom)]
    return across, down


def _shift(coordinate: int, moves: _EdgeMoves) -> int:
    """Return how far the nearest edge has moved."""
    old, new = min(moves, key=lambda move: abs(move[0] - coordinate), default=(0, 0))
    return new - old


def _held_ids(frame: Box, source: Design, target: Design, rects: _Rects) -> Iterator[str]:
    """Yield what stands in the frame. One that holds all nodes of a site also holds the target's further ones."""
    skipped = source.floating_ids | {note.id for note in source.notes}
    held = [key for key, rect in rects.items() if key not in skipped and _holds(frame, rect)]
    yield from held
    for site in source.sites:
        nodes = source.nodes_in(site.id)
        if nodes and site.id in target.by_id and all(node.id in held for node in nodes):
            yield from (node.id for node in target.nodes_in(site.id))


def _holds(frame: Box, rect: Box) -> bool:
    return frame.around(rect) == frame
