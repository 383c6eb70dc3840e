"""Read and write the prices that files before format 8, and scripts, store in a design.

A node, an array and a switch store a ``cost``, and a link a ``cost_per_year`` too. The cost settings store one sum for
all ``licences``, and one for ``other`` costs. ``designer.costs.older_prices`` explains how they count. This module is
its lower half, for the edits, which cannot import ``costs``.
"""

from msgspec import Struct

from designer.model.array import Array
from designer.model.design import Design
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.prices import NO_PRICE, Price
from designer.model.switch import Switch

STORED_PRICE_FIELDS = frozenset({"cost", "cost_per_year"})
"""The fields of elements that hold a price. They change no result but the costs."""

_Priced = Node | Array | Switch | ReplicationLink | NetworkLink
_PRICED_COLLECTIONS = ("nodes", "arrays", "switches", "replication_links", "network_links")


def stored_price(element: _Priced) -> Price:
    yearly = element.cost_per_year if isinstance(element, ReplicationLink | NetworkLink) else None
    if element.cost is None and yearly is None:
        return NO_PRICE
    return Price(once=element.cost, yearly=yearly)


def stores_element_prices(design: Design) -> bool:
    return any(stored_price(element).is_entered for element in _priced_elements(design))


def stores_amounts(design: Design) -> bool:
    """Whether the design stores a price above 0, which has a currency."""
    prices = [licence_sum(design), other_costs_sum(design), *map(stored_price, _priced_elements(design))]
    return any(price.once or price.yearly for price in prices)


def licence_sum(design: Design) -> Price:
    return Price(once=design.cluster.costs.licences)


def other_costs_sum(design: Design) -> Price:
    return Price(once=design.cluster.costs.other)


class StoredPrice(Struct, frozen=True):
    """Where a design stores a price: on these ``elements``, or in the cost setting of this name."""

    design: str
    elements: tuple[str, ...] = ()
    setting: str | None = None

    @property
    def is_licence_sum(self) -> bool:
        return self.setting == "licences"

    def cleared(self, design: Design) -> Design:
        return self.replaced_by(NO_PRICE, design)

    def replaced_by(self, typed: Price, design: Design) -> Design:
        """Return the design without this stored price, so that the ``typed`` one counts.

        A sum for all licences belongs to one design, so it takes the typed amount instead.
        """
        if self.setting is not None:
            costs = design.cluster.costs.evolve(**{self.setting: typed.once if self.is_licence_sum else None})
            return design.evolve(cluster=design.cluster.evolve(costs=costs))

        collections = {}
        for name in _PRICED_COLLECTIONS:
            elements = getattr(design, name)
            collections[name] = tuple(self._without_price(element) for element in elements)
        return design.evolve(**collections)

    def _without_price(self, element: _Priced) -> _Priced:
        if element.id not in self.elements:
            return element
        return element.evolve(**dict.fromkeys(STORED_PRICE_FIELDS & type(element).model_fields.keys()))


def _priced_elements(design: Design) -> tuple[_Priced, ...]:
    return (*design.nodes, *design.arrays, *design.switches, *design.replication_links, *design.network_links)
