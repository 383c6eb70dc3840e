"""One open question of the recommendation, with the links that answer it."""

from functools import partial

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QFrame, QPushButton

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, column, row
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, RADIUS, UNIT, link_button, plain_label
from designer.base.texts import msg, msg_in
from designer.base.units import rate_text
from designer.comparison.questions.question import OpenQuestion, SlowerRoutes
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.properties import SetProperty
from designer.editing.requirements.commands import ConfirmAssumptions
from designer.editing.undo.macro import MacroCommand

TEXT_POINTS = 9.75


class QuestionCard(QFrame):
    """``design_id`` is the variant that ranks first. An answer reaches the others like any edit of a fact."""

    requirement_asked = Signal(str)
    """The field of the Requirements page that takes the answer."""

    price_asked = Signal(str)
    """The kind of part whose price is the answer."""

    def __init__(
        self, controller: DocumentController, context: AppContext, question: OpenQuestion, design_id: str
    ) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._design_id = design_id
        self.question = question
        self.setObjectName("question")
        tint = context.ink[Role.REPLICATION_TINT]
        self.setStyleSheet(f"#question {{ background: #{tint}; border-radius: {RADIUS}px; }}")

        self.links = self._links()
        for link in self.links:
            link.setAccessibleDescription(context.text(question.title))
        title = plain_label(context, question.title, points=TEXT_POINTS, face=Face.SEMIBOLD, wrap=True)
        text = plain_label(context, question.text, points=TEXT_POINTS, wrap=True)
        answers = row(*self.links, STRETCH, spacing=2 * UNIT)
        self.setLayout(column(title, text, answers, margins=(PADDING, 2 * UNIT), spacing=2))

    def _links(self) -> list[QPushButton]:
        context, question = self._context, self.question
        links = []
        if question.assumptions:
            links.append(link_button(context, msg_in("an assumption", "Confirm"), self._confirm))
        if question.field is not None:
            text = msg_in("an assumption", "Change…") if question.assumptions else msg("Enter it…")
            links.append(link_button(context, text, partial(self.requirement_asked.emit, question.field)))
        if question.part_kind is not None:
            ask = partial(self.price_asked.emit, question.part_kind)
            links.append(link_button(context, msg("Enter a price…"), ask))
        if question.slower_routes is not None:
            text = msg("Use {rate}", rate=rate_text(question.slower_routes.rate_mbit))
            links.append(link_button(context, text, partial(self._set_rate, question.slower_routes)))
        return links

    def _confirm(self) -> None:
        self._controller.run(ConfirmAssumptions(self._design_id, self.question.assumptions))

    def _set_rate(self, routes: SlowerRoutes) -> None:
        edits = [SetProperty(routes.design, route_id, "rate_mbit", routes.rate_mbit) for route_id in routes.route_ids]
        self._controller.run(MacroCommand(tuple(edits), msg("Change {what}", what=msg("Bandwidth"))))
