"""Texts of twice the size on a usual screen leave 960 by 540 points: everything stays within reach there."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import QRect, QSize
from PySide6.QtGui import QScreen
from PySide6.QtWidgets import QApplication, QDialog, QPushButton, QToolBar

from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.project import Project

ROOM = QSize(960, 540)
pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]


@pytest.fixture
def window(
    monkeypatch: pytest.MonkeyPatch, open_window: Callable[[Project], MainWindow], project: Project
) -> MainWindow:
    monkeypatch.setattr(QScreen, "availableSize", lambda _: ROOM)
    monkeypatch.setattr(QScreen, "availableGeometry", lambda _: QRect(0, 0, ROOM.width(), ROOM.height()))
    return open_window(project)


@pytest.mark.parametrize(
    "action", ["edit.preferences", "help.shortcuts", "help.glossary", "help.about", "variant.new", "file.print"]
)
def test_a_dialog_leaves_its_buttons_on_the_screen(window: MainWindow, action: str) -> None:
    window.actions_set.trigger(action)

    dialog = next(
        widget for widget in QApplication.topLevelWidgets() if isinstance(widget, QDialog) and widget.isVisible()
    )
    size = dialog.size()
    dialog.close()
    dialog.deleteLater()
    assert size.boundedTo(ROOM) == size


def test_the_search_stays_in_the_tool_bar_of_a_narrow_window(window: MainWindow) -> None:
    window.setMinimumSize(QSize(0, 0))
    window.resize(ROOM)
    QApplication.processEvents()

    bar = window.findChild(QToolBar, "tool-bar")
    assert bar.findChild(QPushButton, "search").isVisible()


def test_a_narrow_window_leaves_more_than_half_its_width_to_the_canvas(window: MainWindow) -> None:
    window.setMinimumSize(QSize(0, 0))
    window.resize(ROOM)
    QApplication.processEvents()

    assert window.canvas.width() > ROOM.width() / 2
    assert all(button.isVisible() for button in window.rail.buttons.values())


def test_a_long_name_of_a_file_makes_no_window_wider_than_its_screen(window: MainWindow, workspace: Workspace) -> None:
    workspace.controller.saved_as(Path("the-whole-plan-of-two-sites-and-their-one-witness.geocluster"))
    window.setMinimumSize(QSize(0, 0))

    window.resize(ROOM)
    QApplication.processEvents()

    assert window.width() == ROOM.width()
    assert window.status.saved.toolTip().startswith("the-whole-plan")
