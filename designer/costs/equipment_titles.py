"""Describe servers, arrays and switches so that a supplier can quote them. Every list of parts prints these words."""

from collections import Counter
from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_n, with_commas
from designer.base.units import gib_text, rate_text
from designer.infrastructure.storage.capacity.usage import log_volumes
from designer.model.array import Array, DriveKind, model_name
from designer.model.design import Design
from designer.model.link import NetworkRole
from designer.model.node import Node
from designer.model.products import has_unknown_storage, includes_mirroring
from designer.model.set_values import is_fixed
from designer.model.switch import Switch
from designer.model.unknowns import is_capacity_unknown
from designer.model.value_kind import ValueKind
from designer.planning.network.array_ports import array_ports
from designer.planning.network.cables import ethernet_cables
from designer.planning.network.fabrics import (
    FabricSwitch,
    PortKind,
    needs_long_distance_mode,
    san_ports,
)
from designer.planning.network.routing import Router, router_of
from designer.planning.sizing.array_need import ordered_gib
from designer.planning.sizing.listed import is_listed_array, is_listed_server

_FIBRE_CHANNEL = "Fibre Channel"
_NO_MODEL = "SAN"
_DRIVES = {
    DriveKind.FLASH: msg("all-flash (SSD)"),
    DriveKind.HYBRID: msg("flash and hard disks"),
    DriveKind.HARD_DISKS: msg("hard disks"),
}


def cpu_family_text(design: Design, node: Node) -> Message | str:
    """Name the family. The quotation decides it for a server to buy that has none, or that is from the price list."""
    is_assumed = not node.owned and not is_fixed(node, ValueKind.CPU_FAMILY)
    if is_assumed and (not node.cpu_family or is_listed_server(design, node)):
        return msg("CPU model as quoted")
    return node.cpu_family or msg("model not known")


def model_text(array: Array) -> Message | str:
    """Name the array's model. A product that is tied to no array has the placeholder "SAN"."""
    return msg("(vendor-neutral)") if array.model == _NO_MODEL else model_name(array) or "–"


def array_text(design: Design, array: Array) -> Message:
    if has_unknown_storage(design):
        return msg("Unknown storage")
    size = gib_text(ordered_gib(design, array))
    is_listed = is_listed_array(design, array, ordered_gib(design, array))
    is_least_size = array.usable_gib is None and not is_listed
    # The bill puts the name of a listed array first, after which it is vendor-neutral no more.
    is_named_by_list = array.model == _NO_MODEL and is_listed
    capacity = msg("at least {size} usable", size=size) if is_least_size else msg("{size} usable", size=size)
    return with_commas(
        msg("Array") if is_named_by_list else msg("Array {model}", model=model_text(array)),
        msg_n("{n} storage processor", "{n} storage processors", array.storage_processors),
        msg("capacity unknown") if is_capacity_unknown(design, array) else capacity,
        *_array_drives(design, array),
        *_array_interfaces(design, array),
        msg("licensed for active-active replication") if includes_mirroring(design, array.id) else None,
    )


def switch_text(design: Design, alike: Sequence[Switch]) -> Message:
    """Describe equal switches, with every speed and feature that one of them needs."""
    switch = alike[0]
    ids = {member.id for member in alike}
    rates = {cable.port_mbit for cable in ethernet_cables(design) if ids & {cable.a.element, cable.b.element}}
    has_peer = any(ids.intersection(peers) for peers in design.peer_links)
    is_router = any(router_of(design, network) is Router.SWITCHES for network in design.networks)
    return with_commas(
        msg_n("Ethernet switch with {n} port", "Ethernet switch with {n} ports", switch.ports),
        switch.model or None,
        *map(rate_text, sorted(rates, reverse=True)),
        "MLAG" if has_peer else None,
        "VRRP" if is_router else None,
        msg("with PFC and ETS") if switch.pfc else None,
    )


def fabric_switch_text(design: Design, alike: Sequence[FabricSwitch]) -> Message:
    """Describe switches that have one price. Unless they are ordered by need they may differ: the largest counts."""
    ports = max(switch.ports for switch in alike)
    return with_commas(
        msg_n("Fibre Channel switch with {n} port", "Fibre Channel switch with {n} ports", ports),
        rate_text(max(switch.rate_mbit for switch in alike)),
        msg("with long-distance buffer credits and licence") if needs_long_distance_mode(design) else None,
    )


def _array_drives(design: Design, array: Array) -> Iterator[Message]:
    """Name the kind of drives. Microsoft wants the logs of Storage Replica on flash, whatever holds the data."""
    kind = array.known_drive_kind
    if kind is None:
        return
    yield _DRIVES[kind]
    if kind is not DriveKind.FLASH and not array.owned and array.id in log_volumes(design):
        yield msg("with flash for the logs of Storage Replica")


def _array_interfaces(design: Design, array: Array) -> Iterator[Message]:
    for_hosts = Counter[tuple[str, int]]()
    for_replication = Counter[tuple[str, int]]()
    for san_port in san_ports(design):
        if san_port.element == array.id:
            counts = for_hosts if san_port.kind is PortKind.TARGET else for_replication
            counts[_FIBRE_CHANNEL, san_port.rate_mbit] += 1
    for port in array_ports(design):
        if port.array == array.id and port.role is NetworkRole.ISCSI:
            for_hosts["iSCSI", port.rate_mbit] += 1
        elif port.array == array.id and port.role is NetworkRole.REPLICATION:
            for_replication["Ethernet", port.rate_mbit] += 1

    for (medium, rate_mbit), count in for_hosts.items():
        yield msg("{n} × {medium} {rate} for hosts", n=count, medium=medium, rate=rate_text(rate_mbit))
    for (medium, rate_mbit), count in for_replication.items():
        yield msg("{n} × {medium} {rate} for replication", n=count, medium=medium, rate=rate_text(rate_mbit))
