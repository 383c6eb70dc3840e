"""Stage handlers for VMs: memory transfer, pause, save, shutdown, boot and resume."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.group import end_in_failure, explain_change
from designer.engine.cluster.movement_endings import cancel
from designer.engine.cluster.redirection import redirect
from designer.engine.kernel.convergence import mark_if_unconverged
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.memory_copy import migration_way
from designer.engine.kernel.state import MOVEMENTS, Act, Procedure, ResourceKind, Stage, VmCondition
from designer.engine.narration.group import explain_boot, explain_running, explain_running_after_unconverged
from designer.engine.narration.movement import (
    explain_pause,
    explain_restore,
    explain_resume,
    explain_round,
    explain_save,
    explain_setup,
    explain_shutdown,
    explain_state_transfer,
)
from designer.engine.narration.restarts import explain_resource_fault
from designer.engine.narration.uplinks import unless_cut_off
from designer.engine.narration.waiting import explain_preemption
from designer.resilience.cluster.admission import share_out
from designer.resilience.cluster.cpu_compatibility import shows_same_cpu
from designer.resilience.network.migration_options import saving_percent, transport_of


def connect(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Reserve memory on the target and connect over the chosen network."""
    plan, assigned_mib = context.plan, context.vm(procedure.subject).assigned_mib
    way = migration_way(plan, context.down, procedure.subject, source=procedure.source, target=procedure.target)
    if way is None:
        ends = {"source": plan.name(procedure.source), "target": plan.name(procedure.target)}
        cancel(
            context,
            procedure,
            msg("no live migration network connects {source} and {target}", **ends),
            phase=stage.phase,
        )
        return
    context.put_procedure(replace(procedure, reserved_mib=assigned_mib, network=way.network.id))
    narration = explain_setup(
        plan.name(procedure.subject), plan.name(procedure.source), plan.name(procedure.target), assigned_mib, way=way
    )
    context.record_stage(narration, stage, subject=procedure.subject, before="running")


def send(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record one pre-copy round."""
    plan = context.plan
    narration = explain_round(
        plan.name(procedure.subject),
        plan.name(procedure.source),
        plan.name(procedure.target),
        number=stage.round,
        volume_kib=stage.volume_kib,
        transport=transport_of(plan.design),
        saving_percent=saving_percent(plan.design),
    )
    context.record_stage(narration, stage, subject=procedure.subject, before="running")


def pause(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Begin the blackout of a live migration."""
    context.vm_does(procedure.subject, VmTrigger.PAUSE)
    mark_if_unconverged(context, procedure, stage.volume_kib)
    narration = explain_pause(
        context.plan.name(procedure.subject), context.plan.name(procedure.target), stage.volume_kib
    )
    context.record_stage(narration, stage, subject=procedure.subject, before="running", after="paused")


def send_state(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Send the configuration and the device state of a paused VM, which follow its last pages."""
    narration = explain_state_transfer(context.plan.name(procedure.subject), context.plan.name(procedure.target))
    context.record_stage(narration, stage, subject=procedure.subject)


def save(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Begin the blackout of a quick migration by saving the VM's memory to disk."""
    vm_id = procedure.subject
    context.vm_does(vm_id, VmTrigger.SAVE)
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.TAKE_OFFLINE)
    narration = explain_save(context.plan.name(vm_id), context.vm(vm_id).assigned_mib)
    context.record_stage(narration, stage, subject=vm_id, before="running", after="saving")


def preempt(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Begin to save a VM that gives way to one of higher priority. The resources that depend on it go offline first."""
    plan, vm_id = context.plan, procedure.subject
    chain, others = plan.chain(vm_id), context.require_group(vm_id).online - {ResourceKind.VM}
    for dependent in others - chain.left_standing(others):
        context.resource_does(vm_id, dependent, ResourceTrigger.TAKE_OFFLINE)
        context.resource_does(vm_id, dependent, ResourceTrigger.REPORT_OFFLINE)
    context.vm_does(vm_id, VmTrigger.SAVE)
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.TAKE_OFFLINE)
    narration = explain_preemption(
        plan.name(vm_id), plan.name(procedure.source), plan.name(stage.for_vm), context.vm(vm_id).assigned_mib
    )
    context.record_stage(narration, stage, subject=vm_id, before="running", after="saving")


def shut_down(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Begin the blackout of a planned move by shutting the guest down."""
    vm_id = procedure.subject
    context.vm_does(vm_id, VmTrigger.SHUT_DOWN)
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.TAKE_OFFLINE)
    narration = explain_shutdown(context.plan.name(vm_id), is_vm=context.plan.is_vm(vm_id))
    context.record_stage(narration, stage, subject=vm_id, before="running", after="stopping")


def switch_off(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Complete a save or shutdown and report the VM resource offline."""
    vm_id = procedure.subject
    before = context.vm(vm_id).condition.value
    context.vm_does(
        vm_id, VmTrigger.SAVED if context.vm(vm_id).condition is VmCondition.SAVING else VmTrigger.SWITCHED_OFF
    )
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.REPORT_OFFLINE)
    narration = explain_change(context, vm_id, ResourceKind.VM, ResourceTrigger.REPORT_OFFLINE, phase=stage.phase)
    context.record_stage(narration, stage, subject=vm_id, before=before, after=context.vm(vm_id).condition.value)


def resume(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Record that a paused VM is about to resume on the target."""
    vm_id = procedure.subject
    context.record_stage(
        explain_resume(context.plan.name(vm_id), context.plan.name(procedure.target)), stage, subject=vm_id
    )


def restore(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Restore the saved state of a VM."""
    vm_id = procedure.subject
    context.vm_does(vm_id, VmTrigger.RESTORE)
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.BRING_ONLINE)
    vm = context.vm(vm_id)
    narration = explain_restore(context.plan.name(vm_id), context.plan.name(vm.node), vm.assigned_mib)
    context.record_stage(narration, stage, subject=vm_id, before="saved", after="starting")


def boot(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Boot a guest with its startup memory."""
    vm_id = procedure.subject
    before = context.vm(vm_id).condition.value
    _power_on(context, vm_id)
    context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.BRING_ONLINE)
    memory = context.plan.vms[vm_id].memory.startup_mib
    context.put_vm(replace(context.vm(vm_id), restarted=True, assigned_mib=memory))
    narration = explain_boot(
        context.plan.name(vm_id), context.plan.name(context.vm(vm_id).node), is_vm=context.plan.is_vm(vm_id)
    )
    context.record_stage(narration, stage, subject=vm_id, before=before, after="starting")


def run_on(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Mark the VM as running, unless its resource is faulty, and rebalance memory on both nodes."""
    vm_id = procedure.subject
    vm, group = context.vm(vm_id), context.group(vm_id)
    if vm.condition is VmCondition.STARTING and group is not None and ResourceKind.VM in group.faults:
        end_in_failure(context, procedure, ResourceKind.VM, explain_resource_fault(context, vm_id, ResourceKind.VM))
        return
    if group is not None and group.wandered and not group.faults:
        context.put_group(replace(group, wandered=0))
    if vm.condition is VmCondition.STARTING:
        context.resource_does(vm_id, ResourceKind.VM, ResourceTrigger.REPORT_ONLINE)
        context.vm_does(vm_id, VmTrigger.RUNNING)
    else:
        context.vm_does(vm_id, VmTrigger.RESUME)
    for node in dict.fromkeys((vm.node, procedure.source)):
        _rebalance_memory(context, node)
    since = context.now_us if vm.down_since_us is None else vm.down_since_us
    has_booted = any(earlier.act in {Act.BOOT, Act.RESTART_GUEST} for earlier in procedure.stages)
    kept_us = None if has_booted else context.plan.design.cluster.migration.tcp_tolerance_ms * US_PER_MS
    narration = explain_running(
        context.plan.name(vm_id), context.plan.name(vm.node), context.now_us - since, kept_us=kept_us
    )
    if vm.is_unconverged:
        narration = explain_running_after_unconverged(context.plan.name(vm_id), context.plan.name(vm.node))
    narration = unless_cut_off(context, vm_id, narration)
    context.record_stage(narration, stage, subject=vm_id, before=vm.condition.value, after="running")
    if procedure.kind in MOVEMENTS:
        redirect(context, stage.phase)


def restart_guest(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Reboot a crashed guest on the same node."""
    context.resource_does(procedure.subject, ResourceKind.VM, ResourceTrigger.BRING_ONLINE)
    _power_on(context, procedure.subject)
    context.put_vm(replace(context.vm(procedure.subject), restarted=True))
    narration = explain_boot(
        context.plan.name(procedure.subject),
        context.plan.name(procedure.source),
        is_vm=context.plan.is_vm(procedure.subject),
    )
    context.record_stage(narration, stage, subject=procedure.subject, before="failed", after="starting")


def _power_on(context: EventContext, vm_id: str) -> None:
    """Boot the VM, which takes on the CPU features of its present node."""
    context.vm_does(vm_id, VmTrigger.BOOT)
    vm, nodes = context.vm(vm_id), context.plan.nodes
    as_designed = shows_same_cpu(nodes[vm.node], nodes[context.plan.vms[vm_id].node])
    context.put_vm(replace(vm, booted_on="" if as_designed else vm.node))


def _rebalance_memory(context: EventContext, node_id: str) -> None:
    """Rebalance a node's Dynamic Memory among its running VMs that are not migrating."""
    plan = context.plan
    if not plan.has_dynamic_memory:
        return
    moving = {procedure.subject for procedure in plan.procedures.of_kind(context.state, *MOVEMENTS)}
    residents = plan.residents.on(context.state, node_id)
    here = tuple(plan.vms[vm.id] for vm in residents if vm.condition is VmCondition.RUNNING)
    if node_id not in plan.nodes or not any(vm.memory.is_dynamic for vm in here):
        return
    for share in share_out(plan.nodes[node_id], here):
        if share.vm not in moving and context.vm(share.vm).assigned_mib != share.assigned_mib:
            context.put_vm(replace(context.vm(share.vm), assigned_mib=share.assigned_mib))
