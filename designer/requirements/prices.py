"""A part whose specification changes keeps its price, marked to be checked (docs/prices.md)."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from operator import attrgetter, is_

from designer.analysis.bom.costs import cost_terms, unit_price
from designer.analysis.bom.materials import holds_only_survivors
from designer.analysis.bom.parts import OWN_DISKS, BomItem, PartGroup, array_kind, parts_of
from designer.base.memoize import memoize
from designer.editing.commands.prices import with_stored_price
from designer.model.design import ANNOTATIONS, Design
from designer.model.prices import MOST_PRICE, NO_PRICE, ListedPrice, Price, PriceList, StoredPrice
from designer.model.project import Project

_NOT_BOUGHT = {"label", "description", "vms", "groups", *ANNOTATIONS, "waivers", "layout", "networks", "cluster"}
_SETTINGS = ("cluster.enabler", "cluster.costs", "replica")
_equipment = attrgetter(*_SETTINGS, *(name for name in Design.model_fields if name not in _NOT_BOUGHT))
_parts = memoize(same=is_)(parts_of)


def with_kept_prices(before: Project, after: Project) -> Project:
    """Carry prices to the kinds that an edit made, and drop the carried prices that nothing uses any more."""
    if not before.prices.items and not any(map(_stores_prices, before.designs)):
        return after
    old = {design.id: design for design in before.designs}
    changed = [design for design in after.designs if _may_differ(old.get(design.id), design, before.prices)]
    if not changed and len(before.designs) == len(after.designs):
        return after
    listed = {item.kind: item for item in after.prices.items}
    carried: list[ListedPrice] = []
    for design in changed:
        for former, part in _successions(before, old.get(design.id), design):
            is_stored = part.own_price.is_entered
            if is_stored and part.own_price != former.own_price:
                continue
            origin = before.prices.carried_from(former.kind)
            has_own = after.prices.price_of(part.kind).is_entered and not after.prices.carried_from(part.kind)
            if is_stored and has_own and origin != part.kind:
                place, is_stored = StoredPrice(design.id, part.subjects), False
                after = after.with_design(with_stored_price(after.design(design.id), place, None))
            if former.own_price.is_entered and not is_stored and design.id in old:  # for the way back
                listed.setdefault(kind := origin or former.kind, ListedPrice(kind=kind, price=former.own_price))
            price = _per_unit(unit_price(former, before.prices), former, part)
            if price.is_entered and origin != part.kind:
                price = NO_PRICE if is_stored else price
                carried.append(ListedPrice(kind=part.kind, price=price, carried_from=origin or former.kind))
    return _with_listed(after, listed | dict(_refilled_arrays(old, changed, listed)), carried)


def _refilled_arrays(
    old: Mapping[str, Design], changed: Sequence[Design], listed: Mapping[str, ListedPrice]
) -> Iterator[tuple[str, ListedPrice]]:
    """An array without an entered capacity is ordered for its volumes, which its kind does not spell out."""
    for design in (design for design in changed if design.id in old):
        for array in (
            array for array in design.arrays if array.usable_gib is None and not holds_only_survivors(design, array)
        ):
            was, now = (sum(lun.r1.size_gib for lun in it.luns_on(array.id)) for it in (old[design.id], design))
            if was and now and was != now and (item := listed.get(array_kind(array))):
                origin = item.carried_from or array_kind(array, was)
                yield item.kind, item.evolve(carried_from=None if origin == array_kind(array, now) else origin)


def _with_listed(after: Project, listed: dict[str, ListedPrice], carried: Sequence[ListedPrice]) -> Project:
    """Where several kinds become one, it takes the highest of their prices."""
    for item in carried:
        known, years = listed.get(item.kind), cost_terms(after.designs[0], after.prices)[1]
        is_dearer = known and not _is_entered_here(known) and item.price.over(years) > known.price.over(years)
        if known is None or not known.price.is_entered or is_dearer:
            listed[item.kind] = item
    used = _kinds(after.designs) if any(item.carried_from for item in listed.values()) else set()
    items = tuple(item for kind, item in sorted(listed.items()) if kind in used or _is_entered_here(item))
    return after if set(items) == set(after.prices.items) else after.evolve(prices=after.prices.evolve(items=items))


def _is_entered_here(item: ListedPrice) -> bool:
    """Whether the price was typed for this kind, or for this array with other volumes."""
    return item.carried_from is None or item.carried_from.rstrip("0123456789") == item.kind


def _stores_prices(design: Design) -> bool:
    links = design.replication_links + design.network_links
    return any(link.cost_per_year is not None for link in links) or any(
        element.cost is not None for element in design.nodes + design.arrays + design.switches + links
    )


def _may_differ(old: Design | None, design: Design, prices: PriceList) -> bool:
    """Of all parts, only a single host's own disks and the array of a smaller second site follow the VMs."""
    if old is None or _equipment(old) != _equipment(design):
        return True
    has_own_disks = any(item.kind.startswith(OWN_DISKS) for item in prices.items)
    follows_vms = has_own_disks or any(vm.kept_local for vm in old.vms + design.vms)
    return follows_vms and (old.vms, old.cluster) != (design.vms, design.cluster)


def _successions(before: Project, old: Design | None, design: Design) -> Iterator[tuple[BomItem, BomItem]]:
    """Pair each changed part with those that it replaces. A new variant follows the one that is most like it."""
    kinds = _kinds((design,))
    sources = [old] if old else sorted(before.designs, key=lambda other: -len(kinds & _kinds((other,))))
    known, by_source = _kinds(sources), [*map(_parts, sources)]
    for part in (part for part in _parts(design) if part.setting is None and (old or part.kind not in known)):
        alike = ([other for other in parts if _purpose(other.kind) == _purpose(part.kind)] for parts in by_source)
        related = next((parts for parts in alike if parts), []) or _removed_earlier(before, part)
        formers = [other for other in related if set(other.subjects) & set(part.subjects)]
        if not formers and part.kind not in known:
            formers = [other for other in related if other.kind not in kinds]
        yield from ((former, part) for former in formers if former.kind != part.kind)


def _removed_earlier(project: Project, part: BomItem) -> list[BomItem]:
    """An array or link that one product does without may come back with another, at a new size or distance."""
    if part.group not in {PartGroup.ARRAYS, PartGroup.LINKS}:
        return []
    kinds = {item.kind for item in project.prices.items if _purpose(item.kind) == _purpose(part.kind)}
    return [BomItem(kind, part.group, part.title, part.count) for kind in sorted(kinds - _kinds(project.designs))]


def _kinds(designs: Iterable[Design]) -> set[str]:
    return {part.kind for design in designs for part in _parts(design)}


def _purpose(kind: str) -> tuple[str, ...]:
    """Licences other than Windows differ by their unit: Cluster Enabler's is the server, replication's the array."""
    head, *details = kind.split("/")
    return (head, details[-1]) if head == "licence" and not details[0].startswith("Windows") else (head,)


def _per_unit(price: Price, former: BomItem, part: BomItem) -> Price:
    """Keep the total of a licence that is now sold by another unit."""
    if part.group is not PartGroup.LICENCES or former.kind.split("/")[-1] == part.kind.split("/")[-1]:
        return price
    once, yearly = (
        amount and min(round(amount * former.count / part.count, 2), MOST_PRICE)
        for amount in (price.once, price.yearly)
    )
    return Price(once=once, yearly=yearly)
