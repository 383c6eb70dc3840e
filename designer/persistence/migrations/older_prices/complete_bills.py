"""Keep complete the bills that an earlier release called complete.

Later releases ask for the prices of more parts. Up to schema 10, for example, a bill needed none for its switches.
Where such prices are all that a bill lacks, their products count as outside the bill, so that it keeps its
total. Up to schema 11, a purchase price also stood for the whole part, so its empty yearly cell is outside it too.
That holds for all variants, to keep them comparable.
"""

from designer.costs.parts import FABRIC, FCIP_GATEWAY, MEDIATOR, OWN_DISKS, WITNESS_LINK
from designer.model.design import Design
from designer.model.project import Project
from designer.persistence.migrations.older_prices.forms import PricedDesigns
from designer.persistence.migrations.older_prices.old_bill import older_parts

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


def outside_complete_bills(
    project: Project, present: PricedDesigns, earlier: dict[str, PricedDesigns], schema: int
) -> set[str]:
    """Return the products and columns outside the bills of a file of this ``schema``.

    ``present`` are the project's own designs and prices, and ``earlier`` those of its baselines, by id.
    """
    if schema > _LAST_SCHEMA_WITH_WHOLE_PRICES:
        return set()
    outside_bill = _outside_issued_bill(project, earlier)
    for design in present.designs:
        outside_bill |= _outside_complete_bill(present, design, schema)
    return outside_bill


def _outside_complete_bill(priced: PricedDesigns, design: Design, schema: int) -> set[str]:
    """Return the products and columns without a price, if the bill was complete without them."""
    if not priced.prices.items and design.id not in priced.older.stored:
        return set()
    optional = {product for product, last_schema in _OPTIONAL_UP_TO_SCHEMA.items() if schema <= last_schema}
    parts = older_parts(priced, design)
    with_price = [older for older in parts if older.price.is_entered]
    unpriced = {older.product for older in parts if not older.price.is_entered}
    if not with_price or not unpriced <= optional:
        return set()

    empty_columns = set()
    for older in with_price:
        for column in older.rated_columns:
            if older.price.cell(column) is None:
                empty_columns.add(older.column_name(column))
    return unpriced | empty_columns


def _outside_issued_bill(project: Project, earlier: dict[str, PricedDesigns]) -> set[str]:
    """Return what the latest version's bill lacked. It records its completeness even if the file was saved since."""
    for version in reversed(project.kept_baselines):
        issued = version.issued
        if issued is None or not version.belongs_to(project.designs, project.document.customer):
            continue
        design = version.issued_design
        if design is None or issued.cost is None or not issued.cost.is_complete:
            return set()
        return _outside_complete_bill(earlier[version.id], design, _FIRST_SCHEMA_WITH_VERSIONS)
    return set()
