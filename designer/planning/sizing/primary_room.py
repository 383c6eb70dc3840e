"""Which VMs a stretched cluster can keep at its primary site without larger nodes there (docs/tiers.md)."""

from collections.abc import Iterable, Mapping
from math import inf

from designer.base.ids import natural_key
from designer.infrastructure.topology.carriers import cable_routes
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.measured_use import busy_cores
from designer.model.tiers import is_from_backup
from designer.model.workload import VirtualMachine
from designer.planning.arithmetic.packing import memory_need_mib
from designer.planning.extent import main_sites, node_counts
from designer.planning.sizing.listed import listed_servers
from designer.planning.sizing.nodes import NodeNeed, fitted_node, local_margins_of, margins_of, size_of


def primary_outlasts_components(design: Design) -> bool:
    """Whether it has a spare node, and stays in the cluster whichever link, cable route or switch fails."""
    counts = node_counts(design)
    if len(counts) < 2 or counts[0] < 2 or not counts[1]:
        return False
    home = {node.id for node in design.nodes_in(main_sites(design)[0].id)}
    cuts = (*((link.id,) for link in site_links(design)), *cable_routes(design).values())
    downs = [Down(links=frozenset(cut)) for cut in cuts] + [Down(switches=frozenset({it.id})) for it in design.switches]
    votes = sum(node.votes for node in design.nodes)
    return all(
        any(home <= set(part) and 2 * sum(design.node(key).votes for key in part) > votes for part in parts)
        for parts in (partitions(design, down) for down in downs)
    )


class PrimaryRoom:
    """What the primary site runs with a node down, on the nodes that it needs anyway once the secondary is lost.

    ``sites`` holds the site of each VM that has no choice.
    """

    def __init__(self, design: Design, sites: Mapping[str, str]) -> None:
        self._design, self._sites = design, sites
        self._home, self._away = (site.id for site in main_sites(design))
        nodes, margins = design.nodes_in(self._home), margins_of(design)
        fixed = [vm for vm in design.vms if sites.get(vm.id) == self._home]
        local_margins = local_margins_of(design)
        need, fixed_mib = margins.need(design.vms, len(nodes)), local_margins.local_mib(fixed, len(nodes))
        need = need.joined(NodeNeed(fixed_mib if design.requires_restart_on_site else 0, 0, 0))
        listed = listed_servers(design)
        fitted = [fitted_node(node, need, listed) for node in nodes]
        node_mib = min(node.available_mib for node in fitted)
        cores = min(size_of(node).cores for node in fitted)
        left, largest_mib = len(nodes) - 1, max(map(memory_need_mib, design.vms))
        today = left * 100 / (100 + margins.growth_percent)
        usable_mib = node_mib * today * (100 - local_margins.headroom_percent) / 100
        self._free_mib = min(usable_mib, node_mib * left - largest_mib * (left - 1))
        self._free_mib -= sum(map(memory_need_mib, fixed))
        self._confined_mib = node_mib * today * (100 - margins.headroom_percent) / 100 if fixed_mib <= node_mib else 0
        self._vcpus = cores * today * margins.vcpus_per_core
        self._cores = cores * today

    def confinable(self) -> set[str]:
        """Return the VMs that are restored from backup and fit, largest first. One VM always keeps both sites."""
        design, chosen = self._design, list[str]()
        free_mib, confined_mib, vcpus = max(self._free_mib, 0), self._confined_mib, self._vcpus
        cores = self._cores
        for vm in _largest_first(vm for vm in design.vms if is_from_backup(design, vm)):
            group, mib = design.group_of(vm.id), memory_need_mib(vm)
            is_free = group and (vm.kept_local or group.hosts in {None, design.node_ids})
            added_mib = 0 if vm.id in self._sites else mib
            has_cpu = vm.vcpus <= vcpus and busy_cores([vm]) <= cores
            fits = added_mib <= free_mib and mib <= confined_mib and has_cpu
            if is_free and fits and self._sites.get(vm.id) != self._away and len(chosen) < len(design.vms) - 1:
                chosen.append(vm.id)
                free_mib, confined_mib, vcpus = free_mib - added_mib, confined_mib - mib, vcpus - vm.vcpus
                cores -= busy_cores([vm])
        # A full primary pushes the other VMs to the secondary, which must not need more cores for them.
        shares = (set(chosen[:count]) for count in range(len(chosen), 0, -1))
        return next(filter(self._leaves_cores_at_secondary, shares), set(chosen))

    def _leaves_cores_at_secondary(self, kept_ids: set[str]) -> bool:
        design, margins = self._design, margins_of(self._design)
        nodes = design.nodes_in(self._away)
        if len(nodes) < 2 or not design.requires_restart_on_site:
            return True
        sites = self.sites(kept_ids)
        needed = margins.need([vm for vm in design.vms if sites[vm.id] == self._away], len(nodes) - 1)
        usual = fitted_node(nodes[0], margins.need(design.vms, len(nodes)), listed_servers(design))
        return needed.shared_cores <= size_of(usual).cores

    def sites(self, kept_ids: set[str]) -> dict[str, str]:
        """Return each VM's site. Those that can use both are divided like the nodes, until the primary is full."""
        home, away, free_mib = self._home, self._away, self._free_mib
        free_vcpus = self._vcpus if self._design.requires_restart_on_site else inf
        sites, node_mib = dict(self._sites), dict.fromkeys((site.id for site in self._design.sites), 0.0)
        for vm in sorted(_largest_first(self._design.vms), key=lambda vm: not (vm.id in kept_ids or vm.id in sites)):
            mib = memory_need_mib(vm)
            if vm.id not in sites:
                fits = mib <= free_mib and vm.vcpus <= free_vcpus
                sites[vm.id] = home if vm.id in kept_ids or (fits and node_mib[home] < node_mib[away]) else away
                free_mib -= mib if sites[vm.id] == home else 0
            free_vcpus -= vm.vcpus if sites[vm.id] == home else 0
            if vm.id not in kept_ids:
                node_mib[sites[vm.id]] += mib / max(len(self._design.nodes_in(sites[vm.id])), 1)
        return sites


def _largest_first(vms: Iterable[VirtualMachine]) -> list[VirtualMachine]:
    return sorted(vms, key=lambda vm: (-memory_need_mib(vm), -(vm.disk_gib or 0), natural_key(vm.sort_name or vm.name)))
