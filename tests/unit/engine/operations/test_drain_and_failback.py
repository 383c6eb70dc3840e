"""Drain and failback: one VM after the other, home again when the way is free."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.model.scenario import Movement, MovementKind
from tests.support.scripts import design, fails, ran, repairs, running_on, with_share
from tests.support.timelines import drain

FAILBACK = Movement(kind=MovementKind.FAILBACK)


def test_a_drained_node_is_empty_and_paused():
    timeline = ran(design(2, 1, vms=6), drain("p1"))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert set(running_on(timeline).values()) == {"p2"}
    assert timeline.end.node("p1").paused


def test_the_only_node_of_a_site_is_drained_across_the_line():
    timeline = ran(design(1, 1), drain("p1"))

    assert set(running_on(timeline).values()) == {"s1"}
    assert {pair.writable for pair in timeline.end.pairs} == {"array-s"}


def test_a_drain_without_room_is_cancelled_with_the_vms_running():
    timeline = ran(design(1, 1, secondary_memory_mib=4096), drain("p1"))

    assert timeline.outcome is RunOutcome.CANCELLED
    assert set(running_on(timeline).values()) == {"p1"}


def test_failback_waits_for_the_repair_and_brings_everything_home():
    timeline = ran(with_share(2, 2), FAILBACK, fails("site:site-p"), repairs("site:site-p", 600))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p2"}
    assert {pair.writable for pair in timeline.end.pairs} == {"array-p"}


@pytest.mark.parametrize("movement", [FAILBACK, drain("s1")])
def test_with_nothing_to_move_everything_asked_for_is_done(movement):
    timeline = ran(design(), movement)

    assert (timeline.outcome, timeline.is_idle) == (RunOutcome.COMPLETED, True)
    assert str(timeline.steps[-1].text).endswith(("no running VM is away from its home server", "no move is requested"))


def test_a_node_that_is_down_is_not_drained():
    timeline = ran(design(), drain("p1"), fails("node:p1"))

    assert timeline.outcome is RunOutcome.REFUSED
    assert not timeline.end.node("p1").paused


def test_a_drain_leaves_what_is_not_clustered():
    of = design(2, 1, vms=3)
    timeline = ran(of.evolve(groups=of.groups[1:]), drain("p1"))

    assert timeline.outcome is RunOutcome.COMPLETED
    assert running_on(timeline) == {"vm-01": "p1", "vm-02": "p2", "vm-03": "p2"}


def test_a_drain_that_moves_some_vms_only_is_no_refusal():
    """The guest of VM-03 boots anew when its turn comes, and stays; VM-01 and VM-05 have moved."""
    timeline = ran(design(2, 1, vms=6), drain("p1"), fails("vm:vm-03", 43))

    assert {one.vm: one.outcome for one in timeline.end.moved}["vm-03"] == "refused"
    assert timeline.outcome is RunOutcome.FAILED
