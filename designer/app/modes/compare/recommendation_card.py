"""The recommendation card: the recommended variant, its reasons and its trade-offs."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QHBoxLayout, QLabel, QScrollArea, QVBoxLayout, QWidget

from designer.app.document.document_controller import DocumentController
from designer.app.modes.compare.decision_dialog import DecisionDialog
from designer.app.services.context import AppContext
from designer.app.services.notices import Notice, Severity
from designer.app.widgets.parts import PADDING, Panel, clear, plain_label, push_button, section_head
from designer.assets.translations import translator
from designer.base.texts import LANGUAGES, Message, msg, msg_in
from designer.comparison.automatic_failover import FailoverAdvice
from designer.comparison.compare import Comparison
from designer.comparison.decision import options_of, takeover_label, translations_of
from designer.comparison.recommend import Recommendation
from designer.comparison.weights import weigh
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.reshape import AddShape
from designer.editing.commands.variants import AddRegisterEntry, RecommendDesign

_POINTS = 9.75
_MARK = 16
"""The width of check boxes and bullets, so that all texts align."""


class RecommendationCard(Panel):
    """Lets the user dismiss reasons, adopt the recommendation, record a decision or add a suggested variant."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._comparison: Comparison | None = None
        self._recommendation: Recommendation | None = None
        self._label = ""
        self.setMinimumWidth(220)
        self.column.addWidget(plain_label(context, msg("Recommendation"), points=11, face=Face.SEMIBOLD))
        self.name = plain_label(context, "", points=10.5, face=Face.SEMIBOLD, role=Role.PRIMARY, wrap=True)
        self.column.addWidget(self.name)
        inside = QWidget()
        inside.setObjectName("scrolled")
        self._texts = QVBoxLayout(inside)
        self._texts.setContentsMargins(0, 0, 6, 0)
        self._texts.setSpacing(7)
        scroll = QScrollArea()
        scroll.setWidgetResizable(True)
        scroll.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        scroll.setWidget(inside)
        self.column.addWidget(scroll, 1)
        self._status = plain_label(context, "", points=9.25, role=Role.DIM, wrap=True)
        self.column.addWidget(self._status)
        self.adopt = push_button(context, msg("Set as recommended"), accent=True)
        self.adopt.clicked.connect(self._adopt)
        self.record = push_button(context, msg("Record decision…"))
        self.record.setToolTip(
            context.text(msg("Adds the decision to the document, with its options, reasons and weights"))
        )
        self.record.clicked.connect(self._ask_decision)
        for button in (self.adopt, self.record):
            self.column.addWidget(button)
        controller.document_changed.connect(self._show_state)

    def show_comparison(self, comparison: Comparison) -> None:
        self._comparison = comparison
        found = self._recommendation = comparison.recommendation
        clear(self._texts)
        if found is None:
            self.name.setText(self._context.text(msg("No recommendation")))
            self._add(msg("No variant has nodes at both sites yet."), Role.DIM)
        else:
            self._label = self._label_of(found.design)
            self.name.setText(self._label)
            self._show_reasons(found)
            self._show_trade_offs(found)
            self._show_weights(comparison, found)
        self._texts.addStretch(1)
        self._show_state()

    def clear(self) -> None:
        """Show no recommendation until the next comparison arrives."""
        self._comparison = self._recommendation = None
        self.name.clear()
        clear(self._texts)
        self._show_state()

    def texts(self) -> tuple[str, ...]:
        """Return the reasons and trade-offs as sentences."""
        found = self._recommendation
        return (
            () if found is None else tuple(self._context.text(sentence) for sentence in (*found.reasons, *found.price))
        )

    # Display

    def _show_reasons(self, found: Recommendation) -> None:
        for reason in found.reasons:
            self._add(reason, Role.TEXT)

    def _show_trade_offs(self, found: Recommendation) -> None:
        if found.price:
            self._texts.addWidget(section_head(self._context, msg_in("recommendation", "Trade-offs")))
        for price in found.price:
            self._add_bullet(plain_label(self._context, price, points=_POINTS, role=Role.DIM, wrap=True))
            if found.takeover is not None and price == found.takeover.sentence:
                self._add_takeover(found.takeover)

    def _add_takeover(self, takeover: FailoverAdvice) -> None:
        """Add a button that creates the variant suggested in the sentence above."""
        make = push_button(self._context, msg("Add as a variant"), icon="plus")
        make.setObjectName("makeTakeover")
        tooltip = msg("Adds “{label}” to the project", label=takeover_label(self._label, takeover))
        make.setToolTip(self._context.text(tooltip))
        make.clicked.connect(self._make_takeover)
        row = QHBoxLayout()
        row.setContentsMargins(_MARK + PADDING // 2, 0, 0, 0)
        row.addWidget(make)
        row.addStretch(1)
        self._texts.addLayout(row)

    def _show_weights(self, comparison: Comparison, found: Recommendation) -> None:
        """Add a note if the user's weights rank another variant first."""
        priorities = self._controller.project.priorities
        if not priorities.weights:
            return
        order = weigh(comparison, priorities.by_criterion).order
        if found.design not in order[0]:
            labels = tuple(self._label_of(design_id) for design_id in order[0])
            self._add(msg("With your weights, {labels} ranks first.", labels=labels), Role.PENDING)

    def _add(self, text: Message, role: Role) -> None:
        self._texts.addWidget(plain_label(self._context, text, points=_POINTS, role=role, wrap=True))

    def _add_bullet(self, label: QLabel) -> None:
        dot = plain_label(self._context, "•", role=Role.DIM)
        dot.setFixedWidth(_MARK)
        dot.setAlignment(Qt.AlignmentFlag.AlignHCenter)
        self._add_row(dot, label)

    def _add_row(self, first: QWidget, label: QLabel) -> None:
        row = QHBoxLayout()
        row.setSpacing(PADDING // 2)
        row.addWidget(first, 0, Qt.AlignmentFlag.AlignTop)
        row.addWidget(label, 1)
        self._texts.addLayout(row)

    def _label_of(self, design_id: str) -> str:
        columns = () if self._comparison is None else self._comparison.columns
        return next((column.design.label for column in columns if column.design.id == design_id), design_id)

    def _show_state(self) -> None:
        found = self._recommendation
        project = self._controller.project
        present = next((design.label for design in project.designs if design.id == project.recommended), None)
        is_adopted = found is not None and project.recommended == found.design
        self.adopt.setEnabled(found is not None and not is_adopted)
        self.record.setEnabled(found is not None)
        if present is None:
            self._status.setText(self._context.text(msg("The project has no recommended variant yet.")))
        elif is_adopted:
            self._status.setText(self._context.text(msg("The project recommends this variant.")))
        else:
            self._status.setText(self._context.text(msg("The project currently recommends {label}.", label=present)))

    # User actions

    def _adopt(self) -> None:
        if self._recommendation is not None:
            self._controller.run(RecommendDesign(self._recommendation.design))

    def _make_takeover(self) -> None:
        found = self._recommendation
        if found is not None and found.takeover is not None:
            label = self._context.text(takeover_label(self._label, found.takeover))
            if self._controller.run(AddShape(found.design, found.takeover.shape, label)):
                made = self._controller.project.designs[-1].label
                self._controller.notify(Notice(msg("“{label}” was added as a variant.", label=made), Severity.DONE))

    def _ask_decision(self) -> None:
        """Open the decision dialog, prefilled from the comparison."""
        if self._comparison is None or self._recommendation is None:
            return
        project = self._controller.project
        chosen = project.recommended or self._recommendation.design
        if chosen not in {column.design.id for column in self._comparison.columns}:
            chosen = self._recommendation.design
        here = self._context.translator
        others = (translator(language) for language in LANGUAGES if language != here.language)
        dialog = DecisionDialog(
            self._context,
            options_of(self._comparison, chosen, here),
            translations_of(self._comparison, here, others),
            self,
        )
        dialog.finished.connect(lambda _result: dialog.deleteLater())
        dialog.accepted.connect(lambda: self._record(dialog.command(project.priorities.weights)))
        dialog.open()

    def _record(self, command: AddRegisterEntry) -> None:
        if self._controller.run(command):
            notice = Notice(msg("The decision was recorded; Undo removes it."), Severity.DONE)
            self._controller.notify(notice)
