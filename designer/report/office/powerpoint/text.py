"""Paragraphs and fields, in the deck's language. All text is escaped."""

from collections.abc import Sequence
from xml.sax.saxutils import escape

from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.xml_text import xml_safe
from designer.report.office.archive import LOCALES
from designer.report.office.powerpoint.markup import emu, hundredths
from designer.report.office.powerpoint.theme import SlideTheme
from designer.report.slides.deck import BULLET_INDENT, Deck, SlideText, SlideTextBox, VerticalAnchor
from designer.report.slides.fitting import indent_of, lines_of

BULLET = '<a:buClr><a:schemeClr val="accent1"/></a:buClr><a:buFont typeface="Arial"/><a:buChar char="•"/>'
_ANCHORS = {VerticalAnchor.TOP: "t", VerticalAnchor.MIDDLE: "ctr", VerticalAnchor.BOTTOM: "b"}
_SLIDE_NUMBER_FIELD = "{6F1D2A53-8C47-4B0E-9A35-7E2C41D9B806}"
"""Any GUID will do; a fixed one keeps the file reproducible."""


class SlideTextWriter:
    """Text in ``Role.TEXT`` names no colour, so a title takes the heading colour from the master."""

    def __init__(self, deck: Deck) -> None:
        self.theme = SlideTheme(deck.template)
        self.locale = LOCALES[deck.language]

    def body(self, area: SlideTextBox, padding: float = 0.0, *, breaks_lines: bool = False) -> str:
        """Return the content of a shape's text body.

        ``breaks_lines`` ends the lines where the window does. PowerPoint would also end one after "Hyper-".
        """
        paragraphs = ""
        for text in area.paragraphs:
            lines = _fitted_lines(text, area.box.width) if breaks_lines else ()
            paragraphs += self.paragraph(text, lines, is_centred=area.is_centred)
        return text_frame(area.anchor, padding) + (paragraphs or "<a:p/>")

    def paragraph(self, text: SlideText, lines: Sequence[str] = (), *, is_centred: bool = False) -> str:
        """Without ``lines``, the text wraps automatically. Its own line breaks become spaces, as in the window."""
        hanging = -emu(BULLET_INDENT) if text.has_bullet else 0
        level = 1 if text.is_indented else 0
        layout = (
            f'<a:pPr marL="{emu(indent_of(text))}" lvl="{level}" indent="{hanging}" '
            f'algn="{"ctr" if is_centred else "l"}">{space_before(text.space_before)}'
            f"{BULLET if text.has_bullet else '<a:buNone/>'}</a:pPr>"
        )
        font = f'lang="{self.locale}" sz="{hundredths(text.size)}" b="{int(text.is_bold)}"'
        colour = "" if text.role is Role.TEXT else self.theme.text_fill(text.role)
        runs = _runs(lines or [one_line(text.text)], f"<a:rPr {font}>{colour}</a:rPr>")
        return f"<a:p>{layout}{runs}<a:endParaRPr {font}>{colour}</a:endParaRPr></a:p>"

    def plain_paragraph(self, text: str, level: int = 0) -> str:
        """Return a paragraph that keeps its line breaks, and takes its whole look from its placeholder."""
        runs = _runs(text.splitlines(), f'<a:rPr lang="{self.locale}"/>')
        return f'<a:p><a:pPr lvl="{level}"/>{runs}</a:p>'

    def slide_number(self, shown: str) -> str:
        """Return a paragraph with the field that PowerPoint keeps up to date."""
        field = f'<a:fld id="{_SLIDE_NUMBER_FIELD}" type="slidenum"><a:rPr lang="{self.locale}"/>'
        return f"<a:p>{field}<a:t>{shown}</a:t></a:fld></a:p>"


def text_frame(anchor: VerticalAnchor, padding: float = 0.0, style: str = "") -> str:
    """Return what precedes the paragraphs of a text body. The text wraps, and keeps the size to which it was fitted."""
    insets = " ".join(f'{side}Ins="{emu(padding)}"' for side in "ltrb")
    frame = f'<a:bodyPr wrap="square" {insets} anchor="{_ANCHORS[anchor]}"><a:noAutofit/></a:bodyPr>'
    return f"{frame}<a:lstStyle>{style}</a:lstStyle>"


def space_before(points: float) -> str:
    return f'<a:spcBef><a:spcPts val="{hundredths(points)}"/></a:spcBef>'


def one_line(text: str) -> str:
    return xml_safe(" ".join(text.splitlines()).replace("\t", " "))


def _runs(lines: Sequence[str], font: str) -> str:
    runs = [f"<a:r>{font}<a:t>{escape(xml_safe(line))}</a:t></a:r>" for line in lines]
    return f"<a:br>{font}</a:br>".join(runs)


def _fitted_lines(text: SlideText, width: float) -> tuple[str, ...]:
    """Return the window's lines; none if it cuts a word or lacks a character, which PowerPoint must not lose."""
    lines = lines_of(text, width, BundledRuler())
    return lines if " ".join(lines) == text.text else ()
