"""Restart attempts of a failed resource, on the same node and then on another node of the same array."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.cluster.pausing import pause_instead, turn_off
from designer.engine.cluster.restart_policy import fail_resource, hold, take_down_with
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EvaluateGroups, EvaluateStorage
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.queries import has_storage, is_up
from designer.engine.kernel.restart_limits import with_failover, with_restart
from designer.engine.kernel.state import (
    Act,
    Phase,
    Procedure,
    ResourceKind,
    ResourceStatus,
    Stage,
    StageTag,
    VmCondition,
    Waiting,
)
from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.faults import explain_stall
from designer.engine.narration.group import (
    explain_disk_back,
    explain_given_up,
    explain_left_failed,
    explain_no_service,
    explain_restarts_over,
    explain_service_restart,
    explain_stop,
    status_text,
)
from designer.engine.narration.pausing import TIMED_OUT
from designer.engine.narration.restarts import explain_resource_fault, explain_resource_retry
from designer.model.workload import RestartAction


def stall(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Stall a VM on its disk until the I/O timeout."""
    vm_id = procedure.subject
    context.vm_does(vm_id, VmTrigger.STALL)
    narration = explain_stall(context.plan.name(vm_id), context.plan.name(procedure.source))
    context.record_stage(narration, stage, subject=vm_id, before="running", after="stalled")


def storage_is_back(context: EventContext, procedure: Procedure) -> bool:
    return has_storage(context.plan, context.state, procedure.subject, context.vm(procedure.subject).node)


def recover_disk(context: EventContext, procedure: Procedure) -> None:
    """End the restart attempts because the failed disk responds again, so the group can come online."""
    vm_id, name = procedure.subject, context.plan.name
    context.drop(procedure)
    _fail_pending_attempt(context, vm_id, ResourceKind.DISK)
    _take_down(context, vm_id, failed=None)
    narration = explain_disk_back(name(vm_id), name(context.vm(vm_id).node))
    context.record(narration, phase=Phase.RESTART, subject=vm_id, before="failed")
    context.call(EvaluateGroups())


def fail_or_pause(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Fail the resource and take its dependents down; from Windows Server 2016 on, a VM on a CSV is paused first."""
    vm_id, plan = procedure.subject, context.plan
    if stage.trigger == StageTag.FAULT:
        group = context.group(vm_id)
        if group is not None and stage.resource is not None and stage.resource in group.faults:
            narration = explain_resource_fault(context, vm_id, stage.resource)
            fail_resource(context, vm_id, stage.resource, narration, phase=Phase.DETECT)
        context.call(EvaluateStorage(parts=True))
        return
    if context.vm(vm_id).condition is VmCondition.PAUSED_CRITICAL:
        turn_off(context, vm_id, TIMED_OUT)
        return
    if pause_instead(context, procedure):
        return
    context.vm_does(vm_id, VmTrigger.CRASH)
    kind = ResourceKind(stage.resource or ResourceKind.DISK)
    _take_down(context, vm_id, failed=kind)
    why = msg("The I/O timeout has expired, and the resource reports failure.")
    if kind is ResourceKind.ENABLER:
        why = msg("The service does not respond to the cluster's health check, so the resource has failed.")
    narration = explain_stop(
        plan.name(vm_id),
        msg("{resource} of {vm} has failed; its dependents go offline", resource=kind.value, vm=plan.name(vm_id)),
        why,
        StepKind.RESOURCE_FAILED,
    )
    context.record(
        narration,
        phase=stage.phase,
        subject=vm_id,
        before=status_text(kind, ResourceStatus.ONLINE),
        after=status_text(kind, ResourceStatus.FAILED),
    )


def _take_down(context: EventContext, vm_id: str, *, failed: ResourceKind | None) -> None:
    """Take the dependents of ``failed`` offline, or the whole group if there is no such resource."""
    group = context.group(vm_id)
    if group is None:
        return
    # On a CSV the group has no disk resource: the guest loses its files, and the other resources follow.
    if failed is not None and group.resource(failed) is not None:
        take_down_with(context, vm_id, failed)
        return
    for key in context.plan.chain(vm_id).downwards:
        status = context.resource_does(vm_id, key, ResourceTrigger.TAKE_OFFLINE)
        if status is ResourceStatus.OFFLINE_PENDING:
            context.resource_does(vm_id, key, ResourceTrigger.REPORT_OFFLINE)


def try_again(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Retry a resource on the same node or another node of the same array; do nothing if that node is unavailable."""
    vm_id, plan = procedure.subject, context.plan
    group, kind = context.group(vm_id), ResourceKind(stage.resource or ResourceKind.DISK)
    if group is None or group.resource(kind) is None:
        return
    if stage.node is None or not is_up(context.state, stage.node):
        return
    if stage.node != group.owner and not context.state.node(stage.node).accepts_groups:
        return
    _fail_pending_attempt(context, vm_id, kind)
    if stage.node != group.owner:
        _take_down(context, vm_id, failed=None)
        context.own(vm_id, stage.node)
        context.put_group(with_failover(plan, context.require_group(vm_id), context.now_us))
        _bring_providers(context, vm_id, kind)
    else:
        context.put_group(with_restart(context.require_group(vm_id), kind, context.now_us))
    if not plan.chain(vm_id).admits(kind, context.require_group(vm_id).online):
        return  # one of its dependencies has failed too
    context.resource_does(vm_id, kind, ResourceTrigger.BRING_ONLINE)
    narration = explain_resource_retry(kind.value, plan.name(vm_id), plan.name(stage.node))
    before, after = status_text(kind, ResourceStatus.FAILED), status_text(kind, ResourceStatus.ONLINE_PENDING)
    context.record_stage(narration, stage, subject=vm_id, before=before, after=after)


def restart_service(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Restart a resource's service while the resource and its dependents stay online."""
    assert stage.resource is not None
    vm_id, name = procedure.subject, context.plan.name
    group = context.require_group(vm_id)
    context.put_group(with_restart(group, stage.resource, context.now_us))
    label = status_text(stage.resource, ResourceStatus.ONLINE)
    context.record_stage(
        explain_service_restart(name(vm_id), name(procedure.source)), stage, subject=vm_id, before=label
    )


def _bring_providers(context: EventContext, vm_id: str, key: str) -> None:
    """Bring the dependencies of a resource online, providers first."""
    chain = context.plan.chain(vm_id)
    for provider in chain.upwards:
        group = context.require_group(vm_id)
        needed = provider in chain.providers_of(key) and provider not in group.faults
        if needed and provider not in group.online and chain.admits(provider, group.online):
            context.resource_does(vm_id, provider, ResourceTrigger.BRING_ONLINE)
            context.resource_does(vm_id, provider, ResourceTrigger.REPORT_ONLINE)


def _fail_pending_attempt(context: EventContext, vm_id: str, kind: ResourceKind) -> None:
    """Fail an online attempt that is still pending."""
    group = context.group(vm_id)
    resource = None if group is None else group.resource(kind)
    if resource is not None and resource.status is ResourceStatus.ONLINE_PENDING:
        context.resource_does(vm_id, kind, ResourceTrigger.FAIL)


def end_tries(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """End the restart attempts: the group fails over or stays failed."""
    vm_id, kind = procedure.subject, ResourceKind(stage.resource or ResourceKind.DISK)
    _fail_pending_attempt(context, vm_id, kind)
    if _leave_failed_if_no_failover(context, vm_id, kind):
        return
    _take_down(context, vm_id, failed=None)
    name = context.plan.name
    only_here = all(attempt.node == procedure.source for attempt in procedure.stages if attempt.act is Act.RETRY)
    narration = (
        explain_restarts_over(name(vm_id), name(procedure.source)) if only_here else explain_given_up(name(vm_id))
    )
    if kind is ResourceKind.ENABLER:
        narration = explain_no_service(name(vm_id), name(context.vm(vm_id).node))
    context.record(narration, phase=stage.phase, subject=vm_id, before="failed")


def _leave_failed_if_no_failover(context: EventContext, vm_id: str, kind: ResourceKind) -> bool:
    """Leave the group failed on its node if the resource's restart action excludes failover; return whether it did."""
    group = context.group(vm_id)
    settings = None if group is None else context.plan.chain(vm_id).settings.get(kind)
    if group is None or settings is None or settings.restart_action is RestartAction.FAIL_OVER:
        return False
    hold(context, group, kind)
    context.put_vm(replace(context.vm(vm_id), waits_for=Waiting.RESTARTS))
    narration = explain_left_failed(
        context.plan.name(vm_id), context.plan.resource_name(vm_id, kind), context.plan.name(group.owner)
    )
    context.record(narration, phase=Phase.RESTART, subject=vm_id, before="failed")
    return True
