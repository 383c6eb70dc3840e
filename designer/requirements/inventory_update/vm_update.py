"""Match an inventory's VMs with a design's, and overwrite only the values that the inventory holds."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import reduce
from itertools import count
from statistics import mode

from designer.base.record import record
from designer.base.texts import Message, msg
from designer.base.units import MIB_PER_GIB, memory_text
from designer.editing.support.lookups import with_element
from designer.editing.support.removal import without
from designer.inventory.inventory import Inventory, Machine
from designer.inventory.parsing.table import GROUP_ROW
from designer.inventory.scope.tier_column import with_declared_tiers
from designer.inventory.target.demand import WorkloadDemand
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.last_import import LastImport, ListedVm
from designer.model.vm_devices import devices_in, devices_text
from designer.model.workload import VirtualMachine, VmMemory
from designer.requirements.table import HOST_PEAK
from designer.requirements.update import counts_text
from designer.requirements.vm_placement import with_new_vms
from designer.requirements.vms import VmKey, by_name, memory_size_mib, with_memory_size

HEADINGS = (msg("Change"), msg("VM"), msg("Details"))
Listing = tuple[tuple[str, Message], ...]
"""Names of VMs, each with its sizes or with what changes."""


@record
class VmChanges:
    added: Listing
    removed: Listing
    changed: Listing
    totals: Message

    @property
    def counts(self) -> tuple[int, int, int]:
        return len(self.added), len(self.removed), len(self.changed)

    @property
    def summary(self) -> Message:
        return counts_text(*self.counts) if any(self.counts) else msg("The VMs are up to date.")

    @property
    def rows(self) -> list[tuple[Message, str, Message]]:
        kinds = ((msg("Added"), self.added), (msg("Removed"), self.removed), (msg("Changed"), self.changed))
        return [(kind, *entry) for kind, listing in kinds for entry in listing]


class VmUpdate:
    """Applies the ``demand``, whose VMs were read as ``machines``, to designs, and collects what changes in any."""

    def __init__(self, project: Project, last: LastImport, demand: WorkloadDemand, machines: Sequence[Machine]) -> None:
        self._demand, self._last, self._read = demand, by_name(last.vms), by_name(demand.vms)
        self._machines = dict(zip(self._read, machines, strict=True))
        known = {key: vm.id for design in reversed(project.designs) for key, vm in self._matched(design).items()}
        taken = {key for design in project.designs for key in design.by_id}
        numbers = (f"{number:02d}" for number in count(len(last.vms) + 1))
        free = (f"vm-{number}" for number in numbers if f"vm-{number}" not in taken)
        self.ids = {vm.id: known.get(key) or next(free) for key, vm in self._read.items()}
        """The ids in the project, by those of the demand."""
        self._changes: tuple[dict[VmKey, tuple[str, Message]], ...] = ({}, {}, {})

    def applied_to(self, design: Design) -> Design:
        own, ids = self._matched(design), self.ids
        tiers = {name: self._tier_now(design, own, name) for name in {vm.tier for vm in self._read.values()}}
        new = {key: vm.evolve(id=ids[vm.id], tier=tiers[vm.tier]) for key, vm in self._read.items() if key not in own}
        gone = {key: vm for key, vm in own.items() if key not in self._read}
        changed = {
            key: vm for key in own if key in self._read and (vm := self._updated(own[key], key, tiers)) != own[key]
        }
        for listing, vms in zip(self._changes, (new, gone, changed), strict=True):
            for key, vm in vms.items():
                listing.setdefault(key, (vm.name, _change(own[key], vm) if key in changed else _text(_sizes([vm]))))
        groups = [it.evolve(id=ids[it.vm].replace("vm", "group")[:64], vm=ids[it.vm]) for it in self._demand.groups]
        design = with_element(design, *changed.values()) if changed else design
        # Added first, because new VMs take the remaining volumes and groups as their models.
        design = without(with_new_vms(design, list(new.values()), groups, None), tuple(vm.id for vm in gone.values()))
        design, peak = with_declared_tiers(design), self._demand.host_peak_mib_s
        return design if peak is None else HOST_PEAK.write(design, {"": peak})

    def changes(self, before: Design, after: Design) -> VmChanges:
        """The totals are those of this design."""
        sides = ([vm for vm in design.vms if vm.is_vm] for design in (before, after))
        old, new = ({msg("VMs"): len(vms), **_sizes(vms)} for vms in sides)
        added, removed, changed = (tuple(listing.values()) for listing in self._changes)
        return VmChanges(added, removed, changed, _text(new | _differing(old, new)))

    def _matched(self, design: Design) -> dict[VmKey, VirtualMachine]:
        """Key the VMs of either inventory by their names there. One that was renamed by hand is found by its id."""
        own = by_name(vm for vm in design.vms if vm.is_vm)
        matched = {key: vm for key, vm in own.items() if key in self._read or key in self._last}
        lost = {listed.vm: key for key, listed in self._last.items() if key not in matched}
        return matched | {lost[vm.id]: vm for key, vm in own.items() if key not in matched and vm.id in lost}

    def _tier_now(self, design: Design, own: Mapping[VmKey, VirtualMachine], name: str) -> str:
        """Find the inventory's tier in the design. One that was renamed or removed is where most of its VMs are."""
        if tier := design.cluster.requirements.tier_named(name):
            return tier.name
        return name and mode(
            [own[key].tier for key, vm in self._last.items() if vm.tier == name and key in own] or [name]
        )

    def _updated(self, vm: VirtualMachine, key: VmKey, tiers: Mapping[str, str]) -> VirtualMachine:
        read, machine = self._read[key], self._machines[key]
        if read.tier.casefold() != (self._last[key].tier if key in self._last else "").casefold():
            vm = vm.evolve(tier=tiers[read.tier])
        held = {
            "vcpus": machine.processors or None,
            # A list that does not describe the disks would count a shared one with each VM.
            "disk_gib": None if vm.shared_disks and machine.has_raw_disk is None else machine.disk_mib or None,
            "generation": read.generation,
            "has_raw_disk": machine.has_raw_disk,
            "shared_disks": machine.has_raw_disk,
            "guest_os": read.guest_os or None,
            "address": read.address or None,
            "measured_write_mib_s": machine.write_mib_s,
            "measured_peak_mib_s": machine.peak_write_mib_s,
        }
        vm = vm.with_fields_of(read, [name for name, value in held.items() if value is not None])
        if read.networks:
            entered = dict(devices_in(vm.networks))
            networks = ((name, entered.get(name) if vlan is None else vlan) for name, vlan in devices_in(read.networks))
            vm = vm.evolve(networks=devices_text(networks))
        return vm.evolve(memory=_memory(vm.memory, read.memory, self._last.get(key))) if machine.memory_mib else vm


def with_bare_names(estate: Inventory, last: LastImport) -> Inventory:
    """A row with nothing but a name passes for a heading, unless that is the name of a VM."""
    missing = {vm.name.casefold() for vm in last.vms} - {vm.name.casefold() for vm in estate.machines}
    bare = dict.fromkeys(row for row in estate.skipped if row.reason == GROUP_ROW and row.name.casefold() in missing)
    machines = (*estate.machines, *(Machine(row.name) for row in bare))
    return replace(estate, machines=machines, skipped=tuple(row for row in estate.skipped if row not in bare))


def with_last_sizes(estate: Inventory, last: LastImport) -> Inventory:
    """Fill the inventory's gaps from the last one, so that no note calls a size that is kept a default."""
    known, has_tiers = by_name(last.vms), any(vm.tier for vm in estate.machines)
    pairs = ((vm, known.get(key) or ListedVm(name="")) for key, vm in by_name(estate.machines).items())
    machines = (
        replace(
            vm,
            processors=vm.processors or old.vcpus,
            memory_mib=vm.memory_mib or old.memory_mib,
            disk_mib=old.disk_mib if vm.disk_mib is None else vm.disk_mib,
            tier=vm.tier if has_tiers else old.tier,
        )
        for vm, old in pairs
    )
    return replace(estate, machines=tuple(machines))


def _memory(own: VmMemory, read: VmMemory, last: ListedVm | None) -> VmMemory:
    """Keep the kind and its settings. Those of Dynamic Memory give way only to a size that the client has changed."""
    is_resized = last is None or last.memory_mib != read.startup_mib
    if own.kind is not read.kind:
        return with_memory_size(own, memory_size_mib(read)) if is_resized else own
    startup = read.startup_mib if is_resized or not own.is_dynamic else own.startup_mib
    demand = own.demand_mib if read.demand_mib is None else read.demand_mib
    if (startup, demand) == (own.startup_mib, own.demand_mib):
        return own
    return own.evolve(
        startup_mib=startup,
        demand_mib=demand,
        minimum_mib=own.minimum_mib and min(own.minimum_mib, startup),
        maximum_mib=max(own.largest_mib, startup, demand or 0) if own.is_dynamic else own.maximum_mib,
    )


_Values = dict[Message, Message | str | int]


def _sizes(vms: Sequence[VirtualMachine]) -> _Values:
    return {
        msg("vCPUs"): sum(vm.vcpus for vm in vms),
        msg("Memory"): memory_text(sum(memory_size_mib(vm.memory) for vm in vms)),
        msg("Disk size"): memory_text(sum(vm.disk_gib or 0 for vm in vms) * MIB_PER_GIB),
    }


def _change(before: VirtualMachine, after: VirtualMachine) -> Message:
    old, new = (
        _sizes([vm])
        | {msg("Operating system"): vm.guest_os, msg("IP address"): vm.address, msg("Tier"): vm.tier or "–"}
        | {msg("Generation"): vm.generation or "", msg("Networks"): vm.networks}
        | {msg("Shared disks"): vm.shared_disks or "–", msg("Raw disks"): msg("yes") if vm.has_raw_disk else msg("no")}
        | {msg("Startup memory"): memory_text(vm.memory.startup_mib) if vm.memory.is_dynamic else ""}
        for vm in (before, after)
    )
    return _text(_differing(old, new)) if old != new else msg("new measurements")


def _differing(old: _Values, new: _Values) -> _Values:
    return {key: msg("{old} → {new}", old=old[key] or "–", new=new[key]) for key in new if old[key] != new[key]}


def _text(values: _Values) -> Message:
    parts = (msg("{field}: {reason}", field=title, reason=value) for title, value in values.items())
    return reduce(lambda first, second: msg("{first} · {second}", first=first, second=second), parts)
