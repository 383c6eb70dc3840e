"""Designs that differ only in their witness and votes share results, and get those that they would get alone."""

import pytest

from designer.analysis.availability.assess import assess_downtime
from designer.analysis.availability.logic.survivors import known_verdicts
from designer.assessment.latency_limits import latency_limits
from designer.assets.reliability import reliability
from designer.base.memoize import passing_owners
from designer.model.quorum_twins import are_quorum_twins
from designer.model.storage.catalogue import ACTIVECLUSTER, SRDF_CE, STORAGE_REPLICA
from designer.planning.blueprint import WitnessPlace
from designer.planning.reshape import Shape, shapes, with_quorum
from designer.planning.variants import variant_of
from tests.support.product_designs import design_on

DESIGN = design_on(ACTIVECLUSTER)


def test_another_witness_and_other_votes_make_a_twin():
    twin = with_quorum(DESIGN, Shape(2, 2, WitnessPlace.CLOUD, silent_secondary=1))

    assert are_quorum_twins(DESIGN, twin)
    assert known_verdicts(twin) is known_verdicts(DESIGN)


@pytest.mark.parametrize(
    "change",
    [
        {"nodes": (DESIGN.nodes[0].evolve(sockets=4), *DESIGN.nodes[1:])},
        {"vms": (DESIGN.vms[0].evolve(vcpus=7), *DESIGN.vms[1:])},
        {"san_links": DESIGN.san_links[1:]},
        {"cluster": DESIGN.cluster.evolve(timings=DESIGN.cluster.timings.evolve(vm_boot_ms=1))},
        {"cluster": DESIGN.cluster.evolve(quorum=DESIGN.cluster.quorum.evolve(preferred_site="site-s"))},
        {"witness": DESIGN.witness.evolve(hosted_by=DESIGN.vms[0].id)},
    ],
)
def test_any_other_difference_does_not(change):
    assert not are_quorum_twins(DESIGN, DESIGN.evolve(**change))


@pytest.mark.slow
@pytest.mark.parametrize("product", [SRDF_CE, ACTIVECLUSTER, STORAGE_REPLICA], ids=lambda product: product.id)
def test_a_sweep_gives_each_twin_the_results_that_it_gets_alone(product):
    design = design_on(product)

    def results(shape):
        variant = variant_of(design, shape, exact_votes=True)
        return variant, assess_downtime(variant, reliability()).solution.minutes, latency_limits(variant)

    for shape in shapes(design, 2, 1):
        shared = results(shape)
        with passing_owners():
            assert results(shape) == shared, shape
