"""Inline editor for the text of a note."""

from PySide6.QtCore import QPoint, QRect, Qt, Signal
from PySide6.QtGui import QFocusEvent, QKeyEvent
from PySide6.QtWidgets import QPlainTextEdit, QWidget

from designer.drawing.graphics.geometry import Rect
from designer.drawing.graphics.lettering import Lettering
from designer.drawing.symbols.note import note_height
from designer.editing.commands.elements import RenameElement
from designer.editing.commands.placement import ResizeNote
from designer.editing.layout import bounds
from designer.editing.undo.command import Command
from designer.editing.undo.macro import MacroCommand
from designer.model.design import Design
from designer.model.note import Note
from designer.model.project import Project

_STEP = 8
_MIN_WIDTH, _MIN_HEIGHT = 180, 84


def note_text_command(project: Project, design: Design, note: Note, text: str, *, lettering: Lettering) -> Command:
    """Return a command that sets a note's text and, unless the note is locked, enlarges it to fit."""
    typing = RenameElement(design.id, note.id, text)
    box = bounds.boxes(design)[note.id]
    needed = -(-round(note_height(text, box.width, lettering)) // _STEP) * _STEP
    if needed <= box.height or bounds.is_locked(design, note.id):
        return typing
    growing = ResizeNote(design.id, note.id, box.x, box.y, box.width, needed)
    return MacroCommand((typing, growing), typing.label(project))


class NoteEditor(QPlainTextEdit):
    """Enter inserts a new line; Escape, Ctrl+Enter and focus loss all commit the text.

    With ``escape_cancels``, Escape keeps the old text, which a stray key may have replaced.
    """

    done = Signal(str, str)
    abandoned = Signal()

    def __init__(self, parent: QWidget, text: str, element_id: str, *, escape_cancels: bool = False) -> None:
        super().__init__(parent)
        self.setObjectName("note-editor")
        self.setPlainText(text)
        self.setTabChangesFocus(True)
        self.selectAll()
        self._element_id = element_id
        self._escape_cancels = escape_cancels

    @property
    def entry(self) -> tuple[str, str]:
        """The note's id and the current text."""
        return self._element_id, self.toPlainText().rstrip()

    def reposition(self, corner: QPoint, box: Rect, scale: float) -> None:
        """Position the editor over the note, with a minimum size and inside the view."""
        width, height = round(box.width * scale), round(box.height * scale)
        width, height = max(_MIN_WIDTH, width), max(_MIN_HEIGHT, height)
        parent = self.parentWidget()
        area = parent.rect() if parent is not None else QRect(corner.x(), corner.y(), width, height)
        x = max(0, min(corner.x(), area.width() - width))
        y = max(0, min(corner.y(), area.height() - height))
        self.setGeometry(QRect(x, y, width, height))

    def keyPressEvent(self, event: QKeyEvent) -> None:
        is_enter = event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}
        ends = is_enter and event.modifiers() & Qt.KeyboardModifier.ControlModifier
        if event.key() == Qt.Key.Key_Escape and self._escape_cancels:
            self.abandoned.emit()
        elif ends or event.key() == Qt.Key.Key_Escape:
            self._finish()
        else:
            super().keyPressEvent(event)

    def focusOutEvent(self, event: QFocusEvent) -> None:
        """Commit on focus loss, except to the editor's own context menu."""
        super().focusOutEvent(event)
        if event.reason() is not Qt.FocusReason.PopupFocusReason:
            self._finish()

    def _finish(self) -> None:
        self.done.emit(*self.entry)
