"""Draw the cover, headers, footers and watermark."""

from reportlab.lib.colors import Color
from reportlab.pdfbase.pdfmetrics import getFont
from reportlab.pdfgen.canvas import FILL_NON_ZERO, Canvas
from reportlab.platypus import Flowable

from designer.base.record import record
from designer.base.texts import msg
from designer.drawing.graphics.ink import PRINT, Face, Role
from designer.drawing.graphics.ruler import wrapped
from designer.drawing.graphics.scene import Scene
from designer.model.project_data.authoring import Template
from designer.report.content import Cover, Facts, PageMarks, Text
from designer.report.fonts.outlines import word_outline
from designer.report.origins import assumed_note
from designer.report.paper import Sheet
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.flowables import Places
from designer.report.typesetting.marks import draw_marks
from designer.report.typesetting.styles import COVER_CUSTOMER, FIGURE_CAPTION, NOTE_SIZE, colour
from designer.report.typesetting.tables import facts_flowable
from designer.report.typesetting.text import Typesetter

_FOOT = 34.0
_HEAD = 40.0
_MARGIN_TEXT_HEIGHT, _LEAST_TITLE_ROOM = 20.0, 60.0
_COVER_SIDE = 60.0
_COVER_TOP = 96.0
_COVER_BOTTOM = 74.0
_COVER_LOGO, _HEADER_LOGO = (170.0, 48.0), (96.0, 19.0)
_WATERMARK, _WATERMARK_SIZE = "watermark", 104.0
_UNBRANDED = Brand(Template())


@record
class PageDecor:
    """Draws the header, footer and watermark of every page."""

    marks: PageMarks
    setter: Typesetter
    brand: Brand = _UNBRANDED

    def draw(self, canvas: Canvas, sheet: Sheet, places: Places) -> None:
        canvas.saveState()
        self.draw_watermark(canvas, sheet)
        self._header(canvas, sheet)
        self._footer(canvas, sheet, places)
        canvas.restoreState()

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
            canvas.setFillColorRGB(0.957, 0.963, 0.972)
            outline = word_outline(getFont(Face.BOLD.value).face, word, _WATERMARK_SIZE)
            canvas.drawPath(outline, stroke=0, fill=1, fillMode=FILL_NON_ZERO)
            canvas.endForm()
        canvas.saveState()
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
        canvas.drawString(sheet.side, _FOOT + 12.5, self.setter.plain(assumed_note()))
        canvas.restoreState()

    def _header(self, canvas: Canvas, sheet: Sheet) -> None:
        y = sheet.height - _HEAD
        canvas.setFillColor(colour(Role.DIM))
        logo = self.brand.draw_logo(canvas, (sheet.width - sheet.side, y - 2), _HEADER_LOGO)
        edge = sheet.width - sheet.side - (logo + 12 if logo else 0)
        right = self._right_text(canvas, (edge, y), self.marks.classification, Face.SEMIBOLD)
        self._left_text(canvas, (sheet.side, y), self.marks.title, edge - sheet.side - right - 16, grows_up=True)
        self._rule(canvas, sheet, y - 6, self.brand.rule)

    def _footer(self, canvas: Canvas, sheet: Sheet, places: Places) -> None:
        y = _FOOT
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
        own = (self.brand.template.company, self.brand.template.footer)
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
        """A long text wraps towards the edge of the page. It is set smaller if the margin has too few lines."""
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


def draw_cover(canvas: Canvas, cover: Cover, setter: Typesetter, brand: Brand = _UNBRANDED) -> None:
    """Draw the title at the top, the diagram below it and the document details at the bottom."""
    sheet = brand.portrait
    width = sheet.width - 2 * _COVER_SIDE
    brand.draw_logo(canvas, (sheet.width - _COVER_SIDE, sheet.height - _COVER_TOP + 4), _COVER_LOGO)
    canvas.setFillColor(brand.mark)
    canvas.rect(_COVER_SIDE, sheet.height - _COVER_TOP + 26, 44, 3.2, stroke=0, fill=1)
    y = sheet.height - _COVER_TOP
    for text, style, after in (
        (cover.kind, brand.cover_kind, 8),
        (cover.title, brand.cover_title, 8),
        (cover.customer, COVER_CUSTOMER, 0),
    ):
        if setter.plain(text):
            y = _below(canvas, setter.paragraph(text, style), y, width) - after
    facts_height = 0.0
    company = brand.template.company
    if items := (*cover.facts, *([(msg("Prepared by"), company)] if company else [])):
        facts = facts_flowable(Facts(items), setter, width)
        facts_height = facts.wrapOn(canvas, width, sheet.height)[1]
        facts.drawOn(canvas, _COVER_SIDE, _COVER_BOTTOM)
    if cover.picture is not None:
        caption = setter.paragraph(cover.picture_caption, FIGURE_CAPTION)
        _, caption_height = caption.wrapOn(canvas, width, 100)
        top, bottom = y - 34, _COVER_BOTTOM + facts_height + 34
        used = _draw_picture(canvas, cover.picture, width=width, top=top, room=top - bottom - caption_height - 8)
        caption.drawOn(canvas, _COVER_SIDE, used - caption_height - 8)


def _below(canvas: Canvas, flowable: Flowable, y: float, width: float) -> float:
    height: float = flowable.wrapOn(canvas, width, y)[1]
    flowable.drawOn(canvas, _COVER_SIDE, y - height)
    return y - height


def _draw_picture(canvas: Canvas, scene: Scene, *, width: float, top: float, room: float) -> float:
    """Scale the scene to fit the remaining height, draw it, and return its lower edge."""
    box = scene.bounds
    scale = min(width / box.width, room / box.height, 1.0)
    upper = top - (room - box.height * scale) * 0.38
    left = _COVER_SIDE + (width - box.width * scale) / 2 - box.x * scale
    draw_marks(canvas, scene.marks, PRINT, left=left, top=upper + box.y * scale, scale=scale)
    return upper - box.height * scale
