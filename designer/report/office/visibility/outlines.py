"""The outlines of shapes and pictures, as polygons. Lengths are in the file's EMU."""

import re
from collections.abc import Iterator
from math import cos, radians, sin

from msgspec import Struct

from designer.drawing.graphics.geometry import Curve, Point, Transform, ellipse, translation
from designer.report.office.cleaning.trees import Element, local_name
from designer.report.office.damage import DamagedTemplateError, whole_number

Polygon = tuple[Point, ...]

UNIT_SQUARE = (Point(0, 0), Point(1, 0), Point(1, 1), Point(0, 1))
ELLIPSE = ellipse(Point(0.5, 0.5), 0.5, 0.5).flattened()[0]
_PRESETS = {
    "ellipse": ELLIPSE,
    "rtTriangle": (Point(0, 0), Point(1, 1), Point(0, 1)),
    "triangle": (Point(0.5, 0), Point(1, 1), Point(0, 1)),
    "diamond": (Point(0.5, 0), Point(1, 0.5), Point(0.5, 1), Point(0, 0.5)),
    "line": (),
    "frame": (),
}
"""The outlines of PowerPoint's preset shapes, in a square of side 1. Any other shape is taken to fill its box."""
_BOXES = re.compile(
    r"rect|(round|snip)\w*Rect\w*|wedge\w*RectCallout|flowChart(Alternate)?Process|plaque|bevel|foldedCorner"
)
_HOLLOW = re.compile(
    r"donut|noSmoking|halfFrame|corner\w*|diagStripe|moon|chord|pie|\w*([aA]rc|Arrow|[bB]race|[bB]racket|Connector)\w*"
)
"""The preset shapes that fill nearly all of their box, and those that may leave its middle empty."""
_VERBS = {"moveTo": "M", "lnTo": "L", "cubicBezTo": "C", "close": "Z"}
_POINTS_BY_VERB = {"M": 1, "L": 1, "C": 3, "Z": 0}
_UNITS_A_DEGREE = 60_000


class Artwork(Struct, frozen=True):
    """A shape or picture of a master or layout, with its outline.

    ``holders`` are the shape and then the groups around it, from which it may take its fill.
    """

    holders: tuple[Element, ...]
    polygons: tuple[Polygon, ...]


def artwork_in(tree: Element, to_slide: Transform, groups: tuple[Element, ...] = ()) -> Iterator[Artwork]:
    """Yield the visible shapes and pictures of a master or layout, from back to front.

    Placeholders are left out, because they are only patterns for a slide's own shapes.
    """
    for shape in tree.iterchildren("{*}sp", "{*}pic", "{*}grpSp"):
        place = shape.find("./*/{*}xfrm")
        is_shown = shape.find("./*/{*}cNvPr[@hidden='1']") is None and shape.find("./*/*/{*}ph") is None
        if not is_shown or place is None or place.find("{*}ext") is None:
            continue
        from_unit_square = to_slide.after(placement_transform(place))
        if local_name(shape.tag) == "grpSp":
            yield from artwork_in(shape, from_unit_square.after(children_transform(place)), (shape, *groups))
            continue
        outlines = [outline for outline in _outlines(shape) if len(outline) > 2]
        yield Artwork((shape, *groups), tuple(_moved(outline, from_unit_square) for outline in outlines))


def sure_outline(shape: Element) -> tuple[Polygon, ...]:
    """Return the part of the unit square that a shape is sure to fill. It is empty if that is not known."""
    paths = [path for path in shape.findall("./{*}spPr/{*}custGeom/{*}pathLst/{*}path") if path.get("fill") != "none"]
    if shape.find("./{*}spPr/{*}custGeom") is not None:
        polygons: list[Polygon] = []
        for path in paths:
            polygons += _freeform(path) or ()
        return tuple(polygon for polygon in polygons if len(polygon) > 2)
    preset = shape.find("./{*}spPr/{*}prstGeom")
    name = "rect" if preset is None else preset.get("prst", "")
    if _BOXES.fullmatch(name):
        return (UNIT_SQUARE,)
    outline = () if _HOLLOW.fullmatch(name) else _PRESETS.get(name, ELLIPSE)
    return (outline,) if outline else ()


def shape_place(shape: Element) -> Element | None:
    """Return the ``xfrm`` of a shape, a picture, a group or a frame."""
    places = shape.findall("{*}xfrm") + shape.findall("{*}spPr/{*}xfrm") + shape.findall("{*}grpSpPr/{*}xfrm")
    return places[0] if places else None


def _moved(polygon: Polygon, transform: Transform) -> Polygon:
    return tuple(transform.apply(*corner) for corner in polygon)


def placement_transform(place: Element) -> Transform:
    """Return the transform from the unit square to a shape's place. A shape is flipped and turned about its centre."""
    x, y = _pair(place.find("{*}off"), "x", "y")
    width, height = _pair(place.find("{*}ext"), "cx", "cy")
    across = -width if place.get("flipH") in {"1", "true"} else width
    down = -height if place.get("flipV") in {"1", "true"} else height
    angle = radians(whole_number(place.get("rot", 0)) / _UNITS_A_DEGREE)
    turning = Transform(cos(angle), sin(angle), -sin(angle), cos(angle), x + width / 2, y + height / 2)
    return turning.after(Transform(across, 0, 0, down, -across / 2, -down / 2))


def children_transform(place: Element) -> Transform:
    """Return the transform from the coordinates of a group's members to the unit square."""
    x, y = _pair(place.find("{*}chOff"), "x", "y")
    width, height = _pair(place.find("{*}chExt"), "cx", "cy")
    return Transform(1 / (width or 1), 0, 0, 1 / (height or 1), 0, 0).after(translation(-x, -y))


def _outlines(shape: Element) -> Iterator[Polygon]:
    paths = shape.findall("./{*}spPr/{*}custGeom/{*}pathLst/{*}path")
    if not paths:
        preset = shape.find("./{*}spPr/{*}prstGeom")
        yield _PRESETS.get("rect" if preset is None else preset.get("prst"), UNIT_SQUARE)
    for path in paths:
        if path.get("fill") != "none":
            yield from _freeform(path) or (UNIT_SQUARE,)


def _freeform(path: Element) -> tuple[Polygon, ...] | None:
    """Return the polygons of a freeform path in the unit square; None if it has arcs, or its points are formulas."""
    width, height = _pair(path, "w", "h")
    values = [point.get(axis, "") for point in path.iter("{*}pt") for axis in "xy"]
    verbs = "".join(_VERBS.get(local_name(step.tag), "?") for step in path.iterchildren("*"))
    is_plain = verbs.startswith("M") and "?" not in verbs and all(value.lstrip("-").isdigit() for value in values)
    if not (is_plain and width and height):
        return None
    if len(values) < 2 * sum(_POINTS_BY_VERB[verb] for verb in verbs):
        raise DamagedTemplateError(verbs)
    shares: list[float] = []
    for x, y in zip(values[::2], values[1::2], strict=True):
        shares += (whole_number(x) / width, whole_number(y) / height)
    return Curve(verbs, tuple(shares)).flattened()


def _pair(element: Element | None, first: str, second: str) -> tuple[int, int]:
    if element is None:
        return 0, 0
    return whole_number(element.get(first, 0)), whole_number(element.get(second, 0))
