"""Migration prechecks; a failed check cancels the migration and leaves the VM running."""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.engine.cluster.movement_endings import cancel
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.memory_copy import boot_node, migration_way
from designer.engine.kernel.queries import absence, can_migrate_to, destination_obstacle, movement_obstacle
from designer.engine.kernel.state import Procedure, ProcedureKind, Stage, VmCondition
from designer.engine.narration.movement import explain_host_check, explain_memory_check, explain_state_check
from designer.engine.narration.storage import wording_for_move
from designer.infrastructure.topology.down import Down
from designer.resilience.cluster.cpu_compatibility import cpu_obstacle
from designer.resilience.cluster.misfit_texts import incompatibility_text


def check_state(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that both nodes are members and the VM is running."""
    plan, state, vm_id = context.plan, context.state, procedure.subject
    problem = destination_obstacle(plan, state, procedure.target) or absence(plan, state, procedure.source)
    if problem is None and context.vm(vm_id).condition is not VmCondition.RUNNING:
        problem = msg("{vm} is not in the Running state", vm=plan.name(vm_id))
    narration = explain_state_check(plan.name(vm_id), plan.name(procedure.source), plan.name(procedure.target))
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


def check_hosts(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that the target suits the VM and, for a live migration, that a network connects the nodes."""
    plan, source, target = context.plan, procedure.source, procedure.target
    problem = host_obstacle(context, procedure.subject, target, procedure.kind)
    if problem is None and procedure.kind is not ProcedureKind.LIVE:
        return
    group = context.group(procedure.subject)
    if problem is not None and group is not None and group.is_away:
        context.put_group(replace(group, is_away=False))  # otherwise automatic failback would retry endlessly
    way = migration_way(plan, context.down, procedure.subject, source=source, target=target)
    narration = explain_host_check(plan.name(source), plan.name(target), "" if way is None else way.network.name)
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


def host_obstacle(context: EventContext, vm_id: str, target: str, kind: ProcedureKind) -> Message | None:
    """Return why the target does not suit the VM or this kind of move, or None."""
    plan, vm = context.plan, context.vm(vm_id)
    problem = incompatibility_text(plan.design, plan.nodes[target], plan.vms[vm_id])
    if problem is not None or kind is ProcedureKind.MOVE:
        return problem
    problem = cpu_obstacle(boot_node(plan, vm), plan.nodes[target])
    if problem is not None or kind is ProcedureKind.QUICK:
        return problem
    if migration_way(plan, context.down, vm_id, source=vm.node, target=target) is None:
        ends = {"source": plan.name(vm.node), "target": plan.name(target)}
        return msg("no live migration network connects {source} and {target}", **ends)
    return None


def check_memory(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that the target has room for the VM's assigned memory."""
    plan, vm_id, target = context.plan, procedure.subject, procedure.target
    memory = memory_text(context.vm(vm_id).assigned_mib)
    narration = explain_memory_check(plan.name(vm_id), plan.name(target), memory, is_vm=plan.is_vm(vm_id))
    _record_or_cancel(context, procedure, stage, narration, problem=memory_obstacle(context, vm_id, target))


def memory_obstacle(context: EventContext, vm_id: str, target: str) -> Message | None:
    """Return why the target has no room for the VM's assigned memory, or None."""
    plan, assigned_mib = context.plan, context.vm(vm_id).assigned_mib
    if can_migrate_to(plan, context.state, vm_id, target):
        return None
    return msg(
        "{node} does not have {memory} available for it", node=plan.name(target), memory=memory_text(assigned_mib)
    )


def check_storage(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that the storage can move to the target."""
    plan, vm_id, target = context.plan, procedure.subject, procedure.target
    problem = movement_obstacle(plan, context.state, vm_id, source=procedure.source, target=target)
    narration = wording_for_move(plan.design, plan.vms[vm_id]).explain_check(plan.name(vm_id), plan.name(target))
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


def _record_or_cancel(
    context: EventContext, procedure: Procedure, stage: Stage, narration: Narration, *, problem: Message | None
) -> None:
    if problem is not None:
        cancel(context, procedure, problem, phase=stage.phase)
        # Failures during the checks were deferred because the VM was migrating; apply them now.
        context.reevaluate(parts=context.down != Down())
        return
    context.record_stage(narration, stage, subject=procedure.subject)
