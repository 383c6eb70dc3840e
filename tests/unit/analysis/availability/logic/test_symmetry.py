"""Large clusters: nodes that can stand in for each other are followed once, and the answer is that of all of them."""

from math import comb

import pytest

from designer.analysis.availability.assess import Study
from designer.analysis.availability.logic import symmetry
from designer.analysis.availability.monte_carlo import estimate
from designer.assets.reliability import reliability
from designer.model.design import Design
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import changed


def study(design: Design) -> Study:
    return Study(design, reliability())


@pytest.fixture
def design() -> Design:
    return build(Blueprint(4, 3, witness=WitnessPlace.THIRD, vms=9))


def blocks(design: Design) -> list[tuple[str, ...]]:
    return [block.nodes for block in study(design).lived.blocks]


def test_small_clusters_are_followed_node_by_node(design):
    assert blocks(design) == []


def test_nodes_are_alike_by_site_and_by_what_is_known_of_them(design, monkeypatch):
    monkeypatch.setattr(symmetry, "FEWEST", 2)

    assert blocks(design) == [("p1", "p2", "p3", "p4"), ("s1", "s2", "s3")]
    assert blocks(changed(design, "nodes", "p2", votes=0)) == [("p1", "p3", "p4"), ("s1", "s2", "s3")]


def figures_of(found):
    """What does not hang on which of two equally likely states is looked at."""
    own = [part for part in found.parts if part.part.element != "site-w"]
    parts = {one.part.id: (one.measures.birnbaum, one.minutes_per_year) for one in own}
    return (found.exact, found.minutes.failover, found.minutes.restart, found.minutes.planned), parts


@pytest.mark.slow
@pytest.mark.parametrize("changes", [{}, {"p2": (2_000.0, 50.0)}, {"p1": (900.0, 9.0), "s3": (500.0, 5.0)}])
def test_taken_together_nodes_give_what_they_give_one_by_one(design, monkeypatch, changes):
    expected, parts_expected = figures_of(study(design).solve(changes))

    monkeypatch.setattr(symmetry, "FEWEST", 2)
    found, parts = figures_of(study(design).solve(changes))

    assert found == pytest.approx(expected, rel=1e-9)
    for name, values in parts_expected.items():
        assert parts[name] == pytest.approx(values, rel=1e-6, abs=1e-12), name


def test_quorum_of_many_nodes_is_the_binomial_sum():
    """Nothing but servers fails: VMs stop where fewer than 11 of 20 nodes are left."""
    subject = study(build(Blueprint(10, 10, witness=WitnessPlace.NONE, vms=10)))
    perfect = {part.id: (1e300, 1.0) for part in subject.wiring.parts}
    nodes = {node.id: (7.0, 3.0) for node in subject.structure.judge.design.nodes}

    exact, _ = subject.exact(perfect | nodes)

    lost = sum(comb(20, down) * 0.3**down * 0.7 ** (20 - down) for down in range(10, 21))
    assert exact == pytest.approx(lost, rel=1e-12)


def test_as_many_are_taken_to_be_down_at_once_as_can_be():
    block = symmetry.Block(("a", "b"), ((0,), (1,)))

    assert symmetry.most_down([block], [0.001, 0.001]) < symmetry.most_down([block], [0.9, 0.9])


def test_the_same_is_asked_about_alike_nodes_once(design, monkeypatch):
    monkeypatch.setattr(symmetry, "FEWEST", 2)
    subject = study(design)
    alias = symmetry.Canonicalizer(subject.lived.blocks, subject.wiring)

    assert alias.of({"p3", "p2-os", "array-s"}) == alias.of({"p1", "p4-os", "array-s"})
    assert alias.of({"p3", "p3-os"}) != alias.of({"p3", "p2-os"})
    assert alias.of({"p3"}) != alias.of({"s3"})


@pytest.mark.every_case
def test_play_by_chance_is_the_same_where_alike_nodes_are_asked_about_once(design, monkeypatch):
    expected = estimate(study(design), events=50_000)

    monkeypatch.setattr(symmetry, "FEWEST", 2)
    found = estimate(study(design), events=50_000)

    assert (found.mean, found.stops) == (expected.mean, expected.stops)
    assert found.states < expected.states
