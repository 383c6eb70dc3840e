"""The background jobs that compare variants. They import no widgets, so that they can run in a worker process.

A function named ``for_…`` is a stage: it computes, for one variant, what the next part of the page will ask it for.
The others see all variants together, and find their results ready.
"""

from collections.abc import Callable, Container, Sequence
from copy import replace

from designer.app.runtime.worker import report_progress
from designer.assessment.assess import Assessment
from designer.comparison.compare import Ranking, rank, rank_early, tabulate
from designer.comparison.overview import overview_of
from designer.comparison.ranking.order import can_be_ranked
from designer.comparison.recommend import recommendation_of
from designer.comparison.suggestion import Suggestion, suggestion_for, worth_mending
from designer.comparison.summary.key_rows import (
    key_rows,
    rows_before_downtime,
)
from designer.costs.total import comparable_prices
from designer.model.defaults.names import DefaultNames
from designer.model.project import Project
lazy from designer.comparison.saving import search_saving

Stage = Callable[[Assessment], object]


def carry_over(project: Project, variants: Sequence[Assessment]) -> list[Assessment]:
    """Return the assessments for the edited project, each with the conclusions that still hold."""
    return [variant.carried_over(project.design(variant.design.id), comparable_prices(project)) for variant in variants]


def prepare(stage: Stage, progress: float, variants: Sequence[Assessment]) -> Sequence[Assessment]:
    """Run a stage for each variant, and return the variants, which now hold its results."""
    for variant in variants:
        report_progress(progress)
        stage(variant)
    return variants


def for_failure_rows(variant: Assessment) -> None:
    """Compute what the overview needs, apart from the cost and a target for availability."""
    _ = variant.errors
    if can_be_ranked(variant):
        _ = variant.after_site_losses  # only a rival makes the ranking ask for these
    rows_before_downtime((variant,))


def for_availability_target(variant: Assessment) -> None:
    _ = variant.downtime, variant.stated_targets


def suggestion_candidates(variants: Sequence[Assessment]) -> frozenset[str]:
    """Return the ids of the variants that miss a target and can still come first, mended or as they are."""
    has_winner = any(variant.meets_targets for variant in variants)
    candidates = worth_mending(variants) if has_winner else variants
    return frozenset(variant.design.id for variant in candidates)


def for_suggestion(candidates: Container[str], variant: Assessment) -> None:
    if variant.design.id in candidates and can_be_ranked(variant):
        suggestion_for((variant,))


def early_ranking_of(project: Project, variants: Sequence[Assessment]) -> Ranking:
    """Find the first place, and compute what the overview then reads, so that the GUI thread need not."""
    ranking = rank_early(project, variants)
    key_rows(ranking)
    return ranking


def for_overview(first_id: str | None, variant: Assessment) -> None:
    """Compute the variant's annual downtime, which the steps down and up weigh, and for ``first_id`` its risks."""
    _ = variant.downtime
    if variant.design.id == first_id:
        _for_first_place(variant)


def ranking_of(project: Project, variants: Sequence[Assessment]) -> Ranking:
    """Rank the variants, and compute what the overview and the card read, so that the GUI thread need not."""
    ranking = rank(project, variants)
    key_rows(ranking)
    if ranking.recommendation is not None:
        _ = ranking.recommendation.risks
    return ranking


def saving_of(
    project: Project, ranking: Ranking, words: DefaultNames, earlier: Sequence[Assessment]
) -> tuple[Suggestion | None, Sequence[Assessment]]:
    """Search for a cheaper value or node count to suggest.

    Returns the suggestion, and the assessed candidates, which the next search reuses as ``earlier``.
    """
    searched, candidates = search_saving(project, ranking, words, lambda: report_progress(0.9), earlier=earlier)
    return searched.suggestion, candidates


def without_matrices(ranking: Ranking) -> Ranking:
    """Return the ranking without its failure matrices, which are slow to send to another process.

    The search for a saving does not read them.
    """
    variants = tuple(variant.without_matrix() for variant in ranking.assessments)
    recommendation = ranking.recommendation and replace(ranking.recommendation, assessment=None)
    return replace(ranking, assessments=variants, recommendation=recommendation)


def for_details(variant: Assessment) -> None:
    """Compute what the other tabs, a ranking at other prices and the document will need.

    Doing so now is cheap, because the verdicts are still at hand.
    """
    overview_of(tabulate((variant,)))
    _for_first_place(variant)
    if can_be_ranked(variant):
        _ = variant.targets


def _for_first_place(variant: Assessment) -> None:
    if can_be_ranked(variant):
        _ = recommendation_of((variant,)), variant.risks
