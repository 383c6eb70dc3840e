"""Read what a layout's placeholders look like.

A layout states little itself. For each property, such as a title's size, PowerPoint takes the first that it finds in

1. the layout's placeholder,
2. the master's placeholder of that kind,
3. the master's text style for titles, for body text or for other text.

A font or a colour found there is usually only a slot of the theme, such as ``+mj-lt`` or ``tx1``.

LibreOffice saves no text styles, and formats the placeholders' sample text instead. That is read last. PowerPoint does
not pass it on to a slide, so such a placeholder's look must be repeated there.
"""

from msgspec import Struct
from pptx.opc.constants import RELATIONSHIP_TYPE
from pptx.oxml import parse_xml
from pptx.oxml.ns import qn

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import DARK, PRINT, Role
from designer.report.contrast import luminance
from designer.report.office.damage import DamagedTemplateError, library_parsing, whole_number
from designer.report.office.powerpoint.markup import (
    Element,
    PlaceholderKey,
    Scale,
    attribute,
    local_name,
    theme_colour,
)
from designer.report.office.theme_colours import ThemeColours, opacity_of
from designer.report.slides.frame import TextPlace

_MASTER_KINDS = {"ctrTitle": "title", "subTitle": "body", "obj": "body"}
"""The master's placeholder from which one of another kind inherits."""
_TEXT_STYLES = {"title": "titleStyle", "body": "bodyStyle"}
_DEFAULT_INSETS_EMU = {"l": 91440, "t": 45720, "r": 91440, "b": 45720}
_DEFAULT_SIZE = "1800"
_DARK_TEXT, _LIGHT_TEXT = 0.18, 0.5
_USUAL_WIDTH_FONTS = frozenset(
    {"arial", "arial narrow", "helvetica", "liberation sans", "ibm plex sans", "roboto", "segoe ui", "segoe ui light"}
    | {"aptos", "aptos display", "calibri", "calibri light", "carlito", "cambria", "times new roman"}
)
"""The common fonts that are about as wide as ours, or narrower. Any other is taken to be wide."""


class Placeholder(Struct, frozen=True):
    """The place and the look of one placeholder of a layout.

    ``typeface`` and ``colour`` are as the file gives them, often slots of its theme. ``rgb`` is the actual colour.

    ``fill`` is the colour and opacity of the placeholder's own ground, if it has one. ``canvas`` is a plain ground
    of the kind that its text was made for, light or dark.
    """

    key: PlaceholderKey
    place: TextPlace
    typeface: str
    colour: str
    rgb: str
    text: str
    is_inherited: bool
    opacity: float
    fill: tuple[str, float] | None
    canvas: str


class LayoutReader:
    def __init__(self, layout: Element, scale: Scale) -> None:
        self._layout = layout.element
        with library_parsing():
            self._master = layout.slide_master.element
            self._theme = parse_xml(layout.slide_master.part.part_related_by(RELATIONSHIP_TYPE.THEME).blob)
        self._scale = scale
        maps = self._layout.xpath("./p:clrMapOvr/a:overrideClrMapping") or self._master.xpath("./p:clrMap")
        if not maps:
            raise DamagedTemplateError("clrMap")
        self.colours = ThemeColours(self._theme, dict(maps[0].attrib))

    def placeholders(self) -> list[Placeholder]:
        """Return those that have a place and horizontal text."""
        found = []
        for shape in self._layout.xpath("./p:cSld/p:spTree/p:sp[p:nvSpPr/p:nvPr/p:ph]"):
            mark = shape.xpath("./p:nvSpPr/p:nvPr/p:ph")[0]
            key = PlaceholderKey(mark.get("type", "obj"), whole_number(mark.get("idx", 0)))
            placeholder = self._placeholder(key, [shape])
            if placeholder.place.box.width > 0 and mark.get("orient") != "vert":
                found.append(placeholder)
        return found

    def body_text(self) -> Placeholder:
        """Return the master's body text, for a layout that has none."""
        return self._placeholder(PlaceholderKey("body", 1), [])

    def _placeholder(self, key: PlaceholderKey, own_shapes: list[Element]) -> Placeholder:
        kind = _MASTER_KINDS.get(key.kind, key.kind)
        masters = self._master.xpath("./p:cSld/p:spTree/p:sp[p:nvSpPr/p:nvPr/p:ph]")
        shapes = own_shapes + [shape for shape in masters if shape.xpath("./p:nvSpPr/p:nvPr/p:ph/@type") == [kind]]
        character_styles = self._character_styles(shapes, kind)

        typeface = _first(character_styles, "./a:latin/@typeface", "+mn-lt")
        place = TextPlace(
            self._text_box(shapes),
            self._scale.text_size(whole_number(_first(character_styles, "./@sz", _DEFAULT_SIZE))),
            is_bold=_first(character_styles, "./@b", "0") in {"1", "true"},
            has_wide_font=self._font_name(typeface).lower() not in _USUAL_WIDTH_FONTS,
            is_in_capitals=_first(character_styles, "./@cap", "none") != "none",
        )
        colour = _first(character_styles, "./a:solidFill/*", None)
        is_inherited = bool(self._master.xpath("./p:txStyles"))
        texts = ("".join(shape.xpath("./p:txBody//a:r/a:t/text()")).strip() for shape in shapes)
        text = next(filter(None, texts), "") if is_inherited else ""
        if colour is None:
            markup, rgb, opacity = theme_colour("tx1"), self.colours.slot_rgb("tx1"), 1.0
        else:
            markup, rgb, opacity = _markup(colour), self.colours.rgb(colour), opacity_of(colour)
        fill, canvas = self._fill(shapes), self._canvas(rgb)
        return Placeholder(key, place, typeface, markup, rgb, text, is_inherited, opacity, fill, canvas)

    def _canvas(self, text_rgb: str) -> str:
        """Return the plain ground, light or dark, for which text of this colour was made.

        Grey or orange text may be meant for either. Then the master's plain text decides.
        """
        brightness = luminance(text_rgb)
        if _DARK_TEXT < brightness < _LIGHT_TEXT:
            brightness = luminance(self.colours.slot_rgb("tx1"))
        return (DARK if brightness >= _LIGHT_TEXT else PRINT)[Role.CANVAS]

    def _character_styles(self, shapes: list[Element], kind: str) -> list[Element]:
        styles = []
        for shape in shapes:
            styles += shape.xpath("./p:txBody/a:lstStyle/a:lvl1pPr/a:defRPr")
        styles += self._master.xpath(f"./p:txStyles/p:{_TEXT_STYLES.get(kind, 'otherStyle')}/a:lvl1pPr/a:defRPr")
        if not self._master.xpath("./p:txStyles"):
            for shape in shapes:
                styles += shape.xpath("./p:txBody/a:p[1]/a:r[1]/a:rPr | ./p:txBody/a:p[1]/a:endParaRPr")
        return styles

    def _text_box(self, shapes: list[Element]) -> Rect:
        """Return the placeholder's box without the margins that its text keeps."""
        x, y, width, height = (
            whole_number(_first(shapes, f"./p:spPr/a:xfrm/{path}", 0))
            for path in ("a:off/@x", "a:off/@y", "a:ext/@cx", "a:ext/@cy")
        )
        left, top, right, bottom = (
            whole_number(_first(shapes, f"./p:txBody/a:bodyPr/@{side}Ins", default))
            for side, default in _DEFAULT_INSETS_EMU.items()
        )
        inner = (x + left, y + top, max(width - left - right, 0), max(height - top - bottom, 0))
        return Rect(*map(self._scale.points, inner))

    def _font_name(self, typeface: str) -> str:
        theme_fonts = {"+mj-lt": "a:majorFont", "+mn-lt": "a:minorFont"}
        if typeface not in theme_fonts:
            return typeface
        font = self._theme.find(f".//{qn(theme_fonts[typeface])}/{qn('a:latin')}")
        if font is None:
            raise DamagedTemplateError(typeface)
        return str(font.get("typeface"))

    def _fill(self, shapes: list[Element]) -> tuple[str, float] | None:
        """Return the colour and opacity of the placeholder's fill, or None. A gradient counts as its first colour."""
        fill = _first(shapes, "./p:spPr/*[self::a:noFill or self::a:solidFill or self::a:gradFill]", None)
        colour = None if fill is None else next(iter(fill.findall(".//{*}gs/*") or fill), None)
        return None if colour is None else (self.colours.rgb(colour), opacity_of(colour))


def _first(elements: list[Element], path: str, default: Element) -> Element:
    """Return what the first of the elements has at this path."""
    for element in elements:
        if found := element.xpath(path):
            return found[0]
    return default


def _markup(element: Element) -> str:
    """Write a colour again, with its changes."""
    name = local_name(element)
    attributes = "".join(f" {key}={attribute(value)}" for key, value in element.items() if key.isalpha())
    return f"<a:{name}{attributes}>{''.join(map(_markup, element))}</a:{name}>"
