"""Show a widget, and work it as a user does."""

from PySide6.QtCore import QPoint, QRect, Qt
from PySide6.QtGui import QGuiApplication
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QComboBox, QLineEdit, QWidget


def exposed[W: QWidget](qtbot, widget: W, *size: int) -> W:
    """Show the widget until the test ends, at this width and height or else at its own."""
    qtbot.addWidget(widget)
    if size:
        widget.resize(*size)
    with qtbot.waitExposed(widget):
        widget.show()
    return widget


def recorded(signal) -> list:
    """Return a list that receives the value of each emission from now on."""
    values = []
    signal.connect(values.append)
    return values


def area_in_window(widget: QWidget) -> QRect:
    return QRect(widget.mapTo(widget.window(), QPoint()), widget.size())


def click(button: QWidget) -> None:
    assert button.isVisible()
    assert button.isEnabled()
    QTest.mouseClick(button, Qt.MouseButton.LeftButton)


def choose_data(box: QComboBox, data: object) -> None:
    """Choose the entry with this data, and signal it as a user's choice."""
    box.setCurrentIndex(box.findData(data))
    box.activated.emit(box.currentIndex())


def enter_text(editor: QLineEdit, text: str, key: Qt.Key = Qt.Key.Key_Return) -> None:
    """Type over the editor's text, and end with the key. The focus stays where it is."""
    editor.selectAll()
    QTest.keyClicks(editor, text)
    QTest.keyClick(editor, key)


def type_into(editor: QLineEdit, text: str, key: Qt.Key = Qt.Key.Key_Return) -> None:
    """Give the editor the focus, and enter the text."""
    editor.setFocus()
    enter_text(editor, text, key)


def paste_into(widget: QWidget, text: str) -> None:
    QGuiApplication.clipboard().setText(text)
    QTest.keyClick(widget, Qt.Key.Key_V, Qt.KeyboardModifier.ControlModifier)
