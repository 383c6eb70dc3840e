"""Turns messages into the paragraphs, tables and slides of one language, fitted to their boxes."""

from collections.abc import Iterable, Sequence
from copy import replace

from msgspec import Struct

from designer.base.texts import Translator
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.ruler import TextRuler
from designer.report.content import Cell, Text, Tone
from designer.report.slides.deck import (
    Slide,
    SlidePart,
    SlideTable,
    SlideText,
    SlideTextBox,
    SlideTopic,
    VerticalAnchor,
)
from designer.report.slides.fitting import (
    READABLE_SIZE,
    fitted_in,
    fitted_table,
    fitted_text,
    fitted_texts,
    least_text_height,
    text_height,
)
from designer.report.slides.frame import BODY_SIZE, DETAIL_SIZE, OWN_FRAME, MasterRuler, SlideFrame, TextPlace
from designer.report.typesetting.typography import as_printed

_ROLE_BY_TONE = {Tone.CAUTION: Role.PENDING, Tone.BAD: Role.FAILED, Tone.GOOD: Role.ONLINE, Tone.FAINT: Role.DIM}


class SlideTypesetter(Struct, frozen=True):
    """``ruler`` measures our own font, which diagrams and films keep on any master."""

    translator: Translator
    ruler: TextRuler
    frame: SlideFrame = OWN_FRAME

    @property
    def _body_ruler(self) -> TextRuler:
        return MasterRuler(self.ruler, self.frame.has_wide_font)

    def line(self, text: Text) -> str:
        """Translate the text. A line break that the architect typed becomes a space."""
        return as_printed(" ".join(self.translator.render(text).splitlines()), self.translator.language)

    def heading(self, text: Text, size: float = BODY_SIZE, role: Role = Role.TEXT) -> SlideText:
        return SlideText(self.line(text), size, role, is_bold=True)

    def body(self, text: Text, size: float = BODY_SIZE) -> SlideText:
        return SlideText(self.line(text), size, space_before=size / 2)

    def aside(self, text: Text, size: float = DETAIL_SIZE) -> SlideText:
        """A paragraph in grey, which explains the one before it."""
        return SlideText(self.line(text), size, Role.DIM, space_before=size / 2)

    def bullet(self, text: Text) -> SlideText:
        return SlideText(self.line(text), DETAIL_SIZE, space_before=DETAIL_SIZE / 2, has_bullet=True)

    def cell(self, cell: Cell, size: float) -> SlideText:
        role = _ROLE_BY_TONE.get(cell.tone, Role.TEXT)
        return SlideText(self.line(cell.printed_text), size, role, cell.strong, note=self.line(cell.note))

    def area(
        self, box: Rect, paragraphs: Iterable[SlideText], anchor: VerticalAnchor = VerticalAnchor.TOP
    ) -> SlideTextBox:
        return fitted_text(SlideTextBox(box, tuple(paragraphs), anchor), self._body_ruler)

    def height(self, paragraphs: Sequence[SlideText], width: float) -> float:
        return text_height(paragraphs, width, self._body_ruler)

    def least_height(self, paragraphs: Sequence[SlideText], width: float) -> float:
        """Return the height of the paragraphs in the smallest readable size."""
        return least_text_height(paragraphs, width, self._body_ruler)

    def title(self, place: TextPlace, text: Text, anchor: VerticalAnchor) -> SlideTextBox:
        heading = SlideText(self.line(text), place.size, is_bold=place.is_bold)
        return fitted_in(place, (heading,), self.ruler, anchor)

    def panel(self, box: Rect, paragraphs: Iterable[SlideText]) -> SlideTextBox:
        panel = SlideTextBox(box, tuple(paragraphs), VerticalAnchor.MIDDLE, is_centred=True, fill=Role.PRIMARY_TINT)
        return fitted_text(panel, self._body_ruler)

    def columns(self, row: Rect, gap: float, contents: Sequence[Sequence[SlideText]]) -> list[SlideTextBox]:
        """Return a row of equal columns. All shrink as much as the fullest."""
        if not contents:
            return []
        boxes = side_by_side(row, len(contents), gap)
        columns = [SlideTextBox(box, tuple(paragraphs)) for box, paragraphs in zip(boxes, contents, strict=True)]
        return fitted_texts(columns, self._body_ruler)

    def panels(self, row: Rect, gap: float, contents: Sequence[Sequence[SlideText]]) -> list[SlideTextBox]:
        """Return a row of equal panels, each with as many paragraphs. All take the sizes that the fullest needs."""
        panels = []
        for box, paragraphs in zip(side_by_side(row, len(contents), gap), contents, strict=True):
            panels.append(self.panel(box, paragraphs))
        fullest = min(panels, key=lambda panel: panel.paragraphs[0].size)
        return [_sized_like(panel, fullest) for panel in panels]

    def table(  # noqa: PLR0913 - the table's options
        self,
        box: Rect,
        widths: Sequence[float],
        rows: Iterable[Iterable[Cell]],
        alt: Text,
        *,
        size: float = DETAIL_SIZE,
        tinted_column: int | None = None,
        most_height: float | None = None,
    ) -> SlideTable:
        """The table begins at the top of the box, and ends where its rows do."""
        texts = tuple(tuple(self.cell(cell, size) for cell in row) for row in rows)
        table = SlideTable(box, tuple(widths), (), texts, self.line(alt), tinted_column)
        return fitted_table(table, self._body_ruler, most_height)

    def slide(self, topic: SlideTopic, title: Text, parts: Iterable[SlidePart], notes: Iterable[Text | None]) -> Slide:
        heading = self.title(self.frame.title, title, VerticalAnchor.MIDDLE)
        parts = tuple(parts)
        areas = [part for part in (heading, *parts) if isinstance(part, SlideTextBox)]
        is_overfull = any(paragraph.size < READABLE_SIZE for area in areas for paragraph in area.paragraphs)
        return Slide(topic, heading, parts, self.notes(notes), is_overfull)

    def notes(self, notes: Iterable[Text | None]) -> tuple[str, ...]:
        paragraphs = (line for note in notes if note for line in self.translator.render(note).splitlines())
        return tuple(dict.fromkeys(filter(None, paragraphs)))


def side_by_side(row: Rect, count: int, gap: float) -> list[Rect]:
    """Divide a row into equal boxes."""
    width = (row.width - gap * (count - 1)) / count
    return [Rect(row.x + place * (width + gap), row.y, width, row.height) for place in range(count)]


def below(above: Rect, room: Rect, gap: float) -> Rect:
    """Return the part of the room that is left under a box."""
    top = above.bottom + gap
    return Rect(room.x, top, room.width, max(room.bottom - top, 0.0))


def _sized_like(area: SlideTextBox, model: SlideTextBox) -> SlideTextBox:
    paragraphs = []
    for paragraph, sample in zip(area.paragraphs, model.paragraphs, strict=True):
        paragraphs.append(replace(paragraph, size=sample.size, space_before=sample.space_before))
    return replace(area, paragraphs=tuple(paragraphs))
