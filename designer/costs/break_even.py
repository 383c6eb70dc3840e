"""The purchase price of one part at which two designs cost the same.

The price counts as if it were typed, so the part's support and the estimates of similar parts follow it, in both
designs. That leaves no formula, and the price is found by bisection.
"""

from designer.base.record import record
from designer.costs.estimates import EstimateKind, drives_shares
from designer.costs.pricing import ODD_RATIO, PartCost, Pricing
from designer.costs.rates import rates_of
from designer.costs.total import TotalCost
from designer.model.design import Design
from designer.model.prices import PriceColumn, PriceList

_PRECISION = 0.001
"""The share of the price at which the bisection ends."""

PricedDesign = tuple[Design, TotalCost]


@record
class BreakEven:
    """``is_cheaper_below`` says on which side of the ``price`` the design costs less than the reference."""

    price: float
    is_cheaper_below: bool


def break_even(cost: PartCost, priced: PricedDesign, reference: PricedDesign, prices: PriceList) -> BreakEven | None:
    """Find the price of a part whose purchase is estimated; None if no plausible one makes the totals equal."""

    def is_cheaper_at(purchase: float) -> bool:
        typed = prices.with_price(cost.part.kind, cost.price.evolve(once=purchase))
        return _total_at(priced, typed) < _total_at(reference, typed)

    low, high = _plausible_prices(cost, priced[0], prices)
    is_cheaper_below = is_cheaper_at(low)
    if is_cheaper_at(high) == is_cheaper_below:
        return None
    while high - low > _PRECISION * low:
        middle = (low + high) / 2
        if is_cheaper_at(middle) == is_cheaper_below:
            low = middle
        else:
            high = middle
    return BreakEven((low + high) / 2, is_cheaper_below)


def _plausible_prices(cost: PartCost, design: Design, prices: PriceList) -> tuple[float, float]:
    """Keep as close to the estimate as the price table expects. Beside a quoted server, drives cannot be free."""
    estimate = cost.cell(PriceColumn.ONCE)
    lowest = estimate / ODD_RATIO
    drives_share, _ = drives_shares(cost.part.kind, rates_of(prices))
    known_prices = Pricing(design, prices).known_prices
    if drives_share and known_prices.has_price_like(cost.part.kind, EstimateKind.SERVERS):
        lowest = max(lowest, estimate * (1 - drives_share))
    return lowest, estimate * ODD_RATIO


def _total_at(priced: PricedDesign, prices: PriceList) -> float:
    design, total = priced
    pricing = Pricing(design, prices)
    return sum(pricing.cost_of(cost.part).amount for cost in total.parts)
