"""The notification bar: a message with optional action buttons.

A transient notice lies over the status bar, so that it neither covers the picture nor shifts the layout. A persistent
("standing") notice is laid out below the page.
"""

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QHideEvent, QShowEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QLabel, QPushButton, QSizePolicy, QWidget

from designer.app.layouts import FROM_STYLE, row
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import icon_button, restyle, show_or_hide, styled_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role

_TIMEOUT_MS = 8000
_NARROWEST, _HEIGHT = 480, 25
_PLACEMENT_EVENTS = frozenset({QEvent.Type.Show, QEvent.Type.Hide, QEvent.Type.Move, QEvent.Type.Resize})
_LOOKS = {
    NoticeSeverity.DONE: ("circle-check", Role.ONLINE),
    NoticeSeverity.INFO: ("info-circle", Role.PRIMARY),
    NoticeSeverity.WARNING: ("alert-triangle", Role.PENDING),
    NoticeSeverity.ERROR: ("alert-octagon", Role.FAILED),
}


class NoticeStrip(QFrame):
    """Shows the latest notice. Errors, questions and persistent notices stay until closed; the rest time out."""

    overhang_changed = Signal(int)
    """The height by which a transient notice of several lines reaches into the page."""

    def __init__(self, context: AppContext, window: QWidget, column: QBoxLayout, room: QWidget) -> None:
        """Persistent notices are appended to ``column``; transient ones cover ``room``, a part of the status bar."""
        super().__init__(window)
        self._window = window
        self._column = column
        self._room = room
        self.setObjectName("notice")
        self.setAttribute(Qt.WidgetAttribute.WA_StyledBackground)
        window.installEventFilter(self)
        room.installEventFilter(self)
        self._context = context
        self._notice: Notice | None = None
        self._persistent: tuple[Notice, ...] = ()
        self._icon = QLabel()
        self._text = styled_label(wrap=True)
        self._text.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self._text.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self._action, self._other, self._third = QPushButton(), QPushButton(), QPushButton()
        buttons = self._action, self._other, self._third
        for button in buttons:
            button.setProperty("kind", "link")
            button.clicked.connect(self._run_action)
        close = icon_button(context, "x", msg("Close message"), self._dismiss)
        self._row = row(self._icon, self._text, *buttons, close, margins=FROM_STYLE, spacing=8)
        self.setLayout(self._row)
        self._leave = QTimer(self, singleShot=True, interval=_TIMEOUT_MS)
        self._leave.timeout.connect(self._dismiss)
        # QTimer.singleShot would keep the window in memory if that is deleted before the timer fires.
        self._recheck = QTimer(self, singleShot=True, interval=0)
        self._recheck.timeout.connect(self.prune_persistent)
        self.hide()

    @property
    def notice(self) -> Notice | None:
        """The most recently shown notice."""
        return self._notice

    @property
    def persistent(self) -> tuple[Notice, ...]:
        """Persistent notices not yet closed, newest last; they are shown whenever no other notice is."""
        return self._persistent

    def show_notice(self, notice: Notice) -> None:
        """Show the notice in place of the current one."""
        self._notice = notice
        if notice.stands:
            self._persistent = (
                *(earlier for earlier in self._persistent if earlier.message.text != notice.message.text),
                notice,
            )
        name, role = _LOOKS[notice.severity]
        self._icon.setPixmap(self._context.icons.pixmap(name, role))
        sentences = [self._context.text(notice.message)]
        if notice.hint is not None:
            sentences.append(self._context.text(notice.hint))
        self._text.setText(" ".join(sentences))
        offers = (
            (self._action, notice.action_text),
            (self._other, notice.other_text),
            (self._third, notice.third_text),
        )
        for button, text in offers:
            show_or_hide(button, self._context.text(text or ""))
        self.setProperty("tone", notice.severity.value)
        restyle(self, "stands", notice.stands)
        self._column.removeWidget(self)
        if notice.stands:
            self._column.addWidget(self)
        else:
            self.setParent(self._window)
        margin = 4 if notice.stands else 0
        self._row.setContentsMargins(12, margin, 6, margin)
        self._reposition()
        self.show()
        self.raise_()
        announce(self, self._text.text())
        asks = notice.other_text is not None
        if asks or notice.is_long or notice.stands or notice.severity is NoticeSeverity.ERROR:
            self._leave.stop()
        else:
            self._leave.start()

    def dismiss_obsolete(self) -> None:
        """Dismiss a notice that an edit, or a switch of variant or mode, has made obsolete."""
        if self._notice is not None and not self._notice.outlasts_changes:
            self._dismiss()

    def prune_persistent(self) -> None:
        """Drop persistent notices whose condition no longer holds."""
        self._persistent = tuple(notice for notice in self._persistent if notice.holds is None or notice.holds())
        shown = self._notice
        if shown is not None and shown.stands and not self.isHidden() and shown not in self._persistent:
            self._show_persistent()

    def showEvent(self, event: QShowEvent) -> None:
        """Recheck persistent notices, which may have been resolved in another tab."""
        super().showEvent(event)
        self._reposition()
        self._recheck.start()

    def hideEvent(self, event: QHideEvent) -> None:
        super().hideEvent(event)
        self.overhang_changed.emit(0)

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Keep a transient notice in its room; the layout positions persistent ones."""
        if event.type() in _PLACEMENT_EVENTS and not self.isHidden():
            self._reposition()
        return super().eventFilter(watched, event)

    def _reposition(self) -> None:
        """Fill the room, or the window's width while the status bar is hidden; a long text grows upwards."""
        if self._column.indexOf(self) >= 0:
            self.overhang_changed.emit(0)
            return
        left, width = 0, self._window.width()
        if self._room.isVisible() and self._room.width() >= _NARROWEST:
            left, width = self._room.mapTo(self._window, QPoint()).x(), self._room.width()
        height = max(self.heightForWidth(width), _HEIGHT)
        self.setGeometry(left, self._window.height() - height, width, height)
        self.overhang_changed.emit(height - _HEIGHT)

    def _dismiss(self) -> None:
        """Dismiss the current notice and show the previous persistent one, if any."""
        self._leave.stop()
        self._persistent = tuple(notice for notice in self._persistent if notice is not self._notice)
        self._show_persistent()

    def _show_persistent(self) -> None:
        self.hide()
        self.prune_persistent()
        if self._persistent:
            self.show_notice(self._persistent[-1])

    def _run_action(self) -> None:
        notice = self._notice
        if notice is None:
            return
        offers = ((self._other, notice.other), (self._third, notice.third))
        act = next((action for button, action in offers if button is self.sender()), notice.action)
        # A notice with a condition stays until that clears, as its action may be cancelled.
        if notice.holds is None or act is None:
            self._dismiss()
        if act is not None:
            act()
