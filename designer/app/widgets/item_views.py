"""The set-up that tables and trees share."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHeaderView, QTableView, QTreeWidget

_Trigger = QTableView.EditTrigger
TYPING_EDITS = _Trigger.DoubleClicked | _Trigger.EditKeyPressed | _Trigger.AnyKeyPressed


def set_up_for_reading(table: QTableView) -> None:
    """Make the table read-only and select one row at a time."""
    _set_up(table, _Trigger.NoEditTriggers)
    table.setSelectionBehavior(QTableView.SelectionBehavior.SelectRows)


def set_up_for_typing(table: QTableView) -> None:
    """Select one cell at a time, which typing edits."""
    _set_up(table, TYPING_EDITS)


def set_up_two_columns(tree: QTreeWidget) -> None:
    """Hide the header, and give the first column the room that the second does not need."""
    tree.setColumnCount(2)
    tree.setHeaderHidden(True)
    tree.header().setStretchLastSection(False)
    tree.header().setSectionResizeMode(0, QHeaderView.ResizeMode.Stretch)
    tree.header().setSectionResizeMode(1, QHeaderView.ResizeMode.ResizeToContents)


def _set_up(table: QTableView, triggers: QTableView.EditTrigger) -> None:
    table.setEditTriggers(triggers)
    table.setSelectionMode(QTableView.SelectionMode.SingleSelection)
    table.verticalHeader().hide()
    table.horizontalHeader().setDefaultAlignment(Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter)
