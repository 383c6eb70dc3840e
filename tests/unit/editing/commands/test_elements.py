"""Adding what the palette offers, and renaming."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.connections import Connect
from designer.editing.commands.elements import AddElement, AddVms, RenameElement
from designer.editing.layout.bounds import boxes
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.era import Era
from designer.model.layout import Layout
from designer.model.policy import QuorumMode
from designer.model.project import Project
from designer.model.site import SiteRole
from designer.model.witness import WitnessKind
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of, two_plus_one
from tests.support.edits import applied
from tests.support.refusals import refused_with

D = "two-plus-one"
EMPTY = Design(id=D, label="Empty")


def _added(kind, project=None, **details):
    project = project or project_of()
    command = AddElement(D, kind, **details)
    after = command.apply(project).design(D)
    return after, after.by_id[command.new_id(project)]


@pytest.mark.parametrize(("site", "new_id", "name"), [("site-p", "p3", "P3"), ("site-s", "s2", "S2")])
def test_a_node_gets_the_next_id_and_name_of_its_site(site, new_id, name):
    _, node = _added(ElementKind.NODE, inside=site)

    assert (node.id, node.name, node.site) == (new_id, name, site)


def test_a_list_of_vms_gives_those_that_are_added_one_by_one():
    wanted = (("SQL", "p1"), ("", "s1"), ("sql", "p2"), ("P1", "p2"))
    one_by_one = project_of()
    for name, node in wanted:
        one_by_one = AddElement(D, ElementKind.VM, inside=node, name=name).apply(one_by_one)

    assert AddVms(D, wanted).apply(project_of()) == one_by_one


def test_a_node_takes_hardware_system_and_networks_of_its_neighbours():
    project = project_of(two_plus_one(era=Era.W2016, node_memory_mib=65536))

    _, node = _added(ElementKind.NODE, project, inside="site-p")

    assert (node.os, node.memory_mib, node.votes) == (Era.W2016, 65536, 1)
    assert [nic.network for nic in node.nics] == ["net-client", "net-heartbeat", "net-migration"]


def test_a_node_may_own_the_groups_that_all_nodes_may_own():
    design, _ = _added(ElementKind.NODE, inside="site-p")

    assert design.groups[0].possible_owners == ("p1", "p2", "s1", "p3")
    assert design.groups[0].preferred_owners == ("p1", "p2", "p3", "s1")  # before the other site, as CL11 wants it


def test_one_addition_serves_one_project_after_the_other():
    command = AddElement("two-plus-one", ElementKind.NODE, inside="site-p")

    twice = command.apply(command.apply(project_of(two_plus_one())))

    assert [node.id for node in twice.designs[0].nodes_in("site-p")] == ["p1", "p2", "p3", "p4"]


def test_a_chosen_list_of_owners_stays_as_chosen():
    design = two_plus_one()
    chosen = design.groups[0].evolve(possible_owners=("p1", "p2"), preferred_owners=("p1",))
    project = project_of(design.evolve(groups=(chosen, design.groups[1])))

    after, _ = _added(ElementKind.NODE, project, inside="site-p")

    assert after.groups[0] == chosen


def test_a_new_node_reaches_the_storage_that_its_neighbours_reach():
    design, node = _added(ElementKind.NODE, inside="site-p")

    assert [link.array for link in design.san_links_of(node.id)] == ["array-p"]


def test_a_new_array_is_reached_by_the_nodes_of_its_site():
    design, array = _added(ElementKind.ARRAY, inside="site-p")

    assert [link.node for link in design.san_links if link.array == array.id] == ["p1", "p2"]


def test_a_node_dropped_on_a_site_stands_in_it_where_it_was_dropped():
    secondary = two_plus_one().layout.place_of("site-s")

    design, node = _added(ElementKind.NODE, x=secondary.x + 30, y=secondary.y + 352)

    assert node.site == "site-s"
    place = design.layout.place_of(node.id)
    assert (place.x, place.y) == (secondary.x + 30, secondary.y + 352)


@pytest.mark.parametrize("kind", [ElementKind.ARRAY, ElementKind.NODE, ElementKind.NOTE])
def test_what_is_dropped_on_another_symbol_stays_there(kind):
    under = boxes(two_plus_one())["p1"]

    design, new = _added(kind, x=under.x + 24, y=under.y + 16)

    found = boxes(design)
    assert (found[new.id].x, found[new.id].y) == (under.x + 24, under.y + 16)
    assert found["p1"] == under


def test_symbols_that_nobody_placed_stay_when_the_first_one_is_placed():
    loose = two_plus_one().evolve(layout=Layout())
    before = boxes(loose)

    after = AddElement(loose.id, ElementKind.NODE, x=56, y=600).apply(project_of(loose)).designs[0]

    cards = ("p1", "p2", "s1", "array-p", "array-s")
    assert {key: boxes(after)[key] for key in cards} == {key: before[key] for key in cards}


def test_a_node_dropped_outside_goes_to_the_first_site():
    _, node = _added(ElementKind.NODE, x=-900, y=-900)

    assert node.site == "site-p"


@pytest.mark.parametrize("kind", [ElementKind.NODE, ElementKind.ARRAY])
def test_a_third_site_holds_neither_nodes_nor_arrays(kind):
    with refused_with("cannot-stand-there"):
        _added(kind, inside="site-w")


@pytest.mark.parametrize(
    ("kind", "code"),
    [
        (ElementKind.NODE, "no-site"),
        (ElementKind.ARRAY, "no-site"),
        (ElementKind.VM, "no-node"),
        (ElementKind.LUN, "no-array"),
    ],
)
def test_what_has_no_host_is_refused(kind, code):
    project = Project(designs=(EMPTY,))

    with refused_with(code):
        AddElement(D, kind).apply(project)


def test_sites_are_added_by_role_until_there_are_three():
    project = Project(designs=(EMPTY,))
    for _ in range(3):
        project = AddElement(D, ElementKind.SITE).apply(project)

    sites = project.design(D).sites
    assert [site.id for site in sites] == ["site-p", "site-s", "site-w"]
    assert [site.role for site in sites] == [SiteRole.PRIMARY, SiteRole.SECONDARY, SiteRole.THIRD]
    with pytest.raises(EditRefused):
        AddElement(D, ElementKind.SITE).apply(project)
    with pytest.raises(EditRefused):
        AddElement(D, ElementKind.SITE, role=SiteRole.PRIMARY).apply(project)


def test_an_array_is_like_those_there_are():
    design, array = _added(ElementKind.ARRAY, inside="site-s")

    assert (array.id, array.name) == ("array-s-2", "Array S 2")
    assert array.licences == design.array("array-s").licences


def test_a_vm_comes_with_its_lun_pair_and_group():
    design, vm = _added(ElementKind.VM, inside="s1")

    assert (vm.id, vm.name, vm.node, vm.luns) == ("vm-03", "VM-03", "s1", ("lun-03",))
    assert (design.lun("lun-03").r1.array, design.lun("lun-03").r2.array) == ("array-s", "array-p")
    group = design.group_of("vm-03")
    assert (group.id, group.name) == ("group-03", "VM-03")
    assert group.preferred_owners == ("s1", "p1", "p2")
    assert group.possible_owners == ("p1", "p2", "s1")


def test_a_vm_at_a_site_without_an_array_has_no_lun():
    design = applied(EMPTY, *(AddElement(D, kind) for kind in (ElementKind.SITE, ElementKind.NODE, ElementKind.VM)))

    assert design.vm("vm-01").luns == ()


def test_a_lun_on_the_only_array_stands_alone():
    design = applied(EMPTY, *(AddElement(D, kind) for kind in (ElementKind.SITE, ElementKind.ARRAY, ElementKind.LUN)))

    assert design.lun("lun-01").r2 is None


@pytest.mark.parametrize(
    ("kind", "mode"),
    [
        (WitnessKind.FILE_SHARE, QuorumMode.NODE_AND_FILE_SHARE),
        (WitnessKind.DISK, QuorumMode.NODE_AND_DISK),
        (WitnessKind.CLOUD, QuorumMode.NODE_AND_CLOUD),
    ],
)
def test_a_witness_votes_from_the_moment_it_is_added(kind, mode):
    bare = two_plus_one().evolve(witness=None, witness_paths=(), layout=Design(id="x", label="x").layout)

    design, witness = _added(ElementKind.WITNESS, project_of(bare), witness_kind=kind, inside="site-p")

    assert witness.id == "witness"
    assert design.cluster.quorum.mode is mode
    assert witness.site == ("site-p" if kind is WitnessKind.FILE_SHARE else None)
    assert witness.array == ("array-p" if kind is WitnessKind.DISK else None)


def test_a_second_witness_is_refused():
    with refused_with("witness-twice"):
        _added(ElementKind.WITNESS)


@pytest.mark.parametrize(
    ("kind", "new_id"),
    [(ElementKind.NETWORK, "net-1"), (ElementKind.NOTE, "note-1"), (ElementKind.CONSISTENCY_GROUP, "cg-1")],
)
def test_other_elements_are_numbered(kind, new_id):
    _, element = _added(kind)

    assert element.id == new_id


def test_new_names_are_unique():
    project = RenameElement(D, "p1", "P3").apply(project_of())

    _, node = _added(ElementKind.NODE, project, inside="site-p")

    assert node.id == "p3"
    assert node.name == "P4"


def test_a_name_is_one_line_without_blanks_around_it():
    project = RenameElement(D, "p1", "  Praha \n 1 ").apply(project_of())

    assert project.design(D).node("p1").name == "Praha 1"


@pytest.mark.parametrize(("element", "name", "code"), [("p1", " ", "name-empty"), ("san-p1", "A", "no-name")])
def test_names_that_cannot_be_are_refused(element, name, code):
    with refused_with(code):
        RenameElement(D, element, name).apply(project_of())


def test_a_name_that_is_too_long_is_refused_with_the_field_named():
    with pytest.raises(EditRefused) as refused:
        RenameElement(D, "p1", "x" * 121).apply(project_of())

    assert refused.value.code == "value-refused"
    assert "Name must have at most 120 characters" in str(refused.value)


def test_the_group_named_like_its_vm_follows_it():
    project = RenameElement(D, "vm-01", "Mail").apply(project_of())

    assert project.design(D).group_of("vm-01").name == "Mail"


def test_a_group_with_a_name_of_its_own_keeps_it():
    project = RenameElement(D, "group-01", "Post").apply(project_of())
    project = RenameElement(D, "vm-01", "Mail").apply(project)

    assert project.design(D).group_of("vm-01").name == "Post"


def test_unknown_designs_and_elements_are_refused():
    for command in (RenameElement("nowhere", "p1", "A"), RenameElement(D, "nobody", "A")):
        with pytest.raises(EditRefused):
            command.apply(project_of())


def test_the_step_that_adds_an_element_says_its_name() -> None:
    project = Project(designs=(build(Blueprint(2, 1)),))

    labels = [
        str(AddElement(project.designs[0].id, kind).label(project)) for kind in (ElementKind.NODE, ElementKind.VM)
    ]

    after = AddElement(project.designs[0].id, ElementKind.NODE).apply(project).designs[0]
    assert labels[0] == f"Add a server {after.nodes[-1].name}"
    assert labels[1].startswith("Add a VM ")


def test_an_edit_that_places_nothing_leaves_the_layout_alone():
    design = two_plus_one()
    loose = design.evolve(layout=design.layout.without(frozenset({"s1"})))

    after = RenameElement(loose.id, "p1", "Renamed").apply(project_of(loose)).designs[0]

    assert after.layout == loose.layout


def test_the_first_node_brings_the_networks_that_every_cluster_has():
    sites = applied(EMPTY, *[AddElement(D, ElementKind.SITE)] * 2, Connect(D, "site-p", "site-s"))

    design, node = _added(ElementKind.NODE, project_of(sites))

    assert node.id == "p1"
    assert [network.name for network in design.networks] == ["Client", "Heartbeat", "Live Migration"]
    assert len(node.nics) == len(design.network_links[0].networks) == 3
