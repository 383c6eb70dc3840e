"""Each node's network as Windows sees it. The runbook builds this, and the as-built document compares with it."""

from collections.abc import Iterator
from ipaddress import ip_network

from msgspec import Struct

from designer.model.addresses import Address, Subnet
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import Network, NetworkRole, Rdma
from designer.model.node import Nic, Node
from designer.model.switch import Teaming
from designer.model.vlans import guest_networks
from designer.planning.network.addresses import AddressPlan, address_plan

STANDARD_MTU = 1500
_DEFAULT_ROUTES = {4: ip_network("0.0.0.0/0"), 6: ip_network("::/0")}
_NOT_USED, _CLUSTER_ONLY, _CLUSTER_AND_CLIENT = 0, 1, 3


class HostAdapter(Struct, frozen=True):
    """A virtual adapter on the team, or a port of its own. ``port`` is that port, or the team's preferred one.

    ``address`` is None for DHCP. ``routes`` are the destinations that it reaches through ``router``.
    """

    network: Network
    is_virtual: bool
    port: str
    has_rdma: bool
    subnet: Subnet
    address: Address | None
    is_proposed: bool
    routes: tuple[Subnet, ...]
    router: Address | None

    @property
    def alias(self) -> str:
        """The interface's name in Windows."""
        return f"vEthernet ({self.network.name})" if self.is_virtual else self.port

    @property
    def interface(self) -> str:
        """The address with its prefix length; empty for DHCP."""
        return "" if self.address is None else f"{self.address}/{self.subnet.prefixlen}"

    @property
    def registers_in_dns(self) -> bool:
        return cluster_role(self.network) == _CLUSTER_AND_CLIENT


class HostNetwork(Struct, frozen=True):
    """``teaming`` is the designed method, or the newest one that the node's Windows version has."""

    node: Node
    teaming: Teaming
    adapters: tuple[HostAdapter, ...]
    port_mtus: dict[str, int]


def host_networks(design: Design) -> tuple[HostNetwork, ...]:
    """Return the network of every node that has ports."""
    nodes = [node for node in design.nodes if node.ports]
    if not nodes:
        return ()
    plan = address_plan(design)
    hosts = []
    for node in nodes:
        adapters = tuple(_adapter(design, plan, node, nic) for nic in node.nics if node.ports_of(nic))
        hosts.append(HostNetwork(node, _teaming(node), adapters, dict(_port_mtus(design, node))))
    return tuple(hosts)


def cluster_role(network: Network) -> int:
    """Return the ``Role`` of the cluster network. The cluster sends no heartbeats over one with role 0."""
    if {NetworkRole.CLIENT, NetworkRole.MANAGEMENT} & {*network.roles}:
        return _CLUSTER_AND_CLIENT
    return _CLUSTER_ONLY if network.is_clustered else _NOT_USED


def cluster_subnets(design: Design) -> dict[str, tuple[Subnet, ...]]:
    """Return the known subnets of each network that the cluster discovers, which excludes those of guests only."""
    planned: dict[str, dict[Subnet, None]] = {}
    for host in host_networks(design):
        for adapter in host.adapters:
            planned.setdefault(adapter.network.id, {})[adapter.subnet] = None
    used = {nic.network for node in design.nodes for nic in node.nics}
    return {
        network.id: tuple(planned.get(network.id) or network.subnets)
        for network in design.networks
        if network.id in used or not network.is_for_vms
    }


def vm_vlans(design: Design) -> tuple[int, ...]:
    """Return the VLANs of the VM networks, or else of the client networks. New VMs get the first."""
    return tuple(network.vlan for network in guest_networks(design) if network.vlan is not None)


def _teaming(node: Node) -> Teaming:
    if node.os in {Era.W2008R2, Era.W2008R2SP1}:
        return Teaming.VENDOR
    return Teaming.LBFO if node.teaming is Teaming.SET and node.os in {Era.W2012, Era.W2012R2} else node.teaming


def _adapter(design: Design, plan: AddressPlan, node: Node, nic: Nic) -> HostAdapter:
    network, own, planned = design.network(nic.network), plan.subnets[nic.network, node.site], plan.addresses
    address, is_virtual = planned[nic.network, node.id], node.ports_of(nic)[0].teamed
    # Only SET passes RDMA to a virtual adapter and can map it to a port.
    sees_port = not is_virtual or _teaming(node) is Teaming.SET
    subnets = (other.subnet for (key, _), other in plan.subnets.items() if key == network.id)
    crosses = network.is_routed and any(
        not link.networks or network.id in link.networks for link in design.network_links
    )
    remote = tuple(dict.fromkeys(subnet for subnet in subnets if crosses and subnet != own.subnet))
    routes = (_DEFAULT_ROUTES[own.subnet.version],) if network.gateway else remote
    return HostAdapter(
        network=network,
        is_virtual=is_virtual,
        port=nic.port if sees_port and any(port.name == nic.port for port in node.ports) else "",
        has_rdma=sees_port and network.rdma is not Rdma.NONE,
        subnet=own.subnet,
        address=address.address,
        is_proposed=address.is_proposed or own.is_proposed,
        routes=() if address.address is None else routes,
        router=plan.routers.get((network.id, node.site)),
    )


def _port_mtus(design: Design, node: Node) -> Iterator[tuple[str, int]]:
    guests = [network.mtu for network in design.networks if network.is_for_vms]
    for port in node.ports:
        own = [design.network(nic.network).mtu for nic in node.nics if port in node.ports_of(nic)]
        yield port.name, max(own + guests * port.teamed, default=STANDARD_MTU)
