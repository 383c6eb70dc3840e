"""The models of the firm's price list that have replaced those of an issued version."""

from collections import defaultdict
from collections.abc import Iterator

from designer.base.texts import Message, msg
from designer.costs.pricing import part_costs
from designer.model.design import Design
from designer.model.prices import PriceList
from designer.model.product_size import ProductKind
from designer.report.versions.change_rows import change_row

_ARRAY_MODEL = msg("Array model")
_TITLES = {
    ProductKind.SERVER: msg("Server model"),
    ProductKind.DRIVE: msg("Drive model"),
    ProductKind.ARRAY: _ARRAY_MODEL,
    ProductKind.ACTIVE_ACTIVE_ARRAY: _ARRAY_MODEL,
    ProductKind.SWITCH: msg("Switch model"),
    ProductKind.FC_SWITCH: msg("Fibre Channel switch model"),
    ProductKind.REPOSITORY: msg("Repository model"),
}


def product_changes(before: Design, old_prices: PriceList, after: Design, new_prices: PriceList) -> Iterator[Message]:
    """Yield a row for each kind of equipment that both bills name, and name differently."""
    old = _listed_models(before, old_prices)
    new = _listed_models(after, new_prices)
    for title, models in new.items():
        is_listed_with_arrays = title == _ARRAY_MODEL and models <= {array.model for array in after.arrays}
        if title in old and old[title] != models and not is_listed_with_arrays:
            yield change_row(title, tuple(sorted(old[title])), tuple(sorted(models)))


def _listed_models(design: Design, prices: PriceList) -> dict[Message, set[str]]:
    """Return the names of the listed products in the design's bill, by the title of their row."""
    models = defaultdict(set)
    for cost in part_costs(design, prices):
        for row in cost.listing.rows:
            title = _TITLES.get(row.product.size.kind)
            name = row.product.name or row.product.part_number
            if title and name:
                models[title].add(name)
    return dict(models)
