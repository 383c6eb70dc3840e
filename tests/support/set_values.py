"""Set a design's values as the architect would, so that generating keeps them."""

from designer.persistence.migrations.set_values import with_set_values_marked
from designer.planning.sizing.links import replication_carriers, with_set_rate


def with_link_rate(design, rate_mbit):
    """Set the bandwidth of the replication links, and of the routes or the WAN that carry the replication."""
    links = (*design.replication_links, *replication_carriers(design))
    return with_set_rate(design, [link.id for link in links], rate_mbit)


def with_own_values_set(design):
    """Set the values that a test wrote into the elements directly."""
    return with_set_values_marked(design)
