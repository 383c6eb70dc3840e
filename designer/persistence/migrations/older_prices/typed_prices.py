"""Choose one typed price for each kind of part that had older prices.

The typed price is the lowest that any such part had. If two servers stored 9,000 and two equal ones 9,500, it is 9,000,
and ``named_costs`` adds twice 500. What needed no price is typed as 0.

Equal parts share their price today. So one that had none takes that of the others, and its variant's bill grows by it.
"""

from collections.abc import Sequence

from designer.base.grouping import group_by
from designer.costs.parts import listed_parts
from designer.costs.pricing import cost_terms
from designer.model.prices import Price, PriceColumn, PriceList
from designer.persistence.migrations.older_prices.forms import PricedDesigns
from designer.persistence.migrations.older_prices.old_bill import OlderPart, split_by_stored_price


def common_prices(priced: PricedDesigns, parts: Sequence[OlderPart], preferred: dict[str, Price]) -> dict[str, Price]:
    """Return the prices to type, by kind. A ``preferred`` price is taken where no part had a lower one."""
    outside_bill = priced.older.outside_bill
    currencies = {cost_terms(design, priced.prices)[0] for design in priced.designs} - {""}
    prices = {}
    for kind, alike in group_by(parts, lambda older: older.part.kind).items():
        cells = {}
        for column in PriceColumn:
            if not any(_needs_typing(older, column, outside_bill) for older in alike):
                continue
            preferred_cell = preferred[kind].cell(column) if kind in preferred else None
            cells[column.value] = _common_cell(alike, column, outside_bill, preferred_cell)
            # A typed amount would count in each variant's own currency.
            if len(currencies) > 1 and any(older.stored.is_entered for older in alike):
                cells[column.value] = 0.0
        if cells:
            prices[kind] = alike[0].cost.typed.evolve(**cells)
    return prices


def counted_cell(older: OlderPart, column: PriceColumn, outside_bill: frozenset[str]) -> float | None:
    """Return what one unit counted in this column; None if that was an estimate."""
    known = older.price.cell(column)
    if known is not None:
        return known
    if _is_closed(older, column, outside_bill):
        return 0.0
    return 0.0 if older.price.is_entered and not older.cost.is_estimated(column) else None


def is_outside_bill(older: OlderPart, outside_bill: frozenset[str]) -> bool:
    return not older.price.is_entered and older.product in outside_bill


def with_unused_prices(priced: PricedDesigns, parts: Sequence[OlderPart], prices: PriceList) -> PriceList:
    """Keep the older prices that no bill counts, as typed prices of parts that no variant orders."""
    used_kinds = {older.part.kind for older in parts} | {older.typed_kind for older in parts}
    for kind, former_kind in priced.older.carried_from.items():
        price = prices.price_of(kind)
        former_price = prices.price_of(former_kind)
        is_former_free = not former_price.is_entered and former_kind not in used_kinds
        if kind not in used_kinds and (is_former_free or former_price == price):
            prices = prices.with_price(kind, Price()).with_price(former_kind, price)

    for design in priced.designs:
        for owned in listed_parts(design):
            for part, price in split_by_stored_price(owned, priced.older.stored_in(design)):
                if price.is_entered and part.kind not in used_kinds and not prices.price_of(part.kind).is_entered:
                    prices = prices.with_price(part.kind, price)
    return prices


def _is_closed(older: OlderPart, column: PriceColumn, outside_bill: frozenset[str]) -> bool:
    """Whether the cell counted as 0 if it was empty."""
    if older.stored.is_entered or is_outside_bill(older, outside_bill):
        return True
    return older.price.is_entered and older.column_name(column) in outside_bill


def _needs_typing(older: OlderPart, column: PriceColumn, outside_bill: frozenset[str]) -> bool:
    """Whether the cell would count differently today, unless it is typed."""
    if older.is_in_sum or is_outside_bill(older, outside_bill):
        return True
    if older.price.cell(column) is not None:
        is_unsized = older.typed_kind != older.part.kind and older.cost.typed.cell(column) is not None
        return older.stored.is_entered or is_unsized
    would_be_filled = column in older.rated_columns or older.cost.cell(column) > 0
    return would_be_filled and _is_closed(older, column, outside_bill)


def _common_cell(
    alike: Sequence[OlderPart], column: PriceColumn, outside_bill: frozenset[str], preferred: float | None
) -> float:
    cells = [(older, counted_cell(older, column, outside_bill)) for older in alike]
    lowest = min(cell for _, cell in cells if cell is not None)
    if preferred is not None and preferred <= lowest:
        return preferred
    # Nobody typed a share of a sum for licences. It is used only where 0 would make another variant's licences free.
    is_only_a_share = all(older.is_in_sum for older, cell in cells if cell == lowest)
    is_any_estimated = any(cell is None for _, cell in cells)
    return 0.0 if is_only_a_share and not is_any_estimated else lowest
