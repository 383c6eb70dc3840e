"""A slide as marks, in the slide's points, for whoever draws it.

The three layers take different colours: the title the template's heading colour, the slide's own texts and panels
its accent, and the pictures none. The logo is a bitmap, which the caller draws.
"""

from collections.abc import Iterator

from msgspec import Struct

from designer.drawing.graphics.geometry import (
    Point,
    Rect,
    polyline,
    rectangle,
    rounded_rectangle,
    scaling,
    translation,
)
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import baseline
from designer.drawing.graphics.marks import Group, Mark, Text, area, dot, line
from designer.drawing.graphics.ruler import TextRuler
from designer.report.slides.deck import (
    CELL_PADDING_X,
    COUNTER_BOX,
    COVER_BAND,
    FOOTER_BOX,
    FOOTER_SIZE,
    LEADING,
    PANEL_RADIUS,
    Deck,
    SlidePicture,
    SlideTable,
    SlideText,
    SlideTextBox,
    SlideTopic,
    VerticalAnchor,
)
from designer.report.slides.fitting import face_of, indent_of, lines_of, text_box, text_height

_SHARE_ABOVE = {VerticalAnchor.TOP: 0.0, VerticalAnchor.MIDDLE: 0.5, VerticalAnchor.BOTTOM: 1.0}


class SlideMarks(Struct, frozen=True):
    """A slide without its film."""

    title: tuple[Mark, ...]
    own: tuple[Mark, ...]
    pictures: tuple[Mark, ...]


def slide_marks(deck: Deck, index: int, ruler: TextRuler) -> SlideMarks:
    slide = deck.slides[index]
    is_cover = slide.topic is SlideTopic.TITLE
    own: list[Mark] = [area(rectangle(COVER_BAND), Role.PRIMARY)] if is_cover else [*_footer(deck, index, ruler)]
    pictures: list[Mark] = []
    for part in slide.parts:
        if isinstance(part, SlideTextBox):
            own += _text_marks(part, ruler)
        elif isinstance(part, SlideTable):
            own += _table_marks(part, ruler)
        elif isinstance(part, SlidePicture):
            pictures.append(_placed(part.scene.marks, part.scene.bounds, part.box))
    return SlideMarks(tuple(_text_marks(slide.title, ruler)), tuple(own), tuple(pictures))


def _placed(marks: tuple[Mark, ...], bounds: Rect, box: Rect) -> Group:
    to_origin = translation(-bounds.x, -bounds.y)
    return Group(marks, translation(box.x, box.y).after(scaling(box.width / bounds.width).after(to_origin)))


def _footer(deck: Deck, index: int, ruler: TextRuler) -> Iterator[Mark]:
    footer = SlideText(deck.footer, FOOTER_SIZE, Role.DIM)
    yield from _text_marks(SlideTextBox(FOOTER_BOX, (footer,), VerticalAnchor.MIDDLE), ruler)
    counter = f"{index + 1} / {len(deck.slides)}"
    width = ruler.width(counter, FOOTER_SIZE, face_of(footer))
    origin = Point(COUNTER_BOX.right - width, baseline(COUNTER_BOX.centre.y, FOOTER_SIZE))
    yield Text(origin, counter, width, FOOTER_SIZE, role=Role.DIM)


def _text_marks(part: SlideTextBox, ruler: TextRuler) -> Iterator[Mark]:
    if part.fill is not None:
        yield area(rounded_rectangle(part.box, PANEL_RADIUS), part.fill)
    box = text_box(part)
    spare = box.height - text_height(part.paragraphs, box.width, ruler)
    top = box.y + spare * _SHARE_ABOVE[part.anchor]
    for number, paragraph in enumerate(part.paragraphs):
        if number:
            top += paragraph.space_before
        face, line_height = face_of(paragraph), paragraph.size * LEADING
        if paragraph.has_bullet:
            yield dot(Point(box.x + 4, top + line_height / 2), paragraph.size / 7, Role.PRIMARY)
        for text in lines_of(paragraph, box.width, ruler):
            width = ruler.width(text, paragraph.size, face)
            left = box.centre.x - width / 2 if part.is_centred else box.x + indent_of(paragraph)
            origin = Point(left, baseline(top + line_height / 2, paragraph.size))
            yield Text(origin, text, width, paragraph.size, face, paragraph.role)
            top += line_height


def _table_marks(table: SlideTable, ruler: TextRuler) -> Iterator[Mark]:
    top = table.box.y
    for row, height in zip(table.rows, table.row_heights, strict=True):
        left = table.box.x
        for column, (cell, width) in enumerate(zip(row, table.cell_widths(row), strict=True)):
            if table.is_tinted(row, column):
                yield area(rectangle(Rect(left, top, width, height)), Role.PRIMARY_TINT)
            inner = Rect(left + CELL_PADDING_X, top, width - 2 * CELL_PADDING_X, height)
            yield from _text_marks(SlideTextBox(inner, cell.cell_paragraphs, VerticalAnchor.MIDDLE), ruler)
            left += width
        top += height
        yield line(polyline((Point(table.box.x, top), Point(table.box.right, top))), Role.LINE)
