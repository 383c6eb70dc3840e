"""Sites never come to lie over each other, and what is new finds a free place."""

from contextlib import suppress

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from designer.base.errors import EditRefused
from designer.editing.commands.elements import AddElement, ElementKind, RemoveElements
from designer.editing.commands.placement import AlignElements, Edge, MoveElements, MoveIntoSite, ResizeSite, SetLocked
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.layout.bounds import Box, boxes, members_of
from designer.editing.layout.spacing import free_offset
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import SiteRole
from tests.support.builders import project_of, two_plus_one
from tests.support.frames import overlap

D = "two-plus-one"
spots = st.integers(-600, 1400)
steps = st.integers(-700, 700)
cards = st.lists(st.sampled_from(["p1", "p2", "s1", "array-p", "array-s", "site-p", "site-s"]), min_size=1, unique=True)
copyable = st.lists(st.sampled_from(["p1", "p2", "s1", "array-p", "array-s"]), min_size=1, unique=True)
edits = st.one_of(
    st.builds(
        lambda kind, x, y, inside: AddElement(D, kind, x=x, y=y, inside=inside),
        st.sampled_from([ElementKind.NODE, ElementKind.ARRAY]),
        spots,
        spots,
        st.sampled_from(["site-p", "site-s"]),
    ),
    st.builds(lambda ids, dx, dy: MoveElements(D, tuple(ids), dx, dy), cards, steps, steps),
    st.builds(
        lambda one, site, dx, dy: MoveIntoSite(D, (one,), site, dx, dy),
        st.sampled_from(["p1", "p2", "s1"]),
        st.sampled_from(["site-p", "site-s"]),
        steps,
        steps,
    ),
    st.builds(lambda ids, dx, dy: Paste(D, copy(two_plus_one(), ids), dx, dy), copyable, steps, steps),
    st.builds(lambda ids: Paste(D, copy(two_plus_one(), ids)), copyable),
)


def _clashes(design):
    found = boxes(design)
    sites = [site.id for site in design.sites]
    return [(a, b) for n, a in enumerate(sites) for b in sites[n + 1 :] if overlap(found[a], found[b])]


@pytest.mark.slow
@example(  # the third site is pushed from one of the others onto the other
    [
        MoveElements(D, ("site-p",), -144, 0),
        AddElement(D, ElementKind.NODE, x=0, y=0, inside="site-p"),
        MoveElements(D, ("p1", "p2", "site-s"), -113, -41),
    ]
)
@given(st.lists(edits, min_size=1, max_size=3))
def test_sites_that_lay_apart_lie_apart_after_any_edit(commands):
    project = project_of()

    for command in commands:
        project = command.apply(project)

        design = project.design(D)
        found = boxes(design)
        assert _clashes(design) == []
        assert all(
            found[site.id].around(found[key]) == found[site.id]
            for site in design.sites
            for key in members_of(design, site.id)
        )


def test_a_site_that_grows_pushes_its_neighbour_with_all_that_stands_in_it():
    before = two_plus_one()
    gap = boxes(before)["site-s"].x - boxes(before)["site-p"].right

    after = MoveElements(D, ("p2",), 200, 0).apply(project_of()).design(D)

    old, new = boxes(before), boxes(after)
    pushed = new["site-s"].x - old["site-s"].x
    assert new["site-s"].x - new["site-p"].right == gap
    assert pushed == 200
    assert {new[key].x - old[key].x for key in ("s1", "array-s")} == {pushed}
    assert new["p1"] == old["p1"]


def test_a_neighbour_on_the_left_gives_way_to_the_left():
    before = boxes(two_plus_one())

    after = boxes(MoveElements(D, ("s1",), -250, 0).apply(project_of()).design(D))

    assert after["s1"].x == before["s1"].x - 250
    assert after["site-s"].x - after["site-p"].right == before["site-s"].x - before["site-p"].right


def test_a_site_dragged_past_the_middle_of_its_neighbour_changes_sides_with_it():
    before = boxes(two_plus_one())
    gap = before["site-s"].x - before["site-p"].right
    middles = [box.x + box.width // 2 for box in (before["site-s"], before["site-p"])]

    short = boxes(MoveElements(D, ("site-s",), middles[1] - middles[0] + 8, 0).apply(project_of()).design(D))
    far = boxes(MoveElements(D, ("site-s",), middles[1] - middles[0] - 8, 0).apply(project_of()).design(D))

    assert short["site-s"].x - short["site-p"].right == gap
    assert far["site-p"].x - far["site-s"].right == gap
    assert far["p1"].x - far["site-p"].x == before["p1"].x - before["site-p"].x


def test_a_small_step_pushes_nobody():
    before = boxes(two_plus_one())

    after = boxes(MoveElements(D, ("p2",), 24, 0).apply(project_of()).design(D))

    assert after["site-s"] == before["site-s"]


def test_a_locked_site_is_not_pushed():
    locked = SetLocked(D, ("s1",), locked=True).apply(project_of())

    after = MoveElements(D, ("p2",), 250, 0).apply(locked).design(D)

    assert boxes(after)["site-s"] == boxes(two_plus_one())["site-s"]


def test_a_site_that_comes_to_lie_over_a_locked_one_gives_way():
    locked = SetLocked(D, ("site-s",), locked=True).apply(project_of())

    after = boxes(MoveElements(D, ("site-p",), 500, 0).apply(locked).design(D))

    assert after["site-s"] == boxes(two_plus_one())["site-s"]
    assert not after["site-p"].meets(after["site-s"])


@pytest.mark.parametrize(
    "command",
    [ResizeSite(D, "site-p", 40, 200, 900, 400), AlignElements(D, ("site-p", "site-s"), Edge.LEFT)],
)
def test_resized_and_aligned_sites_lie_apart_too(command):
    assert _clashes(command.apply(project_of()).design(D)) == []


def test_a_node_added_without_a_point_stands_free_in_its_site():
    design = MoveElements(D, ("site-p",), 0, 900).apply(project_of()).design(D)

    after = AddElement(D, ElementKind.NODE, inside="site-p").apply(project_of(design)).design(D)

    found = boxes(after)
    others = [found[key] for key in members_of(after, "site-p") if key != "p3"]
    assert after.layout.place_of("p3") is not None
    assert not any(overlap(found["p3"], other) for other in others)
    assert found["site-p"].height == boxes(design)["site-p"].height  # it grew to the side, not down to where it was


def test_a_second_site_stands_in_a_row_with_the_first_even_where_down_is_nearer():
    design = two_plus_one()
    alone = RemoveElements(D, ("site-s",)).apply(project_of(design))
    first = boxes(alone.design(D))["site-p"]

    after = boxes(AddElement(D, ElementKind.SITE, x=first.right - 160, y=first.bottom - 120).apply(alone).design(D))

    assert after["site-s"].y == first.y
    assert after["site-s"].x - first.right == boxes(design)["site-s"].x - first.right


def test_the_free_place_is_the_nearest_one():
    block = Box(0, 0, 100, 50)

    assert free_offset(block, [], None) == (0, 0)
    assert free_offset(block, [Box(0, 0, 100, 50)], None) == (0, 66)  # 50 down and a gap of 16
    assert free_offset(block, [Box(0, 0, 100, 50)], Box(-16, -48, 400, 114)) == (116, 0)  # inside the frame


def test_where_a_site_must_grow_a_copy_continues_the_row():
    before = two_plus_one()

    after = Paste(D, copy(before, ["p1"])).apply(project_of()).design(D)

    found = boxes(after)
    assert (found["p3"].x, found["p3"].y) == (found["p2"].right + 16, found["p2"].y)


@pytest.mark.parametrize("first", [SiteRole.PRIMARY, SiteRole.SECONDARY])
def test_sites_that_are_added_without_a_place_stand_by_the_one_that_was_put_somewhere(first):
    project = Project(designs=(Design(id=D, label="New"),))
    project = AddElement(D, ElementKind.SITE, 900, 700, role=first).apply(project)
    for kind in (ElementKind.NODE, ElementKind.ARRAY, ElementKind.SITE, ElementKind.SITE):
        project = AddElement(D, kind).apply(project)

    primary, secondary, third = (boxes(project.design(D))[key] for key in ("site-p", "site-s", "site-w"))

    assert primary.y == secondary.y == 700
    assert primary.right < secondary.x
    assert third.bottom < primary.y
    assert primary.x < third.x < third.right < secondary.right


@pytest.mark.every_case
@example(MoveIntoSite(D, ("p1",), "site-s"))
@given(edits)
def test_sites_that_are_both_locked_never_grow_over_each_other(edit):
    project = SetLocked(D, ("site-p", "site-s"), locked=True).apply(project_of())

    with suppress(EditRefused):
        project = edit.apply(project)

    found = boxes(project.design(D))
    assert not found["site-p"].meets(found["site-s"])


def test_a_copy_in_a_picture_that_is_all_locked_covers_nothing():
    design = two_plus_one()
    project = SetLocked(D, tuple(boxes(design)), locked=True).apply(project_of())

    found = boxes(Paste(D, copy(design, ("p2",))).apply(project).design(D))

    assert [key for key in found if found[key].meets(found["p3"])] == ["site-p", "p3"]
    assert not found["site-p"].meets(found["site-s"])


@pytest.mark.parametrize("chosen", [("p2",), ("p1", "p2")])
@pytest.mark.parametrize("dx", [120, 400])
def test_cards_stop_together_before_a_site_that_cannot_give_way(chosen, dx):
    project = SetLocked(D, ("site-p", "site-s"), locked=True).apply(project_of())

    before, after = boxes(project.design(D)), boxes(MoveElements(D, chosen, dx, 0).apply(project).design(D))

    # Of the 184 points between the sites, half are left for the lines.
    assert [after[key].x - before[key].x for key in chosen] == [92] * len(chosen)
