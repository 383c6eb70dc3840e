"""The cards of a close-up, and what stays around them, dimmed: sites, other nodes and the witness."""

from collections import Counter
from collections.abc import Iterator, Sequence
from copy import replace

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect, around
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import STACK_LEADING, Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.graphics.scene import SITE_Z, SceneItem
from designer.drawing.overlays.overlay import witness_moved_to
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.pictograms import building, scales, server_front
from designer.drawing.symbols.site import RADIUS, ROLE_OF, title_text
from designer.drawing.symbols.store_sign import store_sign
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, NodeStatus
from designer.film.closeup_layout import NOTE, PADDING, SITE_HEAD, SMALL_NAME, TITLE, CloseupLayout, SiteBox, item
from designer.infrastructure.storage.access import is_witness_down
from designer.model.design import Design
from designer.model.labels.role_texts import counted, has_only_vms
from designer.model.node import Node
from designer.planning.auto_layout import witness_site

FAILED = msg_in("state of an element", "failed")
NODE_FAULTS = {
    NodeStatus.DOWN: FAILED,
    NodeStatus.ISOLATED: msg_in("state of an element", "isolated"),
    NodeStatus.STOPPED: msg_in("state of a node", "stopped"),
}
_NODE_HEALTHS = {
    NodeStatus.DOWN: Health.DOWN,
    NodeStatus.ISOLATED: Health.ISOLATED,
    NodeStatus.STOPPED: Health.PENDING,
}
_SMALL_GAP = 5.0
_SMALL_SIGN, _SMALL_NOTE = 22.0, 17.0
"""The heights above and below the name on a small card."""
_MOST_NAME_ROWS = 4


def host_card(box: Rect, name: str, note: Message, lettering: Lettering, *, condition: NodeStatus) -> tuple[Mark, ...]:
    """Draw the card of an opened node: its front and name on the left, and a note or its fault on the right."""
    front = Rect(box.x + PADDING, box.y + 9, 66, 22)
    fault = NODE_FAULTS.get(condition)
    heading = _heading(front, box.right, (name, fault or note), lettering, failed=bool(fault))
    return _card(box, failed=bool(fault)), *heading, *server_front(front, _NODE_HEALTHS.get(condition, Health.UP))


def store_card(
    boxes: Sequence[Rect],
    texts: tuple[str, Message | str],
    lettering: Lettering,
    *,
    is_pool: bool,
    is_writable: bool,
    health: Health,
) -> tuple[Mark, ...]:
    """Draw the card of an opened array or pool, with its sign; ``texts`` are its name and a note.

    A pool spans the ``boxes`` of several sites, and has its heading in the first.
    """
    box = boxes[0]
    corner, failed = Point(box.x + PADDING, box.y + 6), health is Health.DOWN
    place, sign = store_sign(corner, 28, is_pool=is_pool, is_writable=is_writable, health=health)
    return _card(around(boxes), failed=failed), *_heading(place, box.right, texts, lettering, failed=failed), *sign


def _card(box: Rect, *, failed: bool) -> Mark:
    if failed:
        return card(box, 8, Role.FAILED_TINT, Stroke(Role.FAILED, 1.6))
    return card(box, 8, Role.PANEL, Stroke(Role.LINE))


def _heading(
    sign: Rect, end: float, texts: tuple[str, Message | str], lettering: Lettering, *, failed: bool
) -> tuple[Mark, ...]:
    """Set the name and the note beside the sign. A long name displaces the note, unless that tells of a fault."""
    title, note = texts
    style = Style(NOTE.size, Face.SEMIBOLD, Role.FAILED) if failed else NOTE
    left, right, middle = sign.right + 8, end - PADDING, sign.centre.y
    remark = lettering.line(note, Point(right, baseline(middle, TITLE.size)), style, anchor="end")
    has_remark = bool(note) and (failed or left + lettering.width(title, TITLE) + 8 <= remark.origin.x)
    room = (remark.origin.x - 8 if has_remark else right) - left
    name = lettering.whole(title, Rect(left, middle - 16, room, 32), TITLE)
    return (*name, remark) if has_remark else name


def surroundings(
    design: Design, layout: CloseupLayout, state: ClusterState, lettering: Lettering
) -> Iterator[SceneItem]:
    """Draw the sites, the nodes that take no part in the migration, and the witness."""
    witness, witness_site_id = design.witness, witness_site(design)
    is_witness_apart = all(site.id != witness_site_id for site in layout.sites)
    witness_box = layout.witness
    for site in layout.sites:
        yield _site_item(design, site, lettering)
        column = site.others
        if witness is not None and witness_site_id == site.id:
            height = _small_height([witness.name], column.width, lettering)
            witness_box = Rect(column.x, column.bottom - height, column.width, height)
            column = replace(column, height=column.height - height - _SMALL_GAP)
        nodes = [node for node in design.nodes_in(site.id) if node.id not in dict(layout.nodes)]
        if nodes:
            yield from _other_nodes(design, nodes, column, state, lettering=lettering)
    if witness is not None:
        failed = is_witness_down(design, down_of(state))
        role = Role.FAILED if failed else Role.THIRD
        note: Message | str = FAILED if failed else msg_in("close-up", "witness")
        moved_to = None if failed else witness_moved_to(design, state)
        if moved_to:
            role, note = Role.OFFLINE, msg_in("witness", "moved")
        if is_witness_apart:
            if witness.site and not failed and not moved_to:
                note = lettering.fitting((design.name_of(witness.site), note), SMALL_NAME, witness_box.width - 48)
            marks = _wide_witness(witness_box, (witness.name, note), role, lettering)
        else:
            sign = scales(Rect(witness_box.centre.x - 8, witness_box.y + 4, 16, 16), role)
            marks = (*_small_card(witness_box, (witness.name, note), lettering, failed=failed), *sign)
        yield item(witness.id, witness.id, marks)


def _site_item(design: Design, box: SiteBox, lettering: Lettering) -> SceneItem:
    site = design.site(box.id)
    role, frame = ROLE_OF[site.role], box.frame
    sign, style = Rect(frame.x + PADDING, 7, 18, 18), replace(TITLE, role=role)
    place = Rect(sign.right + 5, 1, frame.right - sign.right - 5 - PADDING, SITE_HEAD - 1)
    title = lettering.fitting((title_text(site.name, site.place), site.name), style, place.width)
    marks = (card(frame, RADIUS, TINT_OF[role], Stroke(role)), *building(sign, role))
    return item(site.id, site.id, (*marks, *lettering.whole(title, place, style)), SITE_Z)


def _other_nodes(
    design: Design, nodes: list[Node], column: Rect, state: ClusterState, *, lettering: Lettering
) -> Iterator[SceneItem]:
    """Draw a card for each of a site's other nodes; those for which the column has no room are counted on the last."""
    height = _small_height([node.name for node in nodes], column.width, lettering)
    slots = int((column.height + _SMALL_GAP) // (height + _SMALL_GAP))
    shown = nodes if len(nodes) <= slots else nodes[: slots - 1]
    hosted, roles = Counter(vm.node for vm in state.vms), not has_only_vms(design)
    box = replace(column, height=height)
    for node in shown:
        condition = state.node(node.id).condition
        fault = NODE_FAULTS.get(condition)
        note = fault or counted(hosted[node.id], roles=roles)
        marks = _small_card(box, (node.name, note), lettering, failed=bool(fault))
        yield item(node.id, node.id, (*marks, _small_front(box, condition)))
        box = box.moved(0, height + _SMALL_GAP)
    if rest := nodes[len(shown) :]:
        lost = sum(state.node(node.id).condition in NODE_FAULTS for node in rest)
        note = msg("{n} down", n=lost) if lost else counted(sum(hosted[node.id] for node in rest), roles=roles)
        title = msg_n("+{n} server", "+{n} servers", len(rest))
        marks = _small_card(box, (title, note), lettering, failed=bool(lost))
        yield item(f"{rest[0].site}:more", rest[0].site, (*marks, _small_front(box, NodeStatus.UP)))


def _wide_witness(place: Rect, texts: tuple[str, Message | str], role: Role, lettering: Lettering) -> tuple[Mark, ...]:
    """Draw the witness in the middle of its place, with the scales beside its texts."""
    width = min(max(lettering.width(text, SMALL_NAME) for text in texts) + 48, place.width)
    box = Rect(place.centre.x - width / 2, place.y, width, place.height)
    sign = Rect(box.x + 8, box.centre.y - 10, 20, 20)
    inner = Rect(sign.right + 4, box.y + 4, box.right - sign.right - 8, box.height - 5)
    return *_small_card(box, texts, lettering, failed=role is Role.FAILED, texts_in=inner), *scales(sign, role)


def _small_front(box: Rect, condition: NodeStatus) -> Mark:
    front = Rect(box.centre.x - 25, box.y + 6, 50, 13)
    health = _NODE_HEALTHS.get(condition, Health.UP)
    return Group(server_front(front, health), opacity=0.6 if health is Health.UP else 1.0)


def _small_height(names: list[str], width: float, lettering: Lettering) -> float:
    """Return the height of small cards that hold each of the names."""
    rows = max(len(lettering.rows(name, SMALL_NAME, width - 6)) for name in names)
    return _SMALL_SIGN + min(rows, _MOST_NAME_ROWS) * STACK_LEADING * SMALL_NAME.size + 1 + _SMALL_NOTE


def _small_card(
    box: Rect,
    texts: tuple[Message | str, Message | str],
    lettering: Lettering,
    *,
    failed: bool,
    texts_in: Rect | None = None,
) -> tuple[Mark, ...]:
    """Set a title and a note below the card's sign, or in ``texts_in``."""
    title, note = texts
    place = texts_in or Rect(box.x + 3, box.y + _SMALL_SIGN, box.width - 6, box.height - _SMALL_SIGN)
    title_box = replace(place, height=place.height - _SMALL_NOTE)
    note_box = Rect(place.x, title_box.bottom, place.width, _SMALL_NOTE - 3)
    role = Role.FAILED if failed else Role.FAINT
    box_mark = card(box, 6, Role.PANEL, Stroke(Role.FAILED, 1.6) if failed else Stroke(Role.LINE))
    return (
        box_mark if failed else Group((box_mark,), opacity=0.6),
        *lettering.whole(title, title_box, replace(SMALL_NAME, role=role), anchor="middle"),
        *lettering.whole(note, note_box, replace(NOTE, role=role), anchor="middle"),
    )
