"""Signs over a picture: on the elements named, on no other, and told by more than colour."""

from designer.base.texts import ENGLISH
from designer.compat.difference_signs import Missing, Sign, marked_differences, missing_from
from designer.drawing.diagram.compose import compose
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.graphics.ruler import BundledRuler
from designer.planning.blueprint import Blueprint, build

LETTERING = Lettering(BundledRuler(), ENGLISH)
SCENE = compose(build(Blueprint(2, 1)), LETTERING.ruler, LETTERING.translator)


def test_each_named_element_gets_its_sign():
    found = marked_differences(LETTERING, SCENE, {"p2": Sign.ALTERED, "s1": Sign.ADDED, "nobody": Sign.ALTERED})
    added = [item for item in found.items if item.key.startswith("difference:")]

    assert {item.element_id for item in added} == {"p2", "s1"}
    strokes = {item.element_id: item.marks[-1].curve.verbs.count("M") for item in added}
    assert strokes == {"p2": 3, "s1": 2}  # lines of ≠ and of +: told by shape, not by colour alone


def test_the_sign_surrounds_its_element():
    found = marked_differences(LETTERING, SCENE, {"p2": Sign.ALTERED})
    mark = next(item for item in found.items if item.key.startswith("difference:"))

    assert mark.bounds.contains(SCENE.symbol_of("p2").bounds)


def test_a_line_is_drawn_over_with_or_without_a_label():
    """The line of an array to its node has no label, and labels are not seen from far."""
    found = marked_differences(LETTERING, SCENE, {"san-p2": Sign.ADDED, "link-replication": Sign.ALTERED})

    for element in ("san-p2", "link-replication"):
        line, mark = SCENE.by_key[element], found.by_key[f"difference:{element}"]
        assert mark.marks[0].curve == line.marks[0].curve
        assert mark.marks[0].stroke.width > line.marks[0].stroke.width
    assert len(found.by_key["difference:link-replication"].marks) > len(found.by_key["difference:san-p2"].marks)


def test_without_differences_the_picture_is_the_same():
    assert marked_differences(LETTERING, SCENE, {}) == SCENE


def test_what_is_gone_stands_where_it_was_or_below_where_something_else_is_now():
    free = Missing("x", "Old note", Rect(SCENE.bounds.right + 50, 10, 80, 40))
    (taken,) = missing_from(SCENE, {"p2": "P2", "link-lan": "LAN"})
    found = marked_differences(LETTERING, SCENE, {}, missing=(free, taken))

    assert found.by_key["missing:x"].bounds.contains(free.place)
    assert found.by_key["missing:p2"].bounds.y > SCENE.bounds.bottom
