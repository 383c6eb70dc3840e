"""Column heading synonyms for hosts, VMs and LUNs, from tool exports and hand-made English, Czech and German lists.

Fields are keyed by their model path. The first synonym present wins. Headings are compared after :func:`plain_head`,
ignoring case, accents, spaces and units.
"""

import re
from collections.abc import Mapping, Sequence

from designer.base.record import record
from designer.inventory.parsing.table import plain_head

Names = Mapping[str, Sequence[str]]

DEMAND = ("MemoryDemand", "DynamicMemoryDemand", "RAM demand", "Demand")
ASSIGNED = ("MemoryAssigned", "Assigned memory", "Přidělená paměť")
"""Currently assigned memory, used in place of the demand if that is not reported."""
STATE = (
    "Power state", "State", "VMStatus", "VirtualMachineState", "VM state", "Power status", "Status", "Stav", "Running",
    "Zapnuto", "Powered on", "Power", "Napájení", "Zustand", "Betriebszustand",
)  # fmt: skip

GUEST: Names = {
    "name": (
        "VMName",
        "VM Name",
        "Name",
        "VM",
        "Název VM",
        "Jméno VM",
        "Název",
        "Jméno",
        "Virtual machine",
        "Virtuální stroj",
        "Virtuální počítač",
        "Virtuální server",
        "Server name",
        "Název serveru",
        "Machine",
        "Machine name",
        "Guest name",
        "Display name",
        "Jméno serveru",
        "Název virtuálního stroje",
        "Název virtuálního počítače",
        "Virtuelle Maschine",
        "Virtueller Computer",
        "Rechnername",
        "Bezeichnung",
        "Server",
        "HostName",
    ),
    "node": (
        "Owner node",
        "VMHost",
        "Host",
        "Node",
        "Hypervisor",
        "ESX host",
        "ESXi host",
        "Hyper-V host",
        "Host server",
        "Hostitel",
        "Nod",
        "Uzel",
        "Knoten",
        "ComputerName",
        "Device",
        "HostName",
        "Owner",
        "Vlastník",
        "Server",
    ),
    "memory.kind": ("DynamicMemoryEnabled", "Dynamic Memory", "Dynamická paměť", "Memory kind", "Druh paměti", "Druh"),
    "memory.startup_mib": (
        "MemoryStartup",
        "Startup",
        "MemoryAssigned",
        "Memory",
        "RAM",
        "Provisioned memory",
        "Assigned memory",
        "vRAM",
        "Startup memory",
        "Počáteční paměť",
        "Memory size",
        "RAM size",
        "Total memory",
        "maxmem",
        "Mem",
        "Velikost paměti",
        "Paměť",
        "Operační paměť",
        "Paměť RAM",
        "Přidělená paměť",
        "Velikost RAM",
        "RAM celkem",
        "Total RAM",
        "Allocated RAM",
        "Allocated memory",
        "vMemory",
        "Arbeitsspeicher",
    ),
    "memory.minimum_mib": (
        "MemoryMinimum",
        "Min memory",
        "DynamicMemoryMinimum",
        "Minimum memory",
        "Minimum RAM",
        "Min RAM",
        "Minimální paměť",
        "Minimum",
    ),
    "memory.maximum_mib": (
        "MemoryMaximum",
        "Max memory",
        "DynamicMemoryMaximum",
        "Maximum memory",
        "Maximum RAM",
        "Max RAM",
        "Maximální paměť",
        "Maximum",
    ),
    "memory.demand_mib": (*DEMAND, *ASSIGNED),
    "vcpus": (
        "ProcessorCount",
        "vCPUs",
        "vCPU",
        "CPUCount",
        "maxcpu",
        "CPUs",
        "CPU",
        "# CPUs",
        "Number of CPUs",
        "# of CPUs",
        "# of vCPUs",
        "No. of CPUs",
        "No. of vCPUs",
        "Virtual CPU",
        "Num CPU",
        "Num CPUs",
        "vCPU count",
        "Number of vCPUs",
        "# vCPU",
        "Virtual CPUs",
        "Virtual processors",
        "Virtuální procesory",
        "CPU cores",
        "Cores",
        "vCores",
        "Processors",
        "Procesory",
        "Počet procesorů",
        "Počet CPU",
        "Počet vCPU",
        "Jádra CPU",
        "Allocated vCPUs",
        "Allocated vCPU",
        "Jádra",
        "Počet jader",
    ),
    "disk_gib": (
        "Total disk capacity",
        "Total disk size",
        "Total disk",
        "Total storage",
        "Disk size",
        "Virtual disk size",
        "Virtual size",
        "VHD size",
        "VHDX size",
        "Max size",
        "maxdisk",
        "Total size",
        "Disk capacity",
        "Disk space",
        "Provisioned space",
        "Provisioned storage",
        "Provisioned",
        "Storage size",
        "Size",
        "Capacity",
        "Velikost disku",
        "Velikost disků",
        "Kapacita disku",
        "Kapacita disků",
        "Diskový prostor",
        "Místo na disku",
        "Disková kapacita",
        "Disk celkem",
        "HDD size",
        "Velikost",
        "Kapacita",
        "Disk",
        "HDD",
        "Storage",
        "Úložiště",
        "Disky",
        "Disks",
        "vDisk",
    ),
    "dirty_mib_s": ("Memory dirtied per second", "Paměť změněná za sekundu"),
    "priority": (
        "HA restart priority",
        "Restart priority",
        "Start priority",
        "Priorita spuštění",
        "Priority",
        "Priorita",
    ),
    "guest_os": (
        "VMOperatingSystem",
        "OperatingSystem",
        "Guest OS",
        "Guest system",
        "Hostovaný systém",
        "VM OS",
        "OS",
        "OS name",
        "OS according to the VMware Tools",
        "OS according to the configuration file",
        "Operační systém",
        "Systém",
        "Betriebssystem",
        "Current operating system",
    ),
    "address": (
        "Primary IP Address",
        "Primary IP",
        "IP address",
        "IP addresses",
        "IPAddresses",
        "IPv4",
        "IP",
        "IP adresa",
        "IP adresy",
        "Adresa IP",
        "Adresa",
    ),
}

HOST: Names = {
    "name": (
        "Name",
        "Název",
        "Host",
        "Host name",
        "Node",
        "Node name",
        "Server",
        "Server name",
        "Computer name",
        "Machine",
        "Hostitel",
        "Nod",
        "Název nodu",
        "VMHost",
        "Hypervisor",
        "Uzel",
        "Jméno",
        "Název serveru",
        "Název uzlu",
    ),
    "site": (
        "Site",
        "Lokalita",
        "Location",
        "Datacenter",
        "Data centre",
        "DC",
        "Fault domain",
        "vSAN Fault Domain Name",
        "Místo",
        "Umístění",
        "Datové centrum",
        "Pobočka",
        "Standort",
        "Rechenzentrum",
    ),
    "os": (
        "OS",
        "Operating system",
        "OS version",
        "Windows",
        "Windows version",
        "Verze Windows",
        "Operační systém",
        "Systém",
        "Verze OS",
    ),
    "edition": ("OS edition", "Windows edition", "Edice Windows"),
    "memory_mib": (
        "MemoryCapacity",
        "# Memory",
        "Memory",
        "Paměť",
        "Memory size",
        "RAM",
        "Total memory",
        "Installed memory",
        "Physical memory",
        "Operační paměť",
        "Paměť RAM",
        "Velikost paměti",
    ),
    "reserve_mib": (
        "Reserve",
        "Parent partition",
        "Memory kept by the parent partition",
        "Rezerva",
        "Nadřazený oddíl",
        "Paměť nadřazeného oddílu",
    ),
    "sockets": (
        "Sockets",
        "Sokety",
        "# CPU",
        "Num CPU",
        "CPU sockets",
        "CPUs",
        "CPU",
        "Processors",
        "Procesory",
        "Počet procesorů",
        "Počet CPU",
        "Patice",
        "Počet socketů",
        "Počet soketů",
    ),
    "cores_per_socket": (
        "Cores per socket",
        "Cores per CPU",
        "Cores per processor",
        "Cores/CPU",
        "Cores/socket",
        "Jader na procesor",
        "Jader na CPU",
        "Jader v soketu",
        "Jádra na procesor",
        "Jádra na CPU",
        "Jader/CPU",
    ),
    "threads_per_core": ("Threads/core", "Vlákna na jádro"),
    "cpu_vendor": (
        "CPU vendor",
        "CPU maker",
        "Processor vendor",
        "Processor maker",
        "Výrobce procesoru",
        "Výrobce CPU",
    ),
    "cpu_family": (
        "CPU model",
        "CPU type",
        "CPU family",
        "Processor family",
        "Řada procesorů",
        "Processor",
        "Processor model",
        "Procesor",
        "Typ procesoru",
        "Model procesoru",
        "Typ CPU",
    ),
    "votes": ("NodeWeight", "Votes", "Vote", "Hlasy", "Hlas", "Počet hlasů"),
    "hbas": ("HBA", "HBAs", "Host adapters", "FC adapters", "FC ports", "Adaptéry FC", "Porty FC", "Počet HBA"),
    "cost": ("Price", "Costs", "Náklady"),
}

VOLUME: Names = {
    "name": (
        "Name",
        "Název",
        "LUN",
        "LUN name",
        "Volume",
        "Volume name",
        "Název LUN",
        "Svazek",
        "Název svazku",
        "Jméno",
    ),
    "r1.array": ("Array", "Source array", "Storage array", "Storage", "Pole", "Diskové pole", "Zdrojové pole"),
    "r1.size_gib": ("Size", "Capacity", "Volume size", "LUN size", "Velikost", "Kapacita"),
    "r2.array": ("Target array", "Remote array", "Second array", "Cílové pole", "Druhé pole"),
    "r2.size_gib": ("Target size", "Remote size"),
    "mode": ("Replication mode", "Replication", "Režim replikace", "Replikace"),
    "state": ("State", "Status", "Replication state", "Stav", "Stav replikace"),
    "disk_type": ("Drive type", "Disks", "Tier", "Disky"),
    "csv": ("CSV",),
}

_BRACKETED_SUFFIX = re.compile(r"\s*[(\[]([^()\[\]]*)[)\]]\s*$")


@record
class Heading:
    """A column's field, and the unit in its heading (empty if none) for numbers without one."""

    fact: str
    unit: str = ""


def is_same_heading(typed: str, heading: str) -> bool:
    """Compare a heading with what the user typed, in which the unit may be left out."""
    (name, unit), own = plain_head(typed), plain_head(heading)
    return typed == heading or (bool(name) and name == own[0] and unit in {None, own[1]})


def spellings(head: str) -> list[tuple[str, str]]:
    """Return the normalised heading with its unit, and the same without a remark in brackets."""
    name, unit = plain_head(head)
    behind = _BRACKETED_SUFFIX.search(head[:200])
    if behind is None:
        return [(name, unit or "")]
    return [(name, unit or ""), (plain_head(head[: behind.start()])[0], unit or behind[1].strip())]


def headings(heads: Sequence[str], names: Names) -> dict[int, Heading]:
    """Match columns to fields by position. Each field and column is used once; earlier fields take precedence."""
    plain: dict[str, tuple[int, str]] = {}
    for position, head in enumerate(heads):
        for name, unit in spellings(head):
            plain.setdefault(name, (position, unit))
    plain.pop("", None)
    by_column: dict[int, Heading] = {}
    for fact, own in names.items():
        places = (plain[name] for name in (plain_head(synonym)[0] for synonym in own) if name in plain)
        free = next((column for column in places if column[0] not in by_column), None)
        if free is not None:
            by_column[free[0]] = Heading(fact, free[1])
    return by_column
