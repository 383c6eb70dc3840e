"""The main sites of a design, their node counts, the links between them, and its Windows version."""

from designer.infrastructure.topology.carriers import sites_of
from designer.model.design import Design
from designer.model.era import Era
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.site import Site, SiteRole


def main_sites(design: Design) -> tuple[Site, ...]:
    """Return the primary and the secondary site, as far as they exist."""
    sites = (design.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
    return tuple(site for site in sites if site is not None)


def node_counts(design: Design) -> tuple[int, ...]:
    return tuple(len(design.nodes_in(site.id)) for site in main_sites(design))


def inter_site_links(design: Design) -> tuple[NetworkLink | ReplicationLink, ...]:
    """Return the LAN and replication links between the two sites; not those to a third site."""
    sites = {site.id for site in main_sites(design)}
    return (
        *(link for link in design.network_links if {link.a, link.b} == sites),
        *(link for link in design.replication_links if {*sites_of(design, link)} == sites),
    )


def oldest_era(design: Design) -> Era:
    """Return the oldest Windows version among the nodes; the newest of all for a design without nodes."""
    order = list(Era)
    return min((node.os for node in design.nodes), key=order.index, default=order[-1])
