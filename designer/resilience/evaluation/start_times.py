"""When the started VMs run: their own time, the copy back to R1, and the wait for other VMs."""

from collections import Counter, defaultdict
from collections.abc import Sequence
from functools import cache, partial

from designer.base.record import evolve
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.evaluation.recovery import Recovery
from designer.resilience.evaluation.restarts import Start
from designer.resilience.evaluation.vm_verdicts import copy_ready_us
from designer.resilience.failover.durations import start_queue_us
from designer.resilience.failover.options import needs_check_when_forced
from designer.resilience.failover.resync_wait import copied_back_us


def time_starts(recovery: Recovery, starts: Sequence[Start]) -> None:
    """Give the started VMs their verdicts, with the recovery time of the last VM in their queues.

    Automatic starts at the same instant share one storage queue, and manual starts another. VMs with the same failover
    kind all get the time of the last of them.
    """
    case = recovery.case
    if case.copied:  # a VM whose resync ends before the cluster acts keeps its place in the start order
        by_vm = {start.vm.id: start for start in starts}
        starts = [by_vm[vm.id] for vm in in_start_order(case.design, (start.vm for start in starts))]
    copies = _copy_back_us(recovery, starts)
    begins = [
        max(start.released_us, copy_ready_us(case, start.option)) + copy_us
        for start, copy_us in zip(starts, copies, strict=True)
    ]
    on_node = Counter(zip(begins, [start.option.node for start in starts], strict=True))
    last = _last_in_queues(recovery, starts, begins)
    queue_us = cache(partial(start_queue_us, case.design))
    for start, at_us, copy_us in zip(starts, begins, copies, strict=True):
        option, own_us = start.option, start.verdict.rto_us or 0
        rto_us = own_us + copy_us + queue_us(on_node=on_node[at_us, option.node], groups=last[at_us, option.effort])
        recovery.verdicts[start.vm.id] = evolve(start.verdict, vm=start.vm.id, node=option.node, rto_us=rto_us)


def _last_in_queues(
    recovery: Recovery, starts: Sequence[Start], begins: Sequence[int]
) -> dict[tuple[int, FailoverKind], int]:
    """Return the place of the last VM of each failover kind in the storage queue of each instant."""
    queued, last = defaultdict[tuple[int, bool], int](int), {}
    has_quorum, manual = bool(recovery.quorum.winners), FailoverKind.MANUAL_SWAP
    for start, at_us in zip(starts, begins, strict=True):
        option = start.option
        queue = at_us, option.effort >= manual or (not has_quorum and needs_check_when_forced(option))
        queued[queue] += 1
        last[at_us, option.effort] = queued[queue]
    return last


def _copy_back_us(recovery: Recovery, starts: Sequence[Start]) -> list[int]:
    """Return how long each start waits for R1 to be updated. A LUN's copy begins when the first VM needs it."""
    needed_us: dict[str, int] = {}
    for start in starts:
        for lun_id in start.option.changes:
            needed_us[lun_id] = min(start.released_us, needed_us.get(lun_id, start.released_us))
    back = copied_back_us(recovery.case, recovery.quorum, needed_us, begins_us=needed_us)
    if not back:
        return [0] * len(starts)
    return [max((back.get(lun_id, 0) for lun_id in start.option.changes), default=0) for start in starts]
