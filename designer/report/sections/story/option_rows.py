"""The variants side by side, in the document and on the slide, with the rows and words of Compare's overview.

Only the cost is worded for the client, who sees less of it than the architect.
"""

from collections.abc import Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import Judgement
from designer.base.texts import Message, as_message, msg, msg_in, msg_n, sentences, with_aside
from designer.base.units import percent_text
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.ranking.order import can_be_ranked, difference_of
from designer.comparison.summary.key_rows import KeyRow, detail_rows, overview_rows
from designer.editing.requirements.differences import differences
from designer.editing.requirements.equipment_texts import owned_items
from designer.report.content import Cell, Tone
from designer.report.evidence import Evidence
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.story.price import chosen_cost
from designer.report.stated_cost import CostForm, stated_cost

ALIKE_IN_THESE_TITLE = msg("The same in these variants")
"""The heading of the shared rows in a table that has only some of the variants."""
_ESSENTIAL = frozenset({OverviewTopic.TARGETS, OverviewTopic.NODE, OverviewTopic.SITE})
_TONES = {None: Tone.PLAIN, Judgement.GOOD: Tone.GOOD, Judgement.DOUBTFUL: Tone.CAUTION, Judgement.BAD: Tone.BAD}
_CAUTIONS = frozenset({Judgement.DOUBTFUL, Judgement.BAD})


class OptionRow(Struct, frozen=True):
    """A row with one cell for each variant, or one for all that ``is_shared``. Even a full slide has the fixed rows."""

    title: Message
    cells: tuple[Cell, ...]
    is_fixed: bool = False
    is_open_point: bool = False
    """Whether it is open or missed in the chosen variant."""
    explains_choice: bool = False
    """Whether it is open or missed in another variant, and not in the chosen one."""
    is_shared: bool = False
    is_double_failure: bool = False
    """Whether it is about a site and then a server, which shows best what a further server buys."""


def chosen_first(evidence: Evidence) -> list[Assessment]:
    """Return the chosen variant, and then the others in the project's order."""
    others = [variant.assessment for variant in evidence.designs if variant.design.id != evidence.chosen.design.id]
    return [evidence.chosen.assessment, *others]


def today_first(variants: Sequence[Assessment]) -> list[Assessment]:
    """Return the variants in the order of their columns."""
    return sorted(variants, key=lambda variant: not variant.design.is_today)


def option_rows(evidence: Evidence, variants: Sequence[Assessment]) -> list[OptionRow]:
    """Return the rows for these variants, of which the first after Today is the chosen one."""
    targets, servers, *results = (row for row in overview_rows(variants, None) if row.topic is not OverviewTopic.COST)
    chosen = next((place for place, variant in enumerate(variants) if not variant.design.is_today), 0)
    rows = [_option_row(targets, chosen), _option_row(servers, chosen), cost_row(evidence, variants)]

    products = tuple(map(_replication, variants))
    if len(set(products)) > 1:
        rows.append(OptionRow(msg("Replication"), products))
    return rows + [_option_row(row, chosen) for row in results]


def every_result_row(variants: Sequence[Assessment]) -> list[OptionRow]:
    """Return the overview's results and the details, with a cell for each variant. The downtime has a chart instead."""
    elsewhere = {OverviewTopic.COST, OverviewTopic.HARDWARE, OverviewTopic.CIRCUITS, OverviewTopic.DOWNTIME}
    rows = (*overview_rows(variants, None), *detail_rows(variants))
    return [_option_row(replace(row, shared=None), 0) for row in rows if row.topic not in elsewhere]


def _option_row(row: KeyRow, chosen_place: int) -> OptionRow:
    is_open_point = row.answers[chosen_place].tone in _CAUTIONS
    answers = row.answers if row.shared is None else (row.shared,)
    return OptionRow(
        row.title,
        tuple(map(_cell, answers)),
        is_fixed=row.topic in _ESSENTIAL,
        is_open_point=is_open_point,
        explains_choice=not is_open_point and any(answer.tone in _CAUTIONS for answer in row.answers),
        is_shared=row.shared is not None,
        is_double_failure=row.topic is OverviewTopic.SITE_THEN_NODE,
    )


def _cell(answer: OverviewAnswer) -> Cell:
    return Cell(answer.text, _TONES[answer.tone], note=answer.note or "")


def cost_row(evidence: Evidence, variants: Sequence[Assessment]) -> OptionRow:
    """Give the chosen variant's amount, if the document states one, and the others' costs in per cent of it."""
    if evidence.today is not None:
        return _added_cost_row(evidence, variants)
    chosen, *others = variants
    stated = chosen_cost(evidence)
    cells = [Cell(stated.text if stated else percent_text(100))]
    for variant in others:
        is_comparable = chosen.total.amount and can_be_ranked(variant)
        cells.append(
            Cell(difference_of(variant, chosen).percent_text, capital=True)
            if is_comparable
            else Cell(msg("not priced"))
        )

    title = msg_n("Cost over {n} year", "Cost over {n} years", chosen.total.years)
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
            cells.append(Cell(msg("not priced") if variant.total.amount else msg("Nothing is bought")))
    title = msg_n("Added cost over {n} year", "Added cost over {n} years", evidence.chosen.assessment.total.years)
    return OptionRow(title, tuple(cells), is_fixed=True)


def options_caveats(evidence: Evidence, variants: Sequence[Assessment]) -> Message | None:
    """Say what a reader would otherwise misread in the table."""
    designs = [variant.design for variant in variants]
    notes = []

    if differences(designs):
        notes.append(msg("The variants' requirements differ."))

    if evidence.today is None and any(map(owned_items, designs)):
        notes.append(msg("Equipment that you already own is not in the price."))
    if (cost := chosen_cost(evidence)) is not None and cost.is_example:
        notes.append(msg("The prices are examples."))
    return sentences(*notes) if notes else None


def _replication(variant: Assessment) -> Cell:
    names = writer_of(variant.design).product_names(variant.design)
    return Cell(as_message(names) if names else msg_in("replication", "none"))
