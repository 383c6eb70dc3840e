"""Resizing of sites, boxes and notes by a corner, with the mouse or keyboard; the opposite corner stays fixed."""

from msgspec import Struct
from PySide6.QtCore import Qt

from designer.app.canvas.overlays.adornments import HANDLE
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.drawing.diagram.arbiter_box import is_boxed
from designer.drawing.graphics.geometry import Point, distance
from designer.editing.commands.placement import ResizeNote, ResizeSite
from designer.editing.commands.surroundings import ResizeBox
from designer.editing.layout import bounds
from designer.model.design import Design
from designer.model.note import Note
from designer.model.site import Site
from designer.model.surroundings import SMALLEST_BOX, ExternalBox
from designer.model.view import View

_Resize = ResizeSite | ResizeBox | ResizeNote
_COMMANDS: dict[type, type[_Resize]] = {Site: ResizeSite, ExternalBox: ResizeBox, Note: ResizeNote}
_SMALLEST = {Site: bounds.SMALLEST_SITE, ExternalBox: SMALLEST_BOX, Note: bounds.SMALLEST_NOTE}


class Corner(Struct, frozen=True):
    element_id: str
    is_left: bool
    is_top: bool

    @property
    def cursor(self) -> Qt.CursorShape:
        falls = self.is_left is self.is_top
        return Qt.CursorShape.SizeFDiagCursor if falls else Qt.CursorShape.SizeBDiagCursor


def corner_at(host: ToolHost, pointer: Pointer) -> Corner | None:
    """Return the corner of the selected site, box or note that is under the pointer; None if it is locked."""
    design, chosen = host.design, host.selection
    item = host.picture.symbol_of(chosen[0]) if len(chosen) == 1 else None
    if design is None or item is None or not bounds.is_sizable(design.by_id[chosen[0]]):
        return None
    if (design.view_of(chosen[0]) or View.OVERVIEW) is not host.shown_view:
        return None
    if bounds.is_locked(design, chosen[0]) or is_boxed(design, chosen[0]):
        return None
    box, reach = item.outline.bounds(), HANDLE / pointer.scale
    for is_left, x in ((False, box.right), (True, box.x)):
        for is_top, y in ((False, box.bottom), (True, box.y)):
            if distance(Point(x, y), pointer.at) <= reach:
                return Corner(chosen[0], is_left, is_top)
    return None


def resize_command(design: Design, corner: Corner, x: int, y: int) -> _Resize:
    """Return the command that moves the corner to (x, y), limited by the minimum size."""
    wanted = dragged_by_corner(design, corner, bounds.boxes(design)[corner.element_id], (x, y))
    return set_bounds_command(design, corner.element_id, wanted)


def set_bounds_command(design: Design, element_id: str, box: bounds.Box) -> _Resize:
    return _COMMANDS[type(design.by_id[element_id])](design.id, element_id, box.x, box.y, box.width, box.height)


def dragged_by_corner(design: Design, corner: Corner, box: bounds.Box, to: tuple[int, int]) -> bounds.Box:
    """Return the element's ``box`` with the corner at the point, but no smaller than the element may be."""
    x, y = to
    least = _SMALLEST[type(design.by_id[corner.element_id])]
    left, right = (min(x, box.right - least[0]), box.right) if corner.is_left else (box.x, max(x, box.x + least[0]))
    top, bottom = (min(y, box.bottom - least[1]), box.bottom) if corner.is_top else (box.y, max(y, box.y + least[1]))
    return bounds.Box(left, top, right - left, bottom - top)
