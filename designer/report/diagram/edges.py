"""A line of the scene as draw.io edges.

An edge has two ends, so a LAN becomes several: one between the sites, and one from a site's frame to each of its nodes.
Arrowheads and dots become draw.io's own markers, which turn with the line.
"""

from collections.abc import Iterator, Sequence

from designer.drawing.graphics.geometry import Point, distance
from designer.drawing.graphics.ink import Stroke
from designer.drawing.graphics.marks import Mark, Path, first_stroke
from designer.drawing.graphics.scene import SceneItem
from designer.report.diagram.cells import LAYER, CellStyle, EdgeCell, stroke_style
from designer.report.diagram.glue import Terminal, glue_style, terminal_at
from designer.report.diagram.routes import EdgeRoute, from_trunk, routes_of

_TRIANGLE, _CIRCLE = "MLLZ", "MCCCCZ"
_OUTLINE_WIDTHS = {"oval": 1.0, "block": 2.6}
"""By how many line widths a marker is longer than its size, since draw.io outlines it with the line's pen."""
_TOLERANCE = 0.01


def line_edges(
    cell_id: str, item: SceneItem, terminals: Sequence[Terminal], known_ends: Sequence[str]
) -> list[EdgeCell]:
    """Return the edge of the line itself, and then any others. They are on the layer, and have no labels yet.

    ``known_ends`` are the ids of the line's source and target, if it is known what it joins.
    """
    edges: list[EdgeCell] = []
    for drawn, stroke in _stroked_routes(item):
        last = terminal_at(drawn.points[-1], terminals, known_ends)
        ends_at_source = last is not None and last.id in known_ends[:1]
        route = drawn.reversed() if ends_at_source else drawn
        start, end = route.points[0], route.points[-1]
        source, target = terminal_at(start, terminals, known_ends), terminal_at(end, terminals, known_ends)
        style = route.style() | stroke_style(stroke) | {"html": 1}
        style |= _marker_style("start", start, item.marks, stroke) | _marker_style("end", end, item.marks, stroke)
        if source is not None:
            style |= glue_style("exit", start, source.rect)
        if target is not None:
            style |= glue_style("entry", end, target.rect)
        edge_id = f"{cell_id}/branch-{len(edges)}" if edges else cell_id
        source_id = source.id if source else None
        target_id = target.id if target else None
        edge = EdgeCell(id=edge_id, parent=LAYER, style=style, points=route.points, source=source_id, target=target_id)
        edges.append(edge)
    return edges


def marks_beside_line(item: SceneItem) -> tuple[Mark, ...]:
    """Return what a line's item shows besides its edges and their markers, such as a label."""
    ends = [route.points[index] for route in routes_of(item.outline) for index in (0, -1)]
    others = []
    for mark in item.marks[1:]:
        is_marker = any(_marker_at(end, mark) for end in ends)
        if not is_marker and mark not in item.to_nodes:
            others.append(mark)
    return tuple(others)


def _stroked_routes(item: SceneItem) -> Iterator[tuple[EdgeRoute, Stroke]]:
    stroke = first_stroke(item.marks)
    if stroke is None:
        return
    for route in routes_of(item.outline):
        yield route, stroke
    trunks: list[EdgeRoute] = []
    for mark in item.to_nodes:
        if isinstance(mark, Path) and mark.stroke is not None:
            for route in routes_of(mark.curve):
                trunks.append(from_trunk(route, trunks))
                yield trunks[-1], mark.stroke


def _marker_style(end: str, point: Point, marks: Sequence[Mark], stroke: Stroke) -> CellStyle:
    for mark in marks:
        if (marker := _marker_at(point, mark)) is not None:
            name, length = marker
            outline = _OUTLINE_WIDTHS[name] * stroke.width
            return {f"{end}Arrow": name, f"{end}Fill": 1, f"{end}Size": max(round(length - outline), 1)}
    return {f"{end}Arrow": "none"}


def _marker_at(point: Point, mark: Mark) -> tuple[str, float] | None:
    """Return draw.io's name and the length of the mark, if it is an arrowhead or a dot at this end of a line."""
    if not isinstance(mark, Path) or mark.stroke is not None:
        return None
    numbers, bounds = mark.curve.coordinates, mark.curve.bounds()
    if mark.curve.verbs == _TRIANGLE and distance(Point(*numbers[:2]), point) < _TOLERANCE:
        base = Point((numbers[2] + numbers[4]) / 2, (numbers[3] + numbers[5]) / 2)
        return "block", distance(point, base)
    if mark.curve.verbs == _CIRCLE and distance(bounds.centre, point) < _TOLERANCE:
        return "oval", bounds.width
    return None
