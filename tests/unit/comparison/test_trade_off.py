"""Which variant another one beats in cost and downtime, by figures made up for it."""

import pytest

from designer.base.texts import msg
from designer.comparison.compare import ComparedDesign, Comparison
from designer.comparison.criterion import Criterion, CriterionValue
from designer.comparison.trade_off import trade_of
from designer.model.design import Design


def comparison(minutes, costs):
    columns = tuple(ComparedDesign(Design(id=f"d{at}", label=f"D{at}"), ()) for at in range(len(minutes)))
    known = {"minutes-per-year": minutes, "estimated-cost": costs}
    criteria = tuple(
        Criterion(name, msg("x"), "", "lower", tuple(CriterionValue(value, msg("x")) for value in values))
        for name, values in known.items()
    )
    return Comparison(columns, criteria, (), None)


@pytest.mark.parametrize(
    ("minutes", "costs", "beaten"),
    [
        ([800.0, 24.0, 12.0], [20, 40, 30], [None, "d2", None]),
        ([800.0, 24.0, 12.0], [90, 40, 50], ["d2", None, None]),
        ([5.0, 5.0], [20, 20], [None, None]),  # equals beat nobody
    ],
)
def test_a_variant_is_beaten_by_one_that_is_no_worse_in_both(minutes, costs, beaten):
    found = trade_of(comparison(minutes, costs))

    assert found.price == "estimated-cost"
    assert [point.beaten_by for point in found.points] == beaten


def test_a_variant_without_a_downtime_is_left_out():
    found = trade_of(comparison([None, 5.0], [20, 30]))

    assert [point.design for point in found.points] == ["d1"]
