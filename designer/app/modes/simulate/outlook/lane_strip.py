"""The lanes below the timeline, on its axis: whether the VMs run, and whether protection is full."""

from collections.abc import Iterator, Sequence

from PySide6.QtCore import QEvent, QPointF, QRectF, Qt
from PySide6.QtGui import QFontMetricsF, QHelpEvent, QMouseEvent, QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QToolTip, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.simulate.views.phase_ruler import PhaseRuler
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import blended
from designer.base.texts import Message, msg, with_label
from designer.drawing.graphics.ink import Face, Role
from designer.film.lanes import PROTECTION_LANE, VMS_LANE, LanePart

_GAP, _BOTTOM, _NAME_GAP = 3, 5, 8
_NARROWEST = 3.0
_TINT = 0.18


class LaneStrip(QWidget):
    """Paints the two lanes under the timeline's ``ruler``, with their names to the left. A click moves the playhead."""

    def __init__(self, context: AppContext, ruler: PhaseRuler) -> None:
        super().__init__()
        self._context, self._ruler = context, ruler
        self.lanes: dict[Message, Sequence[LanePart]] = {VMS_LANE: (), PROTECTION_LANE: ()}
        self.setFont(interface_font(7.5, Face.MEDIUM))
        self._lane_height = self.fontMetrics().height() + 1
        self.setFixedHeight(2 * self._lane_height + _GAP + _BOTTOM)
        self.setAccessibleName(context.text(msg("Timeline of VM outages and of protection against failures")))
        ruler.laid_out.connect(self.update)

    def show_lane(self, name: Message, parts: Sequence[LanePart]) -> None:
        if parts != self.lanes[name]:
            self.lanes[name] = parts
            self.update()

    def paintEvent(self, _event: QPaintEvent) -> None:
        if not self._ruler.bands:
            return
        context, metrics = self._context, QFontMetricsF(self.font())
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(context.colour(Role.DIM))
            for number, name in enumerate(self.lanes):
                room = QRectF(0, self._top(number), self._x(0) - _NAME_GAP, self._lane_height)
                painter.drawText(room, Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter, context.text(name))
            corner = QRectF(_NAME_GAP, 0, self._x(0), self._lane_height)
            painter.drawText(corner, Qt.AlignmentFlag.AlignVCenter, context.text(msg("Not to scale")))
            for _, part, area in self._areas():
                strong, is_solid = context.colour(part.role), part.role is Role.ONLINE
                painter.setBrush(strong if is_solid else blended(strong, context.colour(Role.PANEL), _TINT))
                painter.setPen(Qt.PenStyle.NoPen if is_solid or part.role is Role.OFFLINE else QPen(strong, 1))
                painter.drawRoundedRect(area.adjusted(0.5, 0.5, -0.5, -0.5), 2, 2)
                texts = (context.text(text) for text in (part.text, part.brief) if text is not None)
                text = next((text for text in texts if metrics.horizontalAdvance(text) + 4 <= area.width()), None)
                if text is not None:
                    painter.setPen(context.colour(Role.ON_SOLID) if is_solid else strong)
                    painter.drawText(area, Qt.AlignmentFlag.AlignCenter, text)

    def mousePressEvent(self, event: QMouseEvent) -> None:
        x = event.position().x() - self._ruler.x()
        if event.button() is Qt.MouseButton.LeftButton and 0 <= x <= self._ruler.width():
            self._ruler.seek_to(x)

    def event(self, event: QEvent) -> bool:
        """Name the part under the pointer, which may be too narrow for its text."""
        if isinstance(event, QHelpEvent):
            under = (
                with_label(name, part.text) for name, part, area in self._areas() if area.contains(QPointF(event.pos()))
            )
            QToolTip.showText(event.globalPos(), self._context.text(next(under, "")), self)
            return True
        return super().event(event)

    def _areas(self) -> Iterator[tuple[Message, LanePart, QRectF]]:
        for number, (name, parts) in enumerate(self.lanes.items()):
            edges = [self._x(part.step) for part in parts] + [self._x(None)]
            for part, left, right in zip(parts, edges, edges[1:], strict=False):
                yield name, part, QRectF(left, self._top(number), max(right - left, _NARROWEST), self._lane_height)

    def _top(self, number: int) -> int:
        return number * (self._lane_height + _GAP)

    def _x(self, step: int | None) -> float:
        return self._ruler.x() + self._ruler.x_of_step(step)
