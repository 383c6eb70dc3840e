"""Choose the network and link for a live migration. Rules, documents and the engine all use this choice."""

from collections.abc import Iterable, Iterator, Mapping

from msgspec import Struct

from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.links import links_in
from designer.infrastructure.topology.segments import segments_at, segments_of
from designer.model.design import Design
from designer.model.link import Network, NetworkLink, NetworkRole
from designer.model.node import Node
from designer.model.workload import VirtualMachine
from designer.resilience.network.link_quality import NO_DEGRADATION, Quality, stream_bps
from designer.resilience.network.migration_options import tcp_connections
from designer.resilience.network.smb_limit import smb_limit_mbit

_LAST_CHOICE_ROLES = frozenset({NetworkRole.HEARTBEAT, NetworkRole.CSV})


class MigrationPath(Struct, frozen=True):
    """A migration path: a network that connects two nodes, and the inter-site link (None within a site).

    ``rate_mbit`` is the bandwidth of the slowest component, or the sender's SMB limit if that is lower.
    ``passed_over`` are the networks earlier in the preference order that do not connect the nodes.
    """

    network: Network
    line: NetworkLink | None
    rate_mbit: int
    passed_over: tuple[Network, ...] = ()

    @property
    def rtt_us(self) -> int:
        """Latency (RTT) of the link; 0 within a site."""
        return 0 if self.line is None else self.line.rtt_us


def migration_order(design: Design, vm: VirtualMachine | None) -> tuple[Network, ...]:
    """Return the networks that a live migration tries, in preference order.

    This is the VM's own list, or else every live migration network: those without a gateway first, cluster and CSV
    networks last, otherwise in design order (docs/model/migration.md, S14). If those hang on one switch, the heartbeat
    networks stand in for them.
    """
    fitting = {network.id: network for network in design.networks if NetworkRole.LIVE_MIGRATION in network.roles}
    if vm is not None and vm.migration_networks:
        return tuple(fitting[network] for network in vm.migration_networks if network in fitting)
    if fitting and design.switches and any(_has_one_switch(design, node, fitting) for node in design.nodes):
        fitting |= {network.id: network for network in design.networks if NetworkRole.HEARTBEAT in network.roles}
    return tuple(
        sorted(fitting.values(), key=lambda network: (bool(_LAST_CHOICE_ROLES & set(network.roles)), network.gateway))
    )


def _has_one_switch(design: Design, node: Node, network_ids: Iterable[str]) -> bool:
    return len({segment for network_id in network_ids for segment in segments_of(design, node, network_id)}) == 1


def path_between(
    design: Design, down: Down, vm: VirtualMachine | None, *, ends: tuple[Node, Node]
) -> MigrationPath | None:
    """Return the VM's live migration path between the nodes; None if no network connects them."""
    passed: tuple[Network, ...] = ()
    for network in migration_order(design, vm):
        way = path_over(design, down, network, ends)
        if way is not None:
            return MigrationPath(way.network, way.line, way.rate_mbit, passed)
        passed = (*passed, network)
    return None


def path_over(design: Design, down: Down, network: Network, ends: tuple[Node, Node]) -> MigrationPath | None:
    """Return the path over one network, using its fastest working link; None if it does not connect the nodes.

    Two routes do not add up: migrations use the second when the first has failed.
    """
    first, second = ends
    if {first.site, second.site} & down.sites:
        return None
    adapters = tuple(adapter_mbit(node, down, network.id) for node in ends)
    if 0 in adapters:
        return None
    rate_mbit = min(adapters)
    if (limit_mbit := smb_limit_mbit(design, first)) is not None:
        rate_mbit = min(rate_mbit, limit_mbit)
    near = {node.site: _near_segments(design, down, node, network) for node in ends}
    if first.site == second.site:
        is_joined = not near[second.site].isdisjoint(segments_of(design, first, network.id))
        return MigrationPath(network, None, rate_mbit) if is_joined else None
    line = max(_working_links(design, down, network, near), key=lambda link: link.rate_mbit, default=None)
    return None if line is None else MigrationPath(network, line, min(rate_mbit, line.rate_mbit))


def adapter_mbit(node: Node, down: Down, network_id: str) -> int:
    """Return the speed of the node's adapter on the network; 0 if it has no working adapter there."""
    if (node.id, network_id) in down.nics:
        return 0
    return next((node.rate_of(nic) for nic in node.nics if nic.network == network_id), 0)


def stream_limit_bps(design: Design, way: MigrationPath, quality: Quality = NO_DEGRADATION) -> int | None:
    """The most that one migration's TCP connections carry, in bits a second; None where the links are the limit."""
    window_kib = design.cluster.migration.tcp_window_kib
    limit = stream_bps(way.rtt_us + quality.latency_us, quality.loss_ppm, window_kib)
    return None if limit is None else limit * tcp_connections(design)


def quality_of(degraded: Mapping[str, Quality], line_id: str | None) -> Quality:
    """Return a link's degradation; none within a site."""
    return NO_DEGRADATION if line_id is None else degraded.get(line_id, NO_DEGRADATION)


def _near_segments(design: Design, down: Down, node: Node, network: Network) -> set[str]:
    """Return the working segments that the node's adapter reaches directly or over a peer link."""
    own = set(segments_of(design, node, network.id)) - down.switches
    return own.union(*(peers for peers in design.peer_links if not own.isdisjoint(peers))) - down.switches


def _working_links(design: Design, down: Down, network: Network, near: Mapping[str, set[str]]) -> Iterator[NetworkLink]:
    """Yield the links that carry the network between the ``near`` segments of two sites."""
    works = links_in(design, down).ip_link_works
    for link in design.network_links:
        carries = {link.a, link.b} == near.keys() and network.id in (link.networks or (network.id,)) and works(link)
        if carries and all(own.intersection(segments_at(design, link, site)) for site, own in near.items()):
            yield link
