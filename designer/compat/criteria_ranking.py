"""The released functions that ranked designs by their criteria, before the ranking read the assessment."""

from collections.abc import Collection, Mapping, Sequence
from math import inf

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg
from designer.comparison.criterion import HEADROOM, Criterion, CriterionValue, figure_text
from designer.comparison.recommend import ReasonTopic, Recommendation, recommendation_of
from designer.compat.outcome_tables import LABELS
from designer.model.design import Design
from designer.resilience.cluster.outcome import AUTOMATIC, Outcome
from designer.resilience.evaluation.matrix import Row

CRITERIA_OF: Mapping[ReasonTopic, tuple[str, ...]] = {
    ReasonTopic.PROMISES: (),
    ReasonTopic.NODE: ("node-loss", "rto-node-s"),
    ReasonTopic.SITE: ("site-loss", "votes-left-after-site-loss", "rto-site-s"),
    ReasonTopic.MEMORY: ("not-started-after-site-loss", "memory-after-site-loss"),
    ReasonTopic.LAN: ("lan-cut",),
    ReasonTopic.HEADROOM: (HEADROOM,),
    ReasonTopic.WARNINGS: (),
    ReasonTopic.SERVERS: ("nodes", "licences"),
}

_CLEAR_RATIO = 1.25
"""Ratio from which a value counts as clearly worse."""


def recommend(
    columns: Sequence[tuple[Design, tuple[Row, ...]]],
    dismissed: Collection[str] = (),
    criteria: Sequence[Criterion] = (),  # noqa: ARG001 - the assessment has replaced them
) -> Recommendation | None:
    """Recommend one of these designs, without a project's prices and reliability figures."""
    return recommendation_of([Assessment(design, _rows=rows) for design, rows in columns if rows], dismissed)


def question_words(question: ReasonTopic) -> Message:
    return {
        ReasonTopic.PROMISES: msg("whether the targets are met"),
        ReasonTopic.NODE: msg("the outcome of a node failure"),
        ReasonTopic.SITE: msg("the outcome of a site failure"),
        ReasonTopic.MEMORY: msg("whether all VMs fit into memory after a site failure"),
        ReasonTopic.LAN: msg("the outcome of a link failure"),
        ReasonTopic.HEADROOM: msg("whether the memory headroom target is met"),
        ReasonTopic.WARNINGS: msg("errors and warnings in the design"),
        ReasonTopic.SERVERS: msg("cost and hardware"),
    }[question]


def is_survived(outcome: Outcome) -> bool:
    return outcome is Outcome.N or outcome in AUTOMATIC


def missed_targets_text(criteria: tuple[Message, ...]) -> Message:
    return msg("Targets missed: {criteria}.", criteria=criteria)


def broken_promises(criteria: Sequence[Criterion], place: int) -> tuple[Message, ...] | None:
    """Return the criteria whose time target the design at ``place`` misses; None if it has no such target."""
    promised = [
        criterion for criterion in criteria if criterion.id != HEADROOM and criterion.cells[place].is_met is not None
    ]
    return tuple(criterion.title for criterion in promised if not criterion.cells[place].is_met) if promised else None


def clearly_worst(criteria: Sequence[Criterion], place: int, others: Sequence[tuple[int, str]]) -> tuple[Message, ...]:
    """Describe each criterion in which no design is worse and some are clearly better, largest gap first.

    ``others`` holds the index and label of the designs to compare with.
    """
    worst = []
    for criterion in criteria:
        lags = [(_lag(criterion, place, other), other, label) for other, label in others]
        widest = max((lag for lag, _, _ in lags), default=0.0)
        if widest < _CLEAR_RATIO or any(0.0 < lag < 1.0 for lag, _, _ in lags):
            continue
        ahead = [(criterion.cells[other], label) for lag, other, label in lags if lag >= _CLEAR_RATIO]
        value = _value_text(criterion, criterion.cells[place])
        better = tuple(
            msg("{value} in {label}", value=_value_text(criterion, cell), label=label) for cell, label in ahead
        )
        text = msg("{criterion}: {value}, but {others}.", criterion=criterion.title, value=value, others=better)
        worst.append((widest, text))
    return tuple(text for _, text in sorted(worst, key=lambda entry: -entry[0]))


def _lag(criterion: Criterion, place: int, other: int) -> float:
    """Return how many times worse this design is than another: below 1 if better, 0 if not comparable.

    For outcomes, only automatic recovery of all VMs counts.
    """
    mine, theirs = criterion.cells[place], criterion.cells[other]
    if isinstance(mine.value, str) and isinstance(theirs.value, str):
        return _ratio(_harm(mine.value), _harm(theirs.value))
    if mine.weight is None or theirs.weight is None or criterion.better == "none":
        return 0.0
    low, high = (mine.weight, theirs.weight) if criterion.better == "lower" else (theirs.weight, mine.weight)
    return _ratio(low, high)


def _ratio(mine: float, theirs: float) -> float:
    if mine == theirs:
        return 1.0
    return mine / theirs if theirs else inf


def _harm(letter: str) -> float:
    return float(not is_survived(Outcome(letter)))


def _value_text(criterion: Criterion, cell: CriterionValue) -> Message:
    return LABELS[Outcome(cell.value)] if isinstance(cell.value, str) else figure_text(criterion, cell)
