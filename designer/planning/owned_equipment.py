"""Read the client's own equipment from a variant, and put it into one (docs/requirements.md).

What the client owns is the same in every variant, but not every variant has a place for it. With three servers in Brno,
a variant with three nodes there marks all of them as ``owned``. One with two nodes marks both, and keeps the third
server in ``unused_equipment``. Both read as three servers, so nothing is lost when the node count or the site changes.

An element that becomes the client's takes the specification of the owned thing. What it had before is kept in
``planned_equipment``, and returns when the element is bought again.
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from designer.infrastructure.topology.carriers import is_on_routes
from designer.model.array import Array
from designer.model.design import Design
from designer.model.equipment import Equipment, EquipmentKind, PlannedEquipment
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import Node
from designer.model.set_values import SIZES, as_automatic, as_set
from designer.model.site import Site, SiteRole
from designer.model.storage.product import StorageProduct
from designer.model.switch import Switch
from designer.model.value_kind import ValueKind
from designer.planning.extent import inter_site_links
from designer.planning.network.fabrics import fabric_switches
from designer.planning.network.host_ports import port_rate_mbit, with_following_paths, with_rate
from designer.planning.storage_choice import storage_choice_of
from designer.planning.storage_plans import plan_for

Ownable = Node | Array | Switch | Site | NetworkLink | ReplicationLink
"""An element that can be the client's. A site stands for its fabrics."""

_FIELDS = {
    EquipmentKind.SERVER: (
        "preset", "cpu_vendor", "cpu_family", "cpu_year", "sockets", "cores_per_socket", "threads_per_core",
        "memory_mib", "hba_rate_mbit", "drives", "assumed_sizes",
    ),
    EquipmentKind.ARRAY: ("preset", "family", "model", "usable_gib", "storage_processors"),
    EquipmentKind.SWITCH: ("model", "ports"),
    EquipmentKind.FABRICS: ("fabrics",),
    EquipmentKind.LINK: ("rate_mbit",),
    EquipmentKind.REPLICATION_LINK: ("rate_mbit",),
}  # fmt: skip
"""The fields that an element and its specification share."""
_GENERATED: dict[EquipmentKind, dict[ValueKind, tuple[str, ...]]] = {
    EquipmentKind.SERVER: {ValueKind.MEMORY: ("memory_mib",), ValueKind.CPU: ("sockets", "cores_per_socket")},
    EquipmentKind.LINK: {ValueKind.BANDWIDTH: ("rate_mbit",)},
    EquipmentKind.REPLICATION_LINK: {ValueKind.BANDWIDTH: ("rate_mbit",)},
}
_SPECIFIED = (*SIZES, ValueKind.CPU_FAMILY)
_NO_DRIVE_GIB = Equipment(kind=EquipmentKind.SERVER).drive_gib
_COLLECTIONS = ("sites", "nodes", "arrays", "switches", "network_links", "replication_links")


class LotKey(NamedTuple):
    """A kind of equipment at one site. Links have no site."""

    kind: EquipmentKind
    site: SiteRole | None = None


LOT_KEYS = (
    *(
        LotKey(kind, role)
        for role in (SiteRole.PRIMARY, SiteRole.SECONDARY)
        for kind in (EquipmentKind.SERVER, EquipmentKind.ARRAY, EquipmentKind.SWITCH, EquipmentKind.FABRICS)
    ),
    LotKey(EquipmentKind.LINK),
    LotKey(EquipmentKind.REPLICATION_LINK),
)


@dataclass(frozen=True)
class OwnedLot:
    """All that the client owns of one kind at one site. Make one with :func:`lot_of`.

    ``positions`` say which of the site's elements each item was read from, so that P2 in one variant becomes P2 in
    another. Lots that differ only in that are equal.
    """

    items: tuple[Equipment, ...] = ()
    positions: tuple[int | None, ...] = field(default=(), compare=False)

    def __bool__(self) -> bool:
        return bool(self.items)


_Item = tuple[Equipment, int | None]


def lot_of(items: Sequence[Equipment], positions: Sequence[int | None] = ()) -> OwnedLot:
    """Bring the items into one order, so that equal lots compare equal."""
    # The size of drives that are not there must not tell two servers apart.
    items = [item if item.drives else item.evolve(drive_gib=_NO_DRIVE_GIB) for item in items]
    pairs = zip(items, positions or [None] * len(items), strict=True)
    ordered = sorted(pairs, key=lambda pair: pair[0].model_dump_json())
    return OwnedLot(tuple(item for item, _ in ordered), tuple(position for _, position in ordered))


def owned_equipment(design: Design) -> dict[LotKey, OwnedLot]:
    """Return what the client owns, whether or not this variant uses it. Every key is present."""
    lots = {}
    for key in LOT_KEYS:
        elements = places_for(design, key)
        positions = [position for position, element in enumerate(elements) if _is_owned(element)]
        used = [specification_of(elements[position], key) for position in positions]
        unused = [item for item in design.cluster.requirements.unused_equipment if (item.kind, item.site) == key]
        lots[key] = lot_of([*used, *unused], [*positions, *[None] * len(unused)])
    return lots


def lot_stated_by(design: Design, element: object, field: str) -> LotKey | None:
    """Return the lot that an edit of this field changes. Its tick always does, its specification once owned."""
    if not isinstance(element, Ownable):
        return None
    is_tick = field in {"owned", "fabrics_owned"}
    if not is_tick and not _is_owned(element):
        return None
    key = next((key for key in LOT_KEYS if element in places_for(design, key)), None)
    if key is None or is_tick:
        return key
    is_drive_size = field == "drive_gib" and isinstance(element, Node) and element.drives > 0
    return key if is_drive_size or field in {"site", *_FIELDS[key.kind]} else None


def with_owned_equipment(design: Design, lots: Mapping[LotKey, OwnedLot]) -> Design:
    """Make these lots all that the client owns of their kinds. Other lots stay."""
    for key, lot in lots.items():
        design = _with_lot(design, key, lot)
    return design


def keeping_owned(design: Design, change: Callable[[Design], Design]) -> Design:
    """Change the design as it was planned, then put the client's equipment back wherever there is a place for it.

    So a node that the change adds copies a server that can be bought, and the change alters nothing that is owned.
    """
    lots = owned_equipment(design)
    if not any(lots.values()):
        return change(design)
    planned = _planned_by_id(design)
    servers = [_as_planned(design, node, planned.pop(node.id)) for node in design.nodes if node.id in planned]
    changed = change(_with_elements(design, servers, planned))
    return with_owned_equipment(changed, lots)


def with_edited_equipment(before: Design, design: Design) -> Design:
    """Complete an edit of single elements, such as typing an owned server's memory or clearing its tick."""
    lots, planned = owned_equipment(design), _planned_by_id(design)
    if not any(lots.values()) and not planned:
        return design
    known = planned.keys() | _planned_by_id(before).keys()
    for key in LOT_KEYS:
        earlier = {element.id: element for element in places_for(before, key)}
        for element in places_for(design, key):
            if _is_owned(element) and element.id in earlier.keys() - known:
                _note_plan(planned, earlier[element.id], specification_of(element, key))
    return with_owned_equipment(_with_elements(design, (), planned), lots)


def places_for(design: Design, key: LotKey) -> tuple[Ownable, ...]:
    """Return the elements that equipment of this kind and site can be, in order."""
    if key.site is None:
        links = inter_site_links(design)
        if key.kind is EquipmentKind.LINK:
            return tuple(link for link in links if isinstance(link, NetworkLink))
        # Replication that runs over the routes has no circuit of its own.
        replication = (link for link in links if isinstance(link, ReplicationLink))
        return tuple(
            link for link in replication if (link.owned and not design.is_in_service) or not is_on_routes(design, link)
        )
    site = design.site_with_role(key.site)
    if site is None:
        return ()
    match key.kind:
        case EquipmentKind.SERVER:
            return design.nodes_in(site.id)
        case EquipmentKind.ARRAY:
            return design.arrays_in(site.id)
        case EquipmentKind.SWITCH:
            return design.switches_in(site.id)
    # A cluster in service owns all that it has, but that need not include Fibre Channel.
    lacks_fabric = design.is_in_service and not any(switch.site == site.id for switch in fabric_switches(design))
    return () if lacks_fabric else (site,)


def specification_of(element: Ownable, key: LotKey) -> Equipment:
    fields = {name: getattr(element, name) for name in _FIELDS[key.kind]}
    if isinstance(element, Node):
        fields["rate_mbit"] = port_rate_mbit(element)
        if element.drives:
            fields["drive_gib"] = element.drive_gib
    return Equipment(kind=key.kind, site=key.site, **fields)


def _with_lot(design: Design, key: LotKey, lot: OwnedLot) -> Design:
    elements, planned = places_for(design, key), _planned_by_id(design)
    placed, unused = _placed(design, key, lot)

    changed = []
    for position, element in enumerate(elements):
        if position in placed:
            _note_plan(planned, element, placed[position])
            changed.append(_with_tick(_as_specified(element, placed[position]), is_owned=True))
        elif element.id in planned:
            changed.append(_with_tick(_as_planned(design, element, planned.pop(element.id)), is_owned=False))
        elif _is_owned(element):
            changed.append(_with_tick(element, is_owned=False))

    others = [item for item in design.cluster.requirements.unused_equipment if (item.kind, item.site) != key]
    all_unused = tuple(sorted([*others, *unused], key=Equipment.model_dump_json))
    return _with_requirement(_with_elements(design, changed, planned), "unused_equipment", all_unused)


def _placed(design: Design, key: LotKey, lot: OwnedLot) -> tuple[dict[int, Equipment], list[Equipment]]:
    """Give each item an element, and change as few as possible. Return the items by position, and those left over."""
    elements = places_for(design, key)
    present = {at: specification_of(element, key) for at, element in enumerate(elements) if _is_owned(element)}

    def is_there(item: Equipment, position: int) -> bool:
        return present.get(position) == item

    def fits(item: Equipment, position: int) -> bool:
        return _suits(design, _as_specified(elements[position], item))

    placed: dict[int, Equipment] = {}
    waiting: list[_Item] = list(zip(lot.items, lot.positions, strict=True))
    owned_first = sorted(range(len(elements)), key=lambda position: position not in present)
    # First keep what is already there, then find new places. Each time, an item's own position comes before any other.
    for accepts, only_own in ((is_there, True), (is_there, False), (fits, True), (fits, False)):
        for item, own_position in list(waiting):
            free = [at for at in owned_first if at not in placed and (at == own_position or not only_own)]
            position = next((at for at in free if accepts(item, at)), None)
            if position is not None:
                placed[position] = item
                waiting.remove((item, own_position))
    return placed, [item for item, _ in waiting]


def _product_of(design: Design) -> StorageProduct | None:
    if choice := storage_choice_of(design):
        return choice.product
    return design.platform.product if design.platform else None


def _suits(design: Design, element: Ownable) -> bool:
    """Whether the variant's product can use the element. Only arrays can be of the wrong make."""
    if not isinstance(element, Array) or (product := _product_of(design)) is None:
        return True
    is_of_its_make = product.array is not None and element.family is product.array[0]
    return is_of_its_make or plan_for(product).suits(element, product)


def _is_owned(element: Ownable) -> bool:
    return element.fabrics_owned if isinstance(element, Site) else element.owned


def _with_tick(element: Ownable, *, is_owned: bool) -> Ownable:
    return element.evolve(fabrics_owned=is_owned) if isinstance(element, Site) else element.evolve(owned=is_owned)


def _as_specified(element: Ownable, item: Equipment) -> Ownable:
    changed = element.evolve(**{name: getattr(item, name) for name in _FIELDS[item.kind]})
    if not isinstance(changed, Node):
        return changed
    if item.drives:
        changed = changed.evolve(drive_gib=item.drive_gib, assumed_sizes=item.assumed_sizes)
    rates = {port.rate_mbit for port in changed.ports} or {nic.rate_mbit for nic in changed.nics}
    # The fastest ports take the server's speed, and none stays above it.
    for old_mbit in [rate for rate in rates if rate == max(rates) or rate > item.rate_mbit]:
        changed = with_rate(changed, old_mbit, item.rate_mbit)
    return changed


def _as_planned(design: Design, element: Ownable, plan: PlannedEquipment) -> Ownable:
    restored = _as_specified(element, plan.equipment)
    if isinstance(restored, Node | NetworkLink | ReplicationLink):
        return as_set(as_automatic(restored, *_SPECIFIED), *plan.set_values)
    product = _product_of(design)
    if product and product.array and not _suits(design, restored):  # the product has changed since
        return restored.evolve(family=product.array[0], model=product.array[1], preset="")
    return restored


def _note_plan(planned: dict[str, PlannedEquipment], element: Ownable, item: Equipment) -> None:
    """Remember the element before it becomes the item. A plan that says nothing else than the item is not kept.

    Automatic sizes will be generated anew, so the plan takes the item's: those of the moment depend on earlier edits.
    """
    plan = planned.pop(element.id, None)
    if plan is None:
        set_sizes = tuple(kind for kind in getattr(element, "set_values", ()) if kind in _SPECIFIED)
        equipment = specification_of(element, LotKey(item.kind, item.site))
        plan = PlannedEquipment(id=element.id, equipment=equipment, set_values=set_sizes)
        if equipment == item:
            return
    sizes: dict[str, int] = {}
    for kind, names in _GENERATED.get(item.kind, {}).items():
        if kind not in plan.set_values:
            sizes |= {name: getattr(item, name) for name in names}
    if sizes or plan.equipment != item:
        planned[element.id] = plan.evolve(equipment=plan.equipment.evolve(**sizes))


def _planned_by_id(design: Design) -> dict[str, PlannedEquipment]:
    """Leave out the plans of elements that are gone."""
    return {plan.id: plan for plan in design.cluster.requirements.planned_equipment if plan.id in design.by_id}


def _with_elements(design: Design, elements: Sequence[Ownable], planned: Mapping[str, PlannedEquipment]) -> Design:
    by_id = {element.id: element for element in elements if element != design.by_id[element.id]}
    if by_id:
        parts = {name: tuple(by_id.get(old.id, old) for old in getattr(design, name)) for name in _COLLECTIONS}
        design = with_following_paths(design, design.evolve(**parts))
    return _with_requirement(design, "planned_equipment", tuple(planned[key] for key in sorted(planned)))


def _with_requirement(design: Design, name: str, value: object) -> Design:
    requirements = design.cluster.requirements
    if getattr(requirements, name) == value:
        return design
    return design.evolve(cluster=design.cluster.evolve(requirements=requirements.evolve(**{name: value})))
