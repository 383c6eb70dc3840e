"""Keep complete the bills that an earlier release called complete.

Later releases ask for the prices of more parts. Up to schema 10, for example, a bill needed none for its switches.
Where such prices are all that a bill lacks, their products are recorded as outside the bill, so that it keeps its
total. Up to schema 11, a purchase price also stood for the whole part, so its empty yearly cell is recorded likewise.
That holds for all variants, to keep them comparable.

Unlike the other migrations, this one works on the project that has been read, since it needs its list of parts.
"""

from designer.costs.bill import costs, unpriced_parts
from designer.costs.estimates import plain_estimate
from designer.costs.older_prices.reading import product_column
from designer.costs.parts import FABRIC, FCIP_GATEWAY, MEDIATOR, OWN_DISKS, WITNESS_LINK
from designer.costs.pricing import part_costs
from designer.costs.rates import rates_of
from designer.costs.specifications import product_word
from designer.model.design import Design
from designer.model.prices import PriceColumn, PriceList
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline

_OPTIONAL_UP_TO_SCHEMA = {
    "licence": 7,
    "inter-switch-link": 8,
    OWN_DISKS: 9,
    "switch": 10,
    FABRIC: 10,
    MEDIATOR: 10,
    "witness": 10,
    WITNESS_LINK: 10,
    FCIP_GATEWAY: 11,
}
_FIRST_SCHEMA_WITH_VERSIONS = 10
_LAST_SCHEMA_WITH_WHOLE_PRICES = 11


def with_complete_bills_kept(project: Project, schema: int) -> Project:
    """Record the parts outside the bills of an older project. ``schema`` is that of the file that it was read from."""
    if schema > _LAST_SCHEMA_WITH_WHOLE_PRICES:
        return project
    products = _outside_issued_bill(project)
    for design in project.designs:
        products |= _outside_complete_bill(design, project.prices, schema)
    if not products:
        return project
    outside_bill = tuple(sorted(products))
    return project.evolve(
        prices=project.prices.evolve(outside_bill=outside_bill),
        kept_baselines=tuple(_with_outside_bill(baseline, outside_bill) for baseline in project.kept_baselines),
    )


def _outside_complete_bill(design: Design, prices: PriceList, schema: int) -> set[str]:
    """Return the products and columns without a price, if the bill was complete without them."""
    optional = {product for product, last_schema in _OPTIONAL_UP_TO_SCHEMA.items() if schema <= last_schema}
    if costs(design, prices) is None:
        return set()
    unpriced = {product_word(part.kind) for part in unpriced_parts(design, prices)}
    return unpriced | _empty_columns(design, prices) if unpriced <= optional else set()


def _empty_columns(design: Design, prices: PriceList) -> set[str]:
    """Return the columns that would now be estimated beside a typed price."""
    columns = set()
    for cost in part_costs(design, prices):
        plain = plain_estimate(cost.part.kind, rates_of(prices), cost.part.protected_vms)
        if plain is None or not cost.price.is_entered:
            continue
        for column in PriceColumn:
            if cost.price.cell(column) is None and plain.cell(column):
                columns.add(product_column(cost.part, column))
    return columns


def _outside_issued_bill(project: Project) -> set[str]:
    """The latest version records that its bill was complete, even if a later release has saved the file since."""
    for version in reversed(project.kept_baselines):
        issued = version.issued
        if issued is None or not version.belongs_to(project.designs, project.document.customer):
            continue
        design = version.issued_design
        if design is None or issued.cost is None or not issued.cost.is_complete:
            return set()
        return _outside_complete_bill(design, issued.prices, _FIRST_SCHEMA_WITH_VERSIONS)
    return set()


def _with_outside_bill(baseline: Baseline, outside_bill: tuple[str, ...]) -> Baseline:
    if baseline.issued is None:
        return baseline
    prices = baseline.issued.prices.evolve(outside_bill=outside_bill)
    return baseline.evolve(issued=baseline.issued.evolve(prices=prices))
