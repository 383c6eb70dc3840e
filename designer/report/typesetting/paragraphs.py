"""Paragraphs that are parsed only if they contain markup, and broken into lines only if needed, once per width."""

from typing import Any

from reportlab.lib.enums import TA_CENTER, TA_RIGHT
from reportlab.lib.styles import ParagraphStyle
from reportlab.pdfbase.pdfmetrics import stringWidth
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable, Paragraph
from reportlab.platypus.paragraph import cleanBlockQuotedText

from designer.base.lazy import cached_property

_SHARE_BEFORE = {TA_CENTER: 0.5, TA_RIGHT: 1.0}
"""By alignment: how much of a line's unused width is left of the text."""
_SOFT_HYPHEN = "\u00ad"


class _MeasuredOnce(Paragraph):  # type: ignore[misc]  # reportlab has no types
    """Keeps its lines while the width stays the same."""

    measured_at: float | None = None

    def wrap(self, available_width: float, available_height: float) -> tuple[float, float]:
        if available_width == self.measured_at:
            return self.width, self.height
        size: tuple[float, float] = super().wrap(available_width, available_height)
        self.measured_at = available_width if size[0] else None
        return size

    def split(self, available_width: float, available_height: float) -> list[Flowable]:
        """Split a copy, because ReportLab alters the words of the paragraph that it splits."""
        copy = self if self.text is None else _MeasuredOnce(self.text, self.style)
        copy.wrap(self.measured_at or available_width, available_height)  # a table passes its padding too
        parts: list[Flowable] = Paragraph.split(copy, available_width, available_height)
        copy.measured_at = None
        return [self] if parts == [copy] else parts


class _PlainText(Flowable):  # type: ignore[misc]  # reportlab has no types
    """Text without markup. If it fits on one line, as most table cells do, it needs no paragraph."""

    def __init__(self, text: str, style: ParagraphStyle) -> None:
        super().__init__()
        self.text, self.style = text, style
        self._needs = style.leftIndent + stringWidth(text, style.fontName, style.fontSize) + style.rightIndent

    def wrap(self, available_width: float, available_height: float) -> tuple[float, float]:
        if self._needs <= available_width:
            self.width, self.height = available_width, self.style.leading
        else:
            self.width, self.height = self._lines.wrap(available_width, available_height)
        return self.width, self.height

    def split(self, available_width: float, available_height: float) -> list[Flowable]:
        self._lines.wrap(self.width or available_width, available_height)
        parts = self._lines.split(available_width, available_height)
        return [self] if parts == [self._lines] else parts

    def drawOn(self, canvas: Canvas, x: float, y: float, *_spare: float, **_options: float) -> None:  # noqa: N802 - reportlab's name
        style = self.style
        if self._needs > self.width:
            self._lines.drawOn(canvas, x, y)
            return
        indent = style.leftIndent + _SHARE_BEFORE.get(style.alignment, 0.0) * (self.width - self._needs)
        line = canvas.beginText(x + indent, y + self.height - style.fontSize)
        line.setFont(style.fontName, style.fontSize, style.leading)
        line.setFillColor(style.textColor)
        line.textLine(self.text)
        canvas.drawText(line)

    @cached_property
    def _lines(self) -> _MeasuredOnce:
        return _MeasuredOnce(self.text, self.style, frags=[_plain_fragment(self.style).clone(text=self.text)])


def paragraph_of(markup: str, style: ParagraphStyle) -> Flowable:
    """Build a paragraph from ReportLab's markup."""
    text = cleanBlockQuotedText(markup)
    if not text or "<" in text or "&" in text or _SOFT_HYPHEN in text:
        return _MeasuredOnce(markup, style)
    return _PlainText(text, style)


def _plain_fragment(style: ParagraphStyle) -> Any:  # noqa: ANN401 - reportlab has no types
    return Paragraph("x", style).frags[0]
