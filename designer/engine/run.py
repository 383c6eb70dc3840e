"""Deterministic discrete-event simulation: run a scenario on a design and return its timeline."""

from collections.abc import Iterator

from msgspec import Struct

from designer.base.errors import SimulationRefused
from designer.base.texts import Message, msg
from designer.engine.kernel.timeline import Step, Timeline
from designer.engine.simulation import Simulation, TimedSimulation
from designer.model.design import Design
from designer.model.scenario import Action, Addition, Scenario


class ActionOrigin(Struct, frozen=True):
    """The place in the runbook from which an action of a generated scenario comes.

    The action is, or follows, the runbook's ``step``; ``repeat`` tells equal steps apart. ``wait_start_us`` is set for
    an action within the wait of that step. An action that the architect added has its ``addition``.
    """

    step: Action | None
    repeat: int = 0
    wait_start_us: int | None = None
    addition: Addition | None = None


class PlayedScenario(Struct, frozen=True):
    """A scenario together with its timeline.

    The last three fields belong to a scenario that is generated from the runbook. ``notes`` say why an outage remains,
    or why the procedure turned back. ``origins`` has an entry for each action. ``unplayed`` are the architect's
    additions whose step the scenario does not have.
    """

    title: Message | str
    scenario: Scenario
    timeline: Timeline
    notes: tuple[Message, ...] = ()
    origins: tuple[ActionOrigin, ...] = ()
    unplayed: tuple[Addition, ...] = ()


def run(design: Design, scenario: Scenario, *, checks_invariants: bool = True) -> Timeline:
    """Run the scenario to its end. Raises :class:`SimulationRefused` or ``UnknownElement`` if it cannot start."""
    return _simulation(design, scenario, checks_invariants=checks_invariants).run(scenario)


def iterate(design: Design, scenario: Scenario) -> Iterator[Step]:
    """Yield the steps of a run lazily.

    A step that is interrupted later keeps its planned duration; :func:`run` corrects that.
    """
    simulation = _simulation(design, scenario, checks_invariants=False)
    yield from simulation.steps_of(simulation.entries_of(scenario))


def _simulation(design: Design, scenario: Scenario, *, checks_invariants: bool) -> Simulation:
    if scenario.design is not None and scenario.design != design.id:
        text = msg(
            "The scenario {scenario} belongs to a design other than {design}.",
            scenario=scenario.name,
            design=design.label,
        )
        raise SimulationRefused("scenario-other-design", text)
    if scenario.from_runbook is not None:
        text = msg(
            "The scenario {scenario} is generated from the runbook, and has no actions yet.", scenario=scenario.name
        )
        raise SimulationRefused("scenario-not-generated", text)
    if scenario.sequence:
        return Simulation(design, scenario.begins_at_min, checks_invariants=checks_invariants)
    return TimedSimulation(design, scenario, checks_invariants=checks_invariants)


def play_actions(design: Design, scenario: Scenario) -> PlayedScenario:
    """Play a scenario that lists its own actions, as opposed to one that follows the runbook."""
    return PlayedScenario(scenario.name, scenario, run(design, scenario))
