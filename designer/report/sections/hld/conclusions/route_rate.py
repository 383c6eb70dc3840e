"""Why the routes have their rate: the sum of what one must carry, and what the next lower rate would mean."""

from collections.abc import Iterator
from math import ceil

from designer.analysis.figures.replication_link import needed_rate_text
from designer.assessment.site_link import longest_evacuation_s, route_priority_text
from designer.base.texts import Message, msg, msg_n, sentences
from designer.base.units import (
    MIB_PER_GIB,
    duration_text,
    exact_duration_text,
    gib_text,
    microseconds,
    rate_text,
    rounded_s,
)
from designer.model.design import Design
from designer.model.reference import limits
from designer.model.requirements import FactOrigin
from designer.planning.network.circuit_speeds import bandwidth_text, next_lower_mbit
from designer.planning.sizing.distance import is_own_fibre
from designer.planning.sizing.links import ethernet_speeds
from designer.planning.sizing.route_need import RouteNeed, route_needs, vms_that_cross
from designer.replica.links import site_links
from designer.report.content import Block, Paragraph
from designer.requirements.table import EVACUATION, VM_TRAFFIC
from designer.storage.racks import SiteText

_CLEARLY_SHORTER = 2 / 3


def route_rate_blocks(design: Design) -> tuple[Block, ...]:
    """Explain the slowest route; nothing where no VM is live-migrated between sites."""
    route = min(site_links(design), key=lambda link: link.rate_mbit, default=None)
    if route is None:
        return ()
    need = route_needs(design)[route.id]
    if not need.memory_mib:
        return ()
    parts = [
        *_sum_texts(design, need),
        _outcome(need, route.rate_mbit, bandwidth_text(design, route)),
        _estimated_moves(design, need, route.rate_mbit),
    ]
    lower_mbit = next_lower_mbit(route.rate_mbit, ethernet_speeds(design))
    if lower_mbit is not None and route.rate_mbit >= need.sum_mbit and not route.owned:
        parts += _lower_rate_texts(design, need, lower_mbit)
    return (Paragraph(sentences(*parts, route_priority_text(design)), name="route-rate"),)


def _sum_texts(design: Design, need: RouteNeed) -> Iterator[Message]:
    time = exact_duration_text(microseconds(need.time_s))
    if EVACUATION.origin(design) is FactOrigin.DEFAULT:
        time = msg("{value} ({origin})", value=time, origin=msg("assumed"))
    memory = gib_text(ceil(need.memory_mib / MIB_PER_GIB))
    if design.cluster.requirements.planned_growth_percent:
        memory = msg("{value} ({origin})", value=memory, origin=msg("after growth"))
    values = {
        "time": time,
        "memory": memory,
        "rate": needed_rate_text(need.wanted_migration_mbit),
    }
    yield SiteText(
        msg("To empty a site within {time}, one route needs {rate} for VM memory of {memory}.", **values),
        msg("To empty a rack within {time}, one route needs {rate} for VM memory of {memory}.", **values),
    ).in_document(design)
    if need.migration_mbit < need.wanted_migration_mbit:
        yield msg("A server's port allows only {rate}.", rate=rate_text(need.port_mbit))
    if need.vm_mbit:
        yield sentences(_vm_traffic_text(design, need), _staying_text(design))
    if need.group_mbit:
        yield msg("The availability groups' writes add {rate}.", rate=needed_rate_text(need.group_mbit))
    total = needed_rate_text(ceil(need.traffic_mbit) + ceil(need.migration_mbit))
    if need.backup_mbit and need.storage_mbit:
        yield msg(
            "With {storage} of storage traffic and {backup} for backup, the sum is {total}.",
            storage=needed_rate_text(need.storage_mbit),
            backup=needed_rate_text(need.backup_mbit),
            total=total,
        )
    elif need.backup_mbit:
        yield msg(
            "With {backup} for backup, the sum is {total}.", backup=needed_rate_text(need.backup_mbit), total=total
        )
    elif need.storage_mbit:
        yield msg(
            "With {storage} of storage traffic, the sum is {total}.",
            storage=needed_rate_text(need.storage_mbit),
            total=total,
        )
    elif need.vm_mbit:
        yield msg("The sum is {total}.", total=total)


def _vm_traffic_text(design: Design, need: RouteNeed) -> Message:
    values = {
        "each": rate_text(design.cluster.requirements.planned_vm_traffic_mbit),
        "rate": needed_rate_text(need.vm_mbit),
    }
    if VM_TRAFFIC.origin(design) is FactOrigin.DEFAULT:
        return msg("The VMs' own traffic adds {rate}; we assume {each} for each.", **values)
    return msg("The VMs' own traffic adds {rate}, at {each} for each.", **values)


def _staying_text(design: Design) -> Message | None:
    count = sum(vm.is_vm for vm in design.vms) - len(vms_that_cross(design))
    if not count:
        return None
    return msg_n(
        "{n} VM stays at the primary site and is not counted.",
        "{n} VMs stay at the primary site and are not counted.",
        count,
    )


def _outcome(need: RouteNeed, rate_mbit: int, rate: Message) -> Message:
    copy_s = need.copy_s(rate_mbit)
    if copy_s is None and need.storage_mbit < rate_mbit:
        return _no_room_text(need, rate_mbit, rate)
    if copy_s is None:
        return msg("Storage traffic alone can fill the route's {rate}.", rate=rate)
    time = duration_text(microseconds(copy_s))
    if need.backup_mbit:  # "the copy" would read as the backup's
        return msg("At the route's {rate}, the memory moves in {time}.", rate=rate, time=time)
    return msg("At the route's {rate}, the copy takes {time}.", rate=rate, time=time)


def _no_room_text(need: RouteNeed, rate_mbit: int, rate: Message) -> Message:
    if need.storage_mbit + need.backup_mbit >= rate_mbit:
        return msg("Backup would leave no room for that at {rate}.", rate=rate)
    return msg("The VMs' own traffic would leave no room for that at {rate}.", rate=rate)


def _too_long_text(rate: Message, copy_s: float, allowed_s: int) -> Message:
    time = duration_text(microseconds(copy_s))
    if rounded_s(copy_s) <= rounded_s(allowed_s):
        return msg("At {rate} it would take just over {time}.", rate=rate, time=time)
    return msg("At {rate} it would take {time}, which is too long.", rate=rate, time=time)


def _lower_rate_texts(design: Design, need: RouteNeed, lower_mbit: int) -> Iterator[Message]:
    """Say what rules out the next lower rate, and so sets the route's."""
    rate = rate_text(lower_mbit)
    copy_s = need.copy_s(lower_mbit)
    if lower_mbit < need.least_mbit and need.busy_vm is not None:
        yield _busy_vm_text(need.busy_vm, rate)
    elif lower_mbit < need.least_mbit and need.slow_node is not None:
        yield _slow_drain_text(need.slow_node, rate)
    elif copy_s is None and need.storage_mbit < lower_mbit:
        yield _no_room_text(need, lower_mbit, rate)
    elif copy_s is None:
        yield msg("The next lower rate, {rate}, would not even carry the storage traffic.", rate=rate)
    elif lower_mbit < need.vendor_mbit:
        yield msg("{rate} would be less than Microsoft asks of Azure Local between two racks.", rate=rate)
    elif lower_mbit < need.array_lost_mbit:
        yield msg("{rate} would delay the servers' I/O after an array failure.", rate=rate)
    elif lower_mbit < need.sum_mbit:
        yield _too_long_text(rate, copy_s, need.time_s)
    elif lower_mbit < need.least_mbit and is_own_fibre(design):
        yield msg("On own fibre, we advise the speed of the servers' ports, since a lower one would save little.")
    elif lower_mbit < need.least_mbit:
        yield msg("Live migration requires at least {rate}.", rate=rate_text(need.least_mbit))
    else:
        yield msg("At {rate} it would take {time}.", rate=rate, time=duration_text(microseconds(copy_s)))
        yield msg("This sum alone therefore does not call for the faster route.")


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


def _estimated_moves(design: Design, need: RouteNeed, rate_mbit: int) -> Message | None:
    """Give the estimate of the moves themselves where it is far from the sum's time.

    The sum counts no compression, no latency and no time for a migration to start.
    """
    copy_s = need.copy_s(rate_mbit)
    if copy_s is None or rate_mbit < need.sum_mbit:
        return None
    time_s = longest_evacuation_s(design)
    time = duration_text(microseconds(time_s))
    if time_s > need.time_s:
        return msg("Moved one after another, the VMs take {time}, so several must move at once.", time=time)
    if 0 < time_s < _CLEARLY_SHORTER * copy_s:
        return msg("That is the worst case; for today's VMs we estimate {time}.", time=time)
    return None
