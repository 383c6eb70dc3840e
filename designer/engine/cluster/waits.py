"""Migrations that wait for a regroup or for the R1 update.

A ``hold_for_`` function is called when a stage is about to begin. If the stage cannot, it inserts a wait before it and
returns True. When the wait ends, the stage is about to begin again, so a migration can be held several times.
"""

from collections.abc import Iterable

from msgspec.structs import replace

from designer.engine.cluster.membership import CLUSTER
from designer.engine.kernel.event_context import PRIORITY_OF, EventContext
from designer.engine.kernel.events import Advance
from designer.engine.kernel.queries import are_connected, planned_obstacle, role_changes
from designer.engine.kernel.state import Act, Phase, Procedure, Stage, StageTag
from designer.engine.narration.movement import explain_unreachable, explain_update_first
from designer.engine.transfer.resync import bring_up_to_date
from designer.infrastructure.storage.pair import R2_WRITABLE


def hold_for_regroup(context: EventContext, procedure: Procedure) -> bool:
    """Hold a migration whose nodes cannot communicate until regroup has finished.

    Handing over a group and completing a migration need both nodes. Until then the VM stays paused on the source, or
    running on the target.
    """
    membership = context.procedure_of(CLUSTER)
    if membership is None or are_connected(context.plan, context.state, procedure.source, procedure.target):
        return False
    wait_us = _left_us(membership, context.now_us)
    if not wait_us:
        return False
    index, vm_id = procedure.index, procedure.subject
    phase = procedure.stages[max(index - 1, 0)].phase
    _insert_wait(context, procedure, Stage(phase, Act.WAIT, wait_us, trigger=StageTag.UNHEARD))
    name = context.plan.name
    narration = explain_unreachable(
        name(vm_id), name(procedure.source), name(procedure.target), is_vm=context.plan.is_vm(vm_id)
    )
    context.record(narration, phase=phase, subject=vm_id, duration_us=wait_us)
    return True


def hold_for_update(context: EventContext, procedure: Procedure) -> bool:
    """Start the R1 update that a failback needs, and hold the failback while it runs (rows D10 and D11).

    The VM keeps running meanwhile. Its later writes are copied during the blackout.
    """
    vm_id, index = procedure.subject, procedure.index
    if index == len(procedure.stages) - 1:
        return False  # nothing follows the checks: they will refuse it
    changing_luns = role_changes(context.plan, context.state, vm_id, procedure.target)
    is_first_hold = procedure.stages[index - 1].trigger != StageTag.UPDATING
    if is_first_hold and planned_obstacle(context.plan, context.state, vm_id, procedure.target) is None:
        bring_up_to_date(context, changing_luns)

    wait_us = _update_left_us(context, changing_luns)
    if not wait_us:
        return False
    _insert_wait(context, procedure, Stage(Phase.PRE_CHECK, Act.WAIT, wait_us, trigger=StageTag.UPDATING))
    if is_first_hold:
        name = context.plan.name
        narration = explain_update_first(name(vm_id), name(procedure.source), name(procedure.target))
        context.record(narration, phase=Phase.PRE_CHECK, subject=vm_id, duration_us=wait_us)
    return True


def _update_left_us(context: EventContext, lun_ids: Iterable[str]) -> int:
    """Return the time until the last R1 update of these LUNs ends; 0 only if none is running."""
    longest_us = 0
    for lun_id in lun_ids:
        if context.pair(lun_id).state in R2_WRITABLE and (update := context.procedure_of(lun_id)) is not None:
            longest_us = max(longest_us, _left_us(update, context.now_us), 1)
    return longest_us


def _insert_wait(context: EventContext, procedure: Procedure, wait: Stage) -> None:
    index, stages = procedure.index, procedure.stages
    context.put_procedure(replace(procedure, stages=(*stages[:index], wait, *stages[index:])))
    context.call(Advance(procedure.serial, index), PRIORITY_OF[procedure.kind], wait.duration_us)


def _left_us(procedure: Procedure, now_us: int) -> int:
    """Return the scheduled time that remains in a procedure."""
    passed_us = 0 if procedure.stage is None else now_us - procedure.since_us
    return sum(stage.duration_us for stage in procedure.stages[max(procedure.index, 0) :]) - passed_us


def continue_if_connected(context: EventContext, procedure: Procedure) -> None:
    """End the wait of a migration whose nodes can communicate again."""
    stage = procedure.stage
    if stage is None or stage.trigger != StageTag.UNHEARD:
        return
    if are_connected(context.plan, context.state, procedure.source, procedure.target):
        _end_wait(context, procedure, stage)


def continue_if_updated(context: EventContext) -> None:
    """End the wait of migrations whose R1 update has finished or lost its link."""
    for procedure in context.plan.procedures.waiting_with(context.state, StageTag.UPDATING):
        stage = procedure.stage
        assert stage is not None
        changes = role_changes(context.plan, context.state, procedure.subject, procedure.target)
        if all(context.procedure_of(lun) is None for lun in changes):
            _end_wait(context, procedure, stage)


def waits_for_update(procedure: Procedure) -> bool:
    """Whether a migration is waiting for the R1 update and has not started yet."""
    return procedure.stage is not None and procedure.stage.trigger == StageTag.UPDATING


def _end_wait(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    context.put_procedure(procedure.with_stage(replace(stage, duration_us=context.now_us - procedure.since_us)))
    context.call(Advance(procedure.serial, procedure.index), PRIORITY_OF[procedure.kind])
