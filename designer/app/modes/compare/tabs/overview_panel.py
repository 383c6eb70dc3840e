"""The Overview tab: the targets, and the key rows in words, each variant's column directly below its thumbnail."""

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from designer.app.layouts import column, grows, row
from designer.app.modes.compare.parts.compare_parts import RATING_STYLES
from designer.app.modes.compare.parts.key_table import KeyTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import PADDING, UNIT, link_button, plain_label, show_or_hide
from designer.assessment.failure_answers import OverviewAnswer
from designer.assessment.target_texts import targets_text
from designer.base.texts import Message, msg, msg_in, sentences
from designer.comparison.compare import Ranking
from designer.comparison.summary.key_rows import (
    KeyRow,
    design_caveats,
    key_caveats,
    key_rows,
    ranked_rows,
    with_cost_reference,
)
from designer.drawing.graphics.ink import Role
from designer.model.design import Design

_COMPUTING = msg_in("comparison", "computing…")
_POINTS = 9.0


class OverviewPanel(QWidget):
    """A click or Enter on a cell asks for its details."""

    details_requested = Signal(str, str, str)
    """The row's topic, the variant's id, and the failure that the cell describes (empty if none)."""

    variant_opened = Signal(str)
    """The id of the variant whose thumbnail was double-clicked."""

    targets_asked = Signal(str)
    """The id of the variant whose targets are shown."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._events: dict[tuple[str, str], str] = {}
        self._rows: Sequence[KeyRow] = ()
        self._pending = _COMPUTING
        self._ranking: Ranking | None = None
        self._chosen_id: str | None = None
        self._targets_of = ""
        self.targets, self.footnote = (
            plain_label(context, "", points=_POINTS, role=Role.DIM, wrap=True) for _ in range(2)
        )
        for label in (self.targets, self.footnote):
            label.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
            label.setContentsMargins(PADDING, UNIT, PADDING, UNIT)
        self.change = link_button(context, msg("Change…"))
        self.change.setAccessibleName(context.text(msg("Change the targets")))
        self.change.clicked.connect(lambda: self.targets_asked.emit(self._targets_of))
        self.table = KeyTable(context)
        self.table.clicked.connect(self._ask_details)
        self.table.cell_entered.connect(self._ask_details)
        self.table.heads.sectionDoubleClicked.connect(self._open_variant)
        line = row(grows(self.targets), self.change)
        self.setLayout(column(line, grows(self.table), self.footnote, spacing=UNIT))

    def show_early(self, ranking: Ranking) -> None:
        """Show all but the downtime, which then takes its row without moving anything."""
        self._show_ranked(ranking, ranked_rows(ranking, self._chosen_id))

    def show_comparison(self, comparison: Ranking) -> None:
        self._show_ranked(comparison, key_rows(comparison, self._chosen_id))

    def set_cost_reference(self, design_id: str) -> None:
        """Give the costs against this variant from now on."""
        has_changed, self._chosen_id = design_id != self._chosen_id, design_id
        if has_changed and self._ranking is not None:
            self.show_rows(with_cost_reference(self._rows, self._ranking, design_id), self._pending)

    def begin(self, designs: Sequence[Design], rows: Sequence[KeyRow]) -> None:
        """Show the first rows of a new comparison, in which no variant ranks first yet."""
        self._ranking = None
        self._show_heads(designs, design_caveats(designs))
        self._show_targets(designs[0])
        self.table.heads.marked_column = -1
        self.show_rows(rows)

    def abandon(self) -> None:
        """Keep the known rows, and say that the pending ones will not come."""
        self.show_rows(self._rows, msg("Not compared"))

    def show_rows(self, rows: Sequence[KeyRow], pending: Message = _COMPUTING) -> None:
        """``pending`` stands in the cells of a row without answers."""
        heads, self._rows, self._pending = self.table.heads, rows, pending
        self._events = {
            (row.topic.value, design.id): answer.event
            for row in rows
            for design, answer in zip(heads.designs, row.answers, strict=False)
        }
        title = self._context.text(msg("Criterion"))
        self.table.show_columns(title, heads.designs, [self._row(row, pending) for row in rows])

    def explain_in_place(self) -> None:
        """Show the current cell's explanation as a tooltip."""
        table, index = self.table, self.table.currentIndex()
        below = table.viewport().mapToGlobal(table.visualRect(index).center())
        QToolTip.showText(below, index.data(Qt.ItemDataRole.ToolTipRole), table)

    def _show_ranked(self, comparison: Ranking, rows: Sequence[KeyRow]) -> None:
        designs = [variant.design for variant in comparison.assessments]
        self._ranking = comparison
        self._show_heads(designs, key_caveats(comparison))
        self.show_rows(rows)
        if (recommendation := comparison.recommendation) is not None:
            place = [design.id for design in designs].index(recommendation.design)
            self.table.heads.marked_column = 1 + place if len(designs) > 1 else -1
            self._show_targets(designs[place])

    def _show_heads(self, designs: Sequence[Design], caveats: Sequence[Message]) -> None:
        self.table.heads.show_designs(designs)
        show_or_hide(self.footnote, self._context.text(sentences(*caveats)) if caveats else "")

    def _show_targets(self, design: Design) -> None:
        self._targets_of = design.id
        self.targets.setText(self._context.text(msg("Targets: {targets}", targets=targets_text(design))))

    def _open_variant(self, section: int) -> None:
        if 0 < section <= len(self.table.heads.designs):
            self.variant_opened.emit(self.table.heads.designs[section - 1].id)

    def _row(self, row: KeyRow, pending: Message) -> FactRow:
        name = self._context.text(row.title)
        title = FactCell(name, bold=True, hint=name)
        blanks = [FactCell(self._context.text(pending), Role.DIM)] * len(self.table.heads.designs)
        return FactRow((title, *(map(self._cell, row.answers) if row.answers else blanks)), row.topic.value)

    def _cell(self, answer: OverviewAnswer) -> FactCell:
        text, note = self._context.text(answer.text), self._context.text(answer.note or "")
        sign, role = ("", Role.TEXT) if answer.tone is None else RATING_STYLES[answer.tone]
        best = self._context.text(msg("Best in this row")) if answer.is_best else ""
        hint = "\n".join(filter(None, (text, note, best, self._context.text(answer.reason))))
        return FactCell(text, role, bold=answer.is_best, hint=hint, letter=sign, note=note)

    def _ask_details(self) -> None:
        topic, design_id = self.table.chosen
        if topic:
            design_id = design_id or self.table.heads.designs[0].id
            self.details_requested.emit(topic, design_id, self._events.get((topic, design_id), ""))
