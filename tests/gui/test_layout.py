"""What the window shows at first, and how the rest is reached."""

import shutil
from pathlib import Path

import pytest
from PySide6.QtCore import QPoint, QSettings, Qt
from PySide6.QtGui import QDrag
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QPushButton, QToolBar, QToolButton

from designer.app.canvas.placer import MIME_TYPE
from designer.app.commands.key_conflicts import key_refusal
from designer.app.document.document_controller import Mode
from designer.app.document.file_names import stem_of_variant
from designer.app.formatting.panel_names import PANELS
from designer.app.services.preferences import Preferences
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.editing.commands.placement import MoveElements

LEFT = Qt.MouseButton.LeftButton
pytestmark = pytest.mark.slow


def started(workspace: Workspace, project, qtbot) -> MainWindow:
    workspace.controller.adopt(project, None)
    workspace.window.saved_layout.restore()
    workspace.window.resize(1366, 768)
    with qtbot.waitExposed(workspace.window):
        workspace.window.show()
    workspace.checks.check_now()
    qtbot.waitUntil(workspace.window.sides["right"].current_panel.isVisible)
    QApplication.processEvents()
    return workspace.window


@pytest.fixture
def window(workspace, project, qtbot) -> MainWindow:
    return started(workspace, project, qtbot)


def canvas_share(window: MainWindow) -> float:
    area = window.canvas.view.viewport()
    return area.width() * area.height() / (1366 * 768)


def test_the_canvas_has_three_fifths_of_a_laptop_screen(window, workspace) -> None:
    assert canvas_share(window) >= 0.6

    workspace.controller.select(("p1",))
    QApplication.processEvents()

    assert canvas_share(window) >= 0.6
    assert window.size().toTuple() == (1366, 768)


def test_settings_of_0_2_0_open_into_this_layout_with_their_preferences(qapp, qtbot, tasks, project, tmp_path) -> None:
    file = shutil.copy(Path(__file__).with_name("settings-0.2.0.ini"), tmp_path)
    preferences = Preferences(QSettings(file, QSettings.Format.IniFormat))
    workspace = Workspace(qapp, preferences, tasks, recovery_folder=tmp_path / "recovery")
    try:
        window = started(workspace, project, qtbot)
        bar = window.findChild(QToolBar, "tool-bar")

        assert [side for side, dock in window.docks.items() if dock.isVisible()] == ["right"]
        assert canvas_share(window) >= 0.6
        assert (workspace.context.translator.language, workspace.context.is_dark) == ("cs", True)
        assert window.actions_set.action("arrange.auto").shortcut().toString() == "Ctrl+J"
        assert sum(isinstance(bar.widgetForAction(action), QToolButton) for action in bar.actions()) == 4
    finally:
        preferences.language = "en"
        workspace.rebuild()  # takes the Czech texts of Qt out of the application
        workspace.dispose()


def test_settings_of_0_4_0_hide_nothing_and_keep_their_values(qapp, qtbot, tasks, project, tmp_path) -> None:
    """Saved with a hidden and a locked layer, rulers, a custom toolbar, and Layers and History in front."""
    file = shutil.copy(Path(__file__).with_name("settings-0.4.0.ini"), tmp_path)
    preferences = Preferences(QSettings(file, QSettings.Format.IniFormat))
    workspace = Workspace(qapp, preferences, tasks, recovery_folder=tmp_path / "recovery")
    try:
        window = started(workspace, project, qtbot)
        tools = (button.defaultAction() for button in window.tool_bar.findChildren(QToolButton))
        window.actions_set.trigger("edit.select_all")
        window.saved_layout.store()

        assert [tool.iconText() for tool in tools if tool] == ["Open…", "Save", "Undo", "Redo"]
        assert [tabs.current_name for tabs in window.sides.values()] == ["model", "inspector", "problems"]
        assert window.canvas.view.viewportMargins().isNull()
        assert window.canvas.picture.symbol_of("array-p") is not None
        assert {"p1", "array-p"} <= set(workspace.controller.selection)
        assert window.actions_set.action("arrange.auto").shortcut().toString() == "Ctrl+J"
        assert preferences.own_keys["simulate.halt"] == "Ctrl+B"
        assert key_refusal("file.update", "Ctrl+B", preferences.own_keys) is None
        assert preferences.store.names("window/tools") == ("align", "view.rulers", "layer.vms")
    finally:
        workspace.dispose()


def test_a_link_is_selected_removed_and_made_again_by_keyboard(window, workspace) -> None:
    controller, view = workspace.controller, window.canvas.view

    def tab_to(element_id: str) -> None:
        controller.select(())
        for _ in window.canvas.picture.items:
            if controller.selection != (element_id,):
                QTest.keyClick(view, Qt.Key.Key_Tab)
        assert controller.selection == (element_id,)

    view.setFocus()
    tab_to("link-replication")
    QTest.keyClick(view, Qt.Key.Key_Delete)
    assert not controller.design.replication_links

    tab_to("array-p")
    assert window.actions_set.trigger("tool.join")
    QTest.keyClick(view, Qt.Key.Key_Return)
    assert [{link.a, link.b} for link in controller.design.replication_links] == [{"array-p", "array-s"}]


@pytest.mark.parametrize("element", ["p1", "vm-01", "array-p", "site-s"])
def test_a_context_menu_is_short_and_starts_with_the_failure(window, workspace, element) -> None:
    workspace.controller.select((element,))

    entries = [action for action in window._popups.element_menu().actions() if not action.isSeparator()]

    assert entries[0].objectName() == "simulate.fail"
    assert len(entries) <= 10


def test_the_counter_gives_no_all_clear_before_the_check(window, workspace, project, qtbot) -> None:
    workspace.controller.adopt(project, None)
    assert window.status.problems.text() == "Checking…"

    workspace.checks.check_now()
    qtbot.waitUntil(lambda: window.status.problems.text().startswith("No errors"))


def test_the_counter_opens_and_closes_the_problems(window) -> None:
    QTest.mouseClick(window.status.problems, LEFT)
    assert window.each.problems.isVisible()

    QTest.mouseClick(window.status.problems, LEFT)
    assert not window.docks["bottom"].isVisible()


def test_the_search_finds_what_is_out_of_sight(window, workspace) -> None:
    workspace.set_mode(Mode.SIMULATE)
    for typed, first in (
        ("export word", "Export…"),
        ("prices", "Enter prices…"),
        ("price list", "Load price list…"),
        ("quotation", "Save quotation request…"),
    ):
        window.search.box.open_with(window.search.finder.entries(), typed)
        assert window.search.box.shown[0] == first

    for side, titles in reversed(PANELS.items()):
        for name, title in titles.items():
            typed = {"left": "model panel", "right": "properties", "bottom": f"{title} show panel"}[side]
            window.search.box.open_with(window.search.finder.entries(), typed)
            QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)
            assert window.panels.is_showing(side, name)

    window.search.box.open_with(window.search.finder.entries(), "add cloud witness")
    assert window.search.box.shown[0] == "Add Cloud witness"


def test_a_click_on_the_rail_and_one_on_the_canvas_place_an_element(window, workspace) -> None:
    button, view = window.rail.buttons["node"], window.canvas.view
    site = window.canvas.picture.symbol_of("site-s").bounds

    QTest.mouseClick(button, LEFT)
    assert button.isChecked()
    QTest.mouseClick(view.viewport(), LEFT, pos=view.mapFromScene(site.centre.x, site.centre.y))

    assert [node.site for node in workspace.controller.design.nodes].count("site-s") == 2
    assert not button.isChecked()


def test_a_drag_from_the_rail_carries_its_element(window, monkeypatch) -> None:
    carried = []
    monkeypatch.setattr(QDrag, "exec", lambda drag, _: carried.append(drag.mimeData().data(MIME_TYPE).data()))
    button = window.rail.buttons["array"]

    QTest.mousePress(button, LEFT, pos=QPoint(10, 10))
    QTest.mouseMove(button, QPoint(50, 30))
    QTest.mouseRelease(button, LEFT, pos=QPoint(50, 30))

    assert carried == [b"array"]
    assert window.canvas.tool_name == "select"


def test_the_tidy_button_puts_a_moved_node_back_in_line(window, workspace) -> None:
    controller = workspace.controller
    controller.run(MoveElements(controller.design_id, ("p1",), 0, 40))

    QTest.mouseClick(window.findChild(QPushButton, "button:arrange.auto"), LEFT)

    first, second = (window.canvas.picture.symbol_of(node).outline.bounds() for node in ("p1", "p2"))
    assert first.y == second.y


def test_a_suggested_file_name_has_the_short_title_the_variant_and_the_scenario(controller, project) -> None:
    controller.adopt(project.evolve(title="Hyper-V across two sites: 1+1, 2+2 or 2+1"), None)

    assert stem_of_variant(controller, "Failure: server P1") == "Hyper-V across two sites 2+1 Failure server P1"
