"""The select tool of the views that lay themselves out: it picks elements and moves nothing."""

from PySide6.QtCore import QMimeData, Qt

from designer.app.canvas.tools.canvas_tool import CanvasTool, entry_id_of
from designer.app.canvas.tools.tool import Pointer
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import SITE_Z
from designer.editing.layout import bounds
from designer.editing.support.new_elements import ElementKind

_SITED = frozenset({ElementKind.NODE, ElementKind.ARRAY})
_ARROWS = frozenset({Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down})


class PickTool(CanvasTool):
    def press(self, pointer: Pointer) -> None:
        """Select the element under the pointer; Shift adds it to the selection, and Ctrl toggles it."""
        if not pointer.is_left:
            return
        part, chosen = self._host.part_at(pointer.at), self._host.selection
        element_id = None if part is None else part.element_id
        toggles = pointer.holds(Qt.KeyboardModifier.ControlModifier)
        keeps = toggles or pointer.holds(Qt.KeyboardModifier.ShiftModifier)
        kept = tuple(other for other in chosen if keeps and other != element_id)
        self._host.select(kept if element_id is None or (toggles and element_id in chosen) else (*kept, element_id))
        if part is not None and not keeps:
            self._host.open_part(part, edits=False)

    def double_click(self, pointer: Pointer) -> None:
        if (part := self._host.part_at(pointer.at)) is not None:
            self._host.open_part(part, edits=True)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Let the arrows move the selection, as they do with Alt in the overview."""
        return super().key(key, Qt.KeyboardModifier.AltModifier if key in _ARROWS else modifiers)

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Outline the site that would get the node or array. The other entries switch to the overview."""
        placeable = self._placeable(data)
        if not entry_id_of(data):
            return False
        if placeable is None or placeable.kind not in _SITED:
            self._host.show_overview()
            return True
        site_id = self._site_at(at)
        self._host.adorn(target=site_id)
        self._host.show_hint(None if site_id else msg("Drop it on a site."))
        return site_id is not None

    def drop(self, data: QMimeData, at: Point) -> bool:
        """Add the node or array to the site under the pointer, at its next free place in the overview."""
        design, placeable, site_id = self._host.design, self._placeable(data), self._site_at(at)
        if design is None or placeable is None or site_id is None or placeable.kind not in _SITED:
            return False
        box = bounds.boxes(design)[site_id]
        return self.place(placeable, Point(box.x + box.width / 2, box.y + box.height / 2), settles=True)

    def _site_at(self, at: Point) -> str | None:
        sites = (item for item in self._host.picture.items if item.z == SITE_Z and item.bounds.holds(at))
        return next((item.element_id for item in sites), None)
