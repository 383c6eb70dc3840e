"""Text editors that commit on Enter, on focus loss or after a debounced pause in typing."""

from PySide6.QtCore import QEvent, Qt, QTimer, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent, QKeySequence, QResizeEvent
from PySide6.QtWidgets import QLineEdit, QPlainTextEdit, QSizePolicy

from designer.app.widgets.parts import restyle

_PAUSE_MS = 350
_LEAST_AREA_HEIGHT = 120


class CommitLine(QLineEdit):
    """A line edit with live commits.

    Emits ``wanted`` on Enter or focus loss, ``tried`` after a pause in typing, ``given_up`` on Esc and ``gone`` when
    the edit has ended.
    """

    wanted = Signal(str)
    tried = Signal(str)
    abandoned = Signal()
    gone = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._before = ""
        self._is_dirty = False
        self._timer = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._timer.timeout.connect(self._emit_tried)
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self.setMinimumWidth(60)
        self.textEdited.connect(self._mark_dirty)

    def show_text(self, text: str, *, dim: bool = False) -> None:
        """Show the document's value, unless the user is typing."""
        if self._is_dirty:
            return
        self._before = text
        if self.text() != text:
            self.setText(text)
            self.setCursorPosition(0)
        if self.toolTip() != text:
            self.setToolTip(text)
        if self.property("dim") != dim:
            restyle(self, "dim", dim)

    @property
    def is_being_typed(self) -> bool:
        """Whether the field holds uncommitted text."""
        return self._is_dirty

    @property
    def shown_text(self) -> str:
        """The text from before the typing began."""
        return self._before

    def abandon(self) -> None:
        """Discard the pending edit."""
        self._timer.stop()
        self._is_dirty = False

    def event(self, event: QEvent) -> bool:
        """Leave undo and redo to the document unless something has been typed here."""
        if event.type() is QEvent.Type.ShortcutOverride and isinstance(event, QKeyEvent) and not self._is_dirty:
            undoes = event.matches(QKeySequence.StandardKey.Undo) or event.matches(QKeySequence.StandardKey.Redo)
            if undoes:
                event.ignore()
                return True
        return super().event(event)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        """Commit on Enter; on Escape restore the previous text, also after rejected input."""
        if event.key() == Qt.Key.Key_Escape and (self._is_dirty or self.text() != self._before):
            self._timer.stop()
            self._is_dirty = False
            self.setText(self._before)
            self.abandoned.emit()
            return
        if event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}:
            self.finish()
            self.selectAll()
            return
        super().keyPressEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Commit on focus loss, except to a popup or another window."""
        super().focusOutEvent(event)
        if event.reason() not in {Qt.FocusReason.PopupFocusReason, Qt.FocusReason.ActiveWindowFocusReason}:
            self.finish()

    def _mark_dirty(self) -> None:
        self._is_dirty = True
        self._timer.start()

    def _emit_tried(self) -> None:
        if self._is_dirty:
            self.tried.emit(self.text())

    def commit_pending(self) -> None:
        """Emit a pending ``tried`` now; keep the text and cursor position."""
        if self._timer.isActive():
            self._timer.stop()
            self._emit_tried()

    def finish(self) -> None:
        """Commit what has been typed, as Enter does."""
        self.commit_pending()  # rolls back a committed prefix if the full text is invalid
        if self._is_dirty:
            self._is_dirty = False
            self.wanted.emit(self.text())
            self.gone.emit()


class CommitArea(QPlainTextEdit):
    """A multi-line editor that commits during typing and on focus loss."""

    wanted = Signal(str)
    gone = Signal()

    def __init__(self) -> None:
        super().__init__()
        self._is_updating = False
        self._timer = QTimer(self, singleShot=True, interval=_PAUSE_MS)
        self._timer.timeout.connect(self._commit)
        self.setTabChangesFocus(True)
        self.textChanged.connect(self._mark_dirty)

    def show_text(self, text: str) -> None:
        """Show the document's value without triggering a commit."""
        if text != self.toPlainText():
            self._is_updating = True
            self.setPlainText(text)
            self._is_updating = False

    def focusOutEvent(self, event: QFocusEvent) -> None:
        super().focusOutEvent(event)
        self.commit_pending()
        self.gone.emit()

    def commit_pending(self) -> None:
        """Commit pending text now."""
        if self._timer.isActive():
            self._commit()

    def _mark_dirty(self) -> None:
        if not self._is_updating and not self._timer.isActive():  # throttle, not debounce: typing may never pause
            self._timer.start()

    def _commit(self) -> None:
        self._timer.stop()
        self.wanted.emit(self.toPlainText())


class GrowingArea(CommitArea):
    """A multi-line editor that is as high as its text, so that only the form round it scrolls."""

    def __init__(self) -> None:
        super().__init__()
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.textChanged.connect(self._fit_text)
        self._fit_text()

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self._fit_text()

    def _fit_text(self) -> None:
        document = self.document()
        blocks = map(document.findBlockByNumber, range(document.blockCount()))
        text_height = sum(self.blockBoundingRect(block).height() for block in blocks)
        spare = 2 * self.fontMetrics().lineSpacing()  # for the frame and the margins
        self.setFixedHeight(max(_LEAST_AREA_HEIGHT, round(text_height) + spare))
