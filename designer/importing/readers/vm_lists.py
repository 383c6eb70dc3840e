"""Read VMs from hand-made lists of PowerShell output, with one row per VM or per disk and varied headings."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from copy import replace
from dataclasses import dataclass, field

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.importing.column_mapping import Field
from designer.importing.devices import generation_of, networks_of
from designer.importing.inventory import Machine, Skipped, Subject
from designer.importing.memory import USUAL_MIB, has_grown, may_grow
from designer.importing.names import short_name
from designer.importing.parsing.console_tables import is_cut_off
from designer.importing.parsing.heading_words import ColumnResource, words_of
from designer.importing.parsing.headings import GUEST
from designer.importing.parsing.name_ranges import vms_named
from designer.importing.parsing.power_states import Power, power_of
from designer.importing.parsing.table import (
    InventoryColumn,
    InventoryRow,
    InventoryTable,
    flag_of,
    is_blank,
    plain_head,
    size_in,
    text_of,
)
from designer.importing.parsing.text_lists import Listing
from designer.importing.readers import vsphere
from designer.importing.readers.list_columns import MappedTable, map_table
from designer.importing.readers.repeats import REPEATED, Namesakes, VmListing, copies_in, may_be_same, replica_role
from designer.importing.readers.unread_sizes import unread_sizes
from designer.model.workload import StartPriority

GUEST_NAMES = GUEST["name"]
_SINGLE_DISK = ("VHDName", "VHD Path", "VHD Format", "VhdFormat", "VHD Type", "VhdType", "FileSize")
SIZES = (*GUEST["memory.startup_mib"], *GUEST["vcpus"], *_SINGLE_DISK)
_HOST_ROLE = re.compile(r"hypervi[sz]or|(hyper-v |esxi? )?host(itel)?|esxi?", re.IGNORECASE)
_PRIORITIES = {
    **dict.fromkeys(("high", "highest", "vysoka"), StartPriority.HIGH),
    **dict.fromkeys(("low", "lowest", "nizka"), StartPriority.LOW),
    **dict.fromkeys(("disabled", "noautostart"), StartPriority.NONE),
}
_DISK_LABELS = frozenset({"path", "device", "label", "filename", "mount", "cesta", "jednotka", "pfad"})
_IS_DYNAMIC = {"dynamic": True, "dynamicka": True, "static": False, "staticka": False}

_RowPlace = tuple[int, tuple[str, ...]]
"""The number of a row's table, and the name of its disk if it has one."""


class _Memory(Struct, frozen=True):
    """What the lists say about a VM's Dynamic Memory; a size of 0 is not reported."""

    is_dynamic: bool | None = None
    minimum_mib: int = 0
    maximum_mib: int = 0
    demand_mib: int = 0
    assigned_mib: int = 0


@dataclass(slots=True)
class Guests:
    """VMs in order of first appearance, the number of unnamed rows, whether any unit was guessed, and other rows."""

    machines: dict[str, Machine] = field(default_factory=dict)
    unnamed: int = 0
    is_guessed: bool = False
    left_out: list[Skipped] = field(default_factory=list)

    @property
    def skipped(self) -> tuple[Skipped, ...]:
        """The rows that gave no VM."""
        return (*self.left_out, *[Skipped(Subject.VM, "–", msg("no name"))] * self.unnamed)

    @property
    def assumptions(self) -> tuple[Message, ...]:
        """The assumption about guessed units, if any were guessed."""
        return (
            (msg("Sizes without a unit are read as GB or MB depending on their magnitude."),) if self.is_guessed else ()
        )


@dataclass(slots=True)
class _Entry:
    """A VM as far as it has been read, with the disk size and the used space that each table gives it."""

    machine: Machine
    memory: _Memory = field(default_factory=_Memory)
    disks_mib: dict[int, float] = field(default_factory=dict)
    disk_labels: set[tuple[str, ...]] = field(default_factory=set)
    used_mib: dict[int, float] = field(default_factory=dict)
    rows: set[_RowPlace] = field(default_factory=set)
    has_state: bool = False

    def take_state(self, row: Machine) -> None:
        """Take the VM's power state from the row, unless it has one.

        The first power state counts, also if a sheet without states has named the VM before.
        """
        if not self.has_state:
            self.machine = replace(self.machine, is_running=row.is_running, is_suspended=row.is_suspended)
            self.has_state = True

    def add_disk(self, table: int, row: Machine) -> None:
        if row.disk_mib is not None:
            self.disks_mib[table] = self.disks_mib.get(table, 0) + row.disk_mib
        if row.used_disk_mib is not None:
            self.used_mib[table] = self.used_mib.get(table, 0) + row.used_disk_mib


def collect_vms(lists: Iterable[Listing], hosts: Mapping[str, str]) -> Guests:
    """Merge the VMs of all lists; ``hosts`` maps short host names to full ones."""
    guests = merge_vms([map_table(_as_table(listing)) for listing in lists])
    guests.machines = {
        key: replace(vm, host=hosts.get(short_name(vm.host), vm.host)) for key, vm in guests.machines.items()
    }
    return guests


def _as_table(listing: Listing) -> InventoryTable:
    if isinstance(listing, InventoryTable):
        return listing
    rows = [
        {f"{name} {column.unit or ''}".strip(): row.at(column) for name, column in row.columns.items()}
        for row in listing
    ]
    heads = tuple(dict.fromkeys(head for row in rows for head in row))
    return InventoryTable(heads, tuple([row.get(head) for head in heads] for row in rows))


def is_host(mapped: MappedTable, row: InventoryRow) -> bool:
    """Return whether a row in a list of VMs is marked as a host."""
    return _HOST_ROLE.fullmatch(mapped.text(row, Field.ROLE)) is not None and not mapped.text(row, Field.HOST)


def merge_vms(tables: Sequence[MappedTable]) -> Guests:
    """Read the VMs of all tables. Rows of one name are one VM unless they contradict each other."""
    guests = Guests(is_guessed=any(mapped.guessed for mapped in tables))
    entries: list[_Entry] = []
    namesakes = Namesakes[_Entry]()
    rows_by_table = _without_copies(tables, guests)
    for number, mapped in enumerate(tables):
        is_disk = mapped.table.has(*_SINGLE_DISK) or not mapped.has_sizes
        labels = _disk_label_columns(mapped)
        for row, machine in rows_by_table[number]:
            label = tuple(text_of(row.at(column)) for column in labels)
            is_unattached_disk = is_disk and machine.name in {"-", "–", "—"}
            if not machine.name or is_unattached_disk:
                guests.unnamed += 1
                continue
            reason = msg("template") if flag_of(mapped.text(row, Field.TEMPLATE)) else None
            if (reason := reason or vsphere.why_left_out(row, machine.name)) is not None:
                guests.left_out.append(Skipped(Subject.VM, machine.name, reason))
                continue
            place = number, tuple(text for text in label if size_in(text, "gib") is None)
            entry = _known_entry(machine, namesakes, place)
            is_counted = True
            if entry is None:
                entry = _Entry(machine)
                namesakes.add(machine.name, machine, entry)
                entries.append(entry)
            elif not is_disk and _is_repeated(machine, label, entry):
                guests.left_out.append(Skipped(Subject.VM, machine.name, REPEATED))
                is_counted = False
            entry.disk_labels.add(label)
            entry.rows.add(place)
            entry.machine, entry.memory = _merge(entry.machine, machine), _memory(mapped, row, entry.memory)
            if mapped.has_sizes and mapped.text(row, Field.STATE):
                entry.take_state(machine)
            if is_counted:
                entry.add_disk(number, machine)
    for entry in entries:
        machine = replace(
            entry.machine,
            disk_mib=max(entry.disks_mib.values(), default=None),
            used_disk_mib=max(entry.used_mib.values(), default=None),
        )
        key = machine.key or machine.name.casefold()
        guests.machines[f"{key} {len(guests.machines)}" if key in guests.machines else key] = _with_memory(
            machine, entry.memory
        )
    return guests


def _without_copies(tables: Sequence[MappedTable], guests: Guests) -> list[list[tuple[InventoryRow, Machine]]]:
    """Return the rows and VMs of each table. Replicas and other copies of a listed VM are noted as left out."""
    rows, listed = [], []
    for number, mapped in enumerate(tables):
        for row, machine in _machines(mapped, guests):
            has_state = mapped.has_sizes and bool(mapped.text(row, Field.STATE))
            rows.append(row)
            listed.append(VmListing(machine, number, has_state, replica_role(mapped.text(row, Field.REPLICATION))))
    copies = copies_in(listed)

    kept: list[list[tuple[InventoryRow, Machine]]] = [[] for _ in tables]
    left_out = {}  # by name and host, since a copy may have a row for each disk
    for position, (row, vm) in enumerate(zip(rows, listed, strict=True)):
        if position in copies:
            left_out[vm.machine.name, vm.machine.host] = Skipped(Subject.VM, vm.machine.name, copies[position])
        else:
            kept[vm.table].append((row, vm.machine))
    guests.left_out += left_out.values()
    return kept


def copy_names(name: str, quantity: int | None, copies: Counter[str]) -> list[str]:
    """Return the names of the entries that a row stands for; ``copies`` counts those of earlier rows."""
    if quantity is None:
        return [name]
    first = copies[name] + 1
    copies[name] += quantity
    return [name] if quantity == first == 1 else [f"{name}-{number:02d}" for number in range(first, first + quantity)]


def _machines(mapped: MappedTable, guests: Guests) -> Iterator[tuple[InventoryRow, Machine]]:
    """Yield the VM of each row, as many times as its quantity says."""
    copies = Counter[str]()
    for row, machine in _with_further_disks(mapped, []):
        quantity = mapped.count(row, Field.QUANTITY) if machine.name else None
        several = vms_named(machine.name, is_requested=True) if row.number in mapped.expanded else None
        if several is None:
            names = copy_names(machine.name, quantity, copies)
        else:
            names = list(several.names()) or copy_names(several.stem, several.count, copies)
        if not names:
            guests.left_out.append(Skipped(Subject.VM, machine.name, msg("quantity is 0")))
        for name in names:
            yield row, machine if name == machine.name else replace(machine, name=name, key="", address="")


def disk_subtotals(mapped: MappedTable) -> list[InventoryRow]:
    """Return the rows that are read as further disks but equal the sum of the disks above them."""
    subtotals: list[InventoryRow] = []
    if not all(map(mapped.name, mapped.table)):
        _with_further_disks(mapped, subtotals)
    return subtotals


def _with_further_disks(mapped: MappedTable, subtotals: list[InventoryRow]) -> list[tuple[InventoryRow, Machine]]:
    """Add a row with only a disk to the VM above it; merged cells have their value in the first row only.

    A last row that totals all others is no disk. One that totals the rows just above may be either: it is added,
    which errs on the large side, and noted in ``subtotals``.
    """
    machines: list[tuple[InventoryRow, Machine]] = []
    total_mib = plain_mib = 0.0  # of the rows so far, with and without the possible subtotals
    starts: set[int] = set()  # the values of plain_mib that two or more disks have followed
    latest: set[int] = set()
    rows = [row for row in mapped.table if not is_host(mapped, row)]
    for row in rows:
        machine = _machine(mapped, row)
        disk_mib = machine.disk_mib or 0
        is_total = row is rows[-1] and len(machines) > 1 and round(disk_mib) in {round(total_mib), round(plain_mib)}
        total_mib += disk_mib
        if machines and disk_mib and not (machine.name or machine.memory_mib or machine.processors or is_total):
            first, owner = machines[-1]
            used_mib = (owner.used_disk_mib or 0) + (machine.used_disk_mib or 0)
            owner = replace(owner, disk_mib=(owner.disk_mib or 0) + disk_mib, used_disk_mib=used_mib or None)
            machines[-1] = (
                first,
                replace(owner, rows=(*owner.rows, *machine.rows), unread=(*owner.unread, *machine.unread)),
            )
            if round(plain_mib - disk_mib) in starts:
                subtotals.append(row)
                continue
        else:
            machines.append((row, machine))
        if disk_mib:
            starts |= latest
            latest = {round(plain_mib)}
            plain_mib += disk_mib
    return machines


def _disk_label_columns(mapped: MappedTable) -> list[InventoryColumn]:
    """Return the columns that distinguish one disk of a VM from another, such as “Disk name” or “Path”."""
    sizes = {column.position for column in mapped.columns.get(Field.DISK, ())}
    headings = enumerate(map(words_of, mapped.table.labels))
    return [
        InventoryColumn(place)
        for place, words in headings
        if place not in sizes and (words.resource is ColumnResource.DISK or not _DISK_LABELS.isdisjoint(words.words))
    ]


def _known_entry(machine: Machine, namesakes: Namesakes[_Entry], place: _RowPlace) -> _Entry | None:
    """Find the VM that a row is about. A name that is cut off matches only from another table, or for another disk."""
    candidates = namesakes.candidates(machine.name, machine)
    has_sizes = bool(machine.memory_mib or machine.processors)
    if is_cut_off(machine.name) and has_sizes and not machine.key:
        candidates = [entry for entry in candidates if place not in entry.rows]
    return next((entry for entry in candidates if may_be_same(entry.machine, machine)), None)


def _is_repeated(machine: Machine, disk_label: tuple[str, ...], entry: _Entry) -> bool:
    """Return whether a further row of a VM repeats it, rather than adding a disk."""
    if machine.disk_mib is None:
        return True
    has_sizes = bool(machine.memory_mib or machine.processors)
    is_new_disk = any(disk_label) and disk_label not in entry.disk_labels
    return has_sizes and not is_new_disk and machine.disk_mib == entry.machine.disk_mib


def _memory(mapped: MappedTable, row: InventoryRow, known: _Memory) -> _Memory:
    """What earlier rows say about the memory, completed by this row. Of several measurements the highest counts."""

    def size_mib(own: Field) -> int:
        return round(mapped.size_mib(row, own) or 0)

    kind = mapped.text(row, Field.DYNAMIC)
    is_dynamic = _IS_DYNAMIC.get(plain_head(kind)[0], flag_of(kind))
    return _Memory(
        is_dynamic=is_dynamic if known.is_dynamic is None else known.is_dynamic,
        minimum_mib=known.minimum_mib or size_mib(Field.MINIMUM),
        maximum_mib=known.maximum_mib or size_mib(Field.MAXIMUM),
        demand_mib=max(known.demand_mib, size_mib(Field.DEMAND)),
        assigned_mib=max(known.assigned_mib, size_mib(Field.ASSIGNED)),
    )


def _with_memory(machine: Machine, memory: _Memory) -> Machine:
    """Apply the Dynamic Memory settings; if no list says whether it is enabled, infer that from the sizes."""
    startup = machine.memory_mib or USUAL_MIB
    is_proven = memory.is_dynamic is True or has_grown(startup, max(memory.demand_mib, memory.assigned_mib))
    if memory.is_dynamic is False or not (is_proven or may_grow(startup, memory.maximum_mib)):
        return replace(machine, active_mib=memory.demand_mib or None)
    return replace(
        machine,
        is_dynamic=True,
        least_mib=(memory.minimum_mib or None) if is_proven else None,  # a VM that may be static must not shrink
        most_mib=memory.maximum_mib or None,
        active_mib=memory.demand_mib or memory.assigned_mib or None,
    )


def _merge(known: Machine, other: Machine) -> Machine:
    """Merge two rows of one VM; the first value of each field wins."""
    if known is other:
        return known
    fields = ("key", "host", "datacenter", "cluster", "processors", "memory_mib", "disk_mib", "system", "address")
    return replace(
        known,
        cells={**other.cells, **known.cells},
        rows=(*known.rows, *other.rows),
        unread=(*known.unread, *other.unread),
        generation=known.generation or other.generation,
        networks=(*known.networks, *(network for network in other.networks if network not in known.networks)),
        **{name: getattr(known, name) or getattr(other, name) for name in fields},
    )


def _machine(mapped: MappedTable, row: InventoryRow) -> Machine:
    memory_mib = mapped.size_mib(row, Field.MEMORY) or mapped.size_mib(row, Field.ASSIGNED)
    power = power_of(mapped.text(row, Field.STATE), mapped.states)
    machine = Machine(
        name=mapped.text(row, Field.NAME),
        key=mapped.text(row, Field.KEY),
        host="" if is_blank(host := mapped.text(row, Field.HOST)) else host,
        datacenter=mapped.text(row, Field.SITE),
        cluster=mapped.text(row, Field.CLUSTER),
        is_running=power in {Power.ON, None},
        is_suspended=power is Power.SUSPENDED,
        processors=mapped.vcpus(row),
        memory_mib=None if memory_mib is None else round(memory_mib),
        disk_mib=mapped.size_mib(row, Field.DISK),
        used_disk_mib=mapped.size_mib(row, Field.USED_DISK),
        generation=generation_of(mapped.text(row, Field.GENERATION)),
        networks=networks_of(mapped.text(row, Field.NETWORK), mapped.text(row, Field.VLAN)),
        system=mapped.text(row, Field.SYSTEM),
        address=mapped.text(row, Field.ADDRESS),
        cells=mapped.cells(row),
        rows=() if mapped.sheet is None else ((mapped.sheet, row.number),),
        unread=tuple(unread_sizes(row, mapped.columns, mapped.struck.get(row.number, ()))),
        priority=_PRIORITIES.get(plain_head(mapped.text(row, Field.PRIORITY))[0]),
    )
    notes = [
        msg("{field}: “{text}” is not a number", field=own.label, text=text[:40])
        for own, text in mapped.unreadable(row)
    ]
    if flag_of(mapped.text(row, Field.CLUSTERED)) is False:
        notes.append(msg("is not currently clustered"))
    return replace(machine, notes=tuple(notes)) if notes else machine
