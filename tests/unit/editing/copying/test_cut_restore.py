"""Cut and paste inside a variant moves: lines, second copies and what ran there come back with it."""

from designer.editing.commands.elements import AddElement, ElementKind, RemoveElements
from designer.editing.commands.placement import SetLocked
from designer.editing.commands.properties import SetProperty
from designer.editing.copying.clipboard import Paste, copy, cut, vms_cut_with
from designer.editing.copying.cut_restore import Cutting
from tests.support.builders import project_of, two_plus_one
from tests.support.unstretched import single_site

D = "two-plus-one"


def _cut(*ids, project=None):
    """The project without the elements, and the paste that follows."""
    project = project or project_of()
    design = project.design(D)
    after = RemoveElements(D, (*ids, *(one for one in vms_cut_with(design, ids) if one not in ids))).apply(project)
    return after, Paste(D, cut(design, ids), cutting=Cutting(design, after.design(D), ids))


def _pairs(design):
    return {lun.id: tuple(copy.array for copy in lun.copies) for lun in design.luns}


def test_an_array_comes_back_with_its_lines_and_its_copies_of_the_luns():
    project, paste = _cut("array-p")
    assert _pairs(project.design(D)) == {"lun-01": ("array-s",), "lun-02": ("array-s",)}

    after = paste.apply(project).design(D)

    assert after == two_plus_one()


def test_a_node_takes_the_machines_that_run_on_it_along_and_brings_them_back():
    before = two_plus_one(vms=4)
    project, paste = _cut("p1", project=project_of(before))
    assert [vm.id for vm in project.design(D).vms] == [vm.id for vm in before.vms if vm.node != "p1"]

    assert paste.apply(project).design(D) == before


def test_the_site_of_a_single_host_gains_no_cluster_networks_by_a_cut_and_comes_back():
    before = single_site(1).evolve(id=D)
    project, paste = _cut("site-p", project=project_of(before))
    assert {network.id for network in project.design(D).networks} <= {network.id for network in before.networks}

    assert paste.apply(project).design(D) == before


def test_a_node_pasted_into_the_other_site_keeps_its_name_and_uses_the_array_there():
    project, paste = _cut("p2")

    after = Paste(D, paste.text, inside="site-s", cutting=paste.cutting).apply(project).design(D)

    assert (after.node("p2").site, after.node("p2").name) == ("site-s", "P2")
    assert [link.array for link in after.san_links_of("p2")] == ["array-s"]


def test_what_was_edited_in_between_stays_edited():
    project, paste = _cut("array-p")
    project = SetProperty(D, "lun-01", "r1.size_gib", 700).apply(project)
    project = AddElement(D, ElementKind.NODE, inside="site-p", name="New").apply(project)

    after = paste.apply(project).design(D)

    pair = after.lun("lun-01")
    assert [(copy.array, copy.size_gib) for copy in pair.copies] == [("array-p", 100), ("array-s", 700)]
    assert after.node("p3").name == "New"


def test_a_name_taken_since_is_not_given_twice():
    project, paste = _cut("p1")
    project = SetProperty(D, "s1", "name", "P1").apply(project)

    after = paste.apply(project).design(D)

    assert [node.name for node in after.nodes] == ["P3", "P2", "P1"]


def test_a_note_written_since_has_no_name_to_take():
    project, paste = _cut("p1")
    project = AddElement(D, ElementKind.NOTE, x=0, y=900).apply(project)

    after = paste.apply(project).design(D)

    assert after.san_links == two_plus_one().san_links


def test_the_second_paste_makes_a_copy_on_the_same_array_and_networks():
    project, paste = _cut("p1")

    after = paste.apply(paste.apply(project)).design(D)

    assert [node.name for node in after.nodes] == ["P1", "P2", "S1", "P3"]
    assert [link.array for link in after.san_links_of("p3")] == ["array-p"]
    assert after.node("p3").nics == after.node("p1").nics


def test_a_copied_array_is_joined_like_a_dragged_one():
    after = Paste(D, copy(two_plus_one(), ["array-p"])).apply(project_of()).design(D)

    assert [link.node for link in after.san_links if link.array == "array-p-2"] == ["p1", "p2"]
    assert [(link.a, link.b) for link in after.replication_links] == [("array-p", "array-s")]
    assert _pairs(after) == _pairs(two_plus_one())


def test_a_copied_array_at_the_site_of_its_partner_does_not_replicate_inside_it():
    after = Paste(D, copy(two_plus_one(), ["array-p"]), inside="site-s").apply(project_of()).design(D)

    assert after.array("array-s-2").site == "site-s"
    assert len(after.replication_links) == 1


def test_a_locked_node_pasted_into_the_other_site_stays_in_its_own_as_it_does_when_moved():
    locked = SetLocked(D, ("p1",), locked=True).apply(project_of())
    project, paste = _cut("p1", "p2", project=locked)

    after = Paste(D, paste.text, inside="site-s", cutting=paste.cutting).apply(project).design(D)

    assert (after.node("p1").site, after.node("p2").site) == ("site-p", "site-s")
    assert after.layout.place_of("p1") == locked.design(D).layout.place_of("p1")
