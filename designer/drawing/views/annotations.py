"""The architect's boxes, frames, arrows and notes in the network and storage views.

They never move the cluster there. A card that the cluster would cover, because the design has grown or the view has
another form, steps aside or becomes smaller. Only if there is no room for that is it drawn somewhere else.
"""

from collections.abc import Iterator, Mapping, Sequence

from designer.drawing.diagram.boxes_and_arrows import DrawnArrow, box_item, end_rects, label_size
from designer.drawing.diagram.frame_titles import with_readable_titles
from designer.drawing.diagram.notes import leader_items, note_item
from designer.drawing.diagram.placement import floating_rects
from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import text_bounds, texts_of
from designer.drawing.graphics.scene import FRAME_Z, SITE_Z, Scene
from designer.drawing.routes.arrow_routes import ArrowEnds, arrow_routes, label_places
from designer.drawing.views.forms import FormChange
from designer.drawing.views.framed import as_box, as_rect, round_members
from designer.model.design import Design
from designer.model.surroundings import Arrow, ExternalBox
from designer.model.view import View
from designer.planning.footprints import size_fields
from designer.planning.frames import card_room

_CLEARANCE = 8.0


def is_annotated(design: Design, view: View) -> bool:
    return any(design.view_of(element.id) is view for element in design.boxes + design.arrows + design.notes)


def annotated(cluster: Scene, design: Design, view: View, form: FormChange, *, lettering: Lettering) -> Scene:
    """Add the view's annotations to its ``cluster``. ``form`` leads from the view's full form to that scene."""
    obstacles = list(cluster_obstacles(cluster))
    frame_ids = {frame.id for frame in design.frames}
    stored = floating_rects(design, view)
    cards = {}
    for key in stored:
        if key not in frame_ids:
            cards[key] = _uncovered(obstacles, form.card(stored[key]))
            obstacles.append(cards[key])
    rects = dict(cards)
    for key in stored.keys() & frame_ids:
        rects[key] = round_members(design, key, form.frame(stored[key]), cluster, cards=cards)

    items = [box_item(_sized(box, rects[box.id]), rects[box.id], lettering) for box in design.boxes if box.id in rects]
    items += [note_item(note, rects[note.id], lettering) for note in design.notes if note.id in rects]
    arrows = {arrow: _waypoints(design, arrow, form) for arrow in design.shown_arrows if arrow.view is view}
    for arrow in _arrows(arrows, cluster, rects, obstacles=tuple(obstacles), lettering=lettering):
        items += arrow.items(lettering)
    scene = cluster.with_items(items)
    scene = scene.with_items(leader_items(design, rects, scene))
    return Scene(tuple(with_readable_titles(scene.items)))


def cluster_obstacles(cluster: Scene) -> Iterator[Rect]:
    """Yield the cards, the labels and the headings of the sites."""
    for item in cluster.items:
        if item.z == SITE_Z:
            yield from (transform.apply_to_rect(text_bounds(text)) for text, transform in texts_of(item.marks))
        elif item.z != FRAME_Z and not item.is_line and not item.part_of:
            yield item.outline.bounds()


def _sized(box: ExternalBox, rect: Rect) -> ExternalBox:
    return box.evolve(**size_fields(round(rect.width), round(rect.height)))


def _uncovered(obstacles: Sequence[Rect], rect: Rect) -> Rect:
    """Return the card's rectangle clear of the obstacles, if possible still at the place where it was put."""
    moved = _clear_of(obstacles, rect)
    if moved.holds(rect.centre):
        return moved
    smaller = card_room(as_box(rect), [as_box(obstacle) for obstacle in obstacles])
    return moved if smaller is None else as_rect(smaller)


def _clear_of(obstacles: Sequence[Rect], rect: Rect) -> Rect:
    """Move the rectangle the shortest way, along one axis, to where it covers no obstacle."""
    if not any(map(rect.overlaps, obstacles)):
        return rect
    offsets = set()
    for obstacle in obstacles:
        room = obstacle.grown(_CLEARANCE)
        offsets |= {(room.right - rect.x, 0.0), (room.x - rect.right, 0.0)}
        offsets |= {(0.0, room.bottom - rect.y), (0.0, room.y - rect.bottom)}
    nearest_first = sorted(offsets, key=lambda offset: (abs(offset[0] + offset[1]), offset))
    candidates = (rect.moved(round(dx), round(dy)) for dx, dy in nearest_first)
    return next(moved for moved in candidates if not any(map(moved.overlaps, obstacles)))


def _waypoints(design: Design, arrow: Arrow, form: FormChange) -> tuple[Point, ...]:
    route = design.layout.route_of(arrow.id)
    if route is None:
        return ()
    return tuple(form.point(Point(stop.x, stop.y)) for stop in route.waypoints)


def _arrows(
    arrows: Mapping[Arrow, tuple[Point, ...]],
    cluster: Scene,
    rects: Mapping[str, Rect],
    *,
    obstacles: tuple[Rect, ...],
    lettering: Lettering,
) -> Iterator[DrawnArrow]:
    """Route the arrows whose ends the view shows, each through its waypoints."""
    shown, wanted = [], []
    for arrow in arrows:
        if joined := end_rects(arrow, [rects.get(end) or _symbol_rect(cluster, end) for end in arrow.ends]):
            shown.append(arrow)
            wanted.append(ArrowEnds(*joined, label_size(arrow, lettering), arrows[arrow]))
    if not shown:
        return
    sites = tuple(item.outline.bounds() for item in cluster.items if item.z == SITE_Z)
    lines = tuple(points for item in cluster.items if item.is_line for points in item.outline.flattened())
    paths = arrow_routes(tuple(wanted), obstacles, sites, lines)
    pills = label_places(paths, tuple(ends.label for ends in wanted), obstacles, lines)
    for arrow, points, pill in zip(shown, paths, pills, strict=True):
        yield DrawnArrow(arrow, arrow.ends, points, pill)


def _symbol_rect(cluster: Scene, element_id: str) -> Rect | None:
    item = cluster.symbol_of(element_id)
    return None if item is None or item.is_line else item.outline.bounds()
