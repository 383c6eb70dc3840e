"""A rounded frame that is interrupted wherever something stands on it."""

from collections.abc import Iterator, Sequence
from itertools import pairwise

from designer.drawing.graphics.geometry import Curve, Point, Rect, joined, rounded_polyline, rounded_rectangle

_SHORTEST_PIECE = 6.0


def interrupted_frame(frame: Rect, radius: float, obstacles: Sequence[Rect]) -> Curve:
    """Return the frame's edge without the stretches that lie within an obstacle."""
    corners = [
        Point(frame.x, frame.y),
        Point(frame.right, frame.y),
        Point(frame.right, frame.bottom),
        Point(frame.x, frame.bottom),
    ]
    on_edge = [obstacle for obstacle in obstacles if not frame.contains(obstacle)]
    runs: list[list[Point]] = []
    for corner, next_corner in pairwise((*corners, corners[0])):
        for start, end in _free_pieces(corner, next_corner, on_edge):
            if runs and runs[-1][-1] == start:
                runs[-1].append(end)
            else:
                runs.append([start, end])
    if runs and runs[-1][-1] == runs[0][0]:
        if len(runs) == 1:
            return rounded_rectangle(frame, radius)
        runs[0] = runs.pop() + runs[0][1:]
    return joined(rounded_polyline(run, radius) for run in runs)


def _free_pieces(start: Point, end: Point, obstacles: Sequence[Rect]) -> list[tuple[Point, Point]]:
    """Return the free stretches of a level or upright side, in its direction."""
    if start.y == end.y:
        blocked = [(rect.x, rect.right) for rect in obstacles if rect.y < start.y < rect.bottom]
        spans = _free_spans(min(start.x, end.x), max(start.x, end.x), blocked)
        pieces = [(Point(low, start.y), Point(high, start.y)) for low, high in spans]
    else:
        blocked = [(rect.y, rect.bottom) for rect in obstacles if rect.x < start.x < rect.right]
        spans = _free_spans(min(start.y, end.y), max(start.y, end.y), blocked)
        pieces = [(Point(start.x, low), Point(start.x, high)) for low, high in spans]
    if start < end:
        return pieces
    return [(high, low) for low, high in reversed(pieces)]


def _free_spans(low: float, high: float, blocked: Sequence[tuple[float, float]]) -> Iterator[tuple[float, float]]:
    for block_start, block_end in (*sorted(blocked), (high, high)):
        free_until = min(block_start, high)
        if free_until - low >= _SHORTEST_PIECE:
            yield low, free_until
        low = max(low, block_end)
