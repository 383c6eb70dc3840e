"""The administrator starts the VMs that their cluster leaves off, such as those that have used up their failovers."""

import pytest

from designer.assessment.effects import FailureKind
from designer.engine.narration.actions import action_title
from designer.engine.narration.lines import lines_of
from designer.film.if_fails.cards import outlook_cards
from designer.film.if_fails.outlook import KINDS, Lookout
from designer.film.next_action import due_ms, next_action, next_recovery
from designer.model.scenario import ScenarioName
from designer.model.workload import RestartAction
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.cluster.outcome import MANUAL
from designer.resilience.evaluation.matrix import row
from designer.runbook.scenarios.generate import generate
from tests.support.blueprints import built
from tests.support.ledger.designs import design_named
from tests.support.operating import do, played, sequence
from tests.support.shipped import sample_project

pytestmark = pytest.mark.every_case

LINK_THEN_ARRAY = ("fail link:san-p1", "fail array:array-p")
"""Three nodes allow two failovers. The VMs of P1 use one to reach P2, and one on a futile return to P1."""


def with_next_action(design, *lines):
    found = next_action(design, sequence(*lines), played(design, *lines))
    return found, played(design, *lines, *(f"{each.command}@{(each.after_ms or 0) / 1000}" for each in found.actions))


def without_failovers(design):
    return design.evolve(groups=tuple(group.evolve(failover_threshold=0) for group in design.groups))


def test_the_next_action_starts_them_after_the_decision_time():
    design = design_named("article")

    found, timeline = with_next_action(design, *LINK_THEN_ARRAY)

    assert [action.command for action in found.actions] == ["repair vm:vm-01+vm:vm-03+vm:vm-05"]
    assert str(action_title(design, found.actions[0])) == "Start 3 VMs"
    assert found.at_us == timeline.actions[1].start_us + design.cluster.timings.manual_decision_ms * 1000
    assert timeline.still_down == ()


def test_a_start_by_hand_takes_the_same_decision_time():
    design = design_named("article")
    timeline = played(design, *LINK_THEN_ARRAY)

    failed_ms = timeline.actions[1].start_us // 1000
    assert due_ms(design, timeline, do("start vm-03")) == failed_ms + design.cluster.timings.manual_decision_ms


def test_the_card_and_the_matrix_call_it_a_manual_failover():
    design = design_named("article")
    lookout = Lookout(design)

    outlook = lookout.after([do("fail link:san-p1")])

    card = outlook_cards(lookout, outlook)[KINDS.index(FailureKind.ARRAY)]
    assert (str(card.text), outlook.worst(FailureKind.ARRAY).down_count) == ("Manual failover", 0)
    verdict = row(design, "link:san-p1>array:array-p").verdict
    assert (verdict.outcome in MANUAL, verdict.not_started) == (True, ())


def test_the_second_node_failure_of_two_nodes_needs_an_administrator():
    design = sample_project("three-variants").design("one-plus-one")

    outlook = Lookout(design).after([do("fail node:p1"), do("repair node:p1")])

    result = next(result for result in outlook.results if result.event == "node:s1")
    assert (result.recovery, result.down_count) == ("manual", 0)


def test_a_start_in_their_own_cluster_comes_before_a_failover_that_loses_changes():
    design = without_failovers(design_named("hyper-v-replica"))

    _, timeline = with_next_action(design, "fail node:p1")

    assert (timeline.still_down, timeline.end.replica.at_standby) == ((), ())


@pytest.mark.parametrize("threshold", [None, 0])
def test_a_vm_that_has_used_up_its_restarts_is_started_where_it_can_run(threshold):
    design = design_named("article")
    groups = []
    for group in design.groups:
        disk = group.settings["disk"].evolve(restart_action=RestartAction.RESTART)
        groups.append(group.evolve(disk_resource=disk, failover_threshold=threshold))
    design = design.evolve(groups=tuple(groups))

    _, timeline = with_next_action(design, "fail link:san-p1")

    assert timeline.still_down == ()


def test_a_vm_whose_resource_needs_a_repair_is_not_started():
    design = design_named("article")
    timeline = played(design, f"fail resource:{design.groups[0].id}/disk")

    assert (timeline.still_down, next_recovery(design, timeline)) == (("vm-01",), ())


def test_a_crashed_vm_without_a_cluster_group_is_started():
    design = design_named("article")
    design = design.evolve(groups=design.groups[1:])

    found, timeline = with_next_action(design, "fail vm:vm-01")

    assert ([action.command for action in found.actions], timeline.still_down) == (["start vm-01"], ())


def test_many_vms_are_started_in_one_line():
    design = without_failovers(built(Blueprint(1, 1, WitnessPlace.THIRD, vms=60, node_memory_mib=2**20)))

    found, timeline = with_next_action(design, "fail node:p1")

    _, start = lines_of(design, timeline)
    assert len(found.actions) > 1
    assert (str(start.title), len(start.result.restarted)) == ("Start 60 VMs", 60)


def test_the_runbooks_disaster_starts_them_without_waiting_for_the_repair():
    design = without_failovers(design_named("storage-replica-1+1"))

    _, start, wait, *_ = generate(design, ScenarioName.DISASTER_AND_RETURN).timeline.actions

    assert start.start_us == design.cluster.timings.manual_decision_ms * 1000
    assert (len(start.restarted), wait.vms_down) == (4, ())
