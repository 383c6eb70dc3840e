"""Text layout: translate, substitute missing glyphs, elide, wrap and anchor text into ``Text`` marks."""

from collections.abc import Sequence
from typing import Literal

from designer.base.record import record
from designer.base.texts import Message, Translator
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.marks import CAP_HEIGHT, Text
from designer.drawing.graphics.ruler import TextRuler, elided, printable, wrapped

Anchor = Literal["start", "middle", "end"]
USUAL_SIZE = 11.0
_CARDS_UP_TO = 22.0


@record
class Style:
    """Font size, face and colour role."""

    size: float
    face: Face = Face.REGULAR
    role: Role = Role.TEXT


@record
class Lettering:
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

    def unweighted(self) -> "Lettering":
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
        if room is not None:
            is_name = " · " not in shown if isinstance(text, str) else " " not in shown
            shown = elided(self.ruler, shown, room, size=size, face=style.face, is_name=is_name)
        width = self.ruler.width(shown, size, style.face)
        shift = {"start": 0.0, "middle": width / 2, "end": width}[anchor]
        return Text(Point(at.x - shift, at.y), shown, width, size, style.face, style.role)

    def block(
        self, text: Message | str, at: Point, style: Style, *, room: float, leading: float, lines: int | None = None
    ) -> Sequence[Text]:
        """The text broken into lines no wider than ``room``, the first baseline at ``at``."""
        paragraphs = [printable(self.ruler, part, style.face) for part in self.translator.render(text).split("\n")]
        broken = wrapped(self.ruler, "\n".join(paragraphs), room, size=self.size(style), face=style.face, lines=lines)
        return tuple(
            self.line(part, Point(at.x, at.y + leading * number), style) for number, part in enumerate(broken) if part
        )


def baseline(middle: float, size: float) -> float:
    """Return the baseline that vertically centres capitals and digits of this size on ``middle``."""
    return middle + size * CAP_HEIGHT / 2
