"""The template as ReportLab needs it: sheets, coloured styles and the logo."""

import io

from reportlab.lib.colors import HexColor
from reportlab.lib.styles import ParagraphStyle
from reportlab.lib.utils import ImageReader
from reportlab.pdfgen.canvas import Canvas

from designer.drawing.graphics.ink import Role
from designer.model.project_data.authoring import Template
from designer.report.branding import accent_text, firm_palette, heading_text, logo_of
from designer.report.stationery.printed import printed_sheets
from designer.report.typesetting.styles import COVER_KIND, COVER_TITLE, HEADINGS, colour


class Brand:
    """A template's look. Text is darkened until it is legible; rules keep the exact colour."""

    def __init__(self, template: Template) -> None:
        self.template = template
        self.portrait, self.landscape = printed_sheets(template)
        heading = f"#{heading_text(template)}"
        self.link = f"#{accent_text(template)}"
        self.headings = tuple(_coloured(style, heading) for style in HEADINGS)
        self.cover_title = _coloured(COVER_TITLE, heading)
        self.cover_kind = _coloured(COVER_KIND, self.link)
        self.mark = HexColor(f"#{firm_palette(template)[Role.PRIMARY]}")
        self.rule = self.mark if template.accent_colour else colour(Role.LINE)
        self._logo = logo_of(template)
        self._image = None if self._logo is None else ImageReader(io.BytesIO(self._logo.data))

    def draw_logo(self, canvas: Canvas, corner: tuple[float, float], box: tuple[float, float]) -> float:
        """Fit the logo into a box with this lower right corner, and return its width; 0 without a logo."""
        if self._logo is None:
            return 0.0
        width, height = self._logo.fitted(*box)
        canvas.drawImage(self._image, corner[0] - width, corner[1], width, height, mask="auto")
        return width


def _coloured(style: ParagraphStyle, wanted: str) -> ParagraphStyle:
    return style.clone(style.name, textColor=HexColor(wanted))
