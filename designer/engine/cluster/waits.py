"""Migrations that wait for a regroup or for the R1 update."""

from dataclasses import replace

from designer.engine.cluster.membership import CLUSTER
from designer.engine.kernel.event_context import PRIORITY_OF, EventContext
from designer.engine.kernel.events import Advance
from designer.engine.kernel.queries import are_connected, planned_obstacle, role_changes
from designer.engine.kernel.state import Act, Phase, Procedure, Stage
from designer.engine.narration.movement import explain_unreachable, explain_update_first
from designer.engine.transfer.resync import bring_up_to_date
from designer.storage.pair import R2_WRITABLE

_UNHEARD = "unheard"
_UPDATING = "updating"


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
    _insert_wait(context, procedure, Stage(phase, Act.WAIT, wait_us, trigger=_UNHEARD))
    name = context.plan.name
    narration = explain_unreachable(
        name(vm_id), name(procedure.source), name(procedure.target), is_vm=context.plan.is_vm(vm_id)
    )
    context.record(narration, phase=phase, subject=vm_id, duration_us=wait_us)
    return True


def hold_for_update(context: EventContext, procedure: Procedure) -> bool:
    """Hold a failback until R1 has the writes made to R2; the VM keeps running meanwhile (rows D10 and D11).

    Later writes are copied during the blackout.
    """
    vm_id, index, name = procedure.subject, procedure.index, context.plan.name
    if index == len(procedure.stages) - 1:
        return False  # nothing follows the checks: they will refuse it
    changes = role_changes(context.plan, context.state, vm_id, procedure.target)
    waited = procedure.stages[index - 1].trigger == _UPDATING
    if not waited and planned_obstacle(context.plan, context.state, vm_id, procedure.target) is None:
        bring_up_to_date(context, changes)
    returning = (lun for lun in changes if context.pair(lun).state in R2_WRITABLE)
    copying = [update for lun in returning if (update := context.procedure_of(lun)) is not None]
    if not copying:
        return False
    wait_us = max(1, *(_left_us(resync, context.now_us) for resync in copying))
    _insert_wait(context, procedure, Stage(Phase.PRE_CHECK, Act.WAIT, wait_us, trigger=_UPDATING))
    if not waited:
        narration = explain_update_first(name(vm_id), name(procedure.source), name(procedure.target))
        context.record(narration, phase=Phase.PRE_CHECK, subject=vm_id, duration_us=wait_us)
    return True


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
    if stage is None or stage.trigger != _UNHEARD:
        return
    if are_connected(context.plan, context.state, procedure.source, procedure.target):
        _end_wait(context, procedure, stage)


def continue_if_updated(context: EventContext) -> None:
    """End the wait of migrations whose R1 update has finished or lost its link."""
    for procedure in context.plan.procedures.waiting_with(context.state, _UPDATING):
        stage = procedure.stage
        assert stage is not None
        changes = role_changes(context.plan, context.state, procedure.subject, procedure.target)
        if all(context.procedure_of(lun) is None for lun in changes):
            _end_wait(context, procedure, stage)


def waits_for_update(procedure: Procedure) -> bool:
    """Whether a migration is waiting for the R1 update and has not started yet."""
    return procedure.stage is not None and procedure.stage.trigger == _UPDATING


def _end_wait(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    context.put_procedure(procedure.with_stage(replace(stage, duration_us=context.now_us - procedure.since_us)))
    context.call(Advance(procedure.serial, procedure.index), PRIORITY_OF[procedure.kind])
