"""The variants' totals, which stay in view below the price table and follow its columns."""

from PySide6.QtCore import Qt
from PySide6.QtWidgets import QTableWidget

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.modes.compare.prices.price_cells import CELL_PADDING, alignment_of, cell_item
from designer.app.modes.compare.prices.price_columns import FIRST_VARIANT, NAME
from designer.app.modes.compare.prices.price_table import PriceTable
from designer.app.services.context import AppContext
from designer.app.widgets.item_views import set_up_for_reading
from designer.base.texts import Message, capitalised, msg, msg_n, with_label
from designer.costs.bill import EACH_YEAR, PURCHASE, marked_as_example
from designer.costs.categories import column_text, total_figure
from designer.costs.pricing import cost_terms
from designer.costs.total import TotalCost, comparable_prices, total_of
from designer.drawing.graphics.ink import Face, Role
from designer.model.prices import PriceColumn
from designer.model.project import Project

_HEIGHT = 40


class TotalsRow(QTableWidget):
    """Its last column is empty. It stands below the table's scroll bar, so that both scroll equally far sideways."""

    def __init__(self, context: AppContext, table: PriceTable) -> None:
        super().__init__(1, FIRST_VARIANT)
        self._context = context
        self._table = table
        self.setAccessibleName(context.text(msg("Total")))
        set_up_for_reading(self)
        self.setSelectionMode(QTableWidget.SelectionMode.NoSelection)
        self.setFocusPolicy(Qt.FocusPolicy.NoFocus)
        self.setAutoScroll(False)
        self.setShowGrid(False)
        self.setWordWrap(False)
        self.setFont(interface_font(10.0, Face.SEMIBOLD))
        # The style adds three pixels to an item's padding.
        self.setStyleSheet(
            f"QTableView {{ background: #{context.ink[Role.BACKGROUND]}; }}"
            f"QTableView::item {{ padding: 0 {CELL_PADDING - 3}px; }}"
        )
        self.horizontalHeader().hide()
        self.horizontalHeader().setMinimumSectionSize(0)
        self.setRowHeight(0, _HEIGHT)
        self.setFixedHeight(_HEIGHT)
        self.setSpan(0, NAME, 1, FIRST_VARIANT)
        self.setHorizontalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
        self.setHorizontalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        self.setVerticalScrollBarPolicy(Qt.ScrollBarPolicy.ScrollBarAlwaysOff)
        table.header.sectionResized.connect(self._follow_columns)
        table.horizontalScrollBar().valueChanged.connect(self.horizontalScrollBar().setValue)
        self.horizontalScrollBar().valueChanged.connect(table.horizontalScrollBar().setValue)

    def show_project(self, project: Project) -> None:
        currency, years = cost_terms(project.designs[0], project.prices)
        title = msg_n("Total over {n} year", "Total over {n} years", years)
        self.setColumnCount(FIRST_VARIANT + len(project.designs) + 1)
        self.takeItem(0, self.columnCount() - 1)
        self._put(NAME, marked_as_example(title) if project.prices.is_example else title)
        prices = comparable_prices(project)
        for column, design in enumerate(project.designs, start=FIRST_VARIANT):
            total = total_of(design, prices)
            role = Role.FAINT if design.id in self._context.settings.left_out_ids else Role.TEXT
            self._put(column, total_figure(total, currency), self._hint(design.label, total), role)
        self._follow_columns()

    def texts(self) -> list[str]:
        """Return the totals in the order of the variants."""
        items = (self.item(0, column) for column in range(FIRST_VARIANT, self.columnCount()))
        return [item.text() for item in items if item]

    def widest_total(self) -> int:
        return max(map(self.fontMetrics().horizontalAdvance, self.texts())) + 2

    def _put(self, column: int, text: Message, hint: str = "", role: Role = Role.TEXT) -> None:
        item = cell_item(self._context, text, role, hint)
        item.setTextAlignment(alignment_of(column))
        self.setItem(0, column, item)

    def _hint(self, label: str, total: TotalCost) -> str:
        lines = [label]
        for title, column in ((PURCHASE, PriceColumn.ONCE), (EACH_YEAR, PriceColumn.YEARLY)):
            line = with_label(capitalised(title), column_text(total, column))
            lines.append(self._context.text(line))
        return "\n".join(lines)

    def _follow_columns(self) -> None:
        for column in range(self.columnCount() - 1):
            self.setColumnWidth(column, self._table.columnWidth(column))
        self.setColumnWidth(self.columnCount() - 1, self._table.verticalScrollBar().sizeHint().width())
