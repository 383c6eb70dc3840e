"""The guided tour: it goes on when a person has done what it asks for, does it where asked to, and leaves at once."""

from collections.abc import Iterator
from pathlib import Path

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest
from PySide6.QtWidgets import QAbstractButton, QDockWidget, QLabel, QWidget
from pytestqt.qtbot import QtBot

from designer.analysis.finding import Severity
from designer.app.document.document_controller import Mode
from designer.app.services.notices import NoticeSeverity
from designer.app.services.preferences import Preferences
from designer.app.tour import tour
from designer.app.tour.card import Ring, TourCard
from designer.app.tour.steps import STEPS
from designer.app.window.main_window import MainWindow
from designer.app.window.shell import Shell
from designer.editing.layout.bounds import boxes
from designer.model.project import Project
from designer.persistence.files import save
from designer.planning.blueprint import Blueprint, build
from tests.support.film_gestures import drag
from tests.support.shipped import sample_project
from tests.support.widgets import area_in_window, recorded

pytestmark = pytest.mark.slow

_WAIT_MS = 60_000


@pytest.fixture(autouse=True)
def _ticks_at_once(monkeypatch) -> None:
    monkeypatch.setattr(tour, "_TICK_MS", 0)


@pytest.fixture
def shell(shell: Shell) -> Iterator[Shell]:
    yield shell
    for workspace in shell._workspaces:
        workspace.window.tour.end()


def _covered_by(card: TourCard, window: MainWindow) -> list[QWidget]:
    assert card.isVisible()
    parts = window.pages, window.variants, window.rail, window.tool_bar, *window.findChildren(QDockWidget)
    return [part for part in parts if part.isVisible() and area_in_window(part).intersects(area_in_window(card))]


def _press(window: MainWindow) -> None:
    QTest.keyClick(window, Qt.Key.Key_Return, Qt.KeyboardModifier.ControlModifier)


def _move_vm(window: MainWindow, qtbot: QtBot, node_id: str, *, by_hand: bool) -> None:
    page = window.pages.simulate
    if by_hand:
        drag(page.canvas, "vm-01", node_id)
    else:
        _press(window)
    qtbot.waitUntil(lambda: page.playback.is_playing, timeout=_WAIT_MS)
    window.tour.look()
    assert not window.findChild(TourCard).button.isEnabled(), "the tour waits for the film"
    page.playback.to_end()


def _draw_node_in_secondary_site(window: MainWindow, qtbot: QtBot) -> None:
    """Click Node in the palette, and then the free room below the site's node."""
    window.findChild(QAbstractButton, "palette:node").click()
    view = window.canvas.view
    site = boxes(window._controller.design)["site-s"]
    spot = view.mapFromScene(site.x + site.width / 2, site.y + site.height * 0.75)
    qtbot.mouseMove(view.viewport(), spot)
    qtbot.mouseClick(view.viewport(), Qt.MouseButton.LeftButton, pos=spot)


@pytest.mark.parametrize(("by_hand", "language"), [(True, "en"), (False, "cs")])
def test_the_tour_draws_and_migrates_in_one_sample_without_an_error_and_covers_nothing(
    shell: Shell, qtbot: QtBot, preferences: Preferences, by_hand, language
) -> None:
    preferences.language = language
    shell.open_all(())
    shell.offer_tour()
    window, controller = shell.shown.window, shell.shown.controller
    window.resize(1366, 700)
    qtbot.waitUntil(window.isActiveWindow)
    card, ring = window.findChild(TourCard), window.findChild(Ring)
    notices = recorded(controller.noticed)

    def reach(place: int) -> None:
        qtbot.waitUntil(lambda: window.tour.step == place and card.button.isEnabled(), timeout=_WAIT_MS)
        if STEPS[place].target:
            qtbot.waitUntil(ring.isVisible, timeout=_WAIT_MS)  # the step's target exists
        qtbot.waitUntil(lambda: not controller.is_open or not controller.judgement.is_stale, timeout=_WAIT_MS)
        assert [finding for finding in controller.judgement.findings if finding.severity is Severity.ERROR] == []
        assert _covered_by(card, window) == []

    for place in (0, 1):
        reach(place)
        _press(window)

    reach(2)
    _draw_node_in_secondary_site(window, qtbot) if by_hand else _press(window)
    reach(3)
    assert [node.site for node in controller.design.nodes] == ["site-p", "site-p", "site-s", "site-s"]
    window.actions_set.trigger("edit.undo") if by_hand else _press(window)
    reach(4)
    _press(window)

    reach(5)
    assert window.pages.simulate.facts.timeline.actions == ()
    _move_vm(window, qtbot, "s1", by_hand=by_hand)
    sequence = window.pages.simulate.request.scenario.sequence
    assert [action.command for action in sequence] == ["migrate vm-01 s1"]
    assert len(controller.timeline.rounds) > 2

    reach(6)
    card.button.click()
    assert window.tour.step is None
    assert controller.project == sample_project("three-variants")
    assert [notice for notice in notices if notice.severity in {NoticeSeverity.WARNING, NoticeSeverity.ERROR}] == []


def test_opening_the_sample_by_hand_takes_the_tour_on(shell: Shell, qtbot: QtBot) -> None:
    shell.open_all(())
    window = shell.shown.window
    window.pages.welcome.tour.click()
    assert window.tour.step == 0

    window.pages.welcome.examples[0].click()

    qtbot.waitUntil(lambda: window.tour.step == 1, timeout=_WAIT_MS)


def test_escape_ends_the_tour_and_it_is_not_offered_again(shell: Shell, qtbot: QtBot, preferences) -> None:
    shell.open_all(())
    shell.offer_tour()
    window = shell.shown.window
    assert window.findChild(TourCard).isVisible()

    qtbot.keyClick(window, Qt.Key.Key_Escape)

    assert window.tour.step is None
    shell.offer_tour()
    assert window.tour.step is None


def test_it_is_not_offered_to_whoever_came_with_a_file_and_then_leaves_that_file_alone(
    shell: Shell, qtbot: QtBot, tmp_path: Path
) -> None:
    path = tmp_path / "mine.geocluster"
    save(Project(title="mine", designs=(build(Blueprint(2, 1)),)), path)
    shell.open_all((path,))
    shell.offer_tour()
    assert shell.shown.window.tour.step is None

    shell.shown.window.actions_set.trigger("help.tour")

    assert [workspace.controller.path for workspace in shell._workspaces] == [path, None]
    assert shell.shown is shell._workspaces[1]
    assert shell.shown.window.tour.step == 1


def test_the_tour_goes_on_in_another_language(shell: Shell, qtbot: QtBot, preferences: Preferences) -> None:
    shell.open_all(())
    shell.start_tour()
    former = shell.shown.window

    preferences.language = "cs"
    qtbot.waitUntil(lambda: shell.shown.window is not former, timeout=_WAIT_MS)

    card = shell.shown.window.findChild(TourCard)
    assert card.isVisible()
    assert "za dvě minuty" in card.accessibleName()


def test_the_first_action_has_the_keyboard_at_the_start_and_after_the_tour(shell: Shell, qtbot: QtBot) -> None:
    shell.open_all(())
    window = shell.shown.window
    qtbot.waitUntil(window.isActiveWindow)
    first = window.pages.welcome.examples[0]
    assert first.hasFocus()

    shell.offer_tour()
    window.findChild(TourCard).setFocus()
    qtbot.keyClick(window.findChild(TourCard), Qt.Key.Key_Escape)
    assert first.hasFocus()

    qtbot.keyClick(first, Qt.Key.Key_Return)
    assert shell.shown.controller.project == sample_project("three-variants")


def test_the_tour_is_the_one_highlighted_action_of_the_start_page_and_covers_nothing(
    shell: Shell, qtbot: QtBot
) -> None:
    shell.open_all(())
    window = shell.shown.window
    window.resize(1366, 768)
    shell.offer_tour()
    qtbot.wait(1)
    window.tour.look()
    card = window.findChild(TourCard)
    parts = [part for kind in (QAbstractButton, QLabel) for part in window.pages.welcome.findChildren(kind)]
    shown = [part for part in parts if part.isVisible()]

    assert [part for part in shown if area_in_window(part).intersects(area_in_window(card))] == []
    assert [part for part in shown if part.property("kind") == "primary"] == []


def test_the_tour_opens_design_and_escape_leaves_a_tool_before_the_tour(shell: Shell, qtbot: QtBot) -> None:
    shell.open_all(())
    window, controller = shell.shown.window, shell.shown.controller
    controller.set_mode(Mode.COMPARE)
    shell.start_tour()
    window.findChild(TourCard).button.click()
    qtbot.waitUntil(lambda: window.tour.step == 1)
    assert controller.mode is Mode.DESIGN

    window.actions_set.trigger("tool.pan")
    qtbot.waitUntil(window.canvas.view.hasFocus)
    qtbot.keyClick(window.canvas.view, Qt.Key.Key_Escape)
    assert (window.canvas.tool_name, window.tour.step) == ("select", 1)


def test_the_toolbar_comes_with_a_project(shell: Shell) -> None:
    shell.open_all(())
    window = shell.shown.window
    assert not window.tool_bar.isVisible()

    window.pages.welcome.empty.click()

    assert window.tool_bar.isVisible()


def test_an_unsaved_design_of_the_users_ends_the_offer(shell: Shell, project: Project) -> None:
    shell.open_all(())
    shell.offer_tour()

    shell.shown.controller.adopt(project, None)
    shell.shown.window.tour.look()

    assert shell.shown.window.tour.step is None
