"""Deterministic discrete-event simulation: run a scenario on a design and return its timeline."""

from collections.abc import Iterator
from dataclasses import replace

from designer.base.units import US_PER_MS
from designer.engine.cluster.recovery import beyond_recovery
from designer.engine.kernel.compile import Plan, compile_design
from designer.engine.kernel.event_queue import EventQueue, Priority, QueuedEvent
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage, Event
from designer.engine.kernel.safety import Violation, violations
from designer.engine.kernel.schedule import Schedule
from designer.engine.kernel.state import Act, ClusterState, Phase, Procedure, ProcedureKind, VmCondition, VmState
from designer.engine.kernel.timeline import RunOutcome, SentRound, Step, Timeline
from designer.engine.kernel.tracking.differences import exchanged
from designer.engine.replica.run import TwoClusters
from designer.engine.step import react
from designer.engine.transfer.bandwidth import sent_part
from designer.model.design import Design
from designer.model.scenario import MovementKind, Scenario
from designer.resilience.cluster.fault_syntax import replica_needed
from designer.resilience.failover.planned_off import off_as_planned
from designer.storage.pair import COPYING

STEP_LIMIT = 1_000_000
"""A longer run is stopped and evaluated in the state it has reached."""


def run(design: Design, scenario: Scenario, *, checks_invariants: bool = True) -> Timeline:
    """Run the scenario to its end. Raises :class:`SimulationRefused` or ``UnknownElement`` if it cannot start."""
    simulation = _simulation(design, scenario)
    plan, start = simulation.plan, simulation.start
    steps: list[Step] = []
    broken: list[Violation] = []
    state = start
    for step in simulation.steps():
        shorten_interrupted(steps, state, step)
        if checks_invariants:
            broken += simulation.violations(state, step)
        steps.append(step)
        state = step.state
    rounds, sent = _memory_sent(plan, steps)
    total = max((step.end_us for step in steps), default=0)
    planned = frozenset(simulation.planned_off(state))
    return Timeline(
        design=design.id,
        start=start,
        steps=tuple(steps),
        outcome=outcome_of(scenario, start, state, planned),
        planned_off=planned,
        total_us=total,
        blackout_us=_longest_outage(state, total, planned),
        sent_kib=sent,
        rounds=rounds,
        violations=tuple(broken),
        tcp_tolerance_us=plan.design.cluster.migration.tcp_tolerance_ms * US_PER_MS,
        further=tuple(
            (vm_id, key, plan.resource_name(vm_id, key))
            for vm_id in plan.group_index
            if vm_id in plan.with_further
            for key in (*plan.chain(vm_id).types, *plan.chain(vm_id).further)
        ),
    )


def _longest_outage(end: ClusterState, total_us: int, planned_off: frozenset[str]) -> int:
    """Return the longest downtime of any VM; an ongoing outage counts up to the end of the run."""
    ongoing = [
        total_us - vm.down_since_us for vm in end.vms if vm.down_since_us is not None and vm.id not in planned_off
    ]
    return max([*(vm.outage_us for vm in end.vms), *ongoing], default=0)


def due_at_start(start: ClusterState) -> tuple[QueuedEvent, ...]:
    """Return the events due at time 0: pairs that start in mid-resync continue to copy."""
    if not any(pair.state in COPYING for pair in start.pairs):
        return ()
    return (QueuedEvent(0, Priority.STORAGE, 1, EvaluateStorage(parts=False)),)


def iterate(design: Design, scenario: Scenario) -> Iterator[Step]:
    """Yield the steps of a run lazily.

    A step that is interrupted later keeps its planned duration; :func:`run` corrects that.
    """
    yield from _simulation(design, scenario).steps()


class EventLoop:
    """Handles the events of a single cluster in order. A further scenario goes on where the last one ended."""

    def __init__(self, plan: Plan, start: ClusterState) -> None:
        self.now_us = 0
        self._plan = plan
        self._state = start
        self._next_n = 1
        self._agenda = EventQueue(due_at_start(start))

    def steps(self, scenario: Scenario) -> Iterator[Step]:
        agenda = self._agenda
        schedule = Schedule(self._plan, scenario, agenda)
        if scenario.movement and scenario.movement.kind is MovementKind.PLANNED_FAILOVER:
            raise replica_needed(self._plan.design)
        idle: set[tuple[int, Event]] = set()  # evaluations that found nothing to do in this state
        while self._next_n <= STEP_LIMIT:
            schedule.enter_due(self._state, self.now_us)
            if not agenda:
                return
            entry = agenda.take()
            self.now_us = entry.time_us
            if (self.now_us, entry.event) in idle:
                continue
            effect = react(self._plan, self._state, entry, self._next_n)
            if effect.state is not self._state:
                idle.clear()
            elif isinstance(entry.event, EvaluateStorage | EvaluateGroups) and not (effect.steps or effect.calls):
                idle.add((self.now_us, entry.event))
            self._state = effect.state
            for call in effect.calls:
                agenda.enter(call.time_us, call.priority, call.event, call.cause)
            self._next_n += len(effect.steps)
            yield from effect.steps


class _OneCluster:
    """One run of a design that is a single cluster."""

    def __init__(self, design: Design, scenario: Scenario) -> None:
        self.plan, self.start = compile_design(design, scenario.begins_at_min)
        self._scenario = scenario

    def steps(self) -> Iterator[Step]:
        return EventLoop(self.plan, self.start).steps(self._scenario)

    def planned_off(self, end: ClusterState) -> set[str]:
        return off_as_planned(self.plan.design, self.plan.down(end), beyond_recovery(self.plan, end))

    def violations(self, before: ClusterState, step: Step) -> tuple[Violation, ...]:
        return violations(self.plan, before, step.state, step.n)


def _simulation(design: Design, scenario: Scenario) -> _OneCluster | TwoClusters:
    return _OneCluster(design, scenario) if design.replica is None else TwoClusters(design, scenario, STEP_LIMIT)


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


def shorten_interrupted(steps: list[Step], before: ClusterState, latest: Step) -> None:
    """Correct the durations of the earlier ``steps`` whose stages the ``latest`` step has cut short.

    A step is recorded when its stage begins, with the planned duration. If a memory round of 60 s is aborted after
    10 s, its step must last 10 s.
    """
    for procedure in _interrupted_procedures(before, latest):
        index = _index_of_stage_step(steps, procedure)
        if index is not None:
            steps[index] = replace(steps[index], duration_us=latest.time_us - procedure.since_us)


def _interrupted_procedures(before: ClusterState, step: Step) -> list[Procedure]:
    """Return the procedures, as they were ``before``, whose stage the step aborted or rescheduled before its end."""
    if step.state.procedures is before.procedures:
        return []
    old_versions, new_versions = exchanged(before.procedures, step.state.procedures)
    new_by_serial = {procedure.serial: procedure for procedure in new_versions}
    interrupted = []
    for old in old_versions:
        if not old.has_time_left(step.time_us):
            continue
        new = new_by_serial.get(old.serial)
        if new is None or not _is_in_same_stage(old, new):
            interrupted.append(old)
    return interrupted


def _is_in_same_stage(old: Procedure, new: Procedure) -> bool:
    return new.index == old.index and new.since_us == old.since_us and new.stage == old.stage


def _index_of_stage_step(steps: list[Step], procedure: Procedure) -> int | None:
    """Return the index of the step that began the procedure's current stage; None if the stage recorded no step.

    A step does not name its procedure, so it is recognized by its time, its subject and having a duration.
    """
    subject = procedure.moved_lun if procedure.kind is ProcedureKind.VOLUME else procedure.subject
    for index in reversed(range(len(steps))):
        step = steps[index]
        if step.time_us < procedure.since_us:
            break
        if step.subject == subject and _begins_stage(procedure, step):
            return index
    return None


def _memory_sent(plan: Plan, steps: list[Step]) -> tuple[tuple[SentRound, ...], int]:
    """Return the pre-copy rounds and the total KiB sent; an aborted round counts with the part it sent.

    Parts of a round that were sent at different bandwidths are merged.
    """
    rounds: dict[tuple[str, int, int], SentRound] = {}
    sent = 0
    for step in steps:
        if step.phase not in {Phase.MEMORY, Phase.STOP_AND_COPY}:
            continue
        procedure = step.state.procedure_of(step.subject)
        stage = None if procedure is None else procedure.stage
        if procedure is None or stage is None or not stage.volume_kib or not _begins_stage(procedure, step):
            continue
        part = sent_part(stage, step.duration_us, plan)
        sent += part
        if stage.act is Act.SEND:
            key = (step.subject, procedure.serial, stage.round)
            known = rounds.get(key, SentRound(stage.round, step.subject, 0, 0))
            rounds[key] = replace(known, volume_kib=known.volume_kib + part, time_us=known.time_us + step.duration_us)
    return tuple(rounds.values()), sent


def _begins_stage(procedure: Procedure, step: Step) -> bool:
    return procedure.since_us == step.time_us and step.duration_us > 0
