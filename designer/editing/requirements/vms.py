"""The VMs as a fact. Variants know the same VM by its name; where it runs and its volumes are each variant's own."""

from collections.abc import Iterable, Sequence
from operator import attrgetter
from typing import Protocol

from designer.editing.requirements.vm_placement import with_new_vms
from designer.editing.support.lookups import with_element
from designer.editing.support.removal import without
from designer.model.design import Design, Element
from designer.model.site import SiteRole
from designer.model.workload import ResourceGroup, VirtualMachine, VmMemory
from designer.planning.carried_writes import with_writes_of

_SOLUTION = {
    "id",
    "node",
    "luns",
    "migration_networks",
    "replicated",
    "replica_interval_s",
    "replica_history_h",
    "kept_local",
    "is_held",
    "set_values",
    "sort_name",
}
VM_FACTS = tuple(name for name in VirtualMachine.model_fields if name not in _SOLUTION)
_facts_of = attrgetter(*VM_FACTS)
VOLUME_WRITES = ("write_mib_s", "peak_write_mib_s")
"""The fields of a volume that say what its VMs write."""

VmKey = tuple[str, int]


class _Named(Protocol):
    @property
    def name(self) -> str: ...


def by_name[Vm: _Named](vms: Iterable[Vm]) -> dict[VmKey, Vm]:
    """Key the VMs by name, ignoring case; VMs of one name are numbered."""
    seen: dict[str, int] = {}
    keyed = {}
    for vm in vms:
        name = vm.name.casefold()
        seen[name] = number = seen.get(name, 0) + 1
        keyed[name, number] = vm
    return keyed


def differs(vm: VirtualMachine, other: VirtualMachine) -> bool:
    return bool(_facts_of(vm) != _facts_of(other))


def can_hold_vms(design: Design) -> bool:
    """A variant that is being drawn gets the VMs with the first node of its primary site."""
    return bool(design.vms or design.node_count(SiteRole.PRIMARY))


def with_memory_size(memory: VmMemory, size_mib: int) -> VmMemory:
    if size_mib == memory.used_mib:
        return memory
    if not memory.is_dynamic:
        return memory.evolve(startup_mib=max(size_mib, 8))
    return memory.evolve(demand_mib=size_mib, maximum_mib=max(memory.largest_mib, size_mib))


def with_vms(
    design: Design, vms: Sequence[VirtualMachine], groups: Sequence[ResourceGroup] = (), source: Design | None = None
) -> Design:
    """Give a design with nodes exactly these VMs. Known ones keep their id, node, volumes, owners and kind of memory.

    ``groups`` hold the settings for new ones, and ``source`` is the design that they come from, if any.
    """
    known, wanted = by_name(design.vms), by_name(vms)
    changed = [_with_facts(known[key], vm) for key, vm in wanted.items() if key in known]
    design = without(with_changed_vms(design, changed), tuple(vm.id for key, vm in known.items() if key not in wanted))
    return with_new_vms(design, [vm for key, vm in wanted.items() if key not in known], groups, source)


def with_workload_of(design: Design, source: Design) -> Design:
    """Give a design with nodes the VMs of another, and what they write there."""
    return _with_writes(with_vms(design, source.vms, source.groups, source), source)


class VmEdit:
    """What an edit of one design did to these ``fields`` of its VMs, and which VMs it added and removed."""

    def __init__(self, before: Design, after: Design, fields: Sequence[str] = VM_FACTS) -> None:
        self._before, self._after, self._fields = before, after, fields
        touched = [vm for vm in after.vms if before.by_id.get(vm.id) is not vm]
        self._added = [vm for vm in touched if vm.id not in before.by_id]
        self._removed = [vm for vm in before.vms if vm.id not in after.by_id]
        self._changed = [
            (old, vm, names)
            for vm in touched
            if isinstance(old := before.find(vm.id), VirtualMachine)
            and (names := [name for name in fields if getattr(old, name) != getattr(vm, name)])
        ]
        self._sets_volume_writes = "write_mib_s" in fields and _sets_volume_writes(before, after)

    def limited_to(self, fields: Sequence[str]) -> VmEdit:
        """Return the part of this edit that changed these fields. It adds and removes no VM."""
        limited = VmEdit(self._before, self._after, [name for name in self._fields if name in fields])
        limited._added, limited._removed = [], []
        return limited

    def applied_to(self, design: Design) -> Design:
        """Repeat each change where the design agreed. A design with none of these VMs is about another workload."""
        if not (self._added or self._removed or self._changed or self._sets_volume_writes):
            return design
        twins = _twins(self._before, design)
        if not can_hold_vms(design) or (not twins and (design.vms or self._before.vms)):
            return design
        is_same_load = self._sets_volume_writes and _with_writes(design, self._before) == design
        changed = [_followed(twins[old.id], old, new, names) for old, new, names in self._changed if old.id in twins]
        design = with_changed_vms(design, changed)
        if gone := tuple(twins[vm.id].id for vm in self._removed if vm.id in twins):
            design = without(design, gone)
        if self._added:
            present = _twins(self._after, design)
            lacking = [vm for vm in self._added if vm.id not in present]
            design = with_new_vms(design, lacking, self._after.groups, self._after)
        return _with_writes(design, self._after) if is_same_load else design


def twin_of(vm: VirtualMachine, design: Design, other: Design) -> VirtualMachine | None:
    """Return the VM of the ``other`` variant that follows this one."""
    return _twins(design, other).get(vm.id)


def takes_vm_field(twin: VirtualMachine, vm: VirtualMachine, path: str) -> bool:
    """Whether an edit of this field of a VM reaches its twin. The type of memory is each variant's own."""
    name = path.partition(".")[0]
    if name not in VM_FACTS or path == "memory.kind":
        return False
    if path in {"memory.startup_mib", "memory.demand_mib"} and twin.memory != vm.memory:
        return twin.memory.used_mib == vm.memory.used_mib
    return bool(getattr(twin, name) == getattr(vm, name))


def has_same_writes(other: Design, design: Design) -> bool:
    """Whether the ``other`` variant has VMs of the design, and its volumes carry the same writes."""
    return bool(_twins(design, other)) and _with_writes(other, design) == other


def _twins(design: Design, other: Design) -> dict[str, VirtualMachine]:
    """Map the ids of the design's VMs to the other's VMs of the same names. Usually both list them alike."""
    if [vm.name for vm in design.vms] == [vm.name for vm in other.vms]:
        return {vm.id: twin for vm, twin in zip(design.vms, other.vms, strict=True)}
    theirs = by_name(other.vms)
    return {vm.id: theirs[key] for key, vm in by_name(design.vms).items() if key in theirs}


def _followed(twin: VirtualMachine, old: VirtualMachine, new: VirtualMachine, names: Sequence[str]) -> VirtualMachine:
    followed = twin.with_fields_of(new, [name for name in names if getattr(twin, name) == getattr(old, name)])
    if "memory" not in names:
        return followed
    return followed.evolve(memory=_followed_memory(twin.memory, old.memory, new.memory))


def _followed_memory(own: VmMemory, old: VmMemory, new: VmMemory) -> VmMemory:
    """Settings of Dynamic Memory reach only the variants that had the same ones."""
    if old.kind is not new.kind:
        return own
    if own == old:
        return new
    is_resized = not new.is_dynamic or (new.demand_mib and new.demand_mib != old.demand_mib)
    is_agreed = own.used_mib == old.used_mib
    return with_memory_size(own, new.used_mib) if is_resized and is_agreed else own


def _with_facts(vm: VirtualMachine, model: VirtualMachine) -> VirtualMachine:
    changed = vm.with_fields_of(model, VM_FACTS)
    if vm.memory.kind is model.memory.kind:
        return changed
    return changed.evolve(memory=with_memory_size(vm.memory, model.memory.used_mib))


def with_changed_vms(design: Design, vms: Iterable[VirtualMachine]) -> Design:
    """Replace the VMs; a group that is named after its VM is renamed with it."""
    changed: list[Element] = []
    for vm in vms:
        old, group = design.vm(vm.id), design.group_of(vm.id)
        if vm.name != old.name:
            changed.append(vm.evolve(sort_name=old.renamed(vm.name).sort_name))
        elif vm != old:
            changed.append(vm)
        changed += [group.evolve(name=vm.name)] if group and group.name == old.name != vm.name else []
    return with_element(design, *changed) if changed else design


def _sets_volume_writes(before: Design, after: Design) -> bool:
    rates = attrgetter(*VOLUME_WRITES)
    old = {lun.id: lun for lun in before.luns if before.luns is not after.luns}
    return any(rates(lun) != rates(old[lun.id]) for lun in after.luns if lun.id in old)


def _with_writes(design: Design, source: Design) -> Design:
    """Carry the writes over, if the source has all of the design's VMs."""
    ids = {key: twin.id for key, twin in _twins(design, source).items()}
    return with_writes_of(design, source, ids) if len(ids) == len(design.vms) else design
