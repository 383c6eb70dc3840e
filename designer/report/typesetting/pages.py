"""Draw what surrounds the text: headers, footers, the watermark and the firm's stationery."""

from msgspec import Struct
from reportlab.lib.colors import Color
from reportlab.pdfgen.canvas import FILL_NON_ZERO, Canvas

from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role
from designer.drawing.graphics.ruler import wrapped
from designer.model.project_data.authoring import Template
from designer.model.project_data.stationery import StationeryPart
from designer.report.content import Cover, PageMarks, Text
from designer.report.fonts.outlines import word_outline
from designer.report.origins import assumed_note
from designer.report.paper import Sheet
from designer.report.stationery.embedding import StationeryCanvas
from designer.report.stationery.printed import firm_pages
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.cover import draw_cover, draw_title_panel
from designer.report.typesetting.flowables import Places
from designer.report.typesetting.styles import NOTE_SIZE, colour
from designer.report.typesetting.text import Typesetter

_MARGIN_TEXT_HEIGHT, _LEAST_TITLE_ROOM = 20.0, 60.0
_HEADER_LOGO = (96.0, 19.0)
_WATERMARK, _WATERMARK_SIZE = "watermark", 104.0
_WATERMARK_ON_WHITE = Color(0.957, 0.963, 0.972)
_WATERMARK_ON_STATIONERY = Color(0.5, 0.55, 0.63, alpha=0.12)
"""It lets the firm's page show through, and is as faint on a dark cover as on a white one."""
_UNBRANDED = Brand(Template())


class PageDecor(Struct, frozen=True):
    """Draws the header, footer and watermark of every page."""

    marks: PageMarks
    setter: Typesetter
    brand: Brand = _UNBRANDED

    def draw(self, canvas: Canvas, sheet: Sheet, places: Places) -> None:
        canvas.saveState()
        self._draw_letterhead(canvas, sheet)
        self.draw_watermark(canvas, sheet)
        self._header(canvas, sheet)
        self._footer(canvas, sheet, places)
        canvas.restoreState()

    def draw_front_page(self, canvas: StationeryCanvas, cover: Cover) -> None:
        """Draw the title block on the firm's cover, or else our own cover, on the letterhead if there is one."""
        sheet, template = self.brand.portrait, self.brand.template
        firm_cover = template.stationery.cover
        if firm_cover is None:
            self._draw_letterhead(canvas, sheet)
            self.draw_watermark(canvas, sheet)
            draw_cover(canvas, cover, self.setter, self.brand)
            return
        canvas.draw_firm_page(firm_pages(template, StationeryPart.COVER)[0], sheet.width, sheet.height)
        middle = sheet.height * (1 - firm_cover.title_percent / 100)
        draw_title_panel(canvas, cover, self.setter, self.brand, middle=middle)
        self.draw_watermark(canvas, sheet)

    def add_closing_pages(self, canvas: StationeryCanvas) -> None:
        """Append the firm's closing pages. They get no header or footer, since nothing says where they leave room."""
        for page in firm_pages(self.brand.template, StationeryPart.CLOSING_PAGES):
            sheet = self.brand.landscape if page.is_landscape else self.brand.portrait
            canvas.setPageSize((sheet.width, sheet.height))
            canvas.draw_firm_page(page, sheet.width, sheet.height)
            self.draw_watermark(canvas, sheet)
            canvas.showPage()

    def draw_watermark(self, canvas: Canvas, sheet: Sheet) -> None:
        """Draw the watermark faintly enough for the text over it to stay legible.

        It is a shape, which the file holds once, so that its letters are not in text that is copied or searched.
        """
        word = self.setter.plain(self.marks.watermark, Face.BOLD)
        if not word:
            return
        width = self.setter.width(word, _WATERMARK_SIZE, Face.BOLD)
        if not canvas.hasForm(_WATERMARK):
            canvas.beginForm(
                _WATERMARK, -_WATERMARK_SIZE, -_WATERMARK_SIZE, width + _WATERMARK_SIZE, 2 * _WATERMARK_SIZE
            )
            outline = word_outline(Face.BOLD, word, _WATERMARK_SIZE)
            canvas.drawPath(outline, stroke=0, fill=1, fillMode=FILL_NON_ZERO)
            canvas.endForm()
        canvas.saveState()
        canvas.setFillColor(_WATERMARK_ON_STATIONERY if self.brand.template.stationery.files else _WATERMARK_ON_WHITE)
        canvas.translate(sheet.width / 2, sheet.height / 2)
        canvas.rotate(52 if sheet.height > sheet.width else 33)
        scale = min(1.0, (500 if sheet.height > sheet.width else 430) / width)
        canvas.scale(scale, scale)
        canvas.translate(-width / 2, -_WATERMARK_SIZE * 0.35)
        canvas.doForm(_WATERMARK)
        canvas.restoreState()

    def draw_footnote(self, canvas: Canvas, sheet: Sheet) -> None:
        """Explain the mark of assumed figures, just above the footer."""
        canvas.saveState()
        canvas.setFillColor(colour(Role.DIM))
        canvas.setFont(Face.REGULAR.value, NOTE_SIZE)
        canvas.drawString(sheet.side, sheet.foot + 12.5, self.setter.plain(assumed_note()))
        canvas.restoreState()

    def _has_letterhead(self, sheet: Sheet) -> bool:
        return self.brand.template.stationery.letterhead is not None and sheet.height > sheet.width

    def _draw_letterhead(self, canvas: StationeryCanvas, sheet: Sheet) -> None:
        if self._has_letterhead(sheet):
            page = firm_pages(self.brand.template, StationeryPart.LETTERHEAD)[0]
            canvas.draw_firm_page(page, sheet.width, sheet.height)

    def _header(self, canvas: Canvas, sheet: Sheet) -> None:
        y = sheet.height - sheet.head
        canvas.setFillColor(colour(Role.DIM))
        logo = 0.0
        if not self._has_letterhead(sheet):  # a letterhead has the logo and the company's name itself
            logo = self.brand.draw_logo(canvas, (sheet.width - sheet.side, y - 2), _HEADER_LOGO)
        edge = sheet.width - sheet.side - (logo + 12 if logo else 0)
        right = self._right_text(canvas, (edge, y), self.marks.classification, Face.SEMIBOLD)
        self._left_text(canvas, (sheet.side, y), self.marks.title, edge - sheet.side - right - 16, grows_up=True)
        self._rule(canvas, sheet, y - 6, self.brand.rule)

    def _footer(self, canvas: Canvas, sheet: Sheet, places: Places) -> None:
        y = sheet.foot
        self._rule(canvas, sheet, y + 9.5, colour(Role.LINE))
        canvas.setFillColor(colour(Role.DIM))
        page = msg(
            "page {page} of {total}", page=canvas.getPageNumber(), total=max(places.total, canvas.getPageNumber())
        )
        self._right_text(canvas, (sheet.width - sheet.side, y), page, Face.REGULAR)
        identity = [part for part in (self.marks.document_id, self.marks.version) if self.setter.plain(part)]
        left = " · ".join(self.setter.plain(part) for part in identity)
        canvas.setFont(Face.REGULAR.value, NOTE_SIZE)
        canvas.drawString(sheet.side, y, left)
        company = "" if self._has_letterhead(sheet) else self.brand.template.company
        own = (company, self.brand.template.footer)
        if line := " · ".join(self.setter.translator.render(part) for part in own if part):
            self._left_text(canvas, (sheet.side, y - 11), line, sheet.room_width, grows_up=False)
        canvas.setFont(Face.REGULAR.value, NOTE_SIZE)
        canvas.drawCentredString(sheet.width / 2, y, self.setter.plain(self.marks.origin))

    def _right_text(self, canvas: Canvas, at: tuple[float, float], text: Text, face: Face) -> float:
        shown = self.setter.plain(text, face)
        canvas.setFont(face.value, NOTE_SIZE)
        canvas.drawRightString(*at, shown)
        return self.setter.width(shown, NOTE_SIZE, face)

    def _left_text(self, canvas: Canvas, at: tuple[float, float], text: Text, room: float, *, grows_up: bool) -> None:
        """Draw the left text of a header or footer.

        A long text wraps towards the edge of the page. It is set smaller if the margin has too few lines.
        """
        shown = " ".join(self.setter.plain(text).splitlines())
        size = NOTE_SIZE
        room = max(room, _LEAST_TITLE_ROOM)
        while len(lines := wrapped(self.setter.ruler, shown, room, size=size)) * size > _MARGIN_TEXT_HEIGHT:
            size *= 0.95
        x, y = at
        leading = 1.1 * size
        if grows_up:
            y += (len(lines) - 1) * leading
        canvas.setFont(Face.REGULAR.value, size)
        for number, line in enumerate(lines):
            canvas.drawString(x, y - number * leading, line)

    def _rule(self, canvas: Canvas, sheet: Sheet, y: float, ink: Color) -> None:
        canvas.setStrokeColor(ink)
        canvas.setLineWidth(0.5)
        canvas.line(sheet.side, y, sheet.width - sheet.side, y)
