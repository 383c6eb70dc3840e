"""The verdicts of If this fails, each with its data loss, above the properties of an element."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QLabel, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.layouts import grid
from designer.app.panels.guide.failure_cards import SIGNS, is_about_drive
from designer.app.services.context import AppContext
from designer.app.widgets.elided_label import ElidedLabel
from designer.app.widgets.parts import ICON, PADDING, RADIUS, UNIT, push_button, section_head, show_or_hide
from designer.base.texts import Message, msg
from designer.drawing.graphics.ink import Face
from designer.infrastructure.storage.racks import SiteText, worded_for
from designer.model.design import Design

if TYPE_CHECKING:
    from designer.assessment.failure_answers import OverviewAnswer

_TITLES: tuple[Message | SiteText, ...] = (
    msg("Node"),
    SiteText(msg("Site"), msg("Rack")),
    msg("Link"),
    msg("Array"),
)
_SIGN = 14


class VerdictLines(QWidget):
    """Shows the answers of the guide's cards. Each line is a sign, what fails, the outcome, and the facts that fit."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.lines = tuple((QLabel(), QLabel(), ElidedLabel()) for _ in _TITLES)
        self.losses = tuple(ElidedLabel() for _ in _TITLES)
        cells = grid(margins=(PADDING, PADDING, UNIT, 0), spacing=(RADIUS, 2), shares=(0, 0, 1))
        self.setLayout(cells)
        self.next_steps = push_button(context, msg("Next steps"))
        """Leads back to the guide while a design is being drawn."""
        self.next_steps.setProperty("kind", "link")
        self.next_steps.setStyleSheet("QPushButton { padding: 0 4px; min-height: 0; }")
        self.next_steps.setFixedHeight(ICON)
        cells.setRowMinimumHeight(0, ICON)
        cells.addWidget(section_head(context, msg("If this fails")), 0, 0, 1, 3)
        cells.addWidget(self.next_steps, 0, 2, Qt.AlignmentFlag.AlignRight)
        for row, (labels, loss) in enumerate(zip(self.lines, self.losses, strict=True)):
            for column, label in enumerate((*labels, loss)):
                label.setFont(interface_font(9.0, Face.SEMIBOLD if column == 1 else Face.REGULAR))
                label.setFixedHeight(ICON)
                cells.addWidget(label, 2 * row + 1 + (label is loss), min(column, 2))
            loss.hide()

    def show_answers(self, design: Design, answers: "Sequence[OverviewAnswer]") -> None:
        text = self._context.text
        answers = answers[: len(_TITLES)]  # ransomware is no element's failure
        titles = (*_TITLES[:-1], msg("Drive")) if is_about_drive(design, answers[-1]) else _TITLES
        for (sign, subject, outcome), loss, title, answer in zip(self.lines, self.losses, titles, answers, strict=True):
            sign.setPixmap(self._context.icons.pixmap(*SIGNS[answer.tone or ""], _SIGN))
            subject.setText(text(worded_for(title, design)))
            show_or_hide(loss, text(answer.loss or ""))
            clauses = [clause for clause in text(answer.note or "").split("; ") if clause not in {"", loss.text()}]
            whole, *shorter = (_line(text(answer.text), clauses[:count]) for count in range(len(clauses), -1, -1))
            # A bad outcome keeps its first fact: "Automatic failover" alone would hide the VMs that stay off.
            outcome.shorter = tuple(shorter[:-1] if answer.tone == "bad" else shorter)
            outcome.setText(whole)


def _line(outcome: str, clauses: Sequence[str]) -> str:
    return f"{outcome} · {'; '.join(clauses)}" if clauses else outcome
