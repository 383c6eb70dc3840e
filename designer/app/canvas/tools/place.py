"""The place tool: previews the chosen palette entry at the pointer; a click or Enter places it."""

from PySide6.QtCore import Qt

from designer.app.canvas.placer import Placeable
from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer

_PLACE_KEYS = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter})


class PlaceTool(CanvasTool):
    """Places one element, or several while Shift is held."""

    cursor = Qt.CursorShape.CrossCursor

    def __init__(self, host: ToolHost, placeable: Placeable) -> None:
        super().__init__(host)
        self._entry = placeable

    @property
    def is_busy(self) -> bool:
        """Always True, so that Escape cancels the placement."""
        return True

    @property
    def is_holding(self) -> bool:
        """Always False, so that Undo works between repeated placements."""
        return False

    def move(self, pointer: Pointer) -> None:
        self.show_placing(self._entry, pointer.at)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Place on Enter, at the pointer or else beside the selection; with Shift, stay active for another.

        A letter shortcut switches to another palette entry.
        """
        if key not in _PLACE_KEYS:
            return super().key(key, modifiers)
        is_last = not modifiers & Qt.KeyboardModifier.ShiftModifier
        settles = self._host.uses_auto_placement
        if not self.place(self._entry, self._host.pointer_place(), settles=settles, asks=is_last):
            return True
        if is_last:
            self._host.finish_tool()
        else:
            self.show_placing(self._entry, self._host.pointer_place(), settles=settles)
        return True

    def press(self, pointer: Pointer) -> None:
        if not pointer.is_left:
            return
        is_last = not pointer.holds(Qt.KeyboardModifier.ShiftModifier)
        if self.place(self._entry, pointer.at, asks=is_last) and is_last:
            self._host.finish_tool()

    def leave(self) -> None:
        """Hide the preview until the pointer returns."""
        self._host.preview(None)
        self._host.adorn(target=None)
        self._host.show_hint(None)

    def cancel(self) -> None:
        self._host.preview(None)
        self._host.adorn(target=None, is_target_allowed=True)
        self._host.show_hint(None)

    def _escape(self) -> bool:
        self.cancel()
        self._host.finish_tool()
        return True
