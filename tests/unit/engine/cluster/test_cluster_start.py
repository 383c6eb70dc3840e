"""The cluster starts after an outage of all: what comes online by itself, in which order, and who may only join."""

import pytest

from designer.engine.kernel.guest_status import is_running
from designer.engine.kernel.step_kind import StepKind
from designer.model.design import Design
from designer.model.era import Era
from designer.model.workload import StartPriority
from designer.resilience.evaluation.configured_off import off_as_configured
from designer.resilience.evaluation.matrix import events_of, row
from tests.support.agreement import differences
from tests.support.designs import changed
from tests.support.operating import played
from tests.support.scripts import design, fails, ran, repairs, running_on, with_share

OFF_AND_ON = (fails("node:p1+node:p2+node:s1"), repairs("node:p1+node:p2+node:s1", 600))


def test_a_group_whose_state_was_offline_stays_off_until_a_person_starts_it():
    of = changed(design(2, 1, vms=3), "groups", "group-02", persistent_state=False)

    assert sorted(running_on(ran(of, None, *OFF_AND_ON))) == ["vm-01", "vm-03"]
    assert sorted(running_on(ran(of, None, *OFF_AND_ON, repairs("vm:vm-02", 900)))) == ["vm-01", "vm-02", "vm-03"]


def test_only_a_cluster_that_was_not_shut_down_cleanly_calls_for_an_administrator():
    def calls_for_one(*lines):
        steps = played(design(1, 1, vms=1), *lines).steps
        return any(str(step.text) == "No server of the cluster is running" for step in steps)

    assert not calls_for_one("shutdown site-s", "shutdown site-p")
    assert calls_for_one("fail node:p1+node:s1")


def test_without_automatic_start_a_vm_stays_off_when_the_cluster_starts_but_not_when_a_node_fails():
    of = changed(design(2, 1, vms=3), "vms", "vm-01", priority=StartPriority.NONE)

    assert sorted(running_on(ran(of, None, *OFF_AND_ON))) == ["vm-02", "vm-03"]
    assert sorted(running_on(ran(of, None, fails("node:p1")))) == ["vm-01", "vm-02", "vm-03"]


def by_hand(era: Era, nodes: int = 2) -> Design:
    return changed(with_share(nodes, nodes, vms=4, era=era), "vms", "vm-01", priority=StartPriority.NONE)


def test_from_2012_on_a_vm_without_automatic_start_waits_for_a_person_after_a_failover():
    """A. Finn on Windows Server 2012 (S67): such a VM fails over, but does not start up automatically."""
    of, lost = by_hand(Era.W2012R2), fails("node:p1")

    assert sorted(running_on(ran(of, None, lost))) == ["vm-02", "vm-03", "vm-04"]
    assert sorted(running_on(ran(of, None, lost, repairs("node:p1", 600)))) == ["vm-02", "vm-03", "vm-04"]
    assert "vm-01" in running_on(ran(of, None, lost, repairs("vm:vm-01", 600)))
    verdict = row(of, "node:p1").verdict
    assert off_as_configured(of, verdict.vms) == ("vm-01",)
    assert not verdict.is_manual


@pytest.mark.slow
def test_what_is_started_by_hand_is_judged_as_it_is_played():
    of = by_hand(Era.W2016, 1)

    for event in events_of(of):  # after forced quorum, the VM that is started by hand does not queue behind the others
        assert differences(of, event, bound_us=0 if row(of, event).verdict.quorum.active_members else 1_000_000) == []


def test_a_cluster_that_starts_nothing_by_itself():
    of = design(2, 1, vms=2)
    of = of.evolve(cluster=of.cluster.evolve(auto_start=False))

    assert running_on(ran(of, None, *OFF_AND_ON)) == {}


def test_the_higher_priority_is_served_first():
    """Ranks came with 2012. Storage goes one group after the other: the second begins 1 s after the first."""
    of = changed(design(2, 1, vms=3, era=Era.W2012), "vms", "vm-03", priority=StartPriority.HIGH)
    timeline = ran(of, None, *OFF_AND_ON)

    first = [step.subject for step in timeline.steps if step.after == "Cluster Enabler: OnlinePending"]
    assert first == ["vm-03", "vm-01", "vm-02"]


def test_nodes_started_with_prevent_quorum_form_no_cluster():
    """2+1: P1 and P2 have 2 of 3 votes, but both may only join; started normally, P2 may form one."""
    lost = fails("nodes:site-p+link:link-lan")
    joining = (repairs("prevent-quorum:p1", 600), repairs("prevent-quorum:p2", 700))
    waiting = ran(design(2, 1, vms=1), None, lost, *joining)
    formed = ran(design(2, 1, vms=1), None, lost, *joining, repairs("node:p2", 1500))
    plain = ran(design(2, 1, vms=1), None, lost, repairs("node:p1", 600), repairs("node:p2", 700))

    assert waiting.end.quorum.active_members == ()
    assert formed.end.quorum.active_members == plain.end.quorum.active_members == ("p1", "p2")


def test_a_node_started_with_prevent_quorum_joins_a_cluster_that_runs():
    timeline = ran(design(2, 1, vms=1), None, fails("node:p2"), repairs("prevent-quorum:p2", 600))

    assert timeline.end.quorum.active_members == ("p1", "p2", "s1")
    assert not any(node.joins_only for node in timeline.end.nodes)


def test_beside_a_forced_partition_nodes_that_only_join_wait():
    actions = (
        fails("nodes:site-p+link:link-lan"),
        repairs("quorum:s1", 300),
        repairs("prevent-quorum:p1", 600),
        repairs("prevent-quorum:p2", 600),
    )
    apart = ran(design(2, 1, vms=1), None, *actions)
    joined = ran(design(2, 1, vms=1), None, *actions, repairs("link:link-lan", 1200))

    assert apart.end.quorum.active_members == ("s1",)
    assert joined.end.quorum.active_members == ("p1", "p2", "s1")
    assert joined.end.quorum.forced_by is None


@pytest.mark.parametrize(("era", "expected"), [(Era.W2008R2SP1, ("s1", "s2")), (Era.W2016, ("p1", "p2"))])
def test_the_core_group_wins_a_race_where_it_is_now(era, expected):
    """It has moved to S with the loss of P, and stays there when P is back; from 2016 on the preferred site wins."""
    back = (fails("nodes:site-p"), repairs("nodes:site-p", 600))
    timeline = ran(with_share(2, 2, era=era), None, *back, fails("link:link-lan", 1200))

    assert timeline.end.quorum.active_members == expected
    assert ran(with_share(2, 2, era=era), None, fails("link:link-lan")).end.quorum.active_members == ("p1", "p2")


ALL_NODES = "node:p1+node:p2+node:s1"


def reported_as_off(*lines):
    """Return, for each action, the VMs that it says stay off. VM-01 does not start with the cluster."""
    timeline = played(changed(design(2, 1), "groups", "group-01", persistent_state=False), *lines)
    steps = [[timeline.steps[index] for index in result.steps] for result in timeline.actions]
    return [[step.subject for step in own if step.kind is StepKind.VM_STAYS_OFF] for own in steps]


def test_a_vm_is_said_to_stay_off_once_and_only_when_the_cluster_starts():
    lines = (
        f"fail {ALL_NODES}",
        "repair node:s1",
        "repair node:p1+node:p2",
        f"fail {ALL_NODES}",
        f"repair {ALL_NODES}",
    )

    assert reported_as_off(*lines) == [[], [], ["vm-01"], [], []]


def test_a_vm_that_was_shut_down_is_not_said_to_stay_off_when_the_cluster_starts():
    assert reported_as_off("shutdown vm-01", f"fail {ALL_NODES}", f"repair {ALL_NODES}") == [[], [], []]


def test_a_vm_that_is_not_clustered_runs_on_when_the_cluster_stops():
    clustered = design(2, 1)

    end = played(clustered.evolve(groups=clustered.groups[1:]), "fail node:p2+node:s1").end

    assert end.quorum.active_members == ()
    assert is_running(end, end.vm("vm-01"))
