"""Decisions in words: what speaks for and against each variant, and what a variant made from a shape is called."""

import pytest

from designer.base.texts import ENGLISH
from designer.comparison.compare import Comparison, compare, with_priorities
from designer.comparison.decision import options_of, shape_label
from designer.model.blueprint import Blueprint, WitnessPlace, build
from designer.model.priorities import Priorities
from designer.model.project import Project
from designer.model.reshape import Shape


@pytest.mark.parametrize(
    ("shape", "silent", "expected"),
    [
        (Shape(2, 1), (), "2+1"),
        (Shape(2, 1, WitnessPlace.THIRD, silent_primary=1), ("P2",), "2+1 with FSW, no vote for P2"),
        (Shape(3, 1, silent_primary=2), ("P2", "P3"), "3+1, no votes for P2 and P3"),
        (Shape(2, 2, WitnessPlace.CLOUD), (), "2+2 with cloud witness"),
    ],
)
def test_shape_in_words(shape, silent, expected):
    assert str(shape_label(shape, silent)) == expected


def article() -> Comparison:
    """1+1, 2+2 and 2+1, of which 2+1 is recommended."""
    found = compare(Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1)))))
    assert found.recommendation is not None
    assert found.recommendation.design == "two-plus-one"
    return found


def sides_of(comparison: Comparison) -> dict[str, tuple[str, str]]:
    options = options_of(comparison, "", ENGLISH)
    return {option.label: (option.speaks_for, option.speaks_against) for option in options}


def test_every_option_is_told_by_the_same_criteria_whichever_is_recommended():
    """Whatever speaks against one variant and for another is said of both; the recommended one is no exception."""
    sides = sides_of(article())

    assert "Annual downtime per VM: 12\u00a0min." in sides["2+1"][0]
    assert [("Annual downtime" in good, "Annual downtime" in bad) for good, bad in sides.values()] == [
        (False, True),
        (True, False),
        (True, False),
    ]
    assert all("Site failure (worst case): quorum lost;" in bad for _, bad in sides.values())


def test_a_contested_reason_speaks_for_and_against_nobody():
    contested = with_priorities(article(), Priorities(dismissed=("node-loss", "lan-cut")))
    words = " ".join(text for sides in sides_of(contested).values() for text in sides)

    assert "node failure" in " ".join(text for sides in sides_of(article()).values() for text in sides)
    assert "node failure" not in words
    assert "Inter-site LAN failure" not in words
    assert "Site failure (worst case)" in words


def test_the_price_of_the_recommendation_leaves_out_what_is_contested():
    contested = with_priorities(article(), Priorities(dismissed=("nodes", "site-loss"))).recommendation

    assert contested is not None
    assert not [text for text in map(str, contested.price) if "servers" in text or "need manual failover" in text]
    assert contested.takeover is None
