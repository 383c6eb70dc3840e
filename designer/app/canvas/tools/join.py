"""Keyboard linking: Tab or the arrow keys cycle through targets for the selected element, and Enter connects."""

from PySide6.QtCore import Qt

from designer.app.canvas.overlays.adornments import Wire
from designer.app.canvas.tools.canvas_tool import CanvasTool
from designer.app.canvas.tools.host import ToolHost
from designer.app.canvas.tools.tool import Pointer
from designer.base.texts import msg
from designer.drawing.graphics.geometry import Point
from designer.editing.commands.connections import Connect
from designer.editing.support import allowed_connections
from designer.editing.support.lookups import caption

_FORWARD = frozenset({Qt.Key.Key_Tab, Qt.Key.Key_Right, Qt.Key.Key_Down})
_BACK = frozenset({Qt.Key.Key_Backtab, Qt.Key.Key_Left, Qt.Key.Key_Up})
_CONFIRM = frozenset({Qt.Key.Key_Return, Qt.Key.Key_Enter, Qt.Key.Key_Space})


class JoinTool(CanvasTool):
    """Cycles through the valid targets, nearest first; clicking a target also connects it."""

    cursor = Qt.CursorShape.CrossCursor

    def __init__(self, host: ToolHost, source: str, targets: tuple[str, ...]) -> None:
        super().__init__(host)
        self._source = source
        self._targets = targets
        self._index = 0

    @property
    def is_busy(self) -> bool:
        """Always True, so that Escape leaves the tool."""
        return True

    def begin(self) -> None:
        """Show the first target."""
        self._show()

    def key(self, key: int, modifiers: Qt.KeyboardModifier) -> bool:
        """Go to the next or previous target, connect or cancel; all other keys are swallowed."""
        if key in _FORWARD:
            self._step(1)
        elif key in _BACK:
            self._step(-1)
        elif key in _CONFIRM:
            self._join(self._targets[self._index])
        elif key == Qt.Key.Key_Escape:
            self._host.finish_tool()
        return True

    def press(self, pointer: Pointer) -> None:
        """Connect the clicked element if it is a valid target; otherwise leave the tool."""
        element_id = self._host.element_at(pointer.at)
        if element_id in self._targets:
            self._join(element_id)
        else:
            self._host.finish_tool()

    def leave(self) -> None:
        """Keep the highlight when the pointer leaves the canvas."""

    def cancel(self) -> None:
        self._host.adorn(refused=frozenset(), wire=None, target=None, focused=None)
        self._host.show_hint(None)

    def _step(self, by: int) -> None:
        self._index = (self._index + by) % len(self._targets)
        self._show()

    def _show(self) -> None:
        design, target = self._host.design, self._targets[self._index]
        if design is None:
            return
        start, end = (self._middle(element_id) for element_id in (self._source, target))
        others = frozenset(element.id for element in design.elements() if allowed_connections.can_start_link(element))
        self._host.adorn(
            refused=others - set(self._targets) - {self._source},
            wire=Wire(start, end, is_allowed=True),
            target=target,
            is_target_allowed=True,
            focused=self._source,
        )
        self._host.reveal((target,))
        a, b, n = caption(design, self._source), caption(design, target), len(self._targets)
        only = msg("Connect {a} and {b}? Enter connects, Esc cancels.", a=a, b=b)
        several = msg(
            "Connect {a} and {b}? Enter connects, Tab shows the next of {n} targets, Esc cancels.", a=a, b=b, n=n
        )
        self._host.show_hint(only if n == 1 else several, beside=target)

    def _middle(self, element_id: str) -> Point:
        item = self._host.picture.symbol_of(element_id)
        return item.outline.bounds().centre if item is not None else Point(0, 0)

    def _join(self, target: str) -> None:
        design = self._host.design
        self._host.finish_tool()
        if design is not None:
            self._host.commit_new(Connect(design.id, self._source, target))
