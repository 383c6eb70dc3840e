"""What a variant that changes Today has to buy: new parts, and upgrades of the existing ones (docs/today.md).

Equipment is matched by its id. An owned server with 768 GiB that has 256 GiB today needs 512 GiB of memory. A link,
switch or array that cannot be extended to its new size is bought whole. Licences and the like are only counted: 96
packs, where Today has 80, are 16 to buy.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from copy import replace
from itertools import zip_longest
from math import ceil

from designer.base.grouping import group_by
from designer.base.ids import natural_key
from designer.base.texts import Message, msg, msg_n, with_aside, with_commas
from designer.base.units import MIB_PER_GIB, capacity_text, memory_text, rate_text
from designer.costs.bom_item import BomItem
from designer.costs.specifications import (
    ArraySpec,
    BackupLineSpec,
    CircuitSpec,
    EqualUnits,
    FabricSwitchSpec,
    FibreSpec,
    LocalDisksSpec,
    PartSpec,
    RepositorySpec,
    ServerSpec,
    SwitchSpec,
    Upgrade,
    UpgradeSpec,
    product_word,
    specification_of,
)
from designer.model.design import Design
from designer.model.drives import drive_size_text
from designer.model.project_data.part_kinds import spelled_kind

UPGRADE_NAMES = {
    Upgrade.MEMORY: msg("Added memory"),
    Upgrade.CPU: msg("CPU"),
    Upgrade.PORT: msg("Adapter port"),
    Upgrade.CAPACITY: msg("Added capacity"),
}


def added_parts(design: Design, parts: Iterable[BomItem]) -> Iterator[BomItem]:
    """Yield what the design's ``parts`` add to its ``existing_parts``."""
    existing = design.existing_parts or ()
    kind_by_element = {(product_word(part.kind), key): part.kind for part in existing for key in part.subjects}
    unclaimed = Counter[object]()
    for present in existing:
        unclaimed[_product_of(present.kind)] += present.count

    for part in parts:
        is_equipment = any(hasattr(design.find(key), "owned") for key in part.subjects)
        if part.owned:
            former_kinds = group_by(part.subjects, lambda key: kind_by_element.get((product_word(part.kind), key)))  # noqa: B023 - called at once
            for former_kind, ids in former_kinds.items():
                if former_kind and is_equipment:
                    yield from _upgrades(design, replace(part, subjects=tuple(ids), owned=False), former_kind)
        elif is_equipment and not isinstance(specification_of(part.kind), LocalDisksSpec):
            yield part
        else:
            kept = min(part.count, unclaimed[_product_of(part.kind)])
            unclaimed[_product_of(part.kind)] -= kept
            if kept < part.count:
                yield replace(part, count=part.count - kept, sites=part.sites[kept:])


def upgrade_size_text(upgrade: UpgradeSpec) -> Message:
    match upgrade.what:
        case Upgrade.MEMORY:
            return memory_text(upgrade.size)
        case Upgrade.CPU:
            return msg_n("{n} core", "{n} cores", upgrade.size)
        case Upgrade.PORT:
            return rate_text(upgrade.size)
        case Upgrade.CAPACITY:
            return capacity_text(upgrade.size)


def _product_of(kind: str) -> object:
    """Return what makes a part the same as an existing one. A size that follows the growth does not."""
    spec = specification_of(kind)
    if isinstance(spec, RepositorySpec):
        return replace(spec, usable_tib=0)
    return product_word(kind) if isinstance(spec, BackupLineSpec | LocalDisksSpec | FabricSwitchSpec) else kind


def _upgrades(design: Design, part: BomItem, former_kind: str) -> Iterator[BomItem]:
    """Yield what turns each of the part's owned units from the ``former_kind`` into its present one."""
    old, new = specification_of(former_kind), specification_of(part.kind)
    if isinstance(old, ServerSpec) and isinstance(new, ServerSpec):
        additions = list(_server_additions(old, new))
    elif isinstance(old, ArraySpec) and isinstance(new, ArraySpec) and old.model == new.model:
        is_entered = design.array(part.subjects[0]).usable_gib is not None  # otherwise it is an open point
        added_gib = new.capacity_gib - old.capacity_gib if is_entered else 0
        additions = [_addition(Upgrade.CAPACITY, added_gib, 1)] if added_gib > 0 else []
    else:
        if _is_outgrown(old, new):
            yield replace(part, count=len(part.subjects))
        return
    names = tuple(sorted(map(design.name_of, part.subjects), key=natural_key))
    site_by_id = {device.id: device.site for device in design.nodes + design.arrays}
    for kind, title, each in additions:
        yield replace(
            part,
            kind=kind,
            title=with_aside(title, names),
            count=each * len(names),
            sites=tuple(site_by_id[key] for key in part.subjects for _ in range(each)),
            preset="",
        )


def _server_additions(old: ServerSpec, new: ServerSpec) -> Iterator[tuple[str, Message, int]]:
    """Yield the kind, the title and the count of what one server gets."""
    # Windows reports a little less memory than is installed, such as 255.6 of 256 GiB, and modules come in whole GiB.
    added_gib = ceil(new.memory_mib / MIB_PER_GIB) - ceil(old.memory_mib / MIB_PER_GIB)
    if added_gib > 0:
        yield _addition(Upgrade.MEMORY, added_gib * MIB_PER_GIB, 1)
    for cores, count in _more_units(_units(old.processors), _units(new.processors)):
        yield _addition(Upgrade.CPU, cores, count)
    for gib, count in _more_units(_units(old.drives), _units(new.drives)):
        yield spelled_kind("drive", gib), with_commas(msg("Drive"), drive_size_text(gib)), count
    for rate_mbit, count in _more_ports(old.nic_rates_mbit, new.nic_rates_mbit):
        yield _addition(Upgrade.PORT, rate_mbit, count)
    for rate_mbit, count in _more_ports(_units(old.hbas), _units(new.hbas)):
        kind, title, _ = _addition(Upgrade.PORT, rate_mbit, count)
        yield kind, with_commas(title, msg("Fibre Channel")), count


def _more_ports(old_mbit: Sequence[int], new_mbit: Sequence[int]) -> Iterable[tuple[int, int]]:
    """Return each speed with the number of ports to add. A port can also run below its speed."""
    pairs = zip_longest(sorted(old_mbit, reverse=True), sorted(new_mbit, reverse=True), fillvalue=0)
    return Counter(needed for present, needed in pairs if needed > present).items()


def _addition(what: Upgrade, size: int, count: int) -> tuple[str, Message, int]:
    return (
        spelled_kind(what.value, size),
        with_commas(UPGRADE_NAMES[what], upgrade_size_text(UpgradeSpec(what, size))),
        count,
    )


def _units(units: EqualUnits | None) -> list[int]:
    return [] if units is None else [units.size] * units.count


def _more_units(old_sizes: Sequence[int], new_sizes: Sequence[int]) -> Iterable[tuple[int, int]]:
    """Return each size with the number of units that the old ones lack."""
    return (Counter(new_sizes) - Counter(old_sizes)).items()


def _is_outgrown(old: PartSpec | None, new: PartSpec | None) -> bool:
    """Whether the existing part cannot serve as the new one. A link's length is a fact, and no reason."""
    if isinstance(old, FibreSpec) and isinstance(new, FibreSpec):
        return _is_outgrown(old.circuit, new.circuit)
    if isinstance(old, CircuitSpec) and isinstance(new, CircuitSpec):
        return new.rate_mbit > old.rate_mbit or (new.paths or 1) > (old.paths or 1)
    if isinstance(old, SwitchSpec) and isinstance(new, SwitchSpec):
        return new.ports > old.ports or new.model != old.model
    return isinstance(new, ArraySpec)
