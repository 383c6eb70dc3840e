"""Designs that are not stretched: a single site, and two clusters with Hyper-V Replica."""

from designer.model.design import Design
from designer.model.replica import ReplicaSettings
from designer.model.site import SiteRole
from designer.planning.auto_layout import arrange
from designer.replica.clusters import clusters_of


def with_replica(design: Design, settings: ReplicaSettings) -> Design:
    """Return a stretched design, whose VMs run at the primary site, as two clusters with Hyper-V Replica."""
    design = design.evolve(cluster=design.cluster.evolve(replica=settings))
    primary = clusters_of(design).primary
    routed = tuple(network.id for network in design.networks if network.gateway)
    changed = design.evolve(
        mediators=(),
        luns=primary.luns,
        consistency_groups=(),
        groups=primary.groups or design.groups,
        networks=tuple(network.evolve(stretched=False) for network in design.networks),
        replication_links=(),
        network_links=tuple(link.evolve(networks=routed, route="") for link in design.network_links[:1]),
        san_links=tuple(link for link in design.san_links if design.node(link.node).site == design.site_of(link.array)),
        witness=design.witness and design.witness.evolve(mirrored=False),
        cluster=design.cluster.evolve(enabler=primary.cluster.enabler),
    )
    return changed.evolve(layout=arrange(changed))


def at_one_site(design: Design) -> Design:
    """Return a design, whose VMs run at the primary site, without its secondary site."""
    primary = clusters_of(design).primary
    sites = tuple(site for site in primary.sites if site.role is not SiteRole.THIRD or primary.witness_paths)
    changed = primary.evolve(sites=sites)
    return changed.evolve(layout=arrange(changed))
