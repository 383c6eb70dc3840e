"""A drawing that somebody made becomes a design of the hosts, places, arrays and lines on it."""

import pytest

from designer.analysis.finding import Severity
from designer.analysis.run import analyse
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.inventory import Subject
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.model.array import ArrayFamily
from designer.model.era import Era
from designer.model.policy import EnablerProduct
from designer.model.site import SiteRole
from tests.support.drawings import drawio, edge, model, vertex

HOST = "shape=mxgraph.cisco.servers.standard_host;html=1;"
DISK = "shape=cylinder3;whiteSpace=wrap;html=1;"
TEXT = "text;html=1;"
PLACES = (
    vertex("dc1", "DC Praha", (0, 100, 400, 400), style="swimlane;html=1;"),
    vertex("dc2", "DC Brno", (600, 100, 400, 400)),
)
HOSTS = (
    vertex(
        "h1", "HV-PRG-01<div>Windows Server 2019</div><div>RAM 256 GB</div>", (20, 50, 60, 60), parent="dc1", style=HOST
    ),
    vertex("h2", "HV-PRG-02", (200, 50, 60, 60), parent="dc1", style=HOST),
    # Drawn onto the box, not into it.
    vertex("h3", "HV-BRN-01", (650, 150, 60, 60), style=HOST),
)


def draft(*cells, **wishes):
    return read(drawio(("Plan", model(*cells))))[1].drafted(ImportOptions(**wishes))


def test_hosts_stand_in_the_places_drawn_round_them():
    design = draft(*PLACES, *HOSTS).design

    assert [(site.name, site.role) for site in design.sites] == [
        ("DC Praha", SiteRole.PRIMARY),
        ("DC Brno", SiteRole.SECONDARY),
    ]
    assert [(node.id, node.name, node.site) for node in design.nodes] == [
        ("p1", "HV-PRG-01", "site-p"),
        ("p2", "HV-PRG-02", "site-p"),
        ("s1", "HV-BRN-01", "site-s"),
    ]
    assert (design.node("p1").memory_mib, design.node("p1").os) == (256 * 1024, Era.W2019)


def test_a_box_round_all_places_and_racks_in_them_part_nothing():
    company = vertex("0a", "Company", (-50, 0, 1200, 700))
    rack = vertex("r", "Rack 1", (10, 40, 100, 100), parent="dc1")

    assert [site.name for site in draft(company, *PLACES, rack, *HOSTS).design.sites] == ["DC Praha", "DC Brno"]


def test_arrays_and_lines_keep_their_names_and_figures():
    cells = (
        vertex("a1", "EMC VNX5300", (50, 300, 60, 60), parent="dc1", style=DISK),
        vertex("a2", "VNX Brno", (700, 400, 60, 60), style=DISK),
        edge("e1", "a1", "a2", "MirrorView/S, 8 Gb, 1.5 ms"),
        edge("e2", "dc1", label="LAN 10 Gbit/s", end=(598, 250)),
        edge("e3", start=(10, 2000), end=(20, 2000)),
        edge("e4", "h1", "a1"),
    )
    found = draft(*PLACES, *HOSTS, *cells)

    arrays = [(array.name, array.site, array.family, array.model) for array in found.design.arrays]
    assert arrays == [
        ("EMC VNX5300", "site-p", ArrayFamily.VNX, "VNX5300"),
        ("VNX Brno", "site-s", ArrayFamily.VNX, ""),
    ]
    assert found.design.cluster.enabler.product is EnablerProduct.MIRRORVIEW_CE
    (replication,), (lan,) = found.design.replication_links, found.design.network_links
    assert (replication.name, replication.rate_mbit, replication.rtt_us) == ("MirrorView/S", 8000, 1500)
    assert (lan.name, lan.rate_mbit) == ("LAN", 10_000)
    lines = {line.name: (line.element_id, str(line.reason)) for line in found.lines if line.subject is Subject.LINK}
    assert lines == {
        "MirrorView/S, 8 Gb, 1.5 ms": ("link-replication", "None"),
        "LAN 10 Gbit/s": ("link-lan", "a loose end was attached to the nearest shape"),
        "–": (None, "one end is not attached to an imported element"),
    }


def test_an_array_that_is_not_drawn_is_of_the_make_of_the_other_one():
    design = draft(*PLACES, *HOSTS, vertex("a2", "CLARiiON CX4-240", (700, 400, 60, 60))).design

    assert [(array.name, array.family, array.model) for array in design.arrays] == [
        ("Array P", ArrayFamily.CLARIION, "CX4-240"),
        ("CLARiiON CX4-240", ArrayFamily.CLARIION, "CX4-240"),
    ]


@pytest.mark.every_case
@pytest.mark.parametrize(
    ("label", "family"),
    [
        ("PowerStore 1200T", ArrayFamily.POWERSTORE),
        ("Pure FlashArray X50", ArrayFamily.FLASHARRAY),
        ("NetApp ASA A70", ArrayFamily.ONTAP),
        ("Alletra 9060", ArrayFamily.ALLETRA),
        ("Symmetrix VMAX 20K", ArrayFamily.VMAX),
        ("Huawei OceanStor array", ArrayFamily.OTHER),
    ],
)
def test_an_array_gets_the_family_of_its_label_and_brings_no_error(label, family):
    design = draft(*PLACES, *HOSTS, vertex("a2", label, (700, 400, 60, 60))).design

    assert [array.family for array in design.arrays] == [family, family]
    assert broken_rules(design) <= broken_rules(draft(*PLACES, *HOSTS).design)


def broken_rules(design):
    return {finding.rule for finding in analyse(design) if finding.severity is Severity.ERROR}


def test_the_first_line_with_a_text_names_the_one_of_the_design():
    lines = (
        edge("1a", "dc1", "dc2"),
        edge("1b", "dc1", "dc2", "WAN 1 Gbit/s"),
        edge("1c", "dc2", "dc1", "Old 2 Mbit/s"),
    )

    (lan,) = draft(*PLACES, *HOSTS, *lines).design.network_links
    assert (lan.name, lan.rate_mbit) == ("WAN", 1000)


def test_what_stands_in_a_host_or_is_joined_with_it_runs_there():
    box = vertex("h4", "HV-BRN-02", (750, 150, 120, 120))
    cells = (
        vertex("v1", "SQL server", (5, 20, 60, 20), parent="h4"),
        vertex("t", "RAM 64 GB", (5, 60, 60, 20), parent="h4", style=TEXT),
        vertex("v2", "VM web", (0, 600, 60, 20)),
        edge("e", "v2", "h1"),
    )
    design = draft(*PLACES, *HOSTS, box, *cells, guests=("SQL server", "VM web")).design

    assert [(vm.name, design.node(vm.node).name) for vm in design.vms] == [
        ("SQL server", "HV-BRN-02"),
        ("VM web", "HV-PRG-01"),
    ]
    assert design.node("s2").memory_mib == 64 * 1024


@pytest.mark.parametrize(
    ("label", "place", "kind", "site"),
    [
        ("File share witness", (480, 0), "file-share", "site-w"),
        ("Svědek", (800, 420), "file-share", "site-s"),
        ("Cloud witness (Azure)", (480, 0), "cloud", None),
        ("Witness disk", (480, 0), "disk", None),
    ],
)
def test_the_witness_is_what_it_is_called_and_where_it_stands(label, place, kind, site):
    witness = draft(*PLACES, *HOSTS, vertex("w", label, (*place, 60, 30))).design.witness

    assert (witness.kind, witness.site) == (kind, site)


def test_what_is_no_element_is_listed_with_its_reason():
    found = draft(*PLACES, *HOSTS, vertex("x", "SAN switch", (10, 700, 60, 30)), vertex("y", "Budget", style=TEXT))

    left = {line.name: str(line.reason) for line in found.skipped}
    assert left == {"SAN switch": "not clearly a host or VM", "Budget": "not a cluster element"}


def test_of_several_pages_the_one_with_the_hosts_is_taken():
    reading = read(drawio(("Cover", model(vertex("2", "Title"))), ("Plan", model(*PLACES, *HOSTS))))[1]

    found = reading.drafted(ImportOptions())
    assert found.design.label == "2+1"
    assert [(line.name, str(line.reason)) for line in found.skipped] == [("Cover", "on another page of the diagram")]


def test_a_person_says_which_place_is_the_primary_one():
    design = draft(*PLACES, *HOSTS, primary=("DC Brno",)).design

    assert [node.name for node in design.nodes_in("site-p")] == ["HV-BRN-01"]


@pytest.mark.parametrize("content", ["<mxfile/>", "<mxfile><diagram/></mxfile>", "<graphml/>"])
def test_a_drawing_without_hosts_is_refused(content):
    with pytest.raises(InventoryUnreadable):
        read(Contents("plan.xml", content.encode()))[1].drafted(ImportOptions())
