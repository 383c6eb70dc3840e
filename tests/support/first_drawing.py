"""Draw in the window: drop from the palette, and click the outlines."""

from PySide6.QtCore import QPoint, QPointF, Qt
from PySide6.QtGui import QDragEnterEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication

from designer.app.bars.palette_rail import mime_of
from designer.app.window.main_window import MainWindow

_LEFT, _PLAIN, _COPY = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier, Qt.DropAction.CopyAction


def enter(window: MainWindow, entry: str, at: QPoint) -> bool:
    data = mime_of(entry)
    event = QDragEnterEvent(QPointF(at), _COPY, data, _LEFT, _PLAIN)
    QApplication.sendEvent(window.canvas.view.viewport(), event)
    return event.isAccepted()


def drop(window: MainWindow, entry: str, at: QPoint) -> None:
    data = mime_of(entry)
    assert enter(window, entry, at)
    QApplication.sendEvent(window.canvas.view.viewport(), QDropEvent(QPointF(at), _COPY, data, _LEFT, _PLAIN))


def drag(window: MainWindow, start: QPoint, end: QPoint) -> None:
    viewport = window.canvas.view.viewport()
    QTest.mousePress(viewport, _LEFT, pos=start)
    QTest.mouseMove(viewport, end)
    QTest.mouseRelease(viewport, _LEFT, pos=end)


def on(window: MainWindow, element_id: str) -> QPoint:
    return window.canvas.view.mapFromScene(*window.canvas.picture.symbol_of(element_id).outline.bounds().centre)


def take(window: MainWindow, *step_ids: str) -> None:
    for step_id in step_ids:
        window.canvas.host.select(())
        QTest.qWait(1)
        assert window.outlines.buttons[step_id].isVisible()
        window.outlines.buttons[step_id].click()
    QTest.qWait(1)
