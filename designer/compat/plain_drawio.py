"""The draw.io file of releases up to 0.7.0: a ``Diagram`` as plain boxes and lines."""

import html
from collections.abc import Mapping
from xml.etree.ElementTree import Element, SubElement, indent, tostring

from designer.drawing.graphics.ink import Role
from designer.inventory.diagrams.diagram import Connection, Diagram, DiagramShape, ShapeBounds
from designer.inventory.diagrams.facts import KIND
from designer.inventory.diagrams.kinds import ARROW, ShapeKind
from designer.model.surroundings import BoxIcon
from designer.report.diagram.look import colour, look_of, stroke_of

_LAYER = "1"
_SETTINGS = {"grid": "1", "gridSize": "8", "guides": "1", "tooltips": "1", "connect": "1", "arrows": "1", "page": "0"}
_STENCILS: dict[str | None, tuple[str, int, int]] = {
    BoxIcon.SERVER: ("server", 25, 28),
    BoxIcon.BACKUP: ("server_storage", 28, 28),
    BoxIcon.FIREWALL: ("firewall", 28, 28),
    BoxIcon.ROUTER: ("router", 30, 9),
    BoxIcon.SWITCH: ("switch", 30, 9),
    BoxIcon.DIRECTORY: ("server", 25, 28),
    BoxIcon.DATABASE: ("storage", 28, 28),
    BoxIcon.USERS: ("users", 25, 28),
    BoxIcon.CLOUD: ("cloud", 30, 17),
}
"""The name in draw.io's Network library, with a width and height in its proportions."""
_ICON_ROOM = 44


def drawio(diagram: Diagram) -> bytes:
    """Return a single-page file."""
    file = Element("mxfile", {"host": "Geocluster Designer", "compressed": "false"})
    page = SubElement(file, "diagram", {"id": "page-1", "name": diagram.name})
    root = SubElement(SubElement(page, "mxGraphModel", _SETTINGS), "root")
    SubElement(SubElement(root, "object", {"label": "", **dict(diagram.facts), "id": "0"}), "mxCell")
    SubElement(root, "mxCell", {"id": _LAYER, "parent": "0"})
    boxes = {shape.id: shape.box for shape in diagram.shapes}
    for shape in diagram.shapes:
        _write_shape(root, shape, boxes.get(shape.container or ""))
    for line in diagram.connections:
        _write_line(root, line, is_rising=boxes[line.target or ""].bottom <= boxes[line.source or ""].y)
    indent(file, " ")
    data: bytes = tostring(file, encoding="UTF-8", xml_declaration=True)
    return data + b"\n"


def _write_shape(root: Element, shape: DiagramShape, holder: ShapeBounds | None) -> None:
    look = look_of(shape)
    style = {
        "rounded": 1,
        "absoluteArcSize": 1,
        "arcSize": 16 if look.is_head else 8,
        "whiteSpace": "nowrap" if look.is_part else "wrap",
        "overflow": "hidden",
        "html": 1,
        "container": int(look.is_head),
        "collapsible": 0,
        "recursiveResize": 0,
        "verticalAlign": "top" if look.is_head else "middle",
        "spacingTop": 6 if look.is_head else 0,
        "fontSize": look.size,
        "fontStyle": int(look.is_head),
        "fontColor": colour(look.text),
        "fillColor": colour(look.fill),
        "strokeColor": colour(look.line),
    }
    stencil = _STENCILS.get(shape.fact("icon"))
    _write_vertex(root, shape, holder, style | ({"align": "left", "spacingLeft": _ICON_ROOM} if stencil else {}))
    if stencil:
        _write_icon(root, shape, stencil)


def _write_icon(root: Element, box: DiagramShape, stencil: tuple[str, int, int]) -> None:
    """As a ``part``, the icon passes selection and dragging to its box."""
    name, width, height = stencil
    bounds = ShapeBounds((_ICON_ROOM - width) / 2, (box.box.height - height) / 2, width, height)
    icon = DiagramShape(f"icon-{box.id}", "", (), bounds, box.id, ((KIND, ShapeKind.ICON.value),))
    colours = {"fillColor": colour(Role.TRACK), "strokeColor": colour(Role.DIM)}
    _write_vertex(root, icon, None, {"shape": f"mxgraph.networks.{name}", "part": 1, "connectable": 0, **colours})


def _write_vertex(root: Element, shape: DiagramShape, holder: ShapeBounds | None, style: Mapping[str, object]) -> None:
    cell = _cell(root, shape, style)
    cell.attrib |= {"vertex": "1", "parent": shape.container or _LAYER}
    left, top = (0.0, 0.0) if holder is None else (holder.x, holder.y)
    numbers = {"x": shape.box.x - left, "y": shape.box.y - top, "width": shape.box.width, "height": shape.box.height}
    SubElement(cell, "mxGeometry", {name: _number(value) for name, value in numbers.items()} | {"as": "geometry"})


def _write_line(root: Element, line: Connection, *, is_rising: bool) -> None:
    look = stroke_of(line)
    style: dict[str, object] = {
        "edgeStyle": "orthogonalEdgeStyle",
        "rounded": 1,
        "html": 1,
        "endArrow": "block" if look.points else "none",
        "strokeWidth": _number(look.width),
        "strokeColor": colour(look.colour),
        "fontColor": colour(look.colour),
        "labelBackgroundColor": colour(Role.CANVAS),
        "fontSize": 11,
    }
    if look.points_back:
        style["startArrow"] = "block"
    if look.dash:
        style |= {"dashed": 1, "dashPattern": look.dash}
    if is_rising and not (line.waypoints and line.fact(KIND) == ARROW):
        # By default draw.io routes an upward connection out of any side and across other shapes.
        style |= {"exitX": 0.5, "exitY": 0, "entryX": 0.5, "entryY": 1}
    cell = _cell(root, line, style)
    cell.attrib |= {"edge": "1", "parent": _LAYER, "source": line.source or "", "target": line.target or ""}
    geometry = SubElement(cell, "mxGeometry", {"relative": "1", "as": "geometry"})
    if line.waypoints:
        points = SubElement(geometry, "Array", {"as": "points"})
        for x, y in line.waypoints:
            SubElement(points, "mxPoint", {"x": _number(x), "y": _number(y)})


def _cell(root: Element, thing: DiagramShape | Connection, style: Mapping[str, object]) -> Element:
    """Add a cell inside an object wrapper, which holds the label and the properties shown under Edit Data."""
    text = html.escape(thing.label, quote=False).replace("\n", "<br>")
    if thing.fact(KIND) == ShapeKind.BOX:
        text = "<b>{}</b>{}{}".format(*text.partition("<br>"))
    wrapper = SubElement(root, "object", {"label": text, **dict(thing.facts), "id": thing.id})
    return SubElement(wrapper, "mxCell", {"style": "".join(f"{name}={value};" for name, value in style.items())})


def _number(value: float) -> str:
    return f"{value:.3f}".rstrip("0").rstrip(".")
