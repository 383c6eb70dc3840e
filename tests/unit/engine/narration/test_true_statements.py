"""A step's sentences hold in the state in which it is recorded, also where nothing runs any more."""

import re

import pytest

from designer.engine.kernel.guest_status import is_powered_on
from designer.engine.kernel.state import NodeStatus, PartHealth, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.model.policy import FailoverPolicy
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.operating import played
from tests.support.shipped import sample_project
from tests.support.storage_designs import on_storage


def stretched(product="active-active", nodes=2):
    return on_storage(product, nodes, nodes, vms=4)


def article():
    return sample_project("article").design("two-plus-one")


def steps_of(timeline, kind):
    steps = [step for step in timeline.steps if step.kind is kind]
    assert steps
    return steps


def said(*steps):
    return " | ".join(f"{step.text} | {step.why}" for step in steps)


def runs_a_vm(step):
    return any(is_powered_on(step.state, vm) for vm in step.state.vms)


def runs_a_node(step):
    return any(node.condition is not NodeStatus.DOWN for node in step.state.nodes)


def test_no_host_continues_on_a_copy_when_all_vms_are_down():
    suspension = steps_of(played(article(), "shutdown site-p"), StepKind.MANUAL_SUSPEND)[-1]

    assert not runs_a_vm(suspension)
    assert str(suspension.why).startswith("Hosts use the copy that is writable.")


def test_no_vm_writes_during_a_wait_in_a_stopped_cluster():
    (wait,) = steps_of(played(stretched(), "fail site:site-p+site:site-s", "wait 60"), StepKind.WAITING)

    assert not runs_a_vm(wait)
    assert "writing" not in said(wait)


def test_writes_do_not_continue_before_the_arrays_have_decided():
    timeline = played(stretched(), "fail array:array-p")
    (pause,) = steps_of(timeline, StepKind.IO_PAUSED)
    until_its_end = [step for step in timeline.steps if step.time_us < pause.end_us]

    assert StepKind.WRITES_UNREPLICATED in {step.kind for step in until_its_end}
    assert not re.search("continues writing|keeps running with unreplicated", said(*until_its_end))


def test_without_a_running_node_nobody_misses_heartbeats_regroups_or_forces_quorum():
    timeline = played(stretched(), "fail nodes:site-p+nodes:site-s")
    steps = [step for step in timeline.steps if step.subject == "cluster"]

    assert not any(map(runs_a_node, steps))
    assert [str(step.text) for step in steps] == [
        "The heartbeats of all servers have stopped",
        "No server is left to regroup",
        "No partition has quorum",
        "No server of the cluster is running",
    ]


def test_a_stopped_cluster_does_not_stop_again():
    timeline = played(built(Blueprint(2, 2)), "fail link:link-lan", "fail node:s2")
    first, second = steps_of(timeline, StepKind.QUORUM_LOST)

    assert (first.state.quorum.active_members, second.before) == ((), "–")
    assert str(second.text) == "No partition has quorum"


def test_forcing_quorum_neither_verifies_nor_starts_the_other_nodes():
    timeline = played(built(Blueprint(2, 2)), "fail link:link-lan", "repair quorum:p1")
    (forcing,) = steps_of(timeline, StepKind.QUORUM_FORCED)

    assert forcing.state.node("s1").condition is not NodeStatus.DOWN
    assert not re.search("has verified|are started", said(forcing))
    assert str(steps_of(timeline, StepKind.QUORUM_RETAINED)[-1].text) == "Quorum regained by P1 and P2"


def test_a_drain_that_leaves_paused_vms_does_not_call_the_node_empty():
    timeline = played(stretched(), "fail array:array-p+array:array-s", "drain p1")
    (drain,) = steps_of(timeline, StepKind.NODE_DRAINED)

    assert [vm.condition for vm in drain.state.vms if vm.node == "p1"] == [VmCondition.PAUSED_CRITICAL] * 2
    assert str(drain.text) == "P1 is paused, and no move is requested"


def test_a_failback_that_moves_only_volumes_does_not_say_that_nothing_moves():
    timeline = played(stretched("storage-replica", 1), "fail array:array-p", "repair array:array-p", "failback")
    (failback,) = steps_of(timeline, StepKind.NOTHING_TO_FAIL_BACK)

    assert steps_of(timeline, StepKind.VOLUME_OWNER_CHANGED)[0].n > failback.n
    assert "nothing" not in said(failback)


def test_a_manual_failback_does_not_call_the_automatic_one_disabled():
    design = changed_all(stretched(), "groups", auto_failback=True)

    (failback,) = steps_of(played(design, "migrate vm-01 s1", "failback"), StepKind.FAILBACK_REQUESTED)

    assert "disabled" not in said(failback)


def test_a_failed_array_is_not_up():
    stop = steps_of(played(article(), "fail array:array-s"), StepKind.REPLICATION_STOPPED)[0]

    assert stop.state.array("array-s").health is PartHealth.DOWN
    assert str(stop.why) == "Replication needs both arrays, and a path between them."


@pytest.mark.slow
def test_no_failover_is_promised_without_an_array():
    timeline = played(article(), "fail array:array-p+array:array-s")

    assert not runs_a_vm(timeline.steps[-1])
    assert not any("fail" in str(step.text) for step in steps_of(timeline, StepKind.RESTARTS_EXHAUSTED))


def test_an_array_that_is_switched_off_has_not_failed():
    separation = steps_of(played(stretched(), "shutdown site-p"), StepKind.ARRAYS_SEPARATED)[0]

    assert separation.state.array("array-p").is_switched_off
    assert str(separation.text) == "CSV-01: Array P is down, and Array S continues"


def test_a_vm_that_is_down_does_not_keep_running_when_its_queued_move_is_cancelled():
    timeline = played(stretched(), "drain p1", "fail vm:vm-03@1", "cancel vm-03@1")
    (cancellation,) = steps_of(timeline, StepKind.MOVE_CANCELLED)

    assert not is_powered_on(cancellation.state, cancellation.state.vm("vm-03"))
    assert str(cancellation.why) == "Nothing has been handed over, so VM-03 stays on P1."


def test_the_cluster_waits_only_up_to_the_resiliency_period():
    timeline = played(stretched(), "fail node:p1", "repair node:p1@25")
    (wait,) = steps_of(timeline, StepKind.NODE_AWAITED)

    assert StepKind.NODE_GIVEN_UP not in {step.kind for step in timeline.steps}
    assert "waits up to" in str(wait.text)


def test_a_storage_failover_that_the_policy_restricts_is_left_to_an_administrator():
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=1, policy=FailoverPolicy.RESTRICT))

    (decision,) = steps_of(played(design, "fail node:p1"), StepKind.DECISION_NEEDED)

    assert decision.state.pairs[0].writable == "array-p"
    assert str(decision.why).endswith("The cluster leaves that to an administrator.")
