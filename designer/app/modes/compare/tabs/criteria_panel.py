"""The Criteria tab: each criterion for every variant, with an explanation of the selected cell."""

from PySide6.QtWidgets import QWidget

from designer.app.layouts import column, grows
from designer.app.modes.compare.parts.compare_parts import ExplanationPane, criterion_cell
from designer.app.modes.compare.parts.compared_table import ComparedTable, WholeRows
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.base.texts import msg
from designer.comparison.compare import Comparison
from designer.comparison.criterion import Criterion
from designer.model.design import Design

_TITLE_WIDTH, _TITLE_SPARE = 128, 44


class CriteriaPanel(QWidget):
    """The best value in each row is bold."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._comparison: Comparison | None = None
        self.table = ComparedTable(
            context, "criteriaTable", msg("Criteria for every variant"), least=_TITLE_WIDTH, spare=_TITLE_SPARE
        )
        self.table.cell_chosen.connect(self._explain)
        self._room = WholeRows(self.table)
        self.why = ExplanationPane(context)
        self.setLayout(column(grows(self._room), self.why, spacing=0))

    def show_comparison(self, comparison: Comparison) -> None:
        self._comparison = comparison
        designs = [column.design for column in comparison.columns]
        rows = [self._row(criterion, designs) for criterion in comparison.shown_criteria]
        self.table.show_columns(self._context.text(msg("Criterion")), designs, rows)
        self._room.fit()

    def _row(self, criterion: Criterion, designs: list[Design]) -> FactRow:
        title = self._context.text(criterion.title)
        cells = [FactCell(title, hint=title, key=criterion.id, wraps=True)]
        for place, design in enumerate(designs):
            cells.append(criterion_cell(self._context, criterion, place, f"{criterion.id}\n{design.id}"))
        return FactRow(tuple(cells), criterion.id)

    def _explain(self, criterion_id: str, design: Design | None) -> None:
        comparison = self._comparison
        if comparison is None or not criterion_id:
            self.why.clear()
            return
        criterion = comparison.criterion(criterion_id)
        if design is None:
            self.why.set_text(criterion.title, msg("Select a cell in a variant's column."), ())
            return
        place = [column.design.id for column in comparison.columns].index(design.id)
        title = msg("{criterion} in {label}", criterion=criterion.title, label=design.label)
        self.why.set_text(title, criterion.cells[place].reason, ())
