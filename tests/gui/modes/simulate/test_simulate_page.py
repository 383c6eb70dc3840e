"""Simulate: real presses and keys move the moment, the table and the picture together."""

import pytest
from PySide6.QtCore import QPoint, Qt

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.app.modes.simulate.views.event_rows import EventWording
from designer.drawing.graphics.scene import Scene
from designer.editing.commands.elements import RemoveElements
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import AddScenario
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.standard_scenarios.failures import failure
from designer.engine.standard_scenarios.offer import ScenarioParameter
from designer.film import stretches
from designer.film.script import script_of
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario, ScenarioName
from designer.planning.blueprint import Blueprint, build
from tests.support.scenario_list import click_row, moment_of, set_parameter, titles

pytestmark = pytest.mark.slow

MIGRATION = Scenario(id="run", name="x", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
PATCH_NIGHT = Scenario(id="run", name="x", from_runbook=ScenarioName.PATCH_NIGHT)


@pytest.fixture
def page(page: SimulatePage) -> SimulatePage:
    page.view.show_events()
    page.view.panel.events.filter.clear()
    return page


def picture(page: SimulatePage) -> Scene:
    return page.canvas.canvas.value


def test_one_click_plays_the_migration_to_the_other_site(qtbot, page):
    click_row(page.column.chooser, "Migrate a VM")

    assert page.playback.is_playing
    assert page.facts.timeline.outcome is RunOutcome.COMPLETED
    assert page.facts.timeline.end.vm("vm-01").node == "s1"
    assert page.view.panel.events.table.facts.rowCount() == len(page.facts.timeline.steps)


def test_the_playhead_moves_moment_table_and_card_together(page):
    page.run_scenario(MIGRATION)
    page.playback.go_to_step(5)

    step = page.facts.timeline.steps[5]
    assert moment_of(page).step is step
    assert page.view.panel.events._shown[page.view.panel.events.table.painter.marked_row] == 5
    assert page.view.panel.card.what.text() == page._context.text(step.text)
    assert moment_of(page).time_us == step.time_us


def test_the_list_of_events_wraps_its_texts_and_gives_times_without_trailing_zeros(page):
    page.run_scenario(MIGRATION)
    events = page.view.panel.events
    table, rows = events.table, events.table.facts.rows

    assert [row.cells[1].text for row in rows if row.cells[1].text.endswith((".000\u00a0s", "00\u00a0s"))] == []
    assert rows[0].cells[1].text == "0\u00a0s"
    counts = []
    for place, row in enumerate(rows):
        events.mark(place)
        counts.append(len(table.painter.lines_in(row.cells[4], table.columnWidth(4))))
        assert counts[-1] * table.fontMetrics().height() <= table.rowHeight(place)
        assert 0 <= table.rowViewportPosition(place) < table.viewport().height()
    assert max(counts) > 1


def test_the_list_of_events_follows_without_cutting_a_row_at_its_head(page):
    page.run_scenario(MIGRATION)
    table = page.view.panel.events.table
    rows, seen = table.facts.rowCount(), set()

    for row in range(rows):
        table.mark_row(row)
        first = table.rowAt(0)
        seen.add(first)
        is_at_the_end = table.verticalScrollBar().value() == table.verticalScrollBar().maximum()
        assert table.rowViewportPosition(first) == 0 or is_at_the_end
        assert 0 <= table.rowViewportPosition(row) < table.viewport().height()

    assert len(seen) > rows // 2


def test_stepping_back_shows_the_very_same_picture_again(page):
    page.run_scenario(MIGRATION)
    for _ in range(10):
        page.playback.step_forward()
    before, state = picture(page), moment_of(page).state

    page.playback.step_forward()
    page.playback.step_back()

    assert moment_of(page).state is state
    assert picture(page) == before


def test_keys_on_the_ruler_play_the_run(qtbot, page):
    page.run_scenario(MIGRATION)
    for _ in range(5):  # every second press finishes a step that is in motion
        qtbot.keyClick(page.view.ruler, Qt.Key.Key_Right)
    qtbot.keyClick(page.view.ruler, Qt.Key.Key_Left)
    stepped = page.playback.cue.beat
    qtbot.keyClick(page.view.ruler, Qt.Key.Key_End)
    ended = page.playback.is_at_end
    qtbot.keyClick(page.view.ruler, Qt.Key.Key_Home)

    assert (stepped, ended, page.playback.cue.beat) == (2, True, 0)


def test_space_on_the_canvas_plays_and_pauses(qtbot, page):
    page.canvas.setFocus()
    with qtbot.waitSignal(page.playback.moved):
        qtbot.keyClick(page.canvas, Qt.Key.Key_Space)
    playing = page.playback.is_playing
    qtbot.keyClick(page.canvas, Qt.Key.Key_Space)

    assert (playing, page.playback.is_playing) == (True, False)


def test_a_press_on_the_ruler_seeks(qtbot, page):
    page.run_scenario(MIGRATION)
    band = next(band for band in page.view.ruler.bands if band.phase == "role-change")
    middle = page.view.ruler.band_area(band).center().toPoint()

    qtbot.mouseClick(page.view.ruler, Qt.MouseButton.LeftButton, pos=QPoint(middle.x(), middle.y()))

    assert moment_of(page).step.phase == "role-change"


def test_a_press_on_a_row_goes_to_its_step(qtbot, page):
    page.run_scenario(MIGRATION)
    table = page.view.panel.events.table
    table.scrollTo(table.facts.index(7, 4))
    spot = table.visualRect(table.facts.index(7, 4)).center()

    qtbot.mouseClick(table.viewport(), Qt.MouseButton.LeftButton, pos=spot)

    assert page.playback.cue.step == 7


def test_the_closed_events_do_no_work_and_open_at_the_playhead(page, monkeypatch):
    page.run_scenario(MIGRATION)
    page.view.panel.close_button.click()
    with monkeypatch.context() as patch:
        patch.delattr(EventWording, "row")
        page.run_scenario(PATCH_NIGHT)
        page.playback.go_to_step(20)

    page.view.show_events()
    page.view.panel.events.filter.clear()

    table, steps = page.view.panel.events.table, page.facts.timeline.steps
    assert (table.facts.rowCount(), table.painter.marked_row) == (len(steps), 20)
    assert page.view.panel.card.what.text() == table.facts.rows[20].cells[4].text == str(steps[20].text)


def test_only_the_rows_on_screen_are_worded(page):
    page.run_scenario(PATCH_NIGHT)
    page.grab()

    tabs = page.view.panel
    assert 0 < len(tabs.events._wording._rows) < 30 < len(page.facts.timeline.steps)
    assert not tabs.endings.table.facts.rows


def test_an_action_after_patch_night_keeps_its_steps_and_captions(page):
    page.run_scenario(PATCH_NIGHT)
    page.playback.to_end()
    last_step, first_stretch = page.facts.timeline.steps[-1], page.script.stretches[0]

    page.add_action(Action(kind=ActionKind.DRAIN, target="p1"))

    timeline = page.facts.timeline
    assert timeline.steps[last_step.n - 1] is last_step
    assert page.script.stretches[0] is first_stretch
    assert page.script == script_of(page.facts.design, timeline, notes=page.news.notes)


def test_a_new_window_takes_over_the_captions(qtbot, page, controller, context, monkeypatch):
    page.run_scenario(PATCH_NIGHT)
    page.playback.pause()
    successor = SimulatePage(controller, context)
    qtbot.addWidget(successor)
    monkeypatch.delattr(stretches, "passages_of")

    successor.copy_state_from(page)

    assert successor.script == page.script


def test_the_filter_keeps_what_it_names(qtbot, page):
    page.run_scenario(MIGRATION)
    qtbot.keyClicks(page.view.panel.events.filter, "Storage switchover")

    rows = page.view.panel.events.table.facts.rows
    assert rows
    assert all("storage switchover" in " ".join(cell.text.casefold() for cell in row.cells) for row in rows)


def test_one_click_plays_a_saved_scenario(page, controller):
    controller.run(AddScenario("Loss of S", controller.design_id, None, failure("site:site-s").actions))

    click_row(page.column.chooser, "Loss of S")

    assert page.request.scenario == controller.project.scenarios[0]
    assert page.playback.is_playing


def test_every_row_of_the_list_can_be_simulated(page):
    for offer in page.column.chooser.offers:
        click_row(page.column.chooser, str(offer.title))

        assert page.request.scenario == offer.scenario
        assert page.message.isHidden()


def test_a_failure_from_elsewhere_plays_and_its_node_can_be_changed(page):
    page.play_event("node:p2")
    assert page.playback.is_playing
    assert page.column.chooser.title == "Failure: A server"
    assert page.column.chooser.boxes[ScenarioParameter.NODE].currentData() == "p2"

    set_parameter(page.column.chooser, ScenarioParameter.NODE, "s1")

    assert page.request.scenario == failure("node:s1")


def test_a_refused_scenario_is_tried_again_after_the_design_is_repaired(page, controller):
    controller.set_mode(Mode.DESIGN)
    controller.run(RemoveElements(controller.design_id, ("p2",)))
    controller.set_mode(Mode.SIMULATE)
    page.play_event("node:p2")
    assert page.message.isVisible()
    assert page.column.chooser.isVisible()

    controller.set_mode(Mode.DESIGN)
    controller.undo()
    controller.set_mode(Mode.SIMULATE)

    assert page.shows_run
    assert page.request.scenario == failure("node:p2")


def test_the_timeline_of_a_migration_has_a_band_for_each_step_of_the_list(page):
    click_row(page.column.chooser, "Migrate a VM")

    assert [band.name for band in page.view.ruler.bands] == [beat.title for beat in page.playback.film.beats[1:-1]]


def test_every_phase_on_the_timeline_has_room_for_its_name(page):
    click_row(page.column.chooser, "A server")
    ruler = page.view.ruler

    assert len(ruler.bands) > 2
    for band in ruler.bands:
        assert ruler.band_area(band).width() > ruler.fontMetrics().horizontalAdvance(str(band.name))


def test_the_moves_of_a_drain_are_one_band(page):
    click_row(page.column.chooser, "Drain a server")

    assert [str(band.name) for band in page.view.ruler.bands] == ["Migrations"]


def test_an_edit_of_the_design_runs_the_scenario_again(page, controller):
    page.play_event("node:p1")
    controller.run(SetProperty("two-plus-one", "s1", "memory_mib", 131_072))

    assert page.facts.design is controller.design
    assert page.request.scenario == failure("node:p1")


def test_a_page_of_a_new_window_goes_on_at_the_same_moment(qtbot, page, controller, context):
    page.run_scenario(MIGRATION)
    page.playback.go_to_step(9)
    other = SimulatePage(controller, context)
    qtbot.addWidget(other)

    other.copy_state_from(page)

    assert (other.playback.cue, other.playback.screen_s) == (page.playback.cue, page.playback.screen_s)
    assert moment_of(other).step is moment_of(page).step


def test_a_scenario_is_kept_with_the_project_and_offered_again(qtbot, page, controller):
    page.run_scenario(failure("site:site-s"))
    qtbot.mouseClick(page.column.saving.save, Qt.MouseButton.LeftButton)
    kept = controller.project.scenarios

    assert [scenario.actions[0].target for scenario in kept] == ["site:site-s"]
    assert titles(page.column.chooser)[:2] == ["SAVED", kept[0].name]
    assert not page.column.saving.save.isEnabled()


def test_a_variant_that_lacks_the_target_says_so_calmly(page, controller):
    controller.adopt(Project(designs=(build(Blueprint(2, 1)), build(Blueprint(1, 1)))), None)
    controller.set_mode(Mode.SIMULATE)
    page.play_event("node:p2")

    controller.show_design("one-plus-one")

    assert page.message.isVisible()
    assert "node:p2" in page.message.text.text()


def test_an_outage_that_the_run_does_not_end_is_not_described_as_over(page):
    page.play_event("site:site-p")
    page.playback.to_end()

    page.view.show_final_state()
    assert page.view.panel.endings.table.facts.rows[0].cells[3].text.startswith("over ")


def test_an_outage_that_ends_is_described_with_its_length(page):
    page.run_scenario(MIGRATION)
    page.playback.to_end()

    page.view.show_final_state()
    assert "over" not in page.view.panel.endings.table.facts.rows[0].cells[3].text


def test_the_source_of_a_step_is_named_by_its_title(page):
    page.run_scenario(MIGRATION)
    said = set()
    for place in range(len(page.facts.timeline.steps)):
        page.playback.go_to_step(place)
        said.add(page.view.panel.card.source.text())

    assert any("Savill: Mastering Windows Server 2016 Hyper-V" in text for text in said)
    assert any("storage decision table, row D3" in text for text in said)
    assert not any("domain" in text or "–" in text for text in said)


def test_the_end_of_a_run_says_whose_sessions_are_gone(page):
    page.run_scenario(Scenario(id="run", name="x", actions=(Action(kind=ActionKind.FAIL, target="node:p1"),)))

    page.view.show_final_state()
    facts = page.view.panel.endings.table.facts
    rows = {row.key: [cell.text for cell in row.cells] for row in facts.rows}
    fallen = [vm.id for vm in page.facts.design.vms if vm.node == "p1"]

    assert fallen
    assert all(rows[vm][4] == "dropped" for vm in fallen), "a guest that booted again has no sessions of before"
    assert all(rows[vm.id][4] == "kept" for vm in page.facts.design.vms if vm.id not in fallen)


def test_a_migration_loses_neither_writes_nor_sessions(page):
    page.run_scenario(MIGRATION)

    page.view.show_final_state()
    rows = {row.key: [cell.text for cell in row.cells] for row in page.view.panel.endings.table.facts.rows}

    assert rows["vm-01"][1] == "S1"
    assert rows["lun-01"][5] == "–"
