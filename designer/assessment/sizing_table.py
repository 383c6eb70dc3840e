"""The sizing table: links, CPUs, licences and cost, each with its value and calculation."""

from collections.abc import Iterator
from copy import replace

from msgspec import Struct

from designer.analysis.by_architecture import replication_analysis_of
from designer.analysis.figures.replication_link import (
    LinkLoad,
    estimated_rate_text,
    link_loads,
    rack_loads,
    synchronous_links,
    write_budget,
)
from designer.analysis.headroom import worst_cpu_use
from designer.analysis.headroom_texts import after_growth, cpu_use_reason
from designer.analysis.lookups import ids
from designer.base.texts import Decimal, Message, msg, msg_n, sentences
from designer.base.units import (
    MIB_PER_GIB,
    duration_text,
    memory_text,
    microseconds,
    percent_text,
    rate_text,
    two_digits,
)
from designer.costs.bill import cost_reason, costs
from designer.costs.licences import licence_counts, processor_count, quantity_text
from designer.costs.materials import drives, mediator_host
from designer.infrastructure.backup.plan import backup_share_text
from designer.infrastructure.storage.racks import rack_links
from designer.infrastructure.two_clusters.links import replica_links
from designer.infrastructure.two_clusters.sizing import FIRST_COPY_NOTE, PEAK_S, USABLE_PERCENT, replica_load
from designer.model.defaults.names import link_text, mediator_title
from designer.model.design import Design
from designer.model.drives import drive_text
from designer.model.measured_use import cpu_use_text, used_space_gib, used_space_text
from designer.model.prices import NO_PRICES, PriceList
from designer.model.reference import limits
from designer.planning.sizing.links import wan_need_mbit
from designer.resilience.evaluation.name_lists import named
from designer.resilience.failover.replica_logs import filling_text


class SizingRow(Struct, frozen=True):
    """A row of the sizing table. ``value`` is None if an input is missing, which ``reason`` then names.

    ``subjects`` are the elements concerned; ``is_short`` marks insufficient capacity.
    """

    title: Message | str
    value: Message | None
    reason: Message
    subjects: tuple[str, ...] = ()
    is_short: bool = False


def line_sizes(design: Design) -> tuple[SizingRow, ...]:
    """Return the rows for write latency, needed bandwidth and resync time."""
    loads = (*link_loads(design), *rack_loads(design))
    return (*replica_sizes(design), *_writes(design), *(row for load in loads for row in _load(design, load)))


def replica_sizes(design: Design) -> tuple[SizingRow, ...]:
    """Return the link, the first copy, any log space and the RPO of two clusters; none if nothing is replicated."""
    load, links = replica_load(design), ids(replica_links(design))
    if not load.data_gb:
        return ()
    hours = limits.OUTAGE_S.value // 3600

    def timed(title: Message, time_s: float, reason: Message) -> SizingRow:
        if load.keeps_up:
            return SizingRow(title, duration_text(microseconds(time_s)), reason, links)
        return SizingRow(title, None, msg("Replication never catches up."), links, is_short=True)

    peak_factor = load.peak_factor if load.interval_s <= PEAK_S else load.peak_mbit / load.mean_mbit
    need = msg(
        "{data}\u00a0GB change by {change} a day, which is {mean}\u00a0Mbit/s. Assumed: a peak factor of {peak}, "
        "{growth} growth, {usable} of the link usable, and no compression.",
        data=Decimal(load.data_gb, 0),
        change=percent_text(load.change_percent, 1),
        mean=two_digits(load.mean_mbit),
        peak=Decimal(peak_factor, 1, keep_zeros=False),
        growth=percent_text(load.growth_percent),
        usable=percent_text(USABLE_PERCENT),
    )
    if load.interval_s > PEAK_S:
        least_rpo = duration_text(microseconds(replace(load, link_mbit=load.needed_mbit).rpo_s))
        need = sentences(need, msg("At this rate the RPO would be {time}.", time=least_rpo))
    if load.group_mbit:
        groups = msg("Availability groups add {rate}\u00a0Mbit/s to the peak.", rate=two_digits(load.group_mbit))
        need = sentences(need, groups)
    need = sentences(need, backup_share_text(design))
    needed_mbit = wan_need_mbit(design)
    rate = rate_text(int(load.link_mbit))
    first_copy = sentences(msg("Over a link of {rate}, while the VMs run.", rate=rate), FIRST_COPY_NOTE)
    backlog = msg("The backlog is about {size}\u00a0GB.", size=two_digits(load.backlog_gb(limits.OUTAGE_S.value)))
    catch_up_s = load.catch_up_s(limits.OUTAGE_S.value)
    return (
        SizingRow(msg("Link needed"), estimated_rate_text(needed_mbit), need, links, load.link_mbit < needed_mbit),
        timed(msg("First copy"), load.first_copy_s, first_copy),
        timed(msg("Catching up after a {hours}\u00a0h outage", hours=hours), catch_up_s, backlog),
        *_log_space(design),
        timed(msg("Data loss (RPO)"), load.rpo_s, replication_analysis_of(design).rpo_reason),
    )


def equipment_sizes(design: Design) -> tuple[SizingRow, ...]:
    """Return the rows for CPUs, measured use, drives, mediator and licences; none without nodes."""
    if not design.nodes:
        return ()
    return (*_processors(design), *_measured_use(design), *_storage_parts(design), *_licences(design))


def purchase_sizes(design: Design, prices: PriceList = NO_PRICES) -> tuple[SizingRow, ...]:
    """Return the equipment rows and the cost; none without nodes."""
    if not design.nodes:
        return ()
    figure = costs(design, prices)
    cost_row = SizingRow(msg("Cost"), None if figure is None else figure.text, cost_reason(design, figure))
    return (*equipment_sizes(design), cost_row)


def _log_space(design: Design) -> Iterator[SizingRow]:
    if (load := replica_load(design)).log_space_gb:
        limit = msg(
            "At most half the size of the disks. After {time} without the link, the VMs must be resynchronized.",
            time=duration_text(microseconds(load.log_limit_s)),
        )
        size = msg("{size}\u00a0GB", size=Decimal(load.log_space_gb, 0))
        yield SizingRow(msg("Log space at the primary"), size, sentences(limit, filling_text(design)))


def _writes(design: Design) -> Iterator[SizingRow]:
    for link in (*synchronous_links(design), *rack_links(design)):
        budget = write_budget(design, link)
        title = msg("Write latency over the {link}", link=link_text(link.name))
        total_ms = Decimal(budget.total_ms, 2, keep_zeros=False)
        bound_ms = Decimal(budget.bound_ms, 2, keep_zeros=False)
        latency = msg("{value} of {most}\u00a0ms", value=total_ms, most=bound_ms)
        yield SizingRow(title, latency, budget.reason, (link.id,), is_short=budget.left_ms < 0)


def _load(design: Design, load: LinkLoad) -> Iterator[SizingRow]:
    title = msg("Bandwidth needed on {links}", links=named(design, load.links))
    is_short = load.is_saturated_when_a_path_is_lost or load.required_mbit > load.capacity_mbit
    yield SizingRow(title, estimated_rate_text(load.required_mbit), load.reason, load.links, is_short=is_short)
    hours = limits.OUTAGE_S.value // 3600
    title = msg("Resync after a {hours}\u00a0h outage", hours=hours)
    if load.resync_s is None:
        reason = msg("Writes saturate the link, so the resync never completes.")
        yield SizingRow(title, None, reason, load.links, is_short=True)
    else:
        reason = msg(
            "About {changed}\u00a0GB change during the outage and are copied while hosts keep writing.",
            changed=two_digits(load.changed_gb),
        )
        yield SizingRow(title, duration_text(microseconds(load.resync_s)), reason, load.links, is_short=False)


def _processors(design: Design) -> Iterator[SizingRow]:
    count = processor_count(design)
    most = msg("No VMs are placed yet.")
    if count.worst_node is not None:
        most = msg(
            "{vcpus} vCPUs in total. The highest ratio after a failure is on {node}: {ratio} per logical processor.",
            vcpus=count.vcpus,
            node=design.name_of(count.worst_node),
            ratio=Decimal(count.worst_ratio, 2),
        )
    cores = msg_n("{n} core", "{n} cores", count.cores)
    yield SizingRow(
        msg("CPUs"),
        msg("{cpus}, {cores} in total", cpus=msg_n("{n} CPU", "{n} CPUs", count.sockets), cores=cores),
        most,
        (),
        is_short=False,
    )


def _measured_use(design: Design) -> Iterator[SizingRow]:
    if use := worst_cpu_use(design):
        share = after_growth(design, use.grown.busy_text)
        reason = sentences(cpu_use_text(design.vms), cpu_use_reason(design, use))
        yield SizingRow(msg("Measured CPU use"), share, reason, use.grown.nodes, is_short=use.grown.lacks_cores)
    if used_space := used_space_text(design):
        yield SizingRow(msg("Used space"), memory_text(used_space_gib(design.vms) * MIB_PER_GIB), used_space)


def _storage_parts(design: Design) -> Iterator[SizingRow]:
    for lot in drives(design):
        yield SizingRow(
            drive_text(design.node(lot.nodes[0])),
            msg_n("{n} drive", "{n} drives", lot.count),
            msg("For the storage pool, in {nodes}. Boot drives are extra.", nodes=named(design, lot.nodes)),
            lot.nodes,
        )
    host = mediator_host(design)
    if design.mediator is not None and host is not None:
        reason = msg("It arbitrates between the arrays and must not depend on them.")
        yield SizingRow(mediator_title(design.mediator.name), host, reason, (design.mediator.id,))


def _licences(design: Design) -> Iterator[SizingRow]:
    for licence in licence_counts(design):
        yield SizingRow(licence.product, quantity_text(licence.metric, licence.count), licence.reason)
