"""Decisions in words: what speaks for and against each variant, and what a variant made from a shape is called."""

import pytest

from designer.base.texts import ENGLISH
from designer.comparison.compare import Comparison, compare
from designer.comparison.decision import options_of
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, build


def article() -> Comparison:
    """1+1, 2+2 and 2+1, of which 2+1 is recommended."""
    found = compare(Project(designs=(build(Blueprint(1, 1)), build(Blueprint(2, 2)), build(Blueprint(2, 1)))))
    assert found.recommendation is not None
    assert found.recommendation.design == "two-plus-one"
    return found


def sides_of(comparison: Comparison) -> dict[str, tuple[str, str]]:
    options = options_of(comparison, "", ENGLISH)
    return {option.label: (option.speaks_for, option.speaks_against) for option in options}


@pytest.mark.slow
def test_the_record_explains_the_recommendation():
    comparison = article()
    sides = sides_of(comparison)

    assert str(comparison.recommendation.price[0]) in sides["2+1"][1]
    assert "Compared with “1+1”, “2+1” " in sides["2+1"][0]
    assert "restarts the VMs on site when a node fails" in sides["2+1"][0]
    assert "restarts the VMs on site when a node fails" in sides["1+1"][1]
    assert "Compared with “2+1”, “1+1” costs about 7\u00a0% less by our estimate" in sides["1+1"][0]
    assert all("If a site is lost, an administrator restarts" in against for _, against in sides.values())
