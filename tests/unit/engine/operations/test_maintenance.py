"""Drain, evacuation, resume and failback, and the order and number of their migrations."""

from functools import partial

import pytest

from designer.engine.kernel.state import MOVEMENTS, ProcedureKind, Waiting
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.model.array import PairState, ReplicationMode
from designer.model.era import Era
from designer.model.storage.catalogue import S2D_CAMPUS, STORAGE_REPLICA
from designer.model.workload import StartPriority
from tests.support.designs import changed, changed_all, with_settings
from tests.support.mixed_workloads import on_volumes
from tests.support.operating import played
from tests.support.product_designs import design_on
from tests.support.scripts import with_share
from tests.support.timelines import subjects

S = 1_000_000


cluster = partial(with_share, vms=4, era=Era.W2025)


def places(timeline):
    return [vm.node for vm in timeline.end.vms]


def test_resume_brings_back_the_vms_that_were_drained_and_no_others():
    timeline = played(cluster(), "migrate vm-02 s1", "drain p1", "resume p1")

    assert places(timeline) == ["p1", "s1", "p1", "p2"]
    assert not timeline.end.node("p1").paused


def test_a_vm_that_was_drained_twice_returns_to_its_first_node():
    timeline = played(cluster(), "drain p1", "drain p2", "resume p1", "resume p2")

    assert places(timeline) == ["p1", "p2", "p1", "p2"]


@pytest.mark.parametrize("second", ["drain p2@0", "drain p2@5", "shutdown p2@5"])
def test_a_vm_in_flight_finds_another_target_when_its_first_is_closed(second):
    timeline = played(cluster(), "drain p1", second)

    assert set(places(timeline)) <= {"s1", "s2"}
    assert timeline.actions[0].stayed == ()


def test_a_drain_names_the_vms_that_find_no_room():
    # After the host's reserve, S1 has room for one VM of 4 GiB.
    timeline = played(cluster(1, 1, vms=2, secondary_memory_mib=8192), "drain p1")

    (drain,) = timeline.actions
    assert (drain.moved, drain.stayed, drain.outcome) == (("vm-01",), ("vm-02",), RunOutcome.CANCELLED)


def test_a_vm_stays_off_beside_a_paused_node_until_that_is_resumed():
    waiting = played(cluster(1, 1, vms=1), "drain p1", "fail node:s1")
    resumed = played(cluster(1, 1, vms=1), "drain p1", "fail node:s1", "resume p1")

    assert waiting.end.vm("vm-01").waits_for is Waiting.PAUSED
    assert "VM-01 stays off: P1 is paused" in [str(step.text) for step in waiting.steps]
    assert (places(resumed), resumed.outcome) == (["p1"], RunOutcome.COMPLETED)


def test_a_failback_is_refused_while_every_home_is_paused():
    assert str(played(cluster(), "drain p1", "failback").actions[1].refusal) == "P1 is paused"


def test_a_drain_leaves_a_volume_at_its_site_and_an_evacuation_takes_it_along():
    design = design_on(STORAGE_REPLICA, nodes=1)

    drained, evacuated = played(design, "drain p1").end, played(design, "evacuate site-p").end

    assert {vm.through for vm in drained.vms} == {"p1"}
    assert {(vm.node, vm.through) for vm in evacuated.vms} == {("s1", "")}


@pytest.mark.parametrize("way_back", [("resume site-p",), ("resume p1", "resume p2", "failback")])
def test_an_evacuated_site_gets_its_volumes_and_vms_back(way_back):
    design = design_on(STORAGE_REPLICA)

    timeline = played(design, "evacuate site-p", *way_back)

    assert [(vm.node, vm.through) for vm in timeline.end.vms] == [(vm.node, "") for vm in design.vms]
    assert [pair.writable for pair in timeline.end.pairs] == [pair.writable for pair in timeline.start.pairs]


def test_shared_volumes_on_replicating_arrays_go_there_and_back():
    design = on_volumes(cluster(), 1)

    timeline = played(design, "evacuate site-p", "resume site-p")

    assert [result.stayed for result in timeline.actions] == [(), ()]
    assert (places(timeline), timeline.end.pairs[0].state) == (["p1", "p2", "p1", "p2"], PairState.SYNCHRONIZED)


def test_a_failback_after_a_volume_move_aims_at_home():
    design = design_on(STORAGE_REPLICA)

    timeline = played(design, f"move-volume {design.vms[0].luns[0]} s1", "failback")

    assert places(timeline) == [vm.node for vm in design.vms]


def test_a_pool_refuses_a_second_drain_until_the_first_node_is_resumed_and_repaired():
    timeline = played(design_on(S2D_CAMPUS), "drain p1", "drain p2", "wait 600", "resume p1", "drain p2")

    assert [result.refusal is not None for result in timeline.actions] == [False, True, False, False, False]
    assert timeline.steps[timeline.actions[3].steps.start :][0].kind is StepKind.NODE_RESUMED
    assert len(subjects(timeline, StepKind.POOL_REPAIRED)) == 1


@pytest.mark.parametrize(("era", "first"), [(Era.W2012, "vm-03"), (Era.W2008R2SP1, "vm-01")])
def test_a_drain_moves_high_priority_first_where_windows_has_priorities(era, first):
    design = changed(cluster(era=era), "vms", "vm-03", priority=StartPriority.HIGH)

    assert subjects(played(design, "drain p1"), StepKind.STATE_CHECKED)[0] == first


def test_the_limit_of_simultaneous_migrations_counts_for_each_node():
    away = "migrate vm-01 s1", "migrate vm-03 s1", "migrate vm-02 s2"

    timeline = played(cluster(), *away, "failback")

    failback = timeline.actions[-1]
    steps = [timeline.steps[index] for index in failback.steps]
    begun_us = {step.subject: step.time_us for step in steps if step.kind is StepKind.STATE_CHECKED}
    ended_us = {step.subject: step.time_us for step in steps if step.kind is StepKind.MOVE_COMPLETED}
    assert begun_us == {"vm-01": failback.start_us, "vm-02": failback.start_us, "vm-03": ended_us["vm-01"]}


def test_a_requested_migration_waits_for_a_node_at_its_limit():
    timeline = played(cluster(), "migrate vm-01 s1", "migrate vm-03 s2@1")

    assert subjects(timeline, StepKind.MOVE_QUEUED) == ["vm-03"]
    assert max(sum(it.kind in MOVEMENTS for it in step.state.procedures) for step in timeline.steps) == 1
    assert places(timeline) == ["s1", "p2", "s2", "p2"]


@pytest.mark.parametrize(("era", "kind"), [(Era.W2012, ProcedureKind.LIVE), (Era.W2008R2SP1, ProcedureKind.QUICK)])
def test_automatic_failback_is_a_live_migration_from_2012_on(era, kind):
    design = changed_all(with_settings(cluster(era=era), "enabler", delay_failback=False), "groups", auto_failback=True)

    timeline = played(design, "fail node:p1", "repair node:p1")

    assert {it.kind for step in timeline.steps for it in step.state.procedures if it.kind in MOVEMENTS} == {kind}
    assert places(timeline) == ["p1", "p2", "p1", "p2"]
    assert (timeline.actions[1].outage_us < 5 * S) is (kind is ProcedureKind.LIVE)


def test_an_asynchronous_pair_still_lags_after_a_promotion():
    design = changed_all(design_on(STORAGE_REPLICA), "luns", mode=ReplicationMode.ASYNC)
    lun = next(lun for lun in design.luns if lun.csv)

    pair = played(design, f"repair promote:{lun.id}/array-s").end.pair(lun.id)

    assert (pair.writable, pair.state) == ("array-s", PairState.CONSISTENT)
