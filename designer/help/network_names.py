"""Networks as texts name them."""

from collections.abc import Iterable, Iterator

from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.model.link import Network


def networks_text(networks: Iterable[Network]) -> Message:
    """List the networks by name, each with its VLAN."""
    names = tuple(f"{net.name} (VLAN\u00a0{net.vlan})" if net.vlan else net.name for net in networks)
    return msg("{items}", items=names or "–")


def name_service_texts(design: Design) -> Iterator[Message]:
    """Yield the domain and the DNS servers, as far as they are entered."""
    stated = design.cluster.requirements
    if stated.domain:
        yield msg("Domain: {name}.", name=stated.domain)
    if stated.dns_addresses:
        yield msg("DNS servers: {addresses}.", addresses=stated.dns_addresses)
