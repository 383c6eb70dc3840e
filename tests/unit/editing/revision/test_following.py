"""Automatic values follow every edit, set ones stay, and stored ones are not changed unasked."""

from functools import cache
from pathlib import Path

import pytest

from designer.costs.parts import parts_of
from designer.costs.total import total_of
from designer.editing.commands.automatic import MakeAutomatic
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.importing import ImportDesign
from designer.editing.commands.properties import MoveVms, SetClusterSetting, SetProperty
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.requirements import out_of_date
from designer.editing.requirements.commands import SetFact
from designer.editing.requirements.out_of_date import has_stale_values, is_out_of_date
from designer.editing.revision.regenerate import KeepValues, Regenerate
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.importing.composition import compose
from designer.importing.draft import ImportOptions
from designer.importing.inventory import Inventory, Machine, Origin
from designer.importing.target_options import Target
from designer.model.products import product_named
from designer.model.project import Project
from designer.model.set_values import generated_elements, kinds_of, value_of
from designer.model.value_kind import ValueKind
from designer.persistence.files import load, save
from designer.planning.storage_choice import Variant
from tests.support.commands import in_process
from tests.support.edits import edited
from tests.support.shipped import sample_project

GIB = 1024
EVEN, STANDBY = "two-plus-two", "two-plus-one"
DOUBLING = SetFact(EVEN, "growth", 100)
FIRST_GIB, DOUBLED_GIB = [384, 768], [512, 1024]
"""Twelve VMs take 384 GiB. With 10 % free, that is 512 GiB at 20 % growth and 853 at 100 %, on two nodes or one."""
OLD_FILES = sorted((Path(__file__).parents[3] / "golden" / "files").glob("*.geocluster"))


@cache
def start():
    machines = tuple(Machine(f"app{n:02d}", memory_mib=32 * GIB, processors=4, disk_mib=3000 * GIB) for n in range(12))
    variants = tuple(Variant(2, secondary, product_named("storage-replica")) for secondary in (2, 1))
    options = ImportOptions(target=Target(nodes=variants))
    return Project(designs=compose(Inventory(Origin("List"), machines=machines), options, "list.csv").designs)


@cache
def stale():
    return revise(start(), DOUBLING, follows=False).project


def memory_gib(project):
    return [design.node("p1").memory_mib // GIB for design in project.designs]


def vm_counts(design):
    return {node.id: len(design.vms_on(node.id)) for node in design.nodes}


def bills(project):
    return [parts_of(design) for design in project.designs]


def values(project):
    elements = (element for design in project.designs for element in generated_elements(design))
    return [value_of(element, kind) for element in elements for kind in kinds_of(element)]


@pytest.mark.every_case
def test_sizes_follow_in_every_variant_and_back():
    revision = revise(start(), DOUBLING)

    assert memory_gib(start()) == FIRST_GIB
    assert memory_gib(revision.project) == DOUBLED_GIB
    assert memory_gib(revision.unshared()) == [DOUBLED_GIB[0], FIRST_GIB[1]]
    assert bills(edited(revision.project, SetFact(EVEN, "growth", 20))) == bills(start())


@pytest.mark.every_case
def test_keeping_the_sizes_keeps_the_edit_and_the_bill():
    project = revise(start(), DOUBLING).with_sizes_kept()

    assert project.design(STANDBY).cluster.requirements.workload_growth_percent == 100
    assert bills(project) == bills(start())
    assert not has_stale_values(project, EVEN)


@pytest.mark.every_case
def test_a_lone_standby_runs_only_a_vm_that_must_run_there():
    at_home = edited(start(), SetProperty(STANDBY, "vm-01", "home_site", "secondary"))

    assert vm_counts(start().design(STANDBY)) == {"p1": 6, "p2": 6, "s1": 0}
    assert [vm.id for vm in at_home.design(STANDBY).vms_on("s1")] == ["vm-01"]


def test_vms_follow_a_node_that_comes_or_goes():
    added = AddElement(STANDBY, ElementKind.NODE, inside="site-s", wired=True)
    project = edited(start(), added, RemoveElements(EVEN, ("s2",)))

    assert list(vm_counts(project.design(STANDBY)).values()) == [3, 3, 3, 3]
    assert vm_counts(project.design(EVEN)) == {"p1": 6, "p2": 6, "s1": 0}


@pytest.mark.parametrize("spreads", [True, False])
def test_a_moved_vm_stays_until_it_is_made_automatic(spreads):
    moved = edited(
        start(), SetClusterSetting(STANDBY, "spreads_vms", spreads), MoveVms(STANDBY, ("vm-01",), "s1"), DOUBLING
    )
    released = edited(moved, MakeAutomatic(STANDBY, (("vm-01", ValueKind.NODE),)))

    assert moved.design(STANDBY).vm("vm-01").node == "s1"
    assert vm_counts(released.design(STANDBY))["s1"] == 0


def test_a_new_name_generates_nothing_and_moves_no_vm_later(monkeypatch):
    start()
    with monkeypatch.context() as patch:
        patch.setattr(out_of_date, "generate", pytest.fail)
        project = edited(start(), RenameElement(EVEN, "vm-01", "zulu"))

    assert not has_stale_values(project, EVEN)
    assert not has_stale_values(project, STANDBY)


@pytest.mark.every_case
def test_a_variant_with_all_values_set_stays_until_it_is_released():
    built = edited(start(), KeepValues((EVEN, STANDBY), sets_all=True), DOUBLING)

    assert values(built) == values(start())
    assert bills(edited(built, Regenerate((EVEN, STANDBY), releases_sizes=True))) == bills(edited(start(), DOUBLING))


@pytest.mark.every_case
def test_stale_sizes_are_kept_by_an_edit_and_a_copy_and_changed_by_an_update():
    revision = revise(stale(), SetFact(EVEN, "headroom", 11))

    assert is_out_of_date(stale(), EVEN)
    assert (revision.stale_ids, bills(revision.project)) == ((EVEN, STANDBY), bills(start()))
    assert not is_out_of_date(revision.project, EVEN)
    assert sorted(memory_gib(edited(stale(), DuplicateDesign(EVEN)))) == [FIRST_GIB[0], *FIRST_GIB]
    assert memory_gib(edited(stale(), Regenerate((EVEN, STANDBY)))) == DOUBLED_GIB


@pytest.mark.parametrize("path", OLD_FILES, ids=lambda path: path.stem)
def test_a_stored_project_keeps_its_values_and_totals_through_a_rename(path):
    stored = load(path)
    design = stored.designs[0]

    project = edited(stored, RenameElement(design.id, design.nodes[0].id, "HV01"))

    assert values(project) == values(stored)
    assert total_of(project.designs[0], project.prices).amount == total_of(design, stored.prices).amount


@pytest.mark.slow
def test_update_changes_sizes_only_as_its_flags_say(tmp_path):
    save(edited(start(), SetProperty(STANDBY, "p1", "memory_mib", 2048 * GIB)), tmp_path / "a.geocluster")

    def updated(*flags):
        in_process("update", "a.geocluster", "-o", "b.geocluster", "--growth", "100", *flags, cwd=tmp_path)
        return memory_gib(load(tmp_path / "b.geocluster"))

    assert updated() == [FIRST_GIB[0], 2048]
    assert updated("--follow") == [DOUBLED_GIB[0], 2048]
    assert updated("--resize") == DOUBLED_GIB


def test_more_memory_in_one_server_moves_no_vm_and_changes_no_volume():
    before = start().design(EVEN)

    after = edited(start(), SetProperty(EVEN, "p1", "memory_mib", 1024 * GIB)).design(EVEN)

    assert (after.vms, after.luns) == (before.vms, before.luns)


@pytest.mark.every_case
def test_naming_a_csv_changes_no_value():
    stored = sample_project("active-active")

    project = edited(stored, RenameElement(EVEN, "lun-01", "Data"))

    assert values(project) == values(stored)
    assert not has_stale_values(project, EVEN)


def test_an_imported_design_keeps_the_values_that_it_brings():
    project = edited(Project(), ImportDesign(stale().design(EVEN), "plan.drawio"))

    assert memory_gib(project) == FIRST_GIB[:1]


def test_vms_that_are_renamed_to_domain_controllers_move_to_different_sites():
    first, second, *_ = start().design(EVEN).vms_on("p1")

    project = edited(start(), RenameElement(EVEN, first.id, "DC01"), RenameElement(EVEN, second.id, "DC02"))

    design = project.design(EVEN)
    assert {design.node(design.vm(vm.id).node).site for vm in (first, second)} == {"site-p", "site-s"}
