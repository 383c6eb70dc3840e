"""Presentation mode: the diagram alone in full screen, controlled with a presentation remote's keys."""

from PySide6.QtCore import QEvent, QObject, Qt, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QMainWindow, QToolBar, QWidget

_NEXT = frozenset({Qt.Key.Key_PageDown, Qt.Key.Key_Right, Qt.Key.Key_Down, Qt.Key.Key_Space})
_BACK = frozenset({Qt.Key.Key_PageUp, Qt.Key.Key_Left, Qt.Key.Key_Up})
_BLANK = frozenset({Qt.Key.Key_Period, Qt.Key.Key_B})


class Presenter(QObject):
    """Hides menus and bars and intercepts the navigation keys until Escape is pressed."""

    changed = Signal()
    """The presentation has started or ended."""
    turned = Signal(bool)
    """Go to the next page, or to the previous one if True."""

    def __init__(self, window: QMainWindow, *more: QWidget) -> None:
        """``more`` are further widgets to hide along with the menus and bars."""
        super().__init__(window)
        self._window = window
        self._more = more
        self._hidden: tuple[QWidget, ...] = ()
        self._was_full = False
        self._cover = QWidget(window)
        self._cover.setObjectName("cover")
        self._cover.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        self._cover.hide()
        self.is_on = False

    def toggle(self) -> None:
        if self.is_on:
            self._end()
        else:
            self._begin()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Consume the presentation's keys so that they trigger nothing else."""
        if isinstance(event, QKeyEvent) and event.type() is QEvent.Type.KeyPress and not event.modifiers():
            return self._handle_key(event.key())
        if isinstance(event, QKeyEvent) and event.key() == Qt.Key.Key_Escape:
            event.accept()  # overrides the shortcut that would leave the pan tool
            return True
        return super().eventFilter(watched, event)

    def _handle_key(self, key: int) -> bool:
        if key == Qt.Key.Key_Escape:
            self._end()
        elif key in _BLANK:
            self._cover.setGeometry(self._window.rect())
            self._cover.setVisible(not self._cover.isVisible())
            self._cover.raise_()
        elif key in _NEXT or key in _BACK:
            self._cover.hide()
            self.turned.emit(key in _BACK)
        else:
            return False
        return True

    def _begin(self) -> None:
        window = self._window
        bars = (window.menuBar(), window.statusBar(), *window.findChildren(QToolBar), *self._more)
        self._hidden = tuple(bar for bar in bars if bar.isVisible())
        self._was_full = window.isFullScreen()
        for bar in self._hidden:
            bar.hide()
        self.is_on = True
        fill_screen(window, full=True)
        QApplication.instance().installEventFilter(self)  # type: ignore[union-attr]  # a window has an application
        self.changed.emit()

    def _end(self) -> None:
        QApplication.instance().removeEventFilter(self)  # type: ignore[union-attr]  # as above
        self._cover.hide()
        for bar in self._hidden:
            bar.show()
        self.is_on = False
        if not self._was_full:
            fill_screen(self._window, full=False)
        self.changed.emit()


def fill_screen(window: QWidget, *, full: bool) -> None:
    """Enter or leave full screen, preserving the maximised state."""
    state = window.windowState()
    whole = Qt.WindowState.WindowFullScreen
    window.setWindowState(state | whole if full else state & ~whole)
