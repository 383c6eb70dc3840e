"""Which VMs a verdict leaves without a copy, and their best restore. The rules and the assessment both ask here.

Each surviving backup is tried with each surviving site, and the fastest of those that miss the fewest targets counts.
Tiers take the site's free memory and disk space in their order, and those that find none wait for replacement hardware.
"""

from collections.abc import Container, Iterable
from math import inf

from designer.analysis.figures.free_space import free_space_gib
from designer.analysis.lookups import cluster_sites, ids
from designer.analysis.recovery_point import has_lost_disks
from designer.base.texts import Message, msg, msg_n
from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.infrastructure.backup.restore import (
    Restore,
    RestorePath,
    TierRestore,
    estimate_text,
    restore_of,
    restore_order,
)
from designer.infrastructure.topology.down import Down
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.site import SiteRole
from designer.model.tiers import tier_of, tier_targets
from designer.planning.arithmetic.packing import memory_need_mib
from designer.resilience.cluster.condition import Condition
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.single_failures import left_down
from designer.resilience.evaluation.summary import Verdict


def restore_after(design: Design, ending: Verdict) -> Restore | None:
    """Return None without a backup policy, or if every VM still has a copy. ``ending`` is no race."""
    down = ending.after.down
    plan = backup_plan(design) if down.sites or down.arrays else None
    if plan is None:
        return None
    stranded = [vm.vm for vm in left_down(ending) if vm.outcome is Outcome.O]
    lost = vms_without_copy(design, (*stranded, *ending.left_out), ending.after)
    if not lost:
        return None

    sources = surviving_backups(design, down)
    if not sources:
        return Restore(None, tuple(TierRestore(group.name, ids(group.vms)) for group in restore_order(design, lost)))
    site_ids = [site.id for site in cluster_sites(design) if site.id not in down.sites]
    restores = []
    if not site_ids:
        restores = [restore_of(design, plan, RestorePath(source), lost, without_room=lost) for source in sources]
    for site_id in site_ids:
        without_room = _without_room(design, plan, ending, site_id, lost=lost)
        for source in sources:
            is_at_other_site = source.site is not None and source.site != site_id
            path = RestorePath(source, over_link=lost if is_at_other_site else ())
            restores.append(restore_of(design, plan, path, lost, without_room=without_room))
    return min(restores, key=lambda restore: (_missed_target_count(design, restore), restore.gravity))


def vms_without_copy(design: Design, vm_ids: Iterable[str], after: Condition) -> set[str]:
    """Return those of the VMs that have neither their disks nor a replica left."""
    lost = {vm.id for vm in design.vms_by_id(vm_ids) if has_lost_disks(design, vm, after)}
    return lost - _with_intact_replica(design, after)


def surviving_backups(design: Design, down: Down) -> list[Repository]:
    """Return the repositories and the offline media that outlast these failures; none without a backup policy."""
    plan = backup_plan(design)
    if plan is None:
        return []
    sources = [repository for repository in plan.repositories if repository.site not in down.sites]
    return [*sources, plan.offline_media] if plan.offline_media else sources


def restore_figures(restore: Restore) -> Message:
    """Give, as a clause, the figures that the rules judge."""
    last = restore.last
    vms = msg_n("{n} VM", "{n} VMs", len(restore.vms))
    if not restore.is_possible:
        return msg("no backup is left for {vms}", vms=vms)
    time = estimate_text(last.least_s)
    if last.wait_s == inf:
        time = msg("{time} after new hardware arrives", time=time)
    loss = estimate_text(last.rpo_s)
    return msg("the restore of {vms} takes {time} (data loss: {loss})", vms=vms, time=time, loss=loss)


def restore_advice(restore: Restore | None) -> Message:
    if restore and not restore.is_possible:
        return msg("Keep a copy of the backups at another location.")
    if restore and restore.last.wait_s:
        return msg("Contract for replacement hardware, and test the restore.")
    return msg("Test the restore twice a year.")


def _missed_target_count(design: Design, restore: Restore) -> int:
    count = 0
    for tier in restore.tiers:
        targets = tier_targets(design, tier_of(design, design.vm(tier.vms[0])), FailureCase.SITE)
        if targets is not None:
            count += not tier.meets_rto(targets)
            count += not tier.meets_rpo(targets)
    return count


def _with_intact_replica(design: Design, after: Condition) -> set[str]:
    """A replica whose host has failed waits for the repair, and is more recent than any backup."""
    standby = design.site_with_role(SiteRole.SECONDARY)
    if standby is None or standby.id in after.down.sites:
        return set()
    if any(array.id in after.down.arrays for array in design.arrays_in(standby.id)):
        return set()
    return set(ids(replicated_vms(design)))


def _without_room(design: Design, plan: BackupPlan, ending: Verdict, site_id: str, *, lost: Container[str]) -> set[str]:
    """Return the VMs of the tiers that do not fit at the site after growth, beside the VMs that run there."""
    node_ids = set(ids(design.nodes_in(site_id))) - ending.after.down.nodes
    available_mib = sum(design.node(node_id).available_mib for node_id in node_ids)
    running = design.vms_by_id(vm.vm for vm in ending.vms if vm.started and vm.node in node_ids)
    taken_mib = sum(map(memory_need_mib, running))
    free_gib = free_space_gib(design, ending.after.down, site_id)

    without_room: set[str] = set()
    for group in restore_order(design, lost):
        taken_mib += sum(map(memory_need_mib, group.vms))
        free_gib -= sum(plan.vms_gib[vm.id] for vm in group.vms)
        if free_gib <= 0 or taken_mib * plan.load.growth_factor > available_mib:
            without_room.update(ids(group.vms))
    return without_room
