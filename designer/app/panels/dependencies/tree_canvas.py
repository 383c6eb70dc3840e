"""The dependency tree with selection, arrow keys and dragging. It reports gestures and changes nothing itself."""

from PySide6.QtCore import QPoint, Qt, Signal
from PySide6.QtGui import QKeyEvent, QMouseEvent, QPainter, QPaintEvent
from PySide6.QtWidgets import QApplication, QWidget

from designer.app.canvas.rendering.qt_marks import paint, prepare
from designer.app.panels.dependencies.tree_view import DependencyTreeView
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.base.texts import msg_in
from designer.drawing.dependencies.figure import BOX_RADIUS, DependencyItem
from designer.drawing.graphics.geometry import Point, polyline, rounded_rectangle
from designer.drawing.graphics.ink import Role
from designer.drawing.graphics.marks import Mark, line
from designer.drawing.symbols.pill import label

_ARROWS = {Qt.Key.Key_Left: (-1, 0), Qt.Key.Key_Right: (1, 0), Qt.Key.Key_Up: (0, -1), Qt.Key.Key_Down: (0, 1)}


class DependencyCanvas(DependencyTreeView):
    """``selected`` is a box, a junction or a line; its ``resource`` is the one that edits apply to."""

    selection_changed = Signal()
    linked = Signal(object, str)
    """The part that gets a provider (a box or an AND junction for AND, a clause for OR), and the provider's id."""
    pointed_at = Signal(QPoint)
    """A point that should be scrolled into view."""
    activated = Signal()

    def __init__(self, context: AppContext, parent: QWidget | None = None) -> None:
        super().__init__(context, parent)
        self.selected: DependencyItem | None = None
        self._pressed: tuple[DependencyItem, QPoint] | None = None
        self._dragged_to: QPoint | None = None
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)

    def select(self, part: DependencyItem | None, *, reveal: bool = True) -> None:
        """Select the part; if it is not drawn, its resource, or else the first box."""
        choices = (part, None if part is None else DependencyItem("box", part.resource), *self._boxes())
        before, self.selected = self.selected, next((it for it in choices if it and it.key in self.figure.parts), None)
        self.update()
        self.selection_changed.emit()
        if self.selected is not None and self.selected != before:
            if reveal:
                self.pointed_at.emit(self.point_of(self.selected))
            hint = self.figure.scene.by_key[self.selected.key].hint
            if hint is not None and self.hasFocus():
                announce(self, self._context.text(hint))

    def mousePressEvent(self, event: QMouseEvent) -> None:
        spot = event.position().toPoint()
        part = self.part_at(spot)
        self._end_drag()
        if part is not None:
            self.select(part, reveal=False)  # scrolling under the pointer would turn the click into a drag
            self._pressed = (part, spot) if event.button() is Qt.MouseButton.LeftButton else None

    def mouseDoubleClickEvent(self, event: QMouseEvent) -> None:
        part = self.part_at(event.position().toPoint())
        if part is not None and part.kind == "box":
            self.activated.emit()

    def mouseMoveEvent(self, event: QMouseEvent) -> None:
        if self._pressed is None:
            return
        spot = event.position().toPoint()
        if (
            self._dragged_to is not None
            or (spot - self._pressed[1]).manhattanLength() >= QApplication.startDragDistance()
        ):
            self._dragged_to = spot
            self.pointed_at.emit(spot)
            self.update()

    def mouseReleaseEvent(self, event: QMouseEvent) -> None:
        link = None if self._dragged_to is None else self._link_at(event.position().toPoint())
        self._end_drag()
        if link is not None:
            self.linked.emit(*link)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        step = _ARROWS.get(Qt.Key(event.key()))
        if event.key() == Qt.Key.Key_Escape and self._dragged_to is not None:
            self._end_drag()
        elif step is not None and self.selected is not None:
            self.select(self._neighbour(DependencyItem("box", self.selected.resource), *step))
        else:
            super().keyPressEvent(event)

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setPen(self._context.colour(Role.LINE))
            painter.setBrush(self._context.colour(Role.CANVAS))
            painter.drawRect(self.rect().adjusted(0, 0, -1, -1))
        super().paintEvent(event)

    def _paint_scene(self, painter: QPainter) -> None:
        super()._paint_scene(painter)
        marks = [] if self.selected is None else [self._highlight(self.selected, 2.5 if self.hasFocus() else 1.4)]
        if self._pressed is not None and self._dragged_to is not None:
            start, end = self._in_scene(self._pressed[1]), self._in_scene(self._dragged_to)
            marks.append(line(polyline((start, end)), Role.PRIMARY, 1.6, (4, 3)))
            link, target = self._link_at(self._dragged_to), self.part_at(self._dragged_to)
            if link is not None and target is not None:
                word = msg_in("dependency", "AND") if link[0].clause is None else msg_in("dependency", "OR")
                marks.append(self._highlight(target, 2.5))
                marks += label(self._context.lettering, word, Point(end.x + 34, end.y - 14), role=Role.PRIMARY).marks
        paint(painter, prepare(tuple(marks), self._context.ink))

    def _highlight(self, part: DependencyItem, width: float) -> Mark:
        item = self.figure.scene.by_key[part.key]
        if item.is_line:
            return line(item.outline, Role.PRIMARY, width + 1.5)
        return line(rounded_rectangle(item.bounds.grown(2), BOX_RADIUS + 2), Role.PRIMARY, width)

    def _link_at(self, spot: QPoint) -> tuple[DependencyItem, str] | None:
        """What a drop here means. Dragged to or from a line or junction, a box is the provider."""
        target = self.part_at(spot)
        if self._pressed is None or target is None:
            return None
        source = self._pressed[0]
        if source.resource == target.resource:
            return None
        if target.kind == "box":
            return source, target.resource
        return (target, source.resource) if source.kind == "box" else None

    def _end_drag(self) -> None:
        self._pressed = self._dragged_to = None
        self.update()

    def _boxes(self) -> list[DependencyItem]:
        """The boxes in reading order."""
        boxes = (part for part in self.figure.parts.values() if part.kind == "box")
        return sorted(boxes, key=lambda part: (self._centre(part).y, self._centre(part).x))

    def _centre(self, part: DependencyItem) -> Point:
        return self.figure.scene.by_key[part.key].outline.bounds().centre

    def _neighbour(self, box: DependencyItem, across: int, down: int) -> DependencyItem:
        """Left and Right follow the reading order; Up and Down go to the nearest box of the next row."""
        boxes, at = self._boxes(), self._centre(box)
        if across:
            return boxes[min(max(boxes.index(box) + across, 0), len(boxes) - 1)]
        ahead = (part for part in boxes if (self._centre(part).y - at.y) * down > 0)
        return min(ahead, key=lambda it: (abs(self._centre(it).y - at.y), abs(self._centre(it).x - at.x)), default=box)
