"""Mouse and keyboard input of the canvas: pans, zooms at the pointer and forwards other events to the active tool."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QPoint, Qt, Signal
from PySide6.QtGui import (
    QContextMenuEvent,
    QDragEnterEvent,
    QDragLeaveEvent,
    QDragMoveEvent,
    QDropEvent,
    QFocusEvent,
    QHelpEvent,
    QHideEvent,
    QKeyEvent,
    QKeySequence,
    QMouseEvent,
    QNativeGestureEvent,
    QWheelEvent,
)
from PySide6.QtWidgets import QWidget

from designer.app.canvas.edge_scroll import EdgeScroll
from designer.app.canvas.picture_view import PictureView
from designer.app.canvas.placer import MIME_TYPE
from designer.app.canvas.tools.tool import Pointer, Tool
from designer.app.canvas.typed_text import KeyReader
from designer.drawing.graphics.ink import Palette
from designer.drawing.graphics.scene import Scene

_NAVIGATION_KEYS = frozenset(
    {Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down}
)
"""Keys that indicate keyboard-only use."""
_DRAG_THRESHOLD = 6


class CanvasView(PictureView):
    """Interactive view of a scene. Without a tool it is read-only: it pans, zooms and reports clicks."""

    pointer_moved = Signal(object)
    """The pointer's :class:`Point` in scene coordinates, or None when it leaves the view."""
    clicked = Signal(str)
    """The id of the element clicked while no tool is active; empty for none."""
    pressed = Signal()
    """A tool that is not busy has handled a mouse press."""
    menu_asked = Signal(object, object)
    """A context menu is requested: global position, :class:`Point` in scene coordinates."""
    selection_menu_asked = Signal()
    """The menu key was pressed while a tool is active."""
    tip_asked = Signal(object, object)
    """A tooltip is requested: global position, :class:`Point` in scene coordinates."""
    tip_ended = Signal()
    """A mouse button or the wheel was used, so the tooltip should close."""

    def __init__(self, palette: Palette, parent: QWidget | None = None) -> None:
        super().__init__(palette, parent)
        self._tool: Tool | None = None
        self._is_dispatching = False
        """Whether the tool is handling a pointer event: changes made meanwhile belong to its gesture."""
        self._pan_from: QPoint | None = None
        self._pan_button = Qt.MouseButton.NoButton
        self._has_panned = False
        self._second_press: QPoint | None = None
        """Position of the second press of a possible double click; a release at the same place completes it."""
        self._was_pressed = False
        """Whether the view has had a press since it was shown."""
        self.leads = False
        """Whether the mouse was used after the last navigation key; if not, its position is ignored."""
        self._space_held = False
        self._typed = KeyReader()
        self._edge = EdgeScroll(self)
        self._edge.pulled.connect(self._scroll_drag)
        self._dragged_at, self._dragged_with = QPoint(), Qt.KeyboardModifier.NoModifier
        self.setMouseTracking(True)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)

    def show_scene(self, scene: Scene) -> None:
        """Show another scene; a read-only view fits the first one."""
        was_empty = not self._canvas.value.items
        super().show_scene(scene)
        if was_empty and scene.items and self._tool is None:
            self.fit()

    def set_tool(self, tool: Tool | None) -> None:
        """Route mouse and key events to ``tool``; None makes the view read-only."""
        if self._tool is not None and self._tool is not tool:
            self._tool.cancel()
        self._tool = tool
        self._show_cursor()

    def cancel_gesture(self) -> bool:
        """Cancel the tool's gesture as Escape does, unless that gesture is the caller; return whether it was."""
        tool = self._tool
        if tool is None or self._is_dispatching or not tool.is_holding:
            return False
        self._edge.stop()
        if tool.is_busy:
            tool.key(Qt.Key.Key_Escape, Qt.KeyboardModifier.NoModifier)
        else:
            tool.cancel()
        self._show_cursor()
        return True

    def hideEvent(self, event: QHideEvent) -> None:
        self._was_pressed = False
        super().hideEvent(event)

    # Mouse and keyboard

    def mousePressEvent(self, event: QMouseEvent) -> None:
        """Start a pan, or forward the press to the tool."""
        self._was_pressed = True
        self.leads = True
        position = event.position().toPoint()
        self.tip_ended.emit()
        if self._starts_pan(event):
            self._pan_from, self._pan_button, self._has_panned = position, event.button(), False
            self._show_cursor()
            event.accept()
            return
        if self._tool is not None:
            was_busy = self._tool.is_busy
            self._dispatch(self._tool.press, self._pointer(event))
            if not was_busy:
                self.pressed.emit()
        elif event.button() is Qt.MouseButton.LeftButton:
            self.clicked.emit(self._canvas.element_at(self.point_at(position)) or "")
        event.accept()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        self.leads = True
        position = event.position().toPoint()
        if self._pan_from is not None:
            moved = position - self._pan_from
            at_once = self._pan_button is not Qt.MouseButton.RightButton
            if self._has_panned or at_once or moved.manhattanLength() > _DRAG_THRESHOLD:
                self._has_panned = True
                self.pan_by(moved.x(), moved.y())
                self._pan_from = position
                self._show_cursor()
            event.accept()
            return
        if self._tool is not None:
            self._dispatch(self._tool.move, self._pointer(event))
            self._show_cursor()
            if event.buttons() & Qt.MouseButton.LeftButton and self._tool.is_busy:
                self._dragged_at, self._dragged_with = position, event.modifiers()
                self._edge.follow(position, self.viewport().rect())
        self.pointer_moved.emit(self.point_at(position))
        event.accept()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        """End a pan or forward the release to the tool. A right click without panning requests the context menu."""
        self._edge.stop()
        if self._pan_from is not None and event.button() is self._pan_button:
            asked = self._pan_button is Qt.MouseButton.RightButton and not self._has_panned
            self._pan_from = None
            self._show_cursor()
            if asked:
                position = event.position().toPoint()
                self.menu_asked.emit(event.globalPosition().toPoint(), self.point_at(position))
        elif self._tool is not None:
            tool, second = self._tool, self._second_press
            stayed = second is not None and (event.position().toPoint() - second).manhattanLength() <= _DRAG_THRESHOLD
            self._second_press = None
            self._dispatch(tool.release, self._pointer(event))
            if stayed and self._tool is tool:
                tool.double_click(self._pointer(event))
            self._show_cursor()
        event.accept()

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        """Treat it as a normal press, since a drag may follow a click; the release decides if it is a double click."""
        # The first click may have gone to the page that this view has replaced, such as to a recent project.
        if self._tool is not None and self._was_pressed:
            self.mousePressEvent(event)
            is_left = event.button() is Qt.MouseButton.LeftButton and self._pan_from is None
            self._second_press = event.position().toPoint() if is_left else None
        event.accept()

    def wheelEvent(self, event: QWheelEvent) -> None:
        """Scroll; with Ctrl zoom at the pointer, with Shift scroll sideways."""
        turned = event.angleDelta()
        if event.modifiers() & Qt.KeyboardModifier.ControlModifier:
            if turned.y():
                self.zoom_by(1.0015 ** turned.y(), event.position().toPoint())
        else:
            moved = event.pixelDelta() if not event.pixelDelta().isNull() else turned / 2
            sideways = event.modifiers() & Qt.KeyboardModifier.ShiftModifier and not moved.x()
            self.pan_by(moved.y() if sideways else moved.x(), 0 if sideways else moved.y())
        self.tip_ended.emit()
        event.accept()

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Space pans while held; the rest goes to the tool, then to the window."""
        if event.key() == Qt.Key.Key_Space and not event.isAutoRepeat() and self._tool is not None:
            self._space_held = True
            self._show_cursor()
            event.accept()
            return
        # With nothing to undo, the window's Undo action is disabled and its shortcut arrives here.
        is_cancelled = event.matches(QKeySequence.StandardKey.Undo) and self.cancel_gesture()
        modifiers = event.modifiers() & ~Qt.KeyboardModifier.KeypadModifier
        is_taken = is_cancelled or (self._tool is not None and self._tool.key(event.key(), modifiers))
        if (text := self._typed.read(event)) and not is_taken and self._tool is not None:
            is_taken = self._tool.type_text(text)
        if event.key() in _NAVIGATION_KEYS:
            self.leads = False
        event.setAccepted(is_taken)

    def keyReleaseEvent(self, event: QKeyEvent) -> None:
        if event.key() == Qt.Key.Key_Space and not event.isAutoRepeat():
            self._space_held = False
            self._show_cursor()
        event.ignore()

    def contextMenuEvent(self, event: QContextMenuEvent) -> None:
        """Handle the menu key only; the right mouse button requests its menu on release."""
        if event.reason() is QContextMenuEvent.Reason.Keyboard:
            middle = self.viewport().rect().center()
            if self._tool is not None:
                self.selection_menu_asked.emit()
            else:
                self.menu_asked.emit(self.viewport().mapToGlobal(middle), self.point_at(middle))
        event.accept()

    def dragEnterEvent(self, event: QDragEnterEvent) -> None:
        """Follow a palette entry even if it is refused here; Qt sends no moves after an ignored entry."""
        self._offer_drag(event)
        if event.mimeData().hasFormat(MIME_TYPE):
            event.acceptProposedAction()

    def dragMoveEvent(self, event: QDragMoveEvent) -> None:
        self._offer_drag(event)

    def dragLeaveEvent(self, event: QDragLeaveEvent) -> None:
        """Remove the preview of a drag that has left the view or was cancelled."""
        if self._tool is not None:
            self._tool.leave()
        event.accept()

    def dropEvent(self, event: QDropEvent) -> None:
        """Forward the drop to the tool and take the focus from the drag source."""
        if self._tool is not None:
            self.setFocus(Qt.FocusReason.MouseFocusReason)
        if self._tool is not None and self._tool.drop(event.mimeData(), self.point_at(event.position().toPoint())):
            event.acceptProposedAction()
            return
        event.ignore()

    def leaveEvent(self, event: QEvent) -> None:
        self.pointer_moved.emit(None)
        if self._tool is not None:
            self._tool.leave()
        super().leaveEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        self._space_held = False
        super().focusOutEvent(event)

    def focusNextPrevChild(self, forward: bool) -> bool:
        """Keep Tab on the canvas while the tool has a next element for it; F6 leaves."""
        key = Qt.Key.Key_Tab if forward else Qt.Key.Key_Backtab
        # Qt also calls this when a focused child is hidden; only a real Tab press may advance the selection.
        if self.hasFocus() and self._tool is not None and self._tool.key(key, Qt.KeyboardModifier.NoModifier):
            self.leads = False
            return True
        return super().focusNextPrevChild(forward)

    def viewportEvent(self, event: QEvent) -> bool:
        """Handle touchpad pinch zoom and tooltip requests."""
        if isinstance(event, QHelpEvent) and event.type() is QEvent.Type.ToolTip:
            self.tip_asked.emit(event.globalPos(), self.point_at(event.pos()))
            return True
        if isinstance(event, QNativeGestureEvent) and event.gestureType() is Qt.NativeGestureType.ZoomNativeGesture:
            self.zoom_by(1.0 + event.value(), event.position().toPoint())
            return True
        return super().viewportEvent(event)

    def _starts_pan(self, event: QMouseEvent) -> bool:
        if self._pan_from is not None:
            return False
        if event.button() in {Qt.MouseButton.MiddleButton, Qt.MouseButton.RightButton}:
            return self._tool is None or not self._tool.is_busy
        by_left = self._tool is None or self._tool.pans or self._space_held
        if event.button() is not Qt.MouseButton.LeftButton or not by_left:
            return False
        if self._tool is None:
            return self._canvas.element_at(self.point_at(event.position().toPoint())) is None
        return True

    def _offer_drag(self, event: QDragMoveEvent) -> None:
        position = event.position().toPoint()
        if self._tool is None or not self._tool.drag_over(event.mimeData(), self.point_at(position)):
            event.ignore()
        else:
            event.acceptProposedAction()

    def _scroll_drag(self, dx: int, dy: int) -> None:
        """Scroll during a drag, keeping the dragged elements under the pointer."""
        if self._tool is None or not self._tool.is_busy:
            self._edge.stop()
            return
        self._is_fitted = False
        self._shift(QPoint(-dx, -dy))
        here = self.point_at(self._dragged_at)
        no_button = Qt.MouseButton.NoButton
        pointer = Pointer(here, self._dragged_at, no_button, self._dragged_with, self.current_scale)
        self._dispatch(self._tool.move, pointer)

    def _dispatch(self, handler: Callable[[Pointer], None], pointer: Pointer) -> None:
        self._is_dispatching = True
        try:
            handler(pointer)
        finally:
            self._is_dispatching = False

    def _pointer(self, event: QMouseEvent) -> Pointer:
        position = event.position().toPoint()
        return Pointer(self.point_at(position), position, event.button(), event.modifiers(), self.current_scale)

    def _show_cursor(self) -> None:
        if self._pan_from is not None and self._has_panned:
            shape = Qt.CursorShape.ClosedHandCursor
        elif self._space_held or (self._tool is not None and self._tool.pans):
            shape = Qt.CursorShape.OpenHandCursor
        else:
            shape = Qt.CursorShape.ArrowCursor if self._tool is None else self._tool.cursor
        if self.viewport().cursor().shape() is not shape:
            self.viewport().setCursor(shape)
