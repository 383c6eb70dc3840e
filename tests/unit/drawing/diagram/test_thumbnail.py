"""The thumbnail of a design shows its shape and stays within its box."""

import pytest

from designer.assets.translations import translator
from designer.drawing.diagram.thumbnail import HEIGHT, thumbnail
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.marks import Mark, Path, bounds_of, texts_of
from designer.planning.blueprint import Blueprint, build
from tests.support.pictures import RULER

LETTERING = Lettering(RULER, translator("en"))


def filled(marks: tuple[Mark, ...], role: Role) -> list[Path]:
    return [mark for mark in marks if isinstance(mark, Path) and mark.fill is role]


def test_each_node_is_a_square_at_its_site_and_one_without_a_vote_is_dashed():
    marks = thumbnail(build(Blueprint(3, 2, no_votes=("p3",))), LETTERING, 240)

    assert [bool(node.stroke.dash) for node in filled(marks, Role.PRIMARY_TINT)] == [False, False, True]
    assert len(filled(marks, Role.SECONDARY_TINT)) == 2


def test_nodes_that_do_not_fit_are_counted():
    marks = thumbnail(build(Blueprint(8, 2)), LETTERING, 140)

    assert "8 ×" in [" ".join(text.text.split()) for text, _ in texts_of(marks)]


@pytest.mark.parametrize("width", [100, 180, 260])
@pytest.mark.parametrize("nodes", [1, 4, 8])
def test_nothing_leaves_the_box(nodes, width):
    marks = thumbnail(build(Blueprint(nodes, nodes)), LETTERING, width)

    assert Rect(0, 0, width, HEIGHT).grown(0.5).contains(bounds_of(marks))
