"""The connector: click or drag from one element to another, or press Enter on each."""

from PySide6.QtCore import Qt

from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.app.canvas.tools.wire import LinkDrag
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point

_CLICK_PIXELS = 5
_REPEAT = Qt.KeyboardModifier.ShiftModifier
_STEPS = {Qt.Key.Key_Tab, Qt.Key.Key_Backtab, Qt.Key.Key_Left, Qt.Key.Key_Right, Qt.Key.Key_Up, Qt.Key.Key_Down}
_FIRST_END = msg("Click where the line starts, or choose each end with Tab and Enter. Esc cancels.")


class ConnectTool(CanvasTool):
    """Creates one link or arrow, or several while Shift is held. Invalid targets are dimmed and show the reason."""

    cursor = Qt.CursorShape.CrossCursor

    def __init__(self, host: ToolHost) -> None:
        super().__init__(host)
        self._pull = LinkDrag(host)
        self._pressed: Pointer | None = None

    @property
    def is_busy(self) -> bool:
        return self._pull.source is not None

    def start_at(self, at: Point) -> None:
        """Start a line at the element here, if there is one, and say what to click next."""
        element_id = self._pull.joint_at(at)
        if element_id is not None and self._pull.begin(element_id, at):
            self._host.show_hint(msg("Now click the other end. Esc cancels."))
        else:
            self._host.show_hint(_FIRST_END)

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Take the selected element as the next end on Enter; Tab and the arrows choose it."""
        source, chosen = self._pull.source, self._host.selection
        if key in _STEPS:
            self._pull.drop()  # selecting would cancel the tool
            if not super().key(key, Qt.KeyboardModifier.AltModifier):
                self._host.select(())  # the next Tab starts again
        elif key not in {Qt.Key.Key_Return, Qt.Key.Key_Enter} or not chosen:
            return super().key(key, modifiers)
        elif source is None:
            source = chosen[-1]
        else:
            self._pull.connect(chosen[-1], repeats=bool(modifiers & _REPEAT))
            return True
        if source and (item := self._host.picture.symbol_of(source)) and self._pull.begin(source, item.bounds.centre):
            self._host.show_hint(msg("Select the other end with Tab or the arrows, then press Enter."), beside=source)
        return True

    def press(self, pointer: Pointer) -> None:
        """Start a line at an element, or finish the line started by a click."""
        if not pointer.is_left:
            return
        self._pressed = pointer
        if self.is_busy:
            self._pull.end(pointer.at, repeats=pointer.holds(_REPEAT))
            self._pressed = None
            return
        self.start_at(pointer.at)

    def move(self, pointer: Pointer) -> None:
        """Drag the line's end, or highlight where a line can start."""
        if self.is_busy:
            self._pull.follow(pointer.at)
            return
        joint = self._pull.joint_at(pointer.at)
        self._host.adorn(focused=joint)
        self._host.show_hint(_FIRST_END if joint is None else None)

    def leave(self) -> None:
        super().leave()
        self._host.show_hint(None)

    def release(self, pointer: Pointer) -> None:
        """Finish a dragged line; after a plain click the line keeps following the pointer."""
        pressed, self._pressed = self._pressed, None
        if pressed is None or not self.is_busy:
            return
        if (pointer.screen - pressed.screen).manhattanLength() > _CLICK_PIXELS:
            self._pull.end(pointer.at, repeats=pointer.holds(_REPEAT))

    def cancel(self) -> None:
        self._pressed = None
        self._pull.drop()

    def _escape(self) -> bool:
        if self.is_busy:
            self.cancel()
        else:
            self._host.finish_tool()
        return True
