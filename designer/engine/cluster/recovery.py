"""Recovery of offline groups: node selection, memory admission and start order.

:mod:`designer.resilience` evaluates storage roles and memory; this module turns the result into procedures.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from designer.base.texts import Message, msg, msg_n
from designer.base.units import US_PER_MS, memory_text
from designer.engine.cluster.membership import CLUSTER
from designer.engine.cluster.pausing import fail_volumes_over, resume_paused
from designer.engine.cluster.placement import claim_against, failover_options, paused_hosts, with_room
from designer.engine.cluster.preemption import RoomMaker
from designer.engine.cluster.restart_policy import hold_without_target, release, resume_held, roles_of
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.machines.resource import ResourceTrigger
from designer.engine.kernel.queries import most_free_mib, neighbours_for, replicates, storage_case, vms_on
from designer.engine.kernel.restart_limits import failovers_allowed, failovers_left, retry_us, tried_nodes
from designer.engine.kernel.stages import restart, retry
from designer.engine.kernel.state import (
    ClusterState,
    GroupState,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    VmCondition,
    Waiting,
)
from designer.engine.narration.by_architecture import narrator_for
from designer.engine.narration.maintenance import explain_host_off, explain_paused_hosts, with_absent_nodes
from designer.engine.narration.waiting import (
    STAYS_OFF,
    explain_decision,
    explain_failover_threshold,
    explain_incompatible_hosts,
    explain_local_disks,
    explain_memory_shortage,
    explain_missing_copy,
    explain_planned_off,
    explain_restart_in_place,
    explain_resync_wait,
    explain_storage_claim,
)
from designer.engine.transfer.resync import bring_up_to_date, lacks_changes
from designer.infrastructure.storage.copies import never_copied
from designer.infrastructure.storage.failover_table import RoleAction
from designer.model.era import facts
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.resilience.cluster.admission import held_at_least_mib, in_start_order, needed_mib
from designer.resilience.cluster.condition import Case
from designer.resilience.cluster.failover_kind import FailoverKind, FailoverOption
from designer.resilience.cluster.host_fit import Misfit, why_off
from designer.resilience.cluster.misfit_texts import incompatibility_text
from designer.resilience.failover.options import (
    as_manual,
    choose_with_anti_affinity,
    is_started_by_hand,
    options,
    owners_of,
)
from designer.resilience.failover.planned_off import off_as_planned
from designer.resilience.failover.preemption import Preemption

_WITHOUT_NODE = frozenset({Waiting.STORAGE, Waiting.OWNERS, Waiting.ENABLER, *map(Waiting, Misfit)})


def recover_groups(context: EventContext) -> None:
    """Start the groups that can start, in priority order, and record once why the others wait."""
    resume_paused(context)
    active_members = context.state.quorum.active_members
    if not active_members or context.procedure_of(CLUSTER) is not None:
        return
    for vm_id, manual in fail_volumes_over(context):
        _wait_for(context, context.plan.vms[vm_id], Waiting.PERSON, manual)
    waiting = _waiting_vms(context)
    if not waiting:
        return
    case = storage_case(context.plan, context.state)
    free_mib = most_free_mib(context.plan, context.state, active_members)
    room = RoomMaker(context)
    chosen, restored = [], {}
    for vm in room.preemptions.in_turn(waiting):
        if vm.id in room.preemptions.displaced:
            if (option := _choose_for_displaced(context, case, vm, room)) is not None:
                restored[vm.id] = option
            continue
        if not room.may_help(vm) and _still_lacks_memory(context, case, vm, free_mib):
            continue
        if (option := _choose(context, case, vm, room)) is not None:
            chosen.append((vm, option, room.is_crowded(option.node)))
    freed_us = room.save_displaced(restored)
    on_node: dict[str, int] = {}
    for position, (vm, option, waits_for_room) in enumerate(chosen):
        place = on_node.get(option.node, 0)
        on_node[option.node] = place + 1
        room_us = freed_us.get(option.node, 0) if waits_for_room else 0
        _start(context, vm, option, position=position, place=place, room_us=room_us)


def beyond_recovery(plan: Plan, state: ClusterState) -> Iterator[str]:
    """Yield the VMs that are known to be down until a repair, whatever an administrator does."""
    down, design = plan.down(state), plan.design
    has_storage = not design.arrays or any(array.id not in down.arrays for array in design.arrays)
    is_lost = design.node_ids <= down.nodes or not has_storage
    for vm in state.vms:
        if vm.down_since_us is None:
            continue
        has_lost_volume = any(plan.luns[lun_id].arrays <= down.arrays for lun_id in plan.vms[vm.id].luns)
        if is_lost or has_lost_volume or vm.waits_for in _WITHOUT_NODE or vm.id not in plan.group_index:
            yield vm.id


def _waiting_vms(context: EventContext) -> list[VirtualMachine]:
    plan, state = context.plan, context.state
    waited = {
        procedure.subject for procedure in context.plan.procedures.of_kind(context.state, ProcedureKind.ISOLATION)
    }
    idle = plan.residents.unattended(state)
    placed = [
        plan.vms[vm.id] for vm in idle if vm.id in plan.group_index and (vm.node not in waited or vm.id in plan.roles)
    ]
    return in_start_order(context.plan.design, (vm for vm in placed if not _is_held(context, vm)))


def _is_held(context: EventContext, vm: VirtualMachine) -> bool:
    """Whether the group must not start: it was kept off at cluster start, or a failed resource keeps it down.

    A node failure moves every group, so it releases the hold.
    """
    group = context.group(vm.id)
    if context.vm(vm.id).is_held_off or context.vm(vm.id).is_shut_down:
        return True
    if context.vm(vm.id).waits_for is Waiting.START:
        is_orphaned = group is not None and group.owner not in context.state.quorum.active_members
        return not (is_orphaned and is_started_by_hand(context.plan.design, vm))
    if group is None or not group.held_by:
        return False
    if group.owner not in context.state.quorum.active_members:
        release(context, group)
        return False
    resume_held(context, group)
    return True


def _still_lacks_memory(context: EventContext, case: Case, vm: VirtualMachine, free_mib: int) -> bool:
    """Whether the VM already waits for memory and fits on no node, so that there is nothing to choose or record."""
    if needed_mib(vm) <= free_mib or context.vm(vm.id).waits_for is not Waiting.MEMORY:
        return False
    group = context.group(vm.id)
    return group is not None and not group.left_by and bool(failover_options(context, case, vm.id))


def _choose(context: EventContext, case: Case, vm: VirtualMachine, room: RoomMaker) -> FailoverOption | None:
    """Choose where to start the VM; if it has to wait, record the reason once and return None."""
    plan = context.plan
    choices = failover_options(context, case, vm.id)
    group, preemption = context.require_group(vm.id), None
    fits = _in_order(context, case, vm, with_room(context, choices, vm.id))
    if group.left_by:
        others = tuple(
            option for option in fits if option.node != group.owner and option.effort < FailoverKind.MANUAL_SWAP
        )
        if not others:
            back = _restart_without_resource(context, group, vm, fits)
            if back is None:
                hold_without_target(context, group)
            return back
        tried = tried_nodes(plan, group, context.now_us)
        fits = tuple(option for option in others if option.node not in tried) or others
    elif (preemption := _preemption_for(context, vm, fits, room)) is not None:
        fits = (preemption.option,)
    fitting = _best_allowed(context, vm, fits)
    if fitting is None and fits and fits[0].effort < FailoverKind.MANUAL_SWAP:
        if is_started_by_hand(plan.design, vm):
            _move_offline(context, vm, group, fits[0].node)
        else:
            _give_up(context, vm)
        return None
    fitting = fitting or next(iter(fits), None)
    if fitting is None:
        _wait_for(context, vm, _why_unplaced(context, case, vm, choices), None)
        return None
    if (delay := _delay_of(context, fitting)) is not None:
        _postpone(context, vm, fitting, delay)
        return None
    if preemption is not None and not room.displace(vm, preemption):
        return None  # it is placed again when the VMs that it displaces have finished what they are doing
    _reserve(context, vm, fitting)
    return fitting


def _why_unplaced(
    context: EventContext, case: Case, vm: VirtualMachine, choices: tuple[FailoverOption, ...]
) -> Waiting:
    """Return why no node takes the VM.

    A paused node that could take the VM is the reason to name, since a resume is all that it takes.
    """
    if paused_hosts(context, case, vm.id):
        return Waiting.PAUSED
    if choices:
        return Waiting(why_off(context.plan.design, vm, (option.node for option in choices)))
    host = context.state.node(context.vm(vm.id).node)
    if host.is_stopping or host.is_switched_off:
        return Waiting.HOST_OFF
    return _no_node_reason(case, vm, context.state.quorum.active_members)


def _choose_for_displaced(
    context: EventContext, case: Case, vm: VirtualMachine, room: RoomMaker
) -> FailoverOption | None:
    """Choose where to restore a VM as soon as it is saved. If there is no such node, it then waits like any other."""
    fits = _in_order(context, case, vm, with_room(context, failover_options(context, case, vm.id), vm.id))
    preemption = _preemption_for(context, vm, fits, room)
    option = _best_allowed(context, vm, fits if preemption is None else (preemption.option,))
    if option is None or _delay_of(context, option) is not None:
        return None
    if preemption is not None and not room.displace(vm, preemption):
        return None
    room.reserve_for_displaced(vm, option.node)
    return option


def _preemption_for(
    context: EventContext, vm: VirtualMachine, fits: tuple[FailoverOption, ...], room: RoomMaker
) -> Preemption | None:
    """Ask how to make room for the VM. A node that its failover threshold forbids counts as a manual start."""
    if not room.preemptions.may_displace(vm):
        return None

    def as_allowed(option: FailoverOption) -> FailoverOption:
        return option if _may_move_to(context, vm.id, option.node) else as_manual(option)

    free = min(map(as_allowed, fits), key=lambda option: option.effort, default=None)
    if not room.preemptions.is_worth_trying(vm, free):
        return None
    case = storage_case(context.plan, context.state)
    choices = {option.node: option for option in _in_order(context, case, vm, failover_options(context, case, vm.id))}
    preemption = room.preemptions.choose(vm, map(as_allowed, choices.values()), free)
    return None if preemption is None else replace(preemption, option=choices[preemption.option.node])


def _best_allowed(context: EventContext, vm: VirtualMachine, fits: tuple[FailoverOption, ...]) -> FailoverOption | None:
    """Choose among the ordered options that the failover threshold allows, honouring anti-affinity."""
    plan = context.plan
    neighbours = neighbours_for(plan, context.state, vm.id)
    allowed = (option for option in fits if _may_move_to(context, vm.id, option.node))
    return choose_with_anti_affinity(plan.design, vm, allowed, neighbours)


def _postpone(context: EventContext, vm: VirtualMachine, option: FailoverOption, delay: Waiting) -> None:
    """Record what the VM waits for, and begin to copy the changes that its disks lack."""
    _wait_for(context, vm, delay, option)
    if delay is Waiting.COPY and not _awaits_resync(option):
        bring_up_to_date(context, option.changes)


def _awaits_resync(option: FailoverOption) -> bool:
    return option.decision is not None and option.decision.action is RoleAction.WAIT


def _delay_of(context: EventContext, option: FailoverOption) -> Waiting | None:
    """Return what must come before a start by this option: an administrator, or changes that its copy lacks."""
    if option.effort >= FailoverKind.MANUAL_SWAP:
        return Waiting.PERSON
    if _awaits_resync(option):
        return Waiting.COPY
    if any(lacks_changes(context, lun) and replicates(context.plan, context.down, lun) for lun in option.changes):
        return Waiting.COPY
    return None


def _in_order(
    context: EventContext, case: Case, vm: VirtualMachine, fits: tuple[FailoverOption, ...]
) -> tuple[FailoverOption, ...]:
    """Put the group's owner first if it can run the VM: preferred owners apply only to a failover.

    An administrator who has promoted a copy starts the VM on its preferred owner at that copy, not in redirected
    access or wherever the cluster last tried it.
    """
    group = context.require_group(vm.id)
    is_by_hand = group.is_moved_by_hand or context.state.quorum.by_hand
    if is_by_hand and context.vm(vm.id).waits_for is Waiting.PERSON:
        return tuple(sorted(fits, key=lambda option: not case.reaches_disks(vm, option.node)))
    return tuple(sorted(fits, key=lambda option: (option.node, option.effort) != (group.owner, FailoverKind.LOCAL)))


def _restart_without_resource(
    context: EventContext, group: GroupState, vm: VirtualMachine, fits: tuple[FailoverOption, ...]
) -> FailoverOption | None:
    """Return the option of restarting on the same node for a VM saved because a sibling resource failed, or None.

    This applies when other groups have used up the memory elsewhere and the VM does not depend on that resource.
    """
    plan, chain = context.plan, context.plan.chain(vm.id)
    if ResourceKind.VM not in chain.left_standing(frozenset(chain.keys) - {group.left_by, *group.faults}):
        return None
    back = next((option for option in fits if option.node == group.owner and option.effort is FailoverKind.LOCAL), None)
    if back is None:
        return None
    context.put_group(replace(group, left_by=""))
    context.record(explain_restart_in_place(vm.name, plan.name(back.node)), phase=Phase.RESTART, subject=vm.id)
    _reserve(context, vm, back)
    return back


def _may_move_to(context: EventContext, vm_id: str, node_id: str) -> bool:
    """Whether the group may come online on the node: always on its owner, elsewhere while failovers remain."""
    group = context.group(vm_id)
    if group is None or group.owner == node_id or group.is_moved_by_hand:
        return True
    return failovers_left(context.plan, group, context.now_us) > 0


def _move_offline(context: EventContext, vm: VirtualMachine, group: GroupState, node_id: str) -> None:
    """Move a group offline to a node, where it waits for a manual start (S67)."""
    context.put_group(replace(group, owner=node_id))
    context.put_vm(replace(context.vm(vm.id), node=node_id))
    _wait_for(context, vm, Waiting.START, None)


def _give_up(context: EventContext, vm: VirtualMachine) -> None:
    """Leave a group failed after it exceeds its failover threshold, and retry after the retry period.

    A group with no failovers allowed is not retried.
    """
    _wait_for(context, vm, Waiting.THRESHOLD, None)
    group = context.require_group(vm.id)
    wait = retry_us(context.plan, group, ResourceKind.VM)
    if failovers_allowed(context.plan, group) and wait is not None and context.procedure_of(group.id) is None:
        context.start(Procedure(0, ProcedureKind.RETRY, group.id, group.owner, "", retry(wait)))


def _no_node_reason(case: Case, vm: VirtualMachine, active_members: tuple[str, ...]) -> Waiting:
    """Return why no node can take the VM: no possible owner, no Cluster Enabler service, or no storage."""
    group = case.design.group_of(vm.id)
    if group is not None and not set(owners_of(case.design, group)) & set(active_members):
        return Waiting.OWNERS
    served = Case(case.design, case.before, replace(case.down, enablers=frozenset()))
    return Waiting.ENABLER if case.down.enablers and options(served, vm, active_members) else Waiting.STORAGE


def _reserve(context: EventContext, vm: VirtualMachine, option: FailoverOption) -> None:
    """Add the procedure now, so that the next VM sees the memory as reserved; :func:`_start` adds its stages."""
    context.reserve(Procedure(0, ProcedureKind.RESTART, vm.id, context.vm(vm.id).node, option.node, ()))


def _start(
    context: EventContext, vm: VirtualMachine, option: FailoverOption, *, position: int, place: int, room_us: int
) -> None:
    """Begin a restart. Storage operations run one group at a time, boots in waves per node (docs/model/timings.md).

    ``room_us`` is the time until displaced VMs have freed its memory.
    """
    plan, timings = context.plan, context.plan.timings
    reserved = context.procedure_of(vm.id)
    group = context.require_group(vm.id)
    assert reserved is not None
    context.drop(reserved)
    context.drop_procedure_of(group.id)
    state = context.vm(vm.id)
    context.put_vm(replace(state, waits_for=None))
    if group.is_moved_by_hand:
        context.put_group(group := replace(group, is_moved_by_hand=False))
    if option.node != group.owner:
        context.resources_do(vm.id, ResourceTrigger.TAKE_OFFLINE, ResourceTrigger.REPORT_OFFLINE)
        group = context.require_group(vm.id)
    stages = restart(
        plan,
        group,
        roles_of(context, option),
        option.node,
        wait_us=room_us + position * timings.storage_per_group_ms * US_PER_MS,
        boot_wait_us=place // timings.parallel_starts * timings.vm_boot_ms * US_PER_MS // 2,
        saved_mib=state.assigned_mib if state.condition is VmCondition.SAVED else None,
    )
    context.start(Procedure(0, ProcedureKind.RESTART, vm.id, state.node, option.node, stages))


def _wait_for(context: EventContext, vm: VirtualMachine, reason: Waiting, option: FailoverOption | None) -> None:
    """Record, once, why a VM is not started."""
    state = context.vm(vm.id)
    if state.waits_for is reason:
        return
    context.put_vm(replace(state, waits_for=reason))
    phase = Phase.MANUAL if reason is Waiting.PERSON else Phase.RESTART
    narration = _explain_storage(context, vm, reason) or _explain_waiting(context, vm, reason, option)
    if reason in _WITHOUT_NODE and off_as_planned(context.plan.design, context.down, (vm.id,)):
        narration = explain_planned_off(msg("{vm} stays off as planned", vm=vm.name))
    elif reason in _WITHOUT_NODE:
        narration = with_absent_nodes(narration, context.plan, context.state)
    context.record(narration, phase=phase, subject=vm.id)


def _explain_storage(context: EventContext, vm: VirtualMachine, reason: Waiting) -> Narration | None:
    """Explain why the VM cannot be placed, if its disk layout is the cause."""
    plan = context.plan
    if reason is Waiting.STORAGE and not vm.luns:
        return explain_local_disks(vm.name, plan.name(vm.node))
    if reason is Waiting.STORAGE and never_copied(plan.design, vm.luns):
        return explain_missing_copy(vm.name)
    if reason is Waiting.STORAGE and not plan.design.pools and (words := narrator_for(plan.design).lost_array(vm.name)):
        return words
    if reason not in {Waiting.STORAGE, *map(Waiting, Misfit)} or vm.id not in plan.bonds.of:
        return None
    claim = claim_against(context, storage_case(plan, context.state), vm.id, context.state.quorum.active_members)
    if claim is None:
        return None
    return explain_storage_claim(vm.name, plan.name(claim.vm), plan.name(claim.bond))


def _explain_waiting(
    context: EventContext, vm: VirtualMachine, reason: Waiting, option: FailoverOption | None
) -> Narration:
    name = vm.name
    why, row = msg("–"), "docs/model/storage.md#decision-table"
    if option is not None and option.decision is not None:
        why, row = option.decision.why, f"{row} row {option.decision.row}"
    match reason:
        case Waiting.MEMORY | Waiting.PROCESSORS | Waiting.VERSION:
            able = {
                option.node for option in failover_options(context, storage_case(context.plan, context.state), vm.id)
            }
            rooms = tuple(_capacity_text(context, node, vm) for node in context.plan.design.nodes if node.id in able)
            if reason is not Waiting.MEMORY:
                return explain_incompatible_hosts(name, Misfit(reason), rooms[0])
            others = (node for node in context.state.quorum.active_members if node not in able)
            barred = tuple(context.plan.name(node) for node in others if context.state.node(node).accepts_groups)
            return explain_memory_shortage(name, memory_text(needed_mib(vm)), rooms, barred=barred)
        case Waiting.PERSON:
            assert option is not None
            return explain_decision(name, context.plan.name(option.node), why=why, source=row)
        case Waiting.PAUSED:
            paused = paused_hosts(context, storage_case(context.plan, context.state), vm.id)
            return explain_paused_hosts(name, tuple(map(context.plan.name, paused)))
        case Waiting.HOST_OFF:
            return explain_host_off(name, context.plan.name(context.vm(vm.id).node))
        case Waiting.COPY:
            return explain_resync_wait(name, why, row)
        case Waiting.THRESHOLD:
            return explain_failover_threshold(name)
        case _:
            return STAYS_OFF[reason].naming(vm=name)


def _capacity_text(context: EventContext, node: Node, vm: VirtualMachine) -> Message:
    """Describe a node's free memory, unless it is incompatible with the VM or has reached its VM limit."""
    if (obstacle := incompatibility_text(context.plan.design, node, vm)) is not None:
        return obstacle
    held = vms_on(context.plan, context.state, node.id)
    most = facts(node.os).max_vms_per_host
    if len(held) >= most:
        return msg_n("{node} is at its limit of {n} VM", "{node} is at its limit of {n} VMs", most, node=node.name)
    free = max(node.available_mib - held_at_least_mib(held, node.os), 0)
    return msg("{node} has {free}", node=node.name, free=memory_text(free))
