"""Auto-scroll while dragging at or beyond the edge of the view; the speed grows with the distance."""

from PySide6.QtCore import QObject, QPoint, QRect, QTimer, Signal

_INTERVAL_MS = 16
_EDGE_ZONE = 6
"""Width in pixels of the zone inside the edge that starts scrolling."""
_SLOWEST, _FASTEST = 2, 24
"""Pixels per step."""


class EdgeScroll(QObject):
    """Emits scroll steps on a timer while a drag stays at an edge."""

    pulled = Signal(int, int)
    """Scroll by this many pixels and continue the drag."""

    def __init__(self, parent: QObject) -> None:
        super().__init__(parent)
        self._speed = QPoint()
        self._timer = QTimer(self, interval=_INTERVAL_MS)
        self._timer.timeout.connect(self._step)

    def follow(self, pointer: QPoint, view: QRect) -> None:
        """Update the speed from the pointer's position in the view."""
        self._speed = QPoint(_axis_speed(pointer.x(), view.width()), _axis_speed(pointer.y(), view.height()))
        if self._speed.isNull():
            self._timer.stop()
        elif not self._timer.isActive():
            self._timer.start()

    def stop(self) -> None:
        self._timer.stop()

    def _step(self) -> None:
        self.pulled.emit(self._speed.x(), self._speed.y())


def _axis_speed(at: int, length: int) -> int:
    """Return the scroll step along one axis: positive at the start edge, negative at the end edge."""
    before, after = _EDGE_ZONE - at, at - (length - _EDGE_ZONE)
    if before > 0:
        return min(_FASTEST, max(_SLOWEST, before // 4))
    return -min(_FASTEST, max(_SLOWEST, after // 4)) if after > 0 else 0
