"""Data for the comparison page, computed together for consistency: criteria, annual downtime and memory."""

from collections.abc import Callable, Sequence

from designer.analysis.figures.memory import MemoryAfter, memory_figures
from designer.assessment.assess import Assessment, assess
from designer.base.record import evolve, record
from designer.comparison.annual_downtime import AnnualDowntime, yearly
from designer.comparison.compare import Comparison, comparison_of
from designer.comparison.summary.failure_groups import FailureGroup, failure_groups
from designer.comparison.summary.key_rows import KeyRow, rows_before_downtime
from designer.model.project import Project


@record
class Overview:
    """A comparison with each variant's annual downtime and memory figures, in column order."""

    comparison: Comparison
    years: tuple[AnnualDowntime, ...]
    memory: tuple[tuple[MemoryAfter, ...], ...]
    failures: Sequence[FailureGroup] = ()


def overview(
    project: Project,
    design_ids: Sequence[str],
    progress: Callable[[float], None] = lambda _: None,
    early: Callable[[tuple[KeyRow, ...]], None] = lambda _: None,
) -> Overview:
    """``progress`` receives the fraction done, and ``early`` the rows as they stand before the annual downtime.

    Raises ``UnknownElement`` for an unknown design id.
    """
    variants = [assess(project.design(design_id), project) for design_id in design_ids]
    early(rows_before_downtime(variants))
    halves = (lambda share: progress(share / 2), lambda share: progress((1 + share) / 2))
    return overview_of(comparison_of(project, variants, *halves))


def overview_of(comparison: Comparison) -> Overview:
    """Reuse what the assessments already know, and leave in them what the page needs."""
    variants = comparison.assessments
    return Overview(
        comparison,
        tuple(evolve(variant.derived(_year), label=variant.design.label) for variant in variants),
        tuple(variant.derived(_memory) for variant in variants),
        failure_groups([(column.design, column.rows) for column in comparison.columns]),
    )


def _year(variant: Assessment) -> AnnualDowntime:
    return yearly(variant.design, variant.reliability)


def _memory(variant: Assessment) -> tuple[MemoryAfter, ...]:
    return memory_figures(variant.design)
