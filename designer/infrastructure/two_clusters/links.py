"""Which links carry Hyper-V Replica, and at what rate (docs/storage/hyper-v-replica.md)."""

from collections.abc import Callable
from operator import attrgetter

from designer.infrastructure.topology.algebra import BOOLEANS
from designer.infrastructure.topology.carriers import management_network
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import Links
from designer.model.design import Design
from designer.model.link import NetworkLink


def site_links(design: Design) -> tuple[NetworkLink, ...]:
    """Return the IP links between the primary and the standby site."""
    ends = {site.id for site in design.data_sites}
    return tuple(link for link in design.network_links if {link.a, link.b} == ends)


def are_sites_cut_off(design: Design, down: Down) -> bool:
    """Whether the two sites have IP links between them, and none of these works."""
    links = site_links(design)
    return bool(links) and not any(map(Links(design, BOOLEANS, down.is_up).ip_link_works, links))


def replica_links(design: Design) -> tuple[NetworkLink, ...]:
    """Return those that carry the management network, which replication uses. A link that names none carries all."""
    network = management_network(design)
    return tuple(link for link in site_links(design) if not (network and link.networks) or network.id in link.networks)


def replica_mbit(
    design: Design, down: Down | None = None, rate_of: Callable[[NetworkLink], float] = attrgetter("rate_mbit")
) -> float:
    """Return the rate of the fastest working link that carries replication; 0 if there is none."""
    works = Links(design, BOOLEANS, (down or Down()).is_up).ip_link_works
    return max(map(rate_of, filter(works, replica_links(design))), default=0)
