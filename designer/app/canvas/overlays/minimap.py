"""Minimap in the corner of the canvas, with a frame for the visible area and dots for failures and errors."""

from collections.abc import Callable

from PySide6.QtCore import QObject, QPoint, QPointF, QRect, QRectF, QSize, Qt, QTimer, Signal
from PySide6.QtGui import QPainter, QPen, QPixmap

from designer.app.canvas.rendering.canvas_scene import MANY, CanvasScene
from designer.app.canvas.rendering.overview import SimplifiedScene
from designer.app.canvas.rendering.qt_marks import colour, paint_marks, rect_f
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.scene import Scene

_SIZE = QSize(176, 116)
_GAP = 12
_SHARE = 3.5
"""The minimap takes at most 1/_SHARE of the view's width and height."""
_DOT = 3.5
"""Radius in pixels of the dots that mark failures and errors."""
_DEBOUNCE_MS = 200
"""Debounce time before a large diagram's thumbnail is repainted, so that a drag does not repaint it."""


class Minimap(QObject):
    """Paints itself into the view and maps its positions to scene coordinates."""

    outdated = Signal()
    """The thumbnail is stale and needs a repaint."""

    def __init__(self, canvas: CanvasScene, parent: QObject) -> None:
        super().__init__(parent)
        self._canvas = canvas
        self._shown = self._latest = Scene()
        self._held: QRectF | None = None
        self._pixels: QPixmap | None = None
        self._background: tuple[object, QPixmap] | None = None
        """Cache key and pixmap of everything except the dots."""
        self._debounce = QTimer(self, singleShot=True, interval=_DEBOUNCE_MS)
        self._debounce.timeout.connect(self.outdated)

    def frame(self, view: QRect) -> QRect:
        """Return the minimap's rectangle in this view."""
        size = _SIZE.scaled(_SIZE.boundedTo(view.size() / _SHARE), Qt.AspectRatioMode.KeepAspectRatio)
        return QRect(view.bottomRight() - QPoint(size.width() + _GAP, size.height() + _GAP), size)

    def hold(self, seen: QRectF | None) -> None:
        """Freeze the scale for this visible area during a drag; None releases it."""
        self._held = seen

    def place_at(self, position: QPoint, view: QRect, seen: QRectF) -> QPointF:
        """Map a view position, clamped to the minimap, to scene coordinates. ``seen`` is the visible area."""
        (scale, offset), frame = self._map(view, seen), self.frame(view)
        x, y = min(max(position.x(), frame.left()), frame.right()), min(max(position.y(), frame.top()), frame.bottom())
        return (QPointF(x, y) - offset) / scale

    def paint(
        self, painter: QPainter, view: QRect, seen: QRectF, overview: Callable[[], SimplifiedScene] | None
    ) -> None:
        """Paint over the view; ``overview`` supplies the simplified renderer for very large diagrams."""
        ratio, frame = painter.device().devicePixelRatioF(), self.frame(view)
        pixels = self._thumbnail(ratio, overview)
        look = (pixels.cacheKey(), frame, seen, self._held, ratio)
        if self._background is None or self._background[0] != look:
            plate = QPixmap(frame.size() * ratio)
            plate.setDevicePixelRatio(ratio)
            plate.fill(Qt.GlobalColor.transparent)
            with QPainter(plate) as inner:
                inner.translate(-frame.topLeft())
                self._paint_background(inner, view, seen, pixels)
            self._background = look, plate
        painter.drawPixmap(frame.topLeft(), self._background[1])
        self._paint_alarms(painter, view, seen)

    def _paint_background(self, painter: QPainter, view: QRect, seen: QRectF, pixels: QPixmap) -> None:
        ink, frame = self._canvas.ink, QRectF(self.frame(view))
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(colour(ink, Role.LINE), 1))
        painter.setBrush(colour(ink, Role.PANEL))
        painter.drawRoundedRect(frame.adjusted(0.5, 0.5, -0.5, -0.5), 6, 6)
        scale, offset = self._map(view, seen)
        painter.setClipRect(frame.adjusted(2, 2, -2, -2))
        painter.translate(offset)
        painter.scale(scale, scale)
        painter.setRenderHint(QPainter.RenderHint.SmoothPixmapTransform)
        painter.drawPixmap(rect_f(self._shown.bounds), pixels, QRectF(pixels.rect()))
        pen = QPen(colour(ink, Role.PRIMARY), 1.5 * painter.device().devicePixelRatioF())
        pen.setCosmetic(True)
        painter.setPen(pen)
        painter.setBrush(Qt.BrushStyle.NoBrush)
        painter.drawRect(seen)

    def _paint_alarms(self, painter: QPainter, view: QRect, seen: QRectF) -> None:
        ink, (scale, offset) = self._canvas.ink, self._map(view, seen)
        painter.setClipRect(self.frame(view))
        painter.setRenderHint(QPainter.RenderHint.Antialiasing)
        painter.setPen(QPen(colour(ink, Role.PANEL), 1))
        painter.setBrush(colour(ink, Role.FAILED))
        for place in self._canvas.value.alarms:
            painter.drawEllipse(offset + QPointF(*place) * scale, _DOT, _DOT)

    def _thumbnail(self, ratio: float, overview: Callable[[], SimplifiedScene] | None) -> QPixmap:
        """Return the thumbnail of the whole diagram; a stale one while a large diagram keeps changing."""
        scene = self._canvas.value
        if scene is not self._latest and len(scene.items) > MANY:
            self._debounce.start()
        self._latest = scene
        if self._pixels is not None and (scene is self._shown or self._debounce.isActive()):
            return self._pixels
        whole = rect_f(scene.bounds)
        scale = min(_SIZE.width() / max(1.0, whole.width()), _SIZE.height() / max(1.0, whole.height()))
        pixels = QPixmap((whole.size() * scale * ratio).toSize().expandedTo(QSize(1, 1)))
        pixels.fill(Qt.GlobalColor.transparent)
        with QPainter(pixels) as inner:
            inner.setRenderHint(QPainter.RenderHint.Antialiasing)
            inner.scale(scale * ratio, scale * ratio)
            inner.translate(-whole.topLeft())
            if overview is not None:
                overview().paint(inner, whole, scale)
            else:
                paint_marks(inner, scene.marks, self._canvas.ink)
        self._shown, self._pixels = scene, pixels
        return pixels

    def _map(self, view: QRect, seen: QRectF) -> tuple[float, QPointF]:
        """Return the scale and offset that fit the diagram and the visible area into the frame."""
        frame = QRectF(self.frame(view)).adjusted(8, 8, -8, -8)
        whole = rect_f(self._shown.bounds).united(seen if self._held is None else self._held)
        scale = min(frame.width() / max(1.0, whole.width()), frame.height() / max(1.0, whole.height()))
        return scale, frame.center() - whole.center() * scale
