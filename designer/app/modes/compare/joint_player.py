"""Synchronised playback of one scenario in all compared variants."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.layouts import FROM_STYLE, column, extend, gap, grows, row
from designer.app.modes.compare.variant_pictures import RunCaption, VariantPictures
from designer.app.modes.simulate.playback import Cursor, Playback, Track
from designer.app.modes.simulate.scenarios.scenario_list import ScenarioList
from designer.app.modes.simulate.scenarios.standard_scenarios import scenario_title
from designer.app.modes.simulate.transport import PaceBar, TransportBar
from designer.app.modes.simulate.views.phase_ruler import PhaseRuler
from designer.app.modes.simulate.views.phases import PHASE_NAMES
from designer.app.modes.simulate.views.run_facts import outcome_role
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import PADDING, Panel, plain_label, push_button
from designer.base.texts import msg
from designer.base.units import duration_text
from designer.comparison.joint_run import JointRun, run_jointly
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.graphics.ink import Role
from designer.drawing.overlays.overlay import condition_at
from designer.drawing.symbols.display_state import DisplayState
from designer.engine.kernel.timeline import Timeline
from designer.film.chapters import told_phases
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import Scenario

CHANNEL = "joint run"
_MANY_VMS = 150
"""Above this many VMs the runs are computed in a worker process, to keep the window responsive."""


_SMOOTH_VMS = 80
"""Memory transfers are animated up to this many VMs in total; above it, diagrams update once per step."""


class JointPlayer(Panel):
    """The player below the diagrams, hidden until a scenario is played."""

    playing_changed = Signal(bool)
    """Whether the diagrams show runs."""

    def __init__(self, context: AppContext, pictures: VariantPictures) -> None:
        super().__init__(padding=1, spacing=0)
        self._context = context
        self._pictures = pictures
        self._scenario: Scenario | None = None
        self._designs: tuple[Design, ...] = ()
        self._runs: tuple[JointRun, ...] = ()
        self._drawn: dict[str, tuple[DisplayState, float]] = {}
        self._phases: dict[str, tuple[str, ...]] = {}
        self.playback = Playback(self)
        self.playback.set_reduced_motion(context.preferences.reduced_motion)
        self.transport = TransportBar(context, self.playback)
        self.title = ElidedLabel()
        self.close_runs = push_button(context, msg("Back to the designs"), self.stop, icon="x")
        self._elapsed = plain_label(context, "", points=9.75, role=Role.DIM)
        self.ruler = PhaseRuler(context, self.playback)
        self.ruler.setAccessibleName(context.text(msg("Timeline of all variants")))
        self.ruler.sought.connect(self.playback.seek)
        controls = (self._elapsed, gap(PADDING), PaceBar(context, self.playback), self.close_runs)
        bar = row(self.transport, grows(self.title), *controls, margins=(0, 0, PADDING, 0))
        extend(self.column, bar, gap(4), self.ruler)
        self.playback.cursor_changed.connect(self._show_cursor)
        pictures.rescaled.connect(self._show_again)
        context.preferences.changed.connect(self._on_preference_changed)
        self.hide()

    @property
    def runs(self) -> tuple[JointRun, ...]:
        """The runs in diagram order; empty when nothing is played."""
        return self._runs

    @property
    def played(self) -> tuple[Scenario | None, tuple[Design, ...]]:
        """The last requested scenario and its designs."""
        return self._scenario, self._designs

    @property
    def is_shown(self) -> bool:
        return bool(self._runs)

    def play(self, designs: Sequence[Design], scenario: Scenario) -> None:
        """Run the scenario over these designs and play the runs from the start."""
        self.playback.pause()
        self._scenario, self._designs = scenario, tuple(designs)
        self._context.tasks.submit(
            CHANNEL,
            partial(run_jointly, self._designs, scenario),
            self._on_result,
            name=msg("Simulating all variants"),
            heavy=sum(len(design.vms) for design in designs) > _MANY_VMS,
        )

    def update_designs(self, designs: Sequence[Design]) -> None:
        """Continue playback with these designs, recomputing the runs if any design has changed."""
        if self._scenario is None:
            return
        if tuple(designs) != self._designs:
            self.play(designs, self._scenario)
        else:
            self._drawn = {}
            self._show_cursor(self.playback.cursor)

    def copy_state_from(self, former: "JointPlayer") -> None:
        """Copy the runs and the playback position from the player of a window that is being replaced."""
        self.playback.set_speed(former.playback.speed)
        self.playback.set_clock(former.playback.pace.clock)
        if former.is_shown:
            self._scenario, self._designs = former.played
            self._show_runs(former.runs)
            self.playback.seek(self.playback.pace.position(former.playback.cursor))

    def stop(self) -> None:
        """Stop playback and show the diagrams as designed."""
        self.playback.pause()
        self._context.tasks.forget(CHANNEL)
        was_shown = self.is_shown
        self._scenario, self._runs, self._drawn = None, (), {}
        self.hide()
        self._pictures.show_as_designed()
        if was_shown:
            self.playing_changed.emit(False)

    def _on_result(self, outcome: JobOutcome[tuple[JointRun, ...]]) -> None:
        if outcome.value is None or self._scenario is None:
            return
        self._show_runs(outcome.value)
        self.ruler.setFocus()
        if not self._context.preferences.reduced_motion:
            self.playback.play()

    def _show_runs(self, runs: tuple[JointRun, ...]) -> None:
        """Show these runs from their start, paused."""
        if self._scenario is None:
            return
        was_shown, self._runs = self.is_shown, runs
        self._drawn = {}
        self._phases = {run.design.id: told_phases(run.timeline) for run in runs if run.timeline is not None}
        fullest = max(self._designs, key=lambda design: len(design.by_id))
        self.title.setText(self._context.text(scenario_title(fullest, self._scenario)))
        self.show()
        if not was_shown:
            self.playing_changed.emit(True)
        self.playback.set_track(_joint_track(self._runs))
        self._show_cursor(self.playback.cursor)

    def _show_again(self) -> None:
        self._show_cursor(self.playback.cursor)

    def _show_cursor(self, cursor: Cursor) -> None:
        self._elapsed.setText(self._context.text(duration_text(cursor.time_us)))
        for run in self._runs:
            if run.timeline is None or not run.timeline.steps:
                self._pictures.set_caption(run.design.id, RunCaption(self._context.text(run.ending), Role.DIM))
            else:
                self._show_moment(run, run.timeline, cursor.time_us)

    def _show_moment(self, run: JointRun, timeline: Timeline, time_us: int) -> None:
        """Redraw a diagram only if its state has changed; most frames fall within long waits."""
        moment = timeline.at(time_us)
        if sum(len(design.vms) for design in self._designs) > _SMOOTH_VMS:
            moment = timeline.at_step(timeline.index_at(time_us))
        condition, least_text = condition_at(run.design, moment), self._pictures.least_text
        if self._drawn.get(run.design.id) != (condition, least_text):
            self._drawn[run.design.id] = condition, least_text
            ruler, translator = self._context.lettering.ruler, self._context.lettering.translator
            options = PictureOptions(legend=False, least_text=least_text)
            scene = compose(run.design, ruler, translator, options=options, condition=condition)
            self._pictures.show_scene(run.design.id, scene)
        is_over = time_us >= timeline.total_us
        role = outcome_role(timeline.outcome) if is_over else Role.DIM
        text = self._context.text
        head = run.ending if is_over else PHASE_NAMES[self._phases[run.design.id][timeline.index_at(time_us)]]
        self._pictures.set_caption(run.design.id, RunCaption(text(head), role, text(moment.step.text), is_over=is_over))

    def _on_preference_changed(self, name: str) -> None:
        if name == "reduced_motion":
            self.playback.set_reduced_motion(self._context.preferences.reduced_motion)


class JointScenarioDialog(Dialog):
    """The scenario list of the Simulate page, applied to the variant with the most elements."""

    def __init__(self, context: AppContext, project: Project, designs: Sequence[Design], parent: QWidget) -> None:
        super().__init__(parent, "jointScenario", context.text(msg("Play in all variants")), size=(340, 640))
        self.scenario: Scenario | None = None
        self.scenarios = ScenarioList(context)
        self.scenarios.set_design(max(designs, key=lambda design: len(design.by_id)), project.scenarios)
        self.scenarios.chosen.connect(self._choose)
        self.play = push_button(context, msg("Play"), self._play_current, icon="player-play", accent=True)
        self.setLayout(column(self.scenarios, self.play, margins=FROM_STYLE))

    def _choose(self, scenario: Scenario) -> None:
        """Accept at once, unless the row has parameters that the user may want to change first."""
        if self.scenarios.current is None or not self.scenarios.current.choices:
            self.scenario = scenario
            self.accept()

    def _play_current(self) -> None:
        if self.scenarios.current is not None:
            self.scenario = self.scenarios.current.scenario
            self.accept()


def _joint_track(runs: Sequence[JointRun]) -> Track:
    """Merge the runs into one track, with a step wherever any run has one, and the phases of the longest run."""
    timelines = [run.timeline for run in runs if run.timeline is not None and run.timeline.steps]
    if not timelines:
        return Track()
    longest = max(timelines, key=lambda timeline: timeline.total_us)
    starts = tuple(sorted({time for timeline in timelines for time in timeline.times_us}))
    phases = told_phases(longest)
    return Track(starts, tuple(phases[longest.index_at(time)] for time in starts), longest.total_us)
