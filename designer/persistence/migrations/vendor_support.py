"""Confirm the server vendor's support for all variants. Before format 15, only a waiver in one of them recorded it."""

from collections.abc import Sequence

from designer.model.design import Design
from designer.model.project import Project
from designer.model.requirements import VENDOR_SUPPORT


def with_confirmed_support(project: Project) -> Project:
    """Confirm it in the project, and in each baseline, that has such a waiver."""
    if _has_only_waiver(project.designs):
        project = project.evolve(designs=_confirmed(project.designs))
    baselines = tuple(
        baseline.evolve(designs=_confirmed(baseline.designs)) if _has_only_waiver(baseline.designs) else baseline
        for baseline in project.kept_baselines
    )
    return project.evolve(kept_baselines=baselines)


def _has_only_waiver(designs: Sequence[Design]) -> bool:
    is_accepted = any(waiver.confirms_support for design in designs for waiver in design.waivers)
    return is_accepted and not any(design.cluster.requirements.has_vendor_support for design in designs)


def _confirmed(designs: Sequence[Design]) -> tuple[Design, ...]:
    confirmed = []
    for design in designs:
        requirements = design.cluster.requirements.with_confirmation(VENDOR_SUPPORT, is_confirmed=True)
        confirmed.append(design.evolve(cluster=design.cluster.evolve(requirements=requirements)))
    return tuple(confirmed)
