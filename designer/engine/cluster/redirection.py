"""CSV redirected access: another node carries the I/O of a VM whose node has no path to its volume."""

from msgspec.structs import replace

from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import new_carriers
from designer.engine.kernel.state import Phase, VmCondition
from designer.engine.narration.redirection import explain_direct_access, explain_other_carrier, explain_redirection


def redirect(context: EventContext, phase: Phase = Phase.DETECT) -> None:
    """Update the node through which each VM on a CSV accesses it, and record the changes.

    A planned move passes its own ``phase``; any other change is the cluster's reaction to a fault or a repair.
    """
    for vm_id, through in context.with_same_cause(new_carriers(context.plan, context.state).items()):
        vm = context.vm(vm_id)
        context.put_vm(replace(vm, through=through))
        if vm.condition is VmCondition.RUNNING:
            _record_change(context, vm_id, phase, before=vm.through, through=through)


def _record_change(context: EventContext, vm_id: str, phase: Phase, *, before: str, through: str) -> None:
    vm, name = context.vm(vm_id), context.plan.name
    if not through:
        narration = explain_direct_access(name(vm_id), name(vm.node))
    elif before:
        narration = explain_other_carrier(name(vm_id), name(through))
    else:
        narration = explain_redirection(name(vm_id), name(vm.node), name(through))
    context.record(narration, phase=phase, subject=vm_id)
