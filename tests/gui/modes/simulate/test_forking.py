"""Letting something happen at the moment shown: the run goes on with it, and the run as it was stays within reach."""

from bisect import bisect_left

import pytest
from PySide6.QtCore import Qt

from designer.app.modes.simulate.scenarios.edits import with_action_at
from designer.app.modes.simulate.scenarios.forking import Branches, Fork, ForkedRun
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


def forked(scenario: Scenario, action: Action, at_ms: int) -> Scenario:
    timeline = run(DESIGN, scenario)
    return with_action_at(scenario, timeline, action, step=timeline.index_at(at_ms * 1000), time_us=at_ms * 1000)


def broken(target: str, at_ms: int) -> Scenario:
    return forked(MIGRATION, fail(target), at_ms)


@pytest.mark.every_case
def test_an_injected_event_leaves_a_later_one_at_its_time():
    scenario = broken("node:p2", 9000)

    again = forked(scenario, fail("link:link-replication"), 2000)

    assert [result.start_us for result in run(DESIGN, again).actions] == [0, 2_000_000, 9_000_000]


@pytest.mark.every_case
def test_runs_of_one_design_make_a_tree_and_another_design_begins_anew():
    first = ForkedRun(MIGRATION, RunFacts(DESIGN, run(DESIGN, MIGRATION)))
    second = ForkedRun(broken("node:p1", 5000), first.facts, Fork(0, 5000, msg("Failure"), 1))
    other = build(Blueprint(1, 1))

    branches = Branches().added(first).added(second)

    assert (branches.shown, branches.rows[1].fork.parent) == (1, 0)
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


@pytest.mark.every_case
def test_a_node_fails_in_the_middle_of_a_migration(page):
    page.playback.go_to_step(bisect_left(page.playback.track.starts_us, 6_000_000))
    moment_us = page.playback.cursor.time_us

    page.operator.chosen.emit(fail("node:p1"))

    assert page.facts.timeline.actions[0].outcome is RunOutcome.FAILED
    assert page.request.scenario.sequence[1:] == (
        fail("node:p1").evolve(after_ms=-(-moment_us // 1000), injected=True),
    )
    assert page.playback.cursor.time_us >= moment_us, "it goes on from where it was"
    assert page.playback.is_playing


@pytest.mark.every_case
def test_quorum_is_forced_at_the_step_that_asks_for_it(page):
    page.play_event("site:site-p")
    page.playback.go_to_step(page.playback.track.last)
    shown = page.facts.timeline.steps

    page.operator.chosen.emit(Action(kind=ActionKind.REPAIR, target="quorum:s1"))

    timeline = page.facts.timeline
    assert timeline.steps[: len(shown)] == shown
    assert timeline.end.quorum.living == ("s1",)
    assert page.playback.cursor.step == len(shown), "playback continues with the injected action"


@pytest.mark.every_case
def test_a_fault_at_the_first_step_comes_after_the_migration_has_begun(page):
    first = page.facts.timeline.steps[0]

    page.playback.go_to_step(0)
    page.operator.chosen.emit(fail("node:s1"))

    assert page.facts.timeline.steps[0].text == first.text


@pytest.mark.slow
def test_the_run_as_it_was_is_one_click_away(qtbot, page):
    page.playback.go_to(page.playback.track.at(6_000_000))
    page.operator.chosen.emit(fail("node:p1"))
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
