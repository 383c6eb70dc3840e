"""The sizing of a replication link, with every factor of the calculation (docs/model/links.md)."""

from collections.abc import Iterator, Sequence
from math import isclose

from designer.analysis.figures.replication_link import (
    FarLoad,
    LinkLoad,
    estimated_rate_text,
    needed_rate_text,
    synchronous_links,
    write_budget,
)
from designer.analysis.lookups import pairs_by_arrays
from designer.assessment.assess import Assessment
from designer.assessment.available_bandwidth import steady_traffic
from designer.base.texts import Decimal, Message, msg, sentences, with_aside, with_commas, with_label, with_semicolons
from designer.base.units import BITS_PER_MIB, US_PER_MS, duration_text, microseconds, milliseconds_text, rate_text
from designer.infrastructure.storage.racks import copies_across_racks, rack_links
from designer.infrastructure.topology.carriers import carried_links, carriers_of
from designer.model.array import LunPair, ReplicationMode
from designer.model.design import Design
from designer.model.link import ReplicationLink
from designer.model.set_values import with_automatic
from designer.model.value_kind import ValueKind
from designer.model.write_load import BURST_FACTOR, WriteLoad, write_load
from designer.planning.sizing.far_paths import READ_PERCENT
from designer.planning.sizing.link_need import with_margins
from designer.planning.sizing.links import with_sized_links
from designer.report.content import Align, Cell, Column, Table, Text, Tone
from designer.report.sections.hld.route_bandwidth import whole_need_mbit
from designer.report.sections.passage_names import link_passage

_MBIT_PER_MIB = BITS_PER_MIB / 1_000_000
_AMPLE = 3
"""From this multiple of the need on, a bandwidth other than the usual size is remarked on."""
_Step = tuple[Message, Text, Cell | Text]


def bandwidth_tables(assessment: Assessment) -> tuple[Table, ...]:
    loads = assessment.demand.links
    return tuple(_table(assessment, load, name=link_passage("bandwidth", load, loads)) for load in loads)


def peak_writes_mib_s(design: Design, load: LinkLoad) -> float:
    """Return the write rate that sizes the link, before compression and copies."""
    links, _ = _links_and_luns(design, load)
    copies = copies_across_racks(design) if load.is_between_racks else 1
    return load.peak_mbit * min(link.compression for link in links) / _MBIT_PER_MIB / copies


def _links_and_luns(design: Design, load: LinkLoad) -> tuple[Sequence[ReplicationLink], Sequence[LunPair]]:
    if load.is_between_racks:
        return rack_links(design), design.luns_on(load.arrays[0])
    return [link for link in carried_links(design) if link.id in load.links], pairs_by_arrays(design)[load.arrays]


def _table(assessment: Assessment, load: LinkLoad, *, name: str) -> Table:
    """Lead from the write rate to the bandwidth needed, and set the link's own against it."""
    design = assessment.design
    links, luns = _links_and_luns(design, load)
    steps = (*_need(design, load, links, luns), _provided(load), *_times(design, load, links, luns))
    title = with_label(msg("Link"), tuple(link.name for link in links))
    columns = (
        Column(title, share=2, least=125),
        Column(msg("Calculation"), share=4),
        Column(msg("Result"), Align.RIGHT),
    )
    rows = tuple((Cell(step, strong=True), how, result) for step, how, result in steps)
    rate = write_load(design).of_luns(luns).text
    basis = msg("The VMs write {rate} on average.", rate=rate)
    if any(vm.kept_local for vm in design.vms):
        basis = msg("The replicated VMs write {rate} on average.", rate=rate)
    note = sentences(basis, _whole_need(assessment, links), _remark(design, load, links))
    return Table(msg("From the write rate to the bandwidth"), columns, rows, note, name=name)


def _whole_need(assessment: Assessment, links: Sequence[ReplicationLink]) -> Message | None:
    """Name the route's whole need where the mirror's is only a part of it."""
    design = assessment.design
    traffic = steady_traffic(design, assessment.demand)
    is_carried = bool(rack_links(design)) or any(traffic.route in carriers_of(design, link) for link in links)
    if traffic.route is None or not is_carried:
        return None
    rate = estimated_rate_text(whole_need_mbit(design, traffic.route))
    return msg("This is the storage's part of the {rate} that a single link must be able to carry.", rate=rate)


def _number(value: float, digits: int = 2) -> Decimal:
    return Decimal(value, digits, keep_zeros=False)


def _need(design: Design, load: LinkLoad, links: Sequence[ReplicationLink], luns: Sequence[LunPair]) -> Iterator[_Step]:
    copies = copies_across_racks(design) if load.is_between_racks else 1
    mbit = load.peak_mbit * min(link.compression for link in links)
    rate = _peak_text(write_load(design), luns, peak_writes_mib_s(design, load))
    if copies > 1:
        rate = msg("{rate} × {copies} (copies)", rate=rate, copies=copies)
    modes = {lun.mode for lun in luns}
    yield (
        msg("Average writes") if modes == {ReplicationMode.ASYNC} else msg("Peak writes"),
        msg("{rate} × {factor} (Mbit in a MiB)", rate=rate, factor=_number(_MBIT_PER_MIB, 3)),
        msg("{value}\u00a0Mbit/s", value=Decimal(mbit, 0)),
    )
    link = max(links, key=lambda link: with_margins(design, link) / link.compression)
    factors = msg(
        "× {growth} (growth) × {safety} (margin) ÷ {utilisation} (utilisation)",
        growth=_number(1 + design.planned_growth_percent / 100),
        safety=_number(1 + link.safety_percent / 100),
        utilisation=_number(link.utilisation_percent / 100),
    )
    if link.compression != 1:
        factors = msg("{factors} ÷ {ratio} (compression)", factors=factors, ratio=_number(link.compression))
    yield msg("Needed for the writes"), factors, needed_rate_text(load.replication_required_mbit)
    if load.far is not None and load.far.required_mbit > load.replication_required_mbit * load.far.is_shared:
        yield _host_io(load, load.far, max(with_margins(design, link) for link in links))


def _peak_text(load: WriteLoad, luns: Sequence[LunPair], peak_mib_s: float) -> Message:
    """Show the rate that sizes the link: as a multiple of the average where it is one, else with its origin."""
    mirrored = [lun for lun in luns if lun.mode is not ReplicationMode.ASYNC]
    rate, value = load.of_luns(mirrored), msg("{value}\u00a0MiB/s", value=_number(peak_mib_s))
    if not rate.peak_mib_s:
        return value
    streams = [stream for lun in mirrored for stream in load.by_lun[lun.id]]
    estimated = [stream for stream in streams if stream.entered_peak_mib_s is None]
    if len(estimated) < len(streams):
        origin = msg("entered by the architect")
        if load.total(estimated).peak_mib_s:
            others = msg("measured") if rate.is_peak_of_one_vm else msg("assumed")
            origin = msg("partly {first}, otherwise {others}", first=origin, others=others)
    elif rate.is_peak_of_one_vm:
        origin = msg("the highest measured peak of one VM")
    elif not isclose(rate.peak_mib_s, rate.average_mib_s * BURST_FACTOR):
        origin = msg("limited by measured peaks")
    elif len(mirrored) < len(luns):
        origin = msg("assumed")
    else:
        return msg(
            "{rate}\u00a0MiB/s × {factor} (assumed burst)", rate=_number(rate.average_mib_s), factor=BURST_FACTOR
        )
    return with_aside(value, origin)


def _host_io(load: LinkLoad, far: FarLoad, margins: float) -> _Step:
    """Show the greater need: that after an array failure, or that of normal operation."""
    writes = load.replication_required_mbit if far.is_shared else 0.0
    is_normal = far.normal_mbit * margins + writes > far.array_lost_mbit * margins
    how = msg(
        "{rate}\u00a0MiB/s to the other site's array ({reads}\u00a0% reads assumed), with the same margins",
        rate=_number((far.normal_mbit if is_normal else far.array_lost_mbit) / _MBIT_PER_MIB, 1),
        reads=READ_PERCENT,
    )
    if is_normal and writes:
        how = with_commas(how, msg("plus the row above"))
    if far.capacity_mbit != load.capacity_mbit or not far.is_shared:
        how = with_semicolons(how, msg("its paths have {rate}", rate=rate_text(far.capacity_mbit)))
    return (
        msg("Needed with host I/O") if is_normal else msg("Needed if an array fails"),
        how,
        Cell(needed_rate_text(far.required_mbit), Tone.BAD if far.is_short else Tone.PLAIN),
    )


def _provided(load: LinkLoad) -> _Step:
    left = rate_text(int(load.surviving_mbit))
    return (
        msg("Provided"),
        msg("{rate} after a path failure", rate=left) if load.surviving_mbit else msg("on a single path"),
        Cell(rate_text(load.capacity_mbit), Tone.BAD if load.required_mbit > load.capacity_mbit else Tone.PLAIN),
    )


def _times(
    design: Design, load: LinkLoad, links: Sequence[ReplicationLink], luns: Sequence[LunPair]
) -> Iterator[_Step]:
    if not load.is_between_racks:
        how = msg(
            "{size}\u00a0GiB at line rate, less average writes of {rate}\u00a0MiB/s",
            size=sum(lun.r1.size_gib for lun in luns),
            rate=_number(write_load(design).of_luns(luns).average_mib_s),
        )
        time = Cell("∞", Tone.BAD) if load.full_copy_s is None else duration_text(microseconds(load.full_copy_s))
        yield msg("Full copy, at best"), how, time
    waited_for = [link for link in links if load.is_between_racks or link in synchronous_links(design)]
    if waited_for:
        budget = max((write_budget(design, link) for link in waited_for), key=lambda budget: budget.total_ms)
        storage, way, total = (
            milliseconds_text(round(time * US_PER_MS))
            for time in (budget.local_ms + budget.cache_ms, budget.way_ms + budget.line_ms, budget.total_ms)
        )
        how = msg("{storage} in the storage (assumed) + {way} on the link", storage=storage, way=way)
        yield msg("Write latency"), how, Cell(total, Tone.BAD if budget.left_ms < 0 else Tone.PLAIN)


def _remark(design: Design, load: LinkLoad, links: Sequence[ReplicationLink]) -> Message | None:
    if load.is_between_racks or any(carriers_of(design, link) for link in links):
        return None  # the other traffic explains the rate
    usual = with_sized_links(with_automatic(design, [ValueKind.BANDWIDTH]))
    usual_mbit = sum(link.rate_mbit for link in usual.replication_links if link.id in load.links)
    if not load.required_mbit or load.capacity_mbit < _AMPLE * load.required_mbit or load.capacity_mbit == usual_mbit:
        return None
    if load.assumed_mbit:
        return msg("A slower link may do, once the write rate has been measured.")
    times = _number(load.capacity_mbit / load.required_mbit, 1)
    ample = msg("The link has {times} times the bandwidth needed.", times=times)
    has_room = load.surviving_mbit > load.required_mbit or not load.surviving_mbit
    slower = msg("A slower one would carry the load, but take longer to resync.")
    return sentences(ample, slower if has_room else None)
