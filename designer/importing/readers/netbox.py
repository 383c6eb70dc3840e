"""Reader for NetBox: REST API responses with devices and VMs, one or several in an object, or devices as CSV."""

import re
from collections.abc import Iterator, Sequence
from math import ceil
from statistics import median

from designer.base.texts import Message, msg
from designer.importing.inventory import Host, Inventory, Machine, Origin, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.table import InventoryRow, InventoryTable
from designer.importing.parsing.text_lists import records

PRODUCT = "NetBox"
_STOPPED = frozenset({"offline", "failed", "decommissioning"})
_SERVER = re.compile(r"server|hyper|host|esx|compute|virtual", re.IGNORECASE)
_MIB_FROM = 5000
"""A median disk size from this value up means MB (NetBox 4.1 and later); earlier versions used GB."""


def recognises(contents: Contents) -> bool:
    """Check for devices or VMs with NetBox-specific fields."""
    return _device_table(contents) is not None or any(
        _is_device(item) or _is_machine(item) for answer in _responses(contents) for item in _objects(answer)[:1]
    )


def _device_table(contents: Contents) -> InventoryTable | None:
    """Find the CSV export of devices. That of VMs is a plain list."""
    table = None if contents.members else contents.lines.table("Manufacturer")
    if table is None or table.has("Memory", "RAM"):
        return None
    return table if all(map(table.has, ("Name", "Status", "Site", "Role", "Type"))) else None


def read(contents: Contents) -> Inventory:
    if (table := _device_table(contents)) is not None:
        hosts, skipped = _hosts(list(table), set())
        return Inventory(Origin(PRODUCT), hosts, skipped=skipped)
    devices, machines, cut = [], [], []
    for answer in _responses(contents):
        objects = _objects(answer)
        devices += [item for item in objects if _is_device(item)]
        machines += [item for item in objects if _is_machine(item)]
        if isinstance(answer, dict) and answer.get("next"):
            cut.append(
                msg(
                    "The file contains only {n} of a list's {count} entries; query NetBox with limit=0 to get them "
                    "all.",
                    n=len(objects),
                    count=str(answer.get("count", "?"))[:20],
                )
            )
    if not devices and not machines:
        raise errors.empty(contents.name)
    rows = list(records(machines))
    hosts, skipped = _hosts(list(records(devices)), {row.text("device") for row in rows})
    unit, unit_notes = _disk_unit(rows)
    named = [row for row in rows if row.text("name")]
    return Inventory(
        Origin(PRODUCT),
        hosts,
        tuple(_machine(row, unit) for row in named),
        skipped=skipped,
        assumptions=(*cut, *unit_notes),
    )


def _responses(contents: Contents) -> Iterator[object]:
    """Yield the whole document and, if it bundles several responses, each of them."""
    document = contents.json
    if document is not None:
        yield document
    if isinstance(document, dict) and "results" not in document:
        yield from document.values()


def _objects(answer: object) -> list[object]:
    listed = answer.get("results") if isinstance(answer, dict) else answer
    return listed if isinstance(listed, list) else []


def _is_device(item: object) -> bool:
    return isinstance(item, dict) and "device_type" in item


def _is_machine(item: object) -> bool:
    return isinstance(item, dict) and "vcpus" in item and "cluster" in item


def _hosts(rows: Sequence[InventoryRow], named: set[str]) -> tuple[tuple[Host, ...], tuple[Skipped, ...]]:
    """Select devices that belong to a cluster or host a VM; failing that, those with a server role."""
    chosen = [row for row in rows if row.text("cluster") or row.text("name") in named - {""}]
    if not chosen:
        chosen = [row for row in rows if _SERVER.search(row.text("role", "device_role"))]
    kept = {id(row) for row in chosen if row.text("name")}
    skipped = tuple(
        Skipped(Subject.HOST, row.text("name") or "–", msg("not a virtualisation host"))
        for row in rows
        if id(row) not in kept
    )
    hosts = {row.text("name"): _host(row) for row in rows if id(row) in kept}
    return tuple(hosts.values()), skipped


def _host(row: InventoryRow) -> Host:
    maker = row.text("device_type.manufacturer", "Manufacturer")
    return Host(
        name=row.text("name"),
        site=row.text("site"),
        cluster=row.text("cluster"),
        address=row.text("primary_ip4.address", "primary_ip.address", "IP Address").split("/")[0],
        hardware=f"{maker} {row.text('device_type.model', 'Type')}".strip(),
    )


def _machine(row: InventoryRow, disk_unit: str) -> Machine:
    memory_mib, vcpus = row.size_mib("memory"), row.amount("vcpus")
    return Machine(
        name=row.text("name"),
        key=row.text("id"),
        host=row.text("device"),
        datacenter=row.text("site"),
        cluster=row.text("cluster"),
        is_running=row.text("status.value", "status").casefold() not in {*_STOPPED, "paused"},
        is_suspended=row.text("status.value", "status").casefold() == "paused",
        # NetBox allows fractions of a vCPU, and Hyper-V does not.
        processors=ceil(vcpus) if vcpus else None,
        memory_mib=None if memory_mib is None else round(memory_mib),
        disk_mib=row.size_mib("disk", unit=disk_unit),
        system=row.text("platform"),
        address=row.text("primary_ip4.address", "primary_ip.address"),
    )


def _disk_unit(rows: Sequence[InventoryRow]) -> tuple[str, tuple[Message, ...]]:
    sizes = [size for row in rows if (size := row.amount("disk"))]
    if not sizes:
        return "gib", ()
    if median(sizes) >= _MIB_FROM:
        return "mib", (msg("Disk sizes are in MB, as in NetBox 4.1 and later."),)
    return "gib", (msg("Disk sizes are in GB, as in NetBox before 4.1."),)
