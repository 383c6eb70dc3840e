"""Status, If this fails now and the lanes on the page, with the ways to find a VM or an action, and Present."""

import pytest
from PySide6.QtCore import Qt
from PySide6.QtTest import QTest

from designer.app.document.document_controller import Mode
from designer.app.modes.simulate.outlook import outlooks
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.editing.commands.variants import AddScenario
from designer.film.lanes import PROTECTION_LANE
from designer.model.project import Project
from designer.model.scenario import Action, ActionKind
from designer.report.slides.deck import SlideTopic
from tests.support.ledger.stories import sequence
from tests.support.scenario_list import click_entry, line_titles
from tests.support.shipped import sample_project

pytestmark = [pytest.mark.slow, pytest.mark.qt_log_ignore("This plugin does not support")]
LEFT = Qt.MouseButton.LeftButton


@pytest.fixture
def open_page(open_simulate):
    def opened(name: str, design_id: str) -> SimulatePage:
        return open_simulate(Project(designs=(sample_project(name).design(design_id),)))

    return opened


def play(page: SimulatePage, *lines: str) -> None:
    page.run_scenario(sequence(*lines))
    page.playback.to_end()


def protection(page: SimulatePage) -> list[str]:
    return [str(part.text) for part in page.view.lanes.lanes[PROTECTION_LANE]]


def test_status_follows_the_playhead_and_a_card_adds_its_failure_after_the_line(open_page, qtbot):
    page = open_page("three-variants", "one-plus-one")
    play(page, "drain s1", "shutdown s1", "start s1", "resume s1")
    status = page.view.status

    page.column.go_to_line(1)
    drained, off = (
        "weaker against failures: server, site, link, storage",
        "weaker against failures: server, site, link, storage, witness",
    )
    qtbot.waitUntil(lambda: protection(page) == [drained, off, drained, "full"])

    values = ["10 of 10 running", "2 of 3 votes", "0 of 4 volumes", "none"]
    assert [str(row.value) for row in status.rows] == values
    assert "S1 is switched off." in status.faults.text()
    assert (status.cards[0].outcome.text(), status.cards[0].note.text()) == ("Outage", "P1: 10 VMs stay off")
    QTest.mouseClick(status.cards[0], LEFT)
    assert line_titles(page) == ["Drain S1", "Shut down S1", "Failure: server P1"]
    assert len(page.facts.timeline.left_down) == 10


def test_the_cards_say_now_only_where_a_line_has_ended(open_page):
    page = open_page("three-variants", "two-plus-one")
    play(page, "drain p1", "wait 3600", "fail node:p2", "resume p1")
    status = page.view.status

    for number in range(4):
        page.column.go_to_line(number)
        assert (status.now_head.isVisible(), status.later_head.isVisible()) == (True, False)
    page.playback.go_to_step(page.facts.timeline.actions[0].steps.start + 2)
    assert (status.now_head.isVisible(), status.later_head.isVisible()) == (False, True)
    page.column.go_to_line(0)
    page.playback.play()
    assert status.later_head.isVisible()


def test_a_decision_in_the_middle_of_a_failure_waits_for_the_administrator(open_page):
    page = open_page("article", "two-plus-one")
    play(page, "fail site:site-s", "fail node:p1")
    page.playback.go_to_step(page.facts.timeline.actions[1].steps.start + 1)

    page.add_action(Action(kind=ActionKind.REPAIR, target="quorum:p2"))

    _, failure, forcing = page.facts.timeline.actions
    assert forcing.start_us - failure.start_us == pytest.approx(30 * 60 * 10**6, rel=0.02)


def test_a_large_design_answers_the_current_line_and_the_rest_on_request(open_page, qtbot, monkeypatch):
    monkeypatch.setattr(outlooks, "MOST_VMS_UNASKED", 9)
    page = open_page("three-variants", "two-plus-one")
    play(page, "drain p1", "resume p1")

    qtbot.waitUntil(lambda: page.view.outlooks.current is not None)
    qtbot.wait(20)
    assert protection(page) == ["not computed yet", "full"]

    QTest.mouseClick(page.view.status.compute_all, LEFT)
    qtbot.waitUntil(lambda: protection(page) == ["full"])


def test_the_work_stops_when_the_page_is_left_and_goes_on_when_it_is_back(open_page, qtbot, workspace):
    page = open_page("three-variants", "two-plus-one")
    play(page, "drain p1")

    workspace.controller.set_mode(Mode.DESIGN)
    qtbot.wait(20)
    assert protection(page) == ["not computed yet"]

    workspace.controller.set_mode(Mode.SIMULATE)
    qtbot.waitUntil(lambda: protection(page) == ["full"])


def test_the_suggestion_names_the_changes_that_it_discards_before_it_is_clicked(open_page):
    page = open_page("three-variants", "two-plus-one")
    play(page, "fail link:link-replication", "wait 7200", "fail site:site-p")

    assert page.column.loss.isVisible()
    assert page.column.loss.text() == "This discards up to 2\u00a0h of changes."
    QTest.mouseClick(page.column.suggested, LEFT)
    assert page.facts.timeline.actions[-1].lost_us == pytest.approx(7200 * 10**6, rel=0.02)


def test_a_count_of_vms_is_dragged_like_a_vm_and_asks_which_one(open_page):
    page = open_page("active-active", "three-plus-three")
    play(page, "fail witness")
    canvas, drawn = page.canvas, page.canvas.canvas.value.by_key
    start, end = (canvas.mapFromScene(*drawn[key].bounds.centre) for key in ("p1:more", "s1"))
    vm = next(vm for vm in page.facts.design.vms_on("p1") if vm.id not in drawn)

    QTest.mousePress(canvas.viewport(), LEFT, pos=start)
    QTest.mouseMove(canvas.viewport(), end)
    QTest.mouseRelease(canvas.viewport(), LEFT, pos=end)
    click_entry(vm.name)

    assert line_titles(page)[-1] == f"Migrate {vm.name} to S1"


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("sample", "words", "command"),
    [
        (("article", "two-plus-one"), "fail Praha", "fail site:site-p"),
        (("active-active", "two-plus-two"), "fail links", "fail link:"),
        (("three-variants", "two-plus-one"), "ransom", "fail ransomware"),
        (("three-variants", "two-plus-one"), "restore erp-db", "restore vm-01"),
    ],
)
def test_then_knows_the_words_on_the_screen(open_page, sample, words, command):
    page = open_page(*sample)
    page.start_again()
    page.ask_next_action()

    page.operator.dialog.search.setText(words)

    assert page.operator.dialog.action().command.startswith(command)


def test_the_card_of_ransomware_plays_the_attack_and_the_restore(open_page):
    page = open_page("three-variants", "two-plus-one")

    page.play_event("ransomware")

    assert line_titles(page) == ["Ransomware attack", "Restore the VMs from backup"]


@pytest.mark.every_case
@pytest.mark.parametrize("is_ticked", [False, True])
def test_present_opens_on_the_film_of_the_run_that_is_shown(open_page, workspace, is_ticked):
    page = open_page("three-variants", "two-plus-one")
    scenario = sequence("drain p1", "resume p1")
    if is_ticked:
        workspace.controller.run(AddScenario("Drain", "two-plus-one", sequence=scenario.sequence, is_in_document=True))
        scenario = workspace.controller.project.scenarios[0]
    page.run_scenario(scenario)

    page.window().actions_set.trigger("view.present")

    slides = page.window().presenter.slides
    shown = slides._slides[slides.index]
    assert [result.action.command for result in shown.film.film.timeline.actions] == ["drain p1", "resume p1"]
    assert sum(slide.topic is SlideTopic.SCENARIO for slide in slides._slides) == 1 + is_ticked
    slides.close()
