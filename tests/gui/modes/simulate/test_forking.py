"""Letting something happen at the moment shown: the run goes on with it, and the run as it was stays within reach."""

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.simulate.scenarios.forking import Branches, Fork, ForkedRun, events_for_element, forked
from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.app.modes.simulate.views.run_facts import RunFacts
from designer.base.texts import msg
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.blueprint import Blueprint, build

MIGRATION = Scenario(id="run", name="x", sequence=(Action(kind=ActionKind.MIGRATE, target="vm-01", to="s1"),))
DESIGN = build(Blueprint(2, 1))


def fail(target: str) -> Action:
    return Action(kind=ActionKind.FAIL, target=target)


def broken(target: str, at_ms: int) -> Scenario:
    return forked(MIGRATION, run(DESIGN, MIGRATION), fail(target), at_ms)


def targets(element: str, *, scenario: Scenario = MIGRATION, at_ms: int = 1000):
    offered = events_for_element(DESIGN, run(DESIGN, scenario).at(at_ms * 1000).state, element)
    return {(one.kind, one.target) for one in offered}


@pytest.mark.every_case
def test_what_has_failed_is_repaired_and_everything_else_fails():
    without_p1 = broken("node:p1", 500)

    assert (ActionKind.FAIL, "node:p1") in targets("p1")
    assert (ActionKind.REPAIR, "node:p1") in targets("p1", scenario=without_p1)
    assert (ActionKind.FAIL, "node:p1") not in targets("p1", scenario=without_p1)
    assert (ActionKind.FAIL, "node:p1") in targets("p1", scenario=without_p1, at_ms=499), "it has not failed yet"


@pytest.mark.every_case
def test_the_menu_follows_the_state_and_not_the_words_of_the_scenario():
    switched_off = MIGRATION.evolve(sequence=(Action(kind=ActionKind.SHUTDOWN, target="p1"),))

    assert (ActionKind.REPAIR, "node:p1") in targets("p1", scenario=broken("site:site-p", 0))
    assert "node:p1" not in dict(map(reversed, targets("p1", scenario=switched_off, at_ms=3_600_000)))


@pytest.mark.every_case
def test_an_injected_event_leaves_a_later_one_at_its_time():
    scenario = broken("node:p2", 9000)

    again = forked(scenario, run(DESIGN, scenario), fail("link:link-replication"), 2000)

    assert [result.start_us for result in run(DESIGN, again).actions] == [0, 2_000_000, 9_000_000]


@pytest.mark.every_case
def test_quorum_is_forced_only_where_there_is_none():
    assert (ActionKind.REPAIR, "quorum:s1") not in targets("s1")
    assert (ActionKind.REPAIR, "quorum:s1") in targets("s1", scenario=broken("site:site-p", 0), at_ms=60_000)


@pytest.mark.every_case
def test_a_moved_vm_is_cancelled_and_its_resources_fail():
    assert (ActionKind.CANCEL, "vm-01") in targets("vm-01")
    assert (ActionKind.CANCEL, "vm-02") not in targets("vm-02")
    assert (ActionKind.FAIL, "resource:group-01/disk") in targets("vm-01")


@pytest.mark.every_case
def test_runs_of_one_design_make_a_tree_and_another_design_begins_anew():
    first = ForkedRun(MIGRATION, RunFacts(DESIGN, run(DESIGN, MIGRATION)))
    second = ForkedRun(broken("node:p1", 5000), first.facts, Fork(0, 5000, msg("Failure")))
    other = build(Blueprint(1, 1))

    branches = Branches().added(first).added(second)

    assert (branches.shown, branches.depth(1)) == (1, 1)
    assert branches.added(first) == Branches(branches.rows, 0), "the same run is found again"
    elsewhere = ForkedRun(MIGRATION, RunFacts(other, run(other, MIGRATION)))
    assert branches.added(elsewhere).rows == (elsewhere,)


@pytest.fixture
def page(qtbot, controller, context) -> SimulatePage:
    page = SimulatePage(controller, context)
    qtbot.addWidget(page)
    page.resize(1280, 700)
    with qtbot.waitExposed(page):
        page.show()
    page.run_scenario(MIGRATION)
    yield page
    page.playback.pause()
    page.hide()


def middle_of(page: SimulatePage, element_id: str):
    """Where an element stands on the screen, in the canvas."""
    item = next(item for item in page.canvas.canvas.value.items if item.element_id == element_id)
    return page.canvas.mapFromScene(item.bounds.centre.x, item.bounds.y + 6)


@pytest.mark.every_case
@pytest.mark.qt_log_ignore("This plugin does not support")  # the offscreen platform raises and grabs nothing
def test_a_right_click_lets_a_node_fail_in_the_middle_of_a_migration(qtbot, page):
    page.playback.go_to_time(6_000_000)
    moment_us = page.playback.cursor.time_us

    qtbot.mouseClick(page.canvas.viewport(), Qt.MouseButton.RightButton, pos=middle_of(page, "p1"))
    entry = next(action for action in page.forks.menu.actions() if action.text() == "Failure: node P1")
    page.forks.menu.close()
    entry.trigger()

    assert page.facts.timeline.actions[0].outcome is RunOutcome.FAILED
    assert page.request.scenario.sequence[1:] == (
        fail("node:p1").evolve(after_ms=-(-moment_us // 1000), injected=True),
    )
    assert page.playback.cursor.time_us >= moment_us, "it goes on from where it was"
    assert page.playback.is_playing


@pytest.mark.every_case
@pytest.mark.qt_log_ignore("This plugin does not support")
def test_quorum_is_forced_at_the_step_that_asks_for_it(qtbot, page):
    page.play_event("site:site-p")
    page.playback.go_to_step(page.playback.track.last)
    shown = page.facts.timeline.steps

    qtbot.mouseClick(page.canvas.viewport(), Qt.MouseButton.RightButton, pos=middle_of(page, "s1"))
    entry = next(action for action in page.forks.menu.actions() if action.text() == "Quorum is forced on S1")
    page.forks.menu.close()
    entry.trigger()

    timeline = page.facts.timeline
    assert timeline.steps[: len(shown)] == shown
    assert timeline.end.quorum.living == ("s1",)
    assert page.playback.cursor.step == len(shown), "playback continues with the injected action"


@pytest.mark.every_case
def test_a_fault_at_the_first_step_comes_after_the_migration_has_begun(page):
    first = page.facts.timeline.steps[0]

    page.forks.chosen.emit(fail("node:s1"), 0)

    assert page.facts.timeline.steps[0].text == first.text


@pytest.mark.slow
def test_the_run_as_it_was_is_one_click_away(qtbot, page):
    page.playback.go_to_time(6_000_000)
    page.forks.chosen.emit(fail("node:p1"), 6000)
    tree = page.view.branch_list.tree
    page.view.details_button.setChecked(True)
    page.view.tabs.setCurrentWidget(page.view.branch_list)

    assert [text.splitlines()[0] for text in page.view.branch_list.texts] == [
        "Live migration VM-01: P1 → S1",
        "6.0\u00a0s: Failure: node P1",
    ]
    qtbot.mouseClick(tree.viewport(), Qt.MouseButton.LeftButton, pos=tree.visualItemRect(tree.topLevelItem(0)).center())

    assert page.facts.timeline.outcome is RunOutcome.COMPLETED
    assert page.request.scenario == MIGRATION


@pytest.mark.every_case
def test_everything_else_is_found_in_a_list(qtbot, page):
    page.playback.go_to_time(3_000_000)
    qtbot.mouseClick(page.view.branch_list.inject, Qt.MouseButton.LeftButton)
    dialog = page.forks.dialog
    dialog.events.choose("link:link-lan")

    qtbot.mouseClick(dialog.accept_button, Qt.MouseButton.LeftButton)

    assert page.facts.timeline.outcome is RunOutcome.CANCELLED
    assert page.request.scenario.sequence[1].target == "link:link-lan"


@pytest.mark.every_case
def test_what_has_failed_is_not_in_the_list_of_what_can_fail(qtbot, page):
    page.run_scenario(Scenario(id="run", name="x", actions=(fail("node:p1"),)))
    page.ask_inject_event()
    offered = page.forks.dialog.events.happening()
    page.forks.dialog.reject()

    assert offered.target == "node:p2"
