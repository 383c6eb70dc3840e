"""A label whose text changes often, and whose neighbours keep their places."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

_ANY_WIDTH = 2**24 - 1


class SteadyLabel(QLabel):
    """One line of plain text in a room of so many pixels; it is wider only while a text needs more.

    Any other label has the whole window laid out for each new text, which Qt spares itself only for a fixed size.
    """

    def __init__(self, room: int) -> None:
        super().__init__()
        self._room = room
        self.setTextFormat(Qt.TextFormat.PlainText)
        self.setMinimumWidth(room)

    def say(self, text: str) -> None:
        """Show this text."""
        self.setText(text)
        if self.isVisible():
            edges, metrics = self.contentsMargins(), self.fontMetrics()
            needed = metrics.horizontalAdvance(text + "x") + edges.left() + edges.right()  # Qt indents by half an x
            if needed <= self._room:
                self.setFixedSize(self._room, self.height())
                return
        self.setMaximumWidth(_ANY_WIDTH)
