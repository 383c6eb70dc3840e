"""A volume without a second copy, on each kind of storage that can have one."""

import pytest

from designer.analysis.run import analyse
from designer.base.errors import DesignerError
from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.second_copy import SetSecondCopy, delete_command
from designer.editing.fixes import fix_for
from designer.editing.support.new_elements import ElementKind
from designer.model.era import Era
from designer.model.products import product_named
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace
from designer.planning.generate import generate
from designer.planning.storage_choice import usual_choice
from designer.runbook.assemble import assemble
from tests.support.blueprints import built
from tests.support.designs import changed_all
from tests.support.edits import revised

each_kind = pytest.mark.parametrize("product", ["storage-replica", "peer-persistence", "s2d-stretch", "srdf-ce"])
pytestmark = pytest.mark.every_case


def mirrored(product):
    storage = usual_choice(product_named(product), 2, 2)
    design = built(Blueprint(2, 2, WitnessPlace.THIRD, era=Era.W2025, vms=12, storage=storage, spread=True))
    return generate(changed_all(design, "vms", disk_gib=100))


def without_copy(design, lun_id="lun-01"):
    return revised(design, SetSecondCopy(design.id, (lun_id,), is_wanted=False))


def missing_copies(design):
    return [finding for finding in analyse(design) if finding.rule == "ST05"]


def users(design, lun_id="lun-01"):
    return {vm.id for vm in design.vms if lun_id in vm.luns}


@each_kind
def test_the_volume_keeps_its_vms_and_one_copy_through_later_edits(product):
    before = mirrored(product)
    design = without_copy(before)
    design = revised(design, AddElement(design.id, ElementKind.VM, wired=True))
    design = revised(design, SetProperty(design.id, "vm-05", "disk_gib", 900))
    for site in design.sites[:2]:
        design = revised(design, AddElement(design.id, ElementKind.NODE, inside=site.id, wired=True))

    used = {lun_id for vm in design.vms for lun_id in vm.luns}
    assert {lun_id for lun_id in used if design.lun(lun_id).r2 is None} == {"lun-01"}
    assert users(design) == users(before)
    [finding] = missing_copies(design)
    assert set(finding.subjects) == {"lun-01", *users(before)}


@each_kind
def test_the_fix_gives_the_design_that_it_was(product):
    before = mirrored(product)
    design = without_copy(before)

    fix = fix_for(Project(designs=(design,)), design.id, "ST05", missing_copies(design)[0].subjects)

    assert revised(design, fix) == before


def test_storage_replica_drops_the_two_logs_of_the_volume():
    before = mirrored("storage-replica")
    assert len(without_copy(before).luns) == len(before.luns) - 2


def test_the_copy_stays_at_the_site_of_the_vms():
    before = mirrored("peer-persistence")
    for lun in before.luns:
        design = without_copy(before, lun.id)
        sites = {design.node(design.vm(vm_id).node).site for vm_id in users(design, lun.id)}
        assert sites == {design.site_of(design.lun(lun.id).r1.array)}


@pytest.mark.parametrize(("clicked", "kept"), [("array-s", "array-p"), ("array-p", "array-s")])
def test_delete_removes_the_clicked_copy_and_never_the_last_one_in_use(clicked, kept):
    before = mirrored("peer-persistence")
    design = revised(before, delete_command(before, ("lun-01",), clicked))

    assert design.lun("lun-01").arrays == {kept}
    for state, store_id in ((design, kept), (before, "")):
        with pytest.raises(DesignerError, match="CSV-01 holds the disks of"):
            revised(state, delete_command(state, ("lun-01",), store_id))


def test_delete_removes_an_unused_volume():
    design = changed_all(mirrored("peer-persistence"), "vms", luns=("lun-01",))
    assert "lun-02" not in delete_command(design, ("lun-02",)).apply(Project(designs=(design,))).designs[0].by_id


def test_volumes_that_are_replicated_together_prefer_one_side():
    before = mirrored("peer-persistence")
    lun_ids = tuple(lun.id for lun in before.luns)
    design = revised(before, SetSecondCopy(before.id, lun_ids, is_wanted=False))

    assert revised(design, SetSecondCopy(design.id, lun_ids, is_wanted=True)).luns == before.luns


def test_the_runbook_stops_the_vms_before_the_site_of_their_only_copy_is_switched_off():
    design = without_copy(mirrored("storage-replica"), "lun-04")
    steps = (step for procedure in assemble(design).procedures for step in procedure.steps)

    assert any("CSV-04 has no second copy. Shut down VM-" in str(note) for step in steps for note in step.notes)
