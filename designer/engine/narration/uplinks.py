"""Step explanations for VMs on a node that no client reaches."""

from msgspec.structs import replace

from designer.base.texts import msg
from designer.base.units import duration_text
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.state import VmState
from designer.engine.kernel.step_kind import StepKind
from designer.resilience.failover.protected_network import is_protected

_SOURCE = "docs/model/failures.md#a-server-that-no-client-reaches; S620"
_STAYS_UNREACHABLE = msg("It would stay unreachable on this server.")


def explain_disconnected(plan: Plan, vm: VmState) -> Narration:
    name, node = plan.name(vm.id), plan.name(vm.node)
    return Narration(
        msg("{vm} runs, but is unreachable: {node} has no link to its clients", vm=name, node=node),
        msg("The cluster watches its network, and moves it if another member has a link.")
        if is_protected(plan.design, plan.vms[vm.id])
        else msg("Only clustered VMs on shared storage are moved for that, and only from Windows Server 2012 R2 on."),
        msg("A working adapter on a working switch would carry its traffic."),
        _SOURCE,
        StepKind.VM_DISCONNECTED,
    )


def unless_cut_off(context: EventContext, vm_id: str, running_again: Narration) -> Narration:
    """Return the narration of a VM that runs again, or say instead that it is unreachable if its node is."""
    vm = context.vm(vm_id)
    if vm.cut_off_since_us is None:
        return running_again
    return replace(explain_disconnected(context.plan, vm), kind=running_again.kind)


def explain_protection(vm: str, target: str) -> Narration:
    return Narration(
        msg("The cluster will move {vm} to {node}, which clients reach", vm=vm, node=target),
        msg("It is assumed to notice a lost network at its next health check, and to move one role at a time."),
        _STAYS_UNREACHABLE,
        f"{_SOURCE}; assumed",
        StepKind.MOVE_QUEUED,
    )


def explain_reconnected(vm: str, outage_us: int) -> Narration:
    return Narration(
        msg("{vm} is reachable again after {time}", vm=vm, time=duration_text(outage_us)),
        msg("Its server has a link to the clients again."),
        _STAYS_UNREACHABLE,
        _SOURCE,
        StepKind.VM_RECONNECTED,
    )
