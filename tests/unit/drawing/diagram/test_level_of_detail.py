"""What is left of a symbol seen from far: its name, large enough to be read, and its shape."""

import pytest

from designer.drawing.diagram.level_of_detail import LEAST, READABLE, far_marks, is_tiny
from designer.drawing.graphics.marks import Text, bounds_of, texts_of
from designer.drawing.graphics.scene import Scene
from tests.support.builders import two_plus_one
from tests.support.pictures import RULER, drawn


@pytest.fixture(scope="module")
def scene() -> Scene:
    return drawn(two_plus_one())


def _texts(scene: Scene, key: str, scale: float) -> list[Text]:
    item = scene.by_key[key]
    return [text for text, _ in texts_of(far_marks(item, item.marks, scale, RULER))]


@pytest.mark.parametrize("scale", [0.5, 0.35, 0.3])
def test_the_name_is_large_enough_to_be_read_and_stays_in_its_card(scene: Scene, scale: float) -> None:
    (name,) = _texts(scene, "p1", scale)

    assert name.text == "P1"
    assert name.size * scale == pytest.approx(READABLE)
    box = scene.by_key["p1"].bounds
    assert bounds_of((name,)).right <= bounds_of(scene.by_key["p1"].marks).right <= box.right


def test_a_long_name_is_written_smaller_before_it_is_cut(scene: Scene) -> None:
    design = two_plus_one()
    first = design.arrays[0]
    named = design.evolve(arrays=(first.evolve(name="CLARiiON CX4 P"), *design.arrays[1:]))
    longer = drawn(named)

    (name,) = _texts(longer, first.id, 0.4)

    assert name.text == "CLARiiON CX4 P"
    assert LEAST <= name.size * 0.4 < READABLE


def test_nothing_else_is_written(scene: Scene) -> None:
    assert _texts(scene, "vm-01", 0.3) == []
    assert [text.text for text in _texts(scene, "site-p", 0.3)] == [two_plus_one().site("site-p").name]
    label = scene.by_key["link-lan:label"]
    assert far_marks(label, label.marks, 0.3, RULER) == ()


@pytest.mark.parametrize("scale", [0.17, 0.1])
def test_a_tiny_card_is_all_name(scene: Scene, scale: float) -> None:
    (name,) = _texts(scene, "p1", scale)

    assert name.size * scale >= LEAST
    assert bounds_of((name,)).bottom <= scene.by_key["p1"].bounds.bottom
    chip = scene.by_key["vm-01"]
    assert far_marks(chip, chip.marks, scale, RULER) == ()


def test_the_name_of_a_site_is_written_by_one_of_the_two(scene: Scene) -> None:
    for scale in (0.5, 0.25, 0.21, 0.2, 0.19, 0.15, 0.1):
        assert bool(_texts(scene, "site-p", scale)) != is_tiny(scale)
