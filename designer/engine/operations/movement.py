"""Moves of single VMs: their queue, their start and their cancellation.

A request to migrate one VM starts a procedure, unless it must wait for its turn. A drain, a failback and the like put
their VMs into the queue, from which :func:`move_next` starts as many migrations as each node may take part in. What a
fault does to a migration in progress is in :mod:`designer.engine.operations.interruptions`.
"""

from collections import Counter
from collections.abc import Iterable
from itertools import chain

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.cluster.acts.checks import host_obstacle, memory_obstacle
from designer.engine.cluster.movement_endings import cancel
from designer.engine.cluster.waits import waits_for_update
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import MoveNext
from designer.engine.kernel.link_quality import qualities
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.memory_copy import BPS_PER_MBIT, boot_node, migration_way, plan_copy, way_bps
from designer.engine.kernel.queries import (
    absence,
    can_migrate_to,
    is_open,
    movement_obstacle,
    neighbours_for,
    pause_obstacle,
    planned_obstacle,
    role_changes,
    silence,
)
from designer.engine.kernel.stages import (
    RETURN_ROLES,
    SWAP_ROLES,
    Roles,
    checks,
    live,
    planned_move,
    quick,
)
from designer.engine.kernel.state import (
    MOVEMENTS,
    Act,
    ClusterState,
    Phase,
    Procedure,
    ProcedureKind,
    QueuedMove,
    Stage,
    VmCondition,
)
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.movement import (
    explain_cancellation,
    explain_not_a_vm,
    explain_not_cancelled,
    explain_queued,
    explain_refusal,
)
from designer.engine.operations.interruptions import broken_resource_text
from designer.engine.operations.volume_move import abort_volume_move, volume_moves
from designer.engine.transfer.resync import drain_us, saved_kib
from designer.infrastructure.storage.pair import R2_WRITABLE
from designer.model.scenario import MovementKind
from designer.resilience.cluster.admission import priority_rank
from designer.resilience.cluster.cpu_compatibility import cpu_obstacle
from designer.resilience.cluster.host_fit import incompatibility
from designer.resilience.failover.options import choose_node_apart
from designer.resilience.network.migration_options import parallel_migrations
from designer.resilience.network.migration_path import quality_of

MOVE_KINDS = {
    MovementKind.LIVE: ProcedureKind.LIVE,
    MovementKind.QUICK: ProcedureKind.QUICK,
    MovementKind.MOVE: ProcedureKind.MOVE,
}


def move_vm(context: EventContext, vm_id: str, target: str, kind: ProcedureKind) -> None:
    """Start the move that an administrator requests, or queue it if one of its nodes is at its limit."""
    busy = _nodes_at_limit(context)
    if kind is ProcedureKind.LIVE and busy & {context.vm(vm_id).node, target}:
        enqueue(context, [QueuedMove(vm_id, (target,), kind)])
        narration = explain_queued(context.plan.name(vm_id), parallel_migrations(context.plan.design))
        context.record(narration, phase=Phase.PRE_CHECK, subject=vm_id)
        return
    unqueue(context, (vm_id,))
    _begin(context, vm_id, target, kind)


def queued_move(
    context: EventContext,
    vm_id: str,
    nodes: Iterable[str],
    kind: ProcedureKind = ProcedureKind.LIVE,
    *,
    leaves: str = "",
) -> QueuedMove:
    """Return a move for the queue. A role that is no VM can only move offline."""
    procedure = context.procedure_of(vm_id)
    kind = kind if context.plan.is_vm(vm_id) else ProcedureKind.MOVE
    return QueuedMove(vm_id, tuple(nodes), kind, leaves, procedure.serial if procedure else None)


def enqueue(context: EventContext, moves: Iterable[QueuedMove]) -> tuple[str, ...]:
    """Queue the moves by priority, in the place of their VMs' earlier ones. Return the VMs in that order."""
    plan = context.plan
    waiting = {move.vm: move for move in context.state.queued_moves}
    requested = (replace(move, action=_requester(context, move, waiting.get(move.vm))) for move in moves)
    ordered = sorted(requested, key=lambda move: priority_rank(plan.design, plan.vms[move.vm]))
    vm_ids = tuple(move.vm for move in ordered)
    unqueue(context, vm_ids)
    context.put_queue((*context.state.queued_moves, *ordered))
    return vm_ids


def _requester(context: EventContext, move: QueuedMove, earlier: QueuedMove | None) -> int | None:
    """Return the index of the action to which a move belongs.

    If it only repeats the VM's ``earlier`` move in the queue, it stays with that move's action.
    """
    if earlier is not None and earlier.kind is move.kind:
        is_same_departure = move.leaves and (earlier.leaves or set(earlier.nodes) <= set(move.nodes))
        is_same_destination = not earlier.leaves and earlier.nodes == move.nodes
        if is_same_departure or is_same_destination:
            return earlier.action
    return context.action if move.action is None else move.action


def unqueue(context: EventContext, vm_ids: Iterable[str]) -> None:
    """Remove the moves of these VMs from the queue."""
    if context.state.queue:
        gone = set(vm_ids)
        context.put_queue(move for move in context.state.queued_moves if move.vm not in gone)


def move_next(context: EventContext) -> None:
    """Start the queued moves whose nodes are below their limit of simultaneous migrations. Volumes move first."""
    if not context.state.queue or volume_moves(context.state):
        return
    blocked = _nodes_at_limit(context)
    held_up: set[str] = set()  # a node's VMs keep their order
    vms, vm_index = tuple(context.state.vms), context.plan.vm_index  # starting a move leaves each VM on its node
    for move in context.state.queued_moves:
        source = vms[vm_index[move.vm]].node
        if source in blocked or source in held_up or _awaits_procedure(context, move):
            continue
        has_left_already = move.leaves and source != move.leaves
        has_arrived_already = move.awaits is not None and (source,) == move.nodes
        if has_left_already or has_arrived_already:
            unqueue(context, (move.vm,))
            continue
        target = _target(context, move)
        if target in blocked:
            held_up.add(source)
            continue
        unqueue(context, (move.vm,))
        with context.acting_for(move.action):
            if target is None:
                _refuse(context, move.vm, msg("it has no other possible owner to go to"))
            else:
                _begin(context, move.vm, target, move.kind)
        blocked = _nodes_at_limit(context)


def _nodes_at_limit(context: EventContext) -> set[str]:
    """Return the nodes that take part in as many migrations as they may, as source or as target (S71)."""
    moves = context.plan.procedures.of_kind(context.state, *MOVEMENTS)
    counts = Counter(node_id for move in moves for node_id in {move.source, move.target})
    limit = parallel_migrations(context.plan.design)
    return {node_id for node_id, count in counts.items() if count >= limit}


def _awaits_procedure(context: EventContext, move: QueuedMove) -> bool:
    """Whether the procedure that the VM had when its move was queued is still in progress."""
    return move.awaits is not None and context.plan.procedures.numbered(context.state, move.awaits) is not None


def cancel_on_request(context: EventContext, vm_id: str | None) -> None:
    """Cancel the migration of a VM, or all migrations if ``vm_id`` is None, including queued ones.

    Cancelling is allowed from setup until the VM is paused, and refused in other phases (docs/model/migration.md; S9).
    """
    waiting = [move for move in context.state.queued_moves if vm_id in {None, move.vm}]
    moves = (procedure for procedure in context.state.procedures if procedure.kind in MOVEMENTS)
    running = [move for move in moves if vm_id in {None, move.subject}]
    if waiting:
        unqueue(context, (move.vm for move in waiting))
    volumes = volume_moves(context.state) if vm_id is None else ()
    for procedure in volumes:
        abort_volume_move(context, procedure, msg("an administrator requested it"))
    for procedure in running:
        _cancel_one(context, procedure)
    for move in waiting:
        _end_automatic_failback(context, move.vm)
        cancel_waiting(context, move, msg("an administrator requested it before it started"))
    if not running and not waiting and not volumes:
        what = context.plan.design.cluster.name if vm_id is None else context.plan.name(vm_id)
        state = "–" if vm_id is None else context.vm(vm_id).condition.value
        narration = explain_not_cancelled(what, msg("no migration is in progress"))
        context.record(narration, phase=Phase.MANUAL, subject=vm_id or "cluster", before=state)


def why_not_cancelled(context: EventContext, vm_id: str | None) -> Message | None:
    """Return why no migration of the VM, or none at all, can be cancelled now; None if one can."""
    if any(vm_id in {None, queued} for queued in context.state.queue):
        return None
    if vm_id is None and volume_moves(context.state):
        return None
    running = context.plan.procedures.of_kind(context.state, *MOVEMENTS)
    reasons = [_why_not_cancellable(context, procedure) for procedure in running if vm_id in {None, procedure.subject}]
    if None in reasons:
        return None
    return reasons[0] if reasons else msg("no migration is in progress")


def _why_not_cancellable(context: EventContext, procedure: Procedure) -> Message | None:
    phase, vm = procedure.phase or Phase.PRE_CHECK, context.vm(procedure.subject)
    live = procedure.kind is ProcedureKind.LIVE and not procedure.is_rollback
    if (live and phase in {Phase.SETUP, Phase.MEMORY}) or waits_for_update(procedure):
        return None
    if phase is Phase.PRE_CHECK:
        return msg("the prechecks are still running and nothing has started")
    if not live:
        return msg("its storage is already being handed over")
    if vm.node == procedure.target and vm.condition is VmCondition.RUNNING:
        return msg("it is already running on the destination server")
    return msg("the VM is paused and is being handed over")


def _cancel_one(context: EventContext, procedure: Procedure) -> None:
    phase, vm_id = procedure.phase or Phase.PRE_CHECK, procedure.subject
    reason = _why_not_cancellable(context, procedure)
    if reason is None:
        _end_automatic_failback(context, vm_id)
        cancel(context, procedure, msg("an administrator requested it"), phase=phase)
    else:
        context.record(explain_not_cancelled(context.plan.name(vm_id), reason), phase=phase, subject=vm_id)


def cancel_waiting(context: EventContext, move: QueuedMove, reason: Message) -> None:
    """Record that a move which has left the queue is cancelled."""
    vm_id = move.vm
    context.conclude(vm_id, RunOutcome.CANCELLED, move.action)
    vm, node = map(context.plan.name, (vm_id, context.vm(vm_id).node))
    narration = explain_cancellation(vm, node, reason, is_vm=context.plan.is_vm(vm_id))
    context.record(narration, phase=Phase.PRE_CHECK, subject=vm_id)


def _end_automatic_failback(context: EventContext, vm_id: str) -> None:
    """Keep the cluster from starting a failback again that an administrator has cancelled."""
    group = context.group(vm_id)
    if group is not None and group.is_away:
        context.put_group(replace(group, is_away=False))


def fail_back(context: EventContext, vm_id: str, target: str) -> None:
    """Fail a group back as the cluster does: a VM live from 2012 on (S523), and before by quick migration (S8)."""
    if not context.plan.is_vm(vm_id):
        _begin(context, vm_id, target, ProcedureKind.MOVE)
    elif context.plan.era_facts.fails_back_live:
        enqueue(context, [QueuedMove(vm_id, (target,), ProcedureKind.LIVE)])
        context.call(MoveNext())
    else:
        _begin(context, vm_id, target, ProcedureKind.QUICK)


def migrate_after(context: EventContext, vm_id: str, target: str, wait_us: int) -> None:
    """Live migrate a VM, or move another role, on the cluster's own initiative and after a wait."""
    kind = ProcedureKind.LIVE if context.plan.is_vm(vm_id) else ProcedureKind.MOVE
    _begin(context, vm_id, target, kind, Stage(Phase.PRE_CHECK, Act.WAIT, wait_us))


def _begin(context: EventContext, vm_id: str, target: str, kind: ProcedureKind, *first: Stage) -> None:
    """Start the procedure that moves the VM, or record its refusal. The stages ``first`` precede the prechecks."""
    plan = context.plan
    if vm_id in plan.roles and kind is not ProcedureKind.MOVE:
        refuse_with(context, vm_id, explain_not_a_vm(plan.vms[vm_id], is_live=kind is ProcedureKind.LIVE))
        return
    problem = _refusal_reason(context, vm_id, target)
    if problem is not None:
        _refuse(context, vm_id, problem)
        return
    source = context.vm(vm_id).node
    rate = _unshared_bps(context, vm_id, source, target) if kind is ProcedureKind.LIVE else 0
    stages = (*first, *checks(plan), *_stages(context, vm_id, target, kind, rate_bps=rate))
    stages = tuple(_with_flush_time(context, vm_id, stages, index) for index in range(len(stages)))
    context.start(Procedure(0, kind, vm_id, source, target, stages, rate_bps=rate))


def _with_flush_time(context: EventContext, vm_id: str, stages: tuple[Stage, ...], index: int) -> Stage:
    """Return the stage at ``index``; a flush of unreplicated writes is timed as if it began now."""
    stage, plan, state = stages[index], context.plan, context.state
    if stage.act is not Act.DRAIN or stage.pair is None or context.pair(stage.pair).state in R2_WRITABLE:
        return stage
    saved = saved_kib(plan, state, vm_id, stages[: index + 1])
    return replace(stage, duration_us=drain_us(plan, state, stage.pair, context.now_us, saved_kib=saved))


def _unshared_bps(context: EventContext, vm_id: str, source: str, target: str) -> int:
    """Return the bit/s that the migration gets with no competing transfer; 0 without a network path."""
    way = migration_way(context.plan, context.down, vm_id, source=source, target=target)
    if way is None:
        return 0
    return way_bps(
        context.plan.design, way, quality_of(qualities(context.state), None if way.line is None else way.line.id)
    )


def why_not_moved(context: EventContext, vm_id: str, target: str, kind: ProcedureKind) -> Message | None:
    """Return why a move would be refused, or would fail one of its prechecks; None if it can start."""
    plan, state, source = context.plan, context.state, context.vm(vm_id).node
    if not plan.is_vm(vm_id) and kind is not ProcedureKind.MOVE:
        return msg("it is not a VM, and can only be moved offline")
    return (
        _refusal_reason(context, vm_id, target)
        or absence(plan, state, target)
        or absence(plan, state, source)
        or host_obstacle(context, vm_id, target, kind)
        or memory_obstacle(context, vm_id, target)
        or movement_obstacle(plan, state, vm_id, source=source, target=target, in_time=True)
    )


def _refusal_reason(context: EventContext, vm_id: str, target: str) -> Message | None:
    vm, plan = context.vm(vm_id), context.plan
    if plan.group(vm_id) is None:
        return msg("it is not a clustered VM") if plan.is_vm(vm_id) else msg("it has no cluster group")
    if vm.condition is not VmCondition.RUNNING:
        return silence(plan, context.state, (vm.node,)) or msg("it is not running")
    if vm.node == target:
        return msg("it is already running on {node}", node=plan.name(target))
    if target not in plan.possible_owners(vm_id):
        return msg("{node} is not among its possible owners", node=plan.name(target))
    if context.procedure_of(vm_id) is not None:
        return msg("another operation on it is in progress")
    group = context.group(vm_id)
    if group is not None and group.faults:
        return broken_resource_text(context, group)
    if context.state.node(target).paused and not context.state.node(target).is_stopping:
        return msg("the destination, {node}, is paused", node=plan.name(target))
    return pause_obstacle(plan, context.state, target)


def _refuse(context: EventContext, vm_id: str, reason: Message) -> None:
    refuse_with(context, vm_id, explain_refusal(context.plan.name(vm_id), reason, is_vm=context.plan.is_vm(vm_id)))


def refuse_with(context: EventContext, subject: str, narration: Narration) -> None:
    """Record that the move or drain of ``subject`` is refused, with this explanation."""
    context.conclude(subject, RunOutcome.REFUSED)
    context.record(narration, phase=Phase.PRE_CHECK, subject=subject)


def _stages(context: EventContext, vm_id: str, target: str, kind: ProcedureKind, *, rate_bps: int) -> tuple[Stage, ...]:
    """Return the stages after the prechecks; none if the network or the storage would fail them."""
    plan, state = context.plan, context.state
    group = context.require_group(vm_id)
    assigned_mib = context.vm(vm_id).assigned_mib
    roles = planned_roles(plan, state, vm_id, target)
    if planned_obstacle(plan, state, vm_id, target, in_time=True) is not None:
        return ()
    if kind is ProcedureKind.QUICK:
        return quick(plan, group, assigned_mib, roles, target=target)
    if kind is ProcedureKind.MOVE:
        return planned_move(plan, group, roles, target)
    if not rate_bps:
        return ()
    return live(plan, group, plan_copy(plan, vm_id, assigned_mib, rate_bps / BPS_PER_MBIT), roles, target=target)


def planned_roles(plan: Plan, state: ClusterState, vm_id: str, target: str) -> Roles:
    """Return the transitions that a planned migration applies to each pair not yet writable at the target."""
    roles = []
    for lun in role_changes(plan, state, vm_id, target):
        pair = state.pairs[plan.pair_index[lun]]
        returns = pair.state in R2_WRITABLE and pair.writable != pair.source
        triggers: tuple[PairTrigger, ...] = RETURN_ROLES if returns else SWAP_ROLES
        roles.append((lun, triggers))
    return tuple(roles)


def _target(context: EventContext, move: QueuedMove) -> str | None:
    """Return the first of the move's nodes that can take the VM. If none can, the checks of one will say why."""
    if len(move.nodes) <= 1:
        return next(iter(move.nodes), None)
    open_nodes = (node_id for node_id in move.nodes if is_open(context.state, node_id))
    return choose_host(context, move.vm, move.nodes) or next(open_nodes, move.nodes[0])


def choose_host(context: EventContext, vm_id: str, node_ids: Iterable[str]) -> str | None:
    """Return the first of the nodes that can take the VM, honouring anti-affinity; None if none can.

    As after a failure, anti-affinity alone causes no storage failover.
    """
    plan, state = context.plan, context.state
    able = (node_id for node_id in node_ids if can_host(context, vm_id, node_id))
    first = next(able, None)
    if first is None:
        return None
    swapped_luns = role_changes(plan, state, vm_id, first)
    equally_simple = (node_id for node_id in able if role_changes(plan, state, vm_id, node_id) == swapped_luns)
    neighbours = neighbours_for(plan, state, vm_id)
    return choose_node_apart(plan.design, plan.vms[vm_id], chain([first], equally_simple), neighbours)


def can_host(context: EventContext, vm_id: str, node_id: str) -> bool:
    plan, state = context.plan, context.state
    if not is_open(state, node_id):
        return False
    if vm_id not in plan.roles and cpu_obstacle(boot_node(plan, context.vm(vm_id)), plan.nodes[node_id]) is not None:
        return False
    if incompatibility(plan.design, plan.nodes[node_id], plan.vms[vm_id]):
        return False
    return can_migrate_to(plan, state, vm_id, node_id) and planned_obstacle(plan, state, vm_id, node_id) is None
