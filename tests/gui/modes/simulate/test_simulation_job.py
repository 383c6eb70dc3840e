"""A run that is continued equals the run that is played at once, and only its new steps are sent."""

import pytest

from designer.app.modes.simulate.simulation_job import Runner, RunOrder
from designer.base.errors import UnknownElement
from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Scenario
from designer.planning.blueprint import Blueprint, build

pytestmark = pytest.mark.slow

DESIGN = build(Blueprint(2, 1))
DRAIN = Action(kind=ActionKind.DRAIN, target="p1")
FAIL = Action(kind=ActionKind.FAIL, target="node:p2")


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
