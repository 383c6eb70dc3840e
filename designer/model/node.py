"""Cluster nodes: Hyper-V hosts with their compute, adapters and vote."""

from enum import StrEnum
from typing import Annotated, Any, Self

from pydantic import Field

from designer.base.frozen import INDIVIDUAL, Frozen
from designer.base.ids import IdText
from designer.base.lazy import cached_property
from designer.model.addresses import AddressText, Wwpns
from designer.model.era import Era
from designer.model.switch import Port, Teaming
from designer.model.value_kind import SetValues, ValueKind

MOST_NODE_MIB = 1 << 42
"""The most memory a node can be given: 4 EiB, beyond every published limit."""


NETBIOS_LENGTH = 15
"""Significant characters of a computer name for NetBIOS and the computer account (S63)."""


def host_name(name: str) -> str | None:
    """Return the host name without its domain; None for an IP address or a name with spaces."""
    host, _, domain = name.partition(".")
    is_address = bool(domain) and not any(sign.isalpha() for sign in domain)
    return None if not host or is_address or any(sign.isspace() for sign in name) else host


def computer_name(name: str) -> str:
    """Return the name as Windows compares it (S63): case-folded and truncated to the NetBIOS length.

    An invalid host name is not truncated.
    """
    host = host_name(name)
    return name.casefold() if host is None else host[:NETBIOS_LENGTH].casefold()


class Edition(StrEnum):
    """Windows Server edition."""

    STANDARD = "standard"
    ENTERPRISE = "enterprise"
    DATACENTER = "datacenter"
    HYPERV = "hyper-v-server"


class CpuVendor(StrEnum):
    """CPU vendor; live migration between vendors is not possible (S16)."""

    INTEL = "intel"
    AMD = "amd"


class NodeCondition(StrEnum):
    """The present state of a node, as ``Get-ClusterNode`` reports it. A paused node votes, but takes no VMs."""

    UP = "up"
    PAUSED = "paused"
    DOWN = "down"


class HostSize(StrEnum):
    """A size of a server that an inventory can lack. Its value is that of its ``ValueKind``."""

    MEMORY = "memory"
    CPU = "cpu"
    DRIVES = "drives"


_SIZE_FIELDS = {
    HostSize.MEMORY: ("memory_mib",),
    HostSize.CPU: ("sockets", "cores_per_socket"),
    HostSize.DRIVES: ("drives", "drive_gib"),
}


class Nic(Frozen):
    """A node's network adapter or team on one cluster network; ``rate_mbit`` is the link speed.

    On a node with ports it is a virtual adapter on the team, unless ``port`` names a port outside the team. A teamed
    ``port`` is the one that the virtual adapter prefers.
    """

    network: IdText
    rate_mbit: int = Field(default=1000, ge=1, le=1_000_000)
    address: AddressText = ""
    port: str = Field(default="", max_length=40)


class Node(Frozen):
    """A cluster node (Hyper-V host).

    ``memory_mib`` is the installed memory; ``reserve_mib`` is the host reserve, None for the default formula
    (docs/model/memory.md). ``votes`` is the NodeWeight, 0 or 1.
    ``cpu_year`` is the launch year of the CPU generation, which orders generations for live migration; None derives it
    from ``cpu_family``. ``drives`` of ``drive_gib`` each are the node's share of a Storage Spaces Direct pool, or
    a single host's own. ``pool_reserve_mib`` is what the pool adds to the default host reserve.
    ``wwpns`` are those of the host adapters, in order. ``made_for`` is the ``hardware_era`` where it is not ``os``.
    """

    id: IdText
    name: str = Field(min_length=1, max_length=120)
    site: IdText
    os: Era = Era.W2008R2SP1
    made_for: Era | None = None
    edition: Edition = Edition.ENTERPRISE
    cpu_vendor: CpuVendor = CpuVendor.INTEL
    cpu_family: str = Field(default="Xeon 5600", max_length=80)
    cpu_year: int | None = Field(default=None, ge=2000, le=2100)
    sockets: int = Field(default=2, ge=1, le=64)
    cores_per_socket: int = Field(default=6, ge=1, le=256)
    threads_per_core: int = Field(default=2, ge=1, le=8)
    memory_mib: int = Field(default=98_304, ge=512, le=MOST_NODE_MIB)
    reserve_mib: int | None = Field(default=None, ge=0, le=MOST_NODE_MIB)
    pool_reserve_mib: int = Field(default=0, ge=0, le=MOST_NODE_MIB)
    hbas: int = Field(default=2, ge=0, le=64)
    hba_rate_mbit: int = Field(default=8000, ge=1, le=1_000_000)
    drives: int = Field(default=0, ge=0, le=256)
    drive_gib: int = Field(default=3576, ge=1, le=1 << 20)
    nics: Annotated[tuple[Nic, ...], INDIVIDUAL] = ()
    ports: Annotated[tuple[Port, ...], INDIVIDUAL] = Field(default=(), max_length=32)
    teaming: Annotated[Teaming, INDIVIDUAL] = Teaming.SET
    wwpns: Wwpns = ()
    votes: Annotated[int, INDIVIDUAL] = Field(default=1, ge=0, le=1)
    condition: Annotated[NodeCondition, INDIVIDUAL] = NodeCondition.UP
    cluster_enabler_installed: bool = True
    virtual_switch: str = Field(default="External", max_length=80)
    processor_compatibility: bool = False
    preset: str = Field(default="", max_length=80)
    owned: Annotated[bool, INDIVIDUAL] = False
    set_values: SetValues = ()
    assumed_sizes: tuple[HostSize, ...] = ()
    """The sizes that its inventory lacks, and that nobody has entered since. Their fields hold placeholders."""

    def evolve(self, **changes: Any) -> Self:  # noqa: ANN401 - as in the base class
        """Return a changed copy. A size that changes is no longer assumed, unless ``assumed_sizes`` is given too."""
        changed = super().evolve(**changes)
        if not self.assumed_sizes or "assumed_sizes" in changes:
            return changed
        still_assumed = tuple(size for size in self.assumed_sizes if changed.size(size) == self.size(size))
        return changed.evolve(assumed_sizes=still_assumed)

    def size(self, size: HostSize) -> tuple[int, ...]:
        """Return the values in which a size is entered, for comparison."""
        return tuple(getattr(self, name) for name in _SIZE_FIELDS[size])

    def is_unknown(self, size: HostSize) -> bool:
        """Whether this size is a placeholder. One that has been made automatic is that of a new server."""
        return size in self.assumed_sizes and (self.owned or ValueKind(size) in self.set_values)

    def without_addresses(self) -> Node:
        """Return a copy without IP addresses and WWPNs, as a template for other nodes."""
        return self.evolve(nics=tuple(nic.evolve(address="") for nic in self.nics), wwpns=())

    @property
    def hardware_era(self) -> Era:
        """The Windows version of the server's own time, whose CPU families and sizes it is chosen from."""
        return self.made_for or self.os

    def running(self, os: Era, hardware_era: Era | None = None) -> Node:
        """Return the node on this Windows version. It stays the same server unless ``hardware_era`` is given."""
        made_for = hardware_era or self.hardware_era
        return self.evolve(os=os, made_for=None if made_for is os else made_for)

    @property
    def team(self) -> tuple[Port, ...]:
        """The ports under the virtual switch."""
        return tuple(port for port in self.ports if port.teamed)

    def uses(self, port: Port) -> bool:
        """Whether the port is in the team or has an adapter; otherwise it is spare."""
        return port.teamed or any(nic.port == port.name for nic in self.nics)

    def ports_of(self, nic: Nic) -> tuple[Port, ...]:
        """Return the physical ports that can carry the adapter's traffic: its own, or else the team's."""
        return tuple(port for port in self.ports if port.name == nic.port and not port.teamed) or self.team

    def rate_of(self, nic: Nic) -> int:
        """Return the adapter's speed in Mbit/s, which is at most that of its fastest port."""
        return min(nic.rate_mbit, max((port.rate_mbit for port in self.ports_of(nic)), default=nic.rate_mbit))

    @property
    def kept_by_parent_mib(self) -> int:
        """Host reserve in MiB: the entered value, otherwise the rule of thumb."""
        if self.reserve_mib is not None:
            return self.reserve_mib
        return root_reserve_mib(self.memory_mib) + self.pool_reserve_mib

    @cached_property
    def available_mib(self) -> int:
        """MiB available to VMs: installed memory less the host reserve, never below 0."""
        return max(0, self.memory_mib - self.kept_by_parent_mib)

    @property
    def logical_processors(self) -> int:
        """Sockets × cores × threads."""
        return self.sockets * self.cores_per_socket * self.threads_per_core


def default_edition(era: Era) -> Edition:
    """Return the default edition: Enterprise up to 2008 R2, Datacenter from 2012 on."""
    return Edition.ENTERPRISE if era in {Era.W2008R2, Era.W2008R2SP1} else Edition.DATACENTER


def has_edition(era: Era, edition: Edition) -> bool:
    """Whether the version of Windows Server was made in this edition.

    Enterprise ended with 2008 R2, the free Hyper-V Server with 2019.
    """
    last = {Edition.ENTERPRISE: Era.W2008R2SP1, Edition.HYPERV: Era.W2019}
    order = list(Era)
    return edition not in last or order.index(era) <= order.index(last[edition])


def edition_in(era: Era, edition: Edition) -> Edition:
    """Return the edition, or the default one if this Windows version lacks it."""
    return edition if has_edition(era, edition) else default_edition(era)


def root_reserve_mib(memory_mib: int) -> int:
    """Return the host reserve: 384 MiB + 30 MiB per GiB, rounded up.

    The formula is from memory, unverified; see docs/model/memory.md.
    """
    return 384 + -(-30 * memory_mib // 1024)
