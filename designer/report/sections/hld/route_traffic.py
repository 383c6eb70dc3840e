"""Show how the bandwidth that a design needs between the sites adds up.

The table of requirements judges the steady traffic. A route of a stretched cluster must carry live migration too, so
its table adds that.
"""

from collections.abc import Iterator
from math import ceil

from designer.analysis.figures.replication_link import estimated_rate_text, needed_rate_text
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import steady_traffic
from designer.assessment.demand import demand_of
from designer.base.texts import Message, msg, msg_n, sentences, with_aside
from designer.base.units import rate_text
from designer.costs.circuits import lots_between_sites
from designer.editing.requirements.table import VM_TRAFFIC
from designer.infrastructure.backup.plan import inter_site_backup_mbit
from designer.infrastructure.topology.carriers import carriers_of
from designer.infrastructure.two_clusters.sizing import replica_load, replica_writes
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.requirements import FactOrigin
from designer.model.write_load import throughput_text, write_load
from designer.planning.network.circuit_speeds import fibre_channel_speeds, next_lower_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import ethernet_speeds
from designer.planning.sizing.route_need import RouteNeed, route_needs, vms_that_cross
from designer.report.content import Align, Cell, Column, Row, Table
from designer.report.sections.hld.bandwidth import peak_writes_mib_s
from designer.report.sections.hld.route_bandwidth import Traffic, beyond_steady_traffic, whole_need_mbit


def route_traffic_table(assessment: Assessment) -> Table | None:
    """Add up the traffic of the busiest link; None where nothing crosses between the sites."""
    design = assessment.design
    traffic = steady_traffic(design, assessment.demand)
    if not design.vms or not traffic.needed_mbit:
        return None

    note, needed_mbit = None, traffic.needed_mbit
    if traffic.route is not None:
        need = route_needs(design)[traffic.route.id]
        caption, parts = msg("The traffic that a single link must be able to carry"), _on_route(assessment, need)
        needed_mbit = whole_need_mbit(design, traffic.route)
        note = _route_rate_text(design, need, traffic.route, needed_mbit)
    elif design.replica is not None:
        caption, parts = msg("What the WAN must carry"), _on_wan(design)
    else:
        caption, parts = msg("What the storage links must carry"), _of_mirrors(assessment, traffic.needed_mbit)

    rows: list[Row] = [(title, basis, needed_rate_text(mbit)) for title, basis, mbit in _rounded(parts)]
    total = Cell(estimated_rate_text(needed_mbit), strong=True)
    rows.append((Cell(msg("Needed"), strong=True), msg("rounded up"), total))
    columns = Column(msg("Traffic")), Column(msg("Basis"), share=3), Column(msg("Bandwidth"), Align.RIGHT)
    notes = (note, *_other_circuit_texts(assessment, traffic.route))
    return Table(caption, columns, tuple(rows), sentences(*notes) if any(notes) else "", name="traffic")


def _other_circuit_texts(assessment: Assessment, shown_route: NetworkLink | None) -> Iterator[Message | None]:
    """Where the storage and the LAN have separate circuits, explain the speed of those that the table leaves out."""
    design = assessment.design
    bought = [lot for lot in lots_between_sites(design) if not lot.link.owned]
    storage_lots = [lot for lot in bought if not isinstance(lot.link, NetworkLink)]
    storage_mbit = sum(load.total_mbit for load in assessment.demand.links)
    if not storage_lots or not storage_mbit:
        return
    if shown_route is not None and not any(carriers_of(design, link) for link in design.replication_links):
        yield msg("The storage has circuits of its own, and needs {rate}.", rate=estimated_rate_text(storage_mbit))

    slowest_mbit = fibre_channel_speeds(design)[0]
    are_slowest = all(lot.is_fibre_channel and lot.rate_mbit == slowest_mbit for lot in storage_lots)
    if are_slowest and storage_mbit < slowest_mbit:
        yield msg(
            "The Fibre Channel circuits have {rate}, because we assume that the switches' optics have no lower speed.",
            rate=rate_text(slowest_mbit),
        )

    routes = [lot.link for lot in bought if isinstance(lot.link, NetworkLink)]
    if shown_route is None and routes:
        route = max(routes, key=lambda route: whole_need_mbit(design, route))
        needed_mbit = whole_need_mbit(design, route)
        rate = estimated_rate_text(needed_mbit)
        yield msg("The LAN has circuits of its own. Its traffic, with live migration, comes to {rate}.", rate=rate)
        yield _route_rate_text(design, route_needs(design)[route.id], route, needed_mbit)


def bandwidth_need_text(design: Design) -> Message | None:
    """Say what the circuits are ordered for; None where nothing crosses between the sites."""
    traffic = steady_traffic(design, demand_of(design))
    if not design.vms or not traffic.needed_mbit:
        return None
    if traffic.route is not None:
        return msg(
            "Traffic between the sites needs {rate}, and one link must be able to carry all of it.",
            rate=estimated_rate_text(whole_need_mbit(design, traffic.route)),
        )
    rate = estimated_rate_text(traffic.needed_mbit)
    if design.replica is not None:
        return msg("The WAN must carry {rate}.", rate=rate)
    return msg("Storage traffic needs {rate}.", rate=rate)


def _rounded(parts: Iterator[Traffic]) -> list[Traffic]:
    """Round each part up to whole Mbit/s. The largest gives up the excess, so that they add up to their rounded sum."""
    present = [part for part in parts if part[2] > 0]
    rates = [ceil(mbit) for _, _, mbit in present]
    excess = sum(rates) - ceil(round(sum(mbit for _, _, mbit in present), 6))
    if rates and max(rates) > excess:
        rates[rates.index(max(rates))] -= excess
    return [(title, basis, rate) for (title, basis, _), rate in zip(present, rates, strict=True)]


def _on_route(assessment: Assessment, need: RouteNeed) -> Iterator[Traffic]:
    design = assessment.design
    yield _replication(need.storage_mbit, _mirrored_mib_s(assessment), is_assumed=write_load(design).whole.is_assumed)
    yield _backup(need.backup_mbit)
    yield msg("Availability groups"), msg("their writes in the busiest hour"), need.group_mbit
    count, vm_rate = len(vms_that_cross(design)), rate_text(design.cluster.requirements.planned_vm_traffic_mbit)
    vm_basis = msg_n(
        "{rate} for {n} VM that can run at the other site",
        "{rate} for each of the {n} VMs that can run at the other site",
        count,
        rate=vm_rate,
    )
    yield msg("VMs"), _assumed(vm_basis) if VM_TRAFFIC.origin(design) is FactOrigin.DEFAULT else vm_basis, need.vm_mbit
    yield from beyond_steady_traffic(design, need)


def _on_wan(design: Design) -> Iterator[Traffic]:
    writes = replica_writes(design)
    basis = msg(
        "an estimated {rate} of writes in the busiest hour, plus safety margins",
        rate=throughput_text(writes.peak_mib_s),
    )
    yield msg("Replication"), _assumed(basis) if writes.is_assumed else basis, replica_load(design).needed_mbit
    yield _backup(inter_site_backup_mbit(design))


def _of_mirrors(assessment: Assessment, needed_mbit: float) -> Iterator[Traffic]:
    """After an array failure nothing is replicated, so the servers' I/O is then the whole need."""
    loads, title = assessment.demand.links, msg("Servers' I/O")
    if needed_mbit > sum(load.normal_total_mbit for load in loads):
        peak = estimated_rate_text(sum(load.far.array_lost_mbit for load in loads if load.far))
        basis = msg("a peak of {rate} to the other site's array after an array failure, with margins", rate=peak)
        yield title, _assumed(basis), needed_mbit
        return
    replication_mbit = sum(load.replication_required_mbit for load in loads)
    yield _replication(replication_mbit, _mirrored_mib_s(assessment), is_assumed=assessment.demand.writes.is_assumed)
    yield title, msg("to the other site's array, with margins"), needed_mbit - replication_mbit


def _mirrored_mib_s(assessment: Assessment) -> float:
    return sum(peak_writes_mib_s(assessment.design, load) for load in assessment.demand.links)


def _replication(mbit: float, peak_mib_s: float, *, is_assumed: bool) -> Traffic:
    rate = throughput_text(peak_mib_s)
    basis = msg("peak writes of {rate}, plus safety margins", rate=_assumed(rate) if is_assumed else rate)
    return msg("Replication"), basis, mbit


def _backup(mbit: int) -> Traffic:
    return msg("Backup"), msg("a day's changes"), mbit


def _assumed(basis: Message) -> Message:
    return with_aside(basis, msg("assumed"))


def _route_rate_text(design: Design, need: RouteNeed, route: NetworkLink, needed_mbit: float) -> Message | None:
    """Explain a route that is slower than the need, or that is faster although the next lower rate would do."""
    if need.traffic_mbit <= route.rate_mbit < needed_mbit:
        return msg(
            "The link has only {rate}. That is enough for the steady traffic, but the other traffic gets less than it "
            "needs.",
            rate=rate_text(route.rate_mbit),
        )
    lower_mbit = next_lower_mbit(route.rate_mbit, ethernet_speeds(design))
    if not route.owned and is_own_fibre(design) and lower_mbit and needed_mbit <= lower_mbit < need.least_mbit:
        return msg("On own fibre, we advise the speed of the servers' ports, since a lower one would save little.")
    return None
