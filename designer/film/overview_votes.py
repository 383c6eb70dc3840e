"""The count of the votes: each voter's vote on its card, and the sides with their sums."""

from collections.abc import Iterator, Mapping

from designer.base.texts import Message, msg
from designer.drawing.graphics.geometry import Point, Rect, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import bounds_of
from designer.drawing.graphics.scene import BADGE_Z, Scene, SceneItem
from designer.drawing.symbols.pill import pill
from designer.engine.kernel.state import CLUSTER
from designer.engine.kernel.timeline import Step
from designer.film.overview_partitions import VotingSide, side_items, votes_text
from designer.infrastructure.two_clusters.clusters import each_cluster, is_single_host
from designer.model.design import Design

_VOTE, _MISSING = msg("1 vote"), msg("vote missing")
_INSET = 4.0


def vote_items(
    design: Design, step: Step, cards: Mapping[str, Rect], diagram: Scene, *, lettering: Lettering
) -> Iterator[SceneItem]:
    """Draw the count that the step records. The votes are those before dynamic quorum adjusts them."""
    place = 0 if step.subject == CLUSTER else 1
    cluster, count, quorum = each_cluster(design)[place], step.count, step.state.quorums[place]
    if count is None or count.votes is None or is_single_host(cluster):
        return
    strongest = count.strongest
    witness_side = strongest if strongest is not None and strongest.reaches_witness else None
    sides = []
    for standing in count.standings:
        has_quorum = bool(quorum.active_members) and standing.nodes == quorum.active_members
        held = standing.gathered if standing is witness_side else standing.own
        text = votes_text(held, count.total, has_quorum=has_quorum, is_forced=quorum.forced_by is not None)
        sides.append(VotingSide(frozenset(standing.nodes), has_quorum, text))
    yield from side_items(design, sides, cards, lettering)

    side_of = {node_id: side for side in sides for node_id in side.node_ids}
    for node_id, vote in count.votes.nodes:
        if vote:
            corner = Point(cards[node_id].right - _INSET, cards[node_id].y)
            yield _badge(node_id, corner, side_of.get(node_id), lettering)
    has_witness = count.votes.witness and not step.state.temporary_share
    if has_witness and cluster.witness is not None and (drawn := diagram.symbol_of(cluster.witness.id)):
        card = drawn.outline.bounds()  # it grows with its text
        side = None if witness_side is None else side_of[witness_side.nodes[0]]
        yield _badge(cluster.witness.id, Point(card.right - _INSET, card.bottom + _INSET), side, lettering)


def _badge(voter_id: str, end: Point, side: VotingSide | None, lettering: Lettering) -> SceneItem:
    """Draw a vote that ends at this point, in the colour of the side that gets it."""
    text: Message = _MISSING if side is None else _VOTE
    ground = Role.OFFLINE if side is None else Role.ONLINE if side.has_quorum else Role.FAILED
    shown = pill(lettering, text, end, role=Role.ON_SOLID, ground=ground)
    outline = rounded_rectangle(shown.rect, shown.rect.height / 2)
    return SceneItem(f"vote:{voter_id}", "", BADGE_Z, shown.marks, outline, bounds_of(shown.marks))
