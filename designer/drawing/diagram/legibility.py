"""Choose the smallest text size of a diagram, so that it is readable at the scale at which it is shown."""

from collections.abc import Callable

from designer.drawing.graphics.geometry import Rect

SCREEN_TEXT = 11.0
"""Smallest text on a screen, in pixels."""
PAPER_TEXT = 7.0
"""Smallest text on paper, in points."""
LARGEST_TEXT = 48.0
"""The largest text that the cards have room for."""

_FINEST_TEXT = 7.6
"""The smallest text of a diagram in full detail."""
_SIZES = (11.0, 12.0, 13.0, 14.0, 15.0, 16.0, 18.0, 20.0, 22.0, 24.0, 26.0, 28.0, 32.0, 36.0, 40.0, 44.0, LARGEST_TEXT)
"""Few sizes, so that a zoom rarely composes anew."""


def least_text_at(scale: float, readable: float = SCREEN_TEXT) -> float:
    """Return the text size that measures ``readable`` or more at this scale; 0 if the full detail does."""
    needed = readable / scale
    return 0.0 if needed <= _FINEST_TEXT else next((size for size in _SIZES if size >= needed), LARGEST_TEXT)


def least_text_in(
    bounds_at: Callable[[float], Rect], width: float, height: float, readable: float = SCREEN_TEXT
) -> float:
    """Return the text size for a picture fitted into this room, given its bounds for each text size.

    Fixed-point iteration: larger text makes the legend larger, and so the scale smaller.
    """
    least = 0.0
    while (needed := least_text_at(fitting_scale(bounds_at(least), width, height), readable)) > least:
        least = needed
    return least


def fitting_scale(box: Rect, width: float, height: float) -> float:
    """Return the scale at which the box just fits the room."""
    return min(max(width, 1.0) / max(box.width, 1.0), max(height, 1.0) / max(box.height, 1.0))
