"""Paragraphs and fields, in the deck's language. All text is escaped."""

from collections.abc import Sequence
from xml.sax.saxutils import escape

from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.graphics.xml_text import xml_safe
from designer.report.office.archive import LOCALES
from designer.report.office.powerpoint.inheritance import Placeholder
from designer.report.office.powerpoint.look import SlideLook
from designer.report.office.powerpoint.markup import WHOLE, emu, solid_fill
from designer.report.slides.deck import BULLET_INDENT, SlideText, SlideTextBox, VerticalAnchor
from designer.report.slides.fitting import indent_of, lines_of
from designer.report.slides.frame import TextPlace

INHERITED_FRAME = "<a:bodyPr/><a:lstStyle/>"
_SINGLE_LINES = f'<a:lnSpc><a:spcPct val="{WHOLE}"/></a:lnSpc>'
_NO_SPACE_AFTER = '<a:spcAft><a:spcPts val="0"/></a:spcAft>'
_LEAST_SIZE = 100
"""The schema's limit, in hundredths of a point."""
_ANCHORS = {VerticalAnchor.TOP: "t", VerticalAnchor.MIDDLE: "ctr", VerticalAnchor.BOTTOM: "b"}
_SLIDE_NUMBER_FIELD = "{6F1D2A53-8C47-4B0E-9A35-7E2C41D9B806}"
"""Any GUID will do; a fixed one keeps the file reproducible."""


class SlideTextWriter:
    def __init__(self, language: str, look: SlideLook) -> None:
        self.look = look
        self.locale = LOCALES[language]

    def body(self, area: SlideTextBox, padding: float = 0.0) -> str:
        """Return the content of a shape's text body."""
        paragraphs = "".join(self.paragraph(text, is_centred=area.is_centred) for text in area.paragraphs)
        return text_frame(area.anchor, padding * self.look.scale.factor) + (paragraphs or "<a:p/>")

    def paragraph(self, text: SlideText, *, is_centred: bool = False) -> str:
        """Return a paragraph with all the spacing for which it was fitted, whatever the master says."""
        scale = self.look.scale
        hanging = -scale.emu(BULLET_INDENT) if text.has_bullet else 0
        spacing = _SINGLE_LINES + space_before(scale.hundredths(text.space_before)) + _NO_SPACE_AFTER
        mark = bullet(self.look.legible_colour(Role.PRIMARY)) if text.has_bullet else "<a:buNone/>"
        layout = (
            f'<a:pPr marL="{scale.emu(indent_of(text))}" lvl="0" indent="{hanging}" '
            f'algn="{"ctr" if is_centred else "l"}">{spacing}{mark}</a:pPr>'
        )
        style = f'lang="{self.locale}" sz="{self._size(text)}" b="{int(text.is_bold)}" cap="none"'
        look = self.look.text_fill(text.role) + self.look.font
        runs = _runs([one_line(text.text)], f"<a:rPr {style}>{look}</a:rPr>")
        return f"<a:p>{layout}{runs}<a:endParaRPr {style}>{look}</a:endParaRPr></a:p>"

    def inheriting_body(self, area: SlideTextBox, placeholder: Placeholder, *, breaks_lines: bool = False) -> str:
        """Return a text body that states only a size that had to be smaller, and a colour that had to be mended.

        ``breaks_lines`` ends the lines where the window does. PowerPoint would also end one after "Hyper-".
        """
        place = placeholder.place
        look = self._own_colour(placeholder)
        paragraphs = ""
        for text in area.paragraphs:
            inherits_size = placeholder.is_inherited and round(text.size) == round(place.size)
            size = "" if inherits_size else f' sz="{self._size(text)}"'
            lines = _fitted_lines(text, place) if breaks_lines else ()
            runs = _runs(lines or [one_line(text.text)], f'<a:rPr lang="{self.locale}"{size}>{look}</a:rPr>')
            spacing = space_before(self.look.scale.hundredths(text.space_before))
            layout = f"<a:pPr>{spacing}</a:pPr>" if text.space_before else ""
            paragraphs += f"<a:p>{layout}{runs}</a:p>"
        return INHERITED_FRAME + (paragraphs or "<a:p/>")

    def plain_paragraph(self, text: str, level: int = 0) -> str:
        """Return a paragraph that keeps its line breaks, and takes its whole look from its placeholder."""
        runs = _runs(text.splitlines(), f'<a:rPr lang="{self.locale}"/>')
        return f'<a:p><a:pPr lvl="{level}"/>{runs}</a:p>'

    def slide_number(self, shown: str, placeholder: Placeholder | None = None) -> str:
        """Return a paragraph with the field that PowerPoint keeps up to date."""
        look = "" if placeholder is None else self._own_colour(placeholder)
        field = f'<a:fld id="{_SLIDE_NUMBER_FIELD}" type="slidenum"><a:rPr lang="{self.locale}">{look}</a:rPr>'
        return f"<a:p>{field}<a:t>{shown}</a:t></a:fld></a:p>"

    def _own_colour(self, placeholder: Placeholder) -> str:
        inherits_colour = placeholder.is_inherited and self.look.text_colour == placeholder.colour
        return "" if inherits_colour else solid_fill(self.look.text_colour)

    def _size(self, text: SlideText) -> int:
        return max(self.look.scale.hundredths(text.size), _LEAST_SIZE)


def text_frame(anchor: VerticalAnchor, padding: float = 0.0, style: str = "") -> str:
    """Return what precedes the paragraphs of a text body. The text wraps, and keeps the size to which it was fitted."""
    insets = " ".join(f'{side}Ins="{emu(padding)}"' for side in "ltrb")
    frame = f'<a:bodyPr wrap="square" {insets} numCol="1" anchor="{_ANCHORS[anchor]}"><a:noAutofit/></a:bodyPr>'
    return f"{frame}<a:lstStyle>{style}</a:lstStyle>"


def bullet(colour: str) -> str:
    return f'<a:buClr>{colour}</a:buClr><a:buFont typeface="Arial"/><a:buChar char="•"/>'


def space_before(hundredths: int) -> str:
    return f'<a:spcBef><a:spcPts val="{hundredths}"/></a:spcBef>'


def one_line(text: str) -> str:
    return xml_safe(" ".join(text.splitlines()).replace("\t", " "))


def _runs(lines: Sequence[str], font: str) -> str:
    runs = [f"<a:r>{font}<a:t>{escape(xml_safe(line))}</a:t></a:r>" for line in lines]
    return f"<a:br>{font}</a:br>".join(runs)


def _fitted_lines(text: SlideText, place: TextPlace) -> tuple[str, ...]:
    """Return the window's lines; none if it cuts a word or lacks a character, which PowerPoint must not lose."""
    lines = lines_of(text, place.box.width, place.measured_by(BundledRuler()))
    return lines if " ".join(lines) == text.text else ()
