"""Explain the bandwidth of the routes between the sites.

A table adds up what one route must carry, such as replication and live migration. Its note says what follows if the
route is too slow, or why it is faster than that sum.
"""

from collections.abc import Iterator
from math import ceil

from designer.analysis.figures.replication_link import estimated_rate_text
from designer.assessment.site_link import longest_evacuation_s
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import (
    MIB_PER_GIB,
    duration_text,
    exact_duration_text,
    gib_text,
    microseconds,
    rate_text,
)
from designer.editing.requirements.table import EVACUATION, VM_TRAFFIC
from designer.infrastructure.two_clusters.links import site_links
from designer.model.design import Design
from designer.model.link import NetworkLink
from designer.model.reference import limits
from designer.model.requirements import FactOrigin
from designer.model.write_load import write_load
from designer.planning.network.circuit_speeds import next_lower_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import ethernet_speeds
from designer.planning.sizing.route_need import RouteNeed, route_needs, route_sums, vms_that_cross
from designer.report.content import Align, Cell, Column, Row, Table, Tone

_Traffic = tuple[Message, Message, int]
"""A kind of traffic, the basis of its figure, and its Mbit/s."""


def route_traffic_table(design: Design) -> Table | None:
    """Add up the traffic of the slowest route; None where no VM is live-migrated between sites."""
    route = min(site_links(design), key=lambda link: link.rate_mbit, default=None)
    need = None if route is None else route_needs(design)[route.id]
    if route is None or need is None or not need.memory_mib:
        return None
    traffic = [part for part in _traffic(design, need) if part[2]]
    total_mbit = sum(mbit for *_, mbit in traffic)
    is_short = route.rate_mbit < need.sum_mbit
    rows: tuple[Row, ...] = (
        *((title, basis, _mbit(mbit)) for title, basis, mbit in traffic),
        (Cell(msg("Needed"), strong=True), "", Cell(_mbit(total_mbit), strong=True)),
        (
            Cell(msg("One route"), strong=True),
            Cell(msg("too slow"), Tone.BAD) if is_short else "",
            Cell(_mbit(route.rate_mbit), strong=True),
        ),
    )
    columns = Column(msg("Traffic")), Column(msg("Basis"), share=3), Column("Mbit/s", Align.RIGHT)
    notes = (
        _shortage_text(need, route.rate_mbit) if is_short else _lower_rate_text(design, need, route),
        _slow_moves_text(design, need, route.rate_mbit),
    )
    note = sentences(*notes) if any(notes) else ""
    return Table(msg("What one route must carry"), columns, rows, note, name="traffic", has_marks=True)


def slow_route_text(design: Design) -> Message | None:
    """Return the summary's warning that the slowest route cannot carry its traffic; None if it can."""
    route = min(site_links(design), key=lambda link: link.rate_mbit, default=None)
    need = None if route is None else route_sums(design)[route.id]
    if route is None or need is None or not need.memory_mib or route.rate_mbit >= need.sum_mbit:
        return None
    return msg(
        "A route between the sites has {rate}, which is less than the {need} that it should carry.",
        rate=rate_text(route.rate_mbit),
        need=estimated_rate_text(need.sum_mbit),
    )


def _traffic(design: Design, need: RouteNeed) -> Iterator[_Traffic]:
    writes = msg("peak writes, with margins")
    if write_load(design).whole.is_assumed:
        writes = _assumed(writes)
    yield msg("Replication"), writes, ceil(need.storage_mbit)
    yield msg("Backup copy"), msg("a day's changes"), need.backup_mbit
    yield msg("Availability groups"), msg("their writes in the busiest hour"), need.group_mbit
    yield msg("Live migration"), _migration_basis(design, need), ceil(need.migration_mbit)
    count, vm_rate = len(vms_that_cross(design)), rate_text(design.cluster.requirements.planned_vm_traffic_mbit)
    vm_basis = msg_n(
        "{rate} for {n} VM that can move", "{rate} for each of the {n} VMs that can move", count, rate=vm_rate
    )
    yield msg("VMs"), _assumed(vm_basis) if VM_TRAFFIC.origin(design) is FactOrigin.DEFAULT else vm_basis, need.vm_mbit


def _migration_basis(design: Design, need: RouteNeed) -> Message:
    if need.migration_mbit < need.wanted_migration_mbit:
        return msg("the speed of a server's port")
    memory, time = gib_text(ceil(need.memory_mib / MIB_PER_GIB)), exact_duration_text(microseconds(need.time_s))
    basis = msg("{memory} of memory in {time}", memory=memory, time=time)
    return _assumed(basis) if EVACUATION.origin(design) is FactOrigin.DEFAULT else basis


def _assumed(basis: Message) -> Message:
    return msg("{value} ({origin})", value=basis, origin=msg("assumed"))


def _mbit(value: int) -> Message:
    return msg("{value}", value=value)


def _shortage_text(need: RouteNeed, rate_mbit: int) -> Message:
    copy_s = need.copy_s(rate_mbit)
    if copy_s is None:
        return msg("The other traffic can leave no room for a live migration.")
    return msg("Moving the memory takes {time}.", time=duration_text(microseconds(copy_s)))


def _lower_rate_text(design: Design, need: RouteNeed, route: NetworkLink) -> Message | None:
    """Say why the next lower rate is not enough although it would carry the summed traffic, or that it is enough.

    Return None if the client owns the route, or if no lower rate would carry the sum.
    """
    lower_mbit = next_lower_mbit(route.rate_mbit, ethernet_speeds(design))
    if route.owned or lower_mbit is None or lower_mbit < need.sum_mbit:
        return None
    rate = rate_text(lower_mbit)
    if lower_mbit < need.least_mbit:
        return _least_rate_text(design, need, rate)
    if lower_mbit < need.vendor_mbit:
        return msg("{rate} would be less than Microsoft asks of Azure Local between two racks.", rate=rate)
    if lower_mbit < need.array_lost_mbit:
        return msg("{rate} would delay the servers' I/O after an array failure.", rate=rate)
    return msg("{rate} would carry this sum too.", rate=rate)


def _least_rate_text(design: Design, need: RouteNeed, rate: Message) -> Message:
    if need.busy_vm is not None:
        return _busy_vm_text(need.busy_vm, rate)
    if need.slow_node is not None:
        return _slow_drain_text(need.slow_node, rate)
    if is_own_fibre(design):
        return msg("On own fibre, we advise the speed of the servers' ports, since a lower one would save little.")
    return msg("Live migration requires at least {rate}.", rate=rate_text(need.least_mbit))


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


def _slow_moves_text(design: Design, need: RouteNeed, rate_mbit: int) -> Message | None:
    """Warn if moving the VMs one by one takes too long, although the route has the bandwidth.

    The summed traffic counts neither latency nor the time for a migration to start, which add up for many small VMs.
    """
    if rate_mbit < need.sum_mbit or (time_s := longest_evacuation_s(design)) <= need.time_s:
        return None
    time = duration_text(microseconds(time_s))
    return msg("Moved one after another, the VMs take {time}, so several must move at once.", time=time)
