"""The front of a sweep is what nothing beats, held against the definition by comparing every pair."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.texts import msg
from designer.comparison.criteria import ESTIMATED_COST
from designer.comparison.criterion import Criterion, CriterionValue
from designer.comparison.sweep import SweepPoint, evaluate_shape, sweep_of
from designer.comparison.trade_off import DOWNTIME, SERVERS
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.reshape import Shape


def _point(cost, minutes, servers=2):
    values = {SERVERS: servers, DOWNTIME: minutes, ESTIMATED_COST: cost}
    return SweepPoint(
        Shape(1, 1),
        "one-plus-one",
        (),
        tuple(
            Criterion(name, msg("x"), "", "lower", (CriterionValue(value, msg("x")),)) for name, value in values.items()
        ),
        0,
    )


def _beats(one, other):
    return one != other and one[0] <= other[0] and one[1] <= other[1]


@given(st.lists(st.tuples(st.integers(2, 6), st.integers(0, 8)), max_size=30))
def test_a_point_is_in_front_exactly_when_no_other_beats_it(values):
    found = sweep_of([_point(cost, float(minutes)) for cost, minutes in values])

    assert found.front == tuple(
        index for index, one in enumerate(values) if not any(_beats(other, one) for other in values)
    )


def test_fewer_servers_do_not_put_a_dearer_point_in_front():
    found = sweep_of([_point(100.0, 9.0, servers=2), _point(90.0, 1.0, servers=3)])

    assert (found.price, found.front) == ("estimated-cost", (1,))


def test_what_has_no_downtime_is_never_in_front():
    assert sweep_of([_point(2, None), _point(3, 5.0)]).front == (1,)


@pytest.mark.every_case
def test_a_point_shows_what_the_shape_comes_to():
    point = evaluate_shape(build(Blueprint(2, 2, vms=2)), Shape(2, 1, WitnessPlace.THIRD, 1, 0))

    assert (point.design, point.silent, point.value(SERVERS)) == ("two-plus-one", ("p2",), 3)
    # 2+1 with a share at a third site and one primary vote removed survives the site: docs/model/quorum.md.
    assert (point.value("node-loss"), point.value("site-loss"), point.value("lan-cut")) == ("L", "T", "R")
    assert evaluate_shape(build(Blueprint(2, 2, vms=2)), Shape(2, 1, WitnessPlace.THIRD)).errors == 1
