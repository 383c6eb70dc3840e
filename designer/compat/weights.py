"""Weighted-sum ranking of variants, with the range in which each weight leaves the ranking unchanged.

Each criterion is min-max normalised, outcomes by severity. Only the ranking is reported, because the scores have no
meaning of their own.
"""

from collections.abc import Mapping, Sequence
from math import inf

from designer.base.record import record
from designer.base.texts import Decimal, Message, msg, sentences
from designer.comparison.compare import Comparison
from designer.comparison.criteria import OTHER_COSTS
from designer.comparison.criterion import Criterion
from designer.editing.undo.command import BaseCommand, MergeKey
from designer.model.project import Project
from designer.model.project_data.priorities import DEFAULT_WEIGHT, MAX_WEIGHT, Weight

_TOLERANCE = 1e-9


@record
class WeightedCriterion:
    """A criterion on which the variants differ.

    ``merits`` are 0 to 1 in design order, None without a value. With other weights fixed, the ranking is stable from
    ``low`` to ``high``, within 0 to :data:`MAX_WEIGHT`. ``lowered`` and ``raised`` name the design that moves up beyond
    each end; None if nothing changes.
    """

    criterion: str
    weight: float
    merits: tuple[float | None, ...]
    low: float
    high: float
    lowered: str | None = None
    raised: str | None = None


@record
class WeightedRanking:
    """The ranking, best first with ties grouped, and the criteria for and against the winner.

    ``silent`` lists the criteria on which all variants are equal or have no value.
    """

    order: tuple[tuple[str, ...], ...]
    criteria: tuple[WeightedCriterion, ...]
    speak_for: tuple[str, ...]
    speak_against: tuple[str, ...]
    silent: tuple[str, ...]


@record
class SetWeight(BaseCommand):
    """Set the weight of a comparison criterion."""

    criterion: str
    points: int

    @property
    def merge_key(self) -> MergeKey:
        return ("weight", self.criterion)

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Change a weight")

    def apply(self, project: Project) -> Project:
        """Refuse a weight outside 0 to 10."""
        return project.evolve(priorities=project.priorities.weighing(self.criterion, self.points))


@record
class SetWeights(BaseCommand):
    """Replace all weights; criteria that are not listed get the default weight."""

    weights: tuple[Weight, ...]

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Weight all criteria equally") if not self.weights else msg("Change the weights")

    def apply(self, project: Project) -> Project:
        """Refuse a criterion that is listed twice."""
        return project.evolve(priorities=project.priorities.evolve(weights=self.weights))


def weigh(comparison: Comparison, weights: Mapping[str, float]) -> WeightedRanking:
    """Rank the designs with weights by criterion id; the default weight is :data:`DEFAULT_WEIGHT`."""
    designs = [column.design.id for column in comparison.columns]
    known = [(criterion, merits_of(criterion)) for criterion in comparison.criteria if criterion.id not in OTHER_COSTS]
    telling = [(criterion, merits) for criterion, merits in known if merits is not None]
    table = [
        (weights.get(criterion.id, DEFAULT_WEIGHT), tuple(merit or 0.0 for merit in merits))
        for criterion, merits in telling
    ]
    sums = [sum(weight * merits[at] for weight, merits in table) for at in range(len(designs))]
    order = _order(designs, sums)
    criteria = []
    for (criterion, merits), (weight, counted) in zip(telling, table, strict=True):
        low, high, lowered, raised = _stability_range(designs, sums, weight, counted)
        criteria.append(WeightedCriterion(criterion.id, weight, merits, low, high, lowered, raised))
    silent = tuple(criterion.id for criterion, merits in known if merits is None)
    speak_for, speak_against = _for_and_against(designs, order, criteria)
    return WeightedRanking(order, tuple(criteria), speak_for, speak_against, silent)


def order_text(found: WeightedRanking, labels: Mapping[str, str]) -> Message:
    """Describe the ranking; ``labels`` is keyed by design id."""
    places = [tuple(labels[design] for design in group) for group in found.order]
    if len(places) == 1:
        return msg("All variants rank equally with these weights.")
    named = [group[0] if len(group) == 1 else msg("{variants} (tied)", variants=group) for group in places]
    return msg("{first} ranks ahead of {rest}.", first=named[0], rest=tuple(named[1:]))


def range_text(one: WeightedCriterion, labels: Mapping[str, str]) -> Message:
    """Describe the weights at which the ranking changes; ``labels`` is keyed by design id."""
    parts = []
    if one.lowered is not None:
        low = Decimal(one.low, 1, keep_zeros=False)
        parts.append(msg("Below {weight}, {label} moves up.", weight=low, label=labels[one.lowered]))
    if one.raised is not None:
        high = Decimal(one.high, 1, keep_zeros=False)
        parts.append(msg("Above {weight}, {label} moves up.", weight=high, label=labels[one.raised]))
    return sentences(*parts) if parts else msg("This weight does not affect the ranking.")


def merits_of(criterion: Criterion) -> tuple[float | None, ...] | None:
    """Normalise the values to 0 (worst) to 1 (best); None if the designs do not differ."""
    if criterion.better == "none":
        return None
    values = [cell.weight for cell in criterion.cells]
    known = [value for value in values if value is not None]
    if not known or max(known) == min(known):
        return None
    best, worst = (min(known), max(known)) if criterion.better == "lower" else (max(known), min(known))
    return tuple(None if value is None else (worst - value) / (worst - best) for value in values)


def _order(designs: Sequence[str], sums: Sequence[float]) -> tuple[tuple[str, ...], ...]:
    groups: list[list[str]] = []
    last = inf
    for at in sorted(range(len(designs)), key=lambda index: (-sums[index], index)):
        if groups and last - sums[at] <= _TOLERANCE:
            groups[-1].append(designs[at])
        else:
            groups.append([designs[at]])
            last = sums[at]
    return tuple(tuple(group) for group in groups)


def _stability_range(
    designs: Sequence[str], sums: Sequence[float], weight: float, merits: Sequence[float]
) -> tuple[float, float, str | None, str | None]:
    """Return the weight's stability range and the design that moves up beyond each end.

    One design's lead over another is linear in the weight, with the difference of their merits as slope.
    """
    low, high = 0.0, float(MAX_WEIGHT)
    lowered: str | None = None
    raised: str | None = None
    for first in range(len(designs)):
        for second in range(len(designs)):
            lead, gain = sums[first] - sums[second], merits[first] - merits[second]
            if lead < -_TOLERANCE or abs(gain) <= _TOLERANCE or first == second:
                continue
            turn = weight - lead / gain
            if gain > 0 and turn > low:
                low, lowered = turn, designs[second]
            elif gain < 0 and turn < high:
                high, raised = turn, designs[second]
    return min(low, weight), max(high, weight), lowered, raised


def _for_and_against(
    designs: Sequence[str], order: tuple[tuple[str, ...], ...], criteria: Sequence[WeightedCriterion]
) -> tuple[tuple[str, ...], tuple[str, ...]]:
    """Return the criteria for and against the winner relative to the runner-up, strongest first."""
    if len(order) < 2:
        return (), ()
    first, second = designs.index(order[0][0]), designs.index(order[1][0])
    pulls = [
        (weighed.weight * ((weighed.merits[first] or 0.0) - (weighed.merits[second] or 0.0)), weighed.criterion)
        for weighed in criteria
    ]
    pulls.sort(key=lambda entry: -abs(entry[0]))
    return tuple(criterion for pull, criterion in pulls if pull > _TOLERANCE), tuple(
        criterion for pull, criterion in pulls if pull < -_TOLERANCE
    )
