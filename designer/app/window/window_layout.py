"""Save and restore the window geometry and the dock layout."""

from PySide6.QtCore import QByteArray, QObject, QTimer
from PySide6.QtWidgets import QMainWindow

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.panels.side_panels import SidePanels
from designer.app.runtime.screens import available_geometry
from designer.app.services.preferences import Preferences, default_window_size
from designer.app.window.mode_switch import ModeController

STATE_VERSION = 2
"""Qt ignores a dock state that was saved with another version."""


class WindowLayout(QObject):
    """Stores the layout of Design mode; the other modes have no docks."""

    def __init__(
        self,
        window: QMainWindow,
        panels: SidePanels,
        controller: DocumentController,
        preferences: Preferences,
        *,
        modes: ModeController,
    ) -> None:
        super().__init__(window)
        self._window = window
        self._panels = panels
        self._controller = controller
        self._preferences = preferences
        self._modes = modes
        self._needs_default_sizes = True
        modes.switched.connect(self._size_docks_once)

    def restore(self) -> None:
        """Restore the saved or default geometry and docks."""
        if not self._window.restoreGeometry(self._preferences.geometry):
            self._window.resize(default_window_size(available_geometry(self._window).size()))
        if self._window.restoreState(self._preferences.window_state(Mode.DESIGN.value), STATE_VERSION):
            self._needs_default_sizes = False
        for tabs in self._panels.tabs.values():
            tabs.switch_to(self._preferences.front_panels)
        self._modes.show()

    def take(self, state: QByteArray, tabs: dict[str, int]) -> None:
        """Adopt another window's dock state and current tabs."""
        if self._controller.mode is Mode.DESIGN:
            self._window.restoreState(state)
            self._needs_default_sizes = False
        for side, index in tabs.items():
            self._panels.tabs[side].setCurrentIndex(index)
        self._modes.show()
        self._modes.focus_page()

    def store(self) -> None:
        self._preferences.geometry = self._window.saveGeometry()
        self._preferences.front_panels = tuple(tabs.current_name for tabs in self._panels.tabs.values())
        if self._controller.mode is Mode.DESIGN and self._controller.is_open:
            self._preferences.set_window_state(Mode.DESIGN.value, self._window.saveState(STATE_VERSION))

    def reset(self) -> None:
        self._panels.reset(shown=self._modes.shows_docks)

    def _size_docks_once(self) -> None:
        if self._needs_default_sizes and self._modes.shows_docks:
            self._needs_default_sizes = False
            QTimer.singleShot(0, self._window, self._panels.restore_default_sizes)
