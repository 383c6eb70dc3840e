"""Reader for the Azure Migrate import template: VMs and their measured load, without hosts."""

import re

from designer.base.texts import Message, msg, msg_n
from designer.importing.devices import generation_of
from designer.importing.inventory import Inventory, Machine, Origin, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.column_values import state_columns
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.power_states import Power, power_of
from designer.importing.parsing.table import InventoryRow, InventoryTable
from designer.importing.readers.cpu_use import cores_at

PRODUCT = "Azure Migrate"
_NAME = "Server name"
_DISK_COLUMN = re.compile(r"disk(\d{1,9})(?:size|writethroughput)")
_OWN_COLUMNS = ("CPU utilization percentage", "Memory utilization percentage", "Storage in use", "OS architecture")


def recognises(contents: Contents) -> bool:
    """Check for the mandatory columns, marked as the template marks them or beside columns that only it has."""
    table = _table(contents)
    if table is None or not accepts(contents):
        return False
    return table.has(*_OWN_COLUMNS) or any(head[:1] == "*" or "(in mb)" in head.casefold() for head in table.heads)


def accepts(contents: Contents) -> bool:
    """Check for the template's three mandatory columns."""
    table = _table(contents)
    return table is not None and table.has("Cores") and table.has("Memory")


def read(contents: Contents) -> Inventory:
    table = _table(contents)
    if table is None:
        raise errors.missing_column(contents.name, PRODUCT, _NAME)
    # The template has no power state, but people add one.
    state_headings = [table.heads[place] for place in state_columns(table, range(len(table.heads)))]
    machines, skipped = [], []
    sized_by_use = 0
    for row in table:
        if name := row.text(_NAME):
            machines.append(_machine(row, name, power_of(row.text(*state_headings))))
            if _used_mib(row) > _allocated_mib(row):
                sized_by_use += 1
        else:
            skipped.append(Skipped(Subject.VM, "–", msg("no name")))
    warnings = (_sized_by_use_text(sized_by_use),) if sized_by_use else ()
    return Inventory(Origin(PRODUCT), machines=tuple(machines), skipped=tuple(skipped), warnings=warnings)


def _sized_by_use_text(count: int) -> Message:
    return msg_n(
        "Warning: for {n} VM in the inventory, the storage in use stands in for the disk size, which may be larger.",
        "Warning: for {n} VMs in the inventory, the storage in use stands in for the disk size, which may be larger.",
        count,
    )


def _table(contents: Contents) -> InventoryTable | None:
    tables = (contents.sheet(name).table(_NAME) for name in contents.sheet_names)
    return next((table for table in tables if table is not None), None)


def _machine(row: InventoryRow, name: str, power: Power | None) -> Machine:
    memory_mib, used = row.size_mib("Memory"), row.percent("Memory utilization percentage")
    written = [
        row.amount(f"Disk {number} write throughput (MB per second)", f"Disk {number} write throughput")
        for number in _disk_numbers(row)
    ]
    known = [rate for rate in written if rate is not None]
    total = row.amount("Total disks write throughput (MB per second)", "Total disks write throughput")
    notes = (msg("currently a physical server"),) if row.text("Server type").casefold() == "physical" else ()
    return Machine(
        name=name,
        is_running=power in {Power.ON, None},
        is_suspended=power is Power.SUSPENDED,
        processors=row.whole("Cores"),
        memory_mib=None if memory_mib is None else round(memory_mib),
        active_mib=None if memory_mib is None or used is None else round(memory_mib * used / 100),
        disk_mib=max(_allocated_mib(row), _used_mib(row)) or None,
        used_disk_mib=_used_mib(row) or None,
        busy_cores=cores_at(row.percent("CPU utilization percentage"), row.whole("Cores")),
        write_mib_s=sum(known) if known else total,
        system=row.text("OS name"),
        address=row.text("IP addresses", "IP address"),
        generation=generation_of(row.text("Boot type", "Firmware type")),
        notes=notes,
    )


def _disk_numbers(row: InventoryRow) -> list[int]:
    """Return the numbers of the disks that have a column."""
    return sorted({int(found[1]) for heading in row.columns if (found := _DISK_COLUMN.match(heading))})


def _allocated_mib(row: InventoryRow) -> float:
    """Microsoft's template has a column for each disk; some files have their total instead, or as well."""
    disks = [row.size_mib(f"Disk {number} size", unit="gb") or 0 for number in _disk_numbers(row)]
    total = row.size_mib("Storage allocated", "Allocated storage", "Provisioned storage", "Total storage", unit="gb")
    return max(sum(disks), total or 0)


def _used_mib(row: InventoryRow) -> float:
    return row.size_mib("Storage in use", unit="gb") or 0
