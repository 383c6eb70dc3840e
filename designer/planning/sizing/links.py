"""Give the links between the sites the usual size above their need. The sizes are assumptions (docs/model/links.md)."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace
from math import ceil

from designer.base.grouping import group_by
from designer.model.design import Design
from designer.model.link import LinkProtocol, NetworkLink, ReplicationLink
from designer.model.policy import FailureCase
from designer.model.set_values import Generated, as_set, is_fixed, with_each
from designer.model.tiers import tier_groups, tier_targets
from designer.model.value_kind import ValueKind
from designer.planning.arithmetic.hardware import hardware_of
from designer.planning.extent import node_counts
from designer.planning.network.circuit_speeds import available_fibre_channel_mbit, available_mbit, fibre_channel_speeds
from designer.planning.network.host_ports import port_rate_mbit
from designer.planning.sizing.far_paths import far_bandwidth
from designer.planning.sizing.link_need import bandwidth_need
from designer.planning.storage_plans import plan_of
from designer.replica.links import replica_links, site_links
from designer.replica.sizing import replica_load
from designer.storage.racks import copies_across_racks, rack_links
from designer.topology.carriers import carriers_of, is_on_routes

_ETHERNET_MBIT = (100, 200, 500, 1000, 2000, 5000, 10_000, 25_000, 40_000, 100_000)
_GIGABIT, _LEAST_MIRROR_MBIT, _MOST_MBIT = 1000, 1000, 10_000_000


def with_sized_links(design: Design) -> Design:
    """Give each automatic link between the sites its bandwidth. No circuit is larger than the most that can be had."""
    rates = {route.id: _route_mbit(design, route, 0) for route in site_links(design)}
    if design.replica is not None:
        wan_mbit = available_mbit(design, _wan_mbit(design))
        rates |= {link.id: wan_mbit for link in replica_links(design)}
    needs = list(_rack_rates(design))
    for links in group_by(design.replication_links, lambda link: frozenset((link.a, link.b))).values():
        needs += _mirror_rates(design, links)
    for link_id, mbit in needs:
        rates[link_id] = max(mbit, rates.get(link_id, 0))

    def with_rate(element: Generated) -> Generated:
        if element.id not in rates or is_fixed(element, ValueKind.BANDWIDTH):
            return element
        return element.evolve(rate_mbit=min(rates[element.id], _MOST_MBIT))

    return with_each(design, with_rate)


def with_set_rate(design: Design, link_ids: Collection[str], rate_mbit: int) -> Design:
    def with_rate(element: Generated) -> Generated:
        return as_set(element.evolve(rate_mbit=rate_mbit), ValueKind.BANDWIDTH) if element.id in link_ids else element

    return with_each(design, with_rate)


def replication_carriers(design: Design) -> list[NetworkLink]:
    """Return the routes or the WAN over which the VMs are replicated."""
    if design.replica is not None:
        return list(replica_links(design))
    return [route for link in design.replication_links for route in carriers_of(design, link)]


def usual_mbit(needed_mbit: float, sizes: Sequence[int] = _ETHERNET_MBIT) -> int:
    """Return the lowest size that is enough, or a multiple of the highest."""
    fitting = (size for size in sizes if size >= needed_mbit)
    return next(fitting, min(ceil(needed_mbit / sizes[-1]) * sizes[-1], _MOST_MBIT))


def _wan_mbit(design: Design) -> int:
    """A slower link makes the replicas older, so it also meets each RPO that a usual size can meet."""
    load = replica_load(design)
    rates = [usual_mbit(load.needed_mbit)]
    tiers = [group.tier for group in tier_groups(design)] or [None]
    for tier in tiers:
        if (targets := tier_targets(design, tier, FailureCase.SITE)) and targets.rpo_s:
            rates += [mbit for mbit in _ETHERNET_MBIT if replace(load, link_mbit=mbit).rpo_s <= targets.rpo_s][:1]
    return max(rates)


def _mirror_rates(design: Design, links: Sequence[ReplicationLink]) -> Iterator[tuple[str, int]]:
    """Normal operation must survive the loss of a path; a lost array may need all of them."""
    need = bandwidth_need(design, links, [lun for lun in design.luns if lun.arrays == {links[0].a, links[0].b}])

    def share(paths: int, *, has_host_io: bool) -> float:
        normal, worst = (need.far_normal, need.far_worst) if has_host_io else (0, 0)
        return max(max(need.replication, normal) / max(paths - 1, 1), worst / paths, _LEAST_MIRROR_MBIT)

    _, is_shared = far_bandwidth(design, links)
    if need.far_worst and design.uses_iscsi and not is_shared:
        routes = site_links(design)
        yield from ((line.id, _route_mbit(design, line, need.far_worst / len(routes))) for line in routes)
    for link in links:
        routes = carriers_of(design, link)
        if is_on_routes(design, link):
            each = share(len({line.route or line.id for line in routes}), has_host_io=is_shared)
            total = sum(_route_mbit(design, line, each) for line in routes)
        else:
            path_mbit = share(sum(other.paths for other in links), has_host_io=is_shared)
            each = total = link.paths * _path_mbit(design, link, path_mbit)
        yield link.id, total
        yield from ((line.id, _route_mbit(design, line, each)) for line in routes)


def _path_mbit(design: Design, link: ReplicationLink, needed_mbit: float) -> int:
    if link.protocol is not LinkProtocol.FC:
        return available_mbit(design, usual_mbit(needed_mbit))
    return available_fibre_channel_mbit(design, usual_mbit(needed_mbit, fibre_channel_speeds(design)), needed_mbit)


def _route_mbit(design: Design, route: NetworkLink, needed_mbit: float) -> int:
    """A route has at least the speed of a node's port, for live migration; between racks, that of all storage ports."""
    if is_fixed(route, ValueKind.BANDWIDTH):
        return route.rate_mbit
    site_nodes = max(node_counts(design), default=0)
    least_mbit = plan_of(design).lan_mbit(max(site_nodes, 1), _port_mbit(design))
    return available_mbit(design, least_mbit if needed_mbit <= least_mbit else usual_mbit(needed_mbit))


def _rack_rates(design: Design) -> Iterator[tuple[str, int]]:
    if links := rack_links(design):
        writes_mbit = bandwidth_need(design, links, design.luns, copies_across_racks(design)).replication
        link_ids = {link.id for link in links}
        for route in design.network_links:
            if route.id in link_ids:
                yield route.id, _route_mbit(design, route, writes_mbit)


def _port_mbit(design: Design) -> int:
    """Until the first node is drawn, its ports are those of the chosen Windows version."""
    if design.nodes:
        return max(map(port_rate_mbit, design.nodes))
    return hardware_of(design.platform.era).nic_mbit if design.platform else _GIGABIT
