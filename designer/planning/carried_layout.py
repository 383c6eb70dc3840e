"""Carry a drawing over to a design that is derived from it, such as a variant with other node counts.

What both designs have keeps its place. A site gains or loses the columns and rows of nodes that its new count needs,
and the drawing opens or closes by as much: what stands to the right of the site, or below it, moves with its edge.
From 2+1 to 2+2, S2 appears beside S1, a box to the right of the secondary site moves out by one card, and a box above
the sites stays. An array or a witness that was centred stays centred. Other new symbols go where the automatic layout
would put them, as seen from the sites.
"""

from collections.abc import Iterable, Iterator
from itertools import count

from designer.model.design import Design
from designer.model.layout import Layout, Place, Waypoint
from designer.model.site import SiteRole
from designer.planning.auto_layout import (
    COLUMN_GAP,
    MARGIN,
    NODE_HEIGHT,
    NODE_WIDTH,
    ROW_GAP,
    SITE_PADDING,
    arrange,
    site_members,
)
from designer.planning.box_places import box_places
from designer.planning.carried_annotations import carried_places, symbol_rects, without_stale_bends
from designer.planning.footprints import Box, bounding_box, footprint, padded, pool_room

_COLUMN, _ROW = NODE_WIDTH + COLUMN_GAP, NODE_HEIGHT + ROW_GAP


def carried_layout(before: Design, after: Design) -> Layout:
    """Return the layout of ``before`` for ``after``. One that the user never touched is arranged anew."""
    layout = _carried_cluster(before, after)
    if not before.floating_ids and not layout.routes:
        return layout
    layout = layout.with_places(*carried_places(before, after.evolve(layout=layout)))
    return without_stale_bends(before, after.evolve(layout=layout), symbol_rects)


def _carried_cluster(before: Design, after: Design) -> Layout:
    """Return the routes, and the places of all that does not float."""
    automatic, old_automatic = arrange(after, before.layout), arrange(before)
    drawn = [place for place in before.layout.places if place.element not in before.floating_ids]
    if not before.layout.routes and set(drawn) <= set(old_automatic.places):
        return Layout(places=automatic.places)

    known = {place.element: place for place in (*old_automatic.places, *drawn, *box_places(before))}
    drawing = _Drawing(before, after, known, automatic)
    lanes = [site.id for site in after.sites if site.role is not SiteRole.THIRD and site.id in drawing.rects]
    for site_id in lanes:
        drawing.fit_nodes(site_id)
    for row in drawing.level_rows(lanes):
        drawing.fit_height(row)
    drawing.add_new_symbols(lanes)
    drawing.centre_arbiters(lanes)
    drawing.clear_overlaps()
    return drawing.layout()


class _Drawing:
    """The rectangles of the new design's symbols, while they are worked out.

    By element id, ``old`` has the rectangles of the former drawing, ``usual`` those of the automatic layout, and
    ``rects`` those found so far. ``homes`` names the site that a symbol is in. The lanes are the sites but the third.
    """

    def __init__(self, before: Design, after: Design, known: dict[str, Place], automatic: Layout) -> None:
        self.before = before
        self.after = after
        self.routes = tuple(route for route in before.layout.routes if route.link in after.by_id)
        self.places = {place.element: place for place in automatic.places}
        self.usual = {key: footprint(after.by_id[key], place) for key, place in self.places.items()}
        self.old = {key: footprint(before.by_id[key], place) for key, place in known.items()}
        for site in before.sites:
            members = (padded(self.old[key]) for key in site_members(before, site.id))
            self.old[site.id] = bounding_box([self.old[site.id], *members])

        self.homes, old_homes = _homes(after), _homes(before)
        kept = [key for key in known if key in after.by_id and self.homes.get(key) == old_homes.get(key)]
        self.rects = {key: self.old[key] for key in kept}
        self.places |= {key: known[key] for key in kept}
        for note in after.notes:
            for site in after.sites:
                if note.id in self.rects and site.id in self.rects and _holds(self.old[site.id], self.old[note.id]):
                    self.homes[note.id] = site.id

    def fit_nodes(self, site_id: str) -> None:
        """Put the site's new nodes beside the others, and make the site as much wider or narrower."""
        old_ids = [node.id for node in self.before.nodes_in(site_id)]
        node_ids = [node.id for node in self.after.nodes_in(site_id)]
        if not old_ids or not node_ids or set(old_ids) == set(node_ids):
            return
        frame = self.rects[site_id]
        shift = frame.x - self.old[site_id].x  # a site to the left may have grown already
        old_block = bounding_box(self.old[key] for key in old_ids).moved(shift, 0)
        block = self._place_new_nodes(site_id, old_block, node_ids)
        growth = block.right - old_block.right

        # What stood beside the nodes gives way to new ones.
        others = [key for key in self._inside(site_id) if key not in node_ids]
        beside = [key for key in others if _is_beside(self.rects[key], old_block)]
        if any(map(block.meets, self._of(beside))):
            self._move(beside, growth, 0)

        # The right edge follows, and what was centred stays so unless something is in its way.
        centred = [key for key in others if key not in beside and _is_centred(self.rects[key], frame)]
        widening = self._right_edge(site_id, growth, centred) - frame.right
        self._widen(site_id, widening)
        obstacles = self._of(key for key in others if key not in centred)
        for key in centred:
            moved = self.rects[key].moved(widening // 2, 0)
            if not any(map(moved.meets, obstacles)):
                self.rects[key] = moved

    def level_rows(self, lanes: list[str]) -> list[list[str]]:
        """Group the sites that share their top edge, from the highest row down."""
        tops = sorted({self.rects[key].y for key in lanes})
        return [[key for key in lanes if self.rects[key].y == top] for top in tops]

    def fit_height(self, row: list[str]) -> None:
        """Move what is below the nodes of level sites by the rows gained or lost, so that the arrays stay level."""
        old_ids = [node.id for site_id in row for node in self.before.nodes_in(site_id)]
        node_ids = [node.id for site_id in row for node in self.after.nodes_in(site_id) if node.id in self.rects]
        if not (old_ids and node_ids):
            return
        frame = bounding_box(self._of(row))
        old_bottom = max(self.old[key].bottom for key in old_ids) + self.rects[row[0]].y - self.old[row[0]].y
        dy = max(rect.bottom for rect in self._of(node_ids)) - old_bottom
        inside = [key for site_id in row for key in self._inside(site_id) if key not in node_ids]
        self._move([key for key in inside if self.rects[key].y >= old_bottom], 0, dy)
        if dy < 0:
            lowest = max(rect.bottom for rect in self._of((*node_ids, *inside)))
            dy = min(0, max(dy, lowest + SITE_PADDING - frame.bottom))
        self._deepen(row, dy)

    def add_new_symbols(self, lanes: list[str]) -> None:
        """Place what only the new design has, and let the sites enclose it."""
        for site in self.after.sites:
            if site.id not in self.rects:
                self._add_outside(site.id, lanes)
        for key in self.usual:
            if key not in self.rects and key in self.homes:
                self._add_member(key)
            elif key not in self.rects:
                self._add_outside(key, lanes)
        for site in self.after.sites:
            needed = self._needed(site.id)
            self._widen(site.id, needed.right - self.rects[site.id].right)
        for row in self.level_rows(lanes):
            self._deepen(row, max(self._needed(key).bottom - self.rects[key].bottom for key in row))
        for site in self.after.sites:
            self.rects[site.id] = self._needed(site.id)

    def centre_arbiters(self, lanes: list[str]) -> None:
        """Keep a third site, or a witness or mediator on its own, in the middle if it was there.

        One that stood over the gap between the sites has followed that gap already.
        """
        old_lanes = [self.old[site.id] for site in self.before.data_sites]
        if not (lanes and old_lanes):
            return
        gap_start, gap_end = min(lane.right for lane in old_lanes), max(lane.x for lane in old_lanes)
        arbiters = (self.after.site_with_role(SiteRole.THIRD), self.after.witness, *self.after.mediators)
        for key in (arbiter.id for arbiter in arbiters if arbiter and arbiter.id not in self.homes):
            if key not in self.old or gap_start < _middle(self.old[key]) < gap_end:
                continue
            if _is_centred(self.old[key], bounding_box(old_lanes)):
                dx = _middle(bounding_box(self._of(lanes))) - _middle(bounding_box(old_lanes))
                self._move([key, *self._inside(key)], self.old[key].x + dx - self.rects[key].x, 0)

    def clear_overlaps(self) -> None:
        """Move a third site or a loose symbol up or down, away from the sites, if something now lies on it."""
        lanes = [site.id for site in self.after.data_sites]
        settled = list(lanes)
        for key in [key for key in self.rects if key not in lanes and key not in self.homes]:
            obstacles = self._of(other for other in settled if not self._met_before(key, other))
            rect = self.rects[key]
            is_above = bool(lanes) and rect.y < self.rects[lanes[0]].y
            while hit := next(filter(rect.meets, obstacles), None):
                rect = rect.moved(0, hit.y - MARGIN - rect.bottom if is_above else hit.bottom + MARGIN - rect.y)
            self._move([key, *self._inside(key)], 0, rect.y - self.rects[key].y)
            settled.append(key)

    def layout(self) -> Layout:
        places = []
        for key, rect in self.rects.items():
            place = self.places[key].evolve(x=rect.x, y=rect.y)
            if key in {site.id for site in self.after.sites}:
                place = place.evolve(width=rect.width, height=rect.height)
            places.append(place)
        return Layout(places=tuple(places), routes=self.routes)

    def _place_new_nodes(self, site_id: str, old_block: Box, node_ids: list[str]) -> Box:
        """Give each node without a place a free slot, and return the box around all nodes of the site."""
        slots = self._free_slots(site_id, old_block, node_ids)
        for key in node_ids:
            if key not in self.rects:
                self.rects[key] = next(slots)
        return bounding_box(self._of(node_ids))

    def _right_edge(self, site_id: str, growth: int, centred: list[str]) -> int:
        """Return where the site ends once the block of its nodes is wider by ``growth``, which may be negative."""
        frame = self.rects[site_id]
        right = frame.right
        if growth < 0 and not self.places[site_id].sized_by_hand:
            # No site becomes narrower than the narrowest that the user has drawn.
            widths = [self.old[site.id].width for site in self.before.data_sites]
            narrowest = min(widths) if len(widths) > 1 else 0
            # Nor narrower than the automatic layout makes it, which leaves room for a long name.
            narrowest = max(narrowest, min(self.usual[site_id].width, frame.width))
            right = max(frame.right + growth, frame.x + narrowest)
        for key in self._inside(site_id):
            if key not in centred:
                right = max(right, self.rects[key].right + SITE_PADDING)
        return right

    def _free_slots(self, site_id: str, old_block: Box, node_ids: list[str]) -> Iterator[Box]:
        """Yield the free places in the grid of the site's nodes, row by row."""
        usual_columns = len({self.usual[key].x for key in node_ids})
        fitting_columns = (self.rects[site_id].right - old_block.x) // _COLUMN
        for row in count():
            for column in range(max(usual_columns, fitting_columns)):
                slot = Box(old_block.x + column * _COLUMN, old_block.y + row * _ROW, NODE_WIDTH, NODE_HEIGHT)
                if not any(map(slot.meets, self._of(node_ids))):
                    yield slot

    def _add_member(self, key: str) -> None:
        """Put a new card where the automatic layout has it in its site, or else below what is there."""
        site_id = self.homes[key]
        frame, usual_frame = self.rects[site_id], self.usual[site_id]
        rect = self.usual[key].moved(frame.x - usual_frame.x, frame.y - usual_frame.y)
        if _is_centred(self.usual[key], usual_frame):
            rect = rect.moved((frame.width - usual_frame.width) // 2, 0)
        obstacles = [*self._of(self._inside(site_id)), *pool_room(self.after, site_id, self.rects)]
        while hit := next(filter(rect.meets, obstacles), None):
            rect = rect.moved(0, hit.bottom + ROW_GAP - rect.y)
        self.rects[key] = rect

    def _add_outside(self, key: str, lanes: list[str]) -> None:
        """Put a new site or a loose symbol on the side of the drawn sites on which the automatic layout has it."""
        rect = self.usual[key]
        if lanes:
            whole, usual_whole = bounding_box(self._of(lanes)), bounding_box(self.usual[lane] for lane in lanes)
            if rect.bottom <= usual_whole.y:
                rect = rect.moved(_middle(whole) - _middle(usual_whole), whole.y - usual_whole.y)
            elif rect.y >= usual_whole.bottom:
                rect = rect.moved(_middle(whole) - _middle(usual_whole), whole.bottom - usual_whole.bottom)
            else:
                # A second site: what stood to the right of the first now stands to the right of both.
                room = max(rect.x - usual_whole.right, MARGIN) + rect.width
                self._open_across(whole.right, room)
                rect = Box(whole.right + room - rect.width, whole.y, rect.width, max(rect.height, whole.height))
                lanes.append(key)
        self.rects[key] = rect

    def _needed(self, site_id: str) -> Box:
        """Return the site's frame, enlarged for its members and its pool."""
        members = (padded(rect) for rect in self._of(site_members(self.after, site_id)))
        pool = map(padded, pool_room(self.after, site_id, self.rects))
        return bounding_box([self.rects[site_id], *members, *pool])

    def _widen(self, site_id: str, dx: int) -> None:
        frame = self.rects[site_id]
        self._open_across(frame.right, dx)
        self.rects[site_id] = Box(frame.x, frame.y, frame.width + dx, frame.height)

    def _open_across(self, edge: int, dx: int) -> None:
        """Move everything whose middle is to the right of the edge; a site takes its contents along."""
        for key in [key for key in self.rects if key not in self.homes and _middle(self.rects[key]) > edge]:
            self._move([key, *self._inside(key)], dx, 0)
        self._move_waypoints(Box(edge, 0, dx, 0))

    def _deepen(self, row: list[str], dy: int) -> None:
        """Move the bottom edge of level sites, and everything below it."""
        edge = bounding_box(self._of(row)).bottom
        for key in [key for key in self.rects if key not in self.homes and self.rects[key].y >= edge]:
            self._move([key, *self._inside(key)], 0, dy)
        self._move_waypoints(Box(0, edge, 0, dy))
        for key in row:
            frame = self.rects[key]
            self.rects[key] = Box(frame.x, frame.y, frame.width, max(frame.height + dy, 1))

    def _move_waypoints(self, opening: Box) -> None:
        """Move the waypoints beyond the corner of the opening by its size."""

        def moved(point: Waypoint) -> Waypoint:
            x = point.x + opening.width if point.x > opening.x else point.x
            y = point.y + opening.height if point.y > opening.y else point.y
            return Waypoint(x=x, y=y)

        self.routes = tuple(route.evolve(waypoints=tuple(map(moved, route.waypoints))) for route in self.routes)

    def _met_before(self, key: str, other: str) -> bool:
        return key in self.old and other in self.old and self.old[key].meets(self.old[other])

    def _move(self, keys: Iterable[str], dx: int, dy: int) -> None:
        for key in keys:
            self.rects[key] = self.rects[key].moved(dx, dy)

    def _inside(self, site_id: str) -> list[str]:
        return [key for key, home in self.homes.items() if home == site_id and key in self.rects]

    def _of(self, keys: Iterable[str]) -> list[Box]:
        return [self.rects[key] for key in keys if key in self.rects]


def _homes(design: Design) -> dict[str, str]:
    """Return the site of each symbol that has one."""
    return {key: site.id for site in design.sites for key in site_members(design, site.id)}


def _middle(rect: Box) -> int:
    return rect.x + rect.width // 2


def _is_centred(rect: Box, frame: Box) -> bool:
    return abs(_middle(rect) - _middle(frame)) <= COLUMN_GAP // 2


def _is_beside(rect: Box, block: Box) -> bool:
    """Whether the rectangle is to the right of the block, and not below it."""
    return rect.x >= block.right and rect.y < block.bottom


def _holds(frame: Box, rect: Box) -> bool:
    return frame.holds(_middle(rect), rect.y + rect.height // 2)
