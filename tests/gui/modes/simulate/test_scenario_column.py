"""The left column in the real window: its lines are read, edited, undone and saved."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QMessageBox

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.scenarios.line_menu import TimeDialog
from designer.app.modes.simulate.scenarios.scenario_dialog import ScenarioDialog
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.variants import AddScenario, DuplicateDesign
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from designer.persistence.files import load
from designer.planning.blueprint import Blueprint, build
from tests.support.scenario_list import click_entry, line_titles, moment_of, press_entry

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("This plugin does not support")]

LEFT = Qt.MouseButton.LeftButton
DRAIN = Action(kind=ActionKind.DRAIN, target="p1")
WAIT = Action(kind=ActionKind.WAIT, wait_ms=600_000)
RESUME = Action(kind=ActionKind.RESUME, target="p1")


@pytest.fixture
def page(open_simulate, project) -> SimulatePage:
    return open_simulate(project)


def play(page: SimulatePage, *actions: Action) -> None:
    page.run_scenario(Scenario(id="run", name="x", sequence=actions))
    page.playback.to_end()


def trigger(page: SimulatePage, name: str) -> None:
    page.window().actions_set.trigger(name)


def test_an_action_in_the_opening_frame_replaces_the_migration(page):
    page.operator.chosen.emit(DRAIN)
    assert line_titles(page) == ["Drain P1"]

    trigger(page, "edit.undo")
    assert line_titles(page) == ["Migrate VM-01 to S1"]


def test_a_click_goes_to_the_state_after_a_line_and_an_action_is_added_there(page):
    play(page, DRAIN, RESUME)
    lines = page.column.lines

    QTest.mouseClick(lines.viewport(), LEFT, pos=lines.visualItemRect(lines.line_item(0)).center())
    assert lines.marked == 0
    assert not any(vm.node == "p1" for vm in moment_of(page).state.vms)
    page.operator.chosen.emit(WAIT)

    assert page.request.scenario.sequence == (DRAIN, WAIT)
    trigger(page, "edit.undo")
    assert page.request.scenario.sequence == (DRAIN, RESUME)


def test_lines_are_deleted_down_to_an_empty_scenario_and_come_back(page):
    play(page, DRAIN, WAIT)
    lines = page.column.lines

    QTest.mouseClick(lines.viewport(), LEFT, pos=lines.delete_button(0).center())
    assert line_titles(page) == ["Wait 10 min"]
    QTest.keyClick(lines, Qt.Key.Key_Delete)
    assert (line_titles(page), page.shows_run, page.column.saving.save.isEnabled()) == ([], True, False)

    trigger(page, "edit.undo")
    trigger(page, "edit.undo")
    assert line_titles(page) == ["Drain P1", "Wait 10 min"]
    trigger(page, "edit.redo")
    assert line_titles(page) == ["Wait 10 min"]


def test_a_wait_is_changed_by_keys_and_nonsense_is_refused(page):
    play(page, WAIT)
    QTest.keyClick(page.column.lines, Qt.Key.Key_Return)
    press_entry("Change the wait")
    dialog = page.findChild(TimeDialog)

    QTest.keyClicks(dialog.time, "soon")
    QTest.keyClick(dialog.time, Qt.Key.Key_Return)
    assert dialog.error.text()
    dialog.time.setText("20")
    QTest.keyClick(dialog.time, Qt.Key.Key_Return)

    assert page.facts.timeline.total_us == 20 * 60 * 1_000_000


def test_two_failures_strike_at_one_instant(page):
    play(page, *(Action(kind=ActionKind.FAIL, target=target) for target in ("node:p1", "node:p2")))
    lines = page.column.lines

    QTest.mouseClick(lines.viewport(), LEFT, pos=lines.menu_button(1).center())
    click_entry("Start with the previous action")

    assert [result.start_us for result in page.facts.timeline.actions] == [0, 0]
    assert str(lines.rows[1].start) == "With the previous action"


def test_save_asks_for_a_name_however_short_the_scenario_is(page, workspace):
    play(page, DRAIN)
    QTest.mouseClick(page.column.saving.save, LEFT)

    dialog = page.findChild(ScenarioDialog)
    QTest.keyClicks(dialog.name, "First drill")
    QTest.keyClick(dialog.name, Qt.Key.Key_Return)

    assert [saved.name for saved in workspace.controller.project.scenarios] == ["First drill"]
    assert page.window().focusWidget() is not page.column.saving.start_again


def test_changes_are_saved_over_a_scenario_and_undone_in_their_order(page, workspace):
    controller = workspace.controller
    play(page, DRAIN)
    QTest.mouseClick(page.column.saving.save, LEFT)
    page.operator.chosen.emit(WAIT)
    assert page.column.chooser.title.endswith("(changed)")

    QTest.mouseClick(page.column.saving.save, LEFT)
    assert [saved.sequence for saved in controller.project.scenarios] == [(DRAIN, WAIT)]

    trigger(page, "edit.undo")
    assert (controller.project.scenarios[0].sequence, len(line_titles(page))) == ((DRAIN,), 2)
    trigger(page, "edit.undo")
    assert line_titles(page) == ["Drain P1"]


def test_a_ticked_patch_night_stays_generated_until_a_line_is_edited(page, workspace):
    QTest.mouseClick(page.column.chooser.button, LEFT)
    click_entry("Patch night")
    QTest.keyClick(page.column.saving.tick, Qt.Key.Key_Space)
    (saved,) = workspace.controller.project.scenarios
    assert (saved.name, saved.from_runbook, saved.is_in_document) == ("Patch night", ScenarioName.PATCH_NIGHT, True)

    before = line_titles(page)
    page.column.go_to_line(len(before) - 1)
    QTest.keyClick(page.column.lines, Qt.Key.Key_Delete)

    assert (line_titles(page), page.request.scenario.from_runbook) == (before[:-1], None)


def test_the_line_that_lacks_its_element_is_deleted_and_the_rest_plays(page, workspace):
    controller = workspace.controller
    controller.run(AddScenario("Stop", sequence=(Action(kind=ActionKind.SHUTDOWN, target="vm-02"), DRAIN)))
    controller.run(RemoveElements(controller.design_id, ("vm-02",)))
    QTest.keyClick(page.column.chooser.button, Qt.Key.Key_Space)
    press_entry("Stop")
    assert not page.shows_run

    QTest.keyClick(page.column.lines, Qt.Key.Key_Delete)

    assert (page.shows_run, line_titles(page)) == (True, ["Drain P1"])


def test_a_scenario_that_was_just_saved_plays_in_the_next_variant_too(page, workspace):
    controller = workspace.controller
    controller.run(DuplicateDesign(controller.design_id))
    play(page, DRAIN)
    QTest.mouseClick(page.column.saving.save, LEFT)

    controller.show_design(next(other.id for other in controller.project.designs if other is not controller.design))

    assert (page.shows_run, line_titles(page), page.column.chooser.title) == (True, ["Drain P1"], "New scenario")


DRAIN_BOTH = (Action(kind=ActionKind.DRAIN, target="p2"), DRAIN)


def with_two_variants(controller):
    controller.adopt(Project(designs=(build(Blueprint(2, 1)), build(Blueprint(1, 1)))), None)
    controller.set_mode(Mode.SIMULATE)


def compose(page, *actions):
    page.start_again()
    for action in actions:
        page.operator.chosen.emit(action)
        page.playback.to_end()


def test_a_smaller_variant_skips_what_it_lacks_and_the_larger_one_has_it_again(page, workspace):
    with_two_variants(workspace.controller)
    play(page, *DRAIN_BOTH)

    workspace.controller.show_design("one-plus-one")
    assert (page.shows_run, line_titles(page)) == (True, ["Drain P1"])
    assert page.column.notes.text() == "Skipped, with no counterpart in this variant: “Drain P2”."

    page.operator.chosen.emit(WAIT)
    trigger(page, "edit.undo")
    workspace.controller.show_design("two-plus-one")
    assert (line_titles(page), page.column.notes.text()) == (["Drain P2", "Drain P1"], "")


def test_a_skipped_line_outlasts_saving_and_is_played_in_all_variants(page, workspace, qtbot):
    with_two_variants(workspace.controller)
    play(page, *DRAIN_BOTH)
    workspace.controller.show_design("one-plus-one")
    QTest.mouseClick(page.column.saving.save, LEFT)

    with qtbot.waitSignal(page.all_variants_asked) as asked:
        QTest.mouseClick(page.column.saving.all_variants, LEFT)

    assert [saved.sequence for saved in workspace.controller.project.scenarios] == [(DRAIN,)]
    assert asked.args[0].sequence == DRAIN_BOTH


def test_a_scenario_for_all_variants_is_not_changed_by_one_that_skips_a_line(page, workspace):
    controller = workspace.controller
    with_two_variants(controller)
    controller.run(AddScenario("Both", sequence=DRAIN_BOTH))
    controller.show_design("one-plus-one")
    page.run_scenario(controller.project.scenarios[0])

    QTest.keyClick(page.column.saving.tick, Qt.Key.Key_Space)

    assert (line_titles(page), page.column.chooser.title) == (["Drain P1"], "Both")
    assert [(saved.sequence, saved.is_in_document) for saved in controller.project.scenarios] == [(DRAIN_BOTH, True)]


@pytest.mark.parametrize("shown", ["two-plus-one", "one-plus-one"])
def test_closing_saves_a_composed_scenario_with_all_its_lines(page, workspace, tmp_path, shown):
    controller, path = workspace.controller, tmp_path / "drill.geocluster"
    with_two_variants(controller)
    page.window().files.saver.save_to(path)
    compose(page, *DRAIN_BOTH, WAIT)
    controller.show_design(shown)

    trigger(page, "file.close")
    box = page.window().findChild(QMessageBox, "unsaved")
    assert "scenario in Simulate" in box.informativeText()
    box.button(QMessageBox.StandardButton.Save).click()

    assert not controller.is_open
    assert [(saved.design, saved.sequence) for saved in load(path).scenarios] == [("two-plus-one", (*DRAIN_BOTH, WAIT))]


def test_only_a_composed_scenario_that_the_project_lacks_is_unsaved(page):
    compose(page, DRAIN)
    assert not page.has_unsaved_scenario
    compose(page, DRAIN, WAIT)
    assert page.has_unsaved_scenario

    QTest.mouseClick(page.column.saving.save, LEFT)
    assert not page.has_unsaved_scenario
    page.column.saving.remove.trigger()
    assert not page.has_unsaved_scenario


def test_forty_lines_scroll_and_leave_the_buttons_in_the_window(page, qtbot):
    play(page, *[WAIT] * 40)
    lines = page.column.lines
    qtbot.waitUntil(lambda: lines.viewport().rect().intersects(lines.visualItemRect(lines.line_item(39))))

    assert (page.window().width(), page.window().height()) == (1366, 768)
    assert page.column.rect().contains(page.column.saving.geometry())


def test_the_state_after_a_line_does_not_yet_describe_the_time_until_the_next(page):
    eight_hours_ms = 8 * 3_600_000
    fail = Action(kind=ActionKind.FAIL, target="node:p1")
    play(page, fail, Action(kind=ActionKind.REPAIR, target="node:p1", after_ms=eight_hours_ms))
    titles = [str(beat.title) for beat in page.playback.film.beats]

    page.column.go_to_line(0)

    assert "later" in titles[page.playback.cue.beat + 1]
    assert "later" not in titles[page.playback.cue.beat]


def test_an_edited_patch_night_keeps_its_name(page):
    (offer,) = (offer for offer in page.column.chooser.offers if str(offer.title) == "Patch night")
    page.run_scenario(offer.scenario)
    page.playback.to_end()

    page.operator.chosen.emit(DRAIN)

    assert page.column.chooser.title == "Patch night (changed)"
