"""The background jobs that compare variants. They import no widgets, so that they can run in a worker process.

A function named ``for_…`` is a stage: it computes, for one variant, what the next part of the page will ask it for.
The others see all variants together, and find their results ready.
"""

from collections.abc import Callable, Sequence
from copy import replace

from designer.app.runtime.worker import report_progress
from designer.assessment.assess import Assessment
from designer.comparison.compare import Ranking, rank, tabulate, with_improvements
from designer.comparison.overview import overview_of
from designer.comparison.ranking.order import can_be_ranked
from designer.comparison.recommend import recommendation_of
from designer.comparison.summary.key_rows import (
    key_rows,
    rows_before_downtime,
)
from designer.costs.total import comparable_prices
from designer.model.defaults.names import DefaultNames
from designer.model.project import Project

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


def for_recommendation(variant: Assessment) -> None:
    """Compute what the card says about the variant if it ranks first, apart from its risks."""
    if can_be_ranked(variant):
        recommendation_of((variant,))


def ranking_of(project: Project, variants: Sequence[Assessment]) -> Ranking:
    """Rank the variants, and compute what the overview then reads, so that the GUI thread need not."""
    ranking = rank(project, variants)
    key_rows(ranking)
    return ranking


def for_risks(first_id: str | None, variant: Assessment) -> None:
    """Compute the risks of the variant that ranks first. That evaluates many combinations of failures."""
    if variant.design.id == first_id:
        _ = variant.risks


def ranking_with_risks(project: Project, variants: Sequence[Assessment]) -> Ranking:
    """Return :func:`ranking_of`, with the risks that the card lists."""
    ranking = ranking_of(project, variants)
    if ranking.recommendation is not None:
        _ = ranking.recommendation.risks
    return ranking


def improved_ranking_of(project: Project, ranking: Ranking, words: DefaultNames) -> Ranking:
    """Search for improvements. The variants of the result remember what was tried, for the next search."""
    return with_improvements(project, ranking, words, lambda: report_progress(0.9))


def without_matrices(ranking: Ranking) -> Ranking:
    """Return the ranking without its failure matrices, which are slow to send to another process.

    The search for improvements does not read them.
    """
    variants = tuple(variant.without_matrix() for variant in ranking.assessments)
    recommendation = ranking.recommendation and replace(ranking.recommendation, assessment=None)
    return replace(ranking, assessments=variants, recommendation=recommendation)


def for_details(variant: Assessment) -> None:
    """Compute what the other tabs, a ranking at other prices and the document will need.

    Doing so now is cheap, because the verdicts are still at hand.
    """
    overview_of(tabulate((variant,)))
    if can_be_ranked(variant):
        _ = variant.risks, variant.targets
