"""Quorum arbitration as functions of the state: which nodes keep quorum under given votes."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import combinations

from designer.analysis.availability.logic.bdd import FALSE, TRUE
from designer.analysis.availability.logic.connectivity import Connectivity
from designer.base.ids import natural_key
from designer.infrastructure.storage.access import StorageAccess
from designer.infrastructure.topology.down import ShareHost
from designer.resilience.cluster.votes import Votes, favoured_site


@dataclass(frozen=True)
class _Winners:
    """The conditions for winning arbitration: the partition of each node class, and each isolated node.

    ``by_node`` lists the winners per node where two classes could otherwise win at once.
    """

    classes: tuple[int, ...]
    isolated: dict[str, int]
    by_node: dict[str, int] | None = None


class QuorumArbitration:
    """Functions for which nodes keep quorum under fixed votes (docs/model/quorum.md).

    A partition wins with a majority of its own, or else with the witness. The count goes by node class, which keeps the
    BDDs of a large cluster small; ``count_votes`` lists the partitions of one state instead.
    """

    def __init__(self, net: Connectivity, votes: Votes, share_host: ShareHost | None = None) -> None:
        self._access = net.access if share_host is None else StorageAccess(net.reach, net.access.mediation, share_host)
        self.design = net.design
        self.diagram = net.diagram
        self.net = net
        self.reach = net.reach
        self.votes = votes
        self._isolated = {node.id: net.reach.is_isolated(node) for node in self.design.nodes}
        own = {node.id: int(votes.of((node.id,)) >= votes.need) for node in self.design.nodes}
        majority = tuple(self.net.has_votes(at, votes.need, votes) for at in range(len(self.reach.classes)))
        self._ways = [(TRUE, _Winners(majority, own))]
        if votes.witness:
            first = self.some_active_member(dict.fromkeys(own, TRUE))
            no_majority = self.diagram.negation(first)
            self._ways += [(no_majority, winners) for winners in self._by_witness()]
        self.has_quorum = self.some_active_member(dict.fromkeys(own, TRUE))

    @property
    def follows_order(self) -> bool:
        """Whether the winner can depend on the order of the nodes' ids."""
        return any(winners.by_node is not None for _, winners in self._ways)

    def some_active_member(self, conditions: dict[str, int]) -> int:
        """Return the condition "some node has quorum and its condition holds"."""
        reach, diagram, holds = self.reach, self.diagram, FALSE
        apart: dict[int, list[int]] = {}
        for node_id, condition in conditions.items():
            here = diagram.both(reach.connected[node_id], condition)
            apart.setdefault(reach.class_of[node_id], []).append(here)
        by_class = {at: diagram.some(ways) for at, ways in apart.items()}
        for when, winners in self._ways:
            if winners.by_node is not None:
                won = diagram.some(diagram.both(winners.by_node[member], way) for member, way in conditions.items())
            else:
                won = diagram.some(diagram.both(winners.classes[at], way) for at, way in by_class.items())
                won_alone = diagram.some(
                    diagram.every((winners.isolated[member], self._isolated[member], way))
                    for member, way in conditions.items()
                    if winners.isolated[member] != FALSE
                )
                won = diagram.either(won_alone, won)
            holds = diagram.either(diagram.both(when, won), holds)
        return holds

    def memberships(self) -> Iterator[int]:
        """Yield conditions that determine which nodes have quorum, once it is known which are up and connected."""
        for node_class in self.reach.classes:
            yield self.some_active_member({node.id: self.reach.connected[node.id] for node in node_class.nodes})
        for node_id, is_isolated in self._isolated.items():
            if any(winners.isolated[node_id] != FALSE for _, winners in self._ways):
                yield self.some_active_member({node_id: is_isolated})

    def _by_witness(self) -> tuple[_Winners, _Winners]:
        """Return the partitions that win the witness: the one at the favoured site, otherwise the first."""
        net, diagram, votes = self.net, self.diagram, self.votes
        lacking = votes.need - votes.witness
        members = frozenset(votes.members)
        at_witness = {node.id: self._access.reaches_witness(node) for node in self.design.nodes}
        rivals = []
        for at in range(len(self.reach.classes)):
            rival = diagram.both(net.has_votes(at, lacking, votes), self._contains(at, at_witness))
            rivals.append(diagram.both(rival, self._contains_any(at, members)))
        isolated = {
            node_id: diagram.both(self._isolated[node_id], way) if votes.of((node_id,)) >= lacking else FALSE
            for node_id, way in at_witness.items()
        } | dict.fromkeys(self.design.node_ids - members, FALSE)
        site = favoured_site(self.design)
        at_site = frozenset(node.id for node in self.design.nodes if node.site == site)
        favoured = [diagram.both(rival, self._contains_any(at, at_site)) for at, rival in enumerate(rivals)]
        isolated_favoured = {node_id: way if node_id in at_site else FALSE for node_id, way in isolated.items()}
        none_favoured = diagram.negation(self._some_win(favoured, isolated_favoured))
        others = [diagram.both(rival, none_favoured) for rival in rivals]
        isolated_others = {node_id: diagram.both(way, none_favoured) for node_id, way in isolated.items()}
        return self._break_tie(favoured, isolated_favoured), self._break_tie(others, isolated_others)

    def _some_win(self, of_class: Sequence[int], of_isolated: dict[str, int]) -> int:
        """Return the condition "some partition or isolated node wins"."""
        reach, diagram = self.reach, self.diagram
        together = (diagram.both(here, wins) for here, wins in zip(reach.any_connected, of_class, strict=True))
        alone = (diagram.both(self._isolated[node_id], wins) for node_id, wins in of_isolated.items() if wins != FALSE)
        return diagram.either(diagram.some(together), diagram.some(alone))

    def _wins_by_node(self, of_class: Sequence[int], of_isolated: dict[str, int]) -> dict[str, int]:
        """Return, per node, the condition "it wins, with its partition or in isolation"."""
        reach, diagram = self.reach, self.diagram
        return {
            node.id: diagram.either(
                diagram.both(reach.connected[node.id], of_class[reach.class_of[node.id]]),
                diagram.both(self._isolated[node.id], of_isolated[node.id]),
            )
            for node in self.design.nodes
        }

    def _contains_any(self, node_class: int, nodes: frozenset[str]) -> int:
        """Return the condition "this class's partition contains one of the nodes"."""
        if all(node.id in nodes for node in self.reach.classes[node_class].nodes):
            return TRUE
        return self._contains(node_class, dict.fromkeys(nodes, TRUE))

    def _contains(self, node_class: int, conditions: dict[str, int]) -> int:
        """Return the condition "this class's partition contains a node whose condition holds"."""
        reach, diagram, contains = self.reach, self.diagram, FALSE
        for heard, other in zip(reach.hears[node_class], reach.classes, strict=True):
            ways = (diagram.both(reach.connected[node.id], conditions.get(node.id, FALSE)) for node in other.nodes)
            contains = diagram.either(diagram.both(heard, diagram.some(ways)), contains)
        return contains

    def _break_tie(self, classes: list[int], isolated: dict[str, int]) -> _Winners:
        """Break ties in favour of the candidate that contains the first node by id."""
        diagram = self.diagram
        if not self._can_clash(classes, isolated):
            return _Winners(tuple(classes), isolated)
        wins = self._wins_by_node(classes, isolated)
        winners = dict.fromkeys(wins, FALSE)
        open_yet = TRUE
        for node_id, win in sorted(wins.items(), key=lambda entry: natural_key(entry[0])):
            chosen = diagram.both(open_yet, win)
            open_yet = diagram.both(open_yet, diagram.negation(win))
            if chosen != FALSE:
                for other in wins:
                    winners[other] = diagram.either(
                        diagram.both(chosen, self.stand_together(node_id, other)), winners[other]
                    )
        return _Winners(tuple(classes), isolated, winners)

    def _can_clash(self, classes: list[int], isolated: dict[str, int]) -> bool:
        reach, diagram = self.reach, self.diagram
        if any(way != FALSE for way in isolated.values()):
            return True
        pairs = combinations(range(len(classes)), 2)
        return any(
            diagram.every((
                classes[first], classes[other], reach.any_connected[first], reach.any_connected[other],
                diagram.negation(reach.hears[first][other]),
            )) != FALSE
            for first, other in pairs
        )  # fmt: skip

    def stand_together(self, one: str, other: str) -> int:
        """Return the condition "both nodes are in one partition", given that the first is in one."""
        if one == other:
            return TRUE
        reach, diagram = self.reach, self.diagram
        heard = reach.hears[reach.class_of[one]][reach.class_of[other]]
        return diagram.every((reach.connected[one], reach.connected[other], heard))
