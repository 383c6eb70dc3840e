"""The History panel: the undo stack, with undone steps dimmed. A click undoes or redoes to that step."""

from PySide6.QtCore import QSize, Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ROW, named
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role

_STEPS = Qt.ItemDataRole.UserRole


class HistoryPanel(QWidget):
    """Lists steps oldest first and selects the current one."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._controller = controller
        self._context = context
        self.list = named(QListWidget(), "history-list", context.text(msg("History")))
        self.setLayout(column(self.list, margins=(6, 4, 6, 0)))
        self.list.itemClicked.connect(self._go_to_step)
        self.list.itemActivated.connect(self._go_to_step)
        controller.history_changed.connect(self._fill)
        self._fill()

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the current step visible; the list is first filled before it has a size."""
        super().resizeEvent(event)
        self.list.scrollTo(self.list.currentIndex())

    def _fill(self) -> None:
        session = self._controller.session
        self.list.clear()
        done, undone = session.undo_labels, session.redo_labels
        self._add(self._context.text(msg("Opened")), -len(done), Role.DIM)
        for index, label in enumerate(reversed(done)):
            self._add(self._context.text(label), index + 1 - len(done), Role.TEXT)
        current = self.list.count() - 1
        for index, label in enumerate(undone):
            self._add(self._context.text(label), index + 1, Role.FAINT)
        self.list.setCurrentRow(current)

    def _add(self, text: str, steps: int, role: Role) -> None:
        item = QListWidgetItem(text)
        item.setData(_STEPS, steps)
        item.setSizeHint(QSize(0, ROW))  # the default height is too small until the style sheet is applied
        item.setForeground(self._context.colour(role))
        self.list.addItem(item)

    def _go_to_step(self, item: QListWidgetItem) -> None:
        steps = int(item.data(_STEPS))
        self._controller.cancel_gesture()
        for _ in range(abs(steps)):
            if steps < 0:
                self._controller.undo()
            else:
                self._controller.redo()
