"""Cells: sets of states that leave the same nodes, partitions and storage, so that one evaluation serves them all."""

from collections.abc import Iterator
from functools import cache
from itertools import combinations

from designer.analysis.availability.logic.state_space import State
from designer.analysis.availability.logic.vm_outcomes import ReplicationCase, SharedFunctions, can_lose_uplink_alone
from designer.model.node import Node


class Cells:
    """The partition of a design's states by the conditions on which the placement of VMs depends."""

    def __init__(self, shared: SharedFunctions, cases: tuple[ReplicationCase, ...]) -> None:
        self._shared = shared
        self._diagram = shared.diagram
        self._cases = cases
        self._of_cluster = cache(lambda case: tuple(self._cluster_conditions(case)))
        self._of_nodes = [tuple(self._node_conditions(node)) for node in shared.design.nodes]

    def containing(self, state: State) -> int:
        """Return the function that is true in the state's cell."""
        diagram = self._diagram
        case = next(case for case in self._cases if diagram.value_in(case.here, state))
        cell = diagram.every(self._as_in(state, conditions) for conditions in self._of_nodes)
        cell = diagram.both(cell, self._as_in(state, self._of_cluster(case)))
        if diagram.value_in(case.arbitration.has_quorum, state):
            return cell
        return diagram.both(cell, self._as_in(state, tuple(self._partition_conditions())))

    def _as_in(self, state: State, conditions: tuple[int, ...]) -> int:
        """Return the condition "each condition has the value that it has in this state"."""
        diagram = self._diagram
        as_in_state = []
        for condition in conditions:
            holds = diagram.value_in(condition, state)
            as_in_state.append(condition if holds else diagram.negation(condition))
        return diagram.every(as_in_state)

    def _node_conditions(self, node: Node) -> Iterator[int]:
        shared, up = self._shared, self._shared.lost.up("nodes", node.id)
        yield from (up, shared.net.reach.connected[node.id])
        for works in (shared.uplinks[node.id], *shared.net.access.stores(node).values()):
            yield self._diagram.both(up, works)

    def _cluster_conditions(self, case: ReplicationCase) -> Iterator[int]:
        yield from (case.here, *case.storage.features(), *case.arbitration.memberships())
        if can_lose_uplink_alone(case.design):
            yield from (case.lost.up("switches", switch.id) for switch in case.design.switches)

    def _partition_conditions(self) -> Iterator[int]:
        """Yield which node classes hear each other; without quorum, that decides where it is forced."""
        reach = self._shared.net.reach
        for (this, here), (other, there) in combinations(enumerate(reach.any_connected), 2):
            yield self._diagram.every((here, there, reach.hears[this][other]))
