"""The select tool of the views that lay themselves out: it picks elements and moves nothing."""

from collections.abc import Callable

from PySide6.QtCore import QMimeData, Qt

from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.drawing.graphics.geometry import Point

_ARROWS = frozenset({Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down})


class PickTool(CanvasTool):
    def __init__(self, host: ToolHost, show_overview: Callable[[], None]) -> None:
        super().__init__(host)
        self._show_overview = show_overview

    def press(self, pointer: Pointer) -> None:
        """Select the element under the pointer; Shift adds it to the selection, and Ctrl toggles it."""
        if not pointer.is_left:
            return
        element_id, chosen = self._host.element_at(pointer.at), self._host.selection
        toggles = pointer.holds(Qt.KeyboardModifier.ControlModifier)
        keeps = toggles or pointer.holds(Qt.KeyboardModifier.ShiftModifier)
        kept = tuple(other for other in chosen if keeps and other != element_id)
        self._host.select(kept if element_id is None or (toggles and element_id in chosen) else (*kept, element_id))

    def double_click(self, pointer: Pointer) -> None:
        if self._host.element_at(pointer.at) is not None:
            self._host.show_properties()

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Let the arrows move the selection, as they do with Alt in the overview."""
        return super().key(key, Qt.KeyboardModifier.AltModifier if key in _ARROWS else modifiers)

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Return to the overview, whose tool takes over the drag of a palette entry."""
        if self._placeable(data) is None:
            return False
        self._show_overview()
        return True
