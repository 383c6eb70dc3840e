"""Steps that the window's tests share: the keyboard's focus, the search, and an edit that Undo takes back."""

from collections.abc import Iterator
from contextlib import contextmanager

from PySide6.QtTest import QTest
from PySide6.QtWidgets import QWidget


def activated[W: QWidget](qtbot, widget: W, *size: int) -> W:
    """Show the widget as the active window until the test ends, at this width and height or else at its own."""
    qtbot.addWidget(widget)
    if size:
        widget.resize(*size)
    with qtbot.waitActive(widget):
        widget.show()
        widget.activateWindow()
    return widget


def activate(qtbot, window: QWidget) -> None:
    window.activateWindow()
    qtbot.waitUntil(window.isActiveWindow)


def search_for(window, words: str) -> None:
    window.search.ask()
    QTest.keyClicks(window.search.box.field, words)


@contextmanager
def one_undo_step(controller) -> Iterator[None]:
    """Undo once after the block, and assert that this brings back the project from before it."""
    before = controller.project
    yield
    controller.undo()
    assert controller.project is before
