"""The Outcomes tab: failure outcomes counted per variant, and those that need manual intervention or repair."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QScrollArea, QVBoxLayout, QWidget

from designer.app.modes.compare.parts.outcome_bars import OutcomeBars, count_outcomes
from designer.app.services.context import AppContext
from designer.app.widgets.parts import PADDING, clear, plain_label, section_head
from designer.assessment.outcome_words import impact_of
from designer.base.texts import msg
from designer.comparison.compare import Column, Comparison
from designer.comparison.summary.failure_groups import failure_groups
from designer.drawing.graphics.ink import Face, Role
from designer.resilience.cluster.outcome import Outcome


class OutcomesPanel(QScrollArea):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        inside = QWidget()
        inside.setObjectName("scrolled")
        column = QVBoxLayout(inside)
        column.setContentsMargins(0, PADDING, 0, PADDING)
        column.setSpacing(8)
        self.setWidget(inside)
        self.setWidgetResizable(True)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.bars = OutcomeBars(context)
        column.addWidget(self.bars)
        self._stops = QVBoxLayout()
        self._stops.setContentsMargins(PADDING, 4, PADDING, 0)
        self._stops.setSpacing(4)
        column.addLayout(self._stops)
        column.addStretch(1)

    def show_comparison(self, comparison: Comparison) -> None:
        self.bars.show_counts(
            [
                count_outcomes(column.design.label, [impact_of(column.design, row.verdict) for row in column.rows])
                for column in comparison.columns
            ]
        )
        clear(self._stops)
        self._stops.addWidget(section_head(self._context, msg("Needs manual intervention or repair")))
        for column in comparison.columns:
            self._stops.addSpacing(4)
            self._stops.addWidget(plain_label(self._context, column.design.label, points=9.75, face=Face.SEMIBOLD))
            self._stops.addWidget(
                plain_label(self._context, self._manual_events_text(column), points=9.5, role=Role.DIM, wrap=True)
            )

    def _manual_events_text(self, column: Column) -> str:
        """List the events after which VMs do not recover automatically."""
        events = [
            self._context.text(group.title)
            for group in failure_groups([(column.design, column.rows)])
            if (row := group.rows[0]) is not None and (row.verdict.is_manual or row.verdict.outcome is Outcome.O)
        ]
        return " · ".join(events) if events else self._context.text(msg("None of the evaluated failures"))
