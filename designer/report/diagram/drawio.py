"""Write cells as a reproducible, uncompressed draw.io file, so that versions can be diffed.

Format: https://www.drawio.com/docs/reference/file-format/
"""

from collections.abc import Sequence
from itertools import pairwise
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from designer.base.grouping import group_by
from designer.drawing.graphics.geometry import Point, Rect, distance, length_of, point_along
from designer.drawing.graphics.ink import Role
from designer.importing.diagrams.diagram import Facts
from designer.importing.diagrams.pictured import DECORATION
from designer.report.diagram.cells import LAYER, DrawioCell, EdgeCell, VertexCell, number_text
from designer.report.diagram.look import colour
from designer.report.diagram.routes import nearest_point

_SETTINGS = {"grid": "1", "gridSize": "8", "guides": "1", "tooltips": "1", "connect": "1", "arrows": "1", "page": "0"}


def drawio_file(name: str, facts: Facts, cells: Sequence[DrawioCell]) -> bytes:
    """Return a file with one page of this name and with this data. Cells of one parent are drawn in the given order."""
    file = Element("mxfile", {"host": "Geocluster Designer", "compressed": "false"})
    page = SubElement(file, "diagram", {"id": "page-1", "name": name})
    model = SubElement(page, "mxGraphModel", {**_SETTINGS, "background": colour(Role.CANVAS)})
    root = SubElement(model, "root")
    SubElement(SubElement(root, "object", {"label": "", **dict(facts), "id": "0"}), "mxCell")
    SubElement(root, "mxCell", {"id": LAYER, "parent": "0"})
    children = group_by(cells, lambda cell: cell.parent)

    def write_children(parent: DrawioCell | None, origin: Point) -> None:
        """Coordinates are written relative to ``origin``, the corner of the innermost vertex around a cell."""
        for cell in children.get(parent.id if parent else LAYER, ()):
            _write_cell(root, cell, parent, origin)
            write_children(cell, Point(cell.rect.x, cell.rect.y) if isinstance(cell, VertexCell) else origin)

    write_children(None, Point(0, 0))
    indent(file, " ")
    data: bytes = tostring(file, encoding="UTF-8", xml_declaration=True)
    return data + b"\n"


def _write_cell(root: Element, cell: DrawioCell, parent: DrawioCell | None, origin: Point) -> None:
    if cell.facts:
        wrapper = SubElement(root, "object", {"label": cell.label, **dict(cell.facts), "id": cell.id})
        element = SubElement(wrapper, "mxCell")
    else:
        element = SubElement(root, "mxCell", {"id": cell.id, "value": cell.label})
    element.set("style", _style_text(cell))
    element.set("parent", cell.parent)
    if not cell.is_visible:
        element.set("visible", "0")

    match cell:
        case EdgeCell():
            _write_edge(element, cell, origin)
        case VertexCell() if isinstance(parent, EdgeCell):
            _write_edge_label(element, cell.rect, parent.points)
        case VertexCell():
            _write_vertex(element, cell.rect.moved(-origin.x, -origin.y))


def _style_text(cell: DrawioCell) -> str:
    style = {**cell.style, DECORATION: 1} if cell.is_decoration else cell.style
    entries = []
    for name, value in style.items():
        entries.append(f"{name}={value if isinstance(value, str) else number_text(value, 4)};")
    return "".join(entries)


def _write_vertex(element: Element, rect: Rect) -> Element:
    element.set("vertex", "1")
    numbers = {"x": rect.x, "y": rect.y, "width": rect.width, "height": rect.height}
    geometry = SubElement(element, "mxGeometry", {name: number_text(value) for name, value in numbers.items()})
    geometry.set("as", "geometry")
    return geometry


def _write_edge(element: Element, edge: EdgeCell, origin: Point) -> None:
    element.set("edge", "1")
    geometry = SubElement(element, "mxGeometry", {"relative": "1", "as": "geometry"})
    for end, vertex_id, point in (("source", edge.source, edge.points[0]), ("target", edge.target, edge.points[-1])):
        if vertex_id is None:
            _write_point(geometry, point, origin).set("as", f"{end}Point")
        else:
            element.set(end, vertex_id)
    if edge.waypoints:
        array = SubElement(geometry, "Array", {"as": "points"})
        for point in edge.waypoints:
            _write_point(array, point, origin)


def _write_edge_label(element: Element, rect: Rect, points: Sequence[Point]) -> None:
    """Tie a vertex to the nearest point of its edge. Its x runs from -1 at the source to 1 at the target."""
    share = _share_nearest(points, rect.centre)
    geometry = _write_vertex(element, Rect(0, 0, rect.width, rect.height))
    geometry.attrib |= {"x": number_text(2 * share - 1, 4), "relative": "1"}
    _write_point(geometry, Point(rect.x, rect.y), point_along(points, share)).set("as", "offset")


def _share_nearest(points: Sequence[Point], at: Point) -> float:
    """Return the share of a polyline's length after which it comes nearest to a point."""
    candidates = []
    passed = 0.0
    for start, end in pairwise(points):
        nearest = nearest_point(start, end, at)
        candidates.append((distance(nearest, at), passed + distance(start, nearest)))
        passed += distance(start, end)
    _, length = min(candidates)
    return length / length_of(points) if length else 0.0


def _write_point(parent: Element, point: Point, origin: Point) -> Element:
    return SubElement(parent, "mxPoint", {"x": number_text(point.x - origin.x), "y": number_text(point.y - origin.y)})
