"""The hardware that is usual for each Windows version. The figures are examples (docs/new-cluster.md)."""

from msgspec import Struct

from designer.base.texts import Message, msg
from designer.model.era import Era

GIB = 1024

THREADS_PER_CORE = 2


class NodeSize(Struct, frozen=True):
    """The CPUs and memory of a node."""

    sockets: int
    cores_per_socket: int
    memory_mib: int

    @property
    def cores(self) -> int:
        return self.sockets * self.cores_per_socket

    @property
    def label(self) -> Message:
        return msg(
            "{sockets} × {cores} cores, {memory}\u00a0GiB",
            sockets=self.sockets,
            cores=self.cores_per_socket,
            memory=self.memory_mib // GIB,
        )


class ServerGeneration(Struct, frozen=True):
    """A server generation: its CPU, adapter speeds in Mbit/s, and sizes from the smallest to the largest."""

    cpu_family: str
    nic_mbit: int
    hba_mbit: int
    sizes: tuple[NodeSize, ...]


def _sizes(*rows: tuple[int, int]) -> tuple[NodeSize, ...]:
    return tuple(NodeSize(2, cores, memory_gib * GIB) for cores, memory_gib in rows)


_WESTMERE = ServerGeneration("Xeon 5600", 1000, 8000, _sizes((6, 96), (6, 192)))
_SCALABLE = _sizes((8, 256), (16, 512), (24, 768), (32, 1024), (32, 2048))
_HARDWARE = {
    Era.W2008R2: _WESTMERE,
    Era.W2008R2SP1: _WESTMERE,
    Era.W2012: ServerGeneration("Xeon E5-2600", 10_000, 8000, _sizes((8, 128), (8, 256), (8, 384))),
    Era.W2012R2: ServerGeneration("Xeon E5-2600 v3", 10_000, 16_000, _sizes((8, 128), (12, 256), (16, 512))),
    Era.W2016: ServerGeneration("Xeon E5-2600 v4", 10_000, 16_000, _sizes((8, 128), (12, 256), (16, 512), (22, 768))),
    Era.W2019: ServerGeneration("Xeon Gold 6200", 25_000, 32_000, _sizes((8, 192), (16, 384), (24, 768))),
    Era.W2022: ServerGeneration("Xeon Gold 6300", 25_000, 32_000, _SCALABLE),
    Era.W2025: ServerGeneration("Xeon Gold 6500", 25_000, 32_000, _SCALABLE),
}
_XEON_E7 = ("Xeon E7-4800", ((4, 6), (4, 8)))
_PLATINUM = ("Xeon Platinum 8400", ((2, 48), (2, 56), (4, 32), (4, 48), (4, 60)))
_LARGER_CPUS: dict[Era, tuple[str, tuple[tuple[int, int], ...]]] = {
    Era.W2008R2: _XEON_E7,
    Era.W2008R2SP1: _XEON_E7,
    Era.W2012: ("Xeon E7-4800", ((4, 8), (4, 10))),
    Era.W2012R2: ("Xeon E7-8800 v3", ((4, 10), (4, 16), (4, 18))),
    Era.W2016: ("Xeon E7-8800 v4", ((4, 18), (4, 24))),
    Era.W2019: ("Xeon Platinum 8200", ((2, 28), (4, 24), (4, 28))),
    Era.W2022: _PLATINUM,
    Era.W2025: _PLATINUM,
}
"""The CPU family, and the sockets and cores per socket, of servers beyond the usual sizes."""


def usual_hardware_era(os: Era) -> Era:
    """Return the era of the servers that a new design gets: today's, for every version that they run."""
    return Era.W2025 if os in {Era.W2019, Era.W2022} else os


def hardware_of(era: Era) -> ServerGeneration:
    return _HARDWARE[era]


def node_sizes(era: Era) -> tuple[NodeSize, ...]:
    """Return the node sizes that are offered for a Windows version, smallest first."""
    return _HARDWARE[era].sizes


def cpu_steps(era: Era) -> tuple[tuple[int, int], ...]:
    """Return the sockets and cores per socket that a node can have, from the fewest cores to the most."""
    usual = dict.fromkeys((size.sockets, size.cores_per_socket) for size in node_sizes(era))
    return (*usual, *_LARGER_CPUS[era][1])


def cpus_for(cores: float, era: Era) -> tuple[int, int]:
    """Return the first of :func:`cpu_steps` with this many cores, or else the last."""
    steps = cpu_steps(era)
    return next((step for step in steps if step[0] * step[1] >= cores), steps[-1])


def cpu_families(era: Era) -> tuple[str, str]:
    """Return the CPU family of the usual sizes, and that of larger servers."""
    return _HARDWARE[era].cpu_family, _LARGER_CPUS[era][0]
