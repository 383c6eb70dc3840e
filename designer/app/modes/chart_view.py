"""A chart widget that lays out its scene for the available size, with tooltips."""

from collections.abc import Callable

from PySide6.QtCore import QEvent, QPoint, QRect, QSize
from PySide6.QtGui import QPainter, QPaintEvent, QResizeEvent
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from designer.app.canvas.rendering.qt_marks import Prepared, paint, prepare
from designer.app.services.context import AppContext
from designer.drawing.graphics.geometry import Point
from designer.drawing.graphics.scene import Scene, SceneItem

SceneMaker = Callable[[float, float], Scene]
"""Builds a scene for a width and a height; a chart sized by its content ignores the height."""
_MARGIN = 12
_HIT_TOLERANCE = 3.0


class ChartView(QWidget):
    """Paints a chart. With ``fills`` it takes all available height; otherwise the scene sets the height."""

    def __init__(self, context: AppContext, *, fills: bool = False) -> None:
        super().__init__()
        self._context = context
        self._fills = fills
        self._maker: SceneMaker | None = None
        self._scene = Scene()
        self._prepared: tuple[Prepared, ...] = ()
        high = QSizePolicy.Policy.Expanding if fills else QSizePolicy.Policy.Fixed
        self.setSizePolicy(QSizePolicy.Policy.Expanding, high)
        self.setMinimumWidth(220)

    @property
    def value(self) -> Scene:
        """The displayed scene."""
        return self._scene

    def show_chart(self, maker: SceneMaker, description: str) -> None:
        """Show a chart; ``description`` is its accessible name."""
        self._maker = maker
        self.setAccessibleName(description)
        self._rebuild_scene()

    def sizeHint(self) -> QSize:
        return QSize(400, 300 if self._fills else round(self._scene.bounds.bottom) + 2 * _MARGIN)

    def minimumSizeHint(self) -> QSize:
        return QSize(220, 140 if self._fills else self.sizeHint().height())

    def point_of(self, key: str) -> QPoint:
        """Return the centre of an item in widget coordinates; raises ``KeyError`` for an unknown key."""
        centre = self._scene.by_key[key].bounds.centre
        return QPoint(round(centre.x) + _MARGIN, round(centre.y) + _MARGIN)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        if event.size().width() != event.oldSize().width() or self._fills:
            self._rebuild_scene()

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.translate(_MARGIN, _MARGIN)
            paint(painter, self._prepared)

    def event(self, event: QEvent) -> bool:
        """Show the tooltip of the item under the pointer."""
        if event.type() is QEvent.Type.ToolTip:
            item = self._item_at(event.pos())  # type: ignore[attr-defined]  # a tool tip's event is a QHelpEvent
            text = "" if item is None or item.hint is None else self._context.text(item.hint)
            area = QRect() if item is None else _area(item)
            QToolTip.showText(event.globalPos(), text, self, area)  # type: ignore[attr-defined]  # as above
            return True
        return super().event(event)

    def _item_at(self, spot: QPoint) -> SceneItem | None:
        """Return the topmost item near the point that has a hint or an element id."""
        point = Point(spot.x() - _MARGIN, spot.y() - _MARGIN)
        known = (item for item in reversed(self._scene.items) if item.hint is not None or item.element_id)
        return next((item for item in known if item.bounds.grown(_HIT_TOLERANCE).holds(point)), None)

    def _rebuild_scene(self) -> None:
        if self._maker is None:
            return
        wide, high = self.width() - 2 * _MARGIN, self.height() - 2 * _MARGIN
        before = self.sizeHint().height()
        self._scene = self._maker(max(180.0, float(wide)), max(100.0, float(high)))
        self._prepared = prepare(self._scene.marks, self._context.ink)
        if self.sizeHint().height() != before:
            self.updateGeometry()
        self.update()


def _area(item: SceneItem) -> QRect:
    bounds = item.bounds.whole()
    return QRect(int(bounds.x) + _MARGIN, int(bounds.y) + _MARGIN, int(bounds.width), int(bounds.height))
