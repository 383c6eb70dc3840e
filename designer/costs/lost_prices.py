"""Find the parts whose typed price was for another size, and which therefore have no amount in the bill."""

from collections.abc import Iterator

from designer.costs.bill import cost_terms, unit_price
from designer.costs.estimates import Estimator, Quotation
from designer.costs.kind_texts import is_same_product
from designer.costs.parts import BomItem, PartGroup, parts_of
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.project import Project


def quoted_in_other_size(design: Design, prices: PriceList) -> Iterator[tuple[BomItem, Quotation]]:
    """Yield each part without a price, with the most similar quotation for the same product, if there is one."""
    for part in parts_of(design):
        if unit_price(part, prices).is_entered:
            continue
        alike = tuple(item for item in prices.items if is_same_product(item.kind, part.kind))
        estimate = Estimator(prices.evolve(items=alike), *cost_terms(design, prices)).estimate(part)
        if estimate is not None and estimate.quotation is not None:
            yield part, estimate.quotation


def parts_losing_price(before: Project, after: Project, design_id: str) -> Iterator[BomItem]:
    """Yield the parts of a design that have a typed price before an edit, and none after it."""
    former_parts = parts_of(before.design(design_id))
    former_kinds = {part.kind for part in former_parts}
    priced = [part for part in former_parts if unit_price(part, before.prices).is_entered]
    for part in parts_of(after.design(design_id)):
        if unit_price(part, after.prices).is_entered:
            continue
        predecessors = [former for former in priced if is_same_product(former.kind, part.kind)]
        if part.group is PartGroup.LICENCES:
            # A licence belongs to no element: a new edition takes the place of the old one.
            had_price = bool(predecessors) and part.kind not in former_kinds
        else:
            had_price = any(set(former.subjects) & set(part.subjects) for former in predecessors)
        if had_price:
            yield part
