"""Automatic behaviour of replication pairs: partition, suspend and resync, and the stall of VMs that lose storage."""

from collections.abc import Collection
from dataclasses import replace

from designer.base.texts import msg
from designer.base.units import US_PER_MS
from designer.engine.cluster.acts.attempts import recover_disk, storage_is_back
from designer.engine.cluster.acts.pair import change_pair
from designer.engine.cluster.membership import CLUSTER
from designer.engine.cluster.redirection import redirect
from designer.engine.cluster.waits import continue_if_updated
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.vm import VmTrigger
from designer.engine.kernel.machines.volume import UNILATERAL_TRIGGERS, PairTrigger
from designer.engine.kernel.queries import (
    has_storage,
    is_up,
    lacks_enabler,
    replicates,
    storage_case,
    without_storage,
)
from designer.engine.kernel.restart_limits import failovers_left, restarts_left
from designer.engine.kernel.stages import disk_lost, enabler_lost
from designer.engine.kernel.state import (
    Act,
    PairCondition,
    Phase,
    Procedure,
    ProcedureKind,
    ResourceKind,
    Stage,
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
from designer.engine.operations.movement import reevaluate_procedures
from designer.engine.operations.volume_move import reevaluate_volume_moves
from designer.engine.transfer.resync import is_changing, start_copying
from designer.model.array import PairState
from designer.resilience.cluster.condition import Case
from designer.resilience.failover.options import is_tried_in_vain, neighbour_of
from designer.storage.failover_table import CopyAge
from designer.storage.pair import COPYING, R2_WRITABLE, REPLICATING_STATES, halts, resumes_automatically
from designer.storage.pool_repair import lost_stores
from designer.topology.down import Down

_JOINED = REPLICATING_STATES | {PairState.R1_UPDATING, PairState.R1_UPDATED}
_APART = frozenset({PairState.PARTITIONED, PairState.SUSPENDED})
_LIMBO = "limbo"


def evaluate_storage(turn: EventContext, *, parts: bool) -> None:
    """Re-evaluate pairs, migrations and disks after a change, in this order.

    ``parts`` is whether a component changed. If not, only roles changed, which affects only VMs that share a LUN.
    """
    down = turn.down
    reevaluate_volume_moves(turn)
    if parts:
        _partition_pairs(turn, down)
        reevaluate_procedures(turn)
        _unstall(turn)
        _recover_disks(turn)
    if parts or (turn.plan.shares_luns and down != Down()):
        _stall(turn)
    redirect(turn)
    _lose_enabler(turn, down)
    if turn.procedure_of(CLUSTER) is None:
        _suspend_stale_pairs(turn)
    _suspend_consistency_groups(turn)
    _handle_restored_links(turn, down)
    _continue_resyncs(turn, down)
    continue_if_updated(turn)


def _partition_pairs(turn: EventContext, down: Down) -> None:
    """Partition the pairs whose link is down, immediately or after their link limbo period."""
    for pair in turn.state.pairs:
        running = turn.procedure_of(pair.id)
        if pair.target is None or pair.state not in _JOINED:
            if running is not None and not replicates(turn.plan, down, pair.id):
                _drop_unstarted_resync(turn, running)
            continue
        waits = running is not None and _is_limbo(running)
        if replicates(turn.plan, down, pair.id):
            if running is not None and waits:
                _end_limbo(turn, running)
        elif not waits:
            missing_kib = _not_copied_kib(turn, pair)
            turn.drop_procedure_of(pair.id)
            _partition(turn, pair)
            if missing_kib:
                _abort_resync(turn, pair, missing_kib)


def _not_copied_kib(turn: EventContext, pair: PairCondition) -> int:
    """Return the KiB that a resync of the pair has still to copy; 0 without one."""
    for procedure in turn.plan.procedures.about(turn.state, pair.id):
        stage = procedure.stage
        if stage is None:
            continue
        if procedure.subject == pair.id and pair.state in COPYING and procedure.index == 0:
            volume = procedure.left_kib
        elif stage.act is Act.DRAIN and stage.pair == pair.id and pair.state in R2_WRITABLE:
            volume = stage.volume_kib
        else:
            continue
        return volume - volume * (turn.now_us - procedure.since_us) // max(stage.duration_us, 1)
    return 0


def _abort_resync(turn: EventContext, pair: PairCondition, missing_kib: int) -> None:
    """Mark a partly overwritten copy as unusable; if the newer copy has failed, record the data at stake."""
    turn.put_pair(replace(turn.pair(pair.id), copy=CopyAge.PARTIAL))
    newer, since_us = pair.writable or pair.source, turn.writes(pair.id).alone_since_us
    if since_us is None or newer not in lost_stores(turn.plan.design, turn.down):
        return
    older = next(array for array in (pair.source, pair.target or "") if array != newer)
    name = turn.plan.name
    only_there = (missing_kib, turn.now_us - since_us)
    narration = explain_resync_interrupted(name(pair.id), name(newer), name(older), only_there)
    turn.record(narration, phase=Phase.DETECT, subject=pair.id)


def _drop_unstarted_resync(turn: EventContext, running: Procedure) -> None:
    """Drop a requested resync whose link failed before it began."""
    turn.drop(running)
    name = turn.plan.name(running.subject)
    narration = explain_rejection(
        msg("replication of {name}", name=name),
        wording_of(turn.plan.design, turn.plan.luns[running.subject]).disconnected,
    )
    turn.record(narration, phase=Phase.DETECT, subject=running.subject)


def _partition(turn: EventContext, pair: PairCondition) -> None:
    lun = turn.plan.luns[pair.id]
    if pair.state is PairState.SYNC_IN_PROGRESS and pair.copy is CopyAge.EQUAL:
        # The roles have just been swapped, and nothing was left to copy.
        change_pair(turn, pair.id, PairTrigger.SYNCHRONIZED, Phase.DETECT)
        pair = turn.pair(pair.id)
    halted = halts(lun, judged(turn.pair(pair.id)), replicating=False)
    trigger = PairTrigger.HALT if halted else PairTrigger.SEPARATE
    limbo_us = lun.link_limbo_ms * US_PER_MS
    if not limbo_us:
        change_pair(turn, pair.id, trigger, Phase.DETECT)
        return
    turn.put_writes(replace(turn.count_writes(pair.id), held=True))
    stages = (
        Stage(Phase.DETECT, Act.WAIT, limbo_us, pair=pair.id, trigger=_LIMBO),
        Stage(Phase.DETECT, Act.PAIR, pair=pair.id, trigger=trigger.value),
    )
    turn.start(Procedure(0, ProcedureKind.RESYNC, pair.id, pair.source, pair.target or pair.source, stages))
    narration = explain_limbo(turn.plan.name(pair.id), limbo_us)
    turn.record(narration, phase=Phase.DETECT, subject=pair.id, duration_us=limbo_us)


def _end_limbo(turn: EventContext, running: Procedure) -> None:
    turn.drop(running)
    turn.put_writes(replace(turn.count_writes(running.subject), held=False))
    turn.record(explain_limbo_end(turn.plan.name(running.subject)), phase=Phase.DETECT, subject=running.subject)


def _is_limbo(procedure: Procedure) -> bool:
    return procedure.stages[0].trigger == _LIMBO


def _suspend_stale_pairs(turn: EventContext) -> None:
    """Suspend a partitioned pair that a VM still writes to after regroup, because its other copy becomes stale."""
    plan = turn.plan
    partitioned = plan.storage.survey(turn.state, _partitioned_luns).values()
    in_use = {lun for luns in partitioned for lun in luns} - plan.storage.replicating(turn.state)
    for pair in map(turn.pair, sorted(in_use, key=plan.pair_index.__getitem__)):
        if _is_written(turn, pair):
            change_pair(turn, pair.id, PairTrigger.SUSPEND, Phase.DETECT)


def _partitioned_luns(case: Case, vm: VmState) -> list[str] | None:
    """Return the Partitioned LUNs of a running VM, or None."""
    luns = case.design.vm(vm.id).luns if vm.condition is VmCondition.RUNNING else ()
    return [lun for lun in luns if case.before.pair(lun).state is PairState.PARTITIONED] or None


def _suspend_consistency_groups(turn: EventContext) -> None:
    """Suspend a whole consistency group when one of its members stops replicating."""
    for members in turn.plan.sets.values():
        pairs = [turn.pair(member) for member in members]
        apart = any(pair.state in _APART and turn.procedure_of(pair.id) is None for pair in pairs)
        suspended = any(pair.state is PairState.SUSPENDED for pair in pairs)
        for pair in pairs:
            joined = pair.state in REPLICATING_STATES and apart
            if joined or (pair.state is PairState.PARTITIONED and suspended):
                turn.drop_procedure_of(pair.id)
                change_pair(turn, pair.id, PairTrigger.SUSPEND, Phase.DETECT)


def _handle_restored_links(turn: EventContext, down: Down) -> None:
    """When a link is restored, keep its pairs suspended unless they resume automatically (S34, S62)."""
    replicating = turn.plan.storage.replicating(turn.state)
    if not replicating:
        return
    for pair in _pairs_in(turn, {PairState.SPLIT, PairState.FAILED_OVER, *_APART}):
        if pair.target is None or pair.id not in replicating:
            continue
        follows_owner = turn.plan.kinds[pair.id].replicates_by_nodes
        if pair.state is PairState.SPLIT and pair.writable == pair.target and follows_owner:
            narration = explain_former_source(turn.plan.name(pair.id), turn.plan.name(pair.source))
            change_pair(turn, pair.id, PairTrigger.PROMOTE_TARGET, Phase.RESYNC, saying=narration)
        if follows_owner and turn.pair(pair.id).state is PairState.FAILED_OVER:
            _reverse_replica(turn, turn.pair(pair.id))
        if pair.state not in _APART:
            continue
        resumes = all(_can_auto_resume(turn, down, member) for member in turn.plan.together(pair.id))
        if pair.state is PairState.PARTITIONED and not resumes:
            if not _is_failing_over(turn, pair.id):
                change_pair(turn, pair.id, PairTrigger.LINE_BACK, Phase.DETECT)
        elif resumes and turn.procedure_of(pair.id) is None and not is_changing(turn, pair.id):
            design, lun = turn.plan.design, turn.plan.luns[pair.id]
            narration = wording_of(design, lun).explain_resume(design, lun)
            turn.record(narration, phase=Phase.RESYNC, subject=pair.id)
            start_copying(turn, (pair.id,), (PairTrigger.RESUME, PairTrigger.SYNCHRONIZED))


def _is_failing_over(turn: EventContext, pair_id: str) -> bool:
    """Whether a storage failover without the other array is in progress; a restored link does not undo it."""
    procedures = turn.plan.procedures.about(turn.state, pair_id)
    ahead = (stage for procedure in procedures for stage in procedure.stages[procedure.index + 1 :])
    return any(stage.pair == pair_id and stage.trigger in UNILATERAL_TRIGGERS for stage in ahead)


def _reverse_replica(turn: EventContext, pair: PairCondition) -> None:
    """Reverse Storage Replica's direction as soon as the other side is back; it has no fixed R1 to return to."""
    if turn.procedure_of(pair.id) is None and not is_changing(turn, pair.id) and pair.id not in turn.state.no_swap:
        turn.record(explain_replica_resume(turn.plan.name(pair.id)), phase=Phase.RESYNC, subject=pair.id)
        start_copying(turn, (pair.id,), (PairTrigger.SWAP, PairTrigger.SYNCHRONIZED))


def _can_auto_resume(turn: EventContext, down: Down, pair_id: str) -> bool:
    """Whether the pair allows auto link recovery; a consistency group resumes as a whole or not at all."""
    pair = turn.pair(pair_id)
    if pair.state not in _APART:
        return pair.state in REPLICATING_STATES
    wanted = resumes_automatically(turn.plan.luns[pair_id]) and not pair.by_hand
    return wanted and replicates(turn.plan, down, pair_id)


def _continue_resyncs(turn: EventContext, down: Down) -> None:
    """Start a procedure for each resync that has none: it began before the run, or during a restart."""
    ready = tuple(
        pair.id
        for pair in _pairs_in(turn, COPYING)
        if pair.target is not None
        and turn.procedure_of(pair.id) is None
        and replicates(turn.plan, down, pair.id)
        and not is_changing(turn, pair.id)
    )
    start_copying(turn, ready, (PairTrigger.SYNCHRONIZED,))


def _pairs_in(turn: EventContext, states: Collection[PairState]) -> list[PairCondition]:
    return [pair for pair in turn.state.pairs if pair.state in states]


def _is_written(turn: EventContext, pair: PairCondition) -> bool:
    return any(
        turn.vm(vm_id).condition is VmCondition.RUNNING
        and has_storage(turn.plan, turn.state, vm_id, turn.vm(vm_id).node)
        for vm_id in turn.plan.vms_of_lun[pair.id]
    )


def _unstall(turn: EventContext) -> None:
    """Resume stalled VMs whose disk is back before the I/O timeout."""
    for procedure in turn.state.procedures:
        if procedure.stage is None or procedure.stage.trigger != "stall" or not storage_is_back(turn, procedure):
            continue
        turn.drop(procedure)
        turn.vm_does(procedure.subject, VmTrigger.UNSTALL)
        narration = explain_disk_response(turn.plan.name(procedure.subject))
        turn.record(narration, phase=Phase.DETECT, subject=procedure.subject, before="stalled", after="running")


def _recover_disks(turn: EventContext) -> None:
    """End the restart attempts of failed disks whose storage is back."""
    for procedure in turn.state.procedures:
        is_tried = procedure.stage is not None and procedure.stage.act is Act.RETRY
        if is_tried and turn.group(procedure.subject) is not None and storage_is_back(turn, procedure):
            recover_disk(turn, procedure)


def _stall(turn: EventContext) -> None:
    """Stall the running VMs that have lost their storage and schedule the restart attempts."""
    for vm in map(turn.vm, without_storage(turn.plan, turn.state)):
        busy = turn.procedure_of(vm.id)
        if busy is not None and busy.stage is not None and busy.stage.resource == ResourceKind.ENABLER:
            turn.drop(busy)  # a disk failure takes precedence over the service restart
            busy = None
        if busy is None:
            turn.vm_does(vm.id, VmTrigger.STALL)  # immediately, so that its write bandwidth is free for resync
            stages = disk_restart_stages(turn, vm.id, vm.node)
            turn.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, vm.node, stages))


def _lose_enabler(turn: EventContext, down: Down) -> None:
    """Handle a stopped Cluster Enabler service: its VMs keep running until the next poll detects it."""
    for procedure in turn.plan.procedures.waiting_with(turn.state, "poll"):
        if not lacks_enabler(turn.state, procedure.subject, procedure.source):
            turn.drop(procedure)
            name = turn.plan.name
            narration = explain_service_back(name(procedure.subject), name(procedure.source))
            turn.record(narration, phase=Phase.DETECT, subject=procedure.subject, before="running")
    if not down.enablers:
        return
    for vm in turn.state.vms:
        if vm.condition is not VmCondition.RUNNING or not lacks_enabler(turn.state, vm.id, vm.node):
            continue
        if turn.procedure_of(vm.id) is None:
            group = turn.require_group(vm.id)
            left = restarts_left(turn.plan, group, ResourceKind.ENABLER, turn.now_us)
            stages = enabler_lost(turn.plan, vm.id, vm.node, restarts=left)
            turn.start(Procedure(0, ProcedureKind.RESTART, vm.id, vm.node, vm.node, stages))


def disk_restart_stages(turn: EventContext, vm_id: str, node_id: str) -> tuple[Stage, ...]:
    """Return the restart attempts that the group's counters still allow for a failed disk."""
    group = turn.group(vm_id)
    if group is None:
        return disk_lost(turn.plan, vm_id, node_id, None, restarts=1)
    # A CSV is not a resource of the group; it gets the default number of restart attempts.
    restarts = restarts_left(turn.plan, group, ResourceKind.DISK, turn.now_us)
    plan, case = turn.plan, storage_case(turn.plan, turn.state)
    up = [node.id for node in turn.state.nodes if is_up(turn.state, node.id)]
    neighbour = neighbour_of(case, plan.vms[vm_id], node_id, up)
    if not is_tried_in_vain(case, plan.vms[vm_id], neighbour):
        return disk_lost(plan, vm_id, node_id, None, restarts=restarts, is_vain=False)
    may_pass = failovers_left(plan, group, turn.now_us) > 0
    return disk_lost(plan, vm_id, node_id, neighbour if may_pass else None, restarts=restarts)
