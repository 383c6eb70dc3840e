"""Shared pieces of the Compare tabs: the explanation pane, table helpers and criterion cells."""

from collections.abc import Sequence

from PySide6.QtCore import QEvent, Qt
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import STRETCH, column, grows, row, scroll_area
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, Scrolled, plain_label
from designer.app.widgets.verdicts import outcome_cell
from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, msg
from designer.comparison.criterion import Criterion, figure_text
from designer.drawing.graphics.ink import Face, Role

_HIGH = 116
MET, DOUBTFUL, MISSED = "✓", "!", "×"
"""Markers for a criterion that is met, marginal or missed."""


class ExplanationPane(QWidget):
    """The pane below a table that explains the selected cell."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.setFixedHeight(_HIGH)
        self.setObjectName("plainArea")
        self.setStyleSheet(f"#plainArea {{ border-top: 1px solid #{context.ink[Role.LINE]}; }}")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._title = ElidedLabel()
        self._title.setFont(interface_font(9.75, Face.SEMIBOLD))
        self.buttons = row()
        head = row(grows(self._title), self.buttons, margins=(0, 0, 8, 0))
        self._text = plain_label(context, "", points=9.5, wrap=True)
        self._facts = plain_label(context, "", points=9.25, role=Role.DIM, wrap=True)
        inside = Scrolled(column(self._facts, self._text, STRETCH, margins=(0, 0, 8, 0), spacing=4))
        area = scroll_area(inside, name=context.text(msg("Explanation")))
        self.setLayout(column(head, grows(area), margins=(PADDING, 8, 4, 6), spacing=4))

    @property
    def shown(self) -> str:
        """All displayed text."""
        return "\n".join(label.text() for label in (self._title, self._text, self._facts))

    def set_text(self, title: Message, text: Message, facts: tuple[Message, ...]) -> None:
        whole = self._context.text(title)
        self._title.setText(whole[:1].upper() + whole[1:])
        self._text.setText(self._context.text(text))
        self._facts.setText(" · ".join(self._context.text(fact) for fact in facts))
        self._facts.setVisible(bool(facts))

    def clear(self) -> None:
        for label in (self._title, self._text, self._facts):
            label.setText("")


class FullHeightTable(FactTable):
    """A table for use inside a scroll area: as tall as its rows, with a minimum width for the first column."""

    def __init__(self, context: AppContext, name: str, title: Message, *, least: int) -> None:
        super().__init__(context, name, title)
        self._min_title_width = least
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)

    def show_rows(self, headings: Sequence[FactCell], rows: Sequence[FactRow]) -> None:
        self.facts.show(headings, rows)
        self.fit()

    def fit(self) -> None:
        if self.facts.rows:
            self.fit_columns(stretch=0, least=self._min_title_width)
        self.fix_height_to_rows(edge=4)


def is_enter(event: QKeyEvent) -> bool:
    return event.type() is QEvent.Type.KeyPress and event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}


def criterion_cell(context: AppContext, criterion: Criterion, place: int) -> FactCell:
    """Return a design's value for a criterion with its rating; the best value is bold if the designs differ."""
    cell, is_best = criterion.cells[place], place in criterion.best
    hint = context.text(cell.reason)
    if cell.value is None:
        return FactCell("–", Role.FAINT, right=True, hint=hint)
    if isinstance(cell.value, str):
        return outcome_cell(context, cell)
    shown = context.text(figure_text(criterion, cell))
    wraps = cell.display_text is not None
    if cell.judgement is None:
        return FactCell(shown, right=True, bold=is_best, hint=hint, wraps=wraps)
    sign, role = RATING_STYLES[cell.judgement]
    brief = "" if cell.brief is None else context.text(cell.brief)
    hint = f"{shown}\n{hint}"
    return FactCell(shown, role, bold=is_best, hint=hint, letter=sign, background=role, brief=brief, wraps=wraps)


RATING_STYLES = {
    Judgement.GOOD: (MET, Role.ONLINE),
    Judgement.DOUBTFUL: (DOUBTFUL, Role.PENDING),
    Judgement.BAD: (MISSED, Role.FAILED),
}
