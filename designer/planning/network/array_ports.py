"""The Ethernet ports of arrays in a design with switches: management, iSCSI targets and replication."""

from collections.abc import Iterator

from msgspec import Struct

from designer.infrastructure.topology.carriers import is_between_fabrics, management_network
from designer.infrastructure.topology.iscsi import target_networks, target_switch
from designer.model.array import Array
from designer.model.design import Design
from designer.model.link import LinkProtocol, Network, NetworkRole
from designer.planning.network.fabrics import port_names, replication_port_names
from designer.planning.network.routing import array_replication_networks

_MANAGEMENT_MBIT = 1000


class ArrayPort(Struct, frozen=True):
    """A port of an array on one network. ``role`` is management, iSCSI or replication."""

    array: str
    name: str
    role: NetworkRole
    network: Network
    switch: str
    rate_mbit: int


def array_ports(design: Design) -> tuple[ArrayPort, ...]:
    """Return the ports array by array. Each controller has one on each fabric, and one for management."""
    return tuple(port for array in design.arrays if design.switches_in(array.site) for port in _ports(design, array))


def fastest_port_mbit(design: Design) -> int:
    return max((port.rate_mbit for node in design.nodes for port in node.ports), default=_MANAGEMENT_MBIT)


def _ports(design: Design, array: Array) -> Iterator[ArrayPort]:
    def dealt(
        names: tuple[str, ...], role: NetworkRole, networks: tuple[Network, ...], *, fabrics: int, rate_mbit: int
    ) -> Iterator[ArrayPort]:
        for at, name in enumerate(names if networks else ()):
            switch = target_switch(design, array.id, at % fabrics)
            assert switch is not None
            yield ArrayPort(array.id, name, role, networks[at % fabrics % len(networks)], switch, rate_mbit)

    switches, fastest = len(design.switches_in(array.site)), fastest_port_mbit(design)
    if rates := [link.rate_mbit for link in design.san_links if link.array == array.id]:
        targets = target_networks(design, array.id)
        yield from dealt(port_names(array), NetworkRole.ISCSI, targets, fabrics=len(targets), rate_mbit=max(rates))
    links = (link for link in design.replication_links if array.id in {link.a, link.b})
    if any(link.protocol is not LinkProtocol.SMB and not is_between_fabrics(design, link) for link in links):
        names = replication_port_names(array, switches)
        networks = array_replication_networks(design)
        yield from dealt(names, NetworkRole.REPLICATION, networks, fabrics=switches, rate_mbit=fastest)
    if (management := management_network(design)) is not None:
        names = tuple(f"C{at + 1}.M" for at in range(array.storage_processors))
        yield from dealt(names, NetworkRole.MANAGEMENT, (management,), fabrics=switches, rate_mbit=_MANAGEMENT_MBIT)
