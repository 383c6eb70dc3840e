"""Play the scenario that a command's options ask for, whether stored, standard, typed or generated from the runbook."""

from argparse import Namespace

from designer.cli.scenario import generated_name, scenario_from, standard_name
from designer.engine.narration.actions import action_title
from designer.engine.run import PlayedScenario, run
from designer.model.design import Design
from designer.model.project import Project
from designer.model.scenario import USUAL_START_MIN, ScenarioName
lazy from designer.runbook.scenarios.generate import generate, play_scenario


def play(arguments: Namespace, project: Project, design: Design) -> PlayedScenario:
    """Play the scenario that the options name or describe.

    Raises ``UsageError``, ``UnknownElement`` and ``SimulationRefused``.
    """
    if (name := generated_name(arguments, project, design)) is not None:
        return play_generated(name, design, arguments.clock)
    scenario = scenario_from(arguments, project, design)
    if standard_name(arguments, project, design) is not None:
        title = action_title(design, scenario.every_action()[0])
        return PlayedScenario(title, scenario, run(design, scenario))
    if scenario.from_runbook is None:
        return PlayedScenario(scenario.name, scenario, run(design, scenario))

    return play_scenario(design, scenario)


def play_generated(name: str, design: Design, clock_min: int | None) -> PlayedScenario:
    return generate(design, ScenarioName(name), begins_at_min=USUAL_START_MIN if clock_min is None else clock_min)
