"""What is dragged covers nothing where it comes to rest, and comes to rest as near as it can."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.editing.commands.elements import AddElement, ElementKind
from designer.editing.commands.placement import MoveElements, MoveIntoSite
from designer.editing.copying.duplicate import CopyElements
from designer.editing.layout.bounds import Box, boxes, members_of
from designer.editing.layout.collision import FreeSpace, free_space_for
from designer.model.design import Design
from designer.model.project import Project
from designer.model.witness import WitnessKind
from designer.planning.blueprint import Blueprint, WitnessPlace, build
from tests.support.builders import blueprints, project_of, two_plus_one

steps = st.integers(-700, 700)
small_boxes = st.builds(Box, *[st.integers(0, 12)] * 2, *[st.integers(1, 5)] * 2)


def _covering(design, site_id):
    found = boxes(design)
    members = members_of(design, site_id)
    return [(a, b) for n, a in enumerate(members) for b in members[n + 1 :] if found[a].meets(found[b])]


@given(st.lists(small_boxes, min_size=1, max_size=4), st.integers(-15, 15), st.integers(-15, 15))
def test_outside_the_sites_no_clear_place_is_nearer(standing, dx, dy):
    """Beside a search of every offset around."""
    scale = 40
    own = Box(0, 0, 3 * scale, 2 * scale)
    still = [Box(one.x * scale, one.y * scale, one.width * scale, one.height * scale) for one in standing]

    def is_clear(x, y, across, down):
        return not any(
            own.x + x < one.right + across
            and one.x - across < own.right + x
            and own.y + y < one.bottom + down
            and one.y - down < own.bottom + y
            for one in still
        )

    x, y = FreeSpace([(own, one) for one in still]).nearest(dx * scale, dy * scale)

    assert is_clear(x, y, 0, 0)
    if (x, y) != (dx * scale, dy * scale):
        assert not is_clear(dx * scale, dy * scale, 0, 0)
        far = (x - dx * scale) ** 2 + (y - dy * scale) ** 2
        around = range(-20 * scale, 20 * scale + 1, 8)
        assert not any(
            (a - dx * scale) ** 2 + (b - dy * scale) ** 2 < far and is_clear(a, b, 16, 24)
            for a in around
            for b in around
        )


@pytest.mark.every_case
@given(blueprints, st.data(), steps, steps)
def test_nothing_that_is_moved_or_copied_by_hand_covers_another_card(blueprint, data, dx, dy):
    design = build(blueprint)
    project = Project(designs=(design,))
    cards = [*(node.id for node in design.nodes), *(array.id for array in design.arrays)]
    chosen = tuple(data.draw(st.lists(st.sampled_from(cards), min_size=1, max_size=3, unique=True)))
    site = data.draw(st.sampled_from(["site-p", "site-s"]))

    x, y = free_space_for(design, chosen, site_id=site).nearest(dx, dy)
    moved = MoveIntoSite(design.id, chosen, site, x, y).apply(project).designs[0]
    x, y = free_space_for(design, chosen, site_id=site, copied=True).nearest(dx, dy)
    copied = CopyElements(design.id, chosen, x, y, site).apply(project).designs[0]
    x, y = free_space_for(design, chosen).nearest(dx, dy)
    shifted = MoveElements(design.id, chosen, x, y).apply(project).designs[0]

    for after in (moved, copied, shifted):
        assert [_covering(after, site.id) for site in after.sites] == [[] for _ in after.sites]


def test_a_narrow_gap_left_on_purpose_stays():
    room = free_space_for(two_plus_one(), ("p1",))

    assert room.nearest(10, 0) == (10, 0)
    assert room.nearest(17, 0) == (0, 0)


def test_a_drag_that_keeps_to_its_row_or_column_stays_in_it():
    own, still = Box(0, 0, 100, 50), Box(200, 0, 100, 50)
    room = FreeSpace([(own, still)])

    assert room.nearest(230, 0, down=False) == (316, 0)
    assert room.nearest(230, 10, across=False) == (230, 74)


def test_what_is_dropped_on_a_neighbour_stands_beside_it_in_its_row():
    design = two_plus_one()
    start, covered = boxes(design)["p1"], boxes(design)["s1"]

    room = free_space_for(design, ("p1",), site_id="site-s")
    x, y = room.nearest(covered.x + 70 - start.x, covered.y + 20 - start.y)

    assert (start.x + x, start.y + y) == (covered.right + 16, covered.y)


def test_a_node_put_to_the_right_of_another_stands_there_though_the_next_site_has_to_make_room():
    """As somebody draws who begins with two empty sites beside each other."""
    project = Project(designs=(Design(id="drawn", label="Drawn"),))
    for x in (0, 424):
        project = AddElement("drawn", ElementKind.SITE, x=x, y=0).apply(project)
    project = AddElement("drawn", ElementKind.NODE, x=16, y=48, inside="site-p").apply(project)

    after = AddElement("drawn", ElementKind.NODE, x=150, y=48, inside="site-p").apply(project).designs[0]

    found = boxes(after)
    assert (found["p1"].x, found["p2"].x) == (16, 16 + found["p1"].width + 16)
    assert found["site-s"].x - found["site-p"].right >= 80


def test_a_new_site_goes_to_the_nearest_ground_and_moves_nobody():
    design = build(Blueprint(2, 1, WitnessPlace.NONE))
    before = boxes(design)
    site = before["site-p"]

    adding = AddElement(design.id, ElementKind.SITE, x=site.right - 200, y=site.bottom - 60)
    found = boxes(adding.apply(Project(designs=(design,))).designs[0])

    (new,) = found.keys() - before.keys()
    assert (found[new].x, found[new].y) == (site.right - 200, site.bottom + 40)
    assert {key: found[key] for key in before} == before


def test_a_witness_in_no_site_never_lies_over_one():
    design = build(Blueprint(2, 1, WitnessPlace.NONE))
    site = boxes(design)["site-p"]

    adding = AddElement(design.id, ElementKind.WITNESS, x=site.x + 40, y=site.y - 20, witness_kind=WitnessKind.CLOUD)
    after = adding.apply(Project(designs=(design,)))
    placed = boxes(after.designs[0])
    grown = MoveElements(design.id, ("p1",), 0, -60).apply(after).designs[0]

    witness = after.designs[0].witness.id
    assert not any(placed[witness].meets(placed[one]) for one in ("site-p", "site-s"))
    assert placed[witness].bottom == site.y - 24
    assert not boxes(grown)[witness].meets(boxes(grown)["site-p"])


def test_a_share_put_beside_a_site_belongs_to_none_and_leaves_the_site_as_it_is():
    design = build(Blueprint(2, 1, WitnessPlace.NONE))
    before = boxes(design)
    site = before["site-p"]

    adding = AddElement(design.id, ElementKind.WITNESS, x=site.right - 80, y=site.y + 8)
    after = adding.apply(Project(designs=(design,))).designs[0]

    found = boxes(after)
    assert after.witness.site is None
    assert found["site-p"] == site
    assert (found["witness"].x, found["witness"].y) == (site.right - 80, site.y - 80)  # 56 high and a gap of 24


def test_copies_go_to_the_site_and_to_the_place_that_are_named():
    before = boxes(two_plus_one())

    after = CopyElements("two-plus-one", ("p1",), 900, 400, "site-s").apply(project_of()).designs[0]

    (copy,) = [node for node in after.nodes if node.id not in before]
    assert copy.site == "site-s"
    assert (boxes(after)[copy.id].x, boxes(after)[copy.id].y) == (before["p1"].x + 900, before["p1"].y + 400)
    primary, secondary = boxes(after)["site-p"], boxes(after)["site-s"]
    assert (primary.x, primary.width) == (before["site-p"].x, before["site-p"].width)
    assert (primary.y, primary.height) == (secondary.y, secondary.height)
