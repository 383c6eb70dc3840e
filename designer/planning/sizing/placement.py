"""Balance the VMs over the nodes, and order their preferred owners so that a failure keeps the balance."""

import re
from collections import Counter
from collections.abc import Collection, Mapping

from designer.model.design import Design
from designer.model.node import Node
from designer.model.tiers import is_from_backup
from designer.model.workload import ResourceGroup, ServiceRole, VirtualMachine
from designer.planning.arithmetic.packing import apportion, balance, local_owners, memory_need_mib, starting_at, weights
from designer.planning.arithmetic.vm_mix import is_mix
from designer.planning.sizing.capacity import movable_volumes, usable_at_both_sites
from designer.planning.sizing.primary_room import PrimaryRoom, primary_outlasts_components
from designer.planning.structure.local_vms import confined_vms, local_vms, with_confined
from designer.replica.clusters import each_cluster

_CONTROLLER_NAME = re.compile(r"([a-z]+[-_])?(ad)?dc[-_]?\d+(\..*)?", re.IGNORECASE)


def with_balanced_vms(design: Design, movable: Collection[str], *, on_equal_nodes: bool) -> Design:
    """Give each VM, largest first, the emptiest possible owner that holds no VM of its anti-affinity classes.

    A VM changes its site only if both can use its volumes, or these are ``movable``. With ``on_equal_nodes`` the
    nodes' present sizes do not count. Domain controllers are kept apart like a class without a name.
    """
    loads, sites = weights(design.vms, memory_need_mib), _sites(design, movable)
    if (local := confined_vms(design)) and primary_outlasts_components(design):
        design = with_confined(design, local) if local == local_vms(design) else design  # the site may have new nodes
        sites = PrimaryRoom(design, _fixed_sites(design, sites)).sites()
    elif is_mix(design.vms) and not sites and not any(group.anti_affinity for group in design.groups):
        sites = dict(zip(loads, apportion(Counter(node.site for node in design.nodes), len(loads)), strict=True))
    present: dict[str, set[str]] = {node.id: set() for node in design.nodes}
    held, used, hosts = Counter[str](), Counter[str](), {}
    for vm in sorted(map(design.vm, loads), key=lambda vm: (len(_owners(design, vm)), vm.home_site is None)):
        group, need = design.group_of(vm.id), memory_need_mib(vm)
        classes, owners = set(group.anti_affinity if group else ()), _owners(design, vm)
        classes |= {""} if _may_be_controller(vm) else set()
        nodes = [node for node in design.nodes if node.id in owners and sites.get(vm.id, node.site) == node.site]
        ranks = [
            (
                not on_equal_nodes and not _holds(node, vm, used[node.id] + need),
                not classes.isdisjoint(present[node.id]),
                (held[node.id] + loads[vm.id]) / (1 if on_equal_nodes else max(node.available_mib, 1)),
                held[node.site],
            )
            for node in nodes
        ]
        best = nodes[ranks.index(min(ranks))] if nodes else design.node(vm.node)
        hosts[vm.id] = best.id
        held.update(dict.fromkeys((best.id, best.site), loads[vm.id]))
        used[best.id] += need
        present[best.id] |= classes
    vms = {vm.id: vm if vm.node == hosts[vm.id] else vm.evolve(node=hosts[vm.id]) for vm in design.vms}
    groups = _groups(design, vms, loads, {} if is_mix(design.vms) else held)
    return design.evolve(vms=tuple(vms.values()), groups=groups)


def confinable_vms(design: Design) -> set[str]:
    if not any(is_from_backup(design, vm) for vm in design.vms) or not primary_outlasts_components(design):
        return set()
    sites = _fixed_sites(design, _sites(design, movable_volumes(design)))
    return PrimaryRoom(design, sites).confinable()


def _fixed_sites(design: Design, sites: dict[str, str]) -> dict[str, str]:
    """Add the VMs to which the user gave owners at one site."""
    owned = {vm.id: {design.node(key).site for key in _owners(design, vm)} for vm in design.vms if not vm.kept_local}
    return sites | {key: min(at) for key, at in owned.items() if len(at) == 1}


def _may_be_controller(vm: VirtualMachine) -> bool:
    """An inventory gives no roles, so a name such as ``PRG-DC01`` counts too."""
    is_stated = vm.service_role in {ServiceRole.DOMAIN_CONTROLLER, ServiceRole.DOMAIN_CONTROLLER_AND_DNS}
    return is_stated or bool(_CONTROLLER_NAME.fullmatch(vm.name))


def _holds(node: Node, vm: VirtualMachine, memory_mib: int) -> bool:
    return memory_mib <= node.available_mib and vm.vcpus <= node.logical_processors


def _owners(design: Design, vm: VirtualMachine) -> frozenset[str]:
    group = design.group_of(vm.id)
    if group is None:
        return frozenset((vm.node,))
    return design.node_ids if group.hosts is None else group.hosts


def _sites(design: Design, movable: Collection[str]) -> dict[str, str]:
    """Return the site of each VM that has no choice."""
    sites = {vm.id: design.node(vm.node).site for vm in design.vms}
    anywhere = usable_at_both_sites(design).union(movable)
    for vm in (vm for vm in design.vms if vm.luns and anywhere.issuperset(vm.luns)):
        if home := vm.home_site and design.site_with_role(vm.home_site):
            sites[vm.id] = home.id
        elif design.cluster.spreads_vms:
            del sites[vm.id]
    return sites


def _groups(
    design: Design, vms: Mapping[str, VirtualMachine], loads: Mapping[str, int], held: Mapping[str, int]
) -> tuple[ResourceGroup, ...]:
    """Prefer the VM's node, then its site, then the remote node that keeps the other site balanced."""
    at = [[node.id for node in design.nodes_in(site.id)] for site in design.sites]
    owners = local_owners((vms[key] for key in loads), at)
    for local in at:
        clusters = (cluster for cluster in each_cluster(design) if cluster.node_ids.intersection(local))
        away = [node.id for cluster in clusters for node in cluster.nodes if node.id not in local]
        moving = {key: load for key, load in loads.items() if away and vms[key].node in local}
        for key, refuge in balance(moving, dict.fromkeys(away, 1), held).items():
            owners[key] += starting_at(away, refuge)
    return tuple(
        group
        if (order := group.hosts_among(owners[group.vm])) == group.preferred_owners
        else group.evolve(preferred_owners=order)
        for group in design.groups
    )
