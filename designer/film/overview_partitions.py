"""The partitions of a split or shrunken cluster, as tinted regions with their votes."""

from collections.abc import Iterator, Mapping

from designer.base.texts import Message, msg_n
from designer.drawing.graphics.geometry import Point, Rect, around, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Mark, area, bounds_of, line
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, SceneItem
from designer.drawing.symbols.pill import label
from designer.engine.kernel.state import ClusterState, NodeCondition, QuorumState
from designer.model.design import Design

_MARGIN = 6.0
_RADIUS = 13.0
_TINT_OPACITY = 0.2
_DASH = (5.0, 3.0)
_LABEL_DROP = 5.0


def partition_items(
    design: Design, state: ClusterState, cards: Mapping[str, Rect], lettering: Lettering
) -> Iterator[SceneItem]:
    """Yield a region and a label per partition and site; none while regrouping or if all nodes up have quorum."""
    up = {node.id for node in state.nodes if node.condition is not NodeCondition.DOWN}
    for quorum in state.quorums:
        yield from _partition_items(design, quorum, up.intersection(dict(quorum.votes)), cards, lettering=lettering)


def _partition_items(
    design: Design, quorum: QuorumState, running: set[str], cards: Mapping[str, Rect], *, lettering: Lettering
) -> Iterator[SceneItem]:
    if not quorum.settled or (running <= set(quorum.living) and quorum.forced_by is None):
        return
    for partition in quorum.partitions:
        has_quorum = not set(partition).isdisjoint(quorum.living)
        text = _votes_text(quorum, partition, has_quorum=has_quorum)
        for site in design.sites:
            at_site = [node.id for node in design.nodes_in(site.id)]
            members = [node_id for node_id in at_site if node_id in partition and node_id in running]
            if not members:
                continue
            boxes = _boxes(cards, members, [node_id for node_id in at_site if node_id not in members])
            key = f"partition:{members[0]}"
            marks = tuple(mark for box in boxes for mark in _region_marks(box, _RADIUS, has_quorum=has_quorum))
            yield SceneItem(key, "", SITE_Z + 1, marks, rounded_rectangle(boxes[0], _RADIUS), bounds_of(marks))
            lowest = max(boxes, key=lambda box: box.bottom)
            at = Point(lowest.centre.x, lowest.bottom + _LABEL_DROP * lettering.weight**2)
            shown = label(lettering, text, at, role=Role.ONLINE if has_quorum else Role.FAILED)
            outline = rounded_rectangle(shown.rect, _RADIUS)
            yield SceneItem(f"{key}:label", "", LABEL_Z, shown.marks, outline, bounds_of(shown.marks))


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


def _votes_text(quorum: QuorumState, partition: tuple[str, ...], *, has_quorum: bool) -> Message:
    total = quorum.total
    if not has_quorum:
        own = sum(votes for node_id, votes in quorum.votes if node_id in partition)
        return msg_n("{held} of {n} vote · no quorum", "{held} of {n} votes · no quorum", total, held=own)
    held = quorum.votes_held
    if quorum.forced_by is not None:
        return msg_n("{held} of {n} vote · forced quorum", "{held} of {n} votes · forced quorum", total, held=held)
    return msg_n("{held} of {n} vote · quorum", "{held} of {n} votes · quorum", total, held=held)
