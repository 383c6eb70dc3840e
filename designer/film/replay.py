"""Play the event of a result in the engine, with all that an administrator can do short of a repair.

This gives the scenario that shows the result. For a lost site without quorum, that is ``fail site:site-p``, then
``repair quorum:s1`` after the design's decision time, and then the promotion of the copies.
"""

from collections.abc import Sequence

from designer.assessment.event_result import ReplayableResult
from designer.base.units import US_PER_MS
from designer.engine.kernel.timeline import ActionResult, Timeline
from designer.engine.simulation import Simulation
from designer.film.next_action import next_recovery
from designer.model.design import Design
from designer.model.scenario import Action, ActionKind
from designer.resilience.cluster.action_targets import RESTORE_ALL


def scenario_of(design: Design, result: ReplayableResult) -> tuple[Action, ...]:
    """Return the actions that show the result, including the administrator's. Only those need a simulation."""
    if not result.needs_administrator:
        return (*result.actions, RESTORE_ALL) if result.needs_restore else result.actions
    played = replay(design, result).actions
    if result.needs_restore:
        return _with_restore(design, played)
    return tuple(each.action for each in played)


def _with_restore(design: Design, played: Sequence[ActionResult]) -> tuple[Action, ...]:
    """Add a restore that begins once the decision time has passed, beside the administrator's other steps."""
    failed_us = max(result.start_us for result in played if result.action.kind is ActionKind.FAIL)
    due_us = failed_us + design.cluster.timings.manual_decision_ms * US_PER_MS
    earlier = [result for result in played if result.start_us <= due_us]
    actions = [result.action for result in earlier]
    actions.append(RESTORE_ALL.evolve(after_ms=(due_us - earlier[-1].start_us) // US_PER_MS))
    # The restore takes hours, so the later steps cannot wait for the cluster to settle.
    previous_us = due_us
    for result in played[len(earlier) :]:
        actions.append(result.action.evolve(after_ms=-((previous_us - result.start_us) // US_PER_MS)))
        previous_us = result.start_us
    return tuple(actions)


def replay(design: Design, result: ReplayableResult) -> Timeline:
    """Return the run of :func:`replayed_simulation`."""
    return replayed_simulation(design, result).timeline()


def replayed_simulation(design: Design, result: ReplayableResult) -> Simulation:
    """Play the result's event to the end of its recovery, without any restore after a failure.

    As in the failure matrix, an administrator acts after the last of several failures. Only a failover between two
    clusters also follows an earlier one.
    """
    simulation = Simulation(design, checks_invariants=False)
    for number, action in enumerate(result.actions, start=1):
        simulation.play(action)
        is_last = number == len(result.actions)
        if action.kind is ActionKind.FAIL and (is_last or design.replica is not None):
            recover(simulation, simulation.timeline(), is_prompt=True)
    return simulation


def recover(simulation: Simulation, timeline: Timeline, *, is_prompt: bool = False) -> Timeline:
    """Play the administrator's steps in a run that has come as far as the timeline, and return the whole run.

    ``is_prompt`` is explained at :func:`next_recovery`. It can make the run start again, so it is not for a branch.
    """
    while actions := next_recovery(simulation.design, timeline, simulation.rules, is_prompt=is_prompt):
        simulation.play(*actions)
        timeline = simulation.timeline()
    return timeline
