"""Group the nodes of a large site, when the diagram is shown small.

The group is a panel with a grid of servers' fronts. Each node keeps its place and can be selected, but the LAN and the
SAN end at the panel, and the site's header says once what the nodes are.
"""

from collections.abc import Mapping
from copy import replace

from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import around
from designer.drawing.graphics.lettering import Lettering
from designer.model.design import Design
from designer.model.node import Node
from designer.planning.auto_layout import NODE_HEIGHT, NODE_WIDTH

_GROUPED_ABOVE = 16.0
"""The least text size above which nodes are grouped."""
_LEAST_NODES = 5

NodeGroups = Mapping[str, tuple[Node, ...]]
"""The nodes of each group, by the id of the first."""


def node_groups(design: Design, placing: Placing, lettering: Lettering) -> NodeGroups:
    """Return the nodes of each large site, if they are of one size and have no other card among them."""
    if lettering.least <= _GROUPED_ABOVE:
        return {}
    groups = {}
    for site in design.sites:
        nodes = tuple(design.nodes_in(site.id))
        sizes = {(node.sockets * node.cores_per_socket, node.memory_mib, node.assumed_sizes) for node in nodes}
        if len(nodes) >= _LEAST_NODES and len(sizes) == 1 and _form_block(nodes, placing):
            groups[nodes[0].id] = nodes
    return groups


def grouped(placing: Placing, groups: NodeGroups) -> Placing:
    """Give the first node of each group the group's panel, at which its lines end, and the others no card."""
    cards = dict(placing.cards)
    for first, nodes in groups.items():
        cards[first] = around([cards.pop(node.id) for node in nodes])
    return replace(placing, cards=cards)


def _form_block(nodes: tuple[Node, ...], placing: Placing) -> bool:
    own = {node.id for node in nodes}
    block = around(placing.cards[node_id] for node_id in own)
    has_room = block.width >= 2 * NODE_WIDTH and block.height >= 2 * NODE_HEIGHT
    return has_room and not any(block.overlaps(card) for key, card in placing.cards.items() if key not in own)
