"""Shut a VM down cleanly, and start it again.

The cluster starts a clustered VM as after a failure, once nothing holds it off. Any other VM boots where it is.
"""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.placement import failover_options, paused_hosts, with_room
from designer.engine.cluster.restart_policy import release
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.queries import (
    absence,
    can_start_on,
    has_storage,
    pause_obstacle,
    regroup_obstacle,
    silence,
    storage_case,
)
from designer.engine.kernel.state import (
    ON_A_NODE,
    Act,
    NodeStatus,
    Phase,
    Procedure,
    ProcedureKind,
    Stage,
    VmCondition,
)
from designer.engine.narration.group import explain_boot, explain_running
from designer.engine.narration.maintenance import (
    explain_guest_off,
    explain_guest_stop,
    explain_start_request,
    explain_stop_without_disks,
)
from designer.engine.narration.uplinks import unless_cut_off
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.failover.durations import stop_us

_BUSY = msg("another operation on it is in progress")


def why_vm_stays_on(context: EventContext, vm_id: str) -> Message | None:
    """Return why the VM cannot be shut down now, or None if it can."""
    if context.vm(vm_id).condition is not VmCondition.RUNNING:
        return silence(context.plan, context.state, (context.vm(vm_id).node,)) or msg("it is not running")
    return _BUSY if context.procedure_of(vm_id) is not None else None


def shut_down_vm(context: EventContext, vm_id: str) -> None:
    """Shut the VM down and keep it off."""
    context.put_vm(replace(context.vm(vm_id), is_shut_down=True))
    stop_vm(context, vm_id)


def stop_vm(context: EventContext, vm_id: str) -> None:
    """Shut a running VM down. Unless it is held off, the cluster then starts it wherever it can."""
    plan, node_id = context.plan, context.vm(vm_id).node
    stages = (
        Stage(Phase.OFFLINE, Act.STOP_GUEST, stop_us(plan.design, plan.vms[vm_id])),
        Stage(Phase.OFFLINE, Act.GUEST_STOPPED),
    )
    context.start(Procedure(0, ProcedureKind.GUEST_POWER, vm_id, node_id, node_id, stages))


def stop_guest(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Handle the stage in which the guest begins to shut down."""
    plan, vm = context.plan, context.vm(procedure.subject)
    if vm.condition is not VmCondition.RUNNING:
        context.drop(procedure)  # a failure at this very instant
        context.reevaluate()
        return
    context.vm_does(vm.id, VmTrigger.SHUT_DOWN)
    narration = explain_guest_stop(
        plan.name(vm.id), plan.name(vm.node), is_vm=plan.is_vm(vm.id), is_requested=vm.is_shut_down
    )
    context.record_stage(narration, stage, subject=vm.id, before="running", after="stopping")


def end_guest_stop(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Handle the stage in which the guest has shut down: the VM is off, and its group goes offline.

    A guest that has lost its disks meanwhile cannot finish, and is turned off.
    """
    vm_id = procedure.subject
    if context.vm(vm_id).condition is not VmCondition.STOPPING:
        return  # it has crashed meanwhile
    if not has_storage(context.plan, context.state, vm_id, procedure.source):
        context.crash(vm_id)
        narration = explain_stop_without_disks(context.plan.name(vm_id))
        context.record_stage(narration, stage, subject=vm_id, before="stopping", after="failed")
        context.reevaluate()
        return
    context.vm_does(vm_id, VmTrigger.SWITCHED_OFF)
    context.resources_do(vm_id, ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE)
    if (group := context.group(vm_id)) is not None:
        release(context, group)
    narration = explain_guest_off(context.plan.name(vm_id))
    context.record_stage(narration, stage, subject=vm_id, before="stopping", after="off")


def why_vm_stays_off(context: EventContext, vm_id: str) -> Message | None:
    """Return why the VM cannot be started now, or None if it can."""
    vm, group = context.vm(vm_id), context.group(vm_id)
    if context.procedure_of(vm_id) is not None:
        return _BUSY
    if vm.condition in ON_A_NODE:
        is_paused, node = vm.condition is VmCondition.PAUSED_CRITICAL, context.plan.name(vm.node)
        return (
            msg("it is paused on {node}", node=node) if is_paused else msg("it is already running on {node}", node=node)
        )
    if vm.is_held_off:
        return msg("{node} cannot run it", node=context.plan.name(vm.node))
    if group is None:
        return why_not_booted(context, vm_id)
    if not context.state.quorum.active_members:
        return msg("the cluster has no quorum")
    if unsettled := regroup_obstacle(context.plan, context.state):
        return unsettled
    if group.faults:
        return msg("{resource} has failed", resource=context.plan.resource_name(vm_id, group.faults[0]))
    return None if _host_for(context, vm_id) else _why_without_host(context, vm_id)


def why_not_booted(context: EventContext, vm_id: str) -> Message | None:
    """Return why a VM without a cluster group cannot boot, or None if it can.

    It needs only its own node, whether or not that is a cluster member.
    """
    plan, state, node = context.plan, context.state, context.state.node(context.vm(vm_id).node)
    if node.condition is NodeStatus.DOWN:
        return absence(plan, state, node.id)
    if node.is_stopping:
        return pause_obstacle(plan, state, node.id)
    if not has_storage(plan, state, vm_id, node.id):
        return msg("{node} cannot reach its disks", node=plan.name(node.id))
    if not can_start_on(plan, state, vm_id, node.id):
        return msg("{node} has no room for it", node=plan.name(node.id))
    return None


def _why_without_host(context: EventContext, vm_id: str) -> Message:
    plan, case = context.plan, storage_case(context.plan, context.state)
    if paused := paused_hosts(context, case, vm_id):
        return msg("{node} is paused", node=plan.name(paused[0]))
    ways = [way for way in failover_options(context, case, vm_id) if way.effort < FailoverKind.MANUAL_SWAP]
    return msg("no server has room for it") if ways else msg("no server can use its disks")


def _host_for(context: EventContext, vm_id: str) -> str | None:
    """Return the VM's own node if that can start it, or else the best other one."""
    ways = with_room(context, failover_options(context, storage_case(context.plan, context.state), vm_id), vm_id)
    ready = [way for way in ways if way.effort < FailoverKind.MANUAL_SWAP]
    ready.sort(key=lambda way: (way.node, way.effort) != (context.vm(vm_id).node, FailoverKind.LOCAL))
    return ready[0].node if ready else None


def start_vm(context: EventContext, vm_id: str) -> None:
    """Start a VM by hand. A group moves offline first, so that this counts as no failover."""
    plan, vm, group = context.plan, context.vm(vm_id), context.group(vm_id)
    context.put_vm(replace(vm, is_shut_down=False, waits_for=None))
    if group is None:
        boot_vm(context, vm_id)
        return
    release(context, group)
    node_id = _host_for(context, vm_id) or vm.node
    context.resources_do(vm_id, ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE)
    context.own(vm_id, node_id)
    context.record(explain_start_request(plan.name(vm_id), plan.name(node_id)), phase=Phase.MANUAL, subject=vm_id)
    context.reevaluate(parts=False)


def boot_vm(context: EventContext, vm_id: str) -> None:
    """Boot a VM where it is. It has no cluster group, or has just been restored."""
    node_id = context.vm(vm_id).node
    stages = (
        Stage(Phase.RESTART, Act.START_GUEST, context.plan.start_us(vm_id)),
        Stage(Phase.RESTART, Act.GUEST_STARTED),
    )
    context.start(Procedure(0, ProcedureKind.GUEST_POWER, vm_id, node_id, node_id, stages))


def start_guest(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Handle the stage in which the VM of :func:`boot_vm` begins to boot."""
    plan, vm = context.plan, context.vm(procedure.subject)
    if vm.condition in ON_A_NODE or why_not_booted(context, vm.id) is not None:
        context.drop(procedure)  # a failure at this very instant
        return
    context.vm_does(vm.id, VmTrigger.BOOT)
    context.put_vm(replace(context.vm(vm.id), restarted=True, assigned_mib=plan.vms[vm.id].memory.startup_mib))
    narration = explain_boot(plan.name(vm.id), plan.name(vm.node), is_vm=plan.is_vm(vm.id))
    context.record_stage(narration, stage, subject=vm.id, before=vm.condition.value, after="starting")


def end_guest_start(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Handle the stage in which the VM of :func:`boot_vm` has booted and runs."""
    plan, vm = context.plan, context.vm(procedure.subject)
    if vm.condition is not VmCondition.STARTING:
        return  # it has crashed meanwhile
    context.resources_do(vm.id, ResourceTrigger.BRING_ONLINE, ResourceTrigger.REPORT_ONLINE)
    context.vm_does(vm.id, VmTrigger.RUNNING)
    outage_us = context.now_us - (vm.down_since_us or 0)
    narration = explain_running(plan.name(vm.id), plan.name(vm.node), outage_us, kept_us=None)
    narration = unless_cut_off(context, vm.id, narration)
    context.record_stage(narration, stage, subject=vm.id, before="starting", after="running")
    # Its storage may have failed during the boot. Looking at all pairs for each of 1,000 restored VMs would be slow.
    is_known_to_have_storage = vm.id in plan.group_index and has_storage(plan, context.state, vm.id, vm.node)
    context.reevaluate(parts=not is_known_to_have_storage)


def boot_unclustered(context: EventContext, node_ids: tuple[str, ...]) -> None:
    """Boot the VMs without a group that went down with these nodes, as Hyper-V's automatic start action does."""
    for vm in context.with_same_cause(context.state.vms):
        was_running = vm.node in node_ids and vm.down_since_us is not None and not vm.is_shut_down
        if was_running and vm.id not in context.plan.group_index and why_vm_stays_off(context, vm.id) is None:
            boot_vm(context, vm.id)
