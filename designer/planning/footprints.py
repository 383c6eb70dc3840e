"""The rectangle that a symbol covers at its place, in whole points."""

from collections.abc import Iterable, Iterator, Mapping
from functools import reduce

from msgspec import Struct

from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.layout import Place
from designer.model.mediator import Mediator
from designer.model.node import Node
from designer.model.note import Note
from designer.model.site import Site
from designer.model.surroundings import LARGEST_BOX, SMALLEST_BOX, ExternalBox
from designer.model.witness import Witness
from designer.planning.auto_layout import (
    ARRAY_HEIGHT,
    ARRAY_WIDTH,
    BOX_HEIGHT,
    BOX_WIDTH,
    COLUMN_GAP,
    EMPTY_HEIGHT,
    EMPTY_WIDTH,
    MEDIATOR_HEIGHT,
    MEDIATOR_WIDTH,
    NODE_HEIGHT,
    NODE_WIDTH,
    NOTE_HEIGHT,
    NOTE_WIDTH,
    POOL_GAP,
    POOL_HEIGHT,
    SITE_HEAD,
    SITE_PADDING,
    STORAGE_GAP,
    WITNESS_HEIGHT,
    WITNESS_WIDTH,
)


class Box(Struct, frozen=True):
    x: int
    y: int
    width: int
    height: int

    @property
    def right(self) -> int:
        return self.x + self.width

    @property
    def bottom(self) -> int:
        return self.y + self.height

    @property
    def area(self) -> int:
        return self.width * self.height

    def contains(self, other: Box) -> bool:
        return self.x <= other.x and other.right <= self.right and self.y <= other.y and other.bottom <= self.bottom

    def holds(self, x: int, y: int) -> bool:
        """Whether the point is inside the rectangle or on its edge."""
        return self.x <= x <= self.right and self.y <= y <= self.bottom

    def gap(self, x: int, y: int) -> int:
        """Return the Manhattan distance from the point to the rectangle; 0 inside."""
        return max(self.x - x, x - self.right, 0) + max(self.y - y, y - self.bottom, 0)

    def gaps_to(self, other: Box) -> tuple[int, int, int, int]:
        """Return the gaps to ``other`` on the right, below, left and above; negative if it is not on that side."""
        return other.x - self.right, other.y - self.bottom, self.x - other.right, self.y - other.bottom

    def meets(self, other: Box) -> bool:
        """Whether the rectangles overlap; touching edges do not count."""
        return self.x < other.right and other.x < self.right and self.y < other.bottom and other.y < self.bottom

    def around(self, other: Box) -> Box:
        """Return the bounding box of both rectangles."""
        x, y = min(self.x, other.x), min(self.y, other.y)
        return Box(x, y, max(self.right, other.right) - x, max(self.bottom, other.bottom) - y)

    def moved(self, dx: int, dy: int) -> Box:
        return Box(self.x + dx, self.y + dy, self.width, self.height)

    def grown(self, margin: int) -> Box:
        return Box(self.x - margin, self.y - margin, self.width + 2 * margin, self.height + 2 * margin)


NEW_SITE = Box(
    0,
    0,
    2 * SITE_PADDING + 2 * NODE_WIDTH + COLUMN_GAP,
    SITE_HEAD + NODE_HEIGHT + STORAGE_GAP + ARRAY_HEIGHT + 2 * SITE_PADDING,
)
"""A new site has room for two nodes and an array, so it need not grow while they are added."""


def padded(inner: Box) -> Box:
    """Grow a rectangle by a site's header and padding."""
    width, height = inner.width + 2 * SITE_PADDING, inner.height + SITE_HEAD + SITE_PADDING
    return Box(inner.x - SITE_PADDING, inner.y - SITE_HEAD, width, height)


def bounding_box(boxes: Iterable[Box]) -> Box:
    return reduce(Box.around, boxes)


_SIZES: dict[type, tuple[int, int]] = {
    Node: (NODE_WIDTH, NODE_HEIGHT),
    Array: (ARRAY_WIDTH, ARRAY_HEIGHT),
    Witness: (WITNESS_WIDTH, WITNESS_HEIGHT),
    Mediator: (MEDIATOR_WIDTH, MEDIATOR_HEIGHT),
    Note: (NOTE_WIDTH, NOTE_HEIGHT),
}


def box_size(box: ExternalBox) -> tuple[int, int]:
    return box.width or BOX_WIDTH, box.height or BOX_HEIGHT


def size_fields(width: int, height: int) -> dict[str, int | None]:
    """Return the fields that give a box this size, or the nearest that it may have."""
    width = min(max(width, SMALLEST_BOX[0]), LARGEST_BOX[0])
    height = min(max(height, SMALLEST_BOX[1]), LARGEST_BOX[1])
    # The default size is stored as None.
    stored_width = None if width == BOX_WIDTH else width
    stored_height = None if height == BOX_HEIGHT else height
    return {"width": stored_width, "height": stored_height}


def footprint(element: Element, place: Place) -> Box:
    if type(element) is ExternalBox:
        width, height = box_size(element)
        if element.is_frame:
            return Box(place.x, place.y, place.width or width, place.height or height)
        return Box(place.x, place.y, width, height)
    width, height = _SIZES.get(type(element), (EMPTY_WIDTH, EMPTY_HEIGHT))
    if type(element) in {Site, Note}:
        width, height = place.width or width, place.height or height
    return Box(place.x, place.y, width, height)


def pool_bands(design: Design, rects: Mapping[str, Box]) -> Iterator[Box]:
    """Yield what each pool covers, given the ``rects`` of the sites and nodes: its sites' width, below the nodes."""
    nodes = [rects[node.id] for node in design.nodes if node.id in rects]
    for pool in design.pools:
        racks = [rects[node.site] for node in design.nodes if pool.site in {None, node.site} and node.site in rects]
        if racks:
            span = bounding_box(racks)
            top = max(node.bottom for node in nodes if node.y < span.bottom)
            yield Box(span.x, top + POOL_GAP, span.width, POOL_HEIGHT)


def band_cards(design: Design, rects: Mapping[str, Box]) -> dict[str, Box]:
    """Return the card of each pool by its id: its band, less the padding of the sites."""
    cards = {}
    for pool, band in zip(design.pools, pool_bands(design, rects), strict=False):
        cards[pool.id] = Box(band.x + SITE_PADDING, band.y, band.width - 2 * SITE_PADDING, band.height)
    return cards


def band_ids(design: Design, site_id: str) -> list[str]:
    """Return the ids of the pools that are drawn in the site."""
    return [pool.id for pool in design.pools if pool.site in {None, site_id}]


def pool_room(design: Design, site_id: str, rects: Mapping[str, Box]) -> list[Box]:
    """Return the room below a site's nodes that its pool needs; nothing if it has no pool."""
    nodes = [rects[node.id] for node in design.nodes_in(site_id) if node.id in rects]
    if not nodes or not band_ids(design, site_id):
        return []
    block = bounding_box(nodes)
    return [Box(block.x, block.bottom + POOL_GAP, block.width, POOL_HEIGHT)]
