"""The cards of the welcome page, and their pictures."""

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QSizePolicy, QWidget

from designer.app.canvas.rendering.qt_marks import paint, prepare
from designer.app.layouts import column, container, gap, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, UNIT, hint_label, plain_label
from designer.base.texts import Message
from designer.drawing.diagram.thumbnail import thumbnail
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_RADIUS = 8
_LOWEST_PICTURE = 56
_WIDTH_PER_HEIGHT = 3.0
"""A thumbnail is at most this wide for its height."""
_LEAST_WIDTH_PER_HEIGHT = 1.6


class DesignCard(QAbstractButton):
    """A button with a title and a caption, below a picture that takes the spare height. No text is cut.

    Without a caption, it is a small card.
    """

    def __init__(
        self, context: AppContext, title: Message, caption: Message | str = "", picture: QWidget | None = None
    ) -> None:
        super().__init__()
        self._context = context
        self.setText(context.text(title))
        self.setAccessibleName(self.text())
        self.setAccessibleDescription(context.text(caption))
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)
        if not caption:
            self.setLayout(column(plain_label(context, title, face=Face.MEDIUM, wrap=True), margins=(PADDING, 10)))
        elif picture is None:
            heading = plain_label(context, title, points=12, face=Face.SEMIBOLD, role=Role.PRIMARY, wrap=True)
            self.setLayout(column(heading, hint_label(context, caption), margins=(PADDING, 10), spacing=2))
        else:
            heading = plain_label(context, title, face=Face.SEMIBOLD, wrap=True)
            picture.setMinimumHeight(_LOWEST_PICTURE)
            parts = grows(picture), gap(UNIT), heading, hint_label(context, caption)
            self.setLayout(column(*parts, margins=(PADDING, PADDING, PADDING, 2 * UNIT), spacing=0))
        for part in self.findChildren(QWidget):
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)

    def paintEvent(self, event: QPaintEvent) -> None:
        is_highlighted = self.underMouse() or self.hasFocus()
        outline = self._context.colour(Role.PRIMARY if is_highlighted else Role.LINE)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(outline, 2 if self.hasFocus() else 1))
            painter.setBrush(self._context.colour(Role.PANEL))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), _RADIUS, _RADIUS)


class DesignThumbnail(QWidget):
    """The thumbnail of a design, as large as fits."""

    def __init__(self, context: AppContext, design: Design) -> None:
        super().__init__()
        self._context = context
        self._design = design

    def paintEvent(self, event: QPaintEvent) -> None:
        height = min(self.height() - 2, self.width() / _LEAST_WIDTH_PER_HEIGHT)
        width = min(self.width() - 2, height * _WIDTH_PER_HEIGHT)
        marks = thumbnail(self._design, self._context.lettering, width, height)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.translate((self.width() - width) / 2, (self.height() - height) / 2)
            paint(painter, prepare(marks, self._context.ink))


def variants_picture(context: AppContext, designs: Sequence[Design], recommended: str | None) -> QWidget:
    """Show the designs side by side, each above its name. That of the recommended one stands out."""
    columns = []
    for design in designs:
        role = Role.PRIMARY if design.id == recommended else Role.DIM
        name = plain_label(context, design.label, points=9, face=Face.MEDIUM, role=role)
        name.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        columns.append(grows(column(grows(DesignThumbnail(context, design)), name, spacing=UNIT)))
    return container(row(*columns, spacing=PADDING))
