"""A user who works in the real window, finds its controls by their labels, and takes pictures of it."""

from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path

from PIL import Image
from PySide6.QtCore import QPoint, QRect, QSettings, Qt, QTimer
from PySide6.QtGui import QAction, QColor, QKeySequence, QPainter
from PySide6.QtTest import QTest
from PySide6.QtWidgets import (
    QAbstractButton,
    QAbstractItemView,
    QAbstractSpinBox,
    QApplication,
    QComboBox,
    QFileDialog,
    QLineEdit,
    QMenu,
    QTabBar,
    QWidget,
)

from designer.app.canvas.rendering.qt_marks import rect_f
from designer.app.modes.simulate.scenarios.line_list import LineList
from designer.app.present.slide_window import SlideWindow
from designer.app.runtime.background import TaskRunner
from designer.app.services.preferences import Preferences, Theme
from designer.app.window.workspace import Workspace
from designer.report.slides.deck import SLIDE
from pictures.palette import Palette
from tests.support.immediate import ImmediateExecutor

ROOT = Path(__file__).resolve().parents[2]
MANUAL_IMAGES = ROOT / "docs" / "images"
TUTORIAL_IMAGES = ROOT / "docs" / "tutorials" / "images"
WINDOW_SIZE = (1366, 768)
_MAX_BYTES = 120_000
_SETTLE_MS = 700


class User:
    """Works in a new window by the labels of its controls."""

    def __init__(self, application: QApplication, folder: Path) -> None:
        preferences = Preferences(QSettings(str(folder / "settings.ini"), QSettings.Format.IniFormat))
        preferences.theme, preferences.language = Theme.LIGHT, "en"
        preferences.last_folder = str(folder)
        self.folder = folder
        self._tasks = TaskRunner(ImmediateExecutor(), ImmediateExecutor())
        self._workspace = Workspace(application, preferences, self._tasks, recovery_folder=folder / "recovery")
        self.window = self._workspace.window
        self.window.resize(*WINDOW_SIZE)
        self.window.show()
        self.settle()

    def close(self) -> None:
        self.window.close_quietly()
        self._tasks.shutdown()

    def click(self, label: str) -> None:
        self.button(label).click()
        self.settle()

    def button(self, label: str) -> QAbstractButton:
        buttons = (button for button in self.visible(QAbstractButton) if button.isEnabled())
        return _first((button for button in buttons if label in _names(button)), label)

    def dismiss(self) -> None:
        """Close the message at the bottom of the window, unless it has gone by itself."""
        with suppress(LookupError):
            self.click("Close message")

    def place(self, label: str, across: float, down: float) -> None:
        """Click the palette entry, then the canvas at these fractions of its width and height."""
        self.click(label)
        canvas = self.window.canvas.view.viewport()
        at = QPoint(round(across * canvas.width()), round(down * canvas.height()))
        QTest.mouseClick(canvas, Qt.MouseButton.LeftButton, pos=at)
        self.settle()

    def deselect(self) -> None:
        """Click the empty canvas, in its lower right corner."""
        canvas = self.window.canvas.view.viewport()
        QTest.mouseClick(canvas, Qt.MouseButton.LeftButton, pos=canvas.rect().bottomRight() - QPoint(4, 4))
        self.settle()

    def confirm(self) -> None:
        """Accept the number that the box on the canvas offers."""
        QTest.keyClick(_first(self.visible(QAbstractSpinBox), "How many"), Qt.Key.Key_Return)
        self.settle()

    def menu(self, label: str) -> None:
        actions = self.window.findChildren(QAction)
        _first((item for item in actions if _plain(item.text()) == label and item.isEnabled()), label).trigger()
        self.settle()

    def pick(self, label: str) -> None:
        """Click an entry of the menu that is open."""
        menu, middle = self.entry(label)
        QTest.mouseClick(menu, Qt.MouseButton.LeftButton, pos=middle)
        self.settle()

    def entry(self, label: str) -> tuple[QMenu, QPoint]:
        """Return the open menu that has this entry, and the entry's middle."""
        entries = ((menu, action) for menu in self.visible(QMenu) for action in menu.actions() if action.isEnabled())
        menu, action = _first(((menu, action) for menu, action in entries if _plain(action.text()) == label), label)
        return menu, menu.actionGeometry(action).center()

    def tab(self, label: str) -> None:
        tabs = ((bar, place) for bar in self.visible(QTabBar) for place in range(bar.count()))
        bar, place = _first(((bar, place) for bar, place in tabs if _plain(bar.tabText(place)) == label), label)
        QTest.mouseClick(bar, Qt.MouseButton.LeftButton, pos=bar.tabRect(place).center())
        self.settle()

    def type(self, label: str, text: str) -> None:
        field = _first((field for field in self.visible(QLineEdit) if field.accessibleName() == label), label)
        field.selectAll()
        QTest.keyClicks(field, text)
        field.editingFinished.emit()
        self.settle()

    def enter(self, text: str) -> None:
        """Type where the focus is, and press Enter."""
        for key in f"{text}\r":
            QTest.keyClicks(QApplication.focusWidget() or self.window.focusWidget() or self.window, key)
        self.settle()

    def overwrite(self, text: str) -> None:
        """Replace the text of the editor that has the focus."""
        editor = self.window.focusWidget()
        QTest.keySequence(editor, QKeySequence.StandardKey.SelectAll)
        QTest.keyClicks(editor, text)
        self.settle()

    def press(self, key: Qt.Key) -> None:
        QTest.keyClick(QApplication.focusWidget() or self.window, key)
        self.settle()

    def choose(self, label: str, entry: str) -> None:
        box = _first((box for box in self.visible(QComboBox) if box.accessibleName() == label), label)
        place = _first((place for place in range(box.count()) if box.itemText(place).startswith(entry)), entry)
        box.setCurrentIndex(place)
        box.activated.emit(place)
        self.settle()

    def row(self, label: str, *, toggle: bool = False) -> None:
        """Select the row of a list that has a cell with this text; ``toggle`` also flips its check box."""
        cells = (
            (view, view.model().index(row, column))
            for view in self.visible(QAbstractItemView)
            for row in range(view.model().rowCount())
            for column in range(2)
        )
        view, cell = _first(((view, cell) for view, cell in cells if cell.data() == label), label)
        view.setCurrentIndex(cell)
        view.scrollTo(cell)
        if toggle:
            QTest.keyClick(view, Qt.Key.Key_Space)
        self.settle()

    def line(self, title: str) -> None:
        """Click the first line of the scenario that has this title."""
        lines = self.one(LineList)
        item = _first(lines.findItems(f"{title}\n", Qt.MatchFlag.MatchStartsWith), title)
        lines.scrollToItem(item, QAbstractItemView.ScrollHint.PositionAtCenter)
        QTest.mouseClick(lines.viewport(), Qt.MouseButton.LeftButton, pos=lines.visualItemRect(item).center())
        self.settle()

    def with_file(self, name: str, action: Callable[[str], None], label: str) -> None:
        """Use the control, and answer the file dialog that it opens."""
        path = self.folder / name

        def answer() -> None:
            dialog = QApplication.activeModalWidget()
            if isinstance(dialog, QFileDialog):
                _first(dialog.findChildren(QLineEdit, "fileNameEdit"), "File name").setText(str(path))
                dialog.accept()

        timer = QTimer(interval=100)
        timer.timeout.connect(answer)
        timer.start()
        action(label)
        self.settle()
        timer.stop()
        if not path.exists():
            raise LookupError(f"{label} did not write {name}")

    def shoot(self, name: str, folder: Path = TUTORIAL_IMAGES, part: QRect | None = None) -> None:
        """Save what the user sees, or a part of it, as a PNG with a palette."""
        self.settle()
        target = folder / f"{name}.png"
        picture = self.sight()
        if part is not None:
            picture = picture.crop((part.x(), part.y(), part.x() + part.width(), part.y() + part.height()))
        Palette(picture).reduce(picture).save(target, optimize=True)
        report_size(target, _MAX_BYTES)

    def sight(self) -> Image.Image:
        """Return the window with its dialog or menus on top, or else the slide that covers it."""
        dialog = QApplication.activeModalWidget()
        if isinstance(dialog, SlideWindow):
            slide = dialog.view.grab(dialog.view.from_slide.mapRect(rect_f(SLIDE)).toRect())
            return Image.fromqpixmap(slide).convert("RGB")
        picture = self.window.grab()
        painter = QPainter(picture)
        if dialog is not None:
            painter.fillRect(picture.rect(), QColor(0, 0, 0, 70))
            painter.drawPixmap(picture.rect().center() - dialog.rect().center(), dialog.grab())
        for menu in self.visible(QMenu):
            painter.drawPixmap(self.window.mapFromGlobal(menu.pos()), menu.grab())
        painter.end()
        return Image.fromqpixmap(picture).convert("RGB")

    def one[Widget: QWidget](self, kind: type[Widget]) -> Widget:
        return _first(self.visible(kind), kind.__name__)

    def visible[Widget: QWidget](self, kind: type[Widget]) -> list[Widget]:
        front = QApplication.activeModalWidget() or self.window
        return [widget for widget in front.findChildren(kind) if widget.isVisible()]

    def settle(self) -> None:
        for _ in range(10):  # a long job may use up one wait, and its result starts further timers
            QTest.qWait(_SETTLE_MS // 10)


def report_size(picture: Path, max_bytes: int) -> None:
    """Print the file's size, and stop if it is too large for the repository."""
    size = picture.stat().st_size
    print(f"{picture.relative_to(ROOT)}: {size} bytes")
    if size > max_bytes:
        raise ValueError(f"{picture.name} has more than {max_bytes} bytes")


def _first[Found](found: Iterable[Found], label: str) -> Found:
    for item in found:
        return item
    raise LookupError(f"The window shows no usable “{label}”")


def _plain(text: str) -> str:
    return text.replace("&", "").partition("\t")[0]


def _names(button: QAbstractButton) -> tuple[str, ...]:
    return _plain(button.text()), button.accessibleName(), button.objectName()
