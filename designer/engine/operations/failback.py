"""Automatic failback to a preferred owner, with its failback window (docs/model/failover.md; S6)."""

from msgspec.structs import replace

from designer.base.units import US_PER_DAY, US_PER_H, US_PER_S
from designer.engine.cluster.membership import CLUSTER
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.queries import can_migrate_to, is_open, planned_obstacle
from designer.engine.kernel.state import (
    Act,
    GroupState,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    Stage,
    VmCondition,
)
from designer.engine.narration.failback import (
    explain_automatic_failback,
    explain_closed_window,
    explain_delayed_failback,
)
from designer.engine.operations.movement import fail_back
from designer.model.workload import ResourceGroup
from designer.resilience.cluster.host_fit import misfit


def evaluate_failback(context: EventContext) -> None:
    """Start the failback of every failed-over group that allows it and whose preferred owner is back."""
    if not context.plan.returning or context.procedure_of(CLUSTER) is not None:
        return
    for rule in context.plan.returning:
        group = context.group(rule.vm)
        if group is not None and group.is_away:
            _try_failback(context, rule, group)


def opens_in_us(rule: ResourceGroup, begins_at_min: int, now_us: int) -> int:
    """Return the µs until the failback window opens: 0 inside the window, or if the group has none."""
    start, end = rule.failback_start_h, rule.failback_end_h
    if start is None or end is None or start == end:
        return 0
    clock = (begins_at_min * 60 * US_PER_S + now_us) % US_PER_DAY
    since = (clock - start * US_PER_H) % US_PER_DAY
    lasts = (end - start) * US_PER_H % US_PER_DAY
    return 0 if since < lasts else US_PER_DAY - since


def _try_failback(context: EventContext, rule: ResourceGroup, group: GroupState) -> None:
    vm, plan, state = context.vm(rule.vm), context.plan, context.state
    busy = context.procedure_of(rule.vm) is not None or context.procedure_of(rule.id) is not None
    busy = busy or rule.vm in state.queue
    if busy or vm.condition is not VmCondition.RUNNING or group.faults or group.held_by:
        return
    home = _better_owner(context, group)
    if home is None:
        return
    if plan.design.cluster.enabler.delay_failback and group.resource(ResourceKind.ENABLER) is not None:
        context.put_group(replace(group, is_away=False))
        context.record(explain_delayed_failback(plan.name(vm.id), plan.name(home)), phase=Phase.RESTART, subject=vm.id)
        return
    wait = opens_in_us(rule, plan.begins_at_min, context.now_us)
    if wait:
        narration = explain_closed_window(plan.name(vm.id), rule.failback_start_h or 0, rule.failback_end_h or 0)
        context.record(narration, phase=Phase.RESTART, subject=vm.id)
        stages = (Stage(Phase.RESTART, Act.WAIT, wait), Stage(Phase.RESTART, Act.FINISH))
        context.start(Procedure(0, ProcedureKind.FAILBACK, group.id, group.owner, home, stages))
        return
    if can_migrate_to(plan, state, rule.vm, home) and planned_obstacle(plan, state, rule.vm, home) is None:
        is_live = plan.is_vm(vm.id) and plan.era_facts.fails_back_live
        context.record(
            explain_automatic_failback(plan.name(home), plan.name(vm.id), is_live=is_live),
            phase=Phase.RESTART,
            subject=vm.id,
        )
        fail_back(context, rule.vm, home)


def _better_owner(context: EventContext, group: GroupState) -> str | None:
    """Return the most preferred available owner, if it ranks above the current owner."""
    plan, state = context.plan, context.state
    rule = plan.group(group.vm)
    listed = (plan.home(group.vm),) if rule is None or not rule.preferred_owners else rule.preferred_owners
    vm = plan.vms[group.vm]
    allowed = [owner for owner in plan.possible_owners(vm.id) if not misfit(plan.design, plan.nodes[owner], vm)]
    before = listed[: listed.index(group.owner)] if group.owner in listed else listed
    return next((owner for owner in before if owner in allowed and is_open(state, owner)), None)
