"""The circuits of a design as they are ordered. The bill, Compare, the documents and the slides all list these."""

from collections import Counter

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.base.units import rate_text
from designer.costs.materials import host_circuits
from designer.infrastructure.topology.carriers import carriers_of
from designer.model.design import Design
from designer.model.link import LinkProtocol, NetworkLink, ReplicationLink
from designer.planning.extent import inter_site_links
from designer.planning.network.circuit_speeds import bundled_circuits, ordered_circuit_mbit
from designer.planning.network.fabrics import inter_switch_links


class CircuitLot(Struct, frozen=True):
    """Equal circuits of one link. Those that are ``for_hosts`` only run beside a replication link."""

    link: NetworkLink | ReplicationLink
    count: int
    rate_mbit: int
    is_fibre_channel: bool = False
    for_hosts: bool = False


def circuit_lots(design: Design) -> list[CircuitLot]:
    """Return the network links, then the replication links that are not carried by them, then the hosts' own."""
    lots = []
    for route in design.network_links:
        count = bundled_circuits(route.rate_mbit)
        lots.append(CircuitLot(route, count, route.rate_mbit // count))

    over_ip = {circuit.link for circuit in inter_switch_links(design) if circuit.is_over_ip}
    mirrors = {link.id: link for link in design.replication_links}
    for link in mirrors.values():
        if not carriers_of(design, link):
            is_fibre_channel = link.protocol is LinkProtocol.FC and link.id not in over_ip
            lots.append(CircuitLot(link, link.paths, ordered_circuit_mbit(design, link), is_fibre_channel))

    for (rate_mbit, _), circuits in host_circuits(design).items():
        first = circuits[0]
        lots.append(CircuitLot(mirrors[first.link], len(circuits), rate_mbit, not first.is_over_ip, for_hosts=True))
    return lots


def lots_between_sites(design: Design) -> list[CircuitLot]:
    """Return the circuit lots between the two main sites."""
    return [lot for lot in circuit_lots(design) if lot.link in inter_site_links(design)]


def short_circuit_texts(design: Design) -> tuple[Message, ...]:
    """Count the equal circuits between the two sites: "2 × 10 Gbit/s", "2 × 8 Gbit/s FC"."""
    counts: Counter[tuple[int, bool]] = Counter()
    for lot in lots_between_sites(design):
        counts[lot.rate_mbit, lot.is_fibre_channel] += lot.count
    texts = []
    for (rate_mbit, is_fibre_channel), count in counts.items():
        text = msg("{n} × {rate}", n=count, rate=rate_text(rate_mbit))
        texts.append(msg("{circuits}\u00a0FC", circuits=text) if is_fibre_channel else text)
    return tuple(texts)
