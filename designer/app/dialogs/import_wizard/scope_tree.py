"""The columns with few values, whose ticks say which rows are imported."""

from collections.abc import Container, Sequence

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QTreeWidgetItem

from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.base.texts import msg
from designer.importing.column_mapping import ColumnChoices, RowCondition, ScopeColumn

_State = Qt.CheckState


class ScopeTree(CheckList):
    """A heading's tick sets all of its values."""

    chosen = Signal(object)
    """Carries the ``ColumnChoices`` for one column."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(context, msg("Rows to take"), ((msg("Column"), 0), (msg("VMs"), 70)), {1})
        self.setRootIsDecorated(True)
        self._counts: dict[str, tuple[tuple[str, int], ...]] = {}
        self._lines: dict[str, tuple[QTreeWidgetItem, dict[str, QTreeWidgetItem]]] = {}

    def show_columns(self, columns: Sequence[ScopeColumn], in_doubt: Container[str]) -> None:
        """Put the columns in doubt or with a choice first, and open them."""
        if (counts := {column.heading: column.counts for column in columns}) != self._counts:
            self._counts, self._lines = counts, {}
            self.clear()
            first = [column for column in columns if column.left_out or column.heading in in_doubt]
            for column in dict.fromkeys((*first, *columns)):
                self._add(column).setExpanded(column in first or len(columns) < 3)
        for column in columns:
            self._show_ticks(column.heading, [value for value, _ in column.counts if value not in column.left_out])

    def _add(self, column: ScopeColumn) -> QTreeWidgetItem:
        head, lines, context = QTreeWidgetItem([column.heading]), {}, self._context
        for value, count in column.counts:
            line = QTreeWidgetItem(head, [value or context.text(msg("(empty)")), context.translator.number(count)])
            line.setTextAlignment(1, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
            lines[value] = line
        self._lines[column.heading] = head, lines
        self.addTopLevelItem(head)
        return head

    def _show_ticks(self, heading: str, taken: Sequence[str]) -> None:
        head, lines = self._lines[heading]
        some = _State.Checked if len(taken) == len(lines) else _State.PartiallyChecked
        with QSignalBlocker(self):
            head.setCheckState(0, some if taken else _State.Unchecked)
            for value, line in lines.items():
                line.setCheckState(0, _State.Checked if value in taken else _State.Unchecked)

    def _report(self, item: QTreeWidgetItem) -> None:
        heading = (item.parent() or item).text(0)
        head, lines = self._lines[heading]
        taken = tuple(it for it in lines if (head if item is head else lines[it]).checkState(0) is _State.Checked)
        self._show_ticks(heading, taken)
        head.setExpanded(True)
        self.chosen.emit(ColumnChoices(where=(RowCondition(heading, ("*",) if len(taken) == len(lines) else taken),)))
