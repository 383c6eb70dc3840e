"""The best restore of the VMs that have lost their disks.

Each surviving backup is tried with each surviving site, and the fastest of those that miss the fewest targets counts.
Tiers take the site's free memory and disk space in their order, and those that find none wait for replacement hardware.
"""

from collections.abc import Container, Mapping, Sequence

from msgspec import Struct

from designer.infrastructure.backup.plan import BackupPlan, Repository, backup_plan
from designer.infrastructure.backup.restore import Restore, RestorePath, restore_of, restore_order
from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.policy import FailureCase
from designer.model.site import SiteRole
from designer.model.tiers import tier_of, tier_targets
from designer.planning.arithmetic.packing import memory_need_mib
from designer.planning.restoring.free_space import free_space_gib


class RestoreNeed(Struct, frozen=True):
    """The VMs ``vms`` are to be restored while the parts ``down`` have failed.

    Those that are ``without_disks`` also need new disk space. ``hosts`` gives the node of each other VM that runs.
    """

    down: Down
    vms: Container[str]
    without_disks: Container[str]
    hosts: Mapping[str, str]


class SiteRestore(Struct, frozen=True):
    """A restore, and the site to which it goes; None if no site with nodes is left."""

    site: str | None
    restore: Restore


def surviving_backups(design: Design, down: Down) -> list[Repository]:
    """Return the repositories and the offline media that outlast these failures; none without a backup policy."""
    plan = backup_plan(design)
    if plan is None:
        return []
    sources = [repository for repository in plan.repositories if repository.site not in down.sites]
    return [*sources, plan.offline_media] if plan.offline_media else sources


def best_restore(design: Design, plan: BackupPlan, need: RestoreNeed, sources: Sequence[Repository]) -> SiteRestore:
    """Choose among these backups, of which there must be at least one, and among the sites that are left."""
    sites = [site for site in design.sites if design.nodes_in(site.id) and site.id not in need.down.sites]
    sites.sort(key=lambda site: site.role is not SiteRole.PRIMARY)
    choices = []
    if not sites:
        for source in sources:
            restore = restore_of(design, plan, RestorePath(source), need.vms, without_room=need.vms)
            choices.append(SiteRestore(None, restore))
    for site in sites:
        without_room = _without_room(design, plan, need, site.id)
        for source in sources:
            is_at_other_site = source.site is not None and source.site != site.id
            path = RestorePath(source, over_link=need.vms if is_at_other_site else ())
            restore = restore_of(design, plan, path, need.vms, without_room=without_room)
            choices.append(SiteRestore(site.id, restore))
    return min(choices, key=lambda choice: (_missed_target_count(design, choice.restore), choice.restore.gravity))


def _missed_target_count(design: Design, restore: Restore) -> int:
    count = 0
    for tier in restore.tiers:
        targets = tier_targets(design, tier_of(design, design.vm(tier.vms[0])), FailureCase.SITE)
        if targets is not None:
            count += not tier.meets_rto(targets)
            count += not tier.meets_rpo(targets)
    return count


def _without_room(design: Design, plan: BackupPlan, need: RestoreNeed, site_id: str) -> set[str]:
    """Return the VMs of the tiers that do not fit at the site after growth, beside the VMs that run there."""
    node_ids = {node.id for node in design.nodes_in(site_id)} - need.down.nodes
    available_mib = sum(design.node(node_id).available_mib for node_id in node_ids)
    running = design.vms_by_id(vm_id for vm_id, node_id in need.hosts.items() if node_id in node_ids)
    taken_mib = sum(map(memory_need_mib, running))
    free_gib = free_space_gib(design, need.down, site_id)

    without_room: set[str] = set()
    for group in restore_order(design, need.vms):
        taken_mib += sum(map(memory_need_mib, group.vms))
        needed_gib = sum(plan.vms_gib[vm.id] for vm in group.vms if vm.id in need.without_disks)
        free_gib -= needed_gib
        lacks_space = free_gib <= 0 and any(vm.id in need.without_disks for vm in group.vms)
        if lacks_space or taken_mib * plan.load.growth_factor > available_mib:
            without_room.update(vm.id for vm in group.vms)
    return without_room
