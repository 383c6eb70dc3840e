"""Migration prechecks; a failed check cancels the migration and leaves the VM running."""

from dataclasses import replace

from designer.base.texts import Message, msg
from designer.base.units import memory_text
from designer.engine.cluster.movement_endings import cancel
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.memory_copy import boot_node, migration_way
from designer.engine.kernel.queries import is_up, movement_obstacle, vms_on
from designer.engine.kernel.state import Procedure, ProcedureKind, Stage, VmCondition
from designer.engine.narration.movement import explain_host_check, explain_memory_check, explain_state_check
from designer.engine.narration.storage import wording_for_move
from designer.resilience.cluster.admission import can_receive
from designer.resilience.cluster.cpu_compatibility import cpu_obstacle
from designer.resilience.cluster.misfit_texts import incompatibility_text
from designer.topology.down import Down


def check_state(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that both nodes are members and the VM is running."""
    vm, target = procedure.subject, procedure.target
    name = context.plan.name
    problem = None
    if not is_up(context.state, target):
        problem = msg("{node} is not currently a cluster member", node=name(target))
    elif not is_up(context.state, procedure.source):
        problem = msg("{node} is not currently a cluster member", node=name(procedure.source))
    elif context.vm(vm).condition is not VmCondition.RUNNING:
        problem = msg("{vm} is not in the Running state", vm=name(vm))
    narration = explain_state_check(name(vm), name(procedure.source), name(target))
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


def check_hosts(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that the target suits the VM and, for a live migration, that a network connects the nodes."""
    plan, source, target = context.plan, procedure.source, procedure.target
    first, second = plan.nodes[source], plan.nodes[target]
    problem = incompatibility_text(plan.design, second, plan.vms[procedure.subject])
    if problem is None and procedure.kind not in {ProcedureKind.LIVE, ProcedureKind.QUICK}:
        return
    problem = problem or cpu_obstacle(boot_node(plan, context.vm(procedure.subject)), second)
    group = context.group(procedure.subject)
    if problem is not None and group is not None and group.is_away and procedure.kind is ProcedureKind.QUICK:
        context.put_group(replace(group, is_away=False))  # otherwise automatic failback would retry endlessly
    if procedure.kind is ProcedureKind.QUICK and problem is None:
        return
    way = migration_way(plan, context.down, procedure.subject, source=source, target=target)
    if problem is None and way is None:
        problem = msg("no live migration network connects {source} and {target}", source=first.name, target=second.name)
    narration = explain_host_check(first.name, second.name, "" if way is None else way.network.name)
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


def check_memory(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Check that the target has room for the VM's assigned memory."""
    plan, vm_id, target = context.plan, procedure.subject, procedure.target
    held = context.vm(vm_id).assigned_mib
    running = vms_on(plan, context.state, target, without=vm_id)
    problem = None
    if not can_receive(plan.nodes[target], running, plan.vms[vm_id], held):
        problem = msg(
            "{node} does not have {memory} available for it", node=plan.name(target), memory=memory_text(held)
        )
    narration = explain_memory_check(plan.name(vm_id), plan.name(target), memory_text(held), is_vm=plan.is_vm(vm_id))
    _record_or_cancel(context, procedure, stage, narration, problem=problem)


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
