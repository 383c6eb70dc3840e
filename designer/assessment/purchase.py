"""What a design costs as far as its prices say, and which of two designs is certainly cheaper."""

from collections import Counter
from collections.abc import Iterable

from designer.base.record import record
from designer.costs.bill import billed_costs, cost_terms, unit_price
from designer.costs.parts import OPTIONAL_GROUPS, OTHER, PartGroup, parts_of
from designer.model.design import Design
from designer.model.prices import PriceList


@record
class UnpricedPart:
    """A kind of part without a price; a licence has the name of its ``product``."""

    group: PartGroup
    kind: str
    product: str


@record
class Purchase:
    """The ``total`` of the priced parts over ``years``, and the number of each unpriced part."""

    currency: str
    years: int
    total: int
    unpriced: Counter[UnpricedPart]
    is_cluster_priced: bool = True

    def saving(self, other: "Purchase") -> int:
        """Return by how much its total is lower. The prices of boxes alone decide nothing."""
        return other.total - self.total if self.is_cluster_priced or other.is_cluster_priced else 0

    def is_comparable(self, other: "Purchase") -> bool:
        """Whether the totals give the exact difference: parts that both have in equal number need no price."""
        return self._has_terms_of(other) and self.unpriced == other.unpriced

    def is_cheaper(self, other: "Purchase") -> bool:
        """Whether it costs less, whatever the missing prices are. No part is taken to be free."""
        is_no_dearer = self._has_terms_of(other) and self.saving(other) >= 0 and self.unpriced <= other.unpriced
        return is_no_dearer and (self.saving(other) > 0 or self.unpriced != other.unpriced)

    def surplus(self, other: "Purchase") -> set[UnpricedPart]:
        """Return the unpriced parts of which it has more."""
        return set(self.unpriced - other.unpriced)

    def lacks_prices_of(self, others: Iterable["Purchase"]) -> bool:
        """Whether its total omits servers, arrays, links or licences that another total includes or does not need."""
        return any(part.group not in OPTIONAL_GROUPS for other in others for part in self.surplus(other))

    def _has_terms_of(self, other: "Purchase") -> bool:
        return (self.currency, self.years) == (other.currency, other.years)


def purchase_of(design: Design, prices: PriceList) -> Purchase:
    unpriced = Counter[UnpricedPart]()
    for part in parts_of(design):
        if part.kind != OTHER and not unit_price(part, prices).is_entered:
            product = part.subjects[0] if part.group is PartGroup.LICENCES else ""
            unpriced[UnpricedPart(part.group, part.kind, product)] += part.count
    cost = billed_costs(design, prices)
    total, is_cluster_priced = (round(cost.total), cost.is_of_cluster) if cost else (0, False)
    return Purchase(*cost_terms(design, prices), total, unpriced, is_cluster_priced)
