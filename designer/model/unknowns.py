"""What nobody has said about the client's existing equipment.

A list of hosts may give neither their memory nor their storage. The design then holds placeholders, so that it can be
drawn and simulated, and a stored flag marks each of them. No result that depends on a placeholder gets a verdict.
For example, hosts whose memory is unknown neither meet nor miss the target for free memory.
"""

from enum import Enum, auto

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.base.units import memory_text
from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import HostSize, Node
from designer.model.products import has_unknown_storage

UNKNOWN = msg_in("value", "unknown")


class Unknown(Enum):
    """A kind of missing value. The architect is asked for them in this order."""

    STORAGE = auto()
    HOST_MEMORY = auto()
    HOST_CORES = auto()
    HOST_DRIVES = auto()
    ARRAY_CAPACITY = auto()
    WITNESS_LOCATION = auto()


DECIDE_RESTARTS = frozenset({Unknown.STORAGE, Unknown.HOST_MEMORY})
"""Without these, nobody can say whether or when a VM restarts after any failure."""
DECIDE_FAILOVER = DECIDE_RESTARTS | {Unknown.WITNESS_LOCATION}
"""Without these, nobody can say what happens if a site or the link between the sites is lost."""

_SIZE_KINDS = {
    Unknown.HOST_MEMORY: HostSize.MEMORY,
    Unknown.HOST_CORES: HostSize.CPU,
    Unknown.HOST_DRIVES: HostSize.DRIVES,
}


def unknowns_of(design: Design) -> dict[Unknown, tuple[str, ...]]:
    """Return what is unknown in the design, each with the ids of the elements that lack the value."""
    unknowns: dict[Unknown, tuple[str, ...]] = {}
    is_storage_unknown = has_unknown_storage(design)
    if is_storage_unknown:
        unknowns[Unknown.STORAGE] = tuple(array.id for array in design.arrays)
    for unknown, kind in _SIZE_KINDS.items():
        if node_ids := tuple(node.id for node in design.nodes if node.is_unknown(kind)):
            unknowns[unknown] = node_ids
    # Unknown storage may turn out to have no arrays, so nobody is asked for their capacity yet.
    if not is_storage_unknown and (array_ids := tuple(it.id for it in design.arrays if it.has_unknown_capacity)):
        unknowns[Unknown.ARRAY_CAPACITY] = array_ids
    if design.witness is not None and design.witness.is_location_unknown:
        unknowns[Unknown.WITNESS_LOCATION] = (design.witness.id,)
    return unknowns


def has_unknown_restarts(design: Design) -> bool:
    """Whether the result of every failure is unknown."""
    return not DECIDE_RESTARTS.isdisjoint(unknowns_of(design))


def has_unknown_failover(design: Design) -> bool:
    """Whether the result of losing a site is unknown."""
    return not DECIDE_FAILOVER.isdisjoint(unknowns_of(design))


def has_unknown_memory(design: Design) -> bool:
    return any(node.is_unknown(HostSize.MEMORY) for node in design.nodes)


def is_capacity_unknown(design: Design, array: Array) -> bool:
    """Whether the array exists already, or is a placeholder, and nobody has entered its capacity."""
    return array.usable_gib is None and (array.owned or has_unknown_storage(design))


def node_memory_text(node: Node) -> Message:
    """Return the node's memory for a table cell."""
    return UNKNOWN if node.is_unknown(HostSize.MEMORY) else memory_text(node.memory_mib)


def has_unknown_size(node: Node) -> bool:
    return node.is_unknown(HostSize.MEMORY) or node.is_unknown(HostSize.CPU)


def known_size_text(node: Node) -> Message:
    """Say what is known of a server whose cores or memory are unknown, such as "32 cores, memory unknown"."""
    if not node.is_unknown(HostSize.MEMORY):
        return msg("{memory}, cores unknown", memory=memory_text(node.memory_mib))
    if not node.is_unknown(HostSize.CPU):
        return msg_n("{n} core, memory unknown", "{n} cores, memory unknown", node.sockets * node.cores_per_socket)
    return msg("size unknown")
