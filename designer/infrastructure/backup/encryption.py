"""What is left when ransomware encrypts the data, and with it every mirror, replica and unprotected backup.

The time is a lower bound. It takes the hardware to be intact, and the first restore point to be clean. Each
protected backup is tried and the fastest counts, so protecting another one never lengthens the restore.
"""

from collections.abc import Iterable, Mapping
from math import ceil, inf

from msgspec import Struct

from designer.infrastructure.backup.mirrors import mirrors_of
from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.infrastructure.backup.restore import Restore, RestorePath, backup_age_s, restore_of
from designer.model.design import Design
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine
from designer.model.write_load import DAY_S


class Encryption(Struct, frozen=True):
    """``restore`` is that of all VMs from the fastest immutable or offline backup; None if there is no such backup.

    ``rpo_s`` leaves out the time for which the attack goes unnoticed. ``clean_up_s`` is None unless it is stated.
    ``more_recent`` is a slower restore that loses less data.
    """

    restore: Restore | None = None
    days_back: int = 0
    rpo_s: float = inf
    clean_up_s: int | None = None
    more_recent: Restore | None = None

    @property
    def least_s(self) -> float:
        """The least time until every VM runs again."""
        return inf if self.restore is None else (self.clean_up_s or 0) + self.restore.last.work_s


def encryption_of(design: Design) -> Encryption | None:
    """Return None without a backup plan."""
    plan = backup_plan(design)
    if plan is None:
        return None
    policy = plan.policy
    if not policy.survives_ransomware:
        return Encryption()

    sources = protected_sources(plan, [*plan.repositories, *filter(None, [plan.offline_media])])
    restores = restores_in_place(design, plan, sources, {vm.id: vm.node for vm in design.vms})
    fastest = fastest_restore(restores)
    most_recent = min(restores, key=lambda restore: restore.last.rpo_s)
    # Two repositories differ only by the time of the copy, but offline media are days older.
    has_alternative = fastest.source == plan.offline_media and most_recent is not fastest
    return Encryption(
        restore=fastest,
        days_back=max(_days_back(plan, source) for source in sources),
        rpo_s=fastest.last.rpo_s,
        clean_up_s=policy.clean_up_wait_s,
        more_recent=most_recent if has_alternative else None,
    )


def restores_in_place(
    design: Design, plan: BackupPlan, sources: Iterable[Repository], hosts: Mapping[str, str]
) -> list[Restore]:
    """Time the restore of VMs onto their own storage, from each of the backups. ``hosts`` has the node of each VM."""
    return [restore_of(design, plan, _path(design, plan, source, hosts), hosts) for source in sources]


def fastest_restore(restores: Iterable[Restore]) -> Restore:
    return min(restores, key=lambda restore: (restore.last.work_s, restore.last.rpo_s))


def protected_sources(plan: BackupPlan, backups: Iterable[Repository]) -> list[Repository]:
    """Return the backups that survive an attack. A copy that never catches up counts only if there is nothing else."""
    sources = [source for source in backups if source.is_offline_media or plan.is_immutable(source)]
    current = [source for source in sources if backup_age_s(plan, source) < inf]
    return current or sources


def _days_back(plan: BackupPlan, source: Repository) -> int:
    if not source.is_offline_media:
        return plan.lock_days(source)
    # Fresh media hold the daily points. Those that are seldom rotated can be older than all of these.
    age_s = backup_age_s(plan, source)
    age_days = ceil(age_s / DAY_S) if age_s < inf else 0
    return max(plan.policy.retention_days, age_days)


def _path(design: Design, plan: BackupPlan, source: Repository, hosts: Mapping[str, str]) -> RestorePath:
    over_link = set()
    if not source.is_offline_media:
        # The line from a copy outside ends at the first repository.
        site_id = source.site or plan.repository.site
        over_link = {
            vm_id
            for vm_id, node_id in hosts.items()
            if design.site_by_node[node_id] != site_id and not _has_disks_at_both_sites(design, design.vm(vm_id))
        }
    return RestorePath(source, over_link, mirrors_of(design))


def _has_disks_at_both_sites(design: Design, vm: VirtualMachine) -> bool:
    """A replica does not count, because it belongs to the other cluster and is only written by replication."""
    return design.replica is None and vm.replicated and not is_from_backup(design, vm)
