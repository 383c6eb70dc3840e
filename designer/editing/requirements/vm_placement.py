"""Put new VMs on a design's nodes and volumes. Sizes stay as they are, unless a site needs its first volume."""

from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import count

from designer.base.grouping import group_by
from designer.editing.support.auto_storage import with_automatic_storage, with_volumes_at_own_site
from designer.infrastructure.storage.follow_vms import with_storage_following
from designer.infrastructure.storage.lookup import kind_for, kind_of
from designer.infrastructure.storage.site_affinity import csv_sites
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.array import LunPair
from designer.model.defaults.names import ENGLISH_NAMES
from designer.model.design import Design
from designer.model.node import Node
from designer.model.products import product_for
from designer.model.services import site_role_of
from designer.model.site import SiteRole
from designer.model.workload import USUAL_DISK_GIB, ResourceGroup, VirtualMachine
from designer.planning.arithmetic.packing import balance, local_owners, memory_need_mib, starting_at, volume_size_gib
from designer.planning.network.by_architecture import networking_of
from designer.planning.platforms import platform_of
from designer.planning.storage_choice import local_csvs
from designer.planning.storage_plans import plan_for
from designer.planning.structure.local_vms import unmarked
from designer.planning.structure.volumes import resized


def with_new_vms(
    design: Design, vms: Sequence[VirtualMachine], groups: Sequence[ResourceGroup], source: Design | None
) -> Design:
    """Add the VMs to the least loaded nodes of their sites. They keep their ids where those are free.

    A VM's site is the one that it has in ``source``, or else its home site. Without either, it is any that runs VMs.
    """
    if not vms:
        return design
    ids, hosts, networks = _Ids(design), _hosts(design, vms, source), {network.id for network in design.networks}
    disks, given = _Disks(design, ids, source), {group.vm: group for group in groups}
    placed = {
        vm.id: disks.give(
            unmarked(vm).evolve(
                id=ids.take("vm", vm.id),
                node=hosts[vm.id],
                set_values=(),
                migration_networks=tuple(key for key in vm.migration_networks if key in networks),
            )
        )
        for vm in vms
    }
    is_host = len(design.nodes) == 1 and networking_of(design).single_hosts(design) and not design.groups
    roles = () if is_host else _groups(design, [(vm, given.get(key)) for key, vm in placed.items()], ids)
    every = (*design.vms, *placed.values())
    changed = design.evolve(vms=every, groups=(*design.groups, *roles), luns=disks.luns(every))
    if not changed.luns:
        return with_automatic_storage(changed, ENGLISH_NAMES)
    new_ids = {vm.id for vm in placed.values()}
    return with_volumes_at_own_site(with_storage_following(changed, new_ids), new_ids)


class _Ids:
    def __init__(self, design: Design) -> None:
        self.taken = set(design.by_id)
        self._numbers = {prefix: count(1) for prefix in ("vm", "group", "lun")}

    def take(self, prefix: str, wanted: str = "") -> str:
        while not wanted or wanted in self.taken:
            wanted = f"{prefix}-{next(self._numbers[prefix]):02d}"
        self.taken.add(wanted)
        return wanted


def _hosts(design: Design, vms: Sequence[VirtualMachine], source: Design | None) -> dict[str, str]:
    """Return the node of each VM. Those with a site of their own are placed first, and the others fill up."""
    used = {node.id: sum(map(memory_need_mib, design.vms_on(node.id))) for node in design.nodes}
    busy_sites = {node.site for node in each_cluster(design)[0].nodes if used[node.id]}
    by_role = group_by(vms, lambda vm: vm.home_site if source is None else site_role_of(source, vm))

    hosts: dict[str, str] = {}
    for role in sorted(by_role, key=lambda role: role is None):
        if role is None and busy_sites:
            nodes = [node for node in design.nodes if node.site in busy_sites]
        else:
            nodes = _production_nodes(design, role) or _production_nodes(design, SiteRole.PRIMARY) or [*design.nodes]
        needs = {vm.id: memory_need_mib(vm) for vm in by_role[role]}
        hosts |= balance(needs, {node.id: node.available_mib for node in nodes}, used)
        for vm_id, need_mib in needs.items():
            used[hosts[vm_id]] += need_mib
    return hosts


def _production_nodes(design: Design, role: SiteRole | None) -> list[Node]:
    """Return the nodes of the site with this role that run VMs. Those of a standby cluster do not."""
    return [node for node in each_cluster(design)[0].nodes if design.site(node.site).role is role]


def _cluster_at(design: Design, site_id: str) -> Design:
    return next((cluster for cluster in each_cluster(design) if cluster.nodes_in(site_id)), design)


def _groups(
    design: Design, vms: Sequence[tuple[VirtualMachine, ResourceGroup | None]], ids: _Ids
) -> Iterator[ResourceGroup]:
    """Give each VM its group, or a plain one, with the owners and the Cluster Enabler settings of this design."""
    local = local_owners((vm for vm, _ in vms), ([node.id for node in design.nodes_in(it.id)] for it in design.sites))
    peer, has_enabler = next(iter(design.groups), None), kind_for(platform_of(design).product).needs_enabler
    for turn, (vm, group) in enumerate(vms):
        away = [node.id for node in _cluster_at(design, design.node(vm.node).site).nodes if node.id not in local[vm.id]]
        owners = (*local[vm.id], *(starting_at(away, away[turn % len(away)]) if away else ()))
        model = group or ResourceGroup(id=vm.id.replace("vm", "group")[:64], name=vm.name, vm=vm.id)
        yield model.with_hosts(lambda _hosts: ()).evolve(
            id=ids.take("group", model.id),
            vm=vm.id,
            preferred_owners=owners,
            possible_owners=tuple(node.id for node in design.nodes if node.id in owners),
            cluster_enabler_resource=peer.cluster_enabler_resource if peer else has_enabler,
            disk_depends_on_enabler=peer.disk_depends_on_enabler if peer else has_enabler,
            policy=None,
            set_values=(),
        )


class _Disks:
    """Gives new VMs volumes of the design's own kind: the emptiest CSV where it has any, otherwise their own LUNs."""

    def __init__(self, design: Design, ids: _Ids, source: Design | None) -> None:
        self._design, self._ids = design, ids
        self._originals = {lun.id: lun for lun in (source.luns if source else ()) if not lun.csv}
        self._used: Counter[str] = Counter()
        for vm in design.vms:
            self._used.update(dict.fromkeys(vm.luns, vm.disk_gib or USUAL_DISK_GIB))
        local = local_csvs(design)
        data = [lun for lun in design.luns if (lun.csv or lun.id in self._used) and lun.id not in local] or design.luns
        volumes = [lun for lun in data if kind_of(design, lun).is_protected] or data
        self._near = {site.id: self._writable_at(site.id, volumes) for site in design.sites}
        self._csvs = {site.id: self._writable_at(site.id, [it for it in volumes if it.csv]) for site in design.sites}
        self._added: list[LunPair] = []

    def give(self, vm: VirtualMachine) -> VirtualMachine:
        site, disk_gib = self._design.node(vm.node).site, vm.disk_gib or USUAL_DISK_GIB
        if vm.is_vm and self._csvs[site]:
            chosen = min(self._csvs[site], key=lambda lun: (self._used[lun.id] + disk_gib) / lun.r1.size_gib)
            self._used[chosen.id] += disk_gib
            return vm.with_valid(luns=(chosen.id,))
        sizes = [(key, self._originals[key].r1.size_gib) for key in vm.luns if key in self._originals]
        sizes = sizes or [("", volume_size_gib(disk_gib, shared=False))]
        return vm.evolve(luns=tuple(self._own_lun(model, *size) for model in self._near[site][:1] for size in sizes))

    def luns(self, vms: Sequence[VirtualMachine]) -> tuple[LunPair, ...]:
        luns = (*self._design.luns, *self._added)
        for plan in {plan_for(product_for(lun.technology)) for lun in self._added}:
            luns += plan.missing_logs(luns, vms, self._ids.taken)
        return luns

    def _writable_at(self, site_id: str, luns: Sequence[LunPair]) -> Sequence[LunPair]:
        """A host without an array of its own keeps the VMs on its disks."""
        design, cluster = self._design, _cluster_at(self._design, site_id)
        luns = [lun for lun in luns if lun.writable_array in cluster.by_id]
        local = {lun.id for lun in luns if design.site_of(lun.writable_array) == site_id}
        writable = [lun for lun in luns if lun.id in local or not kind_of(design, lun).has_one_source]
        owners = csv_sites(design)
        return [lun for lun in writable if owners.get(lun.id, site_id) == site_id] or luns

    def _own_lun(self, model: LunPair, wanted_id: str, size_gib: int) -> str:
        lun, lun_id = resized(model, size_gib), self._ids.take("lun", wanted_id)
        own = lun.evolve(
            id=lun_id,
            name=lun_id.upper(),
            csv=False,
            set_values=(),
            consistency_group=None,
            r1=lun.r1.evolve(device=""),
            r2=lun.r2 and lun.r2.evolve(device=""),
            write_mib_s=None,
            peak_write_mib_s=None,
        )
        self._added.append(own)
        return lun_id
