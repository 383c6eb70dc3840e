"""Reachability as functions of the state, and the node votes that each partition holds."""

from designer.analysis.availability.logic.bdd import TRUE
from designer.analysis.availability.logic.losses import ElementStates
from designer.analysis.availability.logic.state_space import StateSpace
from designer.infrastructure.storage.access import StorageAccess
from designer.infrastructure.storage.arbitration import Mediation, witness_arrays, witness_mirror
from designer.infrastructure.topology.down import Down
from designer.infrastructure.topology.reach import Reach
from designer.model.design import Design
from designer.resilience.cluster.votes import Votes

AMPLE_SPARE_VOTES = 6
"""Smallest surplus of votes for which an abridged count does not follow the failures of single nodes."""
_MOST_CLASSES = 4


class Connectivity:
    """The rules of ``reach`` and ``access`` as functions of the state, and vote counts by node class.

    If ``abridged``, a partition with ample spare votes keeps its majority. The count is then exact unless at least
    ``fewest_ignored`` nodes have failed individually, which is None while no count was abridged.
    """

    def __init__(self, design: Design, diagram: StateSpace, lost: ElementStates, *, abridged: bool = False) -> None:
        self._abridged = abridged
        self.fewest_ignored: int | None = None
        self.design = design
        self.diagram = diagram
        self.reach = Reach(design, diagram, lost.up)
        self.access = StorageAccess(self.reach, Mediation(self.reach, _witness_side(lost)))

    def has_votes(self, node_class: int, at_least: int, votes: Votes) -> int:
        """Return the condition "this class's partition holds at least ``at_least`` node votes".

        It splits by which classes take part, so that the count itself depends on single nodes only.
        """
        if at_least <= 0:
            return TRUE
        diagram, reach = self.diagram, self.reach
        if len(reach.classes) > _MOST_CLASSES:
            members = reach.partition(node_class).items()
            return diagram.at_least(at_least, [(here, votes.of((node_id,))) for node_id, here in members])
        voters = [[reach.connected[node.id] for node in group.nodes if votes.of((node.id,))] for group in reach.classes]

        def split(at: int, joined: list[int]) -> int:
            if at < len(voters):
                joins = diagram.both(reach.hears[node_class][at], diagram.some(voters[at]))
                return diagram.choose(joins, split(at + 1, joined + voters[at]), split(at + 1, joined))
            spare = len(joined) - at_least
            if self._abridged and spare >= AMPLE_SPARE_VOTES:
                self.fewest_ignored = min(spare + 1, self.fewest_ignored or spare + 1)
                return TRUE
            return diagram.at_least(at_least, [(here, 1) for here in joined])

        return split(0, [])


def _witness_side(lost: ElementStates) -> dict[str, int]:
    """Return when each array serves a mirrored witness disk alone: its replication links fail before anything else."""
    design, lun = lost.design, witness_mirror(lost.design)
    links = frozenset(link.id for link in design.replication_links if lun and {link.a, link.b} == lun.arrays)
    if lun is None or not links:
        return {}
    return dict.fromkeys(witness_arrays(design, Down(links=links)), lost.cut(lun.arrays))
