"""The parsed inventory of an existing environment: hosts, VMs and storage.

Any value that a source may omit can be None or empty; the code that builds the design records its assumptions.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum

from msgspec import Struct

from designer.base.texts import Message
from designer.importing.collector_file import CollectedCluster
from designer.importing.questions import Question
from designer.model.array import ReplicationMode
from designer.model.era import Era
from designer.model.node import CpuVendor, HostSize
from designer.model.vm_devices import Device
from designer.model.workload import SizeKind, StartPriority
from designer.planning.blueprint import WitnessPlace


class Subject(StrEnum):
    """The type of an inventory entry."""

    HOST = "host"
    VM = "vm"
    ARRAY = "array"
    SHAPE = "shape"
    LINK = "link"


class Origin(Struct, frozen=True):
    """The exporting tool and its version, the export date, and the server that it queried."""

    product: str
    version: str = ""
    made: str = ""
    server: str = ""


class Skipped(Struct, frozen=True):
    """An entry that is not imported, and the reason."""

    subject: Subject
    name: str
    reason: Message


class Host(Struct, frozen=True):
    """A hypervisor host. ``site`` is the location named by the source; ``memory_mib`` is the installed memory.

    ``as_machine`` describes the same server as a VM, if the source does not say which it is.
    """

    name: str
    site: str = ""
    datacenter: str = ""
    cluster: str = ""
    address: str = ""
    hardware: str = ""
    processor: str = ""
    processor_maker: CpuVendor | None = None
    sockets: int | None = None
    cores_per_socket: int | None = None
    threads_per_core: int | None = None
    memory_mib: int | None = None
    adapter_mbit: int | None = None
    storage_adapters: int | None = None
    era: Era | None = None
    votes: int | None = None
    as_machine: Machine | None = None
    peak_mib_s: float | None = None
    """Its highest measured disk throughput, reads included."""
    cpu_percent: float | None = None
    """The measured use of all its cores."""
    core_mhz: float | None = None

    @property
    def missing_sizes(self) -> tuple[HostSize, ...]:
        """The sizes that the inventory does not give."""
        is_missing = {
            HostSize.MEMORY: not self.memory_mib,
            HostSize.CPU: not (self.sockets and self.cores_per_socket),
        }
        return tuple(size for size in HostSize if is_missing.get(size))


class UnreadSize(Struct, frozen=True):
    """A cell that gives no size, because its ``text`` is no number or is struck through. It may suggest ``offers``."""

    size: SizeKind
    text: str
    offers: tuple[float, ...] = ()
    is_struck: bool = False


@dataclass(frozen=True, slots=True)
class Machine:
    """A VM. ``host`` is its host's name and ``key`` its id on the source platform.

    ``memory_mib`` is the startup memory, ``least_mib`` and ``most_mib`` the Dynamic Memory bounds, and ``active_mib``
    the measured demand, which on VMware is the consumed memory and not the active.

    ``disk_mib`` is the total disk size; ``write_mib_s`` and ``peak_write_mib_s`` are the average and
    peak write throughput. ``apart`` names its anti-affinity rules. ``notes`` are remarks for the user. ``is_dynamic``
    indicates Dynamic Memory even if neither bound is known. A suspended (saved or paused) VM is not running.
    """

    name: str
    key: str = ""
    host: str = ""
    datacenter: str = ""
    cluster: str = ""
    is_running: bool = True
    processors: int | None = None
    memory_mib: int | None = None
    least_mib: int | None = None
    most_mib: int | None = None
    active_mib: int | None = None
    disk_mib: float | None = None
    write_mib_s: float | None = None
    system: str = ""
    address: str = ""
    priority: StartPriority | None = None
    apart: tuple[str, ...] = ()
    notes: tuple[Message, ...] = ()
    is_dynamic: bool = False
    is_suspended: bool = False
    peak_write_mib_s: float | None = None
    tier: str = ""
    generation: int | None = None
    networks: tuple[Device, ...] = ()
    disconnected: tuple[int, ...] | None = None
    """The numbers, from 1, of the ``networks`` whose adapter is disconnected; None if the source does not say."""
    shared_disks: tuple[tuple[str, float], ...] = ()
    """What identifies each, and its share of ``disk_mib``."""
    has_raw_disk: bool | None = None
    """None if the source does not describe the disks."""
    cells: Mapping[str, object] = field(default_factory=dict, compare=False, repr=False)
    """Its row, by heading."""
    listed_at: int | None = None
    """In an update, its place among the VMs of the last import; None for a new VM."""
    busy_cores: float | None = None
    """Its measured CPU use, in physical cores."""
    used_disk_mib: float | None = None
    rows: tuple[tuple[str, int], ...] = field(default=(), compare=False)
    """The sheet and number of each row that it was read from."""
    unread: tuple[UnreadSize, ...] = ()
    answered: tuple[SizeKind, ...] = ()
    """The sizes that the inventory lacks, and about which the user has decided."""
    is_struck: bool = False
    """Whether its name is struck through in a tool's export."""

    @property
    def missing_sizes(self) -> tuple[SizeKind, ...]:
        """The sizes for which an import must take a default. Only a VM's disks can add up to nothing."""
        is_missing = {
            SizeKind.VCPUS: not self.processors,
            SizeKind.MEMORY: not self.memory_mib,
            SizeKind.DISK: self.disk_mib is None,
        }
        return tuple(size for size in SizeKind if is_missing[size])

    @property
    def is_powered_off(self) -> bool:
        return not self.is_running and not self.is_suspended


class InventoryArray(Struct, frozen=True):
    """A storage array, by the vendor and model that it reports to the hosts."""

    vendor: str
    model: str = ""

    @property
    def name(self) -> str:
        return f"{self.vendor} {self.model}".strip()


class ClusterFacts(Struct, frozen=True):
    """Settings of an existing Windows failover cluster."""

    name: str = ""
    witness: WitnessPlace | None = None
    """``NONE`` if the source says that there is no witness, and None if it does not say or gives ``share_server``."""
    primary_hosts: frozenset[str] = frozenset()
    """The hosts of the primary site, if the source says which they are. All others are at the secondary site."""
    share_server: str | None = None
    """The server of a file share witness whose site is not stated; empty if its name is not stated either."""
    preferred_site: str | None = None
    """Its name; empty if the cluster prefers no site, and None if that is not known."""
    replication_modes: frozenset[ReplicationMode] = frozenset()
    """The modes on a drawing's replication lines."""
    has_unnamed_storage: bool = False
    """Whether the source is a drawing whose arrays do not tell the storage product."""


class TierOrder(Struct, frozen=True):
    """The VMs' tiers in their start order, which the user may have chosen, or the reader may have guessed."""

    names: tuple[str, ...] = ()
    is_chosen: bool = False
    is_guessed: bool = False


class Inventory(Struct, frozen=True):
    """Everything read from one inventory, the reader's assumptions and warnings, and its questions about a list."""

    origin: Origin
    hosts: tuple[Host, ...] = ()
    machines: tuple[Machine, ...] = ()
    storage: tuple[InventoryArray, ...] = ()
    skipped: tuple[Skipped, ...] = ()
    cluster: ClusterFacts = ClusterFacts()
    assumptions: tuple[Message, ...] = ()
    warnings: tuple[Message, ...] = ()
    questions: tuple[Question, ...] = ()
    tiers: TierOrder = TierOrder()
    is_list: bool = False
    """Whether it is a plain list, whose rows the user can choose by number."""
    collected: CollectedCluster | None = None
    """All that the collector has read, if the inventory is its file."""

    @property
    def host_peak_mib_s(self) -> float | None:
        """The sum of the hosts' peaks; None unless the host of every running VM was measured."""
        peaks = {host.name: host.peak_mib_s for host in self.hosts if host.peak_mib_s}
        is_complete = all(machine.host in peaks for machine in self.machines if not machine.is_powered_off)
        return min(sum(peaks.values()), 1e6) if peaks and is_complete else None

    @property
    def open_questions(self) -> tuple[Question, ...]:
        """The warnings. ``missing_sizes`` has the questions that need an answer."""
        return tuple(question for question in self.questions if question.assumed is None and not question.is_required)
