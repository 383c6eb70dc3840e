"""How things stand in a state, what each of several overlapping actions has caused, and how a run ends."""

from copy import replace

import pytest

from designer.engine.kernel.guest_status import GuestStatus, guest_status, is_powered_on
from designer.engine.kernel.step_kind import StepKind
from designer.engine.kernel.timeline import RunOutcome
from designer.engine.narration.results import result_text
from designer.engine.status.ending import ending_of
from designer.engine.status.facts import FactKind, FactReader, LostChanges, StateFact, is_failing_over
from designer.engine.status.run_kind import (
    displayed_outcome,
    has_one_move_at_most,
    is_longer_scenario,
    is_single_failure,
    is_single_move,
    recovery_step,
)
from designer.engine.status.run_status import longest_loss_us, status_of
from designer.engine.status.unfinished import unfinished_actions
from designer.model.storage.catalogue import ACTIVECLUSTER
from designer.model.switch import NetworkLayout
from designer.model.workload import ServiceKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.cluster.fault_syntax import LossKind
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.ledger.designs import design_named
from tests.support.operating import do, played
from tests.support.plain_texts import plain
from tests.support.product_designs import design_on
from tests.support.scripts import with_share
from tests.support.storage_designs import on_storage
from tests.support.tiers import TEST, tiered
from tests.support.unstretched import replicated, single_site

MIRRORED = design_on(ACTIVECLUSTER)
"""Six VMs on P1 and P2, on four volumes."""
SPREAD = on_storage("storage-replica", vms=4, spread=True)
TWO_CLUSTERS = replicated(2, 2, vms=4)
TWO_VMS = with_share()
"""VM-01 is on P1, and VM-02 on P2."""


def ending(design, *lines):
    return plain(ending_of(design, played(design, *lines)).text)


def status(design, *lines):
    return status_of(design, played(design, *lines).end)


def test_a_cluster_at_rest_is_as_designed():
    rest = status(MIRRORED, "wait 60")

    assert (rest.running_count, rest.has_quorum, rest.unprotected, rest.has_lost_data) == (6, True, (), False)
    assert rest.not_as_designed == ()


def test_the_status_names_all_that_is_not_as_designed():
    now = status(MIRRORED, "drain p1", "fail array:array-s", "shutdown s2", "fail witness")

    assert list(map(plain, now.not_as_designed)) == [
        "Array S and the witness are down.",
        "S2 is switched off.",
        "P1 stays paused for maintenance until an administrator resumes it.",
        "4 volumes have no up-to-date copy.",
    ]
    assert list(map(plain, now.moves)) == ["3 VMs run on other servers."]


def test_a_vm_that_its_clients_cannot_reach_does_not_run():
    design = single_site(1, vms=6, witness=WitnessPlace.NONE, network=NetworkLayout.CONVERGED)
    lines = ("fail switch:switch-p-a", "fail switch:switch-p-b", "wait 1200")

    assert {state for _, state in status(design, *lines).not_running} == {GuestStatus.UNREACHABLE}
    assert ending(design, *lines).startswith("All VMs are down.")
    end = played(design, *lines).end
    assert all(is_powered_on(end, vm) for vm in end.vms)


def test_a_vm_is_paused_and_not_down_during_the_blackout_of_its_migration():
    states = [step.state for step in played(TWO_VMS, "migrate vm-01 p2").steps]

    assert {guest_status(state, state.vm("vm-01")) for state in states} == {GuestStatus.RUNNING, GuestStatus.PAUSED}


def test_the_vms_of_a_node_are_down_in_the_very_step_in_which_it_fails():
    failure = played(TWO_VMS, "fail node:p1").steps[0].state

    assert [guest_status(failure, vm) for vm in failure.vms] == [GuestStatus.DOWN, GuestStatus.RUNNING]


def test_a_vm_that_is_only_shut_down_is_not_failing_over():
    steps = played(TWO_CLUSTERS, "shutdown vm-01").steps

    assert not any(is_failing_over(step.state, "vm-01") for step in steps)


@pytest.mark.parametrize("lines", [("vote p1 0", "vote p1 1"), ("prefer array-s", "prefer array-p")])
def test_a_setting_that_was_put_back_is_as_designed(lines):
    assert status(MIRRORED, *lines[:1]).faults != ()
    assert status(MIRRORED, *lines).faults == ()


def test_a_failover_from_old_replicas_has_lost_data_for_good():
    lines = ("fail site:site-p", "failover", "repair site:site-p", "reverse", "planned-failover")

    assert status(TWO_CLUSTERS, *lines).has_lost_data
    assert "of changes are lost." in ending(TWO_CLUSTERS, *lines)


def test_an_outage_is_blamed_on_its_cause_and_not_on_the_action_during_which_it_began():
    timeline = played(SPREAD, "fail link:link-lan", "drain p2@5")
    cut, drain = timeline.actions

    assert "It began at the step “Failure: LAN link”." in plain(ending_of(SPREAD, timeline).text)
    assert (len(cut.restarted), drain.restarted) == (2, ())
    assert (cut.moved, len(drain.moved)) == ((), 1)


def test_the_failure_of_an_empty_node_restarts_nothing_of_a_later_failure():
    empty, full = played(MIRRORED, "fail node:s2", "fail node:p1@7").actions

    assert (empty.restarted, empty.outage_us) == ((), 0)
    assert full.restarted == tuple(vm.id for vm in MIRRORED.vms_on("p1"))


def test_a_failover_reports_the_whole_outage_that_it_ends():
    failure, failover = played(TWO_CLUSTERS, "fail site:site-p", "failover@1800").actions

    assert failover.outage_us == failover.end_us - failure.start_us
    assert len(failover.restarted) == 4


def test_a_drain_that_cancels_a_migration_has_not_failed_itself():
    narrated = ending(MIRRORED, "migrate vm-01 s1", "drain s1@1")

    assert "The cluster did not complete “Migrate VM-01 to S1”." in narrated
    assert "Drain S1" not in narrated


@pytest.mark.parametrize(
    ("lines", "had_nothing"),
    [
        (("drain s1",), True),
        (("evacuate site-s",), True),
        (("drain p1", "drain p1@0"), False),
        (("evacuate site-p", "evacuate site-p@0"), False),
    ],
)
def test_there_was_nothing_to_move_only_if_the_nodes_were_empty(lines, had_nothing):
    last = played(TWO_VMS, *lines).actions[-1]

    assert ("There was nothing to move." in plain(result_text(TWO_VMS, last))) is had_nothing


def test_a_drain_of_frozen_vms_does_not_say_that_there_was_nothing():
    _, drain = played(MIRRORED, "fail array:array-p+array:array-s", "drain p1").actions

    assert "nothing" not in plain(result_text(MIRRORED, drain))


@pytest.mark.parametrize(
    ("lines", "broken"),
    [
        (("fail witness",), "The witness is down."),
        (("fail link:link-lan", "wait 3600"), "S1 and S2 are out of the cluster."),
        (("shutdown s2",), "S2 is switched off."),
        (("fail mediator",), "The mediator is down."),
        (("shutdown s2", "shutdown s1", "shutdown site-s", "fail mediator"), "The mediator is down."),
        (("resume p1",), "“Resume P1” was refused"),
    ],
)
def test_the_ending_names_what_is_still_wrong_although_all_vms_run(lines, broken):
    narrated = ending(MIRRORED, *lines)

    assert narrated.startswith("All VMs are running on their original servers.")
    assert broken in narrated


def test_the_ending_forgets_what_was_made_good():
    lines = ("drain p1", "fail node:p1", "resume p1", "repair node:p1", "resume p1")

    assert played(MIRRORED, *lines).actions[2].refusal is not None
    assert ending(MIRRORED, *lines) == "All VMs are running on their original servers. The longest pause was 820 ms."


def is_unfinished(timeline, design, line):
    return line in [result.action.command for result in unfinished_actions(design, timeline)]


@pytest.mark.parametrize(
    ("refused", "afterwards", "still_matters"),
    [
        ("resume site-p", "wait 1", False),
        ("resume site-p", "drain p1", True),
        ("start site-s", "wait 1", False),
        ("start site-s", "shutdown s1", True),
        ("start vm-01", "shutdown vm-02", False),
        ("start vm-01", "shutdown vm-01", True),
        ("fail node:s1; shutdown s1", "wait 1", True),
        ("shutdown s1; shutdown s1", "wait 1", False),
        ("shutdown vm-01; shutdown vm-01", "wait 1", False),
        ("shutdown vm-01; shutdown vm-01", "start vm-01", True),
        ("fail node:s1; drain s1", "wait 1", True),
        ("fail node:s1; drain s1", "repair node:s1; evacuate site-s", False),
        ("evacuate site-s; evacuate site-p", "drain p1", True),
        ("evacuate site-s; evacuate site-p", "drain p1; drain p2", False),
        ("migrate vm-01 p1", "wait 1", False),
        ("migrate vm-01 p1", "drain p1", True),
        ("repair quorum:p1", "wait 1", False),
        ("repair quorum:p1", "shutdown vm-01", True),
        ("fail site:site-p+site:site-s; failback", "repair site:site-p+site:site-s", False),
        ("fail site:site-p+site:site-s; failback", "repair site:site-p+site:site-s; drain p1", True),
    ],
)
def test_a_refusal_matters_only_while_its_aim_is_not_reached(refused, afterwards, still_matters):
    lines = refused.split("; ")
    timeline = played(TWO_VMS, *lines, *afterwards.split("; "))

    assert timeline.actions[len(lines) - 1].refusal is not None
    assert is_unfinished(timeline, TWO_VMS, lines[-1]) is still_matters


@pytest.mark.parametrize(
    ("afterwards", "still_matters"), [("fail site:site-p", False), ("fail site:site-p; failover", True)]
)
def test_a_refused_reversal_matters_only_while_a_vm_awaits_one(afterwards, still_matters):
    timeline = played(TWO_CLUSTERS, "reverse", *afterwards.split("; "))

    assert is_unfinished(timeline, TWO_CLUSTERS, "reverse") is still_matters


@pytest.mark.parametrize(
    ("before", "action", "afterwards", "still_matters"),
    [
        ("evacuate site-s; drain p2", "drain p1", "wait 1", True),
        ("evacuate site-s; drain p2", "drain p1", "resume p1", False),
        ("evacuate site-s; shutdown vm-02; drain p2", "drain p1", "shutdown vm-01", False),
        ("evacuate site-s; drain p2", "drain p1", "resume site-s; fail node:p1", False),
        ("wait 1", "evacuate site-p; cancel@1", "resume p2", True),
        ("wait 1", "evacuate site-p; cancel@1", "resume site-p", False),
        ("drain p1", "resume p1; cancel@1", "wait 1", True),
        ("drain p1", "resume p1; cancel@1", "fail node:p2", False),
        ("migrate vm-01 p2", "failback; cancel@1", "wait 1", True),
        ("migrate vm-01 p2", "failback; cancel@1", "fail node:p2", False),
        ("wait 1", "migrate vm-01 p2; cancel@1", "wait 1", True),
        ("wait 1", "migrate vm-01 p2; cancel@1", "fail node:p1", False),
    ],
)
def test_a_vm_that_was_left_behind_matters_only_while_it_is_out_of_place(before, action, afterwards, still_matters):
    earlier, lines = before.split("; "), action.split("; ")
    timeline = played(TWO_VMS, *earlier, *lines, *afterwards.split("; "))

    assert "vm-01" in timeline.actions[len(earlier)].stayed
    assert is_unfinished(timeline, TWO_VMS, lines[0]) is still_matters


@pytest.mark.parametrize(("wait_s", "is_reported"), [(60, True), (7200, False)])
def test_an_earlier_outage_is_reported_only_while_it_is_longer_than_the_one_that_lasts(wait_s, is_reported):
    lines = ("shutdown vm-01", "wait 3600", "start vm-01", "fail site:site-p+site:site-s", f"wait {wait_s}")

    assert ("An earlier outage lasted" in ending(TWO_VMS, *lines)) is is_reported


@pytest.mark.parametrize(
    ("lines", "kinds"),
    [
        ("", []),
        ("drain p1", [is_single_move]),
        ("fail node:p1", [is_single_failure]),
        ("fail site:site-p+witness; repair quorum:s1", [is_single_failure]),
        ("fail node:s1; repair quorum:p1", [is_longer_scenario]),
        ("fail node:s1; repair node:s1", [is_longer_scenario]),
        ("fail node:s1; fail vm:vm-01", [is_longer_scenario]),
        ("migrate vm-01 p1", [is_longer_scenario]),
        ("shutdown s1", [is_longer_scenario]),
    ],
)
def test_a_run_is_one_move_or_one_failure_with_its_recovery_or_else_a_longer_scenario(lines, kinds):
    """A running cluster refuses to force quorum, and VM-01 cannot migrate to the node that it is on."""
    timeline = played(TWO_VMS, *filter(None, lines.split("; ")))

    assert [kind for kind in (is_single_move, is_single_failure, is_longer_scenario) if kind(timeline)] == kinds


@pytest.mark.parametrize(
    ("lines", "is_one"), [("drain s1; fail node:s2", True), ("drain s1; drain s2", False), ("shutdown s1", False)]
)
def test_a_run_is_about_one_move_only_without_another_planned_action(lines, is_one):
    assert has_one_move_at_most(played(TWO_VMS, *lines.split("; "))) is is_one


@pytest.mark.parametrize(
    ("line", "outcome"),
    [
        ("fail node:s1", RunOutcome.UNAFFECTED),
        ("fail node:p1", RunOutcome.RECOVERED),
        ("fail site:site-p+site:site-s", RunOutcome.STOPPED),
        ("drain p1", RunOutcome.COMPLETED),
    ],
)
def test_the_outcome_of_one_failure_is_what_became_of_the_vms(line, outcome):
    assert displayed_outcome(played(TWO_VMS, line)) is outcome


def test_the_ending_gives_the_reason_only_of_the_last_action():
    lines = ("migrate vm-01 p2", "cancel@1", "shutdown s2")

    assert ending(TWO_VMS, *lines).endswith("The cluster did not complete “Migrate VM-01 to P2”. S2 is switched off.")


@pytest.mark.parametrize(
    ("lines", "cause"),
    [
        (("fail node:s2", "fail node:p1@1"), "Failure: server P1"),
        (("fail node:p1", "shutdown s2@0"), "Failure: server P1"),
        (("fail vm:vm-01", "fail node:p2@0", "wait 1"), None),
        (("quick vm-01 p2",), None),
    ],
)
def test_the_cause_is_named_unless_it_is_the_only_action_or_another_part_failed_with_it(lines, cause):
    narrated = ending(TWO_VMS, *lines)

    assert "The longest downtime was" in narrated
    assert f"It began at the step “{cause}”." in narrated if cause else "It began at the step" not in narrated


def test_the_title_is_that_of_a_move_only_if_nothing_has_followed_it():
    assert ending(TWO_VMS, "fail node:s2", "migrate vm-01 p2").startswith("VM-01 is now on P2.")
    assert ending(TWO_VMS, "migrate vm-01 p2", "fail node:s2").startswith(
        "All VMs are running, 1 of them on another server."
    )


def test_a_single_site_that_is_lost_lacks_no_second_copy_and_no_quorum_is_spoken_of():
    assert ending(single_site(2, vms=2), "fail site:site-p") == "All VMs are down. The primary site is down."
    assert status(single_site(2, vms=2), "fail site:site-p").unprotected == ()


def test_the_quorum_of_a_standby_cluster_without_vms_does_not_count():
    assert not status(TWO_CLUSTERS, "fail site:site-p").has_quorum


def test_the_volumes_of_a_pool_that_has_lost_a_node_are_unprotected():
    design = design_named("s2d-campus")

    assert status(design, "fail node:p1").unprotected == tuple(lun.id for lun in design.luns)


def test_of_several_losses_of_data_the_longest_is_reported():
    losses = [StateFact(FactKind.DATA_LOST, "vm-01", LostChanges(lost_us)) for lost_us in (5, 30, 10)]

    assert longest_loss_us(losses) == 30


def test_sites_are_named_before_nodes_and_nodes_before_other_parts():
    now = status(MIRRORED, "fail array:array-p", "fail node:p1", "fail site:site-s")

    assert plain(now.faults[0]) == "The secondary site, P1, and Array P are down."


def test_the_title_names_no_place_while_a_vm_is_shut_down():
    assert ending(TWO_VMS, "shutdown vm-01").startswith("1 of 2 VMs is running. ")


def test_no_volume_has_a_second_copy_from_the_moment_that_an_array_fails():
    steps = played(SPREAD, "fail site:site-p").steps
    mirrored = {lun.id for lun in SPREAD.luns if lun.r2 is not None}

    assert mirrored
    assert set(status_of(SPREAD, steps[0].state).unprotected) == mirrored


def test_a_vm_in_the_blackout_of_its_live_migration_is_as_designed():
    timeline = played(MIRRORED, "migrate vm-01 p2")
    statuses = (status_of(MIRRORED, step.state) for step in timeline.steps)

    paused = next(now for now in statuses if now.not_running)

    assert paused.not_as_designed == ()
    assert list(map(plain, paused.blackouts)) == ["VM-01 is paused for its migration."]


def test_the_cause_of_an_outage_is_not_given_for_vms_that_were_off_before():
    lines = ("fail site:site-p", "fail site:site-s")

    assert "The outage began at the step “Failure: Primary site”." in ending(TWO_CLUSTERS, *lines)
    narrated = ending(TWO_CLUSTERS, "shutdown vm-01", *lines)
    assert narrated.startswith("All VMs are down. The outage of 3 VMs began at the step “Failure: Primary site”.")


def test_a_vm_that_is_told_twice_to_shut_down_is_not_counted_as_two():
    assert "It began at the step “Shut down VM-01”." in ending(
        TWO_VMS, "shutdown vm-01", "shutdown vm-01@0", "start vm-01"
    )


def test_a_mediator_is_switched_off_with_its_site_and_has_not_failed():
    assert " down" not in ending(MIRRORED, "shutdown site-w")


def test_a_volume_that_is_replicated_to_another_pool_stays_protected_while_its_own_lacks_a_node():
    assert status(design_named("s2d-stretch"), "fail node:p2").unprotected == ()


def test_an_outage_that_ended_with_the_run_is_no_earlier_one():
    """After the loss of a site, three VMs run again, and the fourth finds no memory."""
    narrated = ending(design_named("crowded"), "fail site:site-s")

    assert narrated.startswith("1 of 4 VMs is down.")
    assert "An earlier outage" not in narrated


def test_a_failure_that_was_over_at_once_does_not_share_the_blame_with_the_next():
    assert "It began at the step “Failure: server P1”." in ending(MIRRORED, "fail mediator", "fail node:p1")


@pytest.mark.parametrize(("afterwards", "still_matters"), [("wait 1", True), ("start p1", False)])
def test_a_vm_that_a_shutdown_could_not_move_matters_only_until_its_node_is_back(afterwards, still_matters):
    timeline = played(TWO_VMS, "shutdown p1", "fail vm:vm-01@1", "fail node:p2+site:site-s@0", afterwards)

    assert timeline.actions[0].stayed == ("vm-01",)
    assert is_unfinished(timeline, TWO_VMS, "shutdown p1") is still_matters


def test_a_vm_that_was_shut_down_on_its_way_has_left_the_node_that_shuts_down():
    timeline = played(TWO_VMS, "shutdown p1", "fail vm:vm-01@1", "shutdown vm-01")

    assert timeline.actions[0].stayed == ("vm-01",)
    assert not is_unfinished(timeline, TWO_VMS, "shutdown p1")


def test_a_failure_that_turns_the_race_for_the_witness_is_the_cause_of_the_outage():
    narrated = ending(design_named("active-active"), "fail link:link-lan", "fail link:path-p@5")

    assert "It began at the step “Failure: witness link “Path P” from the primary site”." in narrated


def test_a_crash_during_a_shutdown_is_not_blamed_for_the_quorum_that_the_shutdown_loses():
    """The witness disk is at the primary site, and so out of reach of S1."""
    narrated = ending(design_named("disk-witness"), "shutdown p1", "fail vm:vm-01@42.493", "repair quorum:s1@1798")

    assert "It began at the step “Shut down P1”." in narrated


def test_a_volume_move_that_a_failure_has_cut_short_still_matters_later():
    timeline = played(SPREAD, "move-volume lun-02 s2", "fail site:site-s@0.5", "wait 1")

    assert is_unfinished(timeline, SPREAD, "move-volume lun-02 s2")


def test_a_refused_drain_of_a_site_is_not_made_up_for_by_pausing_one_of_its_nodes():
    timeline = played(TWO_VMS, "fail site:site-s", "evacuate site-s", "repair site:site-s", "drain s1")

    assert is_unfinished(timeline, TWO_VMS, "evacuate site-s")


def test_a_design_without_vms_has_quorum_and_nothing_to_say_about_interruptions():
    design = built(Blueprint(1, 1, WitnessPlace.THIRD, vms=0))

    assert ending(design, "wait 1") == "The design has no VMs."
    assert status(design, "wait 1").has_quorum


def test_lost_changes_are_reported_only_after_a_failover_that_lost_some():
    assert not status(TWO_CLUSTERS, "planned-failover").has_lost_data
    assert status(TWO_CLUSTERS, "fail site:site-p", "failover").has_lost_data


@pytest.mark.parametrize(("target", "kind"), [("vm:vm-01", LossKind.VM), ("failover:site-s", LossKind.FAILOVER)])
def test_starting_waiting_vms_or_their_replicas_is_part_of_the_recovery_from_one_failure(target, kind):
    assert recovery_step(do(f"repair {target}")) is kind


@pytest.mark.parametrize(
    ("lost", "narrated"), [("vm-01", "VM-02 takes over Web"), ("vm-02", "VM-01 carries on with Web.")]
)
def test_the_ending_names_the_member_that_keeps_a_service_going(lost, narrated):
    assert narrated in ending(design_named("service"), f"shutdown {lost}")


def test_either_domain_controller_takes_over_from_the_other():
    design = changed_all(TWO_VMS, "vms", service="Directory", service_kind=ServiceKind.CONTROLLERS)

    assert "VM-01 takes over Directory" in ending(design, "shutdown vm-02")


@pytest.mark.parametrize("failed", ["node:s1", "node:s1+witness"])
def test_a_witness_that_is_down_with_its_host_is_named_once(failed):
    assert "S1 and the witness are down." in ending(design_named("hosted-witness"), f"fail {failed}")


def test_the_ending_of_one_failure_and_its_recovery_does_not_name_the_obvious_cause():
    assert "began at the step" not in ending(TWO_CLUSTERS, "fail site:site-p", "failover")


def test_the_ending_does_not_call_vms_uninterrupted_that_were_off_as_planned():
    design = tiered(TWO_CLUSTERS, (TEST, slice(None)))

    assert "No VM was interrupted" not in ending(design, "fail site:site-p", "repair site:site-p")


def test_a_vm_that_reached_its_target_and_was_restarted_at_home_is_not_said_to_have_stayed():
    design = single_site(2, vms=1)
    steps = played(design, "quick vm-01 p2").steps
    arrived_s = next(step.time_us for step in steps if step.kind is StepKind.OWNER_CHANGED) / 1e6

    assert "VM-01 stays on P1" in ending(design, "quick vm-01 p2", "fail node:p2@0")
    assert "VM-01 stays on P1" not in ending(design, "quick vm-01 p2", f"fail node:p2@{arrived_s + 0.1:.1f}")


def test_a_refused_volume_move_still_matters_later():
    timeline = played(SPREAD, "fail node:s1", "move-volume lun-01 s1", "wait 1")

    assert is_unfinished(timeline, SPREAD, "move-volume lun-01 s1")


def test_a_volume_that_a_failback_left_behind_still_matters_later():
    timeline = played(
        SPREAD, "move-volume lun-01 s1", "migrate vm-01 p1", "failback", "fail array:array-p@0.5", "wait 1"
    )

    assert "lun-01" in timeline.actions[2].stayed
    assert is_unfinished(timeline, SPREAD, "failback")


def facts_of(kind, design, *lines):
    return [fact.subject for fact in FactReader(design).facts(played(design, *lines).end) if fact.kind is kind]


def test_the_copies_of_a_volume_are_not_split_while_only_one_takes_writes():
    assert facts_of(FactKind.SPLIT, TWO_VMS, "fail link:link-replication") == []


@pytest.mark.parametrize("stop", ["shutdown vm-01", "fail node:p1+node:p2+site:site-s"])
def test_the_disk_access_of_a_vm_that_is_off_is_not_redirected(stop):
    design = design_named("storage-replica")

    assert "vm-01" in facts_of(FactKind.REDIRECTED, design, "fail link:san-p1")
    assert "vm-01" not in facts_of(FactKind.REDIRECTED, design, "fail link:san-p1", stop)


def test_an_array_no_longer_serves_a_volume_alone_from_the_step_in_which_it_fails():
    timeline = played(MIRRORED, "fail array:array-s", "fail array:array-p")
    failure = timeline.actions[1].steps.start

    ended, _ = FactReader(MIRRORED).changes(timeline.state_after(failure - 1), timeline.state_after(failure))

    assert [fact.kind for fact in ended].count(FactKind.SERVED_ALONE) == 4


def test_a_vm_is_down_from_the_step_in_which_its_node_is():
    start = played(TWO_VMS).start
    lost = replace(start, nodes=played(TWO_VMS, "fail node:p1").end.nodes)

    _, begun = FactReader(TWO_VMS).changes(start, lost)

    assert guest_status(lost, lost.vm("vm-01")) is GuestStatus.DOWN
    assert [fact.subject for fact in begun if fact.kind is FactKind.OUTAGE] == ["vm-01"]
