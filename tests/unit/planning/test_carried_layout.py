"""A variant is arranged like the design that it is made from."""

from itertools import combinations

import pytest

from designer.editing.commands.elements import AddElement
from designer.editing.commands.reshape import AddVariant
from designer.editing.layout import bounds
from designer.editing.support.new_elements import ElementKind
from designer.model.era import Era
from designer.model.layout import Route, Waypoint
from designer.model.products import product_named
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from designer.planning.reshape import Shape, with_quorum
from designer.planning.storage_choice import StorageChoice
from tests.support.builders import project_of
from tests.support.pictures import overlapping_symbols

COLUMN = 232 + 16
STORAGE = StorageChoice(product_named("storage-replica"))
PLAIN = build(Blueprint(2, 1, vms=2, era=Era.W2025, storage=STORAGE, witness=WitnessPlace.THIRD))
ABOVE, RIGHT, INSIDE = "box-1", "box-2", "box-3"


@pytest.fixture(scope="module")
def design():
    """The 2+1 with a box above the primary site, one to the right of the secondary, one below an array, and a note."""
    primary, secondary = (bounds.boxes(PLAIN)[key] for key in ("site-p", "site-s"))
    project = project_of(PLAIN)
    for adding in (
        AddElement(PLAIN.id, ElementKind.BOX, primary.x, primary.y - 160),
        AddElement(PLAIN.id, ElementKind.BOX, secondary.right + 80, secondary.y),
        AddElement(PLAIN.id, ElementKind.BOX, inside="site-p"),
        AddElement(PLAIN.id, ElementKind.NOTE, primary.x - 240, primary.y),
    ):
        project = adding.apply(project)
    return project.design(PLAIN.id)


def variant(design, primary, secondary, **choices):
    return AddVariant(design.id, primary, secondary, **choices).apply(project_of(design)).designs[-1]


def moves(before, after):
    """The offsets of the symbols that both have, except those that stayed."""
    old, new = bounds.boxes(before), bounds.boxes(after)
    offsets = {key: (new[key].x - old[key].x, new[key].y - old[key].y) for key in old if key in new}
    return {key: offset for key, offset in offsets.items() if offset != (0, 0)}


def test_a_further_node_moves_only_what_is_beyond_its_site(design):
    after = variant(design, 2, 2)
    centred = dict.fromkeys(("array-s", design.witness.site, design.witness.id), (COLUMN // 2, 0))
    assert moves(design, after) == {RIGHT: (COLUMN, 0), **centred}
    assert bounds.boxes(after)["s2"] == bounds.boxes(design)["s1"].moved(COLUMN, 0)


def test_a_narrower_site_draws_the_rest_in(design):
    moved = moves(design, variant(design, 1, 1))
    assert moved.keys().isdisjoint({ABOVE, "p1", design.notes[0].id})
    assert {moved[key] for key in ("site-s", "s1", RIGHT)} == {(-COLUMN, 0)}


def test_waypoints_stay(design):
    route = Route(link="link-lan", waypoints=(Waypoint(x=640, y=320),))
    assert variant(design.evolve(layout=design.layout.with_route(route)), 2, 2).layout.routes == (route,)


def test_another_quorum_moves_nothing(design):
    assert moves(design, with_quorum(design, Shape(2, 1, WitnessPlace.NONE))) == {}


def test_an_untouched_layout_is_arranged_anew():
    after = variant(PLAIN, 8, 8)
    assert after.layout == arrange(after)


@pytest.mark.parametrize(
    ("counts", "choices"),
    [
        ((1, 1), {}),
        ((8, 8), {}),
        ((1, 5), {"witness": WitnessPlace.SECONDARY}),
        ((3, 0), {"storage": "none"}),
        ((2, 2), {"storage": "s2d-campus"}),
        ((2, 2), {"storage": "hyper-v-replica"}),
    ],
)
def test_nothing_overlaps_there_or_back(design, counts, choices):
    there = variant(design, *counts, **choices)
    back = variant(there, 2, 1, storage="storage-replica", witness=WitnessPlace.THIRD)
    for derived in (there, back):
        boxes = bounds.boxes(derived)
        assert not overlapping_symbols(derived)
        assert not any(boxes[a.id].meets(boxes[b.id]) for a, b in combinations(derived.sites, 2))
        assert boxes[ABOVE].bottom <= boxes["site-p"].y
        assert boxes[RIGHT].x >= max(boxes[node.site].right for node in derived.nodes)
