"""The table of a file's rows on the page for loading prices. A click corrects a cell, and Space unticks rows."""

from PySide6.QtCore import QAbstractItemModel, Qt, QTimer
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import (
    QComboBox,
    QHeaderView,
    QLineEdit,
    QStyledItemDelegate,
    QStyleOptionViewItem,
    QTableView,
    QWidget,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.compare.prices.list_row_model import CHOICES, FIELDS, ListRowModel, RowField
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import choose, set_choices
from designer.app.widgets.column_grid import ROW_HEIGHT
from designer.app.widgets.fact_table import Index
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face
from designer.importing.price_list.list_reading import ListReading
from designer.model.list_corrections import MOST_CELL_LENGTH, ListColumn

_STATUS_MARGIN = 48
_MEASURED_ROWS = 200
_Trigger = QTableView.EditTrigger


class ListRowTable(QTableView):
    def __init__(self, context: AppContext, reading: ListReading) -> None:
        super().__init__()
        self.rows = ListRowModel(context, reading)
        self.rows.setParent(self)
        self.setModel(self.rows)
        self.setItemDelegate(_CellEditors(context, self))
        self.setAccessibleName(context.text(msg("Rows")))
        self.setFont(interface_font(9.5))
        self.setWordWrap(False)
        self.setTabKeyNavigation(False)
        self.setEditTriggers(_Trigger.EditKeyPressed | _Trigger.AnyKeyPressed)
        self.clicked.connect(self._edit_clicked)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        head = self.horizontalHeader()
        head.setFont(interface_font(9.0, Face.SEMIBOLD))
        head.setHighlightSections(False)
        head.setResizeContentsPrecision(_MEASURED_ROWS)
        head.setSectionResizeMode(FIELDS.index(RowField.PRODUCT), QHeaderView.ResizeMode.Stretch)

    def show_reading(self, reading: ListReading, markup_percent: float) -> None:
        """Show the rows and fit the columns. An answer to a request for quotation needs no kinds, sizes or periods."""
        self.rows.show_reading(reading, markup_percent)
        for at, field in enumerate(FIELDS):
            self.setColumnHidden(at, reading.is_answer and isinstance(field, ListColumn))
            if not isinstance(field, RowField):
                self.resizeColumnToContents(at)
        # Qt measures only the first rows, and a status may stand far below them.
        widths = map(self.fontMetrics().horizontalAdvance, self.rows.status_texts())
        self.setColumnWidth(FIELDS.index(RowField.NOTE), max(widths, default=0) + _STATUS_MARGIN)

    def go_to_held_back(self) -> None:
        """Make the next held-back row the current one, and start again at the top after the last."""
        count = self.rows.rowCount()
        for step in range(1, count + 1):
            position = (self.currentIndex().row() + step) % count
            if self.rows.row_at(position).is_held_back:
                self.setCurrentIndex(self.rows.index(position, 0))
                return

    def toggle_confirmation(self) -> None:
        """Confirm the selected rows or, if the current one is confirmed, hold them back again."""
        is_confirmed = self.rows.row_at(self.currentIndex().row()).is_confirmed
        self.rows.set_confirmed(self._selected_positions(), is_confirmed=not is_confirmed)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        current = self.currentIndex()
        if event.key() != Qt.Key.Key_Space or not current.isValid():
            super().keyPressEvent(event)
            return
        is_unticked = self.rows.row_at(current.row()).correction.is_unticked
        self.rows.set_ticks(self._selected_positions(), is_ticked=is_unticked)

    def _selected_positions(self) -> set[int]:
        return {self.currentIndex().row(), *(index.row() for index in self.selectedIndexes())}

    def _edit_clicked(self, index: Index) -> None:
        if index.flags() & Qt.ItemFlag.ItemIsEditable and len(self.selectedIndexes()) == 1:
            self.edit(index)


class _CellEditors(QStyledItemDelegate):
    def __init__(self, context: AppContext, parent: QWidget) -> None:
        super().__init__(parent)
        self._context = context

    def createEditor(self, parent: QWidget, _option: QStyleOptionViewItem, index: Index) -> QWidget:
        field = FIELDS[index.column()]
        if not isinstance(field, ListColumn) or field not in CHOICES:
            editor = QLineEdit(parent, maxLength=MOST_CELL_LENGTH)
            editor.setStyleSheet("padding: 0; min-height: 0;")
            return editor
        box = QComboBox(parent, maxVisibleItems=len(CHOICES[field]), placeholderText="?")
        set_choices(box, self._context, CHOICES[field])
        box.view().setMinimumWidth(box.sizeHint().width())
        box.activated.connect(self._finish_choice)
        QTimer.singleShot(0, box, box.showPopup)
        return box

    def setEditorData(self, editor: QWidget, index: Index) -> None:
        if isinstance(editor, QComboBox):
            choose(editor, index.data(Qt.ItemDataRole.EditRole))
        else:
            super().setEditorData(editor, index)

    def setModelData(self, editor: QWidget, model: QAbstractItemModel, index: Index) -> None:
        if not isinstance(editor, QComboBox):
            super().setModelData(editor, model, index)
        elif editor.currentIndex() >= 0:
            model.setData(index, editor.currentData())

    def _finish_choice(self) -> None:
        box = self.sender()
        self.commitData.emit(box)
        self.closeEditor.emit(box)
