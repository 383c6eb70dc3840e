"""Make our text legible in a firm's Word template.

A template's style is adopted by its name, but its colour was chosen for a ground that we may not have: a white "Table
Head" expects a dark row. Our own styles in turn expect white paper. So each text is checked against its ground.

A colour is mended in its style, so that text typed later and updated contents are legible too. It is set on the text
itself where one style stands on unlike grounds, or where the firm's own pages use that style and must not change.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from docx.document import Document as WordFile
from docx.oxml.ns import qn
from docx.shared import RGBColor

from designer.report.contrast import is_legible, mended, plainest_on
from designer.report.office.word.colours import RunSetting, WordColours
from designer.report.office.word.markup import Element, elements, paragraphs_in, remove, select
from designer.report.office.word.package import margins
from designer.report.office.word.styles import shading

_ARTWORK = ".//wp:anchor | .//w:pict/*[contains(@style, 'absolute')][not(starts-with(@id, 'PowerPlusWaterMark'))]"


class LegibilityGuard:
    """Recolours our text wherever it could not be read in the firm's template.

    Create it before our text is written, so that it can note which styles the firm's own text uses, and leave those
    alone. ``own_pages`` are the firm's pages, which were taken out of the body.
    """

    def __init__(self, file: WordFile, own_pages: Sequence[Element]) -> None:
        self._file = file
        self._colours = WordColours(file)
        firm_margins = [part.element for part in margins(file, own_pages)]
        self._has_artwork = any(select(margin, _ARTWORK) for margin in firm_margins)
        self._firm_styles: set[Element] = set()
        for paragraph in paragraphs_in([*own_pages, *firm_margins]):
            if select(paragraph, ".//w:t"):
                self._keep_styles_of(paragraph)

    def mend(self, margin_styles: Iterable[str]) -> None:
        """Make the body legible, and those paragraphs of the headers and footers that have one of these style ids."""
        ours = set(margin_styles)
        in_margins = paragraphs_in(part.element for part in margins(self._file))
        our_lines = [paragraph for paragraph in in_margins if paragraph.style in ours]
        runs = _runs_by_setting([*paragraphs_in([self._file.element.body]), *our_lines])
        wanted = {setting: self._wanted_colour(setting) for setting in runs}

        # Paragraphs come first, since most character styles take their colour. Then the most frequent setting decides.
        settled = set(self._firm_styles)
        for setting in sorted(runs, key=lambda setting: (bool(setting.character_style), -len(runs[setting]))):
            style = self._deciding_style(setting)
            if style not in settled and self._colours.text(setting) != wanted[setting]:
                _set_colour(style.get_or_add_rPr(), wanted[setting])
            settled.add(style)

        for setting, its_runs in runs.items():
            if self._colours.text(setting) != wanted[setting]:
                for run in its_runs:
                    _set_colour(run.get_or_add_rPr(), wanted[setting])
                    if not setting.character_style:
                        _colour_number(run, wanted[setting])
        if self._has_artwork:
            self._cover_artwork(our_lines)

    def _keep_styles_of(self, paragraph: Element) -> None:
        style_ids = select(paragraph, "./w:pPr/w:pStyle/@w:val")
        style_ids = style_ids or select(self._file.styles.element, "./*[@w:type='paragraph'][@w:default]/@w:styleId")
        for style_id in (*style_ids, *select(paragraph, ".//w:rStyle/@w:val")):
            self._firm_styles.update(self._colours.styles(style_id))

    def _wanted_colour(self, setting: RunSetting) -> str:
        colour, grounds = self._colours.text(setting), (self._colours.ground(setting),)
        if colour is None:
            return plainest_on(grounds)
        return colour if is_legible(colour, grounds) else mended(colour, grounds)

    def _deciding_style(self, setting: RunSetting) -> Element:
        """Return the style in which to change the text's colour: its character style, or else its paragraph style.

        A character style without a colour, such as Strong, must go on taking that of its paragraph.
        """
        character_styles = self._colours.styles(setting.character_style)
        if any(select(style, "./w:rPr/w:color") for style in character_styles):
            return character_styles[0]
        return self._colours.styles(setting.paragraph_style)[0]

    def _cover_artwork(self, lines: list[Element]) -> None:
        """Shade our lines in the header and footer, since a band or picture of the firm's may lie behind them."""
        for setting, runs in _runs_by_setting(lines).items():
            for run in runs:
                _put_before(run.get_or_add_rPr(), shading(self._colours.ground(setting)), "./w:rtl | ./w:lang")


def _runs_by_setting(paragraphs: Iterable[Element]) -> dict[RunSetting, list[Element]]:
    runs = defaultdict(list)
    for paragraph in paragraphs:
        cell = _cell_of(paragraph)
        for run in paragraph.iter(qn("w:r")):
            if run.find(qn("w:drawing")) is None and run.find(qn("w:pict")) is None:
                runs[RunSetting(paragraph.style, run.style or "", *cell)].append(run)
    return runs


def _cell_of(paragraph: Element) -> tuple[str, bool, str]:
    """Return the table's style, whether the paragraph stands in its head, and the cell's fill."""
    cell = paragraph.getparent()
    if cell.tag != qn("w:tc"):
        return "", False, ""
    row = cell.getparent()
    is_in_head = row.find(f"{qn('w:trPr')}/{qn('w:tblHeader')}") is not None
    fill = cell.find(f"{qn('w:tcPr')}/{qn('w:shd')}")
    return row.getparent().tblStyle_val or "", is_in_head, "" if fill is None else fill.get(qn("w:fill"))


def _set_colour(properties: Element, rgb: str) -> None:
    remove(properties.findall(qn("w:color")))
    properties.get_or_add_color().val = RGBColor.from_string(rgb)


def _colour_number(run: Element, rgb: str) -> None:
    """Colour the number of the run's heading or list item. Word takes that colour from the paragraph's mark."""
    properties = next(run.iterancestors(qn("w:p"))).pPr
    if properties.find(qn("w:rPr")) is None:
        _put_before(properties, f'<w:rPr><w:color w:val="{rgb}"/></w:rPr>', "./w:sectPr")


def _put_before(parent: Element, markup: str, later: str) -> None:
    """Insert a property before the children that match the XPath ``later``, since the schema fixes their order."""
    following = select(parent, later)
    parent.insert(parent.index(following[0]) if following else len(parent), elements(markup)[0])
