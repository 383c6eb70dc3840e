"""The overview, the network view and the storage view as figures."""

from functools import cache

from designer.base.texts import msg
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import PAPER_TEXT, fitting_scale, least_text_in
from designer.drawing.graphics.scene import Scene
from designer.drawing.views.view import View, compose_view
from designer.report.content import Block, Figure, Landscape
from designer.report.evidence import Evidence
from designer.report.paper import LANDSCAPE, PORTRAIT, Sheet
from designer.report.sections.variants import alt_text, caption_of

_CAPTION_ROOM = 50.0
_CAPTIONS = {
    View.NETWORK: msg("Network view: switches, ports, teams and routes"),
    View.STORAGE: msg("Storage view: paths, volumes and their copies"),
}


def view_figure(evidence: Evidence, view: View) -> Block:
    """Place the view in the text if it is legible there in full detail, and otherwise on a landscape page."""
    design = evidence.chosen.design

    @cache
    def scene(least_text: float) -> Scene:
        options = PictureOptions(least_text=least_text)
        return compose_view(design, view, evidence.ruler, evidence.translator, options=options)

    def fitted(sheet: Sheet) -> tuple[float, float]:
        room = sheet.room_width, sheet.room_height - _CAPTION_ROOM
        least = least_text_in(lambda least: scene(least).bounds, *room, PAPER_TEXT)
        return least, min(1.0, fitting_scale(scene(least).bounds, *room))

    least, scale = fitted(PORTRAIT)
    is_wide = bool(least) and fitted(LANDSCAPE)[1] > scale
    if is_wide:
        least, scale = fitted(LANDSCAPE)
    texts = (caption_of(design), alt_text(design)) if view is View.OVERVIEW else (_CAPTIONS[view],) * 2
    figure = Figure(scene(least), *texts, scale=scale)
    return Landscape((figure,)) if is_wide else figure
