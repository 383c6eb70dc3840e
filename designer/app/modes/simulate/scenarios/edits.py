"""The edits of a scenario's actions. Each returns a new scenario.

An action that is added before the end replaces the actions that followed. For example, with the playhead after "Drain
P1", adding "Fail S1" drops the later "Resume P1". A scenario from the runbook keeps its own steps instead, and stores
the new action as an *addition*. Any other edit of its steps turns it into a plain sequence.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.units import US_PER_MS
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import ActionOrigin
from designer.engine.sequence.timed_form import actions_in_order, as_sequence
from designer.film.next_action import delay_after_run_ms, run_up_to
from designer.model.scenario import LONGEST_MS, Action, ActionKind, Addition, Scenario


class ShownRun(Struct, frozen=True):
    """The scenario on the page, with its simulated ``timeline``.

    For a scenario from the runbook, ``origins`` say which step or addition each action of the run came from.
    """

    scenario: Scenario
    timeline: Timeline
    origins: tuple[ActionOrigin, ...] = ()


class InsertionPoint(Struct, frozen=True):
    """Where an action is added: after the first ``place`` actions, and ``after_ms`` after the last of them began.

    With ``waited_ms``, that last action is a wait, which is cut off after this time.
    """

    place: int
    after_ms: int | None = None
    is_injected: bool = False
    waited_ms: int | None = None

    @property
    def new_place(self) -> int:
        """The index that the new action gets. A wait that is cut off at its very start is removed."""
        return self.place - (self.waited_ms == 0)


def with_actions(scenario: Scenario, actions: Sequence[Action]) -> Scenario:
    """Return the scenario as a plain sequence of these actions, whatever form it had."""
    return scenario.evolve(
        movement=None, actions=(), from_runbook=None, site=None, additions=(), sequence=tuple(actions)
    )


def editable(scenario: Scenario, timeline: Timeline | None) -> Scenario:
    """Return a scenario of any form as a plain sequence: the actions as they were played or, without a run, written."""
    if timeline is None:
        return with_actions(scenario, actions_in_order(scenario))
    if scenario.from_runbook is not None:
        return with_actions(scenario, [result.action for result in timeline.actions])
    return as_sequence(scenario, timeline.actions)


def begun_count(timeline: Timeline, step: int) -> int:
    """Count the actions that have begun by the step with this index; -1 stands for the opening."""
    return sum(result.steps.start <= step for result in timeline.actions)


def has_settled(timeline: Timeline, step: int, time_us: int) -> bool:
    """Whether every action that has begun by this step and time has ended too."""
    begun = timeline.actions[: begun_count(timeline, step)]
    return all(result.steps.stop <= step + 1 and result.end_us <= time_us for result in begun)


def settled_run(timeline: Timeline, step: int) -> Timeline | None:
    """Return the run up to the step with this index, if the cluster has settled there after an action."""
    count = begun_count(timeline, step)
    if not count or any(result.steps.stop > step + 1 for result in timeline.actions[:count]):
        return None
    return timeline if step == len(timeline.steps) - 1 else run_up_to(timeline, count)


def spot_at(timeline: Timeline, *, step: int, time_us: int, due_ms: int = 0) -> InsertionPoint:
    """Return the point at which to add an action at the playhead, or at ``due_ms`` since the start if that is later.

    Where the cluster has settled, the action gets no start time, so that it also fits a slower variant.
    """
    place = begun_count(timeline, step)
    if not place:
        return InsertionPoint(0)
    last = timeline.actions[place - 1]
    if last.action.kind is ActionKind.WAIT and last.refusal is None and time_us < last.end_us:
        return InsertionPoint(place, waited_ms=(time_us - last.start_us) // US_PER_MS)
    if (so_far := settled_run(timeline, step)) is not None:
        has_time_passed = step < len(timeline.steps) - 1 and time_us > so_far.total_us
        return InsertionPoint(
            place, delay_after_run_ms(so_far, max(due_ms, time_us // US_PER_MS if has_time_passed else 0))
        )
    due_us = due_ms * US_PER_MS
    since_us = max(time_us, due_us) - last.start_us
    return InsertionPoint(place, min(-(-since_us // US_PER_MS), LONGEST_MS), is_injected=due_us <= time_us)


def with_actions_at(
    run: ShownRun, spot: InsertionPoint, actions: Sequence[Action], *, keeps_later: bool = False
) -> Scenario:
    """Return the scenario with actions added at the ``spot``. Later actions are dropped, unless ``keeps_later``.

    Add actions at a spot. The first gets the spot's time, and the others keep theirs.
    """
    first, *others = actions
    added = (first.evolve(after_ms=spot.after_ms, injected=spot.is_injected), *others)
    if run.origins and spot.place:
        return _with_additions(run, spot, added, keeps_later=keeps_later)
    sequence = editable(run.scenario, run.timeline).sequence
    earlier = sequence[: spot.place]
    if spot.waited_ms is not None:
        shortened = (earlier[-1].evolve(wait_ms=spot.waited_ms),) if spot.waited_ms else ()
        earlier = (*earlier[:-1], *shortened)
    return with_actions(run.scenario, (*earlier, *added, *(sequence[spot.place :] if keeps_later else ())))


def replaced_count(run: ShownRun, spot: InsertionPoint) -> int:
    """Count the later actions that are dropped when one is added at the ``spot``."""
    if run.origins and spot.place:
        return len(_additions_in(run.origins[spot.place :]))
    return len(run.timeline.actions) - spot.place


def _with_additions(run: ShownRun, spot: InsertionPoint, actions: Sequence[Action], *, keeps_later: bool) -> Scenario:
    """Add the actions to a scenario from the runbook, tied to the step after which they are inserted."""
    origin, last = run.origins[spot.place - 1], run.timeline.actions[spot.place - 1]
    has_later_step = any(later.addition is None for later in run.origins[spot.place :])
    if not has_later_step and not spot.is_injected and (origin.addition is None or origin.step is None):
        origin = ActionOrigin(None)  # so it also comes last in a variant with other steps
    in_wait_ms = None
    if origin.addition is not None:
        in_wait_ms = origin.addition.in_wait_ms
    elif origin.wait_start_us is not None:
        time_us = last.end_us if spot.waited_ms is None else last.start_us + spot.waited_ms * US_PER_MS
        in_wait_ms = (time_us - origin.wait_start_us) // US_PER_MS
    new = (Addition(action=action, step=origin.step, repeat=origin.repeat, in_wait_ms=in_wait_ms) for action in actions)
    later = _additions_in(run.origins[spot.place :]) if keeps_later else ()
    return run.scenario.evolve(additions=(*_additions_in(run.origins[: spot.place]), *new, *later))


def _additions_in(origins: Sequence[ActionOrigin]) -> tuple[Addition, ...]:
    return tuple(origin.addition for origin in origins if origin.addition is not None)


def without(run: ShownRun, places: range) -> Scenario:
    """Return the scenario without the actions at ``places``, which are those of one line."""
    if run.origins and all(run.origins[place].addition is not None for place in places):
        kept = (*run.origins[: places.start], *run.origins[places.stop :])
        return run.scenario.evolve(additions=_additions_in(kept))
    return without_places(editable(run.scenario, run.timeline), places)


def without_places(scenario: Scenario, places: range) -> Scenario:
    """Delete actions from a plain sequence.

    If the next action was timed from them, its delay is added to that of the first deleted one. If that one had no
    delay, the next action now waits for the cluster to settle.
    """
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
