"""SAN lines go round what is in their way, and take no notice of what is far from it."""

from itertools import pairwise

from hypothesis import given
from hypothesis import strategies as st

from designer.drawing.graphics.geometry import Rect, crosses
from designer.drawing.routes.routing import port
from designer.drawing.routes.san_routes import Wanted, san_ways

NODE, BETWEEN, ARRAY = Rect(0, 0, 200, 100), Rect(0, 150, 200, 100), Rect(0, 300, 200, 100)


def line(node: Rect, array: Rect) -> Wanted:
    return ((port(node, "bottom"), port(array, "top")),), ()


def test_a_line_goes_round_a_whole_row_of_cards_however_far_that_leads():
    row = [BETWEEN.moved(200 * step, 0).grown(1) for step in (-3, 3, -2, 2, -1, 1, 0)]

    [(_, points)] = san_ways([*row, NODE, ARRAY], [], [line(NODE, ARRAY)])

    assert not any(crosses(a, b, card) for a, b in pairwise(points) for card in row)


@given(down=st.integers(-200, 200))
def test_lines_of_two_sites_are_led_as_if_each_site_were_alone(down):
    here = [NODE, BETWEEN, ARRAY]
    there = [card.moved(600, down) for card in here]
    near, far = line(NODE, ARRAY), line(there[0], there[2])

    together = san_ways([*here, *there], [], [far, near])

    assert together == [*san_ways(there, [], [far]), *san_ways(here, [], [near])]


def test_lines_that_share_a_way_keep_apart():
    first, second = san_ways([NODE, BETWEEN, ARRAY], [], [line(NODE, ARRAY)] * 2)

    assert first != second
