"""The detailed comparison of variants: downtime, criteria and failure matrix."""

from collections.abc import Iterator

from designer.analysis.availability.texts import minutes_text
from designer.assessment.outcome_words import Judgement, outcome_impact
from designer.base.texts import Message, msg, sentences
from designer.comparison.annual_downtime import yearly
from designer.comparison.compare import Comparison, in_detail
from designer.comparison.criteria import ESTIMATED_COST, OTHER_COSTS
from designer.comparison.criterion import HEADROOM, Criterion, CriterionValue, figure_text, with_its_unit
from designer.comparison.summary.failure_groups import failure_groups
from designer.drawing.charts.downtime_bars import yearly_bars
from designer.drawing.graphics.lettering import Lettering
from designer.film.joint.chart import joint_chart
from designer.film.joint.courses import estimated_courses
from designer.film.joint.deciding import deciding_event, has_joint_film
from designer.report.chapter import Chapter
from designer.report.content import (
    Align,
    Block,
    Cell,
    Column,
    Figure,
    FigureOrigin,
    Section,
    Table,
    Tone,
)
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.failures import failure_cell
from designer.report.sections.story.price import ComparedCosts
from designer.report.terms import JUDGEMENT
from designer.resilience.cluster.outcome import Outcome

BARS_WIDTH, BARS_SCALE = 590.0, 0.8
"""At this scale the chart's text matches the size of table text."""
_FAILURE_WIDTH = 135.0
_OUTCOME_WIDTH, _OUTCOMES_ROOM = 100.0, 340.0
"""The points that keep a plain outcome on one line beside wordier variants, and the most that all variants claim."""
_ASSUMED = frozenset({"blackout-s", "rto-node-s", "rto-site-s"})
"""Criteria that depend on assumed durations."""


def criteria_section(evidence: Evidence) -> Section:
    """Every criterion and every failure, for all variants."""
    comparison = in_detail(evidence.compared)
    blocks = (
        *failure_chart(evidence),
        *_downtime_chart(evidence),
        _criteria(comparison, ComparedCosts(evidence, comparison.assessments)),
        failures_table(comparison),
    )
    return Section(Chapter.CRITERIA.heading, blocks)


def failure_chart(evidence: Evidence) -> Iterator[Figure]:
    """Yield the chart of the failure that tells the variants apart best."""
    variants = evidence.compared.assessments
    designs = [variant.design for variant in variants]
    if has_joint_film(designs) and (courses := estimated_courses(designs, deciding_event(variants))).is_playable:
        width = (evidence.sheet or PORTRAIT).room_width
        scene = joint_chart(courses, Lettering(evidence.ruler, evidence.translator), width)
        caption = msg("{event}: VMs running in each variant, with estimated times", event=courses.title)
        yield Figure(scene, caption, caption, name="failure-chart")


def _criteria(comparison: Comparison, costs: ComparedCosts) -> Table:
    columns = (
        Column(msg("Criterion"), share=2),
        *(Column(column.design.label, Align.RIGHT) for column in comparison.columns),
    )
    # The criteria on cost add up the typed prices, which are the cost only if nothing is estimated.
    has_estimates = any(variant.total.is_estimated for variant in comparison.assessments)
    omitted = {"cost", *OTHER_COSTS} if has_estimates else {ESTIMATED_COST}
    printed = [criterion for criterion in comparison.criteria if criterion.id not in omitted]
    known = [criterion for criterion in printed if any(cell.value is not None for cell in criterion.cells)]
    rows = tuple((Cell(criterion.title), *_cells(criterion)) for criterion in known)
    if has_estimates and any(map(costs.stated, comparison.assessments)):
        title = msg("{value} ({origin})", value=msg("Cost"), origin=msg("estimated"))
        cells = [Cell(costs.text(variant)) for variant in comparison.assessments]
        rows += ((Cell(title), *cells),)
    return Table(msg("Comparison criteria"), columns, rows, name="criteria")


def _downtime_chart(evidence: Evidence) -> tuple[Block, ...]:
    """A bar chart of annual downtime by cause; nothing if fewer than two variants have a result."""
    downtimes = [yearly(variant.design, variant.reliability) for variant in evidence.compared.assessments]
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
    return (Figure(bars, caption, msg("{years}.", years=totals), BARS_SCALE, name="downtime-chart", is_chart=True),)


def _cells(criterion: Criterion) -> tuple[Cell, ...]:
    """One cell per variant, with the best value in bold where they differ."""
    return tuple(
        criterion_cell(criterion, cell, strong=place in criterion.best) for place, cell in enumerate(criterion.cells)
    )


def criterion_cell(criterion: Criterion, figure: CriterionValue, *, strong: bool = False) -> Cell:
    """Format one design's value with its unit, its origin and whether it meets the target."""
    value = figure.value
    if value is None:
        return Cell("–", Tone.FAINT)
    if isinstance(value, str):
        impact = outcome_impact(Outcome(value))
        return Cell(figure.display_text or impact.label, JUDGEMENT[figure.judgement or impact.tone])
    origin = FigureOrigin.ASSUMED if criterion.id in _ASSUMED and value else FigureOrigin.COMPUTED
    is_time = criterion.unit in {"s", "min"}
    shown = with_its_unit(value, criterion.unit) if is_time else figure_text(criterion, figure)
    return Cell(_against_target(criterion, figure, shown), JUDGEMENT[figure.judgement], origin, strong=strong)


def _against_target(criterion: Criterion, figure: CriterionValue, shown: Message) -> Message:
    """Add the target status in words, so that colour is not the only indication."""
    if criterion.id == HEADROOM:
        return msg("{value}, below target", value=shown) if figure.is_met is False else shown
    if figure.met is False and figure.judged is Judgement.BAD:
        return msg("{value}, but VMs stay off", value=shown)
    if figure.is_met is None:
        return shown
    return msg("{value}, target met", value=shown) if figure.is_met else msg("{value}, target missed", value=shown)


def failures_table(comparison: Comparison) -> Table:
    """One row per failure, one column per variant."""
    designs = [column.design for column in comparison.columns]
    least = min(_OUTCOME_WIDTH, _OUTCOMES_ROOM / len(designs))
    columns = (
        Column(msg("Failure"), share=1.5, least=_FAILURE_WIDTH),
        *(Column(design.label, least=least) for design in designs),
    )
    rows = tuple(
        (
            Cell(group.title, capital=True),
            *(failure_cell(design, row, as_worse_ending=True) for design, row in zip(designs, group.rows, strict=True)),
        )
        for group in failure_groups([(column.design, column.rows) for column in comparison.columns])
    )
    has_gaps = any(cell.tone is Tone.FAINT for row in rows for cell in row)
    has_races = any(row.verdict.branches for column in comparison.columns for row in column.rows)
    notes = (
        msg("Where the sites race for the witness, the worse ending is shown.") if has_races else None,
        msg("“–”: the variant has no such component.") if has_gaps else None,
    )
    note = sentences(*notes) if any(notes) else ""
    return Table(msg("Failure outcomes by variant"), columns, rows, note, name="failures")
