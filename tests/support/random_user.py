"""The gestures of a user who picks controls, cells and texts at random. ``random_walk`` strings them together."""

from collections.abc import Callable
from pathlib import Path
from random import Random

from PySide6.QtCore import QModelIndex, QPoint, Qt
from PySide6.QtGui import QContextMenuEvent, QKeyEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSlider,
    QAbstractSpinBox,
    QApplication,
    QComboBox,
    QFileDialog,
    QGraphicsView,
    QHeaderView,
    QLineEdit,
    QMenu,
    QPlainTextEdit,
    QTabBar,
    QWidget,
)
from shiboken6 import isValid

from tests.support.controls import describe, is_inner_part, reachable_widgets

_LEFT, _PLAIN = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
_FIELDS = (QLineEdit, QAbstractSpinBox, QPlainTextEdit)
_CONTROLS = (*_FIELDS, QAbstractButton, QComboBox, QTabBar, QAbstractSlider, QAbstractItemView, QGraphicsView)
# No text is a path, so an export stays in the walk's folder whatever is typed into its dialog.
_TEXTS = ("1", "2", "3", "12", "48", "2.5", "Brno", "ERP", "", "-4", "1e12", "3 TiB", "Příliš <b>&", "{0} %d", "w" * 70)
_ENDINGS = (Qt.Key.Key_Return, Qt.Key.Key_Return, Qt.Key.Key_Tab, Qt.Key.Key_Escape)


class RandomUser:
    """Reports to ``record`` what it is about to do, and keeps its files in ``folder``."""

    def __init__(self, random: Random, folder: Path, record: Callable[[str], None]) -> None:
        self._random = random
        self._folder = folder
        self._record = record

    def use_a_control(self, root: QWidget, *, avoided: QWidget | None = None) -> None:
        controls = [widget for widget in reachable_widgets(root) if _is_control(widget) and widget is not avoided]
        if not controls:
            return
        weights = [5 if isinstance(control, QAbstractItemView) else 1 for control in controls]
        (control,) = self._random.choices(controls, weights)
        self._record(f"use {describe(control)}")
        if isinstance(control, QAbstractButton):
            control.click()
        elif isinstance(control, QComboBox):
            self._choose_entry(control)
        elif isinstance(control, QTabBar):
            self._click_tab(control)
        elif isinstance(control, QAbstractSlider):
            control.setValue(self._random.randint(control.minimum(), control.maximum()))
        elif isinstance(control, QAbstractItemView):
            self._use_cell(control)
        elif isinstance(control, QGraphicsView):
            self.point_at(control)
        else:
            control.setFocus()
            self._type_into(control)

    def point_at(self, view: QGraphicsView) -> None:
        """Click, drag or ask for the context menu somewhere in a diagram."""
        area = view.viewport()
        start, end = self._point_in(area), self._point_in(area)
        gesture = self._random.choice(("click", "click", "drag", "menu"))
        self._record(f"{gesture} at {start.toTuple()}")
        if gesture == "menu":
            _ask_for_menu(area, start)
            return
        QTest.mousePress(area, _LEFT, _PLAIN, start)
        if gesture == "drag":
            QTest.mouseMove(area, end)
        QTest.mouseRelease(area, _LEFT, _PLAIN, end if gesture == "drag" else start)

    def choose_from(self, menu: QMenu) -> None:
        entries = [action for action in menu.actions() if action.isEnabled() and action.text() and not action.menu()]
        if not entries:
            menu.close()
            return
        entry = self._random.choice(entries)
        self._record(f"choose {entry.text()!r}")
        menu.setActiveAction(entry)
        QTest.keyClick(menu, Qt.Key.Key_Return)

    def name_a_file(self, dialog: QFileDialog) -> None:
        """Save under a new name, or open any file of the folder, whether it suits or not."""
        files = sorted(path for path in self._folder.iterdir() if path.is_file())
        path = self._random.choice(files)
        if dialog.acceptMode() is QFileDialog.AcceptMode.AcceptSave:
            path = self._folder / f"file-{self._random.getrandbits(48)}.{dialog.defaultSuffix()}"
        self._record(f"name the file {path.name}")
        dialog.findChild(QLineEdit, "fileNameEdit").setText(str(path))
        dialog.accept()

    def _choose_entry(self, box: QComboBox) -> None:
        box.setFocus()
        key = self._random.choice((Qt.Key.Key_Up, Qt.Key.Key_Down, Qt.Key.Key_Down, Qt.Key.Key_End))
        QTest.keyClick(box, key)

    def _click_tab(self, bar: QTabBar) -> None:
        tabs = [tab for tab in range(bar.count()) if bar.isTabVisible(tab)]
        if tabs:
            QTest.mouseClick(bar, _LEFT, _PLAIN, bar.tabRect(self._random.choice(tabs)).center())

    def _use_cell(self, view: QAbstractItemView) -> None:
        area = view.viewport()
        point = self._point_in(area)
        index = view.indexAt(point)
        if not index.isValid():  # below the last row
            index = view.model().index(0, 0, QModelIndex())
            point = view.visualRect(index).center()
        gesture = self._random.choice(("click", "edit", "edit", "menu"))
        self._record(f"{gesture} cell {index.row()}, {index.column()}")
        view.setFocus()
        QTest.mouseClick(area, _LEFT, _PLAIN, point)
        if not isValid(view) or not view.isVisible() or QApplication.activeModalWidget() not in {None, view.window()}:
            return
        if gesture == "menu":
            _ask_for_menu(area, point)
        elif gesture == "edit":
            QTest.mouseDClick(area, _LEFT, _PLAIN, point)
            editor = QApplication.focusWidget()
            if isinstance(editor, _FIELDS):
                self._type_into(editor)

    def _type_into(self, field: QLineEdit | QAbstractSpinBox | QPlainTextEdit) -> None:
        text, ending = self._random.choice(_TEXTS), self._random.choice(_ENDINGS)
        self._record(f"type {text!r} and {ending.name}")
        field.selectAll()
        # QTest types only ASCII.
        key = Qt.Key.Key_unknown if text else Qt.Key.Key_Backspace
        QApplication.sendEvent(field, QKeyEvent(QKeyEvent.Type.KeyPress, key, _PLAIN, text))
        leaves_open = self._random.random() < 0.2
        if isValid(field) and not leaves_open:
            QTest.keyClick(field, ending)

    def _point_in(self, area: QWidget) -> QPoint:
        return QPoint(int(self._random.random() * area.width()), int(self._random.random() * area.height()))


def _is_control(widget: QWidget) -> bool:
    return isinstance(widget, _CONTROLS) and not isinstance(widget, QHeaderView) and not is_inner_part(widget)


def _ask_for_menu(area: QWidget, point: QPoint) -> None:
    QApplication.sendEvent(area, QContextMenuEvent(QContextMenuEvent.Reason.Mouse, point, area.mapToGlobal(point)))
