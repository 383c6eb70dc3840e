"""Compare suggests what never changes by itself: a value that was set, or a node count."""

from copy import replace

import pytest

from designer.assessment.assess import assess
from designer.comparison.compare import rank, with_improvements
from designer.comparison.improvements import node_counts
from designer.comparison.proposal import search
from designer.comparison.proposal.assessor import Assessor
from designer.comparison.proposal.start import product_of
from designer.comparison.sweep import evaluate_shape
from designer.costs.parts import parts_of
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.reshape import AddDerivedDesign
from designer.editing.requirements.commands import SetFact, SetOwnedEquipment
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.model.equipment import Equipment, EquipmentKind
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.storage.catalogue import ACTIVECLUSTER, STORAGE_REPLICA
from designer.planning.advice import advised, todays_blueprint
from designer.planning.blueprint import build
from designer.planning.generate import generate
from designer.planning.reshape import shape_of
from designer.planning.storage_choice import usual_choice
from tests.support.client_facts import GIB, edited
from tests.support.shipped import sample_project

pytestmark = pytest.mark.every_case

STANDBY, EVEN = "two-plus-one", "two-plus-two"


def ranking_of(project):
    return with_improvements(project, rank(project, [assess(design, project) for design in project.designs]))


def with_vm_on_standby():
    return edited(sample_project("three-variants"), SetProperty(STANDBY, "vm-01", "node", "s1"))


def with_memory(gib, *design_ids):
    project = sample_project("three-variants")
    for design in map(project.design, design_ids):
        project = edited(project, *(SetProperty(design.id, node.id, "memory_mib", gib * GIB) for node in design.nodes))
    return project


def oversized():
    """Ten servers for four small VMs."""
    return Project(designs=(generate(build(replace(todays_blueprint(), primary=5, secondary=5, vms=4))),))


@pytest.mark.parametrize(
    ("make", "label"),
    [
        (with_vm_on_standby, "2+1 with automatic VM placement"),
        (lambda: with_memory(4096, STANDBY), "2+1 with automatic memory"),
        (oversized, "2+1"),
    ],
)
def test_the_improvement_ranks_first_once_it_is_added_and_has_the_promised_bill(make, label):
    project = make()
    improvement = ranking_of(project).improvements[0]
    assert str(improvement.label) == label

    after = edited(project, AddDerivedDesign(improvement.design, label))

    ranking = ranking_of(after)
    assert (ranking.recommendation.design, ranking.improvements) == (after.designs[-1].id, ())
    assert parts_of(after.designs[-1]) == parts_of(improvement.design)


def test_making_all_values_automatic_keeps_the_improvements_promise():
    released = edited(with_vm_on_standby(), Regenerate((STANDBY,), releases_sizes=True))

    assert ranking_of(released).recommendation.design == STANDBY


def test_a_value_that_is_set_in_the_winner_too_does_not_decide():
    assert ranking_of(with_memory(4096, STANDBY, EVEN)).improvements == ()


def test_set_memory_that_is_too_small_is_enlarged_in_an_up_to_date_variant():
    project = edited(sample_project("three-variants"), SetProperty(STANDBY, "s1", "memory_mib", 64 * GIB))

    improvement = ranking_of(project).improvements[0]

    assert "of memory in S1, variant 2+1 would meet every target" in str(improvement.text)
    assert generate(improvement.design) is improvement.design


def test_nothing_is_built_where_arithmetic_rules_out_a_saving(monkeypatch):
    monkeypatch.delattr(node_counts, "variant_of")

    assert ranking_of(sample_project("three-variants")).improvements == ()


def test_no_node_count_is_set_against_stale_sizes():
    grown = edited(oversized(), SetFact("five-plus-five", "growth", 900))

    assert ranking_of(revise(grown, SetFact("five-plus-five", "growth", 0), follows=False).project).improvements == ()


def test_propose_and_the_sweep_leave_the_lone_standby_empty():
    by_hand, automatic = with_vm_on_standby().design(STANDBY), sample_project("three-variants").design(STANDBY)
    by_hand = by_hand.evolve(cluster=by_hand.cluster.evolve(spreads_vms=True))

    terms = search.SearchTerms(Assessor(Project()), [by_hand])
    assert not search.CountSearch(terms, product_of(by_hand)).built((2, 1)).design.vms_on("s1")
    assert evaluate_shape(by_hand, shape_of(automatic)).value("node-loss") == "L"


def test_a_variant_whose_owned_servers_are_too_small_is_suggested_with_more_nodes():
    def variant(design_id, product, nodes):
        blueprint = replace(todays_blueprint(), primary=nodes, secondary=nodes, vms=40, vm_memory_mib=16 * GIB)
        blueprint = replace(blueprint, storage=usual_choice(product, nodes, nodes))
        return generate(build(advised(blueprint))).evolve(id=design_id, label=design_id)

    project = Project(designs=(variant("small", STORAGE_REPLICA, 2), variant("dear", ACTIVECLUSTER, 8)))
    server = Equipment(kind=EquipmentKind.SERVER, site=SiteRole.SECONDARY, memory_mib=276 * GIB, cores_per_socket=16)
    project = edited(project, SetOwnedEquipment("small", (server, server)))
    ranking = ranking_of(project)
    assert ranking.recommendation.design == "dear"

    assert ranking.improvements[0].based_on == "small"
    assert len(ranking.improvements[0].design.nodes) > 4
    assert ranking.improvements[0].assessment.meets_targets
