"""Take the older forms of prices out of a file's dictionary, since today's model has no fields for them."""

from typing import Any

from msgspec import Struct

from designer.model.design import Design
from designer.model.prices import MOST_PRICE, Price, PriceList
from designer.persistence.migrations.malformed import objects_in

_PRICED_COLLECTIONS = ("nodes", "arrays", "switches", "replication_links", "network_links")


class StoredPrices(Struct, frozen=True):
    """What a design stored: the prices of its ``elements`` by id, and its sums for ``licences`` and ``other`` costs."""

    elements: dict[str, Price] = {}
    licences: float | None = None
    other: float | None = None


class OlderPrices(Struct, frozen=True):
    """The older forms in a project, or in one of its baselines.

    ``stored`` is by the design's id, and lacks the designs that store nothing. ``carried_from`` gives, by the kind of
    each carried price, the kind that it was typed for. ``outside_bill`` names products, such as ``switch``, and their
    columns, such as ``server/yearly``.
    """

    stored: dict[str, StoredPrices] = {}
    carried_from: dict[str, str] = {}
    outside_bill: frozenset[str] = frozenset()

    def stored_in(self, design: Design) -> StoredPrices:
        return self.stored.get(design.id, StoredPrices())


class PricedDesigns(Struct, frozen=True):
    """The variants of a project or of a baseline, with all that prices them."""

    designs: tuple[Design, ...]
    prices: PriceList
    older: OlderPrices


def take_older_prices(document: dict[str, Any]) -> dict[str, OlderPrices]:
    """Remove the older forms, and return them by the id of their baseline. The project's own have an empty id.

    A malformed value stays in the document, so that validation names its place.
    """
    older = {"": _take_from(document, _object_in(document, "prices"))}
    for baseline in objects_in(document, "kept_baselines"):
        prices = _object_in(_object_in(baseline, "issued"), "prices")
        older[str(baseline.get("id"))] = _take_from(baseline, prices)
    return older


def take_carried_marks(typed_prices: list[dict[str, Any]]) -> dict[str, str]:
    """Remove the marks of carried prices, and return the kind that each price was typed for."""
    carried_from = {}
    for item in typed_prices:
        if isinstance(item.get("carried_from"), str | None):
            former_kind = item.pop("carried_from", None)
            if former_kind:
                carried_from[str(item.get("kind"))] = former_kind
    return carried_from


def _take_from(holder: dict[str, Any], prices: dict[str, Any]) -> OlderPrices:
    stored = {}
    for design in objects_in(holder, "designs"):
        stored_prices = _take_stored_prices(design)
        if stored_prices != StoredPrices():
            stored[str(design.get("id"))] = stored_prices
    outside_bill = prices.pop("outside_bill") if isinstance(prices.get("outside_bill"), list) else []
    return OlderPrices(stored, take_carried_marks(objects_in(prices, "items")), frozenset(map(str, outside_bill)))


def _take_stored_prices(design: dict[str, Any]) -> StoredPrices:
    elements = {}
    for collection in _PRICED_COLLECTIONS:
        for element in objects_in(design, collection):
            price = Price(once=_take_amount(element, "cost"), yearly=_take_amount(element, "cost_per_year"))
            if price.is_entered:
                elements[str(element.get("id"))] = price
    costs = _object_in(_object_in(design, "cluster"), "costs")
    return StoredPrices(elements, _take_amount(costs, "licences"), _take_amount(costs, "other"))


def _object_in(holder: dict[str, Any], key: str) -> dict[str, Any]:
    value = holder.get(key)
    return value if isinstance(value, dict) else {}


def _take_amount(holder: dict[str, Any], key: str) -> float | None:
    amount = holder.get(key)
    if amount is None:
        holder.pop(key, None)
    elif type(amount) in (int, float) and 0 <= amount <= MOST_PRICE:
        return float(holder.pop(key))
    return None
