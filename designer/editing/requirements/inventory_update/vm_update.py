"""Match an inventory's VMs with a design's, and overwrite only the values that the inventory holds."""

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from functools import reduce
from itertools import count
from statistics import mode

from msgspec import Struct

from designer.base.grouping import multimap
from designer.base.texts import Message, msg, with_dot, with_label, yes_or_no
from designer.base.units import MIB_PER_GIB, memory_text
from designer.editing.requirements.table import HOST_PEAK
from designer.editing.requirements.update import counts_text
from designer.editing.requirements.vm_placement import with_new_vms
from designer.editing.requirements.vms import VmKey, by_name, with_changed_vms, with_memory_size
from designer.editing.support.removal import without
from designer.importing.inventory import Inventory, Machine, TierOrder
from designer.importing.memory import estimated_minimum_mib
from designer.importing.parsing.table import GROUP_ROW, STRUCK_ROW
from designer.importing.scope.tier_order import with_declared_tiers, with_reordered_tiers
from designer.importing.target.demand import WorkloadDemand
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.last_import import LastImport, ListedVm
from designer.model.vm_devices import devices_in, devices_text
from designer.model.workload import VirtualMachine, VmMemory

HEADINGS = (msg("Change"), msg("VM"), msg("Details"))
Listing = tuple[tuple[str, Message], ...]
"""Names of VMs, each with its sizes or with what changes."""
_Entries = dict[VmKey, tuple[str, Message]]


class VmChanges(Struct, frozen=True):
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
    """Applies the ``demand``, whose VMs were read as ``machines``, to designs, and collects what changes in any.

    A VM has one key throughout. That of a known VM is from its name in the last import, whatever it is called now.
    """

    def __init__(self, project: Project, last: LastImport, demand: WorkloadDemand, machines: Sequence[Machine]) -> None:
        self._demand = demand
        self._last = by_name(last.vms)
        self._takes_all_off = last.answers.switched_off
        self._machines = dict(zip(_keys(list(self._last), demand.vms, machines), machines, strict=True))
        self._read = dict(zip(self._machines, demand.vms, strict=True))
        known = {key: vm.id for design in reversed(project.designs) for key, vm in self._matched(design).items()}
        taken = {key for design in project.designs for key in design.by_id}
        numbers = (f"{number:02d}" for number in count(len(last.vms) + 1))
        free = (f"vm-{number}" for number in numbers if f"vm-{number}" not in taken)
        self.ids = {vm.id: known.get(key) or next(free) for key, vm in self._read.items()}
        """The ids in the project, by those of the demand."""
        self._added: _Entries = {}
        self._removed: _Entries = {}
        self._changed: _Entries = {}

    def applied_to(self, design: Design, order: TierOrder) -> Design:
        own, ids = self._matched(design), self.ids
        tiers = {name: self._tier_now(design, own, name) for name in {vm.tier for vm in self._read.values()}}
        new = {key: vm.evolve(id=ids[vm.id], tier=tiers[vm.tier]) for key, vm in self._read.items() if key not in own}
        gone = {key: vm for key, vm in own.items() if key not in self._read}
        for listing, vms in ((self._added, new), (self._removed, gone)):
            for key, vm in vms.items():
                listing.setdefault(key, (vm.name, _text(_sizes([vm]))))
        kept = {key: self._updated(vm, key, tiers) for key, vm in own.items() if key in self._read}
        for key, vm in kept.items():
            if details := (*self._power_change(key), *_change(own[key], vm)):
                self._changed.setdefault(key, (vm.name, _joined(details)))
        groups = [it.evolve(id=ids[it.vm].replace("vm", "group")[:64], vm=ids[it.vm]) for it in self._demand.groups]
        design = with_changed_vms(design, kept.values())
        # Added first, because new VMs take the remaining volumes and groups as their models.
        design = without(with_new_vms(design, list(new.values()), groups, None), tuple(vm.id for vm in gone.values()))
        ordered = [tiers[name] for name in order.names if name in tiers]
        design = with_declared_tiers(design, ordered)
        if order.is_chosen:
            design = with_reordered_tiers(design, ordered)
        peak = self._demand.host_peak_mib_s
        return design if peak is None else HOST_PEAK.write(design, {"": peak})

    def changes(self, before: Design, after: Design) -> VmChanges:
        """The totals are those of this design."""
        sides = ([vm for vm in design.vms if vm.is_vm] for design in (before, after))
        old, new = ({msg("VMs"): len(vms), **_sizes(vms)} for vms in sides)
        added, removed, changed = (tuple(listing.values()) for listing in (self._added, self._removed, self._changed))
        return VmChanges(added, removed, changed, _text(new | _differing(old, new)))

    def _matched(self, design: Design) -> dict[VmKey, VirtualMachine]:
        """Key the design's VMs of either inventory. One that was renamed by hand is found by its id."""
        own = self._by_key([vm for vm in design.vms if vm.is_vm])
        matched = {key: vm for key, vm in own.items() if key in self._read or key in self._last}
        lost = {listed.vm: key for key, listed in self._last.items() if key not in matched}
        return matched | {lost[vm.id]: vm for key, vm in own.items() if key not in matched and vm.id in lost}

    def _by_key(self, vms: Sequence[VirtualMachine]) -> dict[VmKey, VirtualMachine]:
        """Tell namesakes apart by their ids, or by their order in a variant that has given them other ids."""
        listed_keys = {(key[0], listed.vm): key for key, listed in self._last.items()}
        own: dict[VmKey, VirtualMachine] = {}
        for name, namesakes in multimap((vm.name.casefold(), vm) for vm in vms).items():
            if all((name, vm.id) in listed_keys for vm in namesakes):
                own |= {listed_keys[name, vm.id]: vm for vm in namesakes}
            else:
                own |= by_name(namesakes)
        return own

    def _power_change(self, key: VmKey) -> Iterator[Message]:
        """Say that a VM has stopped or started, unless the project takes the powered-off VMs anyway."""
        is_off = self._machines[key].is_powered_off
        if key in self._last and self._last[key].is_powered_off != is_off and not self._takes_all_off:
            yield msg("now powered off; it stays in the design") if is_off else msg("powered on again")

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
        last_name, _ = key
        is_renamed_by_client = read.name.casefold() != last_name
        if is_renamed_by_client and vm.name.casefold() == last_name:
            vm = vm.evolve(name=read.name)
        held: dict[str, object] = {
            "vcpus": machine.processors or None,
            # A list that does not describe the disks would count a shared one with each VM.
            "disk_gib": None if vm.shared_disks and machine.has_raw_disk is None else machine.disk_mib or None,
            "used_disk_gib": read.used_disk_gib,
            "generation": read.generation,
            "has_raw_disk": machine.has_raw_disk,
            "shared_disks": machine.has_raw_disk,
            "address": read.address or None,
            "disconnected_adapters": machine.disconnected,
        }
        # A VM that is off has no load to measure, and its guest does not report its version.
        memory = read.memory.evolve(demand_mib=None) if machine.is_powered_off else read.memory
        if not machine.is_powered_off:
            held["guest_os"] = read.guest_os or None
            held["measured_write_mib_s"] = machine.write_mib_s
            held["measured_peak_mib_s"] = machine.peak_write_mib_s
            held["measured_millicores"] = read.measured_millicores
            if machine.write_mib_s is not None or machine.peak_write_mib_s is not None:
                vm = _without_zero_writes(vm)
        vm = vm.evolve(assumed_sizes=tuple(size for size in vm.assumed_sizes if size in machine.missing_sizes))
        vm = vm.with_fields_of(read, [name for name, value in held.items() if value is not None])
        if read.networks:
            entered = dict(devices_in(vm.networks))
            networks = ((name, entered.get(name) if vlan is None else vlan) for name, vlan in devices_in(read.networks))
            vm = vm.evolve(networks=devices_text(networks))
        return vm.evolve(memory=_memory(vm.memory, memory, self._last.get(key))) if machine.memory_mib else vm


def _keys(last_keys: Sequence[VmKey], vms: Sequence[VirtualMachine], machines: Sequence[Machine]) -> Iterator[VmKey]:
    """Yield the key of each VM. A new one is numbered after its namesakes in the last import."""
    uses = Counter(name for name, _ in last_keys)
    for vm, machine in zip(vms, machines, strict=True):
        if machine.listed_at is None:
            name = vm.name.casefold()
            uses[name] += 1
            yield name, uses[name]
        else:
            yield last_keys[machine.listed_at]


def with_bare_names(estate: Inventory, last: LastImport) -> Inventory:
    """A row with nothing but a name passes for a heading, unless that is the name of a VM."""
    missing = {vm.name.casefold() for vm in last.vms} - {vm.name.casefold() for vm in estate.machines}
    bare = dict.fromkeys(row for row in estate.skipped if row.reason == GROUP_ROW and row.name.casefold() in missing)
    machines = (*estate.machines, *(Machine(row.name) for row in bare))
    return replace(estate, machines=machines, skipped=tuple(row for row in estate.skipped if row not in bare))


def with_struck_vms(estate: Inventory, last: LastImport, project: Project) -> tuple[Inventory, set[str]]:
    """Keep the project's VMs whose rows are now struck through, with their sizes so far. Also return their names."""
    ids = {vm.id for design in project.designs for vm in design.vms}
    struck = {row.name.casefold() for row in estate.skipped if row.reason == STRUCK_ROW}
    struck -= {vm.name.casefold() for vm in estate.machines}
    kept = [vm for vm in last.vms if vm.name.casefold() in struck and vm.vm in ids]
    machines = (
        Machine(vm.name, key=vm.uuid, cluster=vm.cluster, is_running=not vm.is_powered_off, tier=vm.tier) for vm in kept
    )
    names = {vm.name.casefold() for vm in kept}
    skipped = tuple(row for row in estate.skipped if row.reason != STRUCK_ROW or row.name.casefold() not in names)
    return replace(estate, machines=(*estate.machines, *machines), skipped=skipped), {vm.name for vm in kept}


def with_last_sizes(estate: Inventory, last: LastImport) -> Inventory:
    """Fill the inventory's gaps from the last one, so that no note calls a size that is kept a default."""
    has_tiers = any(vm.tier for vm in estate.machines)
    pairs = ((vm, _as_last_read(vm, last)) for vm in estate.machines)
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


def _without_zero_writes(vm: VirtualMachine) -> VirtualMachine:
    """A rate of zero may be a truncated one, so it stays only if it is measured again."""
    return vm.evolve(
        measured_write_mib_s=vm.measured_write_mib_s or None, measured_peak_mib_s=vm.measured_peak_mib_s or None
    )


def _with_new_estimates(own: VmMemory, read: VmMemory) -> VmMemory:
    """Renew the demand and the minimum that an import estimated for a static VM, unless either was edited."""
    if read.is_dynamic or read.minimum_mib is None or own.minimum_mib is None:
        return own
    if own.minimum_mib != estimated_minimum_mib(own.startup_mib, own.demand_mib):
        return own
    return own.evolve(demand_mib=read.demand_mib, minimum_mib=estimated_minimum_mib(own.startup_mib, read.demand_mib))


def _memory(own: VmMemory, read: VmMemory, last: ListedVm | None) -> VmMemory:
    """Keep the kind and its settings. Those of Dynamic Memory give way only to a size that the client has changed."""
    is_resized = last is None or last.memory_mib != read.startup_mib
    own = _with_new_estimates(own, read)
    if own.kind is not read.kind:
        return with_memory_size(own, read.used_mib) if is_resized else own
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


def _as_last_read(vm: Machine, last: LastImport) -> ListedVm:
    """Return the VM's values in the last import; a new VM has none."""
    if vm.listed_at is None:
        return ListedVm(name="")
    return last.vms[vm.listed_at]


def _sizes(vms: Sequence[VirtualMachine]) -> _Values:
    return {
        msg("vCPUs"): sum(vm.vcpus for vm in vms),
        msg("Memory"): memory_text(sum(vm.memory.used_mib for vm in vms)),
        msg("Disk size"): memory_text(sum(vm.disk_gib or 0 for vm in vms) * MIB_PER_GIB),
    }


def _facts(vm: VirtualMachine) -> _Values:
    return {
        msg("Name"): vm.name,
        **_sizes([vm]),
        msg("Operating system"): vm.guest_os,
        msg("IP address"): vm.address,
        msg("Tier"): vm.tier or "–",
        msg("Generation"): vm.generation or "",
        msg("Networks"): vm.networks,
        msg("Disconnected adapters"): vm.disconnected_adapters or "–",
        msg("Shared disks"): vm.shared_disks or "–",
        msg("Raw disks"): yes_or_no(vm.has_raw_disk),
        msg("Startup memory"): memory_text(vm.memory.startup_mib) if vm.memory.is_dynamic else "",
    }


def _change(before: VirtualMachine, after: VirtualMachine) -> Iterator[Message]:
    if before == after:
        return
    old, new = _facts(before), _facts(after)
    yield _text(_differing(old, new)) if old != new else msg("new measurements")


def _differing(old: _Values, new: _Values) -> _Values:
    return {key: msg("{old} → {new}", old=old[key] or "–", new=new[key]) for key in new if old[key] != new[key]}


def _text(values: _Values) -> Message:
    return _joined([with_label(title, value) for title, value in values.items()])


def _joined(parts: Sequence[Message]) -> Message:
    return reduce(with_dot, parts)
