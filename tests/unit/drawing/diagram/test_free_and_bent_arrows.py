"""Arrows that end on the empty canvas, and arrows that were bent by hand."""

from xml.etree.ElementTree import fromstring

from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import Point, corners_of
from designer.editing.commands.placement import SetWaypoints
from designer.editing.commands.properties import SetProperty
from designer.editing.copying.duplicate import CopyElements
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.layout import Place, Waypoint
from designer.model.surroundings import Arrow, ExternalBox
from designer.persistence.codec import decode, encode
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.report.diagram.files import diagram
from tests.support.builders import project_of
from tests.support.pictures import drawn

LEFT, RIGHT = ExternalBox(id="box-1", name="Left"), ExternalBox(id="box-2", name="Right")
FREE = Arrow(id="arrow-1", name="Internet", a=LEFT.id, free_end=Waypoint(x=-120, y=200))
CLUSTER = build(Blueprint(2, 2, vms=2))
DESIGN = CLUSTER.evolve(
    boxes=(LEFT, RIGHT),
    arrows=(FREE,),
    layout=CLUSTER.layout.with_places(Place(element=LEFT.id, x=40, y=800), Place(element=RIGHT.id, x=900, y=800)),
)


def edited(design, command, *values):
    return command(design.id, *values).apply(project_of(design)).design(design.id)


def corners(design, arrow_id):
    return corners_of(drawn(design).by_key[arrow_id].outline)


def test_a_free_end_is_saved_and_drawn_at_its_offset():
    (reopened,) = decode(encode(project_of(DESIGN)), "file").designs
    assert corners(reopened, FREE.id)[-1] == Point(40 - 120, 800 + 200)


def test_a_free_end_is_measured_from_the_stored_place_of_a_boxed_witness():
    design = build(Blueprint(1, 1, witness=WitnessPlace.THIRD))
    design = design.evolve(arrows=(FREE.evolve(a=design.witness.id),))
    card = places_of(design).cards[design.witness.id]
    assert corners(design, FREE.id)[-1] == Point(card.x - 120, card.y + 200)


def test_a_copy_of_the_box_has_its_own_free_arrow():
    copied = edited(DESIGN, CopyElements, (LEFT.id,), 0, 400)
    box = places_of(copied).cards[copied.boxes[-1].id]
    assert corners(copied, copied.arrows[1].id)[-1] == Point(box.x - 120, box.y + 200)


def test_the_inspector_attaches_and_frees_the_end():
    attached = edited(DESIGN, SetProperty, FREE.id, "b", RIGHT.id)
    freed = edited(attached, SetProperty, FREE.id, "b", None)
    assert (attached.arrows[0].ends, freed.arrows[0].ends) == ((LEFT.id, RIGHT.id), (LEFT.id,))
    assert not places_of(freed).cards[LEFT.id].holds(corners(freed, FREE.id)[-1])


def test_drawio_has_an_edge_with_a_loose_end_and_reads_the_arrow_back():
    data = diagram(DESIGN, "drawio", with_design=True)
    edges = [cell for cell in fromstring(data).iter("mxCell") if cell.get("source", "").endswith(LEFT.id)]
    assert [edge.get("target") for edge in edges] == [None]
    assert read(Contents("plan.drawio", data))[1].drafted(ImportOptions()).design.arrows == (FREE,)


def test_arrows_that_share_a_side_both_follow_their_bends():
    design = DESIGN.evolve(arrows=(Arrow(id="one", a=LEFT.id, b=RIGHT.id), Arrow(id="two", a=LEFT.id, b="p2")))
    for arrow_id, bends in (("one", ((400, 960), (700, 960))), ("two", ((440, 720), (440, 640)))):
        design = edited(design, SetWaypoints, arrow_id, bends)
    one, two = corners(design, "one"), corners(design, "two")
    assert any(corner.y == 960 for corner in one)
    assert any(corner.x == 440 for corner in two)
    assert one[0] != two[0]
