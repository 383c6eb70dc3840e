"""Only a shape that designates one machine is taken; the others are offered."""

import pytest

from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.inventory import Subject
from designer.importing.parsing.errors import InventoryUnreadable
from tests.support.drawings import drawio, edge, model, vertex

SERVER = "shape=mxgraph.networks.server;html=1;"
NODE = vertex("n", "Node 9", (0, 0, 300, 200))
BESIDE, INSIDE = (400, 0, 80, 40), (20, 50, 80, 40)


def reading(*cells):
    return read(drawio(("Plan", model(*cells))))[1]


def taken(*cells, **wishes):
    lines = reading(*cells).drafted(ImportOptions(**wishes)).taken
    return [(line.subject, line.name) for line in lines if line.name != "Node 9"]


@pytest.mark.parametrize(
    "label",
    [
        "Node 1",
        "Host B",
        "Uzel 2",
        "Hyper-V host 3",
        "HV01",
        "HV-PRG-01",
        "prg-hv-02",
        "esx-b1.corp.example",
        "Node S2",
    ],
)
def test_a_title_that_designates_a_host_is_taken(label):
    assert taken(NODE, vertex("x", label, BESIDE)) == [(Subject.HOST, label)]


def test_a_host_is_named_without_its_role_and_hardware():
    assert taken(NODE, vertex("x", "Node 1: alfa | Dell R760", BESIDE)) == [(Subject.HOST, "alfa")]


@pytest.mark.parametrize("label", ["VM 1", "vm-web01", "VM: crm", "crm (VM)"])
def test_a_title_that_designates_a_vm_is_taken(label):
    assert taken(NODE, vertex("x", label, BESIDE)) == [(Subject.VM, label)]


@pytest.mark.parametrize("box", [BESIDE, INSIDE])
@pytest.mark.parametrize(
    "label",
    [
        "BMC ports (Node 1-2)",
        "Copy 1<br>(Node A)",
        "Node 1 Storage",
        "Node 1 (iDRAC)",
        "Node 1-2",
        "Node 1<br>Node 2",
        "Node 9",
        "sql-node1",
        "hv01-ilo",
        "Utility Server",
        "Virtual Network",
        "VM Network",
        "VMs",
        "Management | 20 | Node mgmt",
    ],
)
def test_a_shape_that_only_mentions_machines_is_listed_and_not_taken(label, box):
    cells = NODE, vertex("x", label, box, style=SERVER)
    draft = reading(*cells).drafted(ImportOptions())

    assert [line.name for line in draft.taken] == ["Node 9"]
    assert [(line.name, str(line.reason)) for line in draft.skipped] == [
        (label.split("<br>")[0], "not clearly a host or VM")
    ]


def test_shape_data_can_state_the_kind():
    cell = vertex("x", box=BESIDE)
    assert taken(NODE, f'<object id="x" label="alfa" Type="Hypervisor">{cell}</object>') == [(Subject.HOST, "alfa")]


def test_the_node_of_a_guest_cluster_is_no_host():
    cells = vertex("v", "VM 1", (400, 0, 200, 200)), vertex("g", "Node 1", (420, 50, 80, 40))
    assert taken(NODE, *cells) == [(Subject.VM, "VM 1")]


def test_a_vm_in_a_box_without_hosts_is_taken_only_if_it_is_tied_to_a_host():
    cells = NODE, vertex("c", "Subscription", (400, 0, 200, 200)), vertex("v", "vm-dc-01", (420, 50, 80, 40))

    assert taken(*cells) == []
    assert (Subject.VM, "vm-dc-01") in taken(*cells, edge("e", "v", "n"))


def test_an_offered_shape_is_taken_by_its_key_and_not_its_namesake():
    cells = NODE, vertex("a", "crm", BESIDE), vertex("b", "crm", INSIDE)
    beside, inside = reading(*cells).doubtful_shapes()

    assert [(shape.subject, shape.place) for shape in (beside, inside)] == [(Subject.HOST, ""), (Subject.VM, "Node 9")]
    assert taken(*cells, guests=(inside.key,)) == [(Subject.VM, "crm")]


def test_without_a_certain_shape_the_refusal_names_the_others():
    with pytest.raises(InventoryUnreadable, match=r"--as-host.*alfa"):
        taken(vertex("a", "alfa", style=SERVER))


def test_nodes_drawn_as_a_stack_of_cards_are_all_taken():
    cards = (vertex(f"c{at}", f"node{at}", (20 * at, 20 * at, 300, 303 - 3 * at)) for at in range(1, 5))

    assert taken(*cards) == [(Subject.HOST, f"node{at}") for at in range(1, 5)]


def test_every_labelled_shape_is_taken_or_listed():
    cells = (
        vertex("all", "Contoso", (0, 0, 2000, 900)),
        vertex("a", "Praha", (10, 10, 900, 800)),
        vertex("b", "Host B", (1000, 10, 900, 800)),
        vertex("n1", "Node 1", (50, 50, 300, 200)),
        vertex("t", "to be replaced", (60, 100, 100, 20), style="text;html=1;"),
        vertex("n2", "Node 2", (1050, 50, 300, 200)),
        vertex("n3", "Node 3", (1450, 50, 300, 200)),
        vertex("c", "Brno", (1005, 15, 890, 300)),
    )
    draft = reading(*cells).drafted(ImportOptions())

    assert {site.name for site in draft.design.sites} == {"Praha", "Brno"}
    assert [line.name for line in draft.taken] == ["Node 1", "Node 2", "Node 3"]
    assert {line.name for line in draft.skipped} == {"Contoso", "Host B", "to be replaced"}
