"""What the diagram and its views show differently for one site, a stretched cluster and two clusters."""

from collections.abc import Iterable
from dataclasses import dataclass

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.infrastructure.two_clusters.links import replica_links
from designer.model.architecture import Architecture
from designer.model.design import Design
from designer.model.link import Network, NetworkLink
from designer.model.node import Node
from designer.model.site import Site, SiteRole
from designer.planning.network.routing import TRANSITS, Router, moves_at_failover, router_of

_NOT_CONNECTED = msg_in("a network", "not connected")


@dataclass(frozen=True)
class ArchitectureLook:
    """The defaults draw a stretched cluster."""

    design: Design

    def site_caption(self, _site: Site) -> Message | None:
        """Return what a site's header says in place of its nodes and votes; None to keep those."""
        return None

    def framed_nodes(self, _site: Site) -> tuple[Node, ...]:
        """Return the site's nodes if a frame separates them from another cluster."""
        return ()

    def hosts_on_own_disks(self) -> tuple[Node, ...]:
        """Return the single hosts that keep their VMs or replicas on disks of their own."""
        return ()

    def arrow_link(self) -> NetworkLink | None:
        """Return the link that is drawn as the arrow of the VMs' replication."""
        return None

    def standby_sites(self) -> frozenset[str]:
        """Return the ids of the sites to which another cluster replicates its VMs."""
        return frozenset()

    def idle_standby_sites(self, busy_nodes: Iterable[str]) -> frozenset[str]:
        """Return the standby sites without any of these nodes, which run VMs. Their storage holds only copies."""
        standby = self.standby_sites()
        if not standby:
            return standby
        return standby - {self.design.node(node_id).site for node_id in busy_nodes}

    def wired_sites(self, link: NetworkLink) -> tuple[str, ...]:
        """Return the ids of the sites in which the link's line goes on to the nodes."""
        return link.a, link.b

    def csvs_text(self, _count: int) -> Message | None:
        """Count the volumes of an array that holds only CSVs; None to count them as LUNs."""
        return None

    def reach_text(self, network: Network) -> Message | str | None:
        """Say how a network reaches the other site, if there is one."""
        if network.stretched:
            return msg_in("a network", "stretched")
        if network.is_routed and router_of(self.design, network) is Router.SWITCHES:
            return msg("routed by switches")
        return msg_in("a network", "routed") if network.is_routed else _NOT_CONNECTED


class _Unstretched(ArchitectureLook):
    def hosts_on_own_disks(self) -> tuple[Node, ...]:
        clusters = each_cluster(self.design) if self.design.vms else ()
        hosts = (cluster.nodes[0] for cluster in clusters if is_single_host(cluster) and not cluster.arrays)
        return tuple(host for host in hosts if host.id not in self.design.pool_by_node)

    def csvs_text(self, count: int) -> Message:
        return msg_n("{n} CSV", "{n} CSVs", count)


class _OneSite(_Unstretched):
    def site_caption(self, site: Site) -> Message | None:
        return msg("single host") if site.role is not SiteRole.THIRD and is_single_host(self.design) else None

    def reach_text(self, _network: Network) -> None:
        return None


class _TwoClusters(_Unstretched):
    def site_caption(self, site: Site) -> Message | None:
        captions = {SiteRole.PRIMARY: msg_in("a site", "production"), SiteRole.SECONDARY: msg_in("a site", "standby")}
        return captions.get(site.role)

    def framed_nodes(self, site: Site) -> tuple[Node, ...]:
        nodes = self.design.nodes_in(site.id)
        return nodes if nodes[1:] and site.role is not SiteRole.THIRD else ()

    def arrow_link(self) -> NetworkLink | None:
        """Take the fastest, as the sizing does."""
        return max(replica_links(self.design), key=lambda link: link.rate_mbit, default=None)

    def standby_sites(self) -> frozenset[str]:
        return frozenset(site.id for site in self.design.sites if site.role is SiteRole.SECONDARY)

    def wired_sites(self, _link: NetworkLink) -> tuple[str, ...]:
        return ()

    def reach_text(self, network: Network) -> Message | str | None:
        if network.id in TRANSITS:
            return "WAN"
        if not network.stretched and moves_at_failover(self.design, network):
            return msg_in("a network", "moved at failover")
        is_apart = not network.stretched and router_of(self.design, network) is Router.NONE
        return _NOT_CONNECTED if is_apart else super().reach_text(network)


_LOOKS = {
    Architecture.ONE_SITE: _OneSite,
    Architecture.STRETCHED: ArchitectureLook,
    Architecture.TWO_CLUSTERS: _TwoClusters,
}


def architecture_look(design: Design) -> ArchitectureLook:
    return _LOOKS[design.architecture](design)
