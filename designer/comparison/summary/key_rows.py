"""The rows in which variants stand side by side: in Compare, in the terminal, in the document and on the slide.

The *overview* has the same rows in every project: the targets, the servers, the cost and the events that every client
asks about. Any other requirement joins them only if it is missed or open in a variant, or if the advice depends on it.
Rows in which all variants fare alike come last and have one shared answer, so the rows on top are the reasons to prefer
a variant. The *details* are all other rows, such as the bandwidth and the downtime per year.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from copy import replace

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import joined
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import (
    RequirementTable,
    requirement_table,
    table_before_downtime,
    table_without_evacuation,
)
from designer.base.texts import Message, msg, msg_n
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.ranking.measures import OverviewTopic
from designer.comparison.summary import answers, quotes
from designer.comparison.summary.alike import shared_answer
from designer.comparison.summary.subjects import fixed_ids, overview_ids, title_of
from designer.infrastructure.storage.racks import is_campus_among_sites
from designer.model.design import Design
from designer.model.prices import PriceList

Topic = OverviewTopic | RowId
ALIKE_TITLE = msg("The same in all variants")
_TOPICS = {
    RowId.SERVER: OverviewTopic.NODE,
    RowId.COMPONENT: OverviewTopic.LINK,
    RowId.SITE: OverviewTopic.SITE,
    RowId.THEN_SERVER: OverviewTopic.SITE_THEN_NODE,
    RowId.RANSOMWARE: OverviewTopic.ENCRYPTION,
    RowId.SITE_SWITCH: OverviewTopic.SITE_SWITCH,
    RowId.MEMORY: OverviewTopic.HEADROOM,
}
"""The requirements that the ranking and ``compare --json`` know under another name."""
_OF_A_SITE = {RowId.SITE, RowId.THEN_SERVER, RowId.SITE_SWITCH}


class KeyRow(Struct, frozen=True):
    """``answers`` are in column order, or none if pending. ``shared`` stands for all of them if they are alike."""

    topic: Topic
    title: Message
    answers: tuple[OverviewAnswer, ...]
    shared: OverviewAnswer | None = None


def key_rows(comparison: Comparison | Ranking, chosen_id: str | None = None) -> tuple[KeyRow, ...]:
    """Return the overview, with the costs against :func:`cost_reference`."""
    return overview_rows(comparison.assessments, cost_reference(comparison, chosen_id))


def overview_rows(variants: Sequence[Assessment], base: Assessment | None) -> tuple[KeyRow, ...]:
    """Return the overview with the costs against ``base``. Without one, the cost is pending."""
    return _overview(variants, list(map(table_without_evacuation, variants)), base)


def first_rows(designs: Sequence[Design], prices: PriceList) -> tuple[KeyRow, ...]:
    """Return the overview before any failure is evaluated: only the servers have answers."""
    variants = [Assessment(design, prices=prices) for design in designs]
    pending = [KeyRow(_topic(row_id), title_of(row_id, designs, ()), ()) for row_id in fixed_ids(designs)]
    return _targets_row(variants, ()), _servers_row(variants), *_cost_rows(variants, None), *pending


def rows_before_downtime(variants: Sequence[Assessment]) -> tuple[KeyRow, ...]:
    """Return the overview as far as it needs neither the availability model nor the ranking."""
    tables = list(map(table_before_downtime, variants))
    targets, *others = _overview(variants, tables, None)
    return replace(targets, answers=()) if has_availability_target(variants) else targets, *others


def detail_rows(variants: Sequence[Assessment], *, with_evacuation: bool = True) -> tuple[KeyRow, ...]:
    """Return the rows that the overview leaves out. The time for emptying a site needs a long simulation."""
    tables = list(map(requirement_table if with_evacuation else table_without_evacuation, variants))
    designs = [variant.design for variant in variants]
    shown_ids = {*overview_ids(designs, tables), RowId.AVAILABILITY}  # that target is judged in the downtime's row
    other_ids = [row_id for row_id in RowId if row_id not in shown_ids and any(table.of(row_id) for table in tables)]
    return (
        *(_requirement_row(row_id, variants, tables) for row_id in other_ids),
        *(() if _has_open_errors(tables) else _errors_rows(variants, tables)),
        _row(OverviewTopic.CIRCUITS, msg("Circuits"), variants, answers.circuits),
        _row(OverviewTopic.DOWNTIME, msg("Downtime per VM"), variants, answers.downtime),
    )


def cost_reference(comparison: Comparison | Ranking, chosen_id: str | None = None) -> Assessment:
    """Return the base of the costs: the chosen variant if it is compared, or else the one that ranks first."""
    by_id = {variant.design.id: variant for variant in comparison.assessments}
    first_id = comparison.recommendation.design if comparison.recommendation else ""
    return by_id.get(chosen_id or "") or by_id.get(first_id) or comparison.assessments[0]


def with_cost_reference(rows: Sequence[KeyRow], ranking: Ranking, chosen_id: str | None) -> tuple[KeyRow, ...]:
    """Return the rows with the costs against another variant."""
    costs = _cost_rows(ranking.assessments, cost_reference(ranking, chosen_id))
    return tuple(next(costs, row) if row.topic is OverviewTopic.COST else row for row in rows)


def has_availability_target(variants: Sequence[Assessment]) -> bool:
    return any(variant.design.cluster.targets.availability_percent is not None for variant in variants)


def _overview(
    variants: Sequence[Assessment], tables: Sequence[RequirementTable], base: Assessment | None
) -> tuple[KeyRow, ...]:
    row_ids = overview_ids([variant.design for variant in variants], tables)
    results = [_requirement_row(row_id, variants, tables) for row_id in row_ids]
    if _has_open_errors(tables):
        results += _errors_rows(variants, tables)
    results.sort(key=lambda row: row.shared is not None)
    return _targets_row(variants, tables), _servers_row(variants), *_cost_rows(variants, base), *results


def _targets_row(variants: Sequence[Assessment], tables: Sequence[RequirementTable]) -> KeyRow:
    verdicts = tuple(map(quotes.verdict, variants, tables, strict=False))
    return KeyRow(OverviewTopic.TARGETS, msg("Targets"), verdicts)


def _servers_row(variants: Sequence[Assessment]) -> KeyRow:
    servers = tuple(answers.servers(variant, variants) for variant in variants)
    return KeyRow(OverviewTopic.HARDWARE, msg("Servers"), servers)


def _cost_rows(variants: Sequence[Assessment], base: Assessment | None) -> Iterator[KeyRow]:
    """Yield the row of the cost, unless it would be an estimate that has nothing to be compared with."""
    if len(variants) == 1 and (variants[0].total.is_estimated or variants[0].cost is None):
        return
    years = variants[0].total.years
    title = msg_n("Cost over {n} year", "Cost over {n} years", years)
    if any(variant.design.is_in_service for variant in variants):
        title = msg_n("Added cost over {n} year", "Added cost over {n} years", years)
    if base is None:
        yield KeyRow(OverviewTopic.COST, title, ())
        return
    yield KeyRow(OverviewTopic.COST, title, tuple(answers.cost(variant, base, variants) for variant in variants))


def _requirement_row(row_id: RowId, variants: Sequence[Assessment], tables: Sequence[RequirementTable]) -> KeyRow:
    designs = [variant.design for variant in variants]
    has_two_sites = not all(design.is_single_site for design in designs)
    cells = []
    for variant, table in zip(variants, tables, strict=True):
        cell = quotes.quote(variant, table, row_id) if variant.design.vms else answers.unassessed(variant)
        if row_id in _OF_A_SITE and is_campus_among_sites(variant.design, designs):
            cell = replace(cell, note=joined(msg("a rack, not the campus"), cell.note))
        if row_id is RowId.MEMORY and variant.design.is_single_site and has_two_sites and cell.note is not None:
            # The row's title speaks of a lost site, which leaves this variant no server at all.
            cell = replace(cell, text=msg("One site only"), note=msg("if a server fails, {note}", note=cell.note))
        cells.append(cell)
    shared = shared_answer(designs, cells, [table.overall(row_id) for table in tables])
    return KeyRow(_topic(row_id), title_of(row_id, designs, tables), tuple(cells), shared)


def _has_open_errors(tables: Collection[RequirementTable]) -> bool:
    return any(map(quotes.open_error_rows, tables))


def _errors_rows(variants: Sequence[Assessment], tables: Sequence[RequirementTable]) -> Iterator[KeyRow]:
    """Yield the row of the errors, if any variant has one."""
    if any(map(quotes.error_rows, tables)):
        cells = tuple(map(quotes.errors, tables))
        shared = shared_answer([variant.design for variant in variants], cells, ())
        yield KeyRow(OverviewTopic.WARNINGS, msg("Design errors"), cells, shared)


def _row(
    topic: Topic, title: Message, variants: Sequence[Assessment], answer: Callable[[Assessment], OverviewAnswer]
) -> KeyRow:
    """No failure harms a variant without VMs, which says nothing in its favour, so it is not assessed."""
    cells = []
    for variant in variants:
        if variant.design.vms:
            cells.append(answer(variant))
        else:
            cells.append(answers.unassessed(variant))
    return KeyRow(topic, title, tuple(cells))


def _topic(row_id: RowId) -> Topic:
    return _TOPICS.get(row_id, row_id)
