"""Any number of nodes, arrays and notes finds a place of its own."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.texts import ENGLISH
from designer.drawing.diagram.compose import compose
from designer.drawing.graphics.marks import texts_of
from designer.drawing.graphics.ruler import BundledRuler
from designer.editing.commands.elements import AddElement
from designer.editing.layout.bounds import boxes, members_of
from designer.editing.support.new_elements import ElementKind
from designer.model.design import Design
from designer.model.layout import Layout, Place
from designer.model.note import Note
from designer.model.project import Project
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.frames import overlap


def _arranged(design):
    return design.evolve(layout=arrange(design.evolve(layout=Layout())))


def _overlaps(design):
    found = boxes(design)
    cards = [key for key in found if key not in {site.id for site in design.sites}]
    frames = [site.id for site in design.sites]
    pairs = [(a, b) for group in (cards, frames) for place, a in enumerate(group) for b in group[place + 1 :]]
    return [(a, b) for a, b in pairs if overlap(found[a], found[b])]


@pytest.mark.slow
@given(
    primary=st.integers(1, 20),
    secondary=st.integers(1, 20),
    witness=st.sampled_from(WitnessPlace),
    arrays=st.lists(st.sampled_from(["site-p", "site-s"]), max_size=4),
    notes=st.integers(0, 4),
)
def test_nothing_overlaps_whatever_the_numbers(primary, secondary, witness, arrays, notes):
    project = Project(designs=(build(Blueprint(primary, secondary, witness=witness, vms=0)).evolve(id="d"),))
    for site in arrays:
        project = AddElement("d", ElementKind.ARRAY, inside=site).apply(project)
    for _ in range(notes):
        project = AddElement("d", ElementKind.NOTE).apply(project)

    design = _arranged(project.design("d"))

    assert _overlaps(design) == []


@pytest.mark.every_case
@given(primary=st.integers(1, 12), secondary=st.integers(1, 12), witness=st.sampled_from(WitnessPlace))
def test_everything_stands_inside_its_site_and_on_the_grid(primary, secondary, witness):
    design = _arranged(build(Blueprint(primary, secondary, witness=witness, vms=0)))

    for site in design.sites:
        frame = design.layout.place_of(site.id)
        for member in members_of(design, site.id):
            box = boxes(design)[member]
            assert frame.x <= box.x
            assert frame.y <= box.y
            assert box.right <= frame.x + frame.width
            assert box.bottom <= frame.y + frame.height
    assert all(place.x % 4 == 0 and place.y % 4 == 0 for place in design.layout.places)


def test_everything_that_stands_on_the_canvas_gets_a_place():
    design = build(Blueprint(2, 1, witness=WitnessPlace.THIRD))

    assert {place.element for place in arrange(design).places} == {
        *("site-p", "site-s", "site-w"),
        *("p1", "p2", "s1"),
        *("array-p", "array-s"),
        "witness",
    }


def test_an_empty_design_is_arranged_too():
    assert arrange(Design(id="d", label="D")).places == ()


def test_the_same_design_is_arranged_the_same_way():
    assert arrange(build(Blueprint(3, 2))) == arrange(build(Blueprint(3, 2)))


@pytest.mark.parametrize("nodes", [3, 4, 6, 8, 16])
def test_two_sites_have_about_the_shape_of_a_screen(nodes):
    frames = [
        place for place in arrange(build(Blueprint(nodes, nodes, WitnessPlace.THIRD, vms=0))).places if place.width
    ]

    width = max(frame.x + frame.width for frame in frames) - min(frame.x for frame in frames)
    height = max(frame.y + frame.height for frame in frames) - min(frame.y for frame in frames)
    assert 4 / 3 <= width / height <= 21 / 9


def test_a_third_node_is_centred_below_the_two():
    layout = arrange(build(Blueprint(3, 3, vms=0)))

    first, second, third = (layout.place_of(key) for key in ("p1", "p2", "p3"))
    assert first.y == second.y < third.y
    assert third.x == (first.x + second.x) / 2


def test_a_site_is_wide_enough_for_its_long_name():
    name = "Ruesselsheim Notfallrechenzentrum Werk 2"
    design = build(Blueprint(1, 1))
    design = design.evolve(sites=(design.sites[0], design.sites[1].evolve(name=name)))

    scene = compose(_arranged(design), BundledRuler(), ENGLISH)

    assert name in [text.text for item in scene.items for text, _ in texts_of(item.marks)]


@pytest.mark.parametrize("target", ["replication", "array-s", "s1"])
def test_a_note_stays_beside_what_it_points_at(target):
    design = build(Blueprint(2, 1, WitnessPlace.THIRD))
    about = design.replication_links[0].id if target == "replication" else target
    design = design.evolve(notes=(Note(id="note-1", text="Dark fibre", about=about),))
    site = design.layout.place_of("site-s")
    drawn = Place(element="note-1", x=site.x + site.width + 24, y=site.y + 96)
    shifted = [place.evolve(x=place.x + 80) for place in (*design.layout.places, drawn)]

    note = arrange(design.evolve(layout=Layout(places=tuple(shifted)))).place_of("note-1")

    assert (note.x, note.y) == (drawn.x, drawn.y)


def test_notes_without_a_free_place_stand_below_what_they_point_at():
    notes = tuple(Note(id=f"note-{number}", text="Ordered", about="array-s") for number in (1, 2))

    rects = boxes(_arranged(build(Blueprint(2, 1)).evolve(notes=notes)))

    assert rects["array-s"].x <= rects["note-1"].x < rects["note-1"].right <= rects["array-s"].right
    assert not rects["note-1"].meets(rects["note-2"])
