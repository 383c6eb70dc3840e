"""The rule holds for any variants, targets and prices."""

from functools import cache
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from designer.assessment.assess import Assessment, assess
from designer.base.texts import sentences_in
from designer.comparison.ranking.order import ranked, standing
from designer.comparison.recommend import recommendation_of
from designer.costs.difference import cost_difference
from designer.costs.parts import parts_of
from designer.costs.rates import rates_of
from designer.editing.commands.reshape import AddDerivedDesign
from designer.model.design import Design
from designer.model.policy import FailureCase, RecoveryTargets
from designer.model.prices import EditedRate, Price, PriceList
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.designs import with_settings
from tests.support.improvements import improvements_of
from tests.support.product_designs import offered_designs

CASE_TARGETS = st.builds(RecoveryTargets, st.sampled_from([None, 90, 7200]), st.sampled_from([None, 0]), st.booleans())
TARGETS = st.tuples(CASE_TARGETS, CASE_TARGETS, st.booleans(), st.sampled_from([None, 10, 60]))
SHAPES = st.tuples(
    st.sampled_from([(1, 1), (2, 1), (2, 2), (3, 2)]),
    st.sampled_from([WitnessPlace.NONE, WitnessPlace.THIRD, WitnessPlace.PRIMARY]),
    st.sampled_from([12, 24, 64]),
)


@cache
def built(shape: tuple[int, int], witness: WitnessPlace, gib: int) -> Design:
    design = build(Blueprint(*shape, witness=witness, vms=4, vm_memory_mib=4096, node_memory_mib=gib * 1024))
    name = f"v{shape[0]}{shape[1]}-{witness.value}-{gib}"
    return design.evolve(id=name, label=name)


def with_targets(design, targets):
    component, site, on_site, headroom = targets
    design = design.evolve(cluster=design.cluster.with_recovery_targets(component, site))
    return with_settings(design, "targets", restart_on_site=on_site, headroom_percent=headroom)


@st.composite
def projects(draw):
    """Two to four variants with the same targets, in which none, some or all of the parts have a price."""
    targets = draw(TARGETS)
    designs = [
        with_targets(built(*row), targets) for row in draw(st.lists(SHAPES, min_size=2, max_size=4, unique=True))
    ]
    amounts = st.sampled_from(draw(st.sampled_from([[None], [None, 1000, 5000], [1000, 2000, 5000]])))
    prices = PriceList()
    for kind in sorted({part.kind for design in designs for part in parts_of(design)}):
        prices = prices.with_price(kind, Price(once=draw(amounts)))
    return Project(designs=tuple(designs), prices=prices)


def assessed(project):
    return [assess(design, project) for design in project.designs]


def met(variant: Assessment):
    """Return the targets that it meets. Room for all VMs is one too, although only its miss is listed."""
    targets = {(check.id, check.case) for check in variant.stated_targets if check.is_met}
    return targets if variant.idle_count else {*targets, ("memory-size", None)}


def is_beaten(variant: Assessment, rival: Assessment):
    """Whether the rival is as sound, and cheaper by more than a third of all the parts in which they differ."""
    difference = cost_difference(variant.total, rival.total)
    differing = sum(cost.amount for cost in difference.added + difference.omitted)
    is_as_sound = met(rival) == met(variant) and standing(rival) == standing(variant)
    return is_as_sound and variant.total.amount - rival.total.amount > differing / 3


@pytest.mark.release
@settings(max_examples=25)
@given(projects())
def test_no_variant_ranks_above_one_that_meets_all_its_targets_and_more_and_no_dominated_one_ranks_first(project):
    first, *rivals = order = ranked(assessed(project))

    assert not any(met(higher) < met(lower) for higher, lower in combinations(order, 2))
    assert not any(is_beaten(first, rival) for rival in rivals)


def scaled(prices: PriceList, factor):
    rates = tuple(
        EditedRate(rate=rate, amount=amount * factor)
        for rate, amount in rates_of(prices).items()
        if not rate.is_percentage
    )
    items = tuple(item.evolve(price=Price(once=item.price.once * factor)) for item in prices.items)
    return prices.evolve(items=items, rates=rates)


@pytest.mark.slow
@settings(max_examples=15)
@given(projects(), st.sampled_from([0.001, 0.37, 24.5, 1000]))
def test_scaling_all_prices_and_estimates_changes_no_ranking(project, factor):
    variants = assessed(project)
    order, tied = [variant.design.id for variant in ranked(variants)], recommendation_of(variants).tied_with
    rescaled = [variant.carried_over(variant.design, scaled(project.prices, factor)) for variant in variants]

    assert rescaled[0].total.amount == pytest.approx(factor * variants[0].total.amount)
    assert [variant.design.id for variant in ranked(rescaled)] == order
    assert recommendation_of(rescaled).tied_with == tied


@pytest.mark.slow
@settings(max_examples=15)
@given(projects())
def test_the_decision_is_one_sentence_and_what_is_given_up_two_that_admit_any_missed_target(project):
    variants = assessed(project)
    found = recommendation_of(variants)
    first = next(variant for variant in variants if variant.design.id == found.design)

    assert len(sentences_in(found.deciding)) == 1
    assert ". " not in str(found.deciding)
    assert len(found.price) <= 2
    assert str(found.deciding).startswith("No variant meets") == (not first.meets_targets)
    for case in {check.case for check in first.missed_targets}:
        of_site, of_component = ("If a site", "If an array"), ("If a comp", "If a server", "If a link")
        # The headroom has no case, and can be missed after either.
        starts = {FailureCase.SITE: of_site, FailureCase.COMPONENT: of_component, None: of_site + of_component}[case]
        assert any(str(sentence).startswith(starts) for sentence in found.price)


@pytest.mark.slow
@settings(max_examples=30)
@given(projects() | st.builds(with_targets, offered_designs(), TARGETS).map(lambda design: Project(designs=(design,))))
def test_the_best_improvement_once_added_meets_every_target_and_ranks_first_if_it_says_so(project):
    variants = assessed(project)
    suggestion = next(iter(improvements_of(project)), None)

    if suggestion is not None and "would meet" in str(suggestion.text):
        assert not next(variant for variant in variants if variant.design.id == suggestion.based_on).meets_targets
        saved = Project.model_validate_json(
            AddDerivedDesign(suggestion.design, "added").apply(project).model_dump_json()
        )
        first = ranked(assessed(saved))[0]
        assert (first.design.label, first.missed_targets) == ("added", ())
