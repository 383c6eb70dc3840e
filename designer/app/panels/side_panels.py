"""The left, right and bottom docks: their panels, sizes and visibility."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtWidgets import QDockWidget, QMainWindow, QWidget

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.formatting.panel_names import PANELS
from designer.app.panels import pane_focus
from designer.app.panels.lazy_panels import LazyPanels
from designer.app.panels.panel_tabs import PanelTabs
from designer.app.services.context import AppContext
from designer.app.widgets.parts import icon_button
from designer.base.texts import Message, msg, msg_in

SIDES = {
    "left": Qt.DockWidgetArea.LeftDockWidgetArea,
    "right": Qt.DockWidgetArea.RightDockWidgetArea,
    "bottom": Qt.DockWidgetArea.BottomDockWidgetArea,
}
_SIZES = {"left": 212, "right": 272, "bottom": 250}
_MIN_WIDTHS = {"left": 180, "right": _SIZES["right"]}
"""The inspector has two columns and does not scroll sideways, so it needs its default width."""
_MAX_HEIGHT_PERCENT = 45
"""The bottom dock's maximum height, in per cent of the window's."""
_TITLES = {"left": msg("Left panel"), "right": msg("Right panel"), "bottom": msg("Bottom panel")}


class SidePanels(QObject):
    """Builds a window's docks and tabs; the panels are built lazily."""

    opening = Signal()
    """A dock is about to open, and will take room from the canvas."""

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, window: QMainWindow
    ) -> None:
        super().__init__(window)
        self._controller = controller
        self._context = context
        self._window = window
        self.each = LazyPanels(controller, context, actions, window)
        self.tabs: dict[str, PanelTabs] = {}
        self.docks: dict[str, QDockWidget] = {}
        builders = self._builders()
        for side, titles in PANELS.items():
            self._build(side, titles, builders)
        for corner, side in ((Qt.Corner.BottomLeftCorner, "left"), (Qt.Corner.BottomRightCorner, "right")):
            window.setCorner(corner, SIDES[side])
        for side, width in _MIN_WIDTHS.items():
            self.docks[side].setMinimumWidth(width)
        self.close_bottom = icon_button(context, "x", msg_in("action", "Close"), self._hide_bottom)
        self.tabs["bottom"].setCornerWidget(self.close_bottom)
        controller.document_opened.connect(self._hide_bottom)
        controller.document_opened.connect(self._make_room_for_example)
        window.installEventFilter(self)

    def show(self, *, shown: bool) -> None:
        """Show the docks that the user keeps open, or hide them all."""
        for side, dock in self.docks.items():
            dock.setVisible(shown and self._context.preferences.is_side_open(side))

    def toggle(self, side: str) -> None:
        """Show or hide one side."""
        self._set_open(side, is_open=not self.docks[side].isVisible())

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Limit the bottom dock as the window is resized."""
        if event.type() is QEvent.Type.Resize:
            self.docks["bottom"].setMaximumHeight(self._window.height() * _MAX_HEIGHT_PERCENT // 100)
        return super().eventFilter(watched, event)

    def show_panel(self, side: str, name: str) -> QWidget:
        """Show one panel of a side and return it."""
        panel = self.tabs[side].raise_panel(name)
        self._set_open(side, is_open=True)
        return panel

    def is_showing(self, side: str, name: str) -> bool:
        return self.docks[side].isVisible() and self.tabs[side].current_name == name

    def go_to(self, side: str, name: str) -> None:
        """Show a panel and focus it."""
        pane_focus.enter(self.show_panel(side, name))

    def sizes(self) -> dict[str, int]:
        """Return the widths of the side docks and the height of the bottom dock; the default for a closed one."""
        return _SIZES | {
            side: dock.height() if side == "bottom" else dock.width()
            for side, dock in self.docks.items()
            if not dock.isHidden()
        }

    def set_sizes(self, sizes: dict[str, int]) -> None:
        """Resize the docks. The window must be visible, or Qt redistributes the space."""
        for side, size in sizes.items():
            direction = Qt.Orientation.Vertical if side == "bottom" else Qt.Orientation.Horizontal
            self._window.resizeDocks([self.docks[side]], [size], direction)

    def restore_default_sizes(self) -> None:
        self.set_sizes(_SIZES)

    def reset(self, *, shown: bool) -> None:
        """Restore the default positions, sizes and tabs."""
        for side, area in SIDES.items():
            self._window.addDockWidget(area, self.docks[side])
        self._context.preferences.toggled_sides = ()
        self.show(shown=shown)
        self.restore_default_sizes()
        for tabs in self.tabs.values():
            tabs.setCurrentIndex(0)

    def in_front(self) -> tuple[QWidget, ...]:
        """Return the current panels of the open docks: right, bottom, left."""
        sides = ("right", "bottom", "left")
        return tuple(self.tabs[side].current_panel for side in sides if self.docks[side].isVisible())

    def _set_open(self, side: str, *, is_open: bool) -> None:
        self._context.preferences.set_side_open(side, is_open=is_open)
        if is_open and self.docks[side].isHidden():
            self.opening.emit()
        self.docks[side].setVisible(is_open)

    def _hide_bottom(self) -> None:
        self._set_open("bottom", is_open=False)

    def _make_room_for_example(self) -> None:
        """An example's explanation is in the right panel, so that opens even if the user had closed it."""
        sample = self._controller.sample
        if sample is not None and sample.about.lesson is None:
            self._context.preferences.set_side_open("right", is_open=True)

    def _builders(self) -> dict[str, Callable[[], QWidget]]:
        return {
            "model": lambda: self.each.tree,
            "inspector": lambda: self.each.guide,
            "notes": lambda: self.each.notes,
            "problems": lambda: self.each.problems,
            "votes": lambda: self.each.votes,
            "capacity": lambda: self.each.capacity,
            "tables": lambda: self.each.tables,
        }

    def _build(self, side: str, titles: dict[str, Message], builders: dict[str, Callable[[], QWidget]]) -> None:
        text = self._context.text
        tabs = PanelTabs(f"tabs-{side}")
        tabs.setAccessibleName(text(_TITLES[side]))
        tabs.tabBar().setAccessibleName(text(_TITLES[side]))
        for name, title in titles.items():
            tabs.add(name, builders[name], text(title))
        dock = QDockWidget(text(_TITLES[side]))
        dock.setObjectName(f"dock-{side}")
        dock.setTitleBarWidget(QWidget())
        dock.setFeatures(QDockWidget.DockWidgetFeature.NoDockWidgetFeatures)
        dock.setWidget(tabs)
        self._window.addDockWidget(SIDES[side], dock)
        self.tabs[side], self.docks[side] = tabs, dock
