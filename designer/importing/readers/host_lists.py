"""Recognize a list of hosts, not VMs; ``as_vms`` are the columns that its fields would have as the latter."""

import re
from collections.abc import Iterable, Mapping, Sequence

from designer.importing.column_mapping import Field
from designer.importing.parsing import units
from designer.importing.parsing.table import InventoryColumn, InventoryTable, plain_head, size_in, text_of

_ONLY_VMS = re.compile(r"vm|vmname|(nazev|jmeno)vm|virtual.*|.*vcpus?|processorcount|memorystartup|guestos|vmid")
_ONLY_HOSTS = re.compile(
    r"cpumodel|hbas?|servicetag|serialnumber"
    r"|logicalprocessorcount|nodeweight"  # Get-VMHost and Get-ClusterNode
    r"|(totalcpu|cputotal)[mg]hz|processortype|hyperthreading(active)?|maxevcmode"  # PowerCLI's Get-VMHost
)
_SOCKETS = re.compile(r".*sockets?|.*so(c)?ketu|sokety|patice|.*sockel|corespercpu")
_VM_ROLE = re.compile(r"vm|virtu[aáe]l.*|qemu", re.IGNORECASE)
_HOST_SHEET = re.compile(
    r"(physical|fyzicke|hyperv|esxi?|v)?(hosts?|hostitele|hosty|nodes|nody|uzly|hypervi[sz]or[sy]?)"
)
_HOST_NAME = re.compile(r"hv|hyperv|esx|host|nod", re.IGNORECASE)
_HYPERVISOR_NAME = re.compile(r"(?<![a-z])(hv|hyper-?v|esxi?|vm?host)(?![a-z])", re.IGNORECASE)
_VM_NAME = re.compile(r"sql|db|hana|sap|erp|ora|app|exch", re.IGNORECASE)
_HOST_MIB, _MOST_HOST_GIB = 128 * 1024, 1536
_SMALL_HOST_MIB = 32 * 1024


def lists_hosts(table: InventoryTable, as_vms: Mapping[Field, Sequence[int]], sheet: str) -> bool | None:
    """Return whether the headings or the sheet's name say that the table lists hosts; None if they leave it open."""
    names = [plain_head(head)[0] for head in table.heads]
    if _has_vm_headings(table, as_vms):
        return False
    roles = [text_of(row.at(InventoryColumn(place))) for place in as_vms.get(Field.ROLE, ()) for row in table]
    if roles and all(map(_VM_ROLE.fullmatch, roles)):
        return False
    if Field.NAME not in as_vms:
        return Field.HOST in as_vms
    if any(map(_ONLY_HOSTS.fullmatch, names)) or _HOST_SHEET.fullmatch(plain_head(sheet)[0]):
        return True
    if _has_sockets(table):  # Proxmox, oVirt and Nutanix give VMs sockets too
        least_mib = _HOST_MIB if Field.DISK in as_vms else _SMALL_HOST_MIB
        return False if any(0 < size < least_mib for size in _memory_mib(table, as_vms)) else None
    return Field.DISK not in as_vms and (table.has("Manufacturer", "Model", "Výrobce") or None)


def _has_vm_headings(table: InventoryTable, as_vms: Mapping[Field, Sequence[int]]) -> bool:
    names_hosts_too = {Field.NAME, Field.HOST} <= as_vms.keys()
    return names_hosts_too or any(_ONLY_VMS.fullmatch(plain_head(head)[0]) for head in table.heads)


def _has_sockets(table: InventoryTable) -> bool:
    return any(_SOCKETS.fullmatch(plain_head(head)[0]) for head in table.heads)


def _memory_mib(table: InventoryTable, as_vms: Mapping[Field, Sequence[int]]) -> list[float]:
    """Return each row's memory, in the unit that it would have if the rows were hosts."""
    if Field.MEMORY not in as_vms:
        return []
    place = as_vms[Field.MEMORY][0]
    cells = [row.at(InventoryColumn(place)) for row in table]
    bare = [size for cell in cells if (size := units.bare_size(cell))]
    unit = table.unit_at(place) or ("gib" if max(bare, default=0) <= _MOST_HOST_GIB else units.memory_unit(bare))
    return [size_in(cell, unit) or 0 for cell in cells]


def look_like_hosts(table: InventoryTable, as_vms: Mapping[Field, Sequence[int]]) -> bool:
    """Guess where ``lists_hosts`` leaves it open.

    Hosts have sockets, or else a site and a host's memory but no state, and are equal or named like hosts.
    """
    if _has_sockets(table):
        return True
    if Field.SITE not in as_vms or Field.MEMORY not in as_vms or Field.STATE in as_vms:
        return False
    sizes = _memory_mib(table, as_vms)
    names = [text_of(row.at(InventoryColumn(as_vms[Field.NAME][0]))) for row in table]
    are_alike = len(set(sizes)) == 1 and not any(map(_VM_NAME.search, names))
    return len(sizes) > 1 and min(sizes) >= _HOST_MIB and (are_alike or are_named_like_hosts(names))


def are_named_like_hosts(names: Iterable[str]) -> bool:
    return all(map(_HOST_NAME.search, names))


def may_be_hosts(table: InventoryTable, as_vms: Mapping[Field, Sequence[int]]) -> bool:
    """Return whether the supposed VMs all have a hypervisor's name, such as “esx01”, and a host's memory."""
    if _has_vm_headings(table, as_vms):
        return False
    names = (text_of(row.at(InventoryColumn(as_vms[Field.NAME][0]))) for row in table)
    return all(map(_HYPERVISOR_NAME.search, names)) and min(_memory_mib(table, as_vms), default=0) >= _SMALL_HOST_MIB
