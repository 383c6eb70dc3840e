"""A node's heartbeats are missed from its own failure on, whatever else fails (docs/model/quorum.md)."""

import pytest

from designer.engine.kernel.step_kind import StepKind
from designer.model.era import Era
from designer.planning.blueprint import WitnessPlace
from tests.support.designs import with_settings
from tests.support.film_beats import beats_of
from tests.support.ledger.designs import design_named
from tests.support.operating import played
from tests.support.scripts import with_share
from tests.support.unstretched import single_site

S = 1_000_000


def cluster(era=Era.W2025, primary=2):
    """The threshold is 20 s; in 2016 it is 10 s within a site."""
    return with_share(primary, 2, vms=4, era=era)


def times_s(timeline, kind):
    return [step.time_us / S for step in timeline.steps if step.kind is kind]


def waits(timeline):
    steps = (step for step in timeline.steps if step.kind is StepKind.HEARTBEATS_MISSED)
    return [(step.time_us / S, step.duration_us / S, str(step.text).split("is ")[-1]) for step in steps]


def test_the_loss_of_the_witness_does_not_lengthen_the_outage_of_a_node_failure():
    alone = played(cluster(), "fail node:p1")
    both = played(cluster(), "fail node:p1", "fail witness@15")

    assert waits(both) == [(0, 20, "20.0\u00a0s")]
    assert both.actions[0].outage_us == alone.actions[0].outage_us


@pytest.mark.parametrize("second", ["fail node:s1@15", "fail link:link-lan@15", "fail site:site-p@15"])
def test_the_regroup_begins_at_the_threshold_of_the_first_failure(second):
    assert times_s(played(cluster(), "fail node:p1", second), StepKind.REGROUP) == [20]


def test_a_failure_during_the_regroup_repeats_only_the_regroup():
    timeline = played(cluster(), "fail node:p1", "fail witness@21")

    assert times_s(timeline, StepKind.HEARTBEATS_MISSED) == [0]
    assert times_s(timeline, StepKind.REGROUP) == [20, 21]


def test_a_later_failure_with_a_shorter_threshold_is_noticed_first():
    timeline = played(cluster(Era.W2016, primary=4), "fail link:link-lan", "fail node:p2@5")

    assert waits(timeline) == [(0, 5, "20.0\u00a0s"), (5, 10, "10.0\u00a0s")]


def test_a_node_gets_its_whole_threshold_if_the_earlier_failure_is_repaired_in_time():
    timeline = played(cluster(primary=4), "fail link:link-lan", "fail node:p2@10", "repair link:link-lan@5")

    assert waits(timeline) == [(0, 15, "20.0\u00a0s"), (15, 15, "20.0\u00a0s")]
    assert times_s(timeline, StepKind.REGROUP) == [10 + 20]


def test_the_side_that_was_cut_off_has_missed_the_other_since_the_cut():
    timeline = played(cluster(), "fail link:link-lan", "fail site:site-p@15")

    assert times_s(timeline, StepKind.REGROUP) == [20]


def test_a_clean_shutdown_needs_no_detection_if_the_witness_fails_during_its_regroup():
    timeline = played(cluster(), "shutdown s2", "fail witness@1")

    assert waits(timeline) == []


@pytest.mark.parametrize(
    ("second", "caption"),
    [
        ("fail witness@15", "hear nothing from S1 and S2 for 20\u00a0s"),
        ("repair link:link-lan@15", "S1 and S2 answer again in time"),
    ],
)
def test_the_captions_show_the_whole_wait_and_not_the_part_of_it_before_the_next_action(second, caption):
    design = cluster()
    captions = " ".join(str(beat.title) for beat in beats_of(design, played(design, "fail link:link-lan", second)))

    assert caption in captions
    assert "15" not in captions


def test_no_regroup_follows_while_another_member_still_reaches_the_witness_disk():
    design = single_site(2, vms=1, witness=WitnessPlace.DISK)

    assert times_s(played(design, "fail link:san-p2"), StepKind.REGROUP) == []


def test_a_vm_on_a_pool_is_down_only_once_its_last_node_loses_the_witness_and_stops():
    timeline = played(design_named("shaky"), "fail node:s1", "fail witness")

    [stopped_s] = times_s(timeline, StepKind.QUORUM_LOST)
    assert timeline.end.vm("vm-01").down_since_us == stopped_s * S


def causes_of_regroups(*lines):
    timeline = played(cluster(), *lines)
    return [timeline.actions[step.action].action.command for step in timeline.steps if step.kind is StepKind.REGROUP]


def test_a_repeated_regroup_belongs_to_the_failure_that_cut_the_nodes_off():
    assert causes_of_regroups("fail node:p1", "fail witness@21") == ["fail node:p1"] * 2
    assert causes_of_regroups("fail node:p1", "fail node:s1@21") == ["fail node:p1", "fail node:s1"]


def test_a_witness_that_returns_during_the_regroup_begins_one_of_its_own():
    assert causes_of_regroups("fail witness", "repair witness@1") == ["fail witness", "repair witness"]


def test_the_members_regroup_when_the_witness_fails_even_if_none_reached_it():
    assert causes_of_regroups("fail link:path-p+link:path-s", "fail witness")[-1] == "fail witness"


def test_no_regroup_follows_the_failure_of_a_witness_for_which_a_share_stands_in():
    assert causes_of_regroups("move-witness site-s", "fail site:site-w") == []


@pytest.mark.parametrize(("meanwhile", "regroups"), [((), False), (("fail witness@1",), True)])
def test_heartbeats_that_return_in_time_cause_no_regroup_unless_the_witness_is_gone(meanwhile, regroups):
    assert bool(causes_of_regroups("fail link:link-lan", *meanwhile, "repair link:link-lan@3")) is regroups


def test_heartbeats_that_return_in_time_cause_no_regroup_while_a_share_stands_in():
    lines = ("fail witness", "move-witness site-s", "fail link:link-lan", "repair link:link-lan@3")

    assert causes_of_regroups(*lines) == ["fail witness"]


@pytest.mark.parametrize(("primary", "holder"), [(2, "p1"), (3, None)])
def test_a_node_holds_the_witness_only_while_that_has_a_vote(primary, holder):
    assert played(cluster(primary=primary), "fail witness", "repair witness").end.quorum.witness_holder == holder


LOSS_OF_PRIMARY = ("fail node:p1+node:p2", "repair node:p1+node:p2")
LOSS_OF_SECONDARY = ("fail node:s1+node:s2", "repair node:s1+node:s2")


@pytest.mark.parametrize(
    ("core", "before", "race", "winners"),
    [
        ("site-s", ("fail node:p2", "repair node:p2"), "", ("s1", "s2")),
        ("site-p", LOSS_OF_PRIMARY, "", ("s1", "s2")),
        ("site-p", LOSS_OF_PRIMARY, "+race:site-p", ("p1", "p2")),
        ("site-p", LOSS_OF_PRIMARY + LOSS_OF_SECONDARY, "", ("p1", "p2")),
    ],
)
def test_the_core_group_wins_an_unscripted_race_and_moves_only_when_its_site_has_no_member(core, before, race, winners):
    design = with_settings(cluster(), "quorum", preferred_site=None, core_group_site=core)

    assert played(design, *before, f"fail link:link-lan{race}").end.quorum.active_members == winners


def test_a_crashed_guest_causes_no_regroup_after_a_node_was_quarantined():
    timeline = played(design_named("shaky"), "fail link:link-lan", "fail vm:vm-01")

    assert times_s(timeline, StepKind.REGROUP) == [20]


@pytest.mark.slow
def test_a_forced_cluster_arbitrates_for_the_witness_once_it_has_a_majority_with_it():
    lines = ("vote p1 0", "fail node:p2", "repair quorum:p1", "repair node:p2")
    timeline = played(design_named("backup-tier"), *lines)

    assert StepKind.WITNESS_LOCKED in {timeline.steps[index].kind for index in timeline.actions[-1].steps}


def test_nobody_holds_the_witness_once_a_failure_has_left_an_odd_number_of_nodes():
    assert played(cluster(), "fail node:p1").end.quorum.witness_holder is None


@pytest.mark.slow
def test_the_core_group_moves_again_when_its_new_site_is_lost():
    timeline = played(design_named("crowded"), "fail node:p1", "repair node:p1", "fail node:s1")

    assert timeline.steps[timeline.actions[1].steps.stop - 1].state.quorum.core_site == "site-s"
    assert timeline.end.quorum.core_site is None


@pytest.mark.slow
def test_paused_vms_continue_when_quorum_returns_even_without_automatic_start():
    design = design_named("active-active")
    design = design.evolve(cluster=design.cluster.evolve(auto_start=False))
    timeline = played(design, "fail link:link-lan+witness", "repair link:link-lan@25")

    assert len(times_s(timeline, StepKind.VM_CONTINUED)) == len(design.vms)
    assert times_s(timeline, StepKind.VM_STAYS_OFF) == []


@pytest.mark.slow
def test_a_quarantined_survivor_is_not_said_to_lack_the_data():
    timeline = played(design_named("shaky"), "fail link:link-lan", "fail node:p1")
    (advice,) = (str(step.text) for step in timeline.steps if step.kind is StepKind.ADMINISTRATOR_NEEDED)

    assert "force quorum" in advice
