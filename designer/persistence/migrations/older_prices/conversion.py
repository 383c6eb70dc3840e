"""Say the older prices of a project, or of one of its baselines, in today's forms."""

from msgspec import Struct

from designer.base.texts import Message, with_aside
from designer.model.design import Design
from designer.model.prices import NO_PRICE, Price, PriceList
from designer.persistence.migrations.older_prices.forms import OlderPrices, PricedDesigns
from designer.persistence.migrations.older_prices.named_costs import (
    OTHER_KIND,
    AddedCost,
    borrowed_price_remarks,
    carried_link_costs,
    carried_price_remarks,
    left_out_remarks,
    lump_sums,
    surcharges,
)
from designer.persistence.migrations.older_prices.old_bill import is_unsized, older_parts
from designer.persistence.migrations.older_prices.typed_prices import common_prices, with_unused_prices


class ConvertedPrices(Struct, frozen=True):
    """The converted designs and prices, and what was added to them."""

    designs: tuple[Design, ...]
    prices: PriceList
    typed: dict[str, Price] = {}
    shared_costs: tuple[AddedCost, ...] = ()
    variants_costs: tuple[AddedCost, ...] = ()
    left_out: tuple[Message, ...] = ()
    """The remarks on parts that count as 0 although nobody priced them."""

    @property
    def cost_names(self) -> list[Message]:
        return [cost.name for cost in (*self.shared_costs, *self.variants_costs)]


def convert(priced: PricedDesigns, present: ConvertedPrices | None = None) -> ConvertedPrices:
    """Convert the prices. A baseline follows the ``present`` project where it can.

    A variant that has not changed since the baseline then gets the same named costs in both, so no change is reported.
    """
    has_older_kinds = any(item.kind == OTHER_KIND or is_unsized(item.kind) for item in priced.prices.items)
    if priced.older == OlderPrices() and not has_older_kinds:
        return ConvertedPrices(priced.designs, priced.prices)

    parts_by_design = {design.id: older_parts(priced, design) for design in priced.designs}
    all_parts = [older for parts in parts_by_design.values() for older in parts]
    typed = common_prices(priced, all_parts, present.typed if present else {})

    # A sum that all variants have goes to the project, so that new variants have it too.
    sums = {design.id: list(lump_sums(priced, design, parts_by_design[design.id], typed)) for design in priced.designs}
    unshared_names = [cost.name for cost in present.variants_costs] if present else []
    everywhere = [cost for cost in next(iter(sums.values()), []) if all(cost in own for own in sums.values())]
    shared_costs = [cost for cost in everywhere if cost.name not in unshared_names]

    # That a product has no price is said for the whole project, unless some variant has one for it.
    priced_products = {older.product for older in all_parts if older.price.is_entered}
    remarks = list(left_out_remarks(priced, [older for older in all_parts if older.product not in priced_products]))
    left_out = [remark.name for remark in remarks]
    shared_costs += remarks
    shared_costs += carried_price_remarks(priced, all_parts)

    designs = []
    variants_costs = []
    for design in priced.designs:
        parts = parts_by_design[design.id]
        added = [*surcharges(priced, parts, typed), *carried_link_costs(priced, design)]
        added += [cost for cost in sums[design.id] if cost not in shared_costs]
        for remark in left_out_remarks(priced, [older for older in parts if older.product in priced_products]):
            added.append(remark)
            left_out.append(with_aside(remark.name, design.label))
        added += borrowed_price_remarks(priced, parts, typed)
        designs.append(_with_costs(design, added))
        variants_costs += added

    prices = priced.prices
    replaced_kinds = {older.typed_kind for older in all_parts if older.typed_kind != older.part.kind}
    for kind, price in (dict.fromkeys((OTHER_KIND, *replaced_kinds), NO_PRICE) | typed).items():
        prices = prices.with_price(kind, price)
    prices = with_unused_prices(priced, all_parts, prices)
    prices = prices.evolve(named_costs=(*prices.named_costs, *(cost.named_cost for cost in shared_costs)))
    return ConvertedPrices(tuple(designs), prices, typed, tuple(shared_costs), tuple(variants_costs), tuple(left_out))


def _with_costs(design: Design, added: list[AddedCost]) -> Design:
    if not added:
        return design
    costs = design.cluster.costs
    named_costs = (*costs.named_costs, *(cost.named_cost for cost in added))
    return design.evolve(cluster=design.cluster.evolve(costs=costs.evolve(named_costs=named_costs)))
