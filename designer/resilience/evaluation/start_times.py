"""When the started VMs run: their own time, the copy back to R1, and the wait for other VMs."""

from collections import defaultdict
from collections.abc import Sequence

from msgspec.structs import replace

from designer.base.units import US_PER_MS
from designer.infrastructure.storage.lookup import kind_of
from designer.model.design import Design
from designer.resilience.cluster.admission import in_start_order
from designer.resilience.cluster.failover_kind import FailoverKind
from designer.resilience.cluster.outcome import AUTOMATIC
from designer.resilience.evaluation.displaced import time_preemptions
from designer.resilience.evaluation.recovery import RecoveryState, VmStart
from designer.resilience.evaluation.vm_verdicts import copy_ready_us
from designer.resilience.failover.durations import boot_wait_us, storage_wait_us
from designer.resilience.failover.pausing import pause_us
from designer.resilience.failover.resync_wait import copied_back_us


def time_starts(recovery: RecoveryState, starts: Sequence[VmStart]) -> None:
    """Give the started VMs their verdicts, with the recovery time of the last VM of their tier in their queues.

    Starts at the same instant share one storage queue. VMs with the same failover kind all get the time of the last of
    them. A volume fails over once: a later start does not repeat that, and a paused VM continues when it is online.
    """
    case, design = recovery.case, recovery.case.design
    if case.copied:  # a VM whose resync ends before the cluster acts keeps its place in the start order
        by_vm = {start.vm.id: start for start in starts}
        starts = [by_vm[vm.id] for vm in in_start_order(design, (start.vm for start in starts))]
    copies = _copy_back_us(recovery, starts)
    begins = [
        max(start.released_us, copy_ready_us(case, start.option)) + copy_us
        for start, copy_us in zip(starts, copies, strict=True)
    ]
    timings, switched = design.cluster.timings, _switched_us(recovery)

    # Queue the starts. A place in a queue is the number of starts up to and including this one.
    booting: defaultdict[tuple[int, str], int] = defaultdict(int)
    queued: defaultdict[int, int] = defaultdict(int)
    boot_waits_us, storage_waits_us = {}, {}
    longest_wait_us: defaultdict[tuple[int, FailoverKind, str | None], int] = defaultdict(int)
    for start, at_us in zip(starts, begins, strict=True):
        option, tier = start.option, start.vm.tier
        node, batch = (at_us, option.node), (at_us, option.effort, tier)
        booting[node] = boot_place = booting[node] + 1
        queued[at_us] = storage_place = queued[at_us] + 1
        boot_waits_us[node, tier] = for_boot_us = boot_wait_us(timings, boot_place)
        storage_waits_us[batch] = for_storage_us = storage_wait_us(timings, storage_place)
        longest_wait_us[batch] = max(longest_wait_us[batch], for_boot_us + for_storage_us)
        for lun_id in option.changes:
            done_us = at_us + for_storage_us + start.storage_us
            switched[lun_id] = min(done_us, switched.get(lun_id, done_us))

    # Give each VM the wait of the last of its tier.
    for start, at_us, copy_us in zip(starts, begins, copies, strict=True):
        vm, option, own_us = start.vm, start.option, start.verdict.rto_us or 0
        if start.storage_us:
            own_us -= _spared_us(recovery, start, at_us, max(map(switched.__getitem__, option.changes), default=0))
        batch = at_us, option.effort, vm.tier
        wait_us = boot_waits_us[(at_us, option.node), vm.tier] + storage_waits_us[batch]
        # The last VM to get its storage may boot on a less busy node. No VM is then the last in both queues.
        rto_us = own_us + copy_us + min(wait_us, longest_wait_us[batch])
        recovery.verdicts[vm.id] = replace(start.verdict, vm=vm.id, node=option.node, rto_us=rto_us)
    for vm_id in recovery.paused:
        online_us = max(map(switched.__getitem__, recovery.failovers[vm_id].changes)) + _mount_us(design)
        recovery.verdicts[vm_id] = replace(recovery.verdicts[vm_id], rto_us=online_us)
    if any(wave.preemptions.displaced for wave in recovery.waves):
        time_preemptions(recovery, list(zip(starts, begins, strict=True)))


def _switched_us(recovery: RecoveryState) -> dict[str, int]:
    """Return when the volumes of paused VMs have changed sides; 0 for an active-active volume in resync."""
    design = recovery.case.design
    switched = {lun_id: 0 for lun_id in recovery.case.copied if not kind_of(design, design.lun(lun_id)).has_one_source}
    for vm_id in recovery.paused:
        done_us = (recovery.verdicts[vm_id].rto_us or 0) - _mount_us(design)
        for lun_id in recovery.failovers[vm_id].changes:
            switched[lun_id] = min(done_us, switched.get(lun_id, done_us))
    return switched


def _spared_us(recovery: RecoveryState, start: VmStart, begins_us: int, switched_us: int) -> int:
    """Return the time that a start saves because its volumes change sides without it, at ``switched_us``.

    A VM that is paused and cannot continue restarts as soon as they are online.
    """
    if switched_us > begins_us:
        return 0
    case, is_automatic = recovery.case, start.verdict.outcome in AUTOMATIC
    if (
        is_automatic
        and recovery.quorum.is_active_member(case.before.node_of(start.vm.id))
        and pause_us(case.design, start.vm)
    ):
        return start.storage_us + max(begins_us - switched_us - _mount_us(case.design), 0)
    return start.storage_us


def _mount_us(design: Design) -> int:
    return design.cluster.timings.disk_online_ms * US_PER_MS


def _copy_back_us(recovery: RecoveryState, starts: Sequence[VmStart]) -> list[int]:
    """Return how long each start waits for R1 to be updated. A LUN's copy begins when the first VM needs it."""
    needed_us: dict[str, int] = {}
    for start in starts:
        for lun_id in start.option.changes:
            needed_us[lun_id] = min(start.released_us, needed_us.get(lun_id, start.released_us))
    back = copied_back_us(recovery.case, recovery.quorum, needed_us, begins_us=needed_us)
    if not back:
        return [0] * len(starts)
    return [max((back.get(lun_id, 0) for lun_id in start.option.changes), default=0) for start in starts]
