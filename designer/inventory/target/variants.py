"""Build the sized variants: VMs balanced over new nodes and packed onto volumes."""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import asdict, replace
from math import ceil

from designer.inventory.draft import Draft, ImportOptions
from designer.inventory.inventory import Inventory
from designer.inventory.target.assumptions import assumptions_of
from designer.inventory.target.proposal import TargetPlan, plan_for
from designer.inventory.target_options import Sized
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.node import Node
from designer.model.workload import VOLUME_FILL_PERCENT, ResourceGroup, VirtualMachine
from designer.model.write_load import WriteLoad
from designer.planning import storage_plans
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import PRIMARY, SECONDARY, build
from designer.planning.labels import distinguished
from designer.planning.network.host_ports import port_rate_mbit
from designer.planning.sizing.hardware import cpu_family_of
from designer.planning.sizing.packing import (
    USUAL_CSV_GIB,
    apportion,
    balance,
    local_owners,
    memory_need_mib,
    replication_mbit,
    starting_at,
    volume_size_gib,
)
from designer.planning.storage_choice import USUAL_VOLUMES
from designer.planning.structure.storage_change import port_mbit, with_enough_drives
from designer.planning.structure.unstretched import with_fitting_wan
from designer.planning.structure.volumes import Stores

_MOST_USUAL_VOLUMES = 64
_MAX_GIB = 1 << 30


def sized_draft(estate: Inventory, options: ImportOptions) -> Draft:
    """Build a variant for each size, all with the same VMs. Raises ``DesignerError`` if that is impossible."""
    plan = plan_for(estate, options)
    first, *others = distinguished([_Variant(plan, sized, options).design() for sized in plan.sizes], options.wording)
    roles = {vm.id: first.site(first.node(vm.node).site).role for vm in first.vms}
    lines = tuple(replace(line, site=roles.get(line.element_id or "")) for line in plan.demand.lines)
    assumptions = (*estate.assumptions, *assumptions_of(plan), *plan.demand.assumptions)
    return Draft(estate.origin, first, lines, assumptions, tuple(others), sizes=plan.sizes)


class _Variant:
    def __init__(self, plan: TargetPlan, sized: Sized, options: ImportOptions) -> None:
        self._plan, self._sized, self._target, self._vms = plan.of(sized), sized, plan.target, plan.demand.vms
        self._empty = build(replace(plan.blueprint(sized), wording=options.wording))
        self._names = {} if options.pseudonyms else plan.demand.sites.names
        sites = [site for site in (PRIMARY, SECONDARY) if sized.is_stretched or self._empty.arrays_in(site)]
        self._stores = Stores.of(self._plan.product, sites, self._empty.arrays, self._empty.pools)
        self._needs = {vm.id: memory_need_mib(vm) for vm in self._vms}
        self._hosts = self._balanced()
        self._sites = {vm_id: self._empty.node(node_id).site for vm_id, node_id in self._hosts.items()}

    def design(self) -> Design:
        empty, plan = self._empty, self._plan
        volumes = []
        if PRIMARY in self._stores.by_site:
            volumes = self._csvs() if plan.product.uses_csv else self._own_luns()
        lun_of = {vm.id: (lun.id,) for lun, members in volumes for vm in members}
        vms = tuple(vm.evolve(node=self._hosts[vm.id], luns=lun_of.get(vm.id, ())) for vm in self._vms)
        luns = tuple(lun for lun, _ in volumes)
        luns += storage_plans.plan_for(plan.product).missing_logs(luns, vms, ())
        targets = empty.cluster.targets.evolve(headroom_percent=self._target.headroom_percent)
        design = empty.evolve(
            sites=tuple(site.evolve(name=self._names.get(site.id) or site.name) for site in empty.sites),
            nodes=tuple(map(self._node, empty.nodes)),
            vms=vms,
            luns=luns,
            groups=self._groups(vms) if len(empty.nodes) > 1 else (),
            replication_links=tuple(
                link.evolve(rate_mbit=self._link_mbit(link.growth_percent)) for link in empty.replication_links
            ),
            cluster=empty.cluster.evolve(targets=targets, host_peak_mib_s=plan.demand.host_peak_mib_s),
        )
        return with_fitting_wan(None, with_enough_drives(design)).evolve(layout=arrange(design))

    def _node(self, node: Node) -> Node:
        size = (node.site == SECONDARY and self._sized.standby) or self._sized.size
        return node.evolve(**asdict(size), cpu_family=cpu_family_of(size, self._plan.era))

    def _balanced(self) -> dict[str, str]:
        """Give each VM, largest first, the emptiest node that holds no VM of its anti-affinity classes.

        VMs that stay at their site are placed first, among its nodes.
        """
        homes = dict.fromkeys(self._needs, PRIMARY) if self._plan.runs_at_one_site else self._plan.demand.sites.homes
        classes = {group.vm: set(group.anti_affinity) for group in self._plan.demand.groups}
        present: dict[str, set[str]] = {node.id: set() for node in self._empty.nodes}
        held, hosts = Counter[str](), {}
        for vm_id, need in sorted(self._needs.items(), key=lambda item: (item[0] not in homes, -item[1])):
            nodes = self._empty.nodes_in(homes[vm_id]) if vm_id in homes else self._empty.nodes
            ranks = [
                (
                    held[node.id] + need > node.available_mib,
                    not classes[vm_id].isdisjoint(present[node.id]),
                    held[node.id],
                    held[node.site],
                )
                for node in nodes
            ]
            best = nodes[ranks.index(min(ranks))]
            hosts[vm_id] = best.id
            held.update({best.id: need, best.site: need})
            present[best.id] |= classes[vm_id]
        return hosts

    def _groups(self, vms: Sequence[VirtualMachine]) -> tuple[ResourceGroup, ...]:
        """Prefer the VM's node, then its site, then the remote node that keeps the other site balanced."""
        at = {site: [node.id for node in self._empty.nodes_in(site)] for site in (PRIMARY, SECONDARY)}
        other, held, refuges = {PRIMARY: SECONDARY, SECONDARY: PRIMARY}, Counter[str](), dict[str, str]()
        for vm_id, node_id in self._hosts.items():
            held[node_id] += self._needs[vm_id]
        for site in at if self._sized.is_stretched else ():
            moving = {vm_id: need for vm_id, need in self._needs.items() if self._sites[vm_id] == site}
            refuges |= balance(moving, dict.fromkeys(at[other[site]], 1), held)
        local = local_owners(vms, at.values())
        has_enabler = self._stores.kind.needs_enabler
        return tuple(
            group.evolve(
                preferred_owners=(
                    *local[group.vm],
                    *(starting_at(at[other[self._sites[group.vm]]], refuges[group.vm]) if refuges else ()),
                ),
                possible_owners=(*at[PRIMARY], *(at[SECONDARY] if refuges else ())),
                cluster_enabler_resource=has_enabler,
                disk_depends_on_enabler=has_enabler,
            )
            for group in self._plan.demand.groups
        )

    def _own_luns(self) -> list[tuple[LunPair, Sequence[VirtualMachine]]]:
        return [(self._volume(vm.luns[0], [vm], self._sites[vm.id]), [vm]) for vm in self._vms]

    def _csvs(self) -> list[tuple[LunPair, Sequence[VirtualMachine]]]:
        """Fill the CSVs evenly by disk size. One that only one site can write holds only VMs of that site."""
        homes: dict[str, dict[str, int]] = {site: {} for site in self._stores.by_site}
        for vm in self._vms:
            homes[self._stores.home(self._sites[vm.id])][vm.id] = vm.disk_gib or 1
        sites = apportion({site: sum(disks.values()) for site, disks in homes.items()}, self._csv_count())
        members = self._members(homes, sites)
        filled = [(site, vms) for site, vms in zip(sites, members, strict=True) if vms or self._target.volumes]
        return [(self._volume(f"lun-{n:02d}", vms, site), vms) for n, (site, vms) in enumerate(filled, start=1)]

    def _members(self, homes: Mapping[str, Mapping[str, int]], sites: Sequence[str]) -> list[list[VirtualMachine]]:
        placed: dict[str, str] = {}
        for home, disks in homes.items():
            placed |= balance(disks, {str(index): 1 for index, site in enumerate(sites) if site == home}, {})
        members: list[list[VirtualMachine]] = [[] for _ in sites]
        for vm in self._vms:
            members[int(placed[vm.id])].append(vm)
        return members

    def _csv_count(self) -> int:
        by_capacity = ceil(self._grown_gib(self._vms) * 100 / VOLUME_FILL_PERCENT / USUAL_CSV_GIB / 2) * 2
        return self._target.volumes or min(max(by_capacity, USUAL_VOLUMES), _MOST_USUAL_VOLUMES)

    def _volume(self, lun_id: str, vms: Sequence[VirtualMachine], site: str) -> LunPair:
        product = self._plan.product
        size_gib = min(volume_size_gib(self._grown_gib(vms), shared=product.uses_csv), _MAX_GIB)
        return self._stores.volume(lun_id, site, size_gib)

    def _grown_gib(self, vms: Sequence[VirtualMachine]) -> float:
        return sum(vm.disk_gib or 0 for vm in vms) * (100 + self._target.growth_percent) / 100

    def _link_mbit(self, included_percent: int) -> int:
        """Return the bandwidth for the VMs' writes; a link's own margins include some growth already."""
        growth = max(1, (100 + self._target.growth_percent) / (100 + included_percent))
        writes = WriteLoad(self._vms, host_peak_mib_s=self._plan.demand.host_peak_mib_s).whole
        empty, plan = self._empty, self._plan
        port = port_rate_mbit(empty.nodes[0]) if empty.uses_iscsi else port_mbit(plan.product, plan.era)
        return replication_mbit(writes.peak_mib_s * growth, port)
