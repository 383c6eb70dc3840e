"""The released grid of equally wide VM chips. The diagram now gives each chip the width of its name."""

from designer.drawing.graphics.geometry import Rect
from designer.drawing.symbols.node import CHIPS_TOP, PADDING
from designer.drawing.symbols.vm import CHIP_HEIGHT
from designer.planning.auto_layout import NODE_WIDTH

CHIP_GAP = 4.0
_ROWS = 2


def chip_slots(count: int, widest: float) -> tuple[Rect, ...]:
    """Return at most two rows of slots: three to a row if chips of width ``widest`` fit, else two."""
    columns = 3 if widest <= _width(3) else 2
    width = _width(columns)
    slots = []
    for number in range(min(count, _ROWS * columns)):
        row, column = divmod(number, columns)
        top = CHIPS_TOP + row * (CHIP_HEIGHT + CHIP_GAP)
        slots.append(Rect(PADDING + column * (width + CHIP_GAP), top, width, CHIP_HEIGHT))
    return tuple(slots)


def _width(columns: int) -> float:
    return (NODE_WIDTH - 2 * PADDING - (columns - 1) * CHIP_GAP) / columns
