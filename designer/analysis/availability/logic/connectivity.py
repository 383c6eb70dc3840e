"""Reachability in the algebra of BDDs, and the node votes that each partition holds."""

from itertools import pairwise

from designer.analysis.availability.logic.bdd import FALSE, TRUE, Bdd
from designer.analysis.availability.logic.losses import ElementStates
from designer.model.design import Design
from designer.resilience.cluster.votes import Votes
from designer.storage.access import Access
from designer.storage.arbitration import Mediation, witness_arrays, witness_mirror
from designer.topology.down import Down
from designer.topology.reach import NodeClass, Reach

AMPLE_SPARE_VOTES = 6
"""Smallest surplus of votes for which an abridged count does not follow the failures of single nodes."""
_MOST_CLASSES = 4


class Connectivity:
    """The rules of ``reach`` and ``access`` as BDDs, and vote counts by node class.

    If ``abridged``, a partition with ample spare votes keeps its majority. The count is then exact unless at least
    ``fewest_ignored`` nodes have failed individually, which is None while no count was abridged.
    """

    def __init__(self, design: Design, diagram: Bdd, lost: ElementStates, *, abridged: bool = False) -> None:
        self._abridged = abridged
        self.fewest_ignored: int | None = None
        self.design = design
        self.diagram = diagram
        self.reach = Reach(design, diagram, lost.up)
        self.access = Access(self.reach, Mediation(self.reach, _witness_side(lost)))

    def has_votes(self, node_class: int, at_least: int, votes: Votes) -> int:
        """Return the BDD for "this class's partition holds at least ``at_least`` node votes"."""
        if at_least <= 0:
            return TRUE
        has_spare = votes.of(self.design.node_ids) - at_least >= AMPLE_SPARE_VOTES
        if self._abridged and has_spare and len(self.reach.classes) <= _MOST_CLASSES:
            return self._has_votes_abridged(node_class, at_least, votes)
        counted = [TRUE, *[FALSE] * at_least]
        # Count in reverse variable order, so that each further node costs one ITE per vote.
        for at in reversed(range(len(self.reach.classes))):
            heard = self.reach.hears[node_class][at]
            if heard != FALSE:
                more = self._with_votes_of(self.reach.classes[at], votes, counted)
                counted = [self.diagram.choose(heard, many, before) for many, before in zip(more, counted, strict=True)]
        return counted[at_least]

    def _has_votes_abridged(self, node_class: int, at_least: int, votes: Votes) -> int:
        """Split by which classes take part, and count single nodes only where few votes are spare."""
        diagram, reach = self.diagram, self.reach
        voters = [[reach.connected[node.id] for node in one.nodes if votes.of((node.id,))] for one in reach.classes]

        def split(at: int, joined: list[int]) -> int:
            if at < len(voters):
                joins = diagram.both(self.reach.hears[node_class][at], diagram.some(voters[at]))
                return diagram.choose(joins, split(at + 1, joined + voters[at]), split(at + 1, joined))
            spare = len(joined) - at_least
            if spare < 0:
                return FALSE
            if spare >= AMPLE_SPARE_VOTES:
                self.fewest_ignored = min(spare + 1, self.fewest_ignored or spare + 1)
                return TRUE
            at_most = [TRUE] * (spare + 1)  # at most 0, 1, 2, … voters are absent
            for here in reversed(joined):
                at_most = [diagram.choose(here, many, fewer) for fewer, many in pairwise([FALSE, *at_most])]
            return at_most[spare]

        return split(0, [])

    def gathers(self, company: int, need: int, votes: Votes) -> int:
        """The released name of :meth:`has_votes`."""
        return self.has_votes(company, need, votes)

    def _with_votes_of(self, node_class: NodeClass, votes: Votes, counted: list[int]) -> list[int]:
        """Add the class's votes to ``counted``, the BDDs for "at least 0, 1, 2, … votes are present"."""
        for node in reversed(node_class.nodes):
            if votes.of((node.id,)):
                here = self.reach.connected[node.id]
                counted = [TRUE] + [self.diagram.choose(here, fewer, many) for fewer, many in pairwise(counted)]
        return counted


def _witness_side(lost: ElementStates) -> dict[str, int]:
    """Return when each array serves a mirrored witness disk alone: its replication links fail before anything else."""
    design, lun = lost.design, witness_mirror(lost.design)
    links = frozenset(link.id for link in design.replication_links if lun and {link.a, link.b} == lun.arrays)
    if lun is None or not links:
        return {}
    return dict.fromkeys(witness_arrays(design, Down(links=links)), lost.cut(lun.arrays))
