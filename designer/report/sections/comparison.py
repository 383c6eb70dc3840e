"""The detailed comparison of variants: downtime, criteria and failure matrix."""

from collections.abc import Sequence

from designer.analysis.availability.texts import minutes_text
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.failure_rows import CANNOT_WORK
from designer.assessment.requirement_table.table import judged_table
from designer.base.texts import msg, sentences, with_full_stop
from designer.comparison.annual_downtime import yearly
from designer.comparison.compare import Comparison, tabulate
from designer.comparison.criteria import criteria_of
from designer.comparison.criterion import figure_text
from designer.comparison.summary.failure_groups import failure_groups
from designer.drawing.charts.downtime_bars import yearly_bars
from designer.drawing.graphics.lettering import Lettering
from designer.report.chapter import Chapter
from designer.report.content import (
    Block,
    Cell,
    Column,
    Figure,
    Section,
    Table,
    Tone,
)
from designer.report.evidence import Evidence
from designer.report.sections.failures import failure_cell
from designer.report.sections.story.option_rows import chosen_first, cost_row, every_result_row, options_caveats
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import Row as FailureRow

BARS_WIDTH, BARS_SCALE = 590.0, 0.8
"""At this scale the chart's text matches the size of table text."""
_FAILURE_WIDTH = 135.0
_OUTCOME_WIDTH, _OUTCOMES_ROOM = 100.0, 340.0
"""The points that keep a plain outcome on one line beside wordier variants, and the most that all variants claim."""
_FAILOVERS = frozenset({Outcome.X, Outcome.T, Outcome.T_SPLIT, Outcome.M_X, Outcome.M_T, Outcome.QX, Outcome.QT})
_FURTHER_CRITERIA = ("votes-left-after-site-loss", "single-points", "nodes", "cores", "memory-gib", "licences")
"""The criteria that no requirement has a row for."""


def criteria_section(evidence: Evidence) -> Section:
    """Return every requirement and every failure, for all variants."""
    variants = chosen_first(evidence)
    blocks = (*_downtime_chart(evidence), _criteria(evidence, variants), failures_table(tabulate(variants)))
    return Section(Chapter.CRITERIA.heading, blocks)


def _criteria(evidence: Evidence, variants: Sequence[Assessment]) -> Table:
    quoted = (cost_row(evidence, variants), *every_result_row(variants))
    rows = [(Cell(row.title, strong=True), *row.cells) for row in quoted]
    for criterion in criteria_of(variants, _FURTHER_CRITERIA):
        if any(figure.value is not None for figure in criterion.cells):
            texts = ["–" if figure.value is None else figure_text(criterion, figure) for figure in criterion.cells]
            rows.append((Cell(criterion.title, strong=True), *map(Cell, texts)))

    columns = (Column(msg("Criterion")), *(Column(variant.design.label) for variant in variants))
    note = options_caveats(evidence, variants) or ""
    return Table(msg("Comparison criteria"), columns, tuple(rows), note, name="criteria", has_marks=True)


def _downtime_chart(evidence: Evidence) -> tuple[Block, ...]:
    """A bar chart of annual downtime by cause; nothing if fewer than two variants have a result."""
    workable = [variant for variant in chosen_first(evidence) if not judged_table(variant).cannot_fail_over]
    downtimes = [yearly(variant.design, variant.reliability) for variant in workable]
    known = [(result.design, result.label, result.minutes) for result in downtimes if result.minutes is not None]
    if len(known) < 2:
        return ()
    lettering = Lettering(evidence.ruler, evidence.translator)
    totals = tuple(
        msg("{label}: {minutes} per year", label=label, minutes=minutes_text(minutes.total))
        for _, label, minutes in known
    )
    caption = msg("Annual downtime per VM, by cause")
    bars = yearly_bars(lettering, known, BARS_WIDTH)
    return (Figure(bars, caption, with_full_stop(totals), BARS_SCALE, name="downtime-chart", is_chart=True),)


def failures_table(comparison: Comparison) -> Table:
    """One row per failure, one column per variant."""
    designs = [column.design for column in comparison.columns]
    least = min(_OUTCOME_WIDTH, _OUTCOMES_ROOM / len(designs))
    columns = (
        Column(msg("Failure"), share=1.5, least=_FAILURE_WIDTH),
        *(Column(design.label, least=least) for design in designs),
    )
    rows = []
    for group in failure_groups([(column.design, column.rows) for column in comparison.columns]):
        cells = map(_outcome_cell, comparison.assessments, group.rows, strict=True)
        rows.append((Cell(group.title, capital=True), *cells))
    has_gaps = any(cell.tone is Tone.FAINT for row in rows for cell in row)
    has_races = any(row.verdict.branches for column in comparison.columns for row in column.rows)
    notes = (
        msg("Where the sites race for the witness, the worse ending is shown.") if has_races else None,
        msg("“–”: the variant has no such component.") if has_gaps else None,
    )
    note = sentences(*notes) if any(notes) else ""
    return Table(msg("Failure outcomes by variant"), columns, tuple(rows), note, name="failures")


def _outcome_cell(variant: Assessment, row: FailureRow | None) -> Cell:
    is_failover = row is not None and row.verdict.outcome in _FAILOVERS
    if is_failover and judged_table(variant).cannot_fail_over:
        return Cell(CANNOT_WORK, Tone.BAD, capital=True)
    return failure_cell(variant.design, row, as_worse_ending=True)
