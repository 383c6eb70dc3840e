"""Whole ways through the window: what a person does from opening to reopening, with the document as the judge."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PySide6.QtCore import QMimeData, QPoint, QPointF, Qt, QUrl
from PySide6.QtGui import QDragLeaveEvent, QDragMoveEvent, QDropEvent
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QApplication, QDialog, QDialogButtonBox, QLineEdit, QMenu, QMessageBox
from pytestqt.qtbot import QtBot

from designer.app.bars.palette_rail import mime_of
from designer.app.canvas.placer import PLACEABLES
from designer.app.dialogs.new_cluster import NewClusterDialog
from designer.app.document.document_controller import Mode
from designer.app.present.slide_window import SlideWindow
from designer.app.window.main_window import MainWindow
from designer.app.window.workspace import Workspace
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import RenameElement
from designer.model.project import Project
from designer.model.scenario import Scenario, ScenarioName
from designer.persistence.files import backup_paths, load, save
from designer.persistence.journal import read_journal
from designer.planning.blueprint import Blueprint, build
from tests.support.first_drawing import on
from tests.support.shipped import sample_project
from tests.support.widgets import choose_data, type_into
from tests.support.windows import activate

pytestmark = pytest.mark.slow


LEFT, PLAIN = Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier
Show = Callable[[Project], MainWindow]


def drag(window: MainWindow, start: QPoint, end: QPoint) -> None:
    viewport = window.canvas.view.viewport()
    QTest.mousePress(viewport, LEFT, PLAIN, start)
    for part in range(1, 6):
        QTest.mouseMove(viewport, start + (end - start) * part / 5)
    QTest.mouseRelease(viewport, LEFT, PLAIN, end)


def test_the_article_is_edited_undone_redone_saved_and_reopened(
    open_window: Show, workspace: Workspace, tmp_path: Path
) -> None:
    opened = sample_project("article")
    window = open_window(opened)
    controller = workspace.controller
    place = controller.design.layout.place_of("s1")

    drag(window, on(window, "s1"), on(window, "s1") + QPoint(0, 40))
    window.canvas.view.setFocus()
    window.actions_set.trigger("edit.rename")
    type_into(window.canvas.findChild(QLineEdit, "name-editor"), "HV-B1")
    type_into(window.each.inspector.row("memory_mib").editor, "96 GiB")
    window.canvas.view.fit()
    node = window.rail.buttons["node"].placeable
    window.canvas.view.setFocus()
    window.canvas.use_place(node)
    site = window.canvas.picture.symbol_of("site-s").bounds
    spot = window.canvas.view.mapFromScene(site.centre.x, site.bottom - 30)
    QTest.mouseMove(window.canvas.view.viewport(), spot)
    QTest.mouseClick(window.canvas.view.viewport(), LEFT, PLAIN, spot)
    window.canvas.commit(Connect(controller.design_id, "s2", "array-s"))

    design = controller.design
    assert design.layout.place_of("s1") != place
    assert design.node("s1").name == "HV-B1"
    assert design.node("s1").memory_mib == 96 * 1024
    assert design.node("s2").site == "site-s"
    assert any(link.node == "s2" for link in design.san_links)
    edited = controller.project

    while controller.history_state().undo is not None:
        window.actions_set.trigger("edit.undo")
    assert controller.project is opened
    assert controller.is_clean
    while controller.history_state().redo is not None:
        window.actions_set.trigger("edit.redo")
    assert controller.project is edited

    target = tmp_path / "mine.geocluster"
    controller.saved_as(target)
    save(controller.project, target)
    assert controller.is_clean
    assert load(target) == edited
    assert window.files.open_at_once(target)
    assert controller.project == edited


def test_a_name_typed_in_place_leaves_the_keyboard_on_the_canvas(window: MainWindow, workspace: Workspace) -> None:
    workspace.controller.select(("s1",))
    window.canvas.view.setFocus()
    window.actions_set.trigger("edit.rename")

    type_into(window.canvas.findChild(QLineEdit, "name-editor"), "HV-B1")
    assert QApplication.focusWidget() is window.canvas.view
    assert workspace.controller.design.node("s1").name == "HV-B1"


def test_a_failure_chosen_in_compare_is_played_in_simulate(open_window: Show, workspace: Workspace) -> None:
    window = open_window(sample_project("article"))
    window.actions_set.trigger("mode.compare")
    table = window.pages.compare.failures.table
    row = [row.key for row in table.facts.rows].index("nodes:site-p")
    spot = table.visualRect(table.facts.index(row, 1))
    QTest.mouseClick(table.viewport(), LEFT, PLAIN, spot.center())

    QTest.mouseClick(window.pages.compare.failures.play, LEFT)

    shown = workspace.controller.project.designs[0].id
    assert workspace.controller.mode is Mode.SIMULATE
    assert workspace.controller.design_id == shown
    assert window.pages.simulate.request.design.id == shown
    assert window.pages.simulate.request.scenario.actions[0].target == "nodes:site-p"
    assert window.pages.simulate.facts.timeline.steps
    assert not window.strip.isVisible()


def test_every_action_of_the_table_does_something(open_window: Show, project: Project) -> None:
    assert all(bound.run for bound in open_window(project).actions_set._bound.values())


@pytest.mark.every_case
@pytest.mark.parametrize("mode", list(Mode))
def test_each_mode_shows_its_page_and_leaves_the_document_alone(
    window: MainWindow, workspace: Workspace, project: Project, mode: Mode
) -> None:
    window.actions_set.trigger(f"mode.{mode.value}")

    assert workspace.controller.mode is mode
    assert window.actions_set.action(f"mode.{mode.value}").isChecked()
    assert window.docks["right"].isVisible() is (mode is Mode.DESIGN)
    assert workspace.controller.project is project


def test_language_and_theme_change_without_restart_and_keep_the_document(
    open_window: Show, workspace: Workspace, qtbot: QtBot
) -> None:
    opened = sample_project("article")
    first = open_window(opened)
    workspace.controller.select(("s1",))

    workspace.context.preferences.language = "cs"
    qtbot.waitUntil(lambda: workspace.window is not first)

    assert workspace.context.translator.language == "cs"
    assert workspace.controller.project is opened
    assert workspace.controller.selection == ("s1",)
    assert workspace.window.isVisible()


def test_what_is_compared_and_played_stays_while_the_language_changes(
    open_window: Show, workspace: Workspace, qtbot: QtBot
) -> None:
    first = open_window(sample_project("article"))
    workspace.set_mode(Mode.COMPARE)
    first.pages.compare.choose(("one-plus-one", "two-plus-one"))
    qtbot.mouseClick(first.pages.compare.failures.play_all, Qt.MouseButton.LeftButton)
    first.pages.compare.player.to_end()

    workspace.context.preferences.language = "cs"
    qtbot.waitUntil(lambda: workspace.window is not first)

    compare = workspace.window.pages.compare
    assert compare.chosen == ("one-plus-one", "two-plus-one")
    assert compare.player.isVisible()
    assert compare.player.button.text() == "Přehrát znovu"


def test_closing_with_changes_may_throw_them_away(window: MainWindow, workspace: Workspace) -> None:
    workspace.controller.select(("p1",))
    window.actions_set.trigger("edit.delete")

    window.close()
    window.findChild(QMessageBox, "unsaved").button(QMessageBox.StandardButton.Discard).click()

    assert not window.isVisible()


def test_findings_follow_what_is_typed(open_window: Show, workspace: Workspace) -> None:
    window = open_window(sample_project("article"))
    assert "ST01" in {finding.rule for finding in workspace.controller.judgement.findings}

    row = window.each.inspector.row("enabler.product")
    choose_data(row.editor, "mirrorview-ce")
    workspace.checks.check_now()

    assert "ST01" not in {finding.rule for finding in workspace.controller.judgement.findings}


def test_the_palette_finds_actions_in_both_languages_and_elements_without_accents(window: MainWindow) -> None:
    window.search.ask()

    window.search.box.field.setText("undo")
    assert any("Undo" in text for text in window.search.box.shown)
    window.search.box.field.setText("arráy p")
    assert window.search.box.shown[0] == "Array P"
    window.search.box.field.setText("cx4-240")
    assert set(window.search.box.shown) >= {"Array P", "Array S"}
    window.search.box.field.setText("distribute")
    assert set(window.search.box.shown[:2]) == {
        "Equal horizontal gaps",
        "Equal vertical gaps",
    }
    window.search.box.hide()


def test_what_stands_in_another_variant_only_is_found_there(open_window: Show, workspace: Workspace) -> None:
    window = open_window(Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 1)))))
    window.search.ask()
    window.search.box.field.setText("p2")
    assert window.search.box.shown[0] == "P2"

    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)

    assert (workspace.controller.design_id, workspace.controller.selection) == ("two-plus-one", ("p2",))


def test_the_palette_gives_the_keyboard_back_to_the_canvas(window: MainWindow, qtbot: QtBot) -> None:
    activate(qtbot, window)
    window.canvas.view.setFocus()

    QTest.keyClick(window, Qt.Key.Key_K, Qt.KeyboardModifier.ControlModifier)
    assert window.search.box.field.hasFocus()
    QTest.keyClick(window.search.box.field, Qt.Key.Key_Escape)

    assert window.canvas.view.hasFocus()


def test_a_failure_is_played_by_its_name(window: MainWindow, qtbot: QtBot) -> None:
    window.search.ask()
    window.search.box.field.setText("fail p2")
    assert window.search.box.shown[0] == "Simulate failure of P2"

    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)

    qtbot.waitUntil(lambda: window.pages.simulate.facts is not None, timeout=30_000)
    assert window.pages.simulate.request.scenario.actions[0].target == "node:p2"


def test_work_left_behind_can_be_taken_up_again(workspace: Workspace, project: Project, open_window: Show) -> None:
    open_window(project)
    workspace.controller.select(("p1",))
    workspace.window.actions_set.trigger("edit.delete")
    workspace.recovery.write_now()
    path = workspace.recovery.path

    assert path is not None
    assert path.exists()
    workspace.recovery.stop()
    assert not path.exists()


def test_work_after_saving_under_another_name_belongs_to_the_new_file(
    workspace: Workspace, project: Project, open_window: Show, tmp_path: Path
) -> None:
    open_window(project)
    workspace.controller.saved_as(tmp_path / "first.geocluster")
    workspace.controller.saved_as(tmp_path / "second.geocluster")
    workspace.controller.select(("p1",))
    workspace.window.actions_set.trigger("edit.delete")
    workspace.recovery.write_now()

    assert workspace.recovery.path is not None
    left = read_journal(workspace.recovery.path)

    assert left is not None
    assert left.origin == tmp_path / "second.geocluster"


_ELSEWHERE = ("file.", "view.theme", "view.language", "view.full_screen")
"""Actions that open native dialogs, close the window or build it anew; other tests go through them."""


@pytest.mark.qt_log_ignore("This plugin does not support")  # the offscreen platform raises and grabs nothing
@pytest.mark.parametrize("chosen", [(), ("p1", "p2", "s1"), ("vm-01", "link-lan")])
def test_whatever_can_be_asked_for_can_be_done_and_undone(
    window: MainWindow, workspace: Workspace, project: Project, chosen: tuple[str, ...], qapp: QApplication
) -> None:
    for action_id in window.actions_set.ids():
        if action_id.startswith(_ELSEWHERE):
            continue
        workspace.controller.set_mode(Mode.DESIGN)
        window.canvas.use_select()
        workspace.controller.select(chosen)

        window.actions_set.trigger(action_id)
        QTest.keyClick(window.canvas.view, Qt.Key.Key_Escape)
        for shown in (*window.findChildren(QDialog), *window.findChildren(QMenu), *window.findChildren(SlideWindow)):
            shown.close()
    window.search.box.hide()

    while workspace.controller.history_state().undo is not None:
        workspace.controller.undo()
    assert workspace.controller.project is project


def test_a_project_dropped_on_the_window_is_opened(window: MainWindow, tmp_path: Path) -> None:
    target = tmp_path / "dropped.geocluster"
    save(sample_project("article"), target)
    data = QMimeData()
    data.setUrls([QUrl.fromLocalFile(str(target))])
    buttons, action = Qt.MouseButton.LeftButton, Qt.DropAction.CopyAction

    window.dropEvent(QDropEvent(QPointF(10, 10), action, data, buttons, PLAIN))

    assert window._controller.path == target
    assert window._controller.project == sample_project("article")


def test_a_file_that_is_no_project_is_refused_in_one_sentence(
    window: MainWindow, workspace: Workspace, project: Project, tmp_path: Path
) -> None:
    broken = tmp_path / "broken.geocluster"
    broken.write_text("{", encoding="utf-8")

    assert not window.files.open_at_once(broken)

    assert workspace.controller.project is project
    assert window.strip.isVisible()
    assert "broken.geocluster" in str(window.strip.notice.message)


def test_saving_marks_the_document_clean_and_remembers_the_file(
    window: MainWindow, workspace: Workspace, tmp_path: Path
) -> None:
    target = tmp_path / "saved.geocluster"
    workspace.controller.saved_as(target)
    workspace.controller.select(("p1",))
    window.actions_set.trigger("edit.delete")
    assert window.isWindowModified()

    window.actions_set.trigger("file.save")

    assert not window.isWindowModified()
    assert load(target) == workspace.controller.project
    assert workspace.context.preferences.recent[0] == str(target)


def test_changes_go_to_the_file_by_themselves_where_that_is_wanted(
    open_window: Show, workspace: Workspace, tmp_path: Path
) -> None:
    target = tmp_path / "own.geocluster"
    save(sample_project("article"), target)
    open_window(sample_project("article"))
    workspace.open(target)
    workspace.context.preferences.writes_through = True
    before = target.read_bytes()

    for name in ("Q1", "Q2", "Q3"):
        workspace.controller.run(RenameElement(workspace.controller.design_id, "p1", name))
        workspace.recovery.write_now()

    assert load(target).design(workspace.controller.design_id).node("p1").name == "Q3"
    assert workspace.controller.is_clean
    assert [path.read_bytes() for path in backup_paths(target) if path.exists()] == [before]


def test_the_status_bar_says_when_nothing_is_left_to_save(
    window: MainWindow, workspace: Workspace, tmp_path: Path
) -> None:
    workspace.controller.saved_as(tmp_path / "saved.geocluster")
    workspace.controller.select(("p1",))
    window.actions_set.trigger("edit.delete")
    assert window.status.saved.text() == "unsaved changes"
    workspace.recovery.write_now()
    assert window.status.saved.toolTip().startswith("recovery copy saved")

    window.actions_set.trigger("file.save")

    assert window.status.saved.text() == "all changes saved"


def test_the_menu_ticks_the_recommended_variant(open_window: Show, workspace: Workspace) -> None:
    window = open_window(sample_project("article"))
    recommend = window.actions_set.action("variant.recommend")
    assert recommend.isChecked()

    workspace.controller.show_design(workspace.controller.project.designs[0].id)

    assert not recommend.isChecked()


def test_f3_goes_on_through_what_was_sought(open_window: Show, workspace: Workspace, project: Project) -> None:
    window, controller = open_window(project), workspace.controller
    window.canvas.view.setFocus()
    QTest.keyClick(window.canvas.view, Qt.Key.Key_F, Qt.KeyboardModifier.ControlModifier)
    QTest.keyClicks(window.search.box.field, "array")
    QTest.keyClick(window.search.box.field, Qt.Key.Key_Return)
    first = controller.selection

    visited = [first]
    for _ in range(2):
        QTest.keyClick(window.canvas.view, Qt.Key.Key_F3)
        visited.append(controller.selection)
    QTest.keyClick(window.canvas.view, Qt.Key.Key_F3, Qt.KeyboardModifier.ShiftModifier)

    assert {("array-p",), ("array-s",)} <= set(visited)
    assert controller.selection == visited[1]


def test_what_the_failure_of_the_selection_does_is_one_key_away(window: MainWindow, workspace: Workspace) -> None:
    window.canvas.view.setFocus()
    workspace.controller.select(("p1", "array-s"))

    keys = Qt.KeyboardModifier.ControlModifier | Qt.KeyboardModifier.ShiftModifier
    QTest.keyClick(window.canvas.view, Qt.Key.Key_X, keys)

    assert workspace.controller.mode is Mode.SIMULATE
    assert {action.target for action in window.pages.simulate.request.scenario.actions} == {"node:p1+array:array-s"}


def test_the_first_site_can_be_put_in_the_middle_where_the_hint_was(window: MainWindow, workspace: Workspace) -> None:
    window.files.new_blank()
    assert window.empty.isVisible()

    QTest.mouseClick(window.rail.buttons["site"], Qt.MouseButton.LeftButton)
    assert not window.empty.isVisible()
    viewport = window.canvas.view.viewport()
    QTest.mouseClick(viewport, Qt.MouseButton.LeftButton, pos=viewport.rect().center())

    assert [site.name for site in workspace.controller.design.sites] == ["Primary site"]


def test_an_empty_variant_is_filled_from_numbers_in_one_step(window: MainWindow, workspace: Workspace) -> None:
    """No second variant stands beside the empty one, and no other project is opened."""
    window.files.new_blank()

    QTest.mouseClick(window.empty.wizard, Qt.MouseButton.LeftButton)
    dialog = window.findChild(NewClusterDialog)
    QTest.mouseClick(dialog.buttons.button(QDialogButtonBox.StandardButton.Ok), Qt.MouseButton.LeftButton)

    assert [design.label for design in workspace.controller.project.designs] == ["2+2"]
    assert workspace.controller.design.nodes
    window.actions_set.trigger("edit.undo")
    assert window.empty.isVisible()


def test_what_is_dragged_onto_an_empty_canvas_is_not_covered_by_the_hint(window: MainWindow) -> None:
    window.files.new_blank()
    site, view = mime_of(PLACEABLES[0]), window.canvas.view

    at = QPointF(view.viewport().rect().center())
    step = QDragMoveEvent(at, Qt.DropAction.CopyAction, site, Qt.MouseButton.LeftButton, Qt.KeyboardModifier.NoModifier)
    view.dragMoveEvent(step)
    assert not window.empty.isVisible()

    view.dragLeaveEvent(QDragLeaveEvent())
    assert window.empty.isVisible()


def test_where_everything_was_removed_it_is_said_how_to_begin(window: MainWindow) -> None:
    window.actions_set.trigger("edit.select_all")
    window.actions_set.trigger("edit.delete")

    assert window.canvas.design.networks, "networks stay; nothing of them is to be seen"
    assert window.empty.isVisible()


def test_no_part_of_the_window_flashes_as_a_window_of_its_own_while_modes_and_panels_are_built(
    open_window: Show, workspace: Workspace, shown_windows: list[str]
) -> None:
    window = open_window(sample_project("article"))

    for mode in (Mode.COMPARE, Mode.SIMULATE, Mode.DOCUMENT, Mode.DESIGN):
        workspace.controller.set_mode(mode)
    for panels in window.sides.values():
        for place in range(panels.count()):
            panels.setCurrentIndex(place)

    assert shown_windows == ["MainWindow"]


def test_undo_takes_a_shown_variant_away_with_what_is_selected_in_it(open_window: Show, workspace: Workspace) -> None:
    window, controller = open_window(sample_project("article")), workspace.controller
    controller.show_design("two-plus-two")
    window.actions_set.trigger("variant.duplicate")
    added = controller.design_id
    controller.select(("s2",))

    window.actions_set.trigger("edit.undo")
    after_undo = controller.design_id, controller.selection
    window.actions_set.trigger("edit.redo")

    assert after_undo == ("two-plus-one", ())
    assert controller.design_id == added


def test_a_scenario_of_simulate_plays_in_all_variants(open_window: Show, workspace: Workspace) -> None:
    window = open_window(sample_project("article"))
    workspace.set_mode(Mode.SIMULATE)
    night = Scenario(id="night", name="Patch night", from_runbook=ScenarioName.PATCH_NIGHT)

    window.pages.simulate.all_variants_asked.emit(night)

    player = window.pages.compare.player
    assert player.isVisible()
    assert all(course.lines for course in player.courses.courses)


def test_the_keys_of_the_player_move_the_runs_of_all_variants_too(
    open_window: Show, workspace: Workspace, qtbot: QtBot
) -> None:
    window = open_window(sample_project("article"))
    workspace.set_mode(Mode.COMPARE)
    qtbot.mouseClick(window.pages.compare.failures.play_all, LEFT)
    playback = window.pages.compare.player

    qtbot.keyClick(window, Qt.Key.Key_F5)
    was_playing = playback.is_playing
    playback.to_start()
    qtbot.keyClick(window, Qt.Key.Key_F8)

    assert not was_playing
    assert playback.slider.value() == 1000
    assert window.actions_set.action("file.export_animation").isEnabled()
    assert not window.actions_set.action("simulate.fork").isEnabled()


def test_a_project_without_variants_says_how_to_go_on(window: MainWindow, workspace: Workspace) -> None:
    window.actions_set.trigger("variant.delete")

    assert workspace.controller.project.designs == ()
    assert window.empty.isVisible()
    assert window.empty.title.text() == "This project has no variants"
    assert window.empty.wizard.isVisible()

    window.actions_set.trigger("edit.undo")
    assert not window.empty.isVisible()
