"""A site that grows pushes its neighbour as far as it must, and what is new finds a free place."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from designer.editing.commands.elements import AddElement, ElementKind
from designer.editing.commands.placement import AlignElements, ArrangeDesign, Edge, MoveElements, ResizeSite, SetLocked
from designer.editing.copying.clipboard import Paste, copy
from designer.editing.layout.bounds import Box, boxes, members_of
from designer.editing.layout.spacing import free_offset
from designer.model.design import Design
from designer.model.project import Project
from designer.model.site import SiteRole
from tests.support.builders import project_of, two_plus_one
from tests.support.frames import overlap

D = "two-plus-one"
additions = st.one_of(
    st.builds(
        lambda kind, inside: AddElement(D, kind, inside=inside),
        st.sampled_from([ElementKind.NODE, ElementKind.ARRAY, ElementKind.BOX]),
        st.sampled_from(["site-p", "site-s"]),
    ),
    st.sampled_from(["p1", "s1", "array-p", "array-s"]).map(lambda key: Paste(D, copy(two_plus_one(), [key]))),
)


def _clashes(design):
    found = boxes(design)
    sites = [site.id for site in design.sites]
    return [(a, b) for n, a in enumerate(sites) for b in sites[n + 1 :] if overlap(found[a], found[b])]


@pytest.mark.slow
@given(st.lists(additions, min_size=1, max_size=4))
def test_sites_that_lay_apart_lie_apart_after_any_addition(commands):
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

    after = MoveElements(D, ("p2",), 200, 0).apply(project_of()).design(D)

    old, new = boxes(before), boxes(after)
    pushed = new["site-s"].x - old["site-s"].x
    assert new["site-s"].x - new["site-p"].right == 92  # half of the 184 points are left for the lines
    assert pushed == 200 - 92
    assert {new[key].x - old[key].x for key in ("s1", "array-s")} == {pushed}
    assert new["p1"] == old["p1"]


def test_a_neighbour_on_the_left_gives_way_to_the_left():
    before = boxes(two_plus_one())

    after = boxes(MoveElements(D, ("s1",), -250, 0).apply(project_of()).design(D))

    assert after["s1"].x == before["s1"].x - 250
    assert after["site-s"].x - after["site-p"].right == 92


@pytest.mark.parametrize(
    "command",
    [
        MoveElements(D, ("site-p",), 500, 0),
        ResizeSite(D, "site-p", 40, 200, 900, 400),
        AlignElements(D, ("site-p", "site-s"), Edge.RIGHT),
    ],
)
@pytest.mark.parametrize("locked", [(), ("s1",), ("p1",)])
def test_sites_that_the_user_makes_overlap_do_so_until_tidy(command, locked):
    project = command.apply(project_of())

    assert boxes(project.design(D))["site-s"] == boxes(two_plus_one())["site-s"]
    assert _clashes(project.design(D)) == [("site-p", "site-s")]
    tidied = ArrangeDesign(D).apply(SetLocked(D, locked, locked=True).apply(project))
    assert _clashes(tidied.design(D)) == []


def test_a_pushed_site_pushes_the_next():
    old = boxes(two_plus_one())
    beside = old["site-s"].right + 40 - old["site-w"].x, old["site-s"].y - old["site-w"].y
    project = MoveElements(D, ("site-w",), *beside).apply(project_of())

    after = boxes(MoveElements(D, ("p2",), 200, 0).apply(project).design(D))

    assert after["site-w"].x == after["site-s"].right + 40


def test_a_small_step_pushes_nobody():
    before = boxes(two_plus_one())

    after = boxes(MoveElements(D, ("p2",), 24, 0).apply(project_of()).design(D))

    assert after["site-s"] == before["site-s"]


def test_a_locked_site_is_not_pushed():
    locked = SetLocked(D, ("s1",), locked=True).apply(project_of())

    after = MoveElements(D, ("p2",), 250, 0).apply(locked).design(D)

    assert boxes(after)["site-s"] == boxes(two_plus_one())["site-s"]


def test_a_node_added_without_a_point_stands_free_in_its_site():
    design = MoveElements(D, ("site-p",), 0, 900).apply(project_of()).design(D)

    after = AddElement(D, ElementKind.NODE, inside="site-p").apply(project_of(design)).design(D)

    found = boxes(after)
    others = [found[key] for key in members_of(after, "site-p") if key != "p3"]
    assert after.layout.place_of("p3") is not None
    assert not any(overlap(found["p3"], other) for other in others)
    assert found["site-p"].height == boxes(design)["site-p"].height  # it grew to the side, not down to where it was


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
