"""The two sites of a campus cluster are racks: what texts call them, and where they differ from sites."""

from collections.abc import Iterable
from copy import replace

from msgspec import Struct

from designer.base.texts import Message
from designer.model.design import Design
from designer.model.era import facts
from designer.model.link import LinkProtocol, NetworkRole, ReplicationLink
from designer.model.project_data.reliability import Grade, PartFigures, PartKind
from designer.model.site import Site, SiteRole


class SiteText(Struct, frozen=True):
    """A text that names sites, and the same for racks. Both are whole, because Czech declines the nouns."""

    for_sites: Message
    for_racks: Message

    def in_document(self, design: Design) -> Message:
        """Choose the wording for a chapter that describes the equipment, where arrays make the racks sites."""
        return self.for_racks if has_racks(design) else self.for_sites


def worded_for(text: Message | SiteText, *designs: Design) -> Message:
    """Choose the wording for racks if all these designs are campus clusters; a plain message fits both."""
    if isinstance(text, Message):
        return text
    return text.for_racks if designs and all(map(spans_racks, designs)) else text.for_sites


def spans_racks(design: Design) -> bool:
    """Whether the design's two sites are racks that share a pool, even an empty one."""
    return design.pool is not None


def is_campus_among_sites(design: Design, compared: Iterable[Design]) -> bool:
    """Whether this design survives only a lost rack, where others of these survive the loss of a location."""
    return spans_racks(design) and not all(map(shares_one_location, compared))


def shares_one_location(design: Design) -> bool:
    """Whether both sites are in one building or campus: as stated, or because they are racks."""
    return design.cluster.requirements.one_location or spans_racks(design)


def has_racks(design: Design) -> bool:
    """Whether the design is a campus cluster without arrays, so that texts speak of racks instead of sites."""
    return spans_racks(design) and not design.arrays


def rack_links(design: Design) -> tuple[ReplicationLink, ...]:
    """Return the IP links between the racks of a pool as the replication links that they are to its mirrors."""
    racks = {node.site for node in design.nodes if node.drives} if spans_racks(design) else set()
    storage = {network.id for network in design.networks if NetworkRole.STORAGE in network.roles}
    return tuple(
        ReplicationLink(
            **link.model_dump(include={"id", "name", "a", "b", "rate_mbit", "rtt_us", "distance_km", "route"}),
            paths=1,
            protocol=LinkProtocol.SMB,
        )
        for link in design.network_links
        if {link.a, link.b} <= racks and not (storage and link.networks and storage.isdisjoint(link.networks))
    )


def volumes_across_racks(design: Design) -> set[str]:
    """Return the ids of the volumes that have copies in both racks."""
    return set() if design.pool is None else {lun.id for lun in design.luns_on(design.pool.id)}


def copies_across_racks(design: Design) -> int:
    """Return how often a write crosses the links between the racks: once for each copy in the other rack."""
    return 0 if design.pool is None else design.pool.copies // 2


def site_fault_domains(design: Design) -> tuple[Site, ...]:
    """Return the primary and secondary site, unless they are racks: for Windows those lie in one site (S87)."""
    return () if spans_racks(design) else design.data_sites


def is_site_aware(design: Design) -> bool:
    """Whether the preferred site and the cross-site heartbeat apply: from 2016 on, to a cluster over two sites."""
    return design.is_stretched and not spans_racks(design) and all(facts(era).preferred_site for era in design.eras)


def site_to_prefer(design: Design) -> Site | None:
    """Return the site that is usually preferred; no rack can be."""
    return next((site for site in site_fault_domains(design) if site.role is SiteRole.PRIMARY), None)


def preferred_site(design: Design) -> str | None:
    """Return the preferred site that is set. The racks of a campus cluster share one site, so it has none (S87)."""
    return None if spans_racks(design) else design.cluster.quorum.preferred_site


def heartbeat_between_sites(design: Design) -> tuple[int, int]:
    """Return the heartbeat delay in ms and the threshold between nodes at different sites; racks share one site."""
    heartbeat = design.cluster.heartbeat
    if design.nodes and not spans_racks(design) and all(facts(era).preferred_site for era in design.eras):
        return heartbeat.cross_site_delay_ms, heartbeat.cross_site_threshold
    if not any(network.stretched and network.is_clustered for network in design.networks):
        return heartbeat.cross_subnet_delay_ms, heartbeat.cross_subnet_threshold
    return heartbeat.same_subnet_delay_ms, heartbeat.same_subnet_threshold


def crosses_subnets(design: Design) -> bool:
    """Whether a document gives the cross-subnet heartbeat: always for two sites, for racks only if they are routed."""
    return design.is_stretched and not (has_racks(design) and any(network.stretched for network in design.networks))


def graded_for(design: Design, figures: PartFigures) -> PartFigures:
    """Return the reliability figures, graded as a judgement if they are a site's and the sites are racks.

    The catalogue's site figures are those of data centres.
    """
    if not spans_racks(design) or figures.is_typed or figures.kind not in {PartKind.SITE, PartKind.DISASTER}:
        return figures
    return replace(figures, grade=Grade.JUDGEMENT)


def local_roles(design: Design) -> set[NetworkRole]:
    """Return the roles whose networks need not be allowed on the links between the sites."""
    return {NetworkRole.REPLICATION} if spans_racks(design) else {NetworkRole.REPLICATION, NetworkRole.STORAGE}
