"""Balance the VMs over the nodes, and order their preferred owners so that a failure keeps the balance.

Placement is greedy. It first settles the site of each VM that has no choice, then gives the VMs their nodes one by one,
and last works out where each should fail over. For example, VMs of 64, 32, 16 and 16 GiB on two equal nodes end with
the first on one node and the other three on the other.

A VM whose node is set or held stays there, and the others are balanced around it.

A VM's *load* is the memory that it needs. In a *mix*, where the VMs are all of one size or of the three standard sizes,
every VM has the load 1, so that each node gets about as many of each size.
"""

from collections import Counter
from collections.abc import Collection, Mapping

from designer.base.grouping import group_by, multimap
from designer.base.ids import natural_key
from designer.base.memoize import memoize
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node
from designer.model.quorum_twins import are_quorum_twins
from designer.model.services import services_of
from designer.model.set_values import is_fixed
from designer.model.site import SiteRole
from designer.model.tiers import is_from_backup
from designer.model.value_kind import ValueKind
from designer.model.workload import ResourceGroup, VirtualMachine
from designer.planning.arithmetic.packing import apportion, balance, local_owners, memory_need_mib, starting_at, weights
from designer.planning.arithmetic.vm_mix import is_mix
from designer.planning.sizing.csv_packing import movable_volumes, set_source_sites, usable_at_both_sites
from designer.planning.sizing.nodes import size_of, spreads_over_spare_nodes, with_sized_nodes
from designer.planning.sizing.primary_room import PrimaryRoom, primary_outlasts_components
from designer.planning.sizing.site_shares import fitting_sites
from designer.planning.storage_plans import plan_of
from designer.planning.structure.local_vms import confined_vms, local_vms, with_confined

_CONTROLLER_CLASS = ""
"""The anti-affinity class that keeps domain controllers apart. It has no name, so that it is none of the design's."""


def with_balanced_vms(design: Design, movable: Collection[str], *, on_equal_nodes: bool) -> Design:
    """Give each VM, largest first, the emptiest possible owner that holds no VM of its anti-affinity classes.

    A VM changes its site only if both can use its volumes, or these are ``movable``. With ``on_equal_nodes`` the
    nodes' present sizes do not count.
    """
    loads = weights(design.vms, memory_need_mib)

    # Choose sites. A VM that gets none here may go to any of its possible owners.
    site_by_vm = _required_sites(design, movable)
    controller_sites = _controller_sites(design, site_by_vm)
    site_by_vm |= controller_sites
    settled_ids = _with_owner_sites(design, site_by_vm).keys()
    confined = confined_vms(design)
    if confined and primary_outlasts_components(design):
        if confined == local_vms(design):
            design = with_confined(design, confined)  # the primary site may have new nodes
        kept_ids = {vm.id for vm in design.vms if vm.kept_local}
        site_by_vm = PrimaryRoom(design, _with_owner_sites(design, site_by_vm)).sites(kept_ids)
    elif not site_by_vm and _is_mix_without_anti_affinity(design):
        nodes_by_site = Counter(node.site for node in design.nodes)
        site_by_vm = dict(zip(loads, apportion(nodes_by_site, len(loads)), strict=True))
    capacities = None if on_equal_nodes else {node.id: node.available_mib for node in design.nodes}
    placed = _with_nodes_chosen(design, site_by_vm, controller_sites, capacities)

    # A marked service that has ended at one site gets a member at the other.
    if partner_sites := _partner_sites(placed, settled_ids):
        return _with_nodes_chosen(design, site_by_vm | partner_sites, controller_sites, capacities)
    return placed


def with_fitting_shares(design: Design, movable: Collection[str]) -> Design:
    """Divide the balanced VMs anew if a site with unequal servers cannot hold its share, or would need larger ones."""
    if not spreads_over_spare_nodes(design):
        return design
    if len({size_of(node) for node in with_sized_nodes(design).nodes}) == 1:
        return design
    required_sites = _required_sites(design, movable)
    controller_sites = _controller_sites(design, required_sites)
    settled_ids = _with_owner_sites(design, required_sites | controller_sites).keys() | confined_vms(design)
    free_ids = {vm.id for vm in design.vms} - settled_ids - _vms_of_large_classes(design)
    site_by_vm = fitting_sites(design, free_ids)
    if site_by_vm is None:
        return design
    # The sizes follow from the sites, and the choice of nodes from the sizes.
    design = with_sized_nodes(_with_nodes_chosen(design, site_by_vm, controller_sites, None))
    return _with_nodes_chosen(design, site_by_vm, controller_sites, _without_spare_memory(design))


def _without_spare_memory(design: Design) -> dict[str, int]:
    """Return each node's memory, with a site's largest node counted as its second largest.

    The site must do without its largest node, so that node's surplus is no reason to leave a smaller one idle.
    """
    capacities: dict[str, int] = {}
    for nodes in group_by(design.nodes, lambda node: node.site).values():
        second_largest_mib = sorted(node.available_mib for node in nodes)[-2]
        capacities |= {node.id: min(node.available_mib, second_largest_mib) for node in nodes}
    return capacities


def _vms_of_large_classes(design: Design) -> set[str]:
    """Return the ids of the VMs with more anti-affinity peers than the smaller site could keep apart."""
    members = multimap((name, vm.id) for vm in design.vms for name in _anti_affinity_classes(design, vm))
    fewest_nodes = min(Counter(node.site for node in design.nodes).values())
    return {vm_id for vm_ids in members.values() if len(vm_ids) > fewest_nodes for vm_id in vm_ids}


def _with_nodes_chosen(
    design: Design,
    site_by_vm: Mapping[str, str],
    controller_sites: Mapping[str, str],
    capacities: Mapping[str, int] | None,
) -> Design:
    """Give each VM a node, at its site if it has one, and the order in which it fails over.

    The nodes are loaded in proportion to ``capacities``. With None they count as equal, and as large enough for any VM.
    """
    sizes = None if capacities is None else frozendict(capacities)
    vms, groups = _placement(design, frozendict(site_by_vm), frozenset(controller_sites), sizes)
    return design.evolve(vms=vms, groups=groups)


@memoize(same=are_quorum_twins)
def _placement(
    design: Design, site_by_vm: Mapping[str, str], controller_ids: Collection[str], capacities: Mapping[str, int] | None
) -> tuple[tuple[VirtualMachine, ...], tuple[ResourceGroup, ...]]:
    loads = weights(design.vms, memory_need_mib)

    # Choose nodes, first for the VMs with the least choice. The sort is stable, so it keeps the order of the loads.
    vms = [design.vm(vm_id) for vm_id in loads]
    vms.sort(key=lambda vm: (len(_possible_owners(design, vm)), vm.home_site is None, vm.id not in controller_ids))
    balancer = _NodeBalancer(design, capacities)
    placed = {}
    for vm in vms:
        node = balancer.place(vm, loads[vm.id], site_by_vm.get(vm.id))
        placed[vm.id] = vm if vm.node == node.id else vm.with_valid(node=node.id)

    # Choose where each VM fails over. A mix is dealt round the other site, whatever its nodes already run.
    node_loads = {} if is_mix(design.vms) else balancer.node_loads
    owners_by_vm = _preferred_owners(design, placed, loads, node_loads)
    groups = tuple(_with_preferred_owners(group, owners_by_vm[group.vm]) for group in design.groups)
    return tuple(placed[vm.id] for vm in design.vms), groups


def confinable_vms(design: Design) -> set[str]:
    """Return the ids of the VMs that are restored from backup and can be kept at the primary site."""
    if plan_of(design).reason_for_both_sites():
        return set()
    if not any(is_from_backup(design, vm) for vm in design.vms) or not primary_outlasts_components(design):
        return set()
    site_by_vm = _required_sites(design, movable_volumes(design))
    site_by_vm |= _controller_sites(design, site_by_vm)
    confinable = PrimaryRoom(design, _with_owner_sites(design, site_by_vm)).confinable()
    return confinable - {group.vm for group in design.groups if _is_set_for_both_sites(design, group)}


def _is_set_for_both_sites(design: Design, group: ResourceGroup) -> bool:
    """Whether the architect gave the group possible owners at both sites."""
    if not is_fixed(group, ValueKind.POSSIBLE_OWNERS):
        return False
    owner_ids = group.possible_owners or design.node_ids
    return len({design.node(node_id).site for node_id in owner_ids}) > 1


class _NodeBalancer:
    """Places one VM after another, and keeps count of what each node and site has got."""

    def __init__(self, design: Design, capacities: Mapping[str, int] | None) -> None:
        self._design = design
        self._on_equal_nodes = capacities is None
        self._capacities = {node.id: 1 if capacities is None else max(capacities[node.id], 1) for node in design.nodes}
        self.node_loads = {node.id: 0 for node in design.nodes}
        self._site_loads = {site.id: 0 for site in design.sites}
        self._used_mib = {node.id: 0 for node in design.nodes}
        self._classes_by_node: dict[str, set[str]] = {node.id: set() for node in design.nodes}

    def place(self, vm: VirtualMachine, load: int, site_id: str | None) -> Node:
        """Put the VM on its best possible owner, at this site if one is given. Without any, it stays where it is."""
        need_mib = memory_need_mib(vm)
        classes = _anti_affinity_classes(self._design, vm)
        owner_ids = _possible_owners(self._design, vm)
        nodes = self._design.nodes if site_id is None else self._design.nodes_in(site_id)
        candidates = [node for node in nodes if node.id in owner_ids]

        def rank(node: Node) -> tuple[bool, bool, float, int]:
            """The lowest rank wins, and each part counts only if those before it are equal."""
            is_too_small = not self._on_equal_nodes and not _can_run(node, vm, self._used_mib[node.id] + need_mib)
            breaks_anti_affinity = not classes.isdisjoint(self._classes_by_node[node.id])
            relative_load = (self.node_loads[node.id] + load) / self._capacities[node.id]
            return is_too_small, breaks_anti_affinity, relative_load, self._site_loads[node.site]

        best = min(candidates, key=rank) if candidates else self._design.node(vm.node)
        self.node_loads[best.id] += load
        self._site_loads[best.site] += load
        self._used_mib[best.id] += need_mib
        self._classes_by_node[best.id] |= classes
        return best


def _is_mix_without_anti_affinity(design: Design) -> bool:
    return is_mix(design.vms) and not any(group.anti_affinity for group in design.groups)


def _anti_affinity_classes(design: Design, vm: VirtualMachine) -> set[str]:
    group = design.group_of(vm.id)
    classes = set(group.anti_affinity) if group else set()
    if vm.is_domain_controller:
        classes.add(_CONTROLLER_CLASS)
    if vm.service_kind and vm.service.strip():
        classes.add(vm.service.strip())
    return classes


def _can_run(node: Node, vm: VirtualMachine, memory_mib: int) -> bool:
    return memory_mib <= node.available_mib and vm.vcpus <= node.logical_processors


def _possible_owners(design: Design, vm: VirtualMachine) -> frozenset[str]:
    group = design.group_of(vm.id)
    if group is None or _is_placed_by_hand(design, vm):
        return frozenset((vm.node,))
    return design.node_ids if group.hosts is None else group.hosts


def _is_placed_by_hand(design: Design, vm: VirtualMachine) -> bool:
    """Preferred owners are typed for the node that the VM is on, so they keep it there too."""
    group = design.group_of(vm.id)
    has_set_owners = group is not None and is_fixed(group, ValueKind.PREFERRED_OWNERS)
    return is_fixed(vm, ValueKind.NODE) or vm.is_held or has_set_owners


def lone_standby(design: Design) -> Node | None:
    """Return the node that runs no VM of its own, such as S1 of a 2+1: it has no neighbour to restart them on site."""
    if not design.requires_restart_on_site:
        return None
    nodes_by_site = sorted(group_by(each_cluster(design)[0].nodes, lambda node: node.site).values(), key=len)
    if len(nodes_by_site) != 2 or not len(nodes_by_site[0]) == 1 < len(nodes_by_site[1]):
        return None
    lone = nodes_by_site[0][0]
    runs_all_vms = design.site(lone.site).role is SiteRole.PRIMARY and not design.cluster.spreads_vms
    return None if runs_all_vms else lone


def _required_sites(design: Design, movable: Collection[str]) -> dict[str, str]:
    """Return, by VM id, the site of each VM that has no choice."""
    volumes_for_both_sites = usable_at_both_sites(design).union(movable)
    source_sites = set_source_sites(design)
    standby = lone_standby(design)
    site_by_vm = {}
    for vm in design.vms:
        can_change_site = bool(vm.luns) and volumes_for_both_sites.issuperset(vm.luns)
        home = design.site_with_role(vm.home_site) if vm.home_site else None
        if _is_placed_by_hand(design, vm):
            site_by_vm[vm.id] = design.node(vm.node).site
        elif vm.luns and vm.luns[0] in source_sites:
            site_by_vm[vm.id] = source_sites[vm.luns[0]]
        elif can_change_site and home:
            site_by_vm[vm.id] = home.id
        elif can_change_site and standby and (other_ids := _possible_owners(design, vm) - {standby.id}):
            site_by_vm[vm.id] = design.node(min(other_ids)).site
        elif not can_change_site or not design.cluster.spreads_vms:
            site_by_vm[vm.id] = design.node(vm.node).site
    return site_by_vm


def _controller_sites(design: Design, site_by_vm: Mapping[str, str]) -> dict[str, str]:
    """Give each site without a domain controller one of those that are free to move. Return their sites by VM id."""
    controllers = [vm for vm in design.vms if vm.is_domain_controller and not _may_stay_local(design, vm)]
    if len(controllers) < 2:
        return {}
    settled = _with_owner_sites(design, site_by_vm)
    served_site_ids = {settled[vm.id] for vm in controllers if vm.id in settled}
    unserved_site_ids = [
        site.id for site in design.sites if design.nodes_in(site.id) and site.id not in served_site_ids
    ]
    controllers.sort(key=lambda vm: natural_key(vm.sort_name or vm.name))
    free_ids = [vm.id for vm in controllers if vm.id not in settled]
    return dict(zip(free_ids, unserved_site_ids, strict=False))


def _partner_sites(placed: Design, settled_ids: Collection[str]) -> dict[str, str]:
    """Return sites by VM id that spread each marked service over both; none if no service needs and allows a move."""
    site_by_vm: dict[str, str] = {}
    has_moved = False
    for service in services_of(placed):
        sites = {vm.id: placed.node(vm.node).site for vm in service.members}
        free_ids = [vm.id for vm in service.members if vm.id not in settled_ids and not _may_stay_local(placed, vm)]
        unserved_ids = [node.site for node in placed.nodes if node.site not in sites.values()]
        if free_ids and unserved_ids:
            sites[free_ids[-1]] = unserved_ids[0]
            has_moved = True
        site_by_vm |= sites
    return site_by_vm if has_moved else {}


def _may_stay_local(design: Design, vm: VirtualMachine) -> bool:
    """Whether its tier, or the architect, lets the VM do without the second site."""
    return is_from_backup(design, vm) or (vm.kept_local and is_fixed(vm, ValueKind.SECOND_COPY))


def _with_owner_sites(design: Design, site_by_vm: Mapping[str, str]) -> dict[str, str]:
    """Add the site of each VM to which the architect gave possible owners at one site only."""
    completed = dict(site_by_vm)
    for vm in design.vms:
        group = design.group_of(vm.id)
        if vm.kept_local and not (group and is_fixed(group, ValueKind.POSSIBLE_OWNERS)):
            continue
        owner_sites = set(map(design.site_by_node.__getitem__, _possible_owners(design, vm)))
        if len(owner_sites) == 1:
            completed[vm.id] = owner_sites.pop()
    return completed


def _preferred_owners(
    design: Design, placed: Mapping[str, VirtualMachine], loads: Mapping[str, int], node_loads: Mapping[str, int]
) -> dict[str, tuple[str, ...]]:
    """Return, by VM id, the order of its owners: its node, the rest of its site, and then the other site."""
    node_ids_by_site = [[node.id for node in design.nodes_in(site.id)] for site in design.sites]
    owners_by_vm = local_owners((placed[vm_id] for vm_id in loads), node_ids_by_site)

    # Balance again for the loss of each site: spread its VMs over the remote nodes, on top of what those already run.
    # The node that a VM gets in this pass becomes its first remote owner.
    for local_ids in node_ids_by_site:
        remote_ids = _remote_node_ids(design, local_ids)
        if not remote_ids:
            continue
        displaced_loads = {vm_id: load for vm_id, load in loads.items() if placed[vm_id].node in local_ids}
        equal_capacities = dict.fromkeys(remote_ids, 1)
        for vm_id, first_remote_id in balance(displaced_loads, equal_capacities, node_loads).items():
            owners_by_vm[vm_id] += starting_at(remote_ids, first_remote_id)
    return owners_by_vm


def _remote_node_ids(design: Design, local_ids: Collection[str]) -> list[str]:
    """Return the other nodes of the cluster to which a site's nodes belong."""
    remote_ids = []
    for cluster in each_cluster(design):
        if cluster.node_ids.intersection(local_ids):
            remote_ids += [node.id for node in cluster.nodes if node.id not in local_ids]
    return remote_ids


def _with_preferred_owners(group: ResourceGroup, node_ids: tuple[str, ...]) -> ResourceGroup:
    if is_fixed(group, ValueKind.PREFERRED_OWNERS):
        return group
    owners = group.hosts_among(node_ids)
    return group if owners == group.preferred_owners else group.with_valid(preferred_owners=owners)
