"""Typed names go into every new variant, and placed VMs into those that are derived."""

from copy import replace
from functools import cache

import pytest

from designer.comparison.proposal.propose import ProposalScope, proposal_command, propose
from designer.editing.commands.elements import RemoveElements, RenameElement
from designer.editing.commands.properties import MoveVms, SetClusterSetting
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.storage_product import ChangeStorage
from designer.editing.commands.variants import AddDesign, DuplicateDesign
from designer.editing.requirements.out_of_date import has_stale_values
from designer.editing.requirements.typed_names import has_default_name
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.set_values import automatic_values, with_set
from designer.model.storage.catalogue import CHOICES
from designer.model.value_kind import ValueKind
from designer.planning.advice import advised, todays_blueprint, usual_witness_of
from designer.planning.blueprint import WitnessPlace
from designer.planning.network.san import usual_san
from designer.planning.storage_choice import usual_choice
from tests.support.edits import edited

pytestmark = pytest.mark.slow

ID = "two-plus-one"
NAMES = {
    "site-p": "Leeds",
    "p1": "LDS-HV01",
    "p2": "LDS-HV02",
    "array-p": "LDS-SAN01",
    "array-s": "BFD-SAN01",
    "switch-p-a": "LDS-SW01",
    "switch-s-b": "BFD-SW02",
    "link-lan": "Dark fibre",
    "link-lan-b": "Carrier",
    "link-replication": "Metro link",
    "net-migration": "Moves",
    "path-p": "VPN Leeds",
    "witness": "YRK-FS01",
    "mediator": "YRK-MED01",
    "group-02": "Patient records",
}


def choice(storage, primary=2, secondary=1):
    return usual_choice(product_named(storage), primary, secondary)


def wizard(primary, secondary, storage="activecluster"):
    blueprint = replace(todays_blueprint(), primary=primary, secondary=secondary, vms=5, witness=WitnessPlace.THIRD)
    return AddDesign(advised(replace(blueprint, storage=choice(storage, primary, secondary))))


@cache
def plain():
    return edited(Project(), wizard(2, 1))


@cache
def named():
    return edited(plain(), *(RenameElement(ID, key, name) for key, name in NAMES.items()))


@cache
def placed():
    """Three of the five VMs are on P2, which balancing would not do, and one is on P1."""
    return edited(plain(), MoveVms(ID, ("vm-01", "vm-02", "vm-03"), "p2"), MoveVms(ID, ("vm-04",), "p1"))


def proposing(project, storage):
    return proposal_command(propose(project, ProposalScope(products=(product_named(storage),))))


def names_of(design):
    return {key: design.by_id[key].name for key in NAMES if key in design.by_id}


def without(*keys):
    return {key: name for key, name in NAMES.items() if key not in keys}


def set_nodes(design):
    return {vm.id: vm.node for vm in design.vms if ValueKind.NODE in vm.set_values}


def test_a_variant_from_the_wizard_has_every_typed_name():
    assert names_of(edited(named(), wizard(2, 2)).designs[1]) == NAMES


def test_a_proposal_has_the_typed_names_of_its_elements():
    project = edited(named(), proposing(named(), "storage-replica"))

    assert names_of(project.designs[1]) == without("mediator")


def test_elements_that_come_back_with_a_second_site_have_their_names():
    project = edited(named(), AddVariant(ID, 2, 0), AddVariant("two-plus-zero", 2, 2, storage="activecluster"))

    assert names_of(project.designs[2]) == NAMES


def test_elements_that_come_back_with_a_product_have_their_names():
    project = edited(named(), AddVariant(ID, 2, 2, storage="hyper-v-replica"))

    changed = edited(project, ChangeStorage("two-plus-two", choice("activecluster", 2, 2)))

    assert names_of(changed.designs[1]) == NAMES


def test_a_witness_of_another_kind_keeps_its_default_name():
    assert edited(named(), AddVariant(ID, 2, 2, WitnessPlace.CLOUD)).designs[1].witness.name == "Cloud witness"


def test_an_array_of_another_family_does_not_take_a_name_that_gives_the_family():
    array = plain().designs[0].array("array-p")
    project = edited(plain(), RenameElement(ID, array.id, f"{array.model} Leeds"), wizard(2, 2, "powerstore-metro"))

    assert project.designs[1].array("array-p").name == "Array P"


def test_a_name_follows_its_node_although_an_earlier_one_was_deleted():
    project = edited(named(), RemoveElements(ID, ("p1",)), wizard(1, 1))

    assert project.designs[1].nodes[0].name == "LDS-HV02"


def test_the_standby_cluster_has_its_typed_name():
    project = edited(
        plain(),
        AddVariant(ID, 2, 2, storage="hyper-v-replica"),
        SetClusterSetting("two-plus-two", "replica.standby_name", "TRUST-DR01"),
        AddVariant(ID, 3, 2, storage="hyper-v-replica"),
    )

    assert project.designs[2].replica.standby_name == "TRUST-DR01"


def test_a_duplicate_is_an_exact_copy():
    project = edited(plain(), AddVariant(ID, 2, 2), RenameElement(ID, "array-p", "LDS-SAN01"))

    original, copy = edited(project, DuplicateDesign("two-plus-two")).designs[1:]

    assert copy.arrays == original.arrays


@pytest.mark.parametrize("storage", ["s2d-campus", "storage-replica"])
def test_a_proposed_volume_is_named_after_its_vms_and_costs_the_same(storage):
    (lun_id,) = plain().designs[0].vm("vm-03").luns
    vm_ids = {vm.id for vm in plain().designs[0].vms if lun_id in vm.luns}
    start = edited(plain(), RenameElement(ID, lun_id, "CSV-SQL"))

    project = edited(start, proposing(start, storage))

    proposal, unnamed = project.designs[1], edited(plain(), proposing(plain(), storage)).designs[1]
    (volume,) = (lun for lun in proposal.luns if lun.name == "CSV-SQL")
    assert any(volume.id in proposal.vm(vm_id).luns for vm_id in vm_ids)
    assert proposal.nodes == unnamed.nodes
    assert [lun.r1 for lun in proposal.luns] == [lun.r1 for lun in unnamed.luns]
    assert not has_stale_values(project, proposal.id)
    assert edited(project, proposing(project, storage)).designs == project.designs


@pytest.mark.every_case
@pytest.mark.parametrize("product", CHOICES, ids=lambda product: product.id)
def test_no_generated_name_counts_as_typed(product):
    secondary = 0 if product.is_for_one_site else 2
    blueprint = replace(todays_blueprint(), secondary=secondary, storage=usual_choice(product, 2, secondary))
    blueprint = advised(replace(blueprint, witness=usual_witness_of(blueprint), san=usual_san(product)))
    design = AddDesign(blueprint).apply(Project()).designs[0]

    elements = [element for element in design.elements() if hasattr(element, "name")]
    of_facts = (*design.sites, *design.vms)
    assert [it.name for it in elements if it not in of_facts and not has_default_name(design, it)] == []


@pytest.mark.parametrize("counts", [(2, 2), (3, 1), (2, 0)])
def test_placed_vms_keep_their_nodes_in_a_derived_variant(counts):
    variant = edited(placed(), AddVariant(ID, *counts)).designs[1]

    assert set_nodes(variant) == {"vm-01": "p2", "vm-02": "p2", "vm-03": "p2", "vm-04": "p1"}


def test_a_frozen_cluster_uses_the_node_that_a_derived_variant_adds():
    design = plain().designs[0]
    frozen = plain().with_design(with_set(design, automatic_values(design)))

    larger, with_more_standbys = edited(frozen, AddVariant(ID, 3, 1), AddVariant(ID, 2, 2)).designs[1:]

    assert larger.vms_on("p3")
    assert set_nodes(with_more_standbys) == {vm.id: vm.node for vm in design.vms}


def test_a_vm_whose_node_is_gone_is_placed_automatically():
    assert set_nodes(edited(placed(), AddVariant(ID, 1, 1)).designs[1]) == {"vm-04": "p1"}


def test_deleting_a_vm_in_the_derived_variant_moves_no_placed_vm():
    project = edited(placed(), AddVariant(ID, 2, 2), RemoveElements("two-plus-two", ("vm-04",)))

    assert [project.designs[1].vm(vm_id).node for vm_id in ("vm-01", "vm-02", "vm-03")] == ["p2"] * 3


def test_placed_vms_keep_their_nodes_in_another_architecture():
    project = edited(placed(), ChangeStorage(ID, choice("hyper-v-replica")))

    assert set_nodes(project.designs[0]) == set_nodes(placed().designs[0])


def test_a_proposal_does_not_depend_on_placed_vms():
    with_placed, usual = (
        edited(start, proposing(start, "storage-replica")).designs[1] for start in (placed(), plain())
    )

    assert with_placed.vms == usual.vms
