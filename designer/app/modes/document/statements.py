"""The architect's statements for the summary: the need, the decision, the recommendation's reason and the budget."""

from PySide6.QtWidgets import QCheckBox, QLabel, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, extend
from designer.app.modes.document.text_area import TextArea
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.parts import plain_label
from designer.base.texts import msg
from designer.editing.commands.authoring import ExplainRecommendation
from designer.editing.commands.properties import SetDocumentDetail
from designer.editing.undo.command import Command
from designer.help.field_labels import field_label
from designer.model.project import Project
from designer.model.project_data.register import DocumentDetails

_REASON = "recommendation_reason"
_BUDGET = "indicative_budget"


class Statements(QWidget):
    """Each text is committed when its field is left."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self.areas: dict[str, TextArea] = {}
        self._labels: dict[str, QLabel] = {}
        layout = column(spacing=6)
        self.setLayout(layout)
        for name, height in (("summary", 88), ("decision_asked", 52), (_REASON, 52)):
            self._labels[name] = plain_label(context, field_label(name))
            self.areas[name] = area = TextArea()
            TextLimit(area, context, Project if name == _REASON else DocumentDetails, name)
            area.setObjectName(f"document:{name}")
            area.setAccessibleName(self._labels[name].text())
            area.setStyleSheet(f"QPlainTextEdit {{ min-height: {height}px; max-height: {height}px; }}")
            area.left.connect(self._commit)
            area.textChanged.connect(self._record_draft)
            extend(layout, self._labels[name], area)
        self.budget = QCheckBox(context.text(field_label(_BUDGET)))
        self.budget.setObjectName(f"document:{_BUDGET}")
        self.budget.setToolTip(context.text(msg("Give the estimated cost as a range in the documents and the slides")))
        self.budget.clicked.connect(self._store_budget)
        layout.addWidget(self.budget)
        controller.open_field.wanted.connect(self._commit)
        controller.document_changed.connect(self._load)
        controller.document_opened.connect(self._load)
        self._load()

    def _stored(self, name: str) -> str:
        project = self._controller.project
        return str(getattr(project if name == _REASON else project.document, name))

    def _edits(self) -> list[Command]:
        return [
            ExplainRecommendation(area.text()) if name == _REASON else SetDocumentDetail(name, area.text())
            for name, area in self.areas.items()
            if area.document().isModified() and area.text() != self._stored(name)
        ]

    def _record_draft(self) -> None:
        self._controller.open_field.hold(next(iter(self._edits()), None))

    def _commit(self) -> None:
        for edit in self._edits():
            self._controller.run(edit)
            self._controller.break_merging()

    def _store_budget(self, is_ticked: bool) -> None:
        self._commit()
        self._controller.run(SetDocumentDetail(_BUDGET, is_ticked))
        self._controller.break_merging()

    def _load(self) -> None:
        self.budget.setChecked(self._controller.project.document.indicative_budget)
        for name, area in self.areas.items():
            area.show_text(self._stored(name))
        for part in (self._labels[_REASON], self.areas[_REASON]):
            part.setVisible(self._controller.project.recommended is not None)
