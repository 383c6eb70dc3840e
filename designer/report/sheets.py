"""Print a diagram on one sheet, or tile it across several as a poster. Units are points."""

import io
from enum import StrEnum
from math import ceil, floor

from msgspec import Struct
from reportlab.pdfgen.canvas import Canvas

from designer.base.texts import Translator, msg
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import PRINT, Face, Role
from designer.drawing.graphics.scene import Scene
from designer.report.fonts.embedding import register_fonts
from designer.report.paper import MILLIMETRE
from designer.report.picture import MARGIN
from designer.report.typesetting.marks import draw_marks

EDGE = 34.0
"""12 mm, which exceeds the unprintable margin of office printers."""
_FOOT, _FOOT_TEXT = 22.0, 8.0
_TRIM = 10.0


class SheetSize(StrEnum):
    """ISO 216 and North American paper sizes."""

    A4 = "A4"
    A3 = "A3"
    A2 = "A2"
    A1 = "A1"
    LETTER = "Letter"
    TABLOID = "Tabloid"

    @property
    def size(self) -> tuple[float, float]:
        """Width and height in portrait orientation."""
        width, height = _MILLIMETRES[self]
        return width * MILLIMETRE, height * MILLIMETRE


_MILLIMETRES = {
    SheetSize.A4: (210, 297),
    SheetSize.A3: (297, 420),
    SheetSize.A2: (420, 594),
    SheetSize.A1: (594, 841),
    SheetSize.LETTER: (215.9, 279.4),
    SheetSize.TABLOID: (279.4, 431.8),
}


class Tiling(Struct, frozen=True):
    """A tiling: sheet size, scale, and the number of columns and rows."""

    width: float
    height: float
    scale: float
    columns: int
    rows: int

    @property
    def room(self) -> tuple[float, float]:
        """The width and height available to the diagram on one sheet."""
        return self.width - 2 * EDGE, self.height - 2 * EDGE - _FOOT


def divide(view: Rect, paper: SheetSize, across: int = 1) -> Tiling:
    """Choose the orientation that needs the fewest sheets, then the one with the largest scale.

    On a single sheet the diagram is never enlarged; a poster fills the width of ``across`` sheets.
    """
    short, tall = paper.size
    tilings = [_division(view, width, height, across) for width, height in ((short, tall), (tall, short))]
    return min(tilings, key=lambda tiling: (tiling.columns * tiling.rows, -tiling.scale))


def on_paper(
    scene: Scene,
    paper: SheetSize,
    translator: Translator,
    *,
    view: Rect | None = None,
    across: int = 1,
    title: str = "",
) -> bytes:
    """Render the scene, or the part in ``view``, as a reproducible PDF for printing."""
    view = (scene.bounds.grown(MARGIN) if view is None else view).whole()
    division = divide(view, paper, across)
    register_fonts()
    target = io.BytesIO()
    size = (division.width, division.height)
    canvas = Canvas(target, pagesize=size, invariant=1, initialFontName=Face.REGULAR.value)
    canvas.setTitle(title)
    count = division.columns * division.rows
    for number in range(count):
        _draw_tile(canvas, scene, view, division, number=number)
        canvas.setFont(Face.REGULAR.value, _FOOT_TEXT)
        canvas.setFillColorRGB(*PRINT.rgb(Role.DIM))
        canvas.drawString(EDGE, EDGE, title)
        if count > 1:
            place = translator.render(msg("sheet {number} of {count}", number=number + 1, count=count))
            canvas.drawRightString(division.width - EDGE, EDGE, place)
        canvas.showPage()
    canvas.save()
    return target.getvalue()


def _division(view: Rect, width: float, height: float, across: int) -> Tiling:
    room_width, room_height = width - 2 * EDGE, height - 2 * EDGE - _FOOT
    if across == 1:
        scale = min(1.0, room_width / max(view.width, 1.0), room_height / max(view.height, 1.0))
        return Tiling(width, height, scale, 1, 1)
    scale = across * room_width / max(view.width, 1.0)
    return Tiling(width, height, scale, across, max(1, ceil(view.height * scale / room_height - 1e-6)))


def _draw_tile(canvas: Canvas, scene: Scene, view: Rect, division: Tiling, *, number: int) -> None:
    """Draw one tile, clipped to the printable area."""
    row, column = divmod(number, division.columns)
    room_width, room_height = division.room
    scale = division.scale
    part = Rect(
        view.x + column * room_width / scale,
        view.y + row * room_height / scale,
        room_width / scale,
        room_height / scale,
    )
    left, top = EDGE, division.height - EDGE
    shown_width = min(room_width, (view.right - part.x) * scale)
    shown_height = min(room_height, (view.bottom - part.y) * scale)
    is_single = division.columns * division.rows == 1
    if is_single:
        left += floor((room_width - shown_width) / 2)
        top -= floor((room_height - shown_height) / 2)
    canvas.saveState()
    path = canvas.beginPath()
    path.rect(left, top - shown_height, shown_width, shown_height)
    canvas.clipPath(path, stroke=0, fill=0)
    seen = [mark for item in scene.items if item.bounds.overlaps(part) for mark in item.marks]
    draw_marks(canvas, seen, PRINT, left=left - part.x * scale, top=top + part.y * scale, scale=scale)
    canvas.restoreState()
    if not is_single:
        _draw_crop_marks(canvas, Rect(left, top - shown_height, shown_width, shown_height))


def _draw_crop_marks(canvas: Canvas, area: Rect) -> None:
    """Draw crop marks at the corners."""
    canvas.setLineWidth(0.4)
    canvas.setStrokeColorRGB(*PRINT.rgb(Role.DIM))
    for x, away in ((area.x, -1), (area.right, 1)):
        for y, up in ((area.y, -1), (area.bottom, 1)):
            canvas.line(x + 3 * away, y, x + _TRIM * away, y)
            canvas.line(x, y + 3 * up, x, y + _TRIM * up)
