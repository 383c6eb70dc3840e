"""VMs lie on volumes of their own site, however they came there, so that Windows leaves them where they are."""

from copy import replace

import pytest

from designer.editing.commands.elements import AddElement, AddVms
from designer.editing.commands.properties import MoveVms
from designer.editing.fixes import fix_for
from designer.editing.revision.regenerate import Regenerate
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.infrastructure.storage.site_affinity import displaced_vms
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.advice import advised
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.storage_choice import usual_choice
from designer.planning.variants import with_product
from tests.support.blueprints import built
from tests.support.designs import changed, changed_all
from tests.support.edits import applied
from tests.support.findings import found
from tests.support.write_loads import with_settings

PRODUCTS = ("activecluster", "storage-replica")


def cluster(product, primary=2, secondary=2, *, spread=True, era=Era.W2025, volumes=4):
    storage = replace(usual_choice(product_named(product), primary, secondary), volumes=volumes)
    return built(
        advised(Blueprint(primary, secondary, WitnessPlace.THIRD, vms=8, era=era, storage=storage, spread=spread))
    )


def uneven(design):
    """VMs of different sizes, whose disks are in another order than their memory."""
    vms = [
        vm.evolve(memory=vm.memory.evolve(startup_mib=1024 * (9 - at)), disk_gib=100 + 70 * (at * 3 % 8))
        for at, vm in enumerate(design.vms)
    ]
    return design.evolve(vms=tuple(vms))


def site_of(design, vm):
    return design.node(vm.node).site


def assert_each_csv_serves_one_site(design):
    for lun in design.luns:
        sites = {site_of(design, vm) for vm in design.vms if lun.id in vm.luns}
        assert len(sites) <= 1, lun.id
    assert not [rule for rule in ("ST57", "ST39", "ST32") if found(design, rule)]


@pytest.mark.parametrize("product", PRODUCTS)
def test_generating_gives_each_site_its_own_csvs(product):
    design = generate(uneven(cluster(product)))

    assert {site_of(design, vm) for vm in design.vms} == {"site-p", "site-s"}
    assert_each_csv_serves_one_site(design)


def test_the_packing_does_not_depend_on_where_the_vms_were():
    design = uneven(cluster("activecluster"))

    assert generate(changed_all(design, "vms", node="s2", luns=("lun-03",))) == generate(design)


def test_a_csv_that_one_site_cannot_fill_goes_to_the_other():
    design = with_settings(cluster("activecluster", spread=False), automatic_csvs=True)

    design = generate(changed(design, "vms", "vm-01", node="s1", disk_gib=2000))

    assert {vm.luns[0] for vm in design.vms} == {"lun-01", "lun-02", "lun-03", "lun-04"}
    assert_each_csv_serves_one_site(design)


def test_vms_on_a_single_csv_are_not_spread():
    design = generate(with_settings(cluster("activecluster", spread=False, volumes=1), spreads_vms=True))

    assert {site_of(design, vm) for vm in design.vms} == {"site-p"}


def test_a_change_of_product_keeps_the_sites_apart_also_for_disks_of_unknown_size():
    design = changed_all(cluster("storage-replica", 3, 1), "vms", disk_gib=None)

    assert_each_csv_serves_one_site(with_product(design, usual_choice(product_named("activecluster"), 3, 1)))


@pytest.mark.parametrize("product", PRODUCTS)
def test_a_vm_on_a_csv_of_the_other_site_is_reported_and_fixed(product):
    design = changed(cluster(product, spread=False), "vms", "vm-01", node="s1")

    (finding,) = found(design, "ST57")
    fixed = applied(design, fix_for(Project(designs=(design,)), design.id, "ST57", finding.subjects))

    assert str(finding.message).startswith("Windows will migrate VM-01 to the primary site")
    assert fixed.vm("vm-01").node == "s1"
    assert_each_csv_serves_one_site(fixed)


def test_windows_moves_no_vm_before_2016_between_racks_or_against_its_possible_owners():
    def mixed(design):
        return changed(design, "vms", "vm-01", node="s1")

    confined = changed(cluster("activecluster", spread=False), "groups", "group-01", possible_owners=("s1", "s2"))

    assert not displaced_vms(mixed(cluster("activecluster", spread=False, era=Era.W2012R2)))
    assert not displaced_vms(mixed(cluster("s2d-campus", spread=False)))
    assert not displaced_vms(mixed(confined))


@pytest.mark.parametrize("product", PRODUCTS)
@pytest.mark.parametrize(("spread", "csvs"), [(True, 4), (False, 5)])
@pytest.mark.parametrize(
    "command",
    [
        MoveVms("two-plus-two", ("vm-01",), "s1"),
        AddElement("two-plus-two", ElementKind.VM, inside="s1", wired=True),
        AddVms("two-plus-two", tuple((f"new-{number}", "s1") for number in range(12))),
    ],
    ids=["moved", "dropped", "pasted"],
)
def test_a_vm_that_comes_to_a_site_gets_a_volume_there(product, spread, csvs, command):
    before = cluster(product, spread=spread)

    design = applied(before, command)

    assert_each_csv_serves_one_site(design)
    assert sum(lun.csv for lun in design.luns) == csvs
    assert all(design.vm(vm.id) == vm for vm in before.vms[1:])


@pytest.mark.parametrize("product", PRODUCTS)
def test_a_csv_follows_when_all_its_vms_move(product):
    before = cluster(product, spread=False)
    vm_ids = tuple(vm.id for vm in before.vms if vm.luns == ("lun-01",))

    design = applied(before, MoveVms(before.id, vm_ids, "s1"))

    assert [vm.luns for vm in design.vms] == [vm.luns for vm in before.vms]
    assert_each_csv_serves_one_site(design)


@pytest.mark.every_case
@pytest.mark.parametrize("spread", [True, False])
@pytest.mark.parametrize(("node", "site"), [("s1", "site-s"), ("p1", "site-p")])
def test_an_added_vm_keeps_its_site_in_every_variant_and_through_resize(spread, node, site):
    shapes = (("activecluster", 2, 1), ("activecluster", 2, 2), ("storage-replica", 1, 1))
    stretched = [cluster(*shape, spread=spread) for shape in shapes]
    project = Project(designs=(*stretched, cluster("hyper-v-replica", 3, 2, spread=False)))

    for _ in range(3):
        project = revise(project, AddElement("two-plus-two", ElementKind.VM, inside=node, wired=True)).project
    resized = revise(project, Regenerate(tuple(design.id for design in project.designs))).project

    for designs in (project.designs, resized.designs):
        sites = [{site_of(design, vm) for vm in design.vms[8:]} for design in designs]
        assert sites == [{site}, {site}, {site}, {"site-p"}]
        for design in designs:
            assert_each_csv_serves_one_site(design)


def test_the_lun_of_a_vm_that_is_added_at_the_secondary_site_is_writable_there_in_every_variant():
    project = Project(designs=(built(Blueprint(2, 1, vms=2)), built(Blueprint(2, 2, vms=2))))

    project = revise(project, AddElement("two-plus-one", ElementKind.VM, inside="s1", wired=True)).project

    for design in project.designs:
        vm = design.vms[-1]
        assert (site_of(design, vm), design.lun(vm.luns[0]).writable_array) == ("site-s", "array-s")


def test_resize_does_not_move_back_a_dropped_vm_that_was_moved():
    design = applied(cluster("activecluster"), AddElement("two-plus-two", ElementKind.VM, inside="s1", wired=True))

    design = generate(applied(design, MoveVms(design.id, (design.vms[-1].id,), "p1")))

    assert site_of(design, design.vms[-1]) == "site-p"
