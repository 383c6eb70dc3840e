"""Show how the bandwidth that a design needs between the sites adds up.

The sum is the steady traffic, which the table of requirements judges. Live migration is no part of it: the table's note
says where a route was made faster for that.
"""

from collections.abc import Iterator

from designer.analysis.figures.replication_link import estimated_rate_text, needed_rate_text
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import steady_traffic
from designer.assessment.demand import demand_of
from designer.base.texts import Message, msg, msg_n, with_aside
from designer.base.units import (
    exact_duration_text,
    microseconds,
    rate_text,
)
from designer.editing.requirements.table import VM_TRAFFIC
from designer.infrastructure.backup.plan import inter_site_backup_mbit
from designer.infrastructure.two_clusters.sizing import replica_load, replica_writes
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.reference import limits
from designer.model.requirements import FactOrigin
from designer.model.write_load import throughput_text, write_load
from designer.planning.network.circuit_speeds import next_lower_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import ethernet_speeds
from designer.planning.sizing.route_need import RouteNeed, route_needs, vms_that_cross
from designer.report.content import Align, Cell, Column, Row, Table
from designer.report.sections.hld.bandwidth import peak_writes_mib_s

_Traffic = tuple[Message, Message, float]
"""A kind of traffic, the basis of its figure, and its Mbit/s."""


def route_traffic_table(assessment: Assessment) -> Table | None:
    """Add up the steady traffic of the busiest link; None where nothing crosses between the sites."""
    design = assessment.design
    traffic = steady_traffic(design, assessment.demand)
    if not design.vms or not traffic.needed_mbit:
        return None

    note = None
    if traffic.route is not None:
        need = route_needs(design)[traffic.route.id]
        caption, parts = msg("What one route must carry"), _on_route(assessment, need)
        note = _faster_route_text(design, need, traffic.route)
    elif design.replica is not None:
        caption, parts = msg("What the WAN must carry"), _on_wan(design)
    else:
        caption, parts = msg("What the storage links must carry"), _of_mirrors(assessment, traffic.needed_mbit)

    rows: list[Row] = [(title, basis, needed_rate_text(mbit)) for title, basis, mbit in parts if mbit > 0]
    total = Cell(estimated_rate_text(traffic.needed_mbit), strong=True)
    rows.append((Cell(msg("Needed"), strong=True), msg("rounded up"), total))
    columns = Column(msg("Traffic")), Column(msg("Basis"), share=3), Column(msg("Bandwidth"), Align.RIGHT)
    return Table(caption, columns, tuple(rows), note or "", name="traffic")


def bandwidth_need_text(design: Design) -> Message | None:
    """Say what the circuits are ordered for; None where nothing crosses between the sites."""
    traffic = steady_traffic(design, demand_of(design))
    if not design.vms or not traffic.needed_mbit:
        return None
    rate = estimated_rate_text(traffic.needed_mbit)
    if traffic.route is not None:
        return msg("One route must carry {rate}.", rate=rate)
    if design.replica is not None:
        return msg("The WAN must carry {rate}.", rate=rate)
    return msg("Storage traffic needs {rate}.", rate=rate)


def _on_route(assessment: Assessment, need: RouteNeed) -> Iterator[_Traffic]:
    design = assessment.design
    yield _replication(need.storage_mbit, _mirrored_mib_s(assessment), is_assumed=write_load(design).whole.is_assumed)
    yield _backup(need.backup_mbit)
    yield msg("Availability groups"), msg("their writes in the busiest hour"), need.group_mbit
    count, vm_rate = len(vms_that_cross(design)), rate_text(design.cluster.requirements.planned_vm_traffic_mbit)
    vm_basis = msg_n(
        "{rate} for {n} VM that can move", "{rate} for each of the {n} VMs that can move", count, rate=vm_rate
    )
    yield msg("VMs"), _assumed(vm_basis) if VM_TRAFFIC.origin(design) is FactOrigin.DEFAULT else vm_basis, need.vm_mbit


def _on_wan(design: Design) -> Iterator[_Traffic]:
    writes = replica_writes(design)
    basis = msg(
        "an estimated {rate} of writes in the busiest hour, with margins", rate=throughput_text(writes.peak_mib_s)
    )
    yield msg("Replication"), _assumed(basis) if writes.is_assumed else basis, replica_load(design).needed_mbit
    yield _backup(inter_site_backup_mbit(design))


def _of_mirrors(assessment: Assessment, needed_mbit: float) -> Iterator[_Traffic]:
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


def _replication(mbit: float, peak_mib_s: float, *, is_assumed: bool) -> _Traffic:
    basis = msg("peak writes of {rate}, with margins", rate=throughput_text(peak_mib_s))
    return msg("Replication"), _assumed(basis) if is_assumed else basis, mbit


def _backup(mbit: int) -> _Traffic:
    return msg("Backup"), msg("a day's changes"), mbit


def _assumed(basis: Message) -> Message:
    return with_aside(basis, msg("assumed"))


def _faster_route_text(design: Design, need: RouteNeed, route: NetworkLink) -> Message | None:
    """Say why the next lower rate is not enough, although it would carry the steady traffic.

    Return None if the client owns the route, or if there is no such rate or reason.
    """
    lower_mbit = next_lower_mbit(route.rate_mbit, ethernet_speeds(design))
    if route.owned or lower_mbit is None or not need.traffic_mbit <= lower_mbit < need.mbit:
        return None
    rate = rate_text(lower_mbit)
    if need.busy_vm is not None and lower_mbit < need.least_mbit:
        return _busy_vm_text(need.busy_vm, rate)
    if need.slow_node is not None and lower_mbit < need.least_mbit:
        return _slow_drain_text(need.slow_node, rate)
    if is_own_fibre(design) and lower_mbit < need.least_mbit:
        return msg("On own fibre, we advise the speed of the servers' ports, since a lower one would save little.")
    if lower_mbit < need.vendor_mbit:
        return msg("{rate} would be less than Microsoft asks of Azure Local between two racks.", rate=rate)
    if lower_mbit < need.array_lost_mbit:
        return msg("{rate} would delay the servers' I/O after an array failure.", rate=rate)
    return msg("A route has {rate}, to leave room for live migration.", rate=rate_text(route.rate_mbit))


def _busy_vm_text(vm_name: str, rate: Message) -> Message:
    return msg(
        "{vm} needs more than this sum: at {rate}, we estimate that its live migration would not converge or would "
        "pause it for too long.",
        vm=vm_name,
        rate=rate,
    )


def _slow_drain_text(node_name: str, rate: Message) -> Message:
    return msg(
        "Maintenance needs more than this sum: at {rate}, draining {node} would take longer than the {time} that we "
        "assume for it.",
        node=node_name,
        rate=rate,
        time=exact_duration_text(microseconds(limits.MAINTENANCE_WINDOW_S.value)),
    )
