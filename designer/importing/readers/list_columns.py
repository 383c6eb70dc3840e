"""Find the tables of a plain list, and what each column holds and in which unit."""

import re
from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from itertools import islice, zip_longest
from math import inf

from msgspec import Struct
from msgspec import field as struct_field

from designer.importing.column_mapping import NO_CHOICES, ColumnChoices, Field
from designer.importing.parsing import units
from designer.importing.parsing.column_values import holds_sizes, may_hold_names, state_columns
from designer.importing.parsing.heading_words import ColumnResource, words_of
from designer.importing.parsing.headings import ASSIGNED, DEMAND, GUEST, HOST, STATE, is_same_heading, spellings
from designer.importing.parsing.table import (
    HEADER_SEARCH_ROWS,
    Cells,
    InventoryColumn,
    InventoryRow,
    InventoryTable,
    is_blank,
    number,
    plain_head,
    text_of,
)
from designer.importing.parsing.text_lists import Lines
from designer.importing.readers.host_lists import are_named_like_hosts, lists_hosts, look_like_hosts
from designer.importing.readers.joined_disks import JoinedDisks, with_joined_disks
from designer.importing.readers.size_columns import (
    RESOURCES,
    amount_in,
    count_in,
    disk_columns,
    disks_in,
    holds_amounts,
    row_totals,
    total_in,
    with_cell_units,
)

_Vocabulary = Mapping[Field, Sequence[str]]
_QUANTITY = (
    "Qty", "Quantity", "Count", "Pcs", "Počet", "Počet kusů", "Počet serverů", "Ks", "Kusů", "Množství", "Anzahl",
    "Menge", "Stück",
)  # fmt: skip
_SHARED: _Vocabulary = {
    Field.SITE: HOST["site"],
    Field.CLUSTER: ("Cluster", "Cluster name", "Klastr", "Název clusteru"),
    Field.ADDRESS: GUEST["address"],
    Field.ROLE: (
        "Role",
        "Device role",
        "Type",
        "Typ",
        "Machine type",
        "Rolle",
        "Server role",
        "VM role",
        "Role serveru",
    ),
}
_OF_VMS: _Vocabulary = {
    Field.NAME: GUEST["name"],
    # In an inventory the owner is a person.
    Field.HOST: tuple(name for name in GUEST["node"] if name not in {"Owner", "Vlastník"}),
    Field.STATE: STATE,
    Field.SOCKETS: (
        "Sockets", "Socket", "CPU sockets", "vSockets", "Virtual sockets", "Num sockets", "Num of sockets",
        "Number of sockets", "Sokety", "Sockety", "Patice", "Počet socketů", "Počet soketů", "Sockel", "CPU-Sockel",
    ),
    Field.CORES_PER_SOCKET: (
        *HOST["cores_per_socket"], "Cores per virtual socket", "Num cores per socket", "CPU per socket",
        "vCPUs per socket", "Num vCPUs per socket", "Cores per vCPU", "Num cores per vCPU", "Jader na socket",
        "Jader na soket", "Kerne pro Sockel", "Kerne pro Socket", "Kerne pro CPU", "Num cores per CPU",
    ),
    Field.THREADS: ("Threads per core", "Num threads per core", "Threads pro Kern", *HOST["threads_per_core"]),
    Field.VCPUS: GUEST["vcpus"],
    Field.ASSIGNED: ASSIGNED,
    Field.MEMORY: GUEST["memory.startup_mib"],
    Field.DISK: (*GUEST["disk_gib"], "Device size", "Device capacity", "Device"),
    Field.USED_DISK: (
        "Used space", "Used disk space", "Used disk", "Disk used", "Used storage", "Storage used", "Storage in use",
        "Guest VM disk used", "FileSize", "Využité místo", "Obsazené místo", "Belegter Speicherplatz",
    ),
    Field.SYSTEM: GUEST["guest_os"],
    Field.PRIORITY: GUEST["priority"],
    Field.GENERATION: ("Generation", "VM generation", "Generace", "Firmware", "Boot type"),
    Field.NETWORK: ("Network", "Networks", "Network name", "Port group", "Síť", "Netzwerk"),
    Field.VLAN: ("VlanIds", "VLANs", "VLAN", "VLAN ID"),
    Field.DYNAMIC: GUEST["memory.kind"],
    Field.MINIMUM: GUEST["memory.minimum_mib"],
    Field.MAXIMUM: GUEST["memory.maximum_mib"],
    Field.DEMAND: DEMAND,
    Field.KEY: ("VMId", "VM UUID", "Id"),
    Field.TEMPLATE: ("Template", "Šablona", "Vorlage"),
    Field.CLUSTERED: ("IsClustered",),
    Field.REPLICATION: ("ReplicationMode",),
    Field.QUANTITY: (*_QUANTITY, "Instances", "VM count", "Number of VMs", "# of VMs", "Počet VM", "Anzahl VMs"),
    **_SHARED,
}  # fmt: skip
_OF_HOSTS: _Vocabulary = {
    Field.HOST: HOST["name"],
    Field.MEMORY: (*HOST["memory_mib"], "Memory total"),
    Field.CORES_PER_SOCKET: HOST["cores_per_socket"],
    Field.CORES: (
        "# Cores",
        "Cores",
        "CPU cores",
        "Total cores",
        "Total CPU (/Core)",
        "NumCpu",
        "Jádra",
        "Počet jader",
    ),
    Field.SOCKETS: HOST["sockets"],
    Field.PROCESSOR: (*HOST["cpu_family"], "CPU"),
    Field.SYSTEM: HOST["os"],
    Field.MANUFACTURER: ("Manufacturer", "Vendor", "Výrobce"),
    Field.MODEL: ("Model", "Hardware"),
    Field.QUANTITY: (*_QUANTITY, "Host count", "Node count", "Number of hosts", "Number of nodes", "Počet uzlů"),
    **_SHARED,
}
_COUNTS = frozenset({Field.VCPUS, Field.SOCKETS, Field.CORES, Field.CORES_PER_SOCKET, Field.THREADS, Field.QUANTITY})
_NAMES = frozenset({Field.NAME, Field.HOST, Field.CLUSTER, Field.SITE})
_CORES = re.compile(r"(cpu|v)?(cores?|kerne)|jadra(cpu)?|pocetjader")
_PER_CPU = re.compile(r"(cpu|pro[cz]es+or)$")
_PLATFORM = re.compile(r"vmware|hyper-?v|esxi?|kvm|xen|ahv|proxmox", re.IGNORECASE)
_SAMPLE = 200
_GUEST_OR_HOST = frozenset({"hostname", "computername", "server"})
"""Beside the VMs' names, these headings may stand above their hosts, or above the names that their guests have."""
_MOST_HOSTS_PER_VM = 0.8


class MappedTable(Struct, frozen=True):
    """A table and the columns of each field; only disks and units may have several.

    ``guessed`` are the positions of columns whose unit was inferred, and ``mixed`` those for which none fits.
    ``are_hosts_guessed`` marks a list that was taken for hosts only by its entries' sizes and names. ``states`` say
    which states the user calls running, and ``expanded`` are the numbers of the rows that stand for several VMs.
    ``struck`` gives the positions of the struck-through cells by row, and ``joined`` the columns that join disks.
    ``sheet`` is None for a table that was made of records, whose row numbers mean nothing to the user.
    """

    table: InventoryTable
    columns: Mapping[Field, tuple[InventoryColumn, ...]]
    guessed: frozenset[int] = frozenset()
    mixed: frozenset[int] = frozenset()
    are_hosts_guessed: bool = False
    states: tuple[tuple[str, bool], ...] = ()
    expanded: frozenset[int] = frozenset()
    sheet: str | None = None
    struck: Mapping[int, frozenset[int]] = struct_field(default_factory=dict)
    joined: tuple[JoinedDisks, ...] = ()

    @property
    def has_hosts(self) -> bool:
        return Field.HOST in self.columns and Field.NAME not in self.columns

    @property
    def has_vms(self) -> bool:
        return Field.NAME in self.columns and len(self.columns.keys() - {Field.USED_DISK}) > 1

    @property
    def has_sizes(self) -> bool:
        """Whether it says how much memory or how many processors its entries have."""
        return not self.columns.keys().isdisjoint({Field.MEMORY, Field.ASSIGNED, Field.VCPUS, Field.CORES_PER_SOCKET})

    def heading(self, field: Field) -> str:
        return self.table.labels[self.columns[field][0].position]

    def name(self, row: InventoryRow) -> str:
        return self.text(row, Field.HOST if self.has_hosts else Field.NAME)

    def cells(self, row: InventoryRow) -> dict[str, object]:
        return dict(zip(self.table.labels, row.cells, strict=False))

    def vcpus(self, row: InventoryRow) -> int | None:
        """Return the VM's vCPUs, or else its sockets times their cores and threads."""
        total, cores = self.count(row, Field.VCPUS), self.count(row, Field.CORES_PER_SOCKET)
        if total or not cores:
            return total
        return (self.count(row, Field.SOCKETS) or 1) * cores * (self.count(row, Field.THREADS) or 1)

    def text(self, row: InventoryRow, field: Field) -> str:
        columns = self.columns.get(field)
        return text_of(row.at(columns[0])) if columns else ""

    def count(self, row: InventoryRow, field: Field) -> int | None:
        columns = self.columns.get(field)
        return count_in(row.at(columns[0])) if columns else None

    def unreadable(self, row: InventoryRow) -> Iterator[tuple[Field, str]]:
        """Yield the row's sizes and quantity that are filled in but are no numbers."""
        for field in (Field.MEMORY, Field.VCPUS, Field.SOCKETS, Field.CORES_PER_SOCKET, Field.DISK, Field.QUANTITY):
            for cell in (row.at(column) for column in self.columns.get(field, ())):
                if not is_blank(cell) and (amount_in(cell, field) if field.is_size else count_in(cell)) is None:
                    yield field, text_of(cell)

    def size_mib(self, row: InventoryRow, field: Field) -> float | None:
        cells = ((row.at(column), field, column.unit or "mib") for column in self.columns.get(field, ()))
        sizes = [size for cell in cells if (size := amount_in(*cell, decimal_comma=row.decimal_comma)) is not None]
        return sum(sizes) if sizes else None


def tables_in(lines: Lines, choices: ColumnChoices = NO_CHOICES) -> Iterator[InventoryTable]:
    """Yield the tables of a sheet, one below the other; without known headings, the one under its first widest row."""
    rows = lines.rows
    chosen = {plain_head(head)[0] for head, _ in choices.columns}
    filled = [place for place, cells in enumerate(rows) if not all(map(is_blank, cells))]
    if not filled:
        return
    first = lines.table_starts[0] if lines.table_starts else _first_headings(rows, filled, chosen)
    starts, underlined = [first], set(lines.table_starts)
    for place in filled:
        is_header = place > first and (place in underlined or _is_header(rows[place], chosen))
        # Headings that are only repeated continue their table.
        if is_header and list(rows[place]) != list(rows[starts[-1]]):
            starts.append(place)
    for start, end in zip(starts, (*starts[1:], len(rows)), strict=True):
        titles = tuple(rows[:start]) if start == first else ()
        heads, body = tuple(map(text_of, rows[start])), tuple(rows[start + 1 : end])
        if body and _are_subheadings(heads, body[0]):
            heads, body = _joined_headings(heads, body[0]), body[1:]
        yield InventoryTable(heads, body, lines.decimal_comma, titles, first_number=end - len(body) + 1)


def _first_headings(rows: Sequence[Cells], filled: Sequence[int], chosen: set[str]) -> int:
    """Return the position of the first row with known headings near the top, or else of the widest one there."""
    top = filled[:HEADER_SEARCH_ROWS]
    scores = {place: _known_headings(rows[place], chosen) for place in top}
    for place in top:
        # A row of captions may span the real headings.
        if scores[place] >= max(2, scores.get(place + 1, 0)):
            return place
    return max(top, key=lambda place: sum(not is_blank(cell) for cell in rows[place]))


def _are_subheadings(heads: Sequence[str], cells: Cells) -> bool:
    """Return whether the row divides a heading that is merged over several columns, as “C:” and “D:” under “Disks”."""
    filled = [(head, cell) for head, cell in zip_longest(heads, cells) if not is_blank(cell)]
    is_text = all(disks_in(cell, "gib") is None for _, cell in filled)
    return is_text and len(filled) > 1 and is_blank(cells[0]) and not all(head for head, _ in filled)


def _joined_headings(heads: Sequence[str], cells: Cells) -> tuple[str, ...]:
    pairs: list[tuple[str, str]] = [(head or "", text_of(cell)) for head, cell in zip_longest(heads, cells)]
    captions: list[str] = []
    for head, _ in pairs:
        captions.append(head or (captions[-1] if captions else ""))
    return tuple(
        (f"{caption} {part}" if plain_head(part)[1] or is_blank(part) else f"{part} {caption}") if part else head
        for (head, part), caption in zip(pairs, captions, strict=True)
    )


def _is_header(cells: Cells, chosen: set[str]) -> bool:
    """Return whether the row consists mostly of known headings."""
    known = _known_headings(cells, chosen)
    return known > 1 and 2 * known > sum(not is_blank(cell) for cell in cells)


def _known_headings(cells: Cells, chosen: set[str]) -> int:
    if any(number(cell) is not None for cell in cells):
        return 0
    names = ({name for name, _ in spellings(cell)} for cell in cells if isinstance(cell, str))
    return sum(bool(own & _all_headings() or own & chosen) for own in names)


def _all_headings() -> frozenset[str]:
    return frozenset(plain_head(name)[0] for words in (_OF_VMS, _OF_HOSTS) for own in words.values() for name in own)


def map_table(table: InventoryTable, choices: ColumnChoices = NO_CHOICES, sheet: str = "") -> MappedTable:
    """Give the columns their fields and units. ``sheet`` is the name of the sheet or file, which may say “Hosts”."""
    chosen = chosen_fields(table, choices)
    table, unit_places = with_cell_units(table, chosen)
    chosen = {place: None if field is Field.UNIT else field for place, field in chosen.items()}
    chosen |= dict.fromkeys(unit_places)
    rows = list(table)
    places = _places(table, rows, _OF_VMS, chosen)
    if Field.QUANTITY in places:
        chosen = dict.fromkeys(row_totals(table)) | chosen
        places = _places(table, rows, _OF_VMS, chosen)
    of_hosts = False if Field.NAME in chosen.values() else lists_hosts(table, places, sheet)
    is_guess = of_hosts is None and look_like_hosts(table, places)
    if of_hosts or is_guess:
        places = _places(table, rows, _OF_HOSTS, chosen)
    elif Field.NAME not in places and Field.HOST in places and Field.HOST not in chosen.values():
        own = places.pop(Field.HOST)
        if len({text_of(row.at(InventoryColumn(own[0]))) for row in rows}) == len(
            rows
        ):  # else the VMs' names are missing
            places[Field.NAME] = own
    elif Field.NAME not in places and Field.ROLE in places and Field.QUANTITY in places:
        places[Field.NAME] = places.pop(Field.ROLE)
    if not of_hosts and not is_guess:
        _settle_processors(table, places, chosen)
    columns = {
        field: tuple(InventoryColumn(place, table.unit_at(place)) for place in own) for field, own in places.items()
    }
    if unit_places:
        columns[Field.UNIT] = tuple(map(InventoryColumn, unit_places))
    mapped = _with_joined_disks(MappedTable(table, columns, are_hosts_guessed=is_guess, states=choices.states), choices)
    return _with_units(mapped, list(filter(mapped.name, mapped.table)), dict(choices.units))


def _with_joined_disks(mapped: MappedTable, choices: ColumnChoices) -> MappedTable:
    chosen_unit = dict(choices.units).get(Field.DISK, "").casefold()
    for column in mapped.columns.get(Field.DISK, ()):
        table, joined = with_joined_disks(
            mapped.table, column.position, chosen_unit or column.unit, choices.joined_disks
        )
        if joined is not None:
            mapped = replace(mapped, table=table, joined=(*mapped.joined, joined))
    return mapped


def _settle_processors(
    table: InventoryTable, places: dict[Field, list[int]], chosen: Mapping[int, Field | None]
) -> None:
    """Keep either a VM's total of vCPUs or its factors. Cores beside sockets are per socket, as Proxmox has them."""
    names = {field: plain_head(table.labels[own[0]])[0] for field, own in places.items()}
    if Field.VCPUS in places and places[Field.VCPUS][0] not in chosen:
        per_socket = names.get(Field.CORES_PER_SOCKET)
        if per_socket is None and Field.SOCKETS in places and _CORES.fullmatch(names[Field.VCPUS]):
            places[Field.CORES_PER_SOCKET] = places.pop(Field.VCPUS)
        elif per_socket and Field.SOCKETS not in places and _counts_sockets(table, places, names):
            places[Field.SOCKETS] = places.pop(Field.VCPUS)
    if Field.VCPUS in places or not {Field.SOCKETS, Field.CORES_PER_SOCKET} <= places.keys():
        for field in (Field.SOCKETS, Field.CORES_PER_SOCKET, Field.THREADS):
            if field not in chosen.values():
                places.pop(field, None)


def _counts_sockets(table: InventoryTable, places: Mapping[Field, Sequence[int]], names: Mapping[Field, str]) -> bool:
    """Return whether the CPUs are sockets: the cores are “per CPU”, or a VM's CPUs are fewer than they."""
    per_cpu = _PER_CPU.search(names[Field.CORES_PER_SOCKET])
    if per_cpu and (per_cpu[0] == "cpu" or "vcpu" not in names[Field.VCPUS]):  # Nutanix has “Cores per vCPU”
        return True
    cpus, cores = (InventoryColumn(places[field][0]) for field in (Field.VCPUS, Field.CORES_PER_SOCKET))
    return any(0 < (count_in(row.at(cpus)) or 0) < (count_in(row.at(cores)) or 0) for row in table)


def chosen_fields(table: InventoryTable, choices: ColumnChoices) -> dict[int, Field | None]:
    """Return the fields that the user gave the columns, by heading or by a number such as “#3”."""
    return {
        place: field
        for head, field in choices.columns
        for place, own in enumerate(table.labels)
        if is_same_heading(head, own) or head == f"#{place + 1}"
    }


def _places(
    table: InventoryTable, rows: Sequence[InventoryRow], vocabulary: _Vocabulary, chosen: Mapping[int, Field | None]
) -> dict[Field, list[int]]:
    """Match fields to columns: as the user chose, else by the first synonym whose column holds suitable values."""
    by_field: dict[Field, list[int]] = {}
    for place, own in chosen.items():
        if own is not None and (own not in by_field or own is Field.DISK):
            by_field.setdefault(own, []).append(place)
    free = {place: {name for name, _ in spellings(head)} for place, head in enumerate(table.heads)}
    free = {place: names for place, names in free.items() if place not in chosen}
    for field, synonyms in ((field, synonyms) for field, synonyms in vocabulary.items() if field not in by_field):
        places = [place for synonym in synonyms for place in free if plain_head(synonym)[0] in free[place]]
        if field in RESOURCES:
            places = _allocation_first(table, places, list(free), RESOURCES[field])
        elif field is Field.STATE:
            places = state_columns(table, free, places)
        name_places = by_field.get(Field.NAME, ())
        suitable = (place for place in places if _suits(table, rows, place, field, name_places=name_places))
        if (match := next(suitable, None)) is not None:
            by_field[field] = [match]
            del free[match]
    if Field.DISK in vocabulary and Field.DISK not in chosen.values():
        main = by_field.pop(Field.DISK, None)
        if disks := disk_columns(table, rows, main[0] if main else None, free):
            by_field[Field.DISK] = disks
    return by_field


def _suits(
    table: InventoryTable, rows: Sequence[InventoryRow], place: int, field: Field, *, name_places: Sequence[int]
) -> bool:
    """Return whether the column's values fit the field that its heading suggests."""
    if field in _NAMES and not may_hold_names(table, place):
        return False
    if field is Field.HOST and name_places:
        return _names_hosts(table, rows, place, name_places[0])
    # Without a unit, the numbers under “Device” are addresses.
    if field is Field.DISK and plain_head(table.heads[place])[0] == "device" and not holds_sizes(table, place):
        return False
    is_amount = field.is_size or field in _COUNTS
    return holds_amounts(table, rows, place, field) if is_amount else table.unit_at(place) is None


def _allocation_first(
    table: InventoryTable, known: list[int], free: Sequence[int], resource: ColumnResource
) -> list[int]:
    """Add the columns that name the resource in other words, and rank totals and allocations before bare names."""
    words = {place: words_of(table.heads[place]) for place in free}
    places = [*known, *(place for place in free if words[place].is_amount_of(resource))]
    return sorted(
        places,
        key=lambda place: not (words[place].is_total or words[place].is_allocation or "startup" in words[place].words),
    )


def _names_hosts(table: InventoryTable, rows: Sequence[InventoryRow], place: int, name_place: int) -> bool:
    """Return whether a column beside the VMs' names holds their hosts, not their own host names or their platform."""
    columns = InventoryColumn(name_place), InventoryColumn(place)
    filled = islice((row for row in rows if not is_blank(row.at(columns[1]))), _SAMPLE)
    pairs = [tuple(text_of(row.at(column)).split(".")[0].casefold() for column in columns) for row in filled]
    if 2 * sum(name == host or bool(_PLATFORM.fullmatch(host)) for name, host in pairs) > len(pairs):
        return False

    heading = plain_head(table.heads[place])[0]
    is_from_get_vm = heading == "computername" and table.has("ProcessorCount", "MemoryStartup", "MemoryAssigned")
    if heading not in _GUEST_OR_HOST or is_from_get_vm:
        return True
    # VMs share their hosts, but each guest has a name of its own.
    vms, hosts = {name for name, _ in pairs}, {host for _, host in pairs}
    are_unshared = len(hosts) > 1 and len(hosts) > _MOST_HOSTS_PER_VM * len(vms)
    return not are_unshared or are_named_like_hosts(hosts)


def _with_units(mapped: MappedTable, rows: Sequence[InventoryRow], chosen: Mapping[Field, str]) -> MappedTable:
    columns = dict(mapped.columns)
    comma = mapped.table.decimal_comma
    guessed: set[int] = set()
    mixed: set[int] = set()
    for field in (field for field in Field if field.is_size and field in columns):
        settled = []
        for column in columns[field]:
            unit = chosen.get(field, "").casefold() or column.unit
            if unit is None:
                cells = (total_in(row.at(column)) or row.at(column) for row in rows)
                bare = [size for cell in cells if (size := units.bare_size(cell, decimal_comma=comma))]
                unit = _inferred_unit(field, bare, columns, of_hosts=mapped.has_hosts)
                if field is Field.MEMORY and unit == "mib" and _is_too_little(mapped, rows, column):
                    unit = "gib"
                guessed |= {column.position} if bare and unit != "bytes" else set()
                if field is Field.MEMORY and units.mixes_units(bare, of_hosts=mapped.has_hosts):
                    mixed.add(column.position)
            settled.append(InventoryColumn(column.position, unit))
        columns[field] = tuple(settled)
    return replace(mapped, columns=columns, guessed=frozenset(guessed), mixed=frozenset(mixed))


def _is_too_little(mapped: MappedTable, rows: Sequence[InventoryRow], memory: InventoryColumn) -> bool:
    """Return whether the numbers, as MiB, would be too little memory for the vCPUs of every VM."""
    pairs = ((units.bare_size(row.at(memory)), mapped.vcpus(row)) for row in rows)
    return max((size / vcpus for size, vcpus in pairs if size and vcpus), default=inf) < units.LEAST_MIB_PER_VCPU


def _inferred_unit(
    field: Field, values: Sequence[float], columns: Mapping[Field, Sequence[InventoryColumn]], *, of_hosts: bool
) -> str:
    if field in {Field.DISK, Field.USED_DISK}:
        return units.disk_unit(values)
    if field is Field.MEMORY or Field.MEMORY not in columns:
        return units.memory_unit(values, of_hosts=of_hosts)
    return units.bound_unit(values, columns[Field.MEMORY][0].unit or "")
