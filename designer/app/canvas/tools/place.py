"""The place tool: previews the chosen palette entry at the pointer; a click or Enter places it.

What has a size of its own can also be drawn, by dragging from one corner to the other.
"""

from PySide6.QtCore import Qt

from designer.app.canvas.placer import Placeable
from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.app.canvas.tools.host import Creating, ToolHost
from designer.app.canvas.tools.shape_drag import ShapeDrag
from designer.app.canvas.tools.tool import Pointer
from designer.editing.support.new_elements import ElementKind

_PLACE_KEYS = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter})
_DRAG_PIXELS = 12


class PlaceTool(CanvasTool):
    """Places one element, or several while Shift is held."""

    cursor = Qt.CursorShape.CrossCursor

    def __init__(self, host: ToolHost, placeable: Placeable) -> None:
        super().__init__(host)
        self._entry = placeable
        self._pressed: Pointer | None = None
        self._drag: ShapeDrag | None = None

    @property
    def is_busy(self) -> bool:
        """Always True, so that Escape cancels the placement."""
        return True

    @property
    def is_holding(self) -> bool:
        """True only while the button is down, so that Undo works between repeated placements."""
        return self._pressed is not None

    def move(self, pointer: Pointer) -> None:
        if self._pressed is not None:
            if (command := self._drawing(self._pressed, pointer)) is not None:
                self._host.show_hint(self._host.preview(command))
        elif self._entry.kind is ElementKind.BOX:
            self._hide_preview()  # a previewed box would hide the cards that are to be framed
        else:
            self.show_placing(self._entry, pointer.at)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Place on Enter, at the pointer or else beside the selection; with Shift, stay active for another."""
        if key not in _PLACE_KEYS or self.is_holding:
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
        if self._entry.is_sizable:
            self._pressed = pointer
        else:
            self._finish(pointer, None)

    def release(self, pointer: Pointer) -> None:
        """Add the shape that was dragged, or after a click one of the usual size."""
        pressed = self._pressed
        if pressed is not None and pointer.is_left:
            drawing = self._drawing(pressed, pointer)
            self.cancel()
            self._finish(pressed, drawing)

    def _drawing(self, pressed: Pointer, pointer: Pointer) -> Creating | None:
        """Return the command for the dragged rectangle; None while the pointer is still where it was pressed."""
        design = self._host.design
        if design is None or (pointer.screen - pressed.screen).manhattanLength() < _DRAG_PIXELS:
            return None
        if self._drag is None:
            self._hide_preview()
            self._drag = ShapeDrag(self._host, design, self._entry, pressed.at)
        snaps = self._host.snaps and not pointer.holds(Qt.KeyboardModifier.AltModifier)
        return self._drag.command(pointer.at, snaps=snaps)

    def _finish(self, pressed: Pointer, drawing: Creating | None) -> None:
        is_last = not pressed.holds(Qt.KeyboardModifier.ShiftModifier)
        if drawing is None:
            is_placed = self.place(self._entry, pressed.at, asks=is_last)
        else:
            is_placed = self._host.commit_placed(self._entry, drawing, asks=is_last)
        if is_placed and is_last:
            self._host.finish_tool()

    def leave(self) -> None:
        """Hide the preview until the pointer returns."""
        if not self.is_holding:
            self._hide_preview()

    def cancel(self) -> None:
        self._pressed = None
        self._drag = None
        self._hide_preview()

    def _hide_preview(self) -> None:
        self._host.preview(None)
        self._host.adorn(target=None, is_target_allowed=True)
        self._host.show_hint(None)

    def _escape(self) -> bool:
        self.cancel()
        self._host.finish_tool()
        return True
