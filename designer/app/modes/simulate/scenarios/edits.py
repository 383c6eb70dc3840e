"""The edits of a scenario's actions. Each returns a new scenario, as a sequence."""

from collections.abc import Sequence

from designer.base.units import US_PER_MS
from designer.engine.kernel.timeline import Timeline
from designer.engine.sequence.older_form import actions_in_order, as_sequence
from designer.film.next_action import delay_after_run_ms, run_up_to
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


def settled_run(timeline: Timeline, step: int) -> Timeline | None:
    """Return the run up to the step with this index, if the cluster has settled there after an action."""
    count = begun_count(timeline, step)
    if not count or any(result.steps.stop > step + 1 for result in timeline.actions[:count]):
        return None
    return timeline if step == len(timeline.steps) - 1 else run_up_to(timeline, count)


def with_action_at(
    scenario: Scenario, timeline: Timeline, action: Action, *, step: int, time_us: int, due_ms: int = 0
) -> Scenario:
    """Add an action at the playhead, or at ``due_ms`` since the start if that is later.

    Where the cluster has settled, the action gets no time, so that it also fits a slower variant. Later actions remain,
    and those with a time keep it, unless this one is due after them.
    """
    sequence = editable(scenario, timeline).sequence
    place = begun_count(timeline, step)
    earlier, later = sequence[:place], list(sequence[place:])
    is_due_later = due_ms * US_PER_MS > time_us
    next_after_ms = later[0].after_ms if later else None
    if not earlier:
        added = action
    elif step == len(timeline.steps) - 1:
        added = action.evolve(after_ms=delay_after_run_ms(timeline, due_ms))
    elif later and next_after_ms is None and not is_due_later and settled_run(timeline, step):
        added = action
    else:
        since_us = max(time_us, due_ms * US_PER_MS) - timeline.actions[place - 1].start_us
        after_ms = min(-(-since_us // US_PER_MS), LONGEST_MS)
        added = action.evolve(after_ms=after_ms, injected=not is_due_later)
        if next_after_ms is not None:
            is_overtaken = is_due_later and after_ms >= next_after_ms
            later[0] = later[0].evolve(after_ms=None if is_overtaken else max(next_after_ms - after_ms, 0))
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
