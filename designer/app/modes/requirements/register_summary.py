"""The line of the Requirements page that counts the document's requirements, risks and decisions, and opens them."""

from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import grows, row
from designer.app.modes.requirements.fact_editor import LABEL_WIDTH
from designer.app.modes.requirements.registers_dialog import REGISTER_NAMES, RegistersDialog
from designer.app.services.context import AppContext
from designer.app.widgets.parts import named, push_button, styled_label
from designer.base.texts import msg
from designer.editing.requirements.imported_assumptions import entries_in_use
from designer.model.project import Project


class RegisterSummary(QWidget):
    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        title = styled_label(context.text(msg("Requirements and risks")), role="dim", wrap=True)
        title.setFixedWidth(LABEL_WIDTH)
        self.text = styled_label(wrap=True)
        self.button = named(push_button(context, msg("Edit…"), self.edit), "fact:registers", title.text())
        self.setLayout(row(title, grows(self.text), self.button, spacing=2))
        self.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Preferred)

    def show_project(self, project: Project) -> None:
        text = self._context.text
        entries = entries_in_use(project)
        counts = []
        for kind, name in REGISTER_NAMES.items():
            if count := sum(entry.kind is kind for entry in entries):
                counts.append(f"{text(name)} {self._context.translator.number(count)}")
        empty = msg("none: add requirements, assumptions, risks and decisions in your own words")
        self.text.setText(" · ".join(counts) or text(empty))
        self.button.setAccessibleDescription(self.text.text())

    def edit(self) -> None:
        RegistersDialog(self._controller, self._context, self.window()).open_once()
