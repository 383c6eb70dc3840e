"""What one more failure would do during planned work, the lanes that show it, and the way home."""

import json
import re
from functools import cache

import pytest

from designer.assessment.effects import FailureKind
from designer.assets.translations import translator
from designer.base.texts import msg
from designer.base.units import duration_text
from designer.cli.main import main
from designer.comparison.summary.if_this_fails import if_this_fails
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import texts_of
from designer.engine.narration.lines import lines_of
from designer.engine.run import run
from designer.engine.status.ending import ending_of
from designer.engine.status.run_status import status_of
from designer.film.film import Film
from designer.film.if_fails.cards import outlook_cards, protection_level
from designer.film.if_fails.outlook import Lookout
from designer.film.joint.courses import joint_courses
from designer.film.joint.events import joint_generated, joint_scenario
from designer.film.joint.protection import with_protection
from designer.film.lanes import AS_DESIGNED, ProtectionLevel, protection_lane, vm_lane
from designer.film.next_action import next_action
from designer.film.status_rows import status_rows
from designer.infrastructure.storage.failover_table import CopyAge
from designer.model.scenario import Action, ActionKind, Addition, Scenario, ScenarioName
from designer.persistence.files import save
from designer.report.fonts.ruler import FallbackRuler
from designer.runbook.scenarios.generate import play_scenario
from tests.support.ledger.designs import design_named
from tests.support.ledger.stories import sequence
from tests.support.shipped import sample_project
from tests.support.unstretched import replicated

MINUTE_US = 60 * 10**6


@cache
def variant(design_id):
    return sample_project("three-variants").design(design_id)


def outlook_after(design_id, *lines):
    return Lookout(variant(design_id)).after(sequence(*lines).sequence)


def cards_after(design, *lines):
    lookout = Lookout(design)
    cards = outlook_cards(lookout, lookout.after(sequence(*lines).sequence))
    return [(str(card.text), str(card.note or "")) for card in cards]


def patch_night_with(action, node_id, **place):
    addition = Addition(action=action, step=Action(kind=ActionKind.SHUTDOWN, target=node_id), **place)
    return Scenario(
        id="x", name="x", design="two-plus-one", from_runbook=ScenarioName.PATCH_NIGHT, additions=(addition,)
    )


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("design_id", "lines", "reduced"),
    [
        # No other node of its site can carry a node's I/O if that loses its link to the array.
        ("one-plus-one", ["drain s1"], {"node", "site", "link", "array"}),
        ("two-plus-one", ["drain p2", "shutdown p2"], {"link"}),
        ("two-plus-one", ["drain p2"], set()),
        # Three nodes have the three votes, so the witness has none, and the site with one node has no majority.
        ("two-plus-two", ["drain p1", "shutdown p1"], {"site", "link"}),
        ("two-plus-one", ["fail witness"], {"node", "site"}),  # only P1 and S1 vote
    ],
)
def test_protection_is_reduced_against_the_failures_that_now_end_worse(design_id, lines, reduced):
    assert set(outlook_after(design_id, *lines).reduced_kinds) == reduced


@pytest.mark.parametrize("fault", ["switch:switch-p-a", "link:link-lan"])
def test_one_of_two_networks_down_reduces_protection_against_a_link(fault):
    outlook = outlook_after("two-plus-two", "migrate vm-01 s1", "migrate vm-02 s2", f"fail {fault}")

    assert FailureKind.LINK in outlook.reduced_kinds
    assert "switch:switch-p-b" in {result.event for result in outlook.worse}


@pytest.mark.parametrize("line", ["migrate vm-01 s1", "migrate vm-01 p2", "drain p1"])
def test_a_migrated_vm_or_a_fuller_node_does_not_reduce_protection(line):
    design = sample_project("article").design("two-plus-one")

    assert not Lookout(design).after(sequence(line).sequence).worse


def test_many_vms_behind_a_single_link_reduce_protection():
    design = sample_project("article").design("two-plus-one")
    actions = sequence("migrate vm-01 s1", "migrate vm-02 s1", "migrate vm-03 s1").sequence

    assert Lookout(design).after(actions).reduced_kinds == (FailureKind.LINK,)


def test_a_failure_is_not_charged_with_the_changes_that_the_recovery_loses_anyway():
    """Resuming Praha discards Kolín's last writes. A repair of the LAN would save them, as long as Kolín stands."""
    node, site, link, _ = cards_after(variant("two-plus-one"), "evacuate site-p", "fail link:link-lan+link:link-lan-b")

    assert node == ("Manual restart", "P1")  # Praha loses its vote, so quorum must be forced
    assert site == ("Manual failover", "Kolín: recent data is lost")
    assert "lost" not in link[1]


def test_the_card_of_the_links_shows_a_hosts_link_to_its_array_as_design_does():
    design = sample_project("article").design("two-plus-one")
    lookout = Lookout(design)
    designed = lookout.designed

    _, _, card, _ = outlook_cards(lookout, designed)

    assert card.event == if_this_fails(design)[2].event == "link:san-p1"


def test_a_copy_that_is_updated_before_it_takes_over_loses_nothing():
    design, scenario = sample_project("article").design("two-plus-one"), sequence("fail site:site-p")
    for _ in ("force quorum", "promote", "repair"):
        scenario = next_action(design, scenario, run(design, scenario)).scenario

    node, site, *_ = cards_after(design, *(action.command for action in scenario.sequence))

    assert node == ("VMs restart at other site", "S1")
    assert site == ("Manual failover", "Secondary site: recent data is lost")


@pytest.mark.slow
def test_redirected_io_is_an_impact():
    design = next(design for design in sample_project("active-active").designs if design.label == "3+3")

    _, _, link, _ = cards_after(design, "fail array:array-p")

    assert link == ("No restart", "redirected I/O, which is slower")


def test_the_last_copy_of_vms_that_are_shut_down_is_data_too():
    *_, array = cards_after(design_named("san"), *(f"shutdown {vm.id}" for vm in design_named("san").vms))

    assert array[0] == "Data loss"


def test_an_outage_is_not_drawn_under_the_harmless_line_that_shares_its_instant():
    timeline = run(variant("two-plus-one"), sequence("fail link:link-lan", "fail node:p1"))
    harmless, failure = timeline.actions

    first, second, _ = vm_lane(timeline)

    assert harmless.start_us == failure.start_us
    assert (first.role, second.role, second.step) == (Role.ONLINE, Role.FAILED, failure.steps.start)


def test_the_lane_gives_the_longest_outage_of_vms_that_go_one_after_another():
    timeline = run(replicated(vms=20), sequence("planned-failover"))

    (part,) = (part for part in vm_lane(timeline) if part.role is not Role.ONLINE)

    assert timeline.total_us > 2 * timeline.actions[0].outage_us
    assert str(part.text).endswith(str(duration_text(timeline.actions[0].outage_us)))


def test_what_is_down_or_off_is_not_failed_again():
    events = {result.event for result in outlook_after("two-plus-two", "shutdown site-s", "fail node:p2").results}

    assert {"node:p1", "site:site-p", "array:array-p"} <= events
    assert events.isdisjoint({"node:p2", "node:s1", "node:s2", "site:site-s", "array:array-s"})


def test_a_vm_that_was_shut_down_by_hand_is_not_counted():
    outlook = outlook_after("one-plus-one", "shutdown vm-01", "shutdown s1")

    assert outlook.worst(FailureKind.NODE).down_count == 9


def test_a_failure_that_keeps_the_administrator_from_helping_is_told_apart_from_one_that_changes_nothing():
    design = sample_project("article").design("two-plus-one")

    node, _, link, _ = cards_after(design, "fail site:site-p")

    assert node == ("6 VMs stay off", "S1")
    assert link == ("6 VMs stay off", "SAN link S1 – CLARiiON S")
    assert cards_after(design, "fail site:site-p", "fail node:s1")[2] == ("No further impact", "")


def test_a_restore_is_named_where_the_last_copy_goes():
    *_, array = cards_after(variant("two-plus-one"), "fail array:array-s")

    assert array == ("Restore from backup", "Array P: 10 VMs stay off")


@pytest.mark.slow
def test_patch_night_leaves_only_the_smallest_variant_one_node_away_from_an_outage():
    designs = sample_project("three-variants").designs
    courses = joint_courses(designs, joint_generated(ScenarioName.PATCH_NIGHT), play=play_scenario)

    lanes = {course.design.label: course.protection for course in with_protection(courses).courses}

    assert [label for label, lane in lanes.items() if any(part.role is Role.FAILED for part in lane)] == ["1+1"]
    assert {lane[-1].role for lane in lanes.values()} == {Role.ONLINE}


def test_the_lane_of_the_vms_shows_a_planned_outage_from_a_failure_and_ignores_a_blackout():
    timeline = run(variant("two-plus-one"), sequence("drain p2", "shutdown vm-01", "start vm-01", "fail node:p1"))
    _, shutdown, start, failure = timeline.actions

    assert [(part.time_us, part.role) for part in vm_lane(timeline)] == [
        (0, Role.ONLINE),
        (shutdown.start_us, Role.PENDING),
        (start.end_us, Role.ONLINE),
        (start.end_us, Role.FAILED),  # the failure follows at once, in the next step
        (failure.start_us + failure.outage_us, Role.ONLINE),
    ]


def test_all_variants_show_the_vm_that_moves():
    designs = sample_project("three-variants").designs

    courses = joint_courses(designs, joint_scenario(designs, sequence("migrate vm-01 s1")))

    assert {str(course.doing(10**6)) for course in courses.courses} == {"erp-db moves from P1 to S1"}
    assert all(0 < course.journey.pause_us < course.journey.arrival_us for course in courses.courses)


# Additions to a scenario from the runbook


@pytest.mark.slow
def test_each_variant_plays_its_own_patch_night_with_the_addition():
    designs = sample_project("three-variants").designs
    scenario = patch_night_with(Action(kind=ActionKind.FAIL, target="link:link-lan"), "p1", in_wait_ms=120_000)

    courses = joint_courses(designs, joint_scenario(designs, scenario), play=play_scenario).courses

    for course in courses:
        starts_us = {line.result.action.command: line.result.start_us for line in course.lines}
        assert starts_us["fail link:link-lan"] - starts_us["wait 2min"] == 2 * MINUTE_US
        assert {f"drain {node.id}" for node in course.design.nodes} <= starts_us.keys()
        assert not course.is_spared


@pytest.mark.slow
def test_a_variant_without_the_step_is_not_comparable():
    designs = sample_project("three-variants").designs
    scenario = patch_night_with(Action(kind=ActionKind.FAIL, target="witness"), "p2")

    courses = joint_courses(designs, joint_scenario(designs, scenario), play=play_scenario).courses

    assert [course.is_spared for course in courses] == [True, False, False]


def test_no_further_node_is_switched_off_while_an_added_failure_keeps_vms_down():
    scenario = patch_night_with(Action(kind=ActionKind.FAIL, target="array:array-p+array:array-s"), "p1")

    stopped = play_scenario(variant("two-plus-one"), scenario)

    assert [action.target for action in stopped.scenario.sequence if action.kind is ActionKind.SHUTDOWN] == ["p1"]
    assert "VMs are down, so the work on P2 is called off." in map(str, stopped.notes)


# The suggestion


def suggested(design_id, *lines):
    scenario = sequence(*lines)
    found = next_action(variant(design_id), scenario, run(variant(design_id), scenario))
    return [action.command for action in found.actions]


def test_the_suggestion_leads_back_to_the_design():
    assert suggested("two-plus-one", "drain p1", "fail node:p2", "repair node:p2") == ["resume p1"]


def test_the_volumes_of_moved_vms_follow_at_once():
    design = variant("two-plus-one")
    vms = {vm.luns: vm for vm in design.vms}.values()

    commands = suggested("two-plus-one", *(f"migrate {vm.id} s1" for vm in vms))

    assert sorted(commands) == sorted(f"move-volume {vm.luns[0]} s1" for vm in vms)
    assert len(commands) > 1


def test_an_outdated_copy_is_not_suggested_while_the_current_one_is_intact():
    lines = "evacuate site-p", "shutdown site-p", "wait 7200", "fail node:s1", "start site-p"

    assert suggested("two-plus-one", *lines) == ["repair node:s1"]


# The command line


@pytest.mark.slow
def test_if_fails_lists_every_part_that_can_still_fail_after_each_action(tmp_path, capsys):
    path = tmp_path / "three.geocluster"
    save(sample_project("three-variants"), path)
    actions = ["--do", "drain s1", "--do", "shutdown s1", "--do", "start s1", "--do", "resume s1"]

    main(["simulate", str(path), "--design", "one-plus-one", *actions, "--if-fails", "--json"])

    results = json.loads(capsys.readouterr().out)["actions"]
    assert [result["protection"] for result in results] == ["reduced", "reduced", "reduced", "as-designed"]
    assert {"event": "node:p1", "recovery": "manual", "vms_down": 0} in results[0]["if_fails"]
    assert {"event": "node:p1", "recovery": "impossible", "vms_down": 10} in results[1]["if_fails"]
    assert {answer["event"].partition(":")[0] for answer in results[1]["if_fails"]} == {"node", "site", "link", "array"}
    assert "node:s1" not in {answer["event"] for answer in results[1]["if_fails"]}


def test_a_copy_that_only_paused_nodes_reach_is_a_manual_failover_and_resuming_them_is_no_refused_move():
    design, lines = variant("two-plus-one"), ("evacuate site-p", "fail array:array-s")
    scenario = sequence(*lines)

    suggested = next_action(design, scenario, run(design, scenario))
    resumed = run(design, suggested.scenario)

    assert cards_after(design, lines[0])[3] == ("Manual failover", "Array S")
    assert str(suggested.label) == "Resume Praha"
    assert not resumed.still_down
    assert not resumed.actions[-1].stayed


def test_the_loss_of_the_last_copy_is_reported_although_the_vms_are_down_already():
    design, lines = variant("two-plus-one"), ["fail array:array-p", "fail node:s1"]
    end = run(design, sequence(*lines, "fail array:array-s")).end

    vms, *_, loss = status_rows(design, end, status_of(design, end))

    assert cards_after(design, *lines)[3] == ("Restore from backup", "Array S: 10 VMs stay off")
    assert (vms.role, str(loss.value)) == (Role.FAILED, "no working copy")


def test_replicas_that_wait_for_their_resynchronization_reduce_protection():
    design = design_named("backup-tier")
    actions = sequence("fail site:site-p", "wait 28800", "repair site:site-p").sequence

    assert FailureKind.SITE in Lookout(design).after(actions).reduced_kinds


def test_vms_that_wait_for_their_restore_are_no_planned_interruption():
    timeline = run(design_named("backup-tier"), sequence("fail site:site-p", "failover"))

    assert [str(part.text).partition(",")[0] for part in vm_lane(timeline)] == ["outage", "backup tiers off"]


@pytest.mark.parametrize("lines", [["fail witness"], ["fail node:p1"], ["drain p1", "fail node:p2", "repair node:p2"]])
def test_every_frame_has_one_count_of_the_votes(lines):
    design = variant("two-plus-two")
    timeline = run(design, sequence(*lines))
    film = Film(design, timeline, FallbackRuler(), translator("en"))

    for cue in (*map(film.step_cue, range(len(timeline.steps))), film.cue_at(film.length_s)):
        scene = film.frame(cue)
        texts = [text.text for item in scene.items for text, _ in texts_of(item.marks)]
        assert len({found[1] for text in texts if (found := re.match(r"(\d+ of \d+) vote", text))}) <= 1, texts


def test_a_witness_that_the_last_site_depends_on_shows_on_the_card_of_the_links():
    lines = "evacuate site-p", "shutdown site-p"

    label, _ = cards_after(variant("two-plus-one"), *lines)[2]

    assert label in {"Manual restart", "Outage"}
    assert {"link", "arbiter"} <= set(outlook_after("two-plus-one", *lines).reduced_kinds)


@pytest.mark.slow
@pytest.mark.parametrize("is_earlier_known", [True, False])
def test_protection_returns_when_the_copy_ends_whatever_begins_meanwhile(is_earlier_known):
    design = variant("two-plus-one")
    lines = "fail link:link-replication", "wait 7200", "repair link:link-replication", "fail witness@1"
    timeline = run(design, sequence(*lines))
    reduced = ProtectionLevel(Role.PENDING, msg("Protection"), 2)
    known = {0: reduced, 1: reduced} if is_earlier_known else {}

    lane = protection_lane(lines_of(design, timeline), known | {2: AS_DESIGNED, 3: AS_DESIGNED})

    behind = (step for step in timeline.steps if any(pair.copy is not CopyAge.EQUAL for pair in step.state.pairs))
    assert [part.role is Role.ONLINE for part in lane] == [False, True]
    assert lane[1].time_us >= max(step.time_us for step in behind) > timeline.actions[3].start_us


@pytest.mark.slow
def test_an_outdated_copy_never_reads_as_no_loss_although_no_time_has_passed():
    design = variant("two-plus-one")
    scenario = sequence("fail link:link-replication", "fail site:site-p")
    timeline = run(design, next_action(design, scenario, run(design, scenario)).scenario)
    status = status_of(design, timeline.end)

    loss = status_rows(design, timeline.end, status)[-1]

    assert (str(loss.value), loss.role, status.lost_us) == ("since replication stopped", Role.FAILED, 0)
    assert "Changes since replication stopped are lost" in str(ending_of(design, timeline).detail)
    assert status_of(design, run(design, sequence("fail site:site-p")).end).outdated_copy is None


def test_nothing_is_protected_while_the_only_site_is_down():
    design = design_named("san")
    lookout = Lookout(design)

    node, site = (
        protection_level(design, lookout.after(sequence(line).sequence))
        for line in ("fail node:p1", "fail site:site-p")
    )

    assert "reduced" not in str(site.text)
    assert site.gravity > node.gravity


@pytest.mark.slow
def test_protection_is_red_while_the_vms_are_down():
    outlook = outlook_after("two-plus-two", "fail link:link-replication", "fail site:site-p")

    assert protection_level(variant("two-plus-two"), outlook).role is Role.FAILED


def test_the_side_that_lost_a_split_can_be_promoted_once_the_winner_is_lost():
    design = variant("two-plus-one")
    lines = ("evacuate site-p", "fail link:link-lan+link:link-lan-b", "resume site-p")
    scenario = sequence(*lines, "fail site:site-p", "repair quorum:s1")

    suggested = next_action(design, scenario, run(design, scenario))

    assert cards_after(design, *lines)[1][0] == "Manual failover"
    assert str(suggested.label) == "Promote the replicas on Array S"
    assert not run(design, suggested.scenario).still_down
