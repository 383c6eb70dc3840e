"""What carries a replication link, and which links lie in one cable route (docs/networks.md).

In a design with switches, a replication link is traffic on the routes between the sites, or has circuits of its own
between the Ethernet switches or between the Fibre Channel switches. Without switches it is what its fields say.
"""

from collections.abc import Sequence

from designer.model.design import Design
from designer.model.link import LinkProtocol, Network, NetworkLink, NetworkRole, ReplicationLink
from designer.model.node import Node
from designer.model.value_kind import ValueKind

_FIBRE_CHANNEL = frozenset({LinkProtocol.FC, LinkProtocol.FCIP})


def carriers_of(design: Design, link: ReplicationLink) -> tuple[NetworkLink, ...]:
    """Return the IP links that carry this link: the one that it names, or the routes of the replication networks."""
    if link.carrier is not None:
        return tuple(line for line in design.network_links if line.id == link.carrier)
    if not design.switches or link.protocol in _FIBRE_CHANNEL:
        return ()
    networks, sites = _networks_of(design, link), {*sites_of(design, link)}
    routes = tuple(line for line in design.network_links if {line.a, line.b} == sites)
    if not networks:
        return routes if link.shares_routes else ()
    return tuple(line for line in routes if not networks.isdisjoint(line.networks or networks))


def joins_arrays_by_ethernet(design: Design, link: ReplicationLink) -> bool:
    """Whether the link is IP traffic from the arrays' own ports, in a design with switches."""
    return bool(design.switches) and link.protocol not in {*_FIBRE_CHANNEL, LinkProtocol.SMB}


def is_on_routes(design: Design, link: ReplicationLink) -> bool:
    """Whether the link is only traffic on the routes of a design with switches, and so neither bought nor cabled."""
    return bool(design.switches and carriers_of(design, link))


def is_cut_with_routes(design: Design, link: ReplicationLink) -> bool:
    """Whether nothing of the link is left without the routes. Fibre Channel host paths have circuits of their own."""
    has_host_circuits = not design.uses_iscsi and any(path.carried_by == link.id for path in design.san_links)
    return is_on_routes(design, link) and not has_host_circuits


def is_between_fabrics(design: Design, link: ReplicationLink) -> bool:
    """Whether the link's paths are inter-switch links between the Fibre Channel switches of two sites."""
    return link.protocol in _FIBRE_CHANNEL and _has_own_circuits(design, link)


def runs_on_host_fabrics(design: Design, link: ReplicationLink) -> bool:
    """Whether the link ends on the Fibre Channel switches that the nodes use."""
    return is_between_fabrics(design, link) and not design.uses_iscsi


def switch_ends(design: Design, link: ReplicationLink) -> tuple[tuple[str, str], ...]:
    """Return the Ethernet switches at the ends of each path; none unless the link has Ethernet circuits of its own."""
    if link.protocol in _FIBRE_CHANNEL or not _has_own_circuits(design, link):
        return ()
    near, far = (design.switches_in(site) for site in sites_of(design, link))
    return tuple((near[at % len(near)].id, far[at % len(far)].id) for at in range(link.paths))


def sites_of(design: Design, link: ReplicationLink) -> tuple[str, str]:
    return design.site_of(link.a), design.site_of(link.b)


def as_carried(design: Design, link: ReplicationLink, working: Sequence[NetworkLink] | None = None) -> ReplicationLink:
    """Return the link with the bandwidth, latency and paths that its routes, or the ``working`` ones, give it.

    Its own bandwidth is then only an upper limit. Where nodes replicate, so is that of either site's adapters.
    """
    if not design.switches:
        return link
    routes = carriers_of(design, link) if working is None else working
    # A cluster in service owns all its links, and the rate of this one is then only what its routes once gave it.
    is_left_over = design.is_in_service and bool(routes) and ValueKind.BANDWIDTH not in link.set_values
    limits = [] if is_left_over else [link.rate_mbit]
    if link.protocol is LinkProtocol.SMB:
        networks = _networks_of(design, link)
        limits += (sum(mbit_on(node, networks) for node in design.nodes_in(site)) for site in sites_of(design, link))
    if not routes:
        return link.evolve(rate_mbit=min(filter(None, limits)))
    names = {line.route for line in routes}
    return link.evolve(
        rate_mbit=min([sum(line.rate_mbit for line in routes), *filter(None, limits)]),
        rtt_us=max(line.rtt_us for line in routes),
        distance_km=max(line.distance_km for line in routes),
        paths=len({line.route or line.id for line in routes}),
        route=names.pop() if len(names) == 1 else "",
    )


def carried_links(design: Design) -> tuple[ReplicationLink, ...]:
    """Return every replication link :func:`as_carried`. Figures, rules and documents read these."""
    return tuple(as_carried(design, link) for link in design.replication_links)


def carried_mbit(design: Design, link: ReplicationLink) -> int:
    """Return the link's bandwidth, capped by that of the IP link that carries it."""
    carrier = next((line for line in design.network_links if line.id == link.carrier), None)
    return link.rate_mbit if carrier is None else min(link.rate_mbit, carrier.rate_mbit)


def cable_routes(design: Design) -> dict[str, tuple[str, ...]]:
    """Return the ids of the links in each cable route that holds several, by the route's name."""
    own = (link for link in design.replication_links if not carriers_of(design, link))
    links: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *own)
    members: dict[str, tuple[str, ...]] = {}
    for link in links:
        members[link.route] = (*members.get(link.route, ()), link.id)
    return {name: link_ids for name, link_ids in members.items() if name and len(link_ids) > 1}


def management_network(design: Design) -> Network | None:
    """Return the network of the cluster's name and of the arrays' management ports."""
    roles = (NetworkRole.MANAGEMENT, NetworkRole.CLIENT)
    return next((network for role in roles for network in design.networks if role in network.roles), None)


def mbit_on(node: Node, networks: frozenset[str]) -> int:
    """Return the bandwidth of the node's adapters on these networks, which may share ports."""
    nics = [nic for nic in node.nics if nic.network in networks]
    ports = {port for nic in nics for port in node.ports_of(nic)}
    adapters_mbit = sum(map(node.rate_of, nics))
    return min(adapters_mbit, sum(port.rate_mbit for port in ports)) if ports else adapters_mbit


def _has_own_circuits(design: Design, link: ReplicationLink) -> bool:
    if not design.switches:
        return False
    near, far = sites_of(design, link)
    return near != far and bool(design.switches_in(near) and design.switches_in(far)) and not carriers_of(design, link)


def _networks_of(design: Design, link: ReplicationLink) -> frozenset[str]:
    """Return the replication networks. Nodes that have none replicate over the cluster networks."""
    own = frozenset(network.id for network in design.networks if NetworkRole.REPLICATION in network.roles)
    if own or link.protocol is not LinkProtocol.SMB:
        return own
    return frozenset(network.id for network in design.networks if network.is_clustered)
