"""Collision avoidance for dragged symbols: find the best free position near the requested one.

Obstacles are determined here too, so that a move, a copy and their previews agree.
"""

from bisect import bisect_left, bisect_right
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import chain
from math import hypot, inf

from msgspec import Struct

from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.model.design import Design
from designer.model.note import Note
from designer.model.witness import Witness
from designer.planning.auto_layout import COLUMN_GAP, ROW_GAP, SITE_HEAD, SITE_PADDING

_DEPTH_COST = 3
"""Weight of vertical growth: a site should grow sideways rather than down towards its arrays."""
_PUSH_COST = 40
"""Extra cost of pushing another site aside; kept low, or symbols dropped on the right would jump to the left."""
_MISALIGNMENT_COST = 320
"""Penalty in points for leaving both the row and the column of the covered symbol, inside a site."""

_MAX_REGIONS = 8_000
"""Above this many forbidden regions, collision avoidance is too slow for dragging and is skipped."""


class _ForbiddenRegion(Struct, frozen=True):
    """The range of offsets at which a moving symbol overlaps a fixed one or comes too close to it.

    ``row`` and ``column`` are the offsets that align the two.
    """

    left: int
    right: int
    top: int
    bottom: int
    column: int
    row: int


class FreeSpace:
    """The collision-free offsets for a set of symbols that move together."""

    def __init__(
        self,
        pairs: Iterable[tuple[Box, Box]],
        *,
        gaps: tuple[int, int] = (COLUMN_GAP, ROW_GAP),
        frame: Box | None = None,
        block: Box | None = None,
        neighbours: Sequence[Box] = (),
    ) -> None:
        """``pairs`` pairs each moving box with each of its obstacles; ``gaps`` is the clearance between them.

        ``frame`` is the target site and ``block`` the bounding box of the moving symbols. Growing the frame is
        penalised, especially over its ``neighbours``.
        """
        across, down = self._gaps = gaps
        # Symbols on a grid produce many identical regions, hence the set.
        regions = {
            (
                still.x - own.right - across,
                still.right - own.x + across,
                still.y - own.bottom - down,
                still.bottom - own.y + down,
                still.x - own.x,
                still.y - own.y,
            )
            for own, still in pairs
        }
        self._forbidden = (
            [_ForbiddenRegion(*edges) for edges in sorted(regions)] if len(regions) <= _MAX_REGIONS else []
        )
        self._starts = [region.left for region in self._forbidden]
        self._widest = max((region.right - region.left for region in self._forbidden), default=0)
        self._frame, self._block, self._neighbours = frame, block, neighbours

    def nearest(self, dx: int, dy: int, *, across: bool = True, down: bool = True) -> tuple[int, int]:
        """Return the offset unchanged if nothing overlaps (narrow gaps are allowed), else the best free one nearby.

        The best offset keeps the standard gaps and is close. Inside a site it also minimises growth and aligns with the
        covered symbol. Ties go to the right. ``across=False`` keeps the column, ``down=False`` the row.
        """
        covered = self._covered(dx, dy)
        if not covered:
            return dx, dy
        columns, rows = {region.column for region in covered}, {region.row for region in covered}
        inner_columns, inner_rows = self._padding_offsets()
        best, least = (dx, dy), inf
        edges = chain.from_iterable((region.left, region.right) for region in self._forbidden)
        for x in sorted({dx, *columns, *inner_columns, *edges} if across else {dx}, key=lambda x: (abs(x - dx), -x)):
            if abs(x - dx) >= least:
                break
            for y in self._free_rows(x, {dy, *rows, *inner_rows}) if down else self._free_rows(x, {dy}, edges=False):
                cost = hypot(x - dx, y - dy)
                if cost < least:
                    in_line = self._frame is None or x in columns or y in rows
                    cost += self._resize_penalty(x, y) + (0 if in_line else _MISALIGNMENT_COST)
                if cost < least:
                    best, least = (x, y), cost
        return best

    def _covered(self, dx: int, dy: int) -> list[_ForbiddenRegion]:
        """Return the regions in which this offset causes an actual overlap, ignoring the gaps."""
        across, down = self._gaps
        return [
            region
            for region in self._regions_at(dx)
            if region.left + across < dx < region.right - across and region.top + down < dy < region.bottom - down
        ]

    def _regions_at(self, x: int) -> Iterator[_ForbiddenRegion]:
        """Return the forbidden regions that span this horizontal offset."""
        first, last = bisect_left(self._starts, x - self._widest), bisect_right(self._starts, x)
        return (region for region in self._forbidden[first:last] if region.left < x < region.right)

    def _free_rows(self, x: int, wanted: set[int], *, edges: bool = True) -> list[int]:
        """Return the wanted vertical offsets that are free at ``x``, plus the edges of the blocked intervals."""
        spans: list[tuple[int, int]] = []
        for start, end in sorted((region.top, region.bottom) for region in self._regions_at(x)):
            if spans and start < spans[-1][1]:
                spans[-1] = (spans[-1][0], max(end, spans[-1][1]))
            else:
                spans.append((start, end))
        free = [y for y in sorted(wanted) if not _in_spans(spans, y)]
        return [*free, *chain.from_iterable(spans)] if edges else free

    def _padding_offsets(self) -> tuple[tuple[int, ...], tuple[int, ...]]:
        """Return the offsets at which the moving block touches the padding of its site from inside."""
        frame, block = self._frame, self._block
        if frame is None or block is None:
            return (), ()
        columns = frame.x + SITE_PADDING - block.x, frame.right - SITE_PADDING - block.right
        return columns, (frame.y + SITE_HEAD - block.y, frame.bottom - SITE_PADDING - block.bottom)

    def _resize_penalty(self, dx: int, dy: int) -> int:
        """Penalty for enlarging the site frame."""
        frame, block = self._frame, self._block
        if frame is None or block is None:
            return 0
        grown = frame.around(bounds.padded(Box(block.x + dx, block.y + dy, block.width, block.height)))
        pushes = any(grown.meets(other) and not frame.meets(other) for other in self._neighbours)
        return grown.width - frame.width + _DEPTH_COST * (grown.height - frame.height) + (_PUSH_COST if pushes else 0)


def free_space_for(
    design: Design, element_ids: Iterable[str], *, site_id: str | None = None, copied: bool = False
) -> FreeSpace:
    """Build the collision model for symbols that are moved or ``copied``, optionally into a site.

    A member of a site avoids the other members and symbols outside all sites; whole sites are pushed apart separately.
    A witness outside all sites also avoids the site frames, and a note avoids their headers. With two clusters,
    a witness stays out of the frame round the nodes.
    """
    requested = tuple(element_ids) if copied else _movable(design, element_ids, site_id)
    members = {site.id: bounds.members_of(design, site.id) for site in design.sites}
    site_of = {member: site for site, inside in members.items() for member in inside}

    # A site takes its members along, so only the other symbols look for a place. A copy vacates nothing.
    carried = {member for key in requested for member in members.get(key, ())}
    unhindered = members.keys() | carried | design.floating_ids
    moving = [key for key in requested if key not in unhindered]
    vacated = set() if copied else carried | set(requested)
    boxes = bounds.solid_boxes(design)
    obstacles = _Obstacles(design, boxes, members, vacated)

    pairs: list[tuple[Box, Box]] = []
    targets: set[str | None] = set()
    for key in moving:
        joins_site = site_id is not None and not isinstance(design.by_id[key], Note)
        home = site_id if joins_site else site_of.get(key)
        targets.add(home)
        avoided = obstacles.outside_sites(key) if home is None else obstacles.in_site(key, home)
        pairs += [(boxes[key], obstacle) for obstacle in avoided]

    # A site's frame counts only if all symbols go into that site.
    target = targets.pop() if len(targets) == 1 else None
    if target is None:
        return FreeSpace(pairs)
    frame = bounds.frame_without(design, target, tuple(vacated))
    neighbours = [boxes[site] for site in members if site != target]
    return FreeSpace(pairs, frame=frame, block=bounds.bounding_box(boxes[key] for key in moving), neighbours=neighbours)


def _in_spans(spans: Sequence[tuple[int, int]], y: int) -> bool:
    """Whether the offset is inside one of the spans, which are disjoint and sorted."""
    at = bisect_left(spans, (y, y)) - 1
    return at >= 0 and y < spans[at][1]


def _movable(design: Design, element_ids: Iterable[str], site_id: str | None) -> tuple[str, ...]:
    """Return the symbols that are not locked, with any witness disk that follows them into the site."""
    locked = {place.element for place in design.layout.places if place.locked}
    unlocked = tuple(key for key in element_ids if key not in locked)
    if site_id is None:
        return unlocked
    return bounds.with_disk(design, unlocked, site_id)


class _Obstacles:
    """What a moved symbol must avoid. ``members`` lists each site's symbols, and ``vacated`` those that move away."""

    def __init__(
        self, design: Design, boxes: Mapping[str, Box], members: Mapping[str, Sequence[str]], vacated: set[str]
    ) -> None:
        self._design = design
        self._boxes = boxes
        self._members = members
        self._staying = {key: box for key, box in boxes.items() if key not in members and key not in vacated}
        enclosed = set(chain.from_iterable(members.values()))
        self._loose = [box for key, box in self._staying.items() if key not in enclosed]

    def in_site(self, element_id: str, site_id: str) -> list[Box]:
        design = self._design
        obstacles = self._loose + self._staying_among(self._members[site_id])
        if design.replica and isinstance(design.by_id[element_id], Witness):
            nodes = self._staying_among(node.id for node in design.nodes_in(site_id))
            if nodes:
                obstacles.append(bounds.bounding_box(nodes))
        return obstacles

    def outside_sites(self, element_id: str) -> list[Box]:
        frames = [self._boxes[site_id] for site_id in self._members]
        if isinstance(self._design.by_id[element_id], Note):
            headers = [Box(frame.x, frame.y, frame.width, SITE_HEAD) for frame in frames]
            return [*self._staying.values(), *headers]
        return [*self._staying.values(), *frames]

    def _staying_among(self, element_ids: Iterable[str]) -> list[Box]:
        return [self._staying[key] for key in element_ids if key in self._staying]
