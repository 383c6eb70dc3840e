"""The chapter Implementation of a variant that changes the existing cluster."""

from collections.abc import Sequence

from designer.analysis.finding import Severity
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.condition_rows import open_findings
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import position_of, table_without_move
from designer.base.texts import Message, msg, msg_n, one_per_line, sentences, with_label
from designer.comparison.plan.dependencies import replaced_circuits
from designer.comparison.plan.steps import ChangePlan, PlanStep, plan_of
from designer.comparison.plan.work import Work
from designer.comparison.summary.quotes import open_error_rows
from designer.costs.bill import money_text, rough_total_text
from designer.costs.pricing import PartCost
from designer.editing.requirements.vms import with_workload_of
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts
from designer.model.design import Design, oldest_era
from designer.model.era import rolling_upgrades
from designer.model.unknowns import has_unknown_failover, has_unknown_size
from designer.report.chapter import Chapter
from designer.report.content import Align, Cell, Column, GroupRow, Paragraph, Row, Section, Table, Tone
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.requirements import STATUS_TONES
from designer.report.sections.story.price import chosen_cost

_COST_WIDTH = 92.0
_TODAY, _PLANNED = msg("Today"), msg("Planned")
_MOST_DETAILS = 6
_OPENING = msg(
    "The existing cluster is changed in the following steps, the most urgent first. Each step needs an agreed "
    "maintenance window, and its check must pass before the next begins."
)
_NO_OUTAGE = msg(
    "In this order, the changes never leave the cluster without quorum or without room for its VMs. This does not "
    "apply to the final failover test."
)
_OLD_RENT = msg(
    "A circuit that replaces another is counted at its full price; the rent that you save on the old one is not "
    "deducted."
)
_ALWAYS_COMPARED = frozenset({RowId.SERVER, RowId.SITE})


def changes_chapter(evidence: Evidence, today: AnalysedDesign) -> Section:
    """Return the chapter Implementation of a variant that changes Today."""
    chosen = evidence.chosen.assessment
    plan = plan_of(chosen.design, today.design)
    if not plan.steps:
        unchanged = Paragraph(msg("The cluster stays as it is."), name="conclusion")
        return Section(Chapter.IMPLEMENTATION.heading, (unchanged,))
    rent = _OLD_RENT if replaced_circuits(chosen.design) and chosen_cost(evidence) is not None else None
    notes = _outages_text(today.design, plan), _rounds_text(today.design, chosen.design), rent
    opening = Paragraph(sentences(_OPENING, *notes), name="conclusion")
    tables = (_steps_table(evidence, plan), _results_table(today.assessment, chosen))
    return Section(Chapter.IMPLEMENTATION.heading, (opening, *tables))


def _outages_text(today: Design, plan: ChangePlan) -> Message | None:
    """Name the steps that need an outage. Nothing is promised for a cluster with unknown sizes or storage."""
    numbers = tuple(str(number) for number, step in enumerate(plan.steps, start=1) if step.outage)
    if numbers:
        return msg_n("Step {steps} needs an outage.", "Steps {steps} need an outage.", len(numbers), steps=numbers)
    is_unknown = has_unknown_failover(today) or any(map(has_unknown_size, today.nodes))
    return None if is_unknown or plan.steps[-1].work is not Work.PROOF else _NO_OUTAGE


def _rounds_text(today: Design, design: Design) -> Message | None:
    old, new = oldest_era(today), oldest_era(design)
    if old is None or new is None or has_only_single_hosts(today) or len(rolling_upgrades(old, new)) < 2:
        return None
    return msg(
        "A rolling upgrade advances only one Windows version at a time, so it is repeated for each. The alternative is "
        "to build a new cluster and move the VMs to it."
    )


def _steps_table(evidence: Evidence, plan: ChangePlan) -> Table:
    stated = chosen_cost(evidence)
    columns = [
        Column(msg("Step"), Align.RIGHT),
        Column(msg("Change"), share=5),
        Column(msg("Check and rollback"), share=4),
    ]
    if stated is not None:
        columns.append(Column(msg_n("Cost, {n} year", "Cost, {n} years", stated.years), Align.RIGHT, least=_COST_WIDTH))

    rows: list[Row] = []
    group = None
    costs_by_step = plan.costs_by_step(evidence.chosen.assessment.total.parts)
    for number, (step, costs) in enumerate(zip(plan.steps, costs_by_step, strict=True), start=1):
        if step.group is not group:
            group = step.group
            rows.append(GroupRow(group.label))
        cost = () if stated is None else (_cost_text(costs, stated.currency),)
        check = Cell(step.check, note=with_label(msg("Rollback"), step.way_back))
        rows.append((str(number), _change_cell(step), check, *cost))
    return Table(msg("Changes to the cluster"), tuple(columns), tuple(rows), name="changes")


def _change_cell(step: PlanStep) -> Cell:
    details = list(step.details)
    if len(details) > _MOST_DETAILS:
        details[_MOST_DETAILS - 1 :] = [msg("The runbook lists the rest.")]
    note = one_per_line(*details) if details else ""
    if step.outage:
        return Cell(one_per_line(step.title, step.outage_text), Tone.CAUTION, strong=True, note=note)
    return Cell(step.title, strong=True, note=note)


def _cost_text(costs: Sequence[PartCost], currency: str) -> Message | str:
    amount = sum(cost.amount for cost in costs)
    estimated = sum(cost.estimated_amount for cost in costs)
    if estimated:
        return rough_total_text(amount - estimated, estimated, currency)
    return money_text(amount, currency) if amount else "–"


def _results_table(today: Assessment, planned: Assessment) -> Table:
    """Set two failures, each requirement that is not met before or after, and the counts of findings side by side."""
    variants = today, _at_todays_load(planned, today)
    tables = [table_without_move(variant) for variant in variants]
    subjects = {}
    for row in (*tables[0].rows, *tables[1].rows):
        if row.id in _ALWAYS_COMPARED or (row.is_open_point and not row.is_finding):
            subjects[row.id] = row.subject

    rows: list[Row] = []
    for row_id in sorted(subjects, key=position_of):
        results = [table.overall(row_id) for table in tables]
        cells = [Cell(row.whole_result, STATUS_TONES[row.status]) if row else Cell("–") for row in results]
        rows.append((Cell(subjects[row_id], strong=True), *cells))
    errors = [len(open_error_rows(table_without_move(variant))) for variant in (today, planned)]
    warnings = [sum(finding.severity is Severity.WARNING for finding in open_findings(variant)) for variant in variants]
    for title, counts, tone in ((msg("Design errors"), errors, Tone.BAD), (msg("Warnings"), warnings, Tone.CAUTION)):
        if any(counts):
            rows.append(
                (Cell(title, strong=True), *(Cell(str(count), tone if count else Tone.GOOD) for count in counts))
            )
    columns = (Column(msg("Result")), Column(_TODAY), Column(_PLANNED))
    return Table(msg("Results before and after, at today's load"), columns, tuple(rows), name="results", has_marks=True)


def _at_todays_load(planned: Assessment, today: Assessment) -> Assessment:
    """Assess the variant without its growth, and without the VMs that it adds or removes."""
    design = planned.design
    if len(design.vms) != len(today.design.vms):
        design = with_workload_of(design, today.design)
    if design.growth_percent:
        requirements = design.cluster.requirements.evolve(workload_growth_percent=None)
        design = design.evolve(cluster=design.cluster.evolve(requirements=requirements))
    return planned if design is planned.design else planned.of_other_design(design)
