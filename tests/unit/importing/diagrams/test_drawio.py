"""Pages of draw.io as the program writes them: plain, packed, grouped, labelled in HTML."""

import pytest

from designer.importing.diagrams.drawio import read, recognises
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from tests.support.drawings import drawio, edge, model, packed, vertex
from tests.support.refusals import refused_with


def only(*cells):
    (page,) = read(drawio(("Page-1", model(*cells))))
    return page


def test_plain_and_packed_pages_are_read_alike():
    content = model(vertex("2", "Příliš"))

    first, second = read(drawio(("a", content), ("b", packed(content))))

    assert (first.name, second.name) == ("a", "b")
    assert first.shapes == second.shapes
    assert first.shapes[0].label == "Příliš"


def test_labels_are_read_as_a_person_sees_them():
    label = "<b>HV&nbsp;01</b><div><font style='x'>96 GB</font></div>a<br>b &amp; c"

    assert only(vertex("2", label)).shapes[0].label == "HV\xa001\n96 GB\na\nb & c"
    assert only(vertex("2", "a <b>", style="rounded=1;")).shapes[0].label == "a <b>"


def test_what_stands_in_a_group_lies_on_the_page_where_it_is_seen():
    page = only(vertex("2", "A", (100, 200, 300, 300)), vertex("3", "B", (10, 20, 80, 40), parent="2"))

    inner = page.shapes[1]
    assert (inner.container, inner.box.x, inner.box.y) == ("2", 110, 220)


def test_the_label_of_a_line_may_be_a_cell_of_its_own():
    page = only(vertex("2"), vertex("3"), edge("4", "2", "3"), vertex("5", "10 Gbit/s", parent="4", connectable="0"))

    (line,) = page.connections
    assert (line.source, line.target, line.label) == ("2", "3", "10 Gbit/s")
    assert [shape.id for shape in page.shapes] == ["2", "3"]


def test_loose_ends_keep_their_place():
    (line,) = only(edge("2", start=(10, 20), end=(30, 40))).connections

    assert (line.source, line.target, line.start, line.end) == (None, None, (10, 20), (30, 40))


def test_properties_placeholders_and_looks_are_read():
    cell = vertex("ignored", style="shape=mxgraph.cisco.servers.server;html=1;").replace('id="ignored" value=""', "")
    page = only(f'<object label="%name%" name="P1 &lt;x&gt;" placeholders="1" id="2">{cell}</object>')

    (shape,) = page.shapes
    assert (shape.id, shape.label, shape.fact("name")) == ("2", "P1 <x>", "P1 <x>")
    assert shape.words == ("mxgraph.cisco.servers.server",)


def test_a_placeholder_takes_the_data_of_the_nearest_ancestor():
    def wrapped(cell_id, parent, attributes):
        cell = f'<mxCell vertex="1" parent="{parent}"><mxGeometry width="9" height="9" as="geometry"/></mxCell>'
        return f'<object id="{cell_id}" {attributes}>{cell}</object>'

    page = only(
        wrapped("2", "1", 'label="" site="PRG" firm="R&amp;D"'),
        wrapped("3", "2", 'label="%site%" site="BRN"'),
        wrapped("4", "3", 'label="%firm%-%site%-%n% %other%" n="01" placeholders="1"'),
    )

    assert [shape.label for shape in page.shapes] == ["", "%site%", "R&D-BRN-01 %other%"]


def test_hidden_layers_are_left_out():
    layer = '<mxCell id="9" parent="0" visible="0" />'

    assert only(layer, vertex("2", parent="9"), vertex("3")).shapes == only(vertex("3")).shapes


def test_a_picture_that_carries_its_drawing_is_one():
    inner = drawio(("a", model(vertex("2", "X")))).data.decode()
    content = inner.replace("&", "&amp;").replace("<", "&lt;").replace('"', "&quot;")
    picture = Contents("plan.drawio.svg", f'<svg xmlns="http://www.w3.org/2000/svg" content="{content}"/>'.encode())

    assert recognises(picture)
    assert not recognises(Contents("a.svg", b'<svg xmlns="http://www.w3.org/2000/svg"/>'))
    assert read(picture)[0].shapes[0].label == "X"


@pytest.mark.parametrize(
    ("content", "code"),
    [
        ("<mxfile><diagram>", "inventory-damaged"),
        ("<mxfile><diagram>bm90IGRlZmxhdGVk</diagram></mxfile>", "inventory-damaged"),
        ('<!DOCTYPE x [<!ENTITY a "b">]><mxfile><diagram>&a;</diagram></mxfile>', "inventory-damaged"),
        (f"<mxfile><diagram>{packed('x' * 2000)}</diagram></mxfile>", "inventory-swollen"),
    ],
)
def test_damaged_and_hostile_files_are_refused(monkeypatch, content, code):
    monkeypatch.setattr("designer.importing.diagrams.drawio._MAX_UNPACKED", 1000)
    with refused_with(code, InventoryUnreadable):
        read(Contents("plan.drawio", content.encode()))
