"""A table view with spreadsheet keyboard behaviour.

Typing replaces a cell's text; F2 and a double click edit it. Enter moves down and Tab right, with Shift backwards.
After a series of Tabs, Enter moves below the cell where the series began. A rejected cell stays open for correction.
"""

from PySide6.QtCore import QAbstractItemModel, QEvent, QItemSelectionModel, QObject, Qt, Signal, SignalInstance
from PySide6.QtGui import QContextMenuEvent, QKeyEvent, QKeySequence, QMouseEvent
from PySide6.QtWidgets import QAbstractItemView, QComboBox, QLineEdit, QStyleOptionViewItem, QTableView, QWidget

from designer.app.panels.tables.cell_model import CellModel, Index
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.item_views import TYPING_EDITS

_STEPS = {Qt.Key.Key_Return: (1, 0), Qt.Key.Key_Enter: (1, 0), Qt.Key.Key_Tab: (0, 1), Qt.Key.Key_Backtab: (0, -1)}
_ARROWS = {
    Qt.Key.Key_Up: (-1, 0),
    Qt.Key.Key_Down: (1, 0),
    Qt.Key.Key_Left: (0, -1),
    Qt.Key.Key_Right: (0, 1),
}
_NAVIGATION_KEYS = (
    QKeySequence.StandardKey.SelectAll,
    QKeySequence.StandardKey.MoveToStartOfDocument,
    QKeySequence.StandardKey.MoveToEndOfDocument,
)
"""Standard table shortcuts that the window would otherwise route to the canvas."""
_SHORTCUT_MODIFIERS = (
    Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.AltModifier | Qt.KeyboardModifier.MetaModifier
)


class CellGrid(QTableView):
    """Overrides the window's shortcuts with spreadsheet keys while it has focus."""

    copy_asked = Signal()
    cut_asked = Signal()
    paste_asked = Signal()
    clear_asked = Signal()
    menu_asked = Signal(object)
    """Requests the context menu at this global position."""

    def __init__(self, cells: CellModel) -> None:
        super().__init__()
        self.is_replacing = False
        """Whether the editor was opened by typing; arrow keys then leave the cell instead of moving the cursor."""
        self._first_column: int | None = None
        """The column where a series of Tabs began."""
        self.setModel(cells)
        self._delegate = _CellDelegate(cells, self)
        self.setItemDelegate(self._delegate)
        self.setSelectionMode(QAbstractItemView.SelectionMode.ExtendedSelection)
        self.setTabKeyNavigation(True)
        self.setEditTriggers(TYPING_EDITS)
        self.verticalHeader().setMaximumWidth(200)
        self.setHorizontalScrollMode(QAbstractItemView.ScrollMode.ScrollPerPixel)
        self.horizontalScrollBar().valueChanged.connect(cells.name_rows)

    def scrollTo(self, index: Index, hint: QTableView.ScrollHint = QTableView.ScrollHint.EnsureVisible) -> None:
        """Scroll again, since the names that now head the rows take room."""
        super().scrollTo(index, hint)
        self.updateGeometries()
        super().scrollTo(index, hint)

    def go(self, step: tuple[int, int], start: tuple[int, int] | None = None) -> bool:
        """Move by (rows, columns) from ``start`` or the current cell; return False beyond the last cell."""
        row, column = start or (self.currentIndex().row(), self.currentIndex().column())
        down, right = step
        if right:
            self._first_column = column if self._first_column is None else self._first_column
            turn, column = divmod(column + right, max(1, self.model().columnCount()))
            row += turn
        else:
            column = column if self._first_column is None else self._first_column
            self._first_column = None
        if not 0 <= row + down < self.model().rowCount():
            return not right
        self.choose(row + down, column)
        return True

    def choose(self, row: int, column: int = 0) -> None:
        """Make a cell current and select only it.

        Plain ``setCurrentIndex`` would extend the selection while Ctrl is held, as it is during Ctrl+V.
        """
        only = QItemSelectionModel.SelectionFlag.ClearAndSelect
        self.selectionModel().setCurrentIndex(self.model().index(row, column), only)

    def commit_pending(self) -> None:
        """Commit the open editor, if any, and reopen it with the same text and cursor position."""
        line, at = self._open_line(), self.currentIndex()
        if line is None:
            return
        text, caret = line.text(), line.cursorPosition()
        if self._delegate.take(self.indexWidget(at)):  # reopen: the placeholder row may now hold a new element
            self.choose(at.row(), at.column())
            self.edit(self.currentIndex())
            if (line := self._open_line()) is not None:
                line.setText(text)
                line.setCursorPosition(caret)

    def event(self, event: QEvent) -> bool:
        """Keep the table's keys from triggering canvas or window shortcuts."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and self._handles(event):
            event.accept()
            return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Handle clipboard, clearing and navigation keys."""
        signal, step = self._signal_for(event), step_of(event)
        if signal is not None:
            signal.emit()
        elif step is not None:
            event.setAccepted(self.go(step))
        else:
            before = self.currentIndex()
            self.is_replacing = event.key() != Qt.Key.Key_F2
            super().keyPressEvent(event)
            if self.currentIndex() != before:
                self._first_column = None
            if event.key() == Qt.Key.Key_F2:
                self._move_cursor_to_end()

    def mousePressEvent(self, event: QMouseEvent) -> None:
        self._first_column = None
        super().mousePressEvent(event)

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        self.is_replacing = False
        super().mouseDoubleClickEvent(event)
        self._move_cursor_to_end()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        self.menu_asked.emit(event.globalPos())
        event.accept()

    def _move_cursor_to_end(self) -> None:
        """Move the cursor to the end of the text and deselect it."""
        if (line := self._open_line()) is not None:
            line.end(False)

    def _open_line(self) -> QLineEdit | None:
        editor = self.indexWidget(self.currentIndex())
        line = editor.lineEdit() if isinstance(editor, QComboBox) else editor
        return line if isinstance(line, QLineEdit) else None

    def _handles(self, event: QKeyEvent) -> bool:
        is_typed = bool(event.text()) and event.text().isprintable() and not event.modifiers() & _SHORTCUT_MODIFIERS
        walks = any(event.matches(key) for key in _NAVIGATION_KEYS)
        return is_typed or walks or event.key() == Qt.Key.Key_F2 or bool(self._signal_for(event) or step_of(event))

    def _signal_for(self, event: QKeyEvent) -> SignalInstance | None:
        if event.matches(QKeySequence.StandardKey.Copy):
            return self.copy_asked
        if event.matches(QKeySequence.StandardKey.Cut):
            return self.cut_asked
        if event.matches(QKeySequence.StandardKey.Paste):
            return self.paste_asked
        if event.key() in {Qt.Key.Key_Delete, Qt.Key.Key_Backspace} and not event.modifiers():
            return self.clear_asked
        return None


class _CellDelegate(CommittingDelegate):
    """Edits a cell in a line edit, or in an editable combo box if the column has choices."""

    def __init__(self, cells: CellModel, grid: CellGrid) -> None:
        super().__init__(grid)
        self._cells = cells
        self._grid = grid
        self.closeEditor.connect(self._clear_draft)

    def make_editor(self, parent: QWidget, option: QStyleOptionViewItem, index: Index) -> QWidget:
        choices = self._cells.choices(index.column(), index.row()) if index.row() < len(self._cells.elements) else ()
        if choices:
            box = QComboBox(parent, editable=True)
            box.setInsertPolicy(QComboBox.InsertPolicy.NoInsert)
            box.addItems(list(choices))
            box.activated.connect(self._choose)
            box.editTextChanged.connect(self._record_draft)
            made: QWidget = box
        else:
            made = QLineEdit(parent, frame=False)
            made.textEdited.connect(self._record_draft)
        made.setAccessibleName(self._cells.title(index.column()))  # the heading may be abbreviated
        return made

    def updateEditorGeometry(self, editor: QWidget, option: QStyleOptionViewItem, index: Index) -> None:
        editor.setGeometry(option.rect)

    def setEditorData(self, editor: QWidget, index: Index) -> None:
        text = self._cells.text_at(index.row(), index.column())
        if isinstance(editor, QComboBox):
            editor.setCurrentIndex(editor.findText(text))
            editor.setEditText(text)
        line = editor.lineEdit() if isinstance(editor, QComboBox) else editor
        if isinstance(line, QLineEdit):
            line.setText(text)
            line.selectAll()

    def setModelData(self, editor: QWidget, model: QAbstractItemModel, index: Index) -> None:
        text = editor.currentText() if isinstance(editor, QComboBox) else ""
        if isinstance(editor, QLineEdit):
            text = editor.text()
        is_typed = isinstance(editor, QLineEdit) and editor.isModified()
        if not self._cells.enter(index, text, is_typed=is_typed):
            self.refuse()

    def take_key(self, editor: QWidget, event: QKeyEvent) -> bool:
        """Commit and move on when a navigation key is pressed."""
        if event.key() == Qt.Key.Key_F2:
            self._grid.is_replacing = False
            return True
        step = step_of(event)
        if step is None and self._grid.is_replacing and not event.modifiers() & _SHORTCUT_MODIFIERS:
            step = _ARROWS.get(Qt.Key(event.key()))
        if step is not None:
            self._leave(editor, step)
        return step is not None

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Keep F2 from the window's shortcut."""
        if (
            event.type() is QEvent.Type.ShortcutOverride
            and isinstance(event, QKeyEvent)
            and event.key() == Qt.Key.Key_F2
        ):
            event.accept()
            return True
        return super().eventFilter(watched, event)

    def _leave(self, editor: QWidget, step: tuple[int, int]) -> None:
        index = self._grid.currentIndex()
        start = index.row(), index.column()
        if self.take(editor):
            self._grid.go(step, start)

    def _choose(self) -> None:
        editor = self.sender()
        if isinstance(editor, QWidget):
            self.take(editor)

    def _record_draft(self, text: str) -> None:
        self._cells.hold(self._grid.currentIndex(), text)

    def _clear_draft(self) -> None:
        self._cells.hold(self._grid.currentIndex(), None)


def step_of(event: QKeyEvent) -> tuple[int, int] | None:
    """Return the (rows, columns) step of Enter or Tab; None for other keys."""
    if event.modifiers() & _SHORTCUT_MODIFIERS:
        return None
    step = _STEPS.get(Qt.Key(event.key()))
    is_back = event.modifiers() & Qt.KeyboardModifier.ShiftModifier and event.key() != Qt.Key.Key_Backtab
    return (-step[0], -step[1]) if step is not None and is_back else step
