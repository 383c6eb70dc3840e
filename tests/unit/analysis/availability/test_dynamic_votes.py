"""The chain against the diagram where both must agree, and against sums by hand where only the chain can know."""

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.dynamic_votes import solve_markov
from designer.analysis.availability.logic.assumptions import Assumptions
from designer.assets.reliability import reliability
from designer.model.era import Era
from designer.planning.blueprint import Blueprint, WitnessPlace, build

NEVER = (1e30, 1e-30)


def study(design, coverage=0.95):
    return Study(design, reliability(), Assumptions(windows_per_year=0, coverage=coverage))


@pytest.mark.slow
@pytest.mark.parametrize("nodes", [(1, 1), (2, 1), (2, 2)])
def test_votes_as_configured_give_what_the_diagram_gives(nodes):
    """Probability within the bound; minutes, coverage and restarts among them, within one per cent."""
    found = study(build(Blueprint(*nodes, witness=WitnessPlace.THIRD)), coverage=0.9)
    chain = solve_markov(found)

    assert chain.low <= found.exact()[0] <= chain.high
    minutes = found.minutes()
    for name in ("repair", "failover", "restart", "total"):
        assert getattr(chain.minutes, name) == pytest.approx(getattr(minutes, name), rel=0.01)


@pytest.mark.slow
def test_more_states_leave_less_open():
    found = study(build(Blueprint(1, 1, witness=WitnessPlace.THIRD)))
    two, three = (solve_markov(found, most_down=most) for most in (2, 3))

    assert two.low <= three.low <= three.high <= two.high
    assert three.high - three.low < 0.01 * (two.high - two.low)


@pytest.mark.slow
def test_with_dynamic_votes_the_order_of_failures_decides():
    """Two nodes and a witness, 2012 R2: with the witness gone, S1 gives up its vote; P1 may no longer be lost, S1 may.

    Once stopped in that way, S1 waits for P1 even when the witness is back. If either node is lost first, the other
    stops with the witness, until one of the two is repaired.
    """
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD, era=Era.W2012R2))
    found = study(design)
    rare, witness_down = dict.fromkeys(found.figures(), NEVER) | {"witness": (200.0, 20.0)}, 20 / 220

    first_lost = solve_markov(found, design, rare | {"p1": (1000.0, 10.0)})
    second_lost = solve_markov(found, design, rare | {"s1": (1000.0, 10.0)})

    witness_first = witness_down * (1000 / 1010) / 1000 * 10
    # The balance equations: the time stopped for each hour that one node runs with the witness, and that share of time.
    stopped_per_hour = (1 / 200) / (1 / 20 + 1 / 10)
    without_s1 = (10 / 1010) * (1 - witness_down)
    without_p1 = (1000 / 1010) * (1 - witness_down) / 1000 / (1 / 10 + 1 / 200 - stopped_per_hour / 20)
    assert first_lost.low == pytest.approx(witness_first + without_p1 * stopped_per_hour, rel=1e-6)
    assert second_lost.low == pytest.approx(without_s1 * stopped_per_hour, rel=1e-6)
    # As configured, either node and the witness are two of three votes.
    for node in ("p1", "s1"):
        both = solve_markov(found, None, rare | {node: (1000.0, 10.0)})
        assert both.low == pytest.approx(10 / 1010 * witness_down, rel=1e-6)


@pytest.mark.slow
@pytest.mark.parametrize("witness", [WitnessPlace.NONE, WitnessPlace.THIRD])
@pytest.mark.parametrize("nodes", [(1, 1), (2, 1), (2, 2)])
def test_the_minutes_take_votes_as_the_era_sets_them(nodes, witness):
    """The chain follows every vote. Two sites of a node each live on without the one that has given up its vote."""
    design = build(Blueprint(*nodes, witness=witness, era=Era.W2019))
    found = study(design)

    assert found.minutes().total == pytest.approx(solve_markov(found, design).minutes.total, rel=0.04)


def test_nothing_to_remember():
    found = solve_markov(study(build(Blueprint(1, 1, vms=0))))

    assert (found.low, found.high, found.states) == (0.0, 0.0, 0)
