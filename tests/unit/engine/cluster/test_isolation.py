"""VM resiliency of 2016 and newer: a node that lives but is cut off keeps its VMs for a while.

See docs/model/timings.md; S7.
"""

import pytest

from designer.engine.kernel.state import NodeStatus, VmCondition
from designer.model.era import Era
from designer.model.policy import FailoverPolicy, Isolation
from designer.planning.blueprint import Blueprint, build
from designer.resilience.cluster.outcome import Outcome
from designer.resilience.evaluation.matrix import row
from tests.support.designs import with_settings
from tests.support.scripts import fails, moves, ran, repairs

SECOND = 1_000_000
CUT = 22 * SECOND
"""Across sites 20 beats of a second are missed, and the regroup takes 2 s."""


def one_and_two(era=Era.W2016, **settings):
    """One node where the VM is, two at the other side: whoever is cut off, those go on."""
    return with_settings(build(Blueprint(1, 2, vms=1, era=era)), "resiliency", **settings)


def vm_at(timeline, time_us):
    return next(step.state for step in reversed(timeline.steps) if step.time_us <= time_us).vms[0]


def test_a_cut_off_node_keeps_its_vms_paused_and_then_gives_them_up():
    """22 s until the cluster answers, 240 s of patience; then roles 10 s, disk 5, configuration 1, boot 60."""
    timeline = ran(one_and_two(), None, fails("link:link-lan"))

    assert vm_at(timeline, CUT + 239 * SECOND).condition is VmCondition.PAUSED_CRITICAL
    assert vm_at(timeline, CUT + 240 * SECOND).condition is VmCondition.FAILED
    assert timeline.total_us == CUT + (240 + 10 + 5 + 1 + 60) * SECOND
    assert timeline.end.vms[0].node == "s1"


def test_a_node_heard_again_in_time_goes_on_with_its_vms():
    """The line is back after 100 s; the nodes need 2 s to agree."""
    timeline = ran(one_and_two(), None, fails("link:link-lan"), repairs("link:link-lan", 100))
    vm = timeline.end.vms[0]

    assert (vm.node, vm.condition, vm.restarted) == ("p1", VmCondition.RUNNING, False)
    assert vm.outage_us == 80 * SECOND
    assert timeline.end.node("p1").condition is NodeStatus.UP


@pytest.mark.parametrize(
    "design",
    [
        one_and_two(Era.W2012R2),
        one_and_two(period_s=0),
        one_and_two(isolation=Isolation.KNOWN_REASON),
    ],
    ids=["before 2016", "period 0", "known reason"],
)
def test_vms_are_taken_over_at_once_without_it(design):
    timeline = ran(design, None, fails("link:link-lan"))

    assert all(step.state.vms[0].condition is not VmCondition.PAUSED_CRITICAL for step in timeline.steps)
    assert timeline.total_us < 120 * SECOND


@pytest.mark.parametrize("period_s", [0, 10, 240])
@pytest.mark.parametrize(("event", "roles_s"), [("node:p1", 10), ("site:site-p", 20)])
def test_a_dead_node_is_waited_for(event, roles_s, period_s):
    design = one_and_two(period_s=period_s)
    timeline, verdict = ran(design, None, fails(event)), row(design, event).verdict
    expected = CUT + (period_s + roles_s + 5 + 1 + 60) * SECOND

    assert timeline.end.vms[0].outage_us == expected
    assert (verdict.rto_us, verdict.held_us) == (expected, period_s * SECOND)
    waits = [step.duration_us for step in timeline.steps if "Unmonitored" in str(step.text)]
    assert waits == ([period_s * SECOND] if period_s else [])


@pytest.mark.parametrize(
    "design",
    [one_and_two(Era.W2012R2), one_and_two(isolation=Isolation.KNOWN_REASON), one_and_two(quarantine_threshold=1)],
    ids=["before 2016", "resiliency level 1", "quarantined at once"],
)
def test_a_dead_node_is_not_waited_for_without_it(design):
    verdict = row(design, "node:p1").verdict

    assert verdict.held_us == 0
    assert ran(design, None, fails("node:p1")).end.vms[0].outage_us == verdict.rto_us < 120 * SECOND


def test_a_node_that_restarts_within_the_period_boots_its_own_vms():
    """Back after 100 s, a member 2 s later; then disk 5, configuration 1, boot 60."""
    vm = ran(one_and_two(), None, fails("node:p1"), repairs("node:p1", 100)).end.vms[0]

    assert (vm.node, vm.outage_us) == ("p1", 168 * SECOND)


def test_a_cluster_with_forced_quorum_does_not_wait_for_dead_nodes():
    """Quorum is lost while P1 is waited for, and forced after 100 s: regroup 2, roles 10, and 66 to start."""
    timeline = ran(
        one_and_two(),
        None,
        fails("node:p1"),
        fails("node:s1+node:s2", 40),
        repairs("node:s2", 90),
        repairs("quorum:s2", 100),
    )

    assert timeline.end.vms[0].outage_us == 178 * SECOND


def test_an_administrator_decides_while_the_cluster_waits():
    """Only what the wait lasts beyond the decision adds to a manual failover."""

    def manual(period_s):
        design = with_settings(one_and_two(period_s=period_s), "enabler", policy=FailoverPolicy.RESTRICT)
        return row(with_settings(design, "timings", manual_decision_ms=600_000), "node:p1").verdict

    assert manual(240).rto_us == manual(0).rto_us == (600 + 76) * SECOND
    assert (manual(900).rto_us, manual(900).held_us) == (CUT + (900 + 76) * SECOND, CUT + 300 * SECOND)


def test_a_node_that_crashes_while_it_is_isolated_is_waited_for_all_the_same():
    """Nobody can tell the one from the other."""
    timeline = ran(one_and_two(), None, fails("link:link-lan"), fails("node:p1", 60))

    assert timeline.total_us == CUT + (240 + 10 + 5 + 1 + 60) * SECOND


def test_the_matrix_includes_the_wait_and_says_how_long_it_is():
    """10 s for the roles and 66 for disk, configuration and boot, after 22."""
    new, old = row(one_and_two(), "link:link-lan").verdict, row(one_and_two(period_s=0), "link:link-lan").verdict

    assert (new.outcome, new.rto_us, new.held_us) == (Outcome.X, 338 * SECOND, 240 * SECOND)
    assert (old.outcome, old.rto_us, old.held_us) == (Outcome.X, 98 * SECOND, 0)
    assert "240" in str(new.reason)


def test_a_movement_between_two_isolated_nodes_is_broken_off():
    """Copying 4 GiB takes half a minute and more; after 22 s neither node is a member any more."""
    design = build(Blueprint(2, 3, vms=1, era=Era.W2016))
    timeline = ran(design, moves(to="p2"), fails("link:link-lan"), repairs("link:link-lan", 70))
    vm = timeline.end.vms[0]

    assert (vm.node, vm.condition, vm.restarted) == ("p1", VmCondition.RUNNING, False)
    assert vm.outage_us == 50 * SECOND
    assert timeline.outcome.value == "failed"


def test_a_node_that_comes_and_goes_is_kept_out():
    """The third loss within an hour: VMs are taken over at once, and the node may join two hours later."""
    cuts = [fails("link:link-lan", at) for at in (0, 600, 1200)]
    mended = [repairs("link:link-lan", at) for at in (100, 700, 1300)]
    timeline = ran(one_and_two(), None, *cuts, *mended)
    third = 1200 * SECOND + CUT

    assert vm_at(timeline, third - SECOND).condition is VmCondition.RUNNING
    assert vm_at(timeline, third).condition is VmCondition.FAILED
    assert vm_at(timeline, third + 100 * SECOND).node == "s1"
    joined = next(step for step in timeline.steps if step.time_us > third and "p1" in step.state.quorum.active_members)
    assert joined.time_us == third + (7200 + 2) * SECOND


def test_two_losses_are_forgiven_and_a_person_ends_the_quarantine():
    cuts = [fails("link:link-lan", at) for at in (0, 600, 4300)]
    mended = [repairs("link:link-lan", at) for at in (100, 700, 4400)]
    timeline = ran(one_and_two(), None, *cuts, *mended)
    assert (timeline.end.vms[0].node, timeline.end.vms[0].restarted) == ("p1", False)

    strict = one_and_two(quarantine_threshold=1)
    timeline = ran(strict, None, fails("link:link-lan"), repairs("link:link-lan", 100), repairs("node:p1", 300))
    joined = next(step for step in timeline.steps if step.time_us > CUT and "p1" in step.state.quorum.active_members)
    assert joined.time_us == 302 * SECOND
