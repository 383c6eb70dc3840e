"""One row of a comparison: a value per design, and which is best."""

from math import inf
from typing import Literal

from msgspec import Struct

from designer.analysis.availability.texts import minutes_text
from designer.assessment.outcome_words import Judgement
from designer.base.texts import Decimal, Message, as_message, msg
from designer.base.units import duration_text, microseconds
from designer.comparison.ties import tied
from designer.resilience.cluster.outcome import RANK, Outcome

Better = Literal["lower", "higher", "none"]
Value = str | int | float | None
HEADROOM = "memory-headroom"
"""Id of the only criterion whose target is a minimum rather than a time limit."""


class CriterionValue(Struct, frozen=True):
    """One design's value for a criterion, or None, with its explanation.

    ``target`` is the design's limit, None if unset. ``display_text`` is displayed where the bare value would mislead,
    and ``brief`` is its short form. ``counted`` replaces the value in rankings where not every difference matters.
    ``met`` overrides the target check where the target is not a simple upper limit. A value that ``is_partial``, such
    as a total with missing prices, is shown but not ranked. A difference within an estimate's ``error`` is a tie.
    """

    value: Value
    reason: Message
    target: float | None = None
    display_text: Message | None = None
    brief: Message | None = None
    counted: float | None = None
    judged: Judgement | None = None
    met: bool | None = None
    is_partial: bool = False
    error: float = 0.0

    @property
    def is_met(self) -> bool | None:
        """Whether the target is met; None without a target. An outage that never ends misses it."""
        if self.target is None:
            return None
        if self.met is not None:
            return self.met
        return isinstance(self.value, int | float) and self.value <= self.target

    @property
    def judgement(self) -> Judgement | None:
        """The absolute rating; a target, if set, takes precedence."""
        if self.is_met is None:
            return self.judged
        return Judgement.GOOD if self.is_met else Judgement.BAD

    @property
    def weight(self) -> float | None:
        """The value used for ranking, outcomes by severity; None without a complete value."""
        if self.value is None or self.is_partial:
            return None
        if isinstance(self.value, str):
            return float(RANK[Outcome(self.value)])
        return float(self.value if self.counted is None else self.counted)


class Criterion(Struct, frozen=True):
    """A row of the criteria table; ``cells`` are in design order. Outcomes and counts have no ``unit``."""

    id: str
    title: Message
    unit: str
    better: Better
    cells: tuple[CriterionValue, ...]

    @property
    def sort_keys(self) -> list[float | None]:
        """The cells' weights, made equal where they differ only within their errors."""
        known = ((cell.weight, cell.error) for cell in self.cells if cell.weight is not None)
        keys = iter(tied([(weight - error, weight + error) for weight, error in known]))
        return [None if cell.weight is None else next(keys) for cell in self.cells]

    @property
    def best(self) -> tuple[int, ...]:
        """Indices of the designs with the best value; empty if all are equal, and for outcomes."""
        weights = [
            None if isinstance(cell.value, str) else key for cell, key in zip(self.cells, self.sort_keys, strict=True)
        ]
        known = [weight for weight in weights if weight is not None]
        if self.better == "none" or len(set(known)) < 2:
            return ()
        best = min(known) if self.better == "lower" else max(known)
        return tuple(place for place, weight in enumerate(weights) if weight == best)

    def shortfall(self, place: int) -> float:
        """Return a sort key for the design at ``place``: lower is better, and a missing value is worst."""
        weight = self.sort_keys[place]
        return inf if weight is None else {"lower": weight, "higher": -weight, "none": 0.0}[self.better]


def figure_text(criterion: Criterion, cell: CriterionValue) -> Message:
    """Format a value with its unit; a dash if there is none. Not for outcomes."""
    if cell.display_text is not None:
        return cell.display_text
    if cell.value is None or isinstance(cell.value, str):
        return as_message(cell.value or "–")
    return with_its_unit(cell.value, criterion.unit)


def with_its_unit(value: float, unit: str) -> Message:
    """Format a duration as an estimate, and any other value to one decimal."""
    if unit == "s":
        return duration_text(microseconds(value))
    if unit == "min":
        return minutes_text(value)
    shown = Decimal(value, 1, keep_zeros=False)
    return msg("{value}\u00a0{unit}", value=shown, unit=unit) if unit else as_message(shown)
