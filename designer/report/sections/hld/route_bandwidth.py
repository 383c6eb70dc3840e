"""The one figure for what a route of a stretched cluster must carry: its steady traffic, and live migration beside it.

With 390 Mbit/s of steady traffic and a VM that only migrates over 10 Gbit/s, the route must carry 10 Gbit/s.
"""

from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.base.units import exact_duration_text, microseconds
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.route_need import RouteNeed, route_needs

Traffic = tuple[Message, Message, float]
"""A kind of traffic, the basis of its figure, and its Mbit/s."""


def whole_need_mbit(design: Design, route: NetworkLink) -> float:
    need = route_needs(design)[route.id]
    further_mbit = sum(mbit for _, _, mbit in beyond_steady_traffic(design, need))
    # The figure is printed rounded up, which would magnify an error in its last binary digit.
    return round(need.traffic_mbit + further_mbit, 6)


def beyond_steady_traffic(design: Design, need: RouteNeed) -> Iterator[Traffic]:
    """Yield what live migration needs, and then the reserve up to any higher minimum of the storage."""
    migration_mbit = need.migration_mbit
    basis = msg("moving all VMs of a site within {time}", time=exact_duration_text(microseconds(need.time_s)))
    if migration_mbit < need.wanted_migration_mbit:
        basis = msg("the speed of a server's port")
    # On own fibre, the least rate is our advice and not a need.
    if migration_mbit and need.least_mbit > need.sum_mbit and not is_own_fibre(design):
        migration_mbit = need.least_mbit - need.traffic_mbit
        basis = _least_rate_basis(need)
    yield msg("Live migration"), basis, migration_mbit

    reserve_mbit = max(need.array_lost_mbit, need.vendor_mbit) - need.traffic_mbit - migration_mbit
    if reserve_mbit > 0 and need.vendor_mbit > need.array_lost_mbit:
        yield (
            msg("Reserve"),
            msg("added to reach Microsoft's minimum between two racks (published for Azure Local)"),
            reserve_mbit,
        )
    elif reserve_mbit > 0:
        yield msg("Reserve"), msg("for the servers' I/O after an array failure"), reserve_mbit


def _least_rate_basis(need: RouteNeed) -> Message:
    if need.busy_vm is not None:
        return msg("the link speed at which the VM {vm} migrates smoothly, minus the traffic above", vm=need.busy_vm)
    if need.slow_node is not None:
        return msg("draining {node} in time for maintenance", node=need.slow_node)
    return msg("added to reach the minimum link speed for live migration")
