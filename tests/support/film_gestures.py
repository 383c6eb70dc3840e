"""Mouse gestures on the picture of Simulate."""

from PySide6.QtCore import QPoint, Qt
from PySide6.QtTest import QTest

LEFT, RIGHT = Qt.MouseButton.LeftButton, Qt.MouseButton.RightButton


def place_of(canvas, what) -> QPoint:
    """Return a position as it is, or one just inside the top edge of the item with this key."""
    if isinstance(what, QPoint):
        return what
    box = canvas.canvas.value.by_key[what].outline.bounds()
    return canvas.mapFromScene(box.centre.x, box.y + min(6, box.height / 2))


def carry(canvas, source, target) -> QPoint:
    """Press on the source, and move to the target with the button held."""
    start, end = place_of(canvas, source), place_of(canvas, target)
    QTest.mousePress(canvas.viewport(), LEFT, pos=start)
    QTest.mouseMove(canvas.viewport(), (start + end) / 2)
    QTest.mouseMove(canvas.viewport(), end)
    return end


def drag(canvas, source, target) -> None:
    QTest.mouseRelease(canvas.viewport(), LEFT, pos=carry(canvas, source, target))


def entries(menu) -> dict:
    return {entry.text(): entry for entry in menu.actions() if not entry.isSeparator()}


def open_submenu(menu, *path):
    for text in path:
        entry = entries(menu)[text]
        menu.setActiveAction(entry)
        if not entry.menu().isVisible():
            QTest.keyClick(menu, Qt.Key.Key_Right)
        menu = entry.menu()
    return menu


def pick(menu, *path) -> None:
    """Click the entry at the end of a path of submenus."""
    menu = open_submenu(menu, *path[:-1])
    menu.setActiveAction(entries(menu)[path[-1]])
    QTest.keyClick(menu, Qt.Key.Key_Return)
