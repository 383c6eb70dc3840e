"""The styles and lists of one file: finds a template's own and adds those that it lacks."""

import re

from docx.document import Document as WordFile
from docx.enum.text import WD_ALIGN_PARAGRAPH
from docx.oxml.ns import qn

from designer.drawing.graphics.ink import Palette
from designer.report.office.word.markup import (
    Element,
    attribute,
    elements,
    list_item,
    remove,
    select,
    twips,
    with_its_styles,
)
from designer.report.office.word.package import numbering
from designer.report.office.word.styles import HEADING_LEVELS, WordStyle

LIST_LEVELS = 6
LIST_STEP = 16.0
_NUMBER_EMS = (2.5, 3.3)
"""The width of a chapter's and of a section's number in the contents, as a multiple of the text size."""
_WORDS_DEFAULT_SIZE = 10.0
_MEASURED_STYLES = ("Table Text", "Table Head")
_MOST_ENLARGED = 1.15
_VALUE, _ID = qn("w:val"), qn("w:styleId")
_LOCAL_NAMES = {
    "normal": ("normální", "standard"),
    "body text": ("základní text", "textkörper"),
    "title": ("název", "titel"),
    "subtitle": ("podnadpis", "podtitul", "untertitel"),
    "caption": ("titulek", "beschriftung"),
    "list bullet": ("seznam s odrážkami", "aufzählungszeichen"),
    "list number": ("číslovaný seznam", "listennummer"),
    **{f"toc {at}": (f"obsah {at}", f"verzeichnis {at}") for at in (1, 2)},
    **{f"heading {at}": (f"nadpis {at}", f"überschrift {at}") for at in range(1, HEADING_LEVELS + 1)},
}
"""Word stores the English names of its built-in styles in every language; other programs may store these."""


class Stylesheet:
    """Gives the id of each style in the catalogue, and list definitions."""

    def __init__(self, file: WordFile, catalogue: dict[str, WordStyle], language: str, palette: Palette) -> None:
        self.catalogue = catalogue
        self.palette = palette
        self._styles: Element = file.styles.element
        self._lists = numbering(file)
        self._elements: dict[str, Element] = {}
        self._present = {
            (style.get(qn("w:type")), name.get(_VALUE, "").casefold()): style
            for style in self._styles.findall(qn("w:style"))
            for name in style.findall(qn("w:name"))
            if style.get(_ID)
        }
        for name, style in catalogue.items():
            self._elements[name] = self._adopt(style)
            if name in _MEASURED_STYLES:
                self._keep_size(style)
        self._ids = {name: str(element.get(_ID)) for name, element in self._elements.items()}
        self._number_headings()
        self._bullets = self._list_style("List Bullet", "bullet", "–")
        self._list_style("Checklist", "bullet", "□")
        self._numbers = self._define([_level(at, "decimal", f"%{at + 1}.") for at in range(LIST_LEVELS)])
        self._attach("List Number", self._instance(self._numbers), 0)
        self._set_language(language)

    def __getitem__(self, name: str) -> str:
        return self._ids[name]

    def bullet(self, level: int) -> str:
        """The paragraph property of a bulleted item; the first level is the style's own."""
        return list_item(self._bullets, min(level, LIST_LEVELS - 1)) if level else ""

    def new_numbers(self, level: int = 0, start: int = 1) -> str:
        """The paragraph property of the items of a new numbered list."""
        level = min(level, LIST_LEVELS - 1)
        restart = f'<w:lvlOverride w:ilvl="{level}"><w:startOverride w:val="{start}"/></w:lvlOverride>'
        return list_item(self._instance(self._numbers, restart), level)

    def set_contents_tabs(self, width: float) -> None:
        """Give the contents a tab stop for the title and one for the page, and no other.

        A template's stops and indents are often made for entries without a number. They are replaced in the styles,
        because Word writes the entries anew when it updates them.
        """
        indent = 0.0
        for level, ems in enumerate(_NUMBER_EMS, start=1):
            style = self._elements[f"toc {level}"]
            title_stop = indent + ems * self._size(style)
            properties = style.get_or_add_pPr()
            remove(select(properties, "./w:tabs | ./w:ind | ./w:jc"))
            stops = dict.fromkeys(self._inherited(style, "./w:pPr/w:tabs/w:tab/@w:pos"), 'w:val="clear"')
            stops[str(twips(title_stop))] = 'w:val="left"'
            stops[str(twips(width))] = 'w:val="right" w:leader="dot"'
            tabs = "".join(f"<w:tab {kind} w:pos={attribute(place)}/>" for place, kind in stops.items())
            properties.get_or_add_tabs().extend(elements(tabs))
            for side, length in (("left", indent), ("right", 0), ("firstLine", 0)):
                properties.get_or_add_ind().set(qn(f"w:{side}"), str(twips(length)))
            properties.jc_val = WD_ALIGN_PARAGRAPH.LEFT
            indent = title_stop

    def _adopt(self, style: WordStyle) -> Element:
        """Return the template's style of that name, or else add ours."""
        name = style.name.casefold()
        for known in (name, *_LOCAL_NAMES.get(name, ())):
            if (style.kind, known) in self._present:
                return self._present[style.kind, known]
        return self._add(style)

    def _keep_size(self, style: WordStyle) -> None:
        """Replace a template's style that is much larger than ours by one with its look and our size.

        The columns are measured for our size.
        """
        if style.size and self._size(self._elements[style.name]) > style.size * _MOST_ENLARGED:
            sized = WordStyle(f"{style.name} Fitted", style.name, style.size, 0, 0, flow=style.flow, place=style.place)
            self._elements[style.name] = self._adopt(sized)

    def _inherited(self, style: Element, path: str) -> list[str]:
        """Return the values at this path in the style, in those that it is based on, and in the file's defaults."""
        holders = [*with_its_styles(style, self._styles), *select(self._styles, "./w:docDefaults/*")]
        return [value for holder in holders for value in select(holder, path)]

    def _size(self, style: Element) -> float:
        half_points = next(filter(str.isdecimal, self._inherited(style, "./w:rPr/w:sz/@w:val")), None)
        return _WORDS_DEFAULT_SIZE if half_points is None else int(half_points) / 2

    def _add(self, style: WordStyle) -> Element:
        taken = {element.get(_ID) for element in self._styles}
        style_id = re.sub(r"\W", "", style.name.title())
        while style_id in taken:
            style_id += "0"
        is_default = style.name == "Normal" and not self._styles.xpath("./w:style[@w:type='paragraph'][@w:default]")
        flags = ' w:default="1"' if is_default else "" if style.built_in else ' w:customStyle="1"'
        links = f"<w:basedOn w:val={attribute(self._elements[style.base].get(_ID))}/>" if style.base else ""
        if "heading" in style.name.casefold():
            links += f"<w:next w:val={attribute(self._elements['Body Text'].get(_ID))}/>"
        (element,) = elements(
            f'<w:style w:type="{style.kind}"{flags} w:styleId="{style_id}"><w:name w:val="{style.name}"/>{links}'
            f"<w:qFormat/>{style.properties()}</w:style>"
        )
        self._styles.append(element)
        return element

    def _number_headings(self) -> None:
        """Number the headings, unless the template does: the text refers to chapters by number."""
        if not (self._is_listed("heading 1") and self._is_listed("heading 2")):
            number_id = self._instance(self._define(self._heading_levels()))
            for at in range(HEADING_LEVELS):
                self._attach(f"heading {at + 1}", number_id, at, replace=True)

    def _heading_levels(self) -> list[str]:
        return [
            f'<w:lvl w:ilvl="{at}"><w:start w:val="1"/><w:numFmt w:val="decimal"/>'
            f"<w:pStyle w:val={attribute(self[f'heading {at + 1}'])}/>"
            f'<w:lvlText w:val="{".".join(f"%{upper + 1}" for upper in range(at + 1))}"/><w:lvlJc w:val="left"/>'
            f'<w:pPr><w:ind w:left="{twips(hang)}" w:hanging="{twips(hang)}"/></w:pPr></w:lvl>'
            for at, hang in enumerate((32, 32, 44, 50))
        ]

    def _list_style(self, name: str, form: str, sign: str) -> int:
        number_id = self._instance(self._define([_level(at, form, sign) for at in range(LIST_LEVELS)]))
        self._attach(name, number_id, 0)
        return number_id

    def _is_listed(self, name: str) -> bool:
        return bool(self._elements[name].xpath("./w:pPr/w:numPr/w:numId[@w:val > 0]"))

    def _attach(self, name: str, number_id: int, level: int, *, replace: bool = False) -> None:
        if replace or not self._is_listed(name):
            item = self._elements[name].get_or_add_pPr().get_or_add_numPr()
            item.get_or_add_ilvl().val = level
            item.get_or_add_numId().val = number_id

    def _define(self, levels: list[str]) -> int:
        """Add a list definition; the schema wants all of them before the first instance."""
        known = self._lists.findall(qn("w:abstractNum"))
        number = 1 + max((int(element.get(qn("w:abstractNumId"))) for element in known), default=0)
        (element,) = elements(
            f'<w:abstractNum w:abstractNumId="{number}"><w:multiLevelType w:val="multilevel"/>{"".join(levels)}'
            "</w:abstractNum>"
        )
        self._lists.insert(len(known) + len(self._lists.findall(qn("w:numPicBullet"))), element)
        return number

    def _instance(self, definition: int, overrides: str = "") -> int:
        known = self._lists.findall(qn("w:num"))
        number = 1 + max((int(element.get(qn("w:numId"))) for element in known), default=0)
        (element,) = elements(f'<w:num w:numId="{number}"><w:abstractNumId w:val="{definition}"/>{overrides}</w:num>')
        self._lists.insert(self._lists.index(known[-1]) + 1 if known else len(self._lists), element)
        return number

    def _set_language(self, language: str) -> None:
        if not self._styles.xpath("./w:docDefaults//w:lang"):
            letters = self._elements["Normal"].get_or_add_rPr()
            if letters.find(qn("w:lang")) is None:
                letters.extend(elements("<w:lang/>"))
        for element in self._styles.iter(qn("w:lang")):
            element.set(_VALUE, language)


def _level(at: int, form: str, text: str) -> str:
    return (
        f'<w:lvl w:ilvl="{at}"><w:start w:val="1"/><w:numFmt w:val="{form}"/><w:lvlText w:val="{text}"/>'
        f'<w:lvlJc w:val="left"/><w:pPr><w:ind w:left="{twips(LIST_STEP * (at + 1))}" '
        f'w:hanging="{twips(LIST_STEP)}"/></w:pPr></w:lvl>'
    )
