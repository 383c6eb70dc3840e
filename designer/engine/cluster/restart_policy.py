"""Resource failure and restart policy (docs/model/failover.md; S5, S6, S8).

A failed resource takes its dependents offline, and is restarted on the same node, fails its group over, or stays
failed. :mod:`designer.engine.cluster.recovery` chooses the failover target.
"""

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS, US_PER_S, seconds_text
from designer.engine.cluster.placement import automatic_failover_options, claim_against, claims_on
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import EvaluateGroups
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.pending_timeout import limit_us
from designer.engine.kernel.queries import can_start_on, case_of, replicates
from designer.engine.kernel.restart_limits import (
    failovers_allowed,
    failovers_left,
    restarts_left,
    restarts_without_end,
    retry_us,
    with_restart,
    with_tried,
)
from designer.engine.kernel.stages import (
    RETURN_ROLES,
    SWAP_ROLES,
    Roles,
    attempt_ms,
    enabler_broken,
    failure_detection,
    in_place,
    leave_node,
    retry,
)
from designer.engine.kernel.state import (
    AWAITS_START,
    ON_A_NODE,
    GroupState,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    ResourceStatus,
    StageTag,
    VmCondition,
    Waiting,
)
from designer.engine.narration.group import status_text
from designer.engine.narration.restarts import (
    explain_failed_resource,
    explain_group_failover,
    explain_lost_dependency,
    explain_resource_restart,
)
from designer.model.array import PairState
from designer.model.workload import RestartAction
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.failover.dependencies import WORDS
from designer.resilience.failover.options import is_started_by_hand, options

_PENDING = frozenset({ResourceStatus.ONLINE_PENDING, ResourceStatus.OFFLINE_PENDING})
_NO_TARGET = msg("Its restart attempts are exhausted, and no server is available for automatic failover.")


def watch_resources(context: EventContext) -> None:
    """Monitor the resources of running groups: detect faults and apply the restart policy."""
    for group in context.plan.troubled_groups(context.state):
        _watch(context, group)


def _watch(context: EventContext, group: GroupState) -> None:
    vm = context.vm(group.vm)
    busy = context.procedure_of(group.vm) is not None or context.procedure_of(group.id) is not None
    if busy or vm.condition is not VmCondition.RUNNING or group.held_by or group.left_by:
        return
    chain, online = context.plan.chain(group.vm), group.online
    broken = next((key for key in chain.upwards if key in group.faults and key in online), None)
    if broken is not None:
        stages = failure_detection(context.plan, group.vm, broken)
        if broken == ResourceKind.ENABLER:
            left = restarts_left(context.plan, group, broken, context.now_us)
            stages = enabler_broken(context.plan, group.vm, group.owner, restarts=left)
        context.start(Procedure(0, ProcedureKind.RESTART, group.vm, group.owner, group.owner, stages))
        return
    failed = next((resource.kind for resource in group.resources if resource.status is ResourceStatus.FAILED), None)
    if failed is not None:
        apply_restart_policy(context, group.vm, failed)
        return
    if any(key not in online and chain.admits(key, online) for key in chain.keys):
        _restart_locally(context, group, next(key for key in chain.upwards if key not in online))


def fail_resource(
    context: EventContext,
    vm_id: str,
    key: str,
    saying: Narration,
    *,
    phase: Phase = Phase.RESTART,
    is_late: bool = False,
) -> None:
    """Fail a resource, take its dependents offline and apply the restart policy.

    ``is_late`` means that it timed out while pending, and will again unless something changes.
    """
    group = context.require_group(vm_id)
    before = group.resource(key)
    assert before is not None
    fell = take_down_with(context, vm_id, key)
    label = context.plan.resource_name(vm_id, key)
    context.record(
        saying,
        phase=phase,
        subject=vm_id,
        before=status_text(label, before.status),
        after=status_text(label, ResourceStatus.FAILED),
    )
    if ResourceKind.VM in fell and key != ResourceKind.VM:
        narration = explain_lost_dependency(context.plan.name(vm_id), label)
        context.record(narration, phase=Phase.RESTART, subject=vm_id, before="running", after="failed")
    apply_restart_policy(context, vm_id, key, is_late=is_late)


def take_down_with(context: EventContext, vm_id: str, key: str) -> frozenset[str]:
    """Fail ``key`` and take its dependents offline; return all resources that went down, including ``key``."""
    group = context.require_group(vm_id)
    chain = context.plan.chain(vm_id)
    up = {
        resource.kind
        for resource in group.resources
        if resource.status is ResourceStatus.ONLINE or resource.status in _PENDING
    } - {key}
    fallen = up - chain.left_standing(up)
    if (ResourceKind.VM in fallen or key == ResourceKind.VM) and context.vm(vm_id).condition in ON_A_NODE:
        context.vm_does(vm_id, VmTrigger.CRASH)
    for dependent in chain.downwards:
        if dependent in fallen and context.resource_does(vm_id, dependent, ResourceTrigger.TAKE_OFFLINE) in _PENDING:
            context.resource_does(vm_id, dependent, ResourceTrigger.REPORT_OFFLINE)
    if any(resource.kind == key and resource.status is ResourceStatus.OFFLINE for resource in group.resources):
        # An offline resource can fail only in an online attempt.
        context.resource_does(vm_id, key, ResourceTrigger.BRING_ONLINE)
    context.resource_does(vm_id, key, ResourceTrigger.FAIL)
    return frozenset(fallen | {key})


def apply_restart_policy(context: EventContext, vm_id: str, key: str, *, is_late: bool = False) -> None:
    """Apply the restart policy to a failed resource: restart it, fail the group over, or leave it failed."""
    plan, now = context.plan, context.now_us
    group = context.require_group(vm_id)
    settings = plan.chain(vm_id).settings[key]
    is_late = is_late or not _starts_within_timeout(context, vm_id, key, FailoverKind.LOCAL)
    lasting = is_late or key in group.faults
    endless = lasting and restarts_without_end(settings, _round_ms(context, group, key, is_late=is_late))
    if settings.restart_action is RestartAction.NONE:
        why = msg("Its restart action is to do nothing, so an administrator must investigate.")
    elif endless:
        why = msg(
            "Its restart count resets after {period}, before reaching the threshold: it would be restarted endlessly.",
            period=seconds_text(settings.restart_period_ms * US_PER_MS / US_PER_S),
        )
    elif restarts_left(plan, group, key, now):
        context.put_group(with_restart(group, key, now))
        _record_restart(context, group, key)
        _restart_locally(context, group, key)
        return
    elif settings.restart_action is RestartAction.RESTART:
        why = msg("Its restart attempts are exhausted, and its restart action does not fail the group over.")
    elif not failovers_left(plan, group, now) or group.wandered >= failovers_allowed(plan, group):
        why = msg("Its restart attempts are exhausted, and its group has reached its failover threshold.")
    elif not automatic_failover_options(context, vm_id):
        why = _NO_TARGET
    else:
        _fail_over(context, group, key)
        return
    _hold(context, group, key, why, lasting=lasting)


def _round_ms(context: EventContext, group: GroupState, key: str, *, is_late: bool) -> int:
    """Return the longest duration of one round of local restarts: ``key``, faulty resources and additional ones."""
    plan, vm_id = context.plan, group.vm
    chain = plan.chain(vm_id)
    broken = {
        resource
        for resource in chain.keys
        if resource in group.faults or not _starts_within_timeout(context, vm_id, resource, FailoverKind.LOCAL)
    }
    total = 0
    for resource in broken | {key, *chain.further}:
        timeout_ms = chain.settings[resource].restart_delay_ms + limit_us(chain.settings[resource]) // US_PER_MS
        total += timeout_ms if is_late and resource == key else min(attempt_ms(plan, vm_id, resource), timeout_ms)
    return total


def roles_of(context: EventContext, option: FailoverOption) -> Roles:
    """Return the transitions of each pair that fails over under this option."""
    down = context.down
    roles: list[tuple[str, tuple[PairTrigger, ...]]] = []
    for lun in option.changes:
        pair = context.pair(lun)
        triggers: tuple[PairTrigger, ...]
        if replicates(context.plan, down, lun):
            returns = pair.state in {PairState.FAILED_OVER, PairState.R1_UPDATED}
            triggers = RETURN_ROLES if returns else SWAP_ROLES
        elif pair.state is PairState.FAILED_OVER:
            triggers = (PairTrigger.TAKE_BACK_BESIDE if lun in option.beside else PairTrigger.TAKE_BACK,)
        else:
            triggers = (PairTrigger.TAKE_OVER_BESIDE if lun in option.beside else PairTrigger.TAKE_OVER,)
        roles.append((lun, triggers))
    return tuple(roles)


def _restart_locally(context: EventContext, group: GroupState, key: str) -> None:
    """Restart the offline resources of a group on its current owner."""
    vm = context.vm(group.vm)
    case = case_of(context.plan, context.state)
    here = claims_on(context, case, group.vm).open(group.vm, options(case, context.plan.vms[group.vm], (group.owner,)))
    roles = roles_of(context, here[0]) if here and ResourceKind.ENABLER not in group.online else ()
    saved = vm.assigned_mib if vm.condition is VmCondition.SAVED else None
    stages = in_place(context.plan, context.require_group(group.vm), roles, key, saved_mib=saved)
    if vm.waits_for is not None:
        context.put_vm(replace(vm, waits_for=None))
    context.start(Procedure(0, ProcedureKind.RESTART, group.vm, group.owner, group.owner, stages))


def _record_restart(context: EventContext, group: GroupState, key: str) -> None:
    if key == ResourceKind.VM and key not in group.faults:
        return  # the boot step of the crashed guest covers it
    settings = context.plan.chain(group.vm).settings[key]
    left = restarts_left(context.plan, group, key, context.now_us) - 1
    label = context.plan.resource_name(group.vm, key)
    narration = explain_resource_restart(
        label, context.plan.name(group.vm), context.plan.name(group.owner), settings=settings, left=left
    )
    state = status_text(label, ResourceStatus.FAILED)
    context.record(narration, phase=Phase.RESTART, subject=group.vm, before=state)


def _fail_over(context: EventContext, group: GroupState, key: str) -> None:
    """Take the group offline, dependents first, so that it can fail over."""
    plan, vm = context.plan, context.vm(group.vm)
    context.put_group(replace(with_tried(group, context.now_us), left_by=key, wandered=group.wandered + 1))
    label = context.plan.resource_name(group.vm, key)
    narration = explain_group_failover(label, plan.name(group.vm), plan.name(group.owner), is_vm=plan.is_vm(group.vm))
    state = status_text(label, ResourceStatus.FAILED)
    context.record(narration, phase=Phase.RESTART, subject=group.vm, before=state)
    runs = vm.condition is VmCondition.RUNNING
    stages = leave_node(plan, group, saved_mib=vm.assigned_mib if runs else None)
    context.start(Procedure(0, ProcedureKind.RESTART, group.vm, group.owner, group.owner, stages))


def _hold(context: EventContext, group: GroupState, key: str, why: Message, *, lasting: bool = False) -> None:
    """Leave a resource failed and its group on its owner; retry after the retry period if that can help."""
    plan, label = context.plan, context.plan.resource_name(group.vm, key)
    hold(context, group, key)
    vm = context.vm(group.vm)
    down = vm.condition not in ON_A_NODE
    if down:
        context.put_vm(replace(vm, waits_for=Waiting.RESTARTS))
    wait = retry_us(plan, group, key)
    tried_again = wait is not None and plan.chain(group.vm).settings[key].restart_action is not RestartAction.NONE
    narration = explain_failed_resource(
        label,
        plan.name(group.vm),
        node=plan.name(group.owner),
        why=why,
        otherwise=_retry_text(wait if tried_again else None, lasting=lasting),
    )
    state = status_text(label, ResourceStatus.FAILED)
    context.record(narration, phase=Phase.RESTART, subject=group.vm, before=state)
    # While the fault persists every retry ends the same way, so the retries are not simulated.
    if tried_again and wait is not None and not lasting:
        context.start(Procedure(0, ProcedureKind.RETRY, group.id, group.owner, "", retry(wait, key)))


def _retry_text(wait_us: int | None, *, lasting: bool) -> Message:
    """Describe whether and when a failed resource is retried."""
    if wait_us is None:
        return msg("It is not retried until an administrator repairs it.")
    time = seconds_text(wait_us / US_PER_S)
    if lasting:
        return msg("The cluster retries it every {time}, with the same result while the fault persists.", time=time)
    return msg("The cluster retries it after {time}.", time=time)


def hold(context: EventContext, group: GroupState, key: str) -> None:
    """Mark a group as held on its owner by a failed resource."""
    context.put_group(replace(context.require_group(group.vm), held_by=key, left_by="", held_since_us=context.now_us))


def release(context: EventContext, group: GroupState) -> None:
    """Clear a group's hold and failover state after it has recovered or been repaired."""
    waiting = context.procedure_of(group.id)
    if waiting is not None and waiting.kind is ProcedureKind.RETRY:
        context.drop(waiting)
    context.put_group(replace(context.require_group(group.vm), held_by="", left_by="", wandered=0, held_since_us=0))
    vm = context.vm(group.vm)
    if vm.waits_for in AWAITS_START:
        context.put_vm(replace(vm, waits_for=None))


def hold_without_target(context: EventContext, group: GroupState) -> None:
    """Leave the resource failed because its group has no failover target."""
    _hold(context, group, group.left_by, _NO_TARGET, lasting=not _could_work(context, group, group.left_by))


def resume_held(context: EventContext, group: GroupState) -> None:
    """Schedule the next retry of a held resource once it could succeed, aligned to the original retry period.

    Earlier retries would have failed and were not simulated.
    """
    key = group.held_by
    wait = retry_us(context.plan, group, key)
    settings = context.plan.chain(group.vm).settings[key]
    idle = context.procedure_of(group.id) is None
    if wait is None or settings.restart_action is RestartAction.NONE or not idle:
        return
    if _could_work(context, group, key):
        left = -(context.now_us - group.held_since_us) % wait
        context.start(Procedure(0, ProcedureKind.RETRY, group.id, group.owner, "", retry(left, key)))


def _could_work(context: EventContext, group: GroupState, key: str) -> bool:
    """Whether another attempt on the current owner could succeed."""
    if key in group.faults:
        return False
    here = options(case_of(context.plan, context.state), context.plan.vms[group.vm], (group.owner,))
    return bool(here) and _starts_within_timeout(context, group.vm, key, here[0].effort)


def _starts_within_timeout(context: EventContext, vm_id: str, key: str, kind: FailoverKind) -> bool:
    """Whether the resource can come online automatically within its pending timeout."""
    timings, settings = context.plan.timings, context.plan.chain(vm_id).settings[key]
    roles = {
        FailoverKind.LOCAL: 0,
        FailoverKind.SWAP: timings.takeover_link_up_ms,
        FailoverKind.TAKE_OVER: timings.takeover_link_down_ms,
    }
    if kind not in roles:
        return False
    takes = attempt_ms(context.plan, vm_id, key) - settings.restart_delay_ms
    takes += roles[kind] if key == ResourceKind.ENABLER else 0
    return takes * US_PER_MS <= limit_us(settings)


def fault_resources(context: EventContext, losses: tuple[Loss, ...]) -> None:
    """Inject resource faults that apply on every node; the next poll or online attempt detects them."""
    for group, key in _referenced_resources(context, losses):
        now = context.group(group.vm)
        if now is not None and now.resource(key) is not None and key not in now.faults:
            context.put_group(replace(now, faults=(*now.faults, key)))


def repair_resources(context: EventContext, losses: tuple[Loss, ...]) -> None:
    """Repair resources or guests and release the groups that the cluster had left failed."""
    repaired_vms = dict.fromkeys(group.vm for group, _ in _referenced_resources(context, losses))
    started_vms = dict.fromkeys(loss.id for loss in losses if loss.kind is LossKind.VM)
    repaired_vms |= started_vms
    for group, key in _referenced_resources(context, losses):
        now = context.require_group(group.vm)
        context.put_group(replace(now, faults=tuple(fault for fault in now.faults if fault != key)))
        running = context.procedure_of(group.vm)
        if running is not None and any(stage.trigger == StageTag.FAULT for stage in running.stages):
            context.drop(running)
    for vm_id in repaired_vms:
        repaired = context.group(vm_id)
        if repaired is None:
            continue
        waits_for = context.vm(vm_id).waits_for
        if waits_for is Waiting.THRESHOLD or (waits_for is Waiting.RESTARTS and vm_id in started_vms):
            move_by_hand(context, vm_id)
        release(context, repaired)


def move_by_hand(context: EventContext, vm_id: str) -> None:
    """Mark the recovery as manual, and move a group that its threshold or redirected access would keep in place."""
    context.set(quorum=replace(context.state.quorum, by_hand=True))
    plan, group = context.plan, context.require_group(vm_id)
    would_stay = not failovers_left(plan, group, context.now_us) or vm_id in plan.on_shared_volumes
    if would_stay and not is_started_by_hand(plan.design, plan.vms[vm_id]):
        context.put_group(replace(group, is_moved_by_hand=True))


def _referenced_resources(context: EventContext, losses: tuple[Loss, ...]) -> tuple[tuple[GroupState, str], ...]:
    """Return the existing groups and resource keys that the losses refer to."""
    resources = []
    for loss in losses:
        if loss.kind is LossKind.RESOURCE:
            group_id, _, name = loss.id.partition("/")
            group = next(group for group in context.state.groups if group.id == group_id)
            key = str(WORDS.get(name, name))
            if group.resource(key) is not None:
                resources.append((group, key))
    return tuple(resources)


def retry_resource(context: EventContext, group: GroupState, key: str) -> None:
    """Begin a new restart cycle after RetryPeriodOnFailure (S5)."""
    release(context, group)
    now = context.require_group(group.vm)
    resource = now.resource(key)
    if resource is None or now.owner not in context.state.quorum.active_members or _has_lost_its_place(context, now):
        context.call(EvaluateGroups())
        return
    context.put_group(with_restart(now, key, context.now_us))
    _restart_locally(context, now, key)


def _has_lost_its_place(context: EventContext, group: GroupState) -> bool:
    """Whether other VMs took the node's memory or the storage while the group's VM was down."""
    plan, state = context.plan, context.state
    if context.vm(group.vm).condition in ON_A_NODE:
        return False
    fits = can_start_on(plan, state, group.vm, group.owner)
    return not fits or claim_against(context, case_of(plan, state), group.vm, (group.owner,)) is not None
