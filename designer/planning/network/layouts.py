"""Give a design one of the three network layouts: switches, ports, VLANs and two routes (docs/networks.md)."""

from designer.base.record import record
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import Network, NetworkLink, NetworkRole, Rdma
from designer.model.node import Nic, Node
from designer.model.site import Site, SiteRole
from designer.model.switch import NetworkLayout, Port, Switch, Teaming
from designer.planning.sizing.hardware import hardware_of
from designer.storage.lookup import kinds_of

_JUMBO = 9000
_SIDES = ("a", "b")
_TEAMING = {
    Era.W2008R2: Teaming.VENDOR,
    Era.W2008R2SP1: Teaming.VENDOR,
    Era.W2012: Teaming.LBFO,
    Era.W2012R2: Teaming.LBFO,
}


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
_REPLICATION = _network("replication", "Replication", 40, NetworkRole.REPLICATION)
_REPLICATION_B = _network("replication-b", "Replication B", 41, NetworkRole.REPLICATION)
_STORAGE = (
    _network("storage-a", "Storage A", 711, NetworkRole.STORAGE).evolve(rdma=Rdma.ROCE),
    _network("storage-b", "Storage B", 712, NetworkRole.STORAGE).evolve(rdma=Rdma.ROCE),
)


@record
class _Traffic:
    """The networks on the team, and those on ports of their own: in pairs, one for each switch."""

    teamed: tuple[Network, ...]
    separate: tuple[Network, ...] = ()


def suitable_layout(design: Design) -> NetworkLayout:
    """Return the layout for the design's storage: ports of its own for what the nodes mirror or replicate."""
    by_nodes = any(kind.replicates_by_nodes or not kind.has_arrays for kind in kinds_of(design))
    return NetworkLayout.SEPARATE_STORAGE if by_nodes else NetworkLayout.CONVERGED


def with_network(design: Design, layout: NetworkLayout) -> Design:
    """Return the design with this layout. Networks and switches that it has keep their settings."""
    traffic = _traffic(design, layout)
    usual = {network.id: network for network in (*traffic.teamed, *traffic.separate, _VMS)}
    networks = tuple(_kept_network(design, network) for network in sorted(usual.values(), key=lambda n: n.vlan or 0))
    needs_pfc = any(network.rdma is Rdma.ROCE for network in networks)
    sites = [site for site in design.sites if site.role is not SiteRole.THIRD]
    switches = {site.id: _switches(design, site, pfc=needs_pfc) for site in sites}
    return design.evolve(
        network_layout=layout,
        networks=networks,
        switches=tuple(switch for pair in switches.values() for switch in pair),
        nodes=tuple(_cabled(node, traffic, switches.get(node.site, ())) for node in design.nodes),
        network_links=_routes(design, networks, switches),
    )


def _traffic(design: Design, layout: NetworkLayout) -> _Traffic:
    kinds = kinds_of(design)
    storage = _STORAGE if any(not kind.has_arrays for kind in kinds) else ()
    replication = (_REPLICATION, _REPLICATION_B) if any(kind.replicates_by_nodes for kind in kinds) else ()
    cluster = (_CLUSTER, _MIGRATION)
    if layout is NetworkLayout.CONVERGED:
        return _Traffic((_MANAGEMENT, *cluster, *replication[:1], *storage))
    if layout is NetworkLayout.SEPARATE_ALL:
        twins = () if storage or replication else (_MIGRATION_B, _CLUSTER_B)
        return _Traffic((_MANAGEMENT,), (*cluster, *twins, *storage, *replication))
    if storage:
        return _Traffic((_MANAGEMENT, *cluster, *replication[:1]), storage)
    return _Traffic((_MANAGEMENT, *cluster), replication) if replication else _Traffic((_MANAGEMENT,), cluster)


def _kept_network(design: Design, usual: Network) -> Network:
    known = design.find(usual.id)
    if not isinstance(known, Network):
        return usual
    return known if design.network_layout else usual.evolve(subnet=known.subnet, stretched=known.stretched)


def _switches(design: Design, site: Site, *, pfc: bool) -> tuple[Switch, ...]:
    known = tuple(switch for switch in design.switches if switch.site == site.id)
    if len(known) == len(_SIDES):
        return tuple(switch.evolve(pfc=switch.pfc or pfc) for switch in known)
    letter = "p" if site.role is SiteRole.PRIMARY else "s"
    return tuple(
        Switch(
            id=f"switch-{letter}-{side}",
            name=f"Switch {letter.upper()}-{side.upper()}",
            site=site.id,
            pfc=pfc,
            peer=f"switch-{letter}-{other}",
        )
        for side, other in zip(_SIDES, reversed(_SIDES), strict=True)
    )


def _cabled(node: Node, traffic: _Traffic, switches: tuple[Switch, ...]) -> Node:
    """Cable odd ports to the first switch and even ports to the second, from two different cards."""
    rate = max((nic.rate_mbit for nic in node.nics), default=hardware_of(node.os).nic_mbit)
    ports = tuple(
        Port(
            name=f"NIC{at + 1}",
            switch=switches[at % 2].id if switches else None,
            rate_mbit=rate,
            card=at % 2 + 1,
            teamed=at < 2,
        )
        for at in range(2 + len(traffic.separate))
    )
    own = {network.id: port.name for network, port in zip(traffic.separate, ports[2:], strict=True)}
    own = {network.id: port.name for network, port in zip(_STORAGE, ports, strict=False)} | own
    addresses = {nic.network: nic.address for nic in node.nics}
    nics = tuple(
        Nic(network=network.id, rate_mbit=rate, address=addresses.get(network.id, ""), port=own.get(network.id, ""))
        for network in (*traffic.teamed, *traffic.separate)
    )
    return node.evolve(ports=ports, nics=nics, teaming=_TEAMING.get(node.os, Teaming.SET))


def _routes(
    design: Design, networks: tuple[Network, ...], switches: dict[str, tuple[Switch, ...]]
) -> tuple[NetworkLink, ...]:
    """Join like switches of the two sites by a route each. Other links carry what they can of their networks."""
    ids = tuple(network.id for network in networks)
    between = [link for link in design.network_links if {link.a, link.b} == switches.keys()]
    if len(between) == 1:
        first = between[0]
        between = [
            first.evolve(name=f"{first.name} A", route=first.route or "A"),
            first.evolve(id=f"{first.id}-b", name=f"{first.name} B", route="B"),
        ]
    routes = {
        link.id: link.evolve(networks=ids, switches=(switches[link.a][at % 2].id, switches[link.b][at % 2].id))
        for at, link in enumerate(between)
    }
    others = (link for link in design.network_links if link.id not in routes)
    return (*routes.values(), *(link.evolve(networks=tuple(n for n in link.networks if n in ids)) for link in others))
