"""Kept pixels show a red square on white where it belongs, on every kind of screen, and little is painted for that."""

import numpy as np
import pytest
from PySide6.QtCore import QRectF, QSize, Qt
from PySide6.QtGui import QImage, QPainter

from designer.app.canvas.rendering.pixel_cache import ViewCache

SIZE = QSize(400, 300)
RED, WHITE = 0xFFFF0000, 0xFFFFFFFF


class Screen:
    def __init__(self, ratio: float) -> None:
        self.ratio, self.kept, self.square = ratio, ViewCache(), QRectF(100, 100, 40, 40)
        self.look()

    def look(self, dx: int = 0, dy: int = 0, scale: float = 1.0, *, is_hasty: bool = False) -> list[float]:
        """Left, top, right and bottom of what is red; everything else must be white."""
        self.painted = 0.0
        image = QImage(SIZE * self.ratio, QImage.Format.Format_RGB32)
        image.setDevicePixelRatio(self.ratio)
        image.fill(Qt.GlobalColor.black)
        with QPainter(image) as painter:
            painter.translate(dx, dy)
            painter.scale(scale, scale)
            self.kept.draw(painter, SIZE, self._paint, is_hasty=is_hasty)
        pixels = np.frombuffer(image.constBits(), np.uint32).reshape(image.height(), -1)
        assert ((pixels == RED) | (pixels == WHITE)).all()
        rows, columns = np.nonzero(pixels == RED)
        return [one / self.ratio for one in (columns.min(), rows.min(), columns.max() + 1, rows.max() + 1)]

    def _paint(self, painter: QPainter, area: QRectF) -> None:
        self.painted += area.width() * area.height() / (SIZE.width() * SIZE.height())
        painter.fillRect(area, Qt.GlobalColor.white)
        painter.fillRect(self.square, Qt.GlobalColor.red)


@pytest.fixture(params=[1.0, 1.25, 1.5, 2.0])
def screen(qapp, request: pytest.FixtureRequest) -> Screen:
    return Screen(request.param)


def test_what_stands_still_is_not_painted_again(screen: Screen) -> None:
    assert screen.look() == [100, 100, 140, 140]
    assert screen.painted == 0


@pytest.mark.slow
def test_many_small_steps_do_not_add_up_to_an_error(screen: Screen) -> None:
    for step in range(1, 46):
        seen = screen.look(-3 * step, step)
    for step in range(44, 20, -1):
        seen = screen.look(-3 * step, step)

    assert seen == pytest.approx([37, 121, 77, 161], abs=0.5)
    assert screen.painted < 0.05


def test_a_jump_beyond_the_view_shows_what_is_there(screen: Screen) -> None:
    screen.square = QRectF(1000, 0, 40, 40)

    assert screen.look(-1000, 0) == [0, 0, 40, 40]


def test_a_change_is_painted_where_the_view_has_gone_meanwhile(screen: Screen) -> None:
    before, screen.square = screen.square, QRectF(200, 20, 40, 40)

    screen.kept.invalidate([before, screen.square])

    assert screen.look(20, 0) == [220, 20, 260, 60]
    assert screen.painted < 0.15


@pytest.mark.parametrize(("scale", "most"), [(1.5, 0.0), (0.8, 0.7)])
def test_in_haste_pixels_are_stretched_and_only_their_rim_is_painted(screen: Screen, scale: float, most: float) -> None:
    seen = screen.look(scale=scale, is_hasty=True)

    assert seen == pytest.approx([100 * scale, 100 * scale, 140 * scale, 140 * scale], abs=1)
    assert screen.painted <= most


def test_haste_hides_no_change(screen: Screen) -> None:
    before, screen.square = screen.square, QRectF(0, 0, 40, 40)
    screen.kept.invalidate([before, screen.square])

    assert screen.look(scale=1.5, is_hasty=True) == [0, 0, 60, 60]
