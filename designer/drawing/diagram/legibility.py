"""Choose the smallest text size of a diagram, so that it is readable at the scale at which it is shown.

Text on a screen should measure at least 11 pixels. At a zoom of 50 %, the *least text* is therefore 22 points of the
scene. The diagram is composed again with that size, and each symbol leaves out the text that no longer fits. A least
text of 0 means full detail.
"""

from collections.abc import Callable
from functools import cache
from math import ceil

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import USUAL_SIZE
from designer.drawing.graphics.scene import Scene

SCREEN_TEXT = 11.0
"""Smallest text on a screen, in pixels."""
PAPER_TEXT = 7.4
"""Smallest text on A4, in points; the shorter Letter page reduces it to 7."""
SIMPLE_TEXT = USUAL_SIZE + 1
"""The smallest text at which the cards have their simple form, which exports and documents always use."""
LARGEST_TEXT = 48.0
"""The largest text that the cards have room for."""

_FINEST_TEXT = 7.6
"""The smallest text of a diagram in full detail."""


def least_text_at(scale: float, readable: float = SCREEN_TEXT) -> float:
    """Return the text size that measures ``readable`` or more at this scale; 0 if the full detail does."""
    needed = readable / scale
    return 0.0 if needed <= _FINEST_TEXT else min(max(float(ceil(needed)), USUAL_SIZE), LARGEST_TEXT)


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


def legible_scene(
    compose_with: Callable[[float], Scene], width: float, height: float, readable: float = SCREEN_TEXT
) -> Scene:
    """Return a picture in the simple form, with text that is legible when the picture is fitted into this room.

    ``compose_with`` composes it with a least text, and is called once for each size that is tried.
    """
    composed = cache(compose_with)

    def scene_at(least_text: float) -> Scene:
        return composed(max(least_text, SIMPLE_TEXT))

    return scene_at(least_text_in(lambda least: scene_at(least).bounds, width, height, readable))


def fitting_scale(box: Rect, width: float, height: float) -> float:
    """Return the scale at which the box just fits the room."""
    return min(max(width, 1.0) / max(box.width, 1.0), max(height, 1.0) / max(box.height, 1.0))
