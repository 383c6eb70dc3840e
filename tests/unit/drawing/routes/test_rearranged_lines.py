"""Lines in designs that somebody has rearranged: straight where they can be, apart, with room for their heads."""

from itertools import pairwise

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.drawing.diagram.placement import places_of
from designer.drawing.graphics.geometry import corners_of
from designer.drawing.graphics.marks import Path
from designer.editing.commands.placement import MoveElements, SetWaypoints
from designer.editing.layout.bounds import boxes
from designer.model.project import Project
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.pictures import drawn

DESIGN = build(Blueprint(2, 1, WitnessPlace.NONE))
BOXES = boxes(DESIGN)


def rearranged(**targets):
    project = Project(designs=(DESIGN,))
    for key, (x, y) in targets.items():
        element_id = key.replace("_", "-")
        box = boxes(project.designs[0])[element_id]
        project = MoveElements(DESIGN.id, (element_id,), x - box.x, y - box.y).apply(project)
    return project.designs[0]


def way(design, link_id):
    return corners_of(drawn(design).by_key[link_id].outline)


def open_paths(item):
    """The corners of the lines of an item, dots and heads left out."""
    return [corners_of(mark.curve) for mark in item.marks if isinstance(mark, Path) and "Z" not in mark.curve.verbs]


def test_a_san_line_between_neighbours_is_straight():
    first, second = BOXES["p1"], BOXES["p2"]
    design = rearranged(p2=(first.x, 700), array_p=(second.x, second.y + 20))

    start, end = way(design, "san-p1")

    assert start.y == end.y
    assert (start.x, end.x) == (first.right, second.x)


def test_replication_between_arrays_that_are_nearly_level_has_no_kink():
    array = BOXES["array-s"]

    start, end = way(rearranged(array_s=(array.x, array.y - 24)), "link-replication")

    assert start.y == end.y


near = st.tuples(st.integers(0, 900), st.integers(80, 700))


@pytest.mark.every_case
@given(near, near)
def test_wherever_the_arrays_stand_an_arrow_head_has_its_room(first, second):
    """A head is 13 points long (look.md gives lines with a direction a filled head)."""
    design = rearranged(array_p=first, array_s=second)
    cards = places_of(design).cards
    one, other = cards["array-p"], cards["array-s"]

    path = way(design, "link-replication")

    if not one.overlaps(other, 60) and not any(
        array.overlaps(card, 60) for array in (one, other) for key, card in cards.items() if not key.startswith("array")
    ):
        assert abs(path[-1].x - path[-2].x) + abs(path[-1].y - path[-2].y) >= 21


def test_replication_keeps_off_the_lan_beside_it():
    design = rearranged(p2=(BOXES["p1"].x, BOXES["p1"].y + 152), array_p=(BOXES["p2"].x, BOXES["p2"].y))
    scene = drawn(design).by_key

    def uprights(points):
        return [(a.x, *sorted((a.y, b.y))) for a, b in pairwise(points) if a.x == b.x and a.y != b.y]

    lans = [piece for path in open_paths(scene["link-lan"]) for piece in uprights(path)]
    for x, top, bottom in uprights(corners_of(scene["link-replication"].outline)):
        assert not any(abs(x - lan) < 9 and top < low and high < bottom for lan, high, low in lans)


def test_a_line_drawn_by_hand_stays_at_right_angles_when_its_ends_move():
    drawn_by_hand = SetWaypoints(DESIGN.id, "link-replication", ((600, 520),)).apply(Project(designs=(DESIGN,)))

    for dx, dy in ((0, 0), (120, 40), (-60, -200)):
        design = MoveElements(DESIGN.id, ("array-s",), dx, dy).apply(drawn_by_hand).designs[0]
        points = way(design, "link-replication")
        assert all(a.x == b.x or a.y == b.y for a, b in pairwise(points))
        assert any(a.y == b.y == 520 and min(a.x, b.x) <= 600 <= max(a.x, b.x) for a, b in pairwise(points))
