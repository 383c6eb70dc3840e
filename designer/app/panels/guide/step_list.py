"""Next steps: what the design still lacks, each with a button that adds it."""

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QLabel, QPushButton, QWidget

from designer.app.canvas.count_field import CountField
from designer.app.layouts import column, gap, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import UNIT, section_head
from designer.base.texts import msg, msg_in
from designer.drawing.graphics.ink import Role
from designer.editing.next_steps import NextStep
from designer.editing.quick_fixes.missing_parts import MOST_VMS, USUAL_VMS

_HEIGHT = 30
_PLAY = "migration"


class StepList(QWidget):
    """Rows are reused, so that the focus stays in the list while the steps are taken one after another."""

    taken = Signal(str, int)
    """The id of the step whose button was pressed, and the number beside it."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.rows: list[_StepRow] = []
        self._column = column(section_head(context, msg("Next steps")), gap(UNIT), spacing=0)
        self.setLayout(self._column)

    def show_steps(self, steps: Sequence[NextStep]) -> None:
        had_focus = self.isAncestorOf(self.window().focusWidget())
        while len(self.rows) < len(steps):
            row = _StepRow(self._context)
            row.button.clicked.connect(self._take)
            self.rows.append(row)
            self._column.addWidget(row)
        first = next((step for step in steps if step.is_due), None)
        for row, step in zip(self.rows, steps, strict=False):
            row.show_step(step, is_next=step is first)
        for place, row in enumerate(self.rows):
            row.setVisible(place < len(steps))
        if had_focus and first is not None:
            row = self.rows[steps.index(first)]
            (row.button if row.count.isHidden() else row.count).setFocus(Qt.FocusReason.TabFocusReason)

    def _take(self) -> None:
        row = next(row for row in self.rows if row.button is self.sender())
        self.taken.emit(row.button.objectName(), row.count.value())


class _StepRow(QWidget):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.setFixedHeight(_HEIGHT)
        self._sign, self.title, self.button = QLabel(), ElidedLabel(), QPushButton()
        self.button.setStyleSheet("QPushButton { padding: 3px 8px; }")
        self.button.setAutoDefault(True)  # answers Enter
        self.count = CountField(context.text(msg("How many VMs?")), MOST_VMS)
        self.count.setValue(USUAL_VMS)
        self.count.entered.connect(self.button.click)
        self.setLayout(
            row(self._sign, grows(self.title), self.count, self.button, margins=(2 * UNIT, 0, 0, 0), spacing=UNIT)
        )

    def show_step(self, step: NextStep, *, is_next: bool) -> None:
        text, icons = self._context.text, self._context.icons
        self._sign.setPixmap(icons.pixmap("circle-check", Role.ONLINE) if step.is_done else icons.pixmap("circle"))
        self.title.setText(text(step.title))
        self.title.setAccessibleName(text(msg("{step}: done", step=step.title) if step.is_done else step.title))
        self.title.setProperty("role", "dim" if step.is_done else None)
        self.button.setObjectName(step.id)
        verb = msg_in("action", "Fix") if step.is_fix else msg_in("action", "Add")
        self.button.setText(text(msg_in("action", "Play") if step.id == _PLAY else verb))
        self.count.setVisible(step.id == "vms" and step.command is not None)
        self.button.setAccessibleName(text(step.button))
        self.button.setToolTip(text(step.button))
        self.button.setProperty("kind", "primary" if is_next else None)
        self.button.setVisible(step.command is not None or (is_next and step.id == _PLAY))
        for widget in (self.title, self.button):
            widget.style().polish(widget)
