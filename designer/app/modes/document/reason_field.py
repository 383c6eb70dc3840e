"""The field for the architect's reason for the chosen variant, which Document and Compare both show."""

from functools import partial

from PySide6.QtWidgets import QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, row
from designer.app.modes.document.chosen_order import chosen_order
from designer.app.modes.document.document_job import suggest_reason
from designer.app.modes.document.text_area import TextArea
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.services.text_limit import TextLimit
from designer.app.widgets.parts import link_button, named, plain_label
from designer.assets.translations import translator
from designer.base.texts import Message, msg
from designer.editing.commands.authoring import ExplainRecommendation
from designer.editing.undo.command import Command
from designer.model.labels.field_labels import field_label
from designer.model.project import Project

_FIELD = "recommendation_reason"
_CHANNEL = "suggested reason"


class ReasonField(QWidget):
    """Stores the reason when the field is left. It is shown only while a variant has the star."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller, self._context = controller, context
        self.label = plain_label(context, "", wrap=True)
        self.area = named(TextArea(), f"document:{_FIELD}", context.text(field_label(_FIELD)))
        self.area.setPlaceholderText(context.text(msg("The summary prints your reason.")))
        self.area.setFixedHeight(4 * self.area.fontMetrics().lineSpacing())
        TextLimit(self.area, context, Project, _FIELD)
        self.suggest = link_button(context, msg("Draft a reason for me"), self._ask_for_suggestion)
        self._parts = container(column(self.label, self.area, row(self.suggest, STRETCH), spacing=4))
        self.setLayout(column(self._parts))
        self.area.left.connect(self._commit)
        self.area.textChanged.connect(self._record_draft)
        controller.open_field.wanted.connect(self._commit)
        for signal in (controller.document_changed, controller.document_opened):
            signal.connect(self._load)
        self._load()

    def _load(self) -> None:
        project = self._controller.project
        self._parts.setVisible(project.recommended is not None)
        if project.recommended is not None:
            chosen = project.design(project.recommended)
            self.label.setText(self._context.text(msg("Your reason for choosing {label}", label=chosen.label)))
        self.area.show_text(project.recommendation_reason)
        self._offer_suggestion()

    def _offer_suggestion(self) -> None:
        """The suggestion never replaces what the architect has written."""
        has_rivals = len(self._controller.project.designs) > 1
        self.suggest.setVisible(has_rivals and not self.area.text().strip())

    def _typed_edit(self) -> Command | None:
        is_typed = self.area.document().isModified()
        differs = self.area.text() != self._controller.project.recommendation_reason
        return ExplainRecommendation(self.area.text()) if is_typed and differs else None

    def _record_draft(self) -> None:
        self._controller.open_field.hold(self._typed_edit())
        self._offer_suggestion()

    def _commit(self) -> None:
        if edit := self._typed_edit():
            self._controller.run(edit)
            self._controller.break_merging()

    def _ask_for_suggestion(self) -> None:
        self.area.setFocus()
        project = self._controller.project
        job, done = partial(suggest_reason, project), partial(self._fill, project)
        self._context.tasks.submit(_CHANNEL, job, done, name=msg("Comparing variants"), heavy=True)

    def _fill(self, compared: Project, outcome: JobOutcome[Message | None]) -> None:
        is_still_wanted = compared == self._controller.project and not self.area.text().strip()
        if outcome.value is not None and is_still_wanted:
            words = translator(chosen_order(self._controller, self._context).language)
            self._controller.run(ExplainRecommendation(words.render(outcome.value)))
            self._controller.break_merging()
