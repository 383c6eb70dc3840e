"""What the working links connect: sites with each other, arrays with each other, and nodes with arrays."""

from collections.abc import Hashable
from itertools import product
from operator import is_
from typing import Protocol

from designer.base.memoize import memoize
from designer.infrastructure.topology.algebra import BOOLEANS, Algebra, reachable_from
from designer.infrastructure.topology.carriers import carriers_of, switch_ends
from designer.infrastructure.topology.down import Down, Failure
from designer.infrastructure.topology.iscsi import target_networks, target_switch
from designer.infrastructure.topology.segments import segments_at, segments_of
from designer.infrastructure.topology.uplinks import uplink_adapters, uplink_switches
from designer.infrastructure.topology.witness_paths import live_witness_paths
from designer.model.array import LunPair
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink, SanLink
from designer.model.node import Node


class IsUp[Truth](Protocol):
    """Whether a component is up; see :meth:`Down.is_up`."""

    def __call__(self, failure: Failure, element: Hashable = None, /) -> Truth: ...


class Links[Truth]:
    """The links of a design, in the algebra ``logic``, given which components are ``up``."""

    def __init__(self, design: Design, logic: Algebra[Truth], up: IsUp[Truth]) -> None:
        self.design = design
        self.logic = logic
        self.up = up
        self.answers: dict[Hashable, object] = {}
        """What ``memoize`` has cached."""

    def is_online(self, site_id: str) -> Truth:
        """Whether the site is up and, if it has switches, one of them works."""
        return self.logic.both(self.up("sites", site_id), self._has_switch(site_id))

    def _has_switch(self, site_id: str) -> Truth:
        switches = [self.up("switches", switch.id) for switch in self.design.switches if switch.site == site_id]
        return self.logic.some(switches) if switches else self.logic.true

    def adapter_works(self, node: Node, network_id: str) -> Truth:
        """Whether the node's adapter on the network works and has a cable to a working switch."""
        segments = segments_of(self.design, node, network_id)
        cabled = self.logic.some(self.up("switches", segment) for segment in segments)
        return self.logic.both(self.up("nics", (node.id, network_id)), cabled)

    def has_uplink(self, node: Node) -> Truth:
        """Whether clients can reach the node's VMs: its site works, and so does an adapter with its switch.

        An adapter or a cable that the design does not draw cannot fail. The node may be down.
        """
        logic, up = self.logic, self.up

        def any_works(switch_ids: tuple[str, ...]) -> Truth:
            return logic.some(up("switches", switch_id) for switch_id in switch_ids) if switch_ids else logic.true

        ways = [
            logic.both(up("nics", (node.id, nic.network)), any_works(uplink_switches(node, nic)))
            for nic in uplink_adapters(self.design, node)
        ]
        is_linked = logic.some(ways) if ways else any_works(uplink_switches(node))
        return logic.both(up("sites", node.site), is_linked)

    def ip_link_works(self, link: NetworkLink) -> Truth:
        """Whether the link, its sites and the switches at its ends work."""
        up = self.up
        return self.logic.every((up("links", link.id), up("sites", link.a), up("sites", link.b), self._has_ends(link)))

    def _has_ends(self, link: NetworkLink) -> Truth:
        if link.switches:
            return self.logic.every(self.up("switches", switch_id) for switch_id in link.switches)
        return self.logic.both(self._has_switch(link.a), self._has_switch(link.b))

    def replication_link_works(self, link_id: str) -> Truth:
        """Whether the link works and so does one of the IP links that carry it, or the switches of one of its paths."""
        logic, works, link = self.logic, self.up("links", link_id), self.design.find(link_id)
        if not isinstance(link, ReplicationLink):
            return works
        ways = [self.carrier_works(carrier) for carrier in carriers_of(self.design, link)]
        ways += (logic.every(self.up("switches", end) for end in ends) for ends in switch_ends(self.design, link))
        return logic.both(works, logic.some(ways)) if ways else works

    def carrier_works(self, link: NetworkLink) -> Truth:
        """Whether the link and the switches at its ends work."""
        return self.logic.both(self.up("links", link.id), self._has_ends(link))

    def sites_connected(self, first: str, second: str) -> Truth:
        """Whether working IP links connect two working sites, directly or through other sites."""
        if first == second:
            return self.is_online(first)
        edges: dict[str, list[tuple[str, Truth]]] = {}
        for link in self.design.network_links:
            works = self.ip_link_works(link)
            if works == self.logic.true and {link.a, link.b} == {first, second}:
                return works
            edges.setdefault(link.a, []).append((link.b, works))
            edges.setdefault(link.b, []).append((link.a, works))
        return reachable_from(self.logic, first, edges).get(second, self.logic.false)

    def has_witness_path(self, site_id: str) -> Truth:
        """Whether the site has a working path of its own to the third site and the cloud, from any of its switches."""
        paths = (self.up("links", path.id) for path in live_witness_paths(self.design) if path.site == site_id)
        return self.logic.both(self.logic.some(paths), self._has_switch(site_id))

    def arrays_connected(self, pair: LunPair) -> Truth:
        """Whether both arrays of the pair are up and a replication link between them works."""
        logic, up = self.logic, self.up
        if pair.r2 is None:
            return logic.false
        between = (link.id for link in self.design.replication_links if {link.a, link.b} == pair.arrays)
        links = map(self.replication_link_works, between)
        return logic.every((up("arrays", pair.r1.array), up("arrays", pair.r2.array), logic.some(links)))

    @memoize(lambda _, node: node.id)
    def host_paths(self, node: Node) -> dict[str, Truth]:
        """Return, for each array that the node is wired to, whether it and a path to it work. The node may be down."""
        logic, up, paths = self.logic, self.up, dict[str, Truth]()
        for link in self.design.san_links_of(node.id):
            needs = [up("fabrics", node.site), up("arrays", link.array), up("links", link.id)]
            if self.design.uses_iscsi:
                fabrics = self.iscsi_paths(node, link)
                needs.append(logic.some(fabrics))
                adapters = len(fabrics)
            else:
                needs += self._far_path(link)
                adapters = node.hbas
            # If one fabric or storage processor of the site has failed, assume that a single path depended on it.
            if link.paths < 2 or adapters < 2:
                needs.append(up("paths", node.site))
            if (array := self.design.array(link.array)).host_ports < 2:
                needs += (up("paths", node.site), up("paths", array.site), up("fabrics", array.site))
            paths[link.array] = logic.either(logic.every(needs), paths.get(link.array, logic.false))
        return paths

    def _far_path(self, link: SanLink) -> list[Truth]:
        """Return what a Fibre Channel path needs between the sites. Inter-switch links pass no Ethernet switch."""
        if link.carried_by is None:
            return []
        if self.design.switches:
            return [self.up("links", link.carried_by)]
        return [self.replication_link_works(link.carried_by)]

    def iscsi_paths(self, node: Node, link: SanLink) -> list[Truth]:
        """Return whether the node reaches the array, for each fabric that both have a port on."""
        logic, paths = self.logic, []
        for network_id, target, segments in _iscsi_cabling(self.design)[link.id]:
            reached = self._reached_from(target, network_id)
            ways = [reached.get(segment, logic.false) for segment in segments]
            paths.append(logic.both(self.up("nics", (node.id, network_id)), logic.some(ways)))
        return paths

    @memoize()
    def _reached_from(self, switch_id: str, network_id: str) -> dict[str, Truth]:
        """Return whether each switch is connected to this one on the network, over peer links and routes."""
        design, logic = self.design, self.logic
        trunks = [(peers, logic.true) for peers in design.peer_links]
        for link in design.network_links if design.network(network_id).stretched else ():
            if network_id in (link.networks or (network_id,)):
                pairs = product(segments_at(design, link, link.a), segments_at(design, link, link.b))
                trunks += ((ends, self.ip_link_works(link)) for ends in pairs)
        edges: dict[str, list[tuple[str, Truth]]] = {"": [(switch_id, self.up("switches", switch_id))]}
        for ends, works in trunks:
            for here, there in (ends, ends[::-1]):
                edges.setdefault(here, []).append((there, logic.both(works, self.up("switches", there))))
        return reachable_from(logic, "", edges)


@memoize(same=is_)
def _iscsi_cabling(design: Design) -> dict[str, list[tuple[str, str, tuple[str, ...]]]]:
    """Return, by SAN link, the fabrics that both ends are on: the network, the array's switch and the node's."""
    cabling: dict[str, list[tuple[str, str, tuple[str, ...]]]] = {link.id: [] for link in design.san_links}
    for link in design.san_links:
        node = design.node(link.node)
        own = {nic.network for nic in node.nics}
        for at, network in enumerate(target_networks(design, link.array)[: link.paths]):
            if network.id in own and (target := target_switch(design, link.array, at)) is not None:
                cabling[link.id].append((network.id, target, segments_of(design, node, network.id)))
    return cabling


def links_in(design: Design, down: Down) -> Links[bool]:
    """Return the links for one set of failures."""
    return Links(design, BOOLEANS, down.is_up)


def arrays_connected(design: Design, down: Down, pair: LunPair) -> bool:
    """:meth:`Links.arrays_connected` for one set of failures."""
    return links_in(design, down).arrays_connected(pair)


def nodes_without_uplink(design: Design, down: Down) -> tuple[str, ...]:
    """Return the running nodes whose VMs no client can reach."""
    return _nodes_without_uplink(design, down) if down.switches or down.nics or down.sites else ()


@memoize(same=is_)
def _nodes_without_uplink(design: Design, down: Down) -> tuple[str, ...]:
    links = links_in(design, down)
    return tuple(node.id for node in design.nodes if node.id not in down.nodes and not links.has_uplink(node))


def connected_sites(design: Design, down: Down, first: str, second: str) -> bool:
    """:meth:`Links.sites_connected` for one set of failures."""
    return links_in(design, down).sites_connected(first, second)
