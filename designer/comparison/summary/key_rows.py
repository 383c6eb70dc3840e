"""The rows of the overview. They show the figures that rank the variants, and where their architectures differ."""

from collections.abc import Callable, Collection, Iterator, Sequence
from functools import partial
from math import inf

from msgspec import Struct

from designer.analysis.rules.products import figures_note
from designer.assessment.assess import Assessment
from designer.assessment.effect import Effect
from designer.assessment.effects import FailureKind
from designer.assessment.failure_answers import OverviewAnswer, attack_answer, failure_answer, site_then_node_answer
from designer.assessment.outcome_words import Judgement, joined
from designer.assessment.ransomware import RANSOMWARE
from designer.assessment.site_link import SiteSwitch
from designer.base.replace import replace
from designer.base.texts import Message, msg, sentences
from designer.base.units import rounded_s
from designer.comparison.by_architecture import flattering_topics, hardware_scope, moot_topics
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.ranking.common_targets import have_different_targets, on_common_targets
from designer.comparison.ranking.measures import DOWNTIME, FAILURE_OUTCOMES, OverviewTopic, is_noticeably_shorter
from designer.comparison.ranking.order import is_clearly_cheaper, leaders, standing
from designer.comparison.summary import answers
from designer.costs.circuits import lots_between_sites
from designer.editing.requirements.differences import differences
from designer.editing.requirements.equipment_texts import uncounted_cost_text, unused_equipment_text
from designer.editing.requirements.table import FACT_BY_ID
from designer.infrastructure.storage.racks import SiteText, is_campus_among_sites, worded_for
from designer.model.design import Design
from designer.model.prices import PriceList

_OF_A_SITE = {OverviewTopic.SITE, OverviewTopic.SITE_THEN_NODE, OverviewTopic.SITE_SWITCH}


class KeyRow(Struct, frozen=True):
    """``scope`` says in lower case what exactly is measured; ``answers`` are in column order, or none if pending."""

    topic: OverviewTopic
    title: Message
    scope: Message
    answers: tuple[OverviewAnswer, ...]


def key_rows(comparison: Comparison | Ranking, *, with_suggestion: bool = False) -> tuple[KeyRow, ...]:
    """Summarise a comparison; ``with_suggestion`` adds a last column for its suggestion, if it has one.

    An estimated cost is given against the variant that ranks first. The errors are left out unless they decide between
    variants. The planned site switch and the circuits are shown where the architectures, or the products between two
    clusters, differ. The circuits are also shown where they differ themselves.
    """
    suggested = (comparison.suggestion.assessment,) if with_suggestion and comparison.suggestion else ()
    return _rows((*comparison.assessments, *suggested), reference=cost_reference(comparison))


def cost_reference(comparison: Comparison | Ranking) -> Assessment | None:
    """Return the variant against which estimated costs are given: the one that ranks first, or else the first."""
    variants, recommendation = comparison.assessments, comparison.recommendation
    recommended = [variant for variant in variants if recommendation and variant.design.id == recommendation.design]
    return next(iter(recommended or variants), None)


def first_rows(designs: Sequence[Design], prices: PriceList) -> tuple[KeyRow, ...]:
    """Return the rows before any failure is evaluated: only the hardware has answers."""
    pending = set(OverviewTopic) - {OverviewTopic.HARDWARE}
    return _rows([Assessment(design, prices=prices) for design in designs], pending)


def rows_before_downtime(variants: Sequence[Assessment]) -> tuple[KeyRow, ...]:
    """Return the rows that need no availability model; the others have no answers."""
    needs_downtime = has_availability_target(variants)
    return _rows(
        variants, {OverviewTopic.DOWNTIME, OverviewTopic.TARGETS} if needs_downtime else {OverviewTopic.DOWNTIME}
    )


def has_availability_target(variants: Sequence[Assessment]) -> bool:
    return any(variant.design.cluster.targets.availability_percent is not None for variant in variants)


def ranked_rows(ranking: Ranking) -> tuple[KeyRow, ...]:
    """Return the rows as they stand once the variants are ranked, with the suggestion: only the downtime is pending."""
    suggested = (ranking.suggestion.assessment,) if ranking.suggestion else ()
    return _rows((*ranking.assessments, *suggested), {OverviewTopic.DOWNTIME}, cost_reference(ranking))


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
            yield msg("{field}: {reason}", field=design.label, reason=unused)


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


def _rows(
    variants: Sequence[Assessment], pending: Collection[OverviewTopic] = (), reference: Assessment | None = None
) -> tuple[KeyRow, ...]:
    """Without a ``reference``, the ranking is not known yet, and an estimated cost must wait for it."""
    designs = [variant.design for variant in variants]
    lacks_reference = reference is None and OverviewTopic.COST not in pending
    if lacks_reference and _has_estimates(variants):
        pending = {*pending, OverviewTopic.COST}
    omitted = dict.fromkeys(moot_topics(designs), True) | {
        OverviewTopic.COST: len(variants) < 2 and not _has_typed_cost(variants),
        OverviewTopic.ENCRYPTION: not any(design.cluster.requirements.backup for design in designs),
        OverviewTopic.WARNINGS: OverviewTopic.TARGETS in pending or not _errors_decide(variants),
    }
    rows = _row_table(variants, reference)
    return tuple(
        KeyRow(
            topic,
            worded_for(title, *designs),
            worded_for(scope, *designs),
            ()
            if topic in pending
            else _with_best(topic, variants, [_cell(topic, answer, variant, designs) for variant in variants]),
        )
        for topic, (title, scope, answer) in rows.items()
        if not omitted.get(topic)
    )


def _has_estimates(variants: Sequence[Assessment]) -> bool:
    return any(variant.total.is_estimated for variant in variants)


def _has_typed_cost(variants: Sequence[Assessment]) -> bool:
    return not _has_estimates(variants) and any(variant.cost is not None for variant in variants)


def _cell(
    topic: OverviewTopic,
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


def _errors_decide(variants: Sequence[Assessment]) -> bool:
    """Whether two variants differ in their standing only by the number of their errors."""
    standings = {standing(variant.with_vendor_support()) for variant in on_common_targets(variants)}
    without_errors = {replace(variant_standing, error_count=0) for variant_standing in standings}
    return len(without_errors) < len(standings)


def _with_best(
    topic: OverviewTopic, variants: Sequence[Assessment], cells: Sequence[OverviewAnswer]
) -> tuple[OverviewAnswer, ...]:
    """Mark the best cells, unless all are equal or even the best has a warning sign, which keeps its colour."""
    contenders = [variant for variant in variants if _can_be_best(topic, variant)]
    best = _best_in_row(topic, contenders)
    best_ids = set(map(id, best)) if len(best) < len(contenders) else set()
    return tuple(
        replace(cell, is_best=id(variant) in best_ids and cell.tone in {None, Judgement.GOOD})
        for cell, variant in zip(cells, variants, strict=True)
    )


def _can_be_best(topic: OverviewTopic, variant: Assessment) -> bool:
    """Failures flatter a variant whose VMs do not run, or whose data stays at one site."""
    if topic in flattering_topics(variant.design):
        return False
    return bool(variant.design.vms) and (topic is OverviewTopic.COST or not variant.idle_count)


def _best_in_row(topic: OverviewTopic, variants: Sequence[Assessment]) -> list[Assessment]:
    """As in the ranking, a difference that a client would not notice makes no variant the better one."""
    is_ahead = {
        OverviewTopic.COST: is_clearly_cheaper,
        OverviewTopic.DOWNTIME: DOWNTIME.is_ahead,
        OverviewTopic.SITE_THEN_NODE: _alone_restarts_all,
        OverviewTopic.SITE_SWITCH: _switches_sooner,
        OverviewTopic.CIRCUITS: _orders_less_bandwidth,
    }.get(topic)
    if is_ahead is None:
        return leaders(variants, [measure for measure in FAILURE_OUTCOMES if measure.topic is topic])
    return [variant for variant in variants if not any(is_ahead(rival, variant) for rival in variants)]


def _alone_restarts_all(variant: Assessment, rival: Assessment) -> bool:
    """A cell with VMs that stay off has a warning sign, even if they are too few to decide the ranking."""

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


def _failure(kind: FailureKind, variant: Assessment) -> OverviewAnswer:
    """Only what is doubtful or bad gets a sign."""
    answer = failure_answer(variant.design, kind, variant.singles.worst_case(kind))
    tone = None if answer.tone is Judgement.GOOD else answer.tone
    return replace(answer, note=answer.short_note or answer.note, tone=tone)


def _row_table(
    variants: Sequence[Assessment], reference: Assessment | None
) -> dict[OverviewTopic, tuple[Message | SiteText, Message | SiteText, Callable[[Assessment], OverviewAnswer]]]:
    """Return the title, the scope and the cell of each row."""
    worst = msg("worst case")
    return {
        OverviewTopic.TARGETS: (msg("Targets"), msg("any single failure"), partial(answers.targets, variants=variants)),
        OverviewTopic.HARDWARE: (
            msg("Hardware"),
            hardware_scope([variant.design for variant in variants]),
            partial(answers.hardware, variants=variants),
        ),
        OverviewTopic.COST: (
            msg("Cost"),
            msg("purchase and running"),
            partial(answers.cost, reference=reference, variants=variants),
        ),
        OverviewTopic.NODE: (msg("A node fails"), worst, partial(_failure, FailureKind.NODE)),
        OverviewTopic.SITE: (
            SiteText(msg("A site is lost"), msg("A rack is lost")),
            worst,
            partial(_failure, FailureKind.SITE),
        ),
        OverviewTopic.LINK: (msg("A link or switch fails"), worst, partial(_failure, FailureKind.LINK)),
        OverviewTopic.SITE_THEN_NODE: (
            SiteText(msg("A site, then a node"), msg("A rack, then a node")),
            worst,
            lambda variant: site_then_node_answer(variant.design, variant.site_then_node),
        ),
        OverviewTopic.ENCRYPTION: (
            RANSOMWARE,
            msg("lower bound"),
            lambda variant: attack_answer(variant.attack),
        ),
        OverviewTopic.SITE_SWITCH: (msg("Planned site switch"), msg("estimated"), answers.site_switch),
        OverviewTopic.CIRCUITS: (
            msg("Circuits"),
            SiteText(msg("between the sites"), msg("between the racks")),
            answers.circuits,
        ),
        OverviewTopic.HEADROOM: (msg("Memory headroom"), msg("worst failure, average"), answers.headroom),
        OverviewTopic.DOWNTIME: (msg("Downtime per VM"), msg("estimated"), answers.downtime),
        OverviewTopic.WARNINGS: (msg("Design errors"), msg("not waived"), answers.errors),
    }
