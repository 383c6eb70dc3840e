"""The Simulate page: choose a scenario, play it on the diagram and read the explanation of each step."""

from functools import partial

from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import (
    QHBoxLayout,
    QStackedWidget,
    QVBoxLayout,
    QWidget,
)

from designer.app.document.document_controller import Change, DocumentController, Mode
from designer.app.modes.simulate.animation_export import AnimationExport
from designer.app.modes.simulate.film_playback import FilmPlayback
from designer.app.modes.simulate.run_view import RunView
from designer.app.modes.simulate.scenarios.fork_chooser import ForkChooser
from designer.app.modes.simulate.scenarios.forking import Branch, Branches, forked
from designer.app.modes.simulate.scenarios.saved_scenarios import SavedScenarios
from designer.app.modes.simulate.scenarios.scenario_picker import ScenarioPicker, failure, scenario_title
from designer.app.modes.simulate.simulation_job import run_with_fingerprint
from designer.app.modes.simulate.views.run_facts import RunFacts, outcome_text
from designer.app.runtime.background import Outcome as JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, EmptyState, page_style, push_button
from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg, msg_in
from designer.base.units import US_PER_MS
from designer.drawing.graphics.geometry import Point
from designer.engine.kernel.timeline import Moment, Timeline
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import Action, Scenario

CHANNEL = "simulation"
_MANY_VMS = 150
"""Above this many VMs a run is computed in a worker process, to keep the window responsive."""


@record
class Request:
    """The design and scenario of a requested run."""

    design: Design
    scenario: Scenario


class SimulatePage(QWidget):
    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._controller = controller
        self._context = context
        self._request: Request | None = None
        self._facts: RunFacts | None = None
        self._branches = Branches()
        self._fork_ms: int | None = None
        self.playback = FilmPlayback(self)
        self.playback.set_reduced_motion(context.preferences.reduced_motion)
        self._build()
        self.animation = AnimationExport(controller, context, self.view, self)
        self._connect()
        context.tasks.forget(CHANNEL)
        self._on_design_shown()

    # Called by the window

    def run_scenario(self, scenario: Scenario) -> None:
        """Simulate a scenario in the current variant, discarding any computation in progress."""
        design = self._controller.design
        if design is not None:
            self._fork_ms = None
            self._compute(Request(design, scenario))

    def ask_inject_event(self) -> None:
        """Ask for an event to inject at the playhead, and fork the run there."""
        if self._facts is not None and self._request is not None:
            self.playback.pause()
            self.forks.ask(self._facts.design, self._request.scenario, self._now_ms())

    def _compute(self, request: Request) -> None:
        design, scenario = request.design, request.scenario
        self.playback.pause()
        self._request = request
        self._stack.setCurrentWidget(self._waiting)
        self._waiting.set_text(self._context, msg("Simulating…"), self._title_of(self._request))
        self._context.tasks.submit(
            CHANNEL,
            partial(run_with_fingerprint, design, scenario),
            self._on_result,
            name=msg("Simulating"),
            heavy=len(design.vms) > _MANY_VMS,
        )

    def play_event(self, target: str) -> None:
        """Simulate the failure of a target given as a fault expression."""
        self.run_scenario(failure(target))

    def focus_default(self) -> None:
        """Set the focus so that Enter starts the selected scenario, or Space plays the displayed run."""
        if self._stack.currentWidget() is self._choice:
            self.picker.start_movement.setFocus(Qt.FocusReason.OtherFocusReason)
        else:
            self.view.focus_default()

    def turn_slide(self, *, back: bool) -> None:
        """Go to the next or previous beat; at the end of the run, take the administrator's next action."""
        if not self.shows_run:
            return
        if back:
            self.playback.previous_beat()
        elif self.playback.is_at_end:
            self._take_next_action()
        else:
            self.playback.next_beat()

    def choose_scenario(self) -> None:
        """Return to the scenario picker, keeping the displayed run for “Back to the run”."""
        self.playback.pause()
        self._refresh_picker()
        self._stack.setCurrentWidget(self._choice)
        self._back_bar.setVisible(self._facts is not None)

    def copy_state_from(self, former: "SimulatePage") -> None:
        """Copy the run and playback position from a window that is replaced after a language or theme change."""
        self.playback.set_speed(former.playback.speed)
        self.playback.set_clock(former.playback.pace.clock)
        self.view.transport.show_clock(former.playback.pace.clock)
        if former.facts is not None and former.request is not None:
            self._context.tasks.forget(CHANNEL)
            self._request = former.request
            self._branches = former.branches
            self._facts = former.facts
            self._show_run(self._facts, former.request)
            self.playback.go_to(former.playback.cursor)
            self.view.tabs.set_open(is_open=former.view.tabs.is_open)

    def cancel(self) -> None:
        """Cancel the computation in progress."""
        self._context.tasks.forget(CHANNEL)
        self._request = None
        self.choose_scenario()

    @property
    def request(self) -> Request | None:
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
    def shows_run(self) -> bool:
        """Whether a run is on screen, as opposed to the form or a message."""
        return self._stack.currentWidget() is self.view

    # Building

    def _build(self) -> None:
        column = QVBoxLayout(self)
        column.setContentsMargins(0, 0, 0, 0)
        self._stack = QStackedWidget()
        column.addWidget(self._stack)
        self._choice = self._build_choice()
        self._waiting = EmptyState(self._context, "hourglass", msg("Simulating…"))
        stop = push_button(self._context, msg_in("action", "Cancel"))
        stop.clicked.connect(self.cancel)
        self._waiting.buttons.addWidget(stop)
        self._refused = EmptyState(self._context, "info-circle", msg("This scenario cannot be simulated"))
        again = push_button(self._context, msg("Choose another scenario"), accent=True)
        again.clicked.connect(self.choose_scenario)
        self._refused.buttons.addWidget(again)
        self._no_variant = EmptyState(
            self._context,
            "sitemap",
            msg("Nothing to simulate yet"),
            msg("The project has no variant. Create one in Design mode."),
        )
        self.view = RunView(self._context, self.playback)
        self.canvas = self.view.film_screen.canvas
        for page in (self._choice, self._waiting, self._refused, self._no_variant, self.view):
            self._stack.addWidget(page)

    def _build_choice(self) -> QWidget:
        page = QWidget()
        column = QVBoxLayout(page)
        column.setContentsMargins(0, 0, 0, 0)
        column.setSpacing(0)
        self._back_to_run = push_button(self._context, msg("Back to the run"), icon="arrow-left")
        self._back_to_run.clicked.connect(self._return_to_run)
        self._back_bar = QWidget()
        row = QHBoxLayout(self._back_bar)
        row.setContentsMargins(2 * PADDING, PADDING, 0, 0)
        row.addWidget(self._back_to_run)
        row.addStretch(1)
        column.addWidget(self._back_bar)
        self.picker = ScenarioPicker(self._context)
        column.addWidget(self.picker, 1)
        return page

    def _connect(self) -> None:
        self.picker.chosen.connect(self.run_scenario)
        self.saved_scenarios = SavedScenarios(self._controller, self._context, self.picker, self)
        view = self.view
        view.moment_shown.connect(self._controller.set_moment)
        view.other.clicked.connect(self.choose_scenario)
        view.save.clicked.connect(self._save_scenario)
        view.again.clicked.connect(self._run_again)
        view.film_screen.caption.next_action.clicked.connect(self._take_next_action)
        view.branch_list.chosen.connect(self._show_branch)
        self.canvas.clicked.connect(self._select_clicked)
        self.canvas.menu_asked.connect(self._open_fault_menu)
        self.forks = ForkChooser(self._context, self)
        self.forks.chosen.connect(self._inject)
        fork = view.transport.add_button("git-fork", msg("Inject fault…"), "Ctrl+Shift+B")
        fork.triggered.connect(self.ask_inject_event)
        self._controller.design_shown.connect(self._on_design_shown)
        self._controller.document_opened.connect(self._forget_run)
        self._controller.document_changed.connect(self._on_document_changed)
        self._controller.mode_changed.connect(self._on_mode_changed)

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
        fork_ms, self._fork_ms = self._fork_ms, None
        branch = Branch(request.scenario, self._facts)
        if fork_ms is not None:
            branch = Branch(request.scenario, self._facts, self._branches.shown, fork_ms)
        self._branches = self._branches.added(branch)
        self._show_run(self._facts, request)
        if fork_ms is not None:
            self._go_to_fork(fork_ms)
            if not self.playback.is_at_end:
                self.playback.play()

    # Forks

    def _now_ms(self) -> int:
        """Return the playhead time rounded up to milliseconds, so that an injected event follows the steps shown."""
        return -(-self.playback.cursor.time_us // US_PER_MS)

    def _go_to_fork(self, at_ms: int) -> None:
        """Show the first step of the injected action."""
        self.playback.go_to_time(at_ms * US_PER_MS)
        self.playback.go_to_step(max(self.playback.cursor.step, self._branches.first_new_step()))

    def _open_fault_menu(self, position: QPoint, at: Point) -> None:
        facts, request, moment = self._facts, self._request, self.moment
        if facts is None or request is None or moment is None:
            return
        self.playback.pause()
        self.forks.offer(
            facts.design,
            request.scenario,
            self.canvas.canvas.element_at(at) or "",
            self._now_ms(),
            has_quorum=bool(moment.state.quorum.living),
            position=position,
        )

    def _inject(self, action: Action) -> None:
        if self._facts is not None and self._request is not None:
            self._fork_ms = action.at_ms
            self._compute(Request(self._facts.design, forked(self._request.scenario, action)))

    def _take_next_action(self) -> None:
        """Continue the run with what the runbook has the administrator do next."""
        offered = self.view.offered_action
        if offered is not None and self._facts is not None and self._request is not None:
            self._fork_ms = offered.actions[0].at_ms if offered.actions else self._facts.timeline.total_us // US_PER_MS
            self._compute(Request(self._facts.design, offered.applied_to(self._request.scenario)))

    def _show_branch(self, place: int) -> None:
        """Show an earlier run, at its start or at its fork point."""
        if place == self._branches.shown:
            return
        self._branches = self._branches.showing(place)
        branch = self._branches.rows[place]
        self._facts, self._request = branch.facts, Request(branch.facts.design, branch.scenario)
        self._show_run(branch.facts, self._request)
        if branch.parent is not None:
            self._go_to_fork(branch.at_ms)

    def _show_error(self, refusal: DesignerError | None) -> None:
        """Show why the scenario cannot be simulated."""
        reason = refusal.message if refusal is not None else msg("The computation ended unexpectedly.")
        hint = refusal.hint if refusal is not None else None
        self._refused.set_text(
            self._context,
            msg("This scenario cannot be simulated"),
            reason if hint is None else msg("{reason} {hint}", reason=reason, hint=hint),
        )
        self._stack.setCurrentWidget(self._refused)

    def _show_run(self, facts: RunFacts, request: Request) -> None:
        if not facts.timeline.steps:
            self._refused.set_text(self._context, outcome_text(facts.timeline), msg("The run has no steps."))
            self._stack.setCurrentWidget(self._refused)
            return
        self._stack.setCurrentWidget(self.view)
        self._controller.set_timeline(facts.timeline)
        self.view.transport.set_title(self._title_of(request))
        self._update_save_button()
        self.view.show_run(facts, request.scenario)
        self.view.branch_list.show_branches(self._branches)

    def _open_first_scenario(self) -> None:
        """If nothing has been run yet, load the variant's first saved scenario."""
        design = self._controller.design
        if design is None or self._facts is not None or self._controller.mode is not Mode.SIMULATE:
            return
        if (first := _first_scenario(self._controller.project, design)) is not None:
            self.run_scenario(first)

    # Events and signals

    def _title_of(self, request: Request) -> Message:
        return scenario_title(request.design, request.scenario)

    def _refresh_picker(self) -> None:
        design = self._controller.design
        if design is not None:
            self.picker.set_design(self._controller.project, design)

    def _on_design_shown(self) -> None:
        """After a switch of variant, rerun the same scenario; the opening scenario gives way to the variant's own."""
        design = self._controller.design
        if design is None:
            self._stack.setCurrentWidget(self._no_variant)
            return
        self._refresh_picker()
        if self._facts is not None and self._request is not None and self._request.design.id != design.id:
            project, scenario = self._controller.project, self._request.scenario
            is_first = scenario == _first_scenario(project, self._request.design)
            self.run_scenario((_first_scenario(project, design) if is_first else None) or scenario)
        elif self._facts is None:
            self._context.tasks.forget(CHANNEL)
            self._stack.setCurrentWidget(self._choice)
            self._back_bar.hide()
            self._open_first_scenario()

    def _forget_run(self) -> None:
        self.playback.pause()
        self._context.tasks.forget(CHANNEL)
        self._request = self._facts = None
        self.view.forget_run()
        self._branches = Branches()
        self._on_design_shown()

    def _on_document_changed(self, change: Change) -> None:
        if self._request is not None:
            self.view.stale.setVisible(self._controller.design is not self._request.design)
            self._update_save_button()
        if self._stack.currentWidget() is self._choice:
            self._refresh_picker()

    def _on_mode_changed(self, mode: str) -> None:
        if mode != Mode.SIMULATE:
            self.playback.pause()
        elif self._stack.currentWidget() is self._choice:
            self._refresh_picker()
            self._open_first_scenario()

    def _run_again(self) -> None:
        if self._request is not None:
            self.run_scenario(self._request.scenario)

    def _save_scenario(self) -> None:
        """Save this run's scenario in the project under its displayed title."""
        if self._request is not None:
            self.saved_scenarios.keep(self._request.scenario)
            self._update_save_button()

    def _update_save_button(self) -> None:
        """Disable the save button if the project already has this scenario."""
        request = self._request
        if request is not None:
            self.view.save.setEnabled(not self.saved_scenarios.is_kept(request.scenario))

    def _return_to_run(self) -> None:
        """Show the last run again, discarding a request that was rejected in the meantime."""
        if self._facts is not None and self._branches.rows:
            self._request = Request(self._facts.design, self._branches.rows[self._branches.shown].scenario)
        self._stack.setCurrentWidget(self.view)

    def _select_clicked(self, element_id: str) -> None:
        self._controller.select((element_id,) if element_id else ())


def _first_scenario(project: Project, design: Design) -> Scenario | None:
    return next((scenario for scenario in project.scenarios if scenario.design in {None, design.id}), None)
