"""The link, the space and the times that Hyper-V Replica needs (docs/storage/hyper-v-replica.md).

Microsoft asks for each VM's change rate but gives no formula, so these are derived. Compression is not counted, because
no ratio is published.
"""

from collections import Counter
from collections.abc import Callable
from math import ceil, inf

from designer.base.record import record
from designer.model.design import Design
from designer.model.replica import ReplicaSettings
from designer.model.site import SiteRole
from designer.model.workload import USUAL_DISK_GIB, VirtualMachine
from designer.replica.links import replica_mbit

USUAL_CHANGE_PERCENT = 5.0
PEAK_FACTOR = 3
PEAK_S = 3600
GROWTH_PERCENT = 30
USABLE_PERCENT = 80
"""Assumptions: the daily change, the peak's height and length, growth, and the link's usable share."""

LOG_LIMIT_PERCENT = 50
"""A VM must be resynchronized once its log passes this share of its disks (S274)."""

GB_PER_GIB = 2**30 / 1e9
_MBIT_PER_GB = 8000
DAY_S = 86_400


@record
class ReplicaLoad:
    """``data_gb`` of replicated disks, of which ``change_percent`` changes in a day, on a link of ``link_mbit``."""

    data_gb: float
    change_percent: float
    link_mbit: float
    interval_s: int = 300

    @property
    def mean_mbit(self) -> float:
        return self.data_gb * self.change_percent / 100 * _MBIT_PER_GB / DAY_S

    @property
    def peak_mbit(self) -> float:
        return self.mean_mbit * PEAK_FACTOR

    @property
    def needed_mbit(self) -> int:
        """The link that carries the peak after growth."""
        return ceil(self.peak_mbit * (100 + GROWTH_PERCENT) / USABLE_PERCENT)

    @property
    def usable_mbit(self) -> float:
        return self.link_mbit * USABLE_PERCENT / 100

    @property
    def keeps_up(self) -> bool:
        """Whether the link ever clears a backlog."""
        return self.usable_mbit > self.mean_mbit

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
        return LOG_LIMIT_PERCENT / self.change_percent * DAY_S

    @property
    def log_space_gb(self) -> float:
        """The most that the logs take beside the disks at the primary."""
        return self.data_gb * LOG_LIMIT_PERCENT / 100

    @property
    def rpo_s(self) -> float:
        return self.peak_lag_s if self.keeps_up else inf

    @property
    def peak_lag_s(self) -> int:
        """How old the replica is just before the last log of a peak arrives. Logs are sent in order, and count whole.

        A link below the mean counts as one at the mean: its lasting backlog comes on top.
        """
        pressure = self.peak_mbit / max(self.usable_mbit, self.mean_mbit) if self.mean_mbit else 0
        queued_s = (PEAK_S - self.interval_s) * max(pressure - 1, 0)
        return ceil(self.interval_s * (1 + pressure) + queued_s)

    def _clearing_s(self, mbit: float) -> float:
        return mbit / (self.usable_mbit - self.mean_mbit) if self.keeps_up else inf


def replica_load(design: Design) -> ReplicaLoad:
    """Return the load of a design with Hyper-V Replica while all its links work.

    Its interval, and so its RPO, is the longest among the replicated VMs.
    """
    settings = design.replica or ReplicaSettings()
    disks = disks_gib(design)
    return ReplicaLoad(
        sum(disks[vm.id] for vm in replicated_vms(design)) * GB_PER_GIB,
        change_percent(settings),
        replica_mbit(design),
        max(vms_by_interval(design)),
    )


@record
class ReplicationSchedule:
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
    """Group the replicated VMs, shortest interval first. If there is none, the design's schedule has no VMs."""
    settings = design.replica or ReplicaSettings()
    groups: dict[ReplicationSchedule, list[VirtualMachine]] = {}
    for vm in replicated_vms(design):
        groups.setdefault(schedule_of(settings, vm), []).append(vm)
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


def change_percent(settings: ReplicaSettings) -> float:
    return settings.change_percent or USUAL_CHANGE_PERCENT


def history_share(settings: ReplicaSettings, vm: VirtualMachine) -> float:
    """Return the space of a VM's recovery points as a share of its disks: the changes of their hours, by assumption."""
    return schedule_of(settings, vm).history_h / 24 * change_percent(settings) / 100


def production_vms(design: Design) -> tuple[VirtualMachine, ...]:
    """Return the VMs and other roles that do not run at the standby site."""
    standby = design.site_with_role(SiteRole.SECONDARY)
    away = {node.id for node in design.nodes_in(standby.id)} if standby else set()
    return tuple(vm for vm in design.vms if vm.node not in away)


def replicated_vms(design: Design) -> tuple[VirtualMachine, ...]:
    """Return the VMs that have a replica. A role that is no VM cannot have one."""
    return tuple(vm for vm in production_vms(design) if vm.replicated and vm.is_vm) if design.replica else ()


def disks_gib(design: Design) -> dict[str, float]:
    """Return the size of each VM's disks: as entered, else its share of its LUNs, else a usual size."""
    users = Counter(lun_id for vm in design.vms for lun_id in vm.luns)

    def share(vm: VirtualMachine) -> float:
        return sum(design.lun(lun_id).r1.size_gib / users[lun_id] for lun_id in vm.luns) or USUAL_DISK_GIB

    return {vm.id: share(vm) if vm.disk_gib is None else vm.disk_gib for vm in design.vms}
