"""A diagram that goes to the client holds nothing that its picture does not show."""

import re
from xml.etree.ElementTree import fromstring

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.graphics.ink import PRINT
from designer.drawing.graphics.ruler import BundledRuler
from designer.drawing.views.view import exported_view
from designer.model.design import Design
from designer.model.note import Note, Waiver
from designer.model.prices import Price
from designer.model.project import Project
from designer.model.surroundings import ExternalBox
from designer.model.view import View
from designer.planning.blueprint import Blueprint, build
from designer.report.diagram.files import diagram
from designer.report.handover.export import export_handover
from designer.report.handover.order import Deliverable, HandoverOrder
from designer.report.picture import picture

pytestmark = pytest.mark.every_case

UNSEEN = (b"margin is thin", b"cheaper so", b"7654321", b"10.99.88.77", b"only in the network view", b"vm-name-59")


@pytest.fixture(scope="module")
def design() -> Design:
    made = build(Blueprint(1, 1, vms=60))
    vms = tuple(vm.evolve(name=f"vm-name-{number:02d}") for number, vm in enumerate(made.vms))
    return made.evolve(
        description="The margin is thin",
        waivers=(Waiver(rule="CL01", reason="It is cheaper so"),),
        boxes=(ExternalBox(id="box-1", name="Firewall", price=Price(once=7_654_321)),),
        notes=(Note(id="note-1", text="Said only in the network view", view=View.NETWORK),),
        vms=(vms[0].evolve(address="10.99.88.77"), *vms[1:]),
    )


def unseen_in(data: bytes) -> list[bytes]:
    return [text for text in UNSEEN if text in data]


@pytest.mark.parametrize("kind", ["drawio", "graphml"])
def test_the_design_is_in_the_file_only_on_request(design: Design, kind: str):
    plain = diagram(design, kind)

    assert unseen_in(plain) == []
    assert b"Firewall" in plain
    assert b'visible="0"' not in plain
    assert unseen_in(diagram(design, kind, with_design=True)) == list(UNSEEN)


def test_an_svg_holds_only_its_picture(design: Design):
    assert unseen_in(picture(exported_view(design, View.OVERVIEW, BundledRuler(), ENGLISH), PRINT, "svg")) == []


def test_the_files_for_the_client_have_the_plain_drawing(design: Design, tmp_path):
    export_handover(
        Project(designs=(design,)), HandoverOrder(tmp_path, {Deliverable.DIAGRAMS: {"drawio"}}), lambda _: None
    )

    assert unseen_in((tmp_path / "overview.drawio").read_bytes()) == []


@pytest.mark.parametrize("count", [2, 60])
def test_graphml_names_the_vms_that_the_overview_names_and_counts_the_others(count: int):
    design = build(Blueprint(1, 1, vms=count))
    svg = picture(exported_view(design, View.OVERVIEW, BundledRuler(), ENGLISH), PRINT, "svg").decode()
    nodes = [
        node for node in fromstring(diagram(design, "graphml")).findall(".//{*}node") if node.get("id")[:5] == "node-"
    ]

    labels = {
        node.get("id"): node.findtext(".//{*}NodeLabel") for host in nodes for node in host.findall("{*}graph/{*}node")
    }
    named = {label for label in labels.values() if not re.fullmatch(r"\+\d+", label)}

    assert named == {vm.name for vm in design.vms if f">{vm.name}<" in svg}
    assert len(named) + sum(int(label) for label in labels.values() if label not in named) == count
