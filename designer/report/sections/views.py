"""The overview, the network view and the storage view as figures."""

from copy import replace

from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import LARGEST_TEXT, fitting_scale
from designer.drawing.diagram.vm_key import with_vm_key
from designer.drawing.views.annotations import is_annotated
from designer.drawing.views.view import compose_view
from designer.model.view import View
from designer.report.content import Block, Figure
from designer.report.evidence import Evidence
from designer.report.paper import PORTRAIT
from designer.report.sections.by_architecture.lookup import writer_of
from designer.report.sections.variants import caption_of, overview_figure

_CAPTION_ROOM, _OVERVIEW_HEIGHT = 50.0, 400.0


def view_figures(evidence: Evidence, view: View) -> tuple[Block, ...]:
    """Fit the view into the text column, in a form that is legible there. An empty view gives no figure."""
    design = evidence.chosen.design
    shown = {View.OVERVIEW: design.nodes, View.NETWORK: design.switches, View.STORAGE: design.nodes and design.luns}
    has_drawing = bool(design.nodes) and is_annotated(design, view)
    if not shown[view] and not has_drawing:
        return ()
    if view is View.OVERVIEW:
        figure = overview_figure(evidence.chosen, caption_of(design), _OVERVIEW_HEIGHT, legend=True)
        return (replace(figure, scene=with_vm_key(figure.scene, design, evidence.ruler)),)
    options = PictureOptions(least_text=LARGEST_TEXT)
    scene = compose_view(design, view, evidence.ruler, evidence.translator, options=options)
    largest = writer_of(design).largest_view_scale
    scale = min(largest, fitting_scale(scene.bounds, PORTRAIT.room_width, PORTRAIT.room_height - _CAPTION_ROOM))
    caption = writer_of(design).view_captions[view]
    return (Figure(scene, caption, caption, scale, name=f"{view}-diagram"),)
