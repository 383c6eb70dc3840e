"""Derive the two single-site designs of a design with two clusters. Elements keep their ids.

The design's witness stands for one of its kind in each cluster. A site with one node is a single host, without cluster
roles or a witness. The standby's volumes follow from the replicated VMs, and are not stored.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from math import ceil
from operator import is_

from designer.base.ids import natural_key, next_id
from designer.base.lazy import cached_property
from designer.base.memoize import memoize
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import partitions
from designer.infrastructure.topology.site_networks import networks_at
from designer.infrastructure.topology.witness_paths import live_witness_paths
from designer.infrastructure.two_clusters.links import replica_links
from designer.infrastructure.two_clusters.sizing import disks_gib, history_share, replicated_vms
from designer.model.array import LunCopy, LunPair
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.link import Network, NetworkRole, SanLink, WitnessPath
from designer.model.node import NETBIOS_LENGTH, Node, computer_name
from designer.model.policy import ClusterSettings, EnablerProduct, QuorumMode
from designer.model.pool import StoragePool
from designer.model.replica import ReplicaProduct, ReplicaSettings
from designer.model.site import Site, SiteRole
from designer.model.switch import Switch
from designer.model.tiers import is_from_backup
from designer.model.witness import Witness, WitnessKind
from designer.model.workload import VOLUME_FILL_PERCENT, ResourceGroup, VirtualMachine, change_by_class

_BROKER_SUFFIX = "-BRK"


@dataclass(frozen=True)
class Clusters:
    """The clusters of ``design``. In each, its own site has the primary role."""

    design: Design
    settings: ReplicaSettings

    @cached_property
    def primary(self) -> Design:
        """The production cluster, with whatever is not at the standby site."""
        sites = tuple(site for site in self.design.sites if site.role is not SiteRole.SECONDARY)
        return _Site(self.design, sites, self.design.cluster.name, is_standby=False).design()

    @cached_property
    def standby(self) -> Design:
        """The standby cluster in normal operation: the VMs that run there, and the volumes of the replicas."""
        sites = tuple(site for site in self.design.sites if site.role is SiteRole.SECONDARY)
        own = _Site(self.design, sites, self.settings.standby_name, is_standby=True).design()
        return own.evolve(luns=(*own.luns, *self._volumes(own).values()))

    @cached_property
    def failed_over(self) -> Design:
        """The standby cluster after a lost site, with the ``recovered`` VMs spread by memory, fitting or not."""
        return self._hosting(self.standby, self.recovered)

    @cached_property
    def with_replicas(self) -> Design:
        """``failed_over`` with the replicas that stay off too. They take disk space, and no memory."""
        spare = [vm for vm in self.replicated if is_from_backup(self.design, vm)]
        return self._hosting(self.failed_over, spare) if spare else self.failed_over

    def _hosting(self, standby: Design, replicas: Sequence[VirtualMachine]) -> Design:
        if not standby.nodes:
            return standby
        volumes, homes = self._volumes(standby), _homes(self.design, standby, replicas)
        vms = tuple(
            vm.with_valid(node=homes[vm.id], luns=tuple(volumes[key].id for key in vm.luns or ("",) if key in volumes))
            for vm in replicas
        )
        groups = (on_nodes(group, standby.node_ids) for group in self.design.groups if group.vm in homes)
        clustered = () if is_single_host(standby) else tuple(groups)
        return standby.evolve(vms=(*standby.vms, *vms), groups=(*standby.groups, *clustered))

    @cached_property
    def replicated(self) -> tuple[VirtualMachine, ...]:
        return replicated_vms(self.design)

    @cached_property
    def has_path(self) -> bool:
        """Whether a link carries replication between the nodes of the two sites while nothing has failed."""
        if not replica_links(self.design):
            return False
        ends = (self.primary.node_ids, self.standby.node_ids)
        return any(all(end.intersection(nodes) for end in ends) for nodes in partitions(self.design, Down()))

    @property
    def copied(self) -> tuple[VirtualMachine, ...]:
        """The replicated VMs whose replica exists. Without a path, not even the first copy has been made."""
        return self.replicated if self.replicated and self.has_path else ()

    @cached_property
    def recovered(self) -> tuple[VirtualMachine, ...]:
        """The replicated VMs that are started after a lost site, and moved by a planned failover."""
        return tuple(vm for vm in self.replicated if not is_from_backup(self.design, vm))

    @cached_property
    def moves_subnet(self) -> bool:
        """Whether the VMs keep their addresses in a subnet that is at one site at a time, and moves whole (S440)."""
        if self.settings.changes_addresses:
            return False
        vm_networks = [network for network in self.design.networks if network.is_for_vms]
        if not vm_networks:
            vm_networks = [network for network in self.design.networks if NetworkRole.CLIENT in network.roles]
        return not vm_networks or not all(map(self._is_bridged, vm_networks))

    def _is_bridged(self, network: Network) -> bool:
        """Whether the network is one subnet at both sites. A link that names no network carries all."""
        links = self.design.network_links
        return network.stretched and any(network.id in link.networks or not link.networks for link in links)

    @property
    def joins_arrays(self) -> bool:
        """Whether the product could be the arrays' own."""
        return self.settings.product is ReplicaProduct.OTHER and len({array.site for array in self.design.arrays}) > 1

    @property
    def copies_volumes(self) -> bool:
        """Whether the arrays replicate, so that the standby's hosts know nothing of the VMs until a failover."""
        return self.settings.by_arrays and self.joins_arrays

    @property
    def are_built_alike(self) -> bool:
        """Whether the standby takes the primary's steps, up to those for its VMs."""
        kinds = {(is_single_host(cluster), bool(cluster.arrays)) for cluster in (self.primary, self.standby)}
        return len(kinds) == 1 and not self.copies_volumes

    def broker_name(self, cluster: Design) -> str:
        """Return the name of the cluster's Replica Broker, or that of a single host, which needs none (S272)."""
        if is_single_host(cluster):
            return cluster.nodes[0].name
        cluster_names = [self.design.cluster.name, self.settings.standby_name]
        node_names = [node.name for node in self.design.nodes]
        vm_names = [vm.network_name or vm.name for vm in self.design.vms]
        taken = map(computer_name, cluster_names + node_names + vm_names)
        stems = (name.partition(".")[0] for name in cluster_names)
        at_primary, at_standby = unique_names(stems, taken, suffix=_BROKER_SUFFIX, longest=NETBIOS_LENGTH, joint="")
        return at_standby if cluster.node_ids <= self.standby.node_ids else at_primary

    def standby_partners(self, vm: VirtualMachine) -> list[VirtualMachine]:
        """Return the standby's own VMs that provide the same service as this VM of the primary."""
        service = vm.service.strip()
        return [other for other in self.standby.vms if other.service.strip() == service] if service else []

    def cluster_of(self, node_id: str) -> Design:
        return self.standby if node_id in self.standby.node_ids else self.primary

    def _volumes(self, standby: Design) -> dict[str, LunPair]:
        """Return the standby's volume for each volume of the primary; the empty key stands for a host's own disks."""
        if not (stores := standby.pools or standby.arrays):
            return {}
        disks, used = disks_gib(self.design), defaultdict[str, Counter[float]](Counter)
        growth = self.design.planned_growth_percent
        for vm in self.replicated:
            factor = (1 + history_share(self.design, vm)) * (100 + growth) / VOLUME_FILL_PERCENT
            for key in vm.luns or ("",):
                used[key][factor] += ceil(disks[vm.id] / max(len(vm.luns), 1))
        volumes, taken = {}, set(self.design.by_id)
        stems = {lun.id: f"{lun.name[:110]}-Replica" for lun in self.design.luns} | {"": "Replica"}
        keys = [key for key in stems if key in used]
        names = unique_names((stems[key] for key in keys), (lun.name for lun in self.design.luns), longest=120)
        for key, name in zip(keys, names, strict=True):
            needed_gib = sum(gib * factor for factor, gib in used[key].items())
            size_gib = min(max(ceil(needed_gib / 10), 1) * 10, 1 << 30)
            source = self.design.lun(key) if key and self.copies_volumes else None
            wanted = f"{key[:50] or 'lun'}-replica"
            taken.add(lun_id := next_id(f"{wanted}-", taken) if wanted in taken else wanted)
            volumes[key] = LunPair(
                id=lun_id,
                name=source.name if source else name,
                r1=LunCopy(array=stores[0].id, size_gib=source.r1.size_gib if source else size_gib),
                csv=not is_single_host(standby),
            )
        return volumes


@memoize(same=is_)
def clusters_of(design: Design) -> Clusters:
    return Clusters(design, design.replica or ReplicaSettings())


def each_cluster(design: Design) -> tuple[Design, ...]:
    """Return the design itself if it is one cluster; otherwise the primary and the standby."""
    if design.replica is None:
        return (design,)
    clusters = clusters_of(design)
    return clusters.primary, clusters.standby


def is_single_host(cluster: Design) -> bool:
    """Whether one of the two derived designs is a host without a cluster."""
    return len(cluster.nodes) == 1


def has_only_single_hosts(design: Design) -> bool:
    """Whether the design is one host, or one at each site, and so has no cluster."""
    return not design.is_stretched and all(len(cluster.nodes) <= 1 for cluster in each_cluster(design))


def voting_clusters(design: Design) -> tuple[Design, ...]:
    """Return the clusters that have a quorum to count: those with nodes, except single hosts."""
    least = 1 if design.replica is None else 2
    return tuple(cluster for cluster in each_cluster(design) if len(cluster.nodes) >= least)


def used_witness_paths(design: Design) -> tuple[WitnessPath, ...]:
    """Return the paths to order and draw. A single host beside a cluster has no witness, and so no path."""
    hosts = {host.nodes[0].site for host in each_cluster(design) if design.replica and is_single_host(host)}
    return tuple(path for path in live_witness_paths(design) if path.site not in hosts)


def local_pools(design: Design) -> list[tuple[Design, StoragePool]]:
    """Return each pool that holds all storage of a cluster within one site, with that cluster."""
    return [
        (cluster, pool)
        for cluster in each_cluster(design)
        for pool in cluster.pools
        if {node.site for node in cluster.nodes} == {pool.site} and len(cluster.pools) == 1
    ]


def _homes(whole: Design, standby: Design, replicas: Iterable[VirtualMachine]) -> Mapping[str, str]:
    """Give each replica, largest first, the node that is then least full among those with enough processors.

    A node without an anti-affinity partner goes first if it has the memory.
    """
    residents = {node.id: [vm.id for vm in standby.vms_on(node.id)] for node in standby.nodes}
    held = {node.id: sum(vm.memory.startup_mib for vm in standby.vms_on(node.id)) for node in standby.nodes}
    in_order = sorted(standby.nodes, key=lambda node: natural_key(node.id))
    sizes = [(node.id, node.logical_processors, max(node.available_mib, 1)) for node in in_order]
    homes = {}
    for vm in sorted(replicas, key=lambda vm: (-vm.memory.startup_mib, natural_key(vm.id))):
        able = [size for size in sizes if size[1] >= vm.vcpus] or sizes
        fill = {node_id: (held[node_id] + vm.memory.startup_mib) / mib for node_id, _, mib in able}
        with_room = [node_id for node_id in fill if fill[node_id] <= 1] if vm.id in whole.kept_apart else ()
        apart = [node_id for node_id in with_room if not whole.partners_among(vm.id, residents[node_id])]
        homes[vm.id] = min(apart or fill, key=fill.__getitem__)
        residents[homes[vm.id]].append(vm.id)
        held[homes[vm.id]] += vm.memory.startup_mib
    return homes


def on_nodes(group: ResourceGroup, node_ids: frozenset[str]) -> ResourceGroup:
    def local(owners: tuple[str, ...]) -> tuple[str, ...]:
        return tuple(filter(node_ids.__contains__, owners))

    changed = group.with_hosts(local).with_valid(
        preferred_owners=local(group.preferred_owners),
        possible_owners=local(group.possible_owners) or tuple(sorted(node_ids)),
        cluster_enabler_resource=False,
        disk_depends_on_enabler=False,
        policy=None,
    )
    return group if changed == group else changed


class _Site:
    """Cuts the elements of one site out of the whole design, and drops their references to the other site."""

    def __init__(self, whole: Design, sites: tuple[Site, ...], name: str, *, is_standby: bool) -> None:
        self._whole = whole
        self._sites = sites
        self._name = name
        self._is_standby = is_standby
        self._site_ids = {site.id for site in sites}
        self._home = next((site.id for site in sites if site.role is not SiteRole.THIRD), None)
        self._nodes = tuple(node for node in whole.nodes if node.site in self._site_ids)
        self._arrays = tuple(array for array in whole.arrays if array.site in self._site_ids)
        self._switches = tuple(switch for switch in whole.switches if switch.site in self._site_ids)
        self._node_ids = frozenset(node.id for node in self._nodes)
        self._array_ids = {array.id for array in self._arrays}
        self._switch_ids = {switch.id for switch in self._switches}
        self._is_host = len(self._nodes) == 1

    def design(self) -> Design:
        whole = self._whole
        pools = tuple(pool for pool in whole.pools if pool.site in self._site_ids)
        store_ids = self._array_ids | {pool.id for pool in pools}
        luns = tuple(self._lun(lun) for lun in whole.luns if lun.r1.array in store_ids)
        vms = self._vms({lun.id for lun in luns})
        vm_ids = {vm.id for vm in vms}
        witness = self._witness(vm_ids)
        return Design(
            id=whole.id,
            label=whole.label,
            sites=self._own_sites(witness),
            nodes=tuple(map(self._node, self._nodes)),
            arrays=self._arrays,
            pools=pools,
            luns=luns,
            vms=vms,
            groups=self._groups(vm_ids),
            networks=tuple(map(self._network, networks_at(whole, self._home or ""))),
            switches=tuple(map(self._switch, self._switches)),
            san_links=self._san_links(),
            witness=witness,
            witness_paths=self._witness_paths(witness),
            cluster=self._cluster(witness),
            layout=Layout(),
            network_layout=whole.network_layout,
            san=whole.san,
            is_today=whole.is_today,
        )

    def _node(self, node: Node) -> Node:
        """A node with a cable to the other site keeps only the ports on its own site's switches."""
        if all(port.switch is None or port.switch in self._switch_ids for port in node.ports):
            return node
        return node.evolve(ports=tuple(port for port in node.ports if port.switch in self._switch_ids))

    def _switch(self, switch: Switch) -> Switch:
        return switch if switch.peer in self._switch_ids else switch.evolve(peer=None)

    def _san_links(self) -> tuple[SanLink, ...]:
        own = (link for link in self._whole.san_links if link.node in self._node_ids and link.array in self._array_ids)
        return tuple(link.evolve(carried_by=None) for link in own)

    def _vms(self, lun_ids: set[str]) -> tuple[VirtualMachine, ...]:
        """Return the VMs on the site's nodes, without their volumes at the other site."""
        vms = []
        for vm in self._whole.vms:
            if vm.node not in self._node_ids:
                continue
            if lun_ids.issuperset(vm.luns):
                vms.append(vm)
            else:
                vms.append(vm.evolve(luns=tuple(lun_id for lun_id in vm.luns if lun_id in lun_ids)))
        return tuple(vms)

    def _groups(self, vm_ids: set[str]) -> tuple[ResourceGroup, ...]:
        if self._is_host:
            return ()
        groups = (group for group in self._whole.groups if group.vm in vm_ids)
        return change_by_class(groups, lambda group: on_nodes(group, self._node_ids))

    def _lun(self, lun: LunPair) -> LunPair:
        return lun.evolve(r2=None, writable=None, consistency_group=None, csv=lun.csv and not self._is_host)

    def _network(self, network: Network) -> Network:
        has_second_subnet = self._is_standby and not network.stretched
        subnet = network.secondary_subnet if has_second_subnet else network.subnet
        return network.evolve(subnet=subnet, secondary_subnet="", stretched=True)

    def _witness(self, vm_ids: set[str]) -> Witness | None:
        """Keep a disk on the cluster's own array. The standby's share is never at the site that it stands in for."""
        whole, witness = self._whole, self._whole.witness
        if witness is None or self._is_host or self._home is None:
            return None
        if not self._is_standby:
            witness = witness.evolve(site=whole.share_site)
        if witness.hosted_by not in self._node_ids | vm_ids:
            witness = witness.evolve(hosted_by=None)
        if witness.kind is WitnessKind.DISK:
            arrays = [array.id for array in self._arrays]
            array = witness.array if witness.array in arrays else next(iter(arrays), None)
            return witness.evolve(array=array, site=None, mirrored=False)
        witness = witness.evolve(array=None)
        if self._is_standby and witness.site is not None and whole.site(witness.site).role is not SiteRole.THIRD:
            return witness.evolve(site=self._home, address="")
        return witness.evolve(address="") if self._is_standby else witness

    def _own_sites(self, witness: Witness | None) -> tuple[Site, ...]:
        """The site of a file share is a third site to this cluster, even if it is the other cluster's."""
        own = (site.evolve(role=SiteRole.PRIMARY) if site.id == self._home else site for site in self._sites)
        if witness is None or witness.site is None or witness.site in self._site_ids:
            return tuple(own)
        return (*own, self._whole.site(witness.site).evolve(role=SiteRole.THIRD))

    def _witness_paths(self, witness: Witness | None) -> tuple[WitnessPath, ...]:
        """A share at the other cluster's site is reached over the links between the two."""
        whole = self._whole
        if witness is None or self._home is None or witness.kind is WitnessKind.DISK or witness.site == self._home:
            return ()
        if witness.site is not None and whole.site(witness.site).role is not SiteRole.THIRD:
            return tuple(
                WitnessPath(id=link.id, name=link.name, site=self._home, rtt_us=link.rtt_us)
                for link in replica_links(whole)
            )
        return tuple(path for path in whole.witness_paths if path.site == self._home)

    def _cluster(self, witness: Witness | None) -> ClusterSettings:
        cluster = self._whole.cluster
        mode = QuorumMode.NODE_MAJORITY if witness is None else cluster.quorum.mode
        addresses = cluster.access_point.address.split(", ")
        return cluster.evolve(
            name=self._name,
            replica=None,
            enabler=cluster.enabler.evolve(product=EnablerProduct.NONE),
            quorum=cluster.quorum.evolve(mode=mode, preferred_site=None, core_group_site=None),
            access_point=cluster.access_point.evolve(address=[*addresses, ""][self._is_standby]),
            metro_witness=False,
        )


def is_plain_host(design: Design) -> bool:
    """Whether a site's only node runs Hyper-V without a cluster."""
    return design.is_single_site and is_single_host(design) and not design.groups


def name_of(cluster: Design) -> str:
    """Return the name of the cluster, or that of the single host."""
    return cluster.nodes[0].name if is_plain_host(cluster) else cluster.cluster.name
