"""The order of a scenario's actions and the cluster's reactions at one instant."""

import pytest

from designer.engine.kernel.state import Phase
from designer.engine.kernel.timeline import Timeline
from designer.engine.run import run
from designer.model.scenario import Movement, MovementKind
from tests.support.scripts import design, fails, in_phase, moves, ran, repairs, running_on, script, with_share
from tests.support.timelines import cancels

SCENARIOS = {
    "site loss": script(None, fails("site:site-p")),
    "in turn": script(None, fails("node:s1>node:p1")),
    "migration": script(moves()),
    "failback": script(Movement(kind=MovementKind.FAILBACK), fails("node:p1"), repairs("node:p1", 600)),
}
ACTIONS = (
    fails("node:p2"),
    repairs("site:site-p", 0),
    repairs("promote:lun-01/array-s", 0),
    cancels("vm-01", 0),
)


def until(timeline: Timeline, time_us: int) -> list[tuple[int, str, str]]:
    return [(step.time_us, step.subject, str(step.text)) for step in timeline.steps if step.time_us <= time_us]


def test_quorum_is_forced_at_the_instant_at_which_it_is_lost():
    """5 s of heartbeats and 2 s of regroup."""
    timeline = ran(design(2, 1), None, fails("site:site-p"), repairs("quorum:s1", 7))

    assert timeline.end.quorum.active_members == ("s1",)


def test_a_migration_is_cancelled_at_the_instant_from_which_it_may_be():
    setup = in_phase(ran(design(2, 1), moves()), Phase.SETUP.value)[0]
    cancel = cancels("vm-01", setup.time_us / 1e6)

    assert running_on(ran(design(2, 1), moves(), cancel))["vm-01"] == "p1"


def test_a_scripted_fault_still_comes_before_the_movement_of_its_instant():
    assert ran(design(2, 1), moves(), fails("node:s1")).steps[0].subject == "s1"


def test_a_fault_in_turn_does_not_wait_for_a_later_action():
    timeline = ran(with_share(), None, fails("witness>node:p1"), repairs("node:p1", 5000))

    assert timeline.end.quorum.active_members == ("p1", "p2", "s1", "s2")


@pytest.mark.sweep(every=9)
@pytest.mark.parametrize("action", ACTIONS, ids=lambda action: action.target)
@pytest.mark.parametrize("name", SCENARIOS)
def test_an_injected_action_leaves_every_step_up_to_its_instant_as_it_was(name, action):
    cluster, scenario = design(2, 1), SCENARIOS[name]
    before = run(cluster, scenario)

    for at_ms in sorted({-(-step.time_us // 1000) for step in before.steps})[::2]:
        injected = action.evolve(at_ms=at_ms, injected=True)
        after = run(cluster, scenario.evolve(actions=(*scenario.actions, injected)))

        shown, now = until(before, at_ms * 1000), until(after, at_ms * 1000)
        assert now[: len(shown)] == shown
        assert len(now) > len(shown)


def test_a_second_injected_action_comes_after_the_reactions_to_the_first():
    first, second = (fails(target, 3).evolve(injected=True) for target in ("link:link-replication", "node:s1"))

    shown = until(ran(design(2, 1), None, first), 3_000_000)

    assert until(ran(design(2, 1), None, first, second), 3_000_000)[: len(shown)] == shown
