"""Frames, callouts and what is drawn in the other views, under edits and across variants."""

import pytest

from designer.base.errors import EditRefused
from designer.editing.commands.connections import AddArrow, Connect
from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.placement import ArrangeDesign, MoveElements, MoveIntoSite, SetWaypoints
from designer.editing.commands.surroundings import ResizeBox, SetFrame
from designer.editing.commands.view_annotations import AddToView
from designer.editing.copying import clipboard
from designer.editing.copying.between_views import for_view
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.prices import Price
from designer.model.view import View
from designer.planning.reshape import Shape
from designer.planning.variants import variant_of
from tests.support.builders import project_of, two_plus_one
from tests.support.edits import applied
from tests.support.frames import holds
from tests.support.surroundings import BACKUP, CORE, DMZ, PROXY, TWO_HEADED, WALL, annotated, surrounded

BARE = two_plus_one()
DRAWN, ID = annotated(BARE), BARE.id


def round_the_nodes(design, frame_id):
    rects = bounds.boxes(design)
    rect = bounds.bounding_box(rects[node.id] for node in design.nodes).grown(8)
    return ResizeBox(design.id, frame_id, rect.x, rect.y, rect.width, rect.height)


def larger(design):
    return variant_of(design, Shape(2, 2)).evolve(id="larger", label="2+2")


def test_a_frame_has_no_site_and_no_price_and_is_no_part_to_list():
    design = applied(surrounded(BARE), SetFrame(ID, (BACKUP.id,), is_frame=True))
    frame = design.find(BACKUP.id)
    assert (frame.site, frame.price) == (None, Price())
    assert frame not in design.client_boxes
    with pytest.raises(EditRefused):
        applied(design, MoveIntoSite(ID, (frame.id,), "site-p"))


def test_a_frame_of_any_size_spans_the_sites_and_pushes_nothing():
    design = applied(DRAWN, ResizeBox(ID, DMZ.id, -400, -100, 4000, 3000))
    assert bounds.boxes(design) == bounds.boxes(DRAWN) | {DMZ.id: Box(-400, -100, 4000, 3000)}


def test_a_box_stays_where_it_is_dropped_into_a_frame():
    design = applied(DRAWN, ResizeBox(ID, DMZ.id, -600, 0, 560, 600), AddElement(ID, ElementKind.BOX, -560, 80))
    place = design.layout.place_of(design.boxes[-1].id)
    assert (place.x, place.y) == (-560, 80)


def test_a_frame_keeps_its_boxes_when_the_design_is_arranged_and_in_a_new_variant():
    for design in (applied(DRAWN, ArrangeDesign(ID)), larger(DRAWN)):
        assert holds(design, DMZ.id, WALL.id, PROXY.id)
        assert not bounds.boxes(design)[DMZ.id].meets(bounds.boxes(design)["site-p"])
        assert design.layout.place_of(CORE.id) == DRAWN.layout.place_of(CORE.id)


def test_a_frame_round_all_nodes_holds_the_further_node_of_another_variant():
    project = project_of(BARE, larger(BARE))
    for command in (
        AddElement(ID, ElementKind.BOX, -300, 200),
        SetFrame(ID, ("box-1",), is_frame=True),
        round_the_nodes(BARE, "box-1"),
    ):
        project = revise(project, command).project
    assert holds(project.design("larger"), "box-1", "p1", "p2", "s1", "s2")


def test_a_box_of_another_view_has_its_place_in_all_variants_and_none_in_the_overview():
    before = revise(project_of(BARE, larger(BARE)), MoveElements(ID, ("p1",), 0, 8)).project
    project = revise(before, AddToView(ID, ElementKind.BOX, View.STORAGE, 56, 240)).project
    project = revise(project, MoveElements(ID, ("box-1",), 8, 0)).project
    for design in project.designs:
        assert (design.boxes[0].view, bounds.boxes(design)["box-1"].x) == (View.STORAGE, 64)
        assert bounds.solid_boxes(design) == bounds.solid_boxes(before.design(design.id))


@pytest.mark.parametrize(("moved", "stays"), [((WALL.id,), False), ((WALL.id, "site-p"), True), ((PROXY.id,), True)])
def test_an_arrow_loses_its_bends_when_one_end_moves(moved, stays):
    bent = applied(DRAWN, SetWaypoints(ID, TWO_HEADED.id, ((-160, 240),)))
    assert bool(applied(bent, MoveElements(ID, moved, -16, 0)).layout.routes) is stays


def test_an_arrow_loses_its_bends_in_a_variant_in_which_an_end_stands_elsewhere():
    bent = applied(DRAWN, AddArrow(ID, WALL.id, "site-s"), SetWaypoints(ID, "arrow-1", ((-160, 100),)))
    assert larger(bent).layout.routes == ()


@pytest.mark.parametrize("target", [BARE.network_links[0].id, TWO_HEADED.id, WALL.id, DMZ.id])
def test_a_note_points_at_anything_until_that_is_deleted_in_any_variant(target):
    design = applied(DRAWN, Connect(ID, "note-7", target))
    assert (design.find("note-7").about, design.arrows) == (target, DRAWN.arrows)
    project = project_of(design, design.evolve(id="other", label="Other"))
    project = revise(project, RemoveElements("other", (target,))).project
    for variant in project.designs:
        assert variant.find("note-7").about == (target if variant.find(target) else None)


@pytest.mark.parametrize("command", [Connect(ID, "note-7", CORE.id), AddArrow(ID, WALL.id, CORE.id)])
def test_nothing_leads_from_one_view_into_another(command):
    with pytest.raises(EditRefused):
        applied(DRAWN, command)


def test_copies_go_to_the_view_that_is_shown_with_the_arrow_between_them():
    text = for_view(clipboard.copy(DRAWN, (WALL.id, PROXY.id, TWO_HEADED.id)), View.STORAGE)
    design = applied(DRAWN, clipboard.Paste(ID, text))
    assert [design.view_of(key) for key in design.by_id if key not in DRAWN.by_id] == [View.STORAGE] * 3
    assert bounds.solid_boxes(design) == bounds.solid_boxes(DRAWN)
