"""The link, the space and the times that two clusters need (docs/storage/hyper-v-replica.md).

Microsoft asks for each VM's change rate but gives no formula, so these are derived. Compression is not counted, because
no ratio is published.
"""

from collections import Counter
from collections.abc import Callable, Collection
from math import ceil, inf

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.texts import msg
from designer.base.units import MIB_PER_GIB
from designer.infrastructure.two_clusters.links import replica_mbit
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import FailureCase
from designer.model.reference.limits import REPLICA_HISTORY_2012
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.services import MarkedService, services_of
from designer.model.site import SiteRole
from designer.model.tiers import tier_of, tier_targets
from designer.model.workload import VirtualMachine
from designer.model.write_load import DAY_S, USUAL_CHANGE_PERCENT, WriteRate, changed_mib_s, group_senders, write_load

PEAK_FACTOR = 3
PEAK_S = 3600
USABLE_PERCENT = 80
"""Assumptions: the peak's height and length, and the link's usable share."""

LOG_LIMIT_PERCENT = 50
"""A VM must be resynchronized once its log passes this share of its disks (S274)."""

_LEAST_CHANGE_PERCENT = 0.001
"""Keeps the times finite for VMs that write nothing."""

FIRST_COPY_NOTE = msg("The time of the first copy is a lower bound: disks and hosts can be slower than the link.")

GB_PER_GIB = 2**30 / 1e9
_MBIT_PER_GB = 8000


class ReplicaLoad(Struct, frozen=True):
    """``data_gb`` of replicated disks, of which ``change_percent`` changes in a day, on a link of ``link_mbit``."""

    data_gb: float
    change_percent: float
    link_mbit: float
    interval_s: int = 300
    peak_factor: float = PEAK_FACTOR
    growth_percent: int = 0
    log_limit_percent: int = LOG_LIMIT_PERCENT
    """0 for a product of whose logs nothing is known."""
    group_mbit: float = 0
    """What availability groups send over the same link in the busiest hour."""

    @property
    def mean_mbit(self) -> float:
        return self.data_gb * self.change_percent / 100 * _MBIT_PER_GB / DAY_S

    @property
    def peak_mbit(self) -> float:
        """The rate of the busiest hour, or of a longer interval around it. A whole day has the mean."""
        excess = PEAK_S / self.interval_s * (DAY_S - self.interval_s) / (DAY_S - PEAK_S)
        return self.mean_mbit * (self.peak_factor if excess >= 1 else 1 + (self.peak_factor - 1) * max(excess, 0))

    @property
    def needed_mbit(self) -> int:
        """The link that carries the peak after growth."""
        return ceil((self.peak_mbit + self.group_mbit) * (100 + self.growth_percent) / USABLE_PERCENT)

    @property
    def usable_mbit(self) -> float:
        return self.link_mbit * USABLE_PERCENT / 100

    @property
    def keeps_up(self) -> bool:
        """Whether the link ever clears a backlog."""
        return self.usable_mbit > self.mean_mbit

    @property
    def is_short(self) -> bool:
        """Whether there is a link, and it is slower than the peak after growth needs."""
        return bool(self.link_mbit) and (self.link_mbit < self.needed_mbit or not self.keeps_up)

    @property
    def first_copy_s(self) -> float:
        return self._clearing_s(self.data_gb * _MBIT_PER_GB)

    def catch_up_s(self, outage_s: float) -> float:
        """Return the time to send what was logged during an outage, while the VMs go on writing."""
        return self._clearing_s(outage_s * self.mean_mbit)

    def backlog_gb(self, outage_s: float) -> float:
        return outage_s * self.mean_mbit / _MBIT_PER_GB

    @property
    def log_limit_s(self) -> float:
        """How long the link can be down before the VMs must be resynchronized."""
        return (self.log_limit_percent or inf) / self.change_percent * DAY_S

    @property
    def log_space_gb(self) -> float:
        """The most that the logs take beside the disks at the primary."""
        return self.data_gb * self.log_limit_percent / 100

    @property
    def rpo_s(self) -> float:
        return self.peak_lag_s if self.keeps_up else inf

    @property
    def peak_lag_s(self) -> int:
        """How old the replica is just before the last log of a peak arrives. Logs are sent in order, and count whole.

        A link below the mean counts as one at the mean: its lasting backlog comes on top.
        """
        pressure = self.peak_mbit / max(self.usable_mbit, self.mean_mbit) if self.mean_mbit else 0
        queued_s = max(PEAK_S - self.interval_s, 0) * max(pressure - 1, 0)
        return ceil(self.interval_s * (1 + pressure) + queued_s)

    def _clearing_s(self, mbit: float) -> float:
        return mbit / (self.usable_mbit - self.mean_mbit) if self.keeps_up else inf


def replica_load(design: Design, vm_ids: Collection[str] | None = None) -> ReplicaLoad:
    """Return the load of a design with two clusters while all its links work.

    Its interval, and so its RPO, is the longest among the replicated VMs. ``vm_ids`` selects some of those.
    """
    # In a stretched cluster, availability groups count on its routes instead.
    group_mbit = group_peak_mbit(design) if vm_ids is None and design.replica else 0
    vm_ids = [vm.id for vm in replicated_vms(design)] if vm_ids is None else vm_ids
    load = write_load(design)
    writes = load.busiest_hour(vm_ids, PEAK_FACTOR)
    gib = sum(load.disks_gib[vm_id] for vm_id in vm_ids) or bool(writes.average_mib_s)  # writes need some disk
    average = max(writes.average_mib_s, changed_mib_s(gib, _LEAST_CHANGE_PERCENT))
    return ReplicaLoad(
        gib * GB_PER_GIB,
        round(average / changed_mib_s(gib, 1), 12) if gib else USUAL_CHANGE_PERCENT,
        replica_mbit(design),
        max(vms_by_interval(design)),
        max(round(writes.peak_mib_s / average, 12), 1) if gib else PEAK_FACTOR,
        design.planned_growth_percent,
        LOG_LIMIT_PERCENT if _settings(design).product is ReplicaProduct.HYPER_V else 0,
        group_mbit,
    )


def group_peak_mbit(design: Design) -> float:
    """Return what the availability groups send between the sites in the busiest hour, before growth."""
    senders = group_senders(design)
    peak_mib_s = write_load(design).busiest_hour(senders, PEAK_FACTOR).peak_mib_s if senders else 0
    return peak_mib_s / MIB_PER_GIB * GB_PER_GIB * _MBIT_PER_GB


def replica_writes(design: Design) -> WriteRate:
    """Return what the replicated VMs write; the peak is the busiest hour."""
    return write_load(design).busiest_hour((vm.id for vm in replicated_vms(design)), PEAK_FACTOR)


class ReplicationSchedule(Struct, frozen=True):
    """How often a VM's changes are sent, and how many hourly recovery points are kept."""

    interval_s: int
    history_h: int


def schedule_of(settings: ReplicaSettings, vm: VirtualMachine | None = None) -> ReplicationSchedule:
    """Return the VM's own values where it has them, and otherwise the design's."""
    interval_s, history_h = (vm.replica_interval_s, vm.replica_history_h) if vm else (None, None)
    return ReplicationSchedule(
        interval_s or settings.interval_s, settings.history_h if history_h is None else history_h
    )


def schedules(design: Design) -> dict[ReplicationSchedule, list[VirtualMachine]]:
    """Group the replicated VMs, shortest interval first. If there is none, the design's schedule has no VMs.

    A history that Windows Server 2012 would refuse (HR09) is cut to its limit.
    """
    settings = _settings(design)
    is_limited = settings.product is ReplicaProduct.HYPER_V and Era.W2012 in design.eras
    groups: dict[ReplicationSchedule, list[VirtualMachine]] = {}
    for vm in replicated_vms(design):
        schedule = schedule_of(settings, vm)
        if schedule.history_h > REPLICA_HISTORY_2012.value and is_limited:
            schedule = ReplicationSchedule(schedule.interval_s, REPLICA_HISTORY_2012.value)
        groups.setdefault(schedule, []).append(vm)
    ordered = sorted(groups, key=lambda schedule: (schedule.interval_s, schedule.history_h))
    return {schedule: groups[schedule] for schedule in ordered} or {schedule_of(settings): []}


def vms_by_interval(design: Design) -> dict[int, int]:
    """Count the replicated VMs by interval, shortest first. Never empty."""
    return _counted(design, lambda schedule: schedule.interval_s)


def vms_by_history(design: Design) -> dict[int, int]:
    """Count the replicated VMs by their hourly recovery points, fewest first. Never empty."""
    return _counted(design, lambda schedule: schedule.history_h)


def _counted(design: Design, value_of: Callable[[ReplicationSchedule], int]) -> dict[int, int]:
    counts = Counter[int]()
    for schedule, vms in schedules(design).items():
        counts[value_of(schedule)] += len(vms)
    return dict(sorted(counts.items()))


def history_share(design: Design, vm: VirtualMachine) -> float:
    """Return the space of a VM's recovery points as a share of its disks: the changes of their hours, by assumption."""
    if design.replica is None or not (hours := schedule_of(design.replica, vm).history_h):
        return 0
    load = write_load(design)
    return round(hours / 24 * load.of_vms((vm.id,)).average_mib_s / changed_mib_s(load.disks_gib[vm.id] or 1, 100), 12)


def production_vms(design: Design) -> tuple[VirtualMachine, ...]:
    """Return the VMs and other roles that do not run at the standby site."""
    standby = design.site_with_role(SiteRole.SECONDARY)
    away = {node.id for node in design.nodes_in(standby.id)} if standby else set()
    return tuple(vm for vm in design.vms if vm.node not in away)


def replicated_vms(design: Design) -> tuple[VirtualMachine, ...]:
    """Return the VMs that have a replica. A role that is no VM cannot have one."""
    return tuple(vm for vm in production_vms(design) if vm.replicated and vm.is_vm) if design.replica else ()


def groups_under_replica(design: Design) -> list[MarkedService]:
    if design.replica is None or design.replica.product is not ReplicaProduct.HYPER_V:
        return []
    return [service for service in services_of(design) if service.is_group]


def rpo_targets(design: Design) -> list[tuple[int, list[VirtualMachine]]]:
    """Return each RPO that a failover to the replicas must meet, with the replicated VMs of its tier or of none."""
    cases = [FailureCase.SITE]
    primary = design.site_with_role(SiteRole.PRIMARY)
    if primary is not None and len(design.nodes_in(primary.id)) == 1:
        # The replicas also take over when the only host fails, and that is a component.
        cases.append(FailureCase.COMPONENT)

    found = []
    for vms in group_by(replicated_vms(design), lambda vm: vm.tier).values():
        for case in cases:
            targets = tier_targets(design, tier_of(design, vms[0]), case)
            if targets is not None and targets.rpo_s is not None:
                found.append((targets.rpo_s, vms))
    return found


def disks_gib(design: Design) -> dict[str, float]:
    """Return the size of each VM's disks, entered or estimated."""
    return write_load(design).disks_gib


def _settings(design: Design) -> ReplicaSettings:
    return design.replica or ReplicaSettings()
