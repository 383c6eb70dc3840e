"""The formatting of a template's paragraphs, runs and cells, as it results from their styles. Lengths are in points.

Word takes each property from the first of these that states it: the text itself, its character style, its paragraph
style, the parts of its table's style that apply to the cell, and the file's defaults.
"""

import re
from collections.abc import Iterable, Sequence

from docx.oxml.ns import qn
from msgspec import Struct

from designer.report.contrast import plainest_on
from designer.report.office.cleaning.trees import local_name
from designer.report.office.visibility.layers import TRANSPARENT, Rgba, opaque
from designer.report.office.visibility.lines import Font, ParagraphFormat, TabStop
from designer.report.office.visibility.shapes import theme_font
from designer.report.office.word.colours import WordColours
from designer.report.office.word.markup import Element, select

Properties = dict[str, Element]
"""The elements that state a text's properties, such as ``color``, by their local names."""

_NUMBER = re.compile(r"-?\d{1,9}(\.\d+)?")
_OFF = frozenset({"0", "false", "off"})
_ALIGNMENTS = {"center": 0.5, "right": 1.0, "end": 1.0, "decimal": 1.0}
_HIGHLIGHTS = {"black": "000000", "white": "FFFFFF", "darkGray": "808080", "lightGray": "C0C0C0"}
_HIGHLIGHTS |= {"red": "FF0000", "green": "00FF00", "blue": "0000FF"}
_HIGHLIGHTS |= {"cyan": "00FFFF", "magenta": "FF00FF", "yellow": "FFFF00"}
_HIGHLIGHTS |= {"darkRed": "800000", "darkGreen": "008000", "darkBlue": "000080"}
_HIGHLIGHTS |= {"darkCyan": "008080", "darkMagenta": "800080", "darkYellow": "808000"}
_LOOK_BITS = {"firstRow": 0x20, "lastRow": 0x40, "firstColumn": 0x80, "lastColumn": 0x100}
_LOOK_BITS |= {"noHBand": 0x200, "noVBand": 0x400}
_DEFAULT_LOOK = "04A0"
_CORNERS = {("firstRow", "firstCol"): "nwCell", ("firstRow", "lastCol"): "neCell"}
_CORNERS |= {("lastRow", "firstCol"): "swCell", ("lastRow", "lastCol"): "seCell"}


class Surroundings(Struct, frozen=True):
    """What a paragraph takes from the cell or the text box in which it stands.

    ``shading`` is the colour of the cell. ``box_fill`` is that of the text box, on which automatic text turns black or
    white, unless the box gives it a ``text_colour``.
    """

    table_formats: tuple[Element, ...] = ()
    shading: str | None = None
    box_fill: str | None = None
    text_colour: Rgba | None = None


class Formats:
    """Resolves the formatting in one Word file."""

    def __init__(self, file: Element, colours: WordColours) -> None:
        self.colours = colours
        styles = file.styles.element
        self._defaults = select(styles, "./w:docDefaults/*")
        self._default_style = "".join(select(styles, "./w:style[@w:type='paragraph'][@w:default='1']/@w:styleId")[:1])
        self._styles_by_id: dict[str, list[Element]] = {}
        self._merged: dict[tuple[Element, ...], Properties] = {}

    def of_paragraph(self, paragraph: Element, surroundings: Surroundings) -> Properties:
        inherited = self._inherited("pPr", (*self._paragraph_styles(paragraph), *surroundings.table_formats))
        return inherited | _stated([paragraph], "pPr")

    def of_run(self, run: Element | None, paragraph: Element, surroundings: Surroundings) -> Properties:
        """Return the properties of a run, or for None those of the paragraph's mark."""
        own = _stated(paragraph.findall(qn("w:pPr")) if run is None else [run], "rPr")
        styles = (*self._styles(value_of(own, "rStyle")), *self._paragraph_styles(paragraph))
        styles += surroundings.table_formats
        properties = self._inherited("rPr", styles) | own
        if surroundings.text_colour and "color" not in own | _stated(styles, "rPr"):
            properties.pop("color", None)  # a shape's text colour goes before the file's default
        return properties

    def font(self, run: Properties) -> Font:
        name = value_of(run, "rFonts", "ascii")
        if slot := value_of(run, "rFonts", "asciiTheme"):
            name = theme_font(self.colours.theme, is_for_headings=slot.startswith("major"))
        size = number_of(run, "sz", default=20) / 2
        return Font(name or "Times New Roman", size, is_on(run, "b"), is_on(run, "caps"))

    def text_colours(
        self, run: Properties, paragraph: Properties, surroundings: Surroundings
    ) -> tuple[Rgba | None, Rgba | None]:
        """Return the colour of a run's letters and of its shading, as a ``TextRun`` takes them."""
        shade = self.colours.shade
        shading = shade(run.get("shd")) or shade(paragraph.get("shd")) or surroundings.shading
        behind = _HIGHLIGHTS.get(value_of(run, "highlight")) or shading

        colour: Rgba | None
        if _has_visible_effect(run):
            colour = None
        elif "textFill" in run and run["textFill"].find("{*}noFill") is not None:
            colour = TRANSPARENT
        elif stated := self.colours.stated_text(run.get("color")):
            colour = opaque(stated)
        else:
            # Automatic text suits its shading, but not its highlight or a shape behind it.
            ground = shading or surroundings.box_fill or self.colours.page
            colour = surroundings.text_colour or opaque(plainest_on((ground,)))
        return colour, opaque(behind) if behind else None

    def in_cell(self, cell: Element, row: Element, table: Element, place: tuple[range, range]) -> Surroundings:
        """Return what a cell gives its paragraphs. ``place`` has the rows and the cells from this one to the last."""
        own = _stated([table], "tblPr")
        styles = self._styles(value_of(own, "tblStyle"))
        table_properties = _stated(styles, "tblPr") | own | _stated([row], "tblPrEx")
        formats = []
        for part in _style_parts(table_properties, *place):
            for style in styles:
                formats += [found for found in style.findall(qn("w:tblStylePr")) if found.get(qn("w:type")) == part]
        formats += styles
        cell_shading = _stated([cell, *formats], "tcPr").get("shd")
        shading = self.colours.shade(cell_shading) or self.colours.shade(table_properties.get("shd"))
        return Surroundings(tuple(formats), shading)

    def _paragraph_styles(self, paragraph: Element) -> list[Element]:
        return self._styles(value_of(_stated([paragraph], "pPr"), "pStyle")) or self._styles(self._default_style)

    def _styles(self, style_id: str) -> list[Element]:
        if style_id not in self._styles_by_id:
            self._styles_by_id[style_id] = self.colours.styles(style_id)
        return self._styles_by_id[style_id]

    def _inherited(self, kind: str, styles: tuple[Element, ...]) -> Properties:
        key = (kind, *styles)
        if key not in self._merged:
            self._merged[key] = _stated([*styles, *self._defaults], kind)
        return self._merged[key]


def properties_of(element: Element, kind: str) -> Properties:
    """Return what the element itself states in its child ``kind``, such as ``tcPr``."""
    return _stated([element], kind)


def paragraph_format(paragraph: Properties) -> ParagraphFormat:
    rule, line = value_of(paragraph, "spacing", "lineRule") or "auto", number_of(paragraph, "spacing", "line", 240)
    tabs = []
    for tab in paragraph.get("tabs", ()):
        stop = {"tab": tab}
        if value_of(stop, "tab") != "clear":
            tabs.append(TabStop(points_of(stop, "tab", "pos"), alignment_of(value_of(stop, "tab"))))
    return ParagraphFormat(
        alignment_of(value_of(paragraph, "jc")),
        left=points_of(paragraph, "ind", "left") or points_of(paragraph, "ind", "start"),
        right=points_of(paragraph, "ind", "right") or points_of(paragraph, "ind", "end"),
        first_line=points_of(paragraph, "ind", "firstLine") - points_of(paragraph, "ind", "hanging"),
        spacing=line / 240 if rule == "auto" else 1.0,
        exact_height=line / 20 if rule == "exact" else None,
        least_height=line / 20 if rule == "atLeast" else 0.0,
        tabs=tuple(tabs),
    )


def alignment_of(name: str) -> float:
    """Return the share of the free room that is on the left of something aligned in this way."""
    return _ALIGNMENTS.get(name, 0.0)


def value_of(properties: Properties, name: str, attribute: str = "val") -> str:
    return str(properties[name].get(qn(f"w:{attribute}"), "")) if name in properties else ""


def number_of(properties: Properties, name: str, attribute: str = "val", default: float = 0) -> float:
    value = value_of(properties, name, attribute)
    return float(value) if _NUMBER.fullmatch(value) else default


def points_of(properties: Properties, name: str, attribute: str = "val", default: float = 0) -> float:
    """Return a length that is stored in twentieths of a point."""
    return number_of(properties, name, attribute, default * 20) / 20


def is_on(properties: Properties, name: str) -> bool:
    return name in properties and value_of(properties, name) not in _OFF


def _stated(holders: Sequence[Element], kind: str) -> Properties:
    """Merge the properties of the holders, of which the first decides.

    Indents, spacing and fonts are inherited attribute by attribute, and tab stops add up.
    """
    merged: Properties = {}
    for holder in reversed(holders):
        for element in _children(holder.findall(qn(f"w:{kind}"))):
            name = local_name(element.tag)
            if name in merged and name in {"ind", "spacing", "rFonts", "tabs"}:
                merged[name] = _joined(merged[name], element)
            else:
                merged[name] = element
    return merged


def _children(parents: Iterable[Element]) -> list[Element]:
    return [child for parent in parents for child in parent.iterchildren("*")]


def _joined(inherited: Element, own: Element) -> Element:
    joined = own.makeelement(own.tag, {**inherited.attrib, **own.attrib})
    if qn("w:ascii") in own.attrib and qn("w:asciiTheme") not in own.attrib:
        joined.attrib.pop(qn("w:asciiTheme"), None)
    stops = {tab.get(qn("w:pos")): tab for tab in _children([inherited, own])}
    joined.extend(tab.makeelement(tab.tag, tab.attrib) for tab in stops.values())
    return joined


def _has_visible_effect(run: Properties) -> bool:
    """Whether an outline, a shadow, a glow or a gradient shows the letters on a ground of their own colour."""
    if any(is_on(run, name) for name in ("outline", "shadow", "emboss", "imprint")):
        # Word writes an empty shadow of the newer kind for text that has none.
        return "shadow" not in run or run["shadow"].tag == qn("w:shadow") or not _is_clear(run["shadow"])
    has_outline = "textOutline" in run and run["textOutline"].find("{*}solidFill") is not None
    has_gradient = "textFill" in run and run["textFill"].find("{*}gradFill") is not None
    return has_outline or has_gradient or ("glow" in run and not _is_clear(run["glow"]))


def _is_clear(effect: Element) -> bool:
    """Whether a glow or a shadow has no extent."""
    extents = (value for name, value in effect.items() if local_name(name) in {"rad", "blurRad", "dist"})
    return all(value == "0" for value in extents)


def _style_parts(table: Properties, rows: range, cells: range) -> list[str]:
    """Return the parts of a table's style that apply to a cell, the strongest first."""
    bits = value_of(table, "tblLook")
    if not re.fullmatch(r"[0-9A-Fa-f]{1,4}", bits):
        bits = "0" if "tblLook" in table else _DEFAULT_LOOK
    look = set()
    for name, bit in _LOOK_BITS.items():
        stated = value_of(table, "tblLook", name)
        if stated not in _OFF and (stated or int(bits, 16) & bit):
            look.add(name)

    has_part = {
        "firstRow": "firstRow" in look and rows.start == 0,
        "lastRow": "lastRow" in look and len(rows) == 1,
        "firstCol": "firstColumn" in look and cells.start == 0,
        "lastCol": "lastColumn" in look and len(cells) == 1,
    }
    edges = [part for part, applies in has_part.items() if applies]
    corners = [corner for meeting, corner in _CORNERS.items() if set(meeting) <= set(edges)]
    bands = []
    if "noHBand" not in look and not has_part["firstRow"]:
        band = (rows.start - ("firstRow" in look)) // max(number_of(table, "tblStyleRowBandSize"), 1)
        bands.append("band2Horz" if band % 2 else "band1Horz")
    if "noVBand" not in look and not has_part["firstCol"]:
        band = (cells.start - ("firstColumn" in look)) // max(number_of(table, "tblStyleColBandSize"), 1)
        bands.append("band2Vert" if band % 2 else "band1Vert")
    return [*corners, *edges, *bands, "wholeTable"]
