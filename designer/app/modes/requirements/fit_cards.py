"""Do the variants still fit? One card for each, assessed in the background."""

from functools import partial

from PySide6.QtWidgets import QFrame, QLabel, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.layouts import column, grows, row
from designer.app.panels.guide.failure_cards import SIGNS
from designer.app.runtime.background import JobOutcome
from designer.app.services.context import AppContext
from designer.app.widgets.lazy_refresh import LazyRefresh
from designer.app.widgets.parts import ICON, RADIUS, UNIT, compact_label, section_head
from designer.app.widgets.theme import mixed
from designer.assessment.assess import assess
from designer.assessment.fit import FitState, VariantFit, fit_of
from designer.assessment.witness_question import is_witness_undecided
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.model.design import Design
from designer.model.project import Project
from designer.model.project_data.reliability import TypedReliability
from designer.persistence.clock import local_date

_TONES = {
    FitState.FITS: "good",
    FitState.FITS_WITH_ERRORS: "bad",
    FitState.TOO_SMALL: "bad",
    FitState.OPEN: "doubtful",
    FitState.MISSES: "bad",
    FitState.UNFINISHED: "",
}
_PENDING = VariantFit(FitState.UNFINISHED, (msg("Checking…"),))
_MOST_VMS_IN_THREAD = 200
_Question = tuple[Design, TypedReliability, bool]
"""A variant, the project's reliability figures, and whether its witness is undecided."""


class FitCards(QWidget):
    """Assesses one changed variant at a time, and only while it is visible."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._known: dict[str, tuple[_Question, VariantFit]] = {}
        self._running: _Question | None = None
        self.cards: list[FitCard] = []
        self._list = column(spacing=2 * UNIT)
        head = section_head(context, msg("Do the variants still fit?"))
        self.setLayout(column(head, self._list, spacing=2 * UNIT))
        self._refresh = LazyRefresh(self)
        self._refresh.due.connect(self._update)
        controller.document_changed.connect(self._refresh.ask)
        controller.document_opened.connect(self._refresh.ask)
        self._refresh.ask()

    def _fits(self) -> dict[str, VariantFit]:
        """Return the results that still hold."""
        project = self._controller.project
        current = {design.id: _question(project, design) for design in project.planned_designs}
        return {key: fit for key, (question, fit) in self._known.items() if question == current.get(key)}

    def _update(self) -> None:
        project, fits = self._controller.project, self._fits()
        while len(self.cards) > len(project.planned_designs):
            self.cards.pop().deleteLater()
        while len(self.cards) < len(project.planned_designs):
            self.cards.append(FitCard(self._context))
            self._list.addWidget(self.cards[-1])
        due = next((design for design in project.planned_designs if design.id not in fits), None)
        for card, design in zip(self.cards, project.planned_designs, strict=True):
            card.show_fit(design.label, fits.get(design.id, _PENDING))
        if due is not None and self._running is None:
            self._running = _question(project, due)
            job = partial(fit_of, assess(due, project, local_date()))
            self._context.tasks.submit("fit", job, self._keep, heavy=len(due.vms) > _MOST_VMS_IN_THREAD, automatic=True)

    def _keep(self, outcome: JobOutcome[VariantFit]) -> None:
        question, self._running = self._running, None
        assert question is not None
        failed = VariantFit(FitState.UNFINISHED, (outcome.refusal.message,) if outcome.refusal else ())
        self._known[question[0].id] = question, outcome.value or failed
        self._refresh.ask()


def _question(project: Project, design: Design) -> _Question:
    return design, project.reliability, is_witness_undecided(project.designs)


class FitCard(QFrame):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._sign, self.title, self.text = QLabel(), compact_label(context), compact_label(context)
        self.title.setStyleSheet("font-weight: 600;")
        self.text.setIndent(ICON + RADIUS)
        head = row(self._sign, grows(self.title), spacing=RADIUS)
        self.setLayout(column(head, self.text, margins=2 * UNIT, spacing=UNIT))

    def show_fit(self, label: str, fit: VariantFit) -> None:
        icon, role = SIGNS[_TONES[fit.state]]
        self._sign.setPixmap(self._context.icons.pixmap(icon, role, ICON))
        tint = mixed(self._context.ink, role, Role.PANEL, 0.1)
        self.setStyleSheet(f"FitCard {{ background: {tint}; border-radius: {RADIUS}px; }}")
        self.title.setText(label)
        self.text.setText("\n".join(map(self._context.text, fit.lines)))
