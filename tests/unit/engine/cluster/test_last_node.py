"""The last voting node and the witness. The votes follow Microsoft's descriptions (S597, S598)."""

import pytest

from designer.engine.status.ending import ending_of
from designer.model.era import Era
from designer.model.witness import WitnessKind
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.resilience.evaluation.matrix import row
from tests.support.agreement import differences, rto_bound_us
from tests.support.blueprints import built
from tests.support.operating import played

CAVEAT = "Microsoft describes this for Windows Server 2012 R2"


def cluster(primary=1, secondary=1, witness=WitnessPlace.THIRD, **options):
    return built(Blueprint(primary, secondary, witness, **{"vms": 1, "era": Era.W2012R2, **options}))


def votes(timeline):
    quorum = timeline.end.quorum
    return {node for node, vote in quorum.votes if vote}, quorum.witness_votes, quorum.need


def test_four_nodes_that_leave_in_turn_keep_three_votes_and_stop_with_the_witness():
    design, leaving = cluster(2, 2), ("shutdown s2", "shutdown s1", "shutdown p2")

    alone, without_witness = played(design, *leaving), played(design, *leaving, "fail witness")

    assert (alone.end.quorum.active_members, votes(alone)) == (("p1",), ({"p1", "p2"}, 1, 2))
    assert (without_witness.end.quorum.active_members, without_witness.still_down) == ((), ("vm-01",))
    assert CAVEAT in str(ending_of(design, without_witness)[1])
    assert CAVEAT not in str(ending_of(design, played(design, *leaving, "fail node:p1"))[1])


@pytest.mark.parametrize("era", [Era.W2012R2, Era.W2025])
@pytest.mark.parametrize("first", ["node:p1", "node:s1", "site:site-p"])
def test_evaluator_and_engine_stop_the_last_node_with_its_witness(first, era):
    design, event = cluster(era=era), f"{first}>witness"

    verdict = row(design, event).verdict

    assert (verdict.quorum.winners, verdict.quorum.gathered, verdict.quorum.total) == ((), 1, 3)
    assert CAVEAT in str(verdict.reason)
    assert differences(design, event, bound_us=rto_bound_us(design)) == []


def test_a_witness_that_fails_first_leaves_the_tie_break():
    timeline = played(cluster(), "fail witness", "shutdown s1")

    assert (timeline.end.quorum.active_members, votes(timeline)) == (("p1",), ({"p1"}, 0, 1))


def test_a_node_that_has_left_keeps_no_vote_once_its_weight_is_removed():
    assert votes(played(cluster(), "fail node:p1", "vote p1 0")) == ({"s1"}, 0, 1)


def test_a_cluster_of_one_node_needs_no_witness():
    design = cluster()
    one_node = built(Blueprint(1, 0, vms=1, era=Era.W2012R2))
    one_node = one_node.evolve(cluster=design.cluster, witness=design.witness.evolve(site="site-p"))

    timeline = played(one_node, "fail witness")

    assert (timeline.end.quorum.active_members, timeline.still_down) == (("p1",), ())


def test_a_share_on_the_node_that_shuts_down_takes_the_other_node_along():
    design = cluster()
    hosted = design.evolve(witness=design.witness.evolve(kind=WitnessKind.FILE_SHARE, hosted_by="s1"))

    assert played(hosted, "shutdown s1").end.quorum.active_members == ()


def test_the_cluster_returns_with_the_witness():
    timeline = played(cluster(), "shutdown s1", "fail witness", "repair witness")

    assert (timeline.end.quorum.active_members, timeline.still_down) == (("p1",), ())


@pytest.mark.parametrize("era", [Era.W2008R2SP1, Era.W2012, Era.W2012R2])
@pytest.mark.parametrize(("witness", "active_members"), [(WitnessPlace.DISK, ("p2",)), (WitnessPlace.THIRD, ())])
def test_only_a_witness_disk_lets_an_outdated_node_start_the_cluster(witness, active_members, era):
    timeline = played(cluster(2, 0, witness, era=era), "shutdown p2", "shutdown p1", "start p2")

    assert timeline.end.quorum.active_members == active_members
    assert bool(timeline.still_down) == (not active_members)


def test_an_outdated_node_cannot_take_the_disk_from_a_member():
    design = cluster(witness=WitnessPlace.DISK)

    timeline = played(design, "shutdown p1", "fail link:link-lan", "start p1")

    assert timeline.end.quorum.rivals == (("s1",),)


def test_a_temporary_share_votes_in_place_of_the_witness_until_its_own_site_fails():
    design, moved = cluster(witness=WitnessPlace.PRIMARY), "move-witness site-s"

    assert played(design, moved, "fail site:site-p").end.quorum.active_members == ("s1",)
    assert played(design, moved, "fail site:site-s").end.quorum.active_members == ()
    assert played(design, moved, "move-witness witness", "fail site:site-s").end.quorum.active_members == ("p1",)


def test_the_witness_cannot_return_to_a_site_that_is_off():
    timeline = played(
        cluster(witness=WitnessPlace.PRIMARY), "move-witness site-s", "shutdown site-p", "move-witness witness"
    )

    assert str(timeline.actions[-1].refusal) == "no server reaches that witness"
    assert timeline.end.quorum.active_members == ("s1",)
