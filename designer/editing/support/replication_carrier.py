"""Move a replication link between the routes and circuits of its own (docs/networks.md)."""

from designer.editing.support.lookups import with_element
from designer.infrastructure.topology.carriers import as_carried, is_on_routes, joins_arrays_by_ethernet, sites_of
from designer.model.design import Design
from designer.model.link import IP_PROTOCOLS, LinkProtocol, NetworkLink, NetworkRole, ReplicationLink


def with_carrier(design: Design, link_id: str, *, on_routes: bool) -> Design | None:
    """Return the design with the link on the routes, or off them; None if it cannot be carried that way.

    The routes gain or lose the replication networks. A link that leaves them keeps their latency and distance.
    """
    link = design.find(link_id)
    if not isinstance(link, ReplicationLink) or link.protocol not in IP_PROTOCOLS:
        return None
    if not all(map(design.switches_in, sites := sites_of(design, link))):
        return None
    if is_on_routes(design, link) == on_routes:
        return design
    routes = [route for route in design.network_links if {route.a, route.b} == {*sites}]
    if on_routes and link.protocol is LinkProtocol.FCIP:  # its gateways are attached to a single link
        return with_element(design, link.evolve(carried_by=routes[0].id)) if routes else None
    carried = as_carried(design, link)
    link = link.evolve(carried_by=None, rtt_us=carried.rtt_us, distance_km=carried.distance_km)
    link = link.evolve(shares_routes=on_routes and joins_arrays_by_ethernet(design, link))
    changed = with_element(design, link, *(_carrying(design, route, replication=on_routes) for route in routes))
    return changed if is_on_routes(changed, link) == on_routes else None


def _carrying(design: Design, route: NetworkLink, *, replication: bool) -> NetworkLink:
    """Add or remove the replication networks. One that has other roles too is never removed."""
    listed = route.networks or tuple(network.id for network in design.networks)
    if replication:
        own = (network.id for network in design.networks if NetworkRole.REPLICATION in network.roles)
        return route.evolve(networks=tuple(dict.fromkeys((*listed, *own))))
    return route.evolve(
        networks=tuple(key for key in listed if design.network(key).roles != (NetworkRole.REPLICATION,))
    )
