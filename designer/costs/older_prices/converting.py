"""Turn older prices into typed ones, so that each stays with the specification that it was typed for.

A typed price needs no help with that, since its key is a specification: a resized server is another kind, and gets an
estimate. A stored or an unsized price would follow its part through a change of size instead.
"""

from designer.costs.older_prices.reading import stored_place
from designer.costs.parts import BomItem, array_parts, parts_of
from designer.costs.price_changes import with_price_items
from designer.costs.specifications import is_unsized_array
from designer.model.design import Design
from designer.model.prices import TypedPrice
from designer.model.project import Project
from designer.model.stored_prices import stores_element_prices


def with_sized_array_prices(project: Project) -> Project:
    """Replace each price for an array of any capacity by typed prices for the capacities now in use."""
    if not any(is_unsized_array(item.kind) for item in project.prices.items):
        return project
    typed = {item.kind: item for item in project.prices.items}
    replaced = set()
    for design in project.designs:
        for part in array_parts(design):
            if part.older_kind in typed:
                typed.setdefault(part.kind, typed[part.older_kind].evolve(kind=part.kind))
                replaced.add(part.older_kind)
    return with_price_items(project, {kind: item for kind, item in typed.items() if kind not in replaced})


def with_kept_quotations(before: Project, after: Project) -> Project:
    """Take a stored price off the elements whose specification an edit has changed, and type it for the old one.

    Say an older file stores 9,000 on each server of 256 GiB, and an edit gives them 512 GiB. The servers then have no
    price, and 9,000 is typed for a server of 256 GiB. This comes after every edit, and does nothing in a project
    that stores no price.
    """
    if not any(map(stores_element_prices, before.designs)):
        return after

    former_parts: list[BomItem] = []
    for design in before.designs:
        former_parts += _parts_with_stored_price(design)

    project = after
    typed = {item.kind: item for item in after.prices.items}
    for design in after.designs:
        for part in _parts_with_stored_price(design):
            quoted_kind = _kind_quoted_for(part, former_parts)
            if quoted_kind == part.kind:
                continue
            typed.setdefault(quoted_kind, TypedPrice(kind=quoted_kind, price=part.own_price))
            place = stored_place(design, part)
            project = project.with_design(place.cleared(project.design(design.id)))
    return with_price_items(project, typed)


def _kind_quoted_for(part: BomItem, former_parts: list[BomItem]) -> str:
    """Return the kind that the part's stored price was typed for.

    An element does not record that, so the price is traced to a part that had the same one before the edit.
    """
    same_priced = [former for former in former_parts if former.own_price == part.own_price]
    if not same_priced:
        return part.kind  # the edit itself has brought the price
    if any(former.kind == part.kind for former in same_priced):
        return part.kind
    for former in same_priced:
        if set(former.subjects) & set(part.subjects):
            return former.kind
    return same_priced[-1].kind  # the elements are new, and have copied the price from others


def _parts_with_stored_price(design: Design) -> list[BomItem]:
    if not stores_element_prices(design):
        return []
    # A sum belongs to no element, and so has no subjects.
    return [part for part in parts_of(design) if part.own_price.is_entered and part.subjects]
