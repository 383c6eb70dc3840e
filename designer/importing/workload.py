"""Convert imported VMs to design elements: a VM, a LUN and a resource group each, on the mapped node."""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from copy import replace
from itertools import cycle
from math import ceil

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.devices import counted_once, with_device_names
from designer.importing.draft import ImportOptions, Line
from designer.importing.inventory import Inventory, Machine, Subject
from designer.importing.memory import USUAL_MIB, has_grown, is_dynamic, memory_of
from designer.importing.names import first_few, sanitize_name
from designer.importing.node_mapping import MappedHost, NodeMapping
from designer.importing.parsing.errors import too_many_vms
from designer.importing.reimport import numbers_of
from designer.model.addresses import addresses_in, extract_addresses
from designer.model.array import LunCopy, LunPair
from designer.model.era import Era
from designer.model.labels.role_texts import unknown_guests_text
from designer.model.measured_use import MILLICORES_PER_CORE
from designer.model.project_data.estate import LeftOutReason
from designer.model.site import SiteRole
from designer.model.vm_devices import devices_text, numbers_text
from designer.model.workload import ResourceGroup, StartPriority, VirtualMachine
from designer.planning.arithmetic.packing import local_owners
from designer.planning.blueprint import ARRAY_P, ARRAY_S, MAX_VMS

APPLIANCE = msg("VMware appliance")
_ARRAYS = {SiteRole.PRIMARY: (ARRAY_P, ARRAY_S), SiteRole.SECONDARY: (ARRAY_S, ARRAY_P)}
_MAX_NAME, _MAX_DETAIL = 120, 80
DEFAULT_VCPUS, _MAX_VCPUS = 2, 4096
DEFAULT_DISK_GIB, _MAX_GIB = 100, 1 << 30
_MAX_WRITE_MIB_S = 1e6


class Workload(Struct, frozen=True):
    """The design elements created for the VMs, and the outcome for each entry."""

    luns: tuple[LunPair, ...]
    vms: tuple[VirtualMachine, ...]
    groups: tuple[ResourceGroup, ...]
    lines: tuple[Line, ...]
    assumptions: tuple[Message, ...]


class _PlacedVm(Struct, frozen=True):
    """A VM on its node. ``repeated`` are its addresses that another VM or a host has too."""

    machine: Machine
    post: MappedHost
    number: str
    is_named: bool
    apart: tuple[str, ...] = ()
    repeated: tuple[str, ...] = ()

    @property
    def addresses(self) -> tuple[str, ...]:
        return _addresses(self.machine.address) if self.is_named else ()

    @property
    def vm_id(self) -> str:
        return f"vm-{self.number}"

    @property
    def name(self) -> str:
        return (sanitize_name(self.machine.name, _MAX_NAME) if self.is_named else "") or self.vm_id.upper()


class _RoundRobin:
    """Round-robin placement of VMs without a host, within their cluster or site if known."""

    def __init__(self, crew: NodeMapping) -> None:
        self._primary = cycle(crew.at(SiteRole.PRIMARY))
        at: dict[str, list[MappedHost]] = defaultdict(list)
        for post in crew.posts:
            for place in {post.host.cluster, post.host.site, post.host.datacenter} - {""}:
                at[place].append(post)
        self._at = {place: cycle(hosts) for place, hosts in at.items()}

    def post_for(self, machine: Machine) -> MappedHost:
        """Return the next node in the VM's cluster or datacenter, else at the primary site."""
        place = next((place for place in (machine.cluster, machine.datacenter) if place in self._at), None)
        return next(self._primary if place is None else self._at[place])


def build_workload(
    estate: Inventory, wishes: ImportOptions, crew: NodeMapping, era: Era, *, own_luns: bool = True
) -> Workload:
    """Place the inventory's VMs on the mapped nodes, in source order.

    Without ``own_luns``, the LUNs only carry the VMs' disk sizes to the caller.
    """
    fates: list[Message | None] = []
    taken: list[Machine] = []
    for machine in estate.machines:
        is_lost = bool(machine.host) and crew.placement.roles.get(machine.host) is None
        fates.append(_skip_reason(machine, wishes, is_lost=is_lost))
        taken += [machine] if fates[-1] is None else []
    if len(taken) > MAX_VMS:
        raise too_many_vms(len(taken), MAX_VMS)
    taken = with_device_names(list(counted_once(taken)), pseudonyms=wishes.pseudonyms)
    housed = _with_repeated_addresses(_place_vms(taken, estate, wishes, crew), crew)
    rest = iter(housed)
    lines = [
        Line(Subject.VM, machine.name, reason=reason) if reason is not None else _line(next(rest))
        for machine, reason in zip(estate.machines, fates, strict=True)
    ]
    lines += (
        Line(Subject.ARRAY, array.name, reason=msg("arrays are designed from scratch")) for array in estate.storage
    )
    lines += (Line(skipped.subject, skipped.name, reason=skipped.reason) for skipped in estate.skipped)
    vms = tuple(_vm(placed, era) for placed in housed)
    local = local_owners(vms, ([post.node_id for post in crew.at(role)] for role in _ARRAYS if crew.at(role)))
    notes = (unknown_guests_text(vms), _kept_off_text(taken, wishes))
    return Workload(
        luns=tuple(_lun(placed) for placed in housed),
        vms=vms,
        groups=tuple(_group(placed, local[placed.vm_id], index, crew) for index, placed in enumerate(housed)),
        lines=tuple(lines),
        assumptions=(*_assumptions(housed, own_luns=own_luns), *filter(None, notes)),
    )


def _kept_off_text(machines: Sequence[Machine], options: ImportOptions) -> Message | None:
    """Name those of the taken VMs that are powered off, and are taken only because the project has them already."""
    names = [machine.name for machine in machines if machine.is_powered_off]
    if options.switched_off or not names:
        return None
    return msg("VMs that are now powered off stay in the design and are sized for: {vms}.", vms=first_few(names))


def _place_vms(
    machines: Sequence[Machine], estate: Inventory, options: ImportOptions, crew: NodeMapping
) -> list[_PlacedVm]:
    """Assign each VM its node and number."""
    hosts, spare, rules = {post.host.name: post for post in crew.posts}, _RoundRobin(crew), _rules(estate, options)
    digits = max(len(str(len(estate.machines))), 2)
    numbers = numbers_of([machine.name for machine in machines], options.known, digits)
    placed = []
    for machine, number in zip(machines, numbers, strict=True):
        post = hosts.get(machine.host) or spare.post_for(machine)
        apart = tuple(rules[rule] for rule in machine.apart)
        placed.append(_PlacedVm(machine, post, number, not options.pseudonyms, apart))
    return placed


def _with_repeated_addresses(housed: Sequence[_PlacedVm], crew: NodeMapping) -> list[_PlacedVm]:
    """Mark the addresses that repeat, as those of guests in isolated networks do."""
    uses = Counter(address for placed in housed for address in placed.addresses)
    uses.update(address for post in crew.posts for address in _addresses(post.host.address))
    return [
        replace(placed, repeated=tuple(address for address in placed.addresses if uses[address] > 1))
        for placed in housed
    ]


def _addresses(text: str) -> tuple[str, ...]:
    return tuple(map(str, addresses_in(extract_addresses(text))))


def _line(placed: _PlacedVm) -> Line:
    notes = list(placed.machine.notes)
    if placed.machine.is_suspended:
        notes.append(msg("is currently suspended"))
    if placed.repeated:
        notes.append(msg("is not the only one with the address {addresses}", addresses=placed.repeated))
    return Line(Subject.VM, placed.machine.name, placed.vm_id, placed.post.role, next(iter(notes), None))


def _rules(estate: Inventory, options: ImportOptions) -> dict[str, str]:
    """Map anti-affinity rules to their class names in the design."""
    names = dict.fromkeys(rule for machine in estate.machines for rule in machine.apart)
    return {
        rule: f"apart-{number}" if options.pseudonyms else sanitize_name(rule, _MAX_DETAIL)
        for number, rule in enumerate(names, start=1)
    }


def _skip_reason(machine: Machine, options: ImportOptions, *, is_lost: bool) -> Message | None:
    if reason := options.why_left_out(machine):
        return APPLIANCE if reason is LeftOutReason.APPLIANCE else msg("powered off")
    if is_lost:
        return msg("its host was skipped")
    return None


def _lun(placed: _PlacedVm) -> LunPair:
    size_gib = DEFAULT_DISK_GIB if placed.machine.disk_mib is None else ceil(placed.machine.disk_mib / 1024)
    size_gib = min(max(size_gib, 1), _MAX_GIB)
    source, copy = _ARRAYS[placed.post.role]
    return LunPair(
        id=f"lun-{placed.number}",
        name=f"LUN-{placed.number}",
        r1=LunCopy(array=source, size_gib=size_gib),
        r2=LunCopy(array=copy, size_gib=size_gib),
    )


def _vm(placed: _PlacedVm, era: Era) -> VirtualMachine:
    machine = placed.machine
    average, peak = machine.write_mib_s, machine.peak_write_mib_s
    return VirtualMachine(
        id=placed.vm_id,
        name=placed.name,
        node=placed.post.node_id,
        luns=(f"lun-{placed.number}",),
        disk_gib=None if machine.disk_mib is None else min(ceil(machine.disk_mib / 1024), _MAX_GIB),
        memory=memory_of(machine, era),
        generation=machine.generation,
        networks=devices_text(machine.networks),
        disconnected_adapters=numbers_text(machine.disconnected or ()),
        shared_disks=devices_text(
            (name, min(ceil(mib / 1024), _MAX_GIB) or None) for name, mib in machine.shared_disks
        ),
        has_raw_disk=bool(machine.has_raw_disk),
        guest_os=sanitize_name(machine.system, _MAX_DETAIL),
        address=", ".join(address for address in placed.addresses if address not in placed.repeated),
        tier=machine.tier,
        priority=machine.priority or StartPriority.MEDIUM,
        vcpus=min(machine.processors or DEFAULT_VCPUS, _MAX_VCPUS),
        measured_write_mib_s=average and min(average, _MAX_WRITE_MIB_S),
        measured_peak_mib_s=peak and min(peak, _MAX_WRITE_MIB_S),
        measured_millicores=_millicores(machine),
        used_disk_gib=_used_disk_gib(machine),
        assumed_sizes=machine.missing_sizes,
    )


def _millicores(machine: Machine) -> int | None:
    """The zero of a VM that is not running says nothing about what it needs."""
    if machine.busy_cores is None or not machine.is_running:
        return None
    return round(min(machine.busy_cores, _MAX_VCPUS) * MILLICORES_PER_CORE)


def _used_disk_gib(machine: Machine) -> int | None:
    """A datastore also counts swap files and snapshots, so the figure is limited to the size of the disks."""
    if not machine.used_disk_mib:
        return None
    used_mib = min(machine.used_disk_mib, machine.disk_mib or machine.used_disk_mib)
    return min(ceil(used_mib / 1024), _MAX_GIB)


def _group(placed: _PlacedVm, local: Sequence[str], index: int, crew: NodeMapping) -> ResourceGroup:
    """Prefer the VM's node, then its site; rotate the remote owners, so that a site failover spreads the load."""
    away = [post.node_id for post in crew.posts if post.role is not placed.post.role]
    shift = index % max(len(away), 1)
    return ResourceGroup(
        id=f"group-{placed.number}",
        name=placed.name,
        vm=placed.vm_id,
        preferred_owners=(*local, *away[shift:], *away[:shift]),
        possible_owners=tuple(post.node_id for post in crew.posts),
        anti_affinity=placed.apart,
    )


def _assumptions(housed: Sequence[_PlacedVm], *, own_luns: bool) -> list[Message]:
    """List the assumptions about the VMs, naming those with missing values."""
    machines = [placed.machine for placed in housed]
    assumptions = []
    if machines and own_luns:
        assumptions.append(
            msg("Each VM has one dedicated LUN, sized to the total of its disks and replicated to the other site.")
        )
    if machines:
        assumptions.append(
            msg("During a live migration, each VM changes 10 MiB of its memory per second, the default.")
        )
    if unsized := [placed.name for placed in housed if placed.machine.disk_mib is None]:
        assumptions.append(
            msg(
                "VMs with unknown disk sizes get a {size} GiB LUN: {vms}.",
                size=DEFAULT_DISK_GIB,
                vms=first_few(unsized),
            )
            if own_luns
            else msg(
                "VMs with unknown disk sizes count with {size} GiB: {vms}.",
                size=DEFAULT_DISK_GIB,
                vms=first_few(unsized),
            )
        )
    if moved := [placed.name for placed in housed if placed.machine.host not in {"", placed.post.host.name}]:
        assumptions.append(
            msg("VMs of hosts beyond the server limit run on the other servers: {vms}.", vms=first_few(moved))
        )
    if unsized := [placed.name for placed in housed if not placed.machine.memory_mib]:
        assumptions.append(
            msg("VMs with unknown memory get {size} MiB: {vms}.", size=USUAL_MIB, vms=first_few(unsized))
        )
    if unsized := [placed.name for placed in housed if not placed.machine.processors]:
        assumptions.append(
            msg("VMs with an unknown CPU count get {n} vCPUs: {vms}.", n=DEFAULT_VCPUS, vms=first_few(unsized))
        )
    if any(machine.active_mib is not None and not is_dynamic(machine) for machine in machines):
        assumptions.append(
            msg(
                "Memory demand and minimum memory are estimated from measured use, plus 20 % for the minimum; they "
                "apply once Dynamic Memory is enabled."
            )
        )
    dynamic = [placed for placed in housed if is_dynamic(placed.machine)]
    return [*assumptions, *_dynamic_memory_assumptions(dynamic), *_current_state_assumptions(housed)]


def _current_state_assumptions(housed: Sequence[_PlacedVm]) -> Iterator[Message]:
    """Yield what the design makes of suspended VMs, repeated addresses and measured peaks."""
    if suspended := [vm.name for vm in housed if vm.machine.is_suspended]:
        yield msg(
            "Suspended VMs are included, because they need their memory once resumed: {vms}.", vms=first_few(suspended)
        )
    if sharing := [vm for vm in housed if vm.repeated]:
        yield msg(
            "Guest addresses that repeat in the inventory ({addresses}) are taken to be in isolated networks and are "
            "left out of the address plan: {vms}.",
            addresses=first_few(list(dict.fromkeys(address for vm in sharing for address in vm.repeated))),
            vms=first_few([vm.name for vm in sharing]),
        )
    if any(vm.machine.write_mib_s is not None for vm in housed):
        yield msg(
            "The inventory's write rates are taken as averages. The peak of all VMs together is estimated from them."
        )


def _dynamic_memory_assumptions(dynamic: Sequence[_PlacedVm]) -> Iterator[Message]:
    """Yield the assumptions about VMs with Dynamic Memory."""
    if unknown := [vm.name for vm in dynamic if vm.machine.active_mib is None]:
        yield msg(
            "VMs with Dynamic Memory whose demand is unknown count with their startup memory and may need more: {vms}.",
            vms=first_few(unknown),
        )
    grown = (vm for vm in dynamic if has_grown(vm.machine.memory_mib or USUAL_MIB, vm.machine.active_mib))
    if unknown := [vm.name for vm in grown if not vm.machine.most_mib]:
        yield msg(
            "VMs whose maximum memory is unknown may grow to their demand plus 20 %: {vms}.", vms=first_few(unknown)
        )
