"""Active-active arrays during a run: what they know of the mediator, and the I/O pause while they arbitrate."""

from msgspec.structs import replace

from designer.base.memoize import memoize
from designer.engine.kernel.active_sides import served_by
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EndIoPause, EvaluateGroups
from designer.engine.kernel.state import ClusterState, Phase, VmCondition
from designer.engine.narration.active_active import (
    explain_arbitration_pause,
    explain_arbitration_pause_end,
    explain_deadlock_end,
    explain_mediator_loss,
)
from designer.engine.operations.guest_crashes import crash_guests
from designer.infrastructure.storage.arbitration import remembered
from designer.infrastructure.storage.io_pause import exceeds_disk_timeout, io_pause_text, ruling_text
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import arrays_connected
from designer.model.array import PairState
from designer.resilience.cluster.array_race import ruling_on
from designer.resilience.evaluation.arbitration import outlasts


def consult_mediator(context: EventContext) -> None:
    """Update what the arrays know, and end the deadlocks that the mediator can now decide."""
    if not context.plan.mediated:
        return
    plan, down, cause = context.plan, context.down, context.cause
    for pair in plan.stopped_pairs(context.state):
        if plan.kinds[pair.id].has_mediator and not plan.luns[pair.id].domino:
            _end_deadlock(context, pair.id)
    known = _remembered(plan, down)
    if known != down:
        context.set(mediator_missed=known.mediator_missed, witness_side=tuple(sorted(known.witness_side)))
    if known.mediator_missed and not down.mediator_missed:
        context.record(explain_mediator_loss(), phase=Phase.ARBITRATE, subject="mediator", before="–")
    context.cause = cause


@memoize()
def _remembered(plan: Plan, down: Down) -> Down:
    return remembered(plan.design, down)


def begin_io_pauses(context: EventContext, before: ClusterState) -> None:
    """Pause I/O to the volumes in use that have been arbitrated since ``before`` and have a serving side."""
    plan = context.plan
    if not plan.mediated or before.pairs is context.state.pairs:
        return
    down = context.down
    pauses: dict[int, list[str]] = {}
    for lun in plan.mediated:
        old, serving = before.pairs[plan.pair_index[lun.id]], context.pair(lun.id).arrays_writable
        if old.state is not PairState.SYNCHRONIZED or len(serving) != 1 or serving[0] in down.arrays:
            continue
        if old.target is not None and context.state.array(old.target).is_switched_off:
            continue  # replication was suspended before, so there is nothing to arbitrate
        is_used = any(context.vm(vm_id).condition is VmCondition.RUNNING for vm_id in plan.vms_of_lun[lun.id])
        if is_used and not arrays_connected(plan.design, down, lun):
            pauses.setdefault(kind_of(plan.design, lun).io_pause_us(plan.design, lun), []).append(lun.id)
    for time_us, lun_ids in pauses.items():
        _begin_pause(context, tuple(lun_ids), time_us)


def end_io_pause(context: EventContext, lun_ids: tuple[str, ...], time_us: int) -> None:
    """Let writes through again. A pause beyond the disk timeout is downtime, and guests that cannot wait restart."""
    plan = context.plan
    for lun_id in lun_ids:
        context.put_writes(replace(context.count_writes(lun_id), held=False))
    context.set(io_pauses=tuple(lun_id for lun_id in context.state.io_pauses if lun_id not in lun_ids))
    is_long = exceeds_disk_timeout(plan.design, time_us)
    users = dict.fromkeys(vm_id for lun_id in lun_ids for vm_id in plan.vms_of_lun[lun_id]) if is_long else ()
    running = (vm for vm in map(context.vm, users) if vm.condition is VmCondition.RUNNING)
    waited = [vm for vm in running if not _has_restarted_since(context, vm.id, context.now_us - time_us)]
    for vm in waited:
        held_us = context.now_us - time_us, context.now_us
        context.put_vm(replace(vm, outage_us=max(vm.outage_us, time_us), held_us=held_us))
    narration = explain_arbitration_pause_end(tuple(map(plan.name, lun_ids)), is_long=is_long)
    context.record(narration, phase=Phase.ARBITRATE, subject=lun_ids[0])
    failed = tuple(vm.id for vm in waited if not outlasts(plan.design, plan.vms[vm.id], time_us))
    if failed:
        crash_guests(context, failed)
        for vm_id in failed:
            context.put_vm(replace(context.vm(vm_id), down_since_us=context.now_us - time_us))
        context.call(EvaluateGroups())


def _has_restarted_since(context: EventContext, vm_id: str, since_us: int) -> bool:
    group = context.group(vm_id)
    if group is None:
        return False
    restarts_us = [time_us for _, time_us in group.restarts]
    return any(time_us >= since_us for time_us in (*group.failovers, *restarts_us))


def _end_deadlock(context: EventContext, pair_id: str) -> None:
    """Let one of two stopped arrays continue as soon as the mediator answers it."""
    design, pair, lun = context.plan.design, context.pair(pair_id), context.plan.luns[pair_id]
    ruling = ruling_on(design, replace(context.down, mediator_missed=False), lun, pair.source)
    if ruling.winner is None or not ruling.continues:
        return
    context.count_writes(pair_id)
    context.put_pair(served_by(lun, pair, ruling.winner))
    why = ruling_text(design, lun, pair.source, ruling)
    narration = explain_deadlock_end(lun.name, design.name_of(ruling.winner), why)
    context.record(narration, phase=Phase.ARBITRATE, subject=pair_id, before=pair.state.value)


def _begin_pause(context: EventContext, lun_ids: tuple[str, ...], time_us: int) -> None:
    why = io_pause_text(context.plan.design, time_us)
    if why is None:
        return
    for lun_id in lun_ids:
        context.put_writes(replace(context.count_writes(lun_id), held=True))
    context.set(io_pauses=tuple(sorted({*context.state.io_pauses, *lun_ids})))
    narration = explain_arbitration_pause(tuple(map(context.plan.name, lun_ids)), why)
    context.record(narration, phase=Phase.ARBITRATE, subject=lun_ids[0], duration_us=time_us)
    context.call(EndIoPause(lun_ids, time_us), delay_us=time_us)
