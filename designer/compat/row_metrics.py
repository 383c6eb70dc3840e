"""The released functions that read criteria from the rows of a failure matrix, before they came from effects."""

from dataclasses import replace
from math import inf

from designer.assessment.effects import Evaluation, evaluation_of
from designer.assessment.failure_rating import rate_verdict
from designer.assessment.outcome_words import impact_of
from designer.assessment.survivors import survivors_of
from designer.assessment.targets import exceeds_rto
from designer.base.texts import msg
from designer.base.units import seconds
from designer.comparison import metrics
from designer.comparison.compare import ComparedDesign
from designer.comparison.criterion import CriterionValue
from designer.model.design import Design
from designer.model.site import SiteRole
from designer.resilience.cluster.fault_syntax import Loss, LossKind, parse_target
from designer.resilience.cluster.outcome import RANK
from designer.resilience.evaluation.matrix import Row
from designer.resilience.evaluation.verdict import Verdict


def severity(verdict: Verdict) -> int:
    """Return the outcome's rank; for a race, that of its worst branch."""
    if verdict.branches:
        return max(RANK[branch.outcome] for _, branch in verdict.branches)
    return RANK[verdict.outcome]


def worst(rows: list[Row]) -> Row | None:
    """The row with the worst outcome, and of equal outcomes the longest outage; None without rows."""
    return max(
        sorted(rows, key=lambda row: row.event if row.event.startswith("node:") else ""),
        key=lambda row: (severity(row.verdict), RANK[row.verdict.outcome], _delay(row.verdict)),
        default=None,
    )


def single_loss(design: Design, event: str) -> Loss | None:
    """Return the event's only loss, or None if it has several."""
    instants = parse_target(event, design)
    return instants[0][0] if len(instants) == 1 and len(instants[0]) == 1 else None


def of_kind(design: Design, rows: tuple[Row, ...], *kinds: LossKind) -> list[Row]:
    """Select the single-failure rows of the given kinds. "A site" is one of the cluster's two, never the third."""
    thirds = {Loss(LossKind.SITE, site.id) for site in design.sites if site.role is SiteRole.THIRD}
    losses = ((row, single_loss(design, row.event)) for row in rows)
    return [row for row, loss in losses if loss is not None and loss.kind in kinds and loss not in thirds]


def outcome_cell(row: Row | None, design: Design | None = None) -> CriterionValue:
    """Return the outcome code, explained by its event; with the ``design``, also in words and rated."""
    if row is None:
        return CriterionValue(None, msg("This event does not apply to the design."))
    cell = CriterionValue(
        row.verdict.outcome.value, msg("Failure: {event}. {why}", event=row.title, why=row.verdict.reason)
    )
    if design is None:
        return cell
    rating = rate_verdict(design, row.event, row.verdict)
    return replace(cell, told=impact_of(design, row.verdict).label, judged=rating.tone)


def recovery_time(row: Row | None) -> CriterionValue:
    """Seconds until the last VM runs again."""
    if row is None:
        return CriterionValue(None, msg("This event does not apply to the design."))
    time = _delay(row.verdict)
    return CriterionValue(
        None if time == inf else seconds(int(time)),
        msg("Failure: {event}. {why}", event=row.title, why=row.verdict.reason),
    )


def breaks_recovery(design: Design, event: str, verdict: Verdict) -> bool:
    return exceeds_rto(design, evaluation_of(design, parse_target(event, design), verdict).effect)


def votes_left(design: Design, row: Row | None) -> CriterionValue:
    return metrics.fewest_votes(design, () if row is None else (survivors_of(design, _evaluation(design, row)),))


def pressure(design: Design, row: Row | None) -> CriterionValue:
    return metrics.highest_pressure(design, () if row is None else (survivors_of(design, _evaluation(design, row)),))


def not_started(design: Design, row: Row | None) -> CriterionValue:
    return metrics.without_memory(design, None if row is None else _evaluation(design, row).effect)


def node_loss(column: ComparedDesign) -> Row | None:
    return worst(of_kind(column.design, column.rows, LossKind.NODE))


def site_loss(column: ComparedDesign) -> Row | None:
    return worst(of_kind(column.design, column.rows, LossKind.SITE))


def lan_cut(column: ComparedDesign) -> Row | None:
    event = "+".join(f"link:{link.id}" for link in column.design.network_links)
    return next((row for row in column.rows if row.event == event), None)


def _evaluation(design: Design, row: Row) -> Evaluation:
    return evaluation_of(design, parse_target(row.event, design), row.verdict)


def _delay(verdict: Verdict) -> float:
    endings = [branch for _, branch in verdict.branches] or [verdict]
    return max(inf if ending.outage_us is None else ending.outage_us for ending in endings)
