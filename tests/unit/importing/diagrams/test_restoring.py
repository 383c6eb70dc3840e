"""What a colleague changes in one of our drawings arrives in the design."""

import copy
import gzip
from pathlib import Path
from xml.etree.ElementTree import Element, fromstring, tostring

import pytest

from designer.drawing.graphics.ink import PRINT, Role
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.inventory import Subject
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.model.colour import CardColour
from designer.model.layout import Route, Waypoint
from designer.model.note import Note
from designer.model.site import SiteRole
from designer.model.view import View
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.diagram.files import diagram
from tests import released
from tests.support.drawings import vertex
from tests.support.shipped import sample_project
from tests.support.surroundings import ACCESS, BACKUP, COPY, FIREWALL, NIGHTLY, USERS, surrounded

DESIGN = build(Blueprint(2, 1, vms=2, witness=WitnessPlace.THIRD))


class Drawing:
    """The design in draw.io's hands."""

    def __init__(self, design=DESIGN) -> None:
        self.file = fromstring(diagram(design, "drawio", with_design=True))
        self.root = self.file.find("diagram/mxGraphModel/root")

    def __getitem__(self, cell_id: str) -> Element:
        return next(one for one in self.root if one.get("id") == cell_id)

    def cell(self, cell_id: str) -> Element:
        """The inner part, which says what it stands in and what it joins."""
        return self[cell_id].find("mxCell")

    def delete(self, *cell_ids: str) -> None:
        """Take shapes away, with what stands in them and the lines that end there, as draw.io does."""
        for cell_id in cell_ids:
            self.root.remove(self[cell_id])
            tied = [
                one.get("id", "")
                for one in self.root
                if (cell := one.find("mxCell")) is not None
                and cell_id in {cell.get("parent"), cell.get("source"), cell.get("target")}
            ]
            self.delete(*tied)

    def draft(self, **wishes):
        """What comes of it."""
        return read(Contents("plan.drawio", tostring(self.file)))[1].drafted(ImportOptions(**wishes))


@pytest.fixture
def drawing() -> Drawing:
    return Drawing()


def test_a_new_name_another_place_and_new_facts_are_taken_over(drawing):
    drawing["node-p2"].set("label", "HV 22")
    drawing["node-p2"].set("memory_mib", "65536")
    drawing.cell("node-p2").set("parent", "site-site-s")
    drawing.cell("node-p2").find("mxGeometry").set("x", "300")

    design = drawing.draft().design

    node = design.node("p2")
    assert (node.name, node.memory_mib, node.site) == ("HV 22", 65536, "site-s")
    place = design.layout.place_of("p2")
    assert place.x == design.layout.place_of("site-s").x + 300


def test_what_is_deleted_is_gone_with_all_that_named_it(drawing):
    drawing.delete("node-p1", "array-array-s")

    design = drawing.draft().design

    assert [node.id for node in design.nodes] == ["p2", "s1"]
    assert [vm.id for vm in design.vms] == ["vm-02"]
    assert [(group.vm, group.possible_owners) for group in design.groups] == [("vm-02", ("p2", "s1"))]
    assert {lun.r2 for lun in design.luns} == {None}
    assert design.replication_links == ()


def test_a_copied_node_is_a_node_more_that_may_own_what_all_may(drawing):
    copied = copy.deepcopy(drawing["node-p2"])
    copied.set("id", "xYz-1")
    drawing.root.append(copied)

    design = drawing.draft().design

    assert [node.id for node in design.nodes] == ["p1", "p2", "s1", "p3"]
    assert design.node("p3").evolve(id="p2") == design.node("p2")
    assert all("p3" in group.possible_owners for group in design.groups)


def test_a_shape_that_was_added_is_what_its_words_say(drawing):
    for cell in (
        vertex("n1", "Node S2", parent="site-site-s"),
        vertex("n2", "VM print", (20, 70, 60, 20), parent="node-s1"),
        vertex("n3", "Ask for a price", (900, 900, 80, 40)),
    ):
        drawing.root.append(fromstring(cell))

    found = drawing.draft()

    design = found.design
    assert [(node.name, node.site) for node in design.nodes][-1] == ("Node S2", "site-s")
    assert [(vm.name, vm.node, vm.guest_os) for vm in design.vms][-1] == ("VM print", "s1", "")
    assert design.group_of(design.vms[-1].id).possible_owners == ("p1", "p2", "s1", design.nodes[-1].id)
    assert [note.text for note in design.notes] == ["Ask for a price"]


@pytest.mark.every_case
def test_a_doubtful_addition_stays_a_note_unless_it_is_taken(drawing):
    drawing.root.append(fromstring(vertex("n1", "Utility Server", parent="site-site-s")))

    found, taken = drawing.draft(), drawing.draft(hosts=("utility*",)).design

    assert (len(found.design.nodes), [note.text for note in found.design.notes]) == (3, ["Utility Server"])
    assert [(line.name, str(line.reason)) for line in found.skipped] == [("Utility Server", "not clearly a host or VM")]
    assert (taken.nodes[-1].name, taken.notes) == ("Utility Server", ())


def test_a_line_is_tied_anew(drawing):
    drawing.cell("line-san-p1").set("source", "array-array-s")
    drawing.cell("line-link-lan").set("target", "array-array-s")

    found = drawing.draft()

    assert found.design.san_links[0].array == "array-s"
    assert found.design.network_links == ()
    assert [(line.name, str(line.reason)) for line in found.skipped] == [
        ("LAN", "no longer attached to its original endpoints")
    ]


def test_a_value_that_fits_no_field_leaves_the_usual_one_and_is_reported(drawing):
    drawing["node-p1"].set("votes", "many")
    drawing["node-p2"].set("memory_mib", "-1")

    found = drawing.draft()

    assert found.design.node("p1").votes == 1
    texts = {line.name: str(line.reason) for line in found.lines if line.reason is not None}
    assert texts == {
        "P1": "invalid value for Votes; the default is used",
        "P2": "invalid value for Memory; the default is used",
    }


def test_facts_that_contradict_each_other_are_refused_in_a_sentence(drawing):
    drawing["vm-vm-01"].set("luns", '["lun-99"]')

    with pytest.raises(InventoryUnreadable, match="is inconsistent"):
        drawing.draft()


@pytest.mark.every_case
def test_a_person_sends_hosts_elsewhere_or_leaves_them_out(drawing):
    found = drawing.draft(places=(("P1", None), ("P2", SiteRole.SECONDARY)))

    assert [(node.id, node.site) for node in found.design.nodes] == [("p2", "site-s"), ("s1", "site-s")]
    hosts = {line.name: (line.site, line.place) for line in found.lines if line.subject is Subject.HOST}
    assert hosts == {
        "P1": (None, ""),
        "P2": (SiteRole.SECONDARY, "Secondary site"),
        "S1": (SiteRole.SECONDARY, "Secondary site"),
    }
    assert drawing.draft(primary=("S1",)).design.node("s1").site == "site-p"


@pytest.mark.every_case
def test_without_names_nothing_of_ours_is_written_but_hosts_vms_and_their_sizes(drawing):
    drawing["node-p1"].set("label", "hv-secret")
    drawing["vm-vm-01"].set("label", "payroll-secret")
    drawing["site-site-p"].set("place", "secret street")

    design = drawing.draft(pseudonyms=True).design

    assert "secret" not in design.model_dump_json()
    assert [node.memory_mib for node in design.nodes] == [node.memory_mib for node in DESIGN.nodes]
    assert [vm.node for vm in design.vms] == [vm.node for vm in DESIGN.vms]


def test_a_host_that_is_sent_to_the_other_site_is_at_home_there(drawing):
    design = drawing.draft(places=(("P2", SiteRole.SECONDARY),)).design

    assert design.label == "1+2"
    assert [link.array for link in design.san_links if link.node == "p2"] == ["array-s"]
    assert [design.lun(vm.luns[0]).writable_array for vm in design.vms_on("p2")] == ["array-s"]
    left, right, card = (design.layout.place_of(key) for key in ("site-p", "site-s", "p2"))
    assert left.x + left.width < right.x < card.x


def test_the_vms_of_a_host_that_is_left_out_are_named(drawing):
    found = drawing.draft(places=(("P2", None),))

    assert found.design.label == "1+1"
    assert ("VM-02", "its host was skipped") in [(line.name, str(line.reason)) for line in found.skipped]


@pytest.mark.parametrize("kind", ["drawio", "graphml"])
def test_boxes_and_arrows_return_with_their_texts_even_where_they_are_hidden(kind):
    boxes = USERS.evolve(name="<i>R&D</i>", detail="a<br>b &amp;"), FIREWALL, BACKUP, COPY.evolve(site="absent")
    arrows = ACCESS.evolve(name="<443>"), NIGHTLY, ACCESS.evolve(id="arrow-3", a="site-s", b=DESIGN.vms[0].id)
    data = diagram(DESIGN.evolve(boxes=boxes, arrows=arrows), kind, with_design=True)

    draft = read(Contents(f"plan.{kind}", data))[1].drafted(ImportOptions())

    assert (draft.design.boxes, draft.design.arrows) == (boxes, arrows)
    assert not [line for line in draft.lines if line.reason]


def test_a_box_stands_in_its_site_with_its_arrows_attached():
    drawing = Drawing(surrounded(DESIGN))

    assert [drawing.cell(key).get("parent") for key in ("box-box-1", "box-box-2")] == ["1", "site-site-p"]
    assert [drawing.cell("line-arrow-1").get(end) for end in ("source", "target")] == ["box-box-1", "box-box-2"]


@pytest.mark.every_case
def test_boxes_can_be_renamed_moved_connected_and_deleted():
    drawing = Drawing(surrounded(DESIGN))
    drawing["box-box-3"].set("label", "<b>Tape</b><div>LTO-9</div>")
    drawing.cell("box-box-3").set("parent", "site-site-s")
    drawing.delete("box-box-4")
    drawing.root.append(
        Element("mxCell", id="new", value="RDP", edge="1", parent="1", source="box-box-1", target="node-p1")
    )

    design = drawing.draft().design

    assert design.boxes == (USERS, FIREWALL, BACKUP.evolve(name="Tape", detail="LTO-9", site="site-s"))
    assert [(it.name, it.a, it.b) for it in design.arrows] == [("", "box-1", "box-2"), ("RDP", "box-1", "p1")]


@pytest.mark.every_case
def test_the_size_and_colour_of_a_box_come_back_and_it_can_be_resized_there():
    box = FIREWALL.evolve(width=304, height=120, colour=CardColour.ORANGE)
    note = Note(id="note-9", text="Later", colour=CardColour.TEAL)
    drawing = Drawing(DESIGN.evolve(boxes=(box,), notes=(note,)))
    design = drawing.draft().design
    assert (design.boxes, design.notes) == ((box,), (note,))
    assert f"fillColor=#{PRINT[Role.REPLICATION_TINT]}" in drawing.cell("box-box-2").get("style")

    drawing.cell("box-box-2").find("mxGeometry").attrib.update(width="240", height="10")

    assert drawing.draft().design.boxes == (box.evolve(width=240, height=48),)


@pytest.mark.every_case
def test_an_arrow_is_led_around_other_cards_and_its_route_is_stored_only_once_moved():
    design = surrounded(DESIGN)
    drawing = Drawing(design.evolve(arrows=(*design.arrows, ACCESS.evolve(id="arrow-3", b="s1"))))
    assert not drawing.draft().design.layout.routes

    drawing.cell("line-arrow-3").find("mxGeometry/Array/mxPoint").set("y", "2000")

    assert [route.link for route in drawing.draft().design.layout.routes] == ["arrow-3"]


def test_a_file_of_an_earlier_release_still_comes_back():
    data = gzip.decompress(Path(released.__path__[0], "plain-boxes.drawio.gz").read_bytes())

    draft = read(Contents("plan.drawio", data))[1].drafted(ImportOptions())

    design = draft.design
    assert [node.id for node in design.nodes] == ["p1", "p2", "s1"]
    assert [box.name for box in design.boxes] == ["Users", "Firewall", "Backup server", "Backup copy"]
    assert (len(design.vms), len(design.arrows)) == (2, 2)
    assert not draft.skipped


@pytest.mark.parametrize("view", [View.NETWORK, View.STORAGE])
def test_another_view_than_the_overview_is_refused(view):
    with pytest.raises(InventoryUnreadable, match="--with-design"):
        read(Contents("plan.drawio", diagram(DESIGN, "drawio", view)))


@pytest.mark.every_case
def test_the_overview_is_found_behind_a_page_with_another_view(drawing):
    drawing.file.insert(0, fromstring(diagram(DESIGN, "drawio", View.NETWORK))[0])

    assert drawing.draft().design.nodes == DESIGN.nodes


@pytest.mark.every_case
def test_vms_that_are_only_counted_stay_with_their_node_and_go_with_it():
    design = build(Blueprint(2, 1, vms=60))
    drawing = Drawing(design)
    assert drawing.cell("vm-vm-59").get("visible") == "0"

    drawing.delete("node-p1")

    assert [vm.id for vm in drawing.draft().design.vms] == [vm.id for vm in design.vms if vm.node != "p1"]


@pytest.mark.every_case
def test_a_node_that_the_user_hides_is_left_out_with_its_counted_vms():
    drawing = Drawing(build(Blueprint(2, 1, vms=60)))

    drawing.cell("node-p1").set("visible", "0")

    assert {vm.node for vm in drawing.draft().design.vms} == {"p2"}


@pytest.mark.every_case
def test_deleting_the_line_that_stands_for_two_routes_deletes_both():
    design = sample_project("three-variants").design("two-plus-one")
    drawing = Drawing(design)
    assert len(drawing.draft().design.network_links) == 2

    drawing.delete(f"line-{design.network_links[0].id}")

    assert drawing.draft().design.network_links == ()


def test_a_site_is_renamed_without_the_place_that_its_title_also_shows():
    drawing = Drawing(DESIGN.evolve(sites=(DESIGN.sites[0].evolve(place="Prague"), *DESIGN.sites[1:])))
    assert drawing["site-site-p"].get("label") == "Primary site · Prague"

    drawing["site-site-p"].set("label", "DC 1 · Prague")

    site = drawing.draft().design.site("site-p")
    assert (site.name, site.place) == ("DC 1", "Prague")


@pytest.mark.every_case
def test_a_link_is_renamed_in_its_data_and_an_arrow_in_its_label():
    drawing = Drawing(surrounded(DESIGN))

    drawing["line-link-lan"].set("name", "Dark fibre")
    drawing["drawn-arrow-2:label"].set("value", "weekly")

    design = drawing.draft().design
    assert (design.network_links[0].name, design.arrows[1].name) == ("Dark fibre", "weekly")


@pytest.mark.every_case
def test_a_line_to_a_part_of_a_symbol_ends_at_the_symbol():
    drawing = Drawing(surrounded(DESIGN))

    drawing.root.append(Element("mxCell", id="new", edge="1", parent="1", source="box-box-1", target="node-p1/1"))

    assert drawing.draft().design.arrows[-1].b == "p1"


def test_a_moved_site_takes_stored_routes_along_and_stores_no_others():
    route = Route(link="san-p1", waypoints=(Waypoint(x=60, y=220), Waypoint(x=90, y=240)))
    drawing = Drawing(DESIGN.evolve(layout=DESIGN.layout.evolve(routes=(route,))))
    geometry = drawing.cell("site-site-p").find("mxGeometry")

    geometry.set("x", str(float(geometry.get("x")) - 100))

    moved = route.evolve(waypoints=(Waypoint(x=-40, y=220), Waypoint(x=-10, y=240)))
    assert drawing.draft().design.layout.routes == (moved,)


def test_a_bent_host_path_is_stored_from_its_node_to_its_array(drawing):
    at_array, at_node = drawing.cell("line-san-p1").findall("mxGeometry/Array/mxPoint")
    at_array.set("y", "200")
    at_node.set("y", "190")

    (route,) = drawing.draft().design.layout.routes

    assert route.waypoints[1].y - route.waypoints[0].y == 10


@pytest.mark.every_case
def test_an_arrow_that_is_drawn_to_the_node_of_its_vm_keeps_the_vm_and_its_route():
    design = surrounded(DESIGN)
    arrow = ACCESS.evolve(id="arrow-3", a=FIREWALL.id, b="vm-01")
    route = Route(link=arrow.id, waypoints=(Waypoint(x=50, y=300),))
    design = design.evolve(arrows=(arrow,), layout=design.layout.evolve(routes=(route,)))

    restored = Drawing(design).draft().design

    assert (restored.arrows, restored.layout.routes) == ((arrow,), (route,))
