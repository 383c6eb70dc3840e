"""The clusters that a document describes: one, or a primary and a standby."""

from collections.abc import Callable

from designer.base.texts import Message, msg, msg_n, with_aside
from designer.infrastructure.two_clusters.clusters import (
    clusters_of,
    each_cluster,
    is_plain_host,
    is_single_host,
    name_of,
)
from designer.model.defaults.names import at_site_text
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import SiteRole
from designer.report.content import Block, Section


def real_clusters(design: Design) -> tuple[Design, ...]:
    """Leave out single hosts, and a site without nodes beside a cluster."""
    return tuple(
        part for part in each_cluster(design) if not is_plain_host(part) and (part.nodes or design.replica is None)
    )


def with_replicas(design: Design) -> tuple[Design, ...]:
    """Return each cluster, the standby with its replicas as VMs."""
    if design.replica is None:
        return (design,)
    return clusters_of(design).primary, clusters_of(design).with_replicas


def cluster_title(cluster: Design) -> Message:
    return with_aside(name_of(cluster), tuple(site.name for site in cluster.sites[:1]))


def cluster_at_site(cluster: Design) -> Message:
    """Name a cluster that has nodes inside a sentence: "HVCLUSTER at the primary site"."""
    return msg("{what} {where}", what=name_of(cluster), where=at_site_text(cluster.name_of(cluster.nodes[0].site)))


def by_cluster(
    design: Design, clusters: tuple[Design, ...], blocks_of: Callable[[Design], tuple[Block, ...]]
) -> tuple[Block, ...]:
    """Return the clusters' blocks; if there are two, those of each under its name."""
    parts = [(cluster, blocks) for cluster in clusters if (blocks := blocks_of(cluster))]
    if design.replica is None:
        return tuple(block for _, blocks in parts for block in blocks)
    return tuple(
        Section(cluster_title(cluster), blocks, name=_passage_name(design, cluster)) for cluster, blocks in parts
    )


def servers_text(cluster: Design) -> Message:
    if is_single_host(cluster):
        return msg("a single host")
    return msg_n("a cluster of {n} server", "a cluster of {n} servers", len(cluster.nodes))


def hosts_with_own_disks(design: Design) -> tuple[Node, ...]:
    hosts = (part.nodes[0] for part in each_cluster(design) if is_plain_host(part) and not part.arrays)
    return tuple(host for host in hosts if host.id not in design.pool_by_node)


def _passage_name(design: Design, cluster: Design) -> str:
    """Each cluster takes its own site for the primary one, so only the whole design knows the role."""
    is_standby = any(design.site(site.id).role is SiteRole.SECONDARY for site in cluster.sites[:1])
    return "cluster-secondary" if is_standby else "cluster-primary"
