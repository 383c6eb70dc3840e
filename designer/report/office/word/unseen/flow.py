"""Set the paragraphs and tables of a Word template one below the other, as layers and runs of text."""

from collections.abc import Callable, Iterable, Iterator
from copy import copy, replace
from dataclasses import dataclass, field

from docx.oxml.ns import qn

from designer.drawing.graphics.geometry import Rect, Transform, translation
from designer.report.office.cleaning.trees import local_name
from designer.report.office.visibility.layers import UNPLACED, Item, Layer, TextRun, flat_layer, opaque
from designer.report.office.visibility.lines import Piece, TabStop, set_paragraph
from designer.report.office.word.markup import Element
from designer.report.office.word.unseen.formats import (
    Formats,
    Properties,
    Surroundings,
    alignment_of,
    number_of,
    paragraph_format,
    points_of,
    properties_of,
    value_of,
)

_CELL_MARGIN = 5.4
_SHARE_ABOVE_TEXT = {"center": 0.5, "bottom": 1.0}
_NOT_IN_FLOW = frozenset({"pPr", "sdtPr", "sdtEndPr", "Fallback"})


@dataclass
class Drawing:
    """A shape, picture or text box. One that stands in a line ``is_inline``, and has the ``box``.

    For any other, the box is the top edge of the paragraph on which it hangs, as wide as the column.
    """

    element: Element
    box: Rect
    is_inline: bool
    drift: float = 0.0


@dataclass
class LaidOutBlock:
    """Paragraphs and tables that are set, from (0, 0) downwards. Their drawings are not yet turned into items."""

    items: list[Item] = field(default_factory=list)
    drawings: list[Drawing] = field(default_factory=list)
    height: float = 0.0

    def add(self, other: LaidOutBlock, x: float, y: float, drift: float = 0.0) -> None:
        """Put another block at this place. The height stays."""
        self.items += moved(other.items, translation(x, y), drift)
        for drawing in other.drawings:
            self.drawings.append(replace(drawing, box=drawing.box.moved(x, y), drift=drawing.drift + drift))

    def append(self, other: LaidOutBlock) -> None:
        self.add(other, 0, self.height)
        self.height += other.height


class TextFlow:
    """Sets blocks in a given width. ``inline_size`` gives a drawing's size, or None if the drawing floats."""

    def __init__(self, formats: Formats, inline_size: Callable[[Element], tuple[float, float] | None]) -> None:
        self._formats = formats
        self._inline_size = inline_size

    def of_container(self, container: Element, width: float, surroundings: Surroundings) -> LaidOutBlock:
        """Set the content of a header, a cell or a text box."""
        whole = LaidOutBlock()
        for element in parts_in(container, "p", "tbl"):
            for block in self.of_element(element, width, surroundings):
                whole.append(block)
        return whole

    def of_element(self, element: Element, width: float, surroundings: Surroundings) -> list[LaidOutBlock]:
        """Set a paragraph or a table. Each block after the first follows a page break."""
        if element.tag == qn("w:tbl"):
            blocks = [self._table(element, width, surroundings)]
            is_floating = "tblpPr" in properties_of(element, "tblPr")
        else:
            paragraph = self._formats.of_paragraph(element, surroundings)
            blocks = list(self._paragraph(element, paragraph, width, surroundings))
            is_floating = "framePr" in paragraph
        if not is_floating:
            return blocks
        floating = LaidOutBlock()
        for block in blocks:
            floating.add(block, 0, 0, UNPLACED)
        for item in floating.items:
            if isinstance(item, Layer):
                item.drift += UNPLACED  # its shading must not seem to cover another frame, which is not placed either
        return [floating]

    def _paragraph(
        self, element: Element, paragraph: Properties, width: float, surroundings: Surroundings
    ) -> Iterator[LaidOutBlock]:
        mark_font = self._formats.font(self._formats.of_run(None, element, surroundings))
        shading = self._formats.colours.shade(paragraph.get("shd"))
        setting = paragraph_format(paragraph)
        before, after = (points_of(paragraph, "spacing", side) for side in ("before", "after"))

        for contents in _split_at_page_breaks(element):
            pieces, inline, drawings = [], [], []
            for run, content in contents:
                properties = self._formats.of_run(run, element, surroundings)
                if local_name(content.tag) not in {"drawing", "pict", "object"}:
                    pieces.append(self._piece(content, properties, (paragraph, surroundings), width))
                elif size := self._inline_size(content):
                    pieces.append(Piece("", mark_font, size=size))
                    inline.append(content)
                else:
                    drawings.append(Drawing(content, Rect(0, 0, width, 0), is_inline=False))
            height, boxes = set_paragraph(pieces, Rect(0, before, width, 0), setting, mark_font)
            drawings += (Drawing(content, box, is_inline=True) for content, box in zip(inline, boxes, strict=True))
            items: list[Item] = [flat_layer(Rect(0, before, width, height), opaque(shading))] if shading else []
            items += (piece.run for piece in pieces if piece.run and piece.run.words)
            yield LaidOutBlock(items, drawings, before + height + after)

    def _piece(self, content: Element, run: Properties, around: tuple[Properties, Surroundings], width: float) -> Piece:
        font = self._formats.font(run)
        match local_name(content.tag):
            case "t":
                text_run = TextRun(content, *self._formats.text_colours(run, *around))
                return Piece((content.text or "").replace("\n", " "), font, text_run)
            case "ptab":
                alignment = alignment_of(content.get(qn("w:alignment"), ""))
                return Piece("\t", font, stop=TabStop(alignment * width, alignment))
            case "tab":
                return Piece("\t", font)
        return Piece("\n", font)

    def _table(self, table: Element, width: float, outer: Surroundings) -> LaidOutBlock:
        properties = properties_of(table, "tblPr")
        columns = [points_of({"column": column}, "column", "w") for column in table.findall("{*}tblGrid/{*}gridCol")]
        left = points_of(properties, "tblInd", "w") - _CELL_MARGIN
        left += alignment_of(value_of(properties, "jc")) * (width - (sum(columns) or width))
        whole = LaidOutBlock()
        rows = list(parts_in(table, "tr"))
        for row_number, row in enumerate(rows):
            cells = list(parts_in(row, "tc"))
            row_properties = properties_of(row, "trPr")
            column = int(number_of(row_properties, "gridBefore"))
            x = left + sum(columns[:column])

            # The tallest cell gives the row its height, so all are set before any is placed.
            contents = []
            for cell_number, cell in enumerate(cells):
                span = int(number_of(properties_of(cell, "tcPr"), "gridSpan", default=1))
                cell_width = sum(columns[column : column + span]) or width / len(cells)
                place = (range(row_number, len(rows)), range(cell_number, len(cells)))
                own = self._formats.in_cell(cell, row, table, place)
                inner = replace(outer, table_formats=own.table_formats, shading=own.shading or outer.shading)
                content = self.of_container(cell, cell_width - 2 * _CELL_MARGIN, inner)
                contents.append((cell, Rect(x, whole.height, cell_width, 0), own.shading, content))
                column, x = column + span, x + cell_width
            height = max([points_of(row_properties, "trHeight"), *(content.height for *_, content in contents)])

            for cell, top_edge, shading, content in contents:
                if shading:
                    whole.items.append(flat_layer(replace(top_edge, height=height), opaque(shading)))
                share_above = _SHARE_ABOVE_TEXT.get(value_of(properties_of(cell, "tcPr"), "vAlign"), 0.0)
                whole.add(content, top_edge.x + _CELL_MARGIN, top_edge.y + share_above * (height - content.height))
            whole.height += height
        return whole


def moved(items: Iterable[Item], transform: Transform, drift: float = 0.0) -> list[Item]:
    copies = [copy(item) for item in items]
    for item in copies:
        item.to_page = transform.after(item.to_page)
        item.drift += drift
    return copies


def parts_in(parent: Element, *names: str) -> Iterator[Element]:
    """Yield the children with these local names, also those in a content control, a link or the like."""
    for child in parent.iterchildren("*"):
        name = local_name(child.tag)
        if name in names:
            yield child
        elif name not in _NOT_IN_FLOW:
            yield from parts_in(child, *names)


def _split_at_page_breaks(paragraph: Element) -> list[list[tuple[Element, Element]]]:
    """Return the texts, tabs, line breaks and drawings of each page's part of the paragraph, each with its run."""
    parts: list[list[tuple[Element, Element]]] = [[]]
    for run in parts_in(paragraph, "r"):
        for content in parts_in(run, "t", "tab", "ptab", "br", "cr", "drawing", "pict", "object"):
            if content.get(qn("w:type")) == "page":
                parts.append([])
            else:
                parts[-1].append((run, content))
    return parts
