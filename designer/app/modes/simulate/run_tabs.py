"""The tabs below a run's diagram: events, sequence, states, pre-copy rounds, time budget and final state."""

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QHBoxLayout, QTabWidget, QToolButton, QWidget

from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.views.event_table import EventTable
from designer.app.modes.simulate.views.run_ending import EndingTable
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.app.modes.simulate.views.state_table import StateTable
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING
from designer.base.texts import msg
from designer.engine.kernel.timeline import Moment

_UNLIMITED = (1 << 24) - 1
"""Qt's largest widget size."""
_MIN_OPEN_HEIGHT = 120


class RunTabs(QTabWidget):
    """Shows one run; selecting a step moves the playhead. Only the tab bar shows until a tab is chosen."""

    open_changed = Signal()

    def __init__(self, context: AppContext, playback: Playback) -> None:
        super().__init__()
        self._context = context
        self._playback = playback
        self.is_open = False
        self._shown: tuple[RunFacts, Moment] | None = None
        self.setDocumentMode(True)
        self.events = EventTable(context)
        self.states = StateTable(context)
        self.endings = EndingTable(context)
        for widget, name in (
            (self.events, msg("Events")),
            (self.states, msg("State table")),
            (self.endings, msg("Final state")),
        ):
            self.addTab(widget, context.text(name))
        self._corner = QWidget()
        row = QHBoxLayout(self._corner)
        row.setContentsMargins(0, 2, PADDING, 2)
        row.setSpacing(10)
        row.addWidget(self.events.follow)
        row.addWidget(self.events.filter)
        self.fold = QToolButton()
        self.fold.clicked.connect(self._toggle)
        row.addWidget(self.fold)
        self.setCornerWidget(self._corner, Qt.Corner.TopRightCorner)
        self.set_open(is_open=False)
        self.tabBarClicked.connect(self._open)
        self.currentChanged.connect(self._open)
        self.events.step_chosen.connect(playback.go_to_step)
        self.events.halt_asked.connect(playback.toggle_halt)
        playback.halts_changed.connect(self._show_breakpoints)

    def set_open(self, *, is_open: bool) -> None:
        """Show the current tab, or fold down to the tab bar."""
        was_open, self.is_open = self.is_open, is_open
        folded = max(self.tabBar().sizeHint().height(), self._corner.sizeHint().height())
        self.setMinimumHeight(_MIN_OPEN_HEIGHT if is_open else folded)
        self.setMaximumHeight(_UNLIMITED if is_open else folded)
        self.currentWidget().setVisible(is_open)
        self.fold.setIcon(self._context.icon("chevron-down" if is_open else "chevron-up"))
        self.fold.setToolTip(self._context.text(msg("Hide details") if is_open else msg("Show details")))
        self.fold.setAccessibleName(self.fold.toolTip())
        self._update_current_tab()
        if is_open != was_open:
            self.open_changed.emit()

    def show_steps(self, steps: range) -> None:
        """Open the event list, filtered to the steps with these indices."""
        self.setCurrentWidget(self.events)
        self._open()
        self.events.show_only(steps)

    def show_run(self, facts: RunFacts) -> None:
        self._shown = None
        self.events.show_run(facts)
        self.endings.show_run(facts)
        self.states.clear()

    def show_step(self, facts: RunFacts, moment: Moment, place: int) -> None:
        """Highlight the current step; ``place`` is -1 before the first."""
        self._shown = (facts, moment)
        self.events.mark(place)
        if self.states.isVisible() or not self.states.facts.rows:
            self.states.show_state(facts, moment.state, max(place, 0))

    def _show_breakpoints(self) -> None:
        self.events.show_halts(self._playback.halts)

    def _open(self) -> None:
        self.set_open(is_open=True)

    def _toggle(self) -> None:
        self.set_open(is_open=not self.is_open)

    def _update_current_tab(self) -> None:
        for widget in (self.events.follow, self.events.filter):
            widget.setVisible(self.is_open and self.currentWidget() is self.events)
        if self._shown is not None and self.states.isVisible():
            facts, moment = self._shown
            self.states.show_state(facts, moment.state, self._playback.cursor.step)
