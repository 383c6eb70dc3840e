"""The quorum votes of the nodes whose vote is automatic."""

from designer.model.design import Design
from designer.model.node import Node
from designer.model.set_values import is_fixed
from designer.model.value_kind import ValueKind


def with_votes(design: Design) -> Design:
    """Give each node a vote, as Windows does."""

    def with_vote(node: Node) -> Node:
        return node if is_fixed(node, ValueKind.VOTE) else node.evolve(votes=1)

    nodes = tuple(map(with_vote, design.nodes))
    return design if nodes == design.nodes else design.evolve(nodes=nodes)
