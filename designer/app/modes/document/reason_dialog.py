"""Asks why the architect recommends a variant that the figures do not favour."""

from PySide6.QtWidgets import QSizePolicy, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.modes.document.text_area import TextArea
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.dialog import Dialog
from designer.app.widgets.parts import plain_label, push_button
from designer.base.texts import msg
from designer.editing.commands.authoring import ExplainRecommendation
from designer.model.labels.field_labels import field_label
from designer.model.project import Project


class ReasonDialog(Dialog):
    """``chosen`` and ``favoured`` are the labels of the recommended and of the top-ranked variant."""

    def __init__(
        self, controller: DocumentController, context: AppContext, *, chosen: str, favoured: str, parent: QWidget
    ) -> None:
        super().__init__(parent, "reason", context.text(field_label("recommendation_reason")), size=(520, 260))
        self._controller = controller
        question = msg(
            "{favoured} ranks first. Why do you recommend {chosen}? The document prints your reason.",
            favoured=favoured,
            chosen=chosen,
        )
        self.area = TextArea()
        self.area.setAccessibleName(self.windowTitle())
        TextLimit(self.area, context, Project, "recommendation_reason")
        self.ok = push_button(context, msg("OK"), self._apply, accent=True)
        later = push_button(context, msg("Later"), self.reject)
        lead = plain_label(context, question, wrap=True)
        lead.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Maximum)
        self.lay_out(lead, self.area, acting=(), ending=(self.ok, later))
        self.ok.setDefault(True)
        controller.document_opened.connect(self.reject)

    def _apply(self) -> None:
        self._controller.run(ExplainRecommendation(self.area.text().strip()))
        self.accept()
