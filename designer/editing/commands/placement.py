"""Layout commands: move, resize, align, distribute, lock, arrange. Only :class:`MoveIntoSite` changes the model."""

from collections import Counter
from collections.abc import Iterator, Sequence
from enum import StrEnum
from functools import reduce
from itertools import combinations
from math import inf

from designer.base.errors import EditRefused
from designer.base.texts import Message, msg
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.layout.framing import (
    with_empty_frames_filled,
    with_fitted_frames,
    with_members,
    with_stored_members,
)
from designer.editing.layout.growth import without_new_overlaps
from designer.editing.layout.shifting import shifted, with_boxes_pinned, with_places
from designer.editing.layout.spacing import with_free_positions
from designer.editing.support import allowed_connections
from designer.editing.support.auto_storage import with_site_pools, with_volumes_following
from designer.editing.support.auto_wiring import with_witness_paths
from designer.editing.support.cabling import cabled
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import (
    captions,
    check_is_link,
    design_for_label,
    element_of,
    in_design,
    in_listing_order,
    with_element,
)
from designer.editing.support.new_elements import with_mediator_paths
from designer.editing.support.removal import without
from designer.editing.undo.command import BaseCommand, MergeKey, refusal
from designer.infrastructure.topology.witness_paths import live_witness_paths
from designer.model.design import Design
from designer.model.layout import Place, Route, Waypoint
from designer.model.mediator import Mediator
from designer.model.note import Note
from designer.model.project import Project
from designer.model.site import Site
from designer.model.surroundings import ExternalBox
from designer.model.witness import Witness
from designer.planning.auto_layout import COLUMN_GAP, ROW_GAP, arrange
from designer.planning.carried_annotations import carried_places

_MAX_PASSES = 24
_MAX_GROWTH = 1.25
"""Maximum factor by which growing sites may widen the span of distributed symbols."""


class MoveElements(DesignCommand, frozen=True):
    """Move or nudge symbols by an offset.

    A site or frame moves with its members, and a link whose two ends move takes its waypoints along. Locked symbols
    stay, even in a moving site. Refused if all selected symbols are locked.
    """

    element_ids: tuple[str, ...]
    dx: int
    dy: int

    @property
    def merge_key(self) -> MergeKey:
        return ("move", self.design_id, self.element_ids)

    def label(self, project: Project) -> Message:
        return msg("Move {what}", what=self._captions(project, *self.element_ids))

    def _dragged(self, project: Project) -> tuple[str, ...]:
        return with_members(project.design(self.design_id), self.element_ids)

    def _edit(self, design: Design) -> Design:
        return moved(design, self.element_ids, dx=self.dx, dy=self.dy)


class MoveIntoSite(DesignCommand, frozen=True):
    """Move nodes, arrays, boxes or the witness share into a site, shifting their symbols by an offset.

    SAN links that would cross sites are removed, and a node left without an array is cabled like its new neighbours. A
    site's witness path is removed if the witness is now in that site. Locked symbols stay in their site; refused if all
    are locked.
    """

    element_ids: tuple[str, ...]
    site_id: str
    dx: int = 0
    dy: int = 0

    def label(self, project: Project) -> Message:
        site = self._captions(project, self.site_id)
        return msg("Move {what} to {site}", what=self._captions(project, *self.element_ids), site=site)

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - DesignCommand interface
        return self.element_ids

    def _edit(self, design: Design) -> Design:
        return moved_into_site(design, self.element_ids, self.site_id, (self.dx, self.dy))


class ResizeSite(DesignCommand, frozen=True):
    """Set the position and size of a site's frame, which always encloses its members."""

    site_id: str
    x: int
    y: int
    width: int
    height: int

    @property
    def merge_key(self) -> MergeKey:
        return ("resize", self.design_id, self.site_id)

    def label(self, project: Project) -> Message:
        return msg("Resize {what}", what=self._captions(project, self.site_id))

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - DesignCommand interface
        return (self.site_id,)

    def _edit(self, design: Design) -> Design:
        site_id = design.site(self.site_id).id
        least = bounds.SMALLEST_SITE
        wanted = Box(self.x, self.y, max(self.width, least[0]), max(self.height, least[1]))
        inner = bounds.contents(design, site_id, bounds.boxes(design))
        return _with_box(design, site_id, wanted if inner is None else wanted.around(inner))


class ResizeNote(DesignCommand, frozen=True):
    """Set the position and size of a note."""

    note_id: str
    x: int
    y: int
    width: int
    height: int

    @property
    def merge_key(self) -> MergeKey:
        return ("resize", self.design_id, self.note_id)

    def label(self, project: Project) -> Message:
        return msg("Resize {what}", what=self._captions(project, self.note_id))

    def _dragged(self, project: Project) -> tuple[str, ...]:  # noqa: ARG002 - DesignCommand interface
        return (self.note_id,)

    def _edit(self, design: Design) -> Design:
        if not isinstance(element_of(design, self.note_id), Note):
            what = design.name_of(self.note_id)
            raise refusal("not-a-note", msg("{what} is not a note.", what=what), self.note_id)
        least = bounds.SMALLEST_NOTE
        return _with_box(
            design, self.note_id, Box(self.x, self.y, max(self.width, least[0]), max(self.height, least[1]))
        )


class Edge(StrEnum):
    """The edge or centre line of the selection's bounding box to align to."""

    LEFT = "left"
    CENTRE = "centre"
    RIGHT = "right"
    TOP = "top"
    MIDDLE = "middle"
    BOTTOM = "bottom"


class LayoutAxis(StrEnum):
    HORIZONTAL = "horizontal"
    VERTICAL = "vertical"


class AlignElements(DesignCommand, frozen=True):
    """Align symbols. A site moves with its members, which are not moved twice if they are selected too.

    Locked symbols stay and define the line. Cards that would overlap are spaced out in their current order. If aligning
    would move cards into another site, each site is aligned separately.
    """

    element_ids: tuple[str, ...]
    edge: Edge

    def label(self, project: Project) -> Message:
        return msg("Align {what}", what=self._captions(project, *self.element_ids))

    def _edit(self, design: Design) -> Design:
        """Refuse fewer than two symbols."""
        known = bounds.places(design)
        is_row = self.edge in {Edge.TOP, Edge.MIDDLE, Edge.BOTTOM}
        selected = tuple(key for key in in_listing_order(design, self.element_ids) if key in known)
        for together in _alignment_groups(design, selected, is_row=is_row):
            design = self._align(design, together, is_row=is_row)
        return design

    def _align(self, design: Design, element_ids: tuple[str, ...], *, is_row: bool) -> Design:
        known, boxes = bounds.places(design), bounds.boxes(design)
        carried = {member for key in element_ids for member in _carried_members(design, key)}
        firm = [boxes[key] for key in element_ids if known[key].locked and key not in carried]
        movable = _movable_boxes(design, element_ids, least=1 if firm else 2)
        frame = bounds.bounding_box(firm or movable.values())
        ways = {key: _to_edge(box, frame, self.edge) for key, box in movable.items()}
        return _shifted_with_members(design, _spaced_out(design, movable, ways, across=is_row))


class DistributeElements(BaseCommand, frozen=True):
    """Equalise the gaps between symbols; the outermost two stay.

    The rounding remainder goes to the first gaps. If a site grows and pushes another aside, distribution is repeated
    over the new width; if that inflates the diagram too much, each site is distributed separately.
    """

    design_id: str
    element_ids: tuple[str, ...]
    axis: LayoutAxis

    def label(self, project: Project) -> Message:
        return msg("Distribute {what}", what=captions(design_for_label(project, self.design_id), self.element_ids))

    def apply(self, project: Project) -> Project:
        """Refuse fewer than three symbols."""
        design = project.design(self.design_id)
        after = self._spread(project, self.element_ids)
        if self._extent(after.design(design.id)) <= _MAX_GROWTH * self._extent(design):
            return after
        selected = _movable_boxes(design, self.element_ids, least=3)
        by_site = (tuple(key for key in bounds.members_of(design, site.id) if key in selected) for site in design.sites)
        several = [own for own in by_site if len(own) > 2]
        if not several:
            raise refusal(
                "other-site", msg("The symbols cannot be distributed evenly without leaving their sites."), *selected
            )
        return reduce(self._spread, several, project)

    def _spread(self, project: Project, element_ids: tuple[str, ...]) -> Project:
        def distributed(design: Design) -> Design:
            boxes = _movable_boxes(design, element_ids, least=3)
            return _shifted_with_members(design, _even_gaps(boxes, horizontal=self.axis is LayoutAxis.HORIZONTAL))

        for _ in range(_MAX_PASSES):
            before, project = project, in_design(project, self.design_id, distributed)
            if project is before:
                break
        return project

    def _extent(self, design: Design) -> int:
        """Return the extent of the symbols along the axis."""
        frame = bounds.bounding_box(_movable_boxes(design, self.element_ids, least=3).values())
        return frame.width if self.axis is LayoutAxis.HORIZONTAL else frame.height


class SetWaypoints(DesignCommand, frozen=True):
    """Route a link through the points, in order from its first end; no points means automatic routing."""

    link_id: str
    points: tuple[tuple[int, int], ...]

    @property
    def merge_key(self) -> MergeKey:
        return ("waypoints", self.design_id, self.link_id)

    def label(self, project: Project) -> Message:
        return msg("Reroute {what}", what=self._captions(project, self.link_id))

    def _edit(self, design: Design) -> Design:
        check_is_link(design, self.link_id)
        route = Route(link=self.link_id, waypoints=tuple(Waypoint(x=x, y=y) for x, y in self.points))
        return design.evolve(layout=design.layout.with_route(route))


class SetLocked(DesignCommand, frozen=True):
    """Lock or unlock symbols; elements without a position are ignored."""

    element_ids: tuple[str, ...]
    locked: bool

    def label(self, project: Project) -> Message:
        what = self._captions(project, *self.element_ids)
        return msg("Lock {what}", what=what) if self.locked else msg("Unlock {what}", what=what)

    def _edit(self, design: Design) -> Design:
        known = bounds.places(design)
        ids = [element_id for element_id in in_listing_order(design, self.element_ids) if element_id in known]
        return with_places(design, [known[element_id].evolve(locked=self.locked) for element_id in ids])


class ArrangeDesign(BaseCommand, frozen=True):
    """Auto-layout the design: sites as lanes, nodes in rows, arrays below, links routed automatically.

    Locked symbols stay and the layout is built around them. A card that would cover one goes to a free position beside
    it, and a site that would overlap a locked one is pushed aside. Symbols and link routes listed in ``stays`` are
    treated as locked for this command only.
    """

    design_id: str
    stays: frozenset[str] = frozenset()

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Arrange the design")

    def apply(self, project: Project) -> Project:

        def arranged(design: Design) -> Design:
            routes = tuple(route for route in design.layout.routes if route.link in self.stays)
            layouts = (
                design.evolve(layout=design.layout.evolve(places=places, routes=routes)) for places in _layouts(design)
            )
            usual = bounds.boxes(design.evolve(layout=arrange(design)))
            cleared = (_with_floating(design, without_new_overlaps(_cleared(it), usual)) for it in layouts)
            return next((candidate for candidate in cleared if _respects_locks(design, candidate)), design)

        if not self.stays:
            return in_design(project, self.design_id, arranged, rearranges=True)
        # Lock them temporarily, so that they do not move with a site that is pushed aside.
        known = bounds.places(project.design(self.design_id))
        held = tuple(key for key in known if key in self.stays and not known[key].locked)
        project = SetLocked(self.design_id, held, locked=True).apply(project)
        project = in_design(project, self.design_id, arranged, rearranges=True)
        return SetLocked(self.design_id, held, locked=False).apply(project)


def _layouts(design: Design) -> Iterator[tuple[Place, ...]]:
    """Yield candidate layouts around the locked symbols, from the tidiest to the least disruptive.

    First the default layout shifted as a whole, then shifted per site, then with the sites that contain locked symbols
    left unchanged.
    """
    locked = {place.element: place for place in design.layout.places if place.locked}
    usual = {place.element: place for place in arrange(design).places}
    groups = [(site.id, *bounds.members_of(design, site.id)) for site in design.sites]
    held = [keys for keys in groups if any(key in locked for key in keys)]
    anchors = {key: place for key, place in locked.items() if not isinstance(design.by_id[key], Note)}
    whole = _shift_to_anchors(usual, anchors)
    yield tuple((whole | locked).values())
    for keys in held:
        whole |= _shift_to_anchors({key: usual[key] for key in keys if key in usual}, anchors)
    yield tuple((whole | locked).values())
    present = bounds.places(design)
    yield tuple((whole | {key: present[key] for keys in held for key in keys} | locked).values())


def _with_floating(before: Design, arranged: Design) -> Design:
    """Put the frames round what they held, and leave the other views as they were."""
    places = carried_places(before, arranged)
    placed = with_places(arranged, [place for place in places if not bounds.is_locked(before, place.element)])
    return with_fitted_frames(placed)


def _shift_to_anchors(usual: dict[str, Place], anchors: dict[str, Place]) -> dict[str, Place]:
    """Shift all positions by the offset that matches the most anchors."""
    offsets = Counter(
        (anchors[key].x - place.x, anchors[key].y - place.y) for key, place in usual.items() if key in anchors
    )
    dx, dy = max(offsets, key=offsets.__getitem__, default=(0, 0))
    return {key: place.evolve(x=place.x + dx, y=place.y + dy) for key, place in usual.items()}


def _respects_locks(before: Design, after: Design) -> bool:
    """Whether all locked symbols are unchanged and no sites newly overlap."""
    old, new = bounds.boxes(before), bounds.boxes(after)
    if any(old[place.element] != new[place.element] for place in before.layout.places if place.locked):
        return False
    pairs = combinations((site.id for site in before.sites), 2)
    return not any(new[a].meets(new[b]) and not old[a].meets(old[b]) for a, b in pairs)


def _cleared(design: Design) -> Design:
    """Move the cards that cover locked symbols to free positions in their sites."""
    boxes = bounds.solid_boxes(design)
    locked = {place.element for place in design.layout.places if place.locked and place.element in boxes}
    sites = {site.id for site in design.sites}
    firm = [boxes[key] for key in locked if key not in sites]
    hidden = [
        key for key, box in boxes.items() if key not in locked | sites and any(box.meets(other) for other in firm)
    ]
    if not hidden:
        return design
    return with_free_positions(design.evolve(layout=design.layout.without(frozenset(hidden))), hidden)


def moved(design: Design, element_ids: tuple[str, ...], *, dx: int, dy: int) -> Design:
    """Move symbols, and sites and frames with their members. Elements without a symbol are ignored.

    A frame without members takes what it is put round.
    """
    known = bounds.places(design)
    selected = [element_id for element_id in in_listing_order(design, element_ids) if element_id in known]
    free = [element_id for element_id in selected if not known[element_id].locked]
    if selected and not free:
        raise locked_error(design, selected)
    free = [key for key in with_members(design, free) if not known[key].locked]
    after = shifted(with_stored_members(design, free) if dx or dy else design, dict.fromkeys(free, (dx, dy)))
    return with_empty_frames_filled(after, free) if dx or dy else after


def locked_error(design: Design, element_ids: Sequence[str]) -> EditRefused:
    if len(element_ids) == 1:
        message = msg("{what} is locked. Unlock it to move it.", what=captions(design, element_ids))
    else:
        message = msg("All selected symbols are locked. Unlock them to move them.")
    return refusal("locked", message, *element_ids)


def moved_into_site(design: Design, element_ids: tuple[str, ...], site_id: str, way: tuple[int, int]) -> Design:
    """Move the elements into the site and shift their symbols by ``way``; locked ones stay in their site."""
    selected = in_listing_order(design, element_ids)
    free = tuple(key for key in selected if not bounds.is_locked(design, key))
    if selected and not free:
        raise locked_error(design, selected)
    after = put_into_site(with_boxes_pinned(design), free, site_id)
    return moved(after, bounds.with_disk(design, free, site_id), dx=way[0], dy=way[1]) if any(way) else after


def put_into_site(design: Design, element_ids: tuple[str, ...], site_id: str) -> Design:
    """Assign nodes, arrays or the witness share to the site, and remove cross-site SAN links.

    Moved nodes are cabled by :func:`designer.editing.support.cabling.cabled`, and the storage of their VMs follows.
    """
    newcomers: list[str] = []
    for element_id in in_listing_order(design, element_ids):
        reason = allowed_connections.move_refusal(design, element_id, site_id)
        if reason is not None:
            raise refusal("cannot-stand-there", reason, element_id, site_id)
        element = element_of(design, element_id)
        if isinstance(element, allowed_connections.SiteMember) and element.site != site_id:
            design = with_element(design, element.evolve(site=site_id))
            design = with_mediator_paths(design) if isinstance(element, Mediator) else design
            design = with_witness_paths(design) if isinstance(element, Witness) else design
            newcomers.append(element_id)
    if all(isinstance(design.by_id[key], ExternalBox) for key in element_ids):
        return design
    carried = {vm.id for vm in design.vms if vm.node in newcomers}
    design = cabled(without(design, _invalid_links(design, newcomers)), newcomers)
    return with_volumes_following(with_site_pools(design) if newcomers else design, carried)


def _invalid_links(design: Design, moved_ids: list[str]) -> tuple[str, ...]:
    """Return the SAN links that now cross sites without a carrier or have one needlessly, and idle witness paths."""
    torn = []
    for link in design.san_links:
        crosses_sites = design.node(link.node).site != design.array(link.array).site
        has_moved = link.node in moved_ids or link.array in moved_ids
        if has_moved and crosses_sites != (link.carried_by is not None):
            torn.append(link.id)
    live = live_witness_paths(design)
    return (*torn, *(path.id for path in design.witness_paths if path not in live))


def _with_box(design: Design, element_id: str, box: Box) -> Design:
    place = bounds.places(design)[element_id]
    if place.locked:
        raise locked_error(design, (element_id,))
    place = place.evolve(x=box.x, y=box.y, width=box.width, height=box.height)
    return with_places(design, [place.evolve(sized_by_hand=isinstance(design.by_id[element_id], Site))])


def _movable_boxes(design: Design, element_ids: tuple[str, ...], *, least: int) -> dict[str, Box]:
    """Return the boxes of the selected unlocked symbols, except members of a selected site."""
    known, boxes = bounds.places(design), bounds.boxes(design)
    selected = [element_id for element_id in in_listing_order(design, element_ids) if element_id in known]
    carried = {member for key in selected if key in boxes for member in _carried_members(design, key)}
    kept = {key: boxes[key] for key in selected if key not in carried and not known[key].locked}
    if not kept and least == 1:
        raise locked_error(design, selected)
    if len(kept) < least:
        raise refusal("too-few", msg("Select at least {least} unlocked symbols.", least=least), *element_ids)
    return kept


def _carried_members(design: Design, element_id: str) -> tuple[str, ...]:
    """Return what a site or frame takes along."""
    if isinstance(design.by_id[element_id], Site):
        return bounds.members_of(design, element_id)
    return with_members(design, (element_id,))[1:]


def _shifted_with_members(design: Design, offsets: dict[str, tuple[int, int]]) -> Design:
    """Move each symbol by its own offset, and the members of a frame by the frame's."""
    moving = {key: offset for key, offset in offsets.items() if any(offset)}
    carried = {}
    for key, offset in moving.items():
        for member in with_members(design, (key,)):
            if not bounds.is_locked(design, member):
                carried[member] = offset
    after = shifted(with_stored_members(design, moving), carried | offsets)
    return with_empty_frames_filled(after, moving)


def _to_edge(box: Box, frame: Box, edge: Edge) -> tuple[int, int]:
    match edge:
        case Edge.LEFT:
            return frame.x - box.x, 0
        case Edge.CENTRE:
            return frame.x + (frame.width - box.width) // 2 - box.x, 0
        case Edge.RIGHT:
            return frame.right - box.right, 0
        case Edge.TOP:
            return 0, frame.y - box.y
        case Edge.MIDDLE:
            return 0, frame.y + (frame.height - box.height) // 2 - box.y
        case Edge.BOTTOM:
            return 0, frame.bottom - box.bottom


def _alignment_groups(design: Design, element_ids: tuple[str, ...], *, is_row: bool) -> list[tuple[str, ...]]:
    """Group the symbols for alignment: all together, or per site if their sites would collide."""
    boxes = bounds.boxes(design)
    inside = {site.id: bounds.members_of(design, site.id) for site in design.sites if site.id not in element_ids}
    by_site = {key: own for key, members in inside.items() if (own := tuple(filter(members.__contains__, element_ids)))}
    spans, _ = _spans({key: boxes[key] for key in by_site}, horizontal=is_row)
    if not any(a < b + other and b < a + own for (a, own), (b, other) in combinations(spans.values(), 2)):
        return [element_ids]
    several = [own for own in by_site.values() if len(own) > 1]
    if not several:
        raise refusal(
            "other-site", msg("The symbols cannot be aligned this way without leaving their sites."), *element_ids
        )
    return several


def _spaced_out(
    design: Design, boxes: dict[str, Box], ways: dict[str, tuple[int, int]], *, across: bool
) -> dict[str, tuple[int, int]]:
    """Adjust the offsets so that cards follow each other in a row or column."""
    spans, _ = _spans(boxes, horizontal=across)
    beside, _ = _spans(boxes, horizontal=not across)
    containers = {element.id for element in design.sites + design.frames}
    cards = sorted((key for key in boxes if key not in containers), key=lambda key: (spans[key][0], beside[key]))
    filed, end = dict(ways), -inf
    for key in cards:
        start, length = spans[key]
        by = int(end) + (COLUMN_GAP if across else ROW_GAP) - start if start < end else 0
        filed[key] = (by, ways[key][1]) if across else (ways[key][0], by)
        end = start + by + length
    return filed


def _spans(boxes: dict[str, Box], *, horizontal: bool) -> tuple[dict[str, tuple[int, int]], list[str]]:
    """Return each symbol's start and length along the axis, and the ids sorted by centre."""
    spans = {key: (box.x, box.width) if horizontal else (box.y, box.height) for key, box in boxes.items()}
    return spans, sorted(spans, key=lambda key: (2 * spans[key][0] + spans[key][1], key))


def _even_gaps(boxes: dict[str, Box], *, horizontal: bool) -> dict[str, tuple[int, int]]:
    spans, order = _spans(boxes, horizontal=horizontal)
    start, (last, last_size) = spans[order[0]][0], spans[order[-1]]
    room = last + last_size - start - sum(size for _, size in spans.values())
    gap, rest = divmod(room, len(order) - 1)
    offsets: dict[str, tuple[int, int]] = {}
    position = start
    for index, key in enumerate(order):
        shift = position - spans[key][0]
        offsets[key] = (shift, 0) if horizontal else (0, shift)
        position += spans[key][1] + gap + (1 if index < rest else 0)
    return offsets
