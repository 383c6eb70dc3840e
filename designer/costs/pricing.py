"""What each part costs: the one list from which the bill, the total and the ranking are made (docs/prices.md).

A part has two *cells*, its purchase and its yearly cost. A typed cell counts as typed, and 0 means free. An empty cell
is estimated from the rates, converted at the project's exchange rate, and follows the project's quotations.
"""

from collections.abc import Iterator
from dataclasses import replace

from designer.base.record import record
from designer.base.texts import msg
from designer.costs.backup import is_replaced_by_repositories
from designer.costs.estimates import EstimateKind, PriceEstimate, plain_estimate
from designer.costs.known_prices import KnownPrices
from designer.costs.parts import BomItem, PartGroup, box_parts, parts_of
from designer.costs.rates import exchange_rate, rates_of
from designer.costs.specifications import product_word
from designer.model.design import Design
from designer.model.prices import NO_PRICE, Price, PriceColumn, PriceList
from designer.model.project_data.part_kinds import named_cost_kind

ODD_RATIO = 5
"""A price that is this many times higher or lower than the rates is hardly plausible."""


@record
class PartCost:
    """A part over ``years``. ``price`` holds the typed cells of one unit, and ``estimate`` the others.

    ``estimate`` is None where nothing is estimated. A price ``is_to_check`` if it was typed before the part changed.
    ``kind`` is that of its estimate, also if all is typed; a lump sum has none.
    """

    part: BomItem
    years: int
    price: Price = NO_PRICE
    estimate: PriceEstimate | None = None
    is_to_check: bool = False
    kind: EstimateKind | None = None

    @property
    def unit_amount(self) -> float:
        return self.cell(PriceColumn.ONCE) + self.cell(PriceColumn.YEARLY) * self.years

    @property
    def amount(self) -> float:
        return self.part.count * self.unit_amount

    @property
    def purchase(self) -> float:
        return self.part.count * self.cell(PriceColumn.ONCE)

    @property
    def yearly(self) -> float:
        return self.part.count * self.cell(PriceColumn.YEARLY)

    @property
    def estimated_amount(self) -> float:
        return self.part.count * self.estimate.over(self.years) if self.estimate else 0.0

    def cell(self, column: PriceColumn) -> float:
        """Return the amount for one unit, whether typed or estimated."""
        typed = self.price.cell(column)
        if typed is not None:
            return typed
        return self.estimate.cell(column) if self.estimate else 0.0

    def is_estimated(self, column: PriceColumn) -> bool:
        return self.estimate is not None and self.estimate.cell(column) > 0


class Pricing:
    """Prices parts in a design's currency and over its cost period.

    While it ``lacks_exchange_rate``, the estimates are the plain ones, in euros. They cannot be added to typed prices.
    """

    def __init__(self, design: Design, prices: PriceList) -> None:
        self.currency, self.years = cost_terms(design, prices)
        self._prices = prices
        self._rates = rates_of(prices)
        per_euro = exchange_rate(self.currency, prices)
        self.lacks_exchange_rate = per_euro is None
        self._per_euro = per_euro or 1.0
        quotations = () if self.lacks_exchange_rate else prices.items
        self.known_prices = KnownPrices(quotations, self._rates, self._per_euro)

    def cost_of(self, part: BomItem) -> PartCost:
        price = unit_price(part, self._prices)
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        return PartCost(
            part,
            self.years,
            price,
            estimate=self.estimate(part, price),
            is_to_check=is_to_check(part, self._prices),
            kind=plain.kind if plain else None,
        )

    def estimate(self, part: BomItem, price: Price) -> PriceEstimate | None:
        """Estimate the cells that the price leaves empty."""
        # A price that an element stores is its whole price: a node has no place for a yearly one.
        if part.own_price.is_entered or is_outside_bill(part, self._prices):
            return None
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        if plain is None:
            return None
        typed_purchase = None if self.lacks_exchange_rate else price.once
        both_cells = self.known_prices.estimate(part.kind, plain, typed_purchase)

        def estimated(column: PriceColumn) -> float:
            if price.cell(column) is not None or product_column(part, column) in self._prices.outside_bill:
                return 0.0
            return both_cells.cell(column)

        estimate = replace(plain, once=estimated(PriceColumn.ONCE), yearly=estimated(PriceColumn.YEARLY))
        is_fully_typed = price.is_entered and not (estimate.once or estimate.yearly)
        return None if is_fully_typed else estimate

    def is_odd(self, part_kind: str, price: Price, protected_vms: int | None = None) -> bool:
        """Whether a typed cell is so far from the rates that it may be a slip."""
        plain = plain_estimate(part_kind, self._rates, protected_vms)
        if plain is None or self.lacks_exchange_rate:
            return False
        for column in PriceColumn:
            typed = price.cell(column)
            rated = plain.cell(column) * self._per_euro
            if typed and rated and not rated / ODD_RATIO <= typed <= rated * ODD_RATIO:
                return True
        return False


def part_costs(design: Design, prices: PriceList) -> tuple[PartCost, ...]:
    """Return all that is paid for. A lump sum, such as a box, has no estimate, and so counts only with a price."""
    pricing = Pricing(design, prices)
    costs = (pricing.cost_of(part) for part in billed_parts(design, prices) if not part.is_replaced)
    return tuple(cost for cost in costs if cost.price.is_entered or cost.estimate is not None)


def product_column(part: BomItem, column: PriceColumn) -> str:
    """Spell one column of the part's product as ``PriceList.outside_bill`` does, such as ``server/yearly``."""
    return f"{product_word(part.kind)}/{column}"


def is_outside_bill(part: BomItem, prices: PriceList) -> bool:
    """Whether the part has no price and needs none, so that no total counts it."""
    return product_word(part.kind) in prices.outside_bill and not unit_price(part, prices).is_entered


def billed_parts(design: Design, prices: PriceList) -> Iterator[BomItem]:
    """Yield everything that can have a price."""
    yield from (*parts_of(design), *box_parts(design))
    for owner, named in (("", prices.named_costs), (design.id, design.cluster.costs.named_costs)):
        for at, cost in enumerate(named):
            title = msg("{name}", name=cost.name)
            is_replaced = is_replaced_by_repositories(design, cost.name)
            yield BomItem(
                named_cost_kind(owner, at), PartGroup.OTHER, title, 1, (), cost.price, is_replaced=is_replaced
            )


def cost_terms(design: Design, prices: PriceList) -> tuple[str, int]:
    """Return the currency, and the years for which annual costs are counted."""
    own = design.cluster.costs
    return own.currency if prices.currency is None else prices.currency, prices.years or own.years


def unit_price(part: BomItem, prices: PriceList) -> Price:
    return part.own_price if part.own_price.is_entered else prices.price_of(listed_kind(part, prices))


def listed_kind(part: BomItem, prices: PriceList) -> str:
    """Return the kind under which the list has the part's price: its own, or that of an earlier release."""
    if part.unsized_kind is None or any(item.kind == part.kind for item in prices.items):
        return part.kind
    return part.unsized_kind


def is_to_check(part: BomItem, prices: PriceList) -> bool:
    """Whether the part's price was entered for another specification, and has not been confirmed since."""
    return prices.carried_from(listed_kind(part, prices)) is not None and unit_price(part, prices).is_entered
