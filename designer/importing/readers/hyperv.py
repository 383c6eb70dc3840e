"""Reader for Hyper-V and failover cluster PowerShell output: the bundled collector's JSON or hand-made lists.

A hand-made list is identified by its columns, so the output of a single cmdlet can be read too. What it says about
hosts and the cluster is then understood as if the collector had read it.
"""

from collections.abc import Iterable, Iterator
from enum import Enum, auto

from designer.importing.collector_file import CollectedCluster, CollectedProperties, is_collected, read_collected
from designer.importing.inventory import Inventory, Origin
from designer.importing.names import short_name
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.table import InventoryRow
from designer.importing.parsing.text_lists import Listing, records
from designer.importing.readers.collector import facts_of, hosts_in, inventory_of, with_group_settings
from designer.importing.readers.list_columns import tables_in
from designer.importing.readers.plain_lists import PlainList
from designer.importing.readers.vm_lists import GUEST_NAMES, SIZES, collect_vms
from designer.model.project_data.estate import HYPER_V

PRODUCT = HYPER_V
_TEXT_COLUMNS = (
    "Processor", "Manufacturer", "Model", "OperatingSystem", "QuorumType", "QuorumResource", "WitnessLocation", "Type",
    "ParentName", "VMId", "AntiAffinityClassNames", "PreferredSite",
)  # fmt: skip
_NUMBER_COLUMNS = ("Sockets", "CoresPerSocket", "LogicalProcessorCount", "AdapterMbit", "NodeWeight", "Priority")


class _Topic(Enum):
    HOSTS = auto()
    NODES = auto()
    QUORUM = auto()
    DOMAINS = auto()
    GROUPS = auto()
    CLUSTER = auto()
    GUESTS = auto()


# The first match wins. VMs come last, because many objects have a name and a size.
_COLUMNS: tuple[tuple[_Topic, tuple[str, ...]], ...] = (
    (_Topic.HOSTS, ("MemoryCapacity", "LogicalProcessorCount")),
    (_Topic.NODES, ("NodeWeight", "DynamicWeight")),
    (_Topic.QUORUM, ("QuorumType", "QuorumResource")),
    (_Topic.DOMAINS, ("ParentName", "ChildrenNames")),
    (_Topic.GROUPS, ("GroupType",)),
    (_Topic.CLUSTER, ("SharedVolumesRoot",)),
    (_Topic.GUESTS, SIZES),
)


class _ListsByTopic:
    """The lists in a file, grouped by subject."""

    def __init__(self, lists: Iterable[Listing]) -> None:
        self._lists: dict[_Topic, list[Listing]] = {}
        for listing in lists:
            about = next((about for about, columns in _COLUMNS if listing.has(*columns)), None)
            if about is not None and (about is not _Topic.GUESTS or listing.has(*GUEST_NAMES)):
                self._lists.setdefault(about, []).append(listing)

    def lists(self, about: _Topic) -> list[Listing]:
        return self._lists.get(about, [])

    def objects(self, about: _Topic) -> tuple[CollectedProperties, ...]:
        return tuple(_properties(row, listing) for listing in self.lists(about) for row in listing)


def recognises(contents: Contents) -> bool:
    """Check for a list of VMs or hosts."""
    return is_cmdlet_output(contents) or PlainList(contents).is_recognised


def is_cmdlet_output(contents: Contents) -> bool:
    """Check for JSON about VMs or hosts, or for a single table with the columns of Get-VMHost or Get-ClusterNode."""
    if is_collected(contents):
        return True
    topics = _ListsByTopic(_lists(contents))
    has_hosts = bool(topics.lists(_Topic.HOSTS) or topics.lists(_Topic.NODES))
    if contents.json is not None:
        return has_hosts or bool(topics.lists(_Topic.GUESTS))
    # Several tables, such as the hosts and then their VMs, are read as a plain list.
    return has_hosts and len(list(tables_in(contents.lines))) == 1


def read(contents: Contents) -> Inventory:
    if not is_cmdlet_output(contents):
        return PlainList(contents).inventory(PRODUCT)
    inventory = inventory_of(read_collected(contents)) if is_collected(contents) else _read_lists(contents)
    if not inventory.hosts and not inventory.machines:
        raise errors.empty(contents.name)
    return inventory


def _read_lists(contents: Contents) -> Inventory:
    topics = _ListsByTopic(_lists(contents))
    listed = CollectedCluster(
        cluster=next(iter(topics.objects(_Topic.CLUSTER)), CollectedProperties()),
        quorum=next(iter(topics.objects(_Topic.QUORUM)), CollectedProperties()),
        nodes=topics.objects(_Topic.NODES),
        hosts=topics.objects(_Topic.HOSTS),
        fault_domains=topics.objects(_Topic.DOMAINS),
        groups=topics.objects(_Topic.GROUPS),
    )
    hosts = hosts_in(listed)
    guests = collect_vms(topics.lists(_Topic.GUESTS), {short_name(host.name): host.name for host in hosts})
    machines = (
        with_group_settings(vm, listed.group_of(CollectedProperties({"VMId": vm.key, "Name": vm.name})))
        for vm in guests.machines.values()
    )
    return Inventory(
        Origin(PRODUCT, made=_made(contents)),
        tuple(hosts),
        tuple(machines),
        skipped=guests.skipped,
        cluster=facts_of(listed),
        assumptions=guests.assumptions,
    )


def _properties(row: InventoryRow, listing: Listing) -> CollectedProperties:
    """Return a row with the types that the collector writes. A table has only text, and its sizes may have units."""
    properties: dict[str, object] = {"Name": row.text("Name", "ComputerName")}
    properties |= {name: row.text(name) for name in _TEXT_COLUMNS if listing.has(name)}
    properties |= {name: row.whole(name) for name in _NUMBER_COLUMNS}
    if (memory_mib := row.size_mib("MemoryCapacity", unit="bytes")) is not None:
        properties["MemoryCapacity"] = memory_mib * 2**20
    return CollectedProperties(properties)


def _lists(contents: Contents) -> Iterator[Listing]:
    """Yield the table of a CSV file, or each list in a JSON file; a single object counts as a list."""
    document = contents.json
    if document is None:
        table = contents.lines.table(*GUEST_NAMES)
        # Nutanix Prism gives VMs a “Memory Capacity”, which Get-VMHost gives hosts.
        if table is not None and len(contents.sheet_names) == 1 and not table.has("VM Name"):
            yield table
        return
    parts = [part for part in document.values() if isinstance(part, list | dict)] if isinstance(document, dict) else []
    yield from (records(part) for part in (document, *parts))


def _made(contents: Contents) -> str:
    document = contents.json
    return str(document.get("Made", ""))[:10] if isinstance(document, dict) else ""
