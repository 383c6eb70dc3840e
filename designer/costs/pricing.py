"""What each part costs: the one list from which the bill, the total and the ranking are made (docs/prices.md).

A part has two *cells*, its purchase and its yearly cost. A typed cell counts as typed, and 0 means free. An empty cell
comes from the firm's price list, if that has the part. Otherwise it is estimated from the rates, converted at the
project's exchange rate, and follows the known prices.

Licences are counted and priced in two-core packs here. Where the list sells larger packs, their count is rounded up to
whole ones: 36 become 40 for packs of 16 cores. ``PartCost.as_ordered`` then gives the bill its 5 packs.
"""

from collections.abc import Iterator
from copy import replace
from math import ceil
from operator import is_

from msgspec import Struct

from designer.base.memoize import memoize
from designer.base.texts import Message, as_message
from designer.costs.backup import is_replaced_by_repositories
from designer.costs.bom_item import BomItem, PartGroup
from designer.costs.components import bare_part_kind
from designer.costs.estimates import EstimateKind, PriceEstimate, plain_estimate
from designer.costs.known_prices import KnownPrices
from designer.costs.licences import pack_title
from designer.costs.list_rows import ListRow, list_rows, other_row, scaled_price
from designer.costs.listing import NOT_LISTED, ListIndex, PartListing, arrays_by_use
from designer.costs.parts import box_parts, parts_of
from designer.costs.rates import Rates, exchange_rate, rates_of
from designer.model.design import Design
from designer.model.prices import NO_PRICE, EditedRate, Price, PriceColumn, PriceList, ProductList, RowReference
from designer.model.product_size import ProductKind, ProductSize
from designer.model.project_data.part_kinds import MIRRORING, named_cost_kind, spelled_kind
from designer.planning.network.host_ports import node_port_mbit
from designer.planning.sizing.distance import known_distance_km

ODD_RATIO = 5
"""A price that is this many times higher or lower than the rates is hardly plausible."""
_NO_LIST = ListIndex((), 1, lambda _row: 0.0)


class PartCost(Struct, frozen=True):
    """The cost of one part of the bill over ``years``.

    ``price`` holds the known cells of one unit: the ``typed`` ones, and then those of the ``listing`` in the firm's
    price list. ``estimate`` holds the other cells, and is None where nothing is estimated.

    ``kind`` is the kind of estimate that suits the part, even if all is typed; a lump sum has none.
    """

    part: BomItem
    years: int
    price: Price = NO_PRICE
    estimate: PriceEstimate | None = None
    kind: EstimateKind | None = None
    typed: Price = NO_PRICE
    listing: PartListing = NOT_LISTED

    @property
    def unlisted_text(self) -> Message | None:
        """Say that the price list has no such size, unless a typed price has settled that."""
        return None if self.price.is_entered else self.listing.unlisted_text

    @property
    def lacks_row_price(self) -> bool:
        """Whether it is a named cost that no total counts, because its row is gone or gives no price."""
        return self.part.list_row is not None and not self.price.is_entered and self.estimate is None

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
        """Return the amount for one unit, whether known or estimated."""
        known = self.price.cell(column)
        if known is not None:
            return known
        return self.estimate.cell(column) if self.estimate else 0.0

    def is_estimated(self, column: PriceColumn) -> bool:
        return self.estimate is not None and self.estimate.cell(column) > 0

    def as_ordered(self) -> PartCost:
        """Return this cost with its count and prices in the packs that the list sells. The amounts stay the same."""
        pack_size = self.listing.pack_size
        if pack_size == 1:
            return self
        [licence] = self.listing.components
        title = pack_title(licence.component.model, pack_size)
        estimate = self.estimate
        if estimate is not None:
            estimate = replace(estimate, once=estimate.once * pack_size, yearly=estimate.yearly * pack_size)
        return replace(
            self,
            part=replace(self.part, title=title, count=self.part.count // pack_size),
            price=scaled_price(self.price, pack_size),
            estimate=estimate,
            typed=scaled_price(self.typed, pack_size),
        )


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
        distance_km = 0
        self.price_list = _NO_LIST
        from_list = None
        if prices.product_list is not None:
            distance_km = known_distance_km(design) or 0
            terms = _ListTerms(
                self.currency, self.years, prices.exchange_rate, prices.rates, distance_km, node_port_mbit(design)
            )
            self.price_list, from_list = _read_list(prices.product_list, terms)
        quotations = [] if self.lacks_exchange_rate else [(item.kind, item.price) for item in prices.items]
        self.known_prices = KnownPrices(quotations, self._rates, self._per_euro, self.years, base=from_list)
        self._products = _ProductCosts(self.known_prices, self._rates, distance_km, self.years)

    def cost_of(self, part: BomItem) -> PartCost:
        if part.list_row is not None:
            return self._cost_from_row(part, part.list_row)
        listing = self._listing_of(part)
        if listing.pack_size > 1:
            part = replace(part, count=ceil(part.count / listing.pack_size) * listing.pack_size)
        typed = self._typed_price(part, listing)
        price = typed
        if listing.rows and not listing.is_rough:
            price = typed.filled_from(listing.price)
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        return PartCost(
            part,
            self.years,
            price,
            estimate=self.estimate(part, price, listing),
            kind=plain.kind if plain else None,
            typed=typed,
            listing=listing,
        )

    def row_amount(self, row: ListRow) -> float:
        """Return what one product of the list costs over the period, with its empty cells estimated."""
        return self._products.row_amount(row)

    def estimate(self, part: BomItem, price: Price, listing: PartListing = NOT_LISTED) -> PriceEstimate | None:
        """Estimate the cells that the price leaves empty."""
        columns = [column for column in PriceColumn if price.cell(column) is None]
        plain = plain_estimate(part.kind, self._rates, part.protected_vms)
        if not columns or plain is None:
            return None

        both_cells = self._both_cells(part, plain, price, listing)
        once = both_cells.once if PriceColumn.ONCE in columns else 0.0
        yearly = both_cells.yearly if PriceColumn.YEARLY in columns else 0.0
        is_fully_known = price.is_entered and not (once or yearly)
        return None if is_fully_known else replace(plain, once=once, yearly=yearly)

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

    def _listing_of(self, part: BomItem) -> PartListing:
        """Return the rows of the price list that price the part.

        A licence's price is typed for two-core packs. So a larger pack is used only if its row fills a cell that the
        typed price leaves empty.
        """
        listing = self.price_list.listing_of(part)
        if listing.pack_size == 1:
            return listing
        typed = self._typed_price(part, listing)
        if typed.is_entered and typed.filled_from(listing.price) == typed:
            return self.price_list.listing_of(part, with_packs=False)
        return listing

    def _cost_from_row(self, part: BomItem, reference: RowReference) -> PartCost:
        """Price a named cost from its row. No rate estimates it, so without the row it has only what is typed."""
        typed = part.own_price
        product_list = self._prices.product_list
        product = product_list.other_product(reference) if product_list else None
        if product_list is None or product is None:
            return PartCost(part, self.years, typed, typed=typed)
        if str(part.title) == reference.cost_name:  # a later edition may have renamed the row
            part = replace(part, title=as_message(product.name))
        row = other_row(product, product_list, self.currency, self._prices.exchange_rate)
        cost = PartCost(part, self.years, typed, typed=typed, listing=PartListing(other_row=row))
        if not row.is_rough:
            return replace(cost, price=typed.filled_from(row.price))
        once = row.price.once if typed.once is None else None
        yearly = row.price.yearly if typed.yearly is None else None
        if not (once or yearly):
            return cost
        estimate = PriceEstimate(EstimateKind.OTHER_COSTS, once or 0.0, yearly or 0.0)
        return replace(cost, estimate=estimate, kind=estimate.kind)

    def _typed_price(self, part: BomItem, listing: PartListing) -> Price:
        """Return the price that was typed for the part.

        One that came with a template was typed for another client, so it keeps only the cells that the list lacks.
        """
        if part.own_price.is_entered:
            return part.own_price
        price = self._prices.price_of(part.kind)
        if not listing.rows or not self._prices.is_from_template(part.kind):
            return price
        listed = listing.price
        return Price(
            once=price.once if listed.once is None else None, yearly=price.yearly if listed.yearly is None else None
        )

    def _both_cells(self, part: BomItem, plain: PriceEstimate, price: Price, listing: PartListing) -> PriceEstimate:
        """Estimate the part from its own rows in the price list, or else from the known prices of similar parts."""
        known_cells = NO_PRICE if self.lacks_exchange_rate else price
        from_similar = self.known_prices.estimate(part.kind, plain, known_cells)
        if not self._is_sum_of_products(part, plain, listing):
            return from_similar

        from_rows = self._sum_of_products(plain, listing)
        # Support that the list does not give follows a known purchase, as that of any other part does.
        if known_cells.once is not None and listing.price.yearly is None:
            return replace(from_rows, yearly=from_similar.yearly)
        return from_rows

    def _is_sum_of_products(self, part: BomItem, plain: PriceEstimate, listing: PartListing) -> bool:
        """Whether the estimate starts from the part's own rows, as for a listed server with unlisted drives."""
        if not listing.priced_count or self.lacks_exchange_rate:
            return False
        is_wholly_priced = listing.priced_count == len(listing.components)
        # A typed quotation for a whole server with drives says more than our estimate of the missing product.
        return is_wholly_priced or not self.known_prices.has_own_purchase(part.kind, plain.kind)

    def _sum_of_products(self, plain: PriceEstimate, listing: PartListing) -> PriceEstimate:
        once = yearly = 0.0
        for listed in listing.components:
            cells = self._products.cells(listed.component.size, listed.row)
            once += listed.component.count * cells.once
            yearly += listed.component.count * cells.yearly
        return PriceEstimate(plain.kind, once, yearly)


class _ProductCosts(Struct, frozen=True):
    """Computes what one product of the price list costs, estimating its empty cells.

    Choosing a product uses it with the list's prices alone, and the bill with all known prices.
    """

    known_prices: KnownPrices
    rates: Rates
    distance_km: int
    years: int

    def row_amount(self, row: ListRow) -> float:
        return self.cells(row.product.size, row).over(self.years)

    def cells(self, size: ProductSize, row: ListRow | None) -> PriceEstimate:
        """Return both cells of one product: those of its row, and estimates for the rest."""
        price = row.price if row else NO_PRICE
        part_kind = bare_part_kind(size, row.product.name if row else "", self.distance_km)
        plain = plain_estimate(part_kind, self.rates)
        assert plain is not None
        if price.once is not None and price.yearly is not None:
            return PriceEstimate(plain.kind, price.once, price.yearly)
        estimate = self.known_prices.estimate(part_kind, plain, price)
        once = estimate.once if price.once is None else price.once
        return PriceEstimate(plain.kind, once, estimate.yearly if price.yearly is None else price.yearly)


class _ListTerms(Struct, frozen=True):
    """All of a project and a design that the prices of the list depend on."""

    currency: str
    years: int
    typed_per_euro: float | None
    rates: tuple[EditedRate, ...]
    distance_km: int
    node_port_mbit: int


@memoize(same=is_)
def _read_list(product_list: ProductList, terms: _ListTerms) -> tuple[ListIndex, KnownPrices]:
    """Return the index of the price list's rows, and their prices as the basis for estimates.

    Without an exchange rate, the rows give no such basis.
    """
    rows = list_rows(product_list, terms.currency, terms.typed_per_euro)
    rates_only = PriceList(rates=terms.rates, exchange_rate=terms.typed_per_euro)
    per_euro = exchange_rate(terms.currency, rates_only)
    known = []
    for row in () if per_euro is None else rows:
        size = row.product.size
        # A switch for out-of-band management says nothing about the price of one for the nodes.
        is_too_slow = size.kind is ProductKind.SWITCH and 0 < size.rate_mbit < terms.node_port_mbit
        if row.price.is_entered and not is_too_slow:
            known.append((bare_part_kind(size, row.product.name, terms.distance_km), row.price))
    # A plain array with built-in replication is a known price of an active-active one too.
    if per_euro is not None:
        can_mirror = arrays_by_use(rows)[ProductKind.ACTIVE_ACTIVE_ARRAY]
        plain = [row for row in can_mirror if row.product.size.kind is ProductKind.ARRAY]
        known += [(spelled_kind(bare_part_kind(row.product.size, "", 0), MIRRORING), row.price) for row in plain]
    rates = rates_of(rates_only)
    known_prices = KnownPrices(known, rates, per_euro or 1.0, terms.years)
    products = _ProductCosts(known_prices, rates, terms.distance_km, terms.years)
    return ListIndex(rows, terms.years, products.row_amount), known_prices


def part_costs(design: Design, prices: PriceList) -> tuple[PartCost, ...]:
    """Return all that is paid for. A lump sum, such as a box, has no estimate, and so counts only with a price."""
    pricing = Pricing(design, prices)
    costs = (pricing.cost_of(part) for part in billed_parts(design, prices) if not part.is_replaced)
    return tuple(cost for cost in costs if cost.price.is_entered or cost.estimate is not None)


def billed_parts(design: Design, prices: PriceList) -> Iterator[BomItem]:
    """Yield everything that can have a price. Today has none."""
    if design.is_today:
        return
    yield from (*parts_of(design), *box_parts(design))
    for owner, named in (("", prices.named_costs), (design.id, design.cluster.costs.named_costs)):
        for at, cost in enumerate(named):
            title = as_message(cost.name)
            is_replaced = is_replaced_by_repositories(design, cost.name)
            yield BomItem(
                named_cost_kind(owner, at),
                PartGroup.OTHER,
                title,
                cost.count,
                own_price=cost.price,
                is_replaced=is_replaced,
                list_row=cost.list_row,
            )


def cost_terms(design: Design, prices: PriceList) -> tuple[str, int]:
    """Return the currency, and the years for which annual costs are counted."""
    own = design.cluster.costs
    return own.currency if prices.currency is None else prices.currency, prices.years or own.years
