"""The first panel under Details: the targets, and the results that the overview leaves out."""

from collections.abc import Sequence

from PySide6.QtWidgets import QWidget

from designer.app.layouts import column, grows
from designer.app.modes.compare.parts.answer_cells import answer_cell, title_cell
from designer.app.modes.compare.parts.key_table import KeyTable
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactRow
from designer.app.widgets.parts import PADDING, UNIT, plain_label
from designer.assessment.target_texts import targets_text
from designer.base.texts import msg
from designer.comparison.summary.key_rows import KeyRow
from designer.drawing.graphics.ink import Role
from designer.model.design import Design


class ResultsPanel(QWidget):
    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self.targets = plain_label(context, "", points=9.0, role=Role.DIM, wrap=True)
        self.table = KeyTable(context, "resultsTable", msg("Other results"), can_choose=False)
        self.setLayout(column(column(self.targets, margins=(PADDING, UNIT)), grows(self.table), spacing=UNIT))

    def show_results(self, designs: Sequence[Design], rows: Sequence[KeyRow]) -> None:
        context = self._context
        planned = next((design for design in designs if not design.is_today), designs[0])
        self.targets.setText(context.text(msg("Targets: {targets}", targets=targets_text(planned))))
        lines = []
        for row in rows:
            cells = (answer_cell(context, answer) for answer in row.answers)
            lines.append(FactRow((title_cell(context, row.title), *cells), row.topic.value))
        self.table.heads.show_designs(designs)
        self.table.show_columns(context.text(msg("Criterion")), designs, lines)
