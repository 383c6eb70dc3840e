"""Cost against downtime for the project's variants: which are Pareto-dominated."""

from collections.abc import Sequence

from msgspec import Struct

from designer.base.texts import msg
from designer.comparison.compare import Comparison
from designer.comparison.criteria import ESTIMATED_COST
from designer.comparison.criterion import Criterion

DOWNTIME, COST, SERVERS = "minutes-per-year", "cost", "nodes"
PRICE_REASONS = {ESTIMATED_COST: msg("The cost is the total of typed prices, and of estimates for the other parts.")}
"""Explanation of the cost axis, by criterion id."""


class TradeOffPoint(Struct, frozen=True):
    """A variant's cost and annual downtime; ``beaten_by`` is the id of a variant that dominates it."""

    design: str
    label: str
    price: float
    minutes: float
    beaten_by: str | None


class TradeOff(Struct, frozen=True):
    """The variants that have both values, in comparison order; ``price`` names the cost criterion."""

    points: tuple[TradeOffPoint, ...]
    price: str

    def label_of(self, design_id: str) -> str:
        """The label of a variant; its id where it has no figures."""
        return next((point.label for point in self.points if point.design == design_id), design_id)


def trade_of(comparison: Comparison) -> TradeOff:
    """Compare the total, which includes estimates, with the downtime."""
    prices = _numbers(comparison.criterion(ESTIMATED_COST))
    minutes = _numbers(comparison.criterion(DOWNTIME))
    known = [
        (column.design, cost, length)
        for column, cost, length in zip(comparison.columns, prices, minutes, strict=True)
        if cost is not None and length is not None
    ]
    key_of = dict(zip(minutes, comparison.criterion(DOWNTIME).sort_keys, strict=True))
    points = []
    for design, cost, length in known:
        better = [
            (other_length, other.id)
            for other, other_cost, other_length in known
            if dominates((other_cost, key_of[other_length] or 0.0), (cost, key_of[length] or 0.0))
        ]
        points.append(TradeOffPoint(design.id, design.label, cost, length, min(better)[1] if better else None))
    return TradeOff(tuple(points), ESTIMATED_COST)


def dominates(one: tuple[float, float], other: tuple[float, float]) -> bool:
    """Whether the first point Pareto-dominates the other; lower is better."""
    return one[0] <= other[0] and one[1] <= other[1] and one != other


def _numbers(criterion: Criterion) -> Sequence[float | None]:
    return [cell.weight for cell in criterion.cells]
