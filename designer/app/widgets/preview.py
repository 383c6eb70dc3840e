"""Thumbnail of a design: its scene scaled to fit a rectangle."""

from functools import cache, partial

from PySide6.QtCore import QMargins, QRectF, QSize
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.canvas.rendering.qt_marks import Prepared, paint, prepare
from designer.app.services.context import AppContext
from designer.drawing.diagram.compose import PictureOptions, compose
from designer.drawing.diagram.legibility import least_text_in
from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.scene import Scene
from designer.model.design import Design

_MARGINS = QMargins(10, 10, 10, 10)
_TEXT = 9.0
"""Smallest text of a preview, in pixels."""


def scene_of(context: AppContext, design: Design, least_text: float = 0.0) -> Scene:
    """Compose the design's diagram without a legend, in the interface language."""
    lettering = context.lettering
    return compose(
        design, lettering.ruler, lettering.translator, options=PictureOptions(legend=False, least_text=least_text)
    )


class ScenePreview(QWidget):
    """A non-interactive view of a scene, scaled to fit."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._prepared: tuple[Prepared, ...] = ()
        self._bounds = Rect(0, 0, 0, 0)
        self._design: Design | None = None
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def show_scene(self, scene: Scene) -> None:
        self._prepared = prepare(scene.marks, self._context.ink)
        self._bounds = scene.bounds
        self.update()

    def show_design(self, design: Design) -> None:
        """Show the design, composed for the size of the preview."""
        self._design, room = design, self.size().shrunkBy(_MARGINS)
        scene_at = cache(partial(scene_of, self._context, design))
        self.show_scene(scene_at(least_text_in(lambda size: scene_at(size).bounds, room.width(), room.height(), _TEXT)))

    def resizeEvent(self, _event: QResizeEvent) -> None:
        if self._design is not None:
            self.show_design(self._design)

    def sizeHint(self) -> QSize:
        return QSize(420, 260)

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.fillRect(event.rect(), self._context.colour(Role.CANVAS))
            paint_fitted(painter, self._prepared, self._bounds, QRectF(self.rect().marginsRemoved(_MARGINS)))


def paint_fitted(
    painter: QPainter, prepared: tuple[Prepared, ...], bounds: Rect, area: QRectF, *, most: float = 1.0
) -> None:
    """Paint prepared marks centred in the area, scaled to fit, by ``most`` at most."""
    if bounds.width <= 0 or bounds.height <= 0 or area.isEmpty():
        return
    scale = min(area.width() / bounds.width, area.height() / bounds.height, most)
    painter.save()
    painter.translate(area.center())
    painter.scale(scale, scale)
    painter.translate(-bounds.centre.x, -bounds.centre.y)
    paint(painter, prepared)
    painter.restore()
