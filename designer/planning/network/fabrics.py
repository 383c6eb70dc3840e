"""The two SAN fabrics: which port of a node or array is on which, and the zones."""

from designer.base.record import record
from designer.model.design import Design

FABRICS = ("A", "B")


@record
class SanPort:
    """A host adapter or a host port of an array, on a fabric's switch at its site. ``wwpn`` is empty if not entered."""

    element: str
    name: str
    site: str
    fabric: str
    switch_port: int
    rate_mbit: int
    wwpn: str


@record
class Zone:
    """One initiator and the targets that it may see."""

    initiator: SanPort
    targets: tuple[SanPort, ...]


def san_ports(design: Design) -> tuple[SanPort, ...]:
    """Return the ports of the nodes and arrays that have host paths. Odd ports are on fabric A, even ports on B."""
    found: list[SanPort] = []

    def add(element: str, name: str, site: str, *, at: int, rate_mbit: int, wwpns: tuple[str, ...]) -> None:
        fabric = FABRICS[at % 2]
        number = 1 + sum(port.site == site and port.fabric == fabric for port in found)
        found.append(SanPort(element, name, site, fabric, number, rate_mbit, wwpns[at] if at < len(wwpns) else ""))

    for node in design.nodes:
        for at in range(node.hbas if design.san_links_of(node.id) else 0):
            add(node.id, f"HBA{at + 1}", node.site, at=at, rate_mbit=node.hba_rate_mbit, wwpns=node.wwpns)
    for array in design.arrays:
        rates = [link.rate_mbit for link in design.san_links if link.array == array.id]
        for at in range(array.host_ports if rates else 0):
            controller, number = divmod(at, -(-array.host_ports // array.storage_processors))
            name = f"C{controller + 1}.P{number + 1}"
            add(array.id, name, array.site, at=at, rate_mbit=max(rates), wwpns=array.wwpns)
    return tuple(found)


def zones_of(design: Design) -> tuple[Zone, ...]:
    """Return one zone for each host adapter, with the ports on its fabric of the arrays that the node has paths to."""
    ports = san_ports(design)
    zones = []
    for port in ports:
        arrays = {link.array for link in design.san_links_of(port.element)}
        if arrays:
            zones.append(Zone(port, tuple(t for t in ports if t.element in arrays and t.fabric == port.fabric)))
    return tuple(zones)
