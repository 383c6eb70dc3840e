"""The rows of the overview: hardware, cost, circuits and annual downtime, around the rows of requirements.

Of those it has the failures that every client asks about, and any that is open or missed, or whose results differ in
kind. The bandwidth, for example, has a row only if it is too little for some variant.
"""

from collections.abc import Callable, Collection, Iterator, Sequence
from copy import replace
from functools import partial
from math import inf

from msgspec import Struct

from designer.analysis.rules.products import figures_note
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.ransomware import RANSOMWARE
from designer.assessment.requirement_table.failure_results import SUBJECTS
from designer.assessment.requirement_table.row import RowId
from designer.assessment.requirement_table.table import RequirementTable, table_before_downtime
from designer.assessment.site_link import SiteSwitch
from designer.base.texts import Message, msg, sentences, with_label
from designer.base.units import rounded_s
from designer.comparison.by_architecture import flattering_topics, moot_topics
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.ranking.common_targets import have_different_targets
from designer.comparison.ranking.measures import DOWNTIME, FAILURE_OUTCOMES, OverviewTopic, is_noticeably_shorter
from designer.comparison.ranking.order import is_clearly_cheaper, leaders
from designer.comparison.requirements import requirements_of, results_of
from designer.comparison.summary import answers, quotes
from designer.costs.circuits import lots_between_sites
from designer.editing.requirements.differences import differences
from designer.editing.requirements.equipment_texts import uncounted_cost_text, unused_equipment_text
from designer.editing.requirements.table import FACT_BY_ID
from designer.infrastructure.storage.racks import is_campus_among_sites, worded_for
from designer.model.design import Design
from designer.model.prices import PriceList

Topic = OverviewTopic | RowId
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
_FIXED = (RowId.SERVER, RowId.SITE, RowId.THEN_SERVER)
_RATED = set(OverviewTopic) - {OverviewTopic.TARGETS, OverviewTopic.HARDWARE, OverviewTopic.WARNINGS}
_OF_A_SITE = {OverviewTopic.SITE, OverviewTopic.SITE_THEN_NODE, OverviewTopic.SITE_SWITCH}


class KeyRow(Struct, frozen=True):
    """``answers`` are in column order, or none if pending."""

    topic: Topic
    title: Message
    answers: tuple[OverviewAnswer, ...]


def key_rows(
    comparison: Comparison | Ranking, chosen_id: str | None = None, *, every_row: bool = False
) -> tuple[KeyRow, ...]:
    """Summarise a comparison, with costs against :func:`cost_reference`. ``every_row`` adds the met requirements."""
    variants = comparison.assessments
    tables = [requirements_of(variant, variants, with_move=_shows_move(variants)) for variant in variants]
    return _rows(variants, tables, cost_reference(comparison, chosen_id), every_row=every_row)


def cost_reference(comparison: Comparison | Ranking, chosen_id: str | None = None) -> Assessment:
    """Return the base of the costs: the chosen variant if it is compared, or else the one that ranks first."""
    by_id = {variant.design.id: variant for variant in comparison.assessments}
    first_id = comparison.recommendation.design if comparison.recommendation else ""
    return by_id.get(chosen_id or "") or by_id.get(first_id) or comparison.assessments[0]


def with_cost_reference(rows: Sequence[KeyRow], ranking: Ranking, chosen_id: str | None) -> tuple[KeyRow, ...]:
    """Return the rows with the costs against another variant."""
    cost = _cost_row(ranking.assessments, cost_reference(ranking, chosen_id))
    return tuple(cost if row.topic is OverviewTopic.COST else row for row in rows)


def first_rows(designs: Sequence[Design], prices: PriceList) -> tuple[KeyRow, ...]:
    """Return the rows before any failure is evaluated: only the hardware has answers."""
    return _rows(
        [Assessment(design, prices=prices) for design in designs],
        (),
        None,
        set(OverviewTopic) - {OverviewTopic.HARDWARE},
    )


def rows_before_downtime(variants: Sequence[Assessment]) -> tuple[KeyRow, ...]:
    """Return the rows that need neither the availability model nor the ranking; the others have no answers."""
    pending = {OverviewTopic.DOWNTIME, OverviewTopic.COST}
    if has_availability_target(variants):
        return _rows(variants, list(map(table_before_downtime, variants)), None, {*pending, OverviewTopic.TARGETS})
    return _rows(variants, _results(variants), None, pending)


def has_availability_target(variants: Sequence[Assessment]) -> bool:
    return any(variant.design.cluster.targets.availability_percent is not None for variant in variants)


def ranked_rows(ranking: Ranking, chosen_id: str | None = None) -> tuple[KeyRow, ...]:
    """Return the rows as they stand once the variants are ranked: only the downtime is pending."""
    variants = ranking.assessments
    return _rows(variants, _results(variants), cost_reference(ranking, chosen_id), {OverviewTopic.DOWNTIME})


def key_caveats(comparison: Comparison | Ranking) -> tuple[Message, ...]:
    """Return the sentences that must stand below the rows: unequal VMs or targets, and the first variant's errors."""
    variants, recommendation = comparison.assessments, comparison.recommendation
    caveats = design_caveats([variant.design for variant in variants])
    first = next(
        (variant for variant in variants if recommendation and variant.design.id == recommendation.design), None
    )
    if first is None or len(first.errors) <= bool(figures_note(first.design)):  # that note stands for one error
        return caveats
    titles = tuple(msg("“{title}”", title=title) for title in first.errors)
    return *caveats, msg("To be corrected in {label}: {titles}.", label=first.design.label, titles=titles)


def design_caveats(designs: Sequence[Design]) -> tuple[Message, ...]:
    """Return those of :func:`key_caveats` that are known before anything is evaluated."""
    unequal = msg("The table checks each variant's own targets; the ranking uses the strictest.")
    targets = unequal if have_different_targets(designs) else None
    notes = (differences_note(designs), targets, *map(figures_note, designs), *_ownership_notes(designs))
    return tuple(dict.fromkeys(note for note in notes if note is not None))


def _ownership_notes(designs: Sequence[Design]) -> Iterator[Message | None]:
    yield uncounted_cost_text(designs)
    for design in designs:
        if unused := unused_equipment_text(design, designs):
            yield with_label(design.label, unused)


def differences_note(designs: Sequence[Design], *, with_values: int = 3) -> Message | None:
    """Name every fact on which the variants differ, the first few with their values; None if they agree."""
    if not (found := differences(designs)):
        return None
    titles = (FACT_BY_ID.get(difference.fact, difference).title for difference in found[with_values:])
    rest = tuple(dict.fromkeys(titles))
    return sentences(
        msg("The variants' requirements differ."),
        *(difference.text for difference in found[:with_values]),
        msg("Other differences: {facts}.", facts=rest) if rest else None,
    )


def _shows_move(variants: Sequence[Assessment]) -> bool:
    return OverviewTopic.SITE_SWITCH not in moot_topics([variant.design for variant in variants])


def _results(variants: Sequence[Assessment]) -> list[RequirementTable]:
    return [results_of(variant, variants, with_move=_shows_move(variants)) for variant in variants]


def _rows(
    variants: Sequence[Assessment],
    tables: Sequence[RequirementTable],
    base: Assessment | None,
    pending: Collection[Topic] = (),
    *,
    every_row: bool = False,
) -> tuple[KeyRow, ...]:
    """``tables`` are those of the variants, or none yet. Without a ``base``, the cost is pending."""
    designs = [variant.design for variant in variants]
    moot = moot_topics(designs)
    table_by_id = dict(zip((design.id for design in designs), tables, strict=False))

    def row(topic: Topic, title: Message, answer: Callable[[Assessment], OverviewAnswer]) -> KeyRow:
        return KeyRow(topic, title, ()) if topic in pending else _answered(topic, title, variants, answer)

    def quote(row_id: RowId, variant: Assessment) -> OverviewAnswer:
        return quotes.quote(variant, table_by_id[variant.design.id], row_id)

    rows = [
        row(OverviewTopic.TARGETS, msg("Requirements"), lambda own: quotes.verdict(own, table_by_id[own.design.id])),
        row(OverviewTopic.HARDWARE, msg("Hardware"), partial(answers.hardware, variants=variants)),
    ]
    if len(variants) > 1 or _has_typed_cost(variants):
        rows.append(_cost_row(variants, base))
    for row_id, title in _subjects(designs, tables, every_row=every_row).items():
        topic = _TOPICS.get(row_id, row_id)
        if topic is not OverviewTopic.SITE_THEN_NODE or topic not in moot:
            rows.append(row(topic, title, partial(quote, row_id)))
    if any(map(quotes.error_rows, tables)):
        rows.append(
            row(OverviewTopic.WARNINGS, msg("Design errors"), lambda own: quotes.errors(table_by_id[own.design.id]))
        )
    if OverviewTopic.CIRCUITS not in moot:
        rows.append(row(OverviewTopic.CIRCUITS, msg("Circuits"), answers.circuits))
    rows.append(row(OverviewTopic.DOWNTIME, msg("Downtime per VM"), answers.downtime))
    return tuple(rows)


def _subjects(
    designs: Sequence[Design], tables: Sequence[RequirementTable], *, every_row: bool
) -> dict[RowId, Message]:
    """Return the requirements that get a row, with their titles. Availability is judged in the row of the downtime."""
    subjects = {}
    for row_id in RowId:
        rows = [table.overall(row_id) for table in tables]
        present = [row for row in rows if row is not None]
        kinds = {row.kind if row else "" for row in rows if row is None or not row.cannot_work}
        is_telling = len(kinds) > 1 or any(row.is_open_point for row in present)
        if row_id in _FIXED:
            subjects[row_id] = worded_for(SUBJECTS[row_id], *designs)
        elif row_id is RowId.RANSOMWARE and any(design.cluster.requirements.backup for design in designs):
            subjects[row_id] = RANSOMWARE
        elif present and row_id is not RowId.AVAILABILITY and (every_row or is_telling):
            # Beside variants with sites, a campus cluster's racks do not name the row.
            titles = [
                row.subject
                for row, design in zip(rows, designs, strict=True)
                if row and not is_campus_among_sites(design, designs)
            ]
            subjects[row_id] = titles[0] if titles else present[0].subject
    return subjects


def _cost_row(variants: Sequence[Assessment], base: Assessment | None) -> KeyRow:
    if base is None:
        return KeyRow(OverviewTopic.COST, msg("Cost"), ())
    return _answered(OverviewTopic.COST, msg("Cost"), variants, partial(answers.cost, base=base, variants=variants))


def _answered(
    topic: Topic, title: Message, variants: Sequence[Assessment], answer: Callable[[Assessment], OverviewAnswer]
) -> KeyRow:
    designs = [variant.design for variant in variants]
    cells = [_cell(topic, answer, variant, designs) for variant in variants]
    return KeyRow(topic, title, _with_best(topic, variants, cells) if topic in _RATED else tuple(cells))


def _has_typed_cost(variants: Sequence[Assessment]) -> bool:
    has_estimates = any(variant.total.is_estimated for variant in variants)
    return not has_estimates and any(variant.cost is not None for variant in variants)


def _cell(
    topic: Topic,
    answer: Callable[[Assessment], OverviewAnswer],
    variant: Assessment,
    compared: Sequence[Design],
) -> OverviewAnswer:
    """No failure harms a variant without VMs, which says nothing in its favour."""
    is_known = variant.design.vms or topic in {OverviewTopic.HARDWARE, OverviewTopic.COST, OverviewTopic.WARNINGS}
    if not is_known:
        return answers.unassessed(variant)
    cell = answer(variant)
    if topic in _OF_A_SITE and is_campus_among_sites(variant.design, compared):
        return replace(cell, note=joined(msg("a rack, not the campus"), cell.note))
    return cell


def _with_best(
    topic: Topic, variants: Sequence[Assessment], cells: Sequence[OverviewAnswer]
) -> tuple[OverviewAnswer, ...]:
    """Mark the best cells, unless all are equal or even the best has a warning sign, which keeps its colour."""
    contenders = [variant for variant in variants if _can_be_best(topic, variant)]
    best = _best_in_row(topic, contenders)
    best_ids = set(map(id, best)) if len(best) < len(contenders) else set()
    return tuple(
        replace(cell, is_best=id(variant) in best_ids and cell.tone in {None, Judgement.GOOD})
        for cell, variant in zip(cells, variants, strict=True)
    )


def _can_be_best(topic: Topic, variant: Assessment) -> bool:
    """Failures flatter a variant whose VMs do not run, whose data stays at one site, or whose mirror cannot work."""
    if topic is not OverviewTopic.COST and table_before_downtime(variant).cannot_fail_over:
        return False
    if variant.design.is_today or topic in flattering_topics(variant.design):
        return False
    return bool(variant.design.vms) and (topic is OverviewTopic.COST or not variant.idle_count)


def _best_in_row(topic: Topic, variants: Sequence[Assessment]) -> list[Assessment]:
    """As in the ranking, a difference that a client would not notice makes no variant the better one."""
    tests: dict[Topic, Callable[[Assessment, Assessment], bool]] = {
        OverviewTopic.COST: is_clearly_cheaper,
        OverviewTopic.DOWNTIME: DOWNTIME.is_ahead,
        OverviewTopic.SITE_THEN_NODE: _alone_restarts_all,
        OverviewTopic.SITE_SWITCH: _switches_sooner,
        OverviewTopic.CIRCUITS: _orders_less_bandwidth,
    }
    is_ahead = tests.get(topic)
    if is_ahead is None:
        return leaders(variants, [measure for measure in FAILURE_OUTCOMES if measure.topic is topic])
    return [variant for variant in variants if not any(is_ahead(rival, variant) for rival in variants)]


def _alone_restarts_all(variant: Assessment, rival: Assessment) -> bool:
    """Any VM that stays off counts, even if they are too few to decide the ranking."""

    def restarts_all(effect: Effect | None) -> bool:
        return effect is not None and not effect.protected_off_count

    return restarts_all(variant.site_then_node) and not restarts_all(rival.site_then_node)


def _switches_sooner(variant: Assessment, rival: Assessment) -> bool:
    def downtime_s(switch: SiteSwitch | None) -> float:
        return inf if switch is None or switch.downtime_s is None else rounded_s(switch.downtime_s)

    return is_noticeably_shorter(downtime_s(variant.site_switch), downtime_s(rival.site_switch))


def _orders_less_bandwidth(variant: Assessment, rival: Assessment) -> bool:
    def ordered_mbit(design: Design) -> float:
        return sum(lot.count * lot.rate_mbit for lot in lots_between_sites(design)) or inf

    return ordered_mbit(variant.design) < ordered_mbit(rival.design)
