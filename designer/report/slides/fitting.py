"""Make texts and pictures fit their boxes on a slide.

A name or an architect's text can have any length, and Czech is longer than English. Text that is too long for its
box is first set smaller, down to a size that a room can still read. What then remains too long is cut with an
ellipsis; the speaker's notes have the sentences in full. An *essential* paragraph, such as the sentence that decides
between the variants, is cut only after all others in its box have gone.
"""

from collections.abc import Sequence
from dataclasses import replace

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
)

_SHRINK_STEPS = (1.0, 0.92, 0.85, 0.78, 0.7, 0.62)
_SMALLEST_SIZE = 12
_MOST_AIR = 20.0
"""The most that a table's row grows beyond its text, where the box has room."""
_FONT_RESERVE = 0.95
"""The share of a box's width that is counted on, because PowerPoint may set the text in a wider font."""


def face_of(paragraph: SlideText) -> Face:
    return Face.SEMIBOLD if paragraph.is_bold else Face.REGULAR


def indent_of(paragraph: SlideText) -> float:
    return BULLET_INDENT if paragraph.has_bullet or paragraph.is_indented else 0.0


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
    box = text_box(area)
    for share in _SHRINK_STEPS:
        paragraphs = [_shrunk(paragraph, share) for paragraph in area.paragraphs]
        has_whole_words = all(_words_fit(paragraph, box.width, ruler) for paragraph in paragraphs)
        if has_whole_words and text_height(paragraphs, box.width, ruler) <= box.height:
            break
    while text_height(paragraphs, box.width, ruler) > box.height:
        paragraphs = _shortened(paragraphs, box.width, ruler)
    return replace(area, paragraphs=tuple(paragraphs))


def least_text_height(paragraphs: Sequence[SlideText], width: float, ruler: TextRuler) -> float:
    """Return the height of the paragraphs in the smallest size, with nothing cut."""
    return text_height([_shrunk(paragraph, _SHRINK_STEPS[-1]) for paragraph in paragraphs], width, ruler)


def fitted_table(table: SlideTable, ruler: TextRuler, most_height: float | None = None) -> SlideTable:
    """Give the rows the heights that their texts need, in a size at which they fit the table's box if any does.

    In the smallest size the table may outgrow its box. Beyond ``most_height``, its cells are cut, down to one line.
    """
    widths = table.column_widths
    box_height = table.box.height if most_height is None else min(table.box.height, most_height)
    for share in _SHRINK_STEPS:
        rows = [tuple(_shrunk(cell, share) for cell in row) for row in table.rows]
        heights = [_row_height(row, widths, ruler) for row in rows]
        if sum(heights) <= box_height:
            break
    while most_height is not None and sum(heights) > most_height:
        tallest = heights.index(max(heights))
        shorter_row = _one_line_shorter(rows[tallest], widths, ruler)
        if shorter_row == rows[tallest]:
            break
        rows[tallest] = shorter_row
        heights[tallest] = _row_height(shorter_row, widths, ruler)
    air = min(max(box_height - sum(heights), 0.0) / len(heights), _MOST_AIR)
    row_heights = tuple(height + air for height in heights)
    return replace(table, box=replace(table.box, height=sum(row_heights)), rows=tuple(rows), row_heights=row_heights)


def fitted_box(picture: Rect, room: Rect) -> Rect:
    """Return the largest box with the picture's proportions, in the middle of the room."""
    scale = min(room.width / picture.width, room.height / picture.height)
    width, height = picture.width * scale, picture.height * scale
    return Rect(room.centre.x - width / 2, room.centre.y - height / 2, width, height)


def _shortened(paragraphs: list[SlideText], width: float, ruler: TextRuler) -> list[SlideText]:
    """Cut the longest paragraph that may give way; if that has only one line, drop the last of them."""
    places = [place for place, paragraph in enumerate(paragraphs) if not paragraph.is_essential]
    if not places:
        places = list(range(len(paragraphs)))
    longest = max(places, key=lambda place: len(paragraphs[place].text))
    shortened = list(paragraphs)
    if len(lines_of(paragraphs[longest], width, ruler)) == 1:
        del shortened[places[-1]]
    else:
        shortened[longest] = _cut(paragraphs[longest])
    return shortened


def _one_line_shorter(row: Sequence[SlideText], widths: Sequence[float], ruler: TextRuler) -> tuple[SlideText, ...]:
    """Cut the cells that have the most lines. A row of one line stays as it is."""
    rooms = [width - 2 * CELL_PADDING_X for width in widths]
    line_count = max(len(lines_of(cell, room, ruler)) for cell, room in zip(row, rooms, strict=True))
    allowed_lines = max(line_count - 1, 1)
    cells = []
    for cell, room in zip(row, rooms, strict=True):
        shown = cell
        while len(lines_of(shown, room, ruler)) > allowed_lines:
            shown = _cut(shown)
        cells.append(shown)
    return tuple(cells)


def _words_fit(paragraph: SlideText, width: float, ruler: TextRuler) -> bool:
    room = (width - indent_of(paragraph)) * _FONT_RESERVE
    return all(ruler.width(word, paragraph.size, face_of(paragraph)) <= room for word in paragraph.text.split(" "))


def _row_height(row: Sequence[SlideText], widths: Sequence[float], ruler: TextRuler) -> float:
    cells = zip(row, widths, strict=True)
    return max(text_height((cell,), width - 2 * CELL_PADDING_X, ruler) for cell, width in cells) + 2 * CELL_PADDING_Y


def _shrunk(paragraph: SlideText, share: float) -> SlideText:
    size = max(round(paragraph.size * share), min(paragraph.size, _SMALLEST_SIZE))
    return replace(paragraph, size=size, space_before=round(paragraph.space_before * share))


def _cut(paragraph: SlideText) -> SlideText:
    """Drop the last tenth of the text, at a space if it has one."""
    kept = paragraph.text[: len(paragraph.text) * 9 // 10 - 1]
    return replace(paragraph, text=(kept.rpartition(" ")[0] or kept) + "…")
