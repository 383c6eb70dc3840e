"""A read-only view of a group's dependency tree."""

from collections.abc import Collection
from itertools import pairwise
from math import ceil, hypot

from PySide6.QtCore import QEvent, QPoint, QPointF, QSize
from PySide6.QtGui import QHelpEvent, QPainter, QPaintEvent, QTransform
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from designer.app.canvas.rendering.qt_marks import Prepared, paint, prepare
from designer.app.services.context import AppContext
from designer.base.texts import msg
from designer.drawing.dependencies.figure import DependencyItem, TreeFigure, tree_figure
from designer.drawing.dependencies.tree import DependencyTree, dependency_tree
from designer.drawing.graphics.geometry import Point, point_along
from designer.drawing.graphics.scene import Scene, SceneItem
from designer.model.design import Design
from designer.model.workload import ResourceGroup

_MARGIN = 16
_SMALLEST_SCALE = 0.8
_LINE_REACH = 7.0


class DependencyTreeView(QWidget):
    """Paints the tree centred, shrinking it a little if needed; a large tree needs a scroll area."""

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(parent)
        self._context = context
        self.tree = DependencyTree()
        self.figure = TreeFigure(Scene(), {})
        self._prepared: tuple[Prepared, ...] = ()
        self.setAccessibleName(context.text(msg("Dependency tree")))
        self.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Expanding)

    def show_group(
        self, design: Design, group: ResourceGroup | None, *, marked: Collection[str] = (), with_legend: bool = True
    ) -> None:
        """Show the group's tree, or nothing; the resources with ids in ``marked`` are highlighted."""
        self.tree = DependencyTree() if group is None else dependency_tree(design, group)
        self.figure = tree_figure(self._context.lettering, self.tree, with_legend=with_legend, marked=marked)
        self._prepared = prepare(self.figure.scene.marks, self._context.ink)
        self.setAccessibleDescription(
            " ".join(self._context.text(self.tree.describe(it)) for it in self.tree.resources)
        )
        self.updateGeometry()
        self.update()

    def point_of(self, part: DependencyItem) -> QPoint:
        """Return the middle of a part in widget coordinates; raises ``KeyError`` if it is not drawn."""
        item = self.figure.scene.by_key[part.key]
        at = point_along(item.outline.flattened()[0], 0.5) if item.is_line else item.bounds.centre
        return self._transform().map(QPointF(*at)).toPoint()

    def part_at(self, spot: QPoint) -> DependencyItem | None:
        """Return the box or junction under the point, or else the nearest line within reach."""
        point = self._in_scene(spot)
        items = [item for item in self.figure.scene.items if item.key in self.figure.parts]
        hit = next((item for item in items if not item.is_line and item.bounds.holds(point)), None)
        if hit is None:
            near = [item for item in items if item.is_line and _distance(item, point) <= _LINE_REACH]
            hit = min(near, key=lambda item: _distance(item, point), default=None)
        return None if hit is None else self.figure.parts[hit.key]

    def sizeHint(self) -> QSize:
        return self._size_at(1.0)

    def minimumSizeHint(self) -> QSize:
        return self._size_at(_SMALLEST_SCALE)

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setTransform(self._transform(), combine=True)
            self._paint_scene(painter)

    def event(self, event: QEvent) -> bool:
        """Show the tooltip of the part under the pointer."""
        if isinstance(event, QHelpEvent) and event.type() is QEvent.Type.ToolTip:
            part = self.part_at(event.pos())
            hint = None if part is None else self.figure.scene.by_key[part.key].hint
            QToolTip.showText(event.globalPos(), "" if hint is None else self._context.text(hint), self)
            return True
        return super().event(event)

    def _paint_scene(self, painter: QPainter) -> None:
        paint(painter, self._prepared)

    def _size_at(self, scale: float) -> QSize:
        bounds = self.figure.scene.bounds
        return QSize(ceil(bounds.width * scale) + 2 * _MARGIN, ceil(bounds.height * scale) + 2 * _MARGIN)

    def _transform(self) -> QTransform:
        bounds = self.figure.scene.bounds
        across = (self.width() - 2 * _MARGIN) / max(1.0, bounds.width)
        down = (self.height() - 2 * _MARGIN) / max(1.0, bounds.height)
        scale = max(0.1, min(1.0, across, down))
        left = round(self.width() / 2 - bounds.centre.x * scale)
        return QTransform(scale, 0, 0, scale, left, round(_MARGIN - bounds.y * scale))

    def _in_scene(self, spot: QPoint) -> Point:
        at = self._transform().inverted()[0].map(QPointF(spot))
        return Point(at.x(), at.y())


def _distance(item: SceneItem, point: Point) -> float:
    def from_segment(start: Point, end: Point) -> float:
        dx, dy, px, py = end.x - start.x, end.y - start.y, point.x - start.x, point.y - start.y
        share = min(1.0, max(0.0, (px * dx + py * dy) / (dx * dx + dy * dy or 1.0)))
        return hypot(px - share * dx, py - share * dy)

    return min(from_segment(start, end) for start, end in pairwise(item.outline.flattened()[0]))
