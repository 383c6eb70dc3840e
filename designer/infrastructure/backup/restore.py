"""A restore of some VMs from one repository: when each tier runs again, and how much of its data is lost.

Tiers are restored in their start order, so each also waits for the data of those before it. At 500 MB/s, tiers of
2,000 and 8,000 GB have arrived after 1.1 and 5.6 hours. The decision, any wait for hardware, and the boot add to that.
The data is no faster than the slowest part of its path: the repository, a link, or a synchronous mirror.
"""

from collections.abc import Container, Iterable, Sequence
from copy import replace
from math import inf

from msgspec import Struct

from designer.base.texts import Decimal, Message, msg, msg_in
from designer.base.units import duration_text, microseconds
from designer.infrastructure.backup.mirrors import Mirror, mirrors_of
from designer.infrastructure.backup.plan import BackupPlan, Repository, fastest_route_mbit
from designer.model.design import Design
from designer.model.policy import RecoveryTargets
from designer.model.tiers import TierGroup, tier_groups
from designer.model.workload import VirtualMachine
from designer.model.write_load import DAY_S

_LONGEST_IN_HOURS_S = 100 * 3600


class TierRestore(Struct, frozen=True):
    """``tier`` is empty for the VMs without one.

    ``transfer_s`` includes the earlier tiers, and ``work_s`` also the decision and the boot. ``wait_s`` is the wait for
    replacement hardware: 0 if there is room, and infinite if it is not stated.
    """

    tier: str
    vms: tuple[str, ...]
    transfer_s: float = inf
    work_s: float = inf
    rpo_s: float = inf
    wait_s: float = 0
    needs_hardware: bool = False

    @property
    def rto_s(self) -> float:
        return self.wait_s + self.work_s

    @property
    def least_s(self) -> float:
        """``rto_s`` without a wait that is not stated."""
        return self.work_s if self.wait_s == inf else self.rto_s

    def meets_rto(self, targets: RecoveryTargets) -> bool:
        """A restore proves nothing while its wait is not stated."""
        return self.rto_s < inf if targets.rto_s is None else self.rto_s <= targets.rto_s

    def meets_rpo(self, targets: RecoveryTargets) -> bool:
        return targets.rpo_s is None or self.rpo_s <= targets.rpo_s

    def meets(self, targets: RecoveryTargets) -> bool:
        """A restore is never automatic."""
        return self.meets_rto(targets) and self.meets_rpo(targets) and not targets.is_automatic


class Restore(Struct, frozen=True):
    """``tiers`` are in start order. ``source`` is None where every backup is lost too; all times are then infinite."""

    source: Repository | None
    tiers: tuple[TierRestore, ...]

    @property
    def is_possible(self) -> bool:
        return self.source is not None

    @property
    def vms(self) -> tuple[str, ...]:
        return tuple(vm_id for tier in self.tiers for vm_id in tier.vms)

    @property
    def last(self) -> TierRestore:
        """The tier that runs last, whose figures are those of the whole restore."""
        return max(self.tiers, key=lambda tier: (tier.rto_s, tier.work_s))

    @property
    def gravity(self) -> tuple[float, ...]:
        """Sort key; higher is worse."""
        unproven_count = sum(len(tier.vms) for tier in self.tiers if tier.rto_s == inf)
        return not self.is_possible, unproven_count, self.last.rto_s, self.last.work_s, self.last.rpo_s

    def of_vms(self, vm_ids: Container[str]) -> Restore | None:
        """Return the part that concerns these VMs, with its times unchanged; None if none of them is restored."""
        tiers = []
        for tier in self.tiers:
            vms = tuple(vm_id for vm_id in tier.vms if vm_id in vm_ids)
            if vms:
                tiers.append(replace(tier, vms=vms))
        return Restore(self.source, tuple(tiers)) if tiers else None

    @property
    def by_tier(self) -> tuple[Restore, ...]:
        return tuple(Restore(self.source, (tier,)) for tier in self.tiers)


class RestorePath(Struct, frozen=True):
    """The way from the ``source`` to the volumes. The VMs ``over_link`` cross from one site to the other.

    ``mirrors`` are those that work during the restore, so there are none after the loss of a site or an array.
    """

    source: Repository
    over_link: Container[str] = ()
    mirrors: Sequence[Mirror] = ()

    def transfer_s(self, design: Design, plan: BackupPlan, vm_ids: Iterable[str]) -> float:
        sizes_gib = {vm_id: plan.vms_gib[vm_id] for vm_id in vm_ids}

        def data_gib(members: Container[str]) -> float:
            return sum(gib for vm_id, gib in sizes_gib.items() if vm_id in members)

        times_s = [plan.fetching_s(self.source, sum(sizes_gib.values()))]
        if sent_gib := data_gib(self.over_link):
            link_mbit = plan.link_mbit if self.source.is_copy and self.source.site else fastest_route_mbit(design)
            times_s.append(plan.load.transfer_s(sent_gib, link_mbit))
        times_s += [mirror.writing_s(data_gib(mirror.vms)) for mirror in self.mirrors]
        return max(times_s)


def restore_of(
    design: Design, plan: BackupPlan, path: RestorePath, vm_ids: Container[str], *, without_room: Container[str] = ()
) -> Restore:
    """Time the restore of these VMs."""
    timings = design.cluster.timings
    replacement_s = inf if plan.policy.replacement_wait_s is None else plan.policy.replacement_wait_s
    rpo_s = backup_age_s(plan, path.source)

    tiers = []
    restored: list[str] = []
    for group in restore_order(design, vm_ids):
        members = tuple(vm.id for vm in group.vms)
        restored += members
        transfer_s = path.transfer_s(design, plan, restored)
        boot_ms = max(vm.starts_in_ms(timings.vm_boot_ms) for vm in group.vms)
        work_s = transfer_s + (timings.manual_decision_ms + boot_ms) / 1000
        needs_hardware = any(vm_id in without_room for vm_id in members)
        wait_s = replacement_s if needs_hardware else 0
        tiers.append(TierRestore(group.name, members, transfer_s, work_s, rpo_s, wait_s, needs_hardware))
    return Restore(path.source, tuple(tiers))


def largest_vm_restore(design: Design, plan: BackupPlan) -> TierRestore:
    """Time the restore of the largest VM in its place, after it has been deleted or corrupted."""
    largest = max(design.vms, key=lambda vm: plan.vms_gib[vm.id])
    return single_vm_restore(design, plan, largest, plan.repository)


def single_vm_restore(design: Design, plan: BackupPlan, vm: VirtualMachine, source: Repository) -> TierRestore:
    """Time the restore of one VM in its place."""
    is_at_other_site = source.site not in {None, design.node(vm.node).site}
    path = RestorePath(source, {vm.id} if is_at_other_site else (), mirrors_of(design))
    return restore_of(design, plan, path, {vm.id}).last


def restore_order(design: Design, vm_ids: Container[str]) -> list[TierGroup]:
    """Group these VMs by tier, in start order."""
    groups = []
    for group in tier_groups(design) or (TierGroup(None, design.vms),):
        vms = tuple(vm for vm in group.vms if vm.id in vm_ids)
        if vms:
            groups.append(TierGroup(group.tier, vms))
    return groups


def backup_age_s(plan: BackupPlan, source: Repository) -> float:
    """Return the greatest age of the newest backup. A copy that takes more than a day falls ever further behind."""
    age_s = DAY_S + plan.job_s
    if not source.is_copy:
        return age_s
    if source.is_offline_media:
        return age_s + plan.policy.offline_days * DAY_S
    if plan.daily_copy_s > DAY_S:
        return inf
    return age_s + plan.daily_copy_s


def estimate_text(time_s: float) -> Message:
    if time_s == inf:
        return msg("not guaranteed")
    if time_s < _LONGEST_IN_HOURS_S:
        return duration_text(microseconds(time_s))
    return msg_in("with decimals", "{value}\u00a0days", value=Decimal(time_s / DAY_S, 1))
