"""The named costs that hold what typed prices cannot say: surcharges, lump sums and remarks."""

from collections.abc import Iterator, Sequence

from msgspec import Struct

from designer.base.texts import ENGLISH, Message, msg
from designer.costs.bill import part_name
from designer.costs.materials import lines
from designer.model.design import Design
from designer.model.prices import MOST_COST_COUNT, MOST_COST_NAME_LENGTH, NO_PRICE, NamedCost, Price, PriceColumn
from designer.persistence.migrations.older_prices.forms import PricedDesigns
from designer.persistence.migrations.older_prices.old_bill import OlderPart
from designer.persistence.migrations.older_prices.typed_prices import counted_cell, is_outside_bill
from designer.resilience.evaluation.name_lists import abbreviated_list

OTHER_KIND = "other"
"""The kind under which one sum for the other costs of all variants was typed."""
_DIGITS = 6


class AddedCost(Struct, frozen=True):
    """A named cost whose name can still be translated."""

    name: Message
    price: Price
    count: int = 1

    @property
    def named_cost(self) -> NamedCost:
        name = ENGLISH.render(self.name)[:MOST_COST_NAME_LENGTH]
        if self.count <= MOST_COST_COUNT:
            return NamedCost(name=name, price=self.price, count=self.count)
        once, yearly = (self.count * (self.price.cell(column) or 0) for column in PriceColumn)
        return NamedCost(name=name, price=Price(once=once, yearly=yearly))


def surcharges(priced: PricedDesigns, parts: Sequence[OlderPart], typed: dict[str, Price]) -> Iterator[AddedCost]:
    """Yield what each of the parts cost beyond the price that is now ``typed`` for its kind."""
    for older in parts:
        common = typed.get(older.part.kind)
        if common is None or older.is_in_sum:
            continue
        # A price list may have sold licences in larger packs, and so more of them than a typed price orders.
        old_count = older.cost.part.count
        extra = {}
        for column in PriceColumn:
            counted = counted_cell(older, column, priced.older.outside_bill)
            typed_cell = common.cell(column)
            if counted is not None and typed_cell is not None:
                extra[column.value] = round(counted - typed_cell * older.part.count / old_count, _DIGITS) or None
        if any(extra.values()):
            yield AddedCost(_surcharge_name(older, common), Price(**extra), old_count)


def carried_link_costs(priced: PricedDesigns, design: Design) -> Iterator[AddedCost]:
    """Yield the prices stored on replication links that run over other links, and so are no part of the bill."""
    stored = priced.older.stored_in(design).elements
    billed_ids = {lot.example.id for lot in lines(design)}
    for link in design.replication_links:
        if link.id in stored and link.id not in billed_ids and not link.owned:
            yield AddedCost(msg("Price entered for “{name}”, which has no circuit", name=link.name), stored[link.id])


def lump_sums(
    priced: PricedDesigns, design: Design, parts: Sequence[OlderPart], typed: dict[str, Price]
) -> Iterator[AddedCost]:
    """Yield the design's sums for licences and for other costs. ``parts`` are its own."""
    stored = priced.older.stored_in(design)
    if stored.licences:
        by_unit = sum(older.part.count * typed[older.part.kind].over(0) for older in parts if older.is_in_sum)
        name = msg("Rest of the lump sum for licences") if by_unit else msg("Lump sum for licences")
        if rest := round(stored.licences - by_unit, _DIGITS):
            yield AddedCost(name, Price(once=rest))
    other = priced.prices.price_of(OTHER_KIND) if stored.other is None else Price(once=stored.other)
    if other.once or other.yearly:
        yield AddedCost(msg("Lump sum for other costs"), other)


def left_out_remarks(priced: PricedDesigns, parts: Sequence[OlderPart]) -> Iterator[AddedCost]:
    """Yield a cost of 0 that names the parts outside the bill, so that the client does not take them to be free."""
    left_out = [older for older in parts if is_outside_bill(older, priced.older.outside_bill)]
    if left_out:
        yield AddedCost(msg("Not priced, and counted as 0: {parts}", parts=_part_names(left_out)), Price(once=0))


def carried_price_remarks(priced: PricedDesigns, parts: Sequence[OlderPart]) -> Iterator[AddedCost]:
    """Yield a cost of 0 that names the parts whose price was marked to be checked."""
    carried_from = priced.older.carried_from
    carried = [older for older in parts if older.typed_kind in carried_from and not older.stored.is_entered]
    if carried:
        yield _to_be_checked(carried)


def borrowed_price_remarks(
    priced: PricedDesigns, parts: Sequence[OlderPart], typed: dict[str, Price]
) -> Iterator[AddedCost]:
    """Yield a cost of 0 that names the parts which were estimated, and now take the price of equal parts."""
    borrowing = []
    for older in parts:
        common = typed.get(older.part.kind, NO_PRICE)
        estimated = [column for column in PriceColumn if counted_cell(older, column, priced.older.outside_bill) is None]
        if any(common.cell(column) is not None for column in estimated):
            borrowing.append(older)
    if borrowing:
        yield _to_be_checked(borrowing)


def _to_be_checked(parts: Sequence[OlderPart]) -> AddedCost:
    return AddedCost(msg("Prices to be checked: {parts}", parts=_part_names(parts)), Price(once=0))


def _surcharge_name(older: OlderPart, common: Price) -> Message:
    design = older.design
    names = [design.name_of(subject) for subject in older.part.subjects if subject in design.by_id]
    parts = abbreviated_list(names or [older.part.title])
    if common.once or common.yearly:
        return msg("Surcharge for {parts}", parts=parts)
    return msg("Price of {parts}", parts=parts)


def _part_names(parts: Sequence[OlderPart]) -> tuple[Message, ...]:
    return tuple(dict.fromkeys(part_name(older.part) for older in parts))
