"""Resync volumes and times from write rates and replication bandwidth, in whole KiB, KiB/s and microseconds.

See docs/model/links.md.
"""

from collections import Counter
from collections.abc import Collection, Iterable
from math import fsum

from msgspec import Struct

from designer.base.units import KIB_PER_MIB, MIB_PER_GIB, US_PER_MS, US_PER_S, mib_per_second
from designer.infrastructure.storage.pair import COPYING
from designer.infrastructure.topology.carriers import as_carried, carriers_of
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import links_in
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.workload import VirtualMachine
from designer.model.write_load import WriteLoad, write_load

_BPS_PER_MBIT = 1_000_000
_LEAST_SHARE = 10
"""Assumption: arrays throttle writes so that a resync ends. It gets at least 1/this of the bandwidth."""


def lun_writes_kib_s(load: WriteLoad, lun: LunPair, running: Collection[str]) -> int:
    """Return the KiB/s that the running VMs write to the LUN."""
    return round(fsum(stream.average_mib_s for stream in load.by_lun[lun.id] if stream.vm in running) * KIB_PER_MIB)


def backlog_kib(lun: LunPair, rate_kib_s: int) -> int:
    """Return the stale copy's initial backlog in KiB: the writes since replication stopped, up to the LUN's size.

    A pair that starts in a resync with no stale time entered needs a full copy.
    """
    whole = lun.r1.size_gib * MIB_PER_GIB * KIB_PER_MIB
    return whole if not lun.stale_s and lun.state in COPYING else min(rate_kib_s * lun.stale_s, whole)


def links_between(design: Design, down: Down, ends: frozenset[str]) -> tuple[ReplicationLink, ...]:
    """Return the working replication links between two arrays, with the bandwidth of their working routes."""
    links = links_in(design, down)
    return tuple(
        as_carried(design, link, tuple(filter(links.carrier_works, carriers_of(design, link))))
        for link in design.replication_links
        if {link.a, link.b} == ends and links.replication_link_works(link.id)
    )


def bundles_of(design: Design, down: Down, links: Iterable[ReplicationLink]) -> dict[str, tuple[NetworkLink, ...]]:
    """Return the working IP links over which each of these links spreads its traffic, by their joined ids."""
    works = links_in(design, down).carrier_works
    bundles = (tuple(filter(works, carriers_of(design, link))) for link in links)
    return {"+".join(line.id for line in bundle): bundle for bundle in bundles if bundle}


def total_bps(lines: Iterable[NetworkLink]) -> int:
    return sum(line.rate_mbit for line in lines) * _BPS_PER_MBIT


def left_kib_s(lines: Iterable[ReplicationLink], live_kib_s: int) -> int:
    """Return the bandwidth left for a resync after host writes, in KiB/s; at least a tenth of the total."""
    return _left(sum(_kib_s(link.rate_mbit) for link in lines), live_kib_s)


def _left(bandwidth_kib_s: int, writes_kib_s: int) -> int:
    return max(bandwidth_kib_s - writes_kib_s, bandwidth_kib_s // _LEAST_SHARE)


def _kib_s(rate_mbit: int) -> int:
    return int(mib_per_second(rate_mbit) * KIB_PER_MIB)


def copy_us(volume_kib: int, speed_kib_s: int) -> int:
    return -(-volume_kib * US_PER_S // max(speed_kib_s, 1))


class FullCopy(Struct, frozen=True):
    """A copy of whole LUNs between two arrays: the upper bound of their resync.

    ``writes_kib_s`` is what all VMs write over the same links meanwhile; ``is_assumed`` if any of it is assumed.
    """

    volume_kib: int
    bandwidth_kib_s: int
    writes_kib_s: int
    is_assumed: bool

    @property
    def is_saturated(self) -> bool:
        """Whether the writes leave less than the share that a simulation reserves for copying."""
        return self.bandwidth_kib_s - self.writes_kib_s < self.bandwidth_kib_s // _LEAST_SHARE

    @property
    def idle_us(self) -> int:
        """The time on links that carry nothing else."""
        return copy_us(self.volume_kib, self.bandwidth_kib_s)

    @property
    def loaded_us(self) -> int:
        """The time on links that also carry host writes, as in a simulation."""
        return copy_us(self.volume_kib, _left(self.bandwidth_kib_s, self.writes_kib_s))


def full_copies(design: Design, lun_ids: Collection[str]) -> tuple[FullCopy, ...]:
    """The full copy of these LUNs, for every two arrays that a replication link joins."""
    rates, wanted = write_rates(design, {vm.id for vm in design.vms}), frozenset(lun_ids)
    copies = []
    for ends in dict.fromkeys(lun.arrays for lun in design.luns if lun.id in wanted):
        links = links_between(design, Down(), ends)
        if not links:
            continue
        luns = [lun for lun in design.luns if lun.arrays == ends]
        carriers = {link.carrier for link in links}
        limits = (_kib_s(carrier.rate_mbit) for carrier in design.network_links if carrier.id in carriers)
        copies.append(
            FullCopy(
                volume_kib=sum(lun.r1.size_gib for lun in luns if lun.id in wanted) * MIB_PER_GIB * KIB_PER_MIB,
                bandwidth_kib_s=min((left_kib_s(links, 0), *limits)),
                writes_kib_s=sum(rates[lun.id] for lun in luns),
                is_assumed=write_load(design).of_luns(luns).is_assumed,
            )
        )
    return tuple(copies)


def unsent_kib(lun: LunPair, rate_kib_s: int, age_us: int) -> int:
    """Return the KiB in transit on an asynchronous pair: the last two cycles, if the last write was ``age_us`` ago."""
    return rate_kib_s * max(2 * lun.cycle_s * US_PER_S - age_us, 0) // US_PER_S


def drained_us(design: Design) -> dict[str, int]:
    """Return the blackout added to a planned move by draining asynchronous pairs (row D12), in microseconds.

    The result is by VM, for VMs with such a pair. All other VMs keep writing. Draining begins when the VM's resources
    are offline.
    """
    lagging = {lun.id for lun in design.luns if lun.r2 is not None and lun.mode is ReplicationMode.ASYNC}
    if not lagging:
        return {}
    timings, users, all_vms = design.cluster.timings, vms_by_lun(design), {vm.id for vm in design.vms}
    age_us = (timings.final_state_ms + timings.disk_off_ms) * US_PER_MS
    load, rates, live = write_load(design), write_rates(design, all_vms), Counter[frozenset[str]]()
    for lun in design.luns:
        live[lun.arrays] += rates[lun.id]

    def spared(lun: LunPair, vm: VirtualMachine) -> int:
        """Return the KiB/s by which writes drop while the VM is paused."""
        return rates[lun.id] - lun_writes_kib_s(load, lun, {user.id for user in users[lun.id]} - {vm.id})

    def sent_us(lun: LunPair, vm: VirtualMachine) -> int:
        ends = lun.arrays
        beside = live[ends] - sum(spared(other, vm) for other in map(design.lun, vm.luns) if other.arrays == ends)
        unsent = unsent_kib(lun, lun_writes_kib_s(load, lun, {vm.id}), age_us)
        return copy_us(unsent, left_kib_s(links_between(design, Down(), ends), beside))

    own = ((vm, lagging.intersection(vm.luns)) for vm in design.vms)
    return {vm.id: sum(sent_us(design.lun(lun_id), vm) for lun_id in lun_ids) for vm, lun_ids in own if lun_ids}


def saving_us(design: Design, vm: VirtualMachine, memory_mib: int) -> int:
    """Return the microseconds to save a VM's memory to its first disk, which holds its configuration.

    With synchronous replication, the save is limited by the bandwidth left after the other VMs' writes. The link is
    assumed to be up.
    """
    rate = design.cluster.timings.save_rate_mib_s * KIB_PER_MIB
    lun = design.lun(vm.luns[0]) if vm.luns else None
    if lun is not None and lun.r2 is not None and lun.mode is ReplicationMode.SYNC:
        beside = write_rates(design, frozenset(other.id for other in design.vms) - {vm.id})
        live = sum(beside[other.id] for other in design.luns if other.arrays == lun.arrays)
        links = links_between(design, Down(), lun.arrays)
        rate = min(rate, left_kib_s(links, live)) if links else rate
    return copy_us(memory_mib * KIB_PER_MIB, rate)


def write_rates(design: Design, running: Collection[str]) -> dict[str, int]:
    """KiB/s that the running VMs write to each LUN."""
    load = write_load(design)
    return {lun.id: lun_writes_kib_s(load, lun, running) for lun in design.luns}


def vms_by_lun(design: Design) -> dict[str, list[VirtualMachine]]:
    """Return the VMs that use each LUN."""
    on_lun: dict[str, list[VirtualMachine]] = {lun.id: [] for lun in design.luns}
    for vm in design.vms:
        for lun_id in vm.luns:
            on_lun[lun_id].append(vm)
    return on_lun
