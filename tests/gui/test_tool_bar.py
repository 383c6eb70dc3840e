"""The tool bar holds what a person wants there, at once and at the next start."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QToolBar, QToolButton
from pytestqt.qtbot import QtBot

from designer.app.bars.tool_bar import DEFAULT_TOOLS, arranged
from designer.app.dialogs.choose_tools import ToolsDialog
from designer.app.services.context import AppContext
from designer.app.window.main_window import MainWindow
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build


@pytest.fixture
def window(open_window) -> MainWindow:
    return open_window(Project(designs=(build(Blueprint(2, 1)),)))


def tools(window: MainWindow) -> list[str]:
    bar = window.findChild(QToolBar, "tool-bar")
    shown = (bar.widgetForAction(action) for action in bar.actions())
    return [button.accessibleName() for button in shown if isinstance(button, QToolButton)]


def tick(dialog: ToolsDialog, text: str) -> None:
    found = dialog.tree.findItems(text, Qt.MatchFlag.MatchExactly | Qt.MatchFlag.MatchRecursive)[0]
    found.setCheckState(
        0, Qt.CheckState.Unchecked if found.checkState(0) is Qt.CheckState.Checked else Qt.CheckState.Checked
    )


def test_usual_tools_keep_their_order_and_others_come_after_them():
    assert arranged(["mine", "edit.redo", "yours", "edit.undo"]) == (("edit.undo", "edit.redo"), ("mine", "yours"))
    assert arranged(DEFAULT_TOOLS) == (("file.open", "file.save"), ("edit.undo", "edit.redo"))


def test_a_ticked_tool_stands_in_the_bar_at_once_and_works(qtbot: QtBot, window: MainWindow, context: AppContext):
    before = tools(window)
    dialog = ToolsDialog(window._context, window)
    tick(dialog, "Duplicate variant")

    assert tools(window) == [*before, "Duplicate variant"]
    bar = window.findChild(QToolBar, "tool-bar")
    button = next(widget for widget in bar.findChildren(QToolButton) if widget.accessibleName() == "Duplicate variant")
    qtbot.mouseClick(button, Qt.MouseButton.LeftButton)
    assert len(window._controller.project.designs) == 2


def test_tools_are_taken_away_and_come_back(window: MainWindow):
    before = tools(window)
    dialog = ToolsDialog(window._context, window)
    for text in ("Undo", "Redo"):
        tick(dialog, text)
    assert tools(window) == [one for one in before if one not in {"Undo", "Redo"}]

    dialog.usual.click()

    assert tools(window) == before


def test_a_bar_without_any_tool_stays_so(window: MainWindow):
    window._context.preferences.tools = ()

    assert tools(window) == []
    assert window._context.preferences.tools == ()


def test_the_filter_leaves_what_was_typed(qtbot: QtBot, window: MainWindow):
    dialog = ToolsDialog(window._context, window)
    dialog.open()
    qtbot.keyClicks(dialog.filter, "ruler")

    assert [item.text(0) for item in dialog._items() if not item.isHidden()] == ["Rulers"]
    dialog.close()
