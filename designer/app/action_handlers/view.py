"""Action handlers for the View menu and the canvas tools."""

from collections.abc import Callable
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from designer.app.canvas.design_canvas import DesignCanvas
from designer.app.canvas.picture_view import ZOOM_STEP, PictureView
from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.document.window_part import WindowPart
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice
from designer.app.services.preferences import Theme
from designer.base.texts import Language, msg

_THEMES = {"view.theme_system": Theme.SYSTEM, "view.theme_light": Theme.LIGHT, "view.theme_dark": Theme.DARK}
_LANGUAGES: dict[str, Language] = {"view.language_en": "en", "view.language_cs": "cs"}


class ViewHandlers(WindowPart):
    """Zoom, grid, theme, language, modes and tools. Nothing here changes the document."""

    mode_leaving = Signal()
    """The user has chosen another mode. An action that leads there does not count, so that its notice stays."""

    restart_asked = Signal()

    def __init__(
        self,
        controller: DocumentController,
        context: AppContext,
        canvas: DesignCanvas,
        *,
        of_run: Callable[[], PictureView],
        window: QWidget,
    ) -> None:
        """``of_run`` returns the diagram view of Simulate mode, which is built lazily."""
        super().__init__(controller, context, window)
        self._of_run = of_run
        self._canvas = canvas
        self._actions: ActionSet | None = None

    def bind(self, actions: ActionSet) -> None:
        self._actions = actions
        actions.bind("view.zoom_in", lambda: self._active_view().zoom_by(ZOOM_STEP))
        actions.bind("view.zoom_out", lambda: self._active_view().zoom_by(1 / ZOOM_STEP))
        actions.bind("view.actual_size", lambda: self._active_view().zoom_to(1.0))
        actions.bind("view.fit", lambda: self._active_view().fit())
        actions.bind("view.fit_selection", self._canvas.fit_selection)
        for name in ("grid", "snap"):
            actions.bind(f"view.{name}", partial(self._toggle, name))
        actions.bind("view.full_screen", self._toggle_full_screen)
        for action_id, theme in _THEMES.items():
            actions.bind(action_id, partial(self._set_theme, theme))
        for action_id, language in _LANGUAGES.items():
            actions.bind(action_id, partial(self._set_language, language))
        for mode in Mode:
            actions.bind(f"mode.{mode.value}", partial(self._set_mode, mode))
        actions.bind("tool.select", self._canvas.use_select)
        actions.bind("tool.pan", self._canvas.use_pan)
        actions.bind("tool.link", self._canvas.use_link)
        self._canvas.tool_changed.connect(self.mark)
        self._controller.mode_changed.connect(self.mark)
        self._context.preferences.changed.connect(self._follow_preference)
        self.mark()

    def mark(self) -> None:
        """Update the check marks of the toggle actions."""
        actions, preferences = self._actions, self._context.preferences
        if actions is None:
            return
        marks = {
            "view.grid": preferences.grid,
            "view.snap": preferences.snap,
            "view.full_screen": self._window.isFullScreen(),
        }
        marks |= {action_id: preferences.theme is theme for action_id, theme in _THEMES.items()}
        marks |= {action_id: preferences.language == language for action_id, language in _LANGUAGES.items()}
        marks |= {f"mode.{mode.value}": self._controller.mode is mode for mode in Mode}
        marks |= {f"tool.{name}": self._canvas.tool_name == name for name in ("select", "pan", "link")}
        for action_id, on in marks.items():
            actions.action(action_id).setChecked(on)

    def _follow_preference(self, name: str) -> None:
        if name in {"grid", "snap"}:
            self._canvas.view.show_grid(shown=self._context.preferences.grid)
            self.mark()
        elif name == "size_percent":
            self._offer_restart()

    def _offer_restart(self) -> None:
        """Offer a restart, because Qt reads the scale factor only at startup."""
        size = self._context.preferences.size_percent
        message = msg("The interface will be scaled to {percent}\u00a0%.", percent=size)
        hint, action = msg("Takes effect after a restart."), msg("Restart now")
        self._controller.notify(Notice(message, hint=hint, action_text=action, action=self._ask_for_restart))

    def _ask_for_restart(self) -> None:
        self.restart_asked.emit()

    def _active_view(self) -> PictureView:
        """Return the diagram view of the current mode."""
        return self._of_run() if self._controller.mode is Mode.SIMULATE else self._canvas.view

    def _toggle(self, setting: str) -> None:
        setattr(self._context.preferences, setting, not getattr(self._context.preferences, setting))

    def _toggle_full_screen(self) -> None:
        """Change only this flag, so that a maximised window is maximised again afterwards."""
        self._window.setWindowState(self._window.windowState() ^ Qt.WindowState.WindowFullScreen)
        self.mark()

    def _set_theme(self, theme: Theme) -> None:
        self.mark()
        self._context.preferences.theme = theme

    def _set_language(self, language: Language) -> None:
        self.mark()
        self._context.preferences.language = language

    def _set_mode(self, mode: Mode) -> None:
        if mode is not self._controller.mode:
            self.mode_leaving.emit()
        self._controller.set_mode(mode)
        self.mark()
