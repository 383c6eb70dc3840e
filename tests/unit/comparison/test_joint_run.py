"""One scenario over several variants: each with its own run, ending and interruptions."""

from designer.base.texts import ENGLISH
from designer.comparison.joint_run import run_jointly
from designer.engine.kernel.timeline import RunOutcome
from designer.model.scenario import Action, ActionKind, Movement, MovementKind, Scenario
from designer.planning.blueprint import Blueprint, build
from designer.resilience.evaluation.matrix import matrix

ONE_ONE, TWO_ONE = build(Blueprint(1, 1)), build(Blueprint(2, 1))


def failure(target: str) -> Scenario:
    return Scenario(id="run", name="run", actions=(Action(kind=ActionKind.FAIL, target=target, at_ms=0),))


def test_the_loss_of_a_node_stops_1_plus_1_and_is_survived_by_2_plus_1():
    stopped, survived = run_jointly((ONE_ONE, TWO_ONE), failure("node:p1"))

    assert stopped.timeline.outcome is RunOutcome.STOPPED
    assert stopped.runs_again_us is None
    assert ENGLISH.render(stopped.ending) == "All VMs are down. P1 is down. The cluster has no quorum."
    assert survived.timeline.outcome is RunOutcome.RECOVERED


def test_vms_run_again_when_the_failure_matrix_says_so():
    rto = next(row.verdict.rto_us for row in matrix(TWO_ONE) if row.event == "node:p1")
    (survived,) = run_jointly((TWO_ONE,), failure("node:p1"))

    assert survived.runs_again_us == rto
    assert survived.outages_us(rto) == ((0, rto),)


def test_an_interruption_that_lasts_goes_on_as_long_as_others_are_looked_at():
    (stopped,) = run_jointly((ONE_ONE,), failure("node:p1"))

    assert stopped.outages_us(99_000_000) == ((0, 99_000_000),)


def test_a_variant_without_the_element_says_so_by_the_name_others_know():
    lacks, _ = run_jointly((ONE_ONE, TWO_ONE), failure("node:p2"))

    assert lacks.timeline is None
    assert ENGLISH.render(lacks.ending) == "This variant has no P2."


def test_a_movement_tells_its_length_and_its_interruption():
    movement = Movement(kind=MovementKind.LIVE, vm="vm-01", to="s1")
    for one in run_jointly((ONE_ONE, TWO_ONE), Scenario(id="run", name="run", movement=movement)):
        assert one.timeline.outcome is RunOutcome.COMPLETED
        (start, end), *others = one.outages_us(one.timeline.total_us)
        assert not others
        assert end - start == one.timeline.blackout_us
