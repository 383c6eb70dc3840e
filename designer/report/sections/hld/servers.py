"""The chapter on servers and capacity: the nodes, and the sums behind memory, CPU and disk.

The targets and their verdicts are in the table of requirements.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from copy import replace

from designer.analysis.headroom import (
    node_loads,
    on_site_headrooms,
    worst_cpu_load,
    worst_cpu_use,
    worst_headroom_with_freed_vms,
)
from designer.analysis.node_pools import Pool, tightest_pool
from designer.assessment.assess import Assessment
from designer.assessment.effects import FailureKind
from designer.assessment.survivors import survivors_after
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, sentences, site_text
from designer.base.units import MIB_PER_GIB, memory_text, percent_text
from designer.infrastructure.storage.capacity.usage import fullest_volume, total_usage
from designer.infrastructure.storage.racks import SiteText
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.infrastructure.two_clusters.sizing import replicated_vms
from designer.model.design import Design
from designer.model.measured_use import measured_use_text
from designer.model.node import HostSize
from designer.model.unknowns import UNKNOWN, Unknown, node_memory_text, unknowns_of
from designer.report.chapter import HLD_TITLES, Chapter
from designer.report.clusters import with_replicas
from designer.report.content import Align, Block, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Text
from designer.report.row_grouping import name_ranges
from designer.report.sections.hld.conclusions.servers import servers_conclusion
from designer.report.sections.inventory.infrastructure import processors_text
from designer.report.sections.tier_texts import capacity_note


def servers_section(assessment: Assessment) -> Section | None:
    """Return None if the design has no nodes."""
    design = assessment.design
    if not design.nodes:
        return None
    workload = workload_table(assessment, in_detail=False) if design.vms else None
    has_workload = workload is not None and bool(workload.rows)
    nodes = replace(_nodes_table(design), is_optional=has_workload)
    blocks: list[Block] = [Paragraph(servers_conclusion(assessment), name="conclusion"), nodes]
    if workload is not None and has_workload:
        blocks.append(workload)
    return Section(HLD_TITLES[Chapter.CAPACITY], tuple(blocks))


def _nodes_table(design: Design) -> Table:
    alike: defaultdict[tuple[Text, ...], list[str]] = defaultdict(list)
    for node in (node for site in design.sites for node in design.nodes_in(site.id)):
        cpus = processors_text(design, node)
        reserve = UNKNOWN if node.is_unknown(HostSize.MEMORY) else memory_text(node.kept_by_parent_mib)
        alike[cpus, node_memory_text(node), reserve].append(node.id)
    columns = (
        Column(msg("Servers"), share=2),
        Column(msg("CPUs"), share=2),
        Column(msg("Memory"), Align.RIGHT),
        Column(msg("Host reserve"), Align.RIGHT),
    )
    rows = tuple((Cell(name_ranges(design, ids), strong=True), *cells) for cells, ids in alike.items())
    return Table(msg("The servers"), columns, rows, name="servers")


def _cases(assessment: Assessment) -> Iterator[tuple[Message, Pool | None]]:
    """Yield the memory in each case. The headroom's own sum stands for the case that it is taken from."""
    design, room = assessment.design, assessment.headroom
    production = each_cluster(design)[0]
    yield msg("Normal operation"), tightest_pool(production, production.node_ids, production.vms)
    node_failures = survivors_after(design, FailureKind.NODE)
    one_node = msg("After a server failure")
    if on_site_headrooms(design):
        at_site = SiteText(msg("At a site that loses a server"), msg("In a rack that loses a server"))
        one_node = at_site.in_document(design)
    whole = SiteText(msg("After a site failure"), msg("After a rack failure")).in_document(design)
    whole = msg("Standby, after failover") if replicated_vms(design) else whole
    for title, survivors, is_node in (
        (one_node, max(node_failures, key=lambda after: after.memory.gravity, default=None), True),
        (whole, assessment.tightest_site_loss, False),
    ):
        if room is not None and (room.lost in design.node_ids) == is_node:
            yield title, room.pool
        elif is_node and (on_site := on_site_headrooms(design)):
            yield title, min(on_site, key=lambda case: case.percent).pool
        elif survivors is not None:
            yield title, survivors.memory.pool


def _case_with_freed_vms(design: Design) -> Iterator[tuple[Message, Pool]]:
    """Yield the worst case once all VMs can fail over, if some cannot. The other cases do not count those VMs."""
    if room := worst_headroom_with_freed_vms(design):
        yield (
            msg("After losing {site}, counting the VMs that cannot fail over yet", site=design.name_of(room.lost)),
            room.pool,
        )


def workload_table(assessment: Assessment, *, in_detail: bool) -> Table:
    """Set the servers against the workload after growth; ``in_detail`` also today, and for single nodes and volumes."""
    design = assessment.design
    growth = design.growth_percent
    stages = (0, growth) if growth and in_detail else (growth or 0,)
    cases = [(title, pool) for title, pool in _cases(assessment) if pool is not None]
    today = (msg("Needed today"), msg("Result today")) if growth else (msg("Needed"), msg("Result"))
    grown = (msg("Needed after growth"), msg("Result after growth")) if growth else ()
    titles = (msg("Servers"), msg("Available"), *(today if not stages[0] else ()), *grown)
    fullest_memory = tuple(_fullest_memory_rows(design, stages)) if in_detail else ()
    use_rows = tuple(_cpu_use_rows(design, stages))
    note: Text = ""
    if in_detail:
        has_buffers = any(pool.wanted_mib != pool.needed_mib for _, pool in cases)
        single_node = msg("A single server's row includes the VMs that restart on it, before any are moved.")
        note = sentences(
            msg("The targets apply to the sum over the servers that may run the VMs."),
            single_node if fullest_memory else None,
            msg("Available memory excludes the host reserve, and needed memory includes each VM's overhead."),
            msg("Needed memory includes the Dynamic Memory buffers.") if has_buffers else None,
            capacity_note(assessment),
            measured_use_text(design),
            msg("A new core is assumed to be as fast as one of today's.") if use_rows else None,
        )
    unknowns = unknowns_of(design)
    rows: list[Row] = []
    if Unknown.HOST_MEMORY not in unknowns:
        rows += (*_memory_rows((*cases, *_case_with_freed_vms(design)), stages), *fullest_memory)
    if Unknown.HOST_CORES not in unknowns:
        rows += _cpu_rows(design, cases[1:] if replicated_vms(design) else (), stages, in_detail=in_detail)
        rows += use_rows
    if Unknown.STORAGE not in unknowns:
        rows += _disk_rows(design, stages)
    columns = (
        Column(msg("Capacity"), share=3, least=110),
        *(Column(title, Align.RIGHT) for title in titles),
    )
    return Table(msg("Capacity against the workload"), columns, tuple(rows), note, whole=True, name="workload")


def _memory_rows(cases: Sequence[tuple[Message, Pool]], stages: Sequence[int]) -> Iterator[Row]:
    yield GroupRow(msg("Memory in GiB (the result is the share that stays free)"))
    for title, pool in cases:
        yield title, str(len(pool.nodes)), _gib(pool.available_mib), *_memory_cells(pool, stages)


def _memory_cells(pool: Pool, stages: Sequence[int]) -> Iterator[Cell | Text]:
    for grown in map(pool.grown, stages):
        free = percent_text(grown.free_percent, 1) if grown.free_percent > 0 else msg_in("headroom", "none")
        yield from (_gib(grown.wanted_mib), Cell(free, strong=True))


def _fullest_memory_rows(design: Design, stages: Sequence[int]) -> Iterator[Row]:
    """Show the fullest node after a node failure, and after the loss of a site if that fills one more."""
    rooms = sorted(node_loads(design), key=lambda room: room.percent)
    # Where one node is left, the sum already shows it.
    hosts_left = Counter(room.lost for room in rooms)
    after_node_failure = [room for room in rooms if room.lost in design.node_ids]
    shown = after_node_failure[:1] if len(each_cluster(design)[0].nodes) > 2 else []
    if rooms and rooms[0] not in shown and hosts_left[rooms[0].lost] > 1:
        shown.append(rooms[0])
    for room in shown:
        title = msg("Fullest server if {lost} fails", lost=site_text(design.name_of(room.lost)))
        yield title, "1", _gib(room.pool.available_mib), *_memory_cells(room.pool, stages)


def _cpu_rows(
    design: Design, cases: Sequence[tuple[Message, Pool]], stages: Sequence[int], *, in_detail: bool
) -> Iterator[Row]:
    """Show these cases, and the worst one if it is not among them."""
    worst = worst_cpu_load(design)
    if worst is None:
        return
    if all(pool.vcpus_per_core < worst.pool.vcpus_per_core for _, pool in cases):
        cases = (*cases, (msg("After the worst failure") if worst.lost else msg("Normal operation"), worst.pool))
    yield GroupRow(msg("CPU: available cores and needed vCPUs (the result is vCPUs per core)"))
    for title, pool in cases:
        loads = ((_number(grown.vcpus), grown.ratio_text) for grown in map(pool.grown, stages))
        yield title, str(len(pool.nodes)), _number(pool.cores), *_load_cells(loads)
    fullest = max(node_loads(design), key=lambda room: room.pool.vcpus_per_core, default=worst)
    if in_detail and fullest.pool.vcpus_per_core > worst.pool.vcpus_per_core:
        loads = ((_number(pool.vcpus), pool.ratio_text) for pool in map(fullest.pool.grown, stages))
        title = msg("Busiest server if {lost} fails", lost=site_text(design.name_of(fullest.lost)))
        yield title, "1", _number(fullest.pool.cores), *_load_cells(loads)


def _cpu_use_rows(design: Design, stages: Sequence[int]) -> Iterator[Row]:
    worst = worst_cpu_use(design)
    if worst is None:
        return
    yield GroupRow(msg("Measured CPU use in cores (the result is the share that is busy)"))
    title = msg("After the worst failure") if worst.lost else msg("Normal operation")
    loads = ((_number(pool.busy_cores), pool.busy_text) for pool in map(worst.pool.grown, stages))
    yield title, str(len(worst.pool.nodes)), _number(worst.pool.cores), *_load_cells(loads)


def _disk_rows(design: Design, stages: Sequence[int]) -> Iterator[Row]:
    if fullest := fullest_volume(design):
        yield GroupRow(msg("Disk in GiB (the result is the share that is used)"))
        total = total_usage(design)
        usages = {msg("All volumes"): total}
        if any(fullest.grown(percent).text != total.grown(percent).text for percent in stages):
            usages[msg("Fullest volume")] = fullest
        for standby in with_replicas(design)[1:]:
            usages[msg("Standby volumes")] = total_usage(standby)
        for title, usage in usages.items():
            if usage.size_gib:
                loads = ((_number(grown.used_gib), grown.text) for grown in map(usage.grown, stages))
                yield title, "", _number(usage.size_gib), *_load_cells(loads)


def _load_cells(loads: Iterable[tuple[Message, Message]]) -> Iterator[Cell | Text]:
    for needed, result in loads:
        yield from (needed, Cell(result, strong=True))


def _number(value: float) -> Message:
    return as_message(Decimal(value, 2, keep_zeros=False))


def _gib(mib: int) -> Message:
    return as_message(Decimal(mib / MIB_PER_GIB, 1))
