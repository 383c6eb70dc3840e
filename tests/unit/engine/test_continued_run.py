"""A run that is given its actions one by one has the steps of the whole scenario."""

import pytest

from designer.engine.continued_run import ContinuedRun
from designer.engine.kernel.timeline import Step
from designer.engine.run import run
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.designs import changed_all

HOUR_MS = 3_600_000
FAILURE = Action(kind=ActionKind.FAIL, target="node:p1")
AT_NIGHT = {"auto_failback": True, "failback_start_h": 22, "failback_end_h": 23}


def repair(at_ms: int) -> Action:
    return Action(kind=ActionKind.REPAIR, target="node:p1", at_ms=at_ms)


def gist(step: Step) -> tuple[object, ...]:
    return step.n, step.time_us, step.cause, step.kind, step.state


@pytest.mark.parametrize("policy", [{}, {"auto_failback": True}, AT_NIGHT])
@pytest.mark.parametrize("repaired_ms", [HOUR_MS, 20_000, 0])
def test_the_steps_are_those_of_the_whole_scenario(policy, repaired_ms):
    design = changed_all(built(Blueprint(2, 2, vms=2)), "groups", **policy)
    scenario = Scenario(id="whole", name="whole", actions=(FAILURE, repair(repaired_ms)))
    repaired = run(design, scenario)
    failed_back = run(design, scenario.evolve(movement=Movement(kind=MovementKind.FAILBACK)))
    continued = ContinuedRun(design)

    continued.play((FAILURE,))
    continued.play(scenario.actions)

    assert (continued.end, continued.total_us) == (repaired.end, repaired.total_us)
    assert list(map(gist, continued.finish_with_failback(scenario.actions))) == list(map(gist, failed_back.steps))


def test_a_settled_failure_is_not_played_again():
    continued = ContinuedRun(built(Blueprint(2, 2, vms=2)))
    continued.play((FAILURE,))
    settled = continued.end

    steps = continued.finish_with_failback((FAILURE, repair(HOUR_MS)))

    assert any(step.state is settled for step in steps)
