"""The availability chapter: annual downtime, its causes and the reliability data."""

from collections.abc import Iterator

from designer.analysis.availability.assess import Availability
from designer.analysis.availability.importance import OutageCutSet
from designer.analysis.availability.texts import (
    CLASSES,
    PARTS,
    approximation_texts,
    assumption_texts,
    costly_parts,
    hours_range_text,
    hours_text,
    left_out_text,
    minutes_text,
    nines_text,
    no_single_points_text,
    origin_text,
    patching_warning,
)
from designer.analysis.availability.uncertainty import Range, uncertainty
from designer.assessment.downtime import downtime_of
from designer.assessment.outcome_words import OUTCOME_WORDS
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import Decimal, Message, msg, sentences, with_label
from designer.infrastructure.storage.racks import graded_for
from designer.model.project_data.reliability import PartFigures, Spread
from designer.report.column_table import TableBuilder
from designer.report.content import (
    Align,
    Block,
    Bullets,
    Callout,
    Cell,
    Column,
    Paragraph,
    Row,
    Section,
    Table,
    Tone,
)
from designer.report.evidence import Evidence
from designer.report.sections.failures import unworkable_section
from designer.report.sections.requirements import error_caveat
from designer.resilience.cluster.outcome import AUTOMATIC

_MOST_PARTS = 10
_LEAST_MINUTES = 0.1


def availability_section(evidence: Evidence, *, with_figures: bool) -> Section | None:
    """Annual downtime by cause for every variant, then details of the chosen one; None if no VM runs.

    ``with_figures`` adds the MTBF/MTTR table.
    """
    availability = downtime_of(evidence.chosen.design, evidence.project.reliability)
    if not availability.study.judge.vms:
        return None
    if evidence.requirements.cannot_fail_over:
        return unworkable_section(msg("Availability"))
    spread = uncertainty(availability.study)
    left_out = left_out_text(availability)
    blocks: list[Block] = [Paragraph(_intro(evidence, availability, spread), name="conclusion")]
    if caveat := error_caveat(evidence):
        blocks.append(Callout(msg("Caveat"), caveat, Tone.CAUTION, name="errors"))
    blocks.append(_downtime_table(evidence))
    if left_out is not None:
        blocks.append(Paragraph(left_out, name="left-out"))
    warning = patching_warning(availability.solution.minutes)
    if warning is not None:
        blocks.append(Paragraph(warning, name="patching"))
    blocks += [*_causes(availability), _components_table(availability)]
    blocks += [
        Paragraph(msg("Assumptions:"), name="assumptions-introduction"),
        Bullets(assumption_texts(availability), name="assumptions"),
    ]
    if with_figures:
        blocks.append(_reliability_table(availability))
    return Section(msg("Availability"), tuple(blocks))


def _intro(evidence: Evidence, availability: Availability, spread: Range) -> Message:
    minutes = availability.solution.minutes
    return sentences(
        msg(
            "In variant {label}, the average annual downtime per VM is {minutes}, an availability of {available}.",
            label=evidence.chosen.design.label,
            minutes=minutes_text(minutes.total),
            available=nines_text(minutes.unavailability),
        ),
        msg(
            "The component reliability data is approximate; the 90\u00a0% uncertainty interval is {low} to {high}.",
            low=minutes_text(min(spread.low_minutes, minutes.total)),
            high=minutes_text(max(spread.high_minutes, minutes.total)),
        ),
        *approximation_texts(availability),
    )


def _downtime_table(evidence: Evidence) -> Table:
    """One row per cause of downtime, one column per variant that can work."""
    workable = [variant for variant in evidence.designs if not judged_table(variant.assessment).cannot_fail_over]
    known = [downtime_of(variant.design, evidence.project.reliability) for variant in workable]
    with_vms = [result for result in known if result.study.judge.vms]
    yearly = [result.solution.minutes for result in with_vms]
    rows: list[Row] = [
        (Cell(title, capital=True), *(_minutes_cell(getattr(minutes, name)) for minutes in yearly))
        for name, title in CLASSES.items()
        if any(getattr(minutes, name) for minutes in yearly)
    ]
    totals = (Cell(minutes_text(minutes.total), strong=True) for minutes in yearly)
    rows.append((Cell(msg("Total"), strong=True), *totals))
    variant_columns = (Column(result.study.judge.design.label, Align.RIGHT) for result in with_vms)
    columns = (Column(msg("Cause"), share=2), *variant_columns)
    note = msg("Averages over all VMs of a variant. Failover times are taken from the failure mode analysis.")
    return Table(msg("Annual downtime per VM"), columns, tuple(rows), note=note, name="downtime")


def _minutes_cell(value: float) -> Cell:
    if 0 < value < _LEAST_MINUTES:
        return Cell(msg("under {time}", time=msg("{value}\u00a0min", value=Decimal(_LEAST_MINUTES))))
    return Cell(minutes_text(value))


def _causes(availability: Availability) -> Iterator[Block]:
    """The single points of failure. Double failures are in the table of the risks that remain."""
    if not availability.single_points:
        yield Paragraph(no_single_points_text(availability), name="no-single-points")
        return
    table = TableBuilder(availability.single_points)
    table.add(msg("Failure"), lambda cause: Cell(cause.title, capital=True), share=3)
    table.add(msg("Outcome"), _outcome_cell, share=4)
    yield table.build(msg("Failures that require a repair or manual intervention"), name="single-points")


def _outcome_cell(cause: OutageCutSet) -> Cell:
    return Cell(cause.reason if cause.outcome in AUTOMATIC else OUTCOME_WORDS[cause.outcome].meaning, capital=True)


def _components_table(availability: Availability) -> Table:
    table = TableBuilder(costly_parts(availability)[:_MOST_PARTS])
    table.add(msg("Component"), lambda entry: Cell(entry.part.title, capital=True, strong=True), share=3)
    table.add(msg("MTBF"), lambda entry: Cell(hours_text(entry.mttf_h)), Align.RIGHT)
    table.add(msg("MTTR"), lambda entry: Cell(hours_text(entry.mttr_h)), Align.RIGHT)
    table.add(msg("Basis"), lambda entry: Cell(origin_text(entry.part)))
    table.add(msg("Downtime per year"), lambda entry: _minutes_cell(entry.minutes_per_year), Align.RIGHT)
    return table.build(msg("Components that contribute most downtime"), name="components")


def _reliability_table(availability: Availability) -> Table:
    kinds = dict.fromkeys(part.kind for part in availability.study.wiring.parts)
    known = availability.study.reliability
    design = availability.study.judge.design
    rows = [_reliability_row(PARTS[kind], graded_for(design, known.of(kind))) for kind in PARTS if kind in kinds]
    rows += [
        _reliability_row(with_label(PARTS[figures.kind], design.name_of(element)), figures)
        for element, figures in known.own
        if element in design.by_id
    ]
    columns = (
        Column(msg("Component"), share=2),
        Column(msg("MTBF and range"), Align.RIGHT, share=2),
        Column(msg("MTTR and range"), Align.RIGHT, share=2),
        Column(msg("Basis")),
        Column(msg("Source"), share=2),
    )
    note = msg(
        "Vendor figures exclude planned maintenance and human error. Estimates should be replaced with "
        "operational data."
    )
    return Table(msg("Component reliability data"), columns, tuple(rows), note=note, name="reliability")


def _reliability_row(title: Message, figures: PartFigures) -> Row:
    return (
        Cell(title, capital=True),
        _spread_cell(figures.mttf_h),
        _spread_cell(figures.mttr_h),
        Cell(origin_text(figures)),
        figures.source or "–",
    )


def _spread_cell(spread: Spread) -> Cell:
    """The base value, with its range on a second line."""
    return Cell(msg("{base}\n{range}", base=hours_text(spread.base), range=hours_range_text(spread.low, spread.high)))
