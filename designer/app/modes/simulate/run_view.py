"""The widgets that show a run: the film, Status, the player with its lanes and, on request, the events."""

from bisect import bisect_right

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QAction, QHideEvent, QKeyEvent, QResizeEvent, QShowEvent
from PySide6.QtWidgets import QWidget

from designer.app.layouts import column, gap, grows, row, splitter
from designer.app.modes.simulate.event_panel import EventPanel
from designer.app.modes.simulate.outlook.lane_strip import LaneStrip
from designer.app.modes.simulate.outlook.outlooks import Outlooks
from designer.app.modes.simulate.outlook.status_panel import StatusPanel
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.scenarios.edits import editable, has_settled
from designer.app.modes.simulate.scenarios.scenario_titles import scenario_title
from designer.app.modes.simulate.transport import TransportBar
from designer.app.modes.simulate.views.film_screen import FilmScreen
from designer.app.modes.simulate.views.phase_ruler import PhaseRuler, handle_playback_key
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.app.modes.simulate.views.scale_bar import ScaleBar
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.parts import UNIT, plain_area
from designer.base.texts import Message, msg
from designer.film.beat import BeatKind
from designer.film.film import Film
from designer.film.lanes import PROTECTION_LANE, VMS_LANE, vm_lane
from designer.film.script import Script
from designer.model.scenario import Scenario

_EVENTS_WIDTH = 400
_WIDTH_FOR_BOTH = 1400
_TABLE_KEYS = frozenset({Qt.Key.Key_Home, Qt.Key.Key_End})
_SHOW_STATUS, _HIDE_STATUS = msg("Show cluster status"), msg("Hide status")


class RunView(QWidget):
    """Keeps all its parts at the playhead."""

    focus_released = Signal()
    """The events were closed while they had the focus."""

    def __init__(self, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context = context
        self._playback = playback
        self._facts: RunFacts | None = None
        self._step: int | None = None
        self._beat: int | None = None
        self._line_starts: list[int] = []
        self.title = ""
        self.outlooks = Outlooks(context.tasks, self)
        self.status = StatusPanel(context, self.outlooks)
        self.film_screen = FilmScreen(context, playback, self.status)
        controls = self._build_controls()
        self.panel = EventPanel(context, playback)
        self._stage = splitter(self.film_screen, self.panel)
        self._stage.setHandleWidth(1)
        self._stage.setStretchFactor(0, 1)
        self.panel.hide()
        self.setLayout(column(grows(self._stage), controls, spacing=0))
        self._panel_open, self._status_asked = QAction(self, checkable=True), QAction(self, checkable=True)
        self._panel_open.toggled.connect(self._show_panel)
        self._status_asked.toggled.connect(self._fit_status)
        context.settings.keep_checked("run events", self._panel_open)
        context.settings.keep_checked("status of a migration", self._status_asked)
        playback.moved.connect(self._show_playhead)
        playback.playing_changed.connect(self._show_outlook_heading)
        self.outlooks.changed.connect(self._show_protection)
        self.ruler.sought.connect(playback.seek)
        self.panel.closing_asked.connect(self._close_panel)
        self.film_screen.status_link.clicked.connect(self._switch_status)
        self.film_screen.canvas.installEventFilter(self)
        self.panel.events.table.installEventFilter(self)

    def show_run(
        self, facts: RunFacts, scenario: Scenario, notes: tuple[Message, ...] = (), *, earlier: Script | None = None
    ) -> Film:
        """Show a run at its opening. What an ``earlier`` script has narrated of it is reused."""
        self._facts, self._step, self._beat = facts, None, None
        self.panel.show_run(facts)
        title = self._context.text(scenario_title(facts.design, scenario))
        self.title = title[:1].upper() + title[1:]
        ruler, translator = self._context.lettering.ruler, self._context.translator
        film = Film(facts.design, facts.timeline, ruler, translator, notes=notes, earlier=earlier)
        self._line_starts = [act.line.result.steps.start for act in film.acts]
        self.status.show_design(facts.design)
        self.lanes.show_lane(VMS_LANE, vm_lane(facts.timeline))
        self.lanes.setVisible(not film.scale)
        self.scale_bar.show_parts(film.scale)
        self.scale_bar.setVisible(bool(film.scale))
        self.outlooks.show_run(facts.design, editable(scenario, facts.timeline), [act.line for act in film.acts])
        self._playback.set_film(film)
        self._fit_status()
        self.film_screen.canvas.fit()
        return film

    def show_events(self) -> None:
        """Pause, and open the events of the step at the playhead."""
        if (film := self._playback.film) is not None:
            self._playback.pause()
            self._panel_open.setChecked(True)
            self.panel.show_events(film.beats[self._playback.cue.beat].steps)

    def show_final_state(self) -> None:
        self._panel_open.setChecked(True)
        self.panel.setCurrentWidget(self.panel.endings)
        self.panel.endings.table.setFocus()

    def forget_run(self) -> None:
        self._facts = None
        self.panel.show_run(None)
        self.outlooks.stop()

    def showEvent(self, event: QShowEvent) -> None:
        super().showEvent(event)
        self._fit_status()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self.outlooks.stop()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_status()

    def focus_default(self) -> None:
        """Set the focus so that Space plays the run."""
        self.ruler.setFocus()

    @property
    def facts(self) -> RunFacts | None:
        return self._facts

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Apply the playback shortcuts in the canvas and in the lists, and close the events on Esc."""
        if event.type() is QEvent.Type.KeyPress and isinstance(event, QKeyEvent) and self._facts is not None:
            if event.key() == Qt.Key.Key_Escape and self.panel.isVisible():
                self._close_panel()
                return True
            is_for_table = watched is self.panel.events.table and event.key() in _TABLE_KEYS
            if not is_for_table and handle_playback_key(self._playback, event):
                return True
        return super().eventFilter(watched, event)

    # Building

    def _build_controls(self) -> QWidget:
        self.transport = TransportBar(self._context, self._playback)
        self.ruler = PhaseRuler(self._context, self._playback)
        self.lanes = LaneStrip(self._context, self.ruler)
        self.scale_bar = ScaleBar(self._context, self._playback, self.ruler)
        timeline = row(self.transport, grows(self.ruler), gap(UNIT), spacing=0)
        return plain_area(column(timeline, self.lanes, self.scale_bar, spacing=0))

    # Panels

    def _show_panel(self, is_shown: bool) -> None:
        self.panel.setVisible(is_shown)
        self._stage.setSizes([self.width() - _EVENTS_WIDTH, _EVENTS_WIDTH])
        self._fit_status()

    def _close_panel(self) -> None:
        had_focus = self.panel.isAncestorOf(self.window().focusWidget())
        self._panel_open.setChecked(False)
        if had_focus:
            self.focus_released.emit()

    def _switch_status(self) -> None:
        self._status_asked.setChecked(self.status.isHidden())
        if self._status_asked.isChecked() and self.status.isHidden():  # there is no room for both
            self._close_panel()

    def _fit_status(self) -> None:
        """Fold Status away beside a single migration, and while the events are open in a narrow window."""
        film = self._playback.film
        is_folded = film is not None and film.script.is_closeup and not self._status_asked.isChecked()
        has_room = not self._panel_open.isChecked() or self.width() >= _WIDTH_FOR_BOTH
        self.status.setVisible(has_room and not is_folded)
        link = _SHOW_STATUS if self.status.isHidden() else _HIDE_STATUS
        self.film_screen.status_link.setText(self._context.text(link))
        if self._facts is not None and self.isVisible() and not is_folded:
            self.outlooks.start()
        else:
            self.outlooks.stop()

    # Moments

    def _show_playhead(self) -> None:
        film, cue = self._playback.film, self._playback.cue
        if self._facts is None or film is None:
            return
        if cue.step != self._step:
            self.status.show_state(film.script.state_shown(film.timeline, cue.step), film.timeline.planned_off)
            self.outlooks.go_to_line(bisect_right(self._line_starts, cue.step) - 1)
        if cue.beat != self._beat and film.beats[cue.beat].kind is not BeatKind.OPENING:
            self._announce(film.beats[cue.beat].title)
        self._step, self._beat = cue.step, cue.beat
        self._show_outlook_heading()

    def _show_outlook_heading(self) -> None:
        """Say "now" only where the film stands still, so that the heading does not flicker from line to line."""
        if self._facts is None:
            return
        cue = self._playback.cue
        has_ended = not self._playback.is_playing and has_settled(self._facts.timeline, cue.step, cue.time_us)
        self.status.show_heading(has_line_ended=has_ended)

    def _show_protection(self) -> None:
        self.lanes.show_lane(PROTECTION_LANE, self.outlooks.lane)

    def _announce(self, title: Message) -> None:
        """Announce a caption to screen readers; during playback only if reduced motion is on."""
        if not self._playback.is_playing or self._context.preferences.reduced_motion:
            text = self._context.text(title)
            self.ruler.setAccessibleDescription(text)
            announce(self, text)
