"""Simplified rendering of a very large diagram at low zoom: batched rectangles and lines, and names where they fit.

Painting thousands of detailed items is too slow, and pointless when a card is a few pixels wide.
"""

from collections.abc import Iterable, Sequence
from math import ceil

from PySide6.QtCore import QLineF, QPointF, QRectF, Qt
from PySide6.QtGui import QColor, QPainter, QPen, QPixmap

from designer.app.canvas.rendering.fonts import UNITS, mark_font
from designer.app.canvas.rendering.qt_marks import colour, rect_f
from designer.drawing.diagram.level_of_detail import READABLE, site_names
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Face, Palette, Role
from designer.drawing.graphics.marks import Mark, first_stroke
from designer.drawing.graphics.ruler import BundledRuler, elided
from designer.drawing.graphics.scene import SITE_Z, SYMBOL_Z, Scene, SceneItem

_NAMES_FROM_SCALE = 0.22
"""Minimum scale at which card names are drawn."""
_TILE = 2048.0
"""Side of a culling tile, in points."""
_INSET = 10.0
_MAX_PIXELS = 12_000_000
_RULER = BundledRuler()


class SimplifiedScene:
    """The simplified shapes of a scene, grouped into tiles."""

    def __init__(self, scene: Scene, palette: Palette) -> None:
        self._palette = palette
        self._whole = rect_f(scene.bounds)
        self._pixels: tuple[float, QPixmap] | None = None
        self._sites = [item for item in scene.items if item.z == SITE_Z]
        self._tiles: dict[tuple[int, int], tuple[list[QRectF], list[SceneItem]]] = {}
        self._lines: dict[Role, list[QLineF]] = {}
        for item in scene.items:
            if item.z == SYMBOL_Z and not item.is_line and not item.part_of:
                key = int(item.bounds.x // _TILE), int(item.bounds.y // _TILE)
                boxes, items = self._tiles.setdefault(key, ([], []))
                boxes.append(rect_f(item.outline.bounds()))
                items.append(item)
            elif item.is_line:
                points = item.outline.flattened()[0]
                pieces = [QLineF(QPointF(*points[0]), QPointF(*points[-1]))]
                self._lines.setdefault(_role_of(item.marks), []).extend(pieces)

    def paint(self, painter: QPainter, seen: QRectF, scale: float, *, is_hasty: bool = False) -> None:
        """Paint the visible shapes, from a cached pixmap if the whole diagram fits in one, and then the names.

        With ``is_hasty``, a pixmap of another scale may be stretched.
        """
        ratio = painter.device().devicePixelRatioF()
        whole = self._whole
        width, height = ceil(whole.width() * scale * ratio), ceil(whole.height() * scale * ratio)
        if 0 < width * height <= _MAX_PIXELS:
            if self._pixels is None or (self._pixels[0] != scale * ratio and not is_hasty):
                pixels = QPixmap(width, height)
                pixels.fill(Qt.GlobalColor.transparent)
                with QPainter(pixels) as inner:
                    inner.scale(scale * ratio, scale * ratio)
                    inner.translate(-whole.topLeft())
                    self._paint_shapes(inner, whole)
                self._pixels = (scale * ratio, pixels)
            painter.drawPixmap(whole, self._pixels[1], QRectF(self._pixels[1].rect()))
        else:
            self._paint_shapes(painter, seen)
        painter.save()
        self._paint_names(painter, seen, scale)
        painter.restore()

    def _paint_shapes(self, painter: QPainter, seen: QRectF) -> None:
        painter.save()
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, False)
        for site in self._sites:
            role = _role_of(site.marks)
            tint = QColor(colour(self._palette, role))
            tint.setAlpha(28)
            painter.setPen(_hairline_pen(colour(self._palette, role)))
            painter.setBrush(tint)
            painter.drawRect(rect_f(site.outline.bounds()))
        for role, lines in self._lines.items():
            painter.setPen(_hairline_pen(colour(self._palette, role)))
            painter.drawLines(lines)
        painter.setPen(_hairline_pen(colour(self._palette, Role.LINE)))
        painter.setBrush(colour(self._palette, Role.PANEL))
        for boxes, _ in self._visible_tiles(seen):
            painter.drawRects(boxes)
        painter.restore()

    def _paint_names(self, painter: QPainter, seen: QRectF, scale: float) -> None:
        painter.setRenderHint(QPainter.RenderHint.Antialiasing, True)
        paint_site_names(painter, self._sites, self._palette, seen=seen, scale=scale)
        if scale < _NAMES_FROM_SCALE:
            return
        size = READABLE / scale * 0.85
        for _, items in self._visible_tiles(seen):
            for item in items:
                box = item.outline.bounds()
                if seen.intersects(rect_f(box)):
                    at = QPointF(box.x + _INSET, box.y + box.height / 2 + size * 0.36)
                    _draw_text(painter, item.title, at, size, Face.SEMIBOLD, colour(self._palette, Role.TEXT))

    def _visible_tiles(self, seen: QRectF) -> Iterable[tuple[list[QRectF], list[SceneItem]]]:
        reach = seen.adjusted(-_TILE, -_TILE, 0, 0)
        return [tile for (column, row), tile in self._tiles.items() if reach.contains(column * _TILE, row * _TILE)]


def paint_site_names(
    painter: QPainter, items: Sequence[SceneItem], palette: Palette, *, seen: QRectF, scale: float
) -> None:
    """Draw the names of the sites among the items at a legible size, clear of the cards among them.

    The name of a site that reaches beyond both the top and the bottom of the view is drawn inside its frame.
    """
    size, view = READABLE / scale, Rect(seen.x(), seen.y(), seen.width(), seen.height())
    sites = [item for item in items if item.z == SITE_Z]
    cards = [item.bounds for item in items if item.z == SYMBOL_Z and not item.is_line and not item.part_of]
    for name in site_names(sites, cards, _RULER, seen=view, scale=scale):
        _draw_text(painter, name.text, QPointF(*name.origin), name.size, name.face, colour(palette, name.role))
    for site in sites:
        box = site.outline.bounds()
        if box.overlaps(view) and box.y - size < view.y and box.bottom + size > view.bottom:
            at = QPointF(max(box.x, view.x) + _INSET / scale, max(box.y, view.y) + 1.3 * size)
            text = elided(
                _RULER, site.title, min(box.right, view.right) - at.x(), size=size, face=Face.BOLD, is_name=True
            )
            _draw_text(painter, text, at, size, Face.BOLD, colour(palette, _role_of(site.marks)))


def _draw_text(  # noqa: PLR0917 - all are needed to draw a line of text
    painter: QPainter, text: str, at: QPointF, size: float, face: Face, shade: QColor
) -> None:
    painter.save()
    painter.translate(at)
    painter.scale(size / UNITS, size / UNITS)
    painter.setFont(mark_font(face))
    painter.setPen(shade)
    painter.drawText(QPointF(0, 0), text)
    painter.restore()


def _hairline_pen(shade: QColor) -> QPen:
    pen = QPen(shade, 1)
    pen.setCosmetic(True)
    pen.setCapStyle(Qt.PenCapStyle.FlatCap)
    return pen


def _role_of(marks: Iterable[Mark]) -> Role:
    """Return the colour role of the first stroke."""
    stroke = first_stroke(marks)
    return Role.LINE if stroke is None else stroke.role
