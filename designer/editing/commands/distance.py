"""The distance between the two sites, which all links between them share."""

from designer.base.texts import msg
from designer.editing.commands.bulk import SetProperties
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.planning.extent import main_sites
from designer.topology.carriers import sites_of


def inter_site_links(design: Design) -> tuple[NetworkLink | ReplicationLink, ...]:
    """Return the LAN and replication links between the two sites; not those to a third site."""
    sites = {site.id for site in main_sites(design)}
    return (
        *(link for link in design.network_links if {link.a, link.b} == sites),
        *(link for link in design.replication_links if {*sites_of(design, link)} == sites),
    )


def set_distance(design: Design, distance_km: int) -> Command:
    """Return the command that gives every link between the two sites this length, and a latency to match."""
    changes = tuple((link.id, "distance_km", distance_km) for link in inter_site_links(design))
    return MacroCommand((SetProperties(design.id, changes),), msg("Set the distance between the sites"))
