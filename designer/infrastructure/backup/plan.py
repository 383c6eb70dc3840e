"""The backup policy applied to one design: its data, its repositories, and the times of the daily job and copy."""

from collections.abc import Mapping
from copy import replace
from math import ceil, inf
from operator import is_

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.texts import Message, msg, msg_in
from designer.base.units import GIB_PER_TIB, MIB_PER_GIB, rate_text
from designer.infrastructure.backup.sizing import retained_gib, working_gib
from designer.infrastructure.storage.racks import shares_one_location
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.links import site_links
from designer.infrastructure.two_clusters.sizing import GB_PER_GIB, USABLE_PERCENT, replicated_vms
from designer.model.backup import BackupPolicy, CopyPlace, RepositoryPlace
from designer.model.design import Design
from designer.model.link import RENTED_MBIT
from designer.model.policy import FailureCase
from designer.model.site import SiteRole
from designer.model.tiers import TierGroup, tier_groups, tier_targets
from designer.model.write_load import DAY_S, WriteOrigin, write_load

MB_PER_GIB = 1000 * GB_PER_GIB
_USABLE_SHARE = USABLE_PERCENT / 100


class BackupLoad(Struct, frozen=True):
    """``today_gib`` of used space, of which ``change_share`` changes in a day. All other sizes include growth."""

    policy: BackupPolicy
    today_gib: float
    change_share: float
    growth_percent: float = 0

    @property
    def growth_factor(self) -> float:
        return 1 + self.growth_percent / 100

    @property
    def used_gib(self) -> float:
        return self.today_gib * self.growth_factor

    @property
    def full_gib(self) -> float:
        return self.used_gib / self.policy.reduction

    @property
    def increment_gib(self) -> float:
        return self.full_gib * self.change_share

    def repository_gib(self, lock_days: int = 0) -> float:
        """Return the need, with working space, of a repository whose backups are immutable for so long."""
        points_gib = retained_gib(self.policy, self.full_gib, self.increment_gib, lock_days)
        return points_gib + working_gib(self.policy, self.today_gib)

    @property
    def reading_s(self) -> float:
        """The time of the daily job where no link slows it."""
        return self.transfer_s(self.used_gib * self.change_share)

    @property
    def copy_need_mbit(self) -> int:
        return self.need_mbit(self.policy.copy_window_s)

    def need_mbit(self, window_s: int, share: float = 1) -> int:
        """Return the bandwidth that sends this share of a day's increment within this time."""
        return ceil(8 * share * self.increment_gib * MB_PER_GIB / window_s / _USABLE_SHARE)

    def transfer_s(self, used_gib: float, link_mbit: float = inf) -> float:
        """Return the time to restore this much data. It crosses a link in its reduced form."""
        link_mb_s = link_mbit * _USABLE_SHARE / 8 * self.policy.reduction
        rate_mb_s = min(self.policy.restore_mb_s, link_mb_s)
        return used_gib * MB_PER_GIB / rate_mb_s if rate_mb_s else inf


class Repository(Struct, frozen=True):
    """``site`` is None outside the design's sites. Offline media are carried to the servers, and need no link."""

    site: str | None
    is_copy: bool
    is_offline_media: bool = False

    @property
    def id(self) -> str:
        return "repository-copy" if self.is_copy else "repository-main"


class BackupPlan(Struct, frozen=True):
    """``vms_gib`` is each VM's used space after growth.

    The copy crosses a link of ``link_mbit``, of which replication takes ``replication_mbit`` on average.
    ``inter_site_mbit`` is what backup needs of the link between the sites, whatever rate that has now.
    ``job_mbit`` is what the daily job alone needs of it, and ``job_sending_s`` the time that its data takes there.
    """

    load: BackupLoad
    vms_gib: Mapping[str, float]
    repository: Repository
    copy: Repository | None
    link_mbit: int
    replication_mbit: float
    inter_site_mbit: int = 0
    job_mbit: int = 0
    job_sending_s: float = 0

    @property
    def policy(self) -> BackupPolicy:
        return self.load.policy

    @property
    def repositories(self) -> tuple[Repository, ...]:
        return (self.repository, self.copy) if self.copy else (self.repository,)

    @property
    def offline_media(self) -> Repository | None:
        """They are written at the first repository, and kept at another location."""
        return Repository(None, is_copy=True, is_offline_media=True) if self.policy.offline_days else None

    @property
    def has_second_place(self) -> bool:
        """Whether a backup outlives the site of the repository."""
        return self.copy is not None or self.offline_media is not None

    @property
    def has_outside_copy(self) -> bool:
        return self.copy is not None and self.copy.site is None

    @property
    def job_s(self) -> float:
        return max(self.load.reading_s, self.job_sending_s)

    @property
    def daily_copy_s(self) -> float:
        return _sending_s(self.load.increment_gib, self.link_mbit, self.replication_mbit)

    @property
    def first_copy_s(self) -> float:
        return _sending_s(self.load.full_gib, self.link_mbit, self.replication_mbit)

    def fetching_s(self, source: Repository, used_gib: float) -> float:
        """Return the time in which this much data reaches the nearest hosts."""
        needs_line = source.site is None and not source.is_offline_media
        return self.load.transfer_s(used_gib, self.link_mbit if needs_line else inf)

    def lock_days(self, repository: Repository) -> int:
        """Return for how long its backups are immutable; 0 if they are not."""
        return self.policy.copy_lock_days if repository.is_copy else self.policy.repository_lock_days

    def needed_gib(self, repository: Repository) -> float:
        return self.load.repository_gib(self.lock_days(repository))

    def ordered_tib(self, repository: Repository) -> int:
        return max(ceil(self.needed_gib(repository) / GIB_PER_TIB), 1)

    def is_immutable(self, repository: Repository) -> bool:
        return self.lock_days(repository) > 0

    def is_offline(self, repository: Repository) -> bool:
        return bool(self.policy.offline_days) and repository == self.repository


@memoize(same=is_)
def backup_plan(design: Design) -> BackupPlan | None:
    """Return None without a policy, or while there is nothing to back up."""
    policy = design.cluster.requirements.backup
    sites = _sites_with_nodes(design) if policy else []
    if policy is None or not design.vms or not sites:
        return None
    today_gib = _used_gib(design, policy)
    growth_percent = design.planned_growth_percent
    load = BackupLoad(policy, sum(today_gib.values()), _change_share(design, policy, today_gib), growth_percent)
    vms_gib = {vm_id: gib * load.growth_factor for vm_id, gib in today_gib.items()}

    is_at_secondary = policy.repository_place is RepositoryPlace.SECONDARY and len(sites) > 1
    if is_at_secondary:
        sites.reverse()
    repository = Repository(sites[0], is_copy=False)
    plan = BackupPlan(load, vms_gib, repository, None, link_mbit=0, replication_mbit=0)
    # A repository at the secondary site is planned for the day on which all VMs run at the primary.
    far_vms = [vm for vm in design.vms if is_at_secondary or design.node(vm.node).site != repository.site]
    plan = _with_job_over_link(design, plan, sum(vms_gib[vm.id] for vm in far_vms))
    if policy.copy_place is CopyPlace.NONE:
        return plan

    has_second_location = len(sites) > 1 and not shares_one_location(design)
    if policy.copy_place is CopyPlace.SECONDARY and has_second_location:
        return _with_copy_at(design, plan, sites[1])
    plan = replace(plan, copy=Repository(None, is_copy=True))
    return replace(plan, link_mbit=policy.copy_mbit or _line_mbit(design, plan))


def inter_site_backup_mbit(design: Design) -> int:
    """Return what backup adds to the need of the link between the sites."""
    plan = backup_plan(design)
    return plan.inter_site_mbit if plan else 0


def backup_share_text(design: Design) -> Message | None:
    """Follows a need that includes the backup."""
    mbit = inter_site_backup_mbit(design)
    return msg("The need includes {rate} for backup.", rate=rate_text(mbit)) if mbit else None


def fastest_route_mbit(design: Design) -> int:
    """Backup's traffic between the sites takes one route."""
    return max((route.rate_mbit for route in site_links(design)), default=0)


def _sending_s(gib: float, link_mbit: int, replication_mbit: float) -> float:
    free_mbit = link_mbit * _USABLE_SHARE - replication_mbit
    return 8 * gib * MB_PER_GIB / free_mbit if free_mbit > 0 else inf


def _with_job_over_link(design: Design, plan: BackupPlan, far_gib: float) -> BackupPlan:
    """``far_gib`` is the used space of the VMs at another site than the repository."""
    if not far_gib:
        return plan
    share = far_gib / sum(plan.vms_gib.values())
    job_mbit = plan.load.need_mbit(plan.policy.backup_window_s, share)
    sending_s = _sending_s(share * plan.load.increment_gib, fastest_route_mbit(design), _replication_mbit(design))
    return replace(plan, inter_site_mbit=job_mbit, job_mbit=job_mbit, job_sending_s=sending_s)


def _with_copy_at(design: Design, plan: BackupPlan, site_id: str) -> BackupPlan:
    """Send the copy over the fastest route. A typed rate limits the copy, and replication uses the rest first."""
    typed_mbit = plan.policy.copy_mbit
    route_mbit = fastest_route_mbit(design)
    link_mbit = min(typed_mbit or route_mbit, route_mbit)
    rest_mbit = (route_mbit - link_mbit) * _USABLE_SHARE
    return replace(
        plan,
        copy=Repository(site_id, is_copy=True),
        link_mbit=link_mbit,
        replication_mbit=max(_replication_mbit(design) - rest_mbit, 0),
        # A job that crosses the link goes in the other direction than its copy.
        inter_site_mbit=max(plan.job_mbit, typed_mbit or plan.load.copy_need_mbit),
    )


def _line_mbit(design: Design, plan: BackupPlan) -> int:
    """Return the lowest usual rate that fits the copy window, and meets as many targets as any usual rate does."""
    fitting = [mbit for mbit in RENTED_MBIT if mbit >= plan.load.copy_need_mbit] or [RENTED_MBIT[-1]]
    if len(_sites_with_nodes(design)) > 1:
        return fitting[0]  # the tiers that have targets fail over
    return max(fitting, key=lambda mbit: _met_site_targets(design, replace(plan, link_mbit=mbit)))


def _met_site_targets(design: Design, plan: BackupPlan) -> int:
    """Count the tiers' RTOs and RPOs that a restore from the copy meets after the loss of the only site."""
    wait_s = plan.policy.replacement_wait_s
    timings = design.cluster.timings
    data_loss_s = DAY_S + plan.job_s + plan.daily_copy_s
    restored_gib = 0.0
    count = 0
    for group in tier_groups(design) or (TierGroup(None, design.vms),):
        restored_gib += sum(plan.vms_gib[vm.id] for vm in group.vms)
        targets = tier_targets(design, group.tier, FailureCase.SITE)
        if targets is None:
            continue
        if targets.rto_s is not None and wait_s is not None:
            boot_ms = max(vm.starts_in_ms(timings.vm_boot_ms) for vm in group.vms)
            fixed_s = (timings.manual_decision_ms + boot_ms) / 1000
            count += wait_s + fixed_s + plan.load.transfer_s(restored_gib, plan.link_mbit) <= targets.rto_s
        if targets.rpo_s is not None:
            count += data_loss_s <= targets.rpo_s
    return count


def _sites_with_nodes(design: Design) -> list[str]:
    """Return the primary site first."""
    sites = filter(None, map(design.site_with_role, (SiteRole.PRIMARY, SiteRole.SECONDARY)))
    return [site.id for site in sites if design.nodes_in(site.id)]


def _used_gib(design: Design, policy: BackupPolicy) -> dict[str, float]:
    disks_gib = write_load(design).disks_gib
    used_gib = {}
    for vm in design.vms:
        assumed_gib = disks_gib[vm.id] * policy.used_percent / 100
        used_gib[vm.id] = assumed_gib if vm.used_disk_gib is None else vm.used_disk_gib
    return used_gib


def _change_share(design: Design, policy: BackupPolicy, used_gib: Mapping[str, float]) -> float:
    if policy.change_percent is not None:
        return policy.change_percent / 100
    writes = write_load(design)
    changed_gib = 0.0
    for vm in design.vms:
        written_gib = 0.0
        for stream in writes.by_vm[vm.id]:
            # A change rate is a share of the whole disks. A backup sees that share of what is used.
            is_share = stream.origin in {WriteOrigin.ASSUMED, WriteOrigin.CHANGE_RATE}
            scale = used_gib[vm.id] / max(writes.disks_gib[vm.id], 1) if is_share else 1
            written_gib += scale * stream.average_mib_s * DAY_S / MIB_PER_GIB
        changed_gib += min(written_gib, used_gib[vm.id])
    return changed_gib / max(sum(used_gib.values()), 1)


def _replication_mbit(design: Design) -> float:
    """Return the average of the writes that are replicated over the routes, after growth."""
    links = design.replication_links
    if links and not any(carriers_of(design, link) for link in links):
        return 0
    writes = write_load(design)
    mirrored = writes.of_luns(lun for lun in design.luns if len(lun.copies) > 1)
    replicated = writes.of_vms(vm.id for vm in replicated_vms(design))
    mib_s = mirrored.average_mib_s + replicated.average_mib_s
    return 8 * mib_s / MIB_PER_GIB * MB_PER_GIB * (1 + design.planned_growth_percent / 100)


def repository_name(design: Design, repository: Repository) -> Message:
    """The name follows "to" or "from"; both take the genitive in Czech."""
    if repository.is_offline_media:
        return msg_in("to, from", "the offline media")
    if repository.site is None:
        return msg_in("to, from", "the off-site repository")
    return msg_in("to, from", "the repository at {site}", site=design.name_of(repository.site))
