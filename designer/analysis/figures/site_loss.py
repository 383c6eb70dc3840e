"""The VMs that a node hosts after the other site fails."""

from designer.analysis.figures.survivors import after_site_loss
from designer.analysis.lookups import ids
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.model.node import Node
from designer.model.site import SiteRole
from designer.resilience.cluster.admission import Share, share_out


def lost_site(design: Design, node: Node) -> str | None:
    """Return the opposite site whose VMs the node would host; None if the production cluster has no nodes there."""
    home = design.site(node.site).role
    other = SiteRole.SECONDARY if home is SiteRole.PRIMARY else SiteRole.PRIMARY
    site = design.site_with_role(other)
    return None if site is None or not each_cluster(design)[0].nodes_in(site.id) else site.id


def carried_after_loss(design: Design, node: Node, lost: str) -> tuple[tuple[Share, ...], tuple[str, ...]]:
    """Return each VM's memory share on the node after the site fails, and the VMs that start nowhere.

    Placement follows the failure matrix, for automatic and manual failover alike.
    """
    placement = after_site_loss(design, lost)
    here = next((load for survivor, load in placement.loads if survivor.id == node.id), ())
    return share_out(node, here), ids(placement.left_out)
