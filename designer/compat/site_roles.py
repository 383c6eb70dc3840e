"""The released command that swaps the roles of one variant's sites. The program uses ``SwapSites``."""

from collections import Counter
from collections.abc import Iterable, Mapping
from itertools import cycle

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.editing.support.auto_storage import with_volumes_following
from designer.editing.support.design_command import DesignCommand
from designer.editing.support.lookups import design_for_label, with_element
from designer.editing.support.volumes import stores_at
from designer.editing.undo.command import refusal
from designer.model.array import LunPair
from designer.model.defaults.names import ENGLISH_NAMES, DefaultNames
from designer.model.design import Design
from designer.model.products import on_pools
from designer.model.project import Project
from designer.model.site import Site, SiteRole
from designer.model.workload import ResourceGroup, VirtualMachine


@record
class SwapSiteRoles(DesignCommand):
    """Swap the roles of the primary and secondary sites.

    Production runs at the primary site, which holds R1 and the preferred owners (docs/model/failures.md, CL11). If most
    VMs would end up at the secondary site, the sites therefore exchange their VMs and the pairs swap R1/R2. A VM stays
    if its disks have no copy at the other site or it has no possible owner there. Nodes, arrays, votes and links are
    unchanged; default site names follow the role. With two clusters, the VMs take their volumes along.
    """

    wording: DefaultNames = ENGLISH_NAMES

    def label(self, project: Project) -> Message:
        design = design_for_label(project, self.design_id)
        coming = None if design is None else design.site_with_role(SiteRole.SECONDARY)
        return msg("Make {site} the primary site", site="–" if coming is None else coming.place or coming.name)

    def _edit(self, design: Design) -> Design:
        """Refuse if either site is missing."""
        going, coming = design.site_with_role(SiteRole.PRIMARY), design.site_with_role(SiteRole.SECONDARY)
        if going is None or coming is None:
            raise refusal("sites-missing", msg("The variant needs a primary and a secondary site."))
        renamed = with_element(design, *_renamed(going, coming, self.wording))
        if _runs_mostly_at(design, coming, rather_than=going):
            return _with_tie_breakers(renamed, {going.id: coming.id})
        across = {going.id: coming.id, coming.id: going.id}
        if design.replica is not None:
            return _with_workloads_exchanged(renamed, across)
        moves = _moves(design, across)
        if design.vms and not moves:
            return renamed
        exchanged = with_element(renamed, *_moved(design, moves), *_swapped_pairs(design, across, moves))
        return _with_tie_breakers(exchanged, across)


def _with_workloads_exchanged(design: Design, across: Mapping[str, str]) -> Design:
    """Put each cluster's VMs on the other's nodes in turn, and its volumes on the other's array or pool."""
    if (platform := design.platform) and len(platform.product.pooled_sites) == 1:  # the pool stays at its site
        product = on_pools(platform.product, set(SiteRole) - platform.product.pooled_sites)
        design = design.evolve(platform=platform.evolve(storage=product.id))
    if not all(map(design.nodes_in, across)):
        return design
    hosts = {site: cycle(design.nodes_in(other)) for site, other in across.items()}
    stores = {
        old.id: new.id for a, b in across.items() for old in stores_at(design, a) for new in stores_at(design, b)[:1]
    }
    vms = tuple(vm.evolve(node=next(hosts[design.node(vm.node).site]).id) for vm in design.vms)
    luns = tuple(lun.evolve(r1=lun.r1.evolve(array=stores.get(lun.r1.array, lun.r1.array))) for lun in design.luns)
    return with_volumes_following(design.evolve(vms=vms, luns=luns), {vm.id for vm in vms})


def _runs_mostly_at(design: Design, site: Site, *, rather_than: Site) -> bool:
    count = Counter(design.node(vm.node).site for vm in design.vms)
    return 0 < count[site.id] >= count[rather_than.id]


def _renamed(going: Site, coming: Site, wording: DefaultNames) -> tuple[Site, Site]:
    """Return both sites with their new roles, swapping their names if those are the defaults."""
    names = (going.name, coming.name)
    default_names = {(words.primary_site, words.secondary_site) for words in (ENGLISH_NAMES, wording)}
    first, second = reversed(names) if names in default_names else names
    return going.evolve(role=SiteRole.SECONDARY, name=first), coming.evolve(role=SiteRole.PRIMARY, name=second)


def _moves(design: Design, across: Mapping[str, str]) -> dict[str, str]:
    """Return the new node of each VM that changes sites: one-to-one between equal sites, else round-robin."""
    site_nodes = {site: [node.id for node in design.nodes_in(site)] for site in across}
    is_even = len({len(nodes) for nodes in site_nodes.values()}) == 1
    turn: Counter[str] = Counter()
    moves: dict[str, str] = {}
    for vm in design.vms:
        own = design.node(vm.node).site
        group = design.group_of(vm.id)
        owners = site_nodes[across[own]] if group is None else group.hosts_among(site_nodes[across[own]])
        if owners and all(_spans_sites(design, design.lun(lun), across) for lun in vm.luns):
            place = site_nodes[own].index(vm.node) if is_even else turn[own]
            moves[vm.id] = owners[place % len(owners)]
            turn[own] += 1
    together = _independent_vms(design, moves)
    return {vm_id: node_id for vm_id, node_id in moves.items() if vm_id in together}


def _spans_sites(design: Design, lun: LunPair, across: Mapping[str, str]) -> bool:
    """Whether the pair has one copy at each of the two sites."""
    return {design.site_of(copy.array) for copy in lun.copies} == set(across)


def _independent_vms(design: Design, vm_ids: Iterable[str]) -> set[str]:
    """Return the VMs that share no disk or consistency group with a VM that stays."""
    left = set(vm_ids)
    while True:
        held = {tie for vm in design.vms if vm.id not in left for tie in _storage_units(design, vm)}
        free = {vm_id for vm_id in left if not held & _storage_units(design, design.vm(vm_id))}
        if free == left:
            return left
        left = free


def _storage_units(design: Design, vm: VirtualMachine) -> set[str]:
    return {design.lun(lun).consistency_group or lun for lun in vm.luns}


def _moved(design: Design, moves: Mapping[str, str]) -> list[VirtualMachine | ResourceGroup]:
    """Return the moved VMs and their groups, which now prefer the new node and then its site."""
    changed: list[VirtualMachine | ResourceGroup] = []
    for vm_id, node_id in moves.items():
        changed.append(design.vm(vm_id).evolve(node=node_id))
        group, site = design.group_of(vm_id), design.node(node_id).site
        if group is not None and group.preferred_owners:
            others = [owner for owner in group.preferred_owners if owner != node_id]
            others.sort(key=lambda owner: design.node(owner).site != site)
            changed.append(group.evolve(preferred_owners=(node_id, *others)))
    return changed


def _swapped_pairs(design: Design, across: Mapping[str, str], moves: Mapping[str, str]) -> list[LunPair]:
    """Return the pairs with R1 and R2 swapped, except those used by a VM that stays."""
    held = {tie for vm in design.vms if vm.id not in moves for tie in _storage_units(design, vm)}
    return [
        _swap_r1_r2(lun)
        for lun in design.luns
        if _spans_sites(design, lun, across) and (lun.consistency_group or lun.id) not in held
    ]


def _swap_r1_r2(lun: LunPair) -> LunPair:
    if lun.r2 is None:
        return lun
    other = {lun.r1.array: lun.r2.array, lun.r2.array: lun.r1.array}
    writable = None if lun.writable is None else other[lun.writable]
    return lun.evolve(r1=lun.r2, r2=lun.r1, writable=writable)


def _with_tie_breakers(design: Design, site_map: Mapping[str, str]) -> Design:
    """Remap the tie-breaking sites (preferred site, core group site) so that they follow production."""
    quorum = design.cluster.quorum
    preferred, core = (
        None if site is None else site_map.get(site, site) for site in (quorum.preferred_site, quorum.core_group_site)
    )
    settled = quorum.evolve(preferred_site=preferred, core_group_site=core)
    return design.evolve(cluster=design.cluster.evolve(quorum=settled))
