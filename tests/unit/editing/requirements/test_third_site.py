"""Whether a third site exists is answered once, for all planned stretched variants."""

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.analysis.single_verdicts import verdicts_of
from designer.comparison.proposal.propose import propose
from designer.editing.commands.today import MarkToday
from designer.editing.requirements.third_site import SetThirdSite
from designer.editing.revision.revise import revise
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.reshape import witness_place
from designer.planning.storage_choice import MediatorPlace, StorageChoice, mediator_place
from designer.resilience.cluster.fault_syntax import Loss, LossKind
from designer.resilience.cluster.outcome import AUTOMATIC
from tests.support.blueprints import built


def project_of(*blueprints):
    return Project(designs=tuple(map(built, blueprints)))


def answered(project, *, exists):
    return revise(project, SetThirdSite(exists)).project


def votes(design):
    return [node.votes for node in design.nodes]


def error_rules(design):
    return {finding.rule for finding in analyse(design) if finding.severity is Severity.ERROR}


def test_with_a_third_site_every_variant_recovers_from_a_lost_site_automatically():
    before = project_of(Blueprint(2, 1), Blueprint(1, 1, WitnessPlace.PRIMARY), Blueprint(2, 2, WitnessPlace.DISK))

    after = answered(before, exists=True)

    assert [votes(design) for design in after.designs] == [[1, 0, 1], [1, 1], [1, 1, 1, 1]]
    for old, design in zip(before.designs, after.designs, strict=True):
        assert witness_place(design) is WitnessPlace.THIRD
        assert {path.site for path in design.witness_paths} == {"site-p", "site-s"}
        assert verdicts_of(design)((Loss(LossKind.SITE, "site-p"),)).outcome in AUTOMATIC
        assert "third-site" in design.cluster.requirements.confirmed
        assert design.layout.place_of("s1") == old.layout.place_of("s1")


def test_without_a_third_site_an_even_number_of_nodes_has_its_witness_at_the_primary_site():
    before = project_of(Blueprint(2, 1, WitnessPlace.THIRD, ("p2",)), Blueprint(2, 2, WitnessPlace.THIRD))

    odd, even = answered(before, exists=False).designs

    assert (odd.witness, votes(odd)) == (None, [1, 1, 1])
    assert witness_place(even) is WitnessPlace.PRIMARY
    for design in (odd, even):
        assert (design.site_with_role(SiteRole.THIRD), design.witness_paths) == (None, ())
        assert "third-site" in design.cluster.requirements.confirmed
        assert not error_rules(design)


@pytest.mark.parametrize("exists", [True, False])
def test_a_cloud_witness_stays(exists):
    before = project_of(Blueprint(2, 2, WitnessPlace.CLOUD, era=Era.W2022))

    (design,) = answered(before, exists=exists).designs

    assert (design.witness, design.witness_paths) == (before.designs[0].witness, before.designs[0].witness_paths)
    assert design.site_with_role(SiteRole.THIRD) is None


def test_a_mediator_leaves_the_third_site_and_returns_to_it():
    storage = StorageChoice(product_named("powerstore-metro"))
    before = project_of(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2022, storage=storage))

    without = answered(before, exists=False)
    with_again = answered(without, exists=True)

    assert mediator_place(without.designs[0]) is MediatorPlace.PRIMARY
    assert without.designs[0].site_with_role(SiteRole.THIRD) is None
    assert mediator_place(with_again.designs[0]) is MediatorPlace.THIRD


def test_today_keeps_its_witness():
    before = project_of(Blueprint(2, 2, WitnessPlace.THIRD), Blueprint(1, 1, WitnessPlace.THIRD))
    before = revise(before, MarkToday("two-plus-two", "Today")).project
    assert witness_place(before.today) is WitnessPlace.THIRD

    after = answered(before, exists=False)

    assert (after.today.witness, after.today.sites) == (before.today.witness, before.today.sites)
    assert [witness_place(design) for design in after.designs if not design.is_today] == [WitnessPlace.PRIMARY]


@pytest.mark.slow
@pytest.mark.parametrize("exists", [False, True])
def test_proposals_use_a_third_site_only_if_the_client_has_one(exists):
    project = answered(project_of(Blueprint(2, 1, era=Era.W2025, vms=4)), exists=exists)

    stretched = [each.design for each in propose(project) if each.design and each.design.is_stretched]

    assert stretched
    assert {design.site_with_role(SiteRole.THIRD) is not None for design in stretched} == {exists}
