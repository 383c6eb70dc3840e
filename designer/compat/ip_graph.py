"""The IP network as a networkx graph, as released. The program itself uses :mod:`designer.topology.reach`."""

from itertools import pairwise
from typing import TYPE_CHECKING

from designer.model.design import Design
from designer.model.node import Node
from designer.topology.down import Down

if TYPE_CHECKING:
    import networkx as nx

_ANY = ""
Segment = tuple[str, str]
"""The part of a cluster network inside one site, as (network id, site id)."""


def segments_by_node(design: Design, down: Down) -> dict[str, tuple[Segment, ...]]:
    """Return the segments that each running node has an adapter on, in design order; none if its site is down.

    Every cluster network carries heartbeats (docs/model/quorum.md). A node with no adapters entered counts as being on
    every network.
    """
    networks = _networks(design)
    return {
        node.id: ()
        if node.site in down.sites
        else tuple((network, node.site) for network in networks_of(node, down, networks))
        for node in design.nodes
        if node.id not in down.nodes
    }


def ip_graph(design: Design, down: Down, segments: dict[str, tuple[Segment, ...]]) -> "nx.Graph[Segment]":
    """Build the graph of working segments, joined by an inter-site link or by a node that is on both.

    Nodes are not vertices, so the graph does not grow with their number. A link with no networks entered carries every
    network.
    """
    import networkx as nx  # noqa: PLC0415 - takes 0.2 s, and diagrams do not need it

    graph: nx.Graph[Segment] = nx.Graph()
    for joined in dict.fromkeys(segments.values()):
        graph.add_nodes_from(joined)
        graph.add_edges_from(pairwise(joined))
    for link in design.network_links:
        if link.id not in down.links and not {link.a, link.b} & down.sites:
            for network in link.networks or _networks(design):
                graph.add_edge((network, link.a), (network, link.b))
    return graph


def networks_of(node: Node, down: Down, networks: tuple[str, ...] = (_ANY,)) -> tuple[str, ...]:
    """Return the networks on which the node has a working adapter, or ``networks`` if it has no adapters entered."""
    if not node.nics:
        return networks
    return tuple(nic.network for nic in node.nics if (node.id, nic.network) not in down.nics)


def _networks(design: Design) -> tuple[str, ...]:
    return tuple(network.id for network in design.networks) or (_ANY,)
