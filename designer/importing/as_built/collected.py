"""Read the output of the bundled Hyper-V collector, of any version, as typed facts."""

from collections.abc import Mapping
from math import isfinite

from msgspec import Struct, field

from designer.base.texts import msg
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.parsing.table import text_of
from designer.importing.readers.hyperv import COLLECTOR_FORMAT

_MIB = 2**20
_LARGEST = 2**63


class CollectedProperties(Struct, frozen=True):
    """The properties of one object, by their PowerShell names. Every accessor returns None for an unreported one."""

    properties: Mapping[str, object] = field(default_factory=dict)

    @property
    def name(self) -> str:
        return self.text("Name") or self.text("FriendlyName") or ""

    def text(self, name: str) -> str | None:
        value = self.properties.get(name)
        return text_of(value) if isinstance(value, str | int) else None

    def number(self, name: str) -> int | None:
        value = self.properties.get(name)
        return round(value) if isinstance(value, int | float) and abs(value) < _LARGEST and isfinite(value) else None

    def size_mib(self, name: str) -> int | None:
        """Read a number of bytes."""
        value = self.number(name)
        return None if value is None else round(value / _MIB)

    def flag(self, name: str) -> bool | None:
        value = self.number(name)
        return None if value is None else bool(value)

    def names(self, name: str) -> tuple[str, ...] | None:
        """Read a list, or text separated by commas."""
        value = self.properties.get(name)
        items = value.split(",") if isinstance(value, str) else _list(value)
        return None if items is None else tuple(filter(None, map(text_of, items)))


class CollectedCluster(Struct, frozen=True):
    """What the collector found. A list is None if it was not collected, and empty if the cluster has none."""

    made: str
    cluster: CollectedProperties
    quorum: CollectedProperties
    access_point: CollectedProperties
    nodes: tuple[CollectedProperties, ...] | None
    hosts: tuple[CollectedProperties, ...] | None
    fault_domains: tuple[CollectedProperties, ...] | None
    networks: tuple[CollectedProperties, ...] | None
    disks: tuple[CollectedProperties, ...] | None
    shared_volumes: tuple[CollectedProperties, ...] | None
    replication: tuple[CollectedProperties, ...] | None
    virtual_disks: tuple[CollectedProperties, ...] | None
    groups: tuple[CollectedProperties, ...] | None
    vms: tuple[CollectedProperties, ...] | None
    adapters: tuple[CollectedProperties, ...] | None = None
    teams: tuple[CollectedProperties, ...] | None = None
    priorities: tuple[CollectedProperties, ...] | None = None

    @property
    def name(self) -> str:
        """The cluster's name; empty for hosts without a cluster."""
        return self.cluster.name


def read_collected(contents: Contents) -> CollectedCluster:
    """Read the collector's file; raises :class:`InventoryUnreadable` for any other."""
    document = contents.json
    if not isinstance(document, dict) or not str(document.get("Format")).startswith(COLLECTOR_FORMAT):
        raise InventoryUnreadable(
            "not-collected",
            msg(
                "{name} is not the output of the Hyper-V collector. Run hyper-v.ps1 on a cluster node and use the "
                "file that it writes.",
                name=contents.name,
            ),
        )

    def every(key: str) -> tuple[CollectedProperties, ...] | None:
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
        groups=every("Groups"),
        vms=every("VMs"),
        adapters=every("Adapters"),
        teams=every("Teams"),
        priorities=every("Priorities"),
    )


def _list(value: object) -> list[object] | None:
    """Unwrap a list, which Windows PowerShell may write as an object with ``value`` and ``Count``."""
    if isinstance(value, dict):
        value = value.get("value")
    return value if isinstance(value, list) else None
