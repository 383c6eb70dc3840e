"""Enter and read prices as the price table does."""

from designer.costs.bill import costs
from designer.costs.price_rows import PriceRow, price_rows
from designer.editing.commands.prices import SetPrices
from designer.model.prices import Price
from designer.model.project import Project


def row(project: Project, kind: str) -> PriceRow:
    return next(found for found in price_rows(project) if found.kind.startswith(kind))


def enter(project: Project, kind: str, once: float | None, yearly: float | None = None) -> Project:
    found = row(project, kind)
    change = found.change_to(Price(once=once, yearly=yearly))
    return SetPrices((change,)).apply(project)


def totals(project: Project) -> list[float]:
    return [costs(design, project.prices).total for design in project.designs]
