"""The address plan: the subnets and addresses that were entered, and proposals for the others."""

from collections.abc import Iterator
from ipaddress import IPv4Address, IPv4Network

from designer.base.record import record
from designer.model.addresses import Address, Subnet, addresses_in, subnets_in
from designer.model.design import Design
from designer.model.link import Network
from designer.topology.address_plan import claims_of

_FIRST_HOST = 11
"""Lower addresses are left to gateways and the cluster name."""


@record
class PlannedSubnet:
    """A network's subnet at one site. A stretched network has the same one at both."""

    subnet: Subnet
    is_proposed: bool


@record
class PlannedAddress:
    """An adapter's address; None for DHCP, or if its subnet has no room."""

    address: Address | None
    is_proposed: bool


@record
class AddressPlan:
    """``subnets`` by (network, site) and ``addresses`` by (network, node)."""

    subnets: dict[tuple[str, str], PlannedSubnet]
    addresses: dict[tuple[str, str], PlannedAddress]


def address_plan(design: Design) -> AddressPlan:
    """Complete the design's addresses. A proposed subnet is 10.0.VLAN.0/24, and 10.1.VLAN.0/24 at a second site."""
    subnets = dict(_subnets(design))
    taken = {claim.address for claim in claims_of(design)}
    addresses = {}
    for node in design.nodes:
        for nic in node.nics:
            if nic.address:
                planned = PlannedAddress(next(iter(addresses_in(nic.address)), None), is_proposed=False)
            else:
                planned = PlannedAddress(_take_address(subnets[nic.network, node.site].subnet, taken), is_proposed=True)
            addresses[nic.network, node.id] = planned
    return AddressPlan(subnets, addresses)


def proposed_router(subnet: Subnet) -> Address:
    """Return the subnet's first address. The design does not hold routers."""
    return subnet[min(1, subnet.num_addresses - 1)]


def _subnets(design: Design) -> Iterator[tuple[tuple[str, str], PlannedSubnet]]:
    sites = list(dict.fromkeys(node.site for node in design.nodes))
    used = [subnet for network in design.networks for subnet in subnets_in(network.subnet)]
    for network in design.networks:
        own = [PlannedSubnet(subnet, is_proposed=False) for subnet in subnets_in(network.subnet)]
        for at, site in enumerate(sites):
            place = 0 if network.stretched else at
            if place == len(own):
                own.append(PlannedSubnet(_propose_subnet(design, network, site, used), is_proposed=True))
                used.append(own[-1].subnet)
            yield (network.id, site), own[place]


def _propose_subnet(design: Design, network: Network, site: str, used: list[Subnet]) -> Subnet:
    """Return the /24 of an address that was entered, or else the first free one for the VLAN."""
    nodes = design.nodes if network.stretched else design.nodes_in(site)
    entered = (addresses_in(nic.address) for node in nodes for nic in node.nics if nic.network == network.id)
    known = next((address for found in entered for address in found if isinstance(address, IPv4Address)), None)
    if known is not None:
        return IPv4Network((known, 24), strict=False)
    third = (network.vlan or 0) % 100 if (network.vlan or 0) > 255 else network.vlan or 0
    candidates = [IPv4Network(f"10.{second}.{third}.0/24") for second in range(256)]
    return next((free for free in candidates if not any(map(free.overlaps, used))), candidates[0])


def _take_address(subnet: Subnet, taken: set[Address]) -> Address | None:
    first = _FIRST_HOST if subnet.num_addresses > 4 * _FIRST_HOST else 2
    for at in range(first, subnet.num_addresses - 1):
        if subnet[at] not in taken:
            taken.add(subnet[at])
            return subnet[at]
    return None
