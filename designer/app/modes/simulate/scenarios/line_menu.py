"""The menu of one line of a scenario, and the dialog in which a time is typed."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import QPoint, Signal
from PySide6.QtWidgets import QLineEdit, QMenu, QWidget

from designer.app.layouts import column, form
from designer.app.modes.simulate.scenarios.line_rows import LineRow
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.app.widgets.parts import styled_label
from designer.base.quantities import DURATION
from designer.base.texts import Message, msg, msg_in
from designer.model.scenario import LONGEST_MS

_USUAL_DELAY_MS = 10_000


class LineMenu(QMenu):
    """The menu that changes a line's timing, inserts an action before it, or deletes it.

    Each signal carries the line's :class:`LineRow`. Those that set a time also carry it, in milliseconds.
    """

    start_chosen = Signal(object, object)
    """Its time is the delay after the line before began, or None to wait until the cluster has settled."""
    wait_chosen = Signal(object, object)
    insertion_asked = Signal(object)
    deletion_asked = Signal(object)

    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self._context, self._owner = context, parent

    def offer(self, line: LineRow, position: QPoint) -> None:
        self.clear()
        after_ms = line.action.after_ms
        if line.action.wait_ms is not None:
            self._add(msg("Change the wait…"), partial(self._ask_wait, line))
        if line.places.start or after_ms:
            settled = partial(self.start_chosen.emit, line, None)
            self._add(msg("Start once the cluster has settled"), settled, is_checked=after_ms is None)
        if line.places.start:
            together = partial(self.start_chosen.emit, line, 0)
            self._add(msg("Start with the previous action"), together, is_checked=after_ms == 0)
            timed = partial(self._ask_start, line)
            self._add(msg("Start a time after the one before…"), timed, is_checked=bool(after_ms))
        self.addSeparator()
        self._add(msg("Insert before…"), partial(self.insertion_asked.emit, line))
        self._add(msg("Delete the line"), partial(self.deletion_asked.emit, line))
        self.popup(position)

    def _add(self, text: Message, slot: Callable[[], object], *, is_checked: bool = False) -> None:
        entry = self.addAction(self._context.text(text))
        entry.setCheckable(is_checked)
        entry.setChecked(is_checked)
        entry.triggered.connect(lambda: slot())  # noqa: PLW0108 - drops the argument "checked"

    def _ask_wait(self, line: LineRow) -> None:
        dialog = TimeDialog(self._context, line.title, msg("Wait for"), line.action.wait_ms or 0, parent=self._owner)
        dialog.entered.connect(partial(self.wait_chosen.emit, line))
        dialog.open_once()

    def _ask_start(self, line: LineRow) -> None:
        label, time_ms = msg("Time after the one before began"), line.action.after_ms or _USUAL_DELAY_MS
        dialog = TimeDialog(self._context, line.title, label, time_ms, parent=self._owner)
        dialog.entered.connect(partial(self.start_chosen.emit, line))
        dialog.open_once()


class TimeDialog(Dialog):
    """Asks for a time with its unit, such as "20 min". A bare number has the unit of the time that it replaces."""

    entered = Signal(object)
    """The time in milliseconds."""

    def __init__(
        self, context: AppContext, title: Message | str, label: Message, time_ms: int, *, parent: QWidget
    ) -> None:
        super().__init__(parent, "scenarioTime", context.text(title))
        self._context = context
        self._former = DURATION.shown(time_ms, context.translator)
        self.time = QLineEdit(self._former)
        self.time.selectAll()
        self.error = styled_label(role="error", wrap=True)
        self.buttons = ButtonBox(self, context, msg_in("action", "Change"), self._accept_if_valid)
        self.setLayout(column(form((context.text(label), self.time)), self.error, self.buttons, margins=16, spacing=10))

    def _accept_if_valid(self) -> None:
        try:
            time_ms = int(DURATION.parse(self.time.text(), self._context.translator.language, over=self._former))
        except ValueError, OverflowError:
            time_ms = -1
        if 0 <= time_ms <= LONGEST_MS:
            self.accept()
            self.entered.emit(time_ms)
        else:
            self.error.setText(self._context.text(msg("Enter a time of up to a year, such as 30 s, 20 min or 8 h.")))
