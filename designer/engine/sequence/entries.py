"""Turn an action into the events that carry it out, and check that the design has what it names."""

from enum import IntEnum

from msgspec import Struct

from designer.base.errors import SimulationRefused
from designer.base.texts import msg
from designer.base.units import US_PER_MS
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_queue import Priority
from designer.engine.kernel.events import CancelMovement, Event, Fail, Operate, Repair, RequestMovement
from designer.engine.operations.power import later_steps
from designer.model.scenario import (
    EVERY_MOVEMENT,
    FAULT_KINDS,
    MOVEMENT_KINDS,
    Action,
    ActionKind,
    Movement,
    MovementKind,
)
from designer.resilience.cluster.action_targets import check_targets
from designer.resilience.cluster.fault_syntax import (
    ONLY_FAULTS,
    ONLY_REPAIRS,
    Instant,
    Loss,
    LossKind,
    parse_target,
)

_MANUAL_REPAIRS = ONLY_REPAIRS | {LossKind.PAIR}


class Rank(IntEnum):
    """Order of an action among the events of the same instant."""

    BEFORE_REACTIONS = 0
    AFTER_REACTIONS = 1
    INJECTED = 2


class Entry(Struct, frozen=True):
    """An action in the schedule: its first ``event``, and those that are ``following`` as the cluster settles.

    It begins ``after_us`` after the entry before it, or ``at_us`` after the start of the run, or else once the cluster
    has settled.
    """

    action: Action
    event: Event
    following: tuple[Event, ...]
    rank: Rank
    after_us: int | None = None
    at_us: int | None = None
    priority: Priority = Priority.FAULT


def entry_of(plan: Plan, action: Action) -> Entry:
    """Return the action as an entry for the schedule.

    Raises ``UnknownElement`` or ``SimulationRefused`` for an action that does not fit the design.
    """
    check_targets(plan.design, action)
    first, *following = _events(plan, action)
    rank = Rank.AFTER_REACTIONS if is_manual(first) else Rank.BEFORE_REACTIONS
    after_us = None if action.after_ms is None else action.after_ms * US_PER_MS
    return Entry(action, first, tuple(following), Rank.INJECTED if action.injected else rank, after_us)


def is_manual(event: Event) -> bool:
    """Whether the event is an administrator's response to the cluster's state, and no fault or repair."""
    if isinstance(event, Repair):
        return any(loss.kind in _MANUAL_REPAIRS for loss in event.losses)
    return not isinstance(event, Fail)


def _events(plan: Plan, action: Action) -> tuple[Event, ...]:
    if action.kind in FAULT_KINDS:
        instants = parse_target(action.target, plan.design)
        _check_kind(action.kind, instants)
        return tuple(Fail(instant) if action.kind is ActionKind.FAIL else Repair(instant) for instant in instants)
    if action.kind is ActionKind.CANCEL:
        return (CancelMovement(None if action.target == EVERY_MOVEMENT else action.target),)
    if action.kind is ActionKind.FAILOVER:
        return (Repair((Loss(LossKind.FAILOVER),)),)
    if action.kind in MOVEMENT_KINDS:
        return (RequestMovement(movement_of(action)),)
    return (Operate(action), *later_steps(plan, action))


def movement_of(action: Action) -> Movement:
    kind = MOVEMENT_KINDS[action.kind]
    if kind is MovementKind.DRAIN:
        return Movement(kind=kind, node=action.target)
    if kind is MovementKind.MOVE_VOLUME:
        return Movement(kind=kind, lun=action.target, to=action.to)
    return Movement(kind=kind, vm=action.target or None, to=action.to)


def _check_kind(kind: ActionKind, instants: tuple[Instant, ...]) -> None:
    """Reject a repair given as a fault, and the repair of a fault that must be ended in another way."""
    for loss in (loss for instant in instants for loss in instant):
        if kind is ActionKind.FAIL and loss.kind in ONLY_REPAIRS:
            raise SimulationRefused(
                f"{loss.kind.value}-is-no-fault",
                msg(
                    "{target} is an administrator action, not a fault. Pass it to --repair or the action repair.",
                    target=str(loss),
                ),
            )
        if kind is ActionKind.REPAIR and loss.kind is LossKind.RANSOMWARE:
            text = msg("Ransomware cannot be repaired. Use the action “restore all”.")
            raise SimulationRefused("ransomware-is-no-repair", text)
        if kind is ActionKind.REPAIR and loss.kind in ONLY_FAULTS:
            raise SimulationRefused(
                f"{loss.kind.value}-is-no-repair",
                msg(
                    "{target} cannot be repaired directly. Promote one side: pass promote:LUN/ARRAY to --repair or the "
                    "action repair.",
                    target=str(loss),
                ),
            )
