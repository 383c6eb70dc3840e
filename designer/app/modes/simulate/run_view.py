"""The widgets that show a run: the film, the transport bar, the detail tabs and the side panels."""

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QHBoxLayout, QScrollArea, QSplitter, QTabWidget, QToolButton, QWidget

from designer.app.modes.simulate.branches_panel import BranchesPanel
from designer.app.modes.simulate.film_playback import FilmPlayback
from designer.app.modes.simulate.playback import Cursor
from designer.app.modes.simulate.run_tabs import RunTabs
from designer.app.modes.simulate.transport import PlayerActions, TransportBar
from designer.app.modes.simulate.views.film_screen import FilmScreen
from designer.app.modes.simulate.views.number_strip import NumberStrip
from designer.app.modes.simulate.views.phase_ruler import PhaseRuler, handle_playback_key
from designer.app.modes.simulate.views.run_ending import EndingLine
from designer.app.modes.simulate.views.run_facts import RunFacts, round_text
from designer.app.modes.simulate.views.step_card import StepCard
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, plain_area, plain_label, push_button, separator
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.engine.kernel.timeline import Moment
from designer.film.film import Film
from designer.film.next_action import NextAction, next_action
from designer.model.scenario import Scenario

_OPEN_TABS_SHARE = 0.32
_TABLE_KEYS = frozenset({Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_Home, Qt.Key.Key_End})


class RunView(QSplitter):
    """Keeps all its parts at the playback's cursor. The owner connects the buttons that start another run."""

    moment_shown = Signal(object)
    """The simulated time that is shown, in microseconds."""

    def __init__(self, context: AppContext, playback: FilmPlayback) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        self._context = context
        self._playback = playback
        self._facts: RunFacts | None = None
        self._step: int | None = None
        self._next_action: NextAction | None = None
        self.moment: Moment | None = None
        self.setChildrenCollapsible(False)
        self.setHandleWidth(1)
        self.addWidget(self._build_centre())
        self._side = self._build_side()
        self.addWidget(self._side)
        self.setStretchFactor(0, 1)
        self.setStretchFactor(1, 0)
        self.setSizes([1000, 292])
        playback.cursor_changed.connect(self._show_cursor)
        self.ruler.sought.connect(playback.seek)
        self.film_screen.steps_asked.connect(self.tabs.show_steps)
        self.tabs.open_changed.connect(self._share_height)
        self.film_screen.canvas.installEventFilter(self)
        self.tabs.events.table.installEventFilter(self)

    def show_run(self, facts: RunFacts, scenario: Scenario) -> None:
        """Show a run at its opening."""
        self._facts, self._step = facts, None
        self._next_action = next_action(facts.design, scenario, facts.timeline)
        self.ending.show_run(facts)
        self.tabs.show_run(facts)
        self.stale.hide()
        film = Film(facts.design, facts.timeline, self._context.lettering.ruler, self._context.translator)
        self._playback.set_film(film, facts.track)
        self.ruler.set_faults(facts.fault_steps)
        self.film_screen.canvas.fit()
        self.focus_default()

    def forget_run(self) -> None:
        self._facts = self.moment = self._next_action = None

    def focus_default(self) -> None:
        """Set the focus so that Space plays the run."""
        (self.film_screen.canvas if self._controls.isHidden() else self.ruler).setFocus()

    @property
    def facts(self) -> RunFacts | None:
        return self._facts

    @property
    def offered_action(self) -> NextAction | None:
        """The administrator's next action, once playback has reached the last step."""
        return self._next_action if self._step == self._playback.track.last else None

    def set_presenting(self, *, presenting: bool) -> None:
        """Leave only the picture and a large caption, or bring everything back."""
        for part in (self._head, self._controls, self.tabs, self._side):
            part.setVisible(not presenting)
        self.film_screen.caption.set_large(large=presenting)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Apply the playback shortcuts in the canvas and the event table."""
        if event.type() is QEvent.Type.KeyPress and isinstance(event, QKeyEvent) and self._facts is not None:
            plain = event.modifiers() == Qt.KeyboardModifier.NoModifier
            is_for_table = watched is self.tabs.events.table and event.key() in _TABLE_KEYS and plain
            if not is_for_table and handle_playback_key(self._playback, event):
                return True
        return super().eventFilter(watched, event)

    # Building

    def _build_centre(self) -> QWidget:
        upper, column = plain_area()
        self._head = self._build_head()
        self.film_screen = FilmScreen(self._context, self._playback)
        self._controls = self._build_controls()
        column.addWidget(self._head)
        column.addWidget(self.film_screen, 1)
        column.addWidget(self._controls)
        self.tabs = RunTabs(self._context, self._playback)
        self._down = QSplitter(Qt.Orientation.Vertical)
        self._down.setChildrenCollapsible(False)
        self._down.setHandleWidth(1)
        self._down.addWidget(upper)
        self._down.addWidget(self.tabs)
        self._down.setStretchFactor(0, 1)
        self._share_height()
        centre, outer = plain_area()
        outer.addWidget(self._down)
        return centre

    def _build_head(self) -> QWidget:
        head, column = plain_area()
        self.numbers = NumberStrip(self._context)
        self.other = push_button(self._context, msg("Other scenario…"), icon="list-details")
        self.other.setObjectName("otherScenario")
        self.save = QToolButton()
        self.save.setIcon(self._context.icon("device-floppy"))
        self.save.setObjectName("keepScenario")
        self.save.setToolTip(self._context.text(msg("Save this scenario in the project")))
        self.save.setAccessibleName(self.save.toolTip())
        row = QHBoxLayout()
        row.setContentsMargins(0, 0, PADDING, 0)
        row.addWidget(self.numbers, 1)
        row.addWidget(self.save)
        row.addSpacing(6)
        row.addWidget(self.other)
        column.addLayout(row)
        self.stale = self._build_stale_strip()
        column.addWidget(self.stale)
        column.addWidget(separator(self._context))
        return head

    def _build_stale_strip(self) -> QWidget:
        strip = QWidget()
        row = QHBoxLayout(strip)
        row.setContentsMargins(PADDING + 4, 0, PADDING, 6)
        text = msg("The design has changed since this run was computed.")
        row.addWidget(plain_label(self._context, text, role=Role.PENDING))
        self.again = push_button(self._context, msg("Run again"), icon="refresh")
        row.addWidget(self.again)
        row.addStretch(1)
        strip.hide()
        return strip

    def _build_controls(self) -> QWidget:
        controls, column = plain_area()
        actions = PlayerActions(self._context, self._playback, self)
        self.transport = TransportBar(self._context, self._playback, actions)
        column.addWidget(self.transport)
        self.ruler = PhaseRuler(self._context, self._playback)
        holder = QHBoxLayout()
        holder.setContentsMargins(4, 0, 4, 2)
        holder.addWidget(self.ruler)
        column.addLayout(holder)
        self.ending = EndingLine(self._context)
        column.addWidget(self.ending)
        return controls

    def _build_side(self) -> QWidget:
        side, column = plain_area()
        side.setMinimumWidth(248)
        self.side_tabs = QTabWidget()
        self.side_tabs.setDocumentMode(True)
        self.branch_list = BranchesPanel(self._context)
        self.side_tabs.addTab(self.branch_list, self._context.text(msg("Branches")))
        self.card = StepCard(self._context)
        self.card.setObjectName("stepCard")
        column.addWidget(self.side_tabs, 11)
        column.addWidget(separator(self._context))
        column.addWidget(_scrolled(self.card), 9)
        return side

    def _share_height(self) -> None:
        height = self._down.height()
        below = round(height * _OPEN_TABS_SHARE) if self.tabs.is_open else self.tabs.maximumHeight()
        self._down.setSizes([height - below - self._down.handleWidth(), below])

    # Moments

    def _show_cursor(self, cursor: Cursor) -> None:
        facts = self._facts
        if facts is None:
            return
        timeline, step = facts.timeline, self._playback.pace.step_of(cursor)
        opening = Moment(0, timeline.steps[0], timeline.start, ())
        self.moment = moment = opening if step < 0 else timeline.moment(step, cursor.time_us)
        self.moment_shown.emit(moment.time_us)
        self.numbers.show_figures(facts.figures(cursor.step, moment))
        self.ruler.set_detail(round_text(moment))
        if step != self._step:
            self._step = step
            self._show_step(facts, moment, step)

    def _show_step(self, facts: RunFacts, moment: Moment, step: int) -> None:
        if step < 0:
            self.card.show_opening()
        else:
            self.card.show_step(moment.step)
            self._announce(facts, step)
        self.tabs.show_step(facts, moment, step)
        self.ending.reveal(is_reached=step == facts.track.last)
        action = self.offered_action
        self.film_screen.caption.offer_action(None if action is None else action.label)

    def _announce(self, facts: RunFacts, place: int) -> None:
        """Announce the step to screen readers; during playback only if reduced motion is on."""
        if self._playback.is_playing and not self._context.preferences.reduced_motion:
            return
        steps = facts.timeline.steps
        text = msg("Step {step} of {n}: {text}", step=place + 1, n=len(steps), text=steps[place].text)
        announce(self, self._context.text(text))


def _scrolled(widget: QWidget) -> QScrollArea:
    scroll = QScrollArea()
    scroll.setWidgetResizable(True)
    scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
    scroll.setWidget(widget)
    return scroll
