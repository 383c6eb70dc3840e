"""A picture on paper: sizes of ISO 216, nothing enlarged on one sheet, nothing lost or doubled over several."""

import io

import pytest
from pypdf import PdfReader

from designer.assets.translations import translator
from designer.drawing.graphics.geometry import Point, Rect, rectangle
from designer.drawing.graphics.lettering import Style
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.report.sheets import EDGE, SheetSize, divide, on_paper
from tests.support.adapter_promises import LETTERING

MM = 72 / 25.4


def _words(*places: tuple[str, float, float]) -> Scene:
    """Each word in an item of its own, at its place."""
    items = []
    for word, x, y in places:
        box = Rect(x, y - 12, 60, 16)
        items.append(SceneItem(word, word, 0, (LETTERING.line(word, Point(x, y), Style(11)),), rectangle(box), box))
    return Scene(tuple(items))


def test_a_wide_picture_lies_on_a_turned_sheet_and_a_small_one_keeps_its_size():
    wide, small = divide(Rect(0, 0, 2000, 500), SheetSize.A4), divide(Rect(0, 0, 300, 200), SheetSize.A4)

    assert (wide.width, wide.height) == pytest.approx((297 * MM, 210 * MM))
    assert wide.scale == pytest.approx((297 * MM - 2 * EDGE) / 2000)
    assert small.scale == 1.0


@pytest.mark.parametrize("across", [2, 3, 5])
def test_a_poster_is_as_wide_as_was_asked_and_high_enough_for_all_of_the_picture(across: int):
    view = Rect(-50, 20, 1500, 900)

    poster = divide(view, SheetSize.A3, across)

    assert poster.columns == across
    assert poster.room[0] * across == pytest.approx(view.width * poster.scale)
    assert poster.room[1] * (poster.rows - 1) < view.height * poster.scale <= poster.room[1] * poster.rows + 0.001


def test_each_corner_of_a_poster_is_on_the_sheet_it_belongs_to_and_on_no_other():
    corners = _words(("north", 10, 20), ("east", 1430, 20), ("south", 10, 1880), ("far", 1430, 1880))

    pages = PdfReader(io.BytesIO(on_paper(corners, SheetSize.A4, translator("en"), across=2, title="Poster"))).pages

    texts = [page.extract_text() for page in pages]
    assert len(texts) == 4
    for word, sheet in (("north", 0), ("east", 1), ("south", 2), ("far", 3)):
        assert [word in text for text in texts] == [place == sheet for place in range(4)]
    assert all("Poster" in text and f"sheet {place} of 4" in text for place, text in enumerate(texts, start=1))


def test_the_same_picture_gives_the_same_bytes():
    scene = _words(("one", 10, 20))

    assert on_paper(scene, SheetSize.LETTER, translator("cs")) == on_paper(scene, SheetSize.LETTER, translator("cs"))
