"""Automatic behaviour of replication pairs: partition, suspend and resync, and the stall of VMs that lose storage."""

from collections.abc import Collection

from msgspec.structs import replace

from designer.base.texts import msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.attempts import recover_disk, storage_is_back
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.cluster.membership import CLUSTER
from designer.engine.cluster.redirection import redirect
from designer.engine.cluster.waits import continue_if_updated
from designer.engine.kernel.compile import Plan
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import UNILATERAL_TRIGGERS, PairTrigger
from designer.engine.kernel.queries import (
    has_storage,
    is_open,
    lacks_enabler,
    replicates,
    storage_case,
    survey,
    without_storage,
)
from designer.engine.kernel.restart_limits import failovers_left, restarts_left
from designer.engine.kernel.stages import disk_lost, enabler_lost
from designer.engine.kernel.state import (
    Act,
    ClusterState,
    PairCondition,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    Stage,
    StageTag,
    VmCondition,
    VmState,
)
from designer.engine.kernel.tracking.storage import judged
from designer.engine.narration.faults import explain_disk_response
from designer.engine.narration.group import explain_service_back
from designer.engine.narration.pair import (
    explain_former_source,
    explain_limbo,
    explain_limbo_end,
    explain_rejection,
    explain_replica_resume,
    explain_resync_interrupted,
)
from designer.engine.narration.storage import wording_of
from designer.engine.operations.interruptions import reevaluate_procedures
from designer.engine.operations.volume_move import reevaluate_volume_moves
from designer.engine.transfer.resync import is_changing, start_copying
from designer.infrastructure.storage.access import replicates_until_regroup
from designer.infrastructure.storage.failover_table import CopyAge
from designer.infrastructure.storage.pair import COPYING, R2_WRITABLE, REPLICATING_STATES, halts, resumes_automatically
from designer.infrastructure.storage.pool_repair import lost_stores
from designer.infrastructure.topology.down import Down
from designer.model.array import PairState
from designer.resilience.failover.options import is_tried_in_vain, neighbour_of

_JOINED = REPLICATING_STATES | {PairState.R1_UPDATING, PairState.R1_UPDATED}
_APART = frozenset({PairState.PARTITIONED, PairState.SUSPENDED})


def evaluate_storage(context: EventContext, *, parts: bool) -> None:
    """Re-evaluate pairs, migrations and disks after a change, in this order.

    ``parts`` is whether a component changed. If not, only roles changed, which affects only VMs that share a LUN.
    """
    down = context.down
    reevaluate_volume_moves(context)
    if parts:
        _partition_pairs(context, down)
        reevaluate_procedures(context)
        _unstall(context)
        _recover_disks(context)
    if parts or (context.plan.shares_luns and down != Down()):
        _stall(context)
    redirect(context)
    _lose_enabler(context, down)
    if context.procedure_of(CLUSTER) is None:
        _suspend_stale_pairs(context)
    _suspend_consistency_groups(context)
    _handle_restored_links(context, down)
    _continue_resyncs(context, down)
    continue_if_updated(context)


def _partition_pairs(context: EventContext, down: Down) -> None:
    """Partition the pairs whose link is down, immediately or after their link limbo period."""
    for pair in context.state.pairs:
        running = context.procedure_of(pair.id)
        if pair.target is None or pair.state not in _JOINED:
            if running is not None and not replicates(context.plan, down, pair.id):
                _drop_unstarted_resync(context, running)
            continue
        waits = running is not None and _is_limbo(running)
        if replicates(context.plan, down, pair.id):
            if running is not None and waits:
                _end_limbo(context, running)
        elif not (waits or _is_mirrored_during_regroup(context, down, pair)):
            missing_kib = _not_copied_kib(context, pair)
            context.drop_procedure_of(pair.id)
            _partition(context, pair)
            if missing_kib:
                _abort_resync(context, pair, missing_kib)


def _is_mirrored_during_regroup(context: EventContext, down: Down, pair: PairCondition) -> bool:
    is_pending = pair.state is PairState.SYNCHRONIZED and context.procedure_of(CLUSTER) is not None
    return is_pending and replicates_until_regroup(context.plan.design, down, context.plan.luns[pair.id])


def _not_copied_kib(context: EventContext, pair: PairCondition) -> int:
    """Return the KiB that a resync of the pair has still to copy; 0 without one."""
    for procedure in context.plan.procedures.about(context.state, pair.id):
        stage = procedure.stage
        if stage is None:
            continue
        if procedure.subject == pair.id and pair.state in COPYING and procedure.index == 0:
            volume = procedure.left_kib
        elif stage.act is Act.DRAIN and stage.pair == pair.id and pair.state in R2_WRITABLE:
            volume = stage.volume_kib
        else:
            continue
        return volume - volume * (context.now_us - procedure.since_us) // max(stage.duration_us, 1)
    return 0


def _abort_resync(context: EventContext, pair: PairCondition, missing_kib: int) -> None:
    """Mark a partly overwritten copy as unusable; if the newer copy has failed, record the data at stake."""
    context.put_pair(replace(context.pair(pair.id), copy=CopyAge.PARTIAL))
    newer, since_us = pair.writable or pair.source, context.writes(pair.id).alone_since_us
    if since_us is None or newer not in lost_stores(context.plan.design, context.down):
        return
    older = next(array for array in (pair.source, pair.target or "") if array != newer)
    name = context.plan.name
    only_there = (missing_kib, context.now_us - since_us)
    narration = explain_resync_interrupted(name(pair.id), name(newer), name(older), only_there)
    context.record(narration, phase=Phase.DETECT, subject=pair.id)


def _drop_unstarted_resync(context: EventContext, running: Procedure) -> None:
    """Drop a requested resync whose link failed before it began."""
    context.drop(running)
    name = context.plan.name(running.subject)
    narration = explain_rejection(
        msg("replication of {name}", name=name),
        wording_of(context.plan.design, context.plan.luns[running.subject]).disconnected,
    )
    context.record(narration, phase=Phase.DETECT, subject=running.subject)


def _partition(context: EventContext, pair: PairCondition) -> None:
    lun = context.plan.luns[pair.id]
    if pair.state is PairState.SYNC_IN_PROGRESS and pair.copy is CopyAge.EQUAL:
        # The roles have just been swapped, and nothing was left to copy.
        change_pair(context, pair.id, PairTrigger.SYNCHRONIZED, Phase.DETECT)
        pair = context.pair(pair.id)
    halted = halts(lun, judged(context.pair(pair.id)), replicating=False)
    trigger = PairTrigger.HALT if halted else PairTrigger.SEPARATE
    limbo_us = lun.link_limbo_ms * US_PER_MS
    if not limbo_us:
        change_pair(context, pair.id, trigger, Phase.DETECT)
        return
    context.put_writes(replace(context.count_writes(pair.id), held=True))
    stages = (
        Stage(Phase.DETECT, Act.WAIT, limbo_us, pair=pair.id, trigger=StageTag.LIMBO),
        Stage(Phase.DETECT, Act.PAIR, pair=pair.id, trigger=trigger.value),
    )
    context.start(Procedure(0, ProcedureKind.RESYNC, pair.id, pair.source, pair.target or pair.source, stages))
    narration = explain_limbo(context.plan.name(pair.id), limbo_us)
    context.record(narration, phase=Phase.DETECT, subject=pair.id, duration_us=limbo_us)


def _end_limbo(context: EventContext, running: Procedure) -> None:
    context.drop(running)
    context.put_writes(replace(context.count_writes(running.subject), held=False))
    context.record(explain_limbo_end(context.plan.name(running.subject)), phase=Phase.DETECT, subject=running.subject)


def _is_limbo(procedure: Procedure) -> bool:
    return procedure.stages[0].trigger == StageTag.LIMBO


def _suspend_stale_pairs(context: EventContext) -> None:
    """Suspend a partitioned pair that a VM still writes to after regroup, because its other copy becomes stale."""
    plan = context.plan
    if not plan.pairs_by_state.count(context.state.pairs, PairState.PARTITIONED):
        return
    users = survey(plan, context.state, _uses_partitioned_lun)
    used = (lun for vm_id in users for lun in plan.vms[vm_id].luns)
    partitioned = {lun for lun in used if context.pair(lun).state is PairState.PARTITIONED}
    in_use = partitioned - plan.storage.replicating(context.state)
    for pair in map(context.pair, sorted(in_use, key=plan.pair_index.__getitem__)):
        if _is_written(context, pair):
            change_pair(context, pair.id, PairTrigger.SUSPEND, Phase.DETECT)


def _uses_partitioned_lun(plan: Plan, state: ClusterState, vm: VmState) -> bool | None:
    luns = plan.vms[vm.id].luns if vm.condition is VmCondition.RUNNING else ()
    return any(state.pairs[plan.pair_index[lun]].state is PairState.PARTITIONED for lun in luns) or None


def _suspend_consistency_groups(context: EventContext) -> None:
    """Suspend a whole consistency group when one of its members stops replicating."""
    for members in context.plan.sets.values():
        pairs = [context.pair(member) for member in members]
        apart = any(pair.state in _APART and context.procedure_of(pair.id) is None for pair in pairs)
        suspended = any(pair.state is PairState.SUSPENDED for pair in pairs)
        for pair in pairs:
            joined = pair.state in REPLICATING_STATES and apart
            if joined or (pair.state is PairState.PARTITIONED and suspended):
                context.drop_procedure_of(pair.id)
                change_pair(context, pair.id, PairTrigger.SUSPEND, Phase.DETECT)


def _handle_restored_links(context: EventContext, down: Down) -> None:
    """When a link is restored, keep its pairs suspended unless they resume automatically (S34, S62)."""
    replicating = context.plan.storage.replicating(context.state)
    if not replicating:
        return
    for pair in _pairs_in(context, {PairState.SPLIT, PairState.FAILED_OVER, *_APART}):
        if pair.target is None or pair.id not in replicating:
            continue
        follows_owner = context.plan.kinds[pair.id].replicates_by_nodes
        if pair.state is PairState.SPLIT and pair.writable == pair.target and follows_owner:
            narration = explain_former_source(context.plan.name(pair.id), context.plan.name(pair.source))
            change_pair(context, pair.id, PairTrigger.PROMOTE_TARGET, Phase.RESYNC, saying=narration)
        if follows_owner and context.pair(pair.id).state is PairState.FAILED_OVER:
            _reverse_replica(context, context.pair(pair.id))
        if pair.state not in _APART:
            continue
        resumes = all(_can_auto_resume(context, down, member) for member in context.plan.together(pair.id))
        if pair.state is PairState.PARTITIONED and not resumes:
            if not _is_failing_over(context, pair.id):
                change_pair(context, pair.id, PairTrigger.LINE_BACK, Phase.DETECT)
        elif resumes and context.procedure_of(pair.id) is None and not is_changing(context, pair.id):
            design, lun = context.plan.design, context.plan.luns[pair.id]
            narration = wording_of(design, lun).explain_resume(design, lun)
            context.record(narration, phase=Phase.RESYNC, subject=pair.id)
            start_copying(context, (pair.id,), (PairTrigger.RESUME, PairTrigger.SYNCHRONIZED))


def _is_failing_over(context: EventContext, pair_id: str) -> bool:
    """Whether a storage failover without the other array is in progress; a restored link does not undo it."""
    procedures = context.plan.procedures.about(context.state, pair_id)
    ahead = (stage for procedure in procedures for stage in procedure.stages[procedure.index + 1 :])
    return any(stage.pair == pair_id and stage.trigger in UNILATERAL_TRIGGERS for stage in ahead)


def _reverse_replica(context: EventContext, pair: PairCondition) -> None:
    """Reverse Storage Replica's direction as soon as the other side is back; it has no fixed R1 to return to."""
    if (
        context.procedure_of(pair.id) is None
        and not is_changing(context, pair.id)
        and pair.id not in context.state.no_swap
    ):
        context.record(explain_replica_resume(context.plan.name(pair.id)), phase=Phase.RESYNC, subject=pair.id)
        start_copying(context, (pair.id,), (PairTrigger.SWAP, PairTrigger.SYNCHRONIZED))


def _can_auto_resume(context: EventContext, down: Down, pair_id: str) -> bool:
    """Whether the pair allows auto link recovery; a consistency group resumes as a whole or not at all."""
    pair = context.pair(pair_id)
    if pair.state not in _APART:
        return pair.state in REPLICATING_STATES
    wanted = resumes_automatically(context.plan.luns[pair_id]) and not pair.by_hand
    return wanted and replicates(context.plan, down, pair_id)


def _continue_resyncs(context: EventContext, down: Down) -> None:
    """Start a procedure for each resync that has none: it began before the run, or during a restart."""
    ready = tuple(
        pair.id
        for pair in _pairs_in(context, COPYING)
        if pair.target is not None
        and context.procedure_of(pair.id) is None
        and replicates(context.plan, down, pair.id)
        and not is_changing(context, pair.id)
    )
    start_copying(context, ready, (PairTrigger.SYNCHRONIZED,))


def _pairs_in(context: EventContext, states: Collection[PairState]) -> list[PairCondition]:
    return context.plan.pairs_by_state.select(context.state.pairs, *states)


def _is_written(context: EventContext, pair: PairCondition) -> bool:
    return any(
        context.vm(vm_id).condition is VmCondition.RUNNING
        and has_storage(context.plan, context.state, vm_id, context.vm(vm_id).node)
        for vm_id in context.plan.vms_of_lun[pair.id]
    )


def _unstall(context: EventContext) -> None:
    """Resume stalled VMs whose disk is back before the I/O timeout."""
    for procedure in context.state.procedures:
        if (
            procedure.stage is None
            or procedure.stage.trigger != StageTag.STALL
            or not storage_is_back(context, procedure)
        ):
            continue
        context.drop(procedure)
        context.vm_does(procedure.subject, VmTrigger.UNSTALL)
        narration = explain_disk_response(context.plan.name(procedure.subject))
        context.record(narration, phase=Phase.DETECT, subject=procedure.subject, before="stalled", after="running")


def _recover_disks(context: EventContext) -> None:
    """End the restart attempts of failed disks whose storage is back."""
    for procedure in context.state.procedures:
        is_tried = procedure.stage is not None and procedure.stage.act is Act.RETRY
        if is_tried and context.group(procedure.subject) is not None and storage_is_back(context, procedure):
            recover_disk(context, procedure)


def _stall(context: EventContext) -> None:
    """Stall the running VMs that have lost their storage and schedule the restart attempts."""
    for vm in map(context.vm, without_storage(context.plan, context.state)):
        busy = context.procedure_of(vm.id)
        if busy is not None and busy.stage is not None and busy.stage.resource == ResourceKind.ENABLER:
            context.drop(busy)  # a disk failure takes precedence over the service restart
            busy = None
        if busy is None:
            context.vm_does(vm.id, VmTrigger.STALL)  # immediately, so that its write bandwidth is free for resync
            stages = disk_restart_stages(context, vm.id, vm.node)
            context.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, vm.node, stages))


def _lose_enabler(context: EventContext, down: Down) -> None:
    """Handle a stopped Cluster Enabler service: its VMs keep running until the next poll detects it."""
    for procedure in context.plan.procedures.waiting_with(context.state, StageTag.POLL):
        if not lacks_enabler(context.state, procedure.subject, procedure.source):
            context.drop(procedure)
            name = context.plan.name
            narration = explain_service_back(name(procedure.subject), name(procedure.source))
            context.record(narration, phase=Phase.DETECT, subject=procedure.subject, before="running")
    if not down.enablers:
        return
    for vm in context.state.vms:
        if vm.condition is not VmCondition.RUNNING or not lacks_enabler(context.state, vm.id, vm.node):
            continue
        if context.procedure_of(vm.id) is None:
            group = context.require_group(vm.id)
            left = restarts_left(context.plan, group, ResourceKind.ENABLER, context.now_us)
            stages = enabler_lost(context.plan, vm.id, vm.node, restarts=left)
            context.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, vm.node, stages))


def disk_restart_stages(context: EventContext, vm_id: str, node_id: str) -> tuple[Stage, ...]:
    """Return the restart attempts that the group's counters still allow for a failed disk."""
    group = context.group(vm_id)
    if group is None:
        return disk_lost(context.plan, vm_id, node_id, None, restarts=1)
    # A CSV is not a resource of the group; it gets the default number of restart attempts.
    restarts = restarts_left(context.plan, group, ResourceKind.DISK, context.now_us)
    plan, case = context.plan, storage_case(context.plan, context.state)
    up = [node.id for node in context.state.nodes if is_open(context.state, node.id)]
    neighbour = neighbour_of(case, plan.vms[vm_id], node_id, up)
    if not is_tried_in_vain(case, plan.vms[vm_id], neighbour):
        return disk_lost(plan, vm_id, node_id, None, restarts=restarts, is_vain=False)
    may_pass = failovers_left(plan, group, context.now_us) > 0
    return disk_lost(plan, vm_id, node_id, neighbour if may_pass else None, restarts=restarts)
