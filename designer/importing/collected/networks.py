"""Give a design the collected cluster networks, and its nodes their ports, teams and adapters.

Windows has one cluster network for each subnet. A design has one network for both sites, with a subnet at each. So two
cluster networks become one if each is at a single site and both have the same use, such as 10.1.0.0/24 in Praha and
10.2.0.0/24 in Brno for management. Windows cannot see switches, so the ports have no cables.
"""

from collections.abc import Sequence
from contextlib import suppress
from ipaddress import IPv4Interface, IPv6Interface, ip_interface

from msgspec import Struct

from designer.importing.collected.matching import MatchedCluster
from designer.importing.collector_file import CollectedProperties, subnet_of
from designer.model.addresses import Subnet
from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.node import Nic, Node
from designer.model.readings import with_readings
from designer.model.switch import Port, Teaming
from designer.planning.replaced_parts import with_parts

_CLUSTER_ONLY, _CLUSTER_AND_CLIENT = 1, 3
_MAX_PORT_NAME, _MAX_PORTS = 40, 32
_DEFAULT_ROUTES = frozenset({"0.0.0.0/0", "::/0"})
_TEAMING = {"SET": Teaming.SET, "LBFO": Teaming.LBFO}


class _ClusterNetwork(Struct, frozen=True):
    """A network as Windows lists it, with the adapter that each node has in its subnet."""

    seen: CollectedProperties
    subnet: Subnet | None
    adapters: dict[str, CollectedProperties]
    sites: frozenset[str]

    @property
    def use(self) -> tuple[int | None, bool | None]:
        return self.seen.number("Role"), self.seen.flag("LiveMigration")

    @property
    def aliases(self) -> set[str]:
        return {adapter.name for adapter in self.adapters.values()}


def with_collected_networks(design: Design, matched: MatchedCluster) -> Design:
    """Return the design with the networks that the cluster uses. If the file has none, the design keeps its own."""
    listed = [_located(design, seen, matched) for part in matched.collected.parts for seen in part.used_networks]
    if not listed:
        return design.evolve(nodes=tuple(_with_ports(node, (), matched) for node in design.nodes))
    listed += _of_single_standby(design, listed, matched)
    pairs = {f"net-{number}": pair for number, pair in enumerate(_paired(design, listed), start=1)}
    networks = tuple(_network(design, key, pair, matched) for key, pair in pairs.items())
    # Between two clusters, only the networks with a route cross the link.
    carried = tuple(net.id for net in networks if design.replica is None or NetworkRole.MANAGEMENT in net.roles)
    return with_parts(
        design,
        networks=networks,
        nodes=tuple(_node(node, pairs, matched) for node in design.nodes),
        network_links=tuple(link.evolve(networks=carried) for link in design.network_links),
    )


def _located(design: Design, seen: CollectedProperties, matched: MatchedCluster) -> _ClusterNetwork:
    subnet, adapters = subnet_of(seen), {}
    for part in matched.collected.parts:
        for adapter in part.adapters or ():
            if (node_id := matched.node_ids.get(adapter.computer)) and _addresses_in(subnet, adapter):
                adapters[node_id] = adapter
    return _ClusterNetwork(seen, subnet, adapters, frozenset(design.node(key).site for key in adapters))


def _of_single_standby(
    design: Design, listed: Sequence[_ClusterNetwork], matched: MatchedCluster
) -> list[_ClusterNetwork]:
    """A standby host has no cluster networks. Its adapter is on the network whose nodes give theirs the same name."""
    standby = matched.collected.drawn_standby
    if standby is None or standby.nodes:
        return []
    twins = []
    for adapter in standby.adapters or ():
        node_id, interfaces = matched.node_ids.get(adapter.computer), _interfaces(adapter)
        network = next((network for network in listed if adapter.name in network.aliases), None)
        if node_id and interfaces and network and node_id not in network.adapters:
            sites = frozenset({design.node(node_id).site})
            twins.append(_ClusterNetwork(network.seen, interfaces[0].network, {node_id: adapter}, sites))
    return twins


def _interfaces(adapter: CollectedProperties) -> list[IPv4Interface | IPv6Interface]:
    interfaces = []
    for text in adapter.names("Addresses") or ():
        with suppress(ValueError):
            interfaces.append(ip_interface(text))
    return [interface for interface in interfaces if not interface.is_link_local]


def _addresses_in(subnet: Subnet | None, adapter: CollectedProperties) -> list[str]:
    return [str(interface.ip) for interface in _interfaces(adapter) if subnet is not None and interface.ip in subnet]


def _paired(design: Design, listed: Sequence[_ClusterNetwork]) -> list[tuple[_ClusterNetwork, ...]]:
    """Join each network of the primary site with its twin at the secondary, if possible one with the same adapter."""
    primary = {design.sites[0].id}
    remote = [network for network in listed if network.sites and network.sites.isdisjoint(primary)]
    pairs: list[tuple[_ClusterNetwork, ...]] = []
    for network in [network for network in listed if network not in remote]:
        twins = [twin for twin in remote if twin.use == network.use] if network.sites == primary else []
        twin = next((twin for twin in twins if twin.aliases & network.aliases), next(iter(twins), None))
        if twin is None:
            pairs.append((network,))
        else:
            remote.remove(twin)
            pairs.append((network, twin))
    return pairs + [(network,) for network in remote]


def _network(design: Design, network_id: str, pair: Sequence[_ClusterNetwork], matched: MatchedCluster) -> Network:
    first = pair[0]
    cluster_role, migrates = first.use
    is_for_clients = cluster_role == _CLUSTER_AND_CLIENT
    cluster_only = [seen for seen in matched.collected.used_networks if seen.number("Role") == _CLUSTER_ONLY]
    # Until an administrator excludes a network, live migration may use it. One with clients is only its last resort.
    can_avoid_clients = any(seen.flag("LiveMigration") is not False for seen in cluster_only)
    is_for_migration = migrates is not False and not (is_for_clients and can_avoid_clients)
    roles = [NetworkRole.CLIENT, NetworkRole.MANAGEMENT] if is_for_clients else []
    # Windows prefers a network without clients for its own traffic.
    if not is_for_clients or not cluster_only:
        roles.append(NetworkRole.HEARTBEAT)
        # The file does not say which network carries CSV traffic, so that of live migration is not said to share it.
        if any(lun.csv for lun in design.luns) and (is_for_clients or not is_for_migration):
            roles.append(NetworkRole.CSV)
        if design.pools:
            roles.append(NetworkRole.STORAGE)
    if is_for_migration:
        roles.append(NetworkRole.LIVE_MIGRATION)

    adapter = next(iter(first.adapters.values()), CollectedProperties())
    is_at_one_site = len(first.sites) == 1 and not design.is_single_site
    subnets = ["" if matched.hides_names or part.subnet is None else str(part.subnet) for part in pair]
    network = Network(
        id=network_id,
        name=matched.name(first.seen.name, network_id.upper()),
        roles=tuple(roles),
        gateway=is_for_clients or not _DEFAULT_ROUTES.isdisjoint(adapter.names("Routes") or ()),
        stretched=design.replica is None and not (is_at_one_site and len(pair) > 1),
    )
    return with_readings(
        network,
        subnet=subnets[0],
        secondary_subnet=subnets[1] if len(pair) > 1 else None,
        vlan=adapter.number("VlanId"),
        mtu=adapter.number("Mtu"),
    )


def _node(node: Node, pairs: dict[str, tuple[_ClusterNetwork, ...]], matched: MatchedCluster) -> Node:
    """A node whose adapters were not read is taken to be on every network."""
    own = {key: network for key, pair in pairs.items() for network in pair if node.id in network.adapters}
    adapters = [network.adapters[node.id] for network in own.values()]
    usual_mbit = max((nic.rate_mbit for nic in node.nics), default=None)
    node = _with_ports(node, adapters, matched)
    if not own:
        return node.evolve(nics=tuple(with_readings(Nic(network=key), rate_mbit=usual_mbit) for key in pairs))

    # The node that owns the cluster's name has that address too.
    shared = {address for part in matched.collected.parts for address in part.access_point.names("Addresses") or ()}
    port_names = _port_names(node, matched)
    nics = []
    for (key, network), adapter in zip(own.items(), adapters, strict=True):
        port_name = port_names.get(adapter.name) or port_names.get(adapter.text("MappedTo") or "")
        addresses = [address for address in _addresses_in(network.subnet, adapter) if address not in shared]
        nic = Nic(network=key, port=port_name or "")
        nics.append(
            with_readings(
                nic,
                address=addresses[0] if addresses and not matched.hides_names else None,
                # A virtual adapter reports a speed that no port may have.
                rate_mbit=max((port.rate_mbit for port in node.ports_of(nic)), default=usual_mbit),
            )
        )
    return node.evolve(nics=tuple(nics))


def _with_ports(node: Node, adapters: Sequence[CollectedProperties], matched: MatchedCluster) -> Node:
    """Give the node the ports of its team, and those that are themselves among its ``adapters``."""
    part, computer = matched.host_of(node.id)
    seen_ports, names = part.ports_of(computer), _port_names(node, matched)
    teams = [team for team in part.teams or () if team.computer == computer]
    members = [name for team in teams for name in team.names("Members") or ()]
    if not members:
        # A virtual switch without a team has one port, which has no address itself.
        members = [port.name for port in seen_ports if not port.names("Addresses")][:1]
    used = {*members, *(adapter.name for adapter in adapters)}
    ports = {
        seen.name: with_readings(
            Port(name=names[seen.name], teamed=seen.name in members), rate_mbit=seen.number("Mbit")
        )
        for seen in seen_ports
        if seen.name in used and seen.name in names
    }
    teaming = next((_TEAMING.get(team.text("Kind") or "") for team in teams), None)
    return with_readings(node, ports=tuple(ports.values()), teaming=teaming)


def _port_names(node: Node, matched: MatchedCluster) -> dict[str, str]:
    """Return what the design calls each port. Names that are too long for it are replaced by numbers."""
    part, computer = matched.host_of(node.id)
    names = list(dict.fromkeys(port.name for port in part.ports_of(computer)))[:_MAX_PORTS]
    do_fit = all(0 < len(name) <= _MAX_PORT_NAME and name.isprintable() for name in names)
    return {name: matched.name(name if do_fit else None, f"Port {number}") for number, name in enumerate(names, 1)}
