"""Run the cyclic garbage collector on the GUI thread only, so that no widget is destroyed on another thread."""

import gc

from PySide6.QtCore import QObject, QTimer

_EVERY_MS = 1000


def delete_and_collect(window: QObject) -> None:
    """Delete a window, and then free the pictures and results that its Python objects hold.

    These objects refer to each other and are old by then, so only a full collection finds them, which is rare.
    """
    window.destroyed.connect(_collect_soon)
    window.deleteLater()


def _collect_soon() -> None:
    QTimer.singleShot(_EVERY_MS, gc.collect)


class Collector(QObject):
    """Replaces Python's automatic garbage collection with a timer."""

    def __init__(self, parent: QObject | None = None) -> None:
        super().__init__(parent)
        self._thresholds = gc.get_threshold()
        gc.disable()
        self._timer = QTimer(self, interval=_EVERY_MS)
        self._timer.timeout.connect(self.collect)
        self._timer.start()

    def collect(self) -> None:
        """Collect the generations that have grown beyond Python's own thresholds."""
        counts = gc.get_count()
        for generation in (2, 1, 0):
            if counts[generation] > self._thresholds[generation]:
                gc.collect(generation)
                return

    def stop(self) -> None:
        """Re-enable automatic collection."""
        self._timer.stop()
        gc.enable()
