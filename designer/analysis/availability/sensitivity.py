"""Sensitivity analysis of annual downtime: what-if trials and the tornado chart.

Components of one kind at one element share their MTTF and MTTR. Failover coverage, patching time and beta factors are
parameters too.
"""

from collections.abc import Iterable
from copy import replace
from math import inf

from msgspec import Struct

from designer.analysis.availability.assess import Figures, Solution, Study
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.analysis.availability.logic.components import FailureScope, Part
from designer.analysis.availability.outages import Minutes
from designer.analysis.availability.texts import ASSUMED, PARTS
from designer.base.texts import Message, msg
from designer.model.project_data.reliability import COMMON_CAUSES, AssumedFigure, AssumptionKind, PartFigures, PartKind

MOST = 8


class SensitivityParameter(Struct, frozen=True):
    """A parameter: the MTTF and MTTR of a component kind at an element, or an assumption, which has no element."""

    figures: PartFigures | AssumedFigure
    element: str
    title: Message

    @property
    def key(self) -> str:
        """An identifier that is the same in every variant."""
        return f"{self.figures.kind.value}@{self.element}"


class Trial(Struct, frozen=True):
    """What-if values for one parameter: MTTF and MTTR in hours, or the ``value`` of an assumption."""

    lever: SensitivityParameter
    mttf_h: float = 0.0
    mttr_h: float = 0.0
    value: float = 0.0


class Swing(Struct, frozen=True):
    """Annual downtime at the best and worst end of one parameter's range, with all others at their base values."""

    lever: SensitivityParameter
    good_minutes: float
    bad_minutes: float

    @property
    def width(self) -> float:
        return self.bad_minutes - self.good_minutes


def minutes_by(study: Study, trials: Iterable[Trial]) -> Minutes:
    """Compute annual downtime with what-if values; components that the design lacks are ignored.

    Changing a beta factor needs a study created with ``tries``.
    """
    tried = tuple(trials)
    assumed = study.assumptions
    for trial in tried:
        if isinstance(trial.lever.figures, AssumedFigure):
            assumed = _assumed(assumed, trial.lever.figures.kind, trial.value)
    return study.minutes(_changed(study, tried, assumed), assumed)


def parameters(study: Study, solution: Solution, most: int = MOST) -> tuple[SensitivityParameter, ...]:
    """Return the ``most`` parameters that cause the most downtime, largest first, then the assumptions.

    Only common causes that apply to this design are included.
    """
    costs: dict[tuple[PartKind, str], float] = {}
    titles: dict[tuple[PartKind, str], list[Message]] = {}
    for result in solution.parts:
        key = (result.part.kind, result.part.element)
        costs[key] = costs.get(key, 0.0) + result.minutes_per_year
        titles.setdefault(key, []).append(result.part.title)
    design = study.judge.design
    costly = sorted((key for key, cost in costs.items() if cost > 0.0), key=lambda key: -costs[key])[:most]
    of_parts = []
    for kind, element in costly:
        named, *others = titles[kind, element]
        title = msg("{part}, {element}", part=PARTS[kind], element=design.name_of(element)) if others else named
        of_parts.append(SensitivityParameter(study.reliability.of(kind, element), element, title))
    joint = dict.fromkeys(COMMON_CAUSES[part.kind] for part in study.wiring.parts if part.strikes is FailureScope.ALL)
    assumed = (AssumptionKind.COVERAGE, AssumptionKind.PATCHING, *joint) if design.vms else ()
    return (*of_parts, *(SensitivityParameter(study.reliability.assumed(kind), "", ASSUMED[kind]) for kind in assumed))


def tornado(study: Study, solution: Solution, most: int = MOST) -> tuple[Swing, ...]:
    """Return the parameters with the widest swings, widest first."""
    swings = []
    for lever in parameters(study, solution, most):
        good, bad = (minutes_by(study, [trial]).total for trial in _ends(lever))
        # Either end may be the better one: a component's failure can avoid a failover.
        swings.append(Swing(lever, min(good, bad), max(good, bad)))
    return tuple(sorted((swing for swing in swings if swing.width > 0.0), key=lambda swing: -swing.width)[:most])


def _ends(lever: SensitivityParameter) -> tuple[Trial, Trial]:
    figures = lever.figures
    if isinstance(figures, AssumedFigure):
        return Trial(lever, value=figures.value.low), Trial(lever, value=figures.value.high)
    return (
        Trial(lever, figures.mttf_h.high, figures.mttr_h.low),
        Trial(lever, figures.mttf_h.low, figures.mttr_h.high),
    )


def _changed(study: Study, trials: tuple[Trial, ...], assumed: Assumptions) -> Figures:
    """Return the MTTF and MTTR of every component that a trial affects; the last trial wins."""
    causes, before = assumed.common_causes, study.assumptions.common_causes
    about = [trial for trial in trials if not isinstance(trial.lever.figures, AssumedFigure)]
    changed = {}
    for part in study.wiring.parts:
        mine = [trial for trial in about if _affects(trial, part)]
        is_split_anew = part.strikes is not None and causes.get(part.kind) != before.get(part.kind)
        if mine or is_split_anew:
            usual = study.reliability.of(part.kind, part.element)
            mttf, mttr = (mine[-1].mttf_h, mine[-1].mttr_h) if mine else (usual.mttf_h.base, usual.mttr_h.base)
            rate = part.extent * (part.strikes.share(causes.get(part.kind, 0.0)) if part.strikes else 1.0)
            changed[part.id] = (mttf / rate if rate else inf, mttr)
    return changed


def _affects(trial: Trial, part: Part) -> bool:
    return part.element == trial.lever.element and part.kind is trial.lever.figures.kind


def _assumed(before: Assumptions, kind: AssumptionKind, value: float) -> Assumptions:
    if kind is AssumptionKind.COVERAGE:
        return replace(before, coverage=value)
    if kind is AssumptionKind.PATCHING:
        return replace(before, window_h=value)
    changed = {part: value for part, cause in COMMON_CAUSES.items() if cause is kind}
    return replace(before, common_causes={**before.common_causes, **changed})
