"""Stage handlers for groups: resources go online and offline, and ownership moves."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.cluster.movement_endings import roll_back_or_fail, start_roll_back
from designer.engine.cluster.pausing import continue_on_volumes
from designer.engine.cluster.restart_policy import fail_resource
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import MoveNext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.pending_timeout import is_deadlock, limit_us
from designer.engine.kernel.queries import destination_obstacle, has_storage, is_up, planned_obstacle
from designer.engine.kernel.restart_limits import with_failover
from designer.engine.kernel.state import (
    MOVEMENTS,
    ON_A_NODE,
    Act,
    GroupState,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    ResourceStatus,
    Stage,
    VmCondition,
)
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.group import (
    explain_group_offline,
    explain_owner_change,
    explain_resource_change,
    explain_termination,
    status_text,
)
from designer.engine.narration.restarts import explain_resource_fault


def move_resource(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Apply the stage's transition to a resource, or fail the resource if it is faulty."""
    assert stage.resource is not None
    assert stage.trigger is not None
    plan, vm_id = context.plan, procedure.subject
    group = context.require_group(vm_id)
    before = next(resource.status for resource in group.resources if resource.kind == stage.resource)
    trigger = ResourceTrigger(stage.trigger)
    if _is_skipped(context, group, stage.resource, trigger):
        return
    if trigger is ResourceTrigger.REPORT_ONLINE and stage.resource in group.faults:
        _fail_while_pending(context, procedure, stage.resource, explain_resource_fault(context, vm_id, stage.resource))
        return
    status = context.resource_does(vm_id, stage.resource, trigger)
    name = plan.resource_name(vm_id, stage.resource)
    narration = explain_change(context, vm_id, stage.resource, trigger, phase=stage.phase)
    old, new = status_text(name, before), status_text(name, status)
    context.record_stage(narration, stage, subject=vm_id, before=old, after=new)
    if stage.resource == ResourceKind.CONFIGURATION and trigger is ResourceTrigger.BRING_ONLINE:
        continue_on_volumes(context, procedure)


def explain_change(context: EventContext, vm_id: str, key: str, trigger: ResourceTrigger, *, phase: Phase) -> Narration:
    """Explain a transition of a resource on the node that owns its group."""
    plan = context.plan
    vm, node, name = plan.name(vm_id), plan.name(context.require_group(vm_id).owner), plan.resource_name(vm_id, key)
    return explain_resource_change(vm, node, key, trigger, phase=phase, name=name, is_vm=plan.is_vm(vm_id))


def _is_skipped(context: EventContext, group: GroupState, key: str, trigger: ResourceTrigger) -> bool:
    """Whether to skip the transition: the resource is already in that state, or its dependencies are not online."""
    resource = group.resource(key)
    assert resource is not None
    if trigger is ResourceTrigger.BRING_ONLINE:
        is_online_already = resource.status is ResourceStatus.ONLINE
        return is_online_already or not context.plan.chain(group.vm).admits(key, group.online)
    return trigger is ResourceTrigger.REPORT_ONLINE and resource.status is not ResourceStatus.ONLINE_PENDING


def _fail_while_pending(
    context: EventContext, procedure: Procedure, key: str, narration: Narration, *, is_late: bool = False
) -> None:
    """Fail a resource that is coming online; the procedure continues if the VM does not depend on it."""
    vm_id = procedure.subject
    group = context.require_group(vm_id)
    later_resources = {
        stage.resource for stage in procedure.stages[procedure.index + 1 :] if stage.resource is not None
    }
    if any(stage.act is Act.RUNNING for stage in procedure.stages[procedure.index + 1 :]):
        later_resources.add(ResourceKind.VM)
    wanted = (later_resources | group.online) - {key}
    if key != ResourceKind.VM and ResourceKind.VM in context.plan.chain(vm_id).left_standing(wanted):
        _fail_attempt(context, vm_id, key, narration, phase=procedure.phase or Phase.RESTART)
        return
    end_in_failure(context, procedure, key, narration, is_late=is_late)


def _fail_attempt(context: EventContext, vm_id: str, key: str, narration: Narration, *, phase: Phase) -> None:
    context.resource_does(vm_id, key, ResourceTrigger.FAIL)
    name = context.plan.resource_name(vm_id, key)
    before, after = status_text(name, ResourceStatus.ONLINE_PENDING), status_text(name, ResourceStatus.FAILED)
    context.record(narration, phase=phase, subject=vm_id, before=before, after=after)


def end_in_failure(
    context: EventContext, procedure: Procedure, key: str, saying: Narration, *, is_late: bool = False
) -> None:
    """End a procedure because a required resource has failed on the target.

    A paused VM is rolled back while the source still has the storage; otherwise it crashes (docs/model/migration.md).
    """
    vm_id, plan, state = procedure.subject, context.plan, context.state
    if procedure.kind in MOVEMENTS:
        source_can_host = is_up(state, procedure.source) and has_storage(plan, state, vm_id, procedure.source)
        starting = context.vm(vm_id).condition is VmCondition.STARTING
        if source_can_host and not starting and not procedure.is_rollback:
            _fail_attempt(context, vm_id, key, saying, phase=procedure.phase or Phase.ONLINE)
            name = plan.resource_name(vm_id, key)
            reason = msg("{resource} did not come online on {node}", resource=name, node=plan.name(procedure.target))
            start_roll_back(context, procedure, reason)
            return
        if context.vm(vm_id).condition in ON_A_NODE:
            context.vm_does(vm_id, VmTrigger.CRASH)
        context.conclude(vm_id, RunOutcome.FAILED, procedure.action)
        context.call(MoveNext())
    context.drop(procedure)
    fail_resource(context, vm_id, key, saying, phase=procedure.phase or Phase.RESTART, is_late=is_late)
    context.reevaluate()


def terminate(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Terminate a resource whose pending timeout has expired; one going offline still ends up offline.

    See docs/model/failover.md.
    """
    assert stage.resource is not None
    vm_id, key, plan = procedure.subject, stage.resource, context.plan
    group = context.require_group(vm_id)
    resource = group.resource(key)
    if resource is None or resource.status not in {ResourceStatus.ONLINE_PENDING, ResourceStatus.OFFLINE_PENDING}:
        return  # it was skipped because its dependencies are not online
    name = plan.resource_name(vm_id, key)
    settings = plan.chain(vm_id).settings[key]
    narration = explain_termination(
        plan.name(vm_id),
        plan.name(group.owner),
        name,
        limit_us=limit_us(settings),
        deadlock=is_deadlock(settings),
        online=stage.trigger == ResourceTrigger.BRING_ONLINE.value,
    )
    if stage.trigger == ResourceTrigger.BRING_ONLINE.value:
        _fail_while_pending(context, procedure, key, narration, is_late=True)
        return
    context.resource_does(vm_id, key, ResourceTrigger.FAIL)
    status = context.resource_does(vm_id, key, ResourceTrigger.TAKE_OFFLINE)
    context.record(
        narration,
        phase=stage.phase,
        subject=vm_id,
        before=status_text(name, ResourceStatus.OFFLINE_PENDING),
        after=status_text(name, status),
    )


def take_down_rest(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Take the remaining and failed resources offline, so that the group can change owner."""
    vm_id, plan = procedure.subject, context.plan
    context.resources_do(vm_id, ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE)
    context.record(
        explain_group_offline(plan.name(vm_id), plan.name(procedure.source)), phase=stage.phase, subject=vm_id
    )


def hand_over(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Move the group to the stage's node, or roll back if that node cannot take it."""
    assert stage.node is not None
    plan, vm_id, state = context.plan, procedure.subject, context.state
    group = context.require_group(vm_id)
    if procedure.kind in MOVEMENTS:
        problem = destination_obstacle(plan, state, stage.node) or planned_obstacle(plan, state, vm_id, stage.node)
        if problem is not None:
            roll_back_or_fail(context, procedure, problem)
            return
    if group.owner == stage.node:
        return
    context.own(vm_id, stage.node)
    moved = replace(context.require_group(vm_id), left_by="", held_by="", held_since_us=0)
    if procedure.kind is ProcedureKind.RESTART:
        context.put_group(with_failover(plan, moved, context.now_us))
    else:
        context.put_group(replace(moved, is_away=False))
    before, after = plan.name(group.owner), plan.name(stage.node)
    context.record_stage(
        explain_owner_change(plan.name(vm_id), before, after), stage, subject=vm_id, before=before, after=after
    )
