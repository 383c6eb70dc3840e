"""Guest OS crashes: the VM restarts on the same node, and a migration in progress fails."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.engine.cluster.restart_policy import apply_restart_policy, take_down_with
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import MoveNext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.queries import has_storage
from designer.engine.kernel.state import (
    MOVEMENTS,
    ON_A_NODE,
    Act,
    NodeStatus,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    ResourceStatus,
    Stage,
)
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.faults import explain_guest_crash
from designer.engine.narration.movement import explain_failed_move
from designer.engine.operations.replication import disk_restart_stages


def crash_guests(context: EventContext, vm_ids: tuple[str, ...]) -> None:
    """Crash guests: each restarts locally while attempts remain, then fails over (docs/model/failover.md).

    Only the VM resource and its dependents go down; the disk and configuration are unaffected.
    """
    cause = context.cause
    for vm_id in vm_ids:
        before, group = context.vm(vm_id), context.group(vm_id)
        if before.condition not in ON_A_NODE:
            continue
        context.vm_does(vm_id, VmTrigger.CRASH)
        context.cause = cause
        narration = explain_guest_crash(context.plan.name(vm_id), is_vm=context.plan.is_vm(vm_id))
        context.record(narration, phase=Phase.DETECT, subject=vm_id, before=before.condition.value, after="failed")
        if group is None:
            context.drop_guest_power(vm_id)
            continue
        if _end_stop(context, vm_id) or context.state.node(before.node).condition is NodeStatus.ISOLATED:
            context.crash(vm_id)  # no restart here: it was to stop anyway, or it is unmonitored
            continue
        busy = context.procedure_of(vm_id)
        if busy is not None and busy.kind in MOVEMENTS:
            _end_movement(context, busy)
        elif busy is not None:
            context.drop(busy)
        resource = group.resource(ResourceKind.VM)
        is_up = resource is None or resource.status is not ResourceStatus.OFFLINE
        if is_up:
            take_down_with(context, vm_id, ResourceKind.VM)
        if not has_storage(context.plan, context.state, vm_id, before.node) and context.procedure_of(vm_id) is None:
            _try_disk(context, vm_id)
        elif is_up:
            apply_restart_policy(context, vm_id, ResourceKind.VM)


def _end_stop(context: EventContext, vm_id: str) -> bool:
    """End the saving of a displaced VM, or a shutdown on request; return whether there was one."""
    busy, vm = context.procedure_of(vm_id), context.vm(vm_id)
    if busy is None or not (vm.is_shut_down or (busy.is_preemption and vm.node == busy.source)):
        return False
    context.drop(busy)
    return True


def _try_disk(context: EventContext, vm_id: str) -> None:
    """Handle a crashed guest without storage as a disk failure, since it cannot restart on the same node."""
    node = context.vm(vm_id).node
    wait, *rest = disk_restart_stages(context, vm_id, node)
    stages = (replace(wait, trigger=None), *rest)
    context.start(Procedure(0, ProcedureKind.RESTART, vm_id, node, node, stages))


def _end_movement(context: EventContext, movement: Procedure) -> None:
    """Fail the migration of a VM whose memory state is lost (docs/model/migration.md).

    If the group has already moved to the target, its storage follows and the VM boots there. Otherwise the group stays
    on its current node.
    """
    vm_id = movement.subject
    group = context.group(vm_id)
    resource = None if group is None else group.resource(ResourceKind.VM)
    is_off = resource is not None and resource.status is ResourceStatus.OFFLINE
    context.conclude(vm_id, RunOutcome.FAILED, movement.action)
    if is_off and context.vm(vm_id).node == movement.target:
        context.put_procedure(_as_restart(context, movement))
    else:
        context.drop(movement)
        _settle_pending(context, vm_id)
    reason = msg("{vm} is not in the Running state", vm=context.plan.name(vm_id))
    narration = explain_failed_move(context.plan.name(vm_id), reason, is_vm=context.plan.is_vm(vm_id))
    phase = movement.phase or Phase.PRE_CHECK
    context.record(narration, phase=phase, subject=vm_id, before="moving", after=context.vm(vm_id).condition.value)
    context.call(MoveNext())


def _as_restart(context: EventContext, movement: Procedure) -> Procedure:
    """Turn the rest of the migration into a restart: a boot replaces the resume."""
    done, to_come = movement.stages[: movement.index + 1], movement.stages[movement.index + 1 :]
    storage = tuple(stage for stage in to_come if stage.pair is not None or _carries_vm(stage))
    boot = context.plan.start_us(movement.subject)
    stages = (*done, *storage, Stage(Phase.RESTART, Act.BOOT, boot), Stage(Phase.RESTART, Act.RUNNING))
    return replace(movement, kind=ProcedureKind.RESTART, stages=stages, reserved_mib=0, network="", rate_bps=0)


def _carries_vm(stage: Stage) -> bool:
    return stage.phase is not Phase.CLEAN_UP and stage.resource not in {None, ResourceKind.VM}


def _settle_pending(context: EventContext, vm_id: str) -> None:
    """Take pending resources offline; online resources stay online."""
    for key in context.plan.chain(vm_id).downwards:
        resource = context.require_group(vm_id).resource(key)
        if resource is None or key == ResourceKind.VM:
            continue
        if resource.status is ResourceStatus.ONLINE_PENDING:
            context.resource_does(vm_id, key, ResourceTrigger.TAKE_OFFLINE)
        if resource.status in {ResourceStatus.ONLINE_PENDING, ResourceStatus.OFFLINE_PENDING}:
            context.resource_does(vm_id, key, ResourceTrigger.REPORT_OFFLINE)
