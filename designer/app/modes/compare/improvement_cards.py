"""The cards that offer an improved variant: the best one, and the others on request."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtWidgets import QFrame, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import LEFT, aligned, column
from designer.app.modes.compare.question_card import TEXT_POINTS
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, NoticeSeverity
from designer.app.widgets.parts import PADDING, RADIUS, UNIT, link_button, plain_label, push_button, section_head
from designer.base.texts import msg, msg_n
from designer.comparison.improvements.improvement import Improvement
from designer.drawing.graphics.ink import Role
from designer.editing.commands.reshape import AddDerivedDesign
from designer.editing.support.lookups import shortened

_LONGEST_LABEL = 120


class ImprovementCards(QWidget):
    """Shows the ``improvements``, of which there is at least one, and adds one to the project as a variant."""

    def __init__(
        self, controller: DocumentController, context: AppContext, improvements: Sequence[Improvement]
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        best, *self._others = improvements
        self._head = section_head(context, msg("One improvement"))
        self._cards = column(self._head, self._card(best), margins=(0, UNIT, 0, 0), spacing=UNIT)
        self.setLayout(self._cards)
        if self._others:
            self._more = link_button(context, msg_n("{n} more", "{n} more", len(self._others)), self._show_others)
            self._more.setObjectName("moreImprovements")
            self._cards.addWidget(self._more, 0, LEFT)

    def _card(self, improvement: Improvement) -> QFrame:
        context = self._context
        label = shortened(context.text(improvement.label), _LONGEST_LABEL)
        command = AddDerivedDesign(improvement.design, label)
        tip = msg("Adds “{label}” to the project", label=label)
        button = push_button(context, msg("Add as a variant"), partial(self._add, command), tip=tip)
        button.setObjectName("addVariant")
        text = plain_label(context, improvement.text, points=TEXT_POINTS, wrap=True)

        card = QFrame()
        card.setObjectName("card")
        card.setStyleSheet(f"#card {{ border: 1px solid #{context.ink[Role.LINE]}; border-radius: {RADIUS}px; }}")
        card.setLayout(column(text, aligned(button, LEFT), margins=(PADDING, PADDING), spacing=2 * UNIT))
        return card

    def _show_others(self) -> None:
        self._head.setText(self._context.text(msg("Improvements")).upper())
        self._more.hide()
        for improvement in self._others:
            self._cards.addWidget(self._card(improvement))

    def _add(self, command: AddDerivedDesign) -> None:
        if self._controller.run(command):
            label = self._controller.project.designs[-1].label
            self._controller.notify(Notice(msg("“{label}” was added as a variant.", label=label), NoticeSeverity.DONE))
