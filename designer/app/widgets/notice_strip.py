"""The notification bar: a message with optional action buttons.

A transient notice is one line in the free part of the status bar, so that it neither covers the page nor shifts the
layout. A text that is too long for that line is elided, and "Show all" gives it a row of its own below the page.

A persistent ("standing") notice has that row from the start. So has a long error, which must be read whole, and any
notice whose buttons leave no room for its text.
"""

from PySide6.QtCore import QEvent, QObject, QPoint, Qt, QTimer, Signal
from PySide6.QtGui import QShowEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QLabel, QPushButton, QSizePolicy, QWidget

from designer.app.layouts import grows, row
from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import icon_button, push_button, restyle, show_or_hide, styled_label
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role

_TIMEOUT_MS = 8000
_HEIGHT = 25
_LEFT_MARGIN, _RIGHT_MARGIN, _SPACING = 12, 6, 8
_SHORTEST_LINE = 280
"""An elided text needs this many pixels to say anything."""
_PLACEMENT_EVENTS = frozenset({QEvent.Type.Show, QEvent.Type.Hide, QEvent.Type.Move, QEvent.Type.Resize})
_LOOKS = {
    NoticeSeverity.DONE: ("circle-check", Role.ONLINE),
    NoticeSeverity.INFO: ("info-circle", Role.PRIMARY),
    NoticeSeverity.WARNING: ("alert-triangle", Role.PENDING),
    NoticeSeverity.ERROR: ("alert-octagon", Role.FAILED),
}


class NoticeStrip(QFrame):
    """Shows the latest notice. Errors, questions and persistent notices stay until closed; the rest time out."""

    # Not a timer: a window that is being destroyed still sends events after Python has cleared this instance.
    _room_changed = Signal()

    def __init__(self, context: AppContext, window: QWidget, column: QBoxLayout, room: QWidget) -> None:
        """A notice with its own row is appended to ``column``; any other covers ``room``, a part of the status bar."""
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
        self._is_expanded = False
        self._icon = QLabel()
        self._line = ElidedLabel()
        self._text = styled_label(wrap=True)
        self._text.setSizePolicy(QSizePolicy.Policy.Expanding, QSizePolicy.Policy.Preferred)
        self._text.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self._action, self._other, self._third = QPushButton(), QPushButton(), QPushButton()
        self.undo = QPushButton()
        self._buttons = self._action, self._other, self._third, self.undo
        for button in self._buttons:
            button.setProperty("kind", "link")
            button.clicked.connect(self._run_action)
        self.show_all = push_button(context, msg("Show all"), self._expand)
        self.show_all.setProperty("kind", "link")
        self._close = icon_button(context, "x", msg("Close message"), self._dismiss)
        texts = grows(self._line), grows(self._text)
        self._row = row(self._icon, *texts, *self._buttons, self.show_all, self._close, spacing=_SPACING)
        self.setLayout(self._row)
        self._leave = QTimer(self, singleShot=True, interval=_TIMEOUT_MS)
        self._leave.timeout.connect(self._dismiss)
        # QTimer.singleShot would keep the window in memory if that is deleted before the timer fires.
        self._recheck = QTimer(self, singleShot=True, interval=0)
        self._recheck.timeout.connect(self.prune_persistent)
        self._room_changed.connect(self._follow_room, Qt.ConnectionType.QueuedConnection)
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
        self._line.setText(" ".join(self._text.text().splitlines()))
        offers = (
            (self._action, notice.action_text),
            (self._other, notice.other_text),
            (self._third, notice.third_text),
            (self.undo, None if notice.undo is None else msg("Undo")),
        )
        for button, text in offers:
            show_or_hide(button, self._context.text(text or ""))
        self.setProperty("tone", notice.severity.value)
        self._is_expanded = notice.stands
        self._place()
        announce(self, self._text.text())
        asks = notice.other_text is not None
        is_long = notice.is_long or not self.show_all.isHidden()
        if asks or is_long or notice.stands or notice.severity is NoticeSeverity.ERROR:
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
        self._room_changed.emit()
        self._recheck.start()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Follow the room once the window has laid it out."""
        if event.type() in _PLACEMENT_EVENTS and not self.isHidden():
            self._room_changed.emit()
        return super().eventFilter(watched, event)

    def _follow_room(self) -> None:
        if not self.isHidden():
            self._place()

    def _place(self) -> None:
        """Show the notice in the status bar, or else in its own row."""
        assert self._notice is not None
        free_width = self._width_for_text()
        is_cut = self._line.fontMetrics().horizontalAdvance(self._line.text()) >= free_width
        has_room_for_start = free_width - self.show_all.sizeHint().width() >= _SHORTEST_LINE
        can_be_cut = has_room_for_start and not self._notice.outlasts_changes
        has_own_row = self._is_expanded or (is_cut and not can_be_cut)

        self._text.setVisible(has_own_row)
        self._line.setVisible(not has_own_row)
        self.show_all.setVisible(is_cut and not has_own_row)
        margin = 4 if has_own_row else 0
        self._row.setContentsMargins(_LEFT_MARGIN, margin, _RIGHT_MARGIN, margin)
        restyle(self, "stands", has_own_row)
        if has_own_row:
            self._move_below_page()
        else:
            self._move_to_status_bar()
        self.show()
        self.raise_()

    def _width_for_text(self) -> int:
        """Return what the icon and the buttons leave of the room."""
        if not self._room.isVisibleTo(self._window):
            return 0
        offers = [button for button in self._buttons if button.text()]
        taken = sum(part.sizeHint().width() + _SPACING for part in (self._icon, *offers, self._close))
        return self._room.width() - _LEFT_MARGIN - _RIGHT_MARGIN - taken

    def _move_below_page(self) -> None:
        if self._column.indexOf(self) < 0:
            self._column.addWidget(self)

    def _move_to_status_bar(self) -> None:
        if self._column.indexOf(self) >= 0:
            self._column.removeWidget(self)
            self.setParent(self._window)
        left = self._room.mapTo(self._window, QPoint()).x()
        self.setGeometry(left, self._window.height() - _HEIGHT, self._room.width(), _HEIGHT)

    def _expand(self) -> None:
        self._is_expanded = True
        self._leave.stop()
        self._place()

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
        offers = ((self._other, notice.other), (self._third, notice.third), (self.undo, notice.undo))
        act = next((action for button, action in offers if button is self.sender()), notice.action)
        # A notice with a condition stays until that clears, as its action may be cancelled.
        if notice.holds is None or act is None:
            self._dismiss()
        if act is not None:
            act()
