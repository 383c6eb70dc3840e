"""The Overview tab: the key rows in words, with each variant's column directly below its thumbnail."""

from collections.abc import Sequence

from PySide6.QtCore import Qt, Signal
from PySide6.QtWidgets import QSizePolicy, QToolTip, QWidget

from designer.app.layouts import column, grows
from designer.app.modes.compare.parts.answer_cells import answer_cell, title_cell
from designer.app.modes.compare.parts.key_table import KeyTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import PADDING, UNIT, plain_label, show_or_hide
from designer.assessment.failure_answers import OverviewAnswer
from designer.base.texts import Message, msg, msg_in, sentences
from designer.comparison.compare import Ranking
from designer.comparison.summary.caveats import design_caveats
from designer.comparison.summary.key_rows import ALIKE_TITLE, KeyRow, key_rows, with_cost_reference
from designer.drawing.graphics.ink import Role
from designer.model.design import Design

_COMPUTING = msg_in("comparison", "computing…")


class OverviewPanel(QWidget):
    """A click or Enter on a result plays it. On any other cell, it asks for the details."""

    play_requested = Signal(str, object, object)
    """The variant's id, the :class:`ReplayableResult`, and the title of its row."""

    details_requested = Signal(str, str)
    """The row's topic, and the variant's id."""

    variant_opened = Signal(str)
    """The id of the variant whose thumbnail was double-clicked."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._rows: Sequence[KeyRow] = ()
        self._pending = _COMPUTING
        self._ranking: Ranking | None = None
        self._chosen_id: str | None = None
        self.footnote = plain_label(context, "", points=8.5, role=Role.DIM, wrap=True)
        self.footnote.setSizePolicy(QSizePolicy.Policy.Preferred, QSizePolicy.Policy.Minimum)
        self.footnote.setContentsMargins(PADDING, 0, PADDING, 0)
        self.table = KeyTable(context, "overviewTable", msg("Overview of the variants"))
        self.table.clicked.connect(self._enter_cell)
        self.table.cell_entered.connect(self._enter_cell)
        self.table.heads.sectionDoubleClicked.connect(self._open_variant)
        self.setLayout(column(grows(self.table), self.footnote, spacing=UNIT))

    def show_comparison(self, ranking: Ranking) -> None:
        self._ranking = ranking
        self._show_heads([variant.design for variant in ranking.assessments])
        self.show_rows(key_rows(ranking, self._chosen_id))

    def set_cost_reference(self, design_id: str | None) -> None:
        """Give the costs against this variant from now on, or without one against the one that ranks first."""
        has_changed, self._chosen_id = design_id != self._chosen_id, design_id
        if has_changed and self._ranking is not None:
            self.show_rows(with_cost_reference(self._rows, self._ranking, design_id), self._pending)

    def begin(self, designs: Sequence[Design], rows: Sequence[KeyRow]) -> None:
        """Show the first rows of a new comparison."""
        self._ranking = None
        self._show_heads(designs)
        self.show_rows(rows)

    def abandon(self) -> None:
        """Keep the known rows, and say that the pending ones will not come."""
        self.show_rows(self._rows, msg("Not compared"))

    def show_rows(self, rows: Sequence[KeyRow], pending: Message = _COMPUTING) -> None:
        """``pending`` stands in the cells of a row without answers."""
        self._rows, self._pending = rows, pending
        designs = self.table.heads.designs
        lines = [self._row(row) for row in rows if row.shared is None]
        if alike := [self._row(row) for row in rows if row.shared is not None]:
            heading = FactRow((FactCell(self._context.text(ALIKE_TITLE)), *[FactCell("")] * len(designs)))
            lines += [heading, *alike]
        self.table.show_columns(self._context.text(msg("Criterion")), designs, lines)

    def explain_in_place(self) -> None:
        """Show the current cell's explanation as a tooltip."""
        table, index = self.table, self.table.currentIndex()
        below = table.viewport().mapToGlobal(table.visualRect(index).center())
        QToolTip.showText(below, index.data(Qt.ItemDataRole.ToolTipRole), table)

    def _show_heads(self, designs: Sequence[Design]) -> None:
        self.table.heads.show_designs(designs)
        caveats = design_caveats(designs)
        show_or_hide(self.footnote, self._context.text(sentences(*caveats)) if caveats else "")

    def _open_variant(self, section: int) -> None:
        if 0 < section <= len(self.table.heads.designs):
            self.variant_opened.emit(self.table.heads.designs[section - 1].id)

    def _row(self, row: KeyRow) -> FactRow:
        context, count = self._context, len(self.table.heads.designs)
        answers = row.answers if row.shared is None else (row.shared,) * count
        cells = [answer_cell(context, answer, is_playable=_is_playable(answer)) for answer in answers]
        blanks = [FactCell(context.text(self._pending), Role.DIM)] * count
        return FactRow((title_cell(context, row.title), *(cells or blanks)), row.topic.value)

    def _enter_cell(self) -> None:
        topic, design_id = self.table.chosen
        row = next((row for row in self._rows if row.topic.value == topic), None)
        if row is None:
            return
        ids = [design.id for design in self.table.heads.designs]
        if row.shared is not None or not design_id:
            design_id = self._design_for_all(row, ids)
        answer = row.answers[ids.index(design_id)] if row.answers else None
        if answer is not None and _is_playable(answer):
            self.play_requested.emit(design_id, answer.shown_by, row.title)
        else:
            self.details_requested.emit(topic, design_id)

    def _design_for_all(self, row: KeyRow, ids: Sequence[str]) -> str:
        """Return the variant that stands for a whole row: the chosen one, if the row's shared figures are its own."""
        candidates = list(ids)
        if row.shared is not None:
            printed = self._context.text(row.shared.note or "")
            own_notes = (self._context.text(answer.note or "") for answer in row.answers)
            candidates = [
                key for key, note in zip(ids, own_notes, strict=True) if printed.startswith(note)
            ] or candidates
        return self._chosen_id if self._chosen_id in candidates else candidates[0]


def _is_playable(answer: OverviewAnswer) -> bool:
    return answer.shown_by is not None and bool(answer.shown_by.actions)
