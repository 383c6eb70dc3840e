"""The editor for a scenario's timed events, which can be combined to occur together or in sequence."""

from enum import StrEnum

from PySide6.QtCore import QEvent, QObject, QSignalBlocker, Qt, Signal
from PySide6.QtGui import QKeyEvent, QStandardItemModel
from PySide6.QtWidgets import QComboBox, QHBoxLayout, QHeaderView, QTableWidget, QTableWidgetItem, QWidget

from designer.app import layouts
from designer.app.layouts import STRETCH, grows
from designer.app.modes.simulate.scenarios.event_catalogue import describe_action
from designer.app.modes.simulate.scenarios.event_chooser import EventChooser
from designer.app.services.context import AppContext
from designer.app.widgets.item_views import set_up_for_reading
from designer.app.widgets.parts import hint_label, named, pad_spin_box, secondary_button
from designer.app.widgets.unit_fields import UnitDoubleSpinBox
from designer.base.texts import msg
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind

_MAX_S = 31_536_000.0
_LONGEST_TARGET = 400


class EventTiming(StrEnum):
    """How a new event is timed: at its own time, with the selected row, or after it."""

    AT = "at"
    TOGETHER = "together"
    THEN = "then"


class ScriptEditor(QWidget):
    """The event list of a scenario, below the chooser that adds to it."""

    changed = Signal()
    """Events were added, removed, combined or retimed."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._design: Design | None = None
        self._actions: list[Action] = []
        self.chooser = EventChooser(context)
        self.lines = named(QTableWidget(0, 2), "scriptLines", context.text(msg("Scenario events")))
        self._set_up_table()
        text = msg(
            "No events added: only the event selected above is simulated. Add events to combine several in one run."
        )
        self.empty = hint_label(context, text)
        self.setLayout(
            layouts.column(grows(self.chooser, 3), self._joint_row(), grows(self.lines, 2), self.empty, spacing=8)
        )
        self.chooser.activated.connect(self.add_line)
        self.chooser.changed.connect(self._update_controls)
        self._show_lines(-1)

    def set_design(self, design: Design) -> None:
        """Switch to a design; the events stay and are relabelled with its names."""
        self._design = design
        self.chooser.set_design(design)
        self._show_lines(self.lines.currentRow())

    def script(self) -> tuple[Action, ...]:
        return tuple(self._actions)

    def set_actions(self, actions: tuple[Action, ...]) -> None:
        self._actions = list(actions)
        self._show_lines(len(actions) - 1)

    def add_line(self) -> None:
        """Add the selected event with the selected timing."""
        action = self.chooser.action(round(self.at.value() * 1000))
        if action is None:
            return
        joint, row = EventTiming(self.joint.currentData()), self._row()
        if joint is not EventTiming.AT and self._can_join(joint, action, row):
            last = self._actions[row]
            if last.kind is action.kind and action.kind is not ActionKind.CANCEL:
                sign = "+" if joint is EventTiming.TOGETHER else ">"
                self._actions[row] = last.evolve(target=f"{last.target}{sign}{action.target}")
            else:
                row += 1
                self._actions.insert(row, action.evolve(at_ms=last.at_ms, injected=last.injected))
        else:
            self._actions.append(action)
            row = len(self._actions) - 1
        self._show_lines(row)
        self.changed.emit()

    def remove_line(self) -> None:
        row = self.lines.currentRow()
        if 0 <= row < len(self._actions):
            del self._actions[row]
            self._show_lines(min(row, len(self._actions) - 1))
            self.changed.emit()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Keep Enter, which adds an event or ends an entry, from also closing the dialog."""
        if event.key() not in {Qt.Key.Key_Return, Qt.Key.Key_Enter}:
            super().keyPressEvent(event)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Remove the selected row on Delete or Backspace."""
        if watched is self.lines and event.type() is QEvent.Type.KeyPress and isinstance(event, QKeyEvent):
            is_delete = event.key() in {Qt.Key.Key_Delete, Qt.Key.Key_Backspace}
            if is_delete:
                self.remove_line()
            return is_delete or super().eventFilter(watched, event)
        return super().eventFilter(watched, event)

    # Building

    def _joint_row(self) -> QHBoxLayout:
        self.joint = named(QComboBox(), "joint", self._context.text(msg("Event timing")))
        for joint, text in (
            (EventTiming.AT, msg("at a time after the start")),
            (EventTiming.TOGETHER, msg("together with the selected row")),
            (EventTiming.THEN, msg("then, when the cluster has settled")),
        ):
            self.joint.addItem(self._context.text(text), joint.value)
        self.joint.currentIndexChanged.connect(self._update_controls)
        self.at = named(UnitDoubleSpinBox(), "eventAt", self._context.text(msg("Seconds after the start")))
        pad_spin_box(self.at)
        self.at.setRange(0.0, _MAX_S)
        self.at.setDecimals(1)
        self.at.setSuffix("\u00a0s")
        tip = msg("Add the selected event to the scenario")
        self.add = secondary_button(self._context, msg("Add"), self.add_line, icon="plus", tip=tip)
        self.add.setObjectName("addLine")
        tip = msg("Remove the selected row (Delete)")
        self.remove = secondary_button(self._context, msg("Remove row"), self.remove_line, icon="trash", tip=tip)
        self.remove.setObjectName("removeLine")
        return layouts.row(self.joint, self.at, STRETCH, self.add, self.remove)

    def _set_up_table(self) -> None:
        heads = (msg("Time from start"), msg("Event"))
        self.lines.setHorizontalHeaderLabels([self._context.text(heading) for heading in heads])
        self.lines.verticalHeader().setDefaultSectionSize(32)
        set_up_for_reading(self.lines)
        self.lines.setMinimumHeight(100)
        head = self.lines.horizontalHeader()
        head.setSectionResizeMode(0, QHeaderView.ResizeMode.Fixed)
        head.setSectionResizeMode(1, QHeaderView.ResizeMode.Stretch)
        self.lines.setColumnWidth(0, 130)
        self.lines.installEventFilter(self)
        self.lines.currentCellChanged.connect(self._update_controls)

    # Rows

    def _show_lines(self, chosen: int) -> None:
        with QSignalBlocker(self.lines):
            self.lines.setRowCount(0)
            for row, action in enumerate(self._actions):
                self.lines.insertRow(row)
                when = UnitDoubleSpinBox()
                when.setRange(0.0, _MAX_S)
                when.setDecimals(3)
                when.setValue(action.at_ms / 1000)
                when.setSuffix("\u00a0s")
                when.setAlignment(Qt.AlignmentFlag.AlignRight)
                when.setAccessibleName(self._context.text(msg("Seconds after the start")))
                when.setProperty("line", row)
                when.valueChanged.connect(self._on_time_edited)
                self.lines.setCellWidget(row, 0, when)
                text = self._action_text(action)
                item = QTableWidgetItem(text)
                item.setToolTip(text)
                self.lines.setItem(row, 1, item)
            if chosen >= 0:
                self.lines.setCurrentCell(chosen, 1)
        self.lines.setVisible(bool(self._actions))
        self.empty.setVisible(not self._actions)
        self._update_controls()

    def _action_text(self, action: Action) -> str:
        if self._design is None:
            return action.target
        text = self._context.text(describe_action(self._design, action))
        return text[:1].upper() + text[1:]

    def _on_time_edited(self, seconds: float) -> None:
        row = self.sender().property("line")
        self._actions[row] = self._actions[row].evolve(at_ms=round(seconds * 1000))
        self.changed.emit()

    def _row(self) -> int:
        row = self.lines.currentRow()
        return row if row >= 0 else len(self._actions) - 1

    def _can_join(self, joint: EventTiming, action: Action | None, row: int) -> bool:
        """Whether the event can join the row: a sequence needs events of one kind, and a target has a length limit."""
        if action is None or not 0 <= row < len(self._actions):
            return False
        last = self._actions[row]
        if last.kind is not action.kind or action.kind is ActionKind.CANCEL:
            return joint is EventTiming.TOGETHER
        return len(last.target) + len(action.target) < _LONGEST_TARGET

    def _update_controls(self) -> None:
        action, row = self.chooser.action(), self._row()
        model = self.joint.model()
        assert isinstance(model, QStandardItemModel)
        for place in range(1, self.joint.count()):
            item = model.item(place)
            item.setEnabled(self._can_join(EventTiming(self.joint.itemData(place)), action, row))
        if not model.item(self.joint.currentIndex()).isEnabled():
            self.joint.setCurrentIndex(0)
        self.at.setEnabled(self.joint.currentData() == EventTiming.AT.value)
        self.add.setEnabled(action is not None)
        self.remove.setEnabled(0 <= self.lines.currentRow() < len(self._actions))
