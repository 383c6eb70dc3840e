"""Lets the user choose an action for the state at the playhead."""

from functools import partial

from PySide6.QtCore import QObject, Signal
from PySide6.QtWidgets import QMenu, QWidget

from designer.app.modes.simulate.film_playback import FilmPlayback
from designer.app.modes.simulate.views.film_screen import FilmScreen
from designer.app.services.context import AppContext
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.actions import action_title
from designer.engine.simulation import rules_for
from designer.model.design import Design
from designer.model.scenario import Action


class Operator(QObject):
    """It only chooses. The page adds the action to the scenario."""

    chosen = Signal(Action)

    def __init__(self, context: AppContext, film_screen: FilmScreen, playback: FilmPlayback, parent: QWidget) -> None:
        super().__init__(parent)
        self._context, self._canvas, self._playback = context, film_screen.canvas, playback
        self._run: tuple[Design, Timeline] | None = None

    def show_run(self, design: Design, timeline: Timeline) -> None:
        self._run = design, timeline

    def forget_run(self) -> None:
        self._run = None

    def ask_next(self, button: QWidget, suggested: Action | None) -> None:
        """Offer every action, below the button."""
        if self._run is None:
            return
        self._playback.pause()
        design, timeline = self._run
        actions = [offer.action for offer in rules_for(design).offers(timeline.end) if offer.refusal is None]
        menu = QMenu(button)
        for action in actions if suggested is None else (suggested, *actions):
            entry = menu.addAction(self._context.text(action_title(design, action)))
            entry.triggered.connect(partial(self.chosen.emit, action))
        menu.popup(button.mapToGlobal(button.rect().bottomLeft()))
