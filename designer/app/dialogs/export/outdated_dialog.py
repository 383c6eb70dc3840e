"""The list of the architect's texts that were written for other requirements or another bill."""

from PySide6.QtWidgets import QWidget

from designer.app.dialogs.export.export_jobs import ExportReview
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, container, grows, scroll_area
from designer.app.modes.document.passage_places import passage_title
from designer.app.modes.document.text_area import TextArea
from designer.app.services.context import AppContext
from designer.app.widgets import parts
from designer.app.widgets.dialog import ButtonBox, Dialog
from designer.base.errors import DesignerError
from designer.base.texts import msg
from designer.drawing.graphics.ink import Face, Role
from designer.report.wording.outdated import ConfirmTexts
from designer.report.wording.typed_texts import TypedText

_LINE_LENGTH = 90
"""About how many characters fit on a line of an editor."""
_MOST_LINES = 8


class OutdatedTextsDialog(Dialog):
    """The dialog "Texts to check", with an editor for each text. Confirming stores all corrections as one undo step."""

    def __init__(
        self, controller: DocumentController, context: AppContext, review: ExportReview, parent: QWidget
    ) -> None:
        super().__init__(parent, "outdatedTexts", context.text(msg("Texts to check")), (720, 560))
        self._controller, self._context, self._review = controller, context, review
        lead = msg(
            "The requirements or the bill of materials changed after you wrote these texts. Correct what is no longer "
            "true."
        )
        facts = parts.compact_label(context, Role.DIM)
        facts.setText(context.text(msg("Current figures: {facts}", facts=review.facts)))
        self.editors = [self._editor(typed) for typed in review.outdated]
        rows = [self._titled(editor) for editor in self.editors]
        texts = scroll_area(container(column(*rows, STRETCH, margins=(12, 8), spacing=10), "openItems"), framed=False)
        self.error = parts.compact_label(context, Role.FAILED)
        self.error.hide()
        self.buttons = ButtonBox(self, context, msg("Confirm all"), self._confirm)
        head = column(parts.plain_label(context, lead, wrap=True), facts, spacing=4)
        self.setLayout(column(head, grows(texts), self.error, self.buttons, margins=(24, 16), spacing=12))
        self.editors[0].setFocus()

    def _editor(self, typed: TypedText) -> TextArea:
        title = typed.title if typed.passage is None else passage_title(typed.name, self._controller.project)
        editor = parts.named(TextArea(), "outdatedText", self._context.text(title))
        editor.show_text(typed.text)
        lines = sum(1 + len(line) // _LINE_LENGTH for line in typed.text.splitlines())
        editor.setFixedHeight((min(lines, _MOST_LINES) + 2) * editor.fontMetrics().lineSpacing())
        return editor

    def _titled(self, editor: TextArea) -> QWidget:
        title = parts.plain_label(self._context, editor.accessibleName(), face=Face.SEMIBOLD, wrap=True)
        return container(column(title, editor, spacing=2))

    def _confirm(self) -> None:
        texts = zip(self._review.outdated, (editor.text() for editor in self.editors), strict=True)
        try:
            self._controller.attempt(ConfirmTexts(self._review.design_id, tuple(texts)))
        except DesignerError as refusal:
            parts.show_or_hide(self.error, self._context.text(refusal.message))
        else:
            self.accept()
