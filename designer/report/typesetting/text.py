"""Convert messages to ReportLab paragraphs: translate, add no-break spaces, replace missing glyphs, escape."""

from msgspec import Struct
from reportlab.lib.colors import Color, HexColor
from reportlab.lib.styles import ParagraphStyle
from reportlab.platypus import Paragraph

from designer.base.texts import Translator
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.ruler import TextRuler
from designer.model.project_data.authoring import Template
from designer.report.branding import accent_text, firm_palette
from designer.report.content import Text
from designer.report.typesetting.styles import NOTE_SIZE, colour
from designer.report.typesetting.typography import as_printed, markup, with_no_break_spaces, without_missing


class Typesetter(Struct, frozen=True):
    """Typesets text in one language with the bundled fonts, and knows the colours of the firm's ``template``."""

    translator: Translator
    ruler: TextRuler
    template: Template = Template()

    def fill(self, role: Role) -> Color:
        """Return the colour of a bar, a rule or a ground, with the firm's accent and tint in place of ours."""
        return Color(*firm_palette(self.template).rgb(role))

    def accented(self, style: ParagraphStyle) -> ParagraphStyle:
        """Return the style in the firm's accent, legible on the paper and on the tint."""
        return style.clone(f"{style.name}-accented", textColor=HexColor(f"#{accent_text(self.template)}"))

    def plain(self, text: Text, face: Face = Face.REGULAR) -> str:
        """Render the text without markup."""
        rendered = self.translator.render(text)
        prepare = with_no_break_spaces if face is Face.MONO else as_printed
        return without_missing(self.ruler, prepare(rendered, self.translator.language), face)

    def markup(self, text: Text, face: Face = Face.REGULAR) -> str:
        return markup(self.plain(text, face))

    def paragraph(
        self, text: Text, style: ParagraphStyle, *, label: Text = "", mark: str = "", note: Text = ""
    ) -> Paragraph:
        """Build a paragraph, preceded by ``label`` in semibold and followed by the footnote ``mark``.

        The ``note`` begins a new line, in small grey type.
        """
        face = Face(style.fontName)
        shown = self.plain(text, face)
        body = markup(shown) + mark
        if label:
            strong = Face.SEMIBOLD.value
            body = f'<font name="{strong}">{self.markup(label, Face.SEMIBOLD)}</font> {body}'
        if note:
            grey = colour(Role.DIM).hexval()
            plain = Face.REGULAR if face is Face.SEMIBOLD else face
            font = f'<font name="{plain.value}" size="{NOTE_SIZE}" color="{grey}">'
            body += f"<br/>{font}{self.markup(note, plain)}</font>"
        return Paragraph(body, style)

    def width(self, text: str, size: float, face: Face) -> float:
        """Return the advance width of rendered text."""
        return self.ruler.width(text, size, face)
