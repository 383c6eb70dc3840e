"""Shapes are drawn where they are dragged, and a frame keeps its members."""

import pytest

from designer.drawing.diagram.compose import PictureOptions
from designer.editing.commands.drawn_shapes import DrawShape, draw_box
from designer.editing.commands.elements import AddElement, RemoveElements, RenameElement
from designer.editing.commands.placement import AlignElements, ArrangeDesign, Edge, MoveElements, SetLocked
from designer.editing.commands.reshape import AddVariant
from designer.editing.commands.surroundings import ResizeBox, SetFrame
from designer.editing.copying.duplicate import CopyElements
from designer.editing.layout import bounds
from designer.editing.layout.bounds import Box
from designer.editing.revision.revise import revise
from designer.editing.support.new_elements import ElementKind
from designer.model.layout import Place
from designer.model.surroundings import ExternalBox
from designer.planning.blueprint import Blueprint
from tests.support.blueprints import built
from tests.support.builders import project_of
from tests.support.edits import edited
from tests.support.frames import covered_titles, holds, members, round_them
from tests.support.pictures import drawn

pytestmark = pytest.mark.slow
BARE = built(Blueprint(2, 1, vms=2))
ID, FRAME = BARE.id, "box-1"
RECTS = bounds.boxes(BARE)


def framed(*element_ids, project=None):
    project = project or project_of(BARE)
    return edited(project, draw_box(project.design(ID), round_them(project.design(ID), element_ids)))


def rect_of(project, key, design_id=ID):
    return bounds.boxes(project.design(design_id))[key]


@pytest.mark.parametrize(
    ("rect", "site"),
    [
        (Box(RECTS["site-p"].right + 16, RECTS["p1"].bottom, 152, 56), None),
        (Box(RECTS["site-p"].x + 16, RECTS["array-p"].y, 104, 64), "site-p"),
        (Box(-400, 0, 320, 200), None),
    ],
)
def test_a_box_is_where_it_was_dragged_and_nothing_else_moves(rect, site):
    design = edited(project_of(BARE), draw_box(BARE, rect)).design(ID)
    assert bounds.boxes(design) == RECTS | {FRAME: rect}
    assert (design.find(FRAME).is_frame, design.find(FRAME).site) == (False, site)


def test_a_box_stops_at_the_site_into_which_the_drag_has_slipped():
    site = RECTS["site-p"]
    design = edited(project_of(BARE), draw_box(BARE, Box(site.x - 200, site.y, 216, 80))).design(ID)
    assert bounds.boxes(design) == RECTS | {FRAME: Box(site.x - 200, site.y, 192, 80)}


def test_a_note_is_as_large_as_it_was_dragged():
    design = edited(project_of(BARE), DrawShape(ID, ElementKind.NOTE, Box(-400, 0, 320, 40))).design(ID)
    assert bounds.boxes(design) == RECTS | {"note-1": Box(-400, 0, 320, 40)}


@pytest.mark.parametrize("enclosed", [("array-p",), ("p1", "p2"), ("site-s",)])
def test_a_rectangle_round_elements_is_their_frame(enclosed):
    design = framed(*enclosed).design(ID)
    assert bounds.boxes(design) == RECTS | {FRAME: round_them(BARE, enclosed)}
    assert design.layout.place_of(FRAME).members == enclosed


def test_a_frame_moves_its_members():
    project = edited(framed("array-p"), MoveElements(ID, (FRAME,), -40, 8))
    assert rect_of(project, "array-p") == RECTS["array-p"].moved(-40, 8)


def test_an_aligned_frame_takes_its_members_along():
    project = edited(framed("array-p"), AlignElements(ID, (FRAME, "p1"), Edge.LEFT))
    assert rect_of(project, "array-p").x == RECTS["p1"].x + 8


def test_an_empty_frame_that_is_moved_round_an_array_follows_it_through_tidy():
    empty = DrawShape(ID, ElementKind.BOX, RECTS["array-p"].grown(8).moved(0, 800), is_frame=True)
    project = edited(project_of(BARE), empty, MoveElements(ID, ("site-p",), 0, 80), MoveElements(ID, (FRAME,), 0, -720))
    assert members(project.design(ID), FRAME) == {"array-p"}
    assert holds(edited(project, ArrangeDesign(ID)).design(ID), FRAME, "array-p")


def test_a_frame_follows_a_moved_site():
    project = edited(framed("array-s"), MoveElements(ID, ("site-s",), 80, 24))
    assert rect_of(project, FRAME) == RECTS["array-s"].grown(8).moved(80, 24)


def test_a_frame_follows_a_site_that_another_pushes_aside():
    project = edited(framed("array-s"), MoveElements(ID, ("p2",), 240, 0))
    assert rect_of(project, "array-s") != RECTS["array-s"]
    assert rect_of(project, FRAME) == rect_of(project, "array-s").grown(8)


def test_a_frame_round_a_site_grows_with_it():
    project = edited(framed("site-s"), MoveElements(ID, ("s1",), 240, 0))
    assert rect_of(project, FRAME) == rect_of(project, "site-s").grown(8)


def test_cards_join_and_leave_a_frame_that_stays_where_it_is():
    wide = Box(-600, 0, 560, 600)
    project = edited(project_of(BARE), DrawShape(ID, ElementKind.BOX, wide, is_frame=True))
    steps = [
        (AddElement(ID, ElementKind.BOX, -560, 80), {"box-2"}),
        (MoveElements(ID, ("box-2",), 80, 200), {"box-2"}),
        (MoveElements(ID, ("box-2",), 0, 800), set()),
        (ArrangeDesign(ID), set()),
    ]
    for command, expected in steps:
        project = edited(project, command)
        assert (members(project.design(ID), FRAME), rect_of(project, FRAME)) == (expected, wide)


def test_a_resized_frame_holds_what_it_then_encloses_in_every_variant():
    project = framed("p1", "p2", project=edited(project_of(BARE), AddVariant(ID, 2, 2)))
    rect = round_them(BARE, ("p1",))
    project = edited(project, ResizeBox(ID, FRAME, rect.x, rect.y, rect.width, rect.height))
    assert [members(design, FRAME) for design in project.designs] == [{"p1"}, {"p1"}]


def test_tidy_keeps_a_frame_off_the_box_that_it_puts_beside_the_member():
    project = edited(project_of(BARE), AddElement(ID, ElementKind.BOX, inside="site-s"))
    project = edited(project, MoveElements(ID, ("box-1",), 260, -320))
    array = rect_of(project, "array-s")
    deep = Box(array.x - 8, array.y - 32, array.width + 16, array.height + 200)
    project = edited(project, draw_box(project.design(ID), deep), ArrangeDesign(ID))
    assert holds(project.design(ID), "box-2", "array-s")
    assert not rect_of(project, "box-2").meets(rect_of(project, "box-1"))


def test_a_variant_without_its_members_leaves_the_frame_out_and_passes_it_on():
    project = edited(framed("s1"), AddVariant(ID, 2, 0))
    single = project.designs[-1]
    assert FRAME not in drawn(single).by_key
    stretched = edited(project, AddVariant(single.id, 1, 1)).designs[-1]
    assert holds(stretched, FRAME, "s1")


def test_following_its_members_changes_no_other_variant():
    project = framed("array-s", project=edited(project_of(BARE), AddVariant(ID, 2, 2)))
    assert revise(project, MoveElements(ID, ("site-s",), 80, 24)).reached == ()


def test_a_deleted_box_is_no_member_and_neither_is_the_next_with_its_id():
    project = edited(project_of(BARE), AddVariant(ID, 2, 2), AddElement(ID, ElementKind.BOX, -400, 80))
    project = edited(framed("box-1", project=project), RemoveElements(ID, ("box-1",)))
    project = edited(project, AddElement(ID, ElementKind.BOX, -400, 800))
    assert [design.layout.place_of("box-2").members for design in project.designs] == [(), ()]


def test_a_copied_frame_holds_the_copies_of_its_members():
    project = framed("box-1", project=edited(project_of(BARE), AddElement(ID, ElementKind.BOX, -400, 80)))
    design = edited(project, CopyElements(ID, ("box-1", "box-2"), 0, 200)).design(ID)
    assert [members(design, frame.id) for frame in design.frames] == [{"box-1"}, {"box-3"}]


def test_a_frame_that_is_a_box_again_covers_nothing_in_another_variant():
    project = framed("site-s", project=edited(project_of(BARE), AddVariant(ID, 2, 2)))
    scene = drawn(edited(project, SetFrame(ID, (FRAME,), is_frame=False)).designs[1])
    assert not scene.by_key[FRAME].outline.bounds().overlaps(scene.by_key["s1"].outline.bounds())


def test_a_framed_note_is_in_its_frame_in_a_variant_in_which_it_stood_elsewhere():
    project = edited(project_of(BARE), AddElement(ID, ElementKind.NOTE, -400, 80), AddVariant(ID, 2, 2))
    project = framed("note-1", project=edited(project, MoveElements(ID, ("note-1",), 0, 200)))
    assert holds(project.designs[1], FRAME, "note-1")


def test_a_locked_member_stays_and_leaves_the_frame():
    project = edited(framed("array-p"), SetLocked(ID, ("array-p",), locked=True), MoveElements(ID, (FRAME,), 0, 400))
    assert (rect_of(project, "array-p"), members(project.design(ID), FRAME)) == (RECTS["array-p"], set())


def test_a_frame_of_an_older_file_holds_what_it_encloses_without_an_edit():
    rect = round_them(BARE, ("array-s",))
    place = Place(element=FRAME, x=rect.x, y=rect.y, width=rect.width, height=rect.height)
    frame = ExternalBox(id=FRAME, name="Phase 2", is_frame=True)
    older = project_of(BARE.evolve(boxes=(frame,), layout=BARE.layout.with_places(place)))
    assert edited(older, RenameElement(ID, "p1", "HV01")).design(ID).layout == older.design(ID).layout
    assert rect_of(edited(older, MoveElements(ID, ("site-s",), 80, 24)), FRAME) == rect.moved(80, 24)


@pytest.mark.parametrize("least_text", [0.0, 20.0])
def test_the_title_of_a_tight_frame_is_not_under_its_card(least_text):
    scene = drawn(framed("array-p").design(ID), options=PictureOptions(least_text=least_text))
    assert covered_titles(scene) == []


def test_the_edge_of_a_site_does_not_strike_out_a_title():
    array, site = RECTS["array-p"], RECTS["site-p"]
    rect = Box(array.x - 8, array.y - 8, array.width + 16, site.bottom + 8 - (array.y - 8))
    scene = drawn(edited(project_of(BARE), draw_box(BARE, rect)).design(ID), options=PictureOptions(least_text=20.0))
    title = scene.by_key[FRAME].spots[0].rect.grown(-4)
    assert not title.y < site.bottom < title.bottom


@pytest.mark.parametrize("least_text", [16.0, 20.0, 24.0, 28.0])
def test_a_title_with_no_room_in_its_frame_is_clear_of_the_edge_of_the_site(least_text):
    array, site = RECTS["array-p"], RECTS["site-p"]
    rect = Box(array.x - 20, array.y - 24, array.width + 40, site.bottom - 8 - (array.y - 24))
    project = edited(project_of(BARE), draw_box(BARE, rect), RenameElement(ID, FRAME, "Existing array (until 2029)"))
    scene = drawn(project.design(ID), options=PictureOptions(least_text=least_text))
    title = scene.by_key[FRAME].spots[0].rect.grown(-4)
    assert not title.y < site.bottom < title.bottom
    assert covered_titles(scene) == []


def test_tidy_puts_a_frame_round_nodes_within_the_clusters_outline():
    dragged = draw_box(BARE, RECTS["p1"].around(RECTS["p2"]).grown(30))
    named = RenameElement(ID, FRAME, "Production rack A12")

    design = edited(project_of(BARE), dragged, named, ArrangeDesign(ID)).design(ID)

    items = {item.key: item for item in drawn(design).items}
    assert members(design, FRAME) == {"p1", "p2"}
    assert items["cluster-outline:p1"].outline.bounds().contains(items[FRAME].bounds)
