"""Give a design one of the three network layouts, and let the layout follow edits (docs/networks.md)."""

from collections.abc import Set

from designer.infrastructure.storage.lookup import kind_for
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import NetworkRole, SanProtocol
from designer.model.node import Node
from designer.model.storage.product import StorageProduct
from designer.model.switch import NetworkLayout, Teaming
from designer.planning.network import host_ports, switching
from designer.planning.network.by_architecture import networking_of
from designer.planning.network.san import fitted_to_san, with_supported_san
from designer.planning.network.single_hosts import with_fitting_hosts
from designer.planning.network.traffic import (
    OF_STORAGE,
    LayoutNetworks,
    forgetting,
    is_addressed,
    is_generated,
    needs_of,
    networks_for,
    with_vlans,
)
from designer.planning.network.vm_networks import guest_vlans

_CABLED = ("sites", "nodes", "arrays", "network_links", "replication_links", "san_links")
"""The collections whose elements have cables."""


def layout_for(product: StorageProduct | None, era: Era) -> NetworkLayout:
    """Return the layout that suits a new cluster."""
    has_pool = product is not None and (bool(product.pooled_sites) or not kind_for(product).has_arrays)
    return _suitable({era}, has_pool=has_pool)


def suitable_layout(design: Design) -> NetworkLayout:
    """Return the layout that suits the design's storage and Windows version."""
    return _suitable(design.eras, has_pool=needs_of(design).storage)


def with_network(design: Design, layout: NetworkLayout) -> Design:
    """Return the design with this layout, a pair of switches at each site and two routes.

    A change of layout keeps what was adjusted. Setting the present layout again cables every node and route anew.
    """
    present = design.network_layout
    old = LayoutNetworks() if present is None or present is layout else networks_for(design, present)
    changed = switching.with_switches(_with_networks(design, layout, old), design.by_id)
    changed, networking = _with_ports(design, changed, old, networks_for(changed, layout)), networking_of(design)
    changed = networking.with_routes(changed if old.teamed else switching.without_route_ends(changed, changed.by_id))
    return _fitted(design, networking.with_dns_ttl(switching.with_fitting_pfc(design, changed)))


def with_san(design: Design, protocol: SanProtocol) -> Design:
    """Return the design with this way to its arrays. iSCSI gives a design without switches the suitable layout."""
    changed = with_supported_san(design.evolve(san=protocol))
    if changed.san is SanProtocol.ISCSI and design.network_layout is None:
        return with_network(changed, suitable_layout(design))
    return with_following_network(design, changed)


def without_network(design: Design) -> Design:
    """Remove the switches and ports, and iSCSI with them. Other networks and the links stay."""
    if design.san is SanProtocol.ISCSI:
        design = _on_fibre_channel(design)
    return forgetting(design, {switch.id for switch in design.switches}).evolve(
        network_layout=None,
        switches=(),
        nodes=tuple(host_ports.uncabled(node) if node.ports else node for node in design.nodes),
        network_links=tuple(link.evolve(switches=()) for link in design.network_links),
        replication_links=tuple(link.evolve(shares_routes=False) for link in design.replication_links),
    )


def with_following_network(before: Design, design: Design) -> Design:
    """Extend the layout to whatever changed since ``before``. Applying this twice changes nothing more."""
    layout = design.network_layout
    if layout is None or before.network_layout is None:
        return with_fitting_hosts(before, design)
    if before.switches and not design.switches:
        return without_network(design)
    design = with_supported_san(design)
    if before.network_layout is layout and needs_of(before) != needs_of(design):
        design = _with_other_storage(before, design, layout)
    elif all(getattr(before, name) == getattr(design, name) for name in _CABLED):
        return design if before.switches == design.switches else switching.with_fitting_switches(design)
    return _fitted(before, networking_of(design).with_new_links(before, _with_new_nodes(before, design)))


def _fitted(before: Design, design: Design) -> Design:
    design = switching.with_replication_on_routes(before, fitted_to_san(before, design))
    return switching.with_fitting_switches(with_fitting_hosts(before, design))


def _on_fibre_channel(design: Design) -> Design:
    """Drop the iSCSI networks and give the nodes host adapters, even if the switches have gone already."""
    gone = {network.id for network in design.networks if NetworkRole.ISCSI in network.roles}
    nodes = (node.evolve(nics=tuple(nic for nic in node.nics if nic.network not in gone)) for node in design.nodes)
    networks = tuple(network for network in design.networks if network.id not in gone)
    links = tuple(
        link.evolve(networks=tuple(key for key in link.networks if key not in gone)) for link in design.network_links
    )
    changed = forgetting(design, gone).evolve(
        san=SanProtocol.FC, networks=networks, nodes=tuple(nodes), network_links=links
    )
    return with_fitting_hosts(design, fitted_to_san(design, changed))


def _suitable(eras: Set[Era], *, has_pool: bool) -> NetworkLayout:
    if has_pool:
        return NetworkLayout.SEPARATE_STORAGE
    # Converging needs the teaming and the virtual adapters of Windows itself.
    has_no_teaming = Teaming.VENDOR in map(host_ports.usual_teaming, eras)
    return NetworkLayout.SEPARATE_ALL if has_no_teaming else NetworkLayout.CONVERGED


def _with_other_storage(before: Design, design: Design, layout: NetworkLayout) -> Design:
    old = networks_for(before, layout)
    layout = suitable_layout(design) if layout is suitable_layout(before) else layout
    was, now = needs_of(before), needs_of(design)
    if was.is_routed != now.is_routed or (now.is_routed and now.replication and not was.replication):
        design = _with_routing(design, old, is_routed=now.is_routed)
    changed = networking_of(design).with_dns_ttl(_with_networks(design, layout, old))
    return switching.with_fitting_pfc(before, _with_ports(before, changed, old, networks_for(changed, layout)))


def _with_routing(design: Design, usual: LayoutNetworks, *, is_routed: bool) -> Design:
    """Route or stretch the layout's host networks, except those whose addresses have been planned."""
    own = {network.id for network in (*usual.teamed, *usual.separate) if OF_STORAGE.isdisjoint(network.roles)}
    networks = []
    for network in design.networks:
        follows_layout = network.id in own and not is_addressed(design, network)
        networks.append(network.evolve(stretched=not is_routed) if follows_layout else network)
    return design.evolve(networks=tuple(networks))


def _with_networks(design: Design, layout: NetworkLayout, old: LayoutNetworks) -> Design:
    """Add the layout's networks, also to the links, and drop those that only ``old`` needed."""
    wanted, had = networks_for(design, layout).by_id, old.by_id
    gone = {key for key, network in had.items() if key not in wanted and is_generated(network)}
    kept = [wanted.get(network.id, network) for network in design.networks if network.id not in gone]
    new = [network for key, network in wanted.items() if key not in design.by_id and key not in had]
    networks = (*kept, *new) if design.network_layout else with_vlans((*kept, *new), guest_vlans(design))
    storage = [network for network in networks if OF_STORAGE.intersection(network.roles)]
    carried = networking_of(design).carried((*new, *storage))
    dropped = gone | {network.id for network in storage if not (network.stretched or network.is_routed)}
    return forgetting(design, gone).evolve(
        network_layout=layout,
        networks=tuple(sorted(networks, key=lambda network: network.vlan or 0)),
        nodes=tuple(node.evolve(nics=tuple(n for n in node.nics if n.network not in gone)) for node in design.nodes),
        network_links=tuple(
            link.evolve(networks=tuple(key for key in dict.fromkeys((*link.networks, *carried)) if key not in dropped))
            if link.networks  # a link that lists none carries all
            else link
            for link in design.network_links
        ),
    )


def _with_ports(before: Design, design: Design, old: LayoutNetworks, new: LayoutNetworks) -> Design:
    def cabled(node: Node) -> Node:
        switches, was, now = design.switches_in(node.site), old.at(before, node.site), new.at(design, node.site)
        made = host_ports.recabled(node, was, now, switches) if old.teamed else host_ports.cabled(node, now, switches)
        return _on_known_networks(design, made)

    return design.evolve(nodes=tuple(map(cabled, design.nodes)))


def _with_new_nodes(before: Design, design: Design) -> Design:
    """Cable the nodes that were added or changed sites, and let the teaming follow the Windows version."""
    homes = {node.id: node.site for node in before.nodes}
    arrivals = {node.site for node in design.nodes if homes.get(node.id) != node.site}
    opened = {site.id for site in design.sites if site.id not in before.by_id} | arrivals
    design = switching.with_switches(design, {key for key in opened if not design.switches_in(key)})

    def followed(node: Node) -> Node:
        old = before.find(node.id)
        if not isinstance(old, Node):
            return _new_node(design, node)
        if old.os is not node.os and node.teaming is old.teaming is host_ports.usual_teaming(old.os):
            node = node.evolve(teaming=host_ports.usual_teaming(node.os))
        return node if old.site == node.site else _moved(design, node, old.site)

    return design.evolve(nodes=tuple(map(followed, design.nodes)))


def _new_node(design: Design, node: Node) -> Node:
    """A node that was copied from another site has no cable to a switch of its own."""
    if node.ports or design.network_layout is None:
        sites = [design.switch(port.switch).site for port in node.ports if port.switch is not None]
        return _moved(design, node, sites[0]) if sites and node.site not in sites else node
    networks = networks_for(design, design.network_layout).at(design, node.site)
    return _on_known_networks(design, host_ports.cabled(node, networks, design.switches_in(node.site)))


def _moved(design: Design, node: Node, old_site: str) -> Node:
    """Cable the node to the switches and the storage of its new site."""
    networks = networks_for(design, design.network_layout) if design.network_layout else LayoutNetworks()
    was, now = networks.at(design, old_site), networks.at(design, node.site)
    if was != now:
        node = _on_known_networks(design, host_ports.recabled(node, was, now, design.switches_in(node.site)))
    return host_ports.at_own_site(design, node)


def _on_known_networks(design: Design, node: Node) -> Node:
    """Leave out the adapters of the layout's networks that the user removed."""
    known = {network.id for network in design.networks}
    return node.evolve(nics=tuple(nic for nic in node.nics if nic.network in known))
