"""Acting at the moment shown: it replaces what followed, unless the scenario is from the runbook."""

from bisect import bisect_left

import pytest

from designer.app.modes.simulate.simulate_page import SimulatePage
from designer.engine.kernel.timeline import RunOutcome
from designer.model.scenario import Action, ActionKind, Scenario, ScenarioName
from tests.support.ledger.stories import sequence
from tests.support.scenario_list import line_titles

pytestmark = pytest.mark.every_case

MIGRATION = Scenario(id="run", name="x", sequence=(Action(kind=ActionKind.MIGRATE, target="vm-01", to="s1"),))
SITE_OUTAGE = Scenario(id="run", name="site-outage", from_runbook=ScenarioName.SITE_OUTAGE)
HOUR_US = 3600 * 10**6


def fail(target: str) -> Action:
    return Action(kind=ActionKind.FAIL, target=target)


def act_at(page: SimulatePage, time_us: int, action: Action) -> None:
    page.playback.go_to_step(page.facts.timeline.index_at(time_us), time_us)
    page.operator.chosen.emit(action)


def starts_us(page: SimulatePage) -> dict[str, int]:
    return {result.action.command: result.start_us for result in page.facts.timeline.actions}


@pytest.fixture
def page(page: SimulatePage) -> SimulatePage:
    page.run_scenario(MIGRATION)
    return page


def test_a_node_fails_in_the_middle_of_a_migration(page):
    page.playback.go_to_step(bisect_left(page.facts.timeline.times_us, 6_000_000))
    moment_us = page.playback.cue.time_us

    page.operator.chosen.emit(fail("node:p1"))

    assert page.facts.timeline.actions[0].outcome is RunOutcome.FAILED
    assert page.request.scenario.sequence[1:] == (
        fail("node:p1").evolve(after_ms=-(-moment_us // 1000), injected=True),
    )
    assert page.playback.cue.time_us >= moment_us, "it goes on from where it was"
    assert page.playback.is_playing


def test_quorum_is_forced_at_the_step_that_asks_for_it(page):
    page.play_event("site:site-p")
    page.playback.go_to_step(len(page.facts.timeline.steps) - 1)
    shown = page.facts.timeline.steps

    page.operator.chosen.emit(Action(kind=ActionKind.REPAIR, target="quorum:s1"))

    timeline = page.facts.timeline
    assert timeline.steps[: len(shown)] == shown
    assert timeline.end.quorum.active_members == ("s1",)
    assert page.playback.cue.step == len(shown), "playback continues with the injected action"


def test_a_fault_at_the_first_step_comes_after_the_migration_has_begun(page):
    first = page.facts.timeline.steps[0]

    page.playback.go_to_step(0)
    page.operator.chosen.emit(fail("node:s1"))

    assert page.facts.timeline.steps[0].text == first.text


def test_a_second_try_replaces_the_first_and_undo_brings_that_back(page):
    act_at(page, 9_000_000, fail("link:link-lan"))
    act_at(page, 2_000_000, fail("node:s1"))

    assert starts_us(page) == {"migrate vm-01 s1": 0, "fail node:s1": 2_000_000}
    page.undo()
    assert starts_us(page) == {"migrate vm-01 s1": 0, "fail link:link-lan": 9_000_000}


def test_a_wait_is_cut_off_at_the_action(page):
    page.run_scenario(sequence("wait 28800", "drain p1"))

    act_at(page, 2 * HOUR_US, fail("link:link-lan"))

    assert starts_us(page) == {"wait 2h": 0, "fail link:link-lan": 2 * HOUR_US}


def test_a_click_on_a_wait_goes_to_its_end(page):
    page.run_scenario(sequence("wait 28800", "drain p1"))

    page.column.go_to_line(0)
    page.operator.chosen.emit(fail("link:link-lan"))

    assert starts_us(page) == {"wait 8h": 0, "fail link:link-lan": 8 * HOUR_US}


@pytest.mark.parametrize("place", [0, 1])
def test_insert_before_keeps_the_later_lines(page, place):
    page.run_scenario(sequence("drain p1", "resume p1"))
    expected = ["Drain P1", "Resume P1"]
    expected.insert(place, "Failure: server S1")

    page.column.line_menu.insertion_asked.emit(page.column.lines.rows[place])
    page.operator.dialog.search.setText("failure server s1")
    page.operator.dialog.accept()

    assert line_titles(page) == expected


def test_a_scenario_from_the_runbook_takes_a_failure_into_its_wait_and_ends_that_on_time(page):
    page.run_scenario(SITE_OUTAGE)
    planned = starts_us(page)
    time_us = planned["wait 8h"] + 2 * HOUR_US

    act_at(page, time_us, fail("link:link-replication"))

    played = starts_us(page)
    assert page.request.scenario.from_runbook is ScenarioName.SITE_OUTAGE
    assert played["fail link:link-replication"] == time_us
    assert played["start site-p"] == pytest.approx(planned["start site-p"], abs=1000)


def test_an_earlier_addition_replaces_a_later_one_and_is_deleted_like_any_line(page):
    page.run_scenario(SITE_OUTAGE)
    wait_us = starts_us(page)["wait 8h"]
    act_at(page, wait_us + 5 * HOUR_US, fail("link:link-replication"))
    act_at(page, wait_us + HOUR_US, fail("link:link-lan"))

    assert [addition.action.target for addition in page.request.scenario.additions] == ["link:link-lan"]
    added = next(row for row in page.column.lines.rows if row.action.kind is ActionKind.FAIL)
    page.column.line_menu.deletion_asked.emit(added)
    assert page.request.scenario == SITE_OUTAGE
