"""Hint bubbles and tooltips on the canvas: why an edit is refused, or what a key does."""

from collections.abc import Sequence

from PySide6.QtCore import QPoint, QRect, Qt
from PySide6.QtWidgets import QLabel, QWidget

_WIDEST, _PADDING, _EDGE = 320, 24, 4
_OFFSET = QPoint(12, 18)
_JITTER = 4
"""Pointer jitter, in pixels, that does not close a tooltip."""


class Bubble(QLabel):
    """A label that stays inside its parent, keeps clear of the ``controls`` and lets clicks through."""

    def __init__(self, parent: QWidget, controls: Sequence[QWidget] = (), *, name: str = "bubble") -> None:
        super().__init__(parent)
        self._container = parent
        self._controls = controls
        self.setObjectName(name)
        self.setTextFormat(Qt.TextFormat.PlainText)  # user-defined names must not be parsed as HTML
        self.setWordWrap(True)
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.hide()

    def set_text(self, text: str, corner: QPoint) -> None:
        """Show the text with its top left corner at ``corner``."""
        self.setText(text)
        widest = max(self.fontMetrics().horizontalAdvance(line) for line in text.split("\n"))
        self.setFixedWidth(min(_WIDEST, widest + _PADDING))
        self.adjustSize()
        area = self._container.rect()
        x = max(_EDGE, min(corner.x(), area.width() - self.width() - _EDGE))
        y = max(_EDGE, min(corner.y(), area.height() - self.height() - _EDGE))
        self.move(x, y)
        self._avoid_controls()
        self.show()
        self.raise_()

    def _avoid_controls(self) -> None:
        """Step from a control towards the middle of the canvas."""
        for control in self._controls:
            taken = QRect(self._container.mapFromGlobal(control.mapToGlobal(QPoint())), control.size())
            if control.isVisible() and taken.intersects(self.geometry()):
                is_at_top = taken.center().y() < self._container.height() // 2
                self.move(self.x(), taken.bottom() + _EDGE if is_at_top else taken.top() - _EDGE - self.height())


class Tip(Bubble):
    """Tooltip for the element under the pointer. Qt's own tooltips are windows and swallow the next click."""

    def __init__(self, parent: QWidget, controls: Sequence[QWidget] = ()) -> None:
        super().__init__(parent, controls, name="tip")
        self._anchor = QPoint()

    def show_hint(self, text: str, about: QPoint) -> None:
        """Show the text beside this position in the parent."""
        self._anchor = about
        self.set_text(text, about + _OFFSET)

    def follow(self, pointer: QPoint | None) -> None:
        """Hide once the pointer has moved away."""
        if pointer is None or (pointer - self._anchor).manhattanLength() > _JITTER:
            self.hide()
