"""Only what differs between two frames is drawn again."""

from designer.drawing.graphics.geometry import Rect, rectangle, translation
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Group, Mark, area
from designer.drawing.graphics.scene import Scene, boxed
from designer.report.animation.changes import changed_areas, cropped


def square(at: float, role: Role = Role.TEXT) -> Mark:
    return area(rectangle(Rect(at, at, 10, 10)), role)


def scene(**marks: Mark) -> Scene:
    return Scene(tuple(boxed(key, "", (mark,), 0) for key, mark in marks.items()))


def test_near_changes_share_an_area_and_a_distant_one_has_its_own() -> None:
    before = scene(gone=square(0), still=square(300))
    after = scene(still=square(300), near=square(20), far=square(600))

    assert changed_areas(before, after) == [Rect(-1.5, -1.5, 33, 33), Rect(598.5, 598.5, 13, 13)]


def test_only_the_changed_mark_of_a_group_is_drawn_again() -> None:
    moved = translation(100, 0)
    before = scene(card=Group((square(0), square(300)), moved))
    after = scene(card=Group((square(0), square(300, Role.FAILED)), moved))

    (changed,) = changed_areas(before, after)

    assert changed == Rect(398.5, 298.5, 13, 13)
    assert cropped(after, changed).marks == (Group((square(300, Role.FAILED),), moved),)


def test_an_item_that_rises_above_another_is_drawn_again() -> None:
    before = scene(first=square(0), second=square(5))
    after = scene(second=square(5), first=square(0))

    assert changed_areas(before, after) == [Rect(-1.5, -1.5, 13, 13)]
