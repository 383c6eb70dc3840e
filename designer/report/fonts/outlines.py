"""The outlines of a bundled font's letters, for a word that must be seen but not be text."""

from io import BytesIO

from fontTools.pens.basePen import BasePen
from fontTools.pens.transformPen import TransformPen
from fontTools.ttLib import TTFont
from reportlab.pdfgen.pathobject import PDFPathObject

from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import font_bytes

_Point = tuple[float, float]


def word_outline(face: Face, word: str, size: float) -> PDFPathObject:
    """Return the word as one path that starts at the origin, without the letters that the font lacks."""
    font = TTFont(BytesIO(font_bytes(face)), lazy=True)
    glyphs, names = font.getGlyphSet(), font.getBestCmap()
    scale = size / font["head"].unitsPerEm
    pen, left = _PathPen(glyphs), 0.0
    for letter in word:
        if name := names.get(ord(letter)):
            glyphs[name].draw(TransformPen(pen, (scale, 0, 0, scale, left, 0)))
            left += glyphs[name].width * scale
    return pen.path


class _PathPen(BasePen):  # type: ignore[misc]  # fontTools has no types
    """Draws into a PDF path. The base class takes accented letters apart, and makes quadratic curves cubic."""

    def __init__(self, glyphs: object) -> None:
        super().__init__(glyphs)
        self.path = PDFPathObject()

    def _moveTo(self, point: _Point) -> None:  # noqa: N802 - the name that fontTools calls
        self.path.moveTo(*point)

    def _lineTo(self, point: _Point) -> None:  # noqa: N802 - as above
        self.path.lineTo(*point)

    def _curveToOne(self, first: _Point, second: _Point, end: _Point) -> None:  # noqa: N802 - as above
        self.path.curveTo(*first, *second, *end)

    def _closePath(self) -> None:  # noqa: N802 - as above
        self.path.close()
