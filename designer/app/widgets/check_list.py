"""A table whose rows can be ticked."""

from collections.abc import Container, Iterable, Sequence

from PySide6.QtCore import QSignalBlocker, Qt, Signal
from PySide6.QtWidgets import QHeaderView, QTreeWidget, QTreeWidgetItem

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactRow
from designer.base.texts import Message
from designer.drawing.graphics.ink import Face, Role

_KEY = Qt.ItemDataRole.UserRole
_RIGHT = Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter


class CheckList(QTreeWidget):
    """Shows rows and reports ticks; the owner holds the state. A column of width 0 takes the remaining space."""

    ticked = Signal(str, bool)
    """Carries a row's key and its new state."""

    def __init__(
        self, context: AppContext, name: Message, columns: Sequence[tuple[Message, int]], numeric: Container[int] = ()
    ) -> None:
        super().__init__()
        self._context = context
        self._numeric = [at for at in range(len(columns)) if at in numeric]
        self.setAccessibleName(context.text(name))
        self.setRootIsDecorated(False)
        self.setUniformRowHeights(True)
        self.setFont(interface_font(9.5))
        self.setHeaderLabels([context.text(heading) for heading, _ in columns])
        head = self.header()
        head.setFont(interface_font(9.0, Face.SEMIBOLD))
        head.setStretchLastSection(False)
        for at, (_, width) in enumerate(columns):
            if width:
                head.resizeSection(at, max(width, head.sectionSizeHint(at)))
            else:
                head.setSectionResizeMode(at, QHeaderView.ResizeMode.Stretch)
        for at in self._numeric:
            self.headerItem().setTextAlignment(at, _RIGHT)
        self.itemChanged.connect(self._report)

    def show_rows(self, rows: Sequence[FactRow], unticked: Container[str], *, is_fixed: bool = False) -> None:
        """Show the rows, keeping the current one if their number is unchanged. ``is_fixed`` omits the check boxes."""
        with QSignalBlocker(self):
            if len(rows) != self.topLevelItemCount():
                self.clear()
                self.addTopLevelItems([QTreeWidgetItem() for _ in rows])
            for item, row in zip(self._items(), rows, strict=True):
                item.setData(0, _KEY, row.key)
                for at, cell in enumerate(row.cells):
                    item.setText(at, cell.text)
                    item.setToolTip(at, cell.hint)
                    colour = None if cell.role is Role.TEXT else self._context.colour(cell.role)
                    item.setData(at, Qt.ItemDataRole.ForegroundRole, colour)
                for at in self._numeric:
                    item.setTextAlignment(at, _RIGHT)
        if not is_fixed:
            self.show_ticks(unticked)

    def show_ticks(self, unticked: Container[str]) -> None:
        with QSignalBlocker(self):
            for item in self._items():
                item.setCheckState(
                    0, Qt.CheckState.Unchecked if item.data(0, _KEY) in unticked else Qt.CheckState.Checked
                )

    def _items(self) -> Iterable[QTreeWidgetItem]:
        return (item for at in range(self.topLevelItemCount()) if (item := self.topLevelItem(at)) is not None)

    def _report(self, item: QTreeWidgetItem) -> None:
        self.ticked.emit(item.data(0, _KEY), item.checkState(0) is Qt.CheckState.Checked)
