"""Put the tasks into a safe order, by carrying them out one after another on a copy of Today.

The next task is the most urgent one that waits for nothing, and that leaves the cluster with quorum and room for its
VMs. Tasks that need no delivery go first. For example, six VMs cannot move to a server that lacks the memory for them,
so their move is passed over until the memory is installed. Only when every remaining task would stop something is the
most urgent of them taken, and it then carries its outage.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.base.errors import IntegrityBroken
from designer.comparison.plan.edits import PlanEdit, applied
from designer.comparison.plan.outages import StepOutage, outage_in, outage_of_drain, restarts_of
from designer.comparison.plan.tasks import PlanTask, WorkStage
from designer.comparison.plan.work import Work
from designer.model.design import Design
from designer.resilience.cluster.condition import at_start

_MOVING_VMS = frozenset({Work.MOVE_VMS, Work.SPREAD_VMS})


class DoneTask(Struct, frozen=True):
    """A task with the cluster before and after it, and what it stops."""

    task: PlanTask
    before: Design
    after: Design
    outage: StepOutage
    is_after_delivery: bool


def in_safe_order(today: Design, tasks: Sequence[PlanTask], facts: Sequence[PlanEdit]) -> list[DoneTask]:
    """Carry all tasks out. The ``facts`` are needed only if no order of the tasks gives valid designs."""
    by_urgency = _carried_out(today, tasks, facts, frozenset())
    if not _outage_count(by_urgency):
        return by_urgency
    # A move that was safe may have taken the room that a later drain needs.
    with_late_moves = _carried_out(today, tasks, facts, _MOVING_VMS | {Work.MOVE_SERVER, Work.TAKE_VOTES})
    return min(by_urgency, with_late_moves, key=_outage_count)


def _outage_count(done: Sequence[DoneTask]) -> int:
    return sum(result.outage.is_avoidable for result in done)


def _carried_out(
    today: Design, tasks: Sequence[PlanTask], facts: Sequence[PlanEdit], late: frozenset[Work]
) -> list[DoneTask]:
    """Work of the ``late`` kinds, and all that takes room or protection away, is put off even if it costs nothing."""
    off_today = at_start(today).idle
    pending, state, is_delivered = list(tasks), today, False

    def position(task: PlanTask) -> tuple[bool, bool, Work]:
        is_late = task.work in late or task.rank >= Work.VM_HARDWARE
        return is_late, task.needs_delivery and not is_delivered, task.rank

    done = []
    while pending:
        pending.sort(key=position)
        attempt = _first_safe(_attempts(state, pending, off_today, is_delivered=is_delivered))
        chosen, finished = attempt or _all_at_once(state, pending, facts, off_today, is_delivered=is_delivered)
        done.append(chosen)
        pending = [task for task in pending if task not in finished]
        state, is_delivered = chosen.after, chosen.is_after_delivery
        off_today &= at_start(state).idle  # a VM that a repair has brought back must stay up
    return done


_Attempt = tuple[DoneTask, Sequence[PlanTask]]
"""The result of an attempt, and the pending tasks that it finishes."""


def _first_safe(attempts: Iterator[_Attempt]) -> _Attempt | None:
    """Return the first attempt without an avoidable outage, or else the first of all."""
    first = None
    for attempt in attempts:
        if not attempt[0].outage.is_avoidable:
            return attempt
        first = first or attempt
    return first


def _attempts(
    state: Design, pending: Sequence[PlanTask], off_today: frozenset[str], *, is_delivered: bool
) -> Iterator[_Attempt]:
    ready = [task for task in pending if not any(other in pending for other in task.waits_for)]
    for task in ready:
        if result := _attempt(state, task, off_today, is_delivered=is_delivered):
            yield result, (task,)
    # VMs that trade places fit only when all of them have moved.
    moves = [task for task in ready if task.work in _MOVING_VMS]
    if len(moves) > 1 and (
        result := _attempt(state, _joined(Work.MOVE_VMS, moves), off_today, is_delivered=is_delivered)
    ):
        yield result, moves


def _attempt(state: Design, task: PlanTask, off_today: frozenset[str], *, is_delivered: bool) -> DoneTask | None:
    """Carry the task out; None if that gives no valid design yet."""
    after, outage = state, StepOutage()
    for stage in task.stages:
        before = after
        try:
            after = applied(before, stage.edits)
        except IntegrityBroken, ValueError:  # the model refuses a reference or a value
            return None
        if stage.drained is not None:
            outage |= outage_of_drain(before, stage.drained)
        if task.rank > Work.RESUME_REPLICATION:  # a repair stops nothing, even if other faults are left
            outage |= outage_in(after, off_today)
    return DoneTask(task, state, after, outage | restarts_of(task, state, after), is_delivered or task.needs_delivery)


def _all_at_once(
    state: Design,
    pending: Sequence[PlanTask],
    facts: Sequence[PlanEdit],
    off_today: frozenset[str],
    *,
    is_delivered: bool,
) -> _Attempt:
    """Join the tasks that all wait for each other into one, which stops the cluster."""
    task = _joined(Work.REBUILD, sorted(pending, key=lambda task: task.work), facts)
    after = applied(state, task.edits)
    outage = outage_in(after, off_today) | restarts_of(task, state, after)
    return DoneTask(task, state, after, outage, is_delivered or task.needs_delivery), tuple(pending)


def _joined(work: Work, tasks: Sequence[PlanTask], facts: Sequence[PlanEdit] = ()) -> PlanTask:
    edits = (*(edit for task in tasks for edit in task.edits), *facts)
    return PlanTask(work, (WorkStage(edits),), work, any(task.needs_delivery for task in tasks))
