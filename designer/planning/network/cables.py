"""The Ethernet cable schedule. Switch ports are numbered in the order of the nodes; uplinks take the last ports."""

from collections import Counter
from collections.abc import Iterator
from enum import StrEnum

from designer.base.record import record
from designer.model.design import Design

PEER_CABLES = 2


class CableUse(StrEnum):
    HOST = "host"
    PEER = "peer"
    ROUTE = "route"


@record
class CableEnd:
    """A port of a node or switch."""

    element: str
    port: str


@record
class Cable:
    """``networks`` are those that the cable must carry. ``link`` is the inter-site link that a route belongs to."""

    use: CableUse
    a: CableEnd
    b: CableEnd
    rate_mbit: int
    networks: tuple[str, ...]
    link: str | None = None


def cables_of(design: Design) -> tuple[Cable, ...]:
    """Return the cables of the nodes, then the peer links, then the routes between the sites."""
    return (*_host_cables(design), *_uplinks(design))


def ports_used(design: Design) -> Counter[str]:
    """Return the number of ports in use, by switch."""
    switches = {switch.id for switch in design.switches}
    return Counter(end.element for cable in cables_of(design) for end in (cable.a, cable.b) if end.element in switches)


def networks_by_switch(design: Design) -> dict[str, set[str]]:
    """Return the networks on each switch's cables."""
    carried: dict[str, set[str]] = {switch.id: set() for switch in design.switches}
    for cable in cables_of(design):
        for element in {cable.a.element, cable.b.element} & carried.keys():
            carried[element].update(cable.networks)
    return carried


def _host_cables(design: Design) -> Iterator[Cable]:
    used: Counter[str] = Counter()
    guests = tuple(network.id for network in design.networks if network.is_for_vms)
    for node in design.nodes:
        for port in node.ports:
            if port.switch is not None:
                used[port.switch] += 1
                networks = tuple(nic.network for nic in node.nics if port in node.ports_of(nic))
                ends = CableEnd(node.id, port.name), CableEnd(port.switch, str(used[port.switch]))
                yield Cable(CableUse.HOST, *ends, port.rate_mbit, networks + guests * port.teamed)


def _uplinks(design: Design) -> Iterator[Cable]:
    free = {switch.id: switch.ports for switch in design.switches}

    def take(switch_id: str) -> CableEnd:
        free[switch_id] -= 1
        return CableEnd(switch_id, str(free[switch_id] + 1))

    everything = tuple(network.id for network in design.networks)
    fastest = max((port.rate_mbit for node in design.nodes for port in node.ports), default=1000)
    for first, second in design.peer_links:
        for _ in range(PEER_CABLES):
            yield Cable(CableUse.PEER, take(first), take(second), fastest, everything)
    for link in design.network_links:
        if link.switches:
            first, second = link.switches
            yield Cable(CableUse.ROUTE, take(first), take(second), link.rate_mbit, link.networks or everything, link.id)
