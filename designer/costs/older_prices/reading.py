"""What is typed for a part, and what is left to estimate, in a project of any age."""

from designer.base.replace import replace
from designer.base.texts import Message
from designer.costs.kind_texts import former_text
from designer.costs.parts import OTHER, BomItem, licence_sum_kind, parts_of
from designer.costs.specifications import product_word
from designer.model.design import Design
from designer.model.prices import NO_PRICE, Price, PriceColumn, PriceList
from designer.model.stored_prices import StoredPrice


def typed_price(part: BomItem, prices: PriceList) -> Price:
    """Return the price of one unit, without any cell of the firm's price list."""
    if part.own_price.is_entered:
        return part.own_price
    return prices.price_of(typed_kind(part, prices))


def typed_kind(part: BomItem, prices: PriceList) -> str:
    """Return the kind under which the part's price is typed: its own, or else that of an earlier release."""
    if part.older_kind is None or any(item.kind == part.kind for item in prices.items):
        return part.kind
    return part.older_kind


def typed_quotations(prices: PriceList) -> dict[str, Price]:
    """Return the typed prices by the kind that each was quoted for."""
    quotations = {item.kind: item.price for item in prices.items if item.carried_from is None}
    for item in prices.items:
        if item.carried_from is not None:
            quotations.setdefault(item.carried_from, item.price)
    return quotations


def is_unconfirmed(kind: str, prices: PriceList) -> bool:
    """Whether the price of this kind was typed for another, and has not been confirmed since."""
    return prices.carried_from(kind) is not None


def is_to_check(part: BomItem, prices: PriceList) -> bool:
    return is_unconfirmed(typed_kind(part, prices), prices) and typed_price(part, prices).is_entered


def to_check_text(part: BomItem, prices: PriceList) -> Message | None:
    """Say what an unconfirmed price was typed for."""
    former_kind = prices.carried_from(typed_kind(part, prices))
    return former_text(former_kind, part.kind) if former_kind else None


def columns_to_estimate(part: BomItem, price: Price, prices: PriceList) -> list[PriceColumn] | None:
    """Return the empty cells of the price that the bill asks for. None means that the part needs no estimate at all."""
    if not price.is_entered and product_word(part.kind) in prices.outside_bill:
        return None
    empty_columns = [column for column in PriceColumn if price.cell(column) is None]
    if part.own_price.is_entered or not empty_columns:
        return None
    return [column for column in empty_columns if product_column(part, column) not in prices.outside_bill]


def product_column(part: BomItem, column: PriceColumn) -> str:
    """Spell one column of the part's product as ``PriceList.outside_bill`` does, such as ``server/yearly``."""
    return f"{product_word(part.kind)}/{column}"


def optional_parts(design: Design, prices: PriceList) -> list[BomItem]:
    """Return the parts that count only if they have a price."""
    if not prices.outside_bill:
        return []
    return [part for part in parts_of(design) if part.kind != OTHER and product_word(part.kind) in prices.outside_bill]


def without_optional_parts(prices: PriceList) -> PriceList:
    """Return the prices as a new project has them, in which every part needs one."""
    return prices.evolve(outside_bill=())


def stored_place(design: Design, part: BomItem) -> StoredPrice:
    """Return where the design stores the part's own price."""
    settings = {licence_sum_kind(design): "licences", OTHER: "other"}
    return StoredPrice(design.id, part.subjects, settings.get(part.kind))


def parts_without_stored_prices(design: Design) -> list[BomItem]:
    """Return the parts to estimate. A sum for all licences has no estimate, so they are listed by unit."""
    by_unit = StoredPrice(design.id, setting="licences").cleared(design)
    return [replace(part, own_price=NO_PRICE) for part in parts_of(by_unit)]
