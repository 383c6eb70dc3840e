"""The reasons of the ranking, each of which the user can dismiss."""

from functools import partial

from PySide6.QtCore import Qt, QTimer
from PySide6.QtWidgets import QCheckBox, QHBoxLayout, QScrollArea, QVBoxLayout

from designer.app.document.document_controller import DocumentController
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, Scrolled, clear, plain_label
from designer.base.texts import Message, msg
from designer.comparison.compare import Comparison
from designer.comparison.recommend import Question, question_words
from designer.drawing.graphics.ink import Role
from designer.editing.commands.comparison import AcceptReason


class ReasonsPanel(QScrollArea):
    """A dismissed reason keeps its place, so that a second click restores it."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self.answers: dict[Question, QCheckBox] = {}
        inside = Scrolled()
        self._column = QVBoxLayout(inside)
        self._column.setContentsMargins(PADDING, PADDING, PADDING, PADDING)
        self._column.setSpacing(PADDING)
        self.setWidget(inside)
        self.setWidgetResizable(True)

    def show_comparison(self, comparison: Comparison) -> None:
        focused = next((question for question, tick in self.answers.items() if tick.hasFocus()), None)
        clear(self._column)
        self.answers = {}
        found = comparison.recommendation
        labels = {column.design.id: column.design.label for column in comparison.columns}
        reasons = {} if found is None else {reason.question: reason for reason in found.grounds}
        hint = msg("No recommendation")
        if found is not None:
            hint = msg("{label} ranks first. Clear a reason to see the ranking without it.", label=labels[found.design])
        self._column.addWidget(plain_label(self._context, hint, role=Role.DIM, wrap=True))
        for question in Question:
            if found is not None and question in found.dismissed:
                self._add(question, msg("Dismissed: {what}", what=question_words(question)), accepted=False)
            elif reason := reasons.get(question):
                lines = self._add(question, reason.text, accepted=True)
                if reason.instead is not None:
                    note = msg("Without this reason, {label} ranks first.", label=labels[reason.instead])
                    lines.addWidget(plain_label(self._context, note, points=9.0, role=Role.PENDING, wrap=True))
        self._column.addStretch(1)
        if focused in self.answers:
            # The new check box can take focus only once it is shown.
            QTimer.singleShot(0, self.answers[focused], self.answers[focused].setFocus)

    def _add(self, question: Question, text: Message, *, accepted: bool) -> QVBoxLayout:
        """Add a check box, and return the layout of the lines beside it."""
        tick = self.answers[question] = QCheckBox()
        tick.setChecked(accepted)
        tick.setAccessibleName(self._context.text(text))
        tick.toggled.connect(partial(self._answer, question))
        row, lines = QHBoxLayout(), QVBoxLayout()
        row.setSpacing(2)
        lines.addWidget(plain_label(self._context, text, role=Role.TEXT if accepted else Role.FAINT, wrap=True))
        row.addWidget(tick, 0, Qt.AlignmentFlag.AlignTop)
        row.addLayout(lines, 1)
        self._column.addLayout(row)
        return lines

    def _answer(self, question: Question, accepted: bool) -> None:
        self._controller.run(AcceptReason(question.value, accepted))
