"""Text layout: translate, substitute missing glyphs, elide, wrap and anchor text into ``Text`` marks."""

from collections.abc import Sequence
from copy import replace
from functools import lru_cache
from math import ceil
from typing import Literal

from msgspec import Struct

from designer.base.texts import Message, Translator
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.marks import CAP_HEIGHT, Cut, Text
from designer.drawing.graphics.ruler import ELLIPSIS, TextRuler, elided, filled, printable, unbroken_width, wrapped

Anchor = Literal["start", "middle", "end"]
USUAL_SIZE = 11.0
STACK_LEADING = 1.1
"""The distance between the lines of a wrapped name, as a multiple of its size."""
_SMALLEST_NAME = 6.5
"""The size to which a name shrinks before it is cut. Every card holds 40 characters of this size."""
_CARDS_UP_TO = 22.0
_SIZE_STEP = 0.5
_WHOLE_WORDS_SHARE = 0.65
"""A name may be set this much smaller if no word has to be broken then."""


class Style(Struct, frozen=True):
    """Font size, face and colour role."""

    size: float
    face: Face = Face.REGULAR
    role: Role = Role.TEXT


class Lettering(Struct, frozen=True):
    """Lays out text in one language with one set of font metrics. No text is set smaller than ``least``."""

    ruler: TextRuler
    translator: Translator
    least: float = 0.0

    @property
    def is_brief(self) -> bool:
        """Whether the text is too large for a symbol's full detail."""
        return self.least > USUAL_SIZE

    @property
    def is_bare(self) -> bool:
        """Whether the text is too large for a node's card, which leaves the server's front and its name."""
        return self.least > _CARDS_UP_TO

    @property
    def weight(self) -> float:
        """The factor by which text of the usual size is enlarged; lines and signs grow with it."""
        return max(1.0, self.least / USUAL_SIZE)

    def unweighted(self) -> Lettering:
        """Return the lettering for marks that are enlarged by :attr:`weight` as a whole."""
        return Lettering(self.ruler, self.translator, min(self.least, USUAL_SIZE))

    def size(self, style: Style) -> float:
        return max(style.size, self.least)

    def fitting(self, texts: Sequence[Message | str], style: Style, room: float) -> Message | str:
        """Return the first of the texts that fits, else the last."""
        return next((text for text in texts if self.width(text, style) <= room), texts[-1])

    def shown(self, text: Message | str, face: Face = Face.REGULAR) -> str:
        """Return the text as drawn: translated, on one line, with missing glyphs substituted."""
        return printable(self.ruler, self.translator.render(text), face)

    def width(self, text: Message | str, style: Style) -> float:
        return self.ruler.width(self.shown(text, style.face), self.size(style), style.face)

    def line(
        self, text: Message | str, at: Point, style: Style, *, anchor: Anchor = "start", room: float | None = None
    ) -> Text:
        """One line with its baseline at ``at``; elided when ``room`` is too small. A name keeps both its ends."""
        shown, size = self.shown(text, style.face), self.size(style)
        alignment = {"start": 0.0, "middle": 0.5, "end": 1.0}[anchor]
        cut = None
        if room is not None and self.ruler.width(shown, size, style.face) > room:
            is_name = " · " not in shown if isinstance(text, str) else " " not in shown
            cut = Cut(shown, room, alignment)
            shown = elided(self.ruler, shown, room, size=size, face=style.face, is_name=is_name)
        width = self.ruler.width(shown, size, style.face)
        return Text(Point(at.x - alignment * width, at.y), shown, width, size, style.face, style.role, cut)

    def rows(self, text: Message | str, style: Style, room: float, most: int | None = None) -> tuple[str, ...]:
        """Break the text into lines no wider than ``room``. Only with ``most`` is anything cut."""
        paragraphs = [printable(self.ruler, part, style.face) for part in self.translator.render(text).split("\n")]
        return wrapped(self.ruler, "\n".join(paragraphs), room, size=self.size(style), face=style.face, lines=most)

    def stack(self, rows: Sequence[str], middle: Point, style: Style, *, anchor: Anchor = "start") -> tuple[Text, ...]:
        """Write the rows close below each other, centred on the height of ``middle``."""
        size = self.size(style)
        pitch = STACK_LEADING * size
        first = baseline(middle.y, size) - (len(rows) - 1) * pitch / 2
        return tuple(
            self.line(row, Point(middle.x, first + number * pitch), style, anchor=anchor)
            for number, row in enumerate(rows)
        )

    def name(self, text: Message | str, box: Rect, style: Style) -> tuple[Text, ...]:
        """Write the text at the left of the box: wrapped if the box is high enough for that, else elided."""
        rows = self.rows(text, style, box.width)
        size = self.size(style)
        if len(rows) * STACK_LEADING * size <= box.height:
            return self.stack(rows, Point(box.x, box.centre.y), style)
        return (self.line(text, Point(box.x, baseline(box.centre.y, size)), style, room=box.width),)

    def whole(self, text: Message | str, box: Rect, style: Style, *, anchor: Anchor = "start") -> tuple[Text, ...]:
        """Write a name into the box: in one line, else wrapped, else also smaller than the least text."""
        shown = self.shown(text, style.face)
        rows, size = _fitted_rows(self, shown, box.width, box.height, style=style)
        x = {"start": box.x, "middle": box.centre.x, "end": box.right}[anchor]
        shrunk_from = shown if size < self.size(style) else ""
        exact, style = replace(self, least=0.0), replace(style, size=size)
        if not rows:
            return (exact.line(shown, Point(x, baseline(box.centre.y, size)), style, anchor=anchor, room=box.width),)
        lines = exact.stack(rows, Point(x, box.centre.y), style, anchor=anchor)
        return tuple(replace(line, shrunk_from=shrunk_from) for line in lines) if shrunk_from else lines

    def block(
        self, text: Message | str, at: Point, style: Style, *, room: float, leading: float, lines: int | None = None
    ) -> Sequence[Text]:
        """The text broken into lines no wider than ``room``, the first baseline at ``at``."""
        rows = self.rows(text, style, room, lines)
        marks = tuple(
            self.line(row, Point(at.x, at.y + leading * number), style) for number, row in enumerate(rows) if row
        )
        is_cut = any(row.endswith(ELLIPSIS) for row in rows) and rows != self.rows(text, style, room)
        if not is_cut:
            return marks
        first, *others = marks
        cut = Cut(self.shown(text, style.face), room, depth=marks[-1].origin.y - first.origin.y)
        return (replace(first, cut=cut), *(replace(mark, cut=Cut("", room)) for mark in others))


@lru_cache(maxsize=4096)
def _fitted_rows(
    lettering: Lettering, text: str, width: float, height: float, *, style: Style
) -> tuple[tuple[str, ...], float]:
    """Return the lines of a name in this room and their size. There are none if it does not fit at any size."""
    ruler, size, face = lettering.ruler, lettering.size(style), style.face
    if ruler.width(text, size, face) <= width:
        return (text,), size
    smaller = range(ceil(size / _SIZE_STEP) - 1, round(_SMALLEST_NAME / _SIZE_STEP) - 1, -1)
    broken: tuple[tuple[str, ...], float] | None = None
    for tried in (size, *(step * _SIZE_STEP for step in smaller)):
        if broken is not None and tried < max(_WHOLE_WORDS_SHARE * broken[1], min(broken[1] - 2, USUAL_SIZE)):
            break
        most_rows = max(height // (STACK_LEADING * tried), 1)
        rows = wrapped(ruler, text, width, size=tried, face=face)
        if len(rows) <= most_rows and unbroken_width(ruler, text, tried, face) <= width:
            return rows, tried
        if broken is None:
            rows = rows if len(rows) <= most_rows else filled(ruler, text, width, size=tried, face=face)
            broken = (rows, tried) if len(rows) <= most_rows else None
    return broken or ((), min(size, USUAL_SIZE))


def baseline(middle: float, size: float) -> float:
    """Return the baseline that vertically centres capitals and digits of this size on ``middle``."""
    return middle + size * CAP_HEIGHT / 2
