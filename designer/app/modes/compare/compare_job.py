"""The background jobs that compare variants. They import no widgets, so that they can run in a worker process."""

from collections.abc import Callable, Container, Sequence

from designer.app.runtime.worker import report_progress
from designer.assessment.assess import Assessment
from designer.comparison.compare import Ranking, rank, tabulate
from designer.comparison.overview import overview_of
from designer.comparison.ranking.order import can_be_ranked
from designer.comparison.recommend import recommendation_of
from designer.comparison.suggestion import suggestion_for, worth_mending
from designer.comparison.summary.key_rows import key_caveats, key_rows, rows_before_downtime
from designer.model.project import Project

Stage = Callable[[Assessment], object]
"""Leaves in an assessment what the next part of the page will ask it for."""


def carry_over(project: Project, variants: Sequence[Assessment]) -> list[Assessment]:
    return [variant.carried_over(project.design(variant.design.id), project.prices) for variant in variants]


def prepare(stage: Stage, progress: float, variants: Sequence[Assessment]) -> Sequence[Assessment]:
    for variant in variants:
        report_progress(progress)
        stage(variant)
    return variants


def for_failure_rows(variant: Assessment) -> None:
    _ = variant.errors, variant.site_switch, variant.link_need, variant.site_then_node  # shown beside some rivals only
    rows_before_downtime((variant,))


def for_ranking(variant: Assessment) -> None:
    key_rows(Ranking((variant,), None, None))
    if variant.meets_targets:
        _for_first_place(variant)


def suggestion_candidates(variants: Sequence[Assessment]) -> frozenset[str]:
    """Return the ids of the variants that miss a target and can still come first, mended or as they are."""
    has_winner = any(variant.meets_targets for variant in variants)
    candidates = worth_mending(variants) if has_winner else variants
    return frozenset(variant.design.id for variant in candidates)


def for_suggestion(candidates: Container[str], variant: Assessment) -> None:
    if variant.design.id not in candidates:
        return
    _for_first_place(variant)
    if can_be_ranked(variant):
        key_rows(Ranking((variant,), None, suggestion_for((variant,))), with_suggestion=True)


def for_details(variant: Assessment) -> None:
    """Serve the other tabs, and a ranking at other prices."""
    overview_of(tabulate((variant,)))
    _for_first_place(variant)


def ranking_of(project: Project, variants: Sequence[Assessment]) -> Ranking:
    """Rank the variants, and compute what the overview reads, so that the GUI thread need not."""
    ranking = rank(project, variants)
    key_rows(ranking, with_suggestion=True)
    key_caveats(ranking)
    return ranking


def _for_first_place(variant: Assessment) -> None:
    if can_be_ranked(variant):
        recommendation_of((variant,))
