"""The partitions of a split or shrunken cluster, as tinted regions with their votes."""

from collections.abc import Iterator, Mapping, Sequence

from msgspec import Struct

from designer.base.texts import Message, msg_n
from designer.drawing.graphics.geometry import Point, Rect, around, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Mark, area, bounds_of, line
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, SceneItem
from designer.drawing.symbols.pill import label, label_height
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, NodeStatus, QuorumState
from designer.infrastructure.two_clusters.clusters import each_cluster
from designer.model.design import Design
from designer.resilience.cluster.votes import Votes, count_votes

_MARGIN = 6.0
_RADIUS = 13.0
_TINT_OPACITY = 0.2
_DASH = (5.0, 3.0)
_LABEL_GAP = 1.0


class VotingSide(Struct, frozen=True):
    """The running nodes of one partition, with the words for its votes."""

    node_ids: frozenset[str]
    has_quorum: bool
    text: Message


class _Region(Struct, frozen=True):
    """The nodes of one partition at one site."""

    node_ids: tuple[str, ...]
    boxes: tuple[Rect, ...]
    has_quorum: bool
    text: Message


def partition_items(
    design: Design, state: ClusterState, cards: Mapping[str, Rect], lettering: Lettering
) -> Iterator[SceneItem]:
    """Yield a region per partition and site, and their labels; none while regrouping or if all nodes up have quorum."""
    up = {node.id for node in state.nodes if node.condition is not NodeStatus.DOWN}
    for cluster, quorum in zip(each_cluster(design), state.quorums, strict=True):
        running = up.intersection(dict(quorum.votes))
        is_whole = running <= set(quorum.active_members) and quorum.forced_by is None
        if quorum.settled and not is_whole:
            yield from side_items(design, _sides(cluster, state, quorum, running), cards, lettering)


def _sides(cluster: Design, state: ClusterState, quorum: QuorumState, running: set[str]) -> list[VotingSide]:
    """Count the votes of each partition. While none has quorum, the strongest counts the witness if it reaches it."""
    strongest = None
    if not quorum.active_members and quorum.witness_votes:
        votes = Votes(quorum.votes, quorum.witness_votes, quorum.members)
        strongest = count_votes(cluster, votes, down_of(state)).strongest

    sides = []
    for partition in quorum.partitions:
        has_quorum = not set(partition).isdisjoint(quorum.active_members)
        if has_quorum:
            held = quorum.votes_held
        elif strongest is not None and strongest.nodes == partition:
            held = strongest.gathered
        else:
            held = sum(vote for node_id, vote in quorum.votes if node_id in partition)
        text = votes_text(held, quorum.total, has_quorum=has_quorum, is_forced=quorum.forced_by is not None)
        sides.append(VotingSide(frozenset(running.intersection(partition)), has_quorum, text))
    return sides


def side_items(
    design: Design, sides: Sequence[VotingSide], cards: Mapping[str, Rect], lettering: Lettering
) -> Iterator[SceneItem]:
    """Yield a region for each side's nodes at each site, and their labels."""
    taken = list(cards.values())
    for site in design.sites:
        regions = list(_regions(sides, [node.id for node in design.nodes_in(site.id)], cards))
        yield from map(_region_item, regions)
        # The partitions without quorum share a label, since the rows of nodes have no room for one each.
        for has_quorum in (True, False):
            if alike := [region for region in regions if region.has_quorum is has_quorum]:
                shown = _label_item(alike, taken, lettering)
                taken.append(shown.bounds)
                yield shown


def _regions(sides: Sequence[VotingSide], at_site: Sequence[str], cards: Mapping[str, Rect]) -> Iterator[_Region]:
    for side in sides:
        if members := [node_id for node_id in at_site if node_id in side.node_ids]:
            boxes = _boxes(cards, members, [node_id for node_id in at_site if node_id not in members])
            yield _Region(tuple(members), tuple(boxes), side.has_quorum, side.text)


def _region_item(region: _Region) -> SceneItem:
    marks = tuple(mark for box in region.boxes for mark in _region_marks(box, _RADIUS, has_quorum=region.has_quorum))
    key, outline = f"partition:{region.node_ids[0]}", rounded_rectangle(region.boxes[0], _RADIUS)
    return SceneItem(key, "", SITE_Z + 1, marks, outline, bounds_of(marks), ends=region.node_ids)


def _label_item(regions: Sequence[_Region], taken: Sequence[Rect], lettering: Lettering) -> SceneItem:
    """Put a label below the regions, and further down for as long as it would cover something."""
    first = regions[0]
    text = first.text
    if len(regions) > 1:
        text = msg_n("{n} partition · no quorum", "{n} partitions · no quorum", len(regions))
    role = Role.ONLINE if first.has_quorum else Role.FAILED
    boxes = [box for region in regions for box in region.boxes]
    bottom = max(box.bottom for box in boxes)
    x = around(box for box in boxes if box.bottom == bottom).centre.x
    drop = _LABEL_GAP + label_height(lettering) / 2
    shown = label(lettering, text, Point(x, bottom - _MARGIN + drop), role=role)
    while covered := [rect for rect in taken if shown.rect.overlaps(rect)]:
        shown = label(lettering, text, Point(x, around(covered).bottom + drop), role=role)
    key, outline = f"partition:{first.node_ids[0]}:label", rounded_rectangle(shown.rect, _RADIUS)
    return SceneItem(key, "", LABEL_Z, shown.marks, outline, bounds_of(shown.marks))


def _region_marks(box: Rect, radius: float, *, has_quorum: bool) -> tuple[Mark, ...]:
    """Draw a region: with a solid outline if it has quorum, else with a dashed one."""
    curve, role = rounded_rectangle(box, radius), Role.ONLINE if has_quorum else Role.FAILED
    return Group((area(curve, role),), opacity=_TINT_OPACITY), line(curve, role, 1.6, () if has_quorum else _DASH)


def _boxes(cards: Mapping[str, Rect], members: list[str], others: list[str]) -> list[Rect]:
    """Return one box around all members, or one around each if that box would take in another node."""
    whole = around(cards[node_id] for node_id in members)
    if any(whole.overlaps(cards[node_id]) for node_id in others):
        return [cards[node_id].grown(_MARGIN) for node_id in members]
    return [whole.grown(_MARGIN)]


def votes_text(held: int, total: int, *, has_quorum: bool, is_forced: bool = False) -> Message:
    if not has_quorum:
        return msg_n("{held} of {n} vote · no quorum", "{held} of {n} votes · no quorum", total, held=held)
    if is_forced:
        return msg_n("{held} of {n} vote · forced quorum", "{held} of {n} votes · forced quorum", total, held=held)
    return msg_n("{held} of {n} vote · quorum", "{held} of {n} votes · quorum", total, held=held)
