"""The status bar's display of the running background task: its name, its progress and a Cancel button."""

from PySide6.QtCore import QTimer
from PySide6.QtWidgets import QLabel, QProgressBar, QToolButton, QWidget

from designer.app.layouts import STRETCH, row
from designer.app.services.context import AppContext
from designer.base.texts import Message, msg

_POLL_MS = 400
"""The polling interval, and the time before the bar appears, so that quick tasks do not make it flicker."""


class TaskIndicator(QWidget):
    """Follows the context's task runner. A task that reports no progress gets a busy bar."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.name = QLabel()
        self.bar = QProgressBar(textVisible=False)
        self.bar.setFixedSize(96, 8)
        self.bar.setAccessibleName(context.text(msg("Progress")))
        self.cancel = QToolButton(autoRaise=True)
        self.cancel.setText(context.text(msg("Cancel")))
        self.cancel.clicked.connect(context.tasks.cancel_shown)
        self.setLayout(row(STRETCH, self.name, self.bar, self.cancel, spacing=8))
        self._timer = QTimer(self, interval=_POLL_MS)
        self._timer.timeout.connect(self._show_progress)
        context.tasks.task_changed.connect(self.show_task)
        self.show_task(None)

    def show_task(self, name: Message | None) -> None:
        self.name.setText("" if name is None else self._context.text(msg("{task}…", task=name)))
        if name is None:
            self._timer.stop()
            self.bar.hide()
            self.cancel.hide()
        elif not self._timer.isActive():
            self._timer.start()

    def _show_progress(self) -> None:
        percent = round(100 * (self._context.tasks.shown_progress() or 0))
        self.bar.setRange(0, 100 if percent else 0)
        self.bar.setValue(percent)
        self.bar.show()
        self.cancel.show()
