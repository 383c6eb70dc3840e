"""Keep each price with the specification that it was typed for.

The price list needs no help with that, since its keys are specifications: a resized server is another kind, and gets an
estimate. Files of earlier releases have two sorts of price that would follow a part through a change of size instead.
One is the price of an array "of any capacity", and the other a price that is stored on the element.
"""

from designer.costs.parts import BomItem, array_parts, parts_of
from designer.editing.commands.prices import with_stored_price
from designer.model.design import Design
from designer.model.prices import ListedPrice, Price, StoredPrice
from designer.model.project import Project
from designer.model.project_data.part_kinds import is_unsized_array


def with_sized_array_prices(project: Project) -> Project:
    """List the price of an array of any capacity under the capacities that it has now. This comes before an edit."""
    if not any(is_unsized_array(item.kind) for item in project.prices.items):
        return project
    listed = {item.kind: item for item in project.prices.items}
    replaced = set()
    for design in project.designs:
        for part in array_parts(design):
            if part.unsized_kind in listed:
                listed.setdefault(part.kind, listed[part.unsized_kind].evolve(kind=part.kind))
                replaced.add(part.unsized_kind)
    return _with_items(project, {kind: item for kind, item in listed.items() if kind not in replaced})


def with_kept_quotations(before: Project, after: Project) -> Project:
    """Take a stored price off the elements whose specification an edit has changed, and list it under the old one."""
    if not any(map(_stores_prices, before.designs)):
        return after
    quoted = [part for design in before.designs for part in _parts_with_stored_price(design)]
    unchanged = {(part.kind, part.own_price) for part in quoted}
    kind_by_price: dict[Price, str] = {part.own_price: part.kind for part in quoted}
    listed = {item.kind: item for item in after.prices.items}
    for design in after.designs:
        for part in _parts_with_stored_price(design):
            if (part.kind, part.own_price) in unchanged or part.own_price not in kind_by_price:
                continue
            former_kind = _former_kind(part, quoted) or kind_by_price[part.own_price]
            listed.setdefault(former_kind, ListedPrice(kind=former_kind, price=part.own_price))
            place = StoredPrice(design.id, part.subjects)
            after = after.with_design(with_stored_price(after.design(design.id), place, None))
    return _with_items(after, listed)


def _former_kind(part: BomItem, quoted: list[BomItem]) -> str | None:
    """Return the kind that the part's elements had with this price."""
    for former in quoted:
        if former.own_price == part.own_price and set(former.subjects) & set(part.subjects):
            return former.kind
    return None


def _parts_with_stored_price(design: Design) -> list[BomItem]:
    if not _stores_prices(design):
        return []
    return [part for part in parts_of(design) if part.own_price.is_entered and part.setting is None]


def _stores_prices(design: Design) -> bool:
    links = design.replication_links + design.network_links
    elements = design.nodes + design.arrays + design.switches + links
    has_yearly_price = any(link.cost_per_year is not None for link in links)
    return has_yearly_price or any(element.cost is not None for element in elements)


def _with_items(project: Project, listed: dict[str, ListedPrice]) -> Project:
    items = tuple(item for _, item in sorted(listed.items()))
    if set(items) == set(project.prices.items):
        return project
    return project.evolve(prices=project.prices.evolve(items=items))
