"""The networks of each layout, and which of them share the team. VLAN numbers are examples (docs/networks.md).

The storage VLANs, 711 and 712, are those of Network ATC. Default names are English in every language, since they
become the names of adapters in Windows.
"""

from collections.abc import Collection, Set

from msgspec import Struct

from designer.base.ids import next_id
from designer.infrastructure.storage.lookup import kind_for, kinds_of
from designer.infrastructure.topology.site_networks import is_needed_at
from designer.model.defaults.names import unique_names
from designer.model.design import Design
from designer.model.link import Network, NetworkRole, Rdma, SanProtocol
from designer.model.note import remaining_waivers
from designer.model.switch import NetworkLayout
from designer.planning.network.vm_networks import guest_vlans, vlan_avoiding

_JUMBO = 9000
_FIRST_OTHER_VLAN = 200
_PLAIN_NAMES = frozenset({"Client", "Heartbeat"})
"""Default names in a design without a layout, which give way to the layout's."""


def _network(key: str, name: str, vlan: int, *roles: NetworkRole) -> Network:
    return Network(id=f"net-{key}", name=name, roles=roles, vlan=vlan, mtu=_JUMBO)


_MANAGEMENT = _network("client", "Management", 10, NetworkRole.CLIENT, NetworkRole.MANAGEMENT).evolve(
    gateway=True, mtu=1500
)
_VMS = _network("vms", "VMs", 100, NetworkRole.VM).evolve(mtu=1500)
_CLUSTER = _network("heartbeat", "Cluster", 20, NetworkRole.HEARTBEAT, NetworkRole.CSV)
_CLUSTER_B = _network("heartbeat-b", "Cluster B", 21, NetworkRole.HEARTBEAT, NetworkRole.CSV)
_MIGRATION = _network("migration", "Live Migration", 30, NetworkRole.LIVE_MIGRATION)
_MIGRATION_B = _network("migration-b", "Live Migration B", 31, NetworkRole.LIVE_MIGRATION)
_REPLICATION = (
    _network("replication", "Replication A", 40, NetworkRole.REPLICATION),
    _network("replication-b", "Replication B", 41, NetworkRole.REPLICATION),
)
_STORAGE = (
    _network("storage-a", "Storage A", 711, NetworkRole.STORAGE).evolve(rdma=Rdma.ROCE),
    _network("storage-b", "Storage B", 712, NetworkRole.STORAGE).evolve(rdma=Rdma.ROCE),
)
_ISCSI = (_network("iscsi-a", "iSCSI A", 50, NetworkRole.ISCSI), _network("iscsi-b", "iSCSI B", 51, NetworkRole.ISCSI))
OF_STORAGE = frozenset({NetworkRole.STORAGE, NetworkRole.ISCSI})
"""The roles of networks that cross between the sites exactly where the storage needs them to."""


class Needs(Struct, frozen=True):
    """The storage traffic that passes the nodes' adapters: that of a pool, of Storage Replica, and of iSCSI.

    With ``far_targets``, iSCSI also leads to the other site's array. ``pool_sites`` have a pool of their own, so
    that the needs differ once another site gains one.
    """

    storage: bool
    replication: bool
    iscsi: bool = False
    far_targets: bool = False
    two_clusters: bool = False
    pool_sites: frozenset[str] = frozenset()

    @property
    def is_routed(self) -> bool:
        """Whether host networks have a subnet at each site, as Microsoft demands for a pool at each (S240)."""
        return self.two_clusters or (self.storage and self.replication)


class LayoutNetworks(Struct, frozen=True):
    """The networks on the team, on ports of their own (in pairs, one for each switch), and without an adapter."""

    teamed: tuple[Network, ...] = ()
    separate: tuple[Network, ...] = ()
    guests: tuple[Network, ...] = ()

    @property
    def by_id(self) -> dict[str, Network]:
        return {network.id: network for network in (*self.teamed, *self.separate, *self.guests)}

    def at(self, design: Design, site_id: str) -> LayoutNetworks:
        """Leave the site's nodes without adapters for the other site's storage."""
        foreign = [network for network in self.by_id.values() if not is_needed_at(design, network, site_id)]
        teamed, separate = (tuple(net for net in part if net not in foreign) for part in (self.teamed, self.separate))
        return LayoutNetworks(teamed, separate, (*self.guests, *foreign))


def default_networks(*, csv: bool = False) -> tuple[Network, ...]:
    """Return the default networks: client, heartbeat and live migration."""
    heartbeat = (NetworkRole.HEARTBEAT, NetworkRole.CSV) if csv else (NetworkRole.HEARTBEAT,)
    return (
        Network(id="net-client", name="Client", roles=(NetworkRole.CLIENT, NetworkRole.MANAGEMENT), gateway=True),
        Network(id="net-heartbeat", name="Heartbeat", roles=heartbeat),
        Network(id="net-migration", name="Live Migration", roles=(NetworkRole.LIVE_MIGRATION,)),
    )


def needs_of(design: Design) -> Needs:
    """Go by the volumes; while there are none, by the chosen platform, or else by the networks that exist."""
    kinds = list(kinds_of(design)) or ([kind_for(design.platform.product)] if design.platform else [])
    roles = {role for network in design.networks for role in network.roles}
    if kinds or design.replica:
        storage, replication = any(not k.has_arrays for k in kinds), any(k.replicates_by_nodes for k in kinds)
    else:
        storage, replication = bool(design.pools) or NetworkRole.STORAGE in roles, NetworkRole.REPLICATION in roles
    pool_sites = frozenset(pool.site for pool in design.pools if pool.site)
    storage |= bool(pool_sites)
    iscsi = design.san is SanProtocol.ISCSI and (not storage or bool(design.replica and design.arrays))
    far = (design.node(link.node).site != design.array(link.array).site for link in design.san_links)
    return Needs(storage, replication, iscsi, iscsi and any(far), design.replica is not None, pool_sites)


def networks_for(design: Design, layout: NetworkLayout) -> LayoutNetworks:
    """Return the layout's networks. The design's own are used where id or role match; new ones take free ids."""
    usual = _usual_networks(needs_of(design), layout)
    matches = _matches(design, usual.by_id.values())
    names = {getattr(element, "name", "") for element in (*design.networks, *design.network_links)}
    guests = guest_vlans(design)
    vlans = {network.vlan for network in design.networks} | guests

    def settled(network: Network) -> Network:
        known = matches.get(network.id)
        if known is not None and OF_STORAGE.intersection(network.roles):
            known = known.evolve(stretched=network.stretched)
        if known is not None and (design.network_layout is not None or known.vlan is not None):
            return known
        (name,) = unique_names([network.name], names)
        vlan = take_vlan(vlan_avoiding(network.vlan or _FIRST_OTHER_VLAN, guests), vlans)
        if known is None:
            new_id = next_id(f"{network.id}-", design.by_id) if network.id in design.by_id else network.id
            return network.evolve(id=new_id, name=name, vlan=vlan)
        return known.evolve(
            name=name if known.name in _PLAIN_NAMES else known.name,
            roles=tuple(dict.fromkeys((*known.roles, *network.roles))),
            vlan=vlan,
            mtu=max(known.mtu, network.mtu),
            stretched=known.stretched and (network.stretched or is_addressed(design, known)),
        )

    return LayoutNetworks(*(tuple(map(settled, part)) for part in (usual.teamed, usual.separate, usual.guests)))


def is_generated(network: Network) -> bool:
    """Whether a layout made the network for traffic that another layout or product does not have."""
    optional = (_CLUSTER_B, _MIGRATION_B, *_REPLICATION, *_STORAGE, *_ISCSI)
    return network.id.startswith(tuple(usual.id for usual in optional))


def is_addressed(design: Design, network: Network) -> bool:
    """Whether a subnet or an address has been entered for the network."""
    nics = (nic for node in design.nodes for nic in node.nics if nic.network == network.id)
    return bool(network.subnet or network.secondary_subnet) or any(nic.address for nic in nics)


def with_vlans(networks: Collection[Network], taken: Collection[int] = ()) -> tuple[Network, ...]:
    """Give each untagged network a free VLAN, since they all share the team."""
    vlans = {network.vlan for network in networks}.union(taken)
    return tuple(
        network if network.vlan else network.evolve(vlan=take_vlan(_FIRST_OTHER_VLAN, vlans)) for network in networks
    )


def _usual_networks(needs: Needs, layout: NetworkLayout) -> LayoutNetworks:
    """ISCSI has ports of its own in every layout, after the others."""
    usual = _cluster_networks(needs, layout)
    iscsi = tuple(network.evolve(stretched=needs.far_targets) for network in _ISCSI) if needs.iscsi else ()
    teamed, separate = (
        tuple(network.evolve(stretched=False) if needs.is_routed else network for network in networks)
        for networks in (usual.teamed, usual.separate)
    )
    guests = tuple(network.evolve(stretched=not needs.two_clusters) for network in usual.guests)
    return LayoutNetworks(teamed, (*separate, *iscsi), guests)


def _cluster_networks(needs: Needs, layout: NetworkLayout) -> LayoutNetworks:
    # Pools that Storage Replica joins keep their own traffic at their site.
    storage = tuple(network.evolve(stretched=not needs.replication) for network in _STORAGE) if needs.storage else ()
    replication = _REPLICATION if needs.replication else ()
    on_team = replication if needs.is_routed else replication[:1]  # one virtual adapter for each port (S240)
    cluster = (_CLUSTER, _MIGRATION)
    if layout is NetworkLayout.CONVERGED:
        return LayoutNetworks((_MANAGEMENT, *cluster, *on_team, *storage), (), (_VMS,))
    if layout is NetworkLayout.SEPARATE_ALL:
        twins = () if storage or replication else (_MIGRATION_B, _CLUSTER_B)
        return LayoutNetworks((_MANAGEMENT,), (*cluster, *twins, *storage, *replication), (_VMS,))
    if storage:
        return LayoutNetworks((_MANAGEMENT, *cluster, *on_team), storage, (_VMS,))
    if replication or needs.iscsi:
        return LayoutNetworks((_MANAGEMENT, *cluster), replication, (_VMS,))
    return LayoutNetworks((_MANAGEMENT,), cluster, (_VMS,))


def _matches(design: Design, usual: Collection[Network]) -> dict[str, Network]:
    """Map the usual ids to the design's networks: by id, and then by the first role."""
    left = {network.id: network for network in design.networks}
    matches = {network.id: left.pop(network.id) for network in usual if network.id in left}
    for network in usual:
        alike = next((other for other in left.values() if network.roles[0] in other.roles), None)
        if network.id not in matches and alike is not None:
            matches[network.id] = left.pop(alike.id)
    return matches


def take_vlan(wanted: int, taken: set[int | None]) -> int:
    while wanted in taken:
        wanted = wanted % 4094 + 1
    taken.add(wanted)
    return wanted


def forgetting(design: Design, gone: Set[str]) -> Design:
    """Drop the references that notes, waivers and VMs have to networks or switches."""
    if not gone:
        return design
    return design.evolve(
        notes=tuple(note.evolve(about=None) if note.about in gone else note for note in design.notes),
        waivers=remaining_waivers(design.waivers, design.by_id.keys() - gone),
        vms=tuple(
            vm.evolve(migration_networks=tuple(key for key in vm.migration_networks if key not in gone))
            if vm.migration_networks
            else vm
            for vm in design.vms
        ),
    )
