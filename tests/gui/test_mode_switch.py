"""The mode switch in its tool bar."""

from collections.abc import Callable

import pytest
from PySide6.QtCore import QPoint
from PySide6.QtWidgets import QPushButton
from pytestqt.qtbot import QtBot

from designer.app.bars.mode_switch import ModeSwitch
from designer.app.document.document_controller import Mode
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build

pytestmark = pytest.mark.slow


def test_segments_stand_whole_and_centred_in_their_frame(open_window: Callable[[Project], MainWindow]) -> None:
    window = open_window(Project(title="Switch", designs=(build(Blueprint(2, 1)),)))
    switch = window.findChild(ModeSwitch)
    assert switch is not None
    for button in switch.findChildren(QPushButton):
        above = button.mapTo(switch, QPoint(0, 0)).y()
        below = switch.height() - above - button.height()
        assert above == below >= 1


def test_panels_keep_their_sizes_through_other_modes_in_a_small_window(window: MainWindow, qtbot: QtBot) -> None:
    window.resize(1024, 640)
    qtbot.wait(1)
    sizes = window.panels.sizes()

    for mode in ("simulate", "design", "compare", "design"):
        window.actions_set.trigger(f"mode.{mode}")
        qtbot.wait(1)

    assert window.panels.sizes() == sizes


def test_a_panel_that_was_put_away_stays_away_until_it_is_wanted(window: MainWindow, workspace: Workspace) -> None:
    window.actions_set.trigger("window.right")
    window.actions_set.trigger("window.left")

    workspace.set_mode(Mode.COMPARE)
    workspace.set_mode(Mode.DESIGN)
    assert [side for side, dock in window.docks.items() if dock.isVisible()] == ["left"]

    workspace.rebuild()
    assert [side for side, dock in workspace.window.docks.items() if dock.isVisible()] == ["left"]

    workspace.window.status.problems.click()
    assert workspace.window.docks["bottom"].isVisible()


def test_the_panels_in_front_are_there_again_at_the_next_start(window: MainWindow, workspace: Workspace) -> None:
    window.panels.show_panel("bottom", "votes")
    window.saved_layout.store()
    window.panels.show_panel("bottom", "notes")

    window.saved_layout.restore()

    assert window.sides["left"].current_name == "model"
    assert window.sides["bottom"].current_name == "votes"
