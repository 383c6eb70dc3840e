"""Enter and read prices as the price table does."""

from designer.costs.bill import costs
from designer.costs.parts import parts_of
from designer.costs.price_rows import PriceRow, price_rows
from designer.editing.commands.prices import SetPrices
from designer.model.design import Design
from designer.model.prices import Price, PriceList
from designer.model.project import Project


def row(project: Project, kind: str) -> PriceRow:
    return next(found for found in price_rows(project) if found.kind.startswith(kind))


def enter(project: Project, kind: str, once: float | None, yearly: float | None = None) -> Project:
    found = row(project, kind)
    change = found.change_to(Price(once=once, yearly=yearly))
    return SetPrices((change,)).apply(project)


def prices_for(design: Design, by_start_of_kind: dict[str, Price]) -> PriceList:
    """Return a price for each of the design's parts whose kind starts with one of the keys, such as ``server``."""
    prices = PriceList()
    for part in parts_of(design):
        for start, price in by_start_of_kind.items():
            if part.kind.startswith(start):
                prices = prices.with_price(part.kind, price)
    return prices


def totals(project: Project) -> list[float]:
    return [costs(design, project.prices).total for design in project.designs]
