"""Where things stand: moved, resized, aligned, distributed, locked, arranged; and put into another site."""

from itertools import combinations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.editing.commands.placement import (
    AlignElements,
    ArrangeDesign,
    DistributeElements,
    Edge,
    LayoutAxis,
    MoveElements,
    MoveIntoSite,
    ResizeNote,
    ResizeSite,
    SetLocked,
    SetWaypoints,
)
from designer.editing.commands.properties import SetProperty
from designer.editing.layout.bounds import Box, boxes, members_of, site_at
from designer.model.layout import Layout, Place, Route, Waypoint
from designer.model.note import Note
from designer.model.project import Project
from designer.planning.auto_layout import arrange
from designer.planning.blueprint import Blueprint, build
from tests.support.builders import project_of, two_plus_one
from tests.support.refusals import refused_with

D = "two-plus-one"


def _after(command, design=None):
    return command.apply(project_of(design or two_plus_one())).design(D)


def _at(design, element):
    place = design.layout.place_of(element)
    return place.x, place.y


def test_a_symbol_moves_by_the_offset_and_no_other_does():
    before = two_plus_one()

    after = _after(MoveElements(D, ("p1",), 8, -16))

    x, y = _at(before, "p1")
    assert _at(after, "p1") == (x + 8, y - 16)
    others = [place for place in before.layout.places if place.element != "p1"]
    assert [place for place in after.layout.places if place.element != "p1"] == others
    assert after.evolve(layout=before.layout) == before


def test_a_site_carries_what_stands_in_it():
    before = two_plus_one()

    after = _after(MoveElements(D, ("site-p",), 100, 0))

    for element in ("site-p", "p1", "p2", "array-p"):
        assert _at(after, element)[0] == _at(before, element)[0] + 100
    assert _at(after, "s1") == _at(before, "s1")


def test_a_symbol_named_with_its_site_moves_once():
    before = two_plus_one()

    after = _after(MoveElements(D, ("site-p", "p1"), 100, 0))

    assert _at(after, "p1")[0] == _at(before, "p1")[0] + 100


def test_a_symbol_nobody_placed_moves_from_where_the_arrangement_puts_it():
    design = two_plus_one()

    after = _after(MoveElements(D, ("p1",), 8, 8), design.evolve(layout=Layout()))

    x, y = _at(design, "p1")
    assert _at(after, "p1") == (x + 8, y + 8)
    assert _at(after, "p2") == _at(design, "p2")


def test_waypoints_move_when_both_ends_do():
    design = two_plus_one()
    points = (Waypoint(x=10, y=20),)
    layout = design.layout.with_route(Route(link="san-p1", waypoints=points))
    layout = layout.with_route(Route(link="link-lan", waypoints=points))

    after = _after(MoveElements(D, ("site-p",), 5, 6), design.evolve(layout=layout))

    assert after.layout.route_of("san-p1").waypoints == (Waypoint(x=15, y=26),)
    assert after.layout.route_of("link-lan").waypoints == points


def test_a_locked_symbol_stays():
    locked = SetLocked(D, ("p1",), locked=True).apply(project_of())

    with refused_with("locked"):
        MoveElements(D, ("p1",), 8, 8).apply(locked)

    together = MoveElements(D, ("p1", "p2", "site-s"), 8, 8).apply(locked)
    assert _at(together.design(D), "p1") == _at(locked.design(D), "p1")
    assert _at(together.design(D), "p2") != _at(locked.design(D), "p2")

    site = MoveElements(D, ("site-p",), 8, 8).apply(locked)
    assert _at(site.design(D), "p1") == _at(locked.design(D), "p1")

    free = SetLocked(D, ("p1",), locked=False).apply(locked)
    assert _at(MoveElements(D, ("p1",), 8, 8).apply(free).design(D), "p1") != _at(free.design(D), "p1")


def test_what_has_no_symbol_is_left_where_it_is():
    project = project_of()

    assert MoveElements(D, ("vm-01", "link-lan"), 8, 8).apply(project) is project


def test_nothing_moves_off_the_edge_of_the_world():
    with refused_with("value-refused"):
        _after(MoveElements(D, ("p1",), 2_000_000, 0))


def test_one_drag_of_the_same_symbols_is_one_step():
    assert MoveElements(D, ("p1",), 8, 8).merge_key == MoveElements(D, ("p1",), 1, 1).merge_key
    assert MoveElements(D, ("p1",), 8, 8).merge_key != MoveElements(D, ("p2",), 8, 8).merge_key


def test_a_node_put_into_another_site_leaves_its_array_for_the_one_there():
    after = _after(MoveIntoSite(D, ("p2",), "site-s", dx=600))

    assert after.node("p2").site == "site-s"
    assert {link.node: link.array for link in after.san_links} == {"p1": "array-p", "p2": "array-s", "s1": "array-s"}
    assert _at(after, "p2")[0] == _at(two_plus_one(), "p2")[0] + 600


def test_a_share_put_into_a_site_loses_the_paths_to_the_third_site():
    after = _after(MoveIntoSite(D, ("witness",), "site-p"))

    assert after.witness.site == "site-p"
    assert after.witness_paths == ()


@pytest.mark.parametrize(
    ("element", "site"), [("p1", "site-w"), ("vm-01", "site-s"), ("p1", "p2"), ("nobody", "site-s")]
)
def test_what_cannot_stand_in_a_site_is_not_put_there(element, site):
    with pytest.raises(EditRefused):
        _after(MoveIntoSite(D, (element,), site))


def test_a_site_is_resized_but_never_smaller_than_what_stands_in_it():
    roomy = _after(ResizeSite(D, "site-p", 0, 0, 2000, 1500))
    tight = _after(ResizeSite(D, "site-p", 200, 300, 1, 1))

    place = roomy.layout.place_of("site-p")
    assert (place.x, place.y, place.width, place.height) == (0, 0, 2000, 1500)
    frame = tight.layout.place_of("site-p")
    for member in members_of(tight, "site-p"):
        box = boxes(tight)[member]
        assert frame.x <= box.x
        assert frame.y <= box.y
        assert box.right <= frame.x + frame.width
        assert box.bottom <= frame.y + frame.height


def test_a_note_is_resized():
    design = two_plus_one().evolve(notes=(Note(id="note-1", text="A"),))

    place = _after(ResizeNote(D, "note-1", 5, 6, 300, 200), design).layout.place_of("note-1")

    assert (place.x, place.y, place.width, place.height) == (5, 6, 300, 200)
    with pytest.raises(EditRefused):
        _after(ResizeNote(D, "p1", 5, 6, 300, 200))


# Nodes are 232 wide and 128 high, arrays 232 by 72. One that gives way leaves a gap of 24.
_SPREAD = Layout(
    places=(
        Place(element="p1", x=0, y=0),
        Place(element="p2", x=500, y=40),
        Place(element="array-p", x=1000, y=300),
    )
)


@pytest.mark.parametrize(
    ("edge", "expected"),
    [
        (Edge.LEFT, [(0, 0), (0, 152), (0, 300)]),
        (Edge.CENTRE, [(500, 0), (500, 152), (500, 300)]),
        (Edge.RIGHT, [(1000, 0), (1000, 152), (1000, 300)]),
        (Edge.TOP, [(0, 0), (500, 0), (1000, 0)]),
        (Edge.MIDDLE, [(0, 122), (500, 122), (1000, 150)]),
        (Edge.BOTTOM, [(0, 244), (500, 244), (1000, 300)]),
    ],
)
def test_symbols_are_aligned(edge, expected):
    after = _after(AlignElements(D, ("p1", "p2", "array-p"), edge), two_plus_one().evolve(layout=_SPREAD))

    assert [_at(after, element) for element in ("p1", "p2", "array-p")] == expected


@pytest.mark.parametrize("edge", Edge)
def test_no_aligned_card_covers_another(edge):
    design, cards = build(Blueprint(4, 1)), ("p1", "p2", "p3", "p4", "array-p")

    after = AlignElements(design.id, cards, edge).apply(Project(designs=(design,))).designs[0]

    found = boxes(after)
    assert not any(found[one].meets(found[other]) for one, other in combinations(cards, 2))


def test_cards_of_sites_side_by_side_get_a_column_in_each_and_one_row_together():
    design = MoveElements(D, ("s1",), 0, 16).apply(project_of()).design(D)

    column = _after(AlignElements(D, ("p1", "array-p", "s1"), Edge.LEFT), design)
    row = _after(AlignElements(D, ("p1", "s1"), Edge.TOP), design)

    assert _at(column, "array-p")[0] == _at(design, "p1")[0]
    assert [_at(column, key) for key in ("s1", "array-s")] == [_at(design, key) for key in ("s1", "array-s")]
    assert _at(row, "s1") == (_at(design, "s1")[0], _at(design, "p1")[1])
    with pytest.raises(EditRefused, match="without leaving their sites"):
        _after(AlignElements(D, ("p1", "s1"), Edge.LEFT), design)


def test_a_locked_card_gives_no_line_to_its_own_site():
    project = SetLocked(D, ("p2",), locked=True).apply(project_of())

    assert AlignElements(D, ("p2", "site-p", "site-s"), Edge.BOTTOM).apply(project) == project


def test_a_locked_symbol_gives_the_line():
    design = two_plus_one().evolve(layout=_SPREAD.with_places(Place(element="p2", x=500, y=40, locked=True)))

    after = _after(AlignElements(D, ("p1", "p2"), Edge.TOP), design)

    assert [_at(after, element) for element in ("p1", "p2")] == [(0, 40), (500, 40)]


def test_symbols_are_distributed_with_equal_gaps():
    layout = _SPREAD.with_places(Place(element="p2", x=300, y=40))
    design = two_plus_one().evolve(layout=layout)

    across = _after(DistributeElements(D, ("p1", "p2", "array-p"), LayoutAxis.HORIZONTAL), design)
    down = _after(DistributeElements(D, ("p1", "p2", "array-p"), LayoutAxis.VERTICAL), design)

    # Across: 1232 from end to end less three times 232 leaves two gaps of 268.
    assert [_at(across, element)[0] for element in ("p1", "p2", "array-p")] == [0, 500, 1000]
    # Down: 372 less 128 + 128 + 72 leaves two gaps of 22.
    assert [_at(down, element)[1] for element in ("p1", "p2", "array-p")] == [0, 150, 300]


@pytest.mark.parametrize(
    "command", [AlignElements(D, ("p1",), Edge.LEFT), DistributeElements(D, ("p1", "p2"), LayoutAxis.VERTICAL)]
)
def test_too_few_symbols_are_refused(command):
    with refused_with("too-few"):
        _after(command)


def test_a_line_is_drawn_through_points_or_left_to_the_router():
    project = SetWaypoints(D, "link-lan", ((1, 2), (3, 4))).apply(project_of())
    assert project.design(D).layout.route_of("link-lan").waypoints == (Waypoint(x=1, y=2), Waypoint(x=3, y=4))

    project = SetWaypoints(D, "link-lan", ()).apply(project)
    assert project.design(D).layout.route_of("link-lan") is None
    with pytest.raises(EditRefused):
        SetWaypoints(D, "p1", ((1, 2),)).apply(project)


def test_arranging_lays_out_everything_but_what_is_locked():
    project = MoveElements(D, ("p1", "p2"), 40, 40).apply(project_of())
    project = SetLocked(D, ("p1",), locked=True).apply(project)
    project = SetWaypoints(D, "link-lan", ((1, 2),)).apply(project)

    after = ArrangeDesign(D).apply(project).design(D)

    assert _at(after, "p1") == _at(project.design(D), "p1")
    usual = {place.element: (place.x + 40, place.y + 40) for place in arrange(after).places}
    assert {key: _at(after, key) for key in usual} == usual, "the layout is laid around what is locked"
    assert after.layout.routes == ()
    found = boxes(after)
    assert not found["p1"].meets(found["p2"]), "what is locked is not covered"


def test_arranging_covers_none_of_two_locked_symbols_that_want_different_layouts():
    project = MoveElements(D, ("p2",), -248, 152).apply(project_of())
    project = MoveElements(D, ("s1",), 24, 200).apply(project)
    project = SetLocked(D, ("p2", "s1"), locked=True).apply(project)

    after = ArrangeDesign(D).apply(project).design(D)

    assert all(_at(after, key) == _at(project.design(D), key) for key in ("p2", "s1"))
    found = boxes(after)
    assert not any(found[a].meets(found[b]) for a, b in combinations(("p1", "p2", "s1", "array-p", "array-s"), 2))


def test_arranging_leaves_what_is_to_stay_where_it_is_and_unlocked():
    project = MoveElements(D, ("p2",), -248, 152).apply(project_of())
    project = MoveElements(D, ("s1", "array-s"), 24, 200).apply(project)
    project = SetWaypoints(D, "link-lan", ((1, 2),)).apply(project)
    before, nodes = project.design(D), ("p1", "p2", "s1")

    after = ArrangeDesign(D, frozenset({*nodes, "link-lan"})).apply(project).design(D)

    assert [_at(after, key) for key in nodes] == [_at(before, key) for key in nodes]
    assert _at(after, "array-s") != _at(before, "array-s")
    assert after.layout.routes == before.layout.routes
    assert not any(place.locked for place in after.layout.places)


def test_the_site_under_a_point():
    design = two_plus_one()
    x, y = _at(design, "site-s")

    assert site_at(design, x + 1, y + 1).id == "site-s"
    assert site_at(design, -5000, 0) is None


def test_a_box_around_two():
    assert Box(0, 0, 10, 10).around(Box(5, -5, 10, 10)) == Box(0, -5, 15, 15)


def test_gaps_are_equal_also_where_a_site_grows_by_it_and_pushes_the_other_aside():
    after = _after(DistributeElements(D, ("p1", "p2", "s1"), LayoutAxis.HORIZONTAL), two_plus_one())

    first, second, third = (boxes(after)[one] for one in ("p1", "p2", "s1"))
    assert second.x - first.right == pytest.approx(third.x - second.right, abs=1)


def _with_locked(*element_ids):
    return _after(SetLocked(D, element_ids, locked=True))


def test_a_locked_card_stays_in_its_site_when_another_one_leaves():
    after = _after(MoveIntoSite(D, ("p1", "p2"), "site-s", 700, 0), _with_locked("p1"))

    assert [after.node(key).site for key in ("p1", "p2")] == ["site-p", "site-s"]
    assert _at(after, "p1") == _at(two_plus_one(), "p1")


@pytest.mark.parametrize(
    "command", [ResizeSite(D, "site-s", 440, -24, 900, 600), SetProperty(D, "p1", "site", "site-s")]
)
def test_what_is_locked_keeps_its_size_and_its_site(command):
    with pytest.raises(EditRefused, match="is locked"):
        _after(command, _with_locked("site-s", "p1"))


def test_several_locked_symbols_are_spoken_of_as_several():
    with pytest.raises(EditRefused, match="All selected symbols are locked"):
        _after(MoveElements(D, ("p1", "p2"), 8, 0), _with_locked("p1", "p2"))


def test_a_node_that_is_given_another_site_goes_there():
    before = boxes(two_plus_one())

    after = boxes(_after(SetProperty(D, "p2", "site", "site-s")))

    assert after["site-p"] == before["site-p"]
    assert after["p2"].x > before["site-s"].x
    assert not after["p2"].meets(after["s1"])


_CARDS = st.sampled_from(["p1", "p2", "s1", "array-p", "array-s", "site-p", "site-s"])
_STEPS = st.integers(-50, 50).map(lambda steps: 8 * steps)


@pytest.mark.every_case
@given(st.dictionaries(_CARDS, st.tuples(_STEPS, _STEPS), min_size=1, max_size=3))
def test_no_layout_moves_what_is_locked_or_lays_sites_over_each_other(ways):
    design = two_plus_one()
    for key, way in ways.items():
        design = _after(MoveElements(D, (key,), *way), design)
    design = _after(SetLocked(D, tuple(ways), locked=True), design)

    before, after = boxes(design), boxes(_after(ArrangeDesign(D), design))

    assert [after[key] for key in ways] == [before[key] for key in ways]
    assert before["site-p"].meets(before["site-s"]) or not after["site-p"].meets(after["site-s"])


def test_sites_whose_locked_cards_want_different_layouts_are_not_laid_over_each_other():
    design = _after(MoveElements(D, ("p1",), 0, 40), _after(MoveElements(D, ("s1",), 0, 330)))
    design = _after(SetLocked(D, ("array-p", "s1"), locked=True), _after(MoveElements(D, ("array-p",), 200, 0), design))

    after = boxes(_after(ArrangeDesign(D), design))

    assert not after["site-p"].meets(after["site-s"])


def test_distributing_over_both_sites_does_not_blow_the_picture_up():
    design = build(Blueprint(2, 2))
    command = DistributeElements(design.id, ("p1", "p2", "s2", "array-p"), LayoutAxis.HORIZONTAL)

    after = command.apply(project_of(design)).design(design.id)

    assert boxes(after)["s2"].right < 1.25 * boxes(design)["s2"].right
