"""A difference in annual downtime within the stated error decides no ranking and meets no target."""

from itertools import permutations
from math import inf

import pytest

from designer.analysis.availability.outages import Minutes
from designer.assessment import targets
from designer.assessment.assess import Assessment
from designer.assessment.downtime import SHIPPED
from designer.base.texts import msg
from designer.comparison.criterion import Criterion, CriterionValue
from designer.comparison.ranking.measures import is_noticeably_shorter
from designer.comparison.ranking.order import better_outcomes, ranked
from designer.comparison.ties import tied
from designer.planning.blueprint import Blueprint, build
from tests.support.designs import with_settings

DESIGN = build(Blueprint(1, 1, vms=1))


def down_for(minutes, error):
    variant = Assessment(DESIGN)
    variant.downtime = Minutes(repair=minutes, unjudged=error)
    return variant


@pytest.mark.parametrize(("error", "decides"), [(1.4, True), (1.6, False)])
def test_less_downtime_ranks_first_only_beyond_both_errors(error, decides):
    worse, better = down_for(8, error), down_for(5, error)
    cells = tuple(CriterionValue(minutes, msg("Availability"), error=error) for minutes in (8, 5))

    assert (ranked((worse, better))[0] is better) is decides
    assert any(better_outcomes(better, worse)) is decides
    assert Criterion("minutes-per-year", msg("Availability"), "min", "lower", cells).best == ((1,) if decides else ())


@pytest.mark.parametrize(
    ("time_s", "other_s", "is_noticed"),
    [(126, 144, False), (20, 75, False), (3000, 3600, False), (120, 200, True), (7200, inf, True), (inf, inf, False)],
)
def test_a_time_counts_if_it_is_shorter_by_a_quarter_and_by_a_minute(time_s, other_s, is_noticed):
    assert is_noticeably_shorter(time_s, other_s) is is_noticed


def test_ties_are_transitive_in_any_order():
    keys = {(1, 3): 1, (2, 5): 1, (4, 4.5): 1, (5, 6): 1, (7, 8): 7}

    for intervals in permutations(keys):
        assert tied(intervals) == [keys[interval] for interval in intervals]


@pytest.mark.parametrize(("error", "is_met"), [(0.25, True), (0.26, False)])
def test_a_target_is_met_only_with_the_whole_error(monkeypatch, error, is_met):
    """Five nines allow 5.256 minutes."""
    monkeypatch.setattr(targets, "annual_minutes", lambda *_: Minutes(repair=5, unjudged=error))
    checks = targets.check_targets(with_settings(DESIGN, "targets", availability_percent=99.999), SHIPPED)

    (check,) = (check for check in checks if check.id == "availability")

    assert check.is_met is is_met
    assert ("too close" in str(check.result)) is not is_met
