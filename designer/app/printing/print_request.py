"""A request to print a diagram, and its conversion to PDF. It uses no widgets, so it can run in the background."""

from msgspec import Struct

from designer.assets.translations import translator
from designer.base.texts import Language
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.scene import Scene
from designer.report.sheets import SheetSize, on_paper


class DiagramPrintRequest(Struct, frozen=True):
    """A diagram to print; ``across`` is its width in sheets."""

    scene: Scene
    view: Rect | None
    title: str
    paper: SheetSize
    across: int
    language: Language


def picture_pages(order: DiagramPrintRequest) -> bytes:
    """Render the diagram as a PDF."""
    speech = translator(order.language)
    return on_paper(order.scene, order.paper, speech, view=order.view, across=order.across, title=order.title)
