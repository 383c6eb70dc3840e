"""Choose among the sizes of the firm's price list (docs/price-list.md#what-is-chosen).

A design has its ``listed_sizes`` in the order of their cost, so the first that suffices is the least costly one. Where
none suffices, these functions return None, and sizing takes a usual size as it does without a list.
"""

from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import Node
from designer.model.product_size import ListedArray, can_stand_for
from designer.model.products import can_mirror, includes_mirroring
from designer.planning.arithmetic.hardware import NodeSize


def listed_servers(design: Design) -> list[NodeSize]:
    servers = design.listed_sizes.servers
    return [NodeSize(server.sockets, server.cores_per_socket, server.memory_mib) for server in servers]


def is_listed_server(design: Design, node: Node) -> bool:
    size = node.sockets, node.cores_per_socket, node.memory_mib
    servers = design.listed_sizes.servers
    return any((server.sockets, server.cores_per_socket, server.memory_mib) == size for server in servers)


def listed_array_gib(design: Design, array: Array, needed_gib: int) -> int | None:
    """Return the capacity of the least costly listed array that suffices."""
    for capacity_gib in _listed_capacities_gib(design, array):
        if needed_gib <= capacity_gib:
            return capacity_gib
    return None


def is_listed_array(design: Design, array: Array, capacity_gib: int) -> bool:
    return not array.owned and capacity_gib in _listed_capacities_gib(design, array)


def can_take_place_of(design: Design, array: Array, listed: ListedArray) -> bool:
    has_replication = not includes_mirroring(design, array.id) or can_mirror(listed, design.listed_sizes.arrays)
    return has_replication and can_stand_for(listed.family, array.family)


def _listed_capacities_gib(design: Design, array: Array) -> list[int]:
    return [listed.capacity_gib for listed in design.listed_sizes.arrays if can_take_place_of(design, array, listed)]
