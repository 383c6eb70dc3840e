"""The boxes and arrows of the overview. They are drawn last, so an arrow never moves a line of the cluster."""

from collections.abc import Collection, Iterator, Sequence
from dataclasses import replace

from designer.base.texts import msg
from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.arbiter_box import arbiter_box
from designer.drawing.diagram.excerpt import site_of
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.text_room import heading_rooms, label_rooms, planned_lettering
from designer.drawing.graphics.geometry import Point, Rect, rectangle, rounded_polyline
from designer.drawing.graphics.ink import Role, Stroke
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Mark, Text, bounds_of
from designer.drawing.graphics.ruler import elided
from designer.drawing.graphics.scene import LABEL_Z, LINE_Z, SITE_Z, Scene, SceneItem, placed
from designer.drawing.routes.arrow_routes import ArrowEnds, arrow_routes, label_places
from designer.drawing.symbols.box import RADIUS, box_card
from designer.drawing.symbols.link import CORNER, directed
from designer.drawing.symbols.pill import label, label_height, label_style, label_width
from designer.model.defaults.names import box_name
from designer.model.design import Design
from designer.model.surroundings import Arrow

_FADED = 0.35
_LONGEST_LABEL = 160.0


def surrounding_items(
    wiring: LinkPainter, plain: LinkPainter, cluster: Sequence[SceneItem], dark: Collection[str]
) -> Iterator[SceneItem]:
    """Yield the boxes, and the arrows around the items of the ``cluster``. ``dark`` are the sites that are down.

    ``plain`` is a wiring that depends on neither zoom nor selection. Arrows avoid its lines, so that they take
    the same route everywhere.
    """
    for box in wiring.design.shown_boxes:
        marks = box_card(box, wiring.lettering, site=wiring.condition.health_of(box.site or ""))
        name = wiring.lettering.shown(box_name(box)) if box.is_repository else box.name
        hint = msg("{name} – {facts}", name=name, facts=box.detail) if box.detail else name
        yield placed(box.id, marks, wiring.placing.cards[box.id], RADIUS, hint=hint, title=name)
    if wiring.design.arrows:
        yield from _arrows(wiring, plain, Scene(tuple(cluster)), dark)


def _arrows(wiring: LinkPainter, plain: LinkPainter, scene: Scene, dark: Collection[str]) -> Iterator[SceneItem]:
    design, placing, lettering = wiring.design, wiring.placing, wiring.lettering
    planned = planned_lettering(lettering)
    shown, wanted = [], []
    for arrow in design.shown_arrows:
        ends = _card_of(arrow.a, wiring, scene), _card_of(arrow.b, wiring, scene)
        if (a := placing.rect(ends[0])) and (b := placing.rect(ends[1])):
            shown.append((arrow, ends))
            wanted.append(ArrowEnds(a, b, _label_size(arrow, planned), wiring.waypoints(arrow.id)))
    paths = [wiring.outside_arbiters(points) for points in _routes(tuple(wanted), plain, scene)]

    # Only the labels know the size of the text.
    sizes = tuple(_label_size(arrow, lettering) for arrow, _ in shown)
    lines = tuple(points for item in scene.items if item.is_line for points in item.outline.flattened())
    pills = label_places(tuple(paths), sizes, (*placing.cards.values(), *_lettered(design, scene)), lines)
    stroke = Stroke(Role.DIM, 1.4 * lettering.weight**0.75)
    for (arrow, ends), points, pill in zip(shown, paths, pills, strict=True):
        is_faded = any(site_of(design, end) in dark for end in ends) or wiring.is_down(*ends)
        marks = _faded(directed(points, stroke, forward=True, backward=False), is_faded=is_faded)
        outline, hint = rounded_polyline(points, CORNER), arrow.name or None
        yield SceneItem(
            arrow.id, arrow.id, LINE_Z, marks, outline, bounds_of(marks), is_line=True, hint=hint, ends=ends
        )
        if pill:
            text, dash = _label_text(arrow, lettering), (4.0, 4.0) if is_faded else ()
            marks = label(lettering, text, pill.centre, role=Role.DIM, dash=dash, whole=arrow.name).marks
            key = f"{arrow.id}:label"
            yield SceneItem(key, arrow.id, LABEL_Z, marks, rectangle(pill), bounds_of(marks), hint=hint, ends=ends)


def _routes(arrows: tuple[ArrowEnds, ...], plain: LinkPainter, scene: Scene) -> tuple[tuple[Point, ...], ...]:
    """Route the arrows by what no zoom changes."""
    lines = [item for item in plain.items if item.is_line]
    if (link := architecture_look(plain.design).arrow_link()) is not None:
        lines.append(scene.by_key[link.id])
    obstacles = (*plain.placing.cards.values(), *heading_rooms(plain), *label_rooms(plain, lines))
    paths = tuple(plain.whole_paths.get(item.key) or item.outline.flattened()[0] for item in lines)
    return arrow_routes(arrows, obstacles, tuple(plain.placing.sites.values()), paths)


def _label_text(arrow: Arrow, lettering: Lettering) -> str:
    style, room = label_style(Role.DIM), _LONGEST_LABEL * lettering.weight**0.5
    return elided(lettering.ruler, lettering.shown(arrow.name), room, size=lettering.size(style), face=style.face)


def _label_size(arrow: Arrow, lettering: Lettering) -> tuple[float, float] | None:
    text = _label_text(arrow, lettering)
    return (label_width(lettering, text), label_height(lettering)) if text else None


def _faded(marks: tuple[Mark, ...], *, is_faded: bool) -> tuple[Mark, ...]:
    return (Group(marks, opacity=_FADED),) if is_faded else marks


def _card_of(element_id: str, wiring: LinkPainter, scene: Scene) -> str:
    """Return the id of the card or frame that stands for an element: for a VM, its present node."""
    key: str = getattr(wiring.condition.vms.get(element_id) or wiring.design.find(element_id), "node", element_id)
    if wiring.placing.rect(key) or (item := scene.symbol_of(key)) is None:
        return key
    return item.part_of or next(iter(item.members), key)


def _lettered(design: Design, scene: Scene) -> Iterator[Rect]:
    """Yield the texts outside the cards: labels, the box of the arbiters, and the headings of sites and clusters."""
    box = arbiter_box(design)
    for item in scene.items:
        if item.z == LABEL_Z or item.key.endswith(":disks") or (box and item.key == box.ids[0]):
            yield item.bounds
        elif item.z == SITE_Z and isinstance(group := item.marks[0], Group):
            yield from (bounds_of((replace(group, marks=(mark,)),)) for mark in group.marks if isinstance(mark, Text))
