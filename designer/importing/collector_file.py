"""Read the output of the bundled Hyper-V collector, of any version, as typed facts.

This is the one reader of that file. The import and the as-built comparison both use it.
"""

import re
from collections.abc import Mapping
from copy import replace
from dataclasses import dataclass, field
from ipaddress import ip_network
from math import isfinite

from msgspec import Struct

from designer.base.grouping import group_by
from designer.base.lazy import cached_property
from designer.base.texts import msg
from designer.importing.names import short_name
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.parsing.table import text_of
from designer.model.addresses import Subnet
from designer.model.array import ReplicationMode
from designer.model.policy import Isolation, MigrationTransport, QuorumMode
from designer.model.workload import RestartAction, StartPriority

# What Windows' values mean in a design.
PRIORITIES = {0: StartPriority.NONE, 1000: StartPriority.LOW, 2000: StartPriority.MEDIUM, 3000: StartPriority.HIGH}
REPLICATION_MODES = {"Synchronous": ReplicationMode.SYNC, "Asynchronous": ReplicationMode.ASYNC}
RESTART_ACTIONS = {0: RestartAction.NONE, 1: RestartAction.RESTART, 2: RestartAction.FAIL_OVER}
ISOLATION = {
    **dict.fromkeys(("1", "IsolateOnSpecialHeartbeat"), Isolation.KNOWN_REASON),
    **dict.fromkeys(("2", "AlwaysIsolate"), Isolation.ALWAYS),
}
TRANSPORTS = {
    "TCPIP": MigrationTransport.TCP,
    "Compression": MigrationTransport.COMPRESSION,
    "SMB": MigrationTransport.SMB,
}
_QUORUM_MODES = {
    "cloud": QuorumMode.NODE_AND_CLOUD,
    "share": QuorumMode.NODE_AND_FILE_SHARE,
    "diskonly": QuorumMode.DISK_ONLY,
    "disk": QuorumMode.NODE_AND_DISK,
}
_FORMAT = "geocluster/inventory/"
_MIB = 2**20
_LARGEST = 2**63


class CollectedProperties(Struct, frozen=True):
    """The properties of one object, by their PowerShell names. Every accessor returns None for an unreported one."""

    properties: Mapping[str, object] = frozendict()

    @property
    def name(self) -> str:
        return self.text("Name") or self.text("FriendlyName") or ""

    @property
    def computer(self) -> str:
        """The short name of the host that has this VM, adapter, team or drive."""
        return short_name(self.text("ComputerName") or "")

    @property
    def is_performance_history(self) -> bool:
        """Whether it is the volume that Storage Spaces Direct creates for itself."""
        return "ClusterPerformanceHistory" in self.name

    def text(self, name: str) -> str | None:
        value = self.properties.get(name)
        return text_of(value) if isinstance(value, str | int) else None

    def number(self, name: str) -> int | None:
        value = self.properties.get(name)
        if isinstance(value, str) and re.fullmatch(r"[0-9]{1,19}(\.[0-9]+)?", value):
            value = float(value)
        return round(value) if isinstance(value, int | float) and abs(value) < _LARGEST and isfinite(value) else None

    def positive(self, name: str) -> int | None:
        value = self.number(name)
        return value if value is not None and value > 0 else None

    def size_mib(self, name: str) -> int | None:
        """Read a number of bytes."""
        value = self.number(name)
        return None if value is None or value < 0 else round(value / _MIB)

    def flag(self, name: str) -> bool | None:
        value = self.number(name)
        return None if value is None else bool(value)

    def names(self, name: str) -> tuple[str, ...] | None:
        """Read a list, or text separated by commas."""
        value = self.properties.get(name)
        items = value.split(",") if isinstance(value, str) else _list(value)
        return None if items is None else tuple(filter(None, map(text_of, items)))

    def paths(self, name: str) -> list[str]:
        """Read paths that are separated by bars, since a path may contain a comma."""
        return [path for path in (self.text(name) or "").split("|") if path]


_Items = tuple[CollectedProperties, ...] | None


@dataclass(frozen=True)
class CollectedCluster:
    """What the collector found. A list is None if it was not collected, and empty if the cluster has none."""

    made: str = ""
    cluster: CollectedProperties = field(default_factory=CollectedProperties)
    quorum: CollectedProperties = field(default_factory=CollectedProperties)
    access_point: CollectedProperties = field(default_factory=CollectedProperties)
    nodes: _Items = None
    hosts: _Items = None
    fault_domains: _Items = None
    networks: _Items = None
    disks: _Items = None
    shared_volumes: _Items = None
    replication: _Items = None
    virtual_disks: _Items = None
    drives: _Items = None
    groups: _Items = None
    vms: _Items = None
    adapters: _Items = None
    teams: _Items = None
    priorities: _Items = None
    unread: tuple[CollectedProperties, ...] = ()
    """The commands that failed."""
    replica_server: str = ""
    standby: CollectedCluster | None = None
    """The host or cluster behind ``replica_server``, to which Hyper-V Replica copies most VMs."""

    @property
    def name(self) -> str:
        """The cluster's name; empty for hosts without a cluster."""
        return self.cluster.name

    @property
    def quorum_mode(self) -> QuorumMode | None:
        if self.quorum.text("QuorumType") is None and self.quorum.text("QuorumResource") is None:
            return None
        words = f"{self.quorum.text('QuorumType')} {self.quorum.text('QuorumResource')}".casefold()
        return next((mode for word, mode in _QUORUM_MODES.items() if word in words), QuorumMode.NODE_MAJORITY)

    @property
    def is_more_than_hosts(self) -> bool:
        """Whether the hosts form a cluster, or replicate to a standby."""
        return bool(self.nodes or self.quorum_mode or self.drawn_standby)

    @property
    def has_pool(self) -> bool:
        return bool(self.cluster.flag("S2DEnabled"))

    @property
    def source_groups(self) -> tuple[CollectedProperties, ...]:
        """The groups of Storage Replica that are a source."""
        return tuple(group for group in self.replication or () if group.flag("IsPrimary") is not False)

    @property
    def has_storage_replica(self) -> bool:
        """Whether Storage Replica has both its sources and its destinations in this cluster."""
        return bool(self.source_groups) and not all(group.flag("IsPrimary") for group in self.replication or ())

    @property
    def used_networks(self) -> list[CollectedProperties]:
        return [network for network in self.networks or () if network.number("Role")]

    @property
    def is_at_one_site(self) -> bool:
        """Whether Windows says so. Without fault domains or a pool, it does not know where the nodes are."""
        sites = set(self.domains("site").values())
        if self.has_storage_replica or len(sites) > 1 or (self.campus_racks and not self.has_pool):
            return False
        return len(set(self.campus_racks.values())) != 2 if self.has_pool else bool(sites)

    @cached_property
    def drawn_standby(self) -> CollectedCluster | None:
        """The standby, unless the cluster has two sites itself, which leaves none for it in a design."""
        has_two_sites = self.has_storage_replica or len(set(self.domains("site").values())) > 1
        return None if has_two_sites or self.standby is None or not self.standby.hosts else self.standby

    @property
    def parts(self) -> tuple[CollectedCluster, ...]:
        """This cluster, and then its drawn standby."""
        return (self,) if self.drawn_standby is None else (self, self.drawn_standby)

    @property
    def campus_racks(self) -> dict[str, str]:
        """Each node's rack, if several racks and no sites separate the nodes."""
        racks = self.domains("rack")
        return racks if len(set(racks.values())) > 1 >= len(set(self.domains("site").values())) else {}

    def domains(self, kind: str) -> dict[str, str]:
        """Map the short name of each node to the fault domain of this kind above it."""
        kinds = {domain.name: (domain.text("Type") or "").casefold() for domain in self.fault_domains or ()}
        parents = {domain.name: domain.text("ParentName") or "" for domain in self.fault_domains or ()}
        domains = {}
        for name in kinds:
            above, seen = name, set()
            while above and kinds.get(above) != kind and above not in seen:
                seen.add(above)
                above = parents.get(above, "")
            if above != name and kinds.get(above) == kind:
                domains[short_name(name)] = above
        return domains

    def replicates_to_standby(self, vm: CollectedProperties) -> bool:
        is_same_server = short_name(vm.text("ReplicaServer") or "") == short_name(self.replica_server)
        return self.drawn_standby is not None and vm.text("ReplicationMode") == "Primary" and is_same_server

    def group_of(self, vm: CollectedProperties) -> CollectedProperties | None:
        """Find a VM's cluster group by the VM's id, or else by its name."""
        keys = (key.casefold() for key in (vm.text("VMId"), vm.name) if key)
        return next((self._groups_by_key[key] for key in keys if key in self._groups_by_key), None)

    def ports_of(self, computer: str) -> list[CollectedProperties]:
        """Return the host's connected physical adapters. Earlier files only say which adapters are virtual."""
        team_names = {team.name for team in self.teams or () if team.computer == computer}
        ports = []
        for adapter in self._adapters_by_computer.get(computer, ()):
            is_physical = adapter.flag("IsPhysical")
            if is_physical is None:
                is_physical = not adapter.flag("IsVirtual") and adapter.name not in team_names
            if is_physical and adapter.positive("Mbit") and adapter.text("Status") in {None, "", "Up"}:
                ports.append(adapter)
        return ports

    @cached_property
    def _groups_by_key(self) -> dict[str, CollectedProperties]:
        groups = (group for part in reversed(self.parts) for group in part.groups or ())
        return {(group.text("VMId") or group.name).casefold(): group for group in groups}

    @cached_property
    def _adapters_by_computer(self) -> dict[str, list[CollectedProperties]]:
        return group_by(self.adapters or (), lambda adapter: adapter.computer)


def is_collected(contents: Contents) -> bool:
    """Whether the collector has written this file."""
    return isinstance(contents.json, dict) and str(contents.json.get("Format")).startswith(_FORMAT)


def read_collected(contents: Contents) -> CollectedCluster:
    """Read the collector's file; raises :class:`InventoryUnreadable` for any other."""
    document = contents.json
    if not isinstance(document, dict) or not is_collected(contents):
        raise InventoryUnreadable(
            "not-collected",
            msg(
                "{name} is not the output of the Hyper-V collector. Run hyper-v.ps1 on a cluster server and use the "
                "file that it writes.",
                name=contents.name,
            ),
        )
    standby = document.get("Standby")
    if not isinstance(standby, dict):
        return _cluster(document)
    return replace(_cluster(document), replica_server=text_of(standby.get("ReplicaServer")), standby=_cluster(standby))


def subnet_of(network: CollectedProperties) -> Subnet | None:
    try:
        return ip_network(f"{network.text('Address')}/{network.text('AddressMask')}", strict=False)
    except ValueError:
        return None


def _cluster(document: Mapping[str, object]) -> CollectedCluster:
    def every(key: str) -> _Items:
        value = document.get(key)
        items = [value] if isinstance(value, dict) and _list(value) is None else _list(value)
        return None if items is None else tuple(CollectedProperties(item) for item in items if isinstance(item, dict))

    def first(key: str) -> CollectedProperties:
        return next(iter(every(key) or ()), CollectedProperties())

    return CollectedCluster(
        made=text_of(document.get("Made"))[:10],
        cluster=first("Cluster"),
        quorum=first("Quorum"),
        access_point=first("AccessPoint"),
        nodes=every("Nodes"),
        hosts=every("Hosts"),
        fault_domains=every("FaultDomains"),
        networks=every("Networks"),
        disks=every("Disks"),
        shared_volumes=every("SharedVolumes"),
        replication=every("Replication"),
        virtual_disks=every("VirtualDisks"),
        drives=every("Drives"),
        groups=every("Groups"),
        vms=every("VMs"),
        adapters=every("Adapters"),
        teams=every("Teams"),
        priorities=every("Priorities"),
        unread=every("Unread") or (),
    )


def _list(value: object) -> list[object] | None:
    """Unwrap a list, which Windows PowerShell may write as an object with ``value`` and ``Count``."""
    if isinstance(value, dict):
        value = value.get("value")
    return value if isinstance(value, list) else None
