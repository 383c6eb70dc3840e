"""Where adapters and links join a site's network (docs/model/quorum.md).

A segment is a switch. What is not cabled port by port is on every switch of its site, and on a segment that has the
site's id and fails only with the site.
"""

from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.node import Node


def segments_of(design: Design, node: Node, network_id: str) -> tuple[str, ...]:
    """Return the segments that the node's adapter on this network is cabled to."""
    if not (node.ports and design.switches):
        return _site_segments(design, node.site)
    nic = next((nic for nic in node.nics if nic.network == network_id), None)
    ports = node.team if nic is None else node.ports_of(nic)
    return tuple(sorted({port.switch for port in ports if port.switch is not None}))


def segments_at(design: Design, link: NetworkLink, site_id: str) -> tuple[str, ...]:
    """Return the segments on which the link ends at this site."""
    return (link.switches[0 if site_id == link.a else 1],) if link.switches else _site_segments(design, site_id)


def _site_segments(design: Design, site_id: str) -> tuple[str, ...]:
    return (site_id, *(switch.id for switch in design.switches if switch.site == site_id))
