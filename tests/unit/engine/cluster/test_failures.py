"""Failures without a movement: times of the published model, counted by hand, and what the cluster does."""

import pytest

from designer.engine.kernel.timeline import RunOutcome
from designer.model.era import Era
from designer.model.policy import FailoverPolicy
from tests.support.designs import with_settings
from tests.support.scripts import changes, design, fails, in_phase, ran, repairs, running_on, with_share


@pytest.mark.parametrize(
    ("of", "target", "seconds"),
    [
        (design(2, 1, vms=1), "node:p1", 73),
        (with_share(2, 2, vms=1), "nodes:site-p", 85),
        (with_share(2, 2, vms=1), "site:site-p", 95),
        (with_share(1, 1, vms=1), "node:p1", 85),
        (design(2, 1, vms=1), "array:array-p", 206),
        (design(2, 1, vms=1), "fabric:site-p", 196),
        (design(2, 1, vms=1, era=Era.W2019), "node:p1", 20 + 2 + 240 + 66),
    ],
)
def test_a_single_vm_is_back_after_the_time_of_the_model(of, target, seconds):
    timeline = ran(of, None, fails(target))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert timeline.blackout_us == seconds * 1_000_000


@pytest.mark.parametrize("back", ["link:link-replication", "site:site-p"])
@pytest.mark.parametrize("after_s", [10, 28])
def test_a_take_over_goes_on_when_the_other_array_is_back_in_the_middle_of_it(back, after_s):
    """From 9 s to 29 s the copy is being made writable; what began without the other array ends so."""
    lost = "site:site-p" if back == "site:site-p" else "node:p1+link:link-replication"
    timeline = ran(with_share(1, 1, vms=1), None, fails(lost), repairs(back, after_s))

    pair = timeline.end.pair("lun-01")
    assert running_on(timeline) == {"vm-01": "s1"}
    assert (pair.state.value, pair.writable) == ("Failed Over", "array-s")
    assert timeline.blackout_us == 95_000_000


def test_further_groups_wait_for_the_storage_and_boots_come_in_waves():
    timeline = ran(design(2, 1, vms=20), None, fails("node:p1"))

    assert timeline.blackout_us == (73 + 9 * 1 + 1 * 30) * 1_000_000


@pytest.mark.parametrize("meanwhile", ["node:p1", "vm:vm-02", "array:array-s"])
def test_what_changes_no_heartbeat_does_not_hold_up_the_answer_to_a_dead_node(meanwhile):
    timeline = ran(design(), None, fails("node:p1"), fails(meanwhile, 3))

    assert in_phase(timeline, "regroup")[0].time_us == 5_000_000


def test_two_plus_one_does_not_take_over_when_the_primary_site_dies():
    timeline = ran(design(), None, fails("site:site-p"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert running_on(timeline) == {}
    assert timeline.end.quorum.active_members == ()
    assert [step.subject for step in in_phase(timeline, "manual")] == ["cluster"]


def test_with_a_share_and_one_vote_less_it_does():
    timeline = ran(with_share(2, 1, no_votes=("p2",)), None, fails("site:site-p"))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert set(running_on(timeline).values()) == {"s1"}
    assert timeline.end.quorum.witness_holder == "s1"
    assert timeline.end.pair("lun-01").state.value == "Failed Over"


def test_the_idle_node_of_one_plus_one_takes_the_running_one_with_it():
    timeline = ran(design(1, 1), None, fails("node:s1"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert changes(timeline, "vm-01") == ["failed"]


def test_a_cut_lan_without_majority_stops_both_sides():
    assert ran(design(2, 2), None, fails("link:link-lan")).outcome is RunOutcome.STOPPED
    assert ran(design(2, 1), None, fails("link:link-lan")).outcome is RunOutcome.UNAFFECTED


def test_a_race_is_narrated_with_both_branches():
    timeline = ran(with_share(2, 2), None, fails("link:link-lan"))

    step = next(step for step in in_phase(timeline, "arbitrate") if step.duration_us)
    assert timeline.outcome is RunOutcome.UNAFFECTED
    assert "S1 and S2" in str(step.otherwise)
    assert timeline.end.quorum.rivals == (("p1", "p2"), ("s1", "s2"))


def test_when_the_other_side_wins_the_race_the_old_side_is_reported_as_split():
    other = with_settings(with_share(2, 2), "quorum", core_group_site="site-s")

    timeline = ran(other, None, fails("link:link-lan+link:link-replication"))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert set(running_on(timeline).values()) <= {"s1", "s2"}
    assert timeline.end.pair("lun-01").state.value == "Split"
    assert timeline.end.pair("lun-01").arrays_writable == ("array-p", "array-s")


def test_a_rolling_disaster_is_left_to_a_person():
    timeline = ran(with_share(2, 2), None, fails("link:link-replication>site:site-p"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert timeline.end.pair("lun-01").state.value == "Suspended"
    assert {vm.waits_for.value for vm in timeline.end.vms} == {"person"}


def test_under_the_restrict_policy_a_person_moves_between_the_sites():
    timeline = ran(with_share(2, 2, policy=FailoverPolicy.RESTRICT), None, fails("site:site-p"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert {vm.waits_for.value for vm in timeline.end.vms} == {"person"}


def test_a_vm_that_does_not_fit_stays_off_and_says_why():
    timeline = ran(design(2, 1, vms=4, node_memory_mib=13_000, secondary_memory_mib=4096), None, fails("node:p1"))

    assert timeline.outcome is RunOutcome.STOPPED
    assert [vm.waits_for.value for vm in timeline.end.vms if vm.waits_for] == ["memory", "memory"]


def test_a_replication_cut_leaves_the_vms_running_and_the_pair_old():
    timeline = ran(design(), None, fails("link:link-replication"))

    assert timeline.outcome is RunOutcome.UNAFFECTED
    assert changes(timeline, "lun-01") == ["Partitioned", "Suspended"]


def test_storage_that_comes_back_before_the_time_out_is_a_pause():
    timeline = ran(design(), None, fails("fabric:site-p"), repairs("fabric:site-p", 30))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert timeline.blackout_us == 30_000_000
    assert not any(vm.restarted for vm in timeline.end.vms)


def test_nodes_that_return_form_the_cluster_again():
    timeline = ran(design(), None, fails("site:site-p"), repairs("site:site-p", 600))

    assert timeline.outcome is RunOutcome.RECOVERED
    assert timeline.end.quorum.active_members == ("p1", "p2", "s1")
    assert {pair.state.value for pair in timeline.end.pairs} == {"Suspended"}


def test_after_a_take_over_the_repaired_side_is_copied_when_resumed_and_the_roles_stay():
    of = with_share(2, 2)

    resumed = (repairs("pair:lun-01", 700), repairs("pair:lun-02", 700))
    timeline = ran(of, None, fails("site:site-p"), repairs("site:site-p", 600), *resumed)

    assert timeline.outcome is RunOutcome.RECOVERED
    assert {pair.writable for pair in timeline.end.pairs} == {"array-s"}
    assert changes(timeline, "lun-01") == [
        "Partitioned",
        "Failed Over",
        "R1 UpdInProg",
        "R1 Updated",
        "SyncInProg",
        "Synchronized",
    ]


def test_dynamic_votes_follow_the_members():
    """Of the two voters that p1 leaves, 2012 R2 takes the vote of the one outside the favoured site; then p2 fails."""
    timeline = ran(design(2, 1, era=Era.W2012R2), None, fails("node:p1>node:p2"))

    quorum = timeline.end.quorum
    assert quorum.members == ("p2", "s1")
    assert dict(quorum.votes) == {"p1": 0, "p2": 1, "s1": 0}
    assert (quorum.need, quorum.votes_held, quorum.active_members) == (1, 0, ())
    assert timeline.outcome is RunOutcome.STOPPED


def test_a_dynamic_witness_votes_again_when_members_reach_it_again():
    """Four nodes and the share have 5 votes; without it one node has none, which leaves 3."""
    of, ways = with_share(era=Era.W2012R2), "link:path-p+link:path-s"

    assert ran(of, None, fails(ways)).end.quorum.total == 3
    assert ran(of, None, fails(ways), repairs(ways, 60)).end.quorum.total == 5


def test_heartbeats_that_are_back_in_time_cause_no_regroup():
    """Five beats of a second each have to be missed (S47); three are not believed, so nobody is counted anew."""
    short = ran(with_share(), None, fails("link:link-lan"), repairs("link:link-lan", 3))
    longer = ran(with_share(), None, fails("link:link-lan"), repairs("link:link-lan", 6))

    assert not any("Regroup" in str(step.text) for step in short.steps)
    assert short.total_us == 3_000_000
    assert any("Regroup" in str(step.text) for step in longer.steps)


def test_a_node_that_is_back_in_time_has_lost_its_vms_and_joins_anew():
    timeline = ran(with_share(), None, fails("node:p1"), repairs("node:p1", 3))

    assert any("Regroup" in str(step.text) for step in timeline.steps)
    assert {vm.id: vm.restarted for vm in timeline.end.vms}["vm-01"]
