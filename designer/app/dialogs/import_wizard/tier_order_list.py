"""The start order of an inventory's tiers, with buttons that correct it."""

from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QListWidget, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import icon_button, section_head
from designer.base.texts import msg
from designer.importing.column_mapping import ColumnChoices
from designer.model.requirements import MOST_TIERS


class TierOrderList(QWidget):
    """Hidden unless there is an order to choose."""

    chosen = Signal(object)
    """Carries the ``ColumnChoices`` with the new order."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._names: tuple[str, ...] = ()
        self.list = QListWidget()
        self.list.setAccessibleName(context.text(msg("Start order")))
        self.list.setFont(interface_font(9.5))
        self.list.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)  # so that long names are elided
        self.earlier = icon_button(context, "chevron-up", msg("Start earlier"), partial(self._move, -1))
        self.later = icon_button(context, "chevron-down", msg("Start later"), partial(self._move, 1))
        self.list.currentRowChanged.connect(self._enable_buttons)
        buttons = row(grows(self.earlier), grows(self.later), spacing=4)
        self.setLayout(column(section_head(context, msg("Start order")), grows(self.list), buttons, spacing=4))
        self.hide()

    def show_order(self, names: tuple[str, ...]) -> None:
        if names != self._names:
            self._fill(names, current=0)
        self.setVisible(1 < len(names) <= MOST_TIERS)

    def _fill(self, names: tuple[str, ...], current: int) -> None:
        self._names = names
        self.list.clear()
        self.list.addItems([f"{place}. {name}" for place, name in enumerate(names, start=1)])
        self.list.setCurrentRow(current)

    def _enable_buttons(self, current: int) -> None:
        self.earlier.setEnabled(current > 0)
        self.later.setEnabled(0 <= current < len(self._names) - 1)

    def _move(self, step: int) -> None:
        names, current = list(self._names), self.list.currentRow()
        names.insert(current + step, names.pop(current))
        self._fill(tuple(names), current + step)
        self.chosen.emit(ColumnChoices(tier_order=self._names))
