"""Which nodes have no vote, and why."""

from designer.base.texts import Message, msg
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import SiteRole


def voting_sites(design: Design) -> tuple[str, ...]:
    """Return the sites over which the production cluster's nodes are spread, the primary first."""
    cluster = each_cluster(design)[0]
    sites = (cluster.site_with_role(role) for role in (SiteRole.PRIMARY, SiteRole.SECONDARY))
    return tuple(site.id for site in sites if site is not None and cluster.nodes_in(site.id))


def nodes_with_removed_votes(design: Design) -> list[str]:
    """The nodes of a site without any vote do not count: that is Microsoft's own layout for manual failover."""
    if len(voting_sites(design)) < 2:
        return []
    with_votes = {node.site for node in design.nodes if node.votes}
    return [node.id for node in design.nodes if not node.votes and node.site in with_votes]


def missing_vote_text(design: Design, node: Node) -> Message | None:
    """Explain a node's missing vote; None if it has one."""
    if node.votes:
        return None
    own_clusters = (cluster for cluster in each_cluster(design) if node.id in cluster.node_ids)
    cluster = next(own_clusters, design)
    votes_by_site = [sum(member.votes for member in cluster.nodes_in(site.id)) for site in cluster.sites]
    voting = [votes for votes in votes_by_site if votes]
    are_sites_equal = len(voting) == 2 and voting[0] == voting[1]
    if cluster.witness is not None and are_sites_equal:
        return msg("No vote, so that both sites have equal votes and the witness decides. It still runs VMs.")
    return msg("No vote: the server does not count towards quorum. It still runs VMs.")
