"""Reader for Nutanix Collector workbooks, whose sheets are named like those of RVTools but hold other columns.

The column names are those that https://github.com/mheistruevers/NTNX-VM_Right_Sizing and similar tools read.
"""

from collections import Counter, defaultdict

from designer.importing.inventory import Inventory, Machine, Origin, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.table import InventoryRow
from designer.importing.parsing.workbook import Workbook
from designer.importing.readers import vsphere
from designer.importing.readers.cpu_use import cores_at
from designer.importing.readers.repeats import parts_once

PRODUCT = "Nutanix Collector"
_VM, _ID = "VM Name", "MOID"


def recognises(contents: Contents) -> bool:
    """Check for a ``vInfo`` sheet that leaves the sizes to the sheets ``vCPU`` and ``vMemory``."""
    book = contents.workbook
    table = book.table("vInfo", _VM) if book is not None and book.has("vInfo", "vCPU", "vMemory") else None
    return table is not None and table.has(_ID) and not table.has("CPUs")


def read(contents: Contents) -> Inventory:
    book = contents.workbook
    table = None if book is None else book.table("vInfo", _VM)
    if book is None or table is None:
        raise errors.missing_column(contents.name, PRODUCT, _VM)
    cpus, memory, disks = (_rows_by_vm(book, sheet) for sheet in ("vCPU", "vMemory", "vDisk"))
    partitions = _rows_by_vm(book, "vPartition")
    listings = Counter((row.text(_VM), row.text(_ID)) for row in table)
    machines, skipped = [], []
    for row in table:
        name, key = vm = row.text(_VM), row.text(_ID)
        if (reason := vsphere.why_left_out(row, name)) is not None:
            skipped.append(Skipped(Subject.VM, name or "–", reason))
            continue
        machines.append(
            Machine(
                name=name,
                key=key,
                host=row.text("Host Name"),
                datacenter=row.text("Datacenter Name"),
                cluster=row.text("Cluster Name"),
                is_running=vsphere.is_on(row),
                processors=next((own.whole("vCPUs") for own in cpus[vm]), None),
                memory_mib=next((round(size) for own in memory[vm] if (size := own.size_mib("Size"))), None),
                disk_mib=sum(own.size_mib("Capacity") or 0 for own in parts_once(disks[vm], listings[vm])) or None,
                busy_cores=next((cores_at(own.percent("Average %"), own.whole("vCPUs")) for own in cpus[vm]), None),
                used_disk_mib=sum(own.size_mib("Consumed") or 0 for own in parts_once(partitions[vm], listings[vm]))
                or None,
                system=row.text("Guest OS"),
            )
        )
    return Inventory(Origin(PRODUCT), machines=tuple(machines), skipped=tuple(skipped))


def _rows_by_vm(book: Workbook, sheet: str) -> defaultdict[tuple[str, str], list[InventoryRow]]:
    rows = defaultdict(list)
    for row in book.table(sheet, _ID) or ():
        rows[row.text(_VM), row.text(_ID)].append(row)
    return rows
