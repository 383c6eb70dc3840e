"""Paths as an inline stencil: a shape that draw.io reads from a cell's style, so that the file needs no library.

Format: https://www.drawio.com/doc/faq/shape-complex-create-edit
"""

import base64
import zlib
from collections.abc import Iterable, Iterator, Sequence
from math import hypot
from urllib.parse import quote
from xml.etree.ElementTree import Element, SubElement, tostring

from msgspec import Struct

from designer.drawing.graphics.geometry import IDENTITY, Curve, Rect, Transform
from designer.drawing.graphics.ink import Stroke
from designer.drawing.graphics.marks import Group, Mark, Path
from designer.report.diagram.cells import number_text
from designer.report.diagram.look import colour

_COMMANDS = {
    "M": ("move", ("x", "y")),
    "L": ("line", ("x", "y")),
    "C": ("curve", ("x1", "y1", "x2", "y2", "x3", "y3")),
    "Z": ("close", ()),
}


class PlacedPath(Struct, frozen=True):
    """A path in the coordinates of the scene, with the opacity of the groups around it."""

    path: Path
    opacity: float


def placed_paths(marks: Iterable[Mark], transform: Transform = IDENTITY, opacity: float = 1.0) -> Iterator[PlacedPath]:
    for mark in marks:
        if isinstance(mark, Group):
            yield from placed_paths(mark.marks, transform.after(mark.transform), opacity * mark.opacity)
        elif isinstance(mark, Path):
            yield PlacedPath(_transformed(mark, transform), opacity)


def stencil_shape(paths: Sequence[PlacedPath], rect: Rect) -> str:
    """Return the ``shape`` style of a cell that has this rectangle and shows these paths."""
    shape = Element("shape", {"w": number_text(rect.width), "h": number_text(rect.height), "aspect": "variable"})
    foreground = SubElement(shape, "foreground")
    in_force: dict[str, dict[str, str]] = {}
    for placed in paths:
        for setting, attributes in _settings(placed).items():
            if in_force.get(setting) != attributes:
                SubElement(foreground, setting, attributes)
                in_force[setting] = attributes
        _write_curve(SubElement(foreground, "path"), placed.path.curve, rect)
        SubElement(foreground, _paint_command(placed.path))
    encoded = quote(tostring(shape, encoding="unicode"), safe=' <>="/').encode("ascii")
    deflated = zlib.compress(encoded, 9, wbits=-zlib.MAX_WBITS)
    return f"stencil({base64.b64encode(deflated).decode('ascii')})"


def _transformed(path: Path, transform: Transform) -> Path:
    numbers = path.curve.coordinates
    coordinates: list[float] = []
    for x, y in zip(numbers[0::2], numbers[1::2], strict=True):
        coordinates += transform.apply(x, y)
    stroke = path.stroke
    if stroke is not None:
        scale = hypot(transform.a, transform.b)
        stroke = Stroke(stroke.role, stroke.width * scale, tuple(length * scale for length in stroke.dash))
    return Path(Curve(path.curve.verbs, tuple(coordinates)), path.fill, stroke)


def _settings(placed: PlacedPath) -> dict[str, dict[str, str]]:
    """Return the commands that set up the colours and the pen for a path, with their attributes."""
    fill, stroke = placed.path.fill, placed.path.stroke
    settings = {"alpha": {"alpha": number_text(placed.opacity)}}
    if fill is not None:
        settings["fillcolor"] = {"color": colour(fill)}
    if stroke is not None:
        settings["strokecolor"] = {"color": colour(stroke.role)}
        settings["strokewidth"] = {"width": number_text(stroke.width)}
        settings["dashed"] = {"dashed": "1" if stroke.dash else "0"}
        if stroke.dash:
            in_line_widths = (number_text(length / stroke.width) for length in stroke.dash)
            settings["dashpattern"] = {"pattern": " ".join(in_line_widths)}
    return settings


def _write_curve(element: Element, curve: Curve, rect: Rect) -> None:
    for verb, numbers in curve.segments():
        tag, names = _COMMANDS[verb]
        command = SubElement(element, tag)
        for name, value in zip(names, numbers, strict=True):
            origin = rect.x if name.startswith("x") else rect.y
            command.set(name, number_text(value - origin))


def _paint_command(path: Path) -> str:
    if path.fill is None:
        return "stroke"
    return "fill" if path.stroke is None else "fillstroke"
