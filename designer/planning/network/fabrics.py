"""The Fibre Channel fabrics: their switches, the ports of nodes and arrays, inter-switch links, and zones."""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum
from itertools import chain, cycle, repeat
from string import ascii_uppercase

from msgspec import Struct

from designer.base.grouping import multimap
from designer.infrastructure.topology.carriers import is_between_fabrics, sites_of
from designer.model.array import Array
from designer.model.design import Design
from designer.model.link import LinkProtocol, ReplicationLink
from designer.model.node import Node
from designer.planning.network.circuit_speeds import available_fibre_channel_mbit, needs_fcip, ordered_circuit_mbit
from designer.planning.network.names import site_letter

FABRICS = ("A", "B")
_FIRST_HBA = "HBA1"
"""A link with a single path uses this adapter."""
_SIZES = (24, 48, 64, 128, 256, 512, 1024)
"""Usual port counts of Fibre Channel switches; the larger ones are directors."""
_LICENSED_SIZES = (8, 16)
"""The smallest switch is also sold with only some of its ports licensed."""


class PortKind(StrEnum):
    INITIATOR = "initiator"
    TARGET = "target"
    REPLICATION = "replication"


class FabricSwitch(Struct, frozen=True):
    """The switch of one fabric at one site. Its ``id`` is that of no element."""

    id: str
    name: str
    site: str
    fabric: str
    ports: int
    used: int
    rate_mbit: int


class SanPort(Struct, frozen=True):
    """A port of a node or array, on a fabric's switch at its site. ``wwpn`` is empty if not entered."""

    element: str
    name: str
    site: str
    fabric: str
    switch_port: int
    rate_mbit: int
    wwpn: str
    kind: PortKind = PortKind.TARGET


class InterSwitchLink(Struct, frozen=True):
    """A circuit that joins a fabric's switches at two sites, on the given port of each.

    It is a path of the replication link ``link`` if ``replicates``. Otherwise only hosts need it: it is bought
    besides that link, and follows its cable route. If it ``is_over_ip``, it has an FCIP gateway at each end.
    """

    link: str
    fabric: str
    sites: tuple[str, str]
    switch_ports: tuple[int, int]
    rate_mbit: int
    replicates: bool
    is_over_ip: bool = False


class Zone(Struct, frozen=True):
    """One initiator and the targets that it may see, or an array's replication port and those of its partner."""

    initiator: SanPort
    targets: tuple[SanPort, ...]


class _PortGroup(Struct, frozen=True):
    """Ports of one node or array, which are dealt round the ``fabrics``."""

    owner: Node | Array
    names: tuple[str, ...]
    fabrics: tuple[str, ...]
    rate_mbit: int
    kind: PortKind


def switch_id(site_id: str, fabric: str) -> str:
    return f"(fabric {fabric} {site_id})"


def port_names(array: Array) -> tuple[str, ...]:
    """Return the names of the array's host ports, as controller and port. They are dealt round the fabrics."""
    each = -(-array.host_ports // array.storage_processors)
    return tuple(f"C{at // each + 1}.P{at % each + 1}" for at in range(array.host_ports))


def replication_port_names(array: Array, fabrics: int) -> tuple[str, ...]:
    """Return a replication port on each controller for each fabric. They are dealt round the fabrics."""
    return tuple(f"C{at // fabrics + 1}.R{at % fabrics + 1}" for at in range(array.storage_processors * fabrics))


def san_ports(design: Design) -> tuple[SanPort, ...]:
    """Return the ports of the nodes, then the arrays' host ports, then their replication ports."""
    used, ports = Counter[tuple[str, str]](), []
    for group in (*_host_side(design), *_replication_side(design)):
        owner = group.owner
        wwpns = () if group.kind is PortKind.REPLICATION else owner.wwpns
        for name, fabric, wwpn in zip(group.names, cycle(group.fabrics), chain(wwpns, repeat(""))):
            used[owner.site, fabric] += 1
            number = used[owner.site, fabric]
            ports.append(SanPort(owner.id, name, owner.site, fabric, number, group.rate_mbit, wwpn, group.kind))
    return tuple(ports)


def inter_switch_links(design: Design) -> tuple[InterSwitchLink, ...]:
    """Return the circuits that replication or host paths to the far array need; none in a design without switches."""
    used = Counter((port.site, port.fabric) for port in san_ports(design))
    far = {link.carried_by for link in design.san_links if design.switches and not design.uses_iscsi}
    circuits = []
    for link in design.replication_links:
        replicates, sites = is_between_fabrics(design, link), sites_of(design, link)
        if replicates:
            fabrics, rate = _path_fabrics(design, link), ordered_circuit_mbit(design, link)
        else:
            fabrics = _shared_fabrics(design, link) if link.id in far else ()
            rate = link.host_isl_mbit or available_fibre_channel_mbit(design, _port_mbit(design, sites[0]))
        is_over_ip = needs_fcip(design, rate) or (replicates and link.protocol is LinkProtocol.FCIP)
        for fabric in fabrics:
            used.update((site, fabric) for site in sites)
            ports = used[sites[0], fabric], used[sites[1], fabric]
            circuits.append(InterSwitchLink(link.id, fabric, sites, ports, rate, replicates, is_over_ip))
    return tuple(circuits)


def needs_long_distance_mode(design: Design) -> bool:
    """Whether the switches themselves drive a long inter-switch link, and so need more buffer credits."""
    if design.cluster.requirements.one_location:
        return False
    return any(not circuit.is_over_ip for circuit in inter_switch_links(design))


def fabric_switches(design: Design) -> tuple[FabricSwitch, ...]:
    """Return a switch for each fabric and site that has a port in use, such as "FC P-A"."""
    rates = multimap(((port.site, port.fabric), port.rate_mbit) for port in san_ports(design))
    for circuit in inter_switch_links(design):
        for site_id in circuit.sites:
            rates.setdefault((site_id, circuit.fabric), []).append(circuit.rate_mbit)
    return tuple(
        FabricSwitch(
            id=switch_id(site.id, fabric),
            name=f"FC {site_letter(design, site)}-{fabric}",
            site=site.id,
            fabric=fabric,
            ports=_port_count(design, site.id, len(used), max(used)),
            used=len(used),
            rate_mbit=max(used),
        )
        for site in design.sites
        for fabric in _fabrics_at(design, site.id)
        if (used := rates.get((site.id, fabric)))
    )


def zones_of(design: Design) -> tuple[Zone, ...]:
    """Return a zone for each host adapter, with the arrays that its node has paths to; then those of replication.

    In a design with switches, a zone holds ports of the other site only if its fabric has an inter-switch link.
    """
    ports = san_ports(design)
    joined = {circuit.fabric for circuit in inter_switch_links(design)}
    zones = []
    for port in ports:
        if port.kind is PortKind.INITIATOR:
            links = design.san_links_of(port.element)
            arrays = {link.array for link in links if link.paths > 1 or port.name == _FIRST_HBA}
            kind = PortKind.TARGET
        elif port.kind is PortKind.REPLICATION:
            arrays, kind = {link.b for link in design.replication_links if link.a == port.element}, port.kind
        else:
            continue
        spans = port.fabric in joined or not design.switches
        seen = (
            other for other in ports if other.element in arrays and (other.fabric, other.kind) == (port.fabric, kind)
        )
        if arrays:
            zones.append(Zone(port, tuple(other for other in seen if spans or other.site == port.site)))
    return tuple(zones)


def _port_count(design: Design, site_id: str, used: int, rate_mbit: int) -> int:
    """A switch that is licensed in part, or comes from the price list, keeps a port for one more node."""
    usual = next((size for size in _SIZES if size >= used), used)
    if not design.orders_by_need or design.site(site_id).fabrics_owned:
        return usual
    usual = next((size for size in _LICENSED_SIZES if size > used), usual)
    return design.listed_sizes.switch_ports(used + 1, usual, rate_mbit, is_fibre_channel=True)


def _host_side(design: Design) -> Iterator[_PortGroup]:
    """Yield the ports of each node and array that has Fibre Channel host paths."""
    if design.uses_iscsi:
        return
    for node in design.nodes:
        if links := design.san_links_of(node.id):
            names = tuple(f"HBA{at + 1}" for at in range(node.hbas))
            if all(link.paths == 1 for link in links):
                names = names[:1]
            yield _PortGroup(node, names, _fabrics_at(design, node.site), node.hba_rate_mbit, PortKind.INITIATOR)
    for array in design.arrays:
        if rates := [link.rate_mbit for link in design.san_links if link.array == array.id]:
            yield _PortGroup(array, port_names(array), _fabrics_at(design, array.site), max(rates), PortKind.TARGET)


def _replication_side(design: Design) -> Iterator[_PortGroup]:
    links = [link for link in design.replication_links if is_between_fabrics(design, link)]
    for array in design.arrays:
        own = (link for link in links if array.id in {link.a, link.b})
        if fabrics := tuple(dict.fromkeys(fabric for link in own for fabric in _path_fabrics(design, link))):
            names = replication_port_names(array, len(fabrics))
            yield _PortGroup(array, names, fabrics, _port_mbit(design, array.site), PortKind.REPLICATION)


def _fabrics_at(design: Design, site_id: str) -> tuple[str, ...]:
    return tuple(ascii_uppercase[: design.site(site_id).fabrics])


def _shared_fabrics(design: Design, link: ReplicationLink) -> tuple[str, ...]:
    near, far = (_fabrics_at(design, site_id) for site_id in sites_of(design, link))
    return near[: len(far)]


def _path_fabrics(design: Design, link: ReplicationLink) -> tuple[str, ...]:
    fabrics = _shared_fabrics(design, link)
    return tuple(fabrics[at % len(fabrics)] for at in range(link.paths))


def _port_mbit(design: Design, site_id: str) -> int:
    """Return the speed of the fastest host adapter, preferably at this site."""
    nodes = design.nodes_in(site_id) or design.nodes
    return max((node.hba_rate_mbit for node in nodes), default=Node.model_fields["hba_rate_mbit"].default)
