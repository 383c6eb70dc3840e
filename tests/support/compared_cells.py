"""Find and work the cells of the tables on the Compare page."""

from PySide6.QtCore import QModelIndex, QPoint, Qt
from PySide6.QtTest import QTest

from designer.app.modes.compare.parts.compared_table import ComparedTable
from designer.app.widgets.fact_table import FactCell


def cells_of(table: ComparedTable, key: str) -> tuple[FactCell, ...]:
    """Return the variants' cells in the row with this key."""
    return next(row for row in table.facts.rows if row.key == key).cells[1:]


def index_of(table: ComparedTable, key: str, label: str) -> QModelIndex:
    """Return the cell in the row with this key, below the variant with this label."""
    keys = [row.key for row in table.facts.rows]
    labels = [heading.text for heading in table.facts.headings]
    return table.facts.index(keys.index(key), labels.index(label))


def select_cell(table: ComparedTable, key: str, label: str) -> None:
    table.setCurrentIndex(index_of(table, key, label))


def middle_of(table: ComparedTable, key: str, label: str) -> QPoint:
    """Return the point at which the row crosses the variant's column, also in a row that all variants share."""
    index = index_of(table, key, label)
    x = table.columnViewportPosition(index.column()) + table.columnWidth(index.column()) // 2
    return QPoint(x, table.rowViewportPosition(index.row()) + table.rowHeight(index.row()) // 2)


def click_cell(table: ComparedTable, key: str, label: str) -> None:
    QTest.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=middle_of(table, key, label))
