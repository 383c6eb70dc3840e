"""The preferred site of a collected cluster."""

from designer.importing.inventory import ClusterFacts
from designer.importing.node_mapping import NodeMapping
from designer.infrastructure.storage.racks import is_site_aware
from designer.model.design import Design
from designer.model.entered_settings import PREFERRED_SITE, with_entered


def with_collected_preference(design: Design, facts: ClusterFacts, mapping: NodeMapping) -> Design:
    """Prefer the site that the cluster prefers, or none. Where the inventory does not say, the design stays."""
    if facts.preferred_site is None or not is_site_aware(design):
        return design
    site_id = None
    for post in mapping.posts:
        if facts.preferred_site and post.host.site.casefold() == facts.preferred_site.casefold():
            site_id = design.node(post.node_id).site
            break
    cluster = design.cluster.evolve(quorum=design.cluster.quorum.evolve(preferred_site=site_id))
    return with_entered(design.evolve(cluster=cluster), PREFERRED_SITE)
