"""A variant that is generated beside a drawn one inherits its third site or cloud witness, and adds neither."""

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.editing.commands.reshape import AddVariant
from designer.editing.requirements.table import CONFIRMED
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.reshape import has_third_site, witness_place
from designer.planning.storage_choice import MediatorPlace, mediator_place, usual_choice
from tests.support.blueprints import built

NONE, PRIMARY, THIRD, CLOUD = WitnessPlace.NONE, WitnessPlace.PRIMARY, WitnessPlace.THIRD, WitnessPlace.CLOUD


def cluster(primary, secondary, witness=NONE, era=Era.W2025, storage="srdf-ce"):
    choice = usual_choice(product_named(storage), primary, secondary)
    return built(Blueprint(primary, secondary, witness, vms=2, era=era, storage=choice))


def added_beside(design, primary, secondary, storage=""):
    return AddVariant(design.id, primary, secondary, storage=storage).apply(Project(designs=(design,))).designs[-1]


def witness_findings(design):
    return {finding.rule: finding.severity for finding in analyse(design) if finding.rule in {"QU02", "QU09"}}


@pytest.mark.parametrize(
    ("era", "drawn", "counts", "expected"),
    [
        (Era.W2008R2SP1, (2, 1, NONE), (1, 1), PRIMARY),
        (Era.W2008R2SP1, (2, 2, PRIMARY), (2, 1), NONE),  # a fourth vote would raise the majority to three
        (Era.W2025, (2, 1, NONE), (2, 2), PRIMARY),
        (Era.W2025, (2, 1, NONE), (3, 2), NONE),
        (Era.W2025, (2, 2, PRIMARY), (2, 1), PRIMARY),  # a dynamic witness votes only when it is needed
        (Era.W2025, (2, 1, THIRD), (1, 1), THIRD),
        (Era.W2025, (2, 1, CLOUD), (1, 1), CLOUD),
    ],
)
def test_the_witness_of_a_generated_variant(era, drawn, counts, expected):
    variant = added_beside(cluster(*drawn, era), *counts)

    assert witness_place(variant) is expected
    assert has_third_site(variant) is (expected is THIRD)


def test_a_third_site_for_the_mediator_gives_no_variant_a_witness_that_the_drawn_one_lacks():
    assert witness_place(added_beside(cluster(2, 1, storage="powerstore-metro"), 2, 2)) is PRIMARY


@pytest.mark.parametrize(
    ("storage", "expected"), [("activecluster", MediatorPlace.CLOUD), ("powerstore-metro", MediatorPlace.PRIMARY)]
)
def test_no_third_site_is_added_for_a_mediator(storage, expected):
    variant = added_beside(cluster(2, 1), 2, 2, storage)

    assert (mediator_place(variant), has_third_site(variant)) == (expected, False)


def test_a_witness_at_the_primary_site_is_a_remark_for_a_new_cluster_with_two_sites():
    assert witness_findings(cluster(2, 2, PRIMARY)) == {"QU02": Severity.INFO}


def test_it_is_an_error_where_more_is_required_and_in_an_existing_cluster():
    design = cluster(2, 2, PRIMARY)
    required = CONFIRMED.write(design, {"automatic-site-recovery": True})

    for case in (required, design.evolve(is_today=True)):
        assert witness_findings(case)["QU02"] is Severity.ERROR
