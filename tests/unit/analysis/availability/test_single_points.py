"""The single points of failure are the single failures that leave VMs down for the rules too."""

import pytest

from designer.analysis.availability.assess import assess_downtime
from designer.analysis.single_verdicts import single_failures
from designer.assets.reliability import reliability
from designer.model.storage.catalogue import OFFERED
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.resilience.evaluation.single_failures import left_down
from tests.support.product_designs import design_on
from tests.support.switched import SWITCHED, replicating_over_route_a, switched


def single_points_of(design):
    return assess_downtime(design, reliability()).single_points


def on_one_route():
    design = replicating_over_route_a(switched("active-active"))
    return design.evolve(network_links=design.network_links[:1])


@pytest.mark.every_case
def test_a_race_counts_by_its_worse_ending():
    """If the secondary site wins the witness, its array has stopped. A switch leaves it the paths to the other."""
    causes = single_points_of(on_one_route())

    assert {cause.ids[0] for cause in causes} == {"link-lan"}
    assert all("worse ending" in str(cause.sentence) for cause in causes)


@pytest.mark.every_case
def test_a_site_is_one_if_the_other_lacks_the_memory():
    """Six VMs of 4 GiB do not fit into 16 GiB."""
    roomy, small = (build(Blueprint(1, 1, WitnessPlace.THIRD, secondary_memory_mib=mib)) for mib in (None, 16_384))

    assert "site-p" not in {cause.ids[0] for cause in single_points_of(roomy)}
    assert {"site-p", "p1"} <= {cause.ids[0] for cause in single_points_of(small)}


DESIGNS = {product.id: lambda product=product: design_on(product) for product in OFFERED} | SWITCHED


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNS)
def test_every_single_failure_that_leaves_vms_down_is_listed(name):
    design = DESIGNS[name]()
    harmful = {failure.element.id for failure in single_failures(design) if left_down(failure.verdict)}

    assert harmful <= {cause.ids[0] for cause in single_points_of(design)}
