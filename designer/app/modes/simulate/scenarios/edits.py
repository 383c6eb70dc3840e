"""The edits of a scenario's actions. Each returns a new scenario, as a sequence."""

from collections.abc import Sequence

from designer.base.units import US_PER_MS
from designer.engine.kernel.timeline import Timeline
from designer.engine.sequence.older_form import actions_in_order, as_sequence
from designer.film.next_action import delay_after_run_ms
from designer.model.scenario import LONGEST_MS, Action, Scenario


def with_actions(scenario: Scenario, actions: Sequence[Action]) -> Scenario:
    return scenario.evolve(movement=None, actions=(), from_runbook=None, site=None, sequence=tuple(actions))


def editable(scenario: Scenario, timeline: Timeline | None) -> Scenario:
    """Return a scenario of any form as the sequence that was played; without a run, as it is written."""
    if timeline is None:
        return with_actions(scenario, actions_in_order(scenario))
    if scenario.from_runbook is not None:
        return with_actions(scenario, [result.action for result in timeline.actions])
    return as_sequence(scenario, timeline.actions)


def begun_count(timeline: Timeline, step: int) -> int:
    """Count the actions that have begun by the step with this index; -1 stands for the opening."""
    return sum(result.steps.start <= step for result in timeline.actions)


def with_action_at(scenario: Scenario, timeline: Timeline, action: Action, *, step: int, time_us: int) -> Scenario:
    """Add an action at the playhead. Later actions remain, and those with a time keep it.

    Where the cluster has settled, the action gets no time, so that it also fits a slower variant.
    """
    sequence = editable(scenario, timeline).sequence
    place = begun_count(timeline, step)
    earlier, later = sequence[:place], list(sequence[place:])
    has_settled = all(result.steps.stop <= step + 1 for result in timeline.actions[:place])
    next_after_ms = later[0].after_ms if later else None
    if not earlier:
        added = action
    elif step == len(timeline.steps) - 1:
        added = action.evolve(after_ms=delay_after_run_ms(timeline))
    elif has_settled and later and next_after_ms is None:
        added = action
    else:
        since_us = time_us - timeline.actions[place - 1].start_us
        after_ms = min(-(-since_us // US_PER_MS), LONGEST_MS)
        added = action.evolve(after_ms=after_ms, injected=True)
        if next_after_ms is not None:
            later[0] = later[0].evolve(after_ms=max(next_after_ms - after_ms, 0))
    return with_actions(scenario, (*earlier, added, *later))


def without(scenario: Scenario, places: range) -> Scenario:
    """Delete a line of a sequence. An action that was timed from it keeps its time, or else takes its place."""
    earlier, later = scenario.sequence[: places.start], list(scenario.sequence[places.stop :])
    if later and later[0].after_ms is not None:
        deleted_after_ms = scenario.sequence[places.start].after_ms
        if deleted_after_ms is None:
            later[0] = later[0].evolve(after_ms=None, injected=False)
        else:
            later[0] = later[0].evolve(after_ms=min(deleted_after_ms + later[0].after_ms, LONGEST_MS))
    return with_actions(scenario, (*earlier, *later))


def with_start(scenario: Scenario, place: int, after_ms: int | None) -> Scenario:
    """Start an action of a sequence this long after the one before; None waits until the cluster has settled."""
    return _replaced(scenario, place, scenario.sequence[place].evolve(after_ms=after_ms, injected=False))


def with_wait(scenario: Scenario, place: int, wait_ms: int) -> Scenario:
    return _replaced(scenario, place, scenario.sequence[place].evolve(wait_ms=wait_ms))


def _replaced(scenario: Scenario, place: int, action: Action) -> Scenario:
    return with_actions(scenario, (*scenario.sequence[:place], action, *scenario.sequence[place + 1 :]))
