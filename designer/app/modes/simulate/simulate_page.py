"""The Simulate page: choose or compose a scenario, play it on the diagram and read the explanation of each step."""

from collections.abc import Sequence
from copy import replace
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import column, grows, row, stack
from designer.app.modes.simulate.animation_export import AnimationExport
from designer.app.modes.simulate.lesson_band import LessonBand
from designer.app.modes.simulate.operating.operator import Operator
from designer.app.modes.simulate.playback import Playback
from designer.app.modes.simulate.presented_run import PresentedRun
from designer.app.modes.simulate.run_request import RunRequest, adapted
from designer.app.modes.simulate.run_view import RunView
from designer.app.modes.simulate.scenario_column import ScenarioColumn
from designer.app.modes.simulate.scenarios import edits
from designer.app.modes.simulate.scenarios.assessed_failure import assessed_failure
from designer.app.modes.simulate.scenarios.history import HistoryStep, ScenarioHistory
from designer.app.modes.simulate.scenarios.line_rows import LineRow
from designer.app.modes.simulate.scenarios.scenario_titles import scenario_title
from designer.app.modes.simulate.simulation_job import Runner, RunNews, RunOrder, is_continuation, play_in_worker
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import EmptyState, page_style, push_button
from designer.assessment.ransomware import RANSOMWARE, ransomware_story
from designer.base.errors import DesignerError
from designer.base.texts import Message, msg, msg_in, msg_n
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.actions import action_title
from designer.engine.sequence.timed_form import has_same_events
from designer.engine.standard_scenarios.offer import AD_HOC_ID
from designer.film.film import Film
from designer.film.next_action import delay_after_run_ms, due_ms, is_decision, next_action, next_recovery, run_up_to
from designer.film.script import Script
from designer.model.scenario import MOST_ACTIONS, Action, ActionKind, Scenario
from designer.resilience.cluster.fault_syntax import LossKind

CHANNEL = "simulation"
_MANY_VMS = 150
"""Above this many VMs a run is computed in a worker process, to keep the window responsive."""
_EMPTY = Scenario(id=AD_HOC_ID, name=AD_HOC_ID)


class SimulatePage(QWidget):
    """The film of a planned move, such as a live migration, has begun to play."""

    all_variants_asked = Signal(Scenario)

    def __init__(self, controller: DocumentController, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self.setObjectName("modePage")
        self.setStyleSheet(page_style(context))
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._controller = controller
        self._context = context
        self._request: RunRequest | None = None
        self._facts: RunFacts | None = None
        self._news: RunNews | None = None
        self._insertion: edits.InsertionPoint | None = None
        """Where the action goes that Insert before has asked for."""
        self._runner = Runner()
        self._is_computing = False
        self.history = ScenarioHistory()
        self.is_chosen = False
        """Whether the user chose the scenario; until then it is the chooser's first."""
        self.playback = Playback(self)
        self.playback.set_reduced_motion(context.preferences.reduced_motion)
        self._build()
        self.playback.set_speed(context.settings.playback_speed)
        self.animation = AnimationExport(controller, context, self)
        self._connect()
        self._follow_project()

    # Called by the window

    def run_scenario(self, scenario: Scenario) -> None:
        """Play a scenario in the current variant, discarding any computation in progress."""
        design = self._controller.design
        if design is None:
            return
        if self.history.has_edits:
            self._remember(msg("Choose a scenario"), None)
        self.is_chosen = True
        self._compute(RunRequest(design, scenario, plays=True))

    def play_result(self, scenario: Scenario) -> None:
        """Play the scenario that shows a result of Compare, under its name."""
        self.column.chooser.compared_result = scenario
        self.run_scenario(scenario)

    def ask_next_action(self) -> None:
        """Offer the actions that can follow the last line, or the moment at which the user has paused the run."""
        if self.shows_run and (self.playback.is_playing or self.playback.cue.step < 0):
            self.playback.pause()
            self.playback.to_end()
        self.operator.ask_next(self.column.then, self._suggested_at_playhead())

    def undo(self) -> None:
        if self._request is not None:
            self._go_back(self._request, self.history.undo(self._request.written))

    def redo(self) -> None:
        if self._request is not None:
            self._go_back(self._request, self.history.redo(self._request.written))

    def play_event(self, target: str) -> None:
        """Simulate the failure of a target given as a fault expression."""
        design = self._controller.design
        if design is not None and target == LossKind.RANSOMWARE:
            name = self._context.text(RANSOMWARE)
            self.play_result(Scenario(id=AD_HOC_ID, name=name, sequence=ransomware_story(design)))
        elif design is not None:
            self.run_scenario(assessed_failure(design, target))

    def focus_default(self) -> None:
        """Set the focus so that Space plays the run, and the arrow keys go from step to step. A lesson focuses Next."""
        if self.lesson.isHidden():
            self.column.focus_default()
        else:
            self.lesson.next.setFocus(Qt.FocusReason.OtherFocusReason)

    def copy_state_from(self, former: SimulatePage) -> None:
        """Copy the run and playback position from a window that is replaced after a language or theme change."""
        self.history = former.history
        if former.facts and former.request and former.news and former.shows_run and not former.is_computing:
            self._context.tasks.forget(CHANNEL)
            self._request, self.is_chosen = former.request, True
            self._show_run(former.facts, former.news, former.request, former.script)
            if former.playback.is_stepping:
                former.playback.pause()
            self.playback.go_to(former.playback.cue, former.playback.screen_s)
            if former.playback.is_playing:
                self.playback.play()
        elif former.request is not None and former.is_chosen:  # it was refused, or is being computed again
            self.is_chosen = True
            self._compute(RunRequest(former.request.design, former.request.written))

    def save_scenario(self) -> None:
        """Save the scenario in the project with all its actions, and without a question."""
        if self._request is not None:
            written = self._request.original or self._request
            self.column.saving.save_at_once(written.design, written.scenario)

    def presented_run(self) -> PresentedRun | None:
        """Pause the run that is shown, and return it for a slide; None if there is none, or it is empty."""
        film, request = self.playback.film, self._request
        if film is None or request is None or self._shown_run() is None or not film.timeline.steps:
            return None
        self.playback.pause()
        saved = self.column.saving.saved_as(request.design, request.written)
        is_saved = saved is not None and has_same_events(saved, request.written)
        title = self.column.chooser.title if saved is not None else self.view.title
        is_for_this_variant = is_saved and saved is not None and saved.design == request.design.id
        return PresentedRun(
            film.design, film.timeline, title, film.notes, request.written.id if is_for_this_variant else None
        )

    def cancel(self) -> None:
        """Cancel the computation in progress."""
        self._context.tasks.forget(CHANNEL)
        self._show_message(msg("Choose a scenario"))

    @property
    def request(self) -> RunRequest | None:
        """The last requested run, or None."""
        return self._request

    @property
    def has_unsaved_scenario(self) -> bool:
        """Whether closing the project would lose a scenario that the user has composed."""
        request = self._request
        return request is not None and self.history.has_edits and self.column.saving.is_unsaved(request.written)

    @property
    def facts(self) -> RunFacts | None:
        return self._facts

    @property
    def news(self) -> RunNews | None:
        """What the job has said about the run that is shown."""
        return self._news

    @property
    def script(self) -> Script | None:
        return None if self.playback.film is None else self.playback.film.script

    @property
    def is_computing(self) -> bool:
        return self._is_computing

    @property
    def shows_run(self) -> bool:
        """Whether a run is on screen, as opposed to a message."""
        return self._stack.currentWidget() is self.view

    # Building

    def _build(self) -> None:
        self.column = ScenarioColumn(self._controller, self._context, self.playback)
        self._waiting = EmptyState(self._context, "hourglass", msg("Simulating…"))
        stop = push_button(self._context, msg_in("action", "Cancel"), self.cancel)
        self._waiting.buttons.addWidget(stop)
        self.message = EmptyState(self._context, "info-circle", msg("Choose a scenario"))
        self.view = RunView(self._context, self.playback)
        self.canvas = self.view.film_screen.canvas
        self.operator = Operator(self._context, self.view.film_screen, self.playback, self)
        self._stack = stack(self.message, self._waiting, self.view)
        self.lesson = LessonBand(self._controller, self._context, self.playback)
        self.setLayout(row(self.column, grows(column(self.lesson, grows(self._stack), spacing=0)), spacing=1))

    def _store_speed(self, speed: float) -> None:
        self._context.settings.playback_speed = speed

    def _connect(self) -> None:
        menu, saving = self.column.line_menu, self.column.saving
        self.column.chooser.chosen.connect(self.run_scenario)
        self.column.lines.installEventFilter(self.view)
        self.column.lines.events_link.clicked.connect(self.view.show_events)
        self.column.suggested.clicked.connect(self._add_suggested)
        self.column.then.clicked.connect(self.ask_next_action)
        menu.deletion_asked.connect(self._delete_line)
        menu.insertion_asked.connect(self._ask_insertion)
        menu.start_chosen.connect(self._change_start)
        menu.wait_chosen.connect(self._change_wait)
        saving.start_again.clicked.connect(self.start_again)
        saving.renamed.connect(self._rename)
        saving.retimed.connect(self._change_start_time)
        saving.all_variants.clicked.connect(self._ask_all_variants)
        self.playback.speed_changed.connect(self._store_speed)
        self.view.focus_released.connect(self.column.focus_default)
        self.operator.chosen.connect(self.add_action)
        self.operator.inserted.connect(self._insert)
        self.view.status.failure_chosen.connect(self._add_failure)
        self.canvas.clicked.connect(self._select_clicked)
        self._controller.document_opened.connect(self._forget_run)
        for signal in (self._controller.design_shown, self._controller.document_changed, self._controller.mode_changed):
            signal.connect(self._follow_project)

    # Edits

    def add_action(self, action: Action) -> None:
        """Add an action at the playhead. In the past, it replaces what followed."""
        if (run := self._shown_run()) is not None and self._facts is not None:
            step, time_us = self.playback.cue.step, self.playback.cue.time_us
            so_far = edits.settled_run(run.timeline, step)
            if so_far is None and is_decision(action) and (count := edits.begun_count(run.timeline, step)):
                so_far = run_up_to(run.timeline, count)
            at_ms = 0 if so_far is None else due_ms(self._facts.design, so_far, action)
            self._add(edits.spot_at(run.timeline, step=step, time_us=time_us, due_ms=at_ms), (action,))

    def _add_failure(self, target: str) -> None:
        """Add a card's failure where it was worked out: after the current line."""
        failure, number = Action(kind=ActionKind.FAIL, target=target), self.view.outlooks.line
        if number < 0:
            self.add_action(failure)
        else:
            self._add(edits.InsertionPoint(self.column.lines.rows[number].places.stop), (failure,))

    def _ask_insertion(self, line: LineRow) -> None:
        if self._shown_run() is None:
            return
        if line.places.start:
            self.column.go_to_action(line.places.start - 1)
        else:
            self.playback.to_start()
        self._insertion = edits.InsertionPoint(line.places.start)
        self.operator.ask_insertion(self.column.then)

    def _insert(self, action: Action) -> None:
        spot, facts = self._insertion, self._facts
        if spot is None or facts is None:
            return
        if spot.place and is_decision(action):
            so_far = run_up_to(facts.timeline, spot.place)
            spot = edits.InsertionPoint(spot.place, delay_after_run_ms(so_far, due_ms(facts.design, so_far, action)))
        self._add(spot, (action,), keeps_later=True)

    def _add_suggested(self) -> None:
        """Play what the runbook has the administrator do after the last line."""
        suggestion, run = self.column.suggestion, self._shown_run()
        if suggestion is not None and run is not None:
            spot = edits.InsertionPoint(len(run.timeline.actions), suggestion.actions[0].after_ms)
            self._add(spot, suggestion.actions, label=suggestion.label)

    def _add(
        self,
        spot: edits.InsertionPoint,
        actions: Sequence[Action],
        *,
        label: Message | None = None,
        keeps_later: bool = False,
    ) -> None:
        run = self._shown_run()
        if run is None or self._facts is None:
            return
        if (len(run.timeline.actions) if keeps_later else spot.place) + len(actions) > MOST_ACTIONS:
            self._controller.notify(Notice(msg("A scenario can have at most {most} actions.", most=MOST_ACTIONS)))
            return
        scenario = edits.with_actions_at(run, spot, actions, keeps_later=keeps_later)
        is_new = not (spot.place or keeps_later) and self.column.chooser.current is not None
        if is_new:  # a standard scenario that has not begun
            scenario = scenario.evolve(name=AD_HOC_ID)
        elif not keeps_later and (count := edits.replaced_count(run, spot)):
            text = msg_n(
                "{n} later action was replaced; Undo restores it.",
                "{n} later actions were replaced; Undo restores them.",
                count,
            )
            self._controller.notify(Notice(text, NoticeSeverity.DONE))
        self._edit(label or action_title(self._facts.design, actions[0]), scenario, spot.new_place, plays=True)

    def _shown_run(self) -> edits.ShownRun | None:
        """Return the run whose lines are shown; None while they are out of date."""
        if self._request is None or self._facts is None or self._news is None or self._is_computing:
            return None
        return edits.ShownRun(self._request.scenario, self._facts.timeline, self._news.origins)

    def _suggested_at_playhead(self) -> Action | None:
        """Return what the administrator would do after the line that is shown, if that is one action.

        A recovery comes first, also where the blue button prefers a repair.
        """
        facts, shown = self._facts, self._sequence()
        if facts is None or shown is None:
            return None
        so_far = edits.settled_run(facts.timeline, self.playback.cue.step)
        if so_far is None:
            return None
        actions = next_recovery(facts.design, so_far)
        earlier = edits.with_actions(shown, shown.sequence[: len(so_far.actions)])
        if not actions and (found := next_action(facts.design, earlier, so_far)) is not None:
            actions = found.actions
        return actions[0].evolve(after_ms=None) if len(actions) == 1 else None

    def _delete_line(self, line: LineRow) -> None:
        label, run = msg("Delete “{line}”", line=line.title), self._shown_run()
        if run is not None:
            self._edit(label, edits.without(run, line.places), line.places.start)
        elif (unplayed := self._sequence()) is not None:
            self._edit(label, edits.without_places(unplayed, line.places), line.places.start)

    def _change_start(self, line: LineRow, after_ms: int | None) -> None:
        if (sequence := self._sequence()) is not None:
            label = msg("Change “{line}”", line=line.title)
            self._edit(label, edits.with_start(sequence, line.places.start, after_ms), line.places.start)

    def _change_wait(self, line: LineRow, wait_ms: int) -> None:
        if (sequence := self._sequence()) is not None:
            label = msg("Change “{line}”", line=line.title)
            self._edit(label, edits.with_wait(sequence, line.places.start, wait_ms), line.places.start)

    def _change_start_time(self, scenario: Scenario) -> None:
        self._edit(msg("Start time"), scenario, None)

    def start_again(self) -> None:
        self._edit(msg("Start again"), _EMPTY, None)
        self.column.then.setFocus()

    def _sequence(self) -> Scenario | None:
        """Return the scenario whose lines are shown, as a sequence; None while they are out of date."""
        if self._request is None or self._is_computing:
            return None
        return edits.editable(self._request.scenario, None if self._facts is None else self._facts.timeline)

    def _edit(self, label: Message, scenario: Scenario, place: int | None, *, plays: bool = False) -> None:
        if self._request is not None and scenario != self._request.scenario:
            self._remember(label, place)
            self.is_chosen = True
            self._compute(RunRequest(self._request.design, scenario, plays, place))

    def _remember(self, label: Message, place: int | None) -> None:
        if self._request is not None:
            self.history.add(HistoryStep(label, self._request.written, place, self._controller.project.scenarios))

    def _go_back(self, shown: RunRequest, step: HistoryStep) -> None:
        self._compute(RunRequest(shown.design, step.scenario, place=step.place))

    def _rename(self, scenario: Scenario) -> None:
        if self._request is None:
            return
        self.is_chosen = True
        if self._request.original is None or has_same_events(scenario, self._request.scenario):
            self._request = replace(self._request, scenario=scenario)
            self._name_scenario(self._request)
        else:  # it is the one saved for all variants, which this one adapts
            self._compute(RunRequest(self._request.design, scenario))

    # Runs

    def _compute(self, request: RunRequest) -> None:
        request = adapted(request, self._controller.project.designs)
        design, scenario = request.design, request.scenario
        self.playback.pause()
        order = RunOrder(design, scenario, self._known_count(request))
        self._request, self._is_computing = request, True
        self._name_scenario(request)
        if scenario.id != AD_HOC_ID and (lack := why_not_playable(scenario, design)) is not None:
            self._context.tasks.forget(CHANNEL)
            self._show_message(msg("This scenario cannot be simulated"), lack)
            return
        self.operator.forget_run()
        self.view.outlooks.stop()
        is_large = len(design.vms) > _MANY_VMS
        if request.place is None or not self.shows_run:  # after an edit, the picture stays until the new one is ready
            self._stack.setCurrentWidget(self._waiting)
            self._waiting.set_text(self._context, msg("Simulating…"), scenario_title(design, scenario))
        self._context.tasks.submit(
            CHANNEL,
            partial(play_in_worker if is_large else self._runner.play, order),
            self._on_result,
            name=msg("Simulating"),
            heavy=is_large,
            automatic=not request.plays,
        )

    def _known_count(self, request: RunRequest) -> int:
        """Count the actions of the run shown, if the request only adds to them."""
        facts, shown = self._facts, self._request
        if facts is None or shown is None or self._is_computing or facts.design is not request.design:
            return 0
        return len(facts.timeline.actions) if is_continuation(shown.scenario, request.scenario) else 0

    def _on_result(self, outcome: JobOutcome[RunNews]) -> None:
        request, news = self._request, outcome.value
        if request is None:
            return
        if outcome.is_cancelled:
            self.cancel()
            return
        if news is None:
            self._show_error(outcome.refusal)
            return
        timeline = news.timeline(() if self._facts is None else self._facts.timeline.steps)
        earlier = self.script if news.known_steps else news.script
        self._show_run(RunFacts(request.design, timeline), news, request, earlier)
        if self.shows_run and timeline.actions:
            self._go_to_change(request, timeline)

    def _go_to_change(self, request: RunRequest, timeline: Timeline) -> None:
        if request.place is not None and request.plays:
            self.playback.go_to_step(timeline.actions[min(request.place, len(timeline.actions) - 1)].steps.start)
        elif request.place is not None:
            self.column.go_to_action(request.place)
        if request.plays and not self.playback.is_at_end:
            self.playback.play()

    def _name_scenario(self, request: RunRequest) -> None:
        """A scenario that is saved for all variants does not count as changed where it is only adapted."""
        is_saved = self.column.saving.saved_as(request.design, request.written) is not None
        scenario = request.written if is_saved else request.scenario
        self.column.chooser.select(scenario)
        self.column.saving.show_scenario(request.design, scenario, is_playable=self._facts is not None)

    def _show_error(self, refusal: DesignerError | None) -> None:
        """Show why the scenario cannot be simulated."""
        reason = refusal.message if refusal is not None else msg("The computation ended unexpectedly.")
        hint = refusal.hint if refusal is not None else None
        text = reason if hint is None else msg("{reason} {hint}", reason=reason, hint=hint)
        self._show_message(msg("This scenario cannot be simulated"), text)

    def _show_message(self, title: Message, text: Message | None = None) -> None:
        self._facts, self._is_computing = None, False
        self.view.forget_run()
        self.operator.forget_run()
        self.column.forget_run()
        self.lesson.forget_run()
        if self._request is not None:
            self.column.show_unplayed(self._request.design, self._request.scenario)
            self._name_scenario(self._request)
        self.message.set_text(self._context, title, text)
        self._stack.setCurrentWidget(self.message)
        self._controller.set_timeline(None)

    def _show_run(self, facts: RunFacts, news: RunNews, request: RunRequest, earlier: Script | None) -> None:
        notes, focused = (*request.remarks, *news.notes), self.window().focusWidget()
        if facts.timeline.actions and not facts.timeline.steps:
            self._show_message(facts.ending.text, msg("The run has no events."))
            return
        self._facts, self._news, self._is_computing = facts, news, False
        self._name_scenario(request)
        self._stack.setCurrentWidget(self.view)
        self._controller.set_timeline(facts.timeline)
        self.lesson.show_run(request)
        film = self.view.show_run(facts, request.scenario, notes, earlier=earlier)
        self.column.show_run(request.scenario, film, news.suggestion)
        self.operator.show_run(facts.design, facts.timeline)
        self.animation.offered = partial(Film, facts.design, facts.timeline, notes=notes), self.view.title
        if not self.lesson.isHidden():
            self.focus_default()
        elif focused is self.column.chooser.button or (focused is self.column.lines and not film.acts):
            self.column.focus_default()
        elif request.place is None and (not self.column.isAncestorOf(focused) or focused.isHidden()):
            self.view.focus_default()

    # Events and signals

    def _ask_all_variants(self) -> None:
        if self._request is not None:
            written = self._request.original or self._request
            described = self.column.saving.described(written.design, written.scenario)
            self.all_variants_asked.emit(described.evolve(design=written.design.id))

    def _follow_project(self) -> None:
        """List the variant's scenarios, and simulate again if the design has changed since the last attempt.

        Until the user chooses a scenario, the chooser's first is loaded, or in a lesson its own.
        """
        design, request = self._controller.design, self._request
        if self._controller.mode is not Mode.SIMULATE:
            self.playback.pause()
            return
        if design is None:
            self._request = None
            self._show_message(
                msg("Nothing to simulate yet"), msg("The project has no variant. Create one in Design mode.")
            )
            return
        saved = tuple(
            scenario for scenario in self._controller.project.scenarios if scenario.design in {None, design.id}
        )
        self.column.chooser.set_design(design, saved)
        if request is not None and request.design is design:
            self._name_scenario(request)
        elif request is not None and self.is_chosen:
            self._compute(RunRequest(design, request.written))
        elif (lesson := self.lesson.own_request()) is not None:
            self.is_chosen = True
            self._compute(RunRequest(design, lesson.scenario))
        elif self.column.chooser.offers:
            self._compute(RunRequest(design, self.column.chooser.offers[0].scenario))
        else:
            self._request = None
            self._show_message(msg("Nothing to simulate yet"), msg("Add a server in Design mode."))

    def _forget_run(self) -> None:
        self.playback.pause()
        self._context.tasks.forget(CHANNEL)
        self._request, self.is_chosen = None, False
        self._runner, self.history = Runner(), ScenarioHistory()
        self._show_message(msg("Choose a scenario"))
        self._follow_project()

    def _select_clicked(self, element_id: str) -> None:
        self._controller.select((element_id,) if element_id else ())
