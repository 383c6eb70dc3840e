"""What it takes that a lost site is taken over by itself, against majorities counted by hand (docs/model/quorum.md)."""

import pytest

from designer.base.texts import ENGLISH
from designer.comparison.automatic_failover import failover_advice
from designer.model.policy import FailoverPolicy
from designer.planning.blueprint import Blueprint, WitnessPlace, build


@pytest.mark.parametrize(
    ("blueprint", "share", "silent"),
    [
        (Blueprint(1, 1), True, ()),  # 2 of 3 with the share
        (Blueprint(2, 2), True, ()),  # 3 of 5
        (Blueprint(2, 1), True, ("P2",)),  # 2 of 4 with the share alone, 1 of 2 without P2 alone, 2 of 3 with both
        (Blueprint(3, 1), True, ("P2", "P3")),
        (Blueprint(1, 2), True, ("S2",)),  # here the loss of the secondary site is the hard one
        (Blueprint(2, 1, witness=WitnessPlace.THIRD), False, ("P2",)),
    ],
)
def test_the_least_change_of_witness_and_votes(blueprint, share, silent):
    found = failover_advice(build(blueprint))

    assert (found.adds_witness, found.silent) == (share, silent)


def test_a_design_that_takes_over_by_itself_needs_nothing():
    assert failover_advice(build(Blueprint(2, 2, witness=WitnessPlace.THIRD))) is None


def test_no_vote_helps_where_the_policy_leaves_the_move_to_a_person():
    assert failover_advice(build(Blueprint(2, 2, policy=FailoverPolicy.RESTRICT))) is None


def test_for_two_plus_one_both_parts_are_named_with_their_price():
    sentence = ENGLISH.render(failover_advice(build(Blueprint(2, 1))).sentence)

    assert "a file share witness at a third site and the vote of P2 removed; neither change alone is enough" in sentence
    assert "both sites race for the witness" in sentence
