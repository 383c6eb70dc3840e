"""Group the equal nodes of a large site, when the diagram is shown small."""

from collections.abc import Mapping
from dataclasses import replace

from designer.drawing.diagram.placement import Placing
from designer.drawing.graphics.geometry import around
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.symbols.node_group import group_rect
from designer.model.design import Design
from designer.model.node import Node
from designer.planning.auto_layout import NODE_HEIGHT, NODE_WIDTH

_GROUPED_ABOVE = 16.0
"""The least text size above which nodes are grouped."""

NodeGroups = Mapping[str, tuple[Node, ...]]
"""The nodes of each group, by the id of the first."""


def node_groups(design: Design, placing: Placing, lettering: Lettering) -> NodeGroups:
    """Return the sets of equal nodes that are longer than a row and have no other card among them."""
    if lettering.least <= _GROUPED_ABOVE:
        return {}
    equals: dict[tuple[object, ...], list[Node]] = {}
    for node in design.nodes:
        spec = (node.site, node.memory_mib, node.sockets, node.cores_per_socket, node.votes, node.drives)
        equals.setdefault(spec, []).append(node)
    large = (nodes for nodes in equals.values() if len(nodes) > 4)
    return {nodes[0].id: tuple(nodes) for nodes in large if _form_block(nodes, placing)}


def grouped(placing: Placing, groups: NodeGroups, lettering: Lettering) -> Placing:
    """Give the first node of each group the group's card, and the others none."""
    cards = dict(placing.cards)
    for first, nodes in groups.items():
        cards[first] = group_rect(around([cards.pop(node.id) for node in nodes]), lettering)
    return replace(placing, cards=cards)


def _form_block(nodes: list[Node], placing: Placing) -> bool:
    own = {node.id for node in nodes}
    block = around(placing.cards[node_id] for node_id in own)
    has_room = block.width >= 2 * NODE_WIDTH and block.height >= 2 * NODE_HEIGHT
    return has_room and not any(block.overlaps(card) for key, card in placing.cards.items() if key not in own)
