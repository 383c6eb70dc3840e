"""Write a diagram as a reproducible GraphML file for yEd, with groups, labels and positions.

yEd reads its graphics from ``nodegraphics`` and ``edgegraphics`` data. The graph and its properties are plain GraphML
that any program can read.
"""

from collections.abc import Iterable
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from designer.base.grouping import multimap
from designer.importing.diagrams.diagram import Connection, Diagram, DiagramShape, Facts
from designer.importing.diagrams.pictured import PICTURE_ONLY
from designer.report.diagram.look import colour, look_of, stroke_of

_NAMESPACES = {
    "xmlns": "http://graphml.graphdrawing.org/xmlns",
    "xmlns:xsi": "http://www.w3.org/2001/XMLSchema-instance",
    "xmlns:y": "http://www.yworks.com/xml/graphml",
    "xsi:schemaLocation": "http://graphml.graphdrawing.org/xmlns http://www.yworks.com/xml/schema/graphml/1.1/ygraphml.xsd",
}
_MOST_DIGITS = 9


def graphml(diagram: Diagram, *, with_design: bool = False) -> bytes:
    """Return the file. Without the design, its only properties are the labels."""

    def properties(thing: DiagramShape | Connection) -> Facts:
        """The label is for programs that ignore graphics; the drawn label takes precedence."""
        return (("label", thing.label), *(thing.facts if with_design else ()))

    root = Element("graphml", _NAMESPACES)
    SubElement(root, "key", {"id": "shape", "for": "node", "yfiles.type": "nodegraphics"})
    SubElement(root, "key", {"id": "line", "for": "edge", "yfiles.type": "edgegraphics"})
    page: Facts = (("label", diagram.name), *diagram.facts) if with_design else PICTURE_ONLY
    _declare(root, "graph", [page])
    _declare(root, "node", map(properties, diagram.shapes))
    _declare(root, "edge", map(properties, diagram.connections))
    graph = SubElement(root, "graph", {"id": "G", "edgedefault": "directed"})
    _write(graph, "graph", page)
    holders = {shape.container for shape in diagram.shapes}
    graphs: dict[str | None, Element] = {None: graph}
    for shape in diagram.shapes:
        node = SubElement(graphs[shape.container], "node", {"id": shape.id})
        _write(node, "node", properties(shape))
        _draw_shape(SubElement(node, "data", {"key": "shape"}), shape, is_group=shape.id in holders)
        if shape.id in holders:
            node.set("yfiles.foldertype", "group")
            graphs[shape.id] = SubElement(node, "graph", {"id": f"{shape.id}:", "edgedefault": "directed"})
    for line in diagram.connections:
        edge = SubElement(graph, "edge", {"id": line.id, "source": line.source or "", "target": line.target or ""})
        _write(edge, "edge", properties(line))
        _draw_line(SubElement(edge, "data", {"key": "line"}), line)
    indent(root, " ")
    data: bytes = tostring(root, encoding="UTF-8", xml_declaration=True)
    return data + b"\n"


def _declare(root: Element, owner: str, listed: Iterable[Facts]) -> None:
    """Declare a key for every property, typed as int or boolean if all its values are."""
    for name, values in multimap(fact for facts in listed for fact in facts).items():
        kind = "string"
        if all(text.isdecimal() and text.isascii() and len(text) <= _MOST_DIGITS for text in values):
            kind = "int"
        elif set(values) <= {"true", "false"}:
            kind = "boolean"
        SubElement(root, "key", {"id": f"{owner}-{name}", "for": owner, "attr.name": name, "attr.type": kind})


def _write(element: Element, owner: str, facts: Facts) -> None:
    for name, text in facts:
        SubElement(element, "data", {"key": f"{owner}-{name}"}).text = text


def _draw_shape(data: Element, shape: DiagramShape, *, is_group: bool) -> None:
    if not is_group:
        _fill_shape(SubElement(data, "y:ShapeNode"), shape)
        return
    looks = SubElement(SubElement(data, "y:ProxyAutoBoundsNode"), "y:Realizers", {"active": "0"})
    for is_closed in (False, True):
        group = SubElement(looks, "y:GroupNode")
        _fill_shape(group, shape)
        state = {"autoResize": "false", "closed": str(is_closed).lower(), "innerGraphDisplayEnabled": "false"}
        SubElement(group, "y:State", state)


def _fill_shape(node: Element, shape: DiagramShape) -> None:
    look, box = look_of(shape), shape.box
    numbers = {"x": box.x, "y": box.y, "width": box.width, "height": box.height}
    SubElement(node, "y:Geometry", {name: f"{value:.3f}" for name, value in numbers.items()})
    SubElement(node, "y:Fill", {"color": colour(look.fill), "transparent": "false"})
    SubElement(node, "y:BorderStyle", {"color": colour(look.line), "type": "line", "width": "1.0"})
    label = {
        "fontFamily": "Dialog",
        "fontSize": str(look.size),
        "fontStyle": "bold" if look.is_head else "plain",
        "textColor": colour(look.text),
        "modelName": "internal",
        "modelPosition": "t" if look.is_head else "c",
    }
    SubElement(node, "y:NodeLabel", label).text = shape.label
    SubElement(node, "y:Shape", {"type": "roundrectangle"})


def _draw_line(data: Element, line: Connection) -> None:
    look = stroke_of(line)
    edge = SubElement(data, "y:PolyLineEdge")
    path = SubElement(edge, "y:Path", {"sx": "0.0", "sy": "0.0", "tx": "0.0", "ty": "0.0"})
    for x, y in line.waypoints:
        SubElement(path, "y:Point", {"x": f"{x:.3f}", "y": f"{y:.3f}"})
    SubElement(edge, "y:LineStyle", {"color": colour(look.colour), "type": look.style, "width": f"{look.width:.1f}"})
    heads = {"source": look.points_back, "target": look.points}
    SubElement(edge, "y:Arrows", {end: "standard" if has_head else "none" for end, has_head in heads.items()})
    if line.label:
        SubElement(edge, "y:EdgeLabel", {"textColor": colour(look.colour), "fontSize": "11"}).text = line.label
