"""Sensitivity analysis of each variant's annual downtime, prepared for interactive what-if runs."""

from collections.abc import Iterable, Sequence

from msgspec import Struct

from designer.analysis.availability.assess import Study
from designer.analysis.availability.sensitivity import (
    SensitivityParameter,
    Swing,
    Trial,
    minutes_by,
    parameters,
    tornado,
)
from designer.assessment.downtime import downtime_of, trial_study
from designer.model.project import Project


class Sensitivity(Struct, frozen=True):
    """One variant's annual downtime and its tornado swings, widest first.

    ``parameters`` lists all adjustable parameters, those of the swings first.
    """

    design: str
    label: str
    minutes: float
    swings: tuple[Swing, ...]
    levers: tuple[SensitivityParameter, ...]
    study: Study

    def minutes_with(self, trials: Iterable[Trial]) -> float:
        """Return the annual downtime with what-if values; takes under a millisecond."""
        return minutes_by(self.study, trials).total


def sensitivities(project: Project, design_ids: Sequence[str]) -> tuple[Sensitivity, ...]:
    """Analyse the given designs that have a VM that can run. Raises ``UnknownElement`` for an unknown id."""
    by_design = []
    for design in (project.design(design_id) for design_id in design_ids):
        known = downtime_of(design, project.reliability)
        if known.study.judge.vms:
            study, solution = trial_study(design, project.reliability), known.solution
            swings = tornado(study, solution)
            widest = [swing.lever for swing in swings]
            others = [lever for lever in parameters(study, solution, len(solution.parts)) if lever not in widest]
            minutes = solution.minutes.total
            by_design.append(Sensitivity(design.id, design.label, minutes, swings, (*widest, *others), study))
    return tuple(by_design)
