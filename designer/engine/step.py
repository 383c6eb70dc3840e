"""The pure reducer of the simulation: state and event in; steps, new state and scheduled events out."""

from collections.abc import Callable

from msgspec import Struct

from designer.engine.cluster.hosted_witness import follow_witness_host
from designer.engine.cluster.recovery import recover_groups
from designer.engine.cluster.restart_policy import watch_resources
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, ScheduledEvent
from designer.engine.kernel.event_queue import QueuedEvent
from designer.engine.kernel.events import (
    Advance,
    CancelMovement,
    EndIoPause,
    EvaluateGroups,
    EvaluateStorage,
    Fail,
    MoveNext,
    Operate,
    PowerEvent,
    Promote,
    Refuse,
    Repair,
    RequestMovement,
)
from designer.engine.kernel.state import ClusterState
from designer.engine.kernel.timeline import Step
from designer.engine.operations.administration import promote
from designer.engine.operations.arbitration import begin_io_pauses, consult_mediator, end_io_pause
from designer.engine.operations.failback import evaluate_failback
from designer.engine.operations.faults import fail, repair
from designer.engine.operations.movement import cancel_on_request, move_next
from designer.engine.operations.pool_repair import evaluate_pool
from designer.engine.operations.power import POWER_STEPS
from designer.engine.operations.procedures import advance
from designer.engine.operations.replication import evaluate_storage
from designer.engine.operations.requests import operate, refuse, request
from designer.engine.operations.uplinks import protect_networks
from designer.engine.transfer.bandwidth import share_bandwidth

_EVALUATIONS = (EvaluateStorage, EvaluateGroups)


class EventResult(Struct, frozen=True):
    """The result of handling one event."""

    state: ClusterState
    steps: tuple[Step, ...]
    calls: tuple[ScheduledEvent, ...]


def react(plan: Plan, state: ClusterState, entry: QueuedEvent, next_n: int) -> EventResult:  # noqa: C901, PLR0912 - one case per event
    """Apply one event to a state; steps are numbered from ``next_n``."""
    is_evaluation = isinstance(entry.event, _EVALUATIONS)
    if is_evaluation and _is_idle(plan, state, entry):
        return EventResult(state, (), ())
    context = EventContext(plan, state, now_us=entry.time_us, next_n=next_n, cause=entry.cause)
    context.action, context.later_action = entry.action, entry.later_action
    match entry.event:  # the most frequent first
        case Advance(serial, index):
            advance(context, serial, index)
        case EvaluateStorage(parts):
            consult_mediator(context)
            evaluate_pool(context)
            evaluate_storage(context, parts=parts)
        case EvaluateGroups():
            _evaluate_groups(context)
        case MoveNext():
            move_next(context)
        case Fail(losses):
            fail(context, losses)
        case Repair(losses):
            repair(context, losses)
        case Promote(loss):
            promote(context, loss)
        case RequestMovement(movement):
            request(context, movement)
        case Operate(action):
            operate(context, action)
        case PowerEvent(power_step, element_id):
            POWER_STEPS[power_step](context, element_id)
        case Refuse(action, reason):
            refuse(context, action, reason)
        case CancelMovement(vm):
            cancel_on_request(context, vm)
        case EndIoPause(luns, time_us):
            end_io_pause(context, luns, time_us)
    _follow(context, state)
    if is_evaluation and context.state is state and not (context.steps or context.calls):
        plan.idle_states[entry.event] = entry.time_us, state
    return EventResult(context.state, tuple(context.steps), tuple(context.calls))


def carry_out(context: EventContext, operation: Callable[[EventContext], None]) -> EventResult:
    """Apply an operation that no event of the cluster stands for, such as the start of restored VMs."""
    before = context.state
    operation(context)
    _follow(context, before)
    return EventResult(context.state, tuple(context.steps), tuple(context.calls))


def _follow(context: EventContext, before: ClusterState) -> None:
    follow_witness_host(context, before)
    begin_io_pauses(context, before)
    share_bandwidth(context, before)


def _is_idle(plan: Plan, state: ClusterState, entry: QueuedEvent) -> bool:
    """Whether this evaluation has just found nothing to do in this state. Each of 1,000 VMs may have asked for it."""
    time_us, idle_state = plan.idle_states.get(entry.event, (None, None))
    return idle_state is state and time_us == entry.time_us


def _evaluate_groups(context: EventContext) -> None:
    recover_groups(context)
    watch_resources(context)
    with context.acting_for(context.later_action):
        evaluate_failback(context)
    protect_networks(context)
    if any(move.awaits for move in context.state.queued_moves):
        context.call(MoveNext())
