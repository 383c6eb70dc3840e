"""A variant that can be added, as a row: its miniature, its name, and what is known about it."""

from collections.abc import Sequence

from PySide6.QtCore import Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtWidgets import QCheckBox, QLabel, QLayout, QScrollArea, QSizePolicy, QWidget

from designer.app.layouts import STRETCH, TOP, aligned, column, extend, grows, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.design_card import DesignThumbnail
from designer.app.widgets.parts import ICON, PADDING, UNIT, Panel, Scrolled, clear, plain_label, restyle
from designer.app.widgets.verdicts import TONE_ROLES
from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_PICTURE = (168, 74)
_SIGNS = {Judgement.GOOD: "circle-check", Judgement.DOUBTFUL: "alert-circle", Judgement.BAD: "circle-x"}


class TextCard(Panel):
    """Shows a variant's name with the ``notes`` under it. A card can also be given a verdict."""

    def __init__(self, context: AppContext, label: str, notes: Sequence[Message | str]) -> None:
        super().__init__(padding=2 * UNIT)
        self._context = context
        name = self._label(label, points=11.0, face=Face.SEMIBOLD)
        self._row = row(grows(self._lines(name, notes)), margins=(UNIT, 0), spacing=PADDING + UNIT)
        self.column.addLayout(self._row)

    def add_verdict(self, tone: Judgement | None, verdict: Message, notes: Sequence[Message]) -> None:
        """Without a ``tone``, the verdict has no sign."""
        if tone is None:
            extend(self._row, grows(self._lines(self._label(verdict), notes)))
            return
        sign = QLabel(pixmap=self._context.icons.pixmap(_SIGNS[tone], TONE_ROLES[tone], ICON))
        head = row(aligned(sign, TOP), grows(self._label(verdict)), spacing=2 * UNIT)
        extend(self._row, grows(self._lines(head, notes, indent=ICON + 2 * UNIT)))

    def texts(self) -> list[str]:
        return [label.text() for label in self.findChildren(QLabel) if label.text()]

    def _lines(self, head: QWidget | QLayout, notes: Sequence[Message | str], indent: int = 0) -> QLayout:
        labels = [self._label(note, points=9.0, role=Role.DIM) for note in notes]
        return column(STRETCH, head, column(*labels, margins=(indent, 0, 0, 0), spacing=0), STRETCH, spacing=2)

    def _label(
        self, text: Message | str, points: float = 10.0, face: Face = Face.REGULAR, role: Role = Role.TEXT
    ) -> QLabel:
        label = plain_label(self._context, text, points=points, face=face, role=role, wrap=True)
        label.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)
        return label


class VariantCard(TextCard):
    """A card with the design's miniature. It can also be given a check box."""

    def __init__(self, context: AppContext, design: Design, notes: Sequence[Message | str]) -> None:
        super().__init__(context, design.label, notes)
        self.design = design
        self.tick: QCheckBox | None = None
        picture = DesignThumbnail(context, design)
        picture.setFixedSize(*_PICTURE)
        self._row.insertWidget(0, picture)

    def add_tick(self, *, is_ticked: bool) -> QCheckBox:
        tick = self.tick = QCheckBox()
        tick.setAccessibleName(self.design.label)
        tick.toggled.connect(self._show_ticked)
        tick.setChecked(is_ticked)
        self._row.insertWidget(0, tick)
        return tick

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        if self.tick is not None and event.button() is Qt.MouseButton.LeftButton:
            self.tick.click()

    def _show_ticked(self, is_ticked: bool) -> None:
        restyle(self, "ticked", is_ticked)


class CardList[Card: TextCard]:
    """A scrolling ``area`` of cards."""

    def __init__(self) -> None:
        self.cards: list[Card] = []
        self._column = column(spacing=2 * UNIT)
        self.area: QScrollArea = scroll_area(Scrolled(self._column), framed=False)

    def show_cards(self, cards: Sequence[Card]) -> None:
        clear(self._column)
        self.cards = list(cards)
        extend(self._column, *cards, STRETCH)
