"""Vote arithmetic against the published survivability and the rules of each era."""

from copy import replace

import pytest

from designer.infrastructure.topology.down import Down
from designer.model.design import Design
from designer.model.era import Era
from designer.model.policy import QuorumMode
from designer.model.site import SiteRole
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.cluster.fault_syntax import down_by, parse_target
from designer.resilience.cluster.votes import (
    count_votes,
    decisive_pick,
    favoured_site,
    has_movable_witness,
    initial_votes,
    is_witness_unreachable,
    last_voter,
    lower_priority_node,
    may_survive_even_split,
    settled_votes,
    tie_break_candidates,
)
from tests.support.designs import changed, changed_all, with_settings
from tests.support.unstretched import replicated, single_site


def quorum(design, event):
    (instant,) = parse_target(event, design)
    return count_votes(design, initial_votes(design), down_by(design, instant))


@pytest.mark.parametrize(("nodes", "losses"), [(3, 1), (5, 2), (7, 3)])
def test_node_majority_survives_half_rounded_up_less_one(nodes, losses):
    design = build(Blueprint(nodes - 1, 1))
    lost = [f"node:p{n + 1}" for n in range(losses)]

    assert quorum(design, "+".join(lost)).winners
    assert not quorum(design, "+".join([*lost, "node:s1"])).winners


@pytest.mark.parametrize(("nodes", "losses"), [(2, 1), (4, 2), (6, 3)])
def test_a_share_lets_half_of_an_even_cluster_go(nodes, losses):
    design = build(Blueprint(nodes - 1, 1, witness=WitnessPlace.THIRD))
    lost = [f"node:p{n + 1}" for n in range(losses)]

    assert quorum(design, "+".join(lost)).winners
    assert not quorum(design, "+".join([*lost, "witness"])).winners


def test_two_partitions_never_both_have_a_majority_of_their_own():
    design = build(Blueprint(2, 2, witness=WitnessPlace.THIRD))

    result = quorum(design, "link:link-lan+witness")

    assert result.winners == ()
    assert [standing.own for standing in result.standings] == [2, 2]


def test_a_race_lists_the_core_group_s_side_first():
    result = quorum(build(Blueprint(1, 1, witness=WitnessPlace.THIRD)), "link:link-lan")

    assert result.is_race
    assert result.winners == (("p1",), ("s1",))


def test_the_witness_serves_only_who_was_in_the_last_cluster():
    """S1 was cut off, then P dies: the share now free, but S1 may not know the newest state."""
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD))
    votes = settled_votes(design, ("p1",), Down())
    (instant,) = parse_target("link:link-lan+node:p1", design)

    assert count_votes(design, votes, down_by(design, instant)).winners == ()


def test_disk_only_lives_and_dies_with_the_disk():
    design = with_settings(build(Blueprint(2, 1, witness=WitnessPlace.DISK)), "quorum", mode=QuorumMode.DISK_ONLY)

    assert quorum(design, "node:p1+node:s1").winners == (("p2",),)
    assert quorum(design, "array:array-p").winners == ()


@pytest.mark.parametrize(
    ("blueprint", "total", "need"),
    [
        (Blueprint(2, 1, witness=WitnessPlace.THIRD, era=Era.W2012R2), 3, 2),  # odd nodes: the witness does not vote
        (Blueprint(2, 2, witness=WitnessPlace.THIRD, era=Era.W2012R2), 5, 3),
        (Blueprint(2, 2, era=Era.W2012R2), 3, 2),  # even nodes alone: one loses its vote
        (Blueprint(2, 2, era=Era.W2012), 4, 3),  # 2012 has no tie-breaker yet
        (Blueprint(2, 1, witness=WitnessPlace.THIRD, era=Era.W2012), 4, 3),
    ],
)
def test_dynamic_votes_by_era(blueprint, total, need):
    votes = initial_votes(build(blueprint))

    assert (votes.total, votes.need) == (total, need)


@pytest.mark.parametrize(
    ("era", "preferred", "core", "loser"),
    [
        (Era.W2012R2, None, None, "s2"),  # the first site is taken to hold the core group
        (Era.W2012R2, None, "site-s", "p2"),
        (Era.W2012R2, "site-s", None, "p2"),  # LowerQuorumPriorityNodeID names a node of the other site
        (Era.W2019, "site-s", "site-p", "p2"),
    ],
)
def test_an_even_cluster_takes_the_vote_of_the_site_that_is_not_favoured(era, preferred, core, loser):
    design = with_settings(build(Blueprint(2, 2, era=era)), "quorum", preferred_site=preferred, core_group_site=core)

    assert [node_id for node_id, vote in initial_votes(design).nodes if not vote] == [loser]


def test_nodes_without_votes_have_none_to_give():
    design = build(Blueprint(2, 2, era=Era.W2012R2, no_votes=("p1", "p2", "s1", "s2")))

    assert (initial_votes(design).total, initial_votes(design).need) == (0, 1)


def test_a_design_without_sites_favours_none():
    assert favoured_site(Design(id="empty", label="Empty")) is None


@pytest.mark.parametrize(("cut", "witness"), [("link:link-lan", 0), ("node:s1", 1)])
def test_a_dynamic_witness_votes_while_a_member_reaches_it(cut, witness):
    """P1 and P2 are left, an even number: the share votes with them, unless the cut has left it at the other side."""
    design = build(Blueprint(2, 1, witness=WitnessPlace.SECONDARY, era=Era.W2016))
    (instant,) = parse_target(cut, design)

    votes = settled_votes(design, ("p1", "p2"), down_by(design, instant))

    assert (votes.witness, votes.total) == ((1, 3) if witness else (0, 1))


def test_static_votes_count_a_witness_that_nobody_reaches():
    design = build(Blueprint(2, 1, witness=WitnessPlace.SECONDARY))
    (instant,) = parse_target("link:link-lan", design)

    assert settled_votes(design, ("p1", "p2"), down_by(design, instant)).total == 4


def modern(primary, secondary, witness=WitnessPlace.THIRD, **quorum_settings):
    design = build(Blueprint(primary, secondary, witness, vms=1, era=Era.W2022))
    return with_settings(design, "quorum", **quorum_settings)


def test_without_quorum_the_votes_shown_are_those_of_the_largest_partition():
    result = quorum(build(Blueprint(3, 2)), "link:link-lan+node:p1+node:s1")

    assert (result.winners, result.gathered, result.need) == ((), 2, 3)


@pytest.mark.parametrize(
    ("design", "total"),
    [
        (modern(2, 2), 3),
        (modern(2, 2, dynamic=False), 5),
        (changed(modern(2, 2), "nodes", "p1", os=Era.W2012), 4),
        (changed(modern(2, 2), "nodes", "p1", os=Era.W2008R2SP1), 5),
    ],
    ids=["dynamic witness", "switched off", "one server of 2012", "one server of 2008 R2"],
)
def test_votes_are_only_as_dynamic_as_the_setting_and_the_oldest_node_allow(design, total):
    """Three of four nodes are left. Dynamic quorum drops the fourth's vote, and a dynamic witness its own."""
    assert settled_votes(design, ("p1", "p2", "s1"), Down(nodes=frozenset({"s2"}))).total == total


def test_a_preferred_site_wins_a_race_only_if_every_node_knows_the_setting():
    design = modern(1, 1, preferred_site="site-s")

    assert favoured_site(design) == "site-s"
    assert favoured_site(changed(design, "nodes", "p1", os=Era.W2012R2)) == "site-p"


def test_node_majority_gives_a_drawn_witness_no_vote():
    design = modern(1, 1, mode=QuorumMode.NODE_MAJORITY, dynamic=False)

    assert initial_votes(design).total == 2
    assert quorum(design, "node:p1").winners == ()


@pytest.mark.parametrize("members", [("p1", "s1"), ("s1",)])
def test_dynamic_quorum_does_not_bring_in_a_witness_under_node_majority(members):
    assert settled_votes(modern(1, 1, mode=QuorumMode.NODE_MAJORITY), members, Down()).witness == 0


@pytest.mark.parametrize("design", [modern(2, 2), modern(2, 2, WitnessPlace.NONE, dynamic=False)])
def test_no_tie_is_broken_while_the_witness_votes_or_the_votes_are_static(design):
    assert tie_break_candidates(design, initial_votes(design)) == ()


def test_a_witness_is_unreachable_only_if_there_is_one_and_no_node_reaches_it():
    apart = modern(1, 1, WitnessPlace.SECONDARY).evolve(network_links=())

    assert not is_witness_unreachable(apart)  # S1 still reaches it
    assert not is_witness_unreachable(modern(1, 1, WitnessPlace.NONE))


def test_a_share_cannot_stand_in_for_a_disk_that_votes_alone():
    assert has_movable_witness(modern(1, 1, WitnessPlace.DISK))
    assert not has_movable_witness(modern(1, 1, WitnessPlace.DISK, mode=QuorumMode.DISK_ONLY))


@pytest.mark.parametrize(
    ("design", "lost", "needs_witness"),
    [
        (modern(1, 1), Down(nodes=frozenset({"p1"})), True),
        (modern(1, 1), Down(nodes=frozenset({"p1"}), witness=True), False),
        (modern(1, 1, dynamic=False), Down(nodes=frozenset({"p1"})), False),
    ],
    ids=["dynamic", "witness down", "static"],
)
def test_only_a_working_dynamic_witness_keeps_three_votes_beside_the_last_node(design, lost, needs_witness):
    assert last_voter(design, settled_votes(design, ("s1",), lost)) == ("s1" if needs_witness else None)


@pytest.mark.parametrize(
    ("design", "event", "is_cautious"),
    [
        (modern(2, 2, preferred_site="site-p"), "link:link-lan+witness", True),
        (modern(2, 2, preferred_site="site-p"), "link:link-lan", False),
        (modern(2, 2, preferred_site="site-p"), "link:link-lan+witness+node:p1", False),
        (modern(2, 2, preferred_site="site-p"), "site:site-p+witness", False),
        (modern(3, 1, preferred_site="site-p"), "link:link-lan+witness+node:p1", False),
        (modern(2, 2, preferred_site="site-p", dynamic=False), "link:link-lan+witness", False),
        (changed(modern(2, 2, preferred_site="site-p"), "nodes", "p1", os=Era.W2012R2), "link:link-lan+witness", False),
    ],
)
def test_a_lost_quorum_is_in_doubt_only_if_a_whole_preferred_site_holds_half_the_votes(design, event, is_cautious):
    assert may_survive_even_split(design, quorum(design, event)) is is_cautious


def test_a_lost_quorum_is_not_in_doubt_for_a_node_that_had_already_left():
    """P1 has kept its vote beside the last node, S1, but may not know the newest state."""
    design = modern(1, 1, preferred_site="site-p")
    votes = settled_votes(design, ("s1",), Down(nodes=frozenset({"p1"})))

    assert not may_survive_even_split(design, count_votes(design, votes, Down(nodes=frozenset({"s1"}))))


def test_a_lost_quorum_is_not_in_doubt_if_nothing_votes():
    design = changed_all(modern(1, 1, WitnessPlace.NONE, preferred_site="site-p"), "nodes", votes=0)

    assert not may_survive_even_split(design, quorum(design, "link:link-lan"))


def test_a_quorum_model_with_a_share_has_no_vote_for_one_that_is_not_drawn():
    design = modern(1, 1, WitnessPlace.NONE, mode=QuorumMode.NODE_AND_FILE_SHARE, dynamic=False)

    assert initial_votes(design).total == 2


def test_no_share_stands_in_for_the_witnesses_of_two_clusters():
    assert not has_movable_witness(replicated(2, 2, vms=2))


def test_a_witness_is_not_unreachable_before_any_node_is_drawn():
    drawn = modern(1, 1)
    design = Design(id="empty", label="Empty", sites=drawn.sites, witness=drawn.witness, cluster=drawn.cluster)

    assert not is_witness_unreachable(design)


def test_the_last_voter_is_not_a_member_without_a_vote():
    design = changed(modern(2, 1), "nodes", "p1", votes=0)

    assert last_voter(design, settled_votes(design, ("p1", "s1"), Down(nodes=frozenset({"p2"})))) == "s1"


def test_of_nodes_that_left_together_the_last_by_name_is_taken_to_keep_its_vote():
    votes = settled_votes(modern(2, 1), ("s1",), Down(nodes=frozenset({"p1", "p2"})))

    assert votes.nodes == (("p1", 0), ("p2", 1), ("s1", 1))


def test_a_tie_is_broken_within_the_preferred_site_if_only_its_nodes_vote():
    design = changed(modern(2, 1, WitnessPlace.NONE, preferred_site="site-p"), "nodes", "s1", votes=0)

    assert tie_break_candidates(design, initial_votes(design)) == ("p1", "p2")
    assert lower_priority_node(design) is None


def test_static_votes_know_no_tie_break_after_a_node_has_left():
    design = modern(2, 1, WitnessPlace.NONE, dynamic=False)

    assert tie_break_candidates(design, settled_votes(design, ("p1", "p2"), Down(nodes=frozenset({"s1"})))) == ()


def test_the_node_picked_to_lose_its_vote_is_not_one_that_never_had_any():
    design = changed(modern(2, 1, WitnessPlace.NONE, preferred_site=None), "nodes", "p1", votes=0)

    assert decisive_pick(design, initial_votes(design), [("p1", "p2"), ("s1",)]) == "s1"


def test_without_a_preferred_site_a_race_goes_to_the_core_group_then_to_the_primary_site_then_to_the_first():
    design = modern(1, 1, preferred_site=None, core_group_site=None)
    primary, secondary, third = design.sites
    secondary_first = design.evolve(sites=(secondary, primary, third))

    assert favoured_site(with_settings(design, "quorum", core_group_site="site-s")) == "site-s"
    assert favoured_site(secondary_first) == "site-p"
    assert favoured_site(changed(secondary_first, "sites", "site-p", role=SiteRole.THIRD)) == "site-s"


def cut_off(design, node_id):
    """Return the failure of all of a node's network adapters. It still reaches its disks."""
    return Down(nics=frozenset((node_id, network.id) for network in design.networks))


@pytest.mark.parametrize(
    ("core", "voteless", "alone", "winner"),
    [("site-s", "p2", "p1", ("p2", "s1")), ("site-p", "p1", "p2", ("p1", "s1"))],
)
def test_a_race_goes_to_any_node_at_the_core_group_and_then_to_the_first_node(core, voteless, alone, winner):
    design = with_settings(
        build(Blueprint(2, 1, WitnessPlace.DISK, no_votes=(voteless,))), "quorum", core_group_site=core
    )

    result = count_votes(design, initial_votes(design), cut_off(design, alone))

    assert result.winners == (winner, (alone,))


def test_a_node_that_had_left_takes_the_witness_disk_only_once_no_member_keeps_it():
    design = single_site(2, vms=1)
    votes = settled_votes(design, ("p2",), Down(nodes=frozenset({"p1"})))
    member_lost = Down(nodes=frozenset({"p2"}))
    with_share_instead = replace(member_lost, temporary_share=frozenset({"site-p"}))

    assert count_votes(design, votes, cut_off(design, "p1")).winners == (("p2",),)
    assert count_votes(design, votes, member_lost).winners == (("p1",),)
    assert count_votes(design, votes, with_share_instead).winners == ()


@pytest.mark.parametrize(("primary", "lost", "is_reported"), [(1, "s1", True), (1, "p1", False), (2, "s1", False)])
def test_a_witness_is_lost_with_its_host_only_if_that_is_down_and_it_had_a_vote(primary, lost, is_reported):
    """Beside three nodes, a dynamic witness has no vote."""
    design = modern(primary, 1, WitnessPlace.SECONDARY)
    design = design.evolve(witness=design.witness.evolve(hosted_by="s1"))

    assert quorum(design, f"node:{lost}").lost_witness_host is is_reported
