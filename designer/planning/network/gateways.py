"""The FCIP gateways, which carry a fabric's inter-switch links over IP circuits (docs/networks.md)."""

from msgspec import Struct

from designer.infrastructure.topology.carriers import is_between_fabrics, sites_of
from designer.model.design import Design
from designer.model.link import LinkProtocol
from designer.planning.network.fabrics import FABRICS, inter_switch_links
from designer.planning.network.names import site_letter


class FcipGateway(Struct, frozen=True):
    """The gateway of one fabric at one site. Its ``id`` is that of no element."""

    id: str
    name: str
    site: str
    owned: bool


def gateway_id(site_id: str, fabric: str) -> str:
    return f"(gateway {fabric} {site_id})"


def fcip_gateways(design: Design) -> tuple[FcipGateway, ...]:
    """Return the gateways, such as "FCIP P-A". An FCIP link that the client owns comes with its own."""
    circuits = [circuit for circuit in inter_switch_links(design) if circuit.is_over_ip]
    gateways = {}
    for link in design.replication_links:
        is_fcip = link.protocol is LinkProtocol.FCIP
        fabrics = [circuit.fabric for circuit in circuits if circuit.link == link.id]
        if is_fcip and not is_between_fabrics(design, link):
            fabrics += FABRICS[: link.paths]
        for site_id in sites_of(design, link):
            for fabric in fabrics:
                key = gateway_id(site_id, fabric)
                name = f"FCIP {site_letter(design, design.site(site_id))}-{fabric}"
                gateways[key] = FcipGateway(key, name, site_id, owned=is_fcip and link.owned)
    return tuple(gateways.values())
