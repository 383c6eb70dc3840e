"""The Events tab: a filterable table of a run's steps that follows the playhead."""

import re

from PySide6.QtCore import QModelIndex, Signal
from PySide6.QtGui import QResizeEvent, QShowEvent
from PySide6.QtWidgets import QCheckBox, QWidget

from designer.app import layouts
from designer.app.layouts import grows
from designer.app.modes.simulate.simulation_job import shared_count
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import PADDING, ROW, filter_field
from designer.base.texts import Decimal, msg, msg_in
from designer.base.units import US_PER_S
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.timeline import Step
from designer.report.terms import PHASE

_ALL_COLUMNS_FROM = 700
_CHANGE = 4
_STEP_RANGE = re.compile(r"#(\d{1,9})[-–](\d{1,9})")
"""A filter word such as ``#12-71``, which keeps the steps with these numbers."""


class EventTable(QWidget):
    """The steps of a run, below a filter."""

    step_chosen = Signal(int)
    """The index of the step that the user selected."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._steps: tuple[Step, ...] = ()
        self._rows: tuple[FactRow, ...] = ()
        self._shown: tuple[int, ...] = ()
        self._place = -1
        self.table = FactTable(context, "eventTable", msg("Steps of the run"))
        self.filter = filter_field(context, msg("Filter events"), msg("Filter events…"))
        self.filter.setObjectName("eventFilter")
        self.filter.setMinimumWidth(110)
        self.follow = QCheckBox(context.text(msg("Follow the playhead")))
        self.follow.setChecked(True)
        context.settings.keep_text("event filter", self.filter)
        context.settings.keep_checked("follow the playhead", self.follow)
        self.setLayout(
            layouts.column(layouts.row(grows(self.filter), self.follow, margins=(PADDING, 4, PADDING, 0)), self.table)
        )
        self.filter.textChanged.connect(self._apply_filter)
        self.follow.toggled.connect(self._show_mark)
        self.table.verticalScrollBar().valueChanged.connect(self._fit_visible_rows)
        self.table.horizontalHeader().sectionResized.connect(self._fit_visible_rows)
        self.table.clicked.connect(self._choose)
        self.table.selectionModel().currentRowChanged.connect(self._choose_current)

    def show_run(self, facts: RunFacts) -> None:
        self._place = -1
        kept = shared_count(self._steps, facts.timeline.steps)
        self._steps = facts.timeline.steps
        self._rows = (*self._rows[:kept], *(self._row(facts, step) for step in self._steps[kept:]))
        if _STEP_RANGE.search(self.filter.text()):  # the numbers belong to the previous run
            self.filter.clear()
        self._apply_filter()

    def show_only(self, steps: range) -> None:
        """Filter the table to the steps with these indices."""
        self.filter.setText(f"#{steps.start + 1}-{steps.stop}")

    def mark(self, place: int) -> None:
        """Highlight the current step."""
        self._place = place
        self._show_mark()

    def showEvent(self, event: QShowEvent) -> None:
        """Scroll to the current step, which was not possible while hidden."""
        super().showEvent(event)
        self._show_mark()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_columns()
        self._show_mark()

    def _fit_columns(self) -> None:
        """Leave out phase and object in a narrow table; the filter still finds them."""
        for column in (2, 3):
            self.table.setColumnHidden(column, self.width() < _ALL_COLUMNS_FROM)

    def _row(self, facts: RunFacts, step: Step) -> FactRow:
        text = self._context.text
        shown = text(step.text)
        before, after = (facts.storage.state_word(step.subject, state) for state in (step.before, step.after))
        transition = f"{before} → {after}" if before and after else after
        time_s = Decimal(step.time_us / US_PER_S, 3, keep_zeros=False)
        return FactRow(
            (
                FactCell(str(step.n), Role.DIM, right=True),
                FactCell(text(msg("{value}\u00a0s", value=time_s)), right=True),
                FactCell(text(PHASE[step.phase]), Role.DIM),
                FactCell(text(facts.subject_text(step))),
                FactCell(shown, hint=f"{shown}\n{transition}".strip(), wraps=True),
                FactCell(
                    "" if step.cause is None else f"#{step.cause}", Role.PRIMARY, hint=self._cause_hint(facts, step)
                ),
            ),
            str(step.n),
        )

    def _cause_hint(self, facts: RunFacts, step: Step) -> str:
        """Return the text of the step that caused this one; steps are numbered from 1."""
        return "" if step.cause is None else self._context.text(facts.timeline.steps[step.cause - 1].text)

    def _apply_filter(self) -> None:
        wanted = self.filter.text().casefold().split()
        self._shown = tuple(
            place for place, row in enumerate(self._rows) if all(_matches(row, word) for word in wanted)
        )
        texts = (
            msg_in("column", "Time"),
            msg_in("column", "Phase"),
            msg_in("column", "Object"),
            msg_in("column", "Change"),
        )
        first = [
            FactCell("#", right=True),
            *(FactCell(self._context.text(text), right=number == 0) for number, text in enumerate(texts)),
        ]
        headings = [*first, FactCell(self._context.text(msg_in("column", "Cause")))]
        self.table.painter.marked_row = -1
        self.table.facts.show(headings, [self._rows[place] for place in self._shown])
        number, time, cause = (self._needed_width(column) for column in (0, 1, 5))
        self.table.set_widths((number, time, 124, self.table.name_width(3, 120), 180, cause), stretch=_CHANGE)
        self._fit_columns()
        self._show_mark()

    def _needed_width(self, column: int) -> int:
        cells = (row.cells[column] for row in self._rows)
        longest = max(cells, key=lambda cell: len(cell.text), default=FactCell(""))
        return max(self.table.painter.needed_width(longest), self.table.heading_width(column))

    def _fit_rows(self, first: int) -> None:
        """Wrap the texts of one screen of rows; a run has too many to measure them all."""
        if not self.isVisible():
            return
        rows = slice(max(0, first), max(0, first) + self.table.height() // ROW + 1)
        self.table.fit_heights({_CHANGE: self.table.columnWidth(_CHANGE)}, rows)

    def _fit_visible_rows(self) -> None:
        self._fit_rows(self.table.rowAt(0))

    def _show_mark(self) -> None:
        row = self._shown.index(self._place) if self._place in self._shown else -1
        if self.follow.isChecked():
            self._fit_rows(row - self.table.height() // ROW // 2)
        self.table.mark_row(row, follow=self.follow.isChecked())
        self._fit_visible_rows()

    def _choose(self, index: QModelIndex) -> None:
        """Go to the step, or from its cause cell to the step that caused it."""
        cell = self.table.facts.rows[index.row()].cells[index.column()]
        if index.column() == 5 and cell.text:
            self.step_chosen.emit(int(cell.text.removeprefix("#")) - 1)
        else:
            self.step_chosen.emit(self._shown[index.row()])

    def _choose_current(self, index: QModelIndex) -> None:
        if index.isValid() and self.table.hasFocus():
            self.step_chosen.emit(self._shown[index.row()])


def _matches(row: FactRow, word: str) -> bool:
    if numbers := _STEP_RANGE.fullmatch(word):
        return int(numbers[1]) <= int(row.key) <= int(numbers[2])
    return any(word in cell.text.casefold() for cell in row.cells)
