from itertools import pairwise

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from designer.drawing.graphics.geometry import Point, Rect, distance
from designer.drawing.routes.routing import (
    LinkAnchor,
    LinkRouter,
    facing_ports,
    facing_side,
    port,
    port_towards,
    through,
)
from tests.support.pictures import line_crosses

LEFT = Rect(0, 0, 100, 60)
RIGHT = Rect(400, 0, 100, 60)


def test_facing_symbols_are_joined_straight():
    router = LinkRouter((LEFT, RIGHT))

    points = router.route([(port(LEFT, "right"), port(RIGHT, "left"))])

    assert points == (Point(100, 30), Point(400, 30))


def test_a_path_goes_round_what_stands_between():
    between = Rect(200, -20, 100, 100)
    router = LinkRouter((LEFT, between, RIGHT))

    points = router.route([(port(LEFT, "right"), port(RIGHT, "left"))])

    assert not line_crosses(points, between)
    assert points[0] == Point(100, 30)
    assert points[-1] == Point(400, 30)


def test_of_several_sides_the_cheapest_is_taken():
    router = LinkRouter((LEFT, RIGHT))
    under = (port(LEFT, "bottom"), port(RIGHT, "bottom"))
    across = (port(LEFT, "right"), port(RIGHT, "left"))

    assert router.route([under, across]) == (Point(100, 30), Point(400, 30))


def test_a_second_path_does_not_lie_on_the_first():
    wall = Rect(150, -200, 50, 190)
    low = Rect(400, -100, 100, 60)
    router = LinkRouter((LEFT, low, wall))
    first = router.route([(port(LEFT, "right", 0.4), port(low, "left", 0.4))])

    second = router.route([(port(LEFT, "right", 0.6), port(low, "left", 0.6))])

    uprights = [{a.x for a, b in pairwise(path) if a.x == b.x} for path in (first, second)]
    assert not uprights[0] & uprights[1]


@pytest.mark.every_case
@given(st.lists(st.tuples(st.integers(0, 9), st.integers(0, 9)), min_size=2, max_size=20, unique=True))
def test_between_symbols_on_a_grid_a_path_never_enters_one(cells):
    cards = [Rect(column * 140.0, row * 100.0, 100.0, 60.0) for column, row in cells]
    router = LinkRouter(cards)
    start, end = cards[0], cards[1]

    points = router.route([(port(start, a), port(end, b)) for a in ("bottom", "right") for b in ("top", "left")])

    assert not any(line_crosses(points, card) for card in cards)


def test_among_many_symbols_a_path_is_as_free_as_among_few():
    cards = [Rect(column * 140.0, row * 100.0, 100.0, 60.0) for column in range(12) for row in range(12)]
    router = LinkRouter(cards)
    first, neighbour, last = cards[0], cards[1], cards[-1]

    points = router.route([(port(first, "right"), port(last, "left"))])

    assert not any(line_crosses(points, card) for card in cards)
    assert router.is_free(points)
    assert not router.is_free(
        (Point(neighbour.x - 20, neighbour.centre.y), Point(neighbour.x + 20, neighbour.centre.y))
    )
    assert not router.is_free(
        (Point(neighbour.centre.x, neighbour.y - 20), Point(neighbour.centre.x, neighbour.y + 20))
    )
    assert not router.is_free((Point(last.x - 10, last.y - 10), Point(last.x + 20, last.y + 20)))


def test_a_way_drawn_by_hand_is_kept():
    drawn = through(port(LEFT, "bottom"), [Point(50, 120), Point(450, 120)], port(RIGHT, "bottom"))

    assert drawn == (Point(50, 60), Point(50, 120), Point(450, 120), Point(450, 60))


spots = st.builds(Point, st.integers(-300, 800), st.integers(-300, 400))


@pytest.mark.every_case
@given(st.lists(spots, min_size=1, max_size=4), spots)
@example([Point(14, -28)], Point(0, -1))  # 14 / 100 * 100 is not 14
def test_a_way_through_any_waypoints_stays_at_right_angles(waypoints, corner):
    """It leaves both symbols straight out, too, and passes every waypoint."""
    other = Rect(corner.x, corner.y, 100, 60)
    start, end = port_towards(LEFT, waypoints[0]), port_towards(other, waypoints[-1])

    way = through(start, waypoints, end)

    assert all(a.x == b.x or a.y == b.y for a, b in pairwise(way))
    assert (way[0], way[-1]) == (start.point, end.point)
    assert all(
        any(distance(a, waypoint) + distance(waypoint, b) == distance(a, b) for a, b in pairwise(way))
        for waypoint in waypoints
    )
    outside = [waypoint for waypoint in waypoints if not LEFT.grown(20).holds(waypoint)]
    if len(outside) == len(waypoints):
        assert not line_crosses(way[:2], LEFT)


def test_a_line_is_straight_where_two_symbols_stand_side_by_side():
    lower = Rect(400, 30, 100, 60)

    assert facing_ports(LEFT, lower) == (LinkAnchor(Point(100, 45), "right"), LinkAnchor(Point(400, 45), "left"))
    assert facing_ports(LEFT, Rect(400, 50, 100, 60)) is None
    assert facing_ports(LEFT, Rect(20, 100, 100, 60)) == (
        LinkAnchor(Point(60, 60), "bottom"),
        LinkAnchor(Point(60, 100), "top"),
    )


def test_a_line_bends_in_the_middle_between_two_sites():
    lower = Rect(400, 100, 100, 60)
    router = LinkRouter((LEFT, lower), (LEFT.grown(50), lower.grown(30)))

    points = router.route([(port(LEFT, "right"), port(lower, "left"))])

    assert points == (Point(100, 30), Point(260, 30), Point(260, 130), Point(400, 130))


def test_the_facing_side_looks_at_the_point():
    assert facing_side(LEFT, Point(900, 30)) == "right"
    assert facing_side(LEFT, Point(-900, 30)) == "left"
    assert facing_side(LEFT, Point(50, 900)) == "bottom"
    assert facing_side(LEFT, Point(50, -900)) == "top"
