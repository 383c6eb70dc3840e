"""The one list of cables, from which the bill, the cable schedule, the views and the tests are made.

Ethernet switch ports are numbered in the order of the nodes and then the arrays. Peer links, circuits to the other
site and uplinks take the last ports.
"""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.infrastructure.topology.carriers import carriers_of, switch_ends
from designer.model.design import Design
from designer.model.link import LinkProtocol, NetworkLink, NetworkRole
from designer.planning.network.array_ports import array_ports, fastest_port_mbit
from designer.planning.network.circuit_speeds import bundled_circuits, fibre_channel_speeds
from designer.planning.network.fabrics import fabric_switches, inter_switch_links, san_ports, switch_id
from designer.planning.network.gateways import fcip_gateways, gateway_id
from designer.planning.network.routing import (
    Router,
    array_replication_networks,
    core_wan_mbit,
    planned_ids_at,
    planned_networks,
    router_of,
    trunked,
)

PEER_CABLES = 2
_ETHERNET_MBIT = (1000, 10_000, 25_000, 100_000, 400_000)
_RARER_MBIT = (40_000, 50_000, 200_000)


class CableUse(StrEnum):
    """``HOST`` and ``ARRAY`` lead to an Ethernet switch, and ``FABRIC`` from either to a Fibre Channel switch.

    ``ROUTE`` is an IP link between sites, ``REPLICATION`` an Ethernet circuit for replication alone, and ``ISL`` a
    Fibre Channel inter-switch link. ``UPLINK`` leads to the client's core network, and ``GATEWAY`` from an FCIP
    gateway to its Fibre Channel switch; the ``ISL`` then joins the gateways.
    """

    HOST = "host"
    ARRAY = "array"
    PEER = "peer"
    ROUTE = "route"
    REPLICATION = "replication"
    UPLINK = "uplink"
    FABRIC = "fabric"
    ISL = "isl"
    GATEWAY = "gateway"


BETWEEN_SITES = frozenset({CableUse.ROUTE, CableUse.REPLICATION, CableUse.ISL})
FIBRE_CHANNEL = frozenset({CableUse.FABRIC, CableUse.ISL, CableUse.GATEWAY})


class CableEnd(Struct, frozen=True):
    """A port of a node, an array, a switch or the core network; :func:`device_names` names them all."""

    element: str
    port: str


class Cable(Struct, frozen=True):
    """``networks`` are the ids of the :func:`planned_networks` that the cable must carry.

    ``link`` is the link that a cable between sites belongs to, or the witness path that an uplink carries.
    """

    use: CableUse
    a: CableEnd
    b: CableEnd
    rate_mbit: int
    networks: tuple[str, ...]
    link: str | None = None

    @property
    def port_mbit(self) -> int:
        """The speed of its ports. A carrier hands an Ethernet circuit over on the next standard one."""
        is_circuit = self.use in {CableUse.ROUTE, CableUse.REPLICATION}
        return _standard_mbit(self.rate_mbit) if is_circuit else self.rate_mbit


def cables_of(design: Design) -> tuple[Cable, ...]:
    """Return the Ethernet cables, if the design has switches, and then those of Fibre Channel."""
    return (*ethernet_cables(design), *_fibre_channel_cables(design))


def ethernet_cables(design: Design) -> tuple[Cable, ...]:
    """Return the cables of the nodes and arrays, then the peer links, the circuits between sites and the uplinks."""
    return (*_device_cables(design), *_switch_cables(design)) if design.switches else ()


def core_id(site_id: str) -> str:
    return f"(core {site_id})"


def device_names(design: Design) -> dict[str, Message | str]:
    """Return the name of everything that a cable can end on, by its id."""
    names: dict[str, Message | str] = {
        core_id(site.id): msg("Core network ({site})", site=site.name) for site in design.sites
    }
    names |= {switch.id: switch.name for switch in fabric_switches(design)}
    names |= {gateway.id: gateway.name for gateway in fcip_gateways(design)}
    return names | {device.id: device.name for device in design.nodes + design.arrays + design.switches}


def ports_used(design: Design) -> Counter[str]:
    """Return the number of ports in use, by Ethernet switch."""
    switches = {switch.id for switch in design.switches}
    ends = (end.element for cable in ethernet_cables(design) for end in (cable.a, cable.b))
    return Counter(end for end in ends if end in switches)


def networks_by_switch(design: Design) -> dict[str, set[str]]:
    """Return the networks on each Ethernet switch's cables."""
    carried: dict[str, set[str]] = {switch.id: set() for switch in design.switches}
    for cable in ethernet_cables(design):
        for element in {cable.a.element, cable.b.element} & carried.keys():
            carried[element].update(cable.networks)
    return carried


def _device_cables(design: Design) -> Iterator[Cable]:
    used: Counter[str] = Counter()

    def take(switch: str) -> CableEnd:
        used[switch] += 1
        return CableEnd(switch, str(used[switch]))

    guests = tuple(network.id for network in design.networks if network.is_for_vms)
    for node in design.nodes:
        for port in node.ports:
            if port.switch is not None:
                networks = tuple(nic.network for nic in node.nics if port in node.ports_of(nic)) + guests * port.teamed
                yield Cable(CableUse.HOST, CableEnd(node.id, port.name), take(port.switch), port.rate_mbit, networks)
    for own in array_ports(design):
        yield Cable(CableUse.ARRAY, CableEnd(own.array, own.name), take(own.switch), own.rate_mbit, (own.network.id,))


def _switch_cables(design: Design) -> Iterator[Cable]:
    free = {switch.id: switch.ports for switch in design.switches}

    def take(switch: str) -> CableEnd:
        free[switch] -= 1
        return CableEnd(switch, str(free[switch] + 1))

    everything, fastest = planned_networks(design), fastest_port_mbit(design)
    for first, second in design.peer_links:
        networks = planned_ids_at(design, design.switch(first).site)
        for _ in range(PEER_CABLES):
            yield Cable(CableUse.PEER, take(first), take(second), fastest, networks)
    for link in design.network_links:
        # A link that ends on no switch is reached from all of them, through the core.
        cores = CableEnd(core_id(link.a), ""), CableEnd(core_id(link.b), "")
        count = bundled_circuits(link.rate_mbit)
        for _ in range(count):
            near, far = map(take, link.switches) if link.switches else cores
            yield Cable(CableUse.ROUTE, near, far, link.rate_mbit // count, _on_route(design, link), link.id)
    for mirror in design.replication_links:
        networks = trunked(design, tuple(net for net in everything if NetworkRole.REPLICATION in net.roles))
        for first, second in switch_ends(design, mirror):
            rate = mirror.rate_mbit // mirror.paths or 1
            yield Cable(CableUse.REPLICATION, take(first), take(second), rate, networks, mirror.id)
    outside = tuple(network.id for network in everything if router_of(design, network) is Router.CORE)
    for switch in design.switches:
        path = next((path.id for path in design.witness_paths if path.site == switch.site), None)
        core = CableEnd(core_id(switch.site), "")
        yield Cable(CableUse.UPLINK, take(switch.id), core, max(fastest, _wan_port_mbit(design)), outside, path)


def _wan_port_mbit(design: Design) -> int:
    """Return the standard speed at which one uplink fills the WAN; 0 if none is behind the core."""
    wan = core_wan_mbit(design)
    return wan and next((rate for rate in _ETHERNET_MBIT if rate >= wan), _ETHERNET_MBIT[-1])


def _standard_mbit(rate_mbit: int) -> int:
    return min((rate for rate in (*_ETHERNET_MBIT, *_RARER_MBIT) if rate >= rate_mbit), default=rate_mbit)


def _on_route(design: Design, link: NetworkLink) -> tuple[str, ...]:
    """Return the VLANs of the link: stretched networks, the transit network, and any replication of arrays."""
    listed = (network for network in design.networks if network.id in (link.networks or (network.id,)))
    networks = tuple(network for network in listed if network.stretched or network.is_routed)
    mirrors = (mirror for mirror in design.replication_links if mirror.protocol is not LinkProtocol.SMB)
    if any(link in carriers_of(design, mirror) for mirror in mirrors):
        networks += array_replication_networks(design)
    return trunked(design, networks)


def _fibre_channel_cables(design: Design) -> Iterator[Cable]:
    for port in san_ports(design):
        switch = CableEnd(switch_id(port.site, port.fabric), str(port.switch_port))
        yield Cable(CableUse.FABRIC, CableEnd(port.element, port.name), switch, port.rate_mbit, ())
    yield from _inter_switch_cables(design)


def _inter_switch_cables(design: Design) -> Iterator[Cable]:
    used: Counter[str] = Counter()

    def take(gateway: str) -> CableEnd:
        used[gateway] += 1
        return CableEnd(gateway, str(used[gateway]))

    for circuit in inter_switch_links(design):
        ends = []
        for site_id, number in zip(circuit.sites, circuit.switch_ports, strict=True):
            end = CableEnd(switch_id(site_id, circuit.fabric), str(number))
            if circuit.is_over_ip:
                gateway = gateway_id(site_id, circuit.fabric)
                yield Cable(CableUse.GATEWAY, take(gateway), end, fibre_channel_speeds(design)[-1], ())
                end = take(gateway)
            ends.append(end)
        yield Cable(CableUse.ISL, ends[0], ends[1], circuit.rate_mbit, (), circuit.link)
