"""How frames, lines and callouts are drawn, in each view and each of its forms."""

import pytest

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import PictureOptions
from designer.drawing.diagram.legibility import LARGEST_TEXT
from designer.drawing.graphics.geometry import Point, distance
from designer.drawing.graphics.marks import first_stroke
from designer.drawing.views.view import compose_view
from designer.importing.draft import ImportOptions
from designer.importing.formats import read
from designer.importing.parsing.contents import Contents
from designer.model.era import Era
from designer.model.layout import Place, Route, Waypoint
from designer.model.switch import NetworkLayout
from designer.model.view import View
from designer.planning.blueprint import Blueprint, build
from designer.report.diagram.files import diagram
from designer.report.diagram.labels import EveryCharacterRuler
from tests.support.pictures import drawn, line_crosses
from tests.support.surroundings import CORE, DMZ, PLAIN_LINE, REMARK, TWO_HEADED, UPLINK, WALL, annotated

BARE = build(Blueprint(2, 1, vms=2))
DESIGN = annotated(BARE)
FORMS = [PictureOptions(), PictureOptions(least_text=LARGEST_TEXT)]


def view_of(design, view, options=FORMS[0]):
    return compose_view(design, view, EveryCharacterRuler(), ENGLISH, options=options)


def placed(design, key, **fields):
    return design.evolve(layout=design.layout.with_places(Place(element=key, **fields)))


def path(scene, key):
    return scene.by_key[key].outline.flattened()[0]


def test_a_frame_lies_over_the_sites_and_under_all_else_and_moves_no_line():
    scene = drawn(placed(DESIGN, DMZ.id, x=48, y=240, width=1000, height=300))
    order = list(scene.by_key)
    assert order.index("site-s") < order.index(DMZ.id) < order.index(DESIGN.replication_links[0].id)
    assert [it for it in scene.items if it.is_line] == [it for it in drawn(DESIGN).items if it.is_line]


@pytest.mark.parametrize(("arrow", "heads", "is_dashed"), [(PLAIN_LINE, 0, False), (TWO_HEADED, 2, True)])
def test_an_arrow_has_its_heads_and_dashes(arrow, heads, is_dashed):
    marks = drawn(DESIGN).by_key[arrow.id].marks
    assert (len(marks) - 1, bool(first_stroke(marks).dash)) == (heads, is_dashed)


def test_bends_that_lead_under_a_card_are_not_followed():
    node = drawn(DESIGN).by_key["p1"].outline.bounds()
    bend = Waypoint(x=round(node.centre.x), y=round(node.centre.y))
    design = DESIGN.evolve(layout=DESIGN.layout.with_route(Route(link=PLAIN_LINE.id, waypoints=(bend,))))
    assert not line_crosses(path(drawn(design), PLAIN_LINE.id), node)


def test_a_leader_ends_on_the_label_of_a_link():
    scene = drawn(DESIGN)
    label = scene.by_key[f"{DESIGN.replication_links[0].id}:label"].outline.bounds()
    assert label.grown(3).holds(path(scene, "note-7:leader")[-1])


def test_a_leader_ends_on_a_line_without_a_label():
    scene = drawn(DESIGN.evolve(notes=(DESIGN.notes[0].evolve(about=PLAIN_LINE.id), REMARK)))
    (start, end), tip = path(scene, PLAIN_LINE.id), path(scene, "note-7:leader")[-1]
    assert distance(start, tip) + distance(tip, end) == pytest.approx(distance(start, end))


def test_each_view_shows_only_its_own_annotations():
    own = {View.OVERVIEW: {WALL.id, DMZ.id}, View.NETWORK: {CORE.id, UPLINK.id, "note-8:leader"}, View.STORAGE: set()}
    everything = set().union(*own.values())
    assert {view: everything & view_of(DESIGN, view).by_key.keys() for view in View} == own


@pytest.mark.parametrize("form", FORMS)
def test_a_box_keeps_its_distance_from_the_site_in_every_form(form):
    full_site = view_of(BARE, View.NETWORK).by_key["site-s"].outline.bounds()
    scene = view_of(placed(DESIGN, CORE.id, x=round(full_site.right) + 80, y=80), View.NETWORK, form)
    gap = scene.by_key[CORE.id].outline.bounds().x - scene.by_key["site-s"].outline.bounds().right
    assert gap == pytest.approx(80, abs=1)


@pytest.mark.parametrize("form", FORMS)
def test_a_box_covers_no_node_of_its_view(form):
    middle: Point = view_of(BARE, View.NETWORK).symbol_of("p1").bounds.centre
    scene = view_of(placed(DESIGN, CORE.id, x=round(middle.x), y=round(middle.y)), View.NETWORK, form)
    assert not scene.by_key[CORE.id].outline.bounds().overlaps(scene.symbol_of("p1").outline.bounds())


@pytest.mark.slow
@pytest.mark.parametrize("kind", ["drawio", "graphml"])
def test_all_annotations_come_back_from_our_own_diagram(kind):
    design = placed(DESIGN, DMZ.id, x=48, y=240, width=300, height=200)  # inside a site
    back = read(Contents(f"plan.{kind}", diagram(design, kind, with_design=True)))[1].drafted(ImportOptions()).design
    assert (back.boxes, back.arrows, back.notes) == (design.boxes, design.arrows, design.notes)
    for key in design.floating_ids:
        assert back.layout.place_of(key) == design.layout.place_of(key)


@pytest.mark.parametrize("form", FORMS)
def test_a_frame_of_the_network_view_goes_round_its_member_wherever_that_is_drawn(form):
    design = BARE.evolve(boxes=(DMZ.evolve(view=View.NETWORK),))
    scene = view_of(placed(design, DMZ.id, x=-400, y=0, width=200, height=200, members=("s1",)), View.NETWORK, form)
    frame = scene.by_key[DMZ.id].outline.bounds()
    assert frame.contains(scene.symbol_of("s1").outline.bounds())
    assert not frame.overlaps(scene.symbol_of("p2").outline.bounds())


def test_a_box_between_two_cards_becomes_narrower_and_stays_between_the_sites():
    bare = build(Blueprint(2, 2, vms=2, era=Era.W2025, network=NetworkLayout.CONVERGED))
    cluster = view_of(bare, View.NETWORK)
    left, right = (cluster.symbol_of(key).outline.bounds() for key in ("switch-p-b", "switch-s-a"))
    middle = Point((left.right + right.x) / 2, left.centre.y)
    wide = round(right.x - left.right) + 40
    design = bare.evolve(boxes=(CORE.evolve(width=wide),))
    scene = view_of(placed(design, CORE.id, x=round(middle.x) - wide // 2, y=round(middle.y) - 36), View.NETWORK)
    box = scene.by_key[CORE.id].outline.bounds()
    assert box.holds(middle)
    assert left.right <= box.x < box.right <= right.x
