"""Resync of replication pairs: data volume, available bandwidth and duration."""

from collections.abc import Iterable, Sequence

from designer.base.units import KIB_PER_MIB, US_PER_S
from designer.engine.kernel.compile import Plan, rate_kib_s
from designer.engine.kernel.event_context import EventContext
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.stages import resync
from designer.engine.kernel.state import Act, ClusterState, PairCondition, Procedure, ProcedureKind, Stage, VmCondition
from designer.engine.kernel.write_accounting import changed_kib, updated_writes, writing
from designer.infrastructure.storage.pair import R2_WRITABLE, REPLICATING_STATES
from designer.model.array import PairState
from designer.resilience.failover.resync import copy_us, left_kib_s, links_between, unsent_kib


def start_copying(context: EventContext, pair_ids: Sequence[str], triggers: Sequence[PairTrigger]) -> None:
    """Start a resync of each pair, with the state transitions in ``triggers``.

    Each is timed as if alone on its links; :mod:`designer.engine.transfer.bandwidth` applies its share when it begins.
    """
    counts = {pair_id: changed_kib(context.count_writes(pair_id), context.plan.luns[pair_id]) for pair_id in pair_ids}
    for pair_id, volume in counts.items():
        pair = context.pair(pair_id)
        context.drop_procedure_of(pair_id)
        time_us = copy_us(volume, line_kib_s(context.plan, context.state, pair, copying=pair_ids))
        stages = resync(pair_id, triggers, time_us)
        ends = (pair.source, pair.target or pair.source)
        context.start(Procedure(0, ProcedureKind.RESYNC, pair_id, *ends, stages, left_kib=volume))


def lacks_changes(context: EventContext, pair_id: str) -> bool:
    """Whether R1 must be updated before hosts can use it again (rows D10 and D11)."""
    pair = context.pair(pair_id)
    if pair.state not in {PairState.FAILED_OVER, PairState.R1_UPDATED}:
        return pair.state is PairState.R1_UPDATING
    return changed_kib(context.count_writes(pair_id), context.plan.luns[pair_id]) > 0


def bring_up_to_date(context: EventContext, pair_ids: Iterable[str]) -> None:
    """Start the R1 update of each pair that needs one and is not updating already."""
    behind = (
        pair_id
        for pair_id in pair_ids
        if context.pair(pair_id).state is not PairState.R1_UPDATING and lacks_changes(context, pair_id)
    )
    start_copying(context, tuple(behind), (PairTrigger.UPDATE, PairTrigger.SYNCHRONIZED))


def drain_us(plan: Plan, state: ClusterState, pair_id: str, now_us: int, *, saved_kib: int = 0) -> int:
    """Return the µs a pair needs to flush its unreplicated writes over the spare bandwidth (rows D10 and D12).

    A VM that is still writing is treated as stopping now. ``saved_kib`` of saved VM memory is added.
    """
    pair = state.pairs[plan.pair_index[pair_id]]
    written = sum(written_kib_s(plan, state, other) for other in _between_same_arrays(state, pair))
    lines = links_between(plan.design, plan.down(state), ends_of(pair))
    left = left_kib_s(lines, written - written_kib_s(plan, state, pair))
    return copy_us(drain_kib(plan, state, pair_id, now_us) + saved_kib, left)


def drain_kib(plan: Plan, state: ClusterState, pair_id: str, now_us: int) -> int:
    """Return the unreplicated KiB that a pair has to flush, treating a VM that is still writing as stopping now."""
    lun, pair = plan.luns[pair_id], state.pairs[plan.pair_index[pair_id]]
    account = updated_writes(plan, state, pair_id, now_us)
    if pair.state in R2_WRITABLE:
        return changed_kib(account, lun)
    written = written_kib_s(plan, state, pair)
    return unsent_kib(lun, written or account.last_rate_kib_s, 0 if written else now_us - account.last_us)


def saved_kib(plan: Plan, state: ClusterState, vm_id: str, stages: Sequence[Stage]) -> int:
    """Return the KiB of saved VM memory not yet replicated when the last of ``stages`` begins; 0 without a save.

    Memory is saved to the VM's first LUN. While that LUN replicates, the last two cycles are pending, as is any backlog
    on the links; otherwise none of it has been replicated.
    """
    began = next((at for at, stage in enumerate(stages) if stage.act is Act.SAVE), None)
    pair_id = stages[-1].pair
    if began is None or pair_id is None or pair_id != plan.vms[vm_id].luns[0]:
        return 0
    volume = state.vms[plan.vm_index[vm_id]].assigned_mib * KIB_PER_MIB
    pair = state.pairs[plan.pair_index[pair_id]]
    if pair.state in R2_WRITABLE:
        return volume
    saving_us = max(stages[began].duration_us, 1)
    passed_us = sum(stage.duration_us for stage in stages[began:-1])
    recent_us = 2 * plan.luns[pair_id].cycle_s * US_PER_S - (passed_us - saving_us)
    pending = volume * min(max(recent_us, 0), saving_us) // saving_us
    return max(pending, volume - line_kib_s(plan, state, pair, copying=()) * passed_us // US_PER_S)


def line_kib_s(plan: Plan, state: ClusterState, pair: PairCondition, *, copying: Sequence[str]) -> int:
    """Return the total KiB/s available for resync between the arrays of the pair.

    This is the bandwidth of all working links minus what running VMs write to pairs that replicate or are about to. At
    least 10 % is assumed to remain, since arrays throttle host writes so that a resync finishes (docs/model/links.md).
    """
    copied = frozenset(copying)
    live = sum(
        written_kib_s(plan, state, other)
        for other in _between_same_arrays(state, pair)
        if other.state in REPLICATING_STATES or other.id in copied
    )
    return left_kib_s(links_between(plan.design, plan.down(state), ends_of(pair)), live)


def _between_same_arrays(state: ClusterState, pair: PairCondition) -> list[PairCondition]:
    ends = ((pair.source, pair.target), (pair.target, pair.source))
    return [other for other in state.pairs if (other.source, other.target) in ends]


def written_kib_s(plan: Plan, state: ClusterState, pair: PairCondition) -> int:
    """Return the KiB/s that running VMs currently write to the pair."""
    if not plan.shares_luns and pair.id in plan.sole_writers:
        place, rate = plan.sole_writers[pair.id]
        return rate if state.vms[place].condition is VmCondition.RUNNING else 0
    return rate_kib_s(plan, plan.luns[pair.id], writing(plan, state, pair.id))


def ends_of(pair: PairCondition) -> frozenset[str]:
    """Return the ids of the pair's arrays."""
    return frozenset({pair.source, pair.target or pair.source})


def is_changing(context: EventContext, pair_id: str) -> bool:
    """Whether a migration or restart is about to swap the roles of the pair."""
    return any(
        stage.pair == pair_id
        for procedure in context.plan.procedures.about(context.state, pair_id)
        for stage in procedure.stages[procedure.index + 1 :]
    )
