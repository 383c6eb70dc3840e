"""Move Cluster Shared Volumes to another owner node (docs/storage/storage-replica.md).

If the new owner reaches only the passive copy, I/O pauses and replication is reversed. The direction changes in a
single event at the end of the pause, so a fault before that leaves the volume where it was.
"""

from collections.abc import Collection

from designer.base.texts import Message, msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.cluster.redirection import redirect
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.events import EvaluateStorage, MoveNext
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.queries import (
    case_of,
    destination_obstacle,
    is_open,
    is_up,
    no_copy_obstacle,
    planned_decision,
)
from designer.engine.kernel.state import Act, ClusterState, Phase, Procedure, ProcedureKind, Stage, VmCondition
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.volume_move import (
    explain_io_pause,
    explain_io_resumption,
    explain_new_owner,
    explain_not_moved,
    explain_request,
)
from designer.engine.transfer.resync import drain_us
from designer.infrastructure.storage.copies import is_never_copied
from designer.infrastructure.storage.failover_table import RoleAction
from designer.model.array import LunPair, ReplicationMode
from designer.model.policy import EnablerProduct
from designer.model.products import product_of
from designer.resilience.cluster.shared_volumes import carries

_SUBJECT = "{}/owner"
"""Subject of the procedure. The LUN's id alone is the subject of its resync."""


def move_volume(context: EventContext, lun_id: str, node_id: str) -> tuple[str, ...]:
    """Start to move a volume to a node. If it changes sites, return the running VMs that it leaves behind."""
    plan = context.plan
    luns = _reversed(plan, context.state, lun_id, node_id)
    if not _begin(context, lun_id, node_id):
        return ()
    users = map(context.vm, _users(plan, luns))
    site = plan.nodes[node_id].site
    return tuple(vm.id for vm in users if vm.condition is VmCondition.RUNNING and plan.nodes[vm.node].site != site)


def fail_volumes_back(context: EventContext, site_id: str | None = None) -> None:
    """Move each CSV that belongs at the site, or at any, back to its source in the design.

    A volume that no member reaches is offline. It is not moved, but left to the cluster's failover.
    """
    plan, done = context.plan, set[str]()
    members = context.state.quorum.active_members
    reached = {store for node_id in members for store in plan.arrays_reached(context.down, node_id)}
    for lun in context.with_same_cause(plan.design.luns):
        home, writable = lun.writable_array, context.pair(lun.id).writable
        is_away = lun.csv and writable != home and writable in reached and plan.kinds[lun.id].has_one_source
        if not is_away or lun.id in done or site_id not in {None, plan.design.site_of(home)}:
            continue
        node_id = _node_at(plan, context.state, home)
        # A pair of arrays that has failed over returns with the groups of its VMs instead.
        if node_id and (plan.kinds[lun.id].stays_behind(lun) or can_change_sides(plan, context.state, lun.id, node_id)):
            done.update(_reversed(plan, context.state, lun.id, node_id))
            _begin(context, lun.id, node_id)


def move_volumes_away(context: EventContext, node_ids: Collection[str]) -> None:
    """Move each CSV to its other copy if only these nodes, and those that are shutting down, reach the writable one."""
    plan, done = context.plan, set[str]()
    members = [node for node in context.state.nodes if is_up(context.state, node.id)]
    staying = [node.id for node in members if node.id not in node_ids and not node.is_stopping]
    for lun in context.with_same_cause(plan.design.luns):
        writable = context.pair(lun.id).writable
        if lun.id in done or not (lun.csv and lun.r2 and writable and plan.kinds[lun.id].has_one_source):
            continue
        is_used_here = any(writable in plan.arrays_reached(context.down, node_id) for node_id in node_ids)
        is_still_reached = any(writable in plan.arrays_reached(context.down, node_id) for node_id in staying)
        owner = _node_at(plan, context.state, lun.other_store(writable))
        if is_used_here and not is_still_reached and owner is not None:
            done.update(_reversed(plan, context.state, lun.id, owner))
            _begin(context, lun.id, owner)


def _node_at(plan: Plan, state: ClusterState, store_id: str) -> str | None:
    """Return the first node at the site of an array or pool that reaches it and accepts volumes."""
    case = case_of(plan, state)
    there = (node.id for node in plan.design.nodes_in(plan.design.site_of(store_id)))
    return next(
        (node_id for node_id in there if is_open(state, node_id) and store_id in case.arrays_reached(node_id)), None
    )


def why_volume_stays(plan: Plan, state: ClusterState, lun_id: str, node_id: str) -> Message | None:
    """Return why a new move of the volume to the node is refused, or None."""
    wanted = {lun_id, *_reversed(plan, state, lun_id, node_id)}
    for procedure in volume_moves(state):
        if not wanted.isdisjoint((procedure.moved_lun, *_luns_of(procedure))):
            return msg("another operation on it is in progress")
    return _obstacle(plan, state, lun_id, node_id)


def volume_moves(state: ClusterState) -> tuple[Procedure, ...]:
    """Return the volume moves in progress."""
    return tuple(procedure for procedure in state.procedures if procedure.kind is ProcedureKind.VOLUME)


def can_change_sides(plan: Plan, state: ClusterState, lun_id: str, node_id: str) -> bool:
    """Whether a move of the volume to the node would be accepted, and would reverse its replication."""
    return bool(_reversed(plan, state, lun_id, node_id)) and _obstacle(plan, state, lun_id, node_id) is None


def reevaluate_volume_moves(context: EventContext) -> None:
    """Abort the volume moves that a fault has made impossible."""
    for procedure in context.plan.procedures.of_kind(context.state, ProcedureKind.VOLUME):
        reason = _obstacle(context.plan, context.state, procedure.moved_lun, procedure.target)
        if reason is not None:
            abort_volume_move(context, procedure, reason)


def abort_volume_move(context: EventContext, procedure: Procedure, reason: Message) -> None:
    """End a move with the volume where it was; its VMs do not follow."""
    context.drop(procedure)
    luns = _luns_of(procedure)
    is_paused = procedure.stage is not None and procedure.stage.act is Act.HOLD_VOLUME
    outcome = RunOutcome.FAILED if is_paused else RunOutcome.CANCELLED
    with context.acting_for(procedure.action):
        _give_up(context, procedure.moved_lun, luns, reason, outcome=outcome)
    if is_paused:
        _resume_io(context, procedure)
    context.reevaluate()
    context.call(MoveNext())


def hold_volume(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Pause the I/O of the VMs on the volumes."""
    luns = _luns_of(procedure)
    for vm_id in _users(context.plan, luns):
        if context.vm(vm_id).condition is VmCondition.RUNNING and context.procedure_of(vm_id) is None:
            context.vm_does(vm_id, VmTrigger.STALL)
    narration = explain_io_pause(tuple(map(context.plan.name, luns)), stage.duration_us)
    context.record_stage(narration, stage, subject=procedure.moved_lun)


def hand_volume_over(context: EventContext, procedure: Procedure, stage: Stage) -> None:
    """Complete the move: reverse replication if needed, resume I/O, and let the VMs follow."""
    plan = context.plan
    reason = _obstacle(plan, context.state, procedure.moved_lun, procedure.target)
    if reason is not None:
        _resume_io(context, procedure)
        abort_volume_move(context, procedure, reason)
        return
    luns = _reversed(plan, context.state, procedure.moved_lun, procedure.target)
    for lun_id in luns:
        for trigger in (PairTrigger.FAIL_OVER, PairTrigger.SWAP, PairTrigger.SYNCHRONIZED):
            change_pair(context, lun_id, trigger, Phase.ROLE_CHANGE)
    for lun_id in luns or (procedure.moved_lun,):
        context.record(
            explain_new_owner(plan.name(lun_id), plan.name(procedure.target)), phase=stage.phase, subject=lun_id
        )
    _resume_io(context, procedure)
    redirect(context, Phase.RESUME)
    context.call(EvaluateStorage(parts=True))
    context.call(MoveNext())


def _begin(context: EventContext, lun_id: str, node_id: str) -> bool:
    """Start the move, or refuse it; return whether it has started."""
    plan, timings = context.plan, context.plan.timings
    luns = _reversed(plan, context.state, lun_id, node_id)
    reason = why_volume_stays(plan, context.state, lun_id, node_id)
    if reason is not None:
        _give_up(context, lun_id, luns, reason, outcome=RunOutcome.REFUSED)
        return False
    check_us = timings.pre_check_ms * US_PER_MS
    stages = [Stage(Phase.PRE_CHECK, Act.WAIT, check_us)]
    if luns:
        lagging = (lun for lun in luns if plan.luns[lun].mode is ReplicationMode.ASYNC)
        pending_us = sum(drain_us(plan, context.state, lun, context.now_us) for lun in lagging)
        pause_us = timings.role_change_of_ms(len(luns)) * US_PER_MS + pending_us
        stages += [Stage(Phase.PRE_CHECK, Act.WAIT, pair=lun) for lun in luns]
        stages.append(Stage(Phase.ROLE_CHANGE, Act.HOLD_VOLUME, pause_us))
    stages.append(Stage(Phase.ONLINE, Act.OWN_VOLUME, node=node_id))
    narration = explain_request(tuple(map(plan.name, luns or (lun_id,))), plan.name(node_id), reverses=bool(luns))
    context.record(narration, phase=Phase.PRE_CHECK, subject=lun_id, duration_us=check_us)
    context.start(Procedure(0, ProcedureKind.VOLUME, _SUBJECT.format(lun_id), lun_id, node_id, tuple(stages)))
    return True


def _luns_of(procedure: Procedure) -> tuple[str, ...]:
    """Return the volumes whose replication the procedure reverses."""
    return tuple(stage.pair for stage in procedure.stages if stage.pair is not None)


def _users(plan: Plan, luns: Collection[str]) -> tuple[str, ...]:
    return tuple(vm.id for vm in plan.design.vms if any(lun in luns for lun in vm.luns))


def _reversed(plan: Plan, state: ClusterState, lun_id: str, node_id: str) -> tuple[str, ...]:
    """Return the LUNs that must change sides for the node to own this one, in design order.

    A LUN takes along its consistency group and the other LUNs of its VMs.
    """
    case = case_of(plan, state)
    reversed_luns: set[str] = set()
    waiting = [lun_id]
    while waiting:
        lun = waiting.pop()
        if lun not in reversed_luns and not case.reaches_volume(plan.luns[lun], node_id):
            reversed_luns.add(lun)
            waiting += plan.together(lun)
            waiting += (other for vm_id in plan.vms_of_lun[lun] for other in plan.vms[vm_id].luns)
    return tuple(lun.id for lun in plan.design.luns if lun.id in reversed_luns)


def _obstacle(plan: Plan, state: ClusterState, lun_id: str, node_id: str) -> Message | None:
    """Return why the node cannot become the owner of the volume, or None."""
    luns = _reversed(plan, state, lun_id, node_id)
    plain = next((lun for lun in (lun_id, *luns) if not plan.luns[lun].csv), None)
    if plain is not None:
        return msg("{lun} is not a Cluster Shared Volume and moves only with its VM", lun=plan.name(plain))
    if (closed := destination_obstacle(plan, state, node_id)) is not None:
        return closed
    reasons = (_reversal_obstacle(plan, state, plan.luns[lun], node_id) for lun in luns)
    return next(filter(None, reasons), None) or _stranded_vm(plan, state, luns, node_id)


def _reversal_obstacle(plan: Plan, state: ClusterState, lun: LunPair, node_id: str) -> Message | None:
    case, node = case_of(plan, state), plan.nodes[node_id]
    if is_never_copied(plan.design, lun):
        return no_copy_obstacle(lun)
    if not any(copy.array in case.arrays_reached(node_id) for copy in lun.copies):
        return msg("{node} has no path to any copy of {lun}", node=node.name, lun=lun.name)
    if not _can_reverse(plan, state, lun, node_id):
        return msg("the cluster cannot reverse the replication of {lun}; an administrator must do it", lun=lun.name)
    if lun.id in case.down.swaps:
        return msg("reversing the replication of {lun} fails", lun=lun.name)
    if not case.replicates(lun):
        return msg("{lun} is not replicating", lun=lun.name)
    if planned_decision(plan, state, case.down, lun.id).action is not RoleAction.SWAP:
        words = product_of(plan.design, lun).words
        return msg("{lun} is not in sync ({state})", lun=lun.name, state=words.state(state.pair(lun.id).state))
    return None


def _can_reverse(plan: Plan, state: ClusterState, lun: LunPair, node_id: str) -> bool:
    kind = plan.kinds[lun.id]
    if not kind.needs_enabler:
        return kind.reverses_automatically(plan.design, lun)
    has_product = plan.design.cluster.enabler.product is not EnablerProduct.NONE
    return has_product and plan.nodes[node_id].cluster_enabler_installed and state.node(node_id).enabler


def _stranded_vm(plan: Plan, state: ClusterState, luns: Collection[str], node_id: str) -> Message | None:
    """Name a VM that could not use redirected access to the new owner."""
    case = case_of(plan, state)
    standings = plan.count(case.before.votes, case.down).standings
    heard = next((standing.nodes for standing in standings if node_id in standing.nodes), ())
    for vm_id in _users(plan, luns):
        host = case.before.node_of(vm_id)
        if host is None or host == node_id:
            continue
        if vm_id not in plan.on_shared_volumes or host not in heard or not carries(plan.design, node_id, host):
            return msg("{vm} could not reach its disk through {node}", vm=plan.name(vm_id), node=plan.name(node_id))
    return None


def _resume_io(context: EventContext, procedure: Procedure) -> None:
    luns = _luns_of(procedure)
    held = [
        vm_id
        for vm_id in _users(context.plan, luns)
        if context.vm(vm_id).condition is VmCondition.STALLED and context.procedure_of(vm_id) is None
    ]
    for vm_id in held:
        context.vm_does(vm_id, VmTrigger.UNSTALL)
    if held:
        context.record(
            explain_io_resumption(tuple(map(context.plan.name, luns))), phase=Phase.RESUME, subject=procedure.moved_lun
        )


def _give_up(
    context: EventContext, lun_id: str, luns: tuple[str, ...], reason: Message, *, outcome: RunOutcome
) -> None:
    staying = _users(context.plan, luns)
    dropped = [move for move in context.state.queued_moves if move.vm in staying]
    context.put_queue(move for move in context.state.queued_moves if move.vm not in staying)
    context.conclude(lun_id, outcome)
    for move in dropped:
        context.conclude(move.vm, RunOutcome.CANCELLED, move.action)
    context.record(explain_not_moved((context.plan.name(lun_id),), reason), phase=Phase.PRE_CHECK, subject=lun_id)
