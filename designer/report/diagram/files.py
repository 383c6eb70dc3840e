"""Export a design as an editable draw.io or GraphML diagram."""

from designer.base.texts import ENGLISH, Translator
from designer.drawing.graphics.xml_text import xml_safe
from designer.drawing.views.view import exported_view
from designer.importing.diagrams.diagram import Diagram
from designer.importing.diagrams.pictured import PICTURE_ONLY
from designer.model.design import Design
from designer.model.view import View
from designer.report.diagram.drawio import drawio_file
from designer.report.diagram.graphml import graphml
from designer.report.diagram.labels import EveryCharacterRuler
from designer.report.diagram.outline import as_pictured, outline
from designer.report.diagram.page import page_cells

DIAGRAM_KINDS = ("drawio", "graphml")
"""File extensions, without the dot."""


def diagram(
    design: Design,
    kind: str,
    view: View = View.OVERVIEW,
    translator: Translator = ENGLISH,
    *,
    with_design: bool = False,
) -> bytes:
    """Return the reproducible diagram file of this kind. GraphML has only the overview, and nothing to translate.

    The file holds what it shows and no more, unless an overview is asked for ``with_design``: that one imports again.
    """
    if kind not in DIAGRAM_KINDS:
        raise KeyError(kind)
    if kind == "graphml" and with_design:
        return graphml(outline(design), with_design=True)
    if kind == "graphml":
        overview = exported_view(design, View.OVERVIEW, EveryCharacterRuler(), translator)
        return graphml(as_pictured(outline(design), overview))
    has_design = with_design and view is View.OVERVIEW
    data = outline(design) if has_design else Diagram(xml_safe(design.label), facts=PICTURE_ONLY)
    scene = exported_view(design, view, EveryCharacterRuler(), translator)
    return drawio_file(data.name, data.facts, page_cells(scene, data))
