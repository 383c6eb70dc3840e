"""The next proposal replaces those that nobody has edited, and Resize reports cheaper node counts."""

import json
from copy import replace
from functools import cache

import pytest

from designer.comparison.improvements.search import cheaper_node_counts
from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.comparison.proposal.summary import proposal_summary
from designer.editing.commands.elements import AddElement
from designer.editing.commands.prices import SetCostPeriod, SetNamedCost
from designer.editing.commands.properties import SetClusterSetting, SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.variants import DuplicateDesign, RecommendDesign, RenameDesign
from designer.editing.requirements.commands import SetFact, SwapSites
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.link import SanProtocol
from designer.model.prices import NamedCost
from designer.model.project import Project
from designer.model.project_data.baseline import Baseline, IssuedDocument
from designer.model.scenario import Action, ActionKind, Scenario
from designer.model.storage.catalogue import ACTIVE_ACTIVE, NO_REPLICATION, STORAGE_REPLICA
from designer.persistence.files import load, save
from designer.planning.advice import todays_blueprint
from designer.planning.blueprint import build
from designer.planning.extent import node_counts
from designer.report.issued import content_fingerprint
from tests.support.commands import in_process
from tests.support.edits import edited
from tests.support.prices import enter

OWN, PROPOSAL = "five-plus-five", "two-plus-one"


def with_proposal(project, products=(ACTIVE_ACTIVE,)):
    proposal = propose(project, ProposalScope(products=products))
    text = " ".join(map(str, proposal_summary(project, proposal)))
    return revise(project, proposal_command(proposal)).project, text


@cache
def oversized():
    """Ten servers for four small VMs, of which three servers would do."""
    return Project(designs=(build(replace(todays_blueprint(), primary=5, secondary=5, vms=4, network=None)),))


@cache
def proposed():
    return with_proposal(oversized())[0]


def grown(project):
    """Four VMs of 1,200 GiB exceed two servers of 2,048 GiB, the largest usual size."""
    design = project.design(PROPOSAL)
    memory = type(design.vms[0].memory)(startup_mib=1200 * 1024)
    for vm in design.vms:
        project = revise(project, SetProperty(PROPOSAL, vm.id, "memory", memory), follows=False).project
    return project


@pytest.mark.every_case
def test_only_the_proposal_is_marked_and_the_mark_is_not_printed():
    unmarked = proposed().with_design(proposed().design(PROPOSAL).evolve(is_proposal=False))

    assert [(design.id, design.is_proposal) for design in proposed().designs] == [(OWN, False), (PROPOSAL, True)]
    assert content_fingerprint(unmarked) == content_fingerprint(proposed())


@pytest.mark.every_case
def test_proposing_twice_changes_nothing_and_says_so():
    again, text = with_proposal(proposed())

    assert again is proposed()
    assert text == "There is nothing new to propose. Kept: 2+1."


@pytest.mark.parametrize(
    ("command", "stays"),
    [
        (SetFact(PROPOSAL, "growth", 80), True),
        (SetProperty(PROPOSAL, "vm-01", "vcpus", 12), True),
        (SetProperty(PROPOSAL, "site-p", "name", "Brno"), True),
        (SetProperty(PROPOSAL, "p1", "owned", value=True), True),
        (SetNamedCost(PROPOSAL, 0, NamedCost(name="Rack")), True),
        (SetClusterSetting(PROPOSAL, "targets.headroom_percent", 30), True),
        (AddElement(PROPOSAL, ElementKind.VM, "p1"), True),
        (SetCostPeriod(3), True),
        (SwapSites(PROPOSAL), True),
        (Regenerate((PROPOSAL,), releases_sizes=True), True),
        (SetProperty(OWN, "p1", "memory_mib", 1024 * 1024), True),
        (SetProperty(PROPOSAL, "p1", "memory_mib", 1024 * 1024), False),
        (SetClusterSetting(PROPOSAL, "same_servers", value=False), False),
        (AddElement(PROPOSAL, ElementKind.NODE, "site-p"), False),
        (RenameDesign(PROPOSAL, "Mine"), False),
        (RecommendDesign(PROPOSAL), False),
    ],
)
def test_a_choice_makes_a_proposal_the_architects_and_a_fact_does_not(command, stays):
    assert edited(proposed(), command).design(PROPOSAL).is_proposal is stays


@pytest.mark.every_case
def test_moving_symbols_is_no_edit_and_survives_the_next_proposal():
    layout = proposed().design(PROPOSAL).layout
    moved = layout.evolve(places=tuple(place.evolve(x=place.x + 40) for place in layout.places))
    project = proposed().with_design(proposed().design(PROPOSAL).evolve(layout=moved))
    project = revise(project, SetFact(OWN, "growth", 300), follows=False).project

    after, text = with_proposal(project)

    assert (after.design(PROPOSAL).layout, after.design(PROPOSAL).is_proposal) == (moved, True)
    assert text == "Sized anew: 2+1."


@pytest.mark.parametrize("command", [DuplicateDesign(PROPOSAL), AddVariant(PROPOSAL, 3, 3)])
def test_a_variant_that_is_made_from_a_proposal_is_the_architects(command):
    assert [design.id for design in edited(proposed(), command).designs if design.is_proposal] == [PROPOSAL]


def test_a_fact_that_is_kept_to_a_proposal_is_an_edit():
    assert not revise(proposed(), SetFact(PROPOSAL, "growth", 80)).unshared().design(PROPOSAL).is_proposal


@pytest.mark.slow
def test_other_node_counts_take_the_place_and_the_scenarios_and_leave_baselines_alone():
    scenario = Scenario(id="s", name="S", design=PROPOSAL, actions=(Action(kind=ActionKind.FAIL, target="node:p1"),))
    designs = proposed().designs[::-1]
    baseline = Baseline(id="b", name="1.0", designs=designs)
    project = grown(proposed().evolve(designs=designs, scenarios=(scenario,), kept_baselines=(baseline,)))

    after, text = with_proposal(project)

    successor, own = after.designs
    assert own == project.design(OWN)
    assert successor.is_proposal
    assert min(node_counts(successor)) > 2
    assert text == f"{successor.label} replaces 2+1."
    assert after.scenarios == (scenario.evolve(design=successor.id),)
    assert after.kept_baselines == (baseline,)


def issued(project, design_id):
    version = Baseline(id="v1", name="1.0", designs=project.designs, issued=IssuedDocument(design=design_id))
    return project.evolve(kept_baselines=(version,))


@pytest.mark.every_case
def test_an_issued_proposal_is_not_replaced():
    project = issued(grown(proposed()), PROPOSAL)

    after, _ = with_proposal(project)

    assert after.design(PROPOSAL) == project.design(PROPOSAL)


@pytest.mark.every_case
def test_a_proposal_on_another_product_renames_no_variant():
    after, _ = with_proposal(oversized(), (STORAGE_REPLICA,))

    assert [design.label for design in after.designs] == ["5+5", "2+1 Storage Replica"]


@pytest.mark.every_case
def test_a_proposal_of_the_same_shape_is_told_apart_by_its_own_label():
    design = build(replace(todays_blueprint(), primary=2, secondary=1, vms=4, network=None, san=SanProtocol.FC))

    after, _ = with_proposal(Project(designs=(design,)), (ACTIVE_ACTIVE, STORAGE_REPLICA))

    assert [design.label for design in after.designs[:2]] == ["2+1", "2+1 active-active"]


def test_an_issued_variant_is_wanted_in_compare_before_the_new_ones():
    pytest.importorskip("PySide6.QtWidgets", exc_type=ImportError)
    from designer.app.modes.compare.variant_choice import VariantChoice  # noqa: PLC0415 - needs Qt

    assert VariantChoice().including((PROPOSAL,)).wanted_ids(issued(proposed(), OWN)) == (OWN, PROPOSAL)


@pytest.mark.every_case
def test_an_own_variant_that_is_as_good_makes_the_proposal_needless():
    after, text = with_proposal(edited(proposed(), DuplicateDesign(PROPOSAL, "Mine")))

    assert [design.label for design in after.designs] == ["5+5", "Mine"]
    assert text == "Removed: 2+1. Kept: Mine."


@pytest.mark.slow
def test_the_proposal_of_a_product_that_no_longer_works_goes():
    project = edited(proposed(), SetFact(OWN, "distance", 1400))

    after, text = with_proposal(project, products=(ACTIVE_ACTIVE, NO_REPLICATION))

    assert [design.label for design in after.designs] == ["5+5", "2+0 single-site"]
    assert "Removed: 2+1." in text


@pytest.mark.every_case
def test_update_names_a_cheaper_node_count_that_the_project_lacks():
    assert "variant 2+1 would cost" in str(cheaper_node_counts(oversized())[OWN])
    assert not cheaper_node_counts(proposed())


@pytest.mark.slow
@pytest.mark.parametrize("sizing", ["--follow", "--resize"])
def test_update_hints_when_it_sizes_and_proposes_with_propose(tmp_path, sizing):
    save(oversized(), tmp_path / "p.geocluster")

    def update(flag):
        return json.loads(
            in_process("update", "p.geocluster", "-o", "p.geocluster", flag, "--json", cwd=tmp_path).stdout
        )

    (resized,) = update(sizing)["variants"]
    first, second = update("--propose")["proposal"], update("--propose")["proposal"]

    assert "2+1 would cost" in resized["cheaper_node_count"]
    assert first["added"] == second["kept"]
    assert len(first["added"]) == 4
    assert (second["added"], second["replaced"], second["removed"]) == ([], [], [])
    assert node_counts(load(tmp_path / "p.geocluster").design(OWN)) == (5, 5)


@pytest.mark.slow
def test_update_names_the_price_that_a_replaced_proposal_loses(tmp_path):
    save(grown(enter(proposed(), "server", 9000.0)), tmp_path / "p.geocluster")

    result = in_process("update", "p.geocluster", "-o", "p.geocluster", "--propose", "--json", cwd=tmp_path)

    answer = json.loads(result.stdout)
    (replaced,) = answer["proposal"]["replaced"]
    (successor,) = (variant for variant in answer["variants"] if variant["design"] == replaced["by"])
    assert replaced["by"] != PROPOSAL
    assert [line.split()[3] for line in successor["lost_prices"]] == ["9,000"]
