"""Find the colour in which Word shows a text, and the colour behind it.

Word takes each of the two from the first of these that states it:

1. the run's character style, and the styles that this is based on;
2. the paragraph's style, and those that it is based on;
3. the cell, and the style of its table;
4. the file's defaults for the text, and the page colour for the ground.
"""

import re

from docx.document import Document as WordFile
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import parse_xml
from docx.oxml.ns import qn
from msgspec import Struct

from designer.report.contrast import BLACK, WHITE, luminance, mixed
from designer.report.office.damage import DamagedTemplateError
from designer.report.office.theme_colours import ThemeColours, relit
from designer.report.office.word.markup import Element, select, style_by_id, with_its_styles

_RGB = re.compile(r"[0-9A-Fa-f]{6}")
_BYTE = re.compile(r"[0-9A-Fa-f]{1,2}")
_TEXT_COLOUR = ("val", "themeColor", "themeTint", "themeShade")
_PATTERN_COLOUR = ("color", "themeColor", "themeTint", "themeShade")
_FILL_COLOUR = ("fill", "themeFill", "themeFillTint", "themeFillShade")
"""The attributes of a colour: its value, and the theme's slot that overrides this, with its tint and shade."""
_SLOTS = {"dark1": "dk1", "light1": "lt1", "dark2": "dk2", "light2": "lt2"}
_SLOTS |= {"hyperlink": "hlink", "followedHyperlink": "folHlink"}
_MAPPED_SLOTS = {
    "text1": ("t1", "dark1"),
    "background1": ("bg1", "light1"),
    "text2": ("t2", "dark2"),
    "background2": ("bg2", "light2"),
}
"""For each slot of text or background: the document's setting that maps it to the theme, and that setting's default."""
_SLOTS_OF_SHAPES = {"tx1": "text1", "bg1": "background1", "tx2": "text2", "bg2": "background2"}
_SURELY_DARK, _SURELY_LIGHT = 0.04, 0.4
"""Between these luminances of the ground, programs disagree on whether automatic text is black or white."""


class RunSetting(Struct, frozen=True):
    """What decides the colours of a run of text: the ids of its styles, and its table cell."""

    paragraph_style: str
    character_style: str = ""
    table_style: str = ""
    is_in_head: bool = False
    cell_fill: str = ""


class WordColours:
    """Works out the colours of text and background in one Word file.

    It reads the styles anew at each call, so it sees changes to them. A damaged colour counts as automatic.
    """

    def __init__(self, file: WordFile) -> None:
        self._styles: Element = file.styles.element
        self._settings: Element = file.settings.element
        self.theme_part, self.theme = _theme_of(file)
        mapping = {name: self._theme_slot(slot) for name, slot in _SLOTS_OF_SHAPES.items()}
        self.of_shapes = ThemeColours(self.theme, mapping)
        """Resolves the colours of DrawingML."""
        self.page = WHITE
        if select(self._settings, "./w:displayBackgroundShape[not(@w:val='0' or @w:val='false')]"):
            for background in file.element.findall(qn("w:background")):
                self.page = self._rgb(background, _PATTERN_COLOUR) or WHITE

    def text(self, setting: RunSetting) -> str | None:
        """Return the colour in which Word shows the text.

        Return None if the colour is automatic, and the background is one on which programs choose differently.
        """
        holders = [
            *self.styles(setting.character_style),
            *self.styles(setting.paragraph_style),
            *self._table_formats(setting),
        ]
        holders += select(self._styles, "./w:docDefaults/w:rPrDefault")
        if rgb := self.stated_text(_first(holders, "./w:rPr/w:color")):
            return rgb
        brightness = luminance(self.ground(setting))
        if brightness < _SURELY_DARK:
            return WHITE
        return BLACK if brightness > _SURELY_LIGHT else None

    def stated_text(self, colour: Element | None) -> str | None:
        """Return the colour that a ``w:color`` states; None if it is automatic."""
        return None if colour is None else self._rgb(colour, _TEXT_COLOUR)

    def ground(self, setting: RunSetting) -> str:
        """Return the colour behind the text: the topmost shading, or else the page colour."""
        paragraph_styles, table = self.styles(setting.paragraph_style), self._table_formats(setting)
        layers = (
            self.shade(_first([*self.styles(setting.character_style), *paragraph_styles], "./w:rPr/w:shd")),
            self.shade(_first(paragraph_styles, "./w:pPr/w:shd")),
            setting.cell_fill,
            self.shade(_first(table, "./w:tcPr/w:shd")),
            self.shade(_first(table, "./w:tblPr/w:shd")),
        )
        return next(filter(None, layers), self.page)

    def styles(self, style_id: str) -> list[Element]:
        """Return the style, and those that it is based on."""
        return list(with_its_styles(style_by_id(self._styles, style_id), self._styles))

    def _table_formats(self, setting: RunSetting) -> list[Element]:
        styles = self.styles(setting.table_style)
        heads = []
        if setting.is_in_head:
            for style in styles:
                heads += select(style, "./w:tblStylePr[@w:type='firstRow']")
        return heads + styles

    def shade(self, shading: Element | None) -> str | None:
        """Return the colour of a shading, which is a pattern over a fill; None if it has none. Stripes are ignored."""
        if shading is None or shading.get(qn("w:val")) == "nil":
            return None
        fill = self._rgb(shading, _FILL_COLOUR)
        pattern = shading.get(qn("w:val"), "").replace("solid", "pct100")
        percent = re.fullmatch(r"pct(100|\d\d?)", pattern)
        if percent is None:
            return fill
        return mixed(self._rgb(shading, _PATTERN_COLOUR) or BLACK, fill or self.page, int(percent[1]) / 100)

    def _rgb(self, element: Element, attributes: tuple[str, ...]) -> str | None:
        value, slot, tint, shade = (element.get(qn(f"w:{name}"), "") for name in attributes)
        themed = self._themed(slot, tint, shade) if slot else None
        return themed or (value.upper() if _RGB.fullmatch(value) else None)

    def _themed(self, slot: str, tint: str, shade: str) -> str | None:
        amount = tint or shade or "FF"
        if not _BYTE.fullmatch(amount):
            return None
        try:
            rgb = self.of_shapes.slot_rgb(self._theme_slot(slot))
        except DamagedTemplateError:
            return None
        share = int(amount, 16) / 255
        return relit(rgb, share, 1 - share if tint else 0.0)

    def _theme_slot(self, slot: str) -> str:
        """Return the theme's name of one of Word's slots, such as ``dk1`` for ``text1``."""
        if slot in _MAPPED_SLOTS:
            setting, default = _MAPPED_SLOTS[slot]
            slot = next(iter(select(self._settings, f"./w:clrSchemeMapping/@w:{setting}")), default)
        return _SLOTS.get(slot, slot)


def _theme_of(file: Element) -> tuple[Element, Element]:
    """Return the theme's part and its XML. A missing or damaged theme counts as empty."""
    try:
        part = file.part.part_related_by(RELATIONSHIP_TYPE.THEME)
        return part, parse_xml(part.blob)
    except KeyError, ValueError, SyntaxError:
        return file.part, parse_xml("<theme/>")


def _first(holders: list[Element], path: str) -> Element | None:
    for holder in holders:
        if found := select(holder, path):
            return found[0]
    return None
