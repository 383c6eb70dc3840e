"""Find room for a diagram where a master's body is small, but the slide around it is empty."""

from collections.abc import Iterator, Sequence

from designer.drawing.graphics.geometry import Rect
from designer.report.contrast import contrast
from designer.report.office.powerpoint.backdrop import Backdrop

_STEP = 8.0
_MARGIN = 32.0
_SAME_GROUND_CONTRAST = 1.05
"""The contrast up to which two colours are taken for the same ground."""


def free_room(body: Rect, taken: Sequence[Rect], backdrop: Backdrop, assumed: str) -> Rect:
    """Grow the body on all sides until it meets artwork, a box that is ``taken`` or the slide's margin."""
    page = backdrop.box.grown(-_MARGIN)
    darkest, _middle, lightest = backdrop.grounds(body, assumed)

    def is_empty(strip: Rect) -> bool:
        if not page.united(body).contains(strip) or any(strip.overlaps(box) for box in taken):
            return False
        grounds = backdrop.grounds(strip, assumed, stray_share=0.0)
        return (
            contrast(grounds[0], darkest) <= _SAME_GROUND_CONTRAST
            and contrast(grounds[-1], lightest) <= _SAME_GROUND_CONTRAST
        )

    room, before = body, None
    while room != before:
        before = room
        for side in range(4):
            strip = list(_strips_around(room))[side]
            if is_empty(strip):
                room = room.united(strip)
    return room


def _strips_around(box: Rect) -> Iterator[Rect]:
    yield Rect(box.x - _STEP, box.y, _STEP, box.height)
    yield Rect(box.right, box.y, _STEP, box.height)
    yield Rect(box.x, box.y - _STEP, box.width, _STEP)
    yield Rect(box.x, box.bottom, box.width, _STEP)
