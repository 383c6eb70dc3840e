"""A symbol lands where it is dropped, and nothing else moves or shrinks for it."""

import pytest

from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.placement import ArrangeDesign, MoveElements, MoveIntoSite, ResizeSite
from designer.editing.commands.surroundings import MoveOutOfSite
from designer.editing.layout import bounds
from designer.editing.layout.slots import dropped_card
from designer.editing.support.new_elements import ElementKind
from designer.model.array import Array
from designer.model.design import Design
from designer.model.layout import Layout
from designer.model.node import Node
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support import pictures
from tests.support.edits import applied
from tests.support.shipped import sample_project

ID = "design"


def built(primary, secondary):
    return build(Blueprint(primary, secondary, witness=WitnessPlace.THIRD)).evolve(id=ID)


def added(kind, inside=None, x=None, y=None):
    return AddElement(ID, kind, x, y, inside, wired=True)


def frames(design):
    return [bounds.boxes(design)[site.id] for site in design.sites]


@pytest.fixture(scope="module")
def drawn():
    """A 2+1 from the empty canvas, whose secondary site has room beside S1."""
    design = applied(Design(id=ID, label="Drawn"), added(ElementKind.SITE), added(ElementKind.SITE))
    primary, secondary = (site.id for site in design.sites)
    nodes = (added(ElementKind.NODE, site) for site in (primary, primary, secondary))
    return applied(design, *nodes, added(ElementKind.ARRAY, primary), added(ElementKind.ARRAY, secondary))


@pytest.mark.every_case
def test_a_box_stays_in_the_free_space_beside_a_node(drawn):
    s1 = bounds.boxes(drawn)[drawn.nodes[-1].id]
    after = applied(drawn, added(ElementKind.BOX, drawn.sites[1].id, s1.right + 24, s1.y + 32))
    assert bounds.boxes(after)["box-1"] == bounds.Box(s1.right + 24, s1.y + 32, 208, 72)
    assert frames(after) == frames(drawn)


@pytest.mark.parametrize("kind", [ElementKind.BOX, ElementKind.WITNESS])
def test_a_site_grows_round_a_card_that_is_dropped_across_its_edge(drawn, kind):
    frame = frames(drawn)[1]
    after = applied(drawn, added(kind, drawn.sites[1].id, frame.right - 120, frame.y + 96))
    card = bounds.boxes(after)[(*after.boxes, after.witness)[0].id]
    assert (card.x, card.y) == (frame.right - 120, frame.y + 96)
    assert frames(after)[:2] == [frames(drawn)[0], frame.around(bounds.padded(card))]


def test_a_witness_that_is_dropped_on_a_card_stands_free_in_that_site(drawn):
    s1 = bounds.boxes(drawn)["s1"]
    after = applied(drawn, added(ElementKind.WITNESS, "site-s", s1.x, s1.y))
    assert after.witness.site == "site-s"
    assert not bounds.boxes(after)[after.witness.id].meets(s1)


@pytest.mark.parametrize("kind", [Node, Array])
def test_a_card_lines_up_only_near_its_row(drawn, kind):
    frame = frames(drawn)[1]
    roomy = applied(drawn, ResizeSite(ID, drawn.sites[1].id, frame.x, frame.y, 800, 1000))
    row = bounds.boxes(drawn)[(drawn.nodes if kind is Node else drawn.arrays)[-1].id].y
    assert dropped_card(roomy, drawn.sites[1].id, kind, (frame.x + 600, row + 100)).y == row
    assert dropped_card(roomy, drawn.sites[1].id, kind, (frame.x + 600, frame.y + 900)).holds(
        frame.x + 600, frame.y + 900
    )


@pytest.mark.parametrize(
    "leaving",
    [
        RemoveElements(ID, ("box-1",)),
        RemoveElements(ID, ("p2", "array-s")),
        MoveOutOfSite(ID, ("box-1",), 2000, 0),
        MoveElements(ID, ("box-1",), 0, -40),
    ],
)
def test_a_site_keeps_its_size_when_what_made_it_grow_leaves(leaving):
    grown = applied(built(2, 1), added(ElementKind.BOX, "site-s"), MoveElements(ID, ("box-1",), 0, 40))
    assert frames(applied(grown, leaving)) == frames(grown)


def test_a_deletion_moves_nothing_in_a_design_without_stored_places():
    design = built(3, 2).evolve(layout=Layout())
    assert bounds.boxes(applied(design, RemoveElements(ID, ("p1",)))).items() < bounds.boxes(design).items()


def test_a_box_stays_under_a_site_that_is_dragged_over_it_and_in_the_file():
    design = built(2, 1)
    site = bounds.boxes(design)["site-s"]
    design = applied(design, added(ElementKind.BOX, None, site.x + 16, site.bottom + 40))

    after = applied(design, MoveElements(ID, ("site-s",), 0, site.height - 40))

    box = bounds.boxes(design)["box-1"]
    assert bounds.boxes(after)["s1"].meets(box)
    assert bounds.boxes(Design.model_validate_json(after.model_dump_json()))["box-1"] == box
    tidied = bounds.boxes(applied(after, ArrangeDesign(ID)))
    assert [key for key, other in tidied.items() if other.meets(tidied["box-1"])] == ["box-1"]


def test_a_node_stays_where_it_is_dropped_in_the_other_site():
    design = applied(built(2, 1), MoveElements(ID, ("p2",), 248, 0))
    p2, s1 = (bounds.boxes(design)[key] for key in ("p2", "s1"))
    after = applied(design, MoveIntoSite(ID, ("p2",), "site-s", s1.right + 16 - p2.x, 0))
    assert (bounds.boxes(after)["p2"].x, bounds.boxes(after)["s1"]) == (s1.right + 16, s1)


@pytest.mark.parametrize("sample", ["active-active", "three-variants"])
def test_a_redrawn_witness_takes_the_place_of_the_deleted_one(sample):
    design = sample_project(sample).designs[0].evolve(id=ID)
    witness = design.witness

    redrawn = applied(design, RemoveElements(ID, (witness.id,)), added(ElementKind.WITNESS, witness.site))

    assert bounds.boxes(redrawn) == bounds.boxes(design)


def test_the_box_of_witness_and_mediator_stays_when_the_witness_is_deleted():
    design = sample_project("active-active").designs[0].evolve(id=ID)
    site_id = design.witness.site

    after = applied(design, RemoveElements(ID, (design.witness.id,)))

    old_box, box = (pictures.drawn(shown).by_key[site_id].bounds for shown in (design, after))
    assert box.centre == old_box.centre
