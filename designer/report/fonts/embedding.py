"""A ReportLab font that takes the glyphs it lacks from installed fonts, in paragraphs and drawings alike."""

import io
from collections.abc import Iterator
from functools import lru_cache
from itertools import groupby
from math import fsum

from reportlab.pdfbase import pdfmetrics
from reportlab.pdfbase.ttfonts import TTFont

from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import font_bytes
from designer.report.fonts.installed import font_for

Subset = int | tuple[TTFont, int]
"""One of the font's own subsets, or another font and its subset."""


def register_fonts() -> None:
    """Register every bundled face with ReportLab under its :class:`Face` value. Idempotent."""
    known = set(pdfmetrics.getRegisteredFontNames())
    for face in Face:
        if face.value not in known:
            pdfmetrics.registerFont(FontWithFallback(face.value, io.BytesIO(font_bytes(face))))


class FontWithFallback(TTFont):  # type: ignore[misc]  # reportlab has no types
    """ReportLab switches subsets within a string; here a subset may belong to another font."""

    @lru_cache(maxsize=16384)  # noqa: B019 - a registered font is never freed; every pass measures the same words
    def stringWidth(self, text: str, size: float, encoding: str = "utf8") -> float:  # noqa: N802 - reportlab's name
        if text.isascii():
            return float(super().stringWidth(text, size, encoding))
        return fsum(TTFont.stringWidth(font, part, size) for font, part in self._runs(text))

    def splitString(self, text: str, doc: object, encoding: str = "utf-8") -> list[tuple[Subset, bytes]]:  # noqa: N802 - as above
        if text.isascii():
            return list(super().splitString(text, doc, encoding))
        return [
            (subset if font is self else (font, subset), codes)
            for font, part in self._runs(text)
            for subset, codes in TTFont.splitString(font, part, doc)
        ]

    def getSubsetInternalName(self, subset: Subset, doc: object) -> str:  # noqa: N802 - as above
        font, number = subset if isinstance(subset, tuple) else (self, subset)
        return str(TTFont.getSubsetInternalName(font, number, doc))

    def _runs(self, text: str | bytes) -> Iterator[tuple[TTFont, str]]:
        known = self.face.charToGlyph
        characters = text.decode() if isinstance(text, bytes) else text
        for font, run in groupby(characters, lambda sign: self if ord(sign) in known else font_for(sign) or self):
            yield font, "".join(run)
