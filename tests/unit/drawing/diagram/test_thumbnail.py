"""The thumbnail of a design shows its shape and stays within its box."""

import pytest

from designer.assets.translations import translator
from designer.drawing.diagram.thumbnail import thumbnail
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Group, Mark, Path, bounds_of, texts_of
from designer.planning.blueprint import Blueprint, WitnessPlace
from tests.support.blueprints import built
from tests.support.pictures import RULER
from tests.support.shipped import sample_project

LETTERING = Lettering(RULER, translator("en"))
WIDTH = 240


def boxes(marks: tuple[Mark, ...], fill: Role | None, stroke: Role | None = None) -> list[Rect]:
    paths = [mark for mark in marks if isinstance(mark, Path) and mark.fill is fill]
    return [bounds_of((path,)) for path in paths if (path.stroke and path.stroke.role) is stroke]


def sides(found: list[Rect]) -> str:
    return "".join("P" if box.centre.x < WIDTH / 2 else "S" for box in found)


def test_each_node_is_a_server_at_its_site_and_votes_leave_no_mark():
    marks = thumbnail(built(Blueprint(3, 2, no_votes=("p3",))), LETTERING, WIDTH)

    assert sides(boxes(marks, Role.CHASSIS)) == "PPPSS"
    assert marks == thumbnail(built(Blueprint(3, 2)), LETTERING, WIDTH)


def test_the_arrow_points_from_the_filled_drum_to_the_outlined_one():
    marks = thumbnail(built(Blueprint(2, 1)), LETTERING, WIDTH)

    assert sides(boxes(marks, Role.REPLICATION, Role.REPLICATION)) == "P"
    assert sides(boxes(marks, Role.PANEL, Role.REPLICATION)) == "S"
    assert sides(boxes(marks, Role.REPLICATION)) == "S"


def test_active_active_arrays_are_both_filled_and_the_arrow_has_two_heads():
    marks = thumbnail(sample_project("active-active").designs[-1], LETTERING, WIDTH)

    assert sides(boxes(marks, Role.REPLICATION, Role.REPLICATION)) == sides(boxes(marks, Role.REPLICATION)) == "PS"


def test_a_pool_over_two_racks_is_one_frame_without_an_arrow():
    marks = thumbnail(sample_project("s2d-campus").designs[-1], LETTERING, WIDTH)
    (frame,) = boxes(marks, None, Role.REPLICATION)

    assert all(frame.contains(drum) for drum in boxes(marks, Role.REPLICATION, Role.REPLICATION))
    assert not boxes(marks, Role.REPLICATION)


def test_a_witness_at_a_third_site_stands_between_the_sites():
    marks = thumbnail(built(Blueprint(1, 1, WitnessPlace.THIRD)), LETTERING, WIDTH)
    (scales,) = (mark for mark in marks if isinstance(mark, Group))

    assert bounds_of((scales,)).centre.x == pytest.approx(WIDTH / 2, abs=1)


def test_nodes_that_do_not_fit_are_counted():
    marks = thumbnail(built(Blueprint(12, 2, vms=1, no_votes=("p1", "p2"))), LETTERING, WIDTH)

    assert [text.text.split()[0] for text, _ in texts_of(marks)] == ["12"]
    assert sides(boxes(marks, Role.CHASSIS)) == "PSS"


@pytest.mark.parametrize(("width", "height"), [(100, 72), (230, 96), (500, 220)])
@pytest.mark.parametrize("nodes", [1, 8, 16])
def test_nothing_leaves_the_box(nodes, width, height):
    marks = thumbnail(built(Blueprint(nodes, nodes, vms=1)), LETTERING, width, height)

    assert Rect(0, 0, width, height).grown(0.5).contains(bounds_of(marks))
