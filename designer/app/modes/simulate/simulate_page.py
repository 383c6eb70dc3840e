"""The Simulate page: choose a scenario, play it on the diagram and read the explanation of each step."""

from functools import partial

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import column, grows, row, stack
from designer.app.modes.simulate.animation_export import AnimationExport
from designer.app.modes.simulate.film_playback import FilmPlayback
from designer.app.modes.simulate.playback import Clock
from designer.app.modes.simulate.run_view import RunView
from designer.app.modes.simulate.scenarios.event_catalogue import describe_action
from designer.app.modes.simulate.scenarios.fork_chooser import ForkChooser
from designer.app.modes.simulate.scenarios.forking import Branches, Fork, ForkedRun, forked
from designer.app.modes.simulate.scenarios.saved_scenarios import SavedScenarios
from designer.app.modes.simulate.scenarios.scenario_list import ScenarioList
from designer.app.modes.simulate.scenarios.standard_scenarios import AD_HOC_ID, assessed_failure, scenario_title
from designer.app.modes.simulate.simulation_job import run_with_fingerprint
from designer.app.modes.simulate.views.run_facts import RunFacts, outcome_text
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice
from designer.app.widgets.parts import EmptyState, page_style, plain_area, push_button
from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.base.units import US_PER_MS
from designer.drawing.graphics.geometry import Point
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Moment, Timeline
from designer.film.film import Film
from designer.model.design import Design
from designer.model.scenario import MOST_ACTIONS, MOVEMENT_KINDS, Action, Scenario

CHANNEL = "simulation"
_LIST_WIDTH = 220
_MANY_VMS = 150
"""Above this many VMs a run is computed in a worker process, to keep the window responsive."""


@record
class RunRequest:
    """A requested run. ``fork`` says where it branches off the run that is shown."""

    design: Design
    scenario: Scenario
    plays: bool = False
    fork: Fork | None = None


class SimulatePage(QWidget):
    move_played = Signal()
    """The film of a planned move, such as a live migration, has begun to play."""

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._controller = controller
        self._context = context
        self._request: RunRequest | None = None
        self._facts: RunFacts | None = None
        self._branches = Branches()
        self.is_chosen = False
        """Whether the user chose the scenario; until then it is the first in the list."""
        self.playback = FilmPlayback(self)
        self.playback.set_reduced_motion(context.preferences.reduced_motion)
        self._build()
        self._keep_pace()
        self.animation = AnimationExport(controller, context, self)
        self._connect()
        self._follow_project()

    # Called by the window

    def run_scenario(self, scenario: Scenario) -> None:
        """Play a scenario in the current variant, discarding any computation in progress."""
        design = self._controller.design
        if design is not None:
            self.is_chosen = True
            self._compute(RunRequest(design, scenario, plays=True))

    def ask_inject_event(self) -> None:
        """Ask for an event to inject at the playhead, and fork the run there."""
        if self._facts is not None:
            self.playback.pause()
            self.forks.ask(self._facts.design, self._state_now(self._facts), self._now_ms())

    def _compute(self, request: RunRequest) -> None:
        design, scenario = request.design, request.scenario
        self.playback.pause()
        self._request = request
        self.scenarios.select(request.scenario)
        if scenario.id != AD_HOC_ID and (lack := why_not_playable(scenario, design)) is not None:
            self._context.tasks.forget(CHANNEL)
            self._show_message(msg("This scenario cannot be simulated"), lack)
            return
        self._stack.setCurrentWidget(self._waiting)
        self._waiting.set_text(self._context, msg("Simulating…"), scenario_title(design, scenario))
        self._context.tasks.submit(
            CHANNEL,
            partial(run_with_fingerprint, design, scenario),
            self._on_result,
            name=msg("Simulating"),
            heavy=len(design.vms) > _MANY_VMS,
            automatic=not request.plays,
        )

    def play_event(self, target: str) -> None:
        """Simulate the failure of a target given as a fault expression."""
        if (design := self._controller.design) is not None:
            self.run_scenario(assessed_failure(design, target))

    def focus_default(self) -> None:
        """Set the focus so that Space plays the run and Enter the selected scenario."""
        self.scenarios.rows.setFocus(Qt.FocusReason.OtherFocusReason)

    def copy_state_from(self, former: "SimulatePage") -> None:
        """Copy the run and playback position from a window that is replaced after a language or theme change."""
        if former.facts is not None and former.request is not None and former.shows_run:
            self._context.tasks.forget(CHANNEL)
            self._request, self._facts, self._branches = former.request, former.facts, former.branches
            self.is_chosen = True
            self._show_run(former.facts, former.request)
            self.playback.go_to(former.playback.cursor)
            if former.playback.is_playing:
                self.playback.play()
        elif former.request is not None and former.is_chosen:  # it was refused, or is being computed again
            self.is_chosen = True
            self._compute(RunRequest(former.request.design, former.request.scenario))

    def cancel(self) -> None:
        """Cancel the computation in progress."""
        self._context.tasks.forget(CHANNEL)
        self._show_message(msg("Choose a scenario"))

    @property
    def request(self) -> RunRequest | None:
        """The last requested run, or None."""
        return self._request

    @property
    def facts(self) -> RunFacts | None:
        return self._facts

    @property
    def branches(self) -> Branches:
        return self._branches

    @property
    def moment(self) -> Moment | None:
        return self.view.moment

    @property
    def is_computing(self) -> bool:
        return self._stack.currentWidget() is self._waiting

    @property
    def shows_run(self) -> bool:
        """Whether a run is on screen, as opposed to a message."""
        return self._stack.currentWidget() is self.view

    @property
    def shows_move(self) -> bool:
        """Whether the run on screen has a planned move."""
        results = () if self._facts is None or not self.shows_run else self._facts.timeline.actions
        return any(result.action.kind in MOVEMENT_KINDS for result in results)

    # Building

    def _build(self) -> None:
        self.scenarios = ScenarioList(self._context)
        self.saved_scenarios = SavedScenarios(self._controller, self._context, self.scenarios)
        self._side = plain_area(column(grows(self.scenarios), self.saved_scenarios, spacing=0))
        self._side.setFixedWidth(_LIST_WIDTH)
        self._waiting = EmptyState(self._context, "hourglass", msg("Simulating…"))
        stop = push_button(self._context, msg_in("action", "Cancel"), self.cancel)
        self._waiting.buttons.addWidget(stop)
        self.message = EmptyState(self._context, "info-circle", msg("Choose a scenario"))
        self.view = RunView(self._context, self.playback)
        self.canvas = self.view.film_screen.canvas
        self._stack = stack(self.message, self._waiting, self.view)
        self.setLayout(row(self._side, grows(self._stack), spacing=1))

    def _keep_pace(self) -> None:
        settings = self._context.settings
        self.playback.set_speed(settings.playback_speed)
        if settings.playback_clock is not None:
            self.playback.set_clock(Clock(settings.playback_clock))
        self.playback.speed_changed.connect(self._store_pace)
        self.playback.pace_changed.connect(self._store_pace)

    def _store_pace(self) -> None:
        self._context.settings.playback_speed = self.playback.speed
        self._context.settings.playback_clock = self.playback.pace.clock.value

    def _connect(self) -> None:
        self.scenarios.chosen.connect(self.run_scenario)
        self.scenarios.rows.installEventFilter(self.view)
        self.playback.playing_changed.connect(self._report_move)
        view = self.view
        view.film_screen.caption.next_action.clicked.connect(self._take_next_action)
        view.branch_list.chosen.connect(self._show_branch)
        self.canvas.clicked.connect(self._select_clicked)
        self.canvas.menu_asked.connect(self._open_fault_menu)
        self.forks = ForkChooser(self._context, self)
        self.forks.chosen.connect(self._inject)
        view.branch_list.inject.clicked.connect(self.ask_inject_event)
        self._controller.document_opened.connect(self._forget_run)
        for signal in (self._controller.design_shown, self._controller.document_changed, self._controller.mode_changed):
            signal.connect(self._follow_project)

    # Runs

    def _on_result(self, outcome: JobOutcome[Timeline]) -> None:
        request = self._request
        if request is None:
            return
        if outcome.is_cancelled:
            self.cancel()
            return
        if outcome.value is None:
            self._show_error(outcome.refusal)
            return
        self._facts = RunFacts(request.design, outcome.value)
        self._branches = self._branches.added(ForkedRun(request.scenario, self._facts, request.fork))
        self._show_run(self._facts, request)
        if request.fork is not None:
            self._go_to_fork()
        if request.plays and self.shows_run and not self.playback.is_at_end:
            self.playback.play()

    # Forks

    def _now_ms(self) -> int:
        """Return the playhead time rounded up to milliseconds, so that an injected event follows the steps shown."""
        return -(-self.playback.cursor.time_us // US_PER_MS)

    def _state_now(self, facts: RunFacts) -> ClusterState:
        """Return the state that an injected event would find, after all steps of its instant."""
        return facts.timeline.at(self._now_ms() * US_PER_MS).state

    def _go_to_fork(self) -> None:
        """Show the first step of the injected action."""
        self.playback.go_to_step(self._branches.first_new_step())

    def _open_fault_menu(self, position: QPoint, at: Point) -> None:
        facts = self._facts
        if facts is None:
            return
        self.playback.pause()
        element_id = self.canvas.canvas.element_at(at) or ""
        self.forks.offer(facts.design, self._state_now(facts), element_id, self._now_ms(), position=position)

    def _inject(self, action: Action, at_ms: int) -> None:
        facts, request = self._facts, self._request
        if facts is None or request is None:
            return
        if len(facts.timeline.actions) >= MOST_ACTIONS:
            self._controller.notify(Notice(msg("A scenario can have at most {most} actions.", most=MOST_ACTIONS)))
            return
        scenario = forked(request.scenario, facts.timeline, action, at_ms)
        self._fork(facts.design, scenario, at_ms, describe_action(facts.design, action))

    def _fork(self, design: Design, scenario: Scenario, at_ms: int, what: Message) -> None:
        self.is_chosen = True
        self._compute(RunRequest(design, scenario, plays=True, fork=Fork(self._branches.shown, at_ms, what)))

    def _take_next_action(self) -> None:
        """Play what the runbook has the administrator do next."""
        offered, facts = self.view.offered_action, self._facts
        if offered is not None and facts is not None:
            self._fork(facts.design, offered.scenario, -(-offered.at_us // US_PER_MS), offered.label)

    def _show_branch(self, place: int) -> None:
        """Show an earlier run, at its start or at its fork point."""
        if place == self._branches.shown:
            return
        self._branches = self._branches.showing(place)
        branch = self._branches.rows[place]
        self._facts, self._request = branch.facts, RunRequest(branch.facts.design, branch.scenario)
        self._show_run(branch.facts, self._request)
        if branch.fork is not None:
            self._go_to_fork()

    def _show_error(self, refusal: DesignerError | None) -> None:
        """Show why the scenario cannot be simulated."""
        reason = refusal.message if refusal is not None else msg("The computation ended unexpectedly.")
        hint = refusal.hint if refusal is not None else None
        text = reason if hint is None else msg("{reason} {hint}", reason=reason, hint=hint)
        self._show_message(msg("This scenario cannot be simulated"), text)

    def _show_message(self, title: Message, text: Message | None = None) -> None:
        self._facts = None
        self.view.forget_run()
        self.message.set_text(self._context, title, text)
        self._stack.setCurrentWidget(self.message)

    def _show_run(self, facts: RunFacts, request: RunRequest) -> None:
        if not facts.timeline.steps:
            self._show_message(outcome_text(facts.design, facts.timeline), msg("The run has no steps."))
            return
        self.scenarios.select(request.scenario)
        self._stack.setCurrentWidget(self.view)
        self._controller.set_timeline(facts.timeline)
        self.view.show_run(facts, request.scenario)
        self.animation.offered = partial(Film, facts.design, facts.timeline), self.view.title
        self.view.branch_list.show_branches(self._branches)
        if any(branch.fork is not None for branch in self._branches.rows):
            self.view.tabs.reveal(self.view.branch_list)
        if not self._side.isAncestorOf(self.window().focusWidget()):
            self.view.focus_default()

    # Events and signals

    def _report_move(self, is_playing: bool) -> None:
        if is_playing and self.shows_move:
            self.move_played.emit()

    def _follow_project(self) -> None:
        """List the variant's scenarios, and simulate again if the design has changed since the last attempt.

        Until the user chooses a scenario, the first in the list is loaded.
        """
        design, request = self._controller.design, self._request
        if self._controller.mode is not Mode.SIMULATE:
            self.playback.pause()
            return
        if design is None:
            self._show_message(
                msg("Nothing to simulate yet"), msg("The project has no variant. Create one in Design mode.")
            )
            return
        saved = tuple(
            scenario for scenario in self._controller.project.listed_scenarios if scenario.design in {None, design.id}
        )
        self.scenarios.set_design(design, saved)
        if request is not None and request.design is design:
            self.scenarios.select(request.scenario)
        elif request is not None and self.is_chosen:
            self._compute(RunRequest(design, request.scenario))
        elif self.scenarios.offers:
            self._compute(RunRequest(design, self.scenarios.offers[0].scenario))
        else:
            self._request = None
            self._show_message(msg("Nothing to simulate yet"), msg("Add a node in Design mode."))

    def _forget_run(self) -> None:
        self.playback.pause()
        self._context.tasks.forget(CHANNEL)
        self._request, self._branches, self.is_chosen = None, Branches(), False
        self._show_message(msg("Choose a scenario"))
        self._follow_project()

    def _select_clicked(self, element_id: str) -> None:
        self._controller.select((element_id,) if element_id else ())
