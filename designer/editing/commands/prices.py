"""Commands that edit the project's prices."""

from collections import Counter

from designer.base.texts import Message, msg
from designer.costs.price_changes import PriceChange
from designer.editing.undo.command import BaseCommand, MergeKey
from designer.model.design import Design
from designer.model.prices import NamedCost, Price, PriceList, ProductList, Rate
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY, currency_code
from designer.model.project_data.part_kinds import box_kind, named_cost_place


class SetPrices(BaseCommand, frozen=True):
    """Set or clear prices for all designs."""

    changes: tuple[PriceChange, ...]

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set prices")

    def apply(self, project: Project) -> Project:
        changed, prices = project, project.prices
        for change in self.changes:
            if named := named_cost_place(change.kind):
                owner, at = named
                for cost in named_costs(changed, owner)[at : at + 1]:
                    changed = SetNamedCost(owner, at, _with_typed_price(cost, change.price, prices)).apply(changed)
                prices = prices.evolve(named_costs=changed.prices.named_costs)
                continue
            if owners := [design for design in changed.designs if change.kind in map(box_kind, design.boxes)]:
                for design in owners:
                    changed = changed.with_design(_with_box_price(design, change))
                continue
            prices = prices.with_price(change.kind, change.price)
        if prices != project.prices:
            changed = changed.evolve(prices=_with_shared_terms(prices, project))
        return project if changed == project else changed


class SetPriceList(BaseCommand, frozen=True):
    """Put the firm's price list in the place of the present one, or with None remove that. Typed prices stay.

    A project without prices or a currency takes the one in which most rows are priced.
    """

    product_list: ProductList | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Remove the price list") if self.product_list is None else msg("Load price list")

    def apply(self, project: Project) -> Project:
        prices = project.prices.evolve(product_list=self.product_list)
        rows = self.product_list.priced_rows if self.product_list else ()
        currencies = Counter(currency_code(row.currency) for row in rows if row.currency)
        without_list = project.evolve(prices=project.prices.evolve(product_list=None))
        if currencies and not currencies_in_use(without_list):
            [(currency, _)] = currencies.most_common(1)
            prices = prices.evolve(currency=currency, exchange_rate=None)
        return _with_prices(project, prices)


class SetNamedCost(BaseCommand, frozen=True):
    """Replace a named cost of one design, or of all if the id is empty. None deletes; a position past the end adds."""

    owner: str
    position: int
    cost: NamedCost | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Edit other costs")

    def apply(self, project: Project) -> Project:
        named = list(named_costs(project, self.owner))
        named[self.position : self.position + 1] = [self.cost] if self.cost else []
        if not self.owner:
            return _with_prices(project, project.prices.evolve(named_costs=tuple(named)))
        design = project.design(self.owner)
        cluster = design.cluster.evolve(costs=design.cluster.costs.evolve(named_costs=tuple(named)))
        return project if cluster == design.cluster else project.with_design(design.evolve(cluster=cluster))


class SetRate(BaseCommand, frozen=True):
    """Set a rate from which parts are estimated; None restores the shipped one."""

    rate: Rate
    amount: float | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set a rate for estimates")

    def apply(self, project: Project) -> Project:
        return _with_prices(project, project.prices.with_rate(self.rate, self.amount))


class SetCurrency(BaseCommand, frozen=True):
    """Name the currency of all prices; nothing is converted, and another currency's exchange rate is dropped."""

    currency: str

    @property
    def merge_key(self) -> MergeKey:
        return "currency"

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the currency")

    def apply(self, project: Project) -> Project:
        if self.currency == project.prices.currency:
            return project
        return _with_prices(project, project.prices.evolve(currency=self.currency, exchange_rate=None))


class SetExchangeRate(BaseCommand, frozen=True):
    """Say how much of the project's currency one euro buys, which converts the estimates."""

    per_euro: float | None

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the exchange rate")

    def apply(self, project: Project) -> Project:
        return _with_prices(project, project.prices.evolve(exchange_rate=self.per_euro))


class SetCostPeriod(BaseCommand, frozen=True):
    """Set the years for which annual costs are counted in all designs."""

    years: int

    @property
    def merge_key(self) -> MergeKey:
        return "cost-period"

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set the cost period")

    def apply(self, project: Project) -> Project:
        return _with_prices(project, project.prices.evolve(years=self.years))


class MarkExamplePrices(BaseCommand, frozen=True):
    """Say whether the prices are made up."""

    is_example: bool

    def label(self, project: Project) -> Message:  # noqa: ARG002 - Command interface
        return msg("Set prices")

    def apply(self, project: Project) -> Project:
        return _with_prices(project, project.prices.evolve(is_example=self.is_example))


def currencies_in_use(project: Project) -> set[str]:
    """Return none for a project that names no currency and has no price: it can still take any."""
    prices = project.prices
    if prices.currency:
        return {prices.currency}
    has_shared_prices = any(price.is_entered for price in _shared_prices(prices))
    currencies = set()
    for design in project.designs:
        if prices.currency is None and design.cluster.costs.currency:
            currencies.add(design.cluster.costs.currency)
        elif has_shared_prices or _has_own_prices(design):
            currencies.add(RATES_CURRENCY)
    if has_shared_prices and not project.designs:
        currencies.add(RATES_CURRENCY)
    return currencies


def named_costs(project: Project, owner: str) -> tuple[NamedCost, ...]:
    return project.design(owner).cluster.costs.named_costs if owner else project.prices.named_costs


def _with_typed_price(cost: NamedCost, price: Price, prices: PriceList) -> NamedCost:
    """A typed price settles a cost whose row is gone: it becomes one like any other."""
    product_list = prices.product_list or ProductList()
    is_row_gone = cost.list_row is not None and product_list.other_product(cost.list_row) is None
    if is_row_gone and price.is_entered:
        return cost.evolve(price=price, list_row=None)
    return cost.evolve(price=price)


def _with_box_price(design: Design, change: PriceChange) -> Design:
    boxes = (box.evolve(price=change.price) if box_kind(box) == change.kind else box for box in design.boxes)
    return design.evolve(boxes=tuple(boxes))


def _with_prices(project: Project, prices: PriceList) -> Project:
    return project if prices == project.prices else project.evolve(prices=prices)


def _with_shared_terms(prices: PriceList, project: Project) -> PriceList:
    """Adopt the currency and the period on which the designs agree, so that they hold for later designs too."""
    currencies = {design.cluster.costs.currency for design in project.designs} - {""}
    periods = {design.cluster.costs.years for design in project.designs}
    if prices.currency is None and len(currencies) == 1:
        prices = prices.evolve(currency=currencies.pop())
    if prices.years is None and len(periods) == 1:
        prices = prices.evolve(years=periods.pop())
    return prices


def _shared_prices(prices: PriceList) -> list[Price]:
    rows = prices.product_list.priced_rows if prices.product_list else ()
    in_own_currency = [row.price for row in rows if not row.currency]
    return [*(item.price for item in prices.items), *(cost.price for cost in prices.named_costs), *in_own_currency]


def _has_own_prices(design: Design) -> bool:
    costs = design.cluster.costs
    prices = [box.price for box in design.boxes] + [cost.price for cost in costs.named_costs]
    return any(price.is_entered for price in prices)
