"""Steps that set the PreferredSite of each CSV and role, so that it stays at the site where it was put.

Windows places a VM at the site that owns its CSV, else at its group's preferred site, else at the cluster's (S140).
With the cluster's preference alone, a cold start would bring every volume up at one site, and all VMs would follow.
A CSV has a group of its own, which takes the same setting (S573).

Build sets the usual sites. A procedure that keeps VMs away from theirs changes the setting, and failback restores it.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.analysis.lookups import owner_sites
from designer.base.texts import Message, msg
from designer.infrastructure.storage.lookup import kind_of
from designer.infrastructure.storage.racks import site_fault_domains
from designer.infrastructure.storage.selection import mirrored_volumes
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.site import Site
from designer.model.workload import ResourceGroup
from designer.runbook.cmdlets import for_each
from designer.runbook.dialect import Dialect, is_site_aware
from designer.runbook.provisioning.disks import resource_name
from designer.runbook.quoting import quoted
from designer.runbook.steps import RunbookCommand, RunbookStep
from designer.runbook.tiers import in_tier_order
from designer.runbook.timing.rehearsal import RehearsedMove, SitePair, home_node


def prefer_usual_sites(design: Design, dialect: Dialect) -> Iterator[RunbookStep]:
    """Yield the steps of Build, one for each site."""
    for site in site_fault_domains(design):
        yield from prefer_usual_site(design, dialect, site)


def prefer_usual_site(design: Design, dialect: Dialect, site: Site) -> Iterator[RunbookStep]:
    """Yield the step that makes the site the preferred one of the CSVs and roles that belong there."""
    if is_site_aware(design, dialect):
        why = msg("They then come online at this site after a cold start, whichever site the cluster prefers.")
        yield from _step(design, _volumes_at(design, site), _groups_at(design, site), site, why=why)


def prefer_other_site(
    design: Design, dialect: Dialect, ends: SitePair, moves: Iterable[RehearsedMove]
) -> Iterator[RunbookStep]:
    """Yield the step that keeps the VMs of the moves, and the CSVs that go with them, away from their usual site."""
    if not is_site_aware(design, dialect):
        return
    moved_vms = {move.vm.id for move in moves if move.refused is None}
    groups = [group for group in _groups_at(design, ends.home) if group.vm in moved_vms]
    used = {lun_id for vm_id in moved_vms for lun_id in design.vm(vm_id).luns}
    mirrored = {lun.id for lun in mirrored_volumes(design)}
    volumes = []
    for lun in _volumes_at(design, ends.home):
        goes_with_its_vms = lun.id in mirrored and lun.id in used
        if goes_with_its_vms or kind_of(design, lun).reverses_automatically(design, lun):
            volumes.append(lun)
    why = msg("Otherwise Windows may move them back before the failback, when a server rejoins or after a cold start.")
    yield from _step(design, volumes, groups, ends.other, why=why)


def _volumes_at(design: Design, site: Site) -> list[LunPair]:
    return [design.lun(lun_id) for lun_id, site_id in csv_sites(design).items() if site_id == site.id]


def _groups_at(design: Design, site: Site) -> list[ResourceGroup]:
    """A role whose possible owners are all at one site needs no preference."""
    groups = []
    for group in in_tier_order(design, design.groups):
        belongs_here = design.node(home_node(design, group)).site == site.id
        if belongs_here and len(owner_sites(design, group)) > 1:
            groups.append(group)
    return groups


def _step(
    design: Design, volumes: Sequence[LunPair], groups: Sequence[ResourceGroup], site: Site, *, why: Message
) -> Iterator[RunbookStep]:
    assignment = f"PreferredSite = {quoted(site.name)}"
    lines = []
    if volumes:
        names = (resource_name(design, lun) for lun in volumes)
        lines.append(for_each(names, f"(Get-ClusterSharedVolume -Name $_ | Get-ClusterGroup).{assignment}"))
    if groups:
        lines.append(for_each((group.name for group in groups), f"(Get-ClusterGroup -Name $_).{assignment}"))
    if lines:
        title = msg("Make {site} the preferred site of these cluster groups", site=site.name)
        yield RunbookStep(title, (RunbookCommand("\n".join(lines), ("S140", "S573")),), notes=(why,))
