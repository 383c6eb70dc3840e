"""The clean shutdown and start of VMs, nodes and sites, votes, and the preferred array."""

import pytest

from designer.engine.kernel.state import MOVEMENTS, ProcedureKind, VmCondition
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.model.array import PairState
from designer.model.era import Era
from designer.model.storage.catalogue import ACTIVECLUSTER, SNAPMIRROR_ACTIVE_SYNC, STORAGE_REPLICA
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.storage_choice import MediatorPlace
from tests.support.blueprints import built
from tests.support.designs import changed
from tests.support.operating import played
from tests.support.product_designs import design_on
from tests.support.timelines import subjects

S = 1_000_000
WEEKEND = "evacuate site-p", "shutdown site-p", "wait 28800", "start site-p", "resume site-p"


def cluster(primary=2, secondary=2, witness=WitnessPlace.THIRD, **options):
    return built(Blueprint(primary, secondary, witness, **{"vms": 2, "era": Era.W2025, **options}))


def refusals(timeline):
    return [str(result.refusal) for result in timeline.actions if result.refusal]


def test_a_vm_is_down_from_its_shutdown_until_it_has_booted():
    design = cluster()
    timings = design.cluster.timings

    timeline = played(design, "shutdown vm-01", "wait 600", "start vm-01")

    # Half a boot to shut down, the wait, the disk and the configuration, and the boot.
    down_ms = timings.vm_boot_ms // 2 + 600_000 + timings.disk_online_ms + timings.config_online_ms + timings.vm_boot_ms
    assert timeline.actions[2].outage_us == down_ms * 1000
    assert (timeline.end.vm("vm-01").node, timeline.end.group_of("vm-01").failovers) == ("p1", ())


def test_a_vm_that_was_shut_down_stays_off_through_a_failure():
    timeline = played(cluster(), "shutdown vm-01", "fail node:p1", "repair node:p1")

    assert timeline.end.vm("vm-01").condition is VmCondition.OFF


def test_a_vm_whose_node_is_paused_starts_on_another():
    assert played(cluster(), "shutdown vm-01", "drain p1", "start vm-01").end.vm("vm-01").node == "p2"


@pytest.mark.parametrize(("era", "kind"), [(Era.W2012R2, ProcedureKind.LIVE), (Era.W2012, ProcedureKind.QUICK)])
def test_a_node_hands_its_vms_over_before_it_goes_off(era, kind):
    timeline = played(cluster(era=era), "shutdown p1")

    assert {it.kind for step in timeline.steps for it in step.state.procedures if it.kind in MOVEMENTS} == {kind}
    assert (timeline.end.vm("vm-01").node, timeline.actions[0].restarted) == ("p2", ())
    assert timeline.end.node("p1").is_switched_off


def test_clean_restarts_need_no_detection_and_lead_to_no_quarantine():
    timeline = played(cluster(), *["shutdown p1", "start p1"] * 4)

    assert not {step.kind for step in timeline.steps} & {StepKind.HEARTBEATS_MISSED, StepKind.NODE_QUARANTINED}
    assert (refusals(timeline), len(timeline.end.quorum.active_members)) == ([], 4)


def test_a_pause_outlasts_a_restart():
    assert played(cluster(), "drain p1", "shutdown p1", "start p1").end.node("p1").paused


def test_a_sites_only_node_hands_its_volumes_over():
    design = design_on(STORAGE_REPLICA, nodes=1)

    timeline = played(design, "drain p1", "shutdown p1")

    assert timeline.actions[1].outage_us == design.cluster.timings.role_change_of_ms(1) * 1000
    assert {(vm.condition, vm.through) for vm in timeline.end.vms} == {(VmCondition.RUNNING, "")}


def test_a_vm_that_fits_nowhere_stops_names_the_node_and_returns_with_it():
    design = cluster(1, 1, secondary_memory_mib=8192)

    off, back = played(design, "shutdown p1"), played(design, "shutdown p1", "start p1")

    assert (off.actions[0].stayed, off.left_down, off.outcome) == (("vm-02",), ("vm-02",), RunOutcome.STOPPED)
    assert not subjects(off, StepKind.VM_DOWN)
    assert any("(P1 is shut down)" in str(step.text) for step in off.steps)
    assert (back.still_down, back.outcome) == ((), RunOutcome.COMPLETED)


def test_a_vm_outside_the_cluster_stops_and_starts_with_its_node():
    design = cluster()
    design = design.evolve(groups=design.groups[1:])

    shutdown, start = played(design, "shutdown p1", "start p1").actions

    assert (shutdown.vms_down, start.restarted, start.vms_down) == (("vm-01",), ("vm-01",), ())


@pytest.mark.parametrize(("era", "active_members"), [(Era.W2012R2, ("s2",)), (Era.W2008R2SP1, ())])
def test_only_dynamic_quorum_shrinks_to_one_node(era, active_members):
    timeline = played(cluster(witness=WitnessPlace.NONE, era=era), "shutdown p1", "shutdown p2", "shutdown s1")

    assert timeline.end.quorum.active_members == active_members


def test_the_witness_does_not_carry_a_cluster_without_a_voting_node():
    design = changed(cluster(1, 1), "nodes", "s1", votes=0)

    assert played(design, "shutdown p1").end.quorum.active_members == ()
    assert played(design, "vote s1 1", "shutdown p1").end.quorum.active_members == ("s1",)


def test_static_votes_must_be_removed_before_a_majority_goes_off():
    design = cluster(2, 1, WitnessPlace.NONE, era=Era.W2008R2SP1)

    careless = played(design, "shutdown site-p")
    careful = played(design, "vote p1 0", "vote p2 0", "shutdown site-p")

    assert (careless.outcome, careful.outcome) == (RunOutcome.STOPPED, RunOutcome.COMPLETED)


def test_the_last_vote_cannot_be_removed():
    assert refusals(played(cluster(1, 1, WitnessPlace.NONE), "vote p1 0", "vote s1 0")) == [
        "the cluster would lose quorum"
    ]


def test_a_site_goes_off_node_by_node_and_comes_on_in_reverse():
    timeline = played(cluster(witness=WitnessPlace.PRIMARY), *WEEKEND)

    assert subjects(timeline, StepKind.SWITCHED_OFF) == ["p1", "p2", "array-p", "site-p"]
    assert subjects(timeline, StepKind.SWITCHED_ON) == ["site-p", "array-p", "p1", "p2"]
    assert [(vm.node, vm.restarted) for vm in timeline.end.vms] == [("p1", False), ("p2", False)]
    assert {pair.state for pair in timeline.end.pairs} == {PairState.SYNCHRONIZED}


def test_the_whole_cluster_can_be_switched_off_and_on():
    timeline = played(cluster(), "shutdown site-s", "shutdown site-p", "start site-p", "start site-s")

    assert not subjects(timeline, StepKind.VM_DOWN)
    assert (timeline.actions[1].vms_down, timeline.outcome) == (("vm-01", "vm-02"), RunOutcome.COMPLETED)


def test_a_start_mends_no_failure():
    timeline = played(cluster(), "fail node:p2", "start p2", "shutdown site-p", "start p1", "start site-p")

    assert refusals(timeline) == ["it has failed, and needs a repair", "its site is switched off"]
    assert timeline.end.quorum.active_members == ("p1", "s1", "s2")


def test_without_a_mediator_the_other_array_must_be_preferred_first():
    design = design_on(ACTIVECLUSTER, mediator=MediatorPlace.NONE)

    careless, careful = played(design, *WEEKEND), played(design, "prefer array-s", *WEEKEND)

    assert careless.blackout_us > 28_800 * S
    assert (careful.blackout_us < 2 * S, careful.io_pause_us) == (True, 0)
    assert {pair.writable for pair in careful.end.pairs} == {"array-s"}


def test_switching_the_preferred_array_off_pauses_io():
    design = design_on(ACTIVECLUSTER)

    shutdown = played(design, *WEEKEND).actions[1]

    assert (shutdown.io_pause_us > 0, shutdown.vms_down) == (True, ())


def test_a_preference_needs_a_product_that_can_change_it():
    without_mediator = design_on(SNAPMIRROR_ACTIVE_SYNC, mediator=MediatorPlace.NONE)

    assert refusals(played(cluster(), "prefer array-s")) == ["none of its volumes has a preferred side"]
    assert "only while its mediator is reachable" in refusals(played(without_mediator, "prefer array-s"))[0]


def test_vms_with_nowhere_to_go_shut_down_without_trying_and_name_their_node():
    timeline = played(cluster(), "shutdown site-s", "shutdown site-p")

    reasons = [str(step.text) for step in timeline.steps if step.kind is StepKind.VM_STAYS_OFF]
    assert reasons == ["VM-01 stays off: P1 is shut down", "VM-02 stays off: P2 is shut down"]
    assert timeline.actions[1].stayed == ()
