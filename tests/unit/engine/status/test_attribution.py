"""Which action reports an outage or a restart, and which one the ending names, where several could."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.lines import brief_text, lines_of
from designer.engine.status.ending import ending_of
from designer.engine.status.unfinished import unfinished_actions
from tests.support.ledger.designs import design_named
from tests.support.operating import played

pytestmark = pytest.mark.every_case

SAN = design_named("san")
"""One site with three nodes. VM-01 and VM-04 are on P1, VM-02 is on P2, and VM-03 on P3."""
TWO_CLUSTERS = design_named("hyper-v-replica")
BACKUP_TIER = design_named("backup-tier")
"""Two clusters. VM-01 and VM-02 have replicas, and VM-03 and VM-04 rely on backup."""
START_THE_REPLICAS = "Only an administrator can start the replicas."


def ending(design, *lines):
    return str(ending_of(design, played(design, *lines)).text)


def test_a_repair_reports_the_outage_that_it_ends_from_the_failure_on():
    timeline = played(design_named("srdf-async"), "fail site:site-p", "repair site:site-p")
    failure, repair = timeline.actions

    assert repair.restart_outage_us == repair.protected_outage_us == repair.end_us - failure.start_us


def test_a_failure_that_delays_a_restart_reports_the_outage_of_an_action_that_is_over():
    *_, failure = played(SAN, "fail site:site-p", "repair site:site-p", "fail node:p3@9.7").actions

    assert failure.restarted == ("vm-03",)
    assert failure.outage_us == failure.end_us


def test_vms_that_a_later_action_stops_are_told_apart_from_an_actions_own():
    first, second = played(SAN, "fail node:p2", "shutdown vm-03@1").actions

    assert (first.own_down, second.own_down) == ((), ("vm-03",))


def test_only_a_vm_that_was_stopped_and_needs_no_restart_has_continued():
    failure, wait, repair = played(SAN, "fail array:array-p", "wait 1@1", "repair array:array-p@1").actions
    (drain,) = played(SAN, "drain p1").actions

    assert set(repair.continued) == {vm.id for vm in SAN.vms}
    assert failure.continued == wait.continued == drain.continued == ()


def test_a_role_that_had_already_stopped_for_its_move_is_not_charged_to_the_failure():
    drain, _, failure = played(design_named("role"), "drain p1", "cancel@1", "fail node:p1@0.01").actions

    assert (drain.restarted, failure.restarted) == (("vm-01",), ("vm-03",))


def test_a_vm_that_was_off_from_the_start_is_reported_when_it_is_started_by_name():
    design = design_named("operated:1873")
    timeline = played(design, "start vm-02")

    assert timeline.start.vm("vm-02").condition == "off"
    assert timeline.actions[0].restarted == ("vm-02",)
    assert ending(design, "move vm-02 p1").startswith("9 of 10 roles are running.")


@pytest.mark.parametrize("action", ["drain p2", "evacuate site-p"])
def test_a_node_whose_vms_wait_for_their_disks_is_not_called_empty(action):
    design = design_named("small-backup-tier")
    timeline = played(design, "fail array:array-p", f"{action}@20")

    assert timeline.actions[1].is_anything_left
    assert str(brief_text(design, lines_of(design, timeline)[1])) != "Nothing to move"


def test_a_wait_during_a_drain_leaves_nothing_behind():
    _, wait = played(SAN, "drain p1", "wait 60@1").actions

    assert not wait.is_anything_left


def test_the_vms_of_a_backup_tier_are_off_as_planned_when_their_site_is_lost():
    (failure,) = played(BACKUP_TIER, "fail site:site-p").actions

    assert failure.planned_off == ("vm-03", "vm-04")


@pytest.mark.parametrize(
    ("design", "lines", "beginning"),
    [
        (
            SAN,
            "wait 60; shutdown vm-01; fail site:site-p",
            "The outage of 3 VMs began at the step “Failure: Primary site”.",
        ),
        (
            design_named("small-backup-tier"),
            "fail site:site-p; fail node:s1",
            "The outage began at the step “Failure: Primary site”.",
        ),
        (
            BACKUP_TIER,
            "planned-failover; fail site:site-s; drain p2; shutdown p1",
            "The outage began at the step “Failure: Secondary site”.",
        ),
    ],
    ids=["others went off before", "others went off with them", "others went off later"],
)
def test_the_ending_counts_the_vms_of_an_outage_only_if_others_went_off_before(design, lines, beginning):
    assert beginning in ending(design, *lines.split("; "))


@pytest.mark.parametrize(("after_s", "is_named"), [(0, False), (1, True)])
def test_the_ending_names_no_cause_if_two_failures_began_at_once(after_s, is_named):
    text = ending(design_named("small-survivor"), "fail site:site-s", f"fail site:site-p@{after_s}")

    assert ("began at the step" in text) is is_named


def test_the_ending_says_what_the_vms_wait_for_while_one_of_two_clusters_runs():
    text = ending(BACKUP_TIER, "drain p1", "fail node:s1", "fail node:p2")

    assert "The servers that could take over are paused or shutting down." in text


def test_the_ending_does_not_repeat_the_request_for_a_failover_that_has_followed():
    failed_over = ("fail site:site-p", "failover", "repair site:site-p", "reverse")

    assert START_THE_REPLICAS in ending(TWO_CLUSTERS, "fail site:site-p")
    assert START_THE_REPLICAS not in ending(TWO_CLUSTERS, *failed_over, "fail node:s1+witness")


def test_a_cancelled_failback_is_made_up_for_once_its_volumes_have_returned():
    design = design_named("storage-replica")
    cancelled = ("fail site:site-p", "repair site:site-p", "failback", "cancel@0.5")

    def unfinished(*lines):
        return [result.action.command for result in unfinished_actions(design, played(design, *lines))]

    assert unfinished(*cancelled) == ["failback"]
    assert unfinished(*cancelled, "fail site:site-s") == []


def test_a_failure_at_the_heartbeat_threshold_of_another_gets_the_regroup():
    timeline = played(design_named("two-clusters:3563"), "fail node:p1", "fail site:site-p@20")

    assert [step.action for step in timeline.steps if step.kind is StepKind.FAILOVER_NEEDED] == [1]


def test_the_end_of_an_earlier_quarantine_belongs_to_the_latest_action():
    *_, earlier, latest = played(design_named("shaky"), "fail link:link-lan", "wait 28800", "wait 28800@1").actions

    assert earlier.busy_us == 0
    assert latest.busy_us == pytest.approx(2 * 3600 * 1e6, rel=0.01)


def test_a_planned_failover_beside_other_actions_is_busy_until_clients_reach_its_last_vm():
    disturbances = ("fail array:array-p@104.513", "fail node:s2@76.728", "repair array:array-p@0")
    timeline = played(design_named("two-clusters:6170"), "planned-failover", "planned-failover", *disturbances)
    way_back = timeline.actions[1]
    reached_us = max(outage.end_us for outage in timeline.ended_outages if outage.action == 1)

    assert way_back.start_us + way_back.busy_us == reached_us < way_back.end_us


@pytest.mark.parametrize(
    ("lines", "down_count"),
    [
        # The arrays are already apart, so the mediator has nothing left to decide.
        (("fail link:link-replication", "fail site:site-p", "fail mediator@3"), 0),
        # Without the witness, S1 and S2 have two of five votes, and cannot restart the four VMs.
        (("fail site:site-p", "fail witness@3"), 4),
        (("fail site:site-p", "fail witness@3", "fail mediator@1"), 0),
    ],
)
def test_a_later_failure_reports_only_the_vms_that_would_have_come_back_without_it(lines, down_count):
    timeline = played(design_named("active-active"), *lines)

    assert len(timeline.still_down) == 4
    assert len(timeline.actions[-1].reported_down) == down_count
