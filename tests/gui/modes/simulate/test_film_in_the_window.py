"""Simulate plays the film: frames, captions, pacing, the next action and exporting."""

from collections.abc import Callable, Iterator
from copy import replace
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QPushButton

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.app.modes.simulate.views.node_tray import with_node_tray
from designer.app.runtime.background import TaskRunner
from designer.app.services.notices import NoticeSeverity
from designer.app.window.main_window import MainWindow
from designer.drawing.graphics.marks import texts_of
from designer.engine.kernel.state import VmCondition
from designer.engine.standard_scenarios.failures import failure
from designer.model.project import Project
from designer.model.scenario import ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.exporting import save_one_file
from tests.support.immediate import HeldExecutor, ImmediateExecutor
from tests.support.replica import replicated
from tests.support.scenario_list import moment_of
from tests.support.widgets import exposed, recorded

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("does not support")]
MIGRATION = Scenario(id="move", name="Move", movement=Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1"))
OF_ANOTHER_VARIANT = failure("node:p1").evolve(id="other", design="one-plus-one")
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def project() -> Project:
    return Project(designs=(built(Blueprint(2, 1)), built(Blueprint(1, 1))), scenarios=(OF_ANOTHER_VARIANT, MIGRATION))


@pytest.fixture
def page(qtbot, controller, context) -> Iterator[SimulatePage]:
    controller.set_mode(Mode.SIMULATE)
    page = exposed(qtbot, SimulatePage(controller, context), 1280, 670)
    yield page
    page.playback.pause()
    page.hide()


@pytest.fixture
def window(open_window: Callable[[Project], MainWindow], project: Project) -> MainWindow:
    window = open_window(project)
    window.actions_set.trigger("mode.simulate")
    return window


def test_simulate_opens_on_the_first_scenario_of_its_list(page):
    assert page.request.scenario.sequence[0].kind is ActionKind.MIGRATE
    assert page.canvas.isVisible()
    assert (page.playback.cue.step, page.playback.is_playing) == (-1, False)
    assert page.column.chooser.current.scenario == page.request.scenario == page.column.chooser.offers[0].scenario


def test_another_variant_opens_on_its_first_scenario_unless_the_user_chose_one(page, controller):
    controller.show_design("one-plus-one")
    assert (page.request.design.id, page.request.scenario) == ("one-plus-one", page.column.chooser.offers[0].scenario)

    page.play_event("node:s1")
    controller.show_design("two-plus-one")
    assert page.request.scenario == failure("node:s1")


def test_without_a_saved_scenario_a_migration_is_ready(page, controller):
    controller.adopt(Project(designs=(built(Blueprint(2, 1)),)), None)
    controller.set_mode(Mode.SIMULATE)

    assert [action.command for action in page.request.scenario.sequence] == ["migrate vm-01 s1"]
    assert page.shows_run
    assert not page.playback.is_playing


def test_the_picture_with_its_caption_and_bar_has_60_percent_of_a_small_window(qtbot, window):
    window.resize(1366, 768)
    view = window.pages.simulate.view
    screen = view.film_screen
    qtbot.waitUntil(lambda: view.width() > 1000)
    height = screen.height()
    assert (window.width(), window.height()) == (1366, 768)
    assert screen.width() * (height + view.scale_bar.height()) >= 0.6 * 1366 * 768
    assert not view.panel.isVisible()


def test_the_events_open_beside_a_readable_picture_and_close_there(qtbot, window):
    window.resize(1366, 768)
    window.pages.simulate.play_event("site:site-p")
    window.pages.simulate.playback.pause()
    view = window.pages.simulate.view
    canvas = view.film_screen.canvas
    qtbot.waitUntil(lambda: view.width() > 1000 and view.status.isVisible())
    height = view.film_screen.height()

    view.show_events()
    qtbot.waitUntil(lambda: view.panel.isVisible() and canvas.width() < 800)

    sizes = [text.size * transform.a for text, transform in texts_of(canvas.canvas.value.marks)]
    assert min(sizes) * canvas.current_scale >= 11
    assert (view.film_screen.height(), view.status.isVisible()) == (height, False)
    qtbot.mouseClick(view.panel.close_button, LEFT)
    assert view.status.isVisible()
    assert not view.panel.isVisible()


def test_on_a_large_screen_the_caption_is_larger_than_the_names_in_the_picture(qtbot, window):
    window.resize(1920, 1080)
    screen = window.pages.simulate.view.film_screen
    qtbot.waitUntil(lambda: screen.width() > 1600)

    names = texts_of(screen.canvas.canvas.value.by_key["p1"].marks)
    largest = max(text.size * transform.a for text, transform in names) * screen.canvas.current_scale
    assert screen.caption.title.fontInfo().pixelSize() >= largest


def test_on_a_large_screen_the_design_is_fitted_beyond_its_own_size(qtbot, window):
    window.actions_set.trigger("mode.design")
    window.resize(1920, 1080)

    qtbot.waitUntil(lambda: window.canvas.view.current_scale > 1.2)


def test_the_canvas_shows_each_beat_with_its_caption_in_a_view_that_stays_still(page, context):
    film, seen = page.playback.film, page.canvas.seen()
    assert seen.united(film.bounds) == seen

    for beat in film.beats:
        screen_s = beat.start_s + beat.length_s / 4
        page.playback.seek(screen_s)

        frame = film.frame(film.cue_at(screen_s))
        assert page.canvas.canvas.value == (with_node_tray(film, frame) if frame is film.finale else frame)
        assert page.view.film_screen.caption.title.text() == context.text(beat.title)
        assert page.canvas.seen() == seen


def test_a_run_begins_healthy_and_the_first_step_brings_the_fault(page):
    page.play_event("site:site-p")
    assert all(vm.condition is VmCondition.RUNNING for vm in moment_of(page).state.vms)

    page.playback.step_forward()
    assert moment_of(page).state is not page.facts.timeline.start

    page.playback.step_back()
    assert moment_of(page).state is page.facts.timeline.start


def test_the_reduced_motion_preference_reaches_the_frame(page, preferences):
    film = page.playback.film
    page.playback.seek(film.beats[2].start_s + 0.1)

    preferences.reduced_motion = True

    assert page.canvas.canvas.value == film.frame(page.playback.cue, reduced_motion=True)


def test_a_beat_of_many_steps_opens_in_the_event_list(qtbot, page):
    page.play_event("site:site-p")
    beat = max(page.playback.film.beats, key=lambda beat: len(beat.steps))
    page.playback.seek(beat.start_s + beat.length_s / 2)
    table = page.view.panel.events.table

    qtbot.mouseClick(page.column.lines.events_link, LEFT)

    assert table.isVisible()
    assert [row.key for row in table.facts.rows] == [str(step + 1) for step in beat.steps]
    page.run_scenario(MIGRATION)
    assert table.facts.rowCount() == len(page.facts.timeline.steps)


def test_one_button_takes_the_next_action_and_plays_on(qtbot, page):
    page.play_event("site:site-p")
    button, waited = page.column.suggested, len(page.facts.timeline.steps)
    assert not button.isVisible()
    page.playback.to_end()
    assert button.isVisible()
    assert button.text() == "Force quorum on S1"

    qtbot.mouseClick(button, LEFT)

    assert page.facts.timeline.end.quorum.active_members == ("s1",)
    assert (page.playback.is_playing, page.playback.cue.step) == (True, waited)


@pytest.mark.every_case
@pytest.mark.parametrize("project", [Project(designs=(replicated(),), scenarios=(MIGRATION,))])
def test_the_button_plays_the_move_of_a_volume_that_stayed_behind(qtbot, page):
    page.run_scenario(MIGRATION)
    page.playback.to_end()
    migrated = page.facts.timeline.steps

    qtbot.mouseClick(page.column.suggested, LEFT)

    assert page.facts.timeline.end.pair("lun-01").writable == "array-s"
    assert page.facts.timeline.steps[: len(migrated)] == migrated
    assert moment_of(page).state.vm("vm-01").node == "s1", "it goes on from the state shown"
    assert (page.playback.is_playing, page.playback.cue.step) == (True, len(migrated))
    assert [str(band.name) for band in page.view.ruler.bands] == ["Migrate VM-01 to S1", "Move volume CSV-01 to S1"]


def _export(window: MainWindow, action_id: str, path: Path) -> str:
    window.actions_set.trigger(action_id)
    save_one_file(window, path)
    return path.read_text(encoding="utf-8")


def test_export_writes_the_animation_of_the_run_shown(window, tmp_path):
    written = _export(window, "file.export_animation", tmp_path / "run.html")

    assert written.lower().startswith("<!doctype html")
    assert window.pages.simulate.view.title in written
    assert window.pages.simulate.animation.progress is None
    window.actions_set.trigger("mode.design")
    assert not window.actions_set.action("file.export_animation").isEnabled()


def test_an_image_exported_in_simulate_is_the_frame_shown(window, tmp_path):
    window.pages.simulate.play_event("site:site-p")
    window.pages.simulate.playback.step_forward()

    written = _export(window, "file.export_picture", tmp_path / "frame.svg")

    assert window.pages.simulate.view.film_screen.caption.title.text() in written


@pytest.mark.parametrize("name", ["run.avi", pytest.param("a-file/run.html", marks=pytest.mark.slow)])
def test_an_export_that_fails_says_so(page, controller, tmp_path, name):
    (tmp_path / "a-file").touch()
    notices = recorded(controller.noticed)

    page.animation.write(str(tmp_path / name))

    assert [notice.severity for notice in notices] == [NoticeSeverity.ERROR]
    assert page.animation.progress is None


def test_an_export_shows_its_progress_and_can_be_cancelled(qtbot, controller, context, tmp_path, monkeypatch):
    tasks = TaskRunner(ImmediateExecutor(), HeldExecutor())
    monkeypatch.setattr(tasks, "job_progress", lambda _channel: 0.4)
    controller.set_mode(Mode.SIMULATE)
    page = SimulatePage(controller, replace(context, tasks=tasks))
    qtbot.addWidget(page)
    page.animation.write(str(tmp_path / "run.gif"))
    dialog = page.animation.progress
    qtbot.waitUntil(lambda: dialog.value() == 40)
    assert tasks.is_busy(page.animation.channel)

    qtbot.mouseClick(dialog.findChild(QPushButton), LEFT)

    assert not tasks.is_busy(page.animation.channel)
    assert page.animation.progress is None


def test_a_headline_wraps_in_a_narrow_caption_of_steady_height(qtbot, page):
    page.play_event("site:site-p")
    page.view.show_events()
    caption = page.view.film_screen.caption
    caption.setFixedWidth(500)
    heights, title_heights = set(), set()

    for beat in page.playback.film.beats[:-1]:
        page.playback.seek(beat.start_s + beat.length_s / 4)
        qtbot.wait(1)
        title = caption.title
        room = title.rect()
        assert title.fontMetrics().boundingRect(room, Qt.TextFlag.TextWordWrap, title.text()).height() <= room.height()
        heights.add(caption.sizeHint().height())
        title_heights.add(room.height())

    assert len(title_heights) > 1
    assert len(heights) == 1
