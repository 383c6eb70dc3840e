"""Typing into the cells of a table: Enter commits at once, and a refused text stays in its cell."""

from PySide6.QtCore import QEvent, QModelIndex, QObject, QPersistentModelIndex, Qt, QTimer
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QComboBox, QLineEdit, QStyledItemDelegate, QStyleOptionViewItem, QTableView, QWidget

_ENTER = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter})
_HINTS = dict.fromkeys(_ENTER, QStyledItemDelegate.EndEditHint.SubmitModelCache) | {
    Qt.Key.Key_Tab: QStyledItemDelegate.EndEditHint.EditNextItem,
    Qt.Key.Key_Backtab: QStyledItemDelegate.EndEditHint.EditPreviousItem,
}
PAUSE_MS = 500
"""After a refusal, typing counts again once the keys have rested this long."""


class CommittingDelegate(QStyledItemDelegate):
    """Qt's own delegate queues the commit behind the keys that are waiting, which then join the cell's text."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self._is_refused = False
        self._typing_ahead = QTimer(self, singleShot=True, interval=PAUSE_MS)
        self.closeEditor.connect(self._typing_ahead.stop)

    def createEditor(
        self, parent: QWidget, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QWidget:
        """Name the editor for screen readers: after its column in a table, and after the list otherwise."""
        editor = self.make_editor(parent, option, index)
        view = parent.parentWidget()
        assert view is not None
        heading = None
        if isinstance(view, QTableView):
            heading = index.model().headerData(index.column(), Qt.Orientation.Horizontal)
        editor.setAccessibleName(editor.accessibleName() or str(heading or view.accessibleName()))
        return editor

    def make_editor(
        self, parent: QWidget, option: QStyleOptionViewItem, index: QModelIndex | QPersistentModelIndex
    ) -> QWidget:
        """Override this instead of ``createEditor``."""
        return super().createEditor(parent, option, index)

    def refuse(self) -> None:
        """Keep the editor whose text is being committed open. The caller shows the reason."""
        self._is_refused = True

    def take(
        self, editor: QWidget, hint: QStyledItemDelegate.EndEditHint = QStyledItemDelegate.EndEditHint.NoHint
    ) -> bool:
        """Commit the editor and return whether the text was accepted; if not, it stays open with its text selected."""
        line = editor.lineEdit() if isinstance(editor, QComboBox) else editor
        text, self._is_refused = line.text() if isinstance(line, QLineEdit) else "", False
        self.commitData.emit(editor)
        if not self._is_refused:
            self.closeEditor.emit(editor, hint)
            return True
        if isinstance(line, QLineEdit):
            line.setText(text)  # the table may have been filled anew
            line.setModified(True)
            line.selectAll()
        self._typing_ahead.start()
        return False

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        if isinstance(watched, QWidget) and isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress:
            return self._is_typed_ahead(event) or self.take_key(watched, event) or super().eventFilter(watched, event)
        return super().eventFilter(watched, event)

    def take_key(self, editor: QWidget, event: QKeyEvent) -> bool:
        """Commit on Enter and Tab; return whether the key was one of them."""
        hint = _HINTS.get(Qt.Key(event.key()))
        if hint is not None:
            self.take(editor, hint)
        return hint is not None

    def _is_typed_ahead(self, event: QKeyEvent) -> bool:
        """Return whether the key was meant for the cells after a refused one. A key that corrects ends the wait."""
        if not self._typing_ahead.isActive() or event.key() == Qt.Key.Key_Shift:
            return False
        is_text = bool(event.text()) and event.text().isprintable()
        if is_text or event.key() in _HINTS:
            self._typing_ahead.start()
        else:
            self._typing_ahead.stop()
        return self._typing_ahead.isActive()
