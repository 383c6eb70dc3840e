"""The client's equipment in words, such as "2 servers at Brno (2 × 16 cores, 512 GiB)"."""

from collections import Counter
from collections.abc import Iterable, Sequence

from designer.base.texts import Message, msg, msg_in, msg_n, with_aside, with_commas, with_semicolons
from designer.base.units import gib_text, memory_text, rate_text
from designer.infrastructure.storage.racks import site_fault_domains
from designer.model.defaults.names import ENGLISH_NAMES, at_site_text
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.labels.choice_labels import name_of_choice
from designer.model.node import HostSize
from designer.model.site import SiteRole
from designer.planning.owned_equipment import owned_equipment


def owned_items(design: Design) -> list[Equipment]:
    return [item for lot in owned_equipment(design).values() for item in lot.items]


def equipment_text(items: Iterable[Equipment], designs: Sequence[Design] = ()) -> Message:
    """List the items, equal ones together. With ``designs``, whose sites give the names, it says where they are."""
    counts = Counter((item.kind, item.site, _specification(item)) for item in items)
    parts = []
    for (kind, role, specification), count in counts.items():
        what = _counted(kind, count)
        if role is not None and designs:
            what = msg_in("equipment", "{what} {where}", what=what, where=at_site_text(site_name(role, designs)))
        parts.append(what if specification is None else with_aside(what, specification))
    if not parts:
        return msg("none")
    return with_semicolons(*parts)


def unused_equipment_text(design: Design, others: Sequence[Design] = ()) -> Message | None:
    """Name what the client owns but the variant has no place for, or its product cannot use."""
    unused = design.cluster.requirements.unused_equipment
    if not unused:
        return None
    return msg(
        "Owned, but not usable in this variant: {equipment}.", equipment=equipment_text(unused, (design, *others))
    )


def site_name(role: SiteRole, designs: Sequence[Design]) -> str:
    """Return the name from the first design that has this site. The racks of a campus cluster come last."""
    sites = (
        design.site_with_role(role) for design in sorted(designs, key=lambda design: not site_fault_domains(design))
    )
    return next((site.name for site in sites if site is not None), ENGLISH_NAMES.site(role))


def _counted(kind: EquipmentKind, count: int) -> Message:
    match kind:
        case EquipmentKind.SERVER:
            return msg_n("{n} server", "{n} servers", count)
        case EquipmentKind.ARRAY:
            return msg_n("{n} array", "{n} arrays", count)
        case EquipmentKind.SWITCH:
            return msg_n("{n} switch", "{n} switches", count)
        case EquipmentKind.FABRICS:
            return msg("FC switches")
        case EquipmentKind.LINK:
            return msg_n("{n} inter-site link", "{n} inter-site links", count)
    return msg_n("{n} replication link", "{n} replication links", count)


def _specification(item: Equipment) -> Message | None:
    parts: list[Message | str] = []
    match item.kind:
        case EquipmentKind.SERVER:
            cores = msg_n("{n} core", "{n} cores", item.cores_per_socket)
            if HostSize.CPU not in item.assumed_sizes:
                parts.append(msg("{n} × {facts}", n=item.sockets, facts=cores))
            if HostSize.MEMORY not in item.assumed_sizes:
                parts.append(memory_text(item.memory_mib))
            if item.drives and HostSize.DRIVES not in item.assumed_sizes:
                parts.append(msg("{n} × drive {size}", n=item.drives, size=drive_size_text(item.drive_gib)))
        case EquipmentKind.ARRAY:
            parts = [item.model or name_of_choice(item.family)]
            if item.usable_gib:
                parts.append(gib_text(item.usable_gib))
        case EquipmentKind.SWITCH:
            parts = [item.model] if item.model else []
        case EquipmentKind.LINK | EquipmentKind.REPLICATION_LINK:
            parts = [rate_text(item.rate_mbit)]
    if not parts:
        return None
    return with_commas(*parts)
