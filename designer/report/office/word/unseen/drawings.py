"""Turn the shapes, pictures and text boxes of a Word template into layers and runs of text.

Word writes them in DrawingML. Older files, and watermarks, have them in VML, which gives a shape's place as CSS does.
"""

import re
from collections.abc import Iterator
from copy import replace
from functools import partial
from math import cos, radians, sin

from msgspec import Struct
from PIL import Image, ImageColor

from designer.drawing.graphics.geometry import IDENTITY, Rect, Transform
from designer.report.office.cleaning.trees import RELATIONSHIP, VML, local_name
from designer.report.office.damage import whole_number
from designer.report.office.visibility.layers import (
    UNPLACED,
    Item,
    Layer,
    PlacedWord,
    Rgba,
    TextRun,
    filling,
    flat_layer,
)
from designer.report.office.visibility.outlines import (
    ELLIPSE,
    UNIT_SQUARE,
    children_transform,
    placement_transform,
    shape_place,
)
from designer.report.office.visibility.shapes import (
    EMU_A_POINT,
    ShapePainter,
    ShapeTextArea,
    is_hidden_shape,
    text_colour_references,
)
from designer.report.office.word.markup import Element
from designer.report.office.word.unseen.flow import Drawing, TextFlow, moved, parts_in
from designer.report.office.word.unseen.formats import Formats, Surroundings

_SHARES_BEFORE = {"center": 0.5, "right": 1.0, "bottom": 1.0, "outside": 1.0}
_ON_PARAGRAPH = frozenset({"paragraph", "line", "text"})
_VML_SHAPES = tuple(f"{VML}{name}" for name in ("shape", "rect", "roundrect", "oval", "image", "group"))
_VML_LENGTH = re.compile(r"(-?\d{0,9}\.?\d+)(pt|in|cm|mm|pc|px)?")
_POINTS_BY_UNIT = {"pt": 1.0, "in": 72.0, "cm": 72 / 2.54, "mm": 72 / 25.4, "pc": 12.0, "px": 0.75, None: 1.0}
_VML_OFF = frozenset({"f", "false"})
_UNIT_BOX = Rect(0, 0, 1, 1)


class PageGeometry(Struct, frozen=True):
    """The paper, and the ``room`` within its margins."""

    paper: Rect
    room: Rect


class DrawingPlacement(Struct, frozen=True):
    """Where a floating drawing is, and how it stands to the text.

    It ``is_on_paragraph`` if it moves with that. It ``pushes_text`` if the text flows around it. Of two drawings, the
    one with the greater ``order`` is in front.
    """

    box: Rect
    is_on_paragraph: bool
    is_behind_text: bool
    pushes_text: bool
    order: float
    drift: float = 0.0


class _Offset(Struct, frozen=True):
    """A place along one axis: aligned in the ``base``, or at a ``distance`` or a ``share`` of it from its start."""

    base: str
    distance: float
    alignment: str
    share: float = 0.0


class DrawingReader:
    """Reads the drawings in one ``part`` of the file: its body, a header or a footer."""

    def __init__(self, formats: Formats, part: Element) -> None:
        colours = formats.colours
        self._painter = ShapePainter(colours.of_shapes, colours.theme, part, colours.theme_part)
        self.flow = TextFlow(formats, _inline_size)

    def items(self, drawing: Element, box: Rect) -> list[Item]:
        """Return the paint and the text of a drawing that has this box, from back to front."""
        if local_name(drawing.tag) != "drawing":
            return [item for shape in drawing.iterchildren(*_VML_SHAPES) for item in self._vml(shape, box, IDENTITY)]
        items: list[Item] = []
        for holder in drawing.iterchildren("*"):
            if is_hidden_shape(holder):
                continue
            for shape in holder.findall("{*}graphic/{*}graphicData/*"):
                items += self._shape(shape, _turned(box, shape), ())
        return items

    def _shape(self, shape: Element, to_page: Transform, groups: tuple[Element, ...]) -> Iterator[Item]:
        """``to_page`` leads from the unit square to the shape."""
        kind = local_name(shape.tag)
        if kind not in {"wgp", "grpSp", "wpc"}:
            has_fill_of_group = shape.find("./{*}spPr/{*}grpFill") is not None
            layers = list(self._painter.layers((shape, *groups) if has_fill_of_group else (shape,), to_page))
            yield from layers
            for content in shape.findall("{*}txbx/{*}txbxContent"):
                references = text_colour_references(shape)
                colour = self._painter.colour(references[0]) if references else None
                frame = ShapeTextArea(to_page, shape.findall("{*}bodyPr"))
                yield from self._text_box(content, frame, Surroundings(box_fill=_fill_rgb(layers), text_colour=colour))
            return

        own_place = shape.find("{*}grpSpPr/{*}xfrm")
        if own_place is None:  # a canvas, whose members are placed from its corner
            inner = Transform(1 / EMU_A_POINT, 0, 0, 1 / EMU_A_POINT, to_page.e, to_page.f)
            for fill in shape.findall("{*}bg/{*}solidFill"):
                yield Layer(to_page, partial(self._painter.image, fill))
        else:
            inner = to_page.after(children_transform(own_place))
        for member in shape.iterchildren("{*}wsp", "{*}pic", "{*}grpSp", "{*}wgp", "{*}graphicFrame"):
            place = shape_place(member)
            if place is not None and not is_hidden_shape(member):
                yield from self._shape(member, inner.after(placement_transform(place)), (shape, *groups))

    def _text_box(self, content: Element, frame: ShapeTextArea, surroundings: Surroundings) -> list[Item]:
        block = self.flow.of_container(content, frame.room.width, surroundings)
        items = block.items
        for drawing in block.drawings:
            if drawing.is_inline:
                items = [*self.items(drawing.element, drawing.box), *items]
        return moved(items, frame.placing(block.height).after(Transform(e=frame.room.x, f=frame.room.y)))

    def _vml(self, shape: Element, box: Rect, outer: Transform) -> Iterator[Item]:
        """``box`` is the shape's place in the coordinates of its group, from which ``outer`` leads to the page."""
        style = _css(shape)
        if style.get("visibility") == "hidden":
            return
        to_page = outer.after(_rotated(box, _length(style.get("rotation", ""))))
        if shape.tag == f"{VML}group":
            x, y = _pair(shape.get("coordorigin", "0,0"))
            width, height = (length or 1.0 for length in _pair(shape.get("coordsize", "1000,1000")))
            inner = to_page.after(Transform(1 / width, 0, 0, 1 / height, -x / width, -y / height))
            for member in shape.iterchildren(*_VML_SHAPES):
                place = Rect(*(_length(_css(member).get(name, "")) for name in ("left", "top", "width", "height")))
                yield from self._vml(member, place, inner)
        elif (word_art := shape.find(f"{VML}textpath[@string]")) is not None:
            colour = _vml_colour(shape) if shape.get("stroked") in _VML_OFF else None
            yield TextRun(word_art, colour, attribute="string", words=[PlacedWord(0, 0, _UNIT_BOX)], to_page=to_page)
        else:
            layer = self._vml_layer(shape, to_page)
            yield layer
            for content in shape.findall(f"{VML}textbox/{{*}}txbxContent"):
                anchor = {"middle": "ctr", "bottom": "b"}.get(style.get("v-text-anchor", ""), "t")
                frame = ShapeTextArea(to_page, [shape.makeelement("bodyPr", anchor=anchor)])
                yield from self._text_box(content, frame, Surroundings(box_fill=_fill_rgb([layer])))

    def _vml_layer(self, shape: Element, to_page: Transform) -> Layer:
        if (picture := shape.find(f"{VML}imagedata")) is not None:
            fill = picture.makeelement("blipFill")
            fill.append(picture.makeelement("blip", {f"{RELATIONSHIP}embed": picture.get(f"{RELATIONSHIP}id", "")}))
            return Layer(to_page, partial(self._painter.image, fill))
        colour = _vml_colour(shape)
        is_text_box = shape.get("type") == "#_x0000_t202" or shape.find(f"{VML}textbox") is not None
        if shape.tag == f"{VML}shape" and not is_text_box and colour is not None and colour[3]:
            colour = None  # its outline is not read, so it is not known where it has paint
        outline = ELLIPSE if shape.tag == f"{VML}oval" else UNIT_SQUARE
        return replace(flat_layer(_UNIT_BOX, colour), to_page=to_page, outline=(outline,))


def placement_of(drawing: Drawing, geometry: PageGeometry) -> DrawingPlacement:
    """Return the place of a drawing that does not stand in a line."""
    anchor = drawing.element.find("{*}anchor")
    if anchor is not None:
        size = _extent(anchor)
        across, down = (_offset(next(parts_in(anchor, f"position{axis}"), None)) for axis in "HV")
        is_behind = anchor.get("behindDoc") in {"1", "true"}
        pushes = anchor.find("{*}wrapNone") is None
        order = float(whole_number(anchor.get("relativeHeight", 0)))
    else:
        shape = next(drawing.element.iterchildren(*_VML_SHAPES), drawing.element)
        style = _css(shape)
        size = (_length(style.get("width", "")), _length(style.get("height", "")))
        across, down = _vml_offset(style, "horizontal", "left"), _vml_offset(style, "vertical", "top")
        order = _length(style.get("z-index", ""))
        is_behind = order < 0
        pushes = shape.find("{*}wrap[@type]") is not None and shape.find("{*}wrap").get("type") != "none"

    paper, room, column = geometry.paper, geometry.room, drawing.box
    spans_across = {"page": (0, paper.width), "margin": (room.x, room.width), "leftMargin": (0, room.x)}
    spans_across["rightMargin"] = (room.right, paper.width - room.right)
    spans_down = {"page": (0, paper.height), "margin": (room.y, room.height), "topMargin": (0, room.y)}
    spans_down["bottomMargin"] = (room.bottom, paper.height - room.bottom)
    x = _start(across, spans_across.get(across.base, (column.x, column.width)), size[0])
    y = _start(down, spans_down.get(down.base, (column.y, 0)), size[1])
    is_known = across.base in {*spans_across, "column", "text"} and down.base in {*spans_down, *_ON_PARAGRAPH}
    placement = DrawingPlacement(Rect(x, y, *size), down.base in _ON_PARAGRAPH, is_behind, pushes, order)
    # A drawing whose place is unknown covers nothing, but may be behind any text.
    return placement if is_known else replace(placement, is_behind_text=True, drift=2 * UNPLACED)


def _start(offset: _Offset, span: tuple[float, float], length: float) -> float:
    start, room = span
    if offset.alignment:
        return start + _SHARES_BEFORE.get(offset.alignment, 0.0) * (room - length)
    return start + offset.distance + offset.share * room


def _offset(position: Element | None) -> _Offset:
    if position is None:
        return _Offset("", 0.0, "")
    distance = whole_number(position.findtext("{*}posOffset") or 0) / EMU_A_POINT
    share = whole_number(position.findtext("{*}pctPosHOffset") or position.findtext("{*}pctPosVOffset") or 0) / 100_000
    return _Offset(position.get("relativeFrom", ""), distance, position.findtext("{*}align") or "", share)


def _vml_offset(style: dict[str, str], axis: str, side: str) -> _Offset:
    base = style.get(f"mso-position-{axis}-relative", "text").replace("-margin-area", "Margin")
    distance = _length(style.get(f"margin-{side}", "")) + _length(style.get(side, ""))
    return _Offset(base, distance, style.get(f"mso-position-{axis}", "").replace("absolute", ""))


def _inline_size(drawing: Element) -> tuple[float, float] | None:
    if (inline := drawing.find("{*}inline")) is not None:
        return _extent(inline)
    for shape in drawing.iterchildren(*_VML_SHAPES):
        style = _css(shape)
        if style.get("position") != "absolute":
            return _length(style.get("width", "")), _length(style.get("height", ""))
    return None


def _extent(holder: Element) -> tuple[float, float]:
    for extent in holder.findall("{*}extent"):
        return whole_number(extent.get("cx", 0)) / EMU_A_POINT, whole_number(extent.get("cy", 0)) / EMU_A_POINT
    return 0.0, 0.0


def _turned(box: Rect, shape: Element) -> Transform:
    """Return the transform from the unit square to the box, turned and flipped as the shape is."""
    place = shape_place(shape)
    if place is None:
        return filling(box)
    flipped = Transform(-1, 0, 0, 1, 1, 0) if place.get("flipH") in {"1", "true"} else IDENTITY
    if place.get("flipV") in {"1", "true"}:
        flipped = flipped.after(Transform(1, 0, 0, -1, 0, 1))
    return _rotated(box, whole_number(place.get("rot", 0)) / 60_000).after(flipped)


def _rotated(box: Rect, degrees: float) -> Transform:
    angle, centre = radians(degrees), box.centre
    turning = Transform(cos(angle), sin(angle), -sin(angle), cos(angle), centre.x, centre.y)
    return turning.after(filling(box.moved(-centre.x, -centre.y)))


def _fill_rgb(layers: list[Layer]) -> str | None:
    """Return the mean colour of a text box's fill; None if it has no opaque one."""
    fill = layers[0].fill if layers else None
    mean = b"" if fill is None else fill.resize((1, 1), Image.Resampling.BOX).tobytes()
    return mean[:3].hex().upper() if mean and mean[3] > 127 else None


def _vml_colour(shape: Element) -> Rgba | None:
    """Return the colour of a shape's fill; None if it is no plain colour."""
    fill = {name: value for found in shape.findall(f"{VML}fill") for name, value in found.items()}
    if shape.get("filled") in _VML_OFF or fill.get("on") in _VML_OFF:
        return (0, 0, 0, 0)
    if fill.get("type", "solid") != "solid":
        return None
    opacity = fill.get("opacity", "1")
    share = _length(opacity.removesuffix("f")) / (65_536 if opacity.endswith("f") else 1)
    try:
        # A colour may be followed by its number in the theme, as in "#4472c4 [3204]".
        rgb = ImageColor.getrgb(fill.get("color", shape.get("fillcolor", "white")).partition(" ")[0])
    except ValueError:
        return None
    return (*rgb[:3], round(255 * min(max(share, 0.0), 1.0)))


def _css(shape: Element) -> dict[str, str]:
    declarations = (declaration.partition(":") for declaration in shape.get("style", "").split(";"))
    return {name.strip(): value.strip() for name, _, value in declarations}


def _length(text: str) -> float:
    """Return a length of VML in points, or a plain number; 0 if it is neither."""
    found = _VML_LENGTH.fullmatch(text.strip())
    return float(found[1]) * _POINTS_BY_UNIT[found[2]] if found else 0.0


def _pair(text: str) -> tuple[float, float]:
    first, _, second = text.partition(",")
    return _length(first), _length(second)
