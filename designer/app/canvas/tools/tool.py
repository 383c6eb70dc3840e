"""Base class of canvas tools, which turn mouse and key events into a command. One is active at a time."""

from msgspec import Struct
from PySide6.QtCore import QMimeData, QPoint, Qt

from designer.drawing.graphics.geometry import Point


class Pointer(Struct, frozen=True):
    """Pointer state in scene (``at``) and viewport (``screen``) coordinates. ``scale`` is pixels per point."""

    at: Point
    screen: QPoint
    button: Qt.MouseButton
    modifiers: Qt.KeyboardModifier
    scale: float

    def holds(self, modifier: Qt.KeyboardModifier) -> bool:
        return bool(self.modifiers & modifier)

    @property
    def extends_selection(self) -> bool:
        """Whether Shift or Ctrl is held."""
        return self.holds(Qt.KeyboardModifier.ShiftModifier | Qt.KeyboardModifier.ControlModifier)

    @property
    def is_left(self) -> bool:
        """Whether the left button caused the event."""
        return self.button is Qt.MouseButton.LeftButton


class Tool:
    """Ignores every event; subclasses override the ones they handle."""

    cursor = Qt.CursorShape.ArrowCursor
    pans = False

    @property
    def is_busy(self) -> bool:
        """Whether a gesture is under way that Escape would cancel."""
        return False

    @property
    def is_holding(self) -> bool:
        """Whether the gesture in progress needs the document and the selection to stay unchanged."""
        return self.is_busy

    def press(self, pointer: Pointer) -> None:
        """Handle a button press."""

    def move(self, pointer: Pointer) -> None:
        """Handle pointer movement, with or without a button."""

    def release(self, pointer: Pointer) -> None:
        """Handle a button release."""

    def double_click(self, pointer: Pointer) -> None:
        """Handle a left double click; its presses and releases have already been delivered."""

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Handle a key press; return whether it was consumed."""
        return False

    def type_text(self, text: str) -> bool:
        """Handle the text of a key press that ``key`` did not consume; return whether it was consumed."""
        return False

    def drag_over(self, data: QMimeData, at: Point) -> bool:
        """Handle a drag over the canvas; return whether it can be dropped there."""
        return False

    def drop(self, data: QMimeData, at: Point) -> bool:
        """Handle a drop; return whether it was accepted."""
        return False

    def leave(self) -> None:
        """Handle the pointer leaving the canvas."""

    def cancel(self) -> None:
        """Cancel the gesture, leaving the document unchanged."""
