"""The IP address plan of a design: addresses of the cluster, node adapters and VMs."""

from collections.abc import Iterator, Set

from msgspec import Struct

from designer.model.addresses import Address, addresses_in
from designer.model.array import Array
from designer.model.design import Design, Element
from designer.model.node import Node
from designer.model.workload import VirtualMachine


class AddressClaim(Struct, frozen=True):
    """An address with its owner (None: the cluster name) and network (None: unspecified)."""

    address: Address
    owner: str | None = None
    network: str | None = None


def claims_of(design: Design) -> Iterator[AddressClaim]:
    """Every address of the design: the cluster's, those of the nodes by adapter, those of VMs and devices."""
    yield from (AddressClaim(address) for address in addresses_in(design.cluster.access_point.address))
    for node in design.nodes:
        for nic in node.nics:
            yield from (AddressClaim(address, node.id, nic.network) for address in addresses_in(nic.address))
    for owner in (*design.vms, *design.arrays, *design.mediators, design.witness):
        if owner is not None:
            yield from (AddressClaim(address, owner.id) for address in addresses_in(owner.address))


def unclaimed(element: Element, taken: Set[Address]) -> Element:
    """Clear the addresses of a copied element if any of them is already in use."""
    if isinstance(element, VirtualMachine | Array) and not taken.isdisjoint(addresses_in(element.address)):
        return element.evolve(address="")
    if isinstance(element, Node) and any(not taken.isdisjoint(addresses_in(nic.address)) for nic in element.nics):
        return element.without_addresses()
    return element
