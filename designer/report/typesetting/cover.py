"""Draw the PDF's cover: either our own, or only a title block on the firm's cover."""

from reportlab.lib.colors import white
from reportlab.pdfgen.canvas import Canvas
from reportlab.platypus import Flowable, Spacer

from designer.base.texts import msg
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.scene import Scene
from designer.model.project_data.authoring import Template
from designer.model.project_data.stationery import StationeryPart
from designer.report.content import Cover, Facts
from designer.report.paper import PORTRAIT, Sheet
from designer.report.stationery.printed import firm_pages
from designer.report.typesetting.brand import Brand
from designer.report.typesetting.marks import draw_marks
from designer.report.typesetting.styles import COVER_CUSTOMER, FIGURE_CAPTION
from designer.report.typesetting.tables import facts_flowable
from designer.report.typesetting.text import Typesetter

_TOP, _BOTTOM = 96.0, 74.0
_MARK_ABOVE_TITLE = 26.0
_BETWEEN_TITLES = 8.0
_AROUND_PICTURE = 34.0
_LOGO = (170.0, 48.0)
_PANEL_SIDE, _PANEL_PADDING = 48.0, 24.0
_UNBRANDED = Brand(Template())


def draw_cover(canvas: Canvas, cover: Cover, setter: Typesetter, brand: Brand = _UNBRANDED) -> None:
    """Draw the title at the top, the diagram below it and the document details at the bottom."""
    sheet = brand.portrait
    left, width = sheet.side, sheet.room_width
    top = sheet.height - max(_TOP, sheet.head + _MARK_ABOVE_TITLE)
    bottom = max(_BOTTOM, sheet.foot)
    if brand.template.stationery.letterhead is None:
        brand.draw_logo(canvas, (left + width, top + 4), _LOGO)
    canvas.setFillColor(brand.mark)
    canvas.rect(left, top + _MARK_ABOVE_TITLE, 44, 3.2, stroke=0, fill=1)
    below_titles = _draw_stack(canvas, _titles(cover, setter, brand), left=left, top=top, width=width)

    facts = _facts(cover, setter, brand, width)
    above_facts = bottom + _height(canvas, facts, width)
    _draw_stack(canvas, facts, left=left, top=above_facts, width=width)

    if cover.picture is not None:
        caption = [Spacer(0, 8), setter.paragraph(cover.picture_caption, FIGURE_CAPTION)]
        room = below_titles - above_facts - 2 * _AROUND_PICTURE - _height(canvas, caption, width)
        below_picture = _draw_picture(canvas, cover.picture, sheet, top=below_titles - _AROUND_PICTURE, room=room)
        _draw_stack(canvas, caption, left=left, top=below_picture, width=width)


def draw_title_panel(canvas: Canvas, cover: Cover, setter: Typesetter, brand: Brand, *, middle: float) -> None:
    """Draw the title and the document details around the height ``middle``, on white, since the cover may be dark."""
    sheet = brand.portrait
    firm_cover = firm_pages(brand.template, StationeryPart.COVER)[0]
    left = firm_cover.placed_on(sheet.width, sheet.height).side + _PANEL_SIDE
    panel_width = sheet.width - 2 * left
    width = panel_width - 2 * _PANEL_PADDING
    stack = [*_titles(cover, setter, brand), Spacer(0, _PANEL_PADDING), *_facts(cover, setter, brand, width)]
    panel_height = _height(canvas, stack, width) + 2 * _PANEL_PADDING
    bottom = max(middle - panel_height / 2, _PANEL_SIDE)
    top = min(bottom + panel_height, sheet.height - _PANEL_SIDE)
    canvas.setFillColor(white)
    canvas.rect(left, top - panel_height, panel_width, panel_height, stroke=0, fill=1)
    _draw_stack(canvas, stack, left=left + _PANEL_PADDING, top=top - _PANEL_PADDING, width=width)


def _titles(cover: Cover, setter: Typesetter, brand: Brand) -> list[Flowable]:
    stack: list[Flowable] = []
    for text, style in ((cover.kind, brand.cover_kind), (cover.title, brand.cover_title)):
        if setter.plain(text):
            stack += [setter.paragraph(text, style), Spacer(0, _BETWEEN_TITLES)]
    if setter.plain(cover.customer):
        stack.append(setter.paragraph(cover.customer, COVER_CUSTOMER))
    return stack


def _facts(cover: Cover, setter: Typesetter, brand: Brand, width: float) -> list[Flowable]:
    items = cover.facts
    if brand.template.company:
        items += ((msg("Prepared by"), brand.template.company),)
    return [facts_flowable(Facts(items), setter, width)] if items else []


def _height(canvas: Canvas, stack: list[Flowable], width: float) -> float:
    return float(sum(flowable.wrapOn(canvas, width, PORTRAIT.height)[1] for flowable in stack))


def _draw_stack(canvas: Canvas, stack: list[Flowable], *, left: float, top: float, width: float) -> float:
    """Draw the flowables one below the other, and return the lower edge of the last."""
    for flowable in stack:
        top -= _height(canvas, [flowable], width)
        flowable.drawOn(canvas, left, top)
    return top


def _draw_picture(canvas: Canvas, scene: Scene, sheet: Sheet, *, top: float, room: float) -> float:
    """Scale the scene to fit the remaining height, draw it, and return its lower edge."""
    box = scene.bounds
    scale = min(sheet.room_width / box.width, room / box.height, 1.0)
    upper = top - (room - box.height * scale) * 0.38
    left = sheet.side + (sheet.room_width - box.width * scale) / 2 - box.x * scale
    draw_marks(canvas, scene.marks, PRINT, left=left, top=upper + box.y * scale, scale=scale)
    return upper - box.height * scale
