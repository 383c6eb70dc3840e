"""Step explanations for the restart policy of resources."""

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MS, US_PER_S, seconds_text
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.step_kind import StepKind
from designer.model.workload import ResourceSettings

_RULE = "docs/model/failover.md; S5, S6, S8"


def explain_resource_retry(resource: str, vm: str, node: str) -> Narration:
    what = msg("{resource} of {vm} is retried on {node}", resource=resource, vm=vm, node=node)
    why = msg("The cluster retries on the same server first, then on another server of the same array.")
    otherwise = msg("A transient fault would cause a failover.")
    source = "docs/model/failover.md, docs/model/failures.md; S5"
    return Narration(what, why, otherwise, source, StepKind.RESOURCE_RETRIED)


def explain_lost_dependency(vm: str, resource: str) -> Narration:
    return Narration(
        msg("{vm} goes down with {resource}", vm=vm, resource=resource),
        msg(
            "A resource stays online only while its dependency expression is satisfied; no other resource of the "
            "clause is online."
        ),
        msg("It would run with a dependency missing."),
        "docs/model/failover.md; S8, S60",
        StepKind.VM_DOWN,
    )


def explain_resource_restart(resource: str, vm: str, node: str, *, settings: ResourceSettings, left: int) -> Narration:
    delay = seconds_text(settings.restart_delay_ms * US_PER_MS / US_PER_S)
    what = msg(
        "{resource} of {vm} is restarted on {node} after {delay}", resource=resource, vm=vm, node=node, delay=delay
    )
    why = msg_n(
        "Its threshold allows {n} restart within {period}; {left} left after this one.",
        "Its threshold allows {n} restarts within {period}; {left} left after this one.",
        settings.restart_threshold,
        period=seconds_text(settings.restart_period_ms * US_PER_MS / US_PER_S),
        left=left,
    )
    return Narration(what, why, msg("A transient fault would cause a failover."), _RULE, StepKind.RESOURCE_RESTARTED)


def explain_group_failover(resource: str, vm: str, node: str, *, is_vm: bool = True) -> Narration:
    what = msg(
        "Restart attempts of {resource} are exhausted: the group of {vm} fails over from {node}",
        resource=resource,
        vm=vm,
        node=node,
    )
    if is_vm:
        why = msg(
            "Dependents go offline first, then providers; a running VM is saved, according to its offline action."
        )
    else:
        why = msg("Dependents go offline first, then providers; a running service is stopped.")
    otherwise = msg("The resource would be restarted endlessly on a server that cannot bring it online.")
    return Narration(what, why, otherwise, _RULE, StepKind.RESTARTS_EXHAUSTED)


def explain_aborted_restart(vm: str, node: str) -> Narration:
    return Narration(
        msg("The restart of {vm} on {node} is aborted", vm=vm, node=node),
        msg("A restart needs a cluster member that accepts groups and can use a copy of the disks."),
        msg("The group would wait for a server that cannot bring it online."),
        "docs/model/failures.md",
        StepKind.RESTART_ABORTED,
    )


def explain_failed_resource(resource: str, vm: str, *, node: str, why: Message, otherwise: Message) -> Narration:
    what = msg("{resource} of {vm} stays failed on {node}", resource=resource, vm=vm, node=node)
    return Narration(what, why, otherwise, _RULE, StepKind.RESOURCE_LEFT_FAILED)


def explain_resource_fault(context: EventContext, vm_id: str, key: str) -> Narration:
    """Explain that a poll or an online attempt has found a resource faulty."""
    resource = context.plan.resource_name(vm_id, key)
    what = msg("{resource} of {vm} has failed", resource=resource, vm=context.plan.name(vm_id))
    why = msg("The resource does not respond to the cluster's health check, or reports failure.")
    otherwise = msg("It would still be considered online, and no recovery would start.")
    return Narration(what, why, otherwise, "docs/model/failover.md; S5", StepKind.RESOURCE_FAILED)
