"""A stack of panels under a tab bar whose last tab holds several panels."""

from collections.abc import Mapping

from PySide6.QtWidgets import QButtonGroup, QStackedWidget, QTabBar, QWidget

from designer.app.layouts import container, put_in_tab_order, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, UNIT, push_button
from designer.base.texts import Message, msg, msg_in


class CompareTabs(QStackedWidget):
    """The owner places ``bar`` and ``detail_bar``. The Details tab returns to the panel that it showed last."""

    def __init__(
        self, context: AppContext, main: Mapping[QWidget, Message], details: Mapping[QWidget, Message]
    ) -> None:
        super().__init__()
        self._details_tab = len(main)
        self.bar = QTabBar(expanding=False, usesScrollButtons=False)
        self.bar.setAccessibleName(context.text(msg("Overview and details")))
        for title in (*main.values(), msg_in("comparison", "Details")):
            self.bar.addTab(context.text(title))
        for panel in (*main, *details):
            self.addWidget(panel)
        line = row(margins=(PADDING, UNIT))
        self.detail_bar = container(line)
        self.detail_bar.hide()
        self._details = QButtonGroup(self)
        for panel, title in details.items():
            chip = push_button(context, title)
            chip.setCheckable(True)
            chip.setProperty("kind", "chip")
            self._details.addButton(chip, self.indexOf(panel))
            line.addWidget(chip)
        line.addStretch(1)
        self._details.button(self._details_tab).setChecked(True)
        self._details.idToggled.connect(lambda: self.setCurrentIndex(self._details.checkedId()))
        self.bar.currentChanged.connect(self._open_tab)
        self.currentChanged.connect(self._follow_panel)

    def put_after_chips(self, panel: QWidget) -> None:
        """Give a panel that was built later its place in the tab order."""
        put_in_tab_order(panel, after=self._details.buttons()[-1])

    def _open_tab(self, tab: int) -> None:
        self.setCurrentIndex(self._details.checkedId() if tab == self._details_tab else tab)

    def _follow_panel(self, index: int) -> None:
        is_detail = index >= self._details_tab
        if is_detail:
            self._details.button(index).setChecked(True)
        self.bar.setCurrentIndex(min(index, self._details_tab))
        self.detail_bar.setVisible(is_detail)
