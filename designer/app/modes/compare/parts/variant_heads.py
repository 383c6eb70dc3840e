"""The column heads of the overview: each variant's name above its thumbnail."""

from collections.abc import Sequence

from PySide6.QtCore import QRect, Qt
from PySide6.QtGui import QPainter
from PySide6.QtWidgets import QHeaderView

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.canvas.rendering.qt_marks import paint, prepare
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT
from designer.app.widgets.wrapped_text import wrap_text
from designer.drawing.diagram.thumbnail import HEIGHT, thumbnail
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_NAME_HEIGHT, _STAR, _WIDEST = 34, 14, 260


class VariantHeads(QHeaderView):
    """Section 0 stands above the row titles and is blank. A star marks the variant that the project recommends."""

    def __init__(self, context: AppContext) -> None:
        super().__init__(Qt.Orientation.Horizontal)
        self._context = context
        self.designs: Sequence[Design] = ()
        self.marked_column = -1
        self.starred: str | None = None
        self.setFixedHeight(_NAME_HEIGHT + round(HEIGHT) + PADDING)

    def paintSection(self, painter: QPainter, rect: QRect, section: int) -> None:
        context = self._context
        painter.save()
        painter.setClipRect(rect)
        painter.fillRect(rect, context.colour(Role.PANEL))
        if section == self.marked_column:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(Qt.PenStyle.NoPen)
            painter.setBrush(context.colour(Role.PRIMARY_TINT))
            painter.drawRoundedRect(rect.adjusted(0, 0, 0, RADIUS), RADIUS, RADIUS)
            painter.setRenderHint(QPainter.RenderHint.Antialiasing, on=False)
        painter.setPen(context.colour(Role.LINE))
        painter.drawLine(rect.bottomLeft(), rect.bottomRight())
        if 0 < section <= len(self.designs):
            design, width = self.designs[section - 1], rect.width() - 2 * PADDING
            self._paint_name(painter, QRect(rect.x() + PADDING, rect.y(), width, _NAME_HEIGHT), design)
            painter.translate(rect.x() + PADDING + 0.5, rect.y() + _NAME_HEIGHT + 0.5)
            paint(painter, prepare(thumbnail(design, context.lettering, min(width, _WIDEST)), context.ink))
        painter.restore()

    def _paint_name(self, painter: QPainter, area: QRect, design: Design) -> None:
        """Set a long name in two smaller lines, because what sets a variant apart often stands at its end."""
        if design.id == self.starred:
            star = self._context.icons.pixmap("star-filled", Role.PRIMARY, _STAR)
            painter.drawPixmap(area.x(), area.center().y() - _STAR // 2 + 1, star)
            area = area.adjusted(_STAR + UNIT, 0, 0, 0)
        painter.setFont(interface_font(12.0, Face.SEMIBOLD))
        if painter.fontMetrics().horizontalAdvance(design.label) > area.width():
            painter.setFont(interface_font(9.0, Face.SEMIBOLD))
        painter.setPen(self._context.colour(Role.TEXT))
        lines = wrap_text(design.label, painter.font(), room=area.width(), most=2)
        painter.drawText(area, Qt.AlignmentFlag.AlignVCenter, "\n".join(lines))
