"""Make texts and pictures fit their boxes on a slide.

A name or an architect's text can have any length, and Czech is longer than English. Text that is too long for its
box is set smaller, and never cut. It goes below a size that a room can still read only if nothing else helps.
"""

from collections.abc import Iterator, Sequence
from copy import replace

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Face
from designer.drawing.graphics.ruler import TextRuler, printable, wrapped
from designer.report.slides.deck import (
    BULLET_INDENT,
    CELL_PADDING_X,
    CELL_PADDING_Y,
    LEADING,
    PANEL_PADDING,
    SlideTable,
    SlideText,
    SlideTextBox,
    VerticalAnchor,
)
from designer.report.slides.frame import TextPlace

_SHRINK_STEPS = (1.0, 0.92, 0.85, 0.78, 0.7, 0.62)
READABLE_SIZE = 12
_MOST_AIR = 20.0
"""The most that a table's row grows beyond its text, where the box has room."""
_FONT_RESERVE = 0.95
"""The share of a box's width that is counted on, because PowerPoint may set the text in a wider font."""


def face_of(paragraph: SlideText) -> Face:
    return Face.SEMIBOLD if paragraph.is_bold else Face.REGULAR


def indent_of(paragraph: SlideText) -> float:
    return BULLET_INDENT if paragraph.has_bullet else 0.0


def text_box(area: SlideTextBox) -> Rect:
    return area.box if area.fill is None else area.box.grown(-PANEL_PADDING)


def lines_of(paragraph: SlideText, width: float, ruler: TextRuler) -> tuple[str, ...]:
    face = face_of(paragraph)
    room = (width - indent_of(paragraph)) * _FONT_RESERVE
    return wrapped(ruler, printable(ruler, paragraph.text, face), room, size=paragraph.size, face=face)


def text_height(paragraphs: Sequence[SlideText], width: float, ruler: TextRuler) -> float:
    lines = sum(len(lines_of(paragraph, width, ruler)) * paragraph.size * LEADING for paragraph in paragraphs)
    return lines + sum(paragraph.space_before for paragraph in paragraphs[1:])


def fitted_text(area: SlideTextBox, ruler: TextRuler) -> SlideTextBox:
    return fitted_texts((area,), ruler)[0]


def fitted_texts(areas: Sequence[SlideTextBox], ruler: TextRuler) -> list[SlideTextBox]:
    """Shrink the texts alike, until each fits its box."""
    for share, least_size in _shrink_steps():
        shrunk = []
        for area in areas:
            paragraphs = tuple(_shrunk(paragraph, share, least_size) for paragraph in area.paragraphs)
            shrunk.append(replace(area, paragraphs=paragraphs))
        may_break_words = share <= _SHRINK_STEPS[-1]
        if all(_fits(area, ruler, may_break_words=may_break_words) for area in shrunk):
            break
    return shrunk


def fitted_in(
    place: TextPlace, paragraphs: Sequence[SlideText], ruler: TextRuler, anchor: VerticalAnchor = VerticalAnchor.TOP
) -> SlideTextBox:
    """Fit the paragraphs into a placeholder, measured in its font."""
    area = SlideTextBox(place.box, tuple(paragraphs), anchor)
    return fitted_text(area, place.measured_by(ruler))


def least_text_height(paragraphs: Sequence[SlideText], width: float, ruler: TextRuler) -> float:
    """Return the height of the paragraphs in the smallest readable size."""
    return text_height([_shrunk(paragraph, _SHRINK_STEPS[-1]) for paragraph in paragraphs], width, ruler)


def fitted_table(table: SlideTable, ruler: TextRuler, most_height: float | None = None) -> SlideTable:
    """Give the rows the heights that their texts need, in a size at which they fit the table's box if any does.

    To stay readable the table may outgrow its box, but not ``most_height``.
    """
    box_height = table.box.height if most_height is None else min(table.box.height, most_height)
    for share, least_size in _shrink_steps():
        rows = [tuple(_shrunk(cell, share, least_size) for cell in row) for row in table.rows]
        heights = [_row_height(row, table.cell_widths(row), ruler) for row in rows]
        may_outgrow = share <= _SHRINK_STEPS[-1] and (most_height is None or sum(heights) <= most_height)
        if may_outgrow or sum(heights) <= box_height:
            break
    air = min(max(box_height - sum(heights), 0.0) / len(heights), _MOST_AIR)
    row_heights = tuple(height + air for height in heights)
    return replace(table, box=replace(table.box, height=sum(row_heights)), rows=tuple(rows), row_heights=row_heights)


def fitted_box(picture: Rect, room: Rect) -> Rect:
    """Return the largest box with the picture's proportions, in the middle of the room."""
    scale = min(room.width / picture.width, room.height / picture.height)
    width, height = picture.width * scale, picture.height * scale
    return Rect(room.centre.x - width / 2, room.centre.y - height / 2, width, height)


def _shrink_steps() -> Iterator[tuple[float, int]]:
    """Yield ever smaller shares of the wanted size, each with the size that no text goes below."""
    for share in _SHRINK_STEPS:
        yield share, READABLE_SIZE
    for size in range(READABLE_SIZE, 0, -1):
        yield 0.5 * size / READABLE_SIZE, size


def _fits(area: SlideTextBox, ruler: TextRuler, *, may_break_words: bool) -> bool:
    box = text_box(area)
    words_fit = may_break_words or all(_words_fit(paragraph, box.width, ruler) for paragraph in area.paragraphs)
    return words_fit and text_height(area.paragraphs, box.width, ruler) <= box.height


def _words_fit(paragraph: SlideText, width: float, ruler: TextRuler) -> bool:
    room = (width - indent_of(paragraph)) * _FONT_RESERVE
    return all(ruler.width(word, paragraph.size, face_of(paragraph)) <= room for word in paragraph.text.split(" "))


def _row_height(row: Sequence[SlideText], widths: Sequence[float], ruler: TextRuler) -> float:
    cells = zip(row, widths, strict=True)
    heights = (text_height(cell.cell_paragraphs, width - 2 * CELL_PADDING_X, ruler) for cell, width in cells)
    return max(heights) + 2 * CELL_PADDING_Y


def _shrunk(paragraph: SlideText, share: float, least_size: int = READABLE_SIZE) -> SlideText:
    size = max(round(paragraph.size * share), min(paragraph.size, least_size))
    return replace(paragraph, size=size, space_before=round(paragraph.space_before * share))
