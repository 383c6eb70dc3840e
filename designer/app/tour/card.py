"""The card of a tour step and the highlight ring around its target. Neither blocks the window."""

from PySide6.QtCore import QPoint, QRect, QRectF, Qt, Signal
from PySide6.QtGui import QKeySequence, QPainter, QPaintEvent, QPen, QShortcut
from PySide6.QtWidgets import QLabel, QWidget

from designer.app.document.document_controller import Mode
from designer.app.layouts import STRETCH, column, gap, grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import icon_button, plain_label, push_button
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role

_WIDTH, _NARROW, _RADIUS, _RING = 300, 276, 10, 6
_BESIDE_WITNESS = QPoint(12, 84)
"""The card's upper left corner in Design, from that of the page."""
_BELOW_SCENARIO = QPoint(6, -4)
"""The card's lower left corner in Simulate, from that of the page."""
_ABOVE_BUTTONS = QPoint(-16, -76)
"""The card's lower right corner in Compare, from that of the page."""
_NEXT_KEYS = "Ctrl+Return"


class Ring(QWidget):
    """An outline around the target, transparent to mouse events."""

    def __init__(self, context: AppContext, window: QWidget) -> None:
        super().__init__(window)
        self._context = context
        self._is_done = False
        self.setAttribute(Qt.WidgetAttribute.WA_TransparentForMouseEvents)
        self.setAttribute(Qt.WidgetAttribute.WA_NoSystemBackground)
        self.hide()

    def surround(self, target: QRect | None, *, done: bool) -> None:
        """Surround this area of the window; None hides the ring."""
        self.setVisible(target is not None)
        if target is not None:
            area = target.adjusted(-_RING, -_RING, _RING, _RING)
            if area != self.geometry() or done != self._is_done:
                self._is_done = done
                self.setGeometry(area)
                self.update()
            self.raise_()

    def paintEvent(self, event: QPaintEvent) -> None:
        shade = self._context.colour(Role.ONLINE if self._is_done else Role.PRIMARY)
        soft = self._context.colour(Role.ONLINE if self._is_done else Role.PRIMARY)
        soft.setAlpha(70)
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            for colour, width, inset in ((soft, 5.0, 2.5), (shade, 2.0, 3.5)):
                painter.setPen(QPen(colour, width))
                painter.drawRoundedRect(QRectF(self.rect()).adjusted(inset, inset, -inset, -inset), 7, 7)


class TourCard(QWidget):
    """A card with one button. Ctrl+Enter presses it wherever the focus is."""

    next_asked = Signal()
    end_asked = Signal()

    def __init__(self, context: AppContext, window: QWidget) -> None:
        super().__init__(window)
        self._context = context
        self.setObjectName("tourCard")
        self.setFixedWidth(_WIDTH)
        self._place = plain_label(context, "", points=8.5, face=Face.SEMIBOLD, role=Role.PRIMARY)
        self._title = plain_label(context, "", points=12, face=Face.SEMIBOLD, wrap=True)
        self._text = plain_label(context, "", wrap=True)
        leave = icon_button(context, "x", msg("End the tour (Esc)"), self.end_asked)
        self._done = QLabel()
        self._done.setPixmap(context.icons.pixmap("circle-check", Role.ONLINE))
        self._done.hide()
        self.button = push_button(context, msg("Next"), self.next_asked, accent=True)
        self.button.setAutoDefault(True)  # answers Enter
        keys = QKeySequence(_NEXT_KEYS).toString(QKeySequence.SequenceFormat.NativeText)
        foot = row(plain_label(context, keys, points=8.5, role=Role.FAINT), STRETCH, self._done, self.button)
        head = row(grows(self._title), self._place, leave)
        self._column = column(head, self._text, gap(4), foot, margins=(16, 8, 12, 12), spacing=4)
        self.setLayout(self._column)
        shortcut = QShortcut(QKeySequence(_NEXT_KEYS), window)
        shortcut.activated.connect(self._press)
        self._shortcut = shortcut
        self.hide()

    def set_text(self, place: Message, title: Message, text: Message, button: Message) -> None:
        """Show the texts of a step."""
        for label, words in ((self._place, place), (self._title, title), (self._text, text)):
            label.setText(self._context.text(words))
        self.button.setText(self._context.text(button))
        self.show_done(done=False)
        self.setAccessibleName(f"{self._title.text()}. {self._text.text()}")
        self._fit(self.width())

    def show_done(self, *, done: bool) -> None:
        """Show or hide the completion tick."""
        self._done.setVisible(done)
        self.button.setEnabled(not done)

    def reposition(self, within: QRect, mode: Mode) -> None:
        """Go to the place in ``within`` at which the card hides least in this mode."""
        self._fit(_NARROW if mode is Mode.SIMULATE else _WIDTH)
        if mode is Mode.COMPARE:
            self._stand_at(within.bottomRight() + _ABOVE_BUTTONS - self.rect().bottomRight())
        elif mode is Mode.SIMULATE:
            self._stand_at(within.bottomLeft() + _BELOW_SCENARIO - self.rect().bottomLeft())
        else:
            self._stand_at(within.topLeft() + _BESIDE_WITNESS)

    def stand_in(self, room: QRect) -> None:
        """Go to a place that is kept free."""
        self._fit(room.width())
        self._stand_at(room.topLeft())

    def _fit(self, width: int) -> None:
        self.setFixedSize(width, self._column.totalHeightForWidth(width))

    def _stand_at(self, corner: QPoint) -> None:
        self.move(corner)
        self.show()
        self.raise_()

    def leave(self) -> None:
        """Delete the card and its shortcut."""
        self._shortcut.setEnabled(False)
        self.hide()
        for part in (self._shortcut, self):
            part.deleteLater()

    def paintEvent(self, event: QPaintEvent) -> None:
        with QPainter(self) as painter:
            painter.setRenderHint(QPainter.RenderHint.Antialiasing)
            painter.setPen(QPen(self._context.colour(Role.PRIMARY), 1.2))
            painter.setBrush(self._context.colour(Role.PANEL))
            painter.drawRoundedRect(QRectF(self.rect()).adjusted(1, 1, -1, -1), _RADIUS, _RADIUS)

    def _press(self) -> None:
        if self.button.isEnabled():
            self.button.click()
