"""Snapping of drags: to the edges and centres of other elements, to equal spacing, or else to the grid."""

from bisect import bisect_left
from collections.abc import Iterable, Iterator

from msgspec import Struct

from designer.app.canvas.overlays.adornments import Guide
from designer.drawing.graphics.geometry import Point
from designer.editing.layout.bounds import Box

GRID = 8
REACH_PIXELS = 6.0


class Snap(Struct, frozen=True):
    """The snapped offset of a drag and the guides to show for it."""

    dx: int
    dy: int
    guides: tuple[Guide, ...] = ()


class SnapTargets:
    """Stationary boxes around a drag, with their snap lines sorted once for binary search."""

    def __init__(self, boxes: Iterable[Box]) -> None:
        self.boxes = tuple(boxes)
        self.turned = tuple(_transposed(box) for box in self.boxes)
        """The same boxes with x and y swapped."""
        self.across = sorted({line for box in self.boxes for line in _snap_lines(box.x, box.width)})
        self.down = sorted({line for box in self.boxes for line in _snap_lines(box.y, box.height)})


def snap_offset(frame: Box, others: Iterable[Box] | SnapTargets, offset: Point, *, scale: float) -> Snap:
    """Snap ``offset`` so that ``frame`` is aligned or evenly spaced with ``others``, or else on the grid.

    Each axis snaps independently, by both edges and the centre. Alignment takes precedence over spacing.
    """
    standing = others if isinstance(others, SnapTargets) else SnapTargets(others)
    reach = REACH_PIXELS / scale
    dx, column = _snap_axis(frame.x, frame.width, standing.across, offset.x, reach=reach)
    dy, row = _snap_axis(frame.y, frame.height, standing.down, offset.y, reach=reach)
    guides: list[Guide] = []
    if column is None:
        dx, gaps = _snap_spacing(_transposed(frame), standing.turned, dx, offset.x, dy, reach=reach, level=True)
        guides += gaps
    if row is None:
        dy, gaps = _snap_spacing(frame, standing.boxes, dy, offset.y, dx, reach=reach, level=False)
        guides += gaps
    moved = Box(frame.x + dx, frame.y + dy, frame.width, frame.height)
    if column is not None:
        met = [box for box in standing.boxes if column in _snap_lines(box.x, box.width)]
        guides.append(
            Guide(Point(column, _bounding_box(met, moved).y), Point(column, _bounding_box(met, moved).bottom))
        )
    if row is not None:
        met = [box for box in standing.boxes if row in _snap_lines(box.y, box.height)]
        guides.append(Guide(Point(_bounding_box(met, moved).x, row), Point(_bounding_box(met, moved).right, row)))
    return Snap(dx, dy, tuple(guides))


def on_grid(value: float) -> int:
    return round(value / GRID) * GRID


def _snap_axis(start: int, length: int, standing: list[int], offset: float, *, reach: float) -> tuple[int, int | None]:
    """Return the snapped offset along one axis and the line it snapped to (None for the grid)."""
    best: tuple[float, int, int] | None = None
    for own in _snap_lines(start, length):
        at = bisect_left(standing, own + offset)
        for line in standing[max(0, at - 1) : at + 1]:
            miss = abs(own + offset - line)
            if miss <= reach and (best is None or miss < best[0]):
                best = (miss, line - own, line)
    if best is not None:
        return best[1], best[2]
    return on_grid(start + offset) - start, None


def _snap_spacing(  # noqa: PLR0913, PLR0917 - one direction of a drag
    frame: Box, boxes: tuple[Box, ...], fallback: int, offset: float, aside: int, *, reach: float, level: bool
) -> tuple[int, list[Guide]]:
    """Return the offset that equalises the gaps to both neighbours or to the next two; else ``fallback``.

    Works on the vertical axis; for the horizontal axis (``level``) the boxes are passed transposed.
    """
    left, right = frame.x + aside, frame.right + aside
    beside = sorted((box for box in boxes if box.x < right and left < box.right), key=lambda box: box.y)
    best: tuple[float, int, int, tuple[tuple[int, int], ...]] | None = None
    for place, gaps in _even_places(frame, beside, frame.y + offset):
        miss = abs(frame.y + offset - place)
        if miss <= reach and (best is None or miss < best[0]):
            best = (miss, place - frame.y, place, gaps)
    if best is None:
        return fallback, []
    middle = (left + right) / 2
    return best[1], [
        Guide(Point(start, middle), Point(end, middle)) if level else Guide(Point(middle, start), Point(middle, end))
        for start, end in best[3]
    ]


def _even_places(frame: Box, beside: list[Box], wanted: float) -> Iterator[tuple[int, tuple[tuple[int, int], ...]]]:
    """Yield positions of the top edge that give equal gaps, with those gaps as intervals."""
    centre = wanted + frame.height / 2
    above = [box for box in beside if box.y + box.height / 2 < centre]
    below = [box for box in beside if box.y + box.height / 2 >= centre]
    if above and below and below[0].y - above[-1].bottom >= frame.height:
        place = (above[-1].bottom + below[0].y - frame.height) // 2
        yield place, ((above[-1].bottom, place), (place + frame.height, below[0].y))
    if len(above) > 1 and (gap := above[-1].y - above[-2].bottom) > 0:
        place = above[-1].bottom + gap
        yield place, ((above[-2].bottom, above[-1].y), (above[-1].bottom, place))
    if len(below) > 1 and (gap := below[1].y - below[0].bottom) > 0:
        place = below[0].y - gap - frame.height
        yield place, ((place + frame.height, below[0].y), (below[0].bottom, below[1].y))


def _transposed(box: Box) -> Box:
    return Box(box.y, box.x, box.height, box.width)


def _snap_lines(start: int, length: int) -> tuple[int, int, int]:
    return start, start + length // 2, start + length


def _bounding_box(boxes: list[Box], moved: Box) -> Box:
    whole = moved
    for box in boxes:
        whole = whole.around(box)
    return whole
