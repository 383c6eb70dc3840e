"""Moving one VM moves no other, and the others are still balanced when the nodes change."""

import pytest

from designer.editing.commands.elements import AddElement, ElementKind
from designer.editing.commands.properties import MoveVms, SetProperty
from designer.editing.commands.reshape import AddVariant
from designer.editing.requirements.out_of_date import has_stale_values
from designer.editing.revision.revise import revise
from tests.support.shipped import sample_project

pytestmark = pytest.mark.every_case

SAMPLE = sample_project("storage-replica")
DESIGN = SAMPLE.designs[0]
LAST = DESIGN.vms[-1].id


def nodes_by_vm(design):
    return {vm.id: vm.node for vm in design.vms}


@pytest.fixture(scope="module")
def moved():
    return revise(SAMPLE, MoveVms(DESIGN.id, (LAST,), "p1")).project


def test_the_other_vms_stay_also_through_an_edit_that_has_no_bearing_on_them(moved):
    edited = revise(moved, SetProperty(DESIGN.id, LAST, "guest_os", "Debian")).project

    for project in (moved, edited):
        assert nodes_by_vm(project.designs[0]) == nodes_by_vm(DESIGN) | {LAST: "p1"}
        assert not has_stale_values(project, DESIGN.id)


@pytest.mark.parametrize(
    "command", [AddElement(DESIGN.id, ElementKind.NODE, inside="site-p", wired=True), AddVariant(DESIGN.id, 3, 3)]
)
def test_a_further_node_still_gets_vms(moved, command):
    design = revise(moved, command).project.designs[-1]

    assert {vm.node for vm in design.vms} == design.node_ids
    assert design.vm(LAST).node == "p1"
