"""A route that the user draws between two sites with switches is LAN A or LAN B, as in a generated design.

Compare matches the variants' failures by id, so a route that was deleted and drawn again must get its id back.
"""

from designer.editing.support.naming import names_in
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.planning.blueprint import LAN
from designer.planning.network.by_architecture import networking_of

_ID_BY_ROUTE = {"A": LAN, "B": f"{LAN}-b"}


def as_usual_route(design: Design, link: NetworkLink) -> NetworkLink:
    """Give a new link the id, name and route of LAN A or LAN B, whichever is free first.

    A link that is no route between switches stays as it is. One that was named after a renamed route keeps that name.
    """
    routes = networking_of(design).cluster_routes(design.evolve(network_links=(*design.network_links, link)))
    has_switches = design.switches_in(link.a) and design.switches_in(link.b)
    if link not in routes or not has_switches:
        return link
    taken_routes = {other.route for other in design.network_links}
    for route, link_id in _ID_BY_ROUTE.items():
        usual_name = f"LAN {route}"
        if route in taken_routes or link_id in design.by_id or usual_name in names_in(design):
            continue
        name = usual_name if link.name in {"LAN", "LAN 2"} else link.name
        return link.evolve(id=link_id, name=name, route=route)
    return link
