"""The pan (hand) tool; the view itself does the panning."""

from PySide6.QtCore import QMimeData, Qt

from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.drawing.graphics.geometry import Point


class PanTool(CanvasTool):
    """Makes the view pan on the left button."""

    cursor = Qt.CursorShape.OpenHandCursor
    pans = True

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """End on Escape. Home and Insert work as usual, but no key moves the selection."""
        if key == Qt.Key.Key_Escape:
            self._host.finish_tool()
            return True
        return self._trigger_shortcut(key, modifiers)

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Give way to the select tool, which takes the palette entry from its next move."""
        self._host.finish_tool()
        return False
