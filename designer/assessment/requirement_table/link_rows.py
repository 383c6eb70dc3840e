"""The rows for the links between the sites: bandwidth, distance and latency."""

from collections.abc import Iterator
from copy import replace

from designer.analysis.figures.replication_link import estimated_rate_text
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import SteadyTraffic, bandwidth_limit, steady_traffic
from designer.assessment.requirement_table import actions
from designer.assessment.requirement_table.row import NO_TARGET, RequirementRow, RowId, Status, marked_as_assumed
from designer.assessment.targets import TargetCheck
from designer.base.texts import Message, msg, msg_in
from designer.base.units import milliseconds_text, rate_text
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.infrastructure.topology.carriers import carried_links
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.planning.network.circuit_speeds import circuit_mbit, usual_mbit
from designer.planning.sizing.links import replication_carriers

_BANDWIDTH = SiteText(msg("Bandwidth between the sites"), msg("Bandwidth between the racks"))
_LATENCY = SiteText(msg("Latency between the sites"), msg("Latency between the racks"))
_DISTANCE = msg("Distance")


def link_rows(variant: Assessment) -> Iterator[RequirementRow | None]:
    """Yield None for a row that does not apply."""
    yield _bandwidth(variant)
    yield _distance(variant)
    yield _latency(variant)
    yield _write_latency(variant)


def check_of(variant: Assessment, target_id: str) -> TargetCheck | None:
    """Return the check with this id; of several, one that is missed."""
    checks = [check for check in variant.checks if check.id == target_id]
    return min(checks, key=lambda check: check.is_met is not False, default=None)


def judged(row: RequirementRow, *, is_met: bool) -> RequirementRow:
    if is_met:
        return replace(row, status=Status.MET)
    return replace(row, status=Status.MISSED, action=actions.AGREE_TARGET)


def _bandwidth(variant: Assessment) -> RequirementRow | None:
    """Set the steady traffic against the link, and against the most that can be had."""
    design = variant.design
    traffic, limit = steady_traffic(design, variant.demand), bandwidth_limit(design, variant.demand)
    is_too_slow = any(check_of(variant, check_id) for check_id in ("bandwidth", "links-size"))
    if not traffic.needed_mbit and not is_too_slow and not (limit and limit.oversized):
        return None

    needed = estimated_rate_text(traffic.needed_mbit)
    required = msg("within the link's {rate}", rate=rate_text(traffic.available_mbit))
    slowest = _slower_route(design)
    is_of_slowest = slowest is not None and traffic.route is not None and traffic.available_mbit == slowest.rate_mbit
    if is_of_slowest:
        required = msg("within the slower route's {rate}", rate=rate_text(traffic.available_mbit))
    if limit is not None and (limit.is_exceeded or limit.oversized):
        required = msg("at most {rate} per circuit", rate=rate_text(limit.most_mbit))
    result = _traffic_text(design, traffic)
    row = RequirementRow(RowId.BANDWIDTH, worded_for(_BANDWIDTH, design), required, result, Status.MISSED)
    row = replace(row, demand=msg("the link between the sites is too slow"))

    is_overfull = traffic.needed_mbit > traffic.available_mbit
    order = actions.order_bandwidth(usual_mbit(traffic.needed_mbit)) if is_overfull else actions.ORDER_BANDWIDTH
    detail, lacks_spare = None, check_of(variant, "spare-bandwidth") is not None
    if slowest is not None and (is_of_slowest or (lacks_spare and slowest in replication_carriers(design))):
        order = actions.upgrade_route(slowest.name, usual_mbit(traffic.needed_mbit))
        detail = msg("too slow if only the slower route is left")
    if limit is not None and limit.is_exceeded:
        return replace(row, action=actions.obtain_bandwidth(needed))
    if limit is not None and limit.oversized:
        planned_mbit = max(map(circuit_mbit, limit.oversized))
        detail = msg("the design has {rate}", rate=rate_text(planned_mbit))
        return replace(row, detail=detail, action=actions.confirm_bandwidth(planned_mbit))
    if is_too_slow:
        return replace(row, detail=detail if is_overfull else msg("one of the links is too slow"), action=order)
    if lacks_spare:
        return replace(row, detail=detail or msg("too slow after a path failure"), action=order)
    if is_overfull:  # replication fits, but not together with the traffic that is only assumed
        return replace(row, status=Status.OPEN, action=order, detail=detail)
    is_for_migration = traffic.terms and 2 * traffic.needed_mbit < traffic.available_mbit and design.is_stretched
    return replace(row, status=Status.MET, detail=msg("the rest serves live migration") if is_for_migration else None)


def _traffic_text(design: Design, traffic: SteadyTraffic) -> Message:
    """Give the steady traffic. On a stretched cluster's route it is not the whole need, which adds live migration."""
    rate = estimated_rate_text(traffic.needed_mbit)
    if traffic.is_assumed:
        rate = msg("about {rate}", rate=rate)
    if traffic.route is not None and design.is_stretched:
        return msg("steady traffic takes {rate}", rate=rate)
    return msg("needs {rate}", rate=rate)


def _slower_route(design: Design) -> NetworkLink | None:
    """Return the slowest route between the sites; None if all have the same rate."""
    routes = sorted(site_links(design), key=lambda route: route.rate_mbit)
    return routes[0] if routes and routes[0].rate_mbit < routes[-1].rate_mbit else None


def _distance(variant: Assessment) -> RequirementRow | None:
    """Return the row of a campus cluster whose racks are too far apart."""
    check = check_of(variant, "distance")
    if check is None:
        return None
    required, action = check.target or NO_TARGET, actions.CHOOSE_NEARER_SITE
    return RequirementRow(RowId.DISTANCE, _DISTANCE, required, check.result, Status.MISSED, action, demand=check.gap)


def _latency(variant: Assessment) -> RequirementRow | None:
    """Set the latency against the limit that the carrier is given, which may be stricter than the product's.

    Only the product's own limit can be missed. One that is assumed needs the word of the vendor or of the client.
    """
    design, check = variant.design, check_of(variant, "latency-limit")
    limit = None if check is None else variant.latency_limits.replication
    if check is None or limit is None:
        return None
    required = msg("at most {limit}", limit=milliseconds_text(limit.rtt_us))
    required = marked_as_assumed(required) if limit.is_assumed else required
    row = RequirementRow(RowId.LATENCY, worded_for(_LATENCY, design), required, check.result)
    row = replace(row, demand=msg("the latency must be at most {limit}", limit=milliseconds_text(limit.rtt_us)))

    if check.is_met is False and check.is_assumed:
        return replace(row, status=Status.OPEN, action=actions.CONFIRM_SUPPORT)
    if check.is_met is False:
        return replace(row, status=Status.MISSED, action=actions.CHOOSE_NEARER_SITE)
    if max((link.rtt_us for link in carried_links(design)), default=0) <= limit.rtt_us:
        return replace(row, status=None if check.is_assumed else Status.MET)

    writes = check_of(variant, "write-latency")
    if writes is not None and writes.is_met is False:
        return replace(row, status=Status.MISSED, action=actions.AGREE_TARGET, is_consequence=True)
    return replace(row, detail=msg("above the limit that keeps writes fast"))


def _write_latency(variant: Assessment) -> RequirementRow | None:
    """A distant mirror slows every write, which has a row even without a target."""
    check = check_of(variant, "write-latency")
    if check is None or not (check.target or variant.slower_writes):
        return None
    row = RequirementRow(RowId.WRITE_LATENCY, msg("Time of a write"), NO_TARGET, check.result)
    if variant.slower_writes:
        row = replace(row, detail=msg_in("writes", "slowed by distance"), kind="slowed")
    if check.target is None:
        return row
    required = msg("at most {limit}", limit=check.target)
    demand = msg("a write must take at most {limit}", limit=check.target)
    return judged(replace(row, required=required, demand=demand), is_met=bool(check.is_met))
