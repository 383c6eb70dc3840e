"""The overview, the network view and the storage view as figures."""

from designer.base.texts import msg
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import LARGEST_TEXT, PAPER_TEXT, fitting_scale, least_text_at
from designer.drawing.views.view import View, compose_view
from designer.report.content import Block, Figure, Landscape
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.variants import alt_text, caption_of, common_scale

_CAPTION_ROOM = 50.0
_CAPTIONS = {
    View.NETWORK: msg("Network view: switches, ports, teams and routes"),
    View.STORAGE: msg("Storage view: paths, volumes and their copies"),
}


def view_figure(evidence: Evidence, view: View) -> Block:
    """The overview gets a landscape page. The other views are compact, which is legible in the text column."""
    chosen = evidence.chosen
    if view is View.OVERVIEW:
        scale = common_scale((chosen,), brief=True)
        scene = chosen.diagram(least_text_at(scale, PAPER_TEXT))
        return Landscape((Figure(scene, caption_of(chosen.design), alt_text(chosen.design), scale),))
    options = PictureOptions(least_text=LARGEST_TEXT)
    scene = compose_view(chosen.design, view, evidence.ruler, evidence.translator, options=options)
    scale = min(1.0, fitting_scale(scene.bounds, PORTRAIT.room_width, PORTRAIT.room_height - _CAPTION_ROOM))
    return Figure(scene, _CAPTIONS[view], _CAPTIONS[view], scale)
