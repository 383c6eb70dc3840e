"""The card of a tour step and the highlight ring around its target. The card has its own row, and covers nothing."""

from PySide6.QtCore import QRect, QRectF, Qt, Signal
from PySide6.QtGui import QKeySequence, QPainter, QPaintEvent, QPen, QShortcut
from PySide6.QtWidgets import QFrame, QLabel, QWidget

from designer.app.layouts import grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import compact_label, icon_button, plain_label, push_button
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face, Role

_RING = 6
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


class TourCard(QFrame):
    """A row across the window with one button. Ctrl+Enter presses it wherever the focus is."""

    next_asked = Signal()
    end_asked = Signal()

    def __init__(self, context: AppContext, window: QWidget) -> None:
        super().__init__(window)
        self._context = context
        self.setObjectName("tourCard")
        self._place = plain_label(context, "", points=8.5, face=Face.SEMIBOLD, role=Role.PRIMARY)
        self._title = plain_label(context, "", points=11, face=Face.SEMIBOLD)
        self._text = compact_label(context)
        leave = icon_button(context, "x", msg("End the tour (Esc)"), self.end_asked)
        self._done = QLabel(pixmap=context.icons.pixmap("circle-check", Role.ONLINE))
        self._done.hide()
        self.button = push_button(context, msg("Next"), self.next_asked, accent=True)
        self.button.setAutoDefault(True)  # answers Enter
        keys = QKeySequence(_NEXT_KEYS).toString(QKeySequence.SequenceFormat.NativeText)
        keys_hint = plain_label(context, keys, points=8.5, role=Role.FAINT)
        words = self._place, self._title, grows(self._text)
        self.setLayout(row(*words, keys_hint, self._done, self.button, leave, margins=(16, 8, 8, 8), spacing=12))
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

    def show_done(self, *, done: bool) -> None:
        """Show or hide the completion tick."""
        self._done.setVisible(done)

    def leave(self) -> None:
        """Delete the card and its shortcut."""
        self._shortcut.setEnabled(False)
        self.hide()
        for part in (self._shortcut, self):
            part.deleteLater()

    def _press(self) -> None:
        if self.button.isEnabled():
            self.button.click()
