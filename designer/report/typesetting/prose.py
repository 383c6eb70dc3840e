"""Flowables for the architect's styled text: paragraphs, lists, code and tables."""

from xml.sax.saxutils import escape

from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import Flowable, Paragraph

from designer.drawing.graphics.ink import Face, Role
from designer.report.content import (
    Code,
    Column,
    Commands,
    ListEntry,
    Look,
    NestedList,
    PlainTable,
    Prose,
    Span,
    Spans,
    Tone,
)
from designer.report.typesetting.columns import column_widths
from designer.report.typesetting.commands import commands_flowable
from designer.report.typesetting.grid import Grid, GridCell, GridRow, header_row
from designer.report.typesetting.kept_rows import kept_for_items
from designer.report.typesetting.styles import BULLET, CELL_PADDING, CODE_SIZE, LOOKS, cell_style, colour, head_style
from designer.report.typesetting.text import Typesetter

_INDENT = 16.0
_DEEPEST = 8
_CODE_SCALE = 0.92
_QUOTE = LOOKS[Look.BODY].clone("quote", leftIndent=_INDENT, rightIndent=_INDENT, textColor=colour(Role.DIM))
_HEAD_LINES = 8
"""A header row with more lines is not repeated."""
_DIGIT = 6.1
_MOST_LEFT_BY_ADDRESS = 0.3
"""An address moves to the next line whole if that leaves no more than this share of a line empty."""
_AROUND_TABLE = (4.0, 10.0)


class ProseSetter:
    """Typesets styled text; ``link_colour`` is ``#rrggbb``."""

    def __init__(self, setter: Typesetter, link_colour: str) -> None:
        self.setter = setter
        self._link_colour = link_colour

    def flowables(self, block: Prose | NestedList | Code | PlainTable, width: float) -> list[Flowable]:
        match block:
            case Prose():
                return [self.paragraph(block.spans, _QUOTE if block.quoted else LOOKS[block.look])]
            case NestedList():
                digits = max(len(str(entry.number or 0)) for entry in block.entries)
                last = len(block.entries) - 1
                return [self._entry(entry, digits, is_last=at == last) for at, entry in enumerate(block.entries)]
            case Code():
                return [commands_flowable(Commands(block.text), self.setter, width, is_powershell=False)]
            case PlainTable():
                return [self._table(block, width)]

    def _entry(self, entry: ListEntry, digits: int, *, is_last: bool) -> Flowable:
        marker = "" if entry.continued else "–" if entry.number is None else f"{entry.number}."
        style = _list_style(min(entry.depth, _DEEPEST), digits, is_last=is_last)
        bullet = f"<bullet>{marker}</bullet>" if marker else ""
        return Paragraph(bullet + (self._markup(entry.spans, style) or "\u00a0"), style)

    def paragraph(self, spans: Spans, style: ParagraphStyle) -> Flowable:
        if any(span.link for span in spans):  # an address that is longer than its line then breaks at a slash
            style = style.clone(f"{style.name}-linked", uriWasteReduce=_MOST_LEFT_BY_ADDRESS)
        return Paragraph(self._markup(spans, style), style)

    def _markup(self, spans: Spans, style: ParagraphStyle) -> str:
        parts = []
        for span in spans:
            face = _face(span, style)
            size = max(style.fontSize * _CODE_SCALE, CODE_SIZE) if span.code else style.fontSize
            text = f'<font name="{face.value}" size="{size:.2f}">{self.setter.markup(span.text, face)}</font>'
            if span.link:
                address = escape(span.link, {'"': "&quot;"})
                text = f'<a href="{address}" color="{self._link_colour}"><u>{text}</u></a>'
            parts.append(text)
        return "".join(parts)

    def _table(self, table: PlainTable, width: float) -> Flowable:
        heads = [head_style(align) for align in table.aligns]
        cells = [cell_style(align, Tone.PLAIN, strong=False, mono=False) for align in table.aligns]
        rows = [list(zip(table.head, heads, strict=True)), *(list(zip(row, cells, strict=True)) for row in table.rows)]
        extents = [[self._extent(*cell) for cell in column] for column in zip(*rows, strict=True)]
        widths = column_widths([Column("", align) for align in table.aligns], extents, width)
        padding = min(CELL_PADDING, min(widths) / 4)  # very many columns must not leave a negative width
        is_head_short = all(
            texts[0][1] <= _HEAD_LINES * (room - 2 * padding) for texts, room in zip(extents, widths, strict=True)
        )
        head, *body = (
            [GridCell(self.paragraph(*cell), room, (padding, padding)) for cell, room in zip(row, widths, strict=True)]
            for row in rows
        )
        kept = kept_for_items([True] * len(body))
        lines = [GridRow(row, stays_with_next=stays) for row, stays in zip(body, kept, strict=True)]
        if lines and is_head_short:
            return Grid(lines, repeated=[header_row(head)], space=_AROUND_TABLE)
        return Grid([header_row(head), *lines], space=_AROUND_TABLE)

    def _extent(self, spans: Spans, style: ParagraphStyle) -> tuple[float, float]:
        """Return the widths of the widest word and of the whole text, including cell padding."""
        word = whole = 0.0
        for span in spans:
            face = _face(span, style)
            text = self.setter.plain(span.text, face)
            word = max(word, *(self.setter.width(token, style.fontSize, face) for token in text.split(" ")))
            whole += self.setter.width(text, style.fontSize, face)
        room = 2 * CELL_PADDING + 1
        return word + room, whole + room


def _face(span: Span, style: ParagraphStyle) -> Face:
    """Return the font face of a span. The bundled family has no bold italic, so bold wins."""
    if span.code:
        return Face.MONO
    return Face.SEMIBOLD if span.bold else Face.ITALIC if span.italic else Face(style.fontName)


def _list_style(depth: int, digits: int, *, is_last: bool) -> ParagraphStyle:
    step = _INDENT + min(digits - 1, 3) * _DIGIT
    after = LOOKS[Look.BODY].spaceAfter if is_last else BULLET.spaceAfter
    return BULLET.clone("list", leftIndent=step * (depth + 1), bulletIndent=step * depth, spaceAfter=after)
