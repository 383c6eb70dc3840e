"""Output of ``check --figures``: memory, replication links, CPUs, licences and costs."""

from msgspec.structs import asdict

from designer.analysis.figures.memory import MemoryAfter, NodeMemory, PressureLevel, memory_figures
from designer.analysis.figures.replication_link import (
    LinkLoad,
    full_copy_text,
    link_loads,
    synchronous_links,
    write_budget,
)
from designer.assessment.sizing_table import replica_sizes
from designer.base.texts import Decimal, Message, msg, msg_in, with_label
from designer.base.units import memory_text, percent_text
from designer.cli.console import Console
from designer.costs.bill import billed_costs, cost_reason, costs
from designer.costs.licences import Metric, licence_counts, processor_count, recovery_rights_text
from designer.infrastructure.two_clusters.sizing import FIRST_COPY_NOTE, replica_load
from designer.model.design import Design
from designer.model.prices import NO_PRICES, PriceList
from designer.model.reference import limits

EASE: dict[PressureLevel, Message] = {
    PressureLevel.COMFORTABLE: msg_in("memory of a node", "ample"),
    PressureLevel.STEADY: msg_in("memory of a node", "sufficient"),
    PressureLevel.SQUEEZED: msg_in("memory of a node", "under pressure"),
    PressureLevel.STARVED: msg_in("memory of a node", "insufficient"),
}
METRICS: dict[Metric, Message] = {
    Metric.SERVER: msg_in("licensed by", "server"),
    Metric.PROCESSOR: msg_in("licensed by", "CPU"),
    Metric.PROCESSOR_PAIR: msg_in("licensed by", "CPU pair"),
    Metric.CORE_PACK: msg_in("licensed by", "core pack"),
    Metric.ARRAY: msg_in("licensed by", "array"),
}


def figure_facts(design: Design, console: Console, prices: PriceList = NO_PRICES) -> dict[str, object]:
    """Return the figures for JSON: memory in MiB, bandwidth in Mbit/s, times in the unit of the key's suffix."""
    processors, cost = processor_count(design), costs(design, prices)
    bought = bill.boxes if (bill := cost or billed_costs(design, prices)) else ()
    boxes = [{"id": it.part.subjects[0], "title": console.text(it.part.title), "amount": it.amount} for it in bought]
    return {
        "memory": [_memory_facts(state, console) for state in memory_figures(design)],
        "writes": [
            {
                "link": budget.link,
                "total_ms": budget.total_ms,
                "local_ms": budget.local_ms,
                "cache_ms": budget.cache_ms,
                "way_ms": budget.way_ms,
                "line_ms": budget.line_ms,
                "bound_ms": budget.bound_ms,
                "reason": console.text(budget.reason),
            }
            for budget in (write_budget(design, link) for link in synchronous_links(design))
        ],
        "lines": [_link_facts(load, console) for load in link_loads(design)],
        "replica": _replica_facts(design, console) if design.replica else None,
        "processors": {
            "sockets": processors.sockets,
            "cores": processors.cores,
            "logical_processors": processors.logical_processors,
            "vcpus": processors.vcpus,
            "worst_node": processors.worst_node,
            "worst_ratio": processors.worst_ratio,
        },
        "licences": [
            {
                "product": licence.product,
                "metric": licence.metric.value,
                "count": licence.count,
                "reason": console.text(licence.reason),
            }
            for licence in licence_counts(design)
        ],
        "cost": {
            "total": None if cost is None else cost.total,
            "currency": None if cost is None else cost.currency,
            "reason": console.text(cost_reason(design, cost)),
            **({"boxes": boxes} if boxes else {}),
        },
    }


def _replica_facts(design: Design, console: Console) -> dict[str, object]:
    """Times are null where the link never catches up."""
    load = replica_load(design)
    times = {
        "first_copy_s": load.first_copy_s,
        "catch_up_s": load.catch_up_s(limits.OUTAGE_S.value),
        "rpo_s": load.rpo_s,
    }
    return {
        "data_gb": load.data_gb,
        "change_percent": load.change_percent,
        "average_mbit": load.mean_mbit,
        "required_mbit": load.needed_mbit,
        "capacity_mbit": load.link_mbit,
        "log_space_gb": load.log_space_gb,
        **{key: time_s if load.keeps_up else None for key, time_s in times.items()},
        "warnings": [console.text(FIRST_COPY_NOTE)],
    }


def _memory_facts(state: MemoryAfter, console: Console) -> dict[str, object]:
    return {
        "lost": state.lost,
        "not_started": list(state.not_started),
        "nodes": [
            {
                "node": node.node,
                "available_mib": node.available_mib,
                "to_start_mib": node.to_start_mib,
                "wanted_mib": node.wanted_mib,
                "largest_mib": node.largest_mib,
                "assigned_mib": node.assigned_mib,
                "highest_pressure_percent": node.highest_pressure_percent,
                "state": node.ease.value,
                "squeezed": list(node.squeezed),
                "vms": [
                    {
                        "vm": share.vm,
                        "assigned_mib": share.assigned_mib,
                        "target_mib": share.target_mib,
                        "pressure_percent": share.pressure_percent,
                    }
                    for share in node.shares
                ],
                "reason": console.text(node.reason),
            }
            for node in state.nodes
        ],
    }


def _link_facts(load: LinkLoad, console: Console) -> dict[str, object]:
    return {
        "arrays": list(load.arrays),
        "links": list(load.links),
        "unmeasured": list(load.unmeasured),
        "average_mbit": load.average_mbit,
        "peak_mbit": load.peak_mbit,
        "required_mbit": load.required_mbit,
        "capacity_mbit": load.capacity_mbit,
        "surviving_mbit": load.surviving_mbit,
        "resync_s": load.resync_s,
        "full_copy_s": load.full_copy_s,
        "idle_copy_s": load.idle_copy_s,
        "far_paths": load.far and asdict(load.far),
        "reason": console.text(load.reason),
    }


def print_figures(design: Design, console: Console, prices: PriceList = NO_PRICES) -> None:
    """Print the figures as tables and sentences."""
    rows = [
        row for state in memory_figures(design) for row in (_memory_row(design, state, node) for node in state.nodes)
    ]
    if rows:
        console.section(msg("Server memory:"))
        titles = (msg("failed"), msg("server"), msg("assigned to VMs"), msg("available"), msg("pressure"), msg("state"))
        console.table(titles, rows)
    for state in memory_figures(design):
        if state.not_started and state.lost is not None:
            console.say(msg("Without {lost}: {what}", lost=design.name_of(state.lost), what=state.reason))
    if design.replication_links:
        console.line("")
    for link in synchronous_links(design):
        console.say(with_label(link.name, write_budget(design, link).reason))
    for load in link_loads(design):
        names = tuple(design.name_of(link) for link in load.links)
        console.say(with_label(names, load.reason))
        if load.resync_s is not None:
            console.say(
                msg(
                    "After an outage of {outage}\u00a0h, resync takes {hours}\u00a0h.",
                    outage=limits.OUTAGE_S.value // 3600,
                    hours=Decimal(load.resync_s / 3600),
                )
            )
        console.say(full_copy_text(design, load))
    if design.replica and (rows := [(row.title, row.value or "–", row.reason) for row in replica_sizes(design)]):
        console.line("")
        console.table((design.replica.title, msg("value"), msg("reason")), rows)
    _print_licences(design, console, prices)


def _memory_row(design: Design, state: MemoryAfter, node: NodeMemory) -> tuple[Message | str, ...]:
    return (
        "–" if state.lost is None else design.name_of(state.lost),
        design.name_of(node.node),
        memory_text(node.assigned_mib),
        memory_text(node.available_mib),
        "–" if node.dynamic_pressure_percent is None else percent_text(node.dynamic_pressure_percent),
        EASE[node.ease],
    )


def _print_licences(design: Design, console: Console, prices: PriceList) -> None:
    processors = processor_count(design)
    console.section(
        msg(
            "CPUs: {sockets} with {cores} cores; up to {ratio} vCPUs per logical processor.",
            sockets=processors.sockets,
            cores=processors.cores,
            ratio=Decimal(processors.worst_ratio, 2),
        )
    )
    rows = [
        (licence.product, str(licence.count), METRICS[licence.metric], licence.reason)
        for licence in licence_counts(design)
    ]
    if rows:
        console.table((msg("licence"), msg("count"), msg("licensed by"), msg("reason")), rows)
    if (rights := recovery_rights_text(design)) is not None:
        console.say(rights)
    figure = costs(design, prices)
    if figure is not None:
        console.say(msg("Costs: {total}.", total=figure.text))
    console.say(cost_reason(design, figure))
