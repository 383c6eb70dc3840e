"""An editable table of reliability inputs: low, typical and high values, evidence grade and source."""

from collections.abc import Sequence
from functools import partial

from msgspec import Struct
from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QHeaderView, QTableWidget, QTableWidgetItem

from designer.analysis.availability.texts import GRADES
from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.choice_box import ChoiceBox, set_choices
from designer.app.widgets.item_views import set_up_for_typing
from designer.base.quantities import Quantity
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role
from designer.model.project_data.reliability import Grade

_GRADE_WIDTH = 152
HOURS = Quantity((("h", 1.0), ("min", 1 / 60), ("d", 24.0), ("a", 8760.0)), "6\u00a0h", is_whole=False)
SHARE = Quantity((("%", 0.01),), "95\u00a0%", is_whole=False)


class FigureRow(Struct, frozen=True):
    """One row: its title, its values in hours or as fractions, and their provenance."""

    title: Message
    values: tuple[float, ...]
    quantity: Quantity
    grade: Grade
    source: str
    is_typed: bool


class FigureTable(QTableWidget):
    """Rows of :class:`FigureRow`. User-entered rows are bold; a value may be entered with a unit."""

    value_typed = Signal(int, int, float)
    """Row, index of the value in the row, and the value in hours or as a fraction."""

    grade_chosen = Signal(int, object)
    """Row and grade."""

    source_typed = Signal(int, str)
    """Row and source."""

    unreadable = Signal(object)
    """The error message for input that cannot be parsed."""

    def __init__(self, context: AppContext, name: str, headings: Sequence[Message]) -> None:
        super().__init__(0, len(headings) + 3)
        self.setObjectName(name)
        self._context = context
        self._lines: tuple[FigureRow, ...] = ()
        labels = (*headings, msg("Grade"), msg("Source"), msg("Origin"))
        self.setHorizontalHeaderLabels([context.text(label) for label in labels])
        self.typing = CommittingDelegate(self)
        self.setItemDelegate(self.typing)
        set_up_for_typing(self)
        head = self.horizontalHeader()
        right = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter
        for column in range(1, len(headings)):
            self.model().setHeaderData(column, Qt.Orientation.Horizontal, right, Qt.ItemDataRole.TextAlignmentRole)
        head.setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        head.setSectionResizeMode(self._source, QHeaderView.ResizeMode.Stretch)
        head.setSectionResizeMode(self._source - 1, QHeaderView.ResizeMode.Fixed)
        self.setColumnWidth(self._source - 1, _GRADE_WIDTH)
        self.itemChanged.connect(self._on_item_changed)

    @property
    def _source(self) -> int:
        return self.columnCount() - 2

    def show_lines(self, lines: Sequence[FigureRow]) -> None:
        """Replace the rows, keeping the selected cell."""
        kept = self.currentRow(), self.currentColumn()
        with QSignalBlocker(self):
            self._lines = tuple(lines)
            self.setRowCount(len(lines))
            for row, line in enumerate(lines):
                self._fill(row, line)
        if kept[0] >= 0:
            self.setCurrentCell(min(kept[0], len(lines) - 1), kept[1])

    def _fill(self, row: int, line: FigureRow) -> None:
        text = self._context.text
        title = text(line.title)
        origin = text(msg("entered") if line.is_typed else msg("catalogue"))
        values = [_format_value(self._context, line, value) for value in line.values]
        source = self._source
        for column, shown in ((0, title[:1].upper() + title[1:]), (source, line.source), (source + 1, origin)):
            self.setItem(row, column, self._item(line, shown, is_fixed=column != source))
        for column, shown in enumerate(values, start=1):
            item = self._item(line, shown)
            item.setTextAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            self.setItem(row, column, item)
        grades = ChoiceBox()
        set_choices(grades, self._context, GRADES)
        grades.setCurrentIndex(list(GRADES).index(line.grade))
        grades.setAccessibleName(text(msg("Grade: {figure}", figure=title)))
        grades.activated.connect(partial(self._on_grade_chosen, row))
        self.setCellWidget(row, source - 1, grades)

    def _item(self, line: FigureRow, text: str, *, is_fixed: bool = False) -> QTableWidgetItem:
        item = QTableWidgetItem(text)
        item.setToolTip(text)
        if is_fixed:
            item.setFlags(Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable)
        if line.is_typed:
            item.setFont(interface_font(10.0, Face.SEMIBOLD))
        else:
            item.setForeground(self._context.colour(Role.TEXT if is_fixed else Role.DIM))
        return item

    def _on_grade_chosen(self, row: int, place: int) -> None:
        self.grade_chosen.emit(row, list(GRADES)[place])

    def _on_item_changed(self, item: QTableWidgetItem) -> None:
        row, column = item.row(), item.column()
        if column == self._source:
            self.source_typed.emit(row, item.text().strip())
            return
        quantity = self._lines[row].quantity
        try:
            value = float(quantity.parse(item.text(), self._context.translator.language))
        except ValueError:
            self.unreadable.emit(quantity.refusal())
            return
        self.value_typed.emit(row, column - 1, value)


def _format_value(context: AppContext, line: FigureRow, value: float) -> str:
    if line.quantity is SHARE:
        return f"{context.translator.number(value * 100, 1, keep_zeros=False)}\u00a0%"
    return f"{context.translator.number(value, 0 if value >= 100 else 2, keep_zeros=False)}\u00a0h"
