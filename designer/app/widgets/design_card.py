"""The cards of the welcome page, and their pictures."""

from collections.abc import Sequence

from PySide6.QtCore import QRectF, Qt
from PySide6.QtGui import QPainter, QPaintEvent, QPen
from PySide6.QtWidgets import QAbstractButton, QLabel, QSizePolicy, QWidget

from designer.app.canvas.rendering.qt_marks import paint, prepare
from designer.app.layouts import STRETCH, column, gap, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT, plain_label
from designer.base.texts import Message
from designer.drawing.diagram.thumbnail import thumbnail
from designer.drawing.graphics.ink import Face, Role
from designer.model.design import Design

_RADIUS = 8
_LARGE_PICTURE_HEIGHT = 92
_SMALL_PICTURE = (132, 60)
_LARGE_ICON = 48
_WIDTH_PER_HEIGHT = 2.4
"""A thumbnail is at most this wide for its height."""


class DesignCard(QAbstractButton):
    """A button with a picture, a title and a description. It grows with its text, so nothing is cut.

    A large card has its picture above the text, and a small one beside it.
    """

    def __init__(
        self, context: AppContext, title: Message | str, text: Message, picture: QWidget, *, is_large: bool = False
    ) -> None:
        super().__init__()
        self._context = context
        self.setText(context.text(title))
        self.setAccessibleName(self.text())
        self.setAccessibleDescription(context.text(text))
        self.setCursor(Qt.CursorShape.PointingHandCursor)
        self.setFocusPolicy(Qt.FocusPolicy.StrongFocus)
        self.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Preferred)
        self.setAttribute(Qt.WidgetAttribute.WA_Hover)
        heading = plain_label(context, title, points=13 if is_large else 10, face=Face.SEMIBOLD, wrap=True)
        description = plain_label(context, text, points=10 if is_large else 9, role=Role.DIM, wrap=True)
        for part in (picture, heading, description):
            part.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        if is_large:
            picture.setFixedHeight(_LARGE_PICTURE_HEIGHT)
            self.setLayout(column(picture, gap(2 * UNIT), heading, description, STRETCH, margins=4 * UNIT, spacing=2))
        else:
            picture.setFixedSize(*_SMALL_PICTURE)
            words = column(STRETCH, heading, description, STRETCH, spacing=2)
            self.setLayout(row(picture, grows(words), margins=(PADDING, 2 * UNIT), spacing=PADDING))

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
        height = self.height() - 2
        width = min(self.width() - 2, height * _WIDTH_PER_HEIGHT)
        marks = thumbnail(self._design, self._context.lettering, width, height)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.translate((self.width() - width) / 2, 1)
            paint(painter, prepare(marks, self._context.ink))


def variants_picture(context: AppContext, designs: Sequence[Design], recommended: str | None) -> QWidget:
    """Show the designs side by side, each above its name. That of the recommended one stands out."""
    columns = []
    for design in designs:
        role = Role.PRIMARY if design.id == recommended else Role.DIM
        name = plain_label(context, design.label, face=Face.SEMIBOLD, role=role)
        name.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        columns.append(grows(column(grows(DesignThumbnail(context, design)), name, spacing=UNIT)))
    picture = QWidget()
    picture.setLayout(row(*columns, spacing=PADDING))
    return picture


def icon_picture(context: AppContext, icon: str) -> QLabel:
    """Show a large icon on a tinted ground."""
    picture = QLabel()
    picture.setPixmap(context.icons.pixmap(icon, Role.PRIMARY, _LARGE_ICON))
    picture.setAlignment(Qt.AlignmentFlag.AlignCenter)
    picture.setStyleSheet(f"background: #{context.ink[Role.PRIMARY_TINT]}; border-radius: {RADIUS}px;")
    return picture
