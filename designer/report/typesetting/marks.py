"""Draw scene marks on a ReportLab canvas, without measuring or wrapping.

Pitfalls handled here: the PDF y axis points up (one flip at the root, text flipped back); ReportLab embeds only
TrueType outlines (the bundled fonts have them); default caps, joins and winding differ between surfaces (all are set
explicitly); opacity applies to each mark, not to a flattened group.
"""

from collections.abc import Iterable
from typing import assert_never

from reportlab.pdfgen.canvas import FILL_NON_ZERO, Canvas
from reportlab.pdfgen.pathobject import PDFPathObject

from designer.drawing.graphics.geometry import Curve, Transform
from designer.drawing.graphics.ink import Palette, Role
from designer.drawing.graphics.marks import Group, Mark, Path, Text
from designer.report.fonts.embedding import register_fonts

_BUTT_CAP = 0
_MITER_JOIN = 0
_MITER_LIMIT = 10
_OPERATORS = {"M": "%.4f %.4f m", "L": "%.4f %.4f l", "C": "%.4f %.4f %.4f %.4f %.4f %.4f c", "Z": "h"}


def draw_marks(
    canvas: Canvas, marks: Iterable[Mark], palette: Palette, *, left: float, top: float, scale: float = 1.0
) -> None:
    """Draw the marks with their origin at ``left``, ``top`` in page coordinates (y up).

    The canvas state is preserved.
    """
    register_fonts()
    canvas.saveState()
    canvas.transform(scale, 0, 0, -scale, left, top)
    canvas.setLineCap(_BUTT_CAP)
    canvas.setLineJoin(_MITER_JOIN)
    canvas.setMiterLimit(_MITER_LIMIT)
    _Pen(canvas, palette).draw(marks, 1.0)
    canvas.restoreState()


class _Pen:
    def __init__(self, canvas: Canvas, palette: Palette) -> None:
        self._canvas = canvas
        self._palette = palette

    def draw(self, marks: Iterable[Mark], opacity: float) -> None:
        for mark in marks:
            match mark:
                case Path():
                    self._draw_path(mark)
                case Text():
                    self._draw_text(mark)
                case Group():
                    self._draw_group(mark, opacity)
                case _:
                    assert_never(mark)

    def _draw_group(self, group: Group, opacity: float) -> None:
        self._canvas.saveState()
        if group.transform != Transform():
            matrix = group.transform
            self._canvas.transform(matrix.a, matrix.b, matrix.c, matrix.d, matrix.e, matrix.f)
        inner = opacity * group.opacity
        if inner != opacity:
            self._canvas.setFillAlpha(inner)
            self._canvas.setStrokeAlpha(inner)
        self.draw(group.marks, inner)
        self._canvas.restoreState()

    def _draw_path(self, path: Path) -> None:
        if path.fill is not None:
            self._set_fill(path.fill)
        if path.stroke is not None:
            self._canvas.setStrokeColorRGB(*self._palette.rgb(path.stroke.role))
            self._canvas.setLineWidth(path.stroke.width)
            self._canvas.setDash(list(path.stroke.dash))
        self._canvas.drawPath(
            _outline(path.curve),
            stroke=int(path.stroke is not None),
            fill=int(path.fill is not None),
            fillMode=FILL_NON_ZERO,
        )

    def _draw_text(self, text: Text) -> None:
        canvas = self._canvas
        canvas.saveState()
        canvas.transform(1, 0, 0, -1, text.origin.x, text.origin.y)
        self._set_fill(text.role)
        canvas.setFont(text.face.value, text.size)
        canvas.drawString(0, 0, text.text)
        canvas.restoreState()

    def _set_fill(self, role: Role) -> None:
        self._canvas.setFillColorRGB(*self._palette.rgb(role))


def _outline(curve: Curve) -> PDFPathObject:
    """Write the path operators directly: ReportLab's formatting of each number takes a third of a video's drawing."""
    operators = " ".join(["n", *(_OPERATORS[verb] for verb in curve.verbs)])
    return PDFPathObject([operators % curve.coordinates])
