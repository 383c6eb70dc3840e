"""The kinds and sizes of product that a price list can hold, and the sizes that it offers to a design."""

from enum import StrEnum

from pydantic import Field

from designer.base.frozen import Frozen
from designer.model.array import ArrayFamily

MOST_SOCKETS = 64
MOST_CORES_PER_SOCKET = 256
LEAST_MEMORY_MIB = 512
MOST_MEMORY_MIB = 1 << 42
MOST_DRIVE_GIB = 1 << 20
MOST_CAPACITY_GIB = 1 << 40
MOST_PORTS = 10_000
MOST_RATE_MBIT = 10_000_000


class ProductKind(StrEnum):
    """Projects store the values."""

    SERVER = "server"
    DRIVE = "drive"
    ARRAY = "array"
    ACTIVE_ACTIVE_ARRAY = "active-active array"
    SWITCH = "switch"
    FC_SWITCH = "fibre channel switch"
    CIRCUIT = "circuit"
    LICENCE = "licence"
    REPOSITORY = "repository"


ARRAY_KINDS = (ProductKind.ARRAY, ProductKind.ACTIVE_ACTIVE_ARRAY)
NEEDED_SIZES: dict[ProductKind, tuple[str, ...]] = {
    ProductKind.SERVER: ("sockets", "cores", "memory_mib"),
    ProductKind.DRIVE: ("capacity_gib",),
    ProductKind.ARRAY: ("capacity_gib",),
    ProductKind.ACTIVE_ACTIVE_ARRAY: ("capacity_gib",),
    ProductKind.SWITCH: ("ports",),
    ProductKind.FC_SWITCH: ("ports",),
    ProductKind.CIRCUIT: ("rate_mbit",),
    ProductKind.LICENCE: ("cores",),
    ProductKind.REPOSITORY: ("capacity_gib",),
}
"""The fields of ``ProductSize`` that each kind must have. A switch may also state its speed."""


class ProductSize(Frozen):
    """A kind of product in one size; 0 is a size that it does not have.

    ``cores`` are those of a whole server, or those that a Windows Server licence covers. An array's capacity is usable.
    """

    kind: ProductKind
    sockets: int = Field(default=0, ge=0)
    cores: int = Field(default=0, ge=0)
    memory_mib: int = Field(default=0, ge=0)
    capacity_gib: int = Field(default=0, ge=0)
    ports: int = Field(default=0, ge=0)
    rate_mbit: int = Field(default=0, ge=0)

    @property
    def key(self) -> tuple[object, ...]:
        """Equal for products of the same kind and needed sizes."""
        return self.kind, *(getattr(self, name) for name in NEEDED_SIZES[self.kind])

    @property
    def can_be_built(self) -> bool:
        """Whether it has the sizes of its kind, and a design can hold them."""
        if not all(getattr(self, name) for name in NEEDED_SIZES[self.kind]):
            return False
        if self.kind is ProductKind.SERVER:
            cores_per_socket, odd_cores = divmod(self.cores, self.sockets)
            has_cpus = self.sockets <= MOST_SOCKETS and cores_per_socket <= MOST_CORES_PER_SOCKET and not odd_cores
            return has_cpus and LEAST_MEMORY_MIB <= self.memory_mib <= MOST_MEMORY_MIB
        if self.kind is ProductKind.LICENCE:
            return self.cores % 2 == 0
        most_gib = MOST_DRIVE_GIB if self.kind is ProductKind.DRIVE else MOST_CAPACITY_GIB
        return self.capacity_gib <= most_gib and self.ports <= MOST_PORTS and self.rate_mbit <= MOST_RATE_MBIT


class ListedServer(Frozen):
    sockets: int = Field(ge=1, le=MOST_SOCKETS)
    cores_per_socket: int = Field(ge=1, le=MOST_CORES_PER_SOCKET)
    memory_mib: int = Field(ge=LEAST_MEMORY_MIB, le=MOST_MEMORY_MIB)

    @property
    def cores(self) -> int:
        return self.sockets * self.cores_per_socket


class ListedDrive(Frozen):
    """``amount`` is what one drive costs over the cost period. The cheapest size depends on how many are needed."""

    capacity_gib: int = Field(ge=1, le=MOST_DRIVE_GIB)
    amount: float = Field(ge=0)


class ListedArray(Frozen):
    """``family`` is the vendor's product line that the row names; see :mod:`designer.model.array_names`."""

    capacity_gib: int = Field(ge=1, le=MOST_CAPACITY_GIB)
    includes_mirroring: bool = False
    family: ArrayFamily | None = ArrayFamily.OTHER


class ListedSwitch(Frozen):
    """Without a ``rate_mbit``, it serves nodes of any speed."""

    ports: int = Field(ge=1, le=MOST_PORTS)
    rate_mbit: int = Field(default=0, ge=0, le=MOST_RATE_MBIT)
    is_fibre_channel: bool = False


class ListedSizes(Frozen):
    """The sizes from the project's price list among which a design's automatic ones are chosen, the cheapest first.

    A design holds them so that generating reads nothing but the design. Every edit keeps them in line with the list.
    """

    servers: tuple[ListedServer, ...] = ()
    drives: tuple[ListedDrive, ...] = ()
    arrays: tuple[ListedArray, ...] = ()
    switches: tuple[ListedSwitch, ...] = ()

    def switch_ports(self, needed: int, usual: int, rate_mbit: int, *, is_fibre_channel: bool) -> int:
        """Return the ports of the least costly switch that has the ``needed`` ones, or else the ``usual`` number."""
        for switch in self.switches:
            is_of_kind = switch.is_fibre_channel == is_fibre_channel and switch.rate_mbit in {0, rate_mbit}
            if is_of_kind and needed <= switch.ports <= _MOST_SWITCH_OVERSIZE * usual:
                return switch.ports
        return usual


NO_LISTED_SIZES = ListedSizes()
_MOST_SWITCH_OVERSIZE = 4
"""A switch with more than this many times the usual ports is another class of product."""


def can_stand_for(listed: ArrayFamily | None, wanted: ArrayFamily | None) -> bool:
    """One vendor's array cannot run another's replication. An unnamed product line rules nothing out."""
    return listed is wanted or listed is ArrayFamily.OTHER or wanted in {ArrayFamily.OTHER, None}
