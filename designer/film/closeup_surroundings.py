"""The cards of a close-up, and what stays around them, dimmed: sites, other nodes and the witness."""

from collections import Counter
from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style, baseline
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.graphics.scene import SITE_Z, SceneItem
from designer.drawing.symbols.display_state import Health
from designer.drawing.symbols.pictograms import building, scales, server_front
from designer.drawing.symbols.site import RADIUS, ROLE_OF, title_text
from designer.drawing.symbols.store_sign import store_sign
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, NodeCondition
from designer.film.closeup_layout import PADDING, CloseupLayout, SiteBox, item
from designer.infrastructure.storage.access import is_witness_down
from designer.model.design import Design
from designer.model.labels.role_texts import counted, has_only_vms
from designer.planning.auto_layout import witness_site

FAILED = msg_in("state of an element", "failed")
NODE_FAULTS = {
    NodeCondition.DOWN: FAILED,
    NodeCondition.ISOLATED: msg_in("state of an element", "isolated"),
    NodeCondition.STOPPED: msg_in("state of a node", "stopped"),
}
_NODE_HEALTHS = {
    NodeCondition.DOWN: Health.DOWN,
    NodeCondition.ISOLATED: Health.ISOLATED,
    NodeCondition.STOPPED: Health.PENDING,
}
_SMALL_HEIGHT, _SMALL_PITCH = 51.0, 56.0
_SMALL_NAME_SIZE = 11.0
_WIDEST_WITNESS, _BESIDE_WITNESS_NAME = 168.0, 32.0


def widest_small_name(design: Design, lettering: Lettering) -> float:
    """Return the width that the longest name of a node takes on a small card."""
    return max(lettering.width(node.name, Style(_SMALL_NAME_SIZE, Face.MEDIUM)) for node in design.nodes)


def host_card(
    box: Rect, name: str, note: Message, lettering: Lettering, *, condition: NodeCondition
) -> tuple[Mark, ...]:
    """Draw the card of an opened node: its front and name on the left, and a note or its fault on the right."""
    front = Rect(box.x + PADDING, box.y + 9, 72, 22)
    fault = NODE_FAULTS.get(condition)
    marks = _headed_card(box, front, (name, fault or note), lettering, failed=bool(fault))
    return *marks, *server_front(front, _NODE_HEALTHS.get(condition, Health.UP))


def store_card(
    box: Rect,
    texts: tuple[str, Message | str],
    lettering: Lettering,
    *,
    is_pool: bool,
    is_writable: bool,
    health: Health,
) -> tuple[Mark, ...]:
    """Draw the card of an opened array or pool, with its sign; ``texts`` are its name and a note."""
    corner = Point(box.x + PADDING, box.y + 7)
    place, sign = store_sign(corner, 28, is_pool=is_pool, is_writable=is_writable, health=health)
    return *_headed_card(box, place, texts, lettering, failed=health is Health.DOWN), *sign


def _headed_card(
    box: Rect, sign: Rect, texts: tuple[str, Message | str], lettering: Lettering, *, failed: bool
) -> tuple[Mark, ...]:
    """Set the name and the note beside the sign: in one line, or in two if they are too long for that."""
    title, note = texts
    name_style = Style(13, Face.SEMIBOLD)
    style = Style(10.5, Face.SEMIBOLD, Role.FAILED) if failed else Style(10.5, role=Role.DIM)
    left, right, middle = sign.right + 8, box.right - PADDING, sign.centre.y
    if not note or lettering.width(title, name_style) + 8 + lettering.width(note, style) <= right - left:
        y = baseline(middle, name_style.size)
        name = lettering.line(title, Point(left, y), name_style, room=right - left)
        remark = lettering.line(note, Point(right, y), style, anchor="end")
    else:
        name = lettering.line(title, Point(left, middle - 1.5), name_style, room=right - left)
        remark = lettering.line(note, Point(left, middle + 11), style, room=right - left)
    look = (Role.FAILED_TINT, Stroke(Role.FAILED, 1.6)) if failed else (Role.PANEL, Stroke(Role.LINE))
    return card(box, 8, *look), name, *((remark,) if remark.text else ())


def surroundings(
    design: Design, layout: CloseupLayout, state: ClusterState, lettering: Lettering
) -> Iterator[SceneItem]:
    """Draw the sites, the nodes that take no part in the migration, and the witness."""
    witness, witness_site_id, witness_card = design.witness, witness_site(design), None
    for site in layout.sites:
        yield _site_item(design, site, lettering)
        slots = int((site.others.height + _SMALL_PITCH - _SMALL_HEIGHT) // _SMALL_PITCH)
        if witness_site_id == site.id:
            slots -= 1
            witness_card = _slot(site, slots)
        yield from _other_nodes(design, layout, site, state, lettering=lettering, slots=slots)
    if witness is not None:
        box = witness_card or layout.witness
        failed = is_witness_down(design, down_of(state))
        place = design.name_of(witness.site) if witness.site and not witness_card else msg_in("close-up", "witness")
        note = FAILED if failed else place
        yield item(witness.id, witness.id, _witness_card(box, witness.name, note, lettering, failed=failed))


def _site_item(design: Design, box: SiteBox, lettering: Lettering) -> SceneItem:
    site = design.site(box.id)
    role, frame = ROLE_OF[site.role], box.frame
    style, room = Style(13, Face.SEMIBOLD, role), min(frame.width - 2 * PADDING - 22, 260)
    sign = Rect(frame.x + PADDING, 8, 18, 18)
    title = title_text(site.name, site.place)
    name = lettering.line(
        title if lettering.width(title, style) <= room else site.name, Point(sign.right + 4, 22), style, room=room
    )
    return item(
        site.id, site.id, (card(frame, RADIUS, TINT_OF[role], Stroke(role)), *building(sign, role), name), SITE_Z
    )


def _slot(site: SiteBox, index: int) -> Rect:
    return Rect(site.others.x, site.others.y + index * _SMALL_PITCH, site.others.width, _SMALL_HEIGHT)


def _other_nodes(
    design: Design, layout: CloseupLayout, site: SiteBox, state: ClusterState, *, lettering: Lettering, slots: int
) -> Iterator[SceneItem]:
    """Draw a card for each other node of the site; those beyond ``slots`` are counted on the last card."""
    nodes = [node for node in design.nodes_in(site.id) if node.id not in dict(layout.nodes)]
    shown = nodes if len(nodes) <= slots else nodes[: slots - 1]
    hosted, roles = Counter(vm.node for vm in state.vms), not has_only_vms(design)
    for index, node in enumerate(shown):
        condition, box = state.node(node.id).condition, _slot(site, index)
        fault = NODE_FAULTS.get(condition)
        note = fault or counted(hosted[node.id], roles=roles)
        marks = _small_card(box, (node.name, note), lettering, failed=bool(fault))
        yield item(node.id, node.id, (*marks, _small_front(box, condition)))
    if rest := nodes[len(shown) :]:
        lost = sum(state.node(node.id).condition in NODE_FAULTS for node in rest)
        note = msg("{n} down", n=lost) if lost else counted(sum(hosted[node.id] for node in rest), roles=roles)
        title = msg_n("+{n} node", "+{n} nodes", len(rest))
        box = _slot(site, len(shown))
        marks = _small_card(box, (title, note), lettering, failed=bool(lost))
        yield item(f"{site.id}:more", site.id, (*marks, _small_front(box, NodeCondition.UP)))


def _witness_card(box: Rect, name: str, note: Message | str, lettering: Lettering, *, failed: bool) -> tuple[Mark, ...]:
    """The scales stand beside the texts on a wide card, and above them on a narrow one."""
    role = Role.FAILED if failed else Role.THIRD
    if box.height < _SMALL_HEIGHT:
        needed = lettering.width(name, Style(_SMALL_NAME_SIZE, Face.MEDIUM)) + _BESIDE_WITNESS_NAME
        width = min(max(box.width, needed), _WIDEST_WITNESS)
        box = Rect(box.centre.x - width / 2, box.y, width, box.height)
        sign = Rect(box.x + 8, box.centre.y - 10, 20, 20)
        texts = Rect(sign.right, box.y + 4, box.right - sign.right, box.height - 8)
        return *_small_card(box, (name, note), lettering, failed=failed, texts_in=texts), *scales(sign, role)
    sign = Rect(box.centre.x - 8, box.y + 4, 16, 16)
    return *_small_card(box, (name, note), lettering, failed=failed), *scales(sign, role)


def _small_front(box: Rect, condition: NodeCondition) -> Mark:
    front = Rect(box.centre.x - 25, box.y + 6, 50, 13)
    health = _NODE_HEALTHS.get(condition, Health.UP)
    return Group(server_front(front, health), opacity=0.6 if health is Health.UP else 1.0)


def _small_card(
    box: Rect,
    texts: tuple[Message | str, Message | str],
    lettering: Lettering,
    *,
    failed: bool,
    texts_in: Rect | None = None,
) -> tuple[Mark, ...]:
    """Set a title and a note at the bottom of the card, or of ``texts_in``."""
    title, note = texts
    place = texts_in or box.grown(-3)
    role, x, room = Role.FAILED if failed else Role.FAINT, place.centre.x, place.width
    title_style = Style(_SMALL_NAME_SIZE, Face.MEDIUM, role)
    box_mark = card(box, 6, Role.PANEL, Stroke(Role.FAILED, 1.6) if failed else Stroke(Role.LINE))
    return (
        box_mark if failed else Group((box_mark,), opacity=0.6),
        lettering.line(title, Point(x, place.bottom - 16), title_style, anchor="middle", room=room),
        lettering.line(note, Point(x, place.bottom - 3), Style(10, role=role), anchor="middle", room=room),
    )
