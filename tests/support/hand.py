"""The mouse on the design canvas, at points of the picture."""

from PySide6.QtCore import QEvent, QPoint, QPointF, Qt
from PySide6.QtGui import QMouseEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.canvas.design_canvas import DesignCanvas
from designer.drawing.graphics.geometry import Point

LEFT, PLAIN = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier


class Hand:
    """A person's hand: presses, drags and releases at places of the picture."""

    def __init__(self, canvas: DesignCanvas) -> None:
        self.canvas = canvas
        self.viewport = canvas.view.viewport()

    def at(self, point: Point) -> QPoint:
        return self.canvas.view.mapFromScene(point.x, point.y)

    def middle(self, element_id: str) -> Point:
        item = self.canvas.picture.symbol_of(element_id)
        assert item is not None
        return item.outline.bounds().centre

    def click(self, point: Point, keys: Qt.KeyboardModifier = PLAIN) -> None:
        QTest.mouseClick(self.viewport, LEFT, keys, self.at(point))

    def hover(self, point: Point) -> None:
        self._send_move(self.at(point), PLAIN, Qt.MouseButton.NoButton)

    def press(self, point: Point, keys: Qt.KeyboardModifier = PLAIN) -> None:
        QTest.mousePress(self.viewport, LEFT, keys, self.at(point))

    def move(self, point: Point, keys: Qt.KeyboardModifier = PLAIN) -> None:
        self._send_move(self.at(point), keys, LEFT)

    def release(self, point: Point, keys: Qt.KeyboardModifier = PLAIN) -> None:
        QTest.mouseRelease(self.viewport, LEFT, keys, self.at(point))

    def drag(self, start: Point, end: Point, keys: Qt.KeyboardModifier = PLAIN) -> None:
        self.press(start, keys)
        for share in (0.25, 0.5, 0.75, 1.0):
            self.move(Point(start.x + (end.x - start.x) * share, start.y + (end.y - start.y) * share), keys)
        self.release(end, keys)

    def _send_move(self, position: QPoint, keys: Qt.KeyboardModifier, held: Qt.MouseButton) -> None:
        place = QPointF(position)
        spot = QPointF(self.viewport.mapToGlobal(position))
        event = QMouseEvent(QEvent.Type.MouseMove, place, spot, Qt.MouseButton.NoButton, held, keys)
        QApplication.sendEvent(self.viewport, event)
