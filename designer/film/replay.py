"""Play the event of a result in the engine, with all that an administrator can do short of a repair.

This gives the scenario that shows the result. For a lost site without quorum, that is ``fail site:site-p``, then
``repair quorum:s1`` after the design's decision time, and then the promotion of the copies.
"""

from designer.assessment.event_result import ReplayableResult
from designer.engine.kernel.timeline import Timeline
from designer.engine.simulation import Simulation
from designer.film.next_action import next_recovery
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind


def scenario_of(design: Design, result: ReplayableResult) -> tuple[Action, ...]:
    """Return the actions that show the result, including the administrator's. Only those need a simulation."""
    if not result.needs_administrator:
        return result.actions
    return tuple(played.action for played in replay(design, result).actions)


def replay(design: Design, result: ReplayableResult) -> Timeline:
    """Play the result's event to the end of its recovery.

    As in the failure matrix, an administrator acts after the last of several failures. Only a failover between two
    clusters also follows an earlier one.
    """
    simulation = Simulation(design, checks_invariants=False)
    for number, action in enumerate(result.actions, start=1):
        simulation.play(action)
        is_last = number == len(result.actions)
        if action.kind is ActionKind.FAIL and (is_last or design.replica is not None):
            recover(simulation, simulation.timeline(), is_prompt=True)
    return simulation.timeline()


def recover(simulation: Simulation, timeline: Timeline, *, is_prompt: bool = False) -> Timeline:
    """Play the administrator's steps in a run that has come as far as the timeline, and return the whole run.

    ``is_prompt`` is explained at :func:`next_recovery`. It can make the run start again, so it is not for a branch.
    """
    while actions := next_recovery(simulation.design, timeline, simulation.rules, is_prompt=is_prompt):
        simulation.play(*actions)
        timeline = simulation.timeline()
    return timeline
