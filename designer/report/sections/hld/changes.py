"""The chapter Implementation of a variant that changes the existing cluster."""

from collections.abc import Sequence

from designer.analysis.finding import Severity
from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.condition_rows import open_findings
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import position_of, table_without_move
from designer.base.texts import Message, as_message, msg, msg_n, sentences
from designer.comparison.diff.from_today import PlannedChange, changes_from, replaced_circuits
from designer.costs.bill import money_text, rough_total_text
from designer.editing.requirements.vms import with_workload_of
from designer.infrastructure.two_clusters.clusters import has_only_single_hosts
from designer.model.design import Design, oldest_era
from designer.model.era import rolling_upgrades
from designer.report.chapter import Chapter
from designer.report.column_table import TableBuilder
from designer.report.content import Align, Cell, Column, Paragraph, Row, Section, Table, Tone
from designer.report.evidence import AnalysedDesign, Evidence
from designer.report.sections.requirements import STATUS_TONES
from designer.report.sections.story.price import chosen_cost

_COST_WIDTH = 92.0
_TODAY, _PLANNED = msg("Today"), msg("Planned")
_OPENING = msg(
    "The existing cluster is changed in the following steps. Each change needs an agreed maintenance window, and a "
    "server's VMs are moved or stopped before work on it."
)
_OLD_RENT = msg(
    "A circuit that replaces another is counted at its full price; the rent that you save on the old one is not "
    "deducted."
)
_ALWAYS_COMPARED = frozenset({RowId.SERVER, RowId.SITE})
_COUNTED = ((msg("Design errors"), Severity.ERROR, Tone.BAD), (msg("Warnings"), Severity.WARNING, Tone.CAUTION))


def changes_chapter(evidence: Evidence, today: AnalysedDesign) -> Section:
    """Return the chapter Implementation of a variant that changes Today."""
    chosen = evidence.chosen.assessment
    changes = changes_from(today.design, chosen.design, chosen.total.parts)
    if not changes:
        unchanged = Paragraph(msg("The cluster stays as it is."), name="conclusion")
        return Section(Chapter.IMPLEMENTATION.heading, (unchanged,))
    rent = _OLD_RENT if replaced_circuits(chosen.design) and chosen_cost(evidence) is not None else None
    notes = _rounds_text(today.design, chosen.design), _shutdown_text(today.design, chosen.design), rent
    opening = Paragraph(sentences(_OPENING, *notes), name="conclusion")
    tables = (_changes_table(evidence, changes), _results_table(today.assessment, chosen))
    return Section(Chapter.IMPLEMENTATION.heading, (opening, *tables))


def _rounds_text(today: Design, design: Design) -> Message | None:
    old, new = oldest_era(today), oldest_era(design)
    if old is None or new is None or has_only_single_hosts(today) or len(rolling_upgrades(old, new)) < 2:
        return None
    return msg(
        "A rolling upgrade advances only one Windows version at a time, so it is repeated for each. The alternative is "
        "to build a new cluster and move the VMs to it."
    )


def _shutdown_text(today: Design, design: Design) -> Message | None:
    before = {node.id: node.processor_compatibility for node in today.nodes}
    if any(before.get(node.id) not in {None, node.processor_compatibility} for node in design.nodes):
        return msg("Each VM must be shut down once to change its processor compatibility.")
    return None


def _changes_table(evidence: Evidence, changes: Sequence[PlannedChange]) -> Table:
    table = TableBuilder(changes)
    if len(changes) > 1:
        table.add(msg("Step"), lambda change: str(changes.index(change) + 1), Align.RIGHT)
    table.add(msg("Change"), lambda change: Cell(change.title, strong=True), share=4)
    table.add(_TODAY, lambda change: as_message(change.before) if change.before else "–", share=3)
    table.add(_PLANNED, lambda change: as_message(change.after) if change.after else "–", share=3)
    if (stated := chosen_cost(evidence)) is not None:
        title = msg_n("Cost, {n} year", "Cost, {n} years", stated.years)
        table.add(title, lambda change: _cost_text(change, stated.currency), Align.RIGHT, least=_COST_WIDTH)
    return table.build(msg("Changes to the cluster"), name="changes")


def _cost_text(change: PlannedChange, currency: str) -> Message | str:
    amount = sum(cost.amount for cost in change.costs)
    estimated = sum(cost.estimated_amount for cost in change.costs)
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
    for title, severity, tone in _COUNTED:
        counts = [sum(finding.severity is severity for finding in open_findings(variant)) for variant in variants]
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
