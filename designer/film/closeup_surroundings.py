"""The cards of a close-up, and what stays around them, dimmed: sites, other nodes and the witness."""

from collections import Counter
from collections.abc import Iterator

from designer.base.texts import Message, msg, msg_in, msg_n
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.ink import TINT_OF, Face, Role, Stroke
from designer.drawing.graphics.lettering import Lettering, Style
from designer.drawing.graphics.marks import Group, Mark, card
from designer.drawing.graphics.scene import SITE_Z, SceneItem
from designer.drawing.symbols.site import RADIUS, ROLE_OF, title_text
from designer.engine.kernel.compile import down_of
from designer.engine.kernel.state import ClusterState, NodeCondition
from designer.film.closeup_layout import PADDING, CloseupLayout, SiteBox, item
from designer.help.role_texts import counted, has_only_vms
from designer.model.design import Design
from designer.planning.auto_layout import witness_site

FAILED = msg_in("state of an element", "failed")
NODE_FAULTS = {
    NodeCondition.DOWN: FAILED,
    NodeCondition.ISOLATED: msg_in("state of an element", "isolated"),
    NodeCondition.STOPPED: msg_in("state of a node", "stopped"),
}
_SMALL_HEIGHT, _SMALL_PITCH = 40.0, 46.0


def card_marks(
    box: Rect, title: str, note: Message | str, lettering: Lettering, *, failed: bool = False
) -> tuple[Mark, ...]:
    """Draw the card of an opened node or array, with its name on the left and a note on the right."""
    name_style = Style(13, Face.SEMIBOLD)
    style = Style(10.5, Face.SEMIBOLD, Role.FAILED) if failed else Style(10.5, role=Role.DIM)
    inner, y = box.width - 2 * PADDING - 8, box.y + 21
    room = max(inner - lettering.width(title, name_style), inner / 2)
    remark = lettering.line(note, Point(box.right - PADDING, y), style, anchor="end", room=room)
    name = lettering.line(title, Point(box.x + PADDING, y), name_style, room=inner - remark.width + 0.1)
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
        failed = down_of(state).witness
        place = design.name_of(witness.site) if witness.site and not witness_card else msg_in("close-up", "witness")
        note = FAILED if failed else place
        yield item(witness.id, witness.id, _small_card(box, witness.name, note, lettering, failed=failed))


def _site_item(design: Design, box: SiteBox, lettering: Lettering) -> SceneItem:
    site = design.site(box.id)
    role, frame = ROLE_OF[site.role], box.frame
    style, room = Style(13, Face.SEMIBOLD, role), min(frame.width - 2 * PADDING, 270)
    title = title_text(site.name, site.place)
    name = lettering.line(
        title if lettering.width(title, style) <= room else site.name, Point(frame.x + PADDING, 22), style, room=room
    )
    return item(site.id, site.id, (card(frame, RADIUS, TINT_OF[role], Stroke(role)), name), SITE_Z)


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
        fault = NODE_FAULTS.get(state.node(node.id).condition)
        note = fault or counted(hosted[node.id], roles=roles)
        yield item(node.id, node.id, _small_card(_slot(site, index), node.name, note, lettering, failed=bool(fault)))
    if rest := nodes[len(shown) :]:
        lost = sum(state.node(node.id).condition in NODE_FAULTS for node in rest)
        note = msg("{n} down", n=lost) if lost else counted(sum(hosted[node.id] for node in rest), roles=roles)
        title = msg_n("+{n} node", "+{n} nodes", len(rest))
        marks = _small_card(_slot(site, len(shown)), title, note, lettering, failed=bool(lost))
        yield item(f"{site.id}:more", site.id, marks)


def _small_card(
    box: Rect, title: Message | str, note: Message | str, lettering: Lettering, *, failed: bool
) -> tuple[Mark, ...]:
    role, (x, y), room = Role.FAILED if failed else Role.FAINT, box.centre, box.width - 6
    box_mark = card(box, 6, Role.PANEL, Stroke(Role.FAILED, 1.6) if failed else Stroke(Role.LINE))
    return (
        box_mark if failed else Group((box_mark,), opacity=0.6),
        lettering.line(title, Point(x, y - 2), Style(11, Face.MEDIUM, role), anchor="middle", room=room),
        lettering.line(note, Point(x, y + 11), Style(10, role=role), anchor="middle", room=room),
    )
