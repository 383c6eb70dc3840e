"""Play the scenarios that are ticked for the high-level design and the slides.

Each is played in the variant that the document describes, unless it belongs to another one. One that cannot be played,
or that plays a failover for which the table of requirements has no figures, is left out, with a warning for the
architect.
"""

from collections.abc import Sequence
from dataclasses import dataclass

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.table import judged_table
from designer.base.errors import DesignerError
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, sentences
from designer.editing.support.stale_scenarios import why_not_playable
from designer.engine.kernel.timeline import Timeline
from designer.engine.narration.lines import ScenarioLine, lines_of
from designer.engine.run import play_actions
from designer.film.joint.courses import JointCourses
from designer.film.joint.protection import for_export
from designer.film.joint.scenario_course import scenario_course
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import Scenario
lazy from designer.runbook.scenarios.generate import play_scenario


class SimulatedScenario(Struct, frozen=True):
    """A simulated scenario, with all that the document and the slides show of it.

    It was played in ``design``. ``is_other_variant`` is true if the document describes a different variant. ``lines``
    are the rows of its table of actions, and ``courses`` the data of its chart.
    """

    scenario: Scenario
    design: Design
    is_other_variant: bool
    timeline: Timeline
    lines: tuple[ScenarioLine, ...]
    notes: tuple[Message, ...]
    courses: JointCourses

    @property
    def title(self) -> Message | str:
        if self.is_other_variant:
            return msg("{name} (variant {label})", name=self.scenario.name, label=self.design.label)
        return self.scenario.name


@dataclass(frozen=True)
class TickedScenarios:
    """The document's scenarios, simulated on first use and once for all files of an export."""

    scenarios: tuple[Scenario, ...] = ()
    variants: tuple[Assessment, ...] = ()
    documented_id: str = ""

    @property
    def simulated(self) -> tuple[SimulatedScenario, ...]:
        """The scenarios that could be played, with their results."""
        return tuple(outcome for outcome in self._outcomes if isinstance(outcome, SimulatedScenario))

    @property
    def warnings(self) -> tuple[Message, ...]:
        """Why each of the other scenarios is left out."""
        return tuple(outcome for outcome in self._outcomes if isinstance(outcome, Message))

    @cached_property
    def _outcomes(self) -> tuple[SimulatedScenario | Message, ...]:
        return tuple(self._play(scenario) for scenario in self.scenarios)

    def _play(self, scenario: Scenario) -> SimulatedScenario | Message:
        design_id = scenario.design or self.documented_id
        variant = next((variant for variant in self.variants if variant.design.id == design_id), None)
        if variant is None:
            return _left_out(scenario, msg("Its variant no longer exists."))
        design = variant.design
        if obstacle := why_not_playable(scenario, design):
            return _left_out(scenario, obstacle)
        # Only a scenario that follows the runbook's procedures may load them.
        play = play_actions if scenario.from_runbook is None else play_scenario
        try:
            played = play(design, scenario)
        except DesignerError as error:
            return _left_out(scenario, error.message)
        lines = lines_of(design, played.timeline)
        if not lines:
            return _left_out(scenario, msg("It has no actions."))
        if judged_table(variant).limited_failover is not None and _changes_site(design, played.timeline):
            return _left_out(scenario, msg("Its figures would not hold, since the replication misses a requirement."))
        is_other_variant = design.id != self.documented_id
        courses = for_export(JointCourses(msg("“{name}”", name=scenario.name), (scenario_course(design, played),)))
        return SimulatedScenario(scenario, design, is_other_variant, played.timeline, lines, played.notes, courses)


NONE_TICKED = TickedScenarios()


def ticked_scenarios(project: Project, documented: Design, variants: Sequence[Assessment]) -> TickedScenarios:
    """Return the project's ticked scenarios. ``variants`` are the assessments of all its designs."""
    ticked = tuple(scenario for scenario in project.scenarios if scenario.is_in_document)
    return TickedScenarios(ticked, tuple(variants), documented.id) if ticked else NONE_TICKED


def _changes_site(design: Design, timeline: Timeline) -> bool:
    """Whether any VM comes to another site than the one at which it began."""
    first_sites = {vm.id: design.node(vm.node).site for vm in timeline.start.vms}
    return any(design.node(vm.node).site != first_sites[vm.id] for step in timeline.steps for vm in step.state.vms)


def _left_out(scenario: Scenario, reason: Message) -> Message:
    return sentences(msg("The scenario “{name}” is left out of the documents.", name=scenario.name), reason)
