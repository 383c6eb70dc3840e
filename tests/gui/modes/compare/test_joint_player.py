"""The film of all variants on the Compare page."""

import pytest
from PySide6.QtCore import QPoint, Qt
from PySide6.QtWidgets import QPushButton

from designer.app.document.document_controller import DocumentController
from designer.editing.commands.properties import SetVote
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built

pytestmark = pytest.mark.slow

LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def controller(qapp) -> DocumentController:
    return DocumentController(Project(designs=(built(Blueprint(1, 1)), built(Blueprint(2, 1)))))


def test_one_click_fills_the_page_with_the_deciding_failure_until_escape(qtbot, page):
    qtbot.mouseClick(page.together, LEFT)

    assert page.player.is_playing
    assert page.player.size() == page.size()
    assert page.player.picture.accessibleDescription().startswith("A server fails (P1).")
    qtbot.keyClick(page.focusWidget(), Qt.Key.Key_Escape)
    assert page.overview.isVisible()
    assert not page.player.is_playing


def test_space_pauses_and_replays(qtbot, page):
    page.play_deciding()
    player, texts = page.player, []
    for key in (Qt.Key.Key_Space, Qt.Key.Key_End, Qt.Key.Key_Space):
        qtbot.keyClick(page.focusWidget(), key)
        texts.append(player.button.text())

    assert texts == ["Play", "Replay", "Pause"]
    assert player.slider.value() < 1000
    player.slider.setValue(player.slider.maximum() - 10)
    qtbot.waitUntil(lambda: not player.is_playing)


def test_a_click_seeks_to_its_place(qtbot, page):
    page.play_deciding()
    slider = page.player.slider
    qtbot.mouseClick(slider, LEFT, pos=QPoint(slider.width() * 3 // 4, slider.height() // 2))

    assert slider.value() / slider.maximum() == pytest.approx(0.75, abs=0.02)


def test_a_row_of_the_failures_and_the_list_play_other_failures(page):
    page.failures.joint_play_requested.emit("site:site-s")
    assert page.player.choice.currentText() == "The secondary site is lost"

    page.player.choice.activated.emit(0)
    assert str(page.player.courses.title) == "The primary site is lost"


def test_an_edit_closes_the_film_and_the_next_has_the_changed_design(page, controller):
    page.play_deciding()
    controller.run(SetVote("two-plus-one", "p2", 0))
    assert not page.player.isVisible()

    page.play_deciding()
    assert page.player.courses.courses[1].design is controller.project.design("two-plus-one")


@pytest.mark.parametrize("cancels", [False, True])
def test_the_film_waits_for_the_comparison_unless_cancelled(page, context, monkeypatch, cancels):
    held = []
    with monkeypatch.context() as patch:
        patch.setattr(context.tasks, "submit", lambda *job, **options: held.append((job, options)))
        page.refresh()
        page.play_deciding()
    assert page.player.waiting.isVisible()
    if cancels:
        page.player.waiting.findChild(QPushButton).click()

    ((job, options),) = held
    context.tasks.submit(*job, **options)

    assert page.player.is_playing is not cancels


def test_the_film_is_exported(page, tmp_path):
    page.play_deciding()
    page.player.animation.write(str(tmp_path / "film.html"))

    assert "<title>A server fails" in (tmp_path / "film.html").read_text(encoding="utf-8")


def test_the_list_plays_a_generated_scenario_in_each_variant(page):
    page.play_deciding()
    choice = page.player.choice
    choice.activated.emit(choice.findText("Patch night"))

    assert choice.currentText() == "Patch night"
    assert all(course.lines for course in page.player.courses.courses)


def test_a_scenario_of_one_variant_plays_in_all(controller, page):
    actions = (Action(kind=ActionKind.DRAIN, target="p2"), Action(kind=ActionKind.DRAIN, target="p1"))
    page.play_scenario(Scenario(id="a", name="A", design=controller.project.designs[1].id, sequence=actions))

    assert page.player.is_playing
    assert [len(course.lines) for course in page.player.courses.courses] == [1, 2]
