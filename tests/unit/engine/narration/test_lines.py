"""The short result of a line, and the ending beside it."""

import re

import pytest

from designer.engine.narration.lines import Harm, brief_text, lines_of
from designer.engine.status.ending import ending_of
from designer.film.clocks import clock_readings
from tests.support.operating import played
from tests.support.shipped import sample_project

pytestmark = pytest.mark.slow


def variant(design_id):
    """Of the sample's 120 VMs, 40 rely on backup and have their disks at the primary site alone."""
    return sample_project("stretch-or-replicate").design(design_id)


def briefs(design, *actions):
    return [str(brief_text(design, line)) for line in lines_of(design, played(design, *actions))]


def test_an_evacuation_counts_what_moved_and_what_stayed():
    assert briefs(variant("three-plus-three"), "evacuate site-p") == ["Moved 40 VMs; 40 VMs could not move"]


def test_a_repair_is_not_blamed_for_the_outage_that_it_ends():
    *_, repair = briefs(variant("three-plus-three"), "fail site:site-p", "wait 28800", "repair site:site-p")

    assert repair == "40 VMs back after 8.1\N{NO-BREAK SPACE}h off as planned"


def test_a_failure_that_leaves_vms_down_also_counts_those_that_restarted():
    design = next(design for design in sample_project("stretch-or-replicate").designs if design.replica)

    *_, failure = briefs(design, "fail site:site-p", "failover", "fail node:s1")

    assert failure.startswith("5 VMs still down; 35 VMs back after an outage of up to ")


@pytest.mark.parametrize(
    ("line", "title"),
    [
        ("fail link:link-lan+race:site-s", "Failure: LAN A link, and Kolín wins the race for the witness"),
        (
            "fail race:site-s+node:p1+node:p2",
            "Failure: server P1 and server P2 together, and Kolín wins the race for the witness",
        ),
        ("fail race:site-s", "Kolín wins the race for the witness"),
        ("repair link:link-lan+race:site-s", "Repair: LAN A link"),
        ("fail link:san-p1", "Failure: SAN link P1 – Array P"),
        ("repair pair:lun-01+pair:lun-02+pair:lun-03", "Resynchronize 3 volumes"),
    ],
)
def test_a_title_has_plain_names(line, title):
    design = sample_project("three-variants").design("two-plus-one")

    assert str(lines_of(design, played(design, line))[0].title) == title


def test_the_ending_counts_the_vms_that_rely_on_backup_among_those_down():
    design = variant("three-plus-zero")

    title, _ = ending_of(design, played(design, "fail site:site-p"))

    assert str(title) == "All VMs are down"


def test_a_shortage_of_memory_names_the_nodes_that_cannot_run_the_vm_at_all():
    timeline = played(variant("three-plus-three"), "fail node:p1", "fail node:p2")

    step = next(step for step in timeline.steps if "stays off" in str(step.text))

    assert "no server that can run it" in str(step.text)
    assert "S1, S2, and S3" in str(step.why)


def test_an_outage_belongs_to_the_line_at_whose_last_instant_it_began():
    design = sample_project("article").design("two-plus-one")

    _, detail = ending_of(design, played(design, "evacuate site-p", "shutdown site-p", "start site-p"))

    assert "began at the step “Shut down the primary site”" in str(detail)


def test_a_blackout_is_not_called_the_longest_outage_while_every_vm_is_down():
    design = sample_project("article").design("two-plus-one")
    timeline = played(design, "migrate vm-01 s1", "fail site:site-p")

    _, detail = ending_of(design, timeline)
    _, downtime = clock_readings(timeline, len(timeline.steps) - 1, timeline.total_us)

    assert "Longest outage" not in str(detail)
    assert downtime.time_us == timeline.total_us - timeline.actions[1].start_us


def test_a_line_reports_a_vm_that_pauses_while_the_others_restart():
    design = sample_project("three-variants").design("two-plus-one")

    _, failure = briefs(design, "migrate vm-01 s1", "fail site:site-p")

    assert failure.startswith("Outage of 9 VMs")
    assert "other VMs pause" in failure


def test_a_line_counts_as_down_only_the_vms_that_should_run():
    assert briefs(variant("three-plus-two"), "fail site:site-p") == ["80 VMs still down; 40 VMs off as planned"]


def test_a_failback_says_that_it_had_nothing_to_move():
    assert briefs(variant("three-plus-three"), "failback") == ["Nothing to move"]


def test_the_downtime_clock_leaves_out_the_vms_that_were_off_as_planned():
    timeline = played(variant("three-plus-three"), "fail site:site-p", "wait 28800", "repair site:site-p", "failback")

    _, downtime = clock_readings(timeline, len(timeline.steps) - 1, timeline.total_us)

    assert 60_000_000 < downtime.time_us < 300_000_000
    assert timeline.blackout_us > 28_800_000_000


def test_the_ending_says_when_the_replicas_of_crashed_vms_are_resynchronized():
    design = variant("three-plus-two")

    _, detail = ending_of(design, played(design, "fail site:site-p", "wait 600", "repair site:site-p"))

    assert "The replicas of 80 VMs stay out of date until they are resynchronized during off-peak hours." in str(detail)


def test_a_move_that_a_failure_cuts_short_leaves_the_outage_to_that_failure():
    design = sample_project("three-variants").design("two-plus-one")

    move, failure = lines_of(design, played(design, "evacuate site-p", "fail link:link-lan+link:link-lan-b@120"))

    assert re.fullmatch(r"Moved \d+ VMs; \d+ VMs could not move; cut short after 2\smin", str(brief_text(design, move)))
    assert (move.harm, str(brief_text(design, failure))) == (Harm.UNFINISHED, "10 VMs still down")


def test_a_repair_counts_the_saved_vms_among_those_that_are_back():
    design = sample_project("stretch-or-replicate").designs[1]

    *_, failure, repair = lines_of(design, played(design, "fail node:p1", "fail node:p2", "repair node:p1+node:p2"))

    assert len(repair.result.restarted) < len(failure.result.vms_down)
    assert str(brief_text(design, repair)).startswith(f"{len(failure.result.vms_down)} VMs back")
