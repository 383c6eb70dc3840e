"""The boxes, arrows and leaders of the overview. They are drawn last, so an arrow never moves a line of the cluster."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from copy import replace

from designer.drawing.by_architecture import architecture_look
from designer.drawing.diagram.arbiter_box import arbiter_box
from designer.drawing.diagram.boxes_and_arrows import DrawnArrow, box_item, end_rects, label_size
from designer.drawing.diagram.excerpt import site_of
from designer.drawing.diagram.links import LinkPainter
from designer.drawing.diagram.notes import leader_items
from designer.drawing.diagram.placement import floating_rects, places_of
from designer.drawing.diagram.text_room import heading_rooms, label_rooms, planned_lettering
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.marks import Group, Text, bounds_of
from designer.drawing.graphics.scene import LABEL_Z, SITE_Z, Scene, SceneItem
from designer.drawing.routes.arrow_routes import ArrowEnds, arrow_routes, label_places
from designer.model.design import Design
from designer.model.view import View


def surrounding_items(
    wiring: LinkPainter, plain: LinkPainter, cluster: Sequence[SceneItem], dark: Collection[str]
) -> Iterator[SceneItem]:
    """Yield the boxes, and the arrows and leaders at the items of the ``cluster``. ``dark`` sites are down.

    ``plain`` is a wiring that depends on neither zoom nor selection. Arrows avoid its lines, so that they take
    the same route everywhere.
    """
    design, placing = wiring.design, wiring.placing
    if not (design.boxes or design.arrows or design.notes):
        return
    rects = placing.sites | placing.cards | floating_rects(design, View.OVERVIEW)
    items = []
    for box in design.shown_boxes:
        if box.view is View.OVERVIEW:
            health = wiring.condition.health_of(box.site or "")
            rect = rects[box.id]
            has_nodes = box.is_frame and any(rect.overlaps(placing.cards[node.id]) for node in design.nodes)
            items.append(box_item(box, rect, wiring.lettering, site=health, has_nodes=has_nodes))
    if design.arrows:
        items += _arrows(wiring, plain, Scene(tuple(cluster)), rects, dark=dark)
    yield from items
    yield from leader_items(design, rects, Scene((*cluster, *items)))


def _arrows(
    wiring: LinkPainter, plain: LinkPainter, scene: Scene, rects: Mapping[str, Rect], *, dark: Collection[str]
) -> Iterator[SceneItem]:
    design, placing, lettering = wiring.design, wiring.placing, wiring.lettering
    planned = planned_lettering(lettering)
    shown, wanted = [], []
    for arrow in design.shown_arrows:
        ends = tuple(_card_of(end, wiring, scene) for end in arrow.ends)
        # The box of the arbiters and a group of nodes are drawn larger than the card whose place is stored.
        card_id = getattr(design.find(arrow.a), "node", arrow.a)
        origin = places_of(design).rect(card_id) if arrow.b is None else None
        if arrow.view is View.OVERVIEW and (joined := end_rects(arrow, [rects.get(end) for end in ends], origin)):
            shown.append((arrow, ends))
            wanted.append(ArrowEnds(*joined, label_size(arrow, planned), wiring.waypoints(arrow.id)))
    paths = [wiring.outside_arbiters(points) for points in _routes(tuple(wanted), plain, scene)]

    # Only the labels know the size of the text.
    sizes = tuple(label_size(arrow, lettering) for arrow, _ in shown)
    lines = tuple(points for item in scene.items if item.is_line for points in item.outline.flattened())
    pills = label_places(tuple(paths), sizes, (*placing.cards.values(), *_lettered(design, scene)), lines)
    for (arrow, ends), points, pill in zip(shown, paths, pills, strict=True):
        is_faded = any(site_of(design, end) in dark for end in ends) or wiring.is_down(*ends)
        yield from DrawnArrow(arrow, ends, points, pill).items(lettering, is_faded=is_faded)


def _routes(arrows: tuple[ArrowEnds, ...], plain: LinkPainter, scene: Scene) -> tuple[tuple[Point, ...], ...]:
    """Route the arrows by what no zoom changes."""
    lines = [item for item in plain.items if item.is_line]
    if (link := architecture_look(plain.design).arrow_link()) is not None:
        lines.append(scene.by_key[link.id])
    obstacles = (*plain.placing.cards.values(), *heading_rooms(plain), *label_rooms(plain, lines))
    paths = tuple(plain.whole_paths.get(item.key) or item.outline.flattened()[0] for item in lines)
    return arrow_routes(arrows, obstacles, tuple(plain.placing.sites.values()), paths)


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
