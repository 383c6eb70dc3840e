"""The servers of a design, and the Windows Server licences that they need."""

from collections import Counter

from msgspec import Struct

from designer.base.texts import Message, as_message, msg, msg_n, with_aside
from designer.base.units import MIB_PER_GIB
from designer.costs.licences import LicenceCount, Metric, quantity_text, windows_licences
from designer.model.design import Design
from designer.model.unknowns import has_unknown_size, known_size_text


class ServerLot(Struct, frozen=True):
    """``count`` nodes, each with these cores and this memory."""

    count: int
    cores: int
    memory_mib: int


class Hardware(Struct, frozen=True):
    """The nodes by size, largest lot first, and their Windows Server licences by product."""

    lots: tuple[ServerLot, ...]
    windows: tuple[LicenceCount, ...]
    unknown_size: Message | None = None
    """What stands in place of the sizes if some are unknown. The ``lots`` then hold placeholders."""

    @property
    def nodes(self) -> int:
        return sum(lot.count for lot in self.lots)

    @property
    def cores(self) -> int:
        return sum(lot.count * lot.cores for lot in self.lots)

    @property
    def memory_mib(self) -> int:
        return sum(lot.count * lot.memory_mib for lot in self.lots)

    @property
    def licences(self) -> int:
        """The units that are bought: two-core packs from 2016 on, otherwise licences per server, CPU or CPU pair."""
        return sum(licence.count for licence in self.windows)

    @property
    def size_text(self) -> Message:
        """``4 nodes × 48 cores, 768 GiB``; the totals if the nodes differ."""
        nodes = msg_n("{n} server", "{n} servers", self.nodes)
        if not self.lots:
            return nodes
        if self.unknown_size:
            return with_aside(nodes, self.unknown_size)
        if len(self.lots) > 1:
            return msg("{nodes} with a total of {size}", nodes=nodes, size=_size_text(self.cores, self.memory_mib))
        return msg("{nodes} × {size}", nodes=nodes, size=_size_text(self.lots[0].cores, self.lots[0].memory_mib))

    @property
    def each_text(self) -> Message | None:
        """``48 cores, 768 GiB each``, or ``12 cores, 64–96 GiB each`` if the nodes differ; None without nodes."""
        if not self.lots or self.unknown_size:
            return self.unknown_size
        cores = [lot.cores for lot in self.lots]
        gib = [round(lot.memory_mib / MIB_PER_GIB) for lot in self.lots]
        size = msg_n(
            "{cores} core, {memory}\u00a0GiB",
            "{cores} cores, {memory}\u00a0GiB",
            max(cores),
            cores=_span(cores),
            memory=_span(gib),
        )
        return msg("{size} each", size=size) if self.nodes > 1 else size

    @property
    def quantity_text(self) -> Message:
        """``96 two-core packs``: the licences in the units that they are sold in."""
        units = Counter[Metric]()
        for licence in self.windows:
            units[licence.metric] += licence.count
        texts = tuple(quantity_text(metric, count) for metric, count in units.items())
        return as_message(texts) if texts else msg("no Windows Server licences")


def hardware_of(design: Design) -> Hardware:
    sizes = Counter((node.sockets * node.cores_per_socket, node.memory_mib) for node in design.nodes)
    lots = tuple(ServerLot(count, *size) for size, count in sizes.most_common())
    return Hardware(lots, windows_licences(design), _unknown_size(design))


def _unknown_size(design: Design) -> Message | None:
    """Say what is known of the servers' size, if that is the same for all; None if nothing is unknown."""
    texts = [known_size_text(node) for node in design.nodes if has_unknown_size(node)]
    if not texts:
        return None
    are_alike = len(texts) == len(design.nodes) and len(set(texts)) == 1
    return texts[0] if are_alike else msg("size partly unknown")


def _size_text(cores: int, memory_mib: int) -> Message:
    gib = round(memory_mib / MIB_PER_GIB)
    return msg_n("{n} core, {memory}\u00a0GiB", "{n} cores, {memory}\u00a0GiB", cores, memory=gib)


def _span(values: list[int]) -> Message:
    low, high = min(values), max(values)
    return as_message(low) if low == high else msg("{low}–{high}", low=low, high=high)
