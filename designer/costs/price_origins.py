"""Say in a few words where the amounts in a row of the price table come from."""

from designer.base.texts import Message, msg, msg_in, with_commas
from designer.base.units import capacity_text
from designer.costs.kind_texts import quoted_details
from designer.costs.price_rows import PriceRow
from designer.costs.short_names import server_size_text
from designer.costs.specifications import ArraySpec, ServerSpec, specification_of
from designer.model.prices import PriceColumn, PriceList

_ESTIMATED = msg("estimated")


def origin_text(row: PriceRow, prices: PriceList) -> Message:
    """``typed``, or where the two cells differ ``price list · SRV-32L; per year: estimated``."""
    once = _cell_origin(row, PriceColumn.ONCE, prices)
    yearly = _cell_origin(row, PriceColumn.YEARLY, prices)
    if once and yearly and once != yearly:
        origin = msg("{origin}; per year: {yearly}", origin=once, yearly=yearly)
    else:
        origin = once or yearly or msg("no price yet")
    return with_commas(msg("not listed"), origin) if row.listing.lacks_size else origin


def _cell_origin(row: PriceRow, column: PriceColumn, prices: PriceList) -> Message | None:
    """Return None for a cell without an amount."""
    if row.price.cell(column) is not None:
        return msg("from a template") if prices.is_from_template(row.kind) else msg_in("origin of a price", "typed")
    if row.listed_price.cell(column) is not None:
        return _list_origin(row)
    if row.estimate is None or not row.estimate.cell(column):
        return None
    if row.listing.is_rough and row.listing.price.cell(column) is not None:
        return with_commas(_list_origin(row), msg("converted at an assumed rate"))
    return _estimate_origin(row, prices)


def _list_origin(row: PriceRow) -> Message:
    number = row.listing.part_number
    origin = msg("price list · {number}", number=number) if number else msg("price list")
    if row.listing.pack_size == 1:
        return origin
    [licence] = row.listing.rows
    return with_commas(origin, msg("bought in {cores}-core packs", cores=licence.product.size.cores))


def _estimate_origin(row: PriceRow, prices: PriceList) -> Message:
    has_known_cell = row.price.is_entered or row.listed_price.is_entered or row.listing.priced_count > 0
    if row.followed_kind is None or has_known_cell:
        return _ESTIMATED
    if prices.price_of(row.followed_kind).is_entered:
        return msg("from your price for {details}", details=_followed_details(row.followed_kind, row.kind))
    return _ESTIMATED if row.listing.lacks_size else msg("estimated from the price list")


def _followed_details(followed_kind: str, kind: str) -> tuple[Message | str, ...]:
    """A server or an array is known by the size in its row's name."""
    spec = specification_of(followed_kind)
    if isinstance(spec, ArraySpec):
        return (capacity_text(spec.capacity_gib),)
    if isinstance(spec, ServerSpec):
        return (server_size_text(spec),)
    return quoted_details(followed_kind, kind)
