"""The sign of an array or a pool beside its name: one large drum, or small ones in a dashed frame."""

from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Mark, Path
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.pictograms import DRUM_ASPECT, drum

_POOL_ASPECT, _POOL_DRUMS = 2.0, 3


def store_sign(
    corner: Point, height: float, *, is_pool: bool, is_writable: bool = True, health: Health = Health.UP
) -> tuple[Rect, tuple[Mark, ...]]:
    """Return the sign's box and its marks."""
    if not is_pool:
        box = Rect(*corner, DRUM_ASPECT * height, height)
        return box, drum(box, is_writable=is_writable, health=health)
    box = Rect(*corner, _POOL_ASPECT * height, height)
    marks = [pool_frame(box)]
    for place in pool_drums(box, _POOL_DRUMS):
        marks += drum(place, is_writable=is_writable, health=health)
    return box, tuple(marks)


def pool_frame(box: Rect) -> Mark:
    width = box.height / 25
    return Path(rounded_rectangle(box, 4 * width), None, Stroke(Role.REPLICATION, width, (3 * width, 2 * width)))


def pool_drums(box: Rect, count: int) -> list[Rect]:
    """Return the places of a row of drums inside a pool's frame."""
    margin = 0.08 * box.height
    pitch = (box.width - 2 * margin) / count
    width = min(0.6 * box.height, 0.85 * pitch)
    height = width / DRUM_ASPECT
    first = Rect(box.x + margin + (pitch - width) / 2, box.centre.y - height / 2, width, height)
    return [first.moved(number * pitch, 0) for number in range(count)]
