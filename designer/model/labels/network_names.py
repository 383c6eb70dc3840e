"""Networks as texts name them."""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, as_message, msg
from designer.model.design import Design
from designer.model.link import Network
from designer.model.vlans import vlan_tags, vlans_of
from designer.model.vm_devices import Device, numbers_in

CLIENTS_SUBNET = msg("from the client")
"""Stands for the subnet or gateway of a VLAN that the VMs bring along."""


def networks_text(design: Design, networks: Iterable[Network]) -> Message:
    """List the networks by name, each with its VLANs."""
    names = []
    for network in networks:
        vlans = vlan_tags(design, network)
        names.append(f"{network.name} (VLAN\u00a0{', '.join(map(str, vlans))})" if vlans else network.name)
    return as_message(tuple(names) or "–")


def guest_vlan_text(vlan: int | None) -> Message | str:
    return msg("to be confirmed") if vlan is None else str(vlan) if vlan else msg("untagged")


def vlans_text(design: Design, network: Network) -> Message | str:
    """List the VLANs of one network, for a table cell."""
    texts = tuple(dict.fromkeys(guest_vlan_text(vlan.number) for vlan in vlans_of(design, network)))
    return texts[0] if len(texts) == 1 else as_message(texts)


def adapters_text(adapters: Iterable[Device], disconnected: str = "") -> Message:
    """List a VM's networks, each with its VLAN. ``disconnected`` are the VM's ``disconnected_adapters``."""
    names = []
    for number, (name, vlan) in enumerate(adapters, start=1):
        if number in numbers_in(disconnected):
            names.append(msg("{name} (VLAN: {vlan}; disconnected)", name=name, vlan=guest_vlan_text(vlan)))
        else:
            names.append(msg("{name} (VLAN: {vlan})", name=name, vlan=guest_vlan_text(vlan)))
    return as_message(tuple(names) or "–")


def vm_network_texts(design: Design) -> Iterator[Message]:
    """Yield what the switches must do for the networks that the VMs name."""
    if vlans := sorted({vlan for _, vlan in design.vm_networks if vlan}):
        yield msg(
            "The VMs keep their VLANs ({vlans}), which must reach every server.", vlans=", ".join(map(str, vlans))
        )
    if untagged := sorted(name for name, vlan in design.vm_networks if vlan == 0):
        yield msg("Untagged: {networks}.", networks=tuple(untagged))
    known = {name for name, vlan in design.vm_networks if vlan is not None}
    if unknown := sorted({name for name, _ in design.vm_networks} - known):
        yield msg("The VLAN of {networks} is to be confirmed.", networks=tuple(unknown))


def name_service_texts(design: Design) -> Iterator[Message]:
    """Yield the domain and the DNS servers, as far as they are entered."""
    stated = design.cluster.requirements
    if stated.domain:
        yield msg("Domain: {name}.", name=stated.domain)
    if stated.dns_addresses:
        yield msg("DNS servers: {addresses}.", addresses=stated.dns_addresses)
