"""How much the VMs write. Sizing, rules, simulations and documents of every product ask here (docs/model/links.md)."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from copy import replace
from enum import IntEnum
from math import fsum, inf

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.lazy import cached_property
from designer.base.memoize import memoize, sharing
from designer.base.texts import Decimal, Message, msg, with_aside
from designer.base.units import MIB_PER_GIB
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.policy import ClusterSettings
from designer.model.services import services_of
from designer.model.workload import USUAL_DISK_GIB, VOLUME_FILL_PERCENT, VirtualMachine

USUAL_CHANGE_PERCENT = 5.0
BURST_FACTOR = 5
"""Assumptions: the share of the disks written in a day, and a short burst as a multiple of the average."""

DAY_S = 86_400


class WriteOrigin(IntEnum):
    """Where an average comes from, in order of precedence."""

    ENTERED = 1
    CHANGE_RATE = 2
    MEASURED = 3
    ASSUMED = 4


class Stream(Struct, frozen=True):
    """What one VM writes to one LUN, in MiB/s. ``lun`` is empty on a host's own disks, and ``vm`` on an unused LUN."""

    vm: str
    lun: str
    average_mib_s: float
    origin: WriteOrigin
    entered_peak_mib_s: float | None = None
    measured_peak_mib_s: float | None = None


class WriteRate(Struct, frozen=True):
    """The throughput of several streams together; ``assumed_mib_s`` is the part of the average that is assumed."""

    average_mib_s: float
    peak_mib_s: float
    assumed_mib_s: float
    origins: tuple[WriteOrigin, ...]
    is_peak_of_one_vm: bool = False
    """Whether one VM's measured peak has replaced a lower estimate."""

    @property
    def is_assumed(self) -> bool:
        return self.assumed_mib_s > 0

    @property
    def origin_text(self) -> Message:
        words = {
            WriteOrigin.ENTERED: msg("entered by the architect"),
            WriteOrigin.CHANGE_RATE: msg("from the entered daily change rate"),
            WriteOrigin.MEASURED: msg("measured"),
            WriteOrigin.ASSUMED: msg("from an assumed change rate of {rate}", rate=change_text(USUAL_CHANGE_PERCENT)),
        }
        first, *others = (words[origin] for origin in self.origins or (WriteOrigin.ASSUMED,))
        return msg("partly {first}, otherwise {others}", first=first, others=tuple(others)) if others else first

    @property
    def text(self) -> Message:
        """The average with its origin."""
        return with_aside(throughput_text(self.average_mib_s), self.origin_text)


class WriteLoad:
    """The streams of a workload, and their sums."""

    def __init__(
        self,
        vms: Sequence[VirtualMachine],
        luns: Sequence[LunPair] = (),
        change_percent: float | None = None,
        host_peak_mib_s: float | None = None,
    ) -> None:
        self._change_percent, self._host_peak_mib_s = change_percent, host_peak_mib_s or inf
        self._luns = {lun.id: lun for lun in luns}
        self._users = Counter(lun_id for vm in vms for lun_id in vm.luns)
        self.disks_gib = {vm.id: self._disk_gib(vm) for vm in vms}
        used = (self._of_vm(vm, lun_id) for vm in vms for lun_id in vm.luns or ("",))
        unused = (Stream("", lun.id, 0.0, WriteOrigin.ASSUMED) for lun in luns if not self._users[lun.id])
        self.streams = tuple(map(self._overridden, (*used, *unused)))
        self.by_vm = group_by(self.streams, lambda stream: stream.vm)
        self.by_lun = group_by(self.streams, lambda stream: stream.lun)

    @cached_property
    def whole(self) -> WriteRate:
        return self.total(self.streams)

    def of_luns(self, luns: Iterable[LunPair]) -> WriteRate:
        return self.total([stream for lun in luns for stream in self.by_lun[lun.id]])

    def of_vms(self, vm_ids: Iterable[str]) -> WriteRate:
        return self.total([stream for vm_id in vm_ids for stream in self.by_vm[vm_id]])

    def busiest_hour(self, vm_ids: Iterable[str], factor: float) -> WriteRate:
        """Return the VMs' writes with the rate of their busiest hour as the peak: ``factor`` times the average.

        An entered peak is a short burst, like the estimate that it replaces. It limits that rate, and raises it only
        in the proportion in which it exceeds the estimate. So entering the estimate changes nothing.
        """
        streams = [stream for vm_id in vm_ids for stream in self.by_vm[vm_id]]
        rate = self.total(streams, factor, sustained=True)
        if all(stream.entered_peak_mib_s is None for stream in streams) or not rate.average_mib_s:
            return rate
        estimated = [replace(stream, entered_peak_mib_s=None) for stream in streams]
        excess = max(self.total(streams).peak_mib_s / self.total(estimated).peak_mib_s, 1)
        hour_mib_s = self.total(estimated, factor, sustained=True).peak_mib_s * excess
        return replace(rate, peak_mib_s=min(rate.peak_mib_s, hour_mib_s))

    def total(
        self, streams: Sequence[Stream], peak_factor: float = BURST_FACTOR, *, sustained: bool = False
    ) -> WriteRate:
        """Add up the averages and the entered peaks.

        The other streams peak at ``peak_factor`` times their average, or as much less as the measurements demand. They
        reach at least the highest measured peak of one VM. That is a short burst, so it does not raise a ``sustained``
        peak, such as the busiest hour.
        """
        entered, floors, averages, bounds = [], [], [], []
        for stream in streams:
            average, measured = stream.average_mib_s, stream.measured_peak_mib_s
            if stream.entered_peak_mib_s is not None:
                entered.append(stream.entered_peak_mib_s)
                floors.append(average)
            else:
                averages.append(average)
                bounds.append(average * peak_factor if measured is None else measured)
        estimated = min(fsum(averages) * peak_factor, fsum(bounds), self._host_peak_mib_s)
        estimated = max(estimated, fsum(averages))
        burst = 0.0 if sustained else _highest_vm_peak_mib_s(streams)
        return WriteRate(
            fsum(stream.average_mib_s for stream in streams),
            max(fsum(entered), fsum(floors)) + max(estimated, burst),
            fsum(stream.average_mib_s for stream in streams if stream.origin is WriteOrigin.ASSUMED),
            tuple(sorted({stream.origin for stream in streams if stream.vm or stream.average_mib_s})),
            is_peak_of_one_vm=burst > estimated,
        )

    def _disk_gib(self, vm: VirtualMachine) -> float:
        """Return the size of a VM's disks: as entered, else its share of its usually filled LUNs, else a usual size."""
        if vm.disk_gib is not None:
            return vm.disk_gib
        share = fsum(self._luns[key].r1.size_gib / self._users[key] for key in vm.luns if key in self._luns)
        return round(share * VOLUME_FILL_PERCENT / 100) if share else USUAL_DISK_GIB

    def _of_vm(self, vm: VirtualMachine, lun_id: str) -> Stream:
        """A VM divides its writes evenly among its LUNs."""
        if vm.write_mib_s is not None:
            average, origin = vm.write_mib_s, WriteOrigin.ENTERED
        elif self._change_percent is not None:
            average, origin = changed_mib_s(self.disks_gib[vm.id], self._change_percent), WriteOrigin.CHANGE_RATE
        elif vm.measured_write_mib_s is not None:
            average, origin = vm.measured_write_mib_s, WriteOrigin.MEASURED
        else:
            average, origin = changed_mib_s(self.disks_gib[vm.id], USUAL_CHANGE_PERCENT), WriteOrigin.ASSUMED
        parts, peaks = len(vm.luns) or 1, (vm.peak_write_mib_s, vm.measured_peak_mib_s)
        return Stream(vm.id, lun_id, average / parts, origin, *(peak and peak / parts for peak in peaks))

    def _overridden(self, stream: Stream) -> Stream:
        """Divide a LUN's entered rates evenly among its VMs. Its peak stands for an average that nothing else gives."""
        lun = self._luns.get(stream.lun)
        if lun is None or (lun.write_mib_s is None and lun.peak_write_mib_s is None):
            return stream
        users, average, origin = self._users[lun.id] or 1, stream.average_mib_s, stream.origin
        peak = stream.entered_peak_mib_s if lun.peak_write_mib_s is None else lun.peak_write_mib_s / users
        if lun.write_mib_s is not None:
            average, origin = lun.write_mib_s / users, WriteOrigin.ENTERED
        elif origin is WriteOrigin.ASSUMED:
            average, origin = peak or 0.0, WriteOrigin.ENTERED
        return Stream(stream.vm, lun.id, average, origin, peak, stream.measured_peak_mib_s)


def _highest_vm_peak_mib_s(streams: Iterable[Stream]) -> float:
    """Return the highest measured peak of one VM on these streams, except where an entered peak replaces it."""
    peaks: defaultdict[str, float] = defaultdict(float)
    for stream in streams:
        if stream.measured_peak_mib_s and stream.entered_peak_mib_s is None:
            peaks[stream.vm] += stream.measured_peak_mib_s
    return max(peaks.values(), default=0.0)


@memoize(lambda design: (entered_change_percent(design), design.cluster.host_peak_mib_s), same=sharing("vms", "luns"))
def write_load(design: Design) -> WriteLoad:
    return WriteLoad(design.vms, design.luns, entered_change_percent(design), design.cluster.host_peak_mib_s)


def group_senders(design: Design) -> list[str]:
    """Return an availability group's active member once for each copy of its writes that crosses between the sites.

    In a stretched cluster, any other member may run at the other site.
    """
    senders = []
    for group in (service for service in services_of(design) if service.is_group):
        home = design.node(group.active.node).site
        for member in group.members:
            may_be_away = design.is_stretched or design.node(member.node).site != home
            if may_be_away and member is not group.active:
                senders.append(group.active.id)
    return senders


def with_change_percent(cluster: ClusterSettings, percent: float | None) -> ClusterSettings:
    """Enter the daily change rate, also in place of one that the replication's settings have."""
    return cluster.evolve(
        change_percent=percent, replica=cluster.replica and cluster.replica.evolve(change_percent=None)
    )


def entered_change_percent(design: Design) -> float | None:
    return (design.replica.change_percent if design.replica else None) or design.cluster.change_percent


def changed_mib_s(disk_gib: float, percent: float) -> float:
    """Return the average at which ``percent`` of these disks is written in a day."""
    return disk_gib * MIB_PER_GIB * percent / 100 / DAY_S


def change_text(percent: float) -> Message:
    return msg("{share}\u00a0% of the disks a day", share=Decimal(percent, 2 if percent < 10 else 1, keep_zeros=False))


def throughput_text(mib_s: float) -> Message:
    return msg("{value}\u00a0MiB/s", value=Decimal(mib_s, 2 if mib_s < 10 else 1, keep_zeros=False))
