"""The design's data on the cells of the overview, so that the file imports again.

Each shape and connection of the design's ``outline`` gets one cell: the one that pictures it, or else an invisible one.
Where the picture differs from the design, the cell's data says how; ``designer.importing.diagrams.pictured`` undoes it.
"""

from designer.drawing.graphics.geometry import Point, Rect
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.importing.diagrams.diagram import Connection, Diagram, DiagramShape, Facts, ShapeBounds
from designer.importing.diagrams.facts import AUTOMATIC_ROUTE, ELEMENT, KIND, packed
from designer.importing.diagrams.kinds import CALLOUT, ShapeKind
from designer.importing.diagrams.markup import text_of_html
from designer.importing.diagrams.pictured import (
    DRAWN_LABEL,
    DRAWN_ROUTE,
    NAME,
    PLACE_OFFSET,
    STORED_ROUTE,
    UNDRAWN,
    route_text,
)
from designer.report.diagram.cells import LAYER, EdgeCell, VertexCell
from designer.report.diagram.labels import escaped

_PLACED_BY_HOST = (ShapeKind.VM, ShapeKind.LUN)


def pictured_shapes(data: Diagram, scene: Scene) -> dict[str, DiagramShape]:
    """Return the shapes that have a symbol in the scene, by the symbol's key."""
    element_of = {shape.id: shape.fact(ELEMENT) for shape in data.shapes}
    pictured = {}
    for shape in data.shapes:
        element_id = shape.fact(ELEMENT)
        if element_id is None or shape.fact(KIND) == ShapeKind.COPY:
            continue
        for item in scene.symbols_of(element_id):
            # A LUN is shown at both of its arrays, and belongs to one.
            is_own = item.key == element_id or item.part_of == element_of.get(shape.container or "")
            if is_own and item.element_id == element_id and not item.is_line:
                pictured[item.key] = shape
                break
    return pictured


def pictured_connections(data: Diagram, scene: Scene) -> dict[str, list[Connection]]:
    """Return the connections that each line of the scene stands for, by the line's key."""
    element_of = {shape.id: shape.fact(ELEMENT) for shape in data.shapes}
    pictured: dict[str, list[Connection]] = {}
    for connection in data.connections:
        is_callout = connection.fact(KIND) == CALLOUT
        element_id = element_of[connection.source or ""] if is_callout else connection.fact(ELEMENT)
        lines: list[SceneItem] = [item for item in scene.items_of(element_id) if item.is_line] if element_id else []
        if lines:
            pictured.setdefault(lines[0].key, []).append(connection)
    return pictured


def ends_of(connection: Connection) -> tuple[str, str]:
    """Return the ids of the source and the target of a connection's edge."""
    source, target = connection.source or "", connection.target or ""
    if connection.fact(KIND) == "san-link":
        # Dotted host paths lie on each other near their array. Their dots coincide only if all start there.
        return target, source
    return source, target


def add_shape_data(vertex: VertexCell, shape: DiagramShape) -> None:
    vertex.is_decoration = False
    vertex.facts = (*shape.facts, *_name_facts(shape.label, vertex.label))
    drawn, box = vertex.rect, shape.box
    offset = (box.x - drawn.x, box.y - drawn.y, box.width - drawn.width, box.height - drawn.height)
    rounded = [round(length, 2) for length in offset]
    if any(rounded) and shape.fact(KIND) not in _PLACED_BY_HOST:
        vertex.facts += ((PLACE_OFFSET, packed(rounded)),)


def add_connection_data(edge: EdgeCell, connection: Connection, label: VertexCell | None, parent: Rect) -> None:
    """``label`` is the cell of the line's label, and ``parent`` the rectangle of the vertex that holds the edge."""
    edge.id, edge.is_decoration = connection.id, False
    edge.facts = tuple(fact for fact in connection.facts if fact[0] != AUTOMATIC_ROUTE)
    if label is not None and connection.label and text_of_html(label.label) == connection.label:
        label.is_decoration = False
    else:
        edge.facts += _name_facts(connection.label, "")

    origin = ShapeBounds(parent.x, parent.y, parent.width, parent.height)
    edge.facts += ((DRAWN_ROUTE, route_text(edge.waypoints, origin)),)
    is_automatic = connection.fact(AUTOMATIC_ROUTE) == packed(connection.waypoints)
    if connection.waypoints and not is_automatic:
        edge.facts += ((STORED_ROUTE, route_text(_waypoints(connection), origin)),)


def undrawn_vertex(shape: DiagramShape) -> VertexCell:
    box = shape.box
    return VertexCell(
        id=shape.id,
        parent=shape.container or LAYER,
        rect=Rect(box.x, box.y, box.width, box.height),
        style={"html": 1},
        label=escaped(shape.label),
        facts=(*shape.facts, (UNDRAWN, "true")),
        is_decoration=False,
        is_visible=False,
    )


def undrawn_edge(connection: Connection, parent: str) -> EdgeCell:
    source, target = ends_of(connection)
    glued = Point(0, 0)  # the position of a glued end is not written
    return EdgeCell(
        id=connection.id,
        parent=parent,
        points=(glued, *_waypoints(connection), glued),
        source=source,
        target=target,
        style={"html": 1},
        label=escaped(connection.label),
        facts=(*connection.facts, (UNDRAWN, "true")),
        is_decoration=False,
        is_visible=False,
    )


def _waypoints(connection: Connection) -> list[Point]:
    """Return the waypoints in the direction of the connection's edge."""
    points = [Point(x, y) for x, y in connection.waypoints]
    return points if ends_of(connection)[0] == connection.source else points[::-1]


def _name_facts(name: str, label: str) -> Facts:
    drawn = text_of_html(label)
    return () if drawn == name else ((NAME, name), (DRAWN_LABEL, drawn))
