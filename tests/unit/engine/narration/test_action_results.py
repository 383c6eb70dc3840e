"""A result describes its own action: when that was cut short, what it moved, and which VMs it left down."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.engine.narration.lines import Harm, brief_text, lines_of
from designer.engine.narration.results import result_text
from designer.engine.status.unfinished import unfinished_actions
from designer.report.sections.story.scenario_texts import duration_cell
from tests.support.ledger.designs import design_named
from tests.support.operating import played

pytestmark = pytest.mark.every_case

SECOND_US = 1_000_000
OUTDATED_REPLICA = ("fail link:link-replication", "wait 3600", "repair link:link-replication")
FAILED_OVER = ("fail site:site-p", "failover", "repair site:site-p")


def narrated(name, *lines):
    """Return each action's result in words."""
    design = design_named(name)
    return [str(result_text(design, result)).replace("\u00a0", " ") for result in played(design, *lines).actions]


@pytest.mark.parametrize(
    ("name", "lines", "after_s"),
    [
        ("article", ("migrate vm-01 s1", "fail link:link-replication"), 180),
        ("article", ("migrate vm-01 s1", "fail link:link-lan"), 180),
        ("article", ("migrate vm-01 s1", "fail node:s1"), 180),
        ("article", ("migrate vm-01 s1", "fail node:p1"), 180),
        ("article", ("migrate vm-01 s1", "cancel"), 180),
        ("article", ("drain p1", "cancel"), 20),
        ("article", ("shutdown vm-01", "start vm-01", "fail node:p1"), 30),
        ("article", (*OUTDATED_REPLICA, "repair pair:lun-01", "fail link:link-replication"), 1),
        ("hyper-v-replica", ("fail site:site-p", "failover", "fail site:site-s"), 100),
        ("hyper-v-replica", (*FAILED_OVER, "reverse", "fail site:site-p"), 100),
    ],
)
def test_an_action_is_cut_short_when_the_next_one_breaks_its_work_off(name, lines, after_s):
    *earlier, last = lines

    result = played(design_named(name), *earlier, f"{last}@{after_s}").actions[-2]

    assert (result.is_cut_short, result.busy_us) == (True, after_s * SECOND_US)


def test_every_text_gives_the_real_time_of_a_cancelled_migration():
    design = design_named("article")
    line = lines_of(design, played(design, "migrate vm-01 s1", "fail link:link-replication@180"))[0]

    texts = [str(text) for text in (result_text(design, line.result), brief_text(design, line))]

    assert all("ut short after 3\u00a0min" in text for text in texts)
    assert str(duration_cell(line).text) == "3\u00a0min"
    assert not any(".." in text or "Partitioned" in text for text in texts)


def test_a_drain_that_goes_on_after_one_cancelled_move_is_not_cut_short():
    drain = played(design_named("article"), "drain p1", "cancel vm-01@20").actions[0]

    assert (drain.stayed, len(drain.moved), drain.is_cut_short) == (("vm-01",), 2, False)


def test_a_drain_reports_the_moves_that_a_resume_has_called_off():
    drain = played(design_named("article"), "drain p1", "resume p1@5").actions[0]

    assert (drain.moved, drain.stayed) == (("vm-01",), ("vm-03", "vm-05"))


def first_reached_s(design):
    steps = played(design, "planned-failover").steps
    return next(step.time_us for step in steps if step.state.vm("vm-01").outage_us) / SECOND_US


def test_a_planned_failover_has_moved_only_the_vms_that_clients_have_reached():
    design = design_named("hyper-v-replica")

    timeline = played(design, "planned-failover", f"fail site:site-s@{first_reached_s(design) + 1}")

    planned = timeline.actions[0]
    assert (planned.moved, planned.stayed, planned.is_cut_short) == (("vm-01",), ("vm-02", "vm-03", "vm-04"), True)
    (needed,) = (step for step in timeline.steps if step.kind is StepKind.FAILOVER_NEEDED)
    assert dict(needed.text.params)["n"] == 4


def test_a_failover_at_once_also_takes_the_vms_that_crashed_on_their_way():
    design = design_named("hyper-v-replica")

    timeline = played(design, "planned-failover", f"fail site:site-s@{first_reached_s(design) + 1}", "failover@1")

    assert timeline.still_down == ()


def test_a_vm_that_the_receiving_cluster_restarts_has_moved():
    planned = played(design_named("hyper-v-replica"), "planned-failover", "fail node:s1@200").actions[0]

    assert (len(planned.moved), planned.stayed, planned.is_cut_short) == (4, (), False)


def test_the_ending_forgets_a_failed_planned_failover_once_its_vms_serve_from_the_other_site():
    design = design_named("hyper-v-replica")
    lines = "planned-failover", f"fail array:array-s@{first_reached_s(design) + 1}"

    failed, repaired = played(design, *lines), played(design, *lines, "repair array:array-s")

    assert [len(list(unfinished_actions(design, timeline))) for timeline in (failed, repaired)] == [1, 0]


def test_a_failure_that_spoils_a_failover_reports_which_vms_stay_down():
    _, failover, failure = played(design_named("backup-tier"), "fail site:site-p", "failover", "fail node:s1@1").actions

    assert (failover.is_cut_short, failure.reported_down) == (True, ("vm-01", "vm-02"))


def test_only_its_own_line_reports_a_shutdown():
    shutdown, *others = narrated("iscsi", "shutdown vm-01", "fail array:array-s", "failback", "wait 60")

    assert "Shut down as planned" in shutdown
    assert others == ["No outage."] * 3


@pytest.mark.parametrize("name", ["article", "small-backup-tier"])
def test_a_line_does_not_report_vms_that_were_off_before_it(name):
    design = design_named(name)
    timeline = played(design, "fail site:site-p", "fail link:link-lan")

    line = lines_of(design, timeline)[1]

    assert timeline.still_down
    assert (line.result.own_down, line.result.outage_us, line.harm) == ((), 0, Harm.NONE)
    assert str(result_text(design, line.result)).endswith("No further outage.")


def test_a_wait_and_a_recovery_report_which_vms_stay_down():
    timeline = played(design_named("article"), "fail site:site-p", "wait 60", "repair quorum:s1")

    assert [len(result.reported_down) for result in timeline.actions] == [6, 6, 6]


@pytest.mark.parametrize(
    ("failure", "action", "node"),
    [
        ("node:s1", "drain s1", "S1"),
        ("node:s1", "migrate vm-01 s1", "S1"),
        ("node:s1", "shutdown s1", "S1"),
        ("node:s1", "evacuate site-p", "S1"),
        ("site:site-s", "evacuate site-s", "S1"),
        ("node:s1", "vote p1 0", "S1"),
        ("node:p1", "migrate vm-01 p2", "P1"),
        ("node:p1", "shutdown vm-01", "P1"),
        ("node:p1", "start vm-01", "P1"),
    ],
)
def test_before_the_heartbeat_threshold_a_refusal_knows_only_that_a_node_does_not_answer(failure, action, node):
    assert narrated("article", f"fail {failure}", f"{action}@2")[1] == f"Refused: {node} does not answer."


def test_after_the_regroup_the_node_is_no_member():
    assert "not currently a cluster member" in narrated("article", "fail node:s1", "drain s1")[1]
