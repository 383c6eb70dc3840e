"""Single hosts have no cluster networks, and no way to an array unless their site has one."""

from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.node import Nic, Node
from designer.model.reference import limits
from designer.planning.network import host_ports
from designer.planning.network.by_architecture import networking_of
from designer.planning.network.switching import with_fitting_pfc
from designer.planning.network.traffic import default_networks, forgetting, networks_for

_OF_CLUSTER = frozenset({NetworkRole.HEARTBEAT, NetworkRole.CSV, NetworkRole.LIVE_MIGRATION, NetworkRole.STORAGE})
_Lacks = dict[str, frozenset[NetworkRole]]
"""For each site with a single host, the roles of the networks that it does without."""


def with_fitting_hosts(before: Design, design: Design) -> Design:
    """Strip single hosts, and equip the nodes of a site that has gained a cluster or an array since ``before``."""
    had, lacks = _lacks(before), _lacks(design)
    if had:
        # Beside a single host, a site without nodes kept no network in use.
        empty_sites = (site.id for site in before.sites if not before.nodes_in(site.id))
        had = {**had, **dict.fromkeys(empty_sites, _OF_CLUSTER | {NetworkRole.ISCSI})}
    grown = {site for site, roles in had.items() if not roles <= lacks.get(site, frozenset())}
    grown &= {node.site for node in design.nodes}
    fitted = _equipped(design, grown) if grown else design
    fitted = _stripped(fitted, lacks) if lacks else fitted
    return design if fitted is design else with_fitting_pfc(design, fitted)


def _lacks(design: Design) -> _Lacks:
    sites = (node.site for node in networking_of(design).single_hosts(design))
    return {site: _OF_CLUSTER if design.arrays_in(site) else _OF_CLUSTER | {NetworkRole.ISCSI} for site in sites}


def _stripped(design: Design, lacks: _Lacks) -> Design:
    def stripped(node: Node) -> Node:
        nics = tuple(nic for nic in node.nics if not lacks[node.site].issuperset(design.network(nic.network).roles))
        idle = {nic.port for nic in node.nics} - {nic.port for nic in nics}
        ports = tuple(port for port in node.ports if port.teamed or port.name not in idle)
        return node.evolve(nics=nics, ports=ports, hbas=node.hbas if design.arrays_in(node.site) else 0)

    def is_idle(network: Network) -> bool:
        return all(lacks.get(node.site, frozenset()).issuperset(network.roles) for node in design.nodes)

    gone = {network.id for network in design.networks if is_idle(network)}
    return forgetting(design, gone).evolve(
        nodes=tuple(stripped(node) if node.site in lacks else node for node in design.nodes),
        networks=tuple(network for network in design.networks if network.id not in gone),
        network_links=tuple(
            link.evolve(networks=tuple(key for key in link.networks if key not in gone))
            for link in design.network_links
        ),
    )


def _equipped(design: Design, sites: set[str]) -> Design:
    layout = design.network_layout and networks_for(design, design.network_layout)
    roles = {role for network in design.networks for role in network.roles}
    usual, networking = default_networks(csv=True), networking_of(design)
    plain = (net.evolve(stretched=net.id in networking.carried(usual)) for net in usual if net.roles[0] not in roles)
    new = tuple(network for network in (layout.by_id.values() if layout else plain) if network.id not in design.by_id)
    networks = (*design.networks, *new)

    def equipped(node: Node) -> Node:
        has_fabric = not (node.id in design.pool_by_node or design.uses_iscsi)
        node = node.evolve(hbas=node.hbas or (limits.MIN_HOST_PATHS.value if has_fabric else 0))
        if layout:
            return host_ports.cabled(node, layout.at(design, node.site), design.switches_in(node.site))
        lacking = {network.id for network in networks if _OF_CLUSTER.issuperset(network.roles)} - {
            n.network for n in node.nics
        }
        added = (Nic(network=key, rate_mbit=host_ports.port_rate_mbit(node)) for key in sorted(lacking))
        return node.evolve(nics=(*node.nics, *added))

    carried = networking.carried(new)
    return design.evolve(
        networks=networks,
        nodes=tuple(equipped(node) if node.site in sites else node for node in design.nodes),
        network_links=tuple(
            link.evolve(networks=(*link.networks, *carried)) if link.networks else link for link in design.network_links
        ),
    )
