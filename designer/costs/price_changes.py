"""A change of a typed price, and the project with its typed prices replaced."""

from msgspec import Struct

from designer.model.prices import Price, TypedPrice
from designer.model.project import Project


class PriceChange(Struct, frozen=True):
    """A new price for a kind of part, a box or a named cost."""

    kind: str
    price: Price


def with_price_items(project: Project, typed: dict[str, TypedPrice]) -> Project:
    """Replace all typed prices by these, which are given by kind. The project stays the very same if none differs."""
    items = tuple(item for _, item in sorted(typed.items()))
    if set(items) == set(project.prices.items):
        return project
    return project.evolve(prices=project.prices.evolve(items=items))
