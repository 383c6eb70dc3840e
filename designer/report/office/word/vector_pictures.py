"""Store scenes as SVG parts. Current versions of Word draw those, and other readers the bitmap beside them."""

from docx.opc.constants import RELATIONSHIP_TYPE
from docx.opc.part import Part

from designer.drawing.export.svg import office_svg
from designer.drawing.graphics.geometry import Rect, rectangle
from designer.drawing.graphics.ink import Palette, Role
from designer.drawing.graphics.marks import area
from designer.drawing.graphics.scene import Scene
from designer.report.contrast import WHITE
from designer.report.office.word.colours import WordColours
from designer.report.office.word.markup import Element


def add_svg(document_part: Element, scene: Scene, view: Rect, palette: Palette) -> str:
    """Add the picture to the file, and return the id of its relationship. python-docx reads only bitmaps."""
    package = document_part.package
    name = package.next_partname("/word/media/diagram%d.svg")
    marks = scene.marks
    if WordColours(document_part.document).page != WHITE:  # the labels are made for white paper
        marks = (area(rectangle(view), Role.CANVAS), *marks)
    part = Part(name, "image/svg+xml", office_svg(marks, palette, view).encode(), package)
    return str(document_part.relate_to(part, RELATIONSHIP_TYPE.IMAGE))
