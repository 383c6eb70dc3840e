"""Feed a scenario's actions and migration into the event queue.

At the same instant, faults and repairs come first, then the cluster's reactions, then administrator actions, and last
each action injected during playback. An injected action changes nothing that comes before it.
"""

from collections import deque
from collections.abc import Callable, Iterator
from enum import IntEnum

from designer.base.errors import SimulationRefused
from designer.base.record import record
from designer.base.texts import msg
from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_queue import EventQueue, Priority
from designer.engine.kernel.events import Advance, CancelMovement, Event, Fail, Repair, RequestMovement
from designer.engine.kernel.state import ClusterState, Procedure, ProcedureKind
from designer.engine.kernel.state_key import pending_events
from designer.model.scenario import EVERY_MOVEMENT, Action, ActionKind, MovementKind, Scenario
from designer.resilience.cluster.fault_syntax import (
    ONLY_FAULTS,
    ONLY_REPAIRS,
    Instant,
    LossKind,
    parse_target,
)

_MANUAL_REPAIRS = ONLY_REPAIRS | {LossKind.PAIR}


class _Rank(IntEnum):
    """Order of an action among the events of the same instant."""

    BEFORE_REACTIONS = 0
    AFTER_REACTIONS = 1
    INJECTED = 2


@record
class _Timed:
    """An action: its first event, and those that follow one by one, each once the cluster has settled."""

    time_us: int
    rank: _Rank
    event: Event
    following: tuple[Event, ...]


class Schedule:
    """The part of a scenario that is not yet in the event queue. Mutable, and owned by a single run."""

    def __init__(self, plan: Plan, scenario: Scenario, agenda: EventQueue) -> None:
        """Raises ``SimulationRefused`` or ``UnknownElement`` for a scenario that does not fit the design."""
        _check_design(plan, scenario)
        self._agenda = agenda
        self._timed = deque(sorted(_timed(plan, scenario), key=lambda timed: (timed.time_us, timed.rank)))
        self._following: deque[Event] = deque()
        self._failback: RequestMovement | None = None
        movement = scenario.movement
        if movement is None:
            return
        if movement.kind is MovementKind.FAILBACK:
            self._failback = RequestMovement(movement)
            return
        if movement.kind is MovementKind.DRAIN:
            plan.design.node(movement.node or "")
        elif movement.kind is MovementKind.MOVE_VOLUME:
            plan.design.lun(movement.lun or "")
            plan.design.node(movement.to or "")
        elif movement.kind is not MovementKind.PLANNED_FAILOVER:
            plan.design.vm(movement.vm or "")
            plan.design.node(movement.to or "")
        agenda.enter(0, Priority.WORKLOAD, RequestMovement(movement))

    def enter_due(self, state: ClusterState, now_us: int) -> None:
        """Queue the actions due before the next event. The queue stays empty only when the run is over."""
        agenda = self._agenda
        if self._following:
            if self._only_waits(state, _is_left_failed):
                agenda.enter(now_us, Priority.FAULT, self._following.popleft())
                return
        elif self._failback is not None and self._may_fail_back(state):
            agenda.enter(now_us, Priority.WORKLOAD, self._failback)
            self._failback = None
        if self._timed and self._is_due(self._timed[0]):
            self._enter_timed()

    def _is_due(self, timed: _Timed) -> bool:
        next_us = self._agenda.next_us
        if next_us is None or timed.time_us < next_us:
            return True
        return timed.time_us == next_us and timed.rank is _Rank.BEFORE_REACTIONS

    def _enter_timed(self) -> None:
        """Queue actions of equal time and rank together; an injected one waits for reactions to the previous one."""
        first = self._timed[0]
        while self._timed and (self._timed[0].time_us, self._timed[0].rank) == (first.time_us, first.rank):
            timed = self._timed.popleft()
            self._agenda.enter(timed.time_us, Priority.FAULT, timed.event)
            self._following += timed.following
            if timed.rank is _Rank.INJECTED:
                return

    def _may_fail_back(self, state: ClusterState) -> bool:
        """Whether the scripted actions are over and only groups waiting for their failback window remain.

        The window applies to automatic failback, not to manual failback.
        """
        if any(timed.rank is not _Rank.INJECTED for timed in self._timed):
            return False
        return self._only_waits(state, lambda procedure: procedure.kind is ProcedureKind.FAILBACK)

    def _only_waits(self, state: ClusterState, is_waiting: Callable[[Procedure], bool]) -> bool:
        """Whether nothing is due but the end of such waits."""
        if not self._agenda:
            return True
        waiting = {procedure.serial for procedure in state.procedures if is_waiting(procedure)}
        return bool(waiting) and all(
            isinstance(entry.event, Advance) and entry.event.serial in waiting
            for entry in pending_events(state, self._agenda)
        )


def _is_left_failed(procedure: Procedure) -> bool:
    """Whether a group that has used up its failovers waits for its retry. The cluster has settled all the same."""
    return procedure.kind is ProcedureKind.RETRY and procedure.stages[-1].resource is None


def _timed(plan: Plan, scenario: Scenario) -> Iterator[_Timed]:
    """The actions with their ranks; what is listed after a manual action of the same instant stays after it."""
    starts_moving = scenario.movement is not None and scenario.movement.kind is not MovementKind.FAILBACK
    manual_at_ms: set[int] = set()
    for action in scenario.actions:
        first, *following = _events(plan, action)
        # Manual changes to pairs and quorum at time 0 prepare the migration.
        prepares = starts_moving and not action.at_ms and action.kind is ActionKind.REPAIR
        if _is_manual(first) and not prepares and not action.injected:
            manual_at_ms.add(action.at_ms)
        rank = _Rank.AFTER_REACTIONS if action.at_ms in manual_at_ms else _Rank.BEFORE_REACTIONS
        yield _Timed(action.at_ms * US_PER_MS, _Rank.INJECTED if action.injected else rank, first, tuple(following))


def _is_manual(event: Event) -> bool:
    """Whether the event is an administrator's response to the cluster's state."""
    if isinstance(event, Repair):
        return any(loss.kind in _MANUAL_REPAIRS for loss in event.losses)
    return isinstance(event, CancelMovement)


def _events(plan: Plan, action: Action) -> tuple[Event, ...]:
    if action.kind is ActionKind.CANCEL:
        return (CancelMovement(None if action.target == EVERY_MOVEMENT else plan.design.vm(action.target).id),)
    instants = parse_target(action.target, plan.design)
    _check_kind(action.kind, instants)
    return tuple(Fail(instant) if action.kind is ActionKind.FAIL else Repair(instant) for instant in instants)


def _check_design(plan: Plan, scenario: Scenario) -> None:
    if scenario.design is not None and scenario.design != plan.design.id:
        raise SimulationRefused(
            "scenario-other-design",
            msg(
                "The scenario {scenario} belongs to a design other than {design}.",
                scenario=scenario.name,
                design=plan.design.label,
            ),
        )


def _check_kind(kind: ActionKind, instants: tuple[Instant, ...]) -> None:
    """Reject a repair given as a fault, and the repair of a fault that must be ended in another way."""
    for loss in (loss for instant in instants for loss in instant):
        if kind is ActionKind.FAIL and loss.kind in ONLY_REPAIRS:
            raise SimulationRefused(
                f"{loss.kind.value}-is-no-fault",
                msg("{target} is an administrator action, not a fault. Pass it to --repair.", target=str(loss)),
            )
        if kind is ActionKind.REPAIR and loss.kind in ONLY_FAULTS:
            raise SimulationRefused(
                f"{loss.kind.value}-is-no-repair",
                msg(
                    "{target} cannot be repaired directly. Promote one side: --repair promote:LUN/ARRAY.",
                    target=str(loss),
                ),
            )
