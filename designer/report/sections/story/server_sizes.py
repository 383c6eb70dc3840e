"""What has decided the size of the servers."""

from designer.model.design import Design
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind
from designer.planning.sizing.listed import listed_servers
from designer.planning.sizing.nodes import fitted_node, node_needs, size_of, with_sized_nodes


def has_derived_sizes(design: Design) -> bool:
    """Whether nobody has set the sizes, and sizing would give the same today."""
    if any(is_fixed(node, kind) for node in design.nodes for kind in (ValueKind.MEMORY, ValueKind.CPU)):
        return False
    return list(map(size_of, design.nodes)) == list(map(size_of, with_sized_nodes(design).nodes))


def memory_without_local_restart_mib(design: Design) -> int | None:
    """Return the smaller memory that would do if a failed server's VMs could restart at the other site, if any."""
    needs = node_needs(design, with_local_restart=False)
    listed = listed_servers(design)
    enough_mib = max(fitted_node(node, needs[node.id], listed).memory_mib for node in design.nodes)
    return enough_mib if enough_mib < max(node.memory_mib for node in design.nodes) else None
