"""The background jobs that compare variants. They import no widgets, so that they can run in a worker process."""

from collections.abc import Callable, Sequence
from copy import deepcopy

from designer.app.runtime.worker import report_progress
from designer.assessment.assess import Assessment
from designer.comparison.overview import Overview, overview_of
from designer.comparison.recommend import prepare_recommendation
from designer.comparison.summary.key_rows import KeyRow, rows_before_downtime
from designer.model.project import Project


def compare_all(
    project: Project, variants: Sequence[Assessment], early: Callable[[tuple[KeyRow, ...]], None]
) -> Overview:
    """Compare the variants, and leave each with what it needs to rank first at other prices."""
    early(rows_before_downtime(variants))
    compared = overview_of(project, variants, report_progress)
    for variant in variants:
        prepare_recommendation(variant)
    return compared


def assess_share(
    project: Project, variants: Sequence[Assessment], early: Callable[[Sequence[Assessment]], None]
) -> Sequence[Assessment]:
    """Assess some of the compared variants; ``early`` receives them once they can answer the first rows."""
    for variant in variants:
        _ = variant.errors, variant.site_switch, variant.link_need  # whether these are shown depends on the others
    compare_all(project, variants, lambda _rows: early(deepcopy(variants)))  # a thread sends them while this goes on
    return variants
