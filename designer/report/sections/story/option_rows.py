"""The variants side by side, in the document and on the slide. Every result quotes a variant's table of requirements.

The cost, the servers and three failures are always there. Any other requirement appears only if it tells the variants
apart, such as a bandwidth that suffices for one of them and not for another.
"""

from collections.abc import Sequence

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.requirement_table.move_rows import has_evacuation_target
from designer.assessment.requirement_table.row import RequirementRow, RowId, Status
from designer.assessment.requirement_table.table import position_of
from designer.base.texts import Message, as_message, msg, msg_in, msg_n, sentences, with_aside
from designer.comparison.ranking.order import can_be_ranked, difference_of
from designer.comparison.requirements import results_of, results_without_evacuation
from designer.editing.requirements.differences import differences
from designer.editing.requirements.equipment_texts import owned_items
from designer.infrastructure.storage.racks import is_campus_among_sites, spans_racks
from designer.model.tiers import tier_title
from designer.report.content import Cell
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.requirements import STATUS_TONES
from designer.report.sections.story.price import chosen_cost
from designer.report.stated_cost import CostForm, stated_cost

_FIXED_IDS = (RowId.SERVER, RowId.SITE, RowId.THEN_SERVER)
_WITH_LIMIT = frozenset({RowId.AVAILABILITY, RowId.EVACUATION, RowId.CPU, RowId.BANDWIDTH, RowId.LATENCY})
_NOTHING = Cell("–")


class OptionRow(Struct, frozen=True):
    """A row with one cell for each variant. Even a full slide has those that are fixed."""

    title: Message
    cells: tuple[Cell, ...]
    is_fixed: bool = False
    is_open_point: bool = False
    """Whether it is open or missed in the chosen variant."""
    explains_choice: bool = False
    """Whether it is open or missed in another variant, and not in the chosen one."""


def chosen_first(evidence: Evidence) -> list[Assessment]:
    """Return the chosen variant, and then the others in the project's order."""
    others = [variant.assessment for variant in evidence.designs if variant.design.id != evidence.chosen.design.id]
    return [evidence.chosen.assessment, *others]


def today_first(variants: Sequence[Assessment]) -> list[Assessment]:
    """Return the variants in the order of their columns."""
    return sorted(variants, key=lambda variant: not variant.design.is_today)


def option_rows(evidence: Evidence, variants: Sequence[Assessment]) -> list[OptionRow]:
    """Return the rows for these variants, of which the first after Today is the chosen one."""
    rows = [cost_row(evidence, variants)]
    rows.append(OptionRow(msg("Servers"), tuple(Cell(str(len(variant.design.nodes))) for variant in variants)))

    products = tuple(map(_replication, variants))
    if len(set(products)) > 1:
        rows.append(OptionRow(msg("Replication"), products))
    return rows + requirement_rows(evidence, variants)


def cost_row(evidence: Evidence, variants: Sequence[Assessment]) -> OptionRow:
    """Give the chosen variant's amount, if the document states one, and the others' costs in per cent of it."""
    if evidence.today is not None:
        return _added_cost_row(evidence, variants)
    chosen, *others = variants
    stated = chosen_cost(evidence)
    cells = [Cell(stated.text if stated else msg("100\u00a0% (base)"))]
    for variant in others:
        is_comparable = chosen.total.amount and can_be_ranked(variant)
        cells.append(Cell(difference_of(variant, chosen).percent_text) if is_comparable else _NOTHING)

    title = msg_n("Cost, {n} year", "Cost, {n} years", chosen.total.years)
    names_own_estimate = stated is not None and stated.form is CostForm.QUOTED
    if any(variant.total.is_estimated for variant in (others if names_own_estimate else variants)):
        title = with_aside(title, msg("estimated"))
    return OptionRow(title, tuple(cells), is_fixed=True)


def _added_cost_row(evidence: Evidence, variants: Sequence[Assessment]) -> OptionRow:
    """Give each variant's amount as the summary would. A share of a small upgrade would say nothing."""
    cells = []
    for variant in variants:
        stated = stated_cost(variant, with_budget=evidence.project.document.indicative_budget)
        if stated is not None:
            cells.append(Cell(stated.text))
        else:
            cells.append(Cell(msg("not priced")) if variant.total.amount else _NOTHING)
    title = msg_n("Added cost, {n} year", "Added cost, {n} years", evidence.chosen.assessment.total.years)
    return OptionRow(title, tuple(cells), is_fixed=True)


def requirement_rows(evidence: Evidence, variants: Sequence[Assessment], *, with_all: bool = False) -> list[OptionRow]:
    """Quote the three fixed requirements and those in which the variants differ, or else all."""
    compared = chosen_first(evidence)
    # Without a target, the time for emptying a site tells no variants apart, so its simulation is saved.
    shows_evacuation = with_all or any(has_evacuation_target(variant.design) for variant in variants)
    table_of = results_of if shows_evacuation else results_without_evacuation
    tables = [table_of(variant, compared) for variant in variants]
    row_ids = dict.fromkeys(row.id for table in tables for row in table.rows if row.kind != "warning")

    rows = []
    for row_id in sorted(row_ids, key=position_of):
        results = [table.overall(row_id) for table in tables]
        is_fixed = row_id in _FIXED_IDS
        # Current state has all that Today misses, so only the planned variants decide.
        planned = [row for row, variant in zip(results, variants, strict=True) if not variant.design.is_today]
        if is_fixed or with_all or _tells_apart(planned):
            is_open_point = planned[0] is not None and planned[0].is_open_point
            explains_choice = not is_open_point and any(row.is_open_point for row in results if row)
            cells = tuple(_result_cell(row) if row else _NOTHING for row in results)
            rows.append(OptionRow(_subject(variants, results), cells, is_fixed, is_open_point, explains_choice))
    return rows


def options_caveats(evidence: Evidence, variants: Sequence[Assessment]) -> Message | None:
    """Say what a reader would otherwise misread in the table."""
    designs = [variant.design for variant in variants]
    notes = []

    site = results_of(evidence.chosen.assessment, chosen_first(evidence)).overall(RowId.SITE)
    if site is not None and site.figures is not None and site.figures.tiers:
        tiers = tuple(map(tier_title, site.figures.tiers))
        notes.append(msg("The results for a lost site apply to {tiers}.", tiers=tiers))
    if campuses := tuple(design.label for design in designs if is_campus_among_sites(design, designs)):
        notes.append(msg("For {labels}, the lost site is one rack, not the campus.", labels=campuses))
    if differences(designs):
        notes.append(msg("The variants' requirements differ."))

    if evidence.today is None and any(map(owned_items, designs)):
        notes.append(msg("Equipment that you already own is not in the price."))
    if (cost := chosen_cost(evidence)) is not None and cost.is_example:
        notes.append(msg("The prices are examples."))
    return sentences(*notes) if notes else None


def _result_cell(row: RequirementRow) -> Cell:
    """A missed figure, such as a bandwidth, says little without its limit."""
    text = row.whole_result
    if row.status is Status.MISSED and row.id in _WITH_LIMIT:
        text = msg("{result}; required: {required}", result=text, required=row.required)
    return Cell(text, STATUS_TONES[row.status])


def _tells_apart(results: Sequence[RequirementRow | None]) -> bool:
    """Whether the results differ in kind or status.

    A result without a target is as good as one that is met. A row that some variants lack counts only if it says
    something against the others.
    """
    rows = [row for row in results if row is not None]
    if len({(row.kind, row.status or Status.MET) for row in rows}) > 1:
        return True
    return len(rows) < len(results) and any(row.is_open_point or row.is_warning for row in rows)


def _subject(variants: Sequence[Assessment], results: Sequence[RequirementRow | None]) -> Message:
    """Speak of racks only if every variant with this row does."""
    subjects = [(variant.design, row.subject) for variant, row in zip(variants, results, strict=True) if row]
    return next((subject for design, subject in subjects if not spans_racks(design)), subjects[0][1])


def _replication(variant: Assessment) -> Cell:
    names = writer_of(variant.design).product_names(variant.design)
    return Cell(as_message(names) if names else msg_in("replication", "none"))
