"""The table of the likely states gives what the BDDs give, and makes way for them where it would be worse."""

from itertools import combinations
from math import comb

import pytest

from designer.analysis.availability import assess as assessing
from designer.analysis.availability.approximations import approximations
from designer.analysis.availability.assess import Study, assess_downtime, completed
from designer.analysis.availability.logic.likely_states import likely_states
from designer.analysis.availability.logic.table import TruthTable
from designer.analysis.availability.logic.weighted_bdd import WeightedBdd
from designer.assets.reliability import reliability
from designer.model.project_data.reliability import PartKind, TypedFigures, TypedReliability
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.estates import estate

YEAR = 525_600
DESIGNS = {
    "storage-replica": lambda: estate("storage-replica", (1, 1), 2, witness=WitnessPlace.CLOUD),
    "two clusters": lambda: estate("hyper-v-replica", (2, 1), 4),
    "tight memory": lambda: build(Blueprint(2, 1, WitnessPlace.THIRD, vms=4, node_memory_mib=16_384)),
    "active-active": lambda: estate("activecluster", (2, 2), 4, spread=True),
    "symmetric servers": lambda: build(Blueprint(7, 7, WitnessPlace.THIRD, vms=7)),
}


def test_three_failures_are_listed_only_if_they_are_likely():
    """Of the triples, only that of the three unreliable variables reaches 10⁻¹⁰."""
    listed = likely_states([1e-3, 1e-6, 1e-3, 1e-3])

    assert len(listed) == 1 + 4 + comb(4, 2) + 1
    assert [sorted(listed.state_at(row)) for row in range(5)] == [[], [0], [2], [3], [0, 2]]
    assert TruthTable(listed).unlisted_probability(listed.base_down) == pytest.approx(3 * 1e-3**2 * 1e-6, rel=0.01)


@pytest.mark.parametrize(
    "down", [[1e-9] * 400, [0.05] * 40, [4e-4] * 30, [1.0]], ids=["many", "poor", "inexact", "dead"]
)
def test_no_list_is_made_that_is_too_long_or_leaves_out_too_much(down):
    """400 variables have 79,800 pairs. The 4,060 triples of 30, at 6.4e-11 each, last 0.14 minutes a year."""
    assert likely_states(down) is None


def test_both_spaces_build_and_weigh_the_same_function():
    down = [0.01, 0.02, 0.03, 0.005]
    states = [frozenset(state) for size in range(5) for state in combinations(range(4), size)]
    for space in (TruthTable(likely_states(down)), WeightedBdd(down)):
        a, b, c, d = map(space.down, range(4))
        majority = space.at_least(3, [(a, 2), (b, 1), (c, 1), (d, 0)])
        level = space.with_terminals(space.choose(majority, 4, space.choose(d, 2, 0)), (1, 0, 5, 0, 3, 0))

        assert majority == space.both(a, space.either(b, c))
        assert space.probability(majority) == pytest.approx(0.01 * (1 - 0.98 * 0.97))
        assert space.likeliest_state(majority) == {0, 2}
        assert space.with_one_more(level, frozenset({0})) == (1, {1: 3, 2: 3, 3: 5})
        for state in states:
            expected = 3 if 0 in state and state & {1, 2} else 5 if 3 in state else 1
            assert space.value_in(level, state) == expected
        mean, slopes = space.weighted_sum({majority: 2.0}).mean_and_slopes(down)
        assert [mean, *slopes] == pytest.approx([0.000988, 0.0988, 0.0194, 0.0196, 0.0])


@pytest.mark.parametrize(
    "name", [name if place < 3 else pytest.param(name, marks=pytest.mark.slow) for place, name in enumerate(DESIGNS)]
)
def test_the_table_differs_from_the_bdds_by_less_than_its_unlisted_states(name):
    study = Study(DESIGNS[name](), reliability())

    listed = study.solve(with_exact=False)
    exact = study.solve(study.figures(), with_exact=False)

    bound = listed.minutes.unlisted
    assert exact.minutes.unlisted == 0 < bound <= listed.minutes.error
    assert bound <= YEAR * sum(study.probabilities().values()) ** 3 / 6
    for cause in ("repair", "failover", "restart", "manual", "total"):
        assert getattr(listed.minutes, cause) == pytest.approx(getattr(exact.minutes, cause), abs=bound)
    shares = [part.minutes_per_year for part in exact.parts]
    assert [part.minutes_per_year for part in listed.parts] == pytest.approx(shares, abs=bound)


@pytest.mark.every_case
def test_the_downtime_builds_no_bdd_and_the_exact_figures_keep_it(monkeypatch):
    with monkeypatch.context() as patch:
        patch.setattr(assessing, "WeightedBdd", None)
        found = assess_downtime(DESIGNS["tight memory"](), reliability())
        assert [stated.id for stated in approximations(found)] == ["memory-limits", "many-failures"]

    assert completed(found).solution.minutes is found.solution.minutes


def test_unreliable_components_are_counted_in_every_state():
    server = TypedFigures(kind=PartKind.SERVER, mttf_h=(300.0,) * 3, mttr_h=(100.0,) * 3)
    typed = TypedReliability(parts=(server,))

    minutes = Study(build(Blueprint(2, 0)), reliability(typed)).minutes()

    assert minutes.unlisted == 0
    assert minutes.repair > YEAR / 16  # both servers are down


@pytest.mark.every_case
def test_the_bdds_take_over_if_the_error_of_the_table_would_show(monkeypatch):
    monkeypatch.setattr(assessing, "_MOST_UNLISTED_SHARE", 1e-9)
    study = Study(DESIGNS["storage-replica"](), reliability())

    assert study.minutes() == study.solve(study.figures(), with_exact=False).minutes


@pytest.mark.every_case
def test_six_nodes_need_few_states_and_fewer_evaluations_than_variables():
    """Nearly every row is a single or double failure, and those that leave the same survivors share a verdict."""
    study = assess_downtime(estate("activecluster", (3, 3), 12, node_memory_mib=65_536), reliability()).study

    variables = len(study.wiring.variables)
    assert len(study.likely.diagram.listed) < 1.05 * (1 + variables + comb(variables, 2))
    assert len(study.judge.known) < variables
