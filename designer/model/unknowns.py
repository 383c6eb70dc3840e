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
from designer.model.link import NetworkLink, ReplicationLink
from designer.model.node import HostSize, Node
from designer.model.products import has_unknown_storage, product_of
from designer.model.storage.product import Switching
from designer.model.value_kind import ValueKind

UNKNOWN = msg_in("value", "unknown")


class Unknown(Enum):
    """A kind of missing value. The architect is asked for them in this order."""

    STORAGE = auto()
    REPLICATION_MODE = auto()
    HOST_MEMORY = auto()
    HOST_CORES = auto()
    HOST_DRIVES = auto()
    ARRAY_CAPACITY = auto()
    WITNESS = auto()
    """Whether the cluster has a witness at all."""
    WITNESS_OF_TWO_NODES = auto()
    """The same in a cluster with at most two votes, which may need the witness to survive the failure of a server."""
    WITNESS_LOCATION = auto()
    LINK_BANDWIDTH = auto()
    """How many links there are between the sites, and how fast they are."""
    LINK_LATENCY = auto()


DECIDE_REPLICATION = frozenset({Unknown.STORAGE, Unknown.REPLICATION_MODE})
"""Without these, nobody can say what replication needs from the link, or how much it slows the writes."""
DECIDE_QUORUM = frozenset({Unknown.WITNESS, Unknown.WITNESS_OF_TWO_NODES, Unknown.WITNESS_LOCATION})
"""Without these, nobody can say how many votes are left if a site is lost."""
DECIDE_RESTARTS = DECIDE_REPLICATION | {Unknown.HOST_MEMORY, Unknown.WITNESS_OF_TWO_NODES}
"""Without these, nobody can say whether or when a VM restarts after any failure."""
DECIDE_FAILOVER = DECIDE_RESTARTS | DECIDE_QUORUM
"""Without these, nobody can say what happens if a site or the link between the sites is lost."""
DESCRIBE_LINKS = frozenset({Unknown.LINK_BANDWIDTH, Unknown.LINK_LATENCY})
"""What no inventory says about the links between the sites."""

_ALWAYS_SYNCHRONOUS = frozenset({Switching.BOTH_ACTIVE, Switching.POOL})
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
    if lun_ids := volumes_of_unknown_mode(design):
        unknowns[Unknown.REPLICATION_MODE] = lun_ids
    for unknown, kind in _SIZE_KINDS.items():
        if node_ids := tuple(node.id for node in design.nodes if node.is_unknown(kind)):
            unknowns[unknown] = node_ids
    # Unknown storage may turn out to have no arrays, so nobody is asked for their capacity yet.
    if not is_storage_unknown and (array_ids := tuple(it.id for it in design.arrays if it.has_unknown_capacity)):
        unknowns[Unknown.ARRAY_CAPACITY] = array_ids
    if has_unknown_witness(design):
        has_spare_vote = sum(node.votes for node in design.nodes) > 2
        unknowns[Unknown.WITNESS if has_spare_vote else Unknown.WITNESS_OF_TWO_NODES] = ()
    if design.witness is not None and design.witness.is_location_unknown:
        unknowns[Unknown.WITNESS_LOCATION] = (design.witness.id,)
    return unknowns | _unknowns_of_links(design)


def _unknowns_of_links(design: Design) -> dict[Unknown, tuple[str, ...]]:
    """Only links that exist can be unknown. Those of a cluster that is still to be built are sized for it."""
    if not (design.cluster.are_links_unknown and design.is_in_service):
        return {}
    # Replication that runs over the LAN has the LAN's bandwidth and latency.
    dedicated = (link for link in design.replication_links if link.carrier is None and not link.shares_routes)
    every_link: tuple[NetworkLink | ReplicationLink, ...] = (*design.network_links, *dedicated)
    links = [link for link in every_link if link.owned]

    unknowns: dict[Unknown, tuple[str, ...]] = {}
    if link_ids := tuple(link.id for link in links if ValueKind.BANDWIDTH not in link.set_values):
        unknowns[Unknown.LINK_BANDWIDTH] = link_ids
    link_ids = tuple(link.id for link in links if not link.distance_km and ValueKind.LATENCY not in link.set_values)
    if link_ids and not design.cluster.requirements.one_location:
        unknowns[Unknown.LINK_LATENCY] = link_ids
    return unknowns


def volumes_of_unknown_mode(design: Design) -> tuple[str, ...]:
    """Return the ids of the volumes that may replicate synchronously or asynchronously, for all that is known."""
    if not design.cluster.is_replication_mode_unknown:
        return ()
    replicated = (lun for lun in design.luns if lun.r2 is not None)
    return tuple(lun.id for lun in replicated if product_of(design, lun).switching not in _ALWAYS_SYNCHRONOUS)


def has_unknown_witness(design: Design) -> bool:
    """Whether the design has no witness only because nobody has said if there is one."""
    return design.witness is None and design.cluster.quorum.is_witness_unknown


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
