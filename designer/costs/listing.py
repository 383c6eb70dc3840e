"""Find the rows of the firm's price list that make up a part, and so its name, part number and price.

A row serves a part of exactly its size, whether sizing chose that size or the architect set it. Of several such rows,
the one that the design names wins, by a preset or a model, and otherwise the least costly. An active-active array
also serves as a plain one.

A backup repository is not sized from the list, and hardly ever has the size of a row. A larger row serves it too.
Windows Server licences are counted in two-core packs, and a pack of any size serves them, at its price for two cores.
"""

import re
from collections.abc import Callable, Iterator, Sequence
from functools import cache
from math import inf

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.lazy import cached_property
from designer.base.texts import Message, as_message, msg, with_aside, with_label
from designer.costs.bom_item import BomItem
from designer.costs.components import Component, components_of, edition_named
from designer.costs.list_rows import ListRow, OtherRow
from designer.model.array import ArrayFamily
from designer.model.array_names import family_named
from designer.model.prices import ListedProduct, OtherProduct, Price, PriceColumn
from designer.model.product_size import ARRAY_KINDS, ProductKind, ProductSize, can_stand_for
from designer.model.products import can_mirror

_CHOSEN_FROM_LIST = frozenset(ProductKind) - {ProductKind.CIRCUIT, ProductKind.LICENCE}
_LEAST_PACK_SAVING = 0.1
_WINDOWS_YEAR = re.compile(r"\b20\d\d\b")


class ListedComponent(Struct, frozen=True):
    """``row`` is None if the list has no such product."""

    component: Component
    row: ListRow | None

    @property
    def is_priced(self) -> bool:
        return self.row is not None and self.row.price.is_entered


class PartListing(Struct, frozen=True):
    """What the list has for one part. It ``lacks_size`` if such products are chosen there, and none is this one.

    A named cost has no components, but may have an ``other_row``.
    """

    components: tuple[ListedComponent, ...] = ()
    lacks_size: bool = False
    other_row: OtherRow | None = None

    @property
    def rows(self) -> tuple[ListRow, ...]:
        return tuple(listed.row for listed in self.components if listed.row)

    @property
    def products(self) -> tuple[ListedProduct | OtherProduct, ...]:
        if self.other_row:
            return (self.other_row.product,)
        return tuple(row.product for row in self.rows)

    @property
    def priced_count(self) -> int:
        """The number of components whose row has a price."""
        return sum(listed.is_priced for listed in self.components)

    @property
    def is_rough(self) -> bool:
        if self.other_row:
            return self.other_row.is_rough
        return any(row.is_rough for row in self.rows)

    @property
    def pack_size(self) -> int:
        """The units of the part that are sold together."""
        return max((row.pack_size for row in self.rows), default=1)

    @property
    def price(self) -> Price:
        """The sum of the rows. A cell is empty unless every component has it."""
        if self.other_row:
            return self.other_row.price
        return Price(once=self._sum(PriceColumn.ONCE), yearly=self._sum(PriceColumn.YEARLY))

    @property
    def name(self) -> str:
        """``Model 32L + 6 × NVMe 7.68 TB``; empty if no row has a name."""
        return " + ".join(self._counted("name"))

    @property
    def part_number(self) -> str:
        """``SRV-32L + 6 × NV-768``; empty if no row has one."""
        return " + ".join(self._counted("part_number"))

    @property
    def unlisted_text(self) -> Message | None:
        if not self.lacks_size:
            return None
        return msg("drives not in the price list") if self.components[0].row else msg("not in the price list")

    def is_name_of(self, title: Message) -> bool:
        """Whether the title is that of a named cost which was not renamed."""
        return self.other_row is not None and self.name == str(title)

    def named(self, title: Message) -> Message:
        """Put the name and the part number before the part's specification."""
        if self.is_name_of(title):
            if self.part_number:
                return with_aside(self.name, self.part_number)
            return as_message(self.name)
        if self.name and self.part_number:
            return msg("{name} ({number}): {title}", name=self.name, number=self.part_number, title=title)
        if label := self.name or self.part_number:
            return with_label(label, title)
        return title

    def _sum(self, column: PriceColumn) -> float | None:
        total = 0.0
        for listed in self.components:
            amount = listed.row.price.cell(column) if listed.row else None
            if amount is None:
                return None
            total += listed.component.count * amount
        if not self.components:
            return None
        return round(total * self.pack_size, 2) / self.pack_size

    def _counted(self, field: str) -> Iterator[str]:
        if self.other_row:
            yield getattr(self.other_row.product, field)
        for listed in self.components:
            text = getattr(listed.row.product, field) if listed.row else ""
            count = listed.component.count
            if text:
                yield text if count == 1 else f"{count} × {text}"


NOT_LISTED = PartListing()


class ListIndex:
    """The rows by their size. ``amount_of`` gives a row's cost over ``years``, with its empty cell estimated."""

    def __init__(self, rows: Sequence[ListRow], years: int, amount_of: Callable[[ListRow], float]) -> None:
        self._rows = rows
        self._years = years
        self._amount_of = cache(amount_of)
        self._by_size = group_by(rows, lambda row: row.product.size.key)
        self._arrays = arrays_by_use(rows)
        self._repositories = [row for row in rows if row.product.size.kind is ProductKind.REPOSITORY]
        licences = [row for row in rows if row.product.size.kind is ProductKind.LICENCE]
        self._licences = sorted(licences, key=lambda row: row.pack_size)
        self._chosen_kinds = {row.product.size.kind for row in rows} & _CHOSEN_FROM_LIST
        if self._arrays[ProductKind.ARRAY]:
            self._chosen_kinds |= set(ARRAY_KINDS)

    @cached_property
    def preferred_rows(self) -> list[ListRow]:
        """The least costly row of each size, and among arrays that of each product line."""
        rivals = group_by(self._rows, lambda row: (row.product.size, _family(row)))
        return [self._least_costly(rows) for rows in rivals.values()]

    def listing_of(self, part: BomItem, *, with_packs: bool = True) -> PartListing:
        """Without packs, only a licence of two cores serves."""
        if not self._by_size or part.owned:
            return NOT_LISTED
        components = tuple(
            ListedComponent(component, self._row_for(component, part.preset, with_packs=with_packs))
            for component in components_of(part)
        )
        unlisted_kinds = {listed.component.size.kind for listed in components if listed.row is None}
        return PartListing(components, lacks_size=bool(unlisted_kinds & self._chosen_kinds))

    def _row_for(self, component: Component, preset: str, *, with_packs: bool) -> ListRow | None:
        takes_any_pack = with_packs and component.size.kind is ProductKind.LICENCE
        candidates = self._licences if takes_any_pack else self._rows_of_size(component.size)
        suitable = [row for row in candidates if _suits(row, component)]
        if takes_any_pack:
            suitable = self._packs_worth_buying(suitable)
        picked = [row for row in suitable if preset and row.product.preset_name == preset]
        named = [row for row in suitable if component.model and row.product.name == component.model]
        return self._least_costly(picked or named or suitable) if suitable else None

    def _packs_worth_buying(self, licences: list[ListRow]) -> list[ListRow]:
        """A larger pack leaves cores unused, so it must be clearly cheaper for each than the smallest with a price."""
        priced = [row for row in licences if row.price.is_entered]
        if not priced:
            return licences
        smallest = self._least_costly([row for row in priced if row.pack_size == priced[0].pack_size])
        most_amount = (1 - _LEAST_PACK_SAVING) * self._amount_of(smallest)
        return [row for row in priced if row.pack_size == smallest.pack_size or self._amount_of(row) <= most_amount]

    def _least_costly(self, rows: Sequence[ListRow]) -> ListRow:
        """A row without any price is taken only if no other has one."""
        priced = [row for row in rows if row.price.is_entered]
        if len(priced) < 2:
            return (priced or rows)[0]
        # Estimating is slow in a long list. Of rows that lack the same cell, only the cheapest can win.
        alike = group_by(priced, lambda row: (row.product.size, row.price.once is None, row.price.yearly is None))
        finalists = [min(group, key=lambda row: row.price.over(self._years)) for group in alike.values()]
        return min(finalists, key=self._amount_of)

    def _rows_of_size(self, needed: ProductSize) -> Sequence[ListRow]:
        if needed.kind in ARRAY_KINDS:
            return [row for row in self._arrays[needed.kind] if row.product.size.capacity_gib == needed.capacity_gib]
        if needed.kind is not ProductKind.REPOSITORY:
            return self._by_size.get(needed.key, ())
        fitting = [row for row in self._repositories if row.product.size.capacity_gib >= needed.capacity_gib]
        smallest_gib = min((row.product.size.capacity_gib for row in fitting), default=0)
        smallest = [row for row in fitting if row.product.size.capacity_gib == smallest_gib]
        # A model whose price is on request is taken to cost less than any larger one.
        return fitting if any(row.price.is_entered for row in smallest) else smallest


def arrays_by_use(rows: Sequence[ListRow]) -> dict[ProductKind, list[ListRow]]:
    """Return the rows that can serve as a plain array, and those that can serve as an active-active one."""
    arrays = [(row, row.product.as_array) for row in rows if row.product.size.kind in ARRAY_KINDS]
    one_of_each_line = {(array.family, array.includes_mirroring): array for _, array in arrays}.values()
    return {
        ProductKind.ARRAY: [row for row, _ in arrays],
        ProductKind.ACTIVE_ACTIVE_ARRAY: [row for row, array in arrays if can_mirror(array, one_of_each_line)],
    }


def _family(row: ListRow) -> ArrayFamily | None:
    return family_named(row.product.name) if row.product.size.kind in ARRAY_KINDS else None


def _suits(row: ListRow, component: Component) -> bool:
    """Whether a row of the right size is also the right product."""
    name = row.product.name
    match component.size.kind:
        case ProductKind.ARRAY | ProductKind.ACTIVE_ACTIVE_ARRAY:
            return can_stand_for(family_named(name), family_named(component.model))
        case ProductKind.SWITCH | ProductKind.FC_SWITCH:
            return row.product.size.rate_mbit in {0, component.size.rate_mbit}
        case ProductKind.LICENCE:
            # A licence also covers the earlier versions of its edition.
            is_recent_enough = _windows_year(name) >= _windows_year(component.model)
            return is_recent_enough and edition_named(name) == edition_named(component.model)
        case _:
            return True


def _windows_year(name: str) -> float:
    year = _WINDOWS_YEAR.search(name)
    return int(year[0]) if year else inf
