"""Estimate where the words of a paragraph stand, in points.

The template's fonts may not be installed. A word is therefore measured in the standard PDF font that is most like its
own, and scaled if its own is known to be narrower or wider.
"""

import re
from collections.abc import Iterator, Sequence
from copy import replace
from functools import lru_cache

from msgspec import Struct
from reportlab.pdfbase.pdfmetrics import stringWidth

from designer.drawing.graphics.geometry import Rect
from designer.report.office.visibility.layers import PlacedWord, TextRun

LINE_HEIGHT = 1.2
"""The height of a single-spaced line, as a multiple of the font's size."""
_TOKEN = re.compile(r"\S+|\s")
_DEFAULT_TAB = 36.0
_LIKE_STANDARD_FONT = {
    "calibri": ("Helvetica", 0.91),
    "carlito": ("Helvetica", 0.91),
    "aptos": ("Helvetica", 0.97),
    "narrow": ("Helvetica", 0.82),
    "verdana": ("Helvetica", 1.14),
    "cambria": ("Times", 1.07),
    "georgia": ("Times", 1.1),
    "times": ("Times", 1.0),
    "courier": ("Courier", 1.0),
    "consolas": ("Courier", 0.92),
}
"""By a word in a font's name: the standard font to measure with, and the assumed ratio of their widths."""


class Font(Struct, frozen=True):
    name: str
    size: float
    is_bold: bool = False
    is_in_capitals: bool = False

    def width_of(self, text: str) -> float:
        return self.size * _width_in_ems(text.upper() if self.is_in_capitals else text, self.name, is_bold=self.is_bold)


class TabStop(Struct, frozen=True):
    """``alignment`` is the share of the following text that stands before the stop: 0, 0.5 or 1."""

    position: float
    alignment: float = 0.0


class Piece(Struct, frozen=True):
    """A part of a paragraph: text, a tab, a line break, or an object of this ``size`` that stands in the line.

    The words of the text are added to the ``run``. A tab may have a ``stop`` of its own.
    """

    text: str
    font: Font
    run: TextRun | None = None
    size: tuple[float, float] | None = None
    stop: TabStop | None = None


class ParagraphFormat(Struct, frozen=True):
    """``alignment`` is the share of a line's free room that is on its left. ``exact_height`` is that of each line."""

    alignment: float = 0.0
    left: float = 0.0
    right: float = 0.0
    first_line: float = 0.0
    spacing: float = 1.0
    exact_height: float | None = None
    least_height: float = 0.0
    tabs: tuple[TabStop, ...] = ()
    wraps: bool = True


class _Token(Struct, frozen=True):
    """A word, a single space, a tab, a break or an object, which begins at ``start`` in its piece's text."""

    piece: Piece
    text: str
    start: int
    width: float
    x: float = 0.0


def set_paragraph(
    pieces: Sequence[Piece], room: Rect, paragraph: ParagraphFormat, empty_font: Font
) -> tuple[float, list[Rect]]:
    """Place the pieces from the top of the room. Return the paragraph's height, and the boxes of its objects.

    A line without text has the height of the ``empty_font``.
    """
    y = room.y
    objects = []
    tokens = list(_tokens(pieces))
    has_several_runs = sum(1 for piece in pieces if piece.run and piece.text.strip()) > 1
    for line in _lines(tokens, room.width, paragraph):
        size = max((token.piece.font.size for token in line if token.piece.size is None), default=empty_font.size)
        tallest = max([size * LINE_HEIGHT, *(token.piece.size[1] for token in line if token.piece.size)])
        height = paragraph.exact_height or max(
            tallest + (paragraph.spacing - 1) * size * LINE_HEIGHT, paragraph.least_height
        )
        baseline = y + min(tallest, height)
        end = max((token.x + token.width for token in line if not token.text.isspace()), default=0.0)
        left = room.x + paragraph.alignment * (room.width - paragraph.right - end)

        for token in line:
            piece = token.piece
            own_height = piece.size[1] if piece.size else piece.font.size * LINE_HEIGHT
            box = Rect(left + token.x, baseline - own_height, token.width, own_height)
            if piece.size:
                objects.append(box)
            elif piece.run is not None and not token.text.isspace():
                has_neighbours = has_several_runs or token.text != piece.text.strip()
                spaces = round(token.width / (piece.font.width_of(" ") or 1)) if has_neighbours else 0
                piece.run.words.append(PlacedWord(token.start, token.start + len(token.text), box, spaces))
        y += height
    return y - room.y, objects


@lru_cache(maxsize=4096)
def _width_in_ems(text: str, font_name: str, *, is_bold: bool) -> float:
    alike = (standard for word, standard in _LIKE_STANDARD_FONT.items() if word in font_name.lower())
    family, ratio = next(alike, ("Helvetica", 1.0))
    face = f"{family}-Bold" if is_bold else family.replace("Times", "Times-Roman")
    # The standard fonts lack most accented letters, so a letter of average width stands in.
    letters = re.sub(r"[^ -~]", "a", text.replace("\u00a0", " "))
    return float(stringWidth(letters, face, 1)) * ratio


def _tokens(pieces: Sequence[Piece]) -> Iterator[_Token]:
    for piece in pieces:
        if piece.size is not None:
            yield _Token(piece, "", 0, piece.size[0])
        for found in _TOKEN.finditer(piece.text):
            yield _Token(piece, found[0], found.start(), piece.font.width_of(found[0]))


def _lines(tokens: Sequence[_Token], width: float, paragraph: ParagraphFormat) -> Iterator[list[_Token]]:
    line: list[_Token] = []
    x = paragraph.left + paragraph.first_line
    right_edge = width - paragraph.right
    for index, token in enumerate(tokens):
        is_too_long = paragraph.wraps and not token.text.isspace() and x + token.width > right_edge + 1
        if is_too_long and line:
            yield line
            line, x = [], paragraph.left
        if token.text == "\n":
            yield [*line, replace(token, x=x)]
            line, x = [], paragraph.left
        elif token.text == "\t":
            following = _width_before_next_tab(tokens, index + 1)
            stop = token.piece.stop or _next_stop(x, paragraph.tabs)
            x = max(x, stop.position - stop.alignment * following)
            right_edge = max(right_edge, stop.position)
        else:
            line.append(replace(token, x=x))
            x += token.width
    yield line


def _next_stop(x: float, stops: Sequence[TabStop]) -> TabStop:
    later = (stop for stop in stops if stop.position > x)
    return min(later, key=lambda stop: stop.position, default=TabStop((x // _DEFAULT_TAB + 1) * _DEFAULT_TAB))


def _width_before_next_tab(tokens: Sequence[_Token], start: int) -> float:
    width = 0.0
    for index in range(start, len(tokens)):
        if tokens[index].text in {"\t", "\n"}:
            break
        width += tokens[index].width
    return width
