"""A sample opens where its point is: an example beside its explanation, and a lesson in Simulate."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel

from designer.app.document.document_controller import Mode
from designer.assets.samples import EXAMPLES, LESSONS, sample
from designer.editing.commands.elements import RemoveElements
from designer.persistence.files import save

pytestmark = pytest.mark.slow


@pytest.fixture
def opened(qtbot, workspace, preferences):
    """Return a function that opens a sample in the window of a small laptop, and returns the window."""

    def open_sample(name, language="en"):
        workspace.show()
        preferences.language = language
        qtbot.waitUntil(lambda: workspace.context.translator.language == language)
        window = workspace.window
        window.resize(1366, 700)
        window.files.open_sample(name)
        if sample(name).lesson is not None:
            qtbot.waitUntil(lambda: window.pages.simulate.shows_run)
        else:
            qtbot.waitUntil(window.each.guide.isVisible)
        qtbot.wait(1)
        return window

    return open_sample


def is_whole(label: QLabel) -> bool:
    is_uncovered = label.visibleRegion().boundingRect() == label.rect()
    return is_uncovered and label.heightForWidth(label.width()) <= label.height()


@pytest.mark.parametrize("language", ["cs", "en"])
@pytest.mark.parametrize("example", EXAMPLES[::-1], ids=lambda example: example.name)
def test_an_example_has_its_whole_explanation_in_the_right_panel(workspace, preferences, opened, example, language):
    preferences.set_side_open("right", is_open=False)

    window = opened(example.name, language)

    note = window.each.guide.example
    assert note.text.text() == workspace.context.text(example.shows)
    assert is_whole(note.text)
    assert window.strip.notice is None


def test_the_explanation_gives_way_to_a_selection_and_stays_closed(qtbot, workspace, preferences, opened):
    guide = opened("three-variants").each.guide

    workspace.controller.select(("p1",))
    assert not guide.example.isVisible()
    workspace.controller.select(())
    assert guide.example.isVisible()

    guide.example.close_button.click()
    assert not guide.example.isVisible()
    preferences.language = "cs"
    qtbot.waitUntil(lambda: workspace.context.translator.language == "cs")
    qtbot.waitUntil(workspace.window.each.guide.isVisible)
    assert not workspace.window.each.guide.example.isVisible()


def test_an_unchanged_copy_of_an_example_is_explained_until_it_is_edited(workspace, opened, tmp_path):
    window, path = opened("article"), tmp_path / "copy.geocluster"
    path.write_bytes(sample("three-variants").content)
    controller, note = workspace.controller, window.each.guide.example

    window.files.loader.load_file(path)
    assert note.isVisible()
    assert note.text.text() == str(sample("three-variants").shows)

    controller.run(RemoveElements(controller.design_id, ("p2",)))
    assert not note.isVisible()
    controller.undo()
    controller.select(())
    assert note.isVisible()


def test_an_example_that_is_saved_is_the_users_project(workspace, opened, tmp_path):
    guide, path = opened("article").each.guide, tmp_path / "mine.geocluster"

    save(workspace.controller.project, path)
    workspace.controller.saved_as(path)

    assert not guide.example.isVisible()


@pytest.mark.parametrize("language", ["cs", "en"])
@pytest.mark.parametrize("about", LESSONS, ids=lambda about: about.name)
def test_a_lesson_opens_at_its_start_and_next_leads_to_its_conclusion(qtbot, workspace, opened, about, language):
    window = opened(about.name, language)
    page, controller = window.pages.simulate, workspace.controller
    band = page.lesson

    assert (controller.mode, controller.design_id) == (Mode.SIMULATE, about.lesson.design)
    assert (page.playback.cue.beat, page.playback.is_playing) == (0, False)
    assert band.text.text() == workspace.context.text(about.shows)
    assert is_whole(band.text)
    assert window.focusWidget() is band.next

    for _ in range(2 * len(page.playback.film.beats)):  # a second press finishes the motion of a step
        qtbot.keyClick(band.next, Qt.Key.Key_Space)
    qtbot.wait(1)

    assert band.text.text() == workspace.context.text(about.lesson.conclusion)
    assert is_whole(band.text)
    assert window.focusWidget() is not band.close_button
    assert not window.files.would_lose_work()


def test_a_lessons_words_are_shown_only_with_its_own_run(qtbot, workspace, opened):
    page = opened("quorum").pages.simulate

    def is_explained():
        qtbot.waitUntil(lambda: not page.is_computing)
        return page.lesson.isVisible()

    workspace.controller.show_design("two-plus-one-adjusted")
    assert not is_explained()
    assert page.facts.timeline.has_restart  # the same scenario, with the prevention
    workspace.controller.show_design("two-plus-one-share")
    assert is_explained()
    page.play_event("node:p1")
    assert not is_explained()


def test_an_example_opens_in_design_after_a_lesson(workspace, opened):
    window = opened("lan-cut")

    window.files.open_sample("article")

    assert workspace.controller.mode is Mode.DESIGN
