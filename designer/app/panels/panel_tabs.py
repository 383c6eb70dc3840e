"""The tabbed panels of one side of the window; a single panel has no tab."""

from collections.abc import Callable, Collection

from PySide6.QtCore import Qt, QTimer
from PySide6.QtGui import QKeyEvent, QPaintEvent, QResizeEvent, QShowEvent, QWindow
from PySide6.QtWidgets import QSizePolicy, QTabWidget, QWidget

from designer.app.layouts import column
from designer.app.widgets.theme import TABS


class PanelTabs(QTabWidget):
    """Tabs of panels that are addressed by name and built lazily."""

    def __init__(self, name: str, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName(name)
        self.setDocumentMode(True)
        self.setTabBarAutoHide(True)
        self.setUsesScrollButtons(True)
        self.tabBar().setElideMode(Qt.TextElideMode.ElideRight)
        self.tabBar().setExpanding(False)
        self.tabBar().setFixedHeight(TABS)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Ignored)
        self._rule = QWidget(self)
        self._rule.setObjectName("tabs-line")
        self._rule.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._placeholders: dict[str, _Placeholder] = {}

    def title_of(self, name: str) -> str:
        return self.tabText(self.indexOf(self._placeholders[name]))

    def add(self, name: str, build: Callable[[], QWidget], title: str) -> None:
        """Add a tab; ``build`` is called once, when the panel is first shown or requested."""
        room = _Placeholder(build, f"panel-{name}")
        self._placeholders[name] = room
        self.addTab(room, title)

    def raise_panel(self, name: str) -> QWidget:
        """Raise the panel and return it."""
        panel = self.panel(name)
        self.setCurrentWidget(self._placeholders[name])
        return panel

    def switch_to(self, names: Collection[str]) -> None:
        """Raise the first tab with one of these names, if any; its panel is built when shown."""
        room = next((room for name, room in self._placeholders.items() if name in names), None)
        if room is not None:
            self.setCurrentWidget(room)

    def panel(self, name: str) -> QWidget:
        """Return the named panel, building it if necessary."""
        return self._placeholders[name].panel()

    @property
    def current_name(self) -> str:
        return next((name for name, room in self._placeholders.items() if room is self.currentWidget()), "")

    @property
    def current_panel(self) -> QWidget:
        return self.panel(self.current_name)

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the line under the tabs as wide as the panel."""
        super().resizeEvent(event)
        self._rule.setGeometry(0, TABS - 1, self.width(), 1)
        self._rule.setVisible(self.count() > 1)
        self._rule.lower()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Leave Ctrl+Tab to the variant tabs, even if there is only one variant."""
        if event.key() in {Qt.Key.Key_Tab, Qt.Key.Key_Backtab}:
            event.ignore()
            return
        super().keyPressEvent(event)


class _Placeholder(QWidget):
    """The placeholder of a panel. At startup it stays empty until the window's first paint."""

    def __init__(self, build: Callable[[], QWidget], name: str) -> None:
        super().__init__()
        self._build = build
        self._name = name
        self._panel: QWidget | None = None
        self._column = column()
        self.setLayout(self._column)

    def panel(self) -> QWidget:
        """Return the panel, building it on first use."""
        if self._panel is None:
            self._panel = self._build()
            self._panel.setObjectName(self._name)
            self._column.addWidget(self._panel)
        return self._panel

    def showEvent(self, event: QShowEvent) -> None:
        """Build the panel now, unless the window is still opening."""
        handle: QWindow | None = self.window().windowHandle()  # None until the window is first shown
        if self._panel is not None or (handle is not None and handle.isExposed()):
            self.panel().show()
        super().showEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        """Schedule building the panel once the window has been painted."""
        if self._panel is None:
            QTimer.singleShot(0, self, self.panel)
        super().paintEvent(event)
