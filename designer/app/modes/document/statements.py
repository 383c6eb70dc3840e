"""The architect's statements for the summary: the recommendation's reason, and whether to give a budget."""

from PySide6.QtWidgets import QCheckBox, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column
from designer.app.modes.document.text_area import TextArea
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.parts import named, plain_label
from designer.base.texts import msg
from designer.editing.commands.authoring import ExplainRecommendation
from designer.editing.commands.properties import SetDocumentDetail
from designer.model.labels.field_labels import field_label
from designer.model.project import Project

_REASON = "recommendation_reason"
_BUDGET = "indicative_budget"


class Statements(QWidget):
    """The reason is committed when its field is left."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._label = plain_label(context, field_label(_REASON))
        self.reason = named(TextArea(), f"document:{_REASON}", self._label.text())
        TextLimit(self.reason, context, Project, _REASON)
        self.reason.setStyleSheet("QPlainTextEdit { min-height: 52px; max-height: 52px; }")
        self.reason.left.connect(self._commit)
        self.reason.textChanged.connect(self._record_draft)
        self.budget = QCheckBox(context.text(field_label(_BUDGET)))
        self.budget.setObjectName(f"document:{_BUDGET}")
        self.budget.setToolTip(context.text(msg("Give the estimated cost as a range in the documents and the slides")))
        self.budget.clicked.connect(self._store_budget)
        self.setLayout(column(self._label, self.reason, self.budget, spacing=6))
        controller.open_field.wanted.connect(self._commit)
        controller.document_changed.connect(self._load)
        controller.document_opened.connect(self._load)
        self._load()

    def _edit(self) -> ExplainRecommendation | None:
        is_typed = self.reason.document().isModified()
        differs = self.reason.text() != self._controller.project.recommendation_reason
        return ExplainRecommendation(self.reason.text()) if is_typed and differs else None

    def _record_draft(self) -> None:
        self._controller.open_field.hold(self._edit())

    def _commit(self) -> None:
        if edit := self._edit():
            self._controller.run(edit)
            self._controller.break_merging()

    def _store_budget(self, is_ticked: bool) -> None:
        self._commit()
        self._controller.run(SetDocumentDetail(_BUDGET, is_ticked))
        self._controller.break_merging()

    def _load(self) -> None:
        project = self._controller.project
        self.budget.setChecked(project.document.indicative_budget)
        self.reason.show_text(project.recommendation_reason)
        for part in (self._label, self.reason):
            part.setVisible(project.recommended is not None)
