"""The recommendation card: the variant that ranks first, why, one improvement, and what is assumed so far."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import Qt, Signal
from PySide6.QtGui import QResizeEvent
from PySide6.QtWidgets import QFrame, QLabel, QSizePolicy, QWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.document.document_controller import DocumentController, Mode
from designer.app.layouts import LEFT, aligned, column, grows, scroll_area
from designer.app.modes.assumed_list import AssumedList
from designer.app.modes.compare.improvement_cards import ImprovementCards
from designer.app.modes.compare.question_card import TEXT_POINTS, QuestionCard
from designer.app.modes.compare.recommendation_details import RecommendationDetails
from designer.app.modes.document.reason_field import ReasonField
from designer.app.modes.unequal_box import UnequalBox
from designer.app.panels.tables.service_dialog import ServiceDialog
from designer.app.services.context import AppContext
from designer.app.widgets.parts import (
    PADDING,
    RADIUS,
    UNIT,
    Scrolled,
    clear,
    link_button,
    plain_label,
    push_button,
    section_head,
)
from designer.assessment.assess import Assessment
from designer.base.texts import Message, msg, msg_in
from designer.comparison.assumptions import assumptions_of, other_questions
from designer.comparison.compare import Comparison, Ranking
from designer.comparison.questions.question import QUESTIONS_TITLE, OpenQuestion
from designer.comparison.recommend import Recommendation, choice_paragraph, nothing_ranked_text, overruling_choice
from designer.comparison.summary.key_rows import cost_reference
from designer.comparison.summary.quotes import backup_advice
from designer.comparison.unmarked_services import UnmarkedService, unmarked_services
from designer.drawing.graphics.ink import Face, Role
from designer.editing.requirements.differences import differences
from designer.editing.requirements.like_for_like.unequal import UnequalEquipment, unequal_equipment
from designer.editing.requirements.out_of_date import quoted_labels

_SHORT_LABEL = 16
"""Names of up to this many characters are set large."""


class RecommendationCard(QWidget):
    """Lets the user confirm what is assumed, answer a question or add an improved variant."""

    play_requested = Signal(str, str)
    """The design id and the event to simulate."""

    prices_asked = Signal(str)
    """The kind of part to start with; empty for none."""

    requirement_asked = Signal(str)
    """The field of the Requirements page."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._comparison: Comparison | Ranking | None = None
        self._recommendation: Recommendation | None = None
        self._risks_note: Message | None = None
        """Stands in place of the risks while they are missing."""
        self._label = ""
        self._expanded = context.settings.expanded["recommendation"]
        head = section_head(context, msg("Our advice"))
        self.name = plain_label(context, "", face=Face.SEMIBOLD, role=Role.PRIMARY, wrap=True)
        self.name.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self._texts = column(spacing=UNIT)
        self._inside = Scrolled(self._texts)
        self._scroll = scroll_area(self._inside, name=context.text(msg("Recommendation")))
        # The texts have no right margin of their own: the room that is kept for their scroll bar serves as one.
        right_margin = (0, 0, PADDING, 0)
        heading = column(head, self.name, margins=right_margin, spacing=0)
        self.reason = ReasonField(controller, context)
        parts = (heading, grows(self._scroll), column(self.reason, margins=right_margin))
        self.setLayout(column(*parts, margins=(16, 2 * UNIT, 0, 2 * UNIT), spacing=UNIT))

    def show_comparison(self, comparison: Comparison | Ranking, *, has_risks: bool = True) -> None:
        """Show the recommendation. Its risks take long, so they are read only if they have been computed."""
        self._comparison = comparison
        self._risks_note = None if has_risks else msg_in("comparison", "computing…")
        self.refresh()

    def refresh(self) -> None:
        """Show the comparison, if there is one, with the project's present choice."""
        if (comparison := self._comparison) is None:
            return
        recommendation = self._recommendation = comparison.recommendation
        clear(self._texts)
        if recommendation is None:
            self._show_name(self._context.text(msg("No recommendation")))
            self._add(nothing_ranked_text(self._controller.project), Role.DIM)
        else:
            self._label = self._label_of(recommendation.design)
            self._show_name(self._label)
            self._show_opening(comparison, recommendation)
            self._show_rest(comparison, recommendation)
        self._texts.addStretch(1)

    def abandon_risks(self, reason: Message) -> None:
        """Say why the risks will not come, if they are still missing."""
        if self._risks_note is not None:
            self._risks_note = reason
            self.refresh()

    def clear(self, reason: Message) -> None:
        """Say why there is no recommendation, until the next comparison arrives."""
        self._comparison = self._recommendation = self._risks_note = None
        self._show_name("")
        clear(self._texts)
        self._add(reason, Role.DIM)
        self._texts.addStretch(1)

    def texts(self) -> tuple[str, ...]:
        """Return the headings and paragraphs below the name."""
        return tuple(label.text() for label in self._inside.findChildren(QLabel) if label.isVisibleTo(self._inside))

    def resizeEvent(self, event: QResizeEvent) -> None:
        """Keep the scroll bar's room free, or the text would wrap anew when a longer card needs the bar."""
        super().resizeEvent(event)
        bar_width = self._scroll.verticalScrollBar().sizeHint().width()
        self._inside.setMaximumWidth(max(self._scroll.contentsRect().width() - bar_width, 0))

    # Display

    def _show_name(self, name: str) -> None:
        self.name.setFont(interface_font(18.0 if len(name) <= _SHORT_LABEL else 12.0, Face.SEMIBOLD))
        self.name.setText(name)

    def _show_opening(self, comparison: Comparison | Ranking, recommendation: Recommendation) -> None:
        designs = [variant.design for variant in comparison.assessments]
        if differences(designs):
            self._add(msg("The variants' requirements differ."), Role.PENDING)
            open_page = partial(self._controller.set_mode, Mode.REQUIREMENTS)
            link = link_button(self._context, msg("Open Requirements"), open_page)
            link.setObjectName("openRequirements")
            self._texts.addWidget(link, 0, Qt.AlignmentFlag.AlignLeft)
            link.show()
        self._add(recommendation.deciding)
        if comparison.improvements:
            self._texts.addSpacing(UNIT)
            self._add_widget(ImprovementCards(self._controller, self._context, comparison.improvements))
        self._show_left_out()
        self._show_unequal()
        self._show_unmarked_services(comparison)
        if recommendation.price_warning is not None:
            self._add(recommendation.price_warning, Role.PENDING)
        if advice := backup_advice(cost_reference(comparison, self._controller.project.recommended)):
            self._add_head(msg("Backup"))
            self._add(advice)
        assumed = AssumedList(self._controller, self._context)
        assumed.change_asked.connect(self.requirement_asked)
        self._texts.addSpacing(UNIT)
        self._add_widget(assumed)
        assumed.show_assumptions(assumptions_of(self._controller.project.designs, recommendation.questions))
        self._show_questions(recommendation.design, other_questions(assumed.assumptions, recommendation.questions))

    def _show_left_out(self) -> None:
        left_out_ids = self._context.settings.left_out_ids
        left_out = [design for design in self._controller.project.designs if design.id in left_out_ids]
        if left_out:
            self._add(msg("Left out of this comparison: {variants}.", variants=quoted_labels(left_out)), Role.PENDING)

    def _show_unequal(self) -> None:
        if found := self._unequal_equipment():
            box = UnequalBox(self._controller, self._context)
            self._add_widget(box)
            box.show_unequal(found)

    def _show_unmarked_services(self, comparison: Comparison | Ranking) -> None:
        for service in unmarked_services(comparison.assessments):
            button = push_button(self._context, msg("Mark the service…"), partial(self._ask_service, service))
            button.setObjectName("markService")
            self._add_box(msg("Does it protect itself?"), service.text, button)

    def _ask_service(self, service: UnmarkedService) -> None:
        """The card may be older than the last edit."""
        design = next((design for design in self._controller.project.designs if design.id == service.design_id), None)
        if design is not None and all(vm_id in design.by_id for vm_id in service.vm_ids):
            ServiceDialog(self._controller, self._context, design.id, service.vm_ids, parent=self.window()).open_once()

    def _unequal_equipment(self) -> tuple[UnequalEquipment, ...]:
        """Every variant that is ranked counts, even one without a column."""
        left_out_ids = self._context.settings.left_out_ids
        ranked = [design for design in self._controller.project.designs if design.id not in left_out_ids]
        return unequal_equipment(ranked)

    def _show_rest(self, comparison: Comparison | Ranking, recommendation: Recommendation) -> None:
        project = self._controller.project
        self._texts.addSpacing(UNIT)
        details = RecommendationDetails(
            self._context, project, recommendation, self._expanded, risks_note=self._risks_note
        )
        details.play_requested.connect(self.play_requested)
        self._add_widget(details)
        if chosen := overruling_choice(project, comparison):
            self._show_choice(chosen)

    def _show_questions(self, first_id: str, questions: Sequence[OpenQuestion]) -> None:
        if questions:
            self._add_head(QUESTIONS_TITLE)
        for question in questions:
            card = QuestionCard(self._controller, self._context, question, first_id)
            card.requirement_asked.connect(self.requirement_asked)
            card.price_asked.connect(self.prices_asked)
            self._add_widget(card)

    def _show_choice(self, chosen: Assessment) -> None:
        self._add_head(msg("The architect's choice"))
        name = plain_label(self._context, chosen.design.label, points=12.0, face=Face.SEMIBOLD, wrap=True)
        self._add_widget(name)
        self._add(choice_paragraph(chosen), Role.DIM)

    def _add_box(self, title: Message, sentence: Message, button: QWidget) -> None:
        """Add a dashed box."""
        context, box = self._context, QFrame()
        box.setObjectName("offer")
        box.setStyleSheet(f"#offer {{ border: 1px dashed #{context.ink[Role.PRIMARY]}; border-radius: {RADIUS}px; }}")
        head = section_head(context, title)
        head.setWordWrap(True)
        box.setLayout(column(head, self._paragraph(sentence), aligned(button, LEFT), margins=(PADDING, 6)))
        self._texts.addSpacing(UNIT)
        self._add_widget(box)

    def _add_head(self, text: Message) -> None:
        self._texts.addSpacing(UNIT)
        head = section_head(self._context, text)
        head.setWordWrap(True)
        self._add_widget(head)

    def _add(self, text: Message | str, role: Role = Role.TEXT) -> None:
        self._add_widget(self._paragraph(text, role))

    def _add_widget(self, widget: QWidget) -> None:
        self._texts.addWidget(widget)
        widget.show()

    def _paragraph(self, text: Message | str, role: Role = Role.TEXT) -> QLabel:
        return plain_label(self._context, text, points=TEXT_POINTS, role=role, wrap=True)

    def _label_of(self, design_id: str) -> str:
        variants = () if self._comparison is None else self._comparison.assessments
        return next((variant.design.label for variant in variants if variant.design.id == design_id), design_id)
