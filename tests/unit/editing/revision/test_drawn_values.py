"""What the architect draws or imports stays, although every edit generates."""

import pytest

from designer.editing.commands.distance import SetDistance
from designer.editing.commands.elements import AddElement, AddVms, RemoveElements
from designer.editing.commands.variants import AddEmptyDesign
from designer.editing.copying.duplicate import CopyElements
from designer.editing.quick_fixes import missing_parts
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.table import DISTANCE
from designer.editing.support.new_elements import ElementKind
from designer.editing.unfinished import finished
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Host, Inventory, Machine, Origin
from designer.model.design_platform import Platform
from designer.model.project import Project
from designer.model.requirements import FactOrigin
from designer.model.site import SiteRole
from designer.model.value_kind import ValueKind
from designer.planning.generate import generate
from tests.support.edits import revised

ID = "design-1"


@pytest.fixture(scope="module")
def drawn():
    """A 2+1 with six VMs."""
    empty = AddEmptyDesign(platform=Platform()).apply(Project()).designs[0]
    second_node = AddElement(ID, ElementKind.NODE, inside="site-p", wired=True)
    return revised(generate(finished(empty)), second_node, *missing_parts.vms(empty, 5))


@pytest.mark.every_case
@pytest.mark.parametrize(("site_id", "home"), [("site-p", None), ("site-s", SiteRole.SECONDARY)])
def test_several_vms_get_a_home_site_only_where_they_would_leave(drawn, site_id, home):
    design = revised(drawn, *missing_parts.vms(drawn, 2, site_id))

    assert {(design.node(vm.node).site, vm.home_site, vm.set_values) for vm in design.vms[6:]} == {(site_id, home, ())}


@pytest.mark.every_case
@pytest.mark.parametrize(
    "command",
    [
        AddElement(ID, ElementKind.VM, inside="s1", wired=True),
        AddVms(ID, (("web", "s1"),)),
        CopyElements(ID, ("vm-01",), inside="s1"),
    ],
)
def test_a_vm_that_is_put_on_a_node_is_set_there(drawn, command):
    assert [vm.set_values for vm in revised(drawn, command).vms_on("s1")] == [(ValueKind.NODE,)]


@pytest.mark.every_case
def test_a_csv_stays_added_or_deleted(drawn):
    growth = SetFact(ID, "growth", 30)
    added = revised(drawn, AddElement(ID, ElementKind.LUN, wired=True), growth)
    deleted = revised(drawn, RemoveElements(ID, (drawn.luns[-1].id,)), growth)

    assert [len(design.luns) for design in (drawn, added, deleted)] == [4, 5, 3]
    assert len(generate(finished(deleted)).luns) == 3


@pytest.mark.parametrize("command", [SetDistance(ID, 20), SetFact(ID, "distance", 20), SetDistance(ID, 35)])
def test_the_distance_is_a_default_until_it_is_typed(drawn, command):
    assert DISTANCE.origin(drawn) is FactOrigin.DEFAULT
    assert DISTANCE.origin(revised(drawn, command)) is FactOrigin.STATED


def test_vms_imported_on_their_hosts_are_set_there():
    machines = tuple(Machine(f"app{n}", host="a", memory_mib=4096) for n in range(4))
    estate = Inventory(Origin("List"), hosts=tuple(map(Host, "abcd")), machines=machines)

    design = compose(estate, ImportOptions(), "list.csv").design

    assert {(design.name_of(vm.node), ValueKind.NODE in vm.set_values) for vm in design.vms} == {("a", True)}
    assert generate(design) is design
