from math import pi

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.drawing.graphics.geometry import (
    Curve,
    Point,
    Rect,
    Transform,
    boxes_along,
    circle,
    corners_of,
    crosses,
    length_of,
    point_along,
    polyline,
    rounded_polyline,
    rounded_rectangle,
    scaling,
    translation,
)

numbers = st.integers(min_value=-500, max_value=500).map(float)
sizes = st.integers(min_value=1, max_value=300).map(float)
rects = st.builds(Rect, numbers, numbers, sizes, sizes)


def test_a_circle_of_cubics_is_round_to_a_thousandth_of_its_radius():
    points = circle(Point(10, 20), 100).flattened()[0]

    distances = [((p.x - 10) ** 2 + (p.y - 20) ** 2) ** 0.5 for p in points]

    assert min(distances) == pytest.approx(100, abs=0.1)
    assert max(distances) == pytest.approx(100, abs=0.1)
    assert length_of(points) == pytest.approx(2 * pi * 100, rel=0.005)


def test_a_rounded_rectangle_never_rounds_more_than_half_of_its_shorter_side():
    outline = rounded_rectangle(Rect(0, 0, 40, 10), 99)

    assert outline.bounds() == Rect(0, 0, 40, 10)
    assert max(outline.coordinates[0::2]) == 40


steps = st.lists(st.integers(1, 200).map(float), min_size=1, max_size=6)


@pytest.mark.every_case
@given(steps, st.integers(0, 12).map(float))
def test_the_corners_of_a_rounded_line_are_found_again(lengths, radius):
    points = [Point(0.0, 0.0)]
    for number, length in enumerate(lengths):
        last = points[-1]
        points.append(Point(last.x + length, last.y) if number % 2 else Point(last.x, last.y + length))

    found = corners_of(rounded_polyline(points, radius))

    assert [(round(x, 4), round(y, 4)) for x, y in found] == points


@pytest.mark.every_case
@given(rects, rects)
def test_united_holds_both(first, second):
    both = first.united(second)

    assert both.contains(first)
    assert both.contains(second)


@given(rects, rects)
def test_overlap_is_mutual_and_touching_is_not_overlapping(first, second):
    assert first.overlaps(second) == second.overlaps(first)
    assert not first.overlaps(Rect(first.right, first.y, 5, 5))


def test_transforms_are_applied_from_the_inner_to_the_outer():
    moved_then_doubled = scaling(2).after(translation(3, 4))

    assert moved_then_doubled.apply(1, 1) == Point(8, 10)
    assert Transform().apply(5, 6) == Point(5, 6)


def test_a_line_along_an_edge_does_not_enter_and_one_through_the_middle_does():
    box = Rect(10, 10, 20, 20)

    assert not crosses(Point(0, 10), Point(50, 10), box)
    assert not crosses(Point(30, 0), Point(30, 50), box)
    assert crosses(Point(0, 20), Point(50, 20), box)
    assert crosses(Point(0, 0), Point(40, 40), box)
    assert not crosses(Point(5, 40), Point(50, 40), box)


def test_points_along_a_path_go_by_length():
    path = (Point(0, 0), Point(30, 0), Point(30, 10))

    assert point_along(path, 0) == Point(0, 0)
    assert point_along(path, 0.5) == Point(20, 0)
    assert point_along(path, 1) == Point(30, 10)


def test_rounded_corners_stay_between_the_straight_pieces():
    path = (Point(0, 0), Point(50, 0), Point(50, 50))

    curve = rounded_polyline(path, 8)

    assert curve.verbs == "MLCL"
    assert curve.bounds() == polyline(path).bounds()
    assert curve.coordinates[2:4] == (42, 0)
    assert curve.coordinates[8:10] == (50, 8)


@pytest.mark.every_case
@given(st.lists(numbers, min_size=8, max_size=8), st.floats(min_value=0, max_value=1))
def test_a_cubic_never_leaves_the_boxes_along_it(ends, t):
    # Bernstein's form of the cubic, which the boxes are not made with.
    shares = ((1 - t) ** 3, 3 * t * (1 - t) ** 2, 3 * t**2 * (1 - t), t**3)
    x, y = (sum(share * value for share, value in zip(shares, ends[at::2], strict=True)) for at in (0, 1))

    boxes = boxes_along(Curve("MC", tuple(ends)))

    assert any(left - 1e-6 <= x <= right + 1e-6 and top - 1e-6 <= y <= low + 1e-6 for left, top, right, low in boxes)


def test_boxes_along_a_hanging_line_leave_the_corners_free_that_it_passes_by():
    hanging = Curve("MC", (0.0, 0.0, 0.0, 550.0, 1000.0, 450.0, 1000.0, 1000.0))

    boxes = boxes_along(hanging)

    assert not any(right > 600 and top < 400 for _, top, right, _ in boxes)
    assert not any(left < 400 and low > 600 for left, _, _, low in boxes)


def test_a_closed_outline_has_a_box_for_its_last_side():
    triangle = polyline((Point(0, 0), Point(10, 0), Point(10, 10)), closed=True)

    assert boxes_along(triangle) == ((0, 0, 10, 0), (10, 0, 10, 10), (0, 0, 10, 10))
