"""No variant ranks below one that is no better in any row, whatever is dismissed or weighted."""

from functools import cache
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment, assess
from designer.comparison.compare import compare
from designer.comparison.ranking.measures import MEASURES, Question, Topic
from designer.comparison.ranking.order import ranked
from designer.comparison.ranking.scorecard import Scorecard, scorecards
from designer.comparison.recommend import recommendation_of
from designer.comparison.weights import weigh
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.priorities import MAX_WEIGHT
from designer.planning.blueprint import Blueprint, WitnessPlace, build

DISMISSED = st.sets(st.sampled_from(Question))


def variants(prices: st.SearchStrategy[int | None]) -> st.SearchStrategy[list[Design]]:
    shapes = st.sampled_from([(1, 1), (2, 1), (2, 2)])
    witnesses = st.sampled_from([WitnessPlace.NONE, WitnessPlace.THIRD])
    variant = st.tuples(shapes, witnesses, st.sampled_from([12, 64]), prices)
    return st.lists(variant, min_size=2, max_size=4, unique=True).map(lambda rows: [built(*row) for row in rows])


PROJECTS = variants(st.none()) | variants(st.sampled_from([10_000, 21_000]))


@cache
def built(shape: tuple[int, int], witness: WitnessPlace, gib: int, price: int | None) -> Design:
    design = build(Blueprint(*shape, witness=witness, vms=4, vm_memory_mib=4096, node_memory_mib=gib * 1024))
    name = f"v{shape[0]}{shape[1]}-{witness.value}-{gib}-{price or 0}"
    return design.evolve(id=name, label=name, nodes=tuple(node.evolve(cost=price) for node in design.nodes))


@cache
def assessed(design: Design) -> Assessment:
    return assess(design, Project(designs=(design,)))


def is_no_worse(card: Scorecard, other: Scorecard) -> bool:
    return all(measure.figure(card) <= measure.figure(other) for measure in MEASURES)


def test_every_row_ranks():
    assert {measure.topic for measure in MEASURES} == set(Topic)


@pytest.mark.slow
@settings(max_examples=10)
@given(PROJECTS, DISMISSED)
def test_no_variant_ranks_below_one_that_is_no_better_in_any_row(designs, dismissed):
    cards = scorecards([assessed(design) for design in designs])

    for higher, lower in combinations(ranked(cards, dismissed), 2):
        assert is_no_worse(higher, lower) or not is_no_worse(lower, higher)


@pytest.mark.slow
@settings(max_examples=10)
@given(PROJECTS, DISMISSED)
def test_a_cheaper_or_smaller_rival_is_named(designs, dismissed):
    cards = scorecards([assessed(design) for design in designs])
    found = recommendation_of(cards, dismissed)
    first = next(card for card in cards if card.design.id == found.design)

    for rival in (card for card in cards if card.idle <= first.idle):
        said = " ".join(text for text in map(str, found.price) if text.startswith(f"{rival.design.label} "))
        assert ("costs" in said) == ((rival.price or 0) < (first.price or 0))
        assert ("servers to house" in said) == (len(rival.design.nodes) < len(first.design.nodes))


@pytest.mark.slow
@settings(max_examples=8)
@given(PROJECTS, st.data())
def test_no_weights_put_a_variant_below_one_that_is_no_better_in_any_criterion(designs, data):
    comparison = compare(Project(designs=tuple(designs)))
    weights = {criterion.id: data.draw(st.integers(0, MAX_WEIGHT)) for criterion in comparison.criteria}
    keys = {design.id: [row.shortfall(at) for row in comparison.criteria] for at, design in enumerate(designs)}

    for higher, lower in combinations(weigh(comparison, weights).order, 2):
        assert not any(
            all(b <= a for a, b in zip(keys[up], keys[down], strict=True)) for up in higher for down in lower
        )
