"""The network partitions, given what is down."""

from designer.model.design import Design
from designer.topology.down import Down
from designer.topology.graph import ip_graph, segments_by_node
from designer.topology.links import connected_sites as connected_sites  # noqa: PLC0414 - also public here


def partitions(design: Design, down: Down) -> tuple[tuple[str, ...], ...]:
    """Return the groups of running nodes that can exchange heartbeats (connected components).

    Nodes within a group, and groups by their first node, are in design order.
    """
    import networkx as nx  # noqa: PLC0415 - takes 0.2 s, and diagrams do not need it

    segments = segments_by_node(design, down)
    parts = enumerate(nx.connected_components(ip_graph(design, down, segments)))
    part_of = {segment: number for number, part in parts for segment in part}
    found: dict[str | int, list[str]] = {}
    for node_id, own in segments.items():
        found.setdefault(part_of[own[0]] if own else node_id, []).append(node_id)
    return tuple(tuple(group) for group in found.values())
