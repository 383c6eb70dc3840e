"""The networks of each layout, and which of them share the team. VLAN numbers are examples (docs/networks.md)."""

from collections.abc import Collection

from designer.base.ids import next_id
from designer.base.record import record
from designer.model.design import Design
from designer.model.link import Network, NetworkRole, Rdma
from designer.model.switch import NetworkLayout
from designer.storage.lookup import kind_for, kinds_of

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


@record
class Needs:
    """The storage traffic that passes the nodes' adapters: that of a pool, and that of Storage Replica."""

    storage: bool
    replication: bool


@record
class LayoutNetworks:
    """The networks on the team, those on ports of their own (in pairs, one for each switch), and that of the VMs."""

    teamed: tuple[Network, ...] = ()
    separate: tuple[Network, ...] = ()
    guests: tuple[Network, ...] = ()

    @property
    def by_id(self) -> dict[str, Network]:
        return {network.id: network for network in (*self.teamed, *self.separate, *self.guests)}


def needs_of(design: Design) -> Needs:
    """Go by the volumes; while there are none, by the chosen platform, or else by the networks that exist."""
    kinds = list(kinds_of(design)) or ([kind_for(design.platform.product)] if design.platform else [])
    if kinds:
        return Needs(any(not kind.has_arrays for kind in kinds), any(kind.replicates_by_nodes for kind in kinds))
    roles = {role for network in design.networks for role in network.roles}
    return Needs(bool(design.pools) or NetworkRole.STORAGE in roles, NetworkRole.REPLICATION in roles)


def networks_for(design: Design, layout: NetworkLayout) -> LayoutNetworks:
    """Return the layout's networks. The design's own are used where id or role match; new ones take free ids."""
    usual = _usual_networks(needs_of(design), layout)
    found = _matches(design, usual.by_id.values())
    names = {getattr(element, "name", "") for element in (*design.networks, *design.network_links)}
    vlans = {network.vlan for network in design.networks}

    def settled(network: Network) -> Network:
        known = found.get(network.id)
        if known is not None and NetworkRole.STORAGE in network.roles:
            known = known.evolve(stretched=network.stretched)
        if known is not None and (design.network_layout is not None or known.vlan is not None):
            return known
        name = next_id(f"{network.name} ", names) if network.name in names else network.name
        vlan = _take_vlan(network.vlan or _FIRST_OTHER_VLAN, vlans)
        if known is None:
            new_id = next_id(f"{network.id}-", design.by_id) if network.id in design.by_id else network.id
            return network.evolve(id=new_id, name=name, vlan=vlan)
        return known.evolve(
            name=name if known.name in _PLAIN_NAMES else known.name,
            roles=tuple(dict.fromkeys((*known.roles, *network.roles))),
            vlan=vlan,
            mtu=max(known.mtu, network.mtu),
        )

    return LayoutNetworks(*(tuple(map(settled, part)) for part in (usual.teamed, usual.separate, usual.guests)))


def is_generated(network: Network) -> bool:
    """Whether a layout made the network for traffic that another layout or product does not have."""
    return network.id.startswith(tuple(usual.id for usual in (_CLUSTER_B, _MIGRATION_B, *_REPLICATION, *_STORAGE)))


def with_vlans(networks: Collection[Network]) -> tuple[Network, ...]:
    """Give each untagged network a free VLAN, since they all share the team."""
    vlans = {network.vlan for network in networks}
    return tuple(
        network if network.vlan else network.evolve(vlan=_take_vlan(_FIRST_OTHER_VLAN, vlans)) for network in networks
    )


def _usual_networks(needs: Needs, layout: NetworkLayout) -> LayoutNetworks:
    # Pools that Storage Replica joins keep their own traffic at their site.
    storage = tuple(network.evolve(stretched=not needs.replication) for network in _STORAGE) if needs.storage else ()
    replication = _REPLICATION if needs.replication else ()
    cluster = (_CLUSTER, _MIGRATION)
    if layout is NetworkLayout.CONVERGED:
        return LayoutNetworks((_MANAGEMENT, *cluster, *replication[:1], *storage), (), (_VMS,))
    if layout is NetworkLayout.SEPARATE_ALL:
        twins = () if storage or replication else (_MIGRATION_B, _CLUSTER_B)
        return LayoutNetworks((_MANAGEMENT,), (*cluster, *twins, *storage, *replication), (_VMS,))
    if storage:
        return LayoutNetworks((_MANAGEMENT, *cluster, *replication[:1]), storage, (_VMS,))
    if replication:
        return LayoutNetworks((_MANAGEMENT, *cluster), replication, (_VMS,))
    return LayoutNetworks((_MANAGEMENT,), cluster, (_VMS,))


def _matches(design: Design, usual: Collection[Network]) -> dict[str, Network]:
    """Map the usual ids to the design's networks: by id, and then by the first role."""
    left = {network.id: network for network in design.networks}
    found = {network.id: left.pop(network.id) for network in usual if network.id in left}
    for network in usual:
        alike = next((other for other in left.values() if network.roles[0] in other.roles), None)
        if network.id not in found and alike is not None:
            found[network.id] = left.pop(alike.id)
    return found


def _take_vlan(wanted: int, taken: set[int | None]) -> int:
    while wanted in taken:
        wanted += 1
    taken.add(wanted)
    return wanted
