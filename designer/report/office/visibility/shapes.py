"""Turn the shapes of DrawingML, which Word and PowerPoint share, into layers. Their lengths are in EMU."""

from collections.abc import Iterable, Iterator, Sequence
from math import hypot

from PIL import Image

from designer.drawing.graphics.geometry import Rect, Transform
from designer.report.contrast import WHITE
from designer.report.office.cleaning.trees import Element, local_name
from designer.report.office.damage import DamagedTemplateError, whole_number
from designer.report.office.theme_colours import ThemeColours, opacity_of
from designer.report.office.visibility.fills import FILLS, FillPainter, theme_fill
from designer.report.office.visibility.layers import TRANSPARENT, Layer, Rgba, opaque
from designer.report.office.visibility.outlines import sure_outline

EMU_A_POINT = 12700
_DEFAULT_INSETS = {"lIns": 91440, "tIns": 45720, "rIns": 91440, "bIns": 45720}
_SHARE_ABOVE_TEXT = {"ctr": 0.5, "b": 1.0}
_LINES = frozenset({"line", "straightConnector1"})


class ShapePainter:
    """Reads the paint of the shapes in one ``part`` of a file. A colour that cannot be read counts as unknown."""

    def __init__(self, colours: ThemeColours, theme: Element, part: Element, theme_part: Element) -> None:
        self.colours = colours
        self._theme = theme
        self._part = part
        self._theme_part = theme_part

    def layers(self, holders: Sequence[Element], to_page: Transform) -> Iterator[Layer]:
        """Yield the paint of a shape or picture. ``holders`` are the shape, and then what it takes its fill from."""
        shape = holders[0]
        if shape.find("{*}spPr") is None:  # a chart or a diagram
            yield Layer(to_page, lambda: None)
            return
        preset = shape.find("./{*}spPr/{*}prstGeom")
        if preset is not None and preset.get("prst") in _LINES:
            yield from self._stroke(shape, to_page)
            return

        fills = shape.findall("{*}blipFill")
        for holder in holders:
            for properties in holder.iterchildren("{*}spPr", "{*}grpSpPr"):
                fills += properties.iterchildren(*FILLS)
        reference = shape.find("./{*}style/{*}fillRef")
        if fills and local_name(fills[0].tag) != "noFill":
            yield Layer(to_page, lambda: self.image(fills[0]), sure_outline(shape))
        elif not fills and reference is not None:
            yield Layer(to_page, lambda: self.image(reference), sure_outline(shape))

    def image(self, fill: Element) -> Image.Image | None:
        """Return the image of a fill, or of a reference to one of the theme's fills; None if it is unknown."""
        try:
            if not local_name(fill.tag).endswith("Ref"):
                return FillPainter(self.colours, self._part).image(fill)
            style = theme_fill(self._theme, fill)
            if style is None:
                return Image.new("RGBA", (1, 1), TRANSPARENT)
            given = self.colours.rgb(fill[0]) if len(fill) else WHITE
            return FillPainter(self.colours, self._theme_part, given).image(style)
        except DamagedTemplateError:
            return None

    def colour(self, holder: Element) -> Rgba | None:
        """Return the one colour of a text's fill, or of another element that holds a colour; None if there is none."""
        if local_name(holder.tag) == "noFill":
            return TRANSPARENT
        stated = holder.findall(".//{*}gs/*") or holder[:1]
        try:
            colours = {(*opaque(self.colours.rgb(colour))[:3], round(255 * opacity_of(colour))) for colour in stated}
        except DamagedTemplateError:
            return None
        is_plain = len(colours) == 1 and local_name(holder.tag) not in {"blipFill", "pattFill"}
        return colours.pop() if is_plain else None

    def _stroke(self, shape: Element, to_page: Transform) -> Iterator[Layer]:
        """Yield a straight line as a narrow rectangle, since a thick one can serve as a band or strike text out."""
        line = shape.find("./{*}spPr/{*}ln[@w]")
        start, end = to_page.apply(0, 0), to_page.apply(1, 1)
        length = hypot(end.x - start.x, end.y - start.y)
        if line is None or not length:
            return
        fills = [*line.iterchildren(*FILLS), *shape.findall("./{*}style/{*}lnRef")]
        colour = self.colour(fills[0]) if fills else TRANSPARENT
        share = whole_number(line.get("w")) / EMU_A_POINT / length
        across, down = (start.y - end.y) * share, (end.x - start.x) * share
        band = Transform(end.x - start.x, end.y - start.y, across, down, start.x - across / 2, start.y - down / 2)
        yield Layer(band, lambda: None if colour is None else Image.new("RGBA", (1, 1), colour))


class ShapeTextArea:
    """The room for a shape's text. ``bodies`` are the shape's ``bodyPr``, and then those that it inherits from."""

    def __init__(self, to_page: Transform, bodies: Sequence[Element]) -> None:
        width, height = hypot(to_page.a, to_page.b) or 1.0, hypot(to_page.c, to_page.d) or 1.0
        self.to_page = to_page.after(Transform(1 / width, 0, 0, 1 / height, 0, 0))
        """Leads from the room to the page."""
        is_mirrored = to_page.a * to_page.d < to_page.b * to_page.c
        if is_mirrored:  # a shape is flipped, but never its text
            self.to_page = self.to_page.after(Transform(-1, 0, 0, 1, width, 0))
        direction = first_value(bodies, "vert", "horz")
        if direction != "horz":
            turned = Transform(0, -1, 1, 0, 0, height) if direction == "vert270" else Transform(0, 1, -1, 0, width, 0)
            self.to_page = self.to_page.after(turned)
            width, height = height, width

        left, top, right, bottom = (
            whole_number(first_value(bodies, side, str(default))) / EMU_A_POINT
            for side, default in _DEFAULT_INSETS.items()
        )
        self.room = Rect(left, top, width - left - right, height - top - bottom)
        self.wraps = first_value(bodies, "wrap", "square") != "none"
        self._share_above = _SHARE_ABOVE_TEXT.get(first_value(bodies, "anchor", "t"), 0.0)

    def placing(self, text_height: float) -> Transform:
        """Return the transform to the page for text of this height, which was set from the top of the room."""
        return self.to_page.after(Transform(f=self._share_above * (self.room.height - text_height)))


def first_value(elements: Iterable[Element], attribute: str, default: str) -> str:
    """Return the attribute of the first element that has it."""
    return next((element.get(attribute) for element in elements if attribute in element.attrib), default)


def text_colour_references(shape: Element) -> list[Element]:
    """Return the element with which a shape's style colours its text, if it has one."""
    return [reference for reference in shape.findall("{*}style/{*}fontRef") if len(reference)]


def is_hidden_shape(shape: Element) -> bool:
    labels = shape.findall("{*}docPr") or shape.findall("{*}cNvPr") or shape.findall("./*/{*}cNvPr")
    return first_value(labels[:1], "hidden", "0") in {"1", "true"}


def theme_font(theme: Element, *, is_for_headings: bool) -> str:
    font = theme.find(f".//{{*}}{'major' if is_for_headings else 'minor'}Font/{{*}}latin")
    return "" if font is None else str(font.get("typeface", ""))
