"""The VLANs that a network stands for.

A design has one VM network, by default VLAN 100, for the VMs that name no network. Imported VMs bring their own, such
as Servers=20 and DMZ=50. These go wherever the VM network goes, and their subnets are the client's. If every VM brings
its own, they *replace* the VM network: VLAN 100 is then neither shown nor built.
"""

from msgspec import Struct

from designer.model.design import Design
from designer.model.link import Network, NetworkRole
from designer.model.vm_devices import MOST_VLAN


class Vlan(Struct, frozen=True):
    """``number`` is 0 for untagged traffic, and None if it is not known."""

    name: str
    number: int | None
    is_from_vms: bool = False


def guest_networks(design: Design) -> list[Network]:
    """Return the VM networks, or else the client networks."""
    by_role = ([net for net in design.networks if role in net.roles] for role in (NetworkRole.VM, NetworkRole.CLIENT))
    return next(filter(None, by_role), [])


def is_replaced(design: Design, network_id: str) -> bool:
    """Whether this is the VM network and nothing uses it. An entered subnet or gateway counts as a use."""
    if not _carries_vlans_of_vms(design, network_id):
        return False
    network = design.network(network_id)
    if not network.is_for_vms or network.subnet or network.secondary_subnet or network.gateway_address:
        return False
    has_hosts = any(nic.network == network_id for node in design.nodes for nic in node.nics)
    return not has_hosts and all(vm.networks for vm in design.vms if vm.is_vm)


def vlans_of(design: Design, network: Network) -> list[Vlan]:
    """Return the network's own VLAN unless it is replaced, then the others that the VMs bring to it."""
    own = Vlan(network.name, network.vlan or 0)
    if not _carries_vlans_of_vms(design, network.id):
        return [own]
    brought = _vlans_of_vms(design)
    if is_replaced(design, network.id):
        return brought
    return [own, *(vlan for vlan in brought if vlan.number != own.number)]


def vlan_tags(design: Design, network: Network) -> list[int]:
    """Return the VLAN IDs that a trunk with this network must allow, in ascending order."""
    return sorted({vlan.number for vlan in vlans_of(design, network) if vlan.number})


def listed_vlans(design: Design, network: Network) -> list[Vlan]:
    """Return the network's rows in a list of all networks, in which a further VM network has a row of its own."""
    further = {other.vlan for other in guest_networks(design)[1:] if other.vlan}
    return [vlan for vlan in vlans_of(design, network) if not (vlan.is_from_vms and vlan.number in further)]


def _carries_vlans_of_vms(design: Design, network_id: str) -> bool:
    return bool(design.vm_networks) and any(first.id == network_id for first in guest_networks(design)[:1])


def _vlans_of_vms(design: Design) -> list[Vlan]:
    """A network's VLAN need only be entered at one of its VMs."""
    known_names = {name for name, number in design.vm_networks if number is not None}
    vlans = []
    for name, number in design.vm_networks:
        if number is not None or name not in known_names:
            vlans.append(Vlan(name, number, is_from_vms=True))
    return sorted(vlans, key=lambda vlan: (vlan.number or MOST_VLAN + 1, vlan.name))
