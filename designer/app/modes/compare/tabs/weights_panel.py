"""The Weights tab: variants ranked by the user's criterion weights, with pros and cons but no score."""

from functools import partial

from PySide6.QtCore import QSignalBlocker
from PySide6.QtWidgets import QLabel, QScrollArea, QSpinBox

from designer.app import layouts
from designer.app.document.document_controller import DocumentController
from designer.app.layouts import STRETCH, container, grid, grows
from designer.app.services.context import AppContext
from designer.app.widgets.parts import (
    PADDING,
    clear,
    hint_label,
    pad_spin_box,
    plain_label,
    push_button,
    section_head,
    show_or_hide,
)
from designer.base.texts import Message, msg, sentences
from designer.comparison.compare import Comparison
from designer.comparison.weights import WeightedRanking, order_text, range_text, weigh
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.comparison import SetWeight, SetWeights
from designer.model.project_data.priorities import DEFAULT_WEIGHT, MAX_WEIGHT


class WeightsPanel(QScrollArea):
    """Edits the project's weight for each criterion on which the variants differ."""

    def __init__(self, controller: DocumentController, context: AppContext) -> None:
        super().__init__()
        self._controller = controller
        self._context = context
        self._comparison: Comparison | None = None
        self._titles: dict[str, Message] = {}
        self.spins: dict[str, QSpinBox] = {}
        self.ranges: dict[str, QLabel] = {}
        self.setWidgetResizable(True)
        self.reset = push_button(context, msg("Equal weights"), self._reset)
        head = layouts.row(grows(section_head(context, msg("Ranking by your weights"))), self.reset)
        self.order = plain_label(context, "", points=10.5, face=Face.SEMIBOLD, wrap=True)
        self.why = plain_label(context, "", points=9.5, role=Role.DIM, wrap=True)
        self._grid = grid(spacing=(10, 4), shares=(1, 0, 1))
        self.silent = hint_label(context, role=Role.FAINT)
        rule = msg(
            "For each criterion the best variant gets the full weight, the worst gets none and the others a "
            "proportional share."
        )
        parts = (head, self.order, self.why, self._grid, self.silent, hint_label(context, rule, role=Role.FAINT))
        self.setWidget(
            container(layouts.column(*parts, STRETCH, margins=(PADDING, 8, PADDING, PADDING), spacing=6), "scrolled")
        )
        controller.document_changed.connect(self._reload_weights)

    def show_comparison(self, comparison: Comparison) -> None:
        self._comparison = comparison
        self._titles = {criterion.id: criterion.title for criterion in comparison.criteria}
        ranking = weigh(comparison, self._controller.project.priorities.by_criterion)
        names = [weighed.criterion for weighed in ranking.criteria]
        if names != list(self.spins):
            self._build_rows(names)
        self._show(ranking)

    def _build_rows(self, names: list[str]) -> None:
        clear(self._grid)
        self.spins, self.ranges = {}, {}
        for row, name in enumerate(names):
            title = self._context.text(self._titles[name])
            label = plain_label(self._context, title, points=9.75, wrap=True)
            spin = QSpinBox()
            spin.setRange(0, MAX_WEIGHT)
            spin.setValue(self._controller.project.priorities.weight_of(name))
            spin.setFixedWidth(64)
            spin.setAccessibleName(self._context.text(msg("Weight: {criterion}", criterion=title)))
            spin.setToolTip(self._context.text(msg("0 ignores the criterion; 10 is the highest weight")))
            spin.valueChanged.connect(partial(self._set_weight, name))
            pad_spin_box(spin)
            limits = hint_label(self._context)
            self._grid.addWidget(label, row, 0)
            self._grid.addWidget(spin, row, 1)
            self._grid.addWidget(limits, row, 2)
            self.spins[name], self.ranges[name] = spin, limits

    def _set_weight(self, name: str, points: int) -> None:
        self._controller.run(SetWeight(name, points))

    def _reset(self) -> None:
        self._controller.run(SetWeights(()))

    def _reload_weights(self) -> None:
        """Reload the weights from the project after an edit, an undo or opening another project."""
        for name, spin in self.spins.items():
            with QSignalBlocker(spin):
                spin.setValue(self._controller.project.priorities.weight_of(name))
        if self._comparison is not None:
            self._show(weigh(self._comparison, self._controller.project.priorities.by_criterion))

    def _show(self, ranking: WeightedRanking) -> None:
        text = self._context.text
        self.reset.setEnabled(any(weighed.weight != DEFAULT_WEIGHT for weighed in ranking.criteria))
        labels = {design: self._label(design) for group in ranking.order for design in group}
        self.order.setText(text(order_text(ranking, labels)))
        show_or_hide(self.why, text(self._why_text(ranking) or ""))
        for weighed in ranking.criteria:
            self.ranges[weighed.criterion].setText(text(range_text(weighed, labels)))
        silent = tuple(self._titles[name] for name in ranking.silent)
        self.silent.setVisible(bool(silent))
        self.silent.setText(text(msg("Equal in all variants or not available: {criteria}.", criteria=silent or ("–",))))

    def _why_text(self, ranking: WeightedRanking) -> Message | None:
        parts = []
        if ranking.speak_for:
            parts.append(msg("Pros: {criteria}.", criteria=tuple(self._titles[name] for name in ranking.speak_for)))
        if ranking.speak_against:
            against = tuple(self._titles[name] for name in ranking.speak_against)
            parts.append(msg("Cons: {criteria}.", criteria=against))
        return sentences(*parts) if parts else None

    def _label(self, design_id: str) -> str:
        columns = () if self._comparison is None else self._comparison.columns
        return next((column.design.label for column in columns if column.design.id == design_id), design_id)
