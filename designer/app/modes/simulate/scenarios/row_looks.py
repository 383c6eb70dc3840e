"""How a line and a step look in the left column. Each look lays out its texts once, and paints them on request."""

from math import ceil

from PySide6.QtCore import QPointF, QRect, Qt
from PySide6.QtGui import QPainter, QTextLayout, QTextOption
from PySide6.QtWidgets import QStyle, QStyleOptionViewItem

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.simulate.scenarios.line_rows import LineRow
from designer.app.services.context import AppContext
from designer.app.widgets.parts import ICON, RADIUS
from designer.base.texts import Message
from designer.drawing.graphics.ink import Face, Role
from designer.film.beat import Beat

_MARGIN, _STEP_MARGIN = 6, 3
TEXT_LEFT = ICON + 2 * _MARGIN
_BUTTON = 20
_STEP_WIDTH = 220
"""The width of a step's texts. It leaves room for the scroll bar."""
_LINE_WIDTH = _STEP_WIDTH - _BUTTON
_DOT_RADIUS = 3.5


class _Paragraph:
    """A wrapped text. A word that is longer than the width is broken, so that no name is cut."""

    def __init__(
        self,
        context: AppContext,
        text: Message | str,
        width: float,
        points: float,
        *,
        role: Role = Role.DIM,
        bold: bool = False,
    ) -> None:
        self.text, self._colour = context.text(text), context.colour(role)
        self._layout = QTextLayout(self.text, interface_font(points, Face.SEMIBOLD if bold else Face.REGULAR))
        option = QTextOption()
        option.setWrapMode(QTextOption.WrapMode.WrapAtWordBoundaryOrAnywhere)
        self._layout.setTextOption(option)
        self.width = self.height = 0
        self._layout.beginLayout()
        while (line := self._layout.createLine()).isValid():
            line.setLineWidth(width)
            line.setPosition(QPointF(0, self.height))
            self.width = max(self.width, ceil(line.naturalTextWidth()))
            self.height += round(line.height())
        self._layout.endLayout()

    def paint(self, painter: QPainter, x: int, y: int) -> None:
        painter.setPen(self._colour)
        self._layout.draw(painter, QPointF(x, y))


class ActionLook:
    """A line: its icon, title, start and brief result."""

    def __init__(self, context: AppContext, line: LineRow) -> None:
        self._context, self._line = context, line
        self._paragraphs = [_Paragraph(context, line.title, _LINE_WIDTH, 9.75, role=Role.TEXT, bold=True)]
        for text, role in ((line.start, Role.PRIMARY), (line.brief, Role.DIM)):
            if text is not None:
                self._paragraphs.append(_Paragraph(context, text, _LINE_WIDTH, 9.0, role=role))
        self.text = "\n".join(paragraph.text for paragraph in self._paragraphs)
        self.height = max(sum(paragraph.height for paragraph in self._paragraphs) + 2 * _MARGIN, 2 * _BUTTON + 2)

    def paint(self, painter: QPainter, area: QRect, *, has_thread: bool, has_buttons: bool) -> None:
        icon = QRect(area.left() + _MARGIN, area.top() + _MARGIN, ICON, ICON)
        self._context.icon(self._line.icon, self._line.role).paint(painter, icon)
        if has_thread:
            thread = QRect(icon.center().x(), icon.bottom() + 4, 2, area.bottom() - icon.bottom() - 3)
            painter.fillRect(thread, self._context.colour(Role.LINE))
        top = area.top() + _MARGIN
        for paragraph in self._paragraphs:
            paragraph.paint(painter, area.left() + TEXT_LEFT, top)
            top += paragraph.height
        if has_buttons:
            for name, button in line_buttons(area).items():
                self._context.icon(name, Role.DIM).paint(painter, button.adjusted(3, 3, -3, -3))


class StepLook:
    """A step: a dot, its name and its time.

    The current step is given the ``link_height``. It also has its reason, and room for the link to its events.
    """

    def __init__(self, context: AppContext, beat: Beat, link_height: int | None = None) -> None:
        self._context = context
        is_current = link_height is not None
        self._time = _Paragraph(context, beat.time_text or "", _STEP_WIDTH, 8.5)
        room = _STEP_WIDTH - self._time.width - _MARGIN
        self._name = _Paragraph(context, beat.title, room, 9.25, role=Role.TEXT, bold=is_current)
        self._why = _Paragraph(context, beat.why, _STEP_WIDTH, 9.0) if is_current and beat.why else None
        self.text = "\n".join(part.text for part in (self._name, self._time, self._why) if part and part.text)
        self.height = self._name.height + 2 * _STEP_MARGIN
        if self._why is not None:
            self.height += self._why.height
        if link_height is not None and beat.steps:
            self.height += link_height - _STEP_MARGIN

    def paint(self, painter: QPainter, area: QRect, *, is_reached: bool) -> None:
        left, top = area.left() + TEXT_LEFT, area.top() + _STEP_MARGIN
        painter.setPen(Qt.PenStyle.NoPen)
        painter.setBrush(self._context.colour(Role.PRIMARY if is_reached else Role.LINE))
        middle = QPointF(area.left() + _MARGIN + ICON / 2, top + self._time.height / 2 + 1.5)
        painter.drawEllipse(middle, _DOT_RADIUS, _DOT_RADIUS)
        self._name.paint(painter, left, top)
        self._time.paint(painter, left + _STEP_WIDTH - self._time.width, top + 1)
        if self._why is not None:
            self._why.paint(painter, left, top + self._name.height)


def paint_ground(context: AppContext, painter: QPainter, option: QStyleOptionViewItem) -> None:
    """Tint the selected row, and outline it while the list has the focus."""
    painter.setRenderHint(QPainter.RenderHint.Antialiasing)
    painter.setPen(Qt.PenStyle.NoPen)
    if option.state & QStyle.StateFlag.State_HasFocus:
        painter.setPen(context.colour(Role.PRIMARY))
    if option.state & QStyle.StateFlag.State_Selected:
        painter.setBrush(context.colour(Role.PRIMARY_TINT))
    painter.drawRoundedRect(option.rect.toRectF().adjusted(0.5, 0.5, -0.5, -0.5), RADIUS, RADIUS)


def line_buttons(area: QRect) -> dict[str, QRect]:
    """Return the places of a line's buttons, by their icons."""
    upper = QRect(area.right() - _BUTTON - 2, area.top() + 2, _BUTTON, _BUTTON)
    return {"x": upper, "dots": upper.translated(0, _BUTTON)}
