"""The boxes and arrows of the overview. They are drawn last, so an arrow never moves a line of the cluster."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from designer.base.texts import msg
from designer.drawing.diagram.excerpt import site_of
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.graphics.geometry import Rect, rectangle, rounded_polyline
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.marks import Group, Mark, Text, bounds_of
from designer.drawing.graphics.ruler import elided
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SITE_Z, Scene, SceneItem, placed
from designer.drawing.routes.arrow_routes import ArrowEnds, arrow_routes
from designer.drawing.symbols.box import RADIUS, box_card
from designer.drawing.symbols.link import CORNER, directed
from designer.drawing.symbols.pill import label, label_height, label_style, label_width

_FADED = 0.35
_LONGEST_LABEL = 160.0


def surrounding_items(wiring: LinkPainter, cluster: Sequence[SceneItem], dark: Collection[str]) -> Iterator[SceneItem]:
    """Yield the boxes, and the arrows around the items of the ``cluster``. ``dark`` are the sites that are down."""
    for box in wiring.design.shown_boxes:
        marks = box_card(box, wiring.lettering, is_dark=box.site in dark)
        hint = msg("{name} – {facts}", name=box.name, facts=box.detail) if box.detail else box.name
        yield placed(box.id, marks, wiring.placing.cards[box.id], RADIUS, hint=hint, title=box.name)
    if wiring.design.arrows:
        yield from _arrows(wiring, Scene(tuple(cluster)), dark)


def _arrows(wiring: LinkPainter, scene: Scene, dark: Collection[str]) -> Iterator[SceneItem]:
    design, placing, lettering = wiring.design, wiring.placing, wiring.lettering
    style, room = label_style(Role.DIM), _LONGEST_LABEL * lettering.weight**0.5
    shown, wanted = [], []
    for arrow in design.shown_arrows:
        ends = _card_of(arrow.a, wiring, scene), _card_of(arrow.b, wiring, scene)
        if (a := placing.rect(ends[0])) and (b := placing.rect(ends[1])):
            text = elided(
                lettering.ruler, lettering.shown(arrow.name), room, size=lettering.size(style), face=style.face
            )
            size = (label_width(lettering, text), label_height(lettering)) if text else None
            shown.append((arrow, ends, text))
            wanted.append(ArrowEnds(a, b, size, wiring.waypoints(arrow.id)))
    lines = tuple(points for item in scene.items if item.is_line for points in item.outline.flattened())
    cards = (*placing.cards.values(), *_lettered(scene))
    routes = arrow_routes(tuple(wanted), cards, tuple(placing.sites.values()), lines)
    stroke = Stroke(Role.DIM, 1.4 * lettering.weight**0.75)
    for (arrow, ends, text), (points, pill) in zip(shown, routes, strict=True):
        is_faded = any(site_of(design, end) in dark for end in ends) or wiring.is_down(*ends)
        marks = _faded(directed(points, stroke, forward=True, backward=False), is_faded=is_faded)
        outline, hint = rounded_polyline(points, CORNER), arrow.name or None
        yield SceneItem(
            arrow.id, arrow.id, LINE_Z, marks, outline, bounds_of(marks), is_line=True, hint=hint, ends=ends
        )
        if pill:
            marks = label(lettering, text, pill.centre, role=Role.DIM, dash=(4.0, 4.0) if is_faded else ()).marks
            key = f"{arrow.id}:label"
            yield SceneItem(key, arrow.id, LABEL_Z, marks, rectangle(pill), bounds_of(marks), hint=hint, ends=ends)


def _faded(marks: tuple[Mark, ...], *, is_faded: bool) -> tuple[Mark, ...]:
    return (Group(marks, opacity=_FADED),) if is_faded else marks


def _card_of(element_id: str, wiring: LinkPainter, scene: Scene) -> str:
    """Return the id of the card or frame that stands for an element: for a VM, its present node."""
    key: str = getattr(wiring.condition.vms.get(element_id) or wiring.design.find(element_id), "node", element_id)
    if wiring.placing.rect(key) or (item := scene.symbol_of(key)) is None:
        return key
    return item.part_of or next(iter(item.members), key)


def _lettered(scene: Scene) -> Iterator[Rect]:
    """Yield the texts outside the cards: labels, and the headings of sites and clusters."""
    for item in scene.items:
        if item.z == LABEL_Z or item.key.endswith(":disks"):
            yield item.bounds
        elif item.z == SITE_Z and isinstance(group := item.marks[0], Group):
            yield from (bounds_of((replace(group, marks=(mark,)),)) for mark in group.marks if isinstance(mark, Text))
