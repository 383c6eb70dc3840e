"""Edits of a copy of Today that has an unclustered VM, an unmirrored volume and a witness named by its share."""

import pytest

from designer.comparison.plan.steps import StepGroup, plan_of
from designer.comparison.plan.work import Work
from designer.editing.commands.drawing import WireStorage
from designer.editing.commands.elements import AddElement
from designer.editing.commands.properties import SetProperty
from designer.editing.commands.variants import DuplicateDesign
from designer.editing.fixes import fix_for
from designer.editing.support.lookups import with_element
from designer.editing.support.new_elements import ElementKind
from designer.editing.undo.session import Session
from designer.model.project import Project
from designer.planning.sizing.array_need import needed_gib
from tests.support.findings import found
from tests.support.today import TODAY_ID, edited, with_today

SHARE = r"\\FS01\witness$"
LOCAL_VM = "vm-01"


@pytest.fixture(scope="module")
def project():
    today = with_today().today
    today = with_element(today, today.vm(LOCAL_VM).evolve(luns=()), today.luns[0].evolve(r2=None, writable=None))
    groups = tuple(group for group in today.groups if group.vm != LOCAL_VM)
    today = today.evolve(groups=groups, witness=today.witness.evolve(name=SHARE))
    return edited(Project(designs=(today,)), DuplicateDesign(TODAY_ID))


def disks(design):
    return {vm.id: vm.luns for vm in design.vms}


def fix_about(project, rule, subject):
    copy = project.designs[1]
    finding = next(finding for finding in found(copy, rule) if subject in finding.subjects)
    return fix_for(project, copy.id, rule, finding.subjects)


def test_the_fix_clusters_a_vm_and_names_the_volume_that_it_gets(project):
    fix, session = fix_about(project, "SF01", LOCAL_VM), Session(project)

    session.run(fix)

    today, copy = session.project.designs
    (volume_id,) = copy.vm(LOCAL_VM).luns
    assert copy.lun(volume_id).r2 is not None
    assert copy.name_of(volume_id) in str(fix.label(project))
    assert copy.group_of(LOCAL_VM).preferred_owners[0] == copy.vm(LOCAL_VM).node
    assert disks(copy) == disks(today) | {LOCAL_VM: (volume_id,)}
    assert not [finding for finding in found(copy, "SF01") if LOCAL_VM in finding.subjects]
    session.undo()
    assert session.project == project


def test_the_vm_goes_to_the_volume_with_the_most_measured_free_space(project):
    copy = project.designs[1]
    roomy = next(lun for lun in reversed(copy.luns) if lun.r2 and lun.csv)
    luns = tuple(lun.evolve(free_gib=900 if lun is roomy else 5) for lun in copy.luns)
    measured = project.with_design(copy.evolve(luns=luns))

    assert edited(measured, fix_about(measured, "SF01", LOCAL_VM)).designs[1].vm(LOCAL_VM).luns == (roomy.id,)


def test_the_fix_of_an_unmirrored_volume_mirrors_it_and_moves_no_disks(project):
    volume_id = project.today.luns[0].id

    today, copy = edited(project, fix_about(project, "ST05", volume_id)).designs

    assert copy.lun(volume_id).r2 is not None
    assert disks(copy) == disks(today)


def test_other_edits_leave_a_vm_on_its_hosts_disks(project):
    copy_id = project.designs[1].id
    adding = AddElement(copy_id, ElementKind.NODE, inside="site-s", wired=True)

    assert edited(project, adding, WireStorage(copy_id)).design(copy_id).vm(LOCAL_VM).luns == ()


def test_a_witness_of_another_type_or_place_loses_the_path_of_the_share(project):
    copy = project.designs[1]
    in_cloud = edited(project, SetProperty(copy.id, copy.witness.id, "kind", "cloud"))
    moved = edited(project, fix_for(project, copy.id, "QU01"))

    assert [design.witness.name for design in in_cloud.designs] == [SHARE, "Cloud witness"]
    assert [design.witness.name for design in moved.designs] == [SHARE, "File share witness"]


def test_correcting_where_todays_share_is_keeps_its_path(project):
    corrected = edited(project, SetProperty(TODAY_ID, project.today.witness.id, "site", "site-s"))

    assert {design.witness.name for design in corrected.designs} == {SHARE}


def test_a_server_that_is_added_has_a_present_cpu(project):
    old_cpu = "Intel(R) Xeon(R) CPU E5-2650 v4"
    project = edited(project, *(SetProperty(TODAY_ID, node_id, "cpu_family", old_cpu) for node_id in ("s1", "s2")))

    copy = edited(project, AddElement(project.designs[1].id, ElementKind.NODE, inside="site-s", wired=True)).designs[1]

    assert [node.cpu_family for node in copy.nodes_in("site-s")] == [old_cpu, old_cpu, "Xeon Gold 6500"]


def test_a_mirror_that_overfills_an_array_waits_for_space_which_the_fix_buys(project):
    volume = project.today.luns[0]
    target = next(array for array in project.today.arrays if array.id != volume.r1.array)
    full_gib = needed_gib(project.today, target)
    full = edited(project, SetProperty(TODAY_ID, target.id, "usable_gib", full_gib))

    today, copy = edited(full, fix_about(full, "ST05", volume.id)).designs
    unextended = with_element(copy, copy.array(target.id).evolve(usable_gib=full_gib))

    assert not found(copy, "ST49")
    assert [step.work for step in plan_of(copy, today).steps][:2] == [Work.STORAGE, Work.MIRROR]
    (mirror,) = (step for step in plan_of(unextended, today).steps if step.work is Work.MIRROR)
    assert mirror.group is StepGroup.AFTER_DELIVERY
    assert target.name in str(mirror.details[0])
