"""The administrator's next action, followed from a fault until nothing is left to do."""

import itertools

import pytest

from designer.base.texts import ENGLISH
from designer.engine.kernel.state import VmCondition
from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.film.next_action import due_ms, next_action
from designer.model.array import PairState
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.workload import StartPriority
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import with_witness_at
from tests.support.operating import do, sequence
from tests.support.replica import replicated
from tests.support.sample_projects import article, lan_cut
from tests.support.sample_runs import sample_runs
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated as two_clusters

PROJECT = article()
DESIGN = PROJECT.design("two-plus-one")
SCENARIOS = sample_runs("article")
MINUTE_US = 60_000_000


def failure(target):
    return Scenario(id="failure", name="Failure", actions=(Action(kind=ActionKind.FAIL, target=target),))


def followed(design, scenario):
    """The label of each action that is offered, and the run before the first and after each."""
    labels, runs = [], [run(design, scenario)]
    while (found := next_action(design, scenario, runs[-1])) is not None:
        assert len(labels) < 10
        scenario = found.scenario
        labels.append(ENGLISH.render(found.label))
        runs.append(run(design, scenario))
    return labels, runs


@pytest.fixture(scope="module")
def site_loss():
    return followed(DESIGN, SCENARIOS["site-loss"])


@pytest.mark.every_case
def test_site_loss_follows_the_runbook(site_loss):
    labels, runs = site_loss

    assert labels == [
        "Force quorum on S1",
        "Promote the replicas on CLARiiON S",
        "Repair: Primary site",
        "Resynchronize the replicas",
        "Fail the VMs back",
    ]
    assert [vm.node for vm in runs[-1].end.vms] == [vm.node for vm in DESIGN.vms]
    assert {(pair.state, pair.source) for pair in runs[-1].end.pairs} == {(PairState.SYNCHRONIZED, "array-p")}


@pytest.mark.every_case
def test_an_action_leaves_the_run_so_far_unchanged(site_loss):
    _, runs = site_loss

    for before, after in itertools.pairwise(runs):
        assert after.steps[: len(before.steps)] == before.steps
        assert len(after.steps) > len(before.steps)


@pytest.mark.every_case
def test_first_vm_runs_after_the_decision_times_the_takeover_and_its_boot(site_loss):
    timings = DESIGN.cluster.timings
    manual_ms = timings.manual_decision_ms + timings.manual_storage_ms
    start_ms = timings.takeover_link_down_ms + timings.disk_online_ms + timings.config_online_ms + timings.vm_boot_ms

    first_us = min(vm.outage_us for vm in site_loss[1][2].end.vms)

    assert first_us == pytest.approx((manual_ms + start_ms) * 1000, abs=5_000_000)


@pytest.mark.every_case
def test_quorum_is_forced_where_the_writable_copies_are():
    design = lan_cut().designs[0]

    labels, runs = followed(design, failure("link:link-lan+witness"))

    assert labels[0] == "Force quorum on P1"
    assert not runs[1].still_down


@pytest.mark.every_case
def test_vm_without_automatic_start_is_started():
    design = DESIGN.evolve(vms=(DESIGN.vms[0].evolve(priority=StartPriority.NONE), *DESIGN.vms[1:]))

    labels, runs = followed(design, SCENARIOS["site-loss"])

    assert "Start 1 waiting VM" in labels
    assert not runs[-1].still_down


@pytest.mark.every_case
@pytest.mark.parametrize("target", ["node:p1", "array:array-p", "site:site-s", "site:site-p+site:site-s", "vm:vm-01"])
def test_following_the_actions_restores_the_design(target):
    end = followed(DESIGN, failure(target))[1][-1].end

    assert [(vm.node, vm.condition) for vm in end.vms] == [(vm.node, VmCondition.RUNNING) for vm in DESIGN.vms]
    assert {pair.state for pair in end.pairs} == {PairState.SYNCHRONIZED}


@pytest.mark.every_case
@pytest.mark.parametrize("scenario_id", ["live-migration", "site-loss-and-failback"])
def test_nothing_is_offered_after_a_migration_or_a_complete_recovery(scenario_id):
    assert followed(DESIGN, SCENARIOS[scenario_id])[0] == []


@pytest.mark.every_case
def test_shipped_recovery_runs_all_vms_on_s1_with_less_memory_and_returns_them():
    timeline = run(DESIGN, SCENARIOS["site-loss-and-failback"])
    middle = timeline.at(120 * MINUTE_US).state

    assert {(vm.node, vm.condition) for vm in middle.vms} == {("s1", VmCondition.RUNNING)}
    assert sum(vm.assigned_mib for vm in middle.vms) <= DESIGN.node("s1").available_mib
    assert sum(vm.assigned_mib for vm in middle.vms) < sum(vm.assigned_mib for vm in timeline.start.vms)
    assert [(vm.node, vm.condition) for vm in timeline.end.vms] == [
        (vm.node, vm.condition) for vm in timeline.start.vms
    ]
    assert {(pair.state, pair.source) for pair in timeline.end.pairs} == {(PairState.SYNCHRONIZED, "array-p")}
    assert not timeline.violations


@pytest.mark.every_case
def test_a_recovery_by_forced_quorum_takes_the_time_of_the_manual():
    """Decision 1,800 s, swap 10 s and start 66 s, and 1 s for each of the five further VMs."""
    without_witness = with_witness_at(PROJECT.design("one-plus-one"), WitnessPlace.NONE)

    _, runs = followed(without_witness, failure("node:p1"))

    assert runs[1].blackout_us == (1800 + 10 + 66 + 5) * 1_000_000


@pytest.mark.every_case
def test_a_paused_node_that_the_vms_wait_for_is_resumed_at_once():
    labels, runs = followed(replicated(1, 1, product="activecluster"), sequence("drain p1", "fail node:s1"))

    assert labels[:2] == ["Resume P1", "Repair: server S1"]
    assert runs[0].left_down
    assert not runs[1].left_down
    assert runs[1].actions[-1].start_us == runs[0].total_us


@pytest.mark.every_case
def test_what_was_switched_off_is_started_and_not_repaired():
    design = replicated()

    labels, runs = followed(design, sequence("evacuate site-p", "shutdown site-p", "shutdown vm-01"))

    assert labels[:3] == ["Start the primary site", "Start VM-01", "Resume the primary site"]
    assert not any(label.startswith("Repair") for label in labels)
    assert [(vm.node, vm.condition) for vm in runs[-1].end.vms] == [(vm.node, VmCondition.RUNNING) for vm in design.vms]


@pytest.mark.every_case
def test_the_failback_follows_an_injected_repair():
    repair = Action(kind=ActionKind.REPAIR, target="node:p1", at_ms=3_600_000, injected=True)
    scenario = failure("node:p1")

    assert followed(DESIGN, scenario.evolve(actions=(*scenario.actions, repair)))[0] == ["Fail the VMs back"]


@pytest.mark.every_case
def test_the_repair_comes_eight_hours_after_the_failure():
    _, runs = followed(DESIGN, sequence("fail node:p1"))

    assert runs[1].actions[-1].start_us == 8 * 60 * MINUTE_US


def test_a_wait_of_the_architects_replaces_the_eight_hours_until_the_repair():
    scenario = sequence("fail node:s1", "wait 600")

    offered = next_action(DESIGN, scenario, run(DESIGN, scenario))

    repair = run(DESIGN, offered.scenario).actions[-1]
    assert repair.action.kind is ActionKind.REPAIR
    assert 10 * MINUTE_US <= repair.start_us < 11 * MINUTE_US


@pytest.mark.parametrize(
    ("before", "action", "minutes"),
    [
        (["fail site:site-p"], "repair site:site-p", 480),
        (["fail node:p1+node:p2"], "repair node:p2", 480),
        (["fail node:p1+node:p2", "repair node:p1@3600"], "repair node:p2", 480),
        (["fail node:p1", "wait 60"], "repair node:p1", 0),
        (["fail node:p1"], "drain p2", 0),
        (["fail race:site-p"], "repair race:site-p", 0),
        (["shutdown p2"], "start p2", 10),
        (["shutdown site-s", "fail path:site-p"], "start site-s", 480),
        (["shutdown site-s", "wait 60", "fail node:p2"], "start site-s", 0),
        (["shutdown vm-01"], "start vm-01", 0),
    ],
)
def test_a_repair_or_a_start_takes_its_time_whatever_is_suggested(before, action, minutes):
    assert due_ms(DESIGN, run(DESIGN, sequence(*before)), do(action)) == minutes * 60_000


@pytest.mark.parametrize("target", ["quorum:p2", "promote:lun-01/array-p"])
def test_a_decision_takes_its_time_although_a_repair_is_suggested(target):
    failures = "fail site:site-s", "fail node:p1"
    timeline = run(DESIGN, sequence(*failures))
    after_failure_ms = due_ms(DESIGN, timeline, do(f"repair {target}")) - timeline.actions[1].start_us // 1000

    assert after_failure_ms >= 29 * 60_000
    assert due_ms(DESIGN, run(DESIGN, sequence(*failures, "wait 1")), do(f"repair {target}")) == 0


def test_a_site_that_was_shut_down_is_suggested_to_start_after_eight_hours():
    labels, runs = followed(DESIGN, sequence("shutdown site-s"))

    assert runs[labels.index("Start the secondary site") + 1].actions[-1].start_us == 480 * MINUTE_US


@pytest.fixture(scope="module")
def storage_replica():
    return sample_project("three-variants").design("two-plus-one")


@pytest.mark.every_case
def test_volumes_that_a_failed_array_left_at_the_other_site_are_reported_and_failed_back(storage_replica):
    labels, runs = followed(storage_replica, sequence("fail array:array-p"))

    assert labels == ["Repair: Array P", "Fail the VMs back"]
    assert "Disk I/O is redirected through S1." in str(ending_of(storage_replica, runs[1])[1])
    assert not any(vm.through for vm in runs[-1].end.vms)


@pytest.mark.every_case
def test_an_older_copy_is_not_promoted_once_the_vms_run_again_on_the_newer(storage_replica):
    lost = "fail link:link-replication", "wait 7200", "fail site:site-p"
    promotion = "repair promote:lun-01/array-s"

    *_, in_time = run(storage_replica, sequence(*lost, promotion)).actions
    *_, too_late = run(storage_replica, sequence(*lost, "repair site:site-p", promotion)).actions

    assert (in_time.refusal, bool(in_time.lost_us)) == (None, True)
    assert (str(too_late.refusal), too_late.lost_us) == ("VMs are running on the newer copy", 0)


def test_a_site_that_is_off_is_started_after_the_decision_time_while_vms_are_down():
    design = sample_project("three-variants").design("two-plus-one")
    scenario = sequence("evacuate site-p", "shutdown site-p", "fail witness", "fail node:s1")
    timeline = run(design, scenario)

    found = next_action(design, scenario, timeline)

    assert ENGLISH.render(found.label) == "Start Praha"
    assert round((found.at_us - timeline.actions[-1].start_us) / MINUTE_US) == 30


@pytest.mark.parametrize("begins_at_h", [9, 15])
def test_the_way_back_waits_for_the_resynchronization_after_half_past_six(begins_at_h):
    design = two_clusters(2, 2, vms=4)
    actions = "planned-failover", "fail node:s1", "repair node:s1", "failback"

    labels, runs = followed(design, sequence(*actions).evolve(begins_at_min=begins_at_h * 60))

    wait, way_back = runs[-1].actions[-2:]
    assert labels == ["Planned failback to the primary site"]
    assert begins_at_h * 60 + (wait.start_us + wait.action.wait_ms * 1000) // MINUTE_US == 18 * 60 + 30
    assert (way_back.refusal, runs[-1].end.replica.at_standby) == (None, ())
