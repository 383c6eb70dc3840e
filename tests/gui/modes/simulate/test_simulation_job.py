"""A run that is continued equals the run that is played at once, and only its new steps are sent."""

from concurrent.futures import ProcessPoolExecutor
from multiprocessing import get_context

import pytest

from designer.app.modes.simulate.outlook.outlook_job import OutlookOrder, OutlookRunner, answer_in_worker
from designer.app.modes.simulate.simulation_job import Runner, RunOrder, play_in_worker
from designer.base.errors import UnknownElement
from designer.engine.run import run
from designer.film.if_fails.outlook import Lookout
from designer.film.script import script_of
from designer.model.scenario import Action, ActionKind, Addition, Scenario, ScenarioName
from designer.planning.blueprint import Blueprint, build
from designer.runbook.scenarios.generate import play_scenario
from tests.support.replica import replicated

pytestmark = pytest.mark.slow

DESIGN = build(Blueprint(2, 1))
DRAIN = Action(kind=ActionKind.DRAIN, target="p1")
FAIL = Action(kind=ActionKind.FAIL, target="node:p2")
NIGHT = Scenario(id="run", name="x", from_runbook=ScenarioName.PATCH_NIGHT)


def scenario_of(*actions: Action) -> Scenario:
    return Scenario(id="run", name="x", sequence=actions)


@pytest.mark.parametrize(("added", "is_continued"), [(FAIL, True), (FAIL.evolve(after_ms=1000), False)])
def test_an_added_action_gives_the_same_run(added, is_continued):
    runner = Runner()
    known = runner.play(RunOrder(DESIGN, scenario_of(DRAIN))).rest.steps

    news = runner.play(RunOrder(DESIGN, scenario_of(DRAIN, added), known_count=1))

    assert news.known_steps == (len(known) if is_continued else 0)
    assert news.timeline(known) == run(DESIGN, scenario_of(DRAIN, added))


def test_a_run_whose_result_never_reached_the_page_is_not_continued():
    runner = Runner()
    known = runner.play(RunOrder(DESIGN, scenario_of(DRAIN))).rest.steps
    runner.play(RunOrder(DESIGN, scenario_of(DRAIN, DRAIN), known_count=1))

    news = runner.play(RunOrder(DESIGN, scenario_of(DRAIN, FAIL), known_count=1))

    assert news.timeline(known) == run(DESIGN, scenario_of(DRAIN, FAIL))


def test_a_job_that_fails_leaves_no_simulation_behind():
    runner = Runner()
    runner.play(RunOrder(DESIGN, scenario_of(DRAIN)))
    with pytest.raises(UnknownElement):
        runner.play(RunOrder(DESIGN, scenario_of(DRAIN, DRAIN.evolve(target="gone")), known_count=1))

    assert runner.play(RunOrder(DESIGN, scenario_of(DRAIN, FAIL), known_count=1)).known_steps == 0


@pytest.mark.every_case
@pytest.mark.parametrize("name", ScenarioName)
@pytest.mark.parametrize("product", ["activecluster", "storage-replica", "hyper-v-replica"])
def test_additions_to_the_end_of_a_generated_scenario_give_the_same_run(name, product):
    design, runner = replicated(2, 1, product=product), Runner()
    scenario = NIGHT.evolve(from_runbook=name)
    news = runner.play(RunOrder(design, scenario))
    timeline, script = news.rest, news.script

    for action in (DRAIN, FAIL):
        scenario = scenario.evolve(additions=(*scenario.additions, Addition(action=action)))
        news = runner.play(RunOrder(design, scenario, len(timeline.actions)))

        assert news.known_steps == len(timeline.steps)
        timeline, fresh = news.timeline(timeline.steps), play_scenario(design, scenario)
        assert (timeline, news.notes, news.origins) == (fresh.timeline, fresh.notes, fresh.origins)
        script = script_of(design, timeline, earlier=script)
        assert script == script_of(design, fresh.timeline)


@pytest.mark.every_case
@pytest.mark.parametrize(
    "changes",
    [
        {"additions": (Addition(action=FAIL), Addition(action=FAIL, step=DRAIN))},
        {"additions": (Addition(action=DRAIN),)},
        {"from_runbook": ScenarioName.SITE_OUTAGE},
        {"begins_at_min": 1},
    ],
)
def test_any_other_change_of_a_generated_scenario_plays_it_again(changes):
    runner, earlier = Runner(), NIGHT.evolve(additions=(Addition(action=FAIL),))
    known = runner.play(RunOrder(DESIGN, earlier)).rest

    news = runner.play(RunOrder(DESIGN, earlier.evolve(**changes), len(known.actions)))

    assert news.known_steps == 0
    assert news.rest == play_scenario(DESIGN, earlier.evolve(**changes)).timeline


def test_the_captions_that_a_worker_has_written_are_not_written_again():
    with ProcessPoolExecutor(1, get_context("spawn")) as worker:
        news = worker.submit(play_in_worker, RunOrder(DESIGN, NIGHT)).result()

    script = script_of(DESIGN, news.rest, earlier=news.script)

    assert script.stretches[-1] is news.script.stretches[-1]
    assert script == script_of(DESIGN, news.rest)


def test_if_this_fails_now_uses_the_run_that_the_worker_has_played(monkeypatch):
    known = play_in_worker(RunOrder(DESIGN, NIGHT)).rest
    order = OutlookOrder(DESIGN, NIGHT.begins_at_min, tuple(result.action for result in known.actions))
    fresh = OutlookRunner().answer(order)
    monkeypatch.delattr(Lookout, "after")

    assert answer_in_worker(order) == fresh

    longer = NIGHT.evolve(additions=(Addition(action=FAIL),))
    news = play_in_worker(RunOrder(DESIGN, longer, len(known.actions)))
    assert news.known_steps
    assert news.timeline(known.steps) == play_scenario(DESIGN, longer).timeline
