"""Count host writes per pair: what both sides hold, what only one holds, and the data lost in a failover (RPO).

Counts are whole millionths of a KiB (KiB/s times microseconds), so they add up exactly however a run is split into
steps. They start at 0; a backlog that existed before the run is negative.

Counters are updated at the write rate of the given state, so they must be updated before every change to what
:func:`writing` reads. :class:`designer.engine.kernel.event_context.EventContext` does that.
"""

from collections.abc import Iterator

from msgspec.structs import replace

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_S
from designer.engine.kernel.compile import Plan, rate_kib_s
from designer.engine.kernel.machines.volume import PairTrigger
from designer.engine.kernel.state import ClusterState, PairCondition, PairWrites, Procedure, ProcedureKind, VmCondition
from designer.infrastructure.storage.access import is_pool_split
from designer.infrastructure.storage.failover_table import CopyAge
from designer.model.array import LunPair, PairState, ReplicationMode

STORAGE_PATHS = frozenset({"nodes", "arrays", "fabrics", "sites", "links", "silent", "pools_offline", "switches_down"})
"""The parts of the state that decide which arrays a node reaches."""

_MIRRORED = frozenset({PairState.SYNCHRONIZED, PairState.CONSISTENT, PairState.SYNC_IN_PROGRESS})
_CHANGES_SIDE = frozenset(
    {
        PairTrigger.FAIL_OVER,
        PairTrigger.TAKE_OVER,
        PairTrigger.TAKE_OVER_BESIDE,
        PairTrigger.TAKE_BACK,
        PairTrigger.TAKE_BACK_BESIDE,
        PairTrigger.PROMOTE_TARGET,
        PairTrigger.PROMOTE_SOURCE,
    }
)
_CAUGHT_UP = frozenset({PairTrigger.SYNCHRONIZED, PairTrigger.CAUGHT_UP, PairTrigger.RETURN})


def writing(plan: Plan, state: ClusterState, pair_id: str) -> list[str]:
    """Return the VMs that are writing to the LUN.

    If a VM is failing a shared volume over, the writes of the other VMs on it are held until the swap completes.
    """
    users = map(state.vms.__getitem__, plan.places_on_lun[pair_id])
    running = [vm for vm in users if vm.condition is VmCondition.RUNNING]
    pair = state.pairs[plan.pair_index[pair_id]]
    if plan.has_site_pools and pair.writable and is_pool_split(plan.design, plan.down(state), pair.writable):
        return []
    if not running or not plan.shares_luns:
        return [vm.id for vm in running]
    if _is_swapping(plan, state, pair):
        return []
    served = plan.nodes_reaching(plan.down(state), pair.arrays_writable)
    return [vm.id for vm in running if vm.through or vm.node in served]


def _is_swapping(plan: Plan, state: ClusterState, pair: PairCondition) -> bool:
    return pair.state is PairState.FAILED_OVER and any(
        pair.id in swapped_by(procedure) for procedure in plan.procedures.about(state, pair.id)
    )


def swapped_by(procedure: Procedure) -> Iterator[str]:
    """The pairs whose R1/R2 swap a restart has not finished yet."""
    if procedure.kind is ProcedureKind.RESTART:
        for stage in procedure.stages[max(procedure.index, 0) :]:
            if stage.pair is not None and stage.trigger == PairTrigger.SWAP.value:
                yield stage.pair


def updated_writes(plan: Plan, state: ClusterState, pair_id: str, now_us: int) -> PairWrites:
    """Return the pair's counters updated to ``now_us``, assuming that ``state`` held since the last update."""
    index = plan.pair_index[pair_id]
    account, pair, lun = state.writes[index], state.pairs[index], plan.luns[pair_id]
    passed = now_us - account.as_of_us
    if not passed:
        return account
    rate = 0 if account.held else rate_kib_s(plan, lun, writing(plan, state, pair_id))
    if not rate or not pair.arrays_writable:
        return replace(account, as_of_us=now_us)
    volume = rate * passed
    mirrored = pair.target is not None and pair.state in _MIRRORED
    first = mirrored or pair.writable == lun.r1.array
    second = mirrored or not first
    alone = account.alone_since_us
    if not mirrored and pair.target is not None and alone is None:
        alone = account.as_of_us
    return replace(
        account,
        as_of_us=now_us,
        acknowledged=account.acknowledged + volume,
        at_first=account.at_first + (volume if first else 0),
        at_second=account.at_second + (volume if second else 0),
        common=account.common + (volume if mirrored else 0),
        alone_since_us=alone,
        last_us=now_us,
        last_rate_kib_s=rate,
        recent=_recent(account, lun, now_us, rate) if lun.mode is ReplicationMode.ASYNC else (),
    )


def _recent(account: PairWrites, lun: LunPair, now_us: int, rate: int) -> tuple[tuple[int, int, int], ...]:
    """The writes of the last two cycles, with those since the account was last counted."""
    spans, start_us = account.recent, account.as_of_us
    if spans and spans[-1][1:] == (start_us, rate):
        spans, start_us = spans[:-1], spans[-1][0]
    return _in_transit((*spans, (start_us, now_us, rate)), lun, now_us)


def _in_transit(spans: tuple[tuple[int, int, int], ...], lun: LunPair, now_us: int) -> tuple[tuple[int, int, int], ...]:
    oldest_us = now_us - 2 * lun.cycle_s * US_PER_S
    return tuple((max(start_us, oldest_us), end_us, rate) for start_us, end_us, rate in spans if end_us > oldest_us)


def after_change(
    plan: Plan, account: PairWrites, before: PairCondition, after: PairCondition, *, trigger: PairTrigger
) -> PairWrites:
    """Return a pair's counters after a transition. ``account`` must be up to date."""
    lun = plan.luns[before.id]
    if trigger is PairTrigger.SEPARATE and before.copy is CopyAge.RECENT:
        return _after_link_failure(account, before, lun)
    if trigger in _CHANGES_SIDE and before.writable != after.writable:
        after_failover = _after_failover(account, before, lun)
        is_outdated = account.ran_alone and before.copy is CopyAge.OLD and after_failover.lost == account.lost
        return replace(after_failover, recent=(), ran_alone=False, took_outdated=account.took_outdated or is_outdated)
    if trigger in _CAUGHT_UP and after.state is not PairState.R1_UPDATING:
        newest = _written_at(account, before.writable or before.source, lun)
        return replace(account, at_first=newest, at_second=newest, common=newest, alone_since_us=None, ran_alone=False)
    return account


def after_restore(account: PairWrites, pair: PairCondition, restored_gib: float) -> PairWrites:
    """Return a pair's counters after a restore onto it. Unless it was mirroring, its copies differ by that data."""
    if pair.target is None or pair.state in _MIRRORED:
        return account
    restored = round(restored_gib * MIB_PER_GIB * KIB_PER_MIB * US_PER_S)
    # ``changed_kib`` counts the distance from ``common`` once for each copy.
    return replace(account, common=account.common - restored // 2)


def changed_kib(account: PairWrites, lun: LunPair) -> int:
    """KiB in which the two copies differ, at most the whole LUN: what a resynchronization has to copy."""
    apart = account.at_first - account.common + account.at_second - account.common
    return min(-(-apart // US_PER_S), lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB)


def wholly_stale(plan: Plan, state: ClusterState, now_us: int) -> tuple[PairWrites, ...]:
    """Update all counters to ``now_us``, treating every pair with diverged copies as needing a full resync."""
    accounts = (updated_writes(plan, state, account.pair, now_us) for account in state.writes)
    return tuple(_fully_diverged(account, plan.luns[account.pair]) for account in accounts)


def _fully_diverged(account: PairWrites, lun: LunPair) -> PairWrites:
    if lun.r2 is None or account.at_first == account.common == account.at_second:
        return account
    whole = lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB * US_PER_S
    return replace(account, common=min(account.at_first, account.at_second) - whole)


def _written_at(account: PairWrites, array: str, lun: LunPair) -> int:
    return account.at_first if array == lun.r1.array else account.at_second


def _after_link_failure(account: PairWrites, pair: PairCondition, lun: LunPair) -> PairWrites:
    """Account for a broken asynchronous link: writes in transit, at most two cycles, stay on one side only."""
    spans = _in_transit(account.recent, lun, account.as_of_us)
    if not spans:
        return account
    backlog, since = sum((end_us - start_us) * rate for start_us, end_us, rate in spans), spans[0][0]
    if pair.writable == lun.r1.array:
        at_second = account.at_second - backlog
        return replace(account, at_second=at_second, common=at_second, alone_since_us=since)
    at_first = account.at_first - backlog
    return replace(account, at_first=at_first, common=at_first, alone_since_us=since)


def _after_failover(account: PairWrites, pair: PairCondition, lun: LunPair) -> PairWrites:
    """Account for a failover: writes that only the old side had are lost.

    Writes that only the new side has, lost in an earlier failover, are regained.
    """
    old = pair.writable or pair.source
    new = lun.other_store(old)
    more = _written_at(account, old, lun) - _written_at(account, new, lun)
    since = account.last_us if account.alone_since_us is None else account.alone_since_us
    lost, within_us = account.lost + more, max(account.last_us - since, 0)
    if more < 0:
        return replace(account, lost=lost, lost_us=within_us if lost else 0, alone_since_us=None)
    return replace(account, lost=lost, lost_us=account.lost_us + (within_us if more else 0), alone_since_us=None)
