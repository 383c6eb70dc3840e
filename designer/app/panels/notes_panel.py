"""The Notes panel: the variant's description and its canvas notes."""

from functools import partial

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QListWidget, QListWidgetItem, QWidget

from designer.app.commands.actions import ActionSet
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import LEFT, aligned, column, grows
from designer.app.panels.fields.commit_fields import CommitArea
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.parts import PADDING, named, plain_label, push_button, section_head
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.editing.commands.variants import DescribeDesign
from designer.model.design import Design

_ID = Qt.ItemDataRole.UserRole


class NotesPanel(QWidget):
    """Edits the description; a click on a note selects it."""

    def __init__(
        self, controller: DocumentController, context: AppContext, actions: ActionSet, parent: QWidget | None = None
    ) -> None:
        super().__init__(parent)
        self._controller = controller
        self.description = named(CommitArea(), "description", context.text(msg("Variant description")))
        TextLimit(self.description, context, Design, "description")
        hint = msg("Describe the purpose of this variant and the reasons for its design.")
        self.description.setPlaceholderText(context.text(hint))
        self.notes = named(QListWidget(), "notes-list", context.text(msg("Notes on the canvas")))
        self.notes.setWordWrap(True)
        self._none = plain_label(
            context, msg("No notes yet. Add one to annotate the diagram."), role=Role.DIM, wrap=True
        )
        self._none.setAlignment(Qt.AlignmentFlag.AlignTop | Qt.AlignmentFlag.AlignLeft)
        self._add = push_button(context, msg("Add a note"), partial(actions.trigger, "insert.note"))
        description = (section_head(context, msg("Variant description")), grows(self.description, 2))
        notes = (section_head(context, msg("Notes on the canvas")), grows(self.notes, 3), grows(self._none, 3))
        self.setLayout(column(*description, *notes, aligned(self._add, LEFT), margins=PADDING, spacing=6))
        self.description.wanted.connect(self._commit)
        controller.open_field.wanted.connect(self.description.commit_pending)
        self.notes.itemClicked.connect(self._select)
        for signal in (controller.document_changed, controller.document_opened, controller.design_shown):
            signal.connect(self.refresh)
        self.refresh()

    def refresh(self) -> None:
        design = self._controller.design
        text = "" if design is None else design.description
        self.setEnabled(design is not None)
        self.description.show_text(text)
        self.notes.clear()
        for note in () if design is None else design.notes:
            item = QListWidgetItem(note.text)
            item.setData(_ID, note.id)
            self.notes.addItem(item)
        self.notes.setVisible(self.notes.count() > 0)
        self._none.setVisible(self.notes.count() == 0)

    def _commit(self, text: str) -> None:
        design = self._controller.design
        if design is not None and text != design.description:
            self._controller.run(DescribeDesign(design.id, text), self)

    def _select(self, item: QListWidgetItem) -> None:
        self._controller.select((str(item.data(_ID)),))
