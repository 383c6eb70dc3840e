"""Unsuccessful migrations: cancellation with the VM running, failure, and rollback to the source."""

from msgspec.structs import replace

from designer.base.texts import Message
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EvaluateGroups, MoveNext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.queries import has_storage, lacks_enabler
from designer.engine.kernel.stages import roll_back
from designer.engine.kernel.state import Phase, Procedure
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.isolation import explain_abort
from designer.engine.narration.movement import (
    explain_cancellation,
    explain_failed_move,
    explain_rollback,
    explain_service_stopped,
)


def cancel(context: EventContext, procedure: Procedure, reason: Message, *, phase: Phase) -> None:
    """End a migration whose VM keeps running on the source."""
    context.drop(procedure)
    context.conclude(procedure.subject, RunOutcome.CANCELLED, procedure.action)
    vm, source = context.plan.name(procedure.subject), context.plan.name(procedure.source)
    service_stopped = lacks_enabler(context.state, procedure.subject, procedure.source)
    explain = explain_service_stopped if service_stopped else explain_cancellation
    narration = explain(vm, source, reason, is_vm=context.plan.is_vm(procedure.subject))
    context.record(narration, phase=phase, subject=procedure.subject)
    context.call(MoveNext())


def fail_movement(context: EventContext, procedure: Procedure, reason: Message) -> None:
    """End a migration whose VM went down."""
    context.drop(procedure)
    context.resources_do(procedure.subject, ResourceTrigger.LOSE_OWNER, ResourceTrigger.SETTLE_OFFLINE)
    context.conclude(procedure.subject, RunOutcome.FAILED, procedure.action)
    vm, phase = context.vm(procedure.subject), procedure.phase or Phase.PRE_CHECK
    narration = explain_failed_move(context.plan.name(vm.id), reason, vm.condition, is_vm=context.plan.is_vm(vm.id))
    context.record(narration, phase=phase, subject=vm.id, before="moving", after=vm.condition.value)
    context.call(EvaluateGroups())
    context.call(MoveNext())


def abort_movement(context: EventContext, procedure: Procedure) -> None:
    """Abort a migration whose VM is paused on an isolated node."""
    context.drop(procedure)
    context.conclude(procedure.subject, RunOutcome.FAILED, procedure.action)
    vm = context.vm(procedure.subject)
    narration = explain_abort(context.plan.name(vm.id), context.plan.name(vm.node))
    context.record(narration, phase=procedure.phase or Phase.PRE_CHECK, subject=vm.id)
    context.call(MoveNext())


def start_roll_back(context: EventContext, procedure: Procedure, reason: Message) -> None:
    """Bring a group whose resources are offline back online on the source."""
    vm_id, plan = procedure.subject, context.plan
    context.resources_do(vm_id, ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE)
    context.own(vm_id, procedure.source)
    group = context.require_group(vm_id)
    context.drop(procedure)
    stages = roll_back(plan, group, procedure.kind, source=procedure.source, memory_mib=context.vm(vm_id).assigned_mib)
    context.start(replace(procedure, stages=stages, index=-1, target=procedure.source, reserved_mib=0))
    narration = explain_rollback(plan.name(vm_id), plan.name(procedure.source), reason, is_vm=plan.is_vm(vm_id))
    phase = procedure.phase or Phase.OFFLINE
    context.record(
        narration, phase=phase, subject=vm_id, before=plan.name(procedure.target), after=plan.name(procedure.source)
    )


def roll_back_or_fail(context: EventContext, procedure: Procedure, reason: Message) -> None:
    """Roll back while the source still has the storage; otherwise the VM crashes (docs/model/migration.md)."""
    if has_storage(context.plan, context.state, procedure.subject, procedure.source):
        start_roll_back(context, procedure, reason)
        return
    with context.acting_for(context.later_action):  # a later failure has taken the storage away
        context.crash(procedure.subject)
        fail_movement(context, procedure, reason)
