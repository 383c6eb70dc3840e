"""Inline editing of names and notes on the canvas; focus returns to the previous widget afterwards."""

from PySide6.QtCore import QObject, QRect, Qt, Signal
from PySide6.QtWidgets import QApplication, QLineEdit, QWidget
from shiboken6 import isValid

from designer.app.canvas.canvas_view import CanvasView
from designer.app.canvas.edit_ending import EditEnding
from designer.app.canvas.note_editor import NoteEditor, note_text_command
from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.base.texts import msg, msg_in
from designer.drawing.clicked_part import name_rect, title_rect
from designer.drawing.graphics.geometry import Rect, point_along
from designer.drawing.graphics.scene import SceneItem
from designer.editing.commands.elements import RenameElement
from designer.editing.undo.command import Command
from designer.model.note import Note
from designer.model.workload import VirtualMachine

_NAME_WIDTH, _WIDEST, _HEIGHT = 150, 320, 28
_TEXT_INSET = 10
"""How far the editor's text stands from its left edge, in pixels."""


class InlineEditing(QObject):
    """Opens one inline editor at a time over the canvas."""

    edited = Signal(object)
    """The :class:`Command` that applies the entered text; not emitted if the text is unchanged."""

    def __init__(self, view: CanvasView, controller: DocumentController, context: AppContext) -> None:
        super().__init__(view)
        self._view = view
        self._controller = controller
        self._context = context
        self._field: NameEditor | NoteEditor | None = None
        self._previous_focus: QWidget | None = None

    def commit_pending(self) -> None:
        """Commit the text so far but keep the editor open."""
        if self._field is not None:
            self._submit(*self._field.entry)

    def begin(self, element_id: str, *, typed: str = "") -> bool:
        """Open an editor on the element's symbol; return False if it has no symbol, or neither name nor text.

        The ``typed`` text replaces the old one. So that it is not lost, its editor opens even without a symbol.
        """
        design, scene = self._controller.design, self._view.canvas.value
        element = None if design is None else design.find(element_id)
        item = scene.symbol_of(element_id)
        if item is None and isinstance(element, VirtualMachine):  # its node only counts its VMs
            item = scene.by_key.get(f"{element.node}:more")
        if design is None or not (item or typed) or not (isinstance(element, Note) or hasattr(element, "name")):
            return False
        if isinstance(element, Note):
            self._begin_note(element, item, typed)
        else:
            self._begin_name(element_id, item, design.name_of(element_id), typed)
        return True

    def _begin_note(self, note: Note, item: SceneItem | None, typed: str) -> None:
        self.close()
        editor = NoteEditor(self._view.viewport(), note.text, note.id, escape_cancels=bool(typed))
        TextLimit(editor, self._context, Note, "text")
        box = Rect(*self._view.middle(), 0, 0) if item is None else item.bounds
        editor.reposition(self._view.mapFromScene(box.x, box.y), box, self._view.current_scale)
        self._open(editor)
        if typed:
            editor.insertPlainText(typed)

    def _begin_name(self, element_id: str, item: SceneItem | None, name: str, typed: str) -> None:
        """Open a name editor that covers the old name. If that is out of sight, it opens in the middle of the view."""
        self.close()
        editor = NameEditor(self._view.viewport(), name, element_id)
        visible = self._view.viewport().rect()
        geometry = QRect(0, 0, _NAME_WIDTH, _HEIGHT) if item is None else self._name_geometry(item, name)
        if item is None or not visible.intersects(geometry):
            geometry.moveCenter(visible.center())
        editor.setGeometry(geometry)
        editor.setPlaceholderText("" if name else self._context.text(msg_in("arrow", "Label")))
        self._open(editor)
        if typed:
            editor.insert(typed)

    def _name_geometry(self, item: SceneItem, name: str) -> QRect:
        """Return the editor's place: on a link's label or middle, on a symbol's name, or else at its top."""
        box = item.outline.bounds()
        if item.is_line:
            label = self._view.canvas.value.by_key.get(f"{item.key}:label")
            middle = point_along(item.outline.flattened()[0], 0.5)
            covered = self._on_screen(label.outline.bounds() if label else Rect(*middle, 0, 0))
        elif (text := name_rect(item, name) or title_rect(item)) is not None:
            width = max(text.width, min(box.right - text.x, _WIDEST))
            covered = self._on_screen(Rect(text.x, text.y, width, text.height)).adjusted(-_TEXT_INSET, -2, 0, 2)
        else:
            covered = self._on_screen(Rect(box.x, box.y, min(box.width, _WIDEST), 0))
        geometry = QRect(0, 0, max(covered.width(), _NAME_WIDTH), max(covered.height(), _HEIGHT))
        geometry.moveCenter(covered.center())
        if not item.is_line:
            geometry.moveLeft(covered.left())
        return geometry

    def _on_screen(self, rect: Rect) -> QRect:
        return QRect(self._view.mapFromScene(rect.x, rect.y), self._view.mapFromScene(rect.right, rect.bottom))

    def close(self) -> None:
        """Close the editor and discard uncommitted text."""
        field, self._field = self._field, None
        if field is not None:
            field.blockSignals(True)
            if field.hasFocus():
                former = self._previous_focus
                is_there = former is not None and isValid(former) and former.isVisible()
                (former if former is not None and is_there else self._view).setFocus(Qt.FocusReason.OtherFocusReason)
            field.hide()
            field.deleteLater()
            self._controller.open_field.hold(None)

    def _open(self, field: NameEditor | NoteEditor) -> None:
        self._field, self._previous_focus = field, QApplication.focusWidget()
        field.setAccessibleName(self._context.text(msg("Text") if isinstance(field, NoteEditor) else msg("Name")))
        field.done.connect(self._commit)
        field.abandoned.connect(self.close)
        field.textChanged.connect(self._draft)
        field.show()
        field.setFocus(Qt.FocusReason.OtherFocusReason)

    def _draft(self) -> None:
        if self._field is not None:
            self._controller.open_field.hold(self._command(*self._field.entry))

    def _commit(self, element_id: str, text: str) -> None:
        self.close()
        self._submit(element_id, text)

    def _submit(self, element_id: str, text: str) -> None:
        if (command := self._command(element_id, text)) is not None:
            self.edited.emit(command)

    def _command(self, element_id: str, text: str) -> Command | None:
        """Return the command that sets the name or note text; None if it is unchanged."""
        design = self._controller.design
        element = None if design is None else design.find(element_id)
        before = element.text if isinstance(element, Note) else getattr(element, "name", "")
        if design is None or text == before:
            return None
        if isinstance(element, Note):
            return note_text_command(self._controller.project, design, element, text, lettering=self._context.lettering)
        return RenameElement(design.id, element_id, text)


class NameEditor(QLineEdit):
    done = Signal(str, str)
    abandoned = Signal()

    def __init__(self, parent: QWidget, name: str, element_id: str) -> None:
        super().__init__(name, parent)
        self.setObjectName("name-editor")
        self._element_id = element_id
        self.selectAll()
        ending = EditEnding(self)
        ending.finished.connect(self._finish)
        ending.abandoned.connect(self.abandoned)

    @property
    def entry(self) -> tuple[str, str]:
        """The element id and the current text."""
        return self._element_id, self.text()

    def _finish(self) -> None:
        self.done.emit(*self.entry)
