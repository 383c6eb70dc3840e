"""Visio's files: inches from below, masters, groups, glued lines."""

import pytest

from designer.importing.diagrams.visio import read, recognises
from designer.importing.parsing.errors import InventoryUnreadable
from tests.support.drawings import visio


def sheet(shape_id, text="", cells="", inner="", attributes=""):
    body = f"<Text>{text}</Text>" if text else ""
    shapes = f"<Shapes>{inner}</Shapes>" if inner else ""
    return f'<Shape ID="{shape_id}" {attributes}>{cells}{body}{shapes}</Shape>'


def at(x, y, width, height):
    values = {"PinX": x, "PinY": y, "Width": width, "Height": height}
    return "".join(f'<Cell N="{name}" V="{value}"/>' for name, value in values.items())


LINE = '<Cell N="BeginX" V="1"/><Cell N="BeginY" V="10"/><Cell N="EndX" V="3"/><Cell N="EndY" V="10"/>'


def test_a_shape_lies_where_it_is_seen_from_above():
    found = visio(sheet(1, "DC A", at(4, 8, 6, 4), inner=sheet(2, "HV01", at(1, 3, 1, 1))))

    assert recognises(found)
    (page,) = read(found)
    outer, inner = page.shapes
    # 11 inches of page; the box reaches from 6 to 10 inches from below, so its top is 1 inch from above.
    assert (outer.box.x, outer.box.y, outer.box.width, outer.box.height) == (72, 72, 432, 288)
    assert (inner.box.x, inner.box.y, inner.container) == (72 + 36, 72 + 36, "1")


def test_lines_join_what_they_are_glued_to():
    connects = (
        '<Connect FromSheet="3" FromCell="BeginX" ToSheet="1"/><Connect FromSheet="3" FromCell="EndX" ToSheet="2"/>'
    )
    page = read(visio(sheet(1, "A") + sheet(2, "B") + sheet(3, "10 Gbit/s", LINE) + sheet(4, "", LINE), connects))[0]

    glued, loose = page.connections
    assert (glued.source, glued.target, glued.label) == ("1", "2", "10 Gbit/s")
    assert (loose.source, loose.start, loose.end) == (None, (72, 72), (216, 72))


def test_a_stencil_gives_look_size_and_text_and_its_parts_belong_to_it():
    master = sheet(5, "", at(0, 0, 2, 1), inner=sheet(6, "Server"))
    copy = sheet(1, "", at(2, 2, 2, 1), sheet(2, "HV01", attributes='MasterShape="6"'), 'Master="1"')
    connects = '<Connect FromSheet="3" FromCell="BeginX" ToSheet="2"/>'

    page = read(visio(copy + sheet(3, "", LINE), connects, masters=[("Rack server", master)]))[0]

    (shape,) = page.shapes
    assert (shape.label, shape.words, shape.box.width) == ("HV01", ("Rack server",), 144)
    assert page.connections[0].source == "1"


def test_shape_data_are_facts():
    rows = '<Section N="Property"><Row N="Row_1"><Cell N="Label" V="RAM"/><Cell N="Value" V="96 GB"/></Row></Section>'

    assert read(visio(sheet(1, "A", rows)))[0].shapes[0].facts == (("RAM", "96 GB"),)


def test_a_page_that_breaks_off_is_refused():
    with pytest.raises(InventoryUnreadable, match=r"plan\.vsdx is damaged"):
        read(visio("<Shape>"))
