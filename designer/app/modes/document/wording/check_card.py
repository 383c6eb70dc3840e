"""The amber card that says why a passage is to check, and takes the architect's decision."""

from PySide6.QtCore import Qt
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QBoxLayout, QFrame, QSizePolicy

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import column, row
from designer.app.modes.document.wording.word_difference import difference_html
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, compact_label, push_button
from designer.base.texts import Message, msg, sentences
from designer.drawing.graphics.ink import Face
from designer.report.wording.notices import CHECK_REASONS
from designer.report.wording.states import CheckReason, PassageState

_SPACING = 8
_KEEP_MINE = msg("Keep mine")
USE_GENERATED = msg("Use generated")


class CheckCard(QFrame):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.setObjectName("checkCard")
        self.reason = compact_label(context)
        self.reason.setFont(interface_font(10.0, Face.SEMIBOLD))
        self.difference = compact_label(context)
        self.difference.setTextFormat(Qt.TextFormat.RichText)
        self.difference.setTextInteractionFlags(Qt.TextInteractionFlag.TextSelectableByMouse)
        self.keep = push_button(context, _KEEP_MINE)
        self.use_generated = push_button(context, USE_GENERATED)
        for button in (self.keep, self.use_generated):
            button.setSizePolicy(QSizePolicy.Policy.Ignored, QSizePolicy.Policy.Fixed)
        self._buttons = row(self.keep, self.use_generated, spacing=_SPACING)
        self.setLayout(column(self.reason, self.difference, self._buttons, margins=PADDING, spacing=_SPACING))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Stack the buttons where the panel is too narrow for both."""
        super().resizeEvent(event)
        widest = max(self.keep.sizeHint().width(), self.use_generated.sizeHint().width())
        both_fit = 2 * widest + _SPACING <= self.width() - 2 * PADDING
        self._buttons.setDirection(QBoxLayout.Direction.LeftToRight if both_fit else QBoxLayout.Direction.TopToBottom)

    def show_change(self, state: PassageState) -> None:
        """Show how the generated text differs from the one that the architect replaced, or else today's facts."""
        earlier, now = state.replaced, state.passage.generated
        spoken = msg("Generated before: {before} Generated now: {now}", before=earlier, now=now)
        if state.check_reason is CheckReason.FACTS_CHANGED:
            spoken = msg("Current figures: {facts}", facts=state.facts.text)
            earlier = now = self._context.text(spoken)
        elif state.check_reason is CheckReason.OTHER_LANGUAGE:
            earlier = now  # the words of two languages have nothing in common
        self.difference.setText(difference_html(earlier, now, self._context.ink))
        self.difference.setAccessibleName(self._context.text(spoken))
        self._show_decision(_reason(state), msg("Keep hidden") if state.own == "" else _KEEP_MINE)
        self.use_generated.show()

    def show_settled(self) -> None:
        """Typing has settled the passage, but the architect may still need the difference to finish."""
        self.reason.setText(self._context.text(msg("Checked by your edit. What had changed:")))
        self.keep.hide()
        self.use_generated.hide()

    def show_reworded_long_form(self) -> None:
        self._show_decision(CHECK_REASONS[CheckReason.LONG_FORM_REWORDED], msg("Keep the slide text"))
        self.difference.hide()
        self.use_generated.hide()

    def _show_decision(self, reason: Message, keep: Message) -> None:
        self.reason.setText(self._context.text(reason))
        self.keep.setText(self._context.text(keep))
        self.keep.setAccessibleDescription(self.reason.text())
        self.keep.show()


def _reason(state: PassageState) -> Message:
    assert state.check_reason is not None
    if state.own == "" and not state.is_hidden:
        return msg("You hid this passage for another variant or language, so it is printed here.")
    if state.check_reason is CheckReason.CHANGED and state.has_outdated_facts:
        return sentences(CHECK_REASONS[CheckReason.CHANGED], CHECK_REASONS[CheckReason.FACTS_CHANGED])
    return CHECK_REASONS[state.check_reason]
