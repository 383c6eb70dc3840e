"""The guided tour: advances automatically when the user completes a step, or performs the step on request."""

from PySide6.QtCore import QEvent, QObject, Qt, QTimer, Signal
from PySide6.QtGui import QKeyEvent
from PySide6.QtWidgets import QApplication, QMainWindow

from designer.app.services.announcements import announce
from designer.app.services.context import AppContext
from designer.app.tour.card import Ring, TourCard
from designer.app.tour.stage import TourStage
from designer.app.tour.steps import STEPS
from designer.base.texts import msg

_POLL_MS = 100
_TICK_MS = 700
"""How long a completed step shows its tick."""


class Tour(QObject):
    """Polls the window for progress. It edits only the sample, and only when asked to."""

    ended = Signal()
    """The card is gone, and focus must be restored."""

    def __init__(self, context: AppContext, stage: TourStage, window: QMainWindow) -> None:
        super().__init__(window)
        self._context = context
        self._stage = stage
        self._window = window
        self._card: TourCard | None = None
        self._ring: Ring | None = None
        self._index = 0
        self._is_ticked = False
        self._timer = QTimer(self, interval=_POLL_MS)
        self._timer.timeout.connect(self.look)
        self._next = QTimer(self, singleShot=True, interval=_TICK_MS)
        self._next.timeout.connect(self._advance)

    @property
    def step(self) -> int | None:
        """The zero-based index of the current step; None while the tour is not running."""
        return None if self._card is None else self._index

    def begin(self, at: int = 0) -> None:
        """Start at the given step. After this, the tour is no longer offered at startup."""
        self._context.preferences.knows_tour = True
        if self._card is None:
            self._card, self._ring = TourCard(self._context, self._window), Ring(self._context, self._window)
            self._stage.show_above_page(self._card)
            self._card.next_asked.connect(self._perform_step)
            self._card.end_asked.connect(self.end)
            QApplication.instance().installEventFilter(self)  # type: ignore[union-attr]  # a window has an application
            self._timer.start()
        self._show(at)

    def end(self) -> None:
        """End the tour, leaving the window as it is."""
        self._timer.stop()
        self._next.stop()
        QApplication.instance().removeEventFilter(self)  # type: ignore[union-attr]  # as above
        card, self._card = self._card, None
        ring, self._ring = self._ring, None
        if card is not None and ring is not None:
            card.leave()
            ring.hide()
            ring.deleteLater()
            self.ended.emit()

    def look(self) -> None:
        """Track the step's target and check whether the step is complete."""
        if self._card is None or self._ring is None:
            return
        if self._stage.is_open() and not self._stage.shows_sample():  # the user has opened something else
            self.end()
            return
        step = STEPS[self._index]
        self._ring.surround(self._stage.area_of(step.target) if step.target else None, done=self._is_ticked)
        self._card.button.setEnabled(not self._is_ticked and not self._stage.is_playing())
        if self._is_ticked or step.is_done is None or self._stage.is_held() or self._stage.is_editing():
            return
        if step.is_done(self._stage):
            self._is_ticked = True
            self._card.show_done(done=True)
            self._card.button.setEnabled(False)
            self._next.start()

    def eventFilter(self, watched: QObject, event: QEvent) -> bool:
        """Escape ends the tour, unless it is needed for a menu, a dialog, a drag or the canvas."""
        if (
            event.type() is QEvent.Type.KeyPress
            and isinstance(event, QKeyEvent)
            and event.key() == Qt.Key.Key_Escape
            and QApplication.activePopupWidget() is None
            and QApplication.activeModalWidget() is None
            and not self._stage.is_held()
            and not self._stage.is_editing()
        ):
            self.end()
            return True
        return False

    def _show(self, at: int) -> None:
        """Show the first incomplete step from index ``at``."""
        while at < len(STEPS) and (done := STEPS[at].is_done) is not None and done(self._stage):
            at += 1
        if self._card is None or at >= len(STEPS) or (at and not self._stage.shows_sample()):
            self.end()
            return
        self._index, self._is_ticked = at, False
        step = STEPS[at]
        if step.mode is not None:
            self._stage.show_mode(step.mode)
        if step.prepare is not None:
            step.prepare(self._stage)
        self._card.set_text(msg("{step} of {n}", step=at + 1, n=len(STEPS)), step.title, step.text, step.button)
        announce(self._window, self._card.accessibleName())
        self.look()
        if not self._stage.is_open():
            self._card.button.setFocus(Qt.FocusReason.OtherFocusReason)

    def _advance(self) -> None:
        self._show(self._index + 1)

    def _perform_step(self) -> None:
        """Perform the step for the user, or advance if there is nothing to do."""
        step = STEPS[self._index]
        if step.help is None:
            self._advance()
        else:
            step.help(self._stage)
            self.look()
