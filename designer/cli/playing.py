"""Play the scenario that the options ask for. One that is generated from the runbook has been played by then."""

from argparse import Namespace

from designer.base.record import record
from designer.base.texts import Message
from designer.cli.scenario import generated_name, scenario_from
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import run
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import USUAL_START_MIN, Scenario


@record
class PlayedScenario:
    """``notes`` are those of a generated scenario, such as why an outage remains."""

    title: Message | str
    scenario: Scenario
    timeline: Timeline
    notes: tuple[Message, ...] = ()


def play(arguments: Namespace, project: Project, design: Design) -> PlayedScenario:
    """Raises ``UsageError``, ``UnknownElement`` and ``SimulationRefused``."""
    if (name := generated_name(arguments, project, design)) is not None:
        return play_generated(name, design, arguments.clock)
    scenario = scenario_from(arguments, project, design)
    return PlayedScenario(scenario.name, scenario, run(design, scenario))


def play_generated(name: str, design: Design, clock_min: int | None) -> PlayedScenario:
    from designer.runbook.scenarios.generate import ScenarioName, generate  # noqa: PLC0415 - keeps start-up fast

    begins_at_min = USUAL_START_MIN if clock_min is None else clock_min
    generated = generate(design, ScenarioName(name), begins_at_min=begins_at_min)
    return PlayedScenario(ScenarioName(name).title, generated.scenario, generated.timeline, generated.notes)
