"""The kinds of parts in a project, each with its price and its quantity in every design."""

from designer.base.record import record
from designer.base.texts import Message
from designer.costs.bill import billed_parts, is_to_check, listed_kind, unit_price
from designer.costs.kind_texts import former_text
from designer.costs.parts import BomItem, PartGroup
from designer.model.prices import Price, StoredPrice
from designer.model.project import Project


@record
class PriceRow:
    """One kind of part. ``counts`` are in design order.

    ``prices`` holds the different unit prices in use: one, unless designs store their own, as ``stored`` lists.
    ``to_check`` says what a price that is to be checked was entered for.
    """

    kind: str
    title: Message
    needs_price: bool
    counts: tuple[int, ...]
    prices: frozenset[Price]
    stored: tuple[StoredPrice, ...]
    to_check: Message | None = None

    @property
    def price(self) -> Price:
        """The unit price; the highest amounts where they differ."""
        return Price(
            once=max((price.once for price in self.prices if price.once is not None), default=None),
            yearly=max((price.yearly for price in self.prices if price.yearly is not None), default=None),
        )

    @property
    def is_licence_sum(self) -> bool:
        """Whether this is one design's sum for all its licences."""
        return any(place.setting == "licences" for place in self.stored)


def price_rows(project: Project) -> tuple[PriceRow, ...]:
    """Return the rows by group, and within a group in the order in which the designs use them."""
    parts = [(design.id, part) for design in project.designs for part in billed_parts(design, project.prices)]
    kinds: dict[str, list[tuple[str, BomItem]]] = {}
    for group in PartGroup:
        for design_id, part in parts:
            if part.group is group:
                kinds.setdefault(part.kind, []).append((design_id, part))
    return tuple(_row(project, uses) for uses in kinds.values())


def _row(project: Project, uses: list[tuple[str, BomItem]]) -> PriceRow:
    _, first = uses[0]
    has_mark = any(is_to_check(part, project.prices) for _, part in uses)
    former = project.prices.carried_from(listed_kind(first, project.prices)) if has_mark else None
    return PriceRow(
        first.kind,
        first.title,
        first.needs_price,
        tuple(sum(part.count for user, part in uses if user == design.id) for design in project.designs),
        frozenset(unit_price(part, project.prices) for _, part in uses),
        tuple(StoredPrice(user, part.subjects, part.setting) for user, part in uses if part.own_price.is_entered),
        former_text(former, first.kind) if former else None,
    )
