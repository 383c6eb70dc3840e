"""Leave subnets and addresses in their building when the sites are swapped.

A network with a subnet in each building exchanges the two. One whose only subnet spans both sites, or holds the VMs'
addresses, belongs to no building and stays. A device takes the address of its counterpart in the other building. If it
has none, it keeps its host number in the new subnet: 10.1.0.13 becomes 10.2.0.13.
"""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.editing.support.lookups import with_element
from designer.infrastructure.topology.carriers import management_network
from designer.model.addresses import Subnet, addresses_in, subnets_in
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.link import Network
from designer.model.node import Node
from designer.planning.extent import main_sites


class _Renumbering(Struct, frozen=True):
    """What a swap does to one network of a design. ``subnets`` are those of the two buildings, if both are known."""

    is_exchanged: bool
    spans_sites: bool
    subnets: tuple[Subnet, ...]

    def address(self, own: str, counterpart: str | None = None) -> str:
        """Return a device's new address. ``counterpart`` is None if the other building has no such device."""
        if counterpart is None:
            return self._moved(own)
        if self.spans_sites:
            return self._moved(counterpart)
        return counterpart if self.is_exchanged else own

    def _moved(self, text: str) -> str:
        """An address that has no place in the other subnet is dropped, so that the address plan proposes one."""
        addresses = addresses_in(text)
        if not self.is_exchanged or not addresses:
            return text
        moved = []
        for address in addresses:
            for old, new in zip(self.subnets, reversed(self.subnets), strict=True):
                host_number = int(address) - int(old.network_address)
                if address in old and host_number < new.num_addresses:
                    moved.append(str(new[host_number]))
        return ", ".join(moved)


def with_swapped_addresses(design: Design, others: Sequence[Design]) -> Design:
    """The ``others`` share the networks' subnets, so all variants exchange the same ones."""
    plans = {network.id: _renumbering(network, design, others) for network in design.networks}
    changed: list[Element] = [_exchanged(network) for network in design.networks if plans[network.id].is_exchanged]
    changed += _readdressed_nodes(design, plans)

    management = management_network(design)
    plan = plans[management.id] if management else _Renumbering(is_exchanged=False, spans_sites=True, subnets=())
    changed += _readdressed_arrays(design, plan)
    housed = {site.id for site in main_sites(design)}
    for arbiter in (design.witness, design.mediator):
        if arbiter is not None and arbiter.site in housed:
            changed.append(arbiter.evolve(address=plan.address(arbiter.address)))

    # A cluster with an address in each building keeps both.
    point = design.cluster.access_point
    if len(addresses_in(point.address)) == 1:
        point = point.evolve(address=plan.address(point.address))
    return with_element(design.evolve(cluster=design.cluster.evolve(access_point=point)), *changed)


def _renumbering(network: Network, design: Design, others: Sequence[Design]) -> _Renumbering:
    spans_sites = _spans_sites(design, network.id)
    has_own_subnets = bool(network.secondary_subnet) or len(network.listed_subnets) > 1
    is_shared = network.is_for_vms or spans_sites or any(_spans_sites(other, network.id) for other in others)
    subnets = network.listed_subnets[:2]
    return _Renumbering(has_own_subnets or not is_shared, spans_sites, subnets if len(subnets) == 2 else ())


def _spans_sites(design: Design, network_id: str) -> bool:
    network = design.find(network_id)
    return isinstance(network, Network) and network.stretched and len(main_sites(design)) == 2


def _exchanged(network: Network) -> Network:
    """The first gateway is that of the primary site, and so is the first of two subnets in one field."""
    if len(network.gateways) == 2:
        network = network.evolve(gateway_address=", ".join(map(str, reversed(network.gateways))))
    listed = subnets_in(network.subnet)
    if len(listed) > 1 and not network.secondary_subnet:
        return network.evolve(subnet=", ".join(map(str, (listed[1], listed[0], *listed[2:]))))
    return network.evolve(subnet=network.secondary_subnet, secondary_subnet=network.subnet)


def _readdressed_nodes(design: Design, plans: dict[str, _Renumbering]) -> Iterator[Node]:
    for site_id, other_id in _site_pairs(design):
        counterparts = design.nodes_in(other_id)
        for position, node in enumerate(design.nodes_in(site_id)):
            counterpart = counterparts[position] if position < len(counterparts) else None
            theirs = {nic.network: nic.address for nic in counterpart.nics} if counterpart else {}
            nics = [
                nic.evolve(address=plans[nic.network].address(nic.address, theirs.get(nic.network)))
                for nic in node.nics
            ]
            yield node.evolve(nics=tuple(nics), wwpns=(counterpart or node).wwpns)


def _readdressed_arrays(design: Design, plan: _Renumbering) -> Iterator[Array]:
    for site_id, other_id in _site_pairs(design):
        counterparts = design.arrays_in(other_id)
        for position, array in enumerate(design.arrays_in(site_id)):
            counterpart = counterparts[position] if position < len(counterparts) else None
            address = plan.address(array.address, counterpart.address if counterpart else None)
            yield array.evolve(address=address, wwpns=(counterpart or array).wwpns)


def _site_pairs(design: Design) -> list[tuple[str, str]]:
    """Pair the id of each site with that of the other, which is empty for a single site."""
    ids = [site.id for site in main_sites(design)]
    return [(ids[0], ids[1]), (ids[1], ids[0])] if len(ids) == 2 else [(site_id, "") for site_id in ids]
