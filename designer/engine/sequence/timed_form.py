"""Translate the timed form of a scenario, with one ``movement`` and absolute times, which nothing else interprets.

Such a scenario is stored, or comes from flags such as ``--migrate`` and ``--fail``. The movement begins at 0,
except a failback, which follows the last action that was not injected. No action is checked beforehand, since a
migration's own prechecks do that, and the run goes on until every timer has run out.
"""

from collections.abc import Callable, Iterable, Iterator
from operator import attrgetter

from msgspec.structs import replace

from designer.base.errors import UnknownElement
from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_queue import EventQueue, Priority
from designer.engine.kernel.events import Advance, Event, RequestMovement
from designer.engine.kernel.state import ClusterState, Procedure, ProcedureKind, VmCondition, VmState
from designer.engine.kernel.state_key import pending_events
from designer.engine.kernel.timeline import ActionResult, RunOutcome
from designer.engine.sequence.entries import Entry, Rank, entry_of, is_manual
from designer.model.scenario import (
    Action,
    ActionKind,
    MovementKind,
    Scenario,
    action_of,
)

_settings_of = attrgetter("begins_at_min", "from_runbook", "site", "additions")


def timed_entries(plan: Plan, scenario: Scenario) -> list[Entry]:
    """Return the entries of a scenario in the timed form, in the order in which the schedule takes them."""
    movement = scenario.movement
    is_moving_first = movement is not None and movement.kind is not MovementKind.FAILBACK
    timed = sorted(
        _timed(plan, scenario.actions, is_moving_first=is_moving_first),
        key=lambda timed_entry: (timed_entry.at_us, timed_entry.rank),
    )
    if movement is None:
        return timed
    move = replace(entry_of(plan, action_of(movement)), priority=Priority.WORKLOAD)
    if is_moving_first:
        return [replace(move, at_us=0, rank=Rank.BEFORE_REACTIONS), *timed]
    scripted = [entry for entry in timed if entry.rank is not Rank.INJECTED]
    return [*scripted, move, *(entry for entry in timed if entry.rank is Rank.INJECTED)]


def last_start_us(scenario: Scenario) -> int:
    return max((action.at_ms for action in scenario.actions), default=0) * US_PER_MS


def _timed(plan: Plan, actions: Iterable[Action], *, is_moving_first: bool) -> Iterator[Entry]:
    """Yield an entry with its absolute time and its rank for each action.

    Whatever is listed after a manual action of the same instant stays after it.
    """
    manual_at_ms: set[int] = set()
    for action in actions:
        entry = entry_of(plan, action)
        # Manual changes to pairs and quorum at time 0 prepare the migration.
        prepares = is_moving_first and not action.at_ms and action.kind is ActionKind.REPAIR
        if is_manual(entry.event) and not prepares and not action.injected:
            manual_at_ms.add(action.at_ms)
        rank = Rank.AFTER_REACTIONS if action.at_ms in manual_at_ms else Rank.BEFORE_REACTIONS
        yield replace(entry, at_us=action.at_ms * US_PER_MS, rank=Rank.INJECTED if action.injected else rank)


def is_ready_for(event: Event, state: ClusterState, agenda: EventQueue) -> bool:
    """Whether a failback, or the fault after a ``then``, may begin. The timed form waits for almost every timer."""
    if not agenda:
        return True
    is_ignored: Callable[[Procedure], bool] = _awaits_window if isinstance(event, RequestMovement) else _is_left_failed
    ignored = {procedure.serial for procedure in state.procedures if is_ignored(procedure)}
    return bool(ignored) and all(
        isinstance(entry.event, Advance) and entry.event.serial in ignored for entry in pending_events(state, agenda)
    )


def _awaits_window(procedure: Procedure) -> bool:
    """Whether the procedure waits for the failback window, which does not hold up a manual failback."""
    return procedure.kind is ProcedureKind.FAILBACK


def _is_left_failed(procedure: Procedure) -> bool:
    """Whether a group that has used up its failovers waits for its retry."""
    return procedure.kind is ProcedureKind.RETRY and procedure.stages[-1].resource is None


def as_sequence(scenario: Scenario, results: Iterable[ActionResult]) -> Scenario:
    """Return the scenario as a sequence that can be continued. ``results`` are those of its run.

    Each action keeps its start, to the millisecond, by a time after the one before.
    """
    if scenario.sequence:
        return scenario
    sequence: list[Action] = []
    before_ms = 0
    for result in results:
        start_ms = result.start_us // US_PER_MS
        is_timed = result.action.kind is not ActionKind.FAILBACK and (sequence or start_ms)
        sequence.append(result.action.evolve(at_ms=0, after_ms=start_ms - before_ms if is_timed else None))
        before_ms = start_ms
    return scenario.evolve(movement=None, actions=(), sequence=tuple(sequence))


def actions_in_order(scenario: Scenario) -> tuple[Action, ...]:
    """Return what a scenario of either form does, as a sequence to read. Only :func:`as_sequence` gives one to play.

    Raises ``UnknownElement`` for an incomplete movement.
    """
    if scenario.sequence:
        return scenario.sequence
    move = None if scenario.movement is None else action_of(scenario.movement)
    is_failback = move is not None and move.kind is ActionKind.FAILBACK
    sequence = [] if move is None or is_failback else [move]
    before_ms = 0
    for action in sorted(scenario.actions, key=lambda action: (action.at_ms, action.injected)):
        after_ms = action.at_ms - before_ms if sequence or action.at_ms else None
        sequence.append(action.evolve(at_ms=0, after_ms=after_ms))
        before_ms = action.at_ms
    if move is not None and is_failback:
        scripted_places = (place for place, action in enumerate(sequence, 1) if not action.injected)
        sequence.insert(max(scripted_places, default=0), move)
    return tuple(sequence)


def has_same_events(first: Scenario, second: Scenario) -> bool:
    """Whether two scenarios do the same, whatever their names and their form."""
    if _settings_of(first) != _settings_of(second):
        return False
    try:
        return actions_in_order(first) == actions_in_order(second)
    except UnknownElement:  # an incomplete move in a file
        return first == second


def single_failure(target: str, *, scenario_id: str = "failure") -> Scenario:
    """Return the scenario of one failure. It has the timed form, so that its retries and its backlog play out."""
    return Scenario(id=scenario_id, name=target[:120], actions=(Action(kind=ActionKind.FAIL, target=target),))


def outcome_of(
    scenario: Scenario, start: ClusterState, end: ClusterState, planned_off: frozenset[str] = frozenset()
) -> RunOutcome:
    """Return the outcome of the migration or, in a scenario of faults only, of the VMs.

    A run in which no VM ever ran counts as stopped, not as unaffected. So does one that affects only VMs which
    stay off as planned.
    """
    if scenario.movement is not None:
        return _movement_outcome(end)
    affected = [vm for vm in _affected_vms(start, end) if vm.id not in planned_off]
    if not affected:
        all_off = bool(end.vms) and all(vm.condition is VmCondition.OFF for vm in end.vms)
        return RunOutcome.STOPPED if all_off or planned_off else RunOutcome.UNAFFECTED
    recovered = not end.quorum.by_hand and all(
        vm.condition is VmCondition.RUNNING and vm.down_since_us is None for vm in affected
    )
    return RunOutcome.RECOVERED if recovered else RunOutcome.STOPPED


def _affected_vms(start: ClusterState, end: ClusterState) -> tuple[VmState, ...]:
    """Return the final state of each VM that had downtime, restarted or changed state."""
    return tuple(
        vm
        for old, vm in zip(start.vms, end.vms, strict=True)
        if vm.outage_us or vm.restarted or vm.condition is not old.condition or vm.down_since_us is not None
    )


def outcome_history(scenario: Scenario, start: ClusterState, state: ClusterState) -> tuple[object, ...]:
    """Return the history that still affects the outcome; runs that share it and continue alike end alike."""
    if scenario.movement is None:
        return not _affected_vms(start, state), state.quorum.by_hand
    over = {moved.vm for moved in state.moved}
    moving = {procedure.subject for procedure in state.procedures} - over
    interrupted = tuple(vm.id for vm in state.vms if vm.id in moving and (vm.outage_us or vm.down_since_us is not None))
    return _movement_outcome(state), len(over), interrupted


def _movement_outcome(end: ClusterState) -> RunOutcome:
    """Return the worst outcome among the VMs. Cancelled means that no VM had downtime beyond its own blackout.

    A VM that completed its move counts as interrupted if it went down later; one whose move was refused counts if other
    moves of the same request started. With nothing to move, the outcome is completed.
    """
    results = {moved.vm: RunOutcome(moved.outcome) for moved in end.moved}
    kinds = set(results.values())
    if kinds <= {RunOutcome.COMPLETED}:
        return RunOutcome.COMPLETED
    if kinds == {RunOutcome.REFUSED}:
        return RunOutcome.REFUSED
    interrupted = any(_was_interrupted(vm, results[vm.id]) for vm in end.vms if vm.id in results)
    return RunOutcome.FAILED if interrupted or RunOutcome.FAILED in kinds else RunOutcome.CANCELLED


def _was_interrupted(vm: VmState, result: RunOutcome) -> bool:
    """Whether the guest had downtime beyond the blackout of a completed move; a rolled-back pause counts."""
    paused = bool(vm.outage_us) and result is not RunOutcome.COMPLETED
    return paused or vm.restarted or vm.condition is not VmCondition.RUNNING
