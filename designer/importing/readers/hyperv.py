"""Reader for Hyper-V and failover cluster PowerShell output: the bundled collector's JSON or hand-made lists.

Each list is identified by its columns, so the output of a single cmdlet can be read too.
"""

from collections.abc import Iterable, Iterator
from copy import replace
from enum import Enum, auto
from typing import Literal

from designer.base.texts import msg, msg_n
from designer.importing.inventory import ClusterFacts, Host, Inventory, Origin, Skipped, Subject
from designer.importing.parsing import errors
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.table import InventoryRow
from designer.importing.parsing.text_lists import Listing, records
from designer.importing.processors import cpu_vendor_of, era_of
from designer.importing.readers.list_columns import tables_in
from designer.importing.readers.plain_lists import PlainList
from designer.importing.readers.vm_lists import GUEST_NAMES, SIZES, GroupSettings, collect_vms
from designer.model.array import ReplicationMode
from designer.model.project_data.estate import HYPER_V
from designer.model.workload import StartPriority
from designer.planning.blueprint import WitnessPlace

PRODUCT = HYPER_V
PRIORITIES = {0: StartPriority.NONE, 1000: StartPriority.LOW, 2000: StartPriority.MEDIUM, 3000: StartPriority.HIGH}
REPLICATION_MODES = {"Synchronous": ReplicationMode.SYNC, "Asynchronous": ReplicationMode.ASYNC}
COLLECTOR_FORMAT = "geocluster/inventory/"
_IMPORTED = ("Cluster", "Nodes", "Quorum", "FaultDomains", "Groups", "Hosts", "VMs")
"""The collector's lists that describe the estate; the others are for the as-built comparison."""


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

    def rows(self, about: _Topic) -> Iterator[InventoryRow]:
        for listing in self.lists(about):
            yield from listing


def recognises(contents: Contents) -> bool:
    """Check for a list of VMs or hosts."""
    return is_cmdlet_output(contents) or PlainList(contents).is_recognised


def is_cmdlet_output(contents: Contents) -> bool:
    """Check for JSON about VMs or hosts, or for a single table with the columns of Get-VMHost or Get-ClusterNode."""
    topics = _ListsByTopic(_lists(contents))
    has_hosts = bool(topics.lists(_Topic.HOSTS) or topics.lists(_Topic.NODES))
    if contents.json is not None:
        return has_hosts or bool(topics.lists(_Topic.GUESTS))
    # Several tables, such as the hosts and then their VMs, are read as a plain list.
    return has_hosts and len(list(tables_in(contents.lines))) == 1


def read(contents: Contents) -> Inventory:
    if not is_cmdlet_output(contents):
        return PlainList(contents).inventory(PRODUCT)
    topics = _ListsByTopic(_lists(contents))
    hosts = _hosts(topics)
    guests = collect_vms(topics.lists(_Topic.GUESTS), {_short(name): name for name in hosts})
    if not hosts and not guests.machines:
        raise errors.empty(contents.name)
    inventory = Inventory(
        Origin(PRODUCT, made=_made(contents)),
        tuple(hosts.values()),
        guests.in_groups(_groups(topics)),
        skipped=guests.skipped,
        cluster=replace(_cluster(topics), preferred_site=_preferred_site(topics)),
        assumptions=guests.assumptions,
    )
    collected = _collected(contents)
    if collected is None:
        return inventory
    inventory = _with_pool(_with_gaps(inventory, topics), topics, collected)
    return replace(inventory, cluster=replace(inventory.cluster, replication_modes=_replication_modes(collected)))


def _collected(contents: Contents) -> dict[str, object] | None:
    """Return the collector's JSON; None for any other file."""
    document = contents.json
    return document if isinstance(document, dict) and str(document.get("Format")).startswith(COLLECTOR_FORMAT) else None


def _with_gaps(inventory: Inventory, topics: _ListsByTopic) -> Inventory:
    """Report the nodes that did not answer the collector, and the clustered VMs that no host listed."""
    warnings = []
    if silent := tuple(host.name for host in inventory.hosts if host.memory_mib is None):
        warnings.append(msg("The collector got no answer from {hosts}, so their hardware is unknown.", hosts=silent))
    listed = {row.text(column).casefold() for row in topics.rows(_Topic.GUESTS) for column in ("VMId", "Name")} - {""}
    missing = tuple(
        Skipped(Subject.VM, row.text("Name"), msg("its host did not answer"))
        for row in topics.rows(_Topic.GROUPS)
        if row.text("GroupType") == "VirtualMachine" and (row.text("VMId") or row.text("Name")).casefold() not in listed
    )
    if missing:
        warnings.append(
            msg_n(
                "{n} clustered VM is missing, because its host did not answer. Run the collector again.",
                "{n} clustered VMs are missing, because their hosts did not answer. Run the collector again.",
                len(missing),
            )
        )
    return replace(inventory, skipped=(*inventory.skipped, *missing), warnings=tuple(warnings))


def _with_pool(inventory: Inventory, topics: _ListsByTopic, collected: dict[str, object]) -> Inventory:
    """Keep Storage Spaces Direct if it spans the two racks of one site, the only layout that a design models."""
    if not any(row.whole("S2DEnabled") for row in topics.rows(_Topic.CLUSTER)):
        return inventory
    if len(set(_campus_racks(topics).values())) != 2:
        warning = msg("The cluster uses Storage Spaces Direct, but not in two racks of one site. It is not imported.")
        return replace(inventory, warnings=(*inventory.warnings, warning))
    disks = collected.get("VirtualDisks")
    counts = {row.whole("NumberOfDataCopies") for row in records(disks)} if isinstance(disks, list | dict) else set()
    copies: Literal[2, 4] = 2 if 2 in counts and 4 not in counts else 4
    assumption = msg("The pool's drives and CSVs are sized for the VMs, with {n} copies of the data.", n=copies)
    cluster = replace(inventory.cluster, pool_copies=copies)
    return replace(inventory, cluster=cluster, assumptions=(*inventory.assumptions, assumption))


def _replication_modes(collected: dict[str, object]) -> frozenset[ReplicationMode]:
    """Read the modes of the Storage Replica groups; none unless each group has a known one."""
    groups = collected.get("Replication")
    names = {row.text("ReplicationMode") for row in records(groups)} if isinstance(groups, list | dict) else set()
    return frozenset(REPLICATION_MODES[name] for name in names) if names <= REPLICATION_MODES.keys() else frozenset()


def _preferred_site(topics: _ListsByTopic) -> str | None:
    """Read the name of the preferred site, which may be empty; None if the file has no such setting."""
    for listing in topics.lists(_Topic.CLUSTER):
        if listing.has("PreferredSite"):
            return next((row.text("PreferredSite") for row in listing), None)
    return None


def _groups(topics: _ListsByTopic) -> dict[str, GroupSettings]:
    """Read priority and anti-affinity from the cluster groups, keyed by the case-folded VM id or else the name."""
    return {
        (row.text("VMId") or row.text("Name")).casefold(): GroupSettings(
            PRIORITIES.get(-1 if (rank := row.whole("Priority")) is None else rank),
            tuple(filter(None, (rule.strip() for rule in row.text("AntiAffinityClassNames").split(",")))),
        )
        for row in topics.rows(_Topic.GROUPS)
    }


def _lists(contents: Contents) -> Iterator[Listing]:
    """Yield the table of a CSV file, or each list in a JSON file; a single object counts as a list."""
    document = contents.json
    if document is None:
        table = contents.lines.table(*GUEST_NAMES)
        # Nutanix Prism gives VMs a “Memory Capacity”, which Get-VMHost gives hosts.
        if table is not None and len(contents.sheet_names) == 1 and not table.has("VM Name"):
            yield table
        return
    if (collected := _collected(contents)) is not None:
        document = {key: collected.get(key) for key in _IMPORTED}
    parts = [part for part in document.values() if isinstance(part, list | dict)] if isinstance(document, dict) else []
    yield from (records(part) for part in (document, *parts))


def _made(contents: Contents) -> str:
    document = contents.json
    return str(document.get("Made", ""))[:10] if isinstance(document, dict) else ""


def _hosts(topics: _ListsByTopic) -> dict[str, Host]:
    """Read hosts by name, including cluster nodes that did not respond and so lack details."""
    votes = {_short(row.text("Name")): row.whole("NodeWeight") for row in topics.rows(_Topic.NODES)}
    sites = _campus_racks(topics) or _domains(topics, "site")
    hosts = {
        name: _host(row, name, votes.get(_short(name)), sites.get(_short(name), ""))
        for row in topics.rows(_Topic.HOSTS)
        if (name := row.text("Name", "ComputerName"))
    }
    answered = {_short(name) for name in hosts}
    for row in topics.rows(_Topic.NODES):
        name = row.text("Name")
        if name and _short(name) not in answered:
            hosts[name] = Host(name, site=sites.get(_short(name), ""), votes=votes[_short(name)])
    return hosts


def _host(row: InventoryRow, name: str, votes: int | None, site: str) -> Host:
    processor = row.text("Processor")
    sockets, cores, logical = (row.whole(head) for head in ("Sockets", "CoresPerSocket", "LogicalProcessorCount"))
    memory_mib = row.size_mib("MemoryCapacity", unit="bytes")
    return Host(
        name=name,
        site=site,
        hardware=f"{row.text('Manufacturer')} {row.text('Model')}".strip(),
        processor=processor,
        processor_maker=cpu_vendor_of(processor),
        sockets=sockets,
        cores_per_socket=cores,
        threads_per_core=max(logical // (sockets * cores), 1) if logical and sockets and cores else None,
        memory_mib=None if memory_mib is None else round(memory_mib),
        adapter_mbit=row.whole("AdapterMbit"),
        era=era_of(row.text("OperatingSystem")),
        votes=votes if votes in {0, 1} else None,
    )


def _short(name: str) -> str:
    """Strip the domain, which cmdlets include inconsistently."""
    return name.split(".", maxsplit=1)[0].casefold()


def _campus_racks(topics: _ListsByTopic) -> dict[str, str]:
    """Map each node to its rack, if several racks and no sites separate the nodes."""
    racks = _domains(topics, "rack")
    return racks if len(set(racks.values())) > 1 >= len(set(_domains(topics, "site").values())) else {}


def _domains(topics: _ListsByTopic, kind: str) -> dict[str, str]:
    """Map each node to the fault domain of this kind above it."""
    kinds, parents = {}, {}
    for row in topics.rows(_Topic.DOMAINS):
        name = row.text("Name")
        kinds[name], parents[name] = row.text("Type").casefold(), row.text("ParentName")
    domains = {}
    for name in kinds:
        above, seen = name, set()
        while above and kinds.get(above) != kind and above not in seen:
            seen.add(above)
            above = parents.get(above, "")
        if above != name and kinds.get(above) == kind:
            domains[_short(name)] = above
    return domains


def _cluster(topics: _ListsByTopic) -> ClusterFacts:
    """Read the cluster's name and witness. Windows knows the path of a file share witness, but not its site."""
    name = next((row.text("Name") for row in topics.rows(_Topic.CLUSTER)), "")
    row = next(topics.rows(_Topic.QUORUM), None)
    if row is None:
        return ClusterFacts(name)
    quorum = f"{row.text('QuorumType')} {row.text('QuorumResource')}".casefold()
    if "cloud" in quorum:
        return ClusterFacts(name, WitnessPlace.CLOUD)
    if "share" in quorum:
        server = row.text("WitnessLocation").lstrip("\\").partition("\\")[0]
        return ClusterFacts(name, share_server=server)
    if "disk" in quorum:
        return ClusterFacts(name, WitnessPlace.DISK)
    return ClusterFacts(name, WitnessPlace.NONE)
