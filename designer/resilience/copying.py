"""What pairs have to send, and how fast their lines take it: whole KiB, KiB/s and microseconds (domain 7.3)."""

from collections import Counter
from collections.abc import Collection, Iterable

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_MS, US_PER_S, mib_per_second
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.workload import VirtualMachine
from designer.resilience.condition import COPYING
from designer.topology.down import Down

_LEAST_SHARE = 10
"""Arrays hold writes back rather than never come to an end: one part in so many of a line is left for copying (EJ)."""


def write_rate_kib_s(lun: LunPair, vms: Collection[VirtualMachine], running: Collection[str]) -> int:
    """KiB/s that the running ones of the VMs on a LUN write to it.

    Its own rate, shared evenly by its VMs. Where nobody has measured it, each VM is taken to write its disks as fast
    as its memory, which is more than most do (EJ).
    """
    writers = [vm for vm in vms if vm.id in running]
    if lun.write_mib_s is None:
        return sum(round(vm.dirty_mib_s * KIB_PER_MIB) for vm in writers)
    return round(lun.write_mib_s * KIB_PER_MIB) * len(writers) // max(len(vms), 1)


def lacked_kib(lun: LunPair, rate_kib_s: int) -> int:
    """KiB that the older copy lacks when a run begins: what was written since the copies parted, at most all of it.

    Of a pair that is drawn as being copied, all of it where nobody has said for how long the copies differ.
    """
    whole = lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB
    return whole if not lun.stale_s and lun.state in COPYING else min(rate_kib_s * lun.stale_s, whole)


def lines_between(design: Design, down: Down, ends: frozenset[str]) -> tuple[ReplicationLink, ...]:
    """The replication links between two arrays that work."""
    return tuple(link for link in design.replication_links if {link.a, link.b} == ends and link.id not in down.links)


def left_kib_s(lines: Iterable[ReplicationLink], live_kib_s: int) -> int:
    """KiB/s that the lines have for copying beside what running VMs write; a tenth of them at least."""
    total = sum(int(mib_per_second(link.rate_mbit) * KIB_PER_MIB) for link in lines)
    return max(total - live_kib_s, total // _LEAST_SHARE)


def copy_us(volume_kib: int, speed_kib_s: int) -> int:
    """Microseconds to copy a volume at a speed."""
    return -(-volume_kib * US_PER_S // max(speed_kib_s, 1))


def unsent_kib(lun: LunPair, rate_kib_s: int, age_us: int) -> int:
    """KiB of an asynchronous pair that are on their way: the last two cycles, the last write being ``age_us`` ago."""
    return rate_kib_s * max(2 * lun.cycle_s * US_PER_S - age_us, 0) // US_PER_S


def drained_us(design: Design) -> dict[str, int]:
    """Microseconds of the blackout of a planned move in which asynchronous pairs send what is on its way (row D12).

    By VM, for those that have such a pair. Everything else runs and writes. The time begins when the VM's resources
    are offline.
    """
    lagging = {lun.id for lun in design.luns if lun.r2 is not None and lun.mode is ReplicationMode.ASYNC}
    if not lagging:
        return {}
    timings, users, everybody = design.cluster.timings, _vms_by_lun(design), {vm.id for vm in design.vms}
    age_us = (timings.final_state_ms + timings.disk_off_ms) * US_PER_MS
    rates, live = write_rates(design, everybody), Counter[frozenset[str]]()
    for lun in design.luns:
        live[lun.arrays] += rates[lun.id]

    def spared(lun: LunPair, vm: VirtualMachine) -> int:
        """KiB/s that are written less while the VM stands."""
        return rates[lun.id] - write_rate_kib_s(lun, users[lun.id], {one.id for one in users[lun.id]} - {vm.id})

    def sent_us(lun: LunPair, vm: VirtualMachine) -> int:
        ends = lun.arrays
        beside = live[ends] - sum(spared(one, vm) for one in map(design.lun, vm.luns) if one.arrays == ends)
        unsent = unsent_kib(lun, write_rate_kib_s(lun, users[lun.id], {vm.id}), age_us)
        return copy_us(unsent, left_kib_s(lines_between(design, Down(), ends), beside))

    own = ((vm, lagging.intersection(vm.luns)) for vm in design.vms)
    return {vm.id: sum(sent_us(design.lun(lun_id), vm) for lun_id in lun_ids) for vm, lun_ids in own if lun_ids}


def saving_us(design: Design, vm: VirtualMachine, memory_mib: int) -> int:
    """Microseconds to save a VM's memory to its first disk, where its configuration lies.

    A synchronous mirror has to take it as well, beside what the other VMs write: a slow line makes the saving slow. The
    line is taken as working.
    """
    rate = design.cluster.timings.save_rate_mib_s * KIB_PER_MIB
    lun = design.lun(vm.luns[0]) if vm.luns else None
    if lun is not None and lun.r2 is not None and lun.mode is ReplicationMode.SYNC:
        beside = write_rates(design, frozenset(one.id for one in design.vms) - {vm.id})
        live = sum(beside[one.id] for one in design.luns if one.arrays == lun.arrays)
        lines = lines_between(design, Down(), lun.arrays)
        rate = min(rate, left_kib_s(lines, live)) if lines else rate
    return copy_us(memory_mib * KIB_PER_MIB, rate)


def write_rates(design: Design, running: Collection[str]) -> dict[str, int]:
    """KiB/s that the running VMs write to each LUN."""
    on_lun = _vms_by_lun(design)
    return {lun.id: write_rate_kib_s(lun, on_lun[lun.id], running) for lun in design.luns}


def _vms_by_lun(design: Design) -> dict[str, list[VirtualMachine]]:
    on_lun: dict[str, list[VirtualMachine]] = {lun.id: [] for lun in design.luns}
    for vm in design.vms:
        for lun_id in vm.luns:
            on_lun[lun_id].append(vm)
    return on_lun
