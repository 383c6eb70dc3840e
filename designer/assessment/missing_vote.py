"""Why a node has no vote."""

from designer.base.texts import Message, msg
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node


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
    return msg("No vote: the node does not count towards quorum. It still runs VMs.")
