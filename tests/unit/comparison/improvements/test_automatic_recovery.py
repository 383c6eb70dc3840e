"""What automatic recovery from a lost site takes, against majorities counted by hand (docs/model/quorum.md)."""

import pytest

from designer.model.policy import FailoverPolicy
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.client_facts import plain
from tests.support.designs import with_settings
from tests.support.improvements import best_improvement, changes, improvements_of

WITNESS = "a file share witness at a third site"


def accepting_manual_recovery(blueprint):
    return with_settings(build(blueprint), "quorum", automatic_failover_wanted=False)


@pytest.mark.parametrize(
    ("blueprint", "expected"),
    [
        (Blueprint(1, 1), [WITNESS]),  # 2 of 3 with the share
        (Blueprint(2, 2), [WITNESS]),  # 3 of 5
        (Blueprint(2, 1), [WITNESS, "no quorum vote for P2"]),  # 2 of 4 with the share alone, 2 of 3 with both changes
        (Blueprint(3, 1), [WITNESS, "no quorum votes for P2 and P3"]),
        (Blueprint(1, 2), [WITNESS, "no quorum vote for S2"]),  # here the loss of the secondary site is the hard one
        (Blueprint(2, 1, witness=WitnessPlace.THIRD), ["no quorum vote for P2"]),
    ],
)
def test_the_smallest_change_of_witness_and_votes(blueprint, expected):
    improvements = improvements_of(Project(designs=(accepting_manual_recovery(blueprint),)))

    assert expected in map(changes, improvements)


def test_a_design_that_recovers_automatically_needs_nothing():
    assert best_improvement(build(Blueprint(2, 1, witness=WitnessPlace.THIRD, no_votes=("p2",)))) is None


def test_no_vote_helps_where_the_policy_leaves_the_failover_to_an_administrator():
    assert best_improvement(accepting_manual_recovery(Blueprint(2, 1, policy=FailoverPolicy.RESTRICT))) is None


def test_the_text_names_the_changes_the_gain_and_the_drawback():
    """With equal votes, the sites race for the witness if the LAN between them fails."""
    text = plain(best_improvement(accepting_manual_recovery(Blueprint(2, 1))).text)

    assert text.startswith(
        f"With {WITNESS} and no quorum vote for P2, variant 2+1 would recover from a lost site automatically, in"
    )
    assert text.endswith("% more. However, it would cope worse with a failed link between the sites.")


def test_the_chosen_variant_is_improved_in_place_of_the_first():
    designs = tuple(accepting_manual_recovery(Blueprint(2, secondary)) for secondary in (1, 2))

    (improvement,) = improvements_of(Project(designs=designs, recommended="two-plus-two"))

    assert (improvement.based_on, changes(improvement)) == ("two-plus-two", [WITNESS])
