"""Requests that move many VMs: drain, evacuation, resume and failback (docs/model/actions.md).

Each decides which VMs move and where they may go, and puts them into the queue of
:mod:`designer.engine.operations.movement`. Volumes that must change sites move first.
"""

from collections.abc import Collection

from msgspec.structs import replace

from designer.base.texts import Message, msg
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext, Narration
from designer.engine.kernel.events import MoveNext
from designer.engine.kernel.queries import absence, destination_obstacle, is_open, is_up, quarantine_obstacle, silence
from designer.engine.kernel.state import (
    CLUSTER,
    MOVEMENTS,
    ON_A_NODE,
    Act,
    Phase,
    ProcedureKind,
    QueuedMove,
    VmCondition,
    VmState,
)
from designer.engine.narration.failback import explain_manual_failback
from designer.engine.narration.maintenance import explain_evacuation, explain_resume
from designer.engine.narration.movement import (
    explain_all_home,
    explain_drain,
    explain_not_drained,
    explain_not_moved_along,
    explain_nothing_to_drain,
)
from designer.engine.narration.pool import explain_drain_refused
from designer.engine.operations.interruptions import reevaluate_procedures
from designer.engine.operations.movement import cancel_waiting, enqueue, queued_move, refuse_with, unqueue
from designer.engine.operations.pool_repair import HEALTHY, enter_maintenance_mode, leave_maintenance_mode, pool_health
from designer.engine.operations.volume_move import (
    fail_volumes_back,
    move_volume,
    move_volumes_away,
    reevaluate_volume_moves,
)

NO_QUORUM = msg("the cluster has no quorum")


def nodes_of(plan: Plan, element_id: str) -> tuple[str, ...]:
    """Return the node with this id, or the nodes of the site."""
    if element_id in plan.nodes:
        return (element_id,)
    return tuple(node.id for node in plan.design.nodes_in(element_id))


def why_not_drained(context: EventContext, node_id: str) -> Message | None:
    if (missing := absence(context.plan, context.state, node_id)) is not None:
        return missing
    if context.state.node(node_id).is_stopping:
        return msg("{node} is shutting down", node=context.plan.name(node_id))
    return _pool_refusal(context, (node_id,))


def _pool_refusal(context: EventContext, node_ids: Collection[str]) -> Message | None:
    for node_id in node_ids:
        if (pool := _unhealthy_pool(context, node_id)) is not None:
            return msg("the volumes of {pool} are {health}, and must first be Healthy", pool=pool[0], health=pool[1])
    return None


def _unhealthy_pool(context: EventContext, node_id: str) -> tuple[str, str] | None:
    """Return the name and the health of the node's pool, if that forbids a drain (S151)."""
    pool = context.plan.design.pool_by_node.get(node_id)
    if pool is None or (health := pool_health(context.plan.design, context.state, pool.id)) == HEALTHY:
        return None
    return pool.name, health


def drain(context: EventContext, node_id: str) -> None:
    """Pause a node and move its VMs away. Their volumes stay at their site."""
    name = context.plan.name(node_id)
    if (missing := absence(context.plan, context.state, node_id)) is not None:
        refuse_with(context, node_id, explain_not_drained(name, missing))
        return
    if (pool := _unhealthy_pool(context, node_id)) is not None:
        refuse_with(context, node_id, explain_drain_refused(name, *pool))
        return
    leaving = _pause(context, (node_id,))
    names = tuple(map(context.plan.name, leaving))
    narration = explain_drain(name, names) if leaving else explain_nothing_to_drain(name)
    _record_pause(context, node_id, narration)
    turn_away_arrivals(context)
    enter_maintenance_mode(context, node_id)


def why_not_evacuated(context: EventContext, site_id: str) -> Message | None:
    plan, state = context.plan, context.state
    own = nodes_of(plan, site_id)
    others = [node_id for node_id in plan.nodes if node_id not in own]
    if not any(is_up(state, node_id) for node_id in own):
        missing = silence(plan, state, own) or quarantine_obstacle(plan.design, state, own)
        return missing or msg("none of its servers is a cluster member")
    if not any(is_open(state, node_id) for node_id in others):
        missing = silence(plan, state, others) or quarantine_obstacle(plan.design, state, others)
        return missing or msg("no server at another site accepts groups")
    return _pool_refusal(context, own)


def evacuate(context: EventContext, site_id: str) -> None:
    """Pause all nodes of a site at once, so that none takes another's VMs; then move its volumes and VMs away."""
    members = tuple(node_id for node_id in nodes_of(context.plan, site_id) if is_up(context.state, node_id))
    _pause(context, members)
    narration = explain_evacuation(context.plan.name(site_id), tuple(map(context.plan.name, members)))
    _record_pause(context, site_id, narration)
    turn_away_arrivals(context)
    for node_id in context.with_same_cause(members):
        enter_maintenance_mode(context, node_id)
    move_volumes_away(context, members)


def _pause(context: EventContext, node_ids: tuple[str, ...]) -> tuple[str, ...]:
    """Pause the nodes, queue the moves of their VMs, and return the ids of the queued VMs.

    Each node remembers its VMs, to take them back when it is resumed. A VM that is drained twice returns only to the
    node that it left first.
    """
    drained_before = {vm_id for node in context.state.nodes for vm_id in node.drained}
    for node in map(context.state.node, node_ids):
        own = tuple(vm.id for vm in _clustered_on(context, (node.id,)) if vm.id not in drained_before)
        context.put_node(replace(node, paused=True, drained=(*node.drained, *own)))
    return enqueue(context, departures(context, node_ids, ProcedureKind.LIVE))


def _record_pause(context: EventContext, element_id: str, narration: Narration) -> None:
    plan, node_ids = context.plan, nodes_of(context.plan, element_id)
    context.record(narration, phase=Phase.PRE_CHECK, subject=element_id, before="up", after="paused")
    for vm in context.with_same_cause(context.state.vms):
        if vm.node in node_ids and vm.condition is VmCondition.RUNNING and vm.id not in plan.group_index:
            stays = explain_not_moved_along(plan.name(vm.id), plan.name(vm.node))
            context.record(stays, phase=Phase.PRE_CHECK, subject=vm.id)
    context.call(MoveNext())


def departures(context: EventContext, node_ids: Collection[str], kind: ProcedureKind) -> list[QueuedMove]:
    """Return the moves of the VMs on nodes that no longer accept groups.

    A VM that was on its way to one of these nodes, from another that is being emptied, needs a new target too. Its
    move stays with the action that began it, unless it becomes another kind of move.
    """
    moves = {vm.id: _departure(context, vm, node_ids, kind) for vm in _clustered_on(context, node_ids)}
    for procedure in context.plan.procedures.of_kind(context.state, *MOVEMENTS):
        if procedure.target in node_ids and not context.state.node(procedure.source).accepts_groups:
            diverted = _departure(context, context.vm(procedure.subject), node_ids, kind)
            moves.setdefault(
                procedure.subject,
                replace(diverted, action=procedure.action) if diverted.kind is procedure.kind else diverted,
            )
    return list(moves.values())


def _departure(context: EventContext, vm: VmState, closed: Collection[str], kind: ProcedureKind) -> QueuedMove:
    """Return the move of one VM to any other possible owner that is not ``closed``, those of its own site first."""
    plan = context.plan
    owners = [owner for owner in plan.possible_owners(vm.id) if owner != vm.node and owner not in closed]
    owners.sort(key=lambda owner: plan.nodes[owner].site != plan.nodes[vm.node].site)
    return queued_move(context, vm.id, owners, kind, leaves=vm.node)


def _clustered_on(context: EventContext, node_ids: Collection[str]) -> list[VmState]:
    """Return the clustered VMs that run on the nodes, or that are in the middle of arriving or starting there."""
    return [
        vm
        for vm in context.state.vms
        if vm.node in node_ids and vm.id in context.plan.group_index and _is_running_or_about_to(context, vm)
    ]


def _is_running_or_about_to(context: EventContext, vm: VmState) -> bool:
    """Whether the VM is on a node, or a migration or failover is about to run it on one.

    It is false while the cluster is still handling the VM's own failure, so that a drain does not interfere.
    """
    procedure = context.procedure_of(vm.id)
    if procedure is None or vm.condition is VmCondition.RUNNING:
        return vm.condition in ON_A_NODE
    return procedure.kind in MOVEMENTS or any(stage.act is Act.OWNER for stage in procedure.stages)


def turn_away_arrivals(context: EventContext) -> None:
    """End the migrations, restarts and volume moves whose target node no longer accepts groups."""
    targets = {procedure.target for procedure in context.state.procedures}
    if any(node.id in targets and not node.accepts_groups for node in context.state.nodes):
        reevaluate_volume_moves(context)
        reevaluate_procedures(context)
        context.reevaluate(parts=False)


def why_not_resumed(context: EventContext, element_id: str) -> Message | None:
    node_ids = nodes_of(context.plan, element_id)
    paused = [node for node in map(context.state.node, node_ids) if node.paused]
    if not paused:
        return msg("it is not paused") if element_id in context.plan.nodes else msg("none of its servers is paused")
    if _resumable(context, element_id):
        return None
    stopping = msg("{node} is shutting down", node=context.plan.name(paused[0].id))
    return absence(context.plan, context.state, paused[0].id) or stopping


def _resumable(context: EventContext, element_id: str) -> tuple[str, ...]:
    nodes = map(context.state.node, nodes_of(context.plan, element_id))
    return tuple(node.id for node in nodes if node.paused and is_up(context.state, node.id) and not node.is_stopping)


def resume(context: EventContext, element_id: str) -> None:
    """Lift the pause of a node or a site, and bring back the VMs that were drained. A site gets its volumes too."""
    plan, node_ids = context.plan, _resumable(context, element_id)
    needless = [move for move in context.state.queued_moves if move.leaves in node_ids]
    unqueue(context, [move.vm for move in needless])
    moves = []
    for node in map(context.state.node, node_ids):
        context.put_node(replace(node, paused=False, drained=()))
        leave_maintenance_mode(context, node.id)
        for vm in map(context.vm, node.drained):
            is_away = vm.node != node.id or context.procedure_of(vm.id) is not None
            if is_away and _is_running_or_about_to(context, vm):
                moves.append(queued_move(context, vm.id, (node.id,)))
    enqueue(context, moves)
    narration = explain_resume(tuple(map(plan.name, node_ids)))
    context.record(narration, phase=Phase.PRE_CHECK, subject=element_id, before="paused", after="up")
    for move in context.with_same_cause(needless):
        cancel_waiting(context, move, msg("its server has been resumed"))
    if element_id not in plan.nodes:
        fail_volumes_back(context, element_id)
    context.reevaluate()
    context.call(MoveNext())


def away_from_home(context: EventContext) -> list[str]:
    """Return the running clustered VMs that a failback would move."""
    plan = context.plan
    running = (vm for vm in context.state.vms if vm.id in plan.group_index and vm.condition is VmCondition.RUNNING)
    return [vm.id for vm in running if vm.node != plan.home(vm.id)]


def why_not_failed_back(context: EventContext) -> Message | None:
    """Return why a failback is refused, or None.

    It is refused without quorum, or if no VM that is away could return. With every VM at home there is nothing to do,
    which is no error.
    """
    plan, state = context.plan, context.state
    if not state.quorum.active_members:
        return NO_QUORUM
    homes = dict.fromkeys(map(plan.home, away_from_home(context)))
    obstacles = tuple(destination_obstacle(plan, state, node_id) for node_id in homes)
    if not obstacles or None in obstacles:
        return None
    return msg("{items}", items=tuple(filter(None, obstacles)))


def fail_all_back(context: EventContext) -> None:
    """Move the volumes, and then every running VM, to where they belong."""
    plan = context.plan
    away = enqueue(context, [queued_move(context, vm_id, (plan.home(vm_id),)) for vm_id in away_from_home(context)])
    waiting = plan.procedures.of_kind(context.state, ProcedureKind.FAILBACK)
    for procedure in waiting:
        context.drop(procedure)
    if away:
        narration = explain_manual_failback(tuple(map(plan.name, away)), skips_window=bool(waiting))
    else:
        narration = explain_all_home()
    context.record(narration, phase=Phase.PRE_CHECK, subject=CLUSTER, before="–")
    fail_volumes_back(context)
    context.call(MoveNext())


def move_volume_with_vms(context: EventContext, lun_id: str, node_id: str) -> None:
    """Move a volume to a node. If it changes sites, its VMs follow: to that node, or else to another one there."""
    plan, site = context.plan, context.plan.nodes[node_id].site
    moves = []
    for vm_id in move_volume(context, lun_id, node_id):
        owners = [owner for owner in plan.possible_owners(vm_id) if plan.nodes[owner].site == site]
        owners.sort(key=lambda owner: owner != node_id)
        if owners:
            moves.append(queued_move(context, vm_id, owners))
    enqueue(context, moves)
