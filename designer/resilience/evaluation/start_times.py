"""When the started VMs run: their own time, the copy back to R1, and the wait for other VMs."""

from collections import Counter
from collections.abc import Sequence

from designer.base.record import evolve
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.evaluation.recovery import Recovery
from designer.resilience.evaluation.restarts import Start
from designer.resilience.evaluation.vm_verdicts import copy_ready_us
from designer.resilience.failover.durations import start_queue_us
from designer.resilience.failover.options import after_forced_quorum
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
    on_node, queued = Counter[tuple[int, str]](), Counter[tuple[int, bool]]()
    last: dict[tuple[int, FailoverKind], int] = {}
    for start, at_us in zip(starts, begins, strict=True):
        option = start.option if recovery.quorum.winners else after_forced_quorum(start.option)
        queue = at_us, option.effort >= FailoverKind.MANUAL_SWAP
        on_node[at_us, start.option.node] += 1
        queued[queue] += 1
        last[at_us, start.option.effort] = queued[queue]
    for start, at_us, copy_us in zip(starts, begins, copies, strict=True):
        option, own_us = start.option, start.verdict.rto_us or 0
        queue_us = start_queue_us(case.design, on_node=on_node[at_us, option.node], groups=last[at_us, option.effort])
        rto_us = own_us + copy_us + queue_us
        recovery.verdicts[start.vm.id] = evolve(start.verdict, vm=start.vm.id, node=option.node, rto_us=rto_us)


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
