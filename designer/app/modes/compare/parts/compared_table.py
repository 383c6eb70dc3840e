"""A table with one column per variant and single-cell selection, sized so that no row is clipped."""

from collections.abc import Sequence

from PySide6.QtCore import QModelIndex, Signal
from PySide6.QtGui import QKeyEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QAbstractItemView, QWidget

from designer.app.modes.compare.parts.compare_parts import is_enter
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow, FactTable
from designer.app.widgets.parts import ROW
from designer.base.texts import Message
from designer.model.design import Design

_EDGE = 2


class ComparedTable(FactTable):
    """The first column holds the row titles, the others the variants."""

    cell_chosen = Signal(str, object)
    """The row key (empty if nothing is selected) and the column's :class:`Design` (None for the first column)."""
    cell_entered = Signal()
    """Enter was pressed."""

    def __init__(self, context: AppContext, name: str, title: Message, *, least: int) -> None:
        """The titles get at least ``least`` pixels."""
        super().__init__(context, name, title)
        self._min_title_width = least
        self._designs: tuple[Design, ...] = ()
        self.setSelectionBehavior(QAbstractItemView.SelectionBehavior.SelectItems)
        self.setVerticalScrollMode(QAbstractItemView.ScrollMode.ScrollPerItem)
        self.selectionModel().currentChanged.connect(self._emit_selection)

    def show_columns(self, title: str, designs: Sequence[Design], rows: Sequence[FactRow]) -> None:
        """Replace the contents, keeping the selection by row key and design id or else selecting the first cell."""
        key, design_id = self.chosen
        self._designs = tuple(designs)
        headings = [FactCell(title), *(FactCell(design.label, hint=design.label) for design in designs)]
        self.facts.show(headings, rows)
        self.fit()
        keys, columns = [row.key for row in rows], [design.id for design in designs]
        if keys:
            row = keys.index(key) if key in keys else 0
            column = columns.index(design_id) if design_id in columns else 0
            self.setCurrentIndex(self.facts.index(row, 1 + column))

    @property
    def chosen(self) -> tuple[str, str]:
        """The row key and design id of the selected cell; empty strings if there is none."""
        key, design = self._at(self.currentIndex())
        return key, "" if design is None else design.id

    def fit(self) -> None:
        """Distribute the width between titles and values."""
        if self.facts.rows:
            self.fit_columns(stretch=0, least=self._min_title_width)

    def whole_height(self, room: int) -> int:
        """Return the largest height up to ``room`` at which no row is clipped."""
        high = self.horizontalHeader().height() + _EDGE
        for row in range(self.facts.rowCount()):
            if high + self.rowHeight(row) > room:
                return high
            high += self.rowHeight(row)
        return min(room, high)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        if is_enter(event):
            self.cell_entered.emit()
        else:
            super().keyPressEvent(event)

    def _at(self, index: QModelIndex) -> tuple[str, Design | None]:
        if not index.isValid() or index.row() >= len(self.facts.rows):
            return "", None
        place = index.column() - 1
        design = self._designs[place] if 0 <= place < len(self._designs) else None
        return self.facts.rows[index.row()].key, design

    def _emit_selection(self, index: QModelIndex) -> None:
        self.cell_chosen.emit(*self._at(index))


class WholeRows(QWidget):
    """A container that sizes its table to a whole number of rows."""

    def __init__(self, table: ComparedTable) -> None:
        super().__init__()
        self._table = table
        table.setParent(self)
        self.setMinimumHeight(3 * ROW)

    def fit(self) -> None:
        """Resize the table after its rows have changed."""
        self._table.setGeometry(0, 0, self.width(), self.height())
        self._table.setGeometry(0, 0, self.width(), self._table.whole_height(self.height()))

    def showEvent(self, event: QShowEvent) -> None:
        """A hidden table does not follow its width, so its rows get their heights only now."""
        super().showEvent(event)
        self.fit()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.fit()
