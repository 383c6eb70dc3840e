"""Shows a file's columns with their first values, below rows in which their meanings are chosen.

The inventory import and the price list both use it.
"""

from collections.abc import Sequence
from functools import partial

from msgspec import Struct
from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QComboBox, QHeaderView, QTableWidget, QTableWidgetItem

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.choice_box import ChoiceBox
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role

COLUMN_WIDTH = 150
CHOICE_HEIGHT = 32
ROW_HEIGHT = 24


class GridColumn(Struct, frozen=True):
    heading: str
    values: Sequence[str]
    is_used: bool


class ColumnGrid(QTableWidget):
    chosen = Signal(int, int, object)
    """Carries the row and the column of a box, and the key that was chosen in it."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.setAccessibleName(context.text(msg("Columns and their first values")))
        self.setFont(interface_font(9.5))
        self.setEditTriggers(QTableWidget.EditTrigger.NoEditTriggers)
        self.setSelectionMode(QTableWidget.SelectionMode.NoSelection)
        self.setHorizontalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
        self.setTabKeyNavigation(False)
        self.setWordWrap(False)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.Fixed)
        head = self.horizontalHeader()
        head.setFont(interface_font(9.0, Face.SEMIBOLD))
        head.setDefaultSectionSize(COLUMN_WIDTH)
        head.setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
        head.setTextElideMode(Qt.TextElideMode.ElideRight)

    def show_columns(self, columns: Sequence[GridColumn], choices: Sequence[Message], numbers: Sequence[int]) -> None:
        """Show the columns' headings and values, below one empty row for each of the ``choices``.

        The caller fills those rows through :meth:`box_at`. ``numbers`` are the file's row numbers of the values.
        """
        self.setColumnCount(len(columns))
        self.setRowCount(len(choices) + len(numbers))
        for row, label in enumerate((*map(self._context.text, choices), *map(str, numbers))):
            self.setVerticalHeaderItem(row, QTableWidgetItem(label))
        for row in range(len(choices)):
            self.setRowHeight(row, CHOICE_HEIGHT)
        for position, column in enumerate(columns):
            head = QTableWidgetItem(column.heading)
            head.setToolTip(column.heading)
            self.setHorizontalHeaderItem(position, head)
            for row, value in enumerate(column.values, len(choices)):
                item = QTableWidgetItem(value)
                item.setForeground(self._context.colour(Role.TEXT if column.is_used else Role.FAINT))
                self.setItem(row, position, item)

    def box_at(self, row: int, position: int) -> QComboBox:
        """Return the cell's combo box. It is reused to keep the focus when the file is read again."""
        box = self.cellWidget(row, position)
        if not isinstance(box, QComboBox):
            box = ChoiceBox()
            box.setMaxVisibleItems(20)
            box.activated.connect(partial(self._report, row, position))
            self.setCellWidget(row, position, box)
        return box

    def _report(self, row: int, position: int, index: int) -> None:
        self.chosen.emit(row, position, self.box_at(row, position).itemData(index))
