"""Find the price of a part at which another variant ranks first, by typing trial prices and ranking again.

Equal totals would not decide it: near them the variants are tied, and a better outcome or fewer servers win. A typed
price also moves the part's support and the estimates of similar parts, and narrows a tie. Only round prices are tried,
so the one that is printed has itself been ranked. A trial changes nothing but costs, so no failure is evaluated for it.
"""

from bisect import bisect_left
from collections.abc import Sequence
from math import floor, log10

from msgspec import Struct

from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, sentences
from designer.comparison.ranking.order import best_on_common_targets, standing
from designer.costs.bill import money_text
from designer.costs.estimates import EstimateKind, drives_shares
from designer.costs.pricing import ODD_RATIO, PartCost, Pricing
from designer.costs.rates import rates_of
from designer.costs.total import repriced
from designer.model.prices import MOST_PRICE, PriceColumn


class DecidingPrice(Struct, frozen=True):
    """The price of a part at which another variant begins to rank first.

    With ``price`` in this ``column``, the variant labelled ``winner`` ranks first, and at the next round price it does
    not. ``is_highest`` says that it wins at or below the price, and otherwise at or above. ``estimate`` is the round
    price nearest to the program's own estimate.
    """

    winner: str
    column: PriceColumn
    price: float
    is_highest: bool
    estimate: float
    currency: str

    @property
    def price_text(self) -> Message:
        return money_text(self.price, self.currency)

    def text(self, unit_price: Message) -> Message:
        """Say at which price the other variant wins, and what we estimate.

        ``unit_price`` is the ``price_text`` with what it buys, such as "€32,000 per array".
        """
        if self.is_highest:
            outcome = msg("{label} wins at or below {price}.", label=self.winner, price=unit_price)
            is_reached = self.estimate <= self.price
        else:
            outcome = msg("{label} wins at or above {price}.", label=self.winner, price=unit_price)
            is_reached = self.estimate >= self.price
        estimate = money_text(self.estimate, self.currency)
        if is_reached:  # only the estimate's uncertainty makes the tie that the first wins
            return sentences(outcome, msg("So a quotation at our estimate of {price} would decide.", price=estimate))
        return sentences(outcome, msg("We estimate {price}.", price=estimate))


def deciding_price(order: Sequence[Assessment], cost: PartCost) -> DecidingPrice | None:
    """Return the deciding price nearest to the part's estimate; None if no plausible price changes the first place.

    ``order`` holds the ranked variants on their common targets. The price is the purchase, or else the rent.
    """
    first = order[0]
    column = PriceColumn.ONCE if cost.is_estimated(PriceColumn.ONCE) else PriceColumn.YEARLY
    if first.total.lacks_exchange_rate or not cost.is_estimated(column):
        return None
    prices = _round_prices(*_plausible_range(first, cost, column))
    if not prices:
        return None
    trials = _Trials(order, cost, column)
    estimate = min(prices, key=lambda price: abs(price - cost.cell(column)))
    estimate_index = prices.index(estimate)

    found = []
    for outwards in (prices[estimate_index::-1], prices[estimate_index:]):
        # Bisect between a price at which the first stays, and one at which it does not.
        path = outwards[::-1] if trials.changes_winner(estimate) else outwards
        if trials.changes_winner(path[0]) or not trials.changes_winner(path[-1]):
            continue
        price = path[bisect_left(path, True, key=trials.changes_winner)]
        label = trials.winner_at(price).design.label
        found.append(DecidingPrice(label, column, price, price < path[0], estimate, first.total.currency))
    return min(found, key=lambda deciding: abs(deciding.price - estimate), default=None)


class _Trials:
    """Ranks the variants with a price typed into one cell of a part."""

    def __init__(self, order: Sequence[Assessment], cost: PartCost, column: PriceColumn) -> None:
        self._first = order[0]
        # No price helps a variant that is behind on targets or errors.
        self._variants = [variant for variant in order if standing(variant) == standing(self._first)]
        self._cost = cost
        self._column = column
        self._winners: dict[float, Assessment] = {}

    def changes_winner(self, price: float) -> bool:
        return self.winner_at(price).design is not self._first.design

    def winner_at(self, price: float) -> Assessment:
        if price not in self._winners:
            # Each trial continues from the last, and so keeps the outcomes that a tie has needed.
            self._variants = [self._with_typed(variant, price) for variant in self._variants]
            self._winners[price] = best_on_common_targets(self._variants)
        return self._winners[price]

    def _with_typed(self, variant: Assessment, price: float) -> Assessment:
        typed = self._cost.typed.evolve(**{self._column.value: price})
        prices = variant.prices.with_price(self._cost.part.kind, typed)
        return variant.with_total(repriced(variant.total, variant.design, prices))


def _plausible_range(variant: Assessment, cost: PartCost, column: PriceColumn) -> tuple[float, float]:
    """Return the lowest and the highest price to try: those that the price table would not flag as odd.

    If a similar server is quoted, a server with drives cannot cost less than its estimate without the drives.
    """
    estimate = cost.cell(column)
    lowest = estimate / ODD_RATIO
    drives_share, _ = drives_shares(cost.part.kind, rates_of(variant.prices))
    known_prices = Pricing(variant.design, variant.prices).known_prices
    if drives_share and known_prices.has_price_like(cost.part.kind, EstimateKind.SERVERS):
        lowest = max(lowest, estimate * (1 - drives_share))
    return lowest, min(estimate * ODD_RATIO, MOST_PRICE)


def _round_prices(lowest: float, highest: float) -> list[float]:
    """Return the whole amounts with two significant digits in this range, in ascending order."""
    prices: set[int] = set()
    for exponent in range(floor(log10(max(highest, 10)))):
        prices.update(digits * 10**exponent for digits in range(1, 100))
    return sorted(price for price in prices if lowest <= price <= highest)
