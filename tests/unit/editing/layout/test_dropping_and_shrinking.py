"""A symbol lands where it is dropped, and a site shrinks again when what made it grow has gone."""

import pytest

from designer.editing.commands.elements import AddElement, RemoveElements
from designer.editing.commands.placement import MoveElements, MoveIntoSite, ResizeSite, SetLocked
from designer.editing.commands.surroundings import MoveOutOfSite
from designer.editing.layout import bounds
from designer.editing.layout.slots import dropped_card
from designer.editing.support.new_elements import ElementKind
from designer.model.array import Array
from designer.model.design import Design
from designer.model.node import Node
from designer.model.witness import WitnessKind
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
def test_a_card_dropped_across_the_edge_of_a_site_moves_in(drawn, kind):
    frame = frames(drawn)[1]
    after = applied(drawn, added(kind, drawn.sites[1].id, frame.right - 120, frame.y + 96))
    card = bounds.boxes(after)[(*after.boxes, after.witness)[0].id]
    assert (card.right, card.y) == (frame.right - 16, frame.y + 96)
    assert frames(after) == frames(drawn)


@pytest.mark.parametrize("kind", [Node, Array])
def test_a_card_lines_up_only_near_its_row(drawn, kind):
    frame = frames(drawn)[1]
    roomy = applied(drawn, ResizeSite(ID, drawn.sites[1].id, frame.x, frame.y, 800, 1000))
    row = bounds.boxes(drawn)[(drawn.nodes if kind is Node else drawn.arrays)[-1].id].y
    assert dropped_card(roomy, drawn.sites[1].id, kind, (frame.x + 600, row + 100)).y == row
    assert dropped_card(roomy, drawn.sites[1].id, kind, (frame.x + 600, frame.y + 900)).holds(
        frame.x + 600, frame.y + 900
    )


@pytest.mark.parametrize("counts", [(2, 1), (4, 4), (8, 8)])
@pytest.mark.parametrize("leaving", [RemoveElements(ID, ("box-1",)), MoveOutOfSite(ID, ("box-1",), 2000, 0)])
def test_both_sites_shrink_when_the_box_that_made_them_grow_leaves(counts, leaving):
    design = built(*counts)
    grown = applied(design, added(ElementKind.BOX, "site-s"), MoveElements(ID, ("box-1",), 0, 40))
    assert all(bounds.boxes(grown)[key].height > bounds.boxes(design)[key].height for key in ("site-p", "site-s"))
    assert frames(applied(grown, leaving)) == frames(design)


def test_a_site_that_was_pushed_aside_comes_back(drawn):
    grown = applied(drawn, added(ElementKind.NODE, drawn.sites[0].id))
    assert frames(grown)[1].x > frames(drawn)[1].x
    (new,) = set(grown.node_ids) - set(drawn.node_ids)
    assert bounds.boxes(applied(grown, RemoveElements(ID, (new,)))) == bounds.boxes(drawn)


def test_a_generated_site_loses_the_column_of_removed_nodes():
    design = built(8, 8)
    boxes = bounds.boxes(design)
    last = max(boxes[node.id].x for node in design.nodes_in("site-p"))
    after = applied(design, RemoveElements(ID, tuple(key for key in design.node_ids if boxes[key].x == last)))
    assert bounds.boxes(after)["site-p"].width == bounds.boxes(design)["site-p"].width - 232 - 16


def test_a_node_stays_where_it_is_dropped_while_its_old_site_shrinks():
    design = applied(built(2, 1), MoveElements(ID, ("p2",), 248, 0))
    p2, s1 = (bounds.boxes(design)[key] for key in ("p2", "s1"))
    after = applied(design, MoveIntoSite(ID, ("p2",), "site-s", s1.right + 16 - p2.x, 0))
    assert (bounds.boxes(after)["p2"].x, bounds.boxes(after)["s1"]) == (s1.right + 16, s1)


def test_a_row_of_three_nodes_shrinks_to_its_own_height(drawn):
    design = applied(drawn, added(ElementKind.NODE, drawn.sites[0].id))
    disk = AddElement(ID, ElementKind.WITNESS, inside=drawn.arrays[0].id, witness_kind=WitnessKind.DISK)
    grown = applied(design, disk)
    assert frames(grown)[1].height > frames(design)[1].height
    assert frames(applied(grown, RemoveElements(ID, (grown.witness.id,)))) == frames(design)


def test_a_site_sized_by_hand_returns_to_that_size():
    design = built(2, 1)
    frame = bounds.boxes(design)["site-p"]
    sized = applied(design, ResizeSite(ID, "site-p", frame.x, frame.y, frame.width, frame.height + 8))
    grown = applied(sized, added(ElementKind.BOX, "site-p"), MoveElements(ID, ("box-1",), 0, 40))
    assert frames(applied(grown, RemoveElements(ID, ("box-1", "array-p")))) == frames(sized)


def test_a_locked_site_does_not_shrink():
    grown = applied(built(2, 1), added(ElementKind.BOX, "site-p"))
    after = applied(grown, SetLocked(ID, ("site-p",), locked=True), RemoveElements(ID, ("box-1",)))
    assert bounds.boxes(after)["site-p"] == bounds.boxes(grown)["site-p"]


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
