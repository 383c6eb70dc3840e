"""The cells of a draw.io page that shows a scene.

Symbols come first, each in the cell of what holds it. Lines are then glued to them, and belong to the innermost cell
that holds both of their ends, as in draw.io itself. Last come the design's elements that the scene does not show.
"""

from collections.abc import Iterable, Iterator, Sequence

from designer.drawing.diagram.cluster_frames import is_cluster_outline
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.marks import bounds_of, flattened
from designer.drawing.graphics.nesting import NestedItem, nested_items
from designer.drawing.graphics.scene import FRAME_Z, LABEL_Z, SITE_Z, Scene, SceneItem
from designer.importing.diagrams.diagram import Diagram
from designer.report.diagram.cells import LAYER, DrawioCell, EdgeCell, VertexCell
from designer.report.diagram.design_data import (
    add_connection_data,
    add_shape_data,
    ends_of,
    pictured_connections,
    pictured_shapes,
    undrawn_edge,
    undrawn_vertex,
)
from designer.report.diagram.edges import line_edges, marks_beside_line
from designer.report.diagram.glue import Terminal
from designer.report.diagram.vertices import symbol_cells

_PAGE = Rect(0, 0, 0, 0)


def page_cells(scene: Scene, data: Diagram) -> list[DrawioCell]:
    """Return the cells in drawing order. They carry the shapes and connections of ``data``, if it has any."""
    return _Page(scene, data).cells()


class _Page:
    def __init__(self, scene: Scene, data: Diagram) -> None:
        self._scene = scene
        self._data = data
        self._shapes = pictured_shapes(data, scene)
        self._connections = pictured_connections(data, scene)
        self._holders = dict(_holder_keys(nested_items(scene), ""))
        self._vertices: dict[str, VertexCell] = {}
        self._terminals: list[Terminal] = []

    def cells(self) -> list[DrawioCell]:
        lines = [item for item in self._scene.items if item.is_line]
        line_labels = {_label_key(line) for line in lines}
        cells_by_key: dict[str, Sequence[DrawioCell]] = {}
        for item in self._scene.items:
            is_blank = not any(flattened(item.marks))
            if not item.is_line and item.key not in line_labels and not is_blank:
                cells_by_key[item.key] = self._symbol(item)
        for line in lines:
            cells_by_key[line.key] = self._line(line)
        cells = [cell for item in self._scene.items for cell in cells_by_key.get(item.key, ())]

        taken = {cell.id for cell in cells}
        cells += [undrawn_vertex(shape) for shape in self._data.shapes if shape.id not in taken]
        cells += [undrawn_edge(line, LAYER) for line in self._data.connections if line.id not in taken]
        return cells

    def _symbol(self, item: SceneItem) -> list[VertexCell]:
        shape = self._shapes.get(item.key)
        name = item.title if shape is None else shape.label
        rect = item.outline.bounds()
        cells = symbol_cells(self._id_of(item.key), self._parent_of(item), item.marks, rect, name=name)
        symbol, is_frame = cells[0], item.z in {SITE_Z, FRAME_Z}
        is_outline = is_cluster_outline(item) and item.z < LABEL_Z
        if item.z == FRAME_Z or is_outline:
            # A click inside the frame reaches what lies under it.
            symbol.style["pointerEvents"] = 0
        elif is_frame and not self._is_filled_by_card(item):
            # A click in a container selects what it holds; in any other cell, the first click selects that cell.
            symbol.style["container"] = 1
        if item.part_of or item.z >= LABEL_Z:
            # On a connection point, a drag would start a new line instead of moving the card.
            symbol.style["points"] = "[]"
        if shape is not None:
            add_shape_data(symbol, shape)
        self._vertices[symbol.id] = symbol
        if item.z < LABEL_Z and not is_outline:
            self._terminals.append(Terminal(symbol.id, symbol.rect, is_frame))
        return cells

    def _is_filled_by_card(self, frame: SceneItem) -> bool:
        """Whether a site is drawn as one box with what it holds, as a third site is with its witness."""
        held = (item for item in self._scene.items if self._holders[item.key] == frame.key)
        return any(item.outline.bounds() == frame.outline.bounds() for item in held)

    def _id_of(self, key: str) -> str:
        return self._shapes[key].id if key in self._shapes else f"drawn-{key}"

    def _parent_of(self, item: SceneItem) -> str:
        """A node belongs to its site even where it sticks out of the frame."""
        shape = self._shapes.get(item.key)
        if shape is not None and shape.container is not None:
            return shape.container
        holder = self._holders[item.key]
        return self._id_of(holder) if holder else LAYER

    def _line(self, item: SceneItem) -> list[DrawioCell]:
        connections = self._connections.get(item.key, [])
        known_ends = ends_of(connections[0]) if connections else tuple(map(self._id_of, item.ends))
        edges = line_edges(self._id_of(item.key), item, self._terminals, known_ends)
        if not edges:
            return []
        for edge in edges:
            edge.parent = self._common_holder(edge)

        main = edges[0]
        label = self._line_label(item)
        # A line to the panel of many nodes, for example, is glued to none of the nodes whose links it stands for.
        if connections and (main.source, main.target) == known_ends:
            holder = self._vertices[main.parent].rect if main.parent != LAYER else _PAGE
            add_connection_data(main, connections[0], label[0] if label else None, holder)
            connections = connections[1:]
        if label:
            label[0].parent = main.id
        # Deleting the line in draw.io deletes its children, and so all links that it stands for.
        return [*edges, *label, *(undrawn_edge(connection, main.id) for connection in connections)]

    def _line_label(self, line: SceneItem) -> list[VertexCell]:
        marks = marks_beside_line(line)
        rect = bounds_of(marks)
        if (label := self._scene.by_key.get(_label_key(line))) is not None:
            rect = rect.united(label.outline.bounds()) if marks else label.outline.bounds()
            marks += label.marks
        if not marks:
            return []
        cells = symbol_cells(self._id_of(_label_key(line)), LAYER, marks, rect)
        cells[0].style["connectable"] = 0
        return cells

    def _common_holder(self, edge: EdgeCell) -> str:
        around_target = set(self._ancestry(edge.target))
        return next((cell_id for cell_id in self._ancestry(edge.source) if cell_id in around_target), LAYER)

    def _ancestry(self, cell_id: str | None) -> Iterator[str]:
        while cell_id in self._vertices:
            yield cell_id
            cell_id = self._vertices[cell_id].parent


def _label_key(line: SceneItem) -> str:
    return f"{line.key}:label"


def _holder_keys(nested: Iterable[NestedItem], holder: str) -> Iterator[tuple[str, str]]:
    for inner in nested:
        yield inner.item.key, holder
        yield from _holder_keys(inner.held, inner.item.key)
