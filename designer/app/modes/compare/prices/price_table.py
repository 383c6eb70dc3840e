"""The price table: a row for each kind of part, in which its price is typed, and a column for each variant."""

from collections.abc import Sequence
from functools import partial

from PySide6.QtCore import QAbstractItemModel, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence, QPainter, QResizeEvent
from PySide6.QtWidgets import QAbstractItemDelegate, QLineEdit, QStyleOptionViewItem, QTableWidget, QWidget

from designer.app.formatting.typed_price import amount_text, yearly_reading
from designer.app.modes.compare.prices.cost_name import CostNameField
from designer.app.modes.compare.prices.price_cells import ROW_HEIGHT, Index, field_rect, paint_cell
from designer.app.modes.compare.prices.price_columns import FIRST_PRICE, FIRST_VARIANT, NAME, PriceHeader
from designer.app.modes.compare.prices.price_entry import parse_quantity, price_edit
from designer.app.modes.compare.prices.row_items import QUANTITY_HINT, name_item, price_item, quantity_item
from designer.app.services.context import AppContext
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.item_views import set_up_for_typing
from designer.base.errors import EditRefused
from designer.base.texts import msg
from designer.costs.parts import box_parts
from designer.costs.price_rows import PriceRow, offered_rows, price_rows, unused_price_rows
from designer.costs.pricing import cost_terms
from designer.costs.short_names import short_names
from designer.costs.total import lacks_exchange_rate
from designer.editing.commands.prices import SetNamedCost, SetPrices, named_costs
from designer.model.prices import NO_PRICE, NamedCost, PriceColumn, RowReference
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.part_kinds import named_cost_kind, named_cost_place

_Hint = QAbstractItemDelegate.EndEditHint
_PER_YEAR = FIRST_PRICE + 1


class PriceTable(QTableWidget):
    """Shows a project that has variants, and proposes edits to it. Its rows never change under an open editor."""

    edited = Signal(object)
    """The command for what was typed, pasted or deleted."""

    previewed = Signal(object)
    """The project as it would be with the text that is being typed."""

    refused = Signal(object)
    """The message for input that is not a price."""

    understood = Signal(str)
    """How the recurring prices that were entered count."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._project = Project()
        self.rows: tuple[PriceRow, ...] = ()
        self.setAccessibleName(context.text(msg("Prices")))
        self.header = PriceHeader(context, self)
        self.setHorizontalHeader(self.header)
        self.typing = _PriceEditor(context, self)
        self.setItemDelegate(self.typing)
        set_up_for_typing(self)
        self.setTabKeyNavigation(False)
        self.setShowGrid(False)
        self.setHorizontalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
        self.setVerticalScrollMode(QTableWidget.ScrollMode.ScrollPerPixel)
        self.verticalHeader().setDefaultSectionSize(ROW_HEIGHT)

    @property
    def current_row(self) -> PriceRow | None:
        return self.rows[self.currentRow()] if 0 <= self.currentRow() < len(self.rows) else None

    def show_project(self, project: Project) -> None:
        """Fill the table, keeping the current cell and the scroll position."""
        self._project = project
        if self.state() is not QTableWidget.State.EditingState:
            self._fill()

    def go_to(self, part_kind: str) -> None:
        """Go to the price of this kind of part, or else to the first that is estimated."""
        asked = [row for row in self.rows if row.kind == part_kind]
        estimated = [row for row in self.rows if row.estimate]
        for row in [*asked, *estimated, *self.rows][:1]:
            lacks_only_yearly = row.estimate is not None and not row.estimate.once
            self.setCurrentCell(self.rows.index(row), _PER_YEAR if lacks_only_yearly else FIRST_PRICE)
            self.scrollTo(self.currentIndex())

    def add_cost(self, owner: str) -> None:
        """Add a named cost to this variant, or to all, and start editing its name, with the list's rows on offer."""
        self.commit_pending()
        position = len(named_costs(self._project, owner))
        self.edited.emit(SetNamedCost(owner, position, NamedCost(name=self._context.text(msg("Other costs")))))
        self.setFocus()
        for at, row in enumerate(self.rows):
            if row.kind == named_cost_kind(owner, position):
                self.setCurrentCell(at, NAME)
                self.edit(self.currentIndex())
        if isinstance(field := self.indexWidget(self.currentIndex()), CostNameField):
            field.offer_rows()

    def name_field(self, row: int, parent: QWidget) -> CostNameField:
        field = CostNameField(self._context, offered_rows(self._project), self._currency, parent)
        field.setText(self._context.text(self.rows[row].title))
        return field

    def rename_cost(self, row: int, text: str) -> None:
        if name := " ".join(text.split()):
            self._change_cost(row, name=name)

    def tie_cost(self, row: int, list_row: RowReference) -> None:
        """The row of the price list gives the cost its name and its price."""
        self._change_cost(row, name=list_row.cost_name, price=NO_PRICE, list_row=list_row)

    def enter_quantity(self, row: int, text: str) -> None:
        try:
            self._change_cost(row, count=parse_quantity(text))
        except EditRefused as refusal:
            self.refused.emit(refusal.message)

    def delete_cost(self) -> None:
        self.setFocus()
        if self.current_row and (place := named_cost_place(self.current_row.kind)):
            self.edited.emit(SetNamedCost(*place, None))

    def preview(self, row: int, column: int, text: str) -> None:
        """Text that is no price leaves the project as it is."""
        try:
            self.previewed.emit(self._edit(row, column, [[text]]).apply(self._project))
        except EditRefused:
            self.previewed.emit(self._project)

    def enter(self, row: int, column: int, cells: Sequence[Sequence[str]]) -> None:
        """Propose a block of cells from this one on."""
        try:
            edit = self._edit(row, column, cells)
        except EditRefused as refusal:
            self.refused.emit(refusal.message)
            return
        self.edited.emit(edit)
        readings = [yearly_reading(text, self._currency) for texts in cells for text in texts]
        if any(readings):
            self.understood.emit(" ".join(self._context.text(reading) for reading in readings if reading))

    def commit_pending(self) -> None:
        if (editor := self.indexWidget(self.currentIndex())) is not None:
            self.typing.take(editor)

    def closeEditor(self, editor: QWidget, hint: QAbstractItemDelegate.EndEditHint) -> None:
        """Show what was entered, and then move on as a spreadsheet does."""
        super().closeEditor(editor, _Hint.NoHint)
        self._fill()
        self.previewed.emit(self._project)
        if hint is _Hint.RevertModelCache:
            self.understood.emit("")
        elif hint is not _Hint.NoHint and self.rows:
            self._move_on(hint)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        row, column = self.currentRow(), self.currentColumn()
        is_price = self.current_row is not None and FIRST_PRICE <= column < FIRST_VARIANT
        if is_price and event.matches(QKeySequence.StandardKey.Paste):
            self.enter(row, column, [line.split("\t") for line in QGuiApplication.clipboard().text().splitlines()])
        elif is_price and event.key() in {Qt.Key.Key_Delete, Qt.Key.Key_Backspace}:
            self.enter(row, column, [[""]])
        elif is_price and event.key() in {Qt.Key.Key_Return, Qt.Key.Key_Enter}:
            self._move_on(_Hint.SubmitModelCache)
        elif column == NAME and event.key() == Qt.Key.Key_Delete:
            self.delete_cost()
        else:
            super().keyPressEvent(event)

    def resizeEvent(self, event: QResizeEvent) -> None:
        super().resizeEvent(event)
        self.header.fit()

    @property
    def _currency(self) -> str:
        return cost_terms(self._project.designs[0], self._project.prices)[0]

    def _edit(self, row: int, column: int, cells: Sequence[Sequence[str]]) -> SetPrices:
        return price_edit(self.rows[row:], column - FIRST_PRICE, cells, self._currency)

    def _change_cost(self, row: int, **fields: object) -> None:
        if place := named_cost_place(self.rows[row].kind):
            owner, position = place
            for cost in named_costs(self._project, owner)[position : position + 1]:
                self.edited.emit(SetNamedCost(owner, position, cost.evolve(**fields)))

    def _column_after_name(self) -> int:
        """A cost that has its price from the list needs only its quantity."""
        row = self.current_row
        if row is None or not row.listing.price.is_entered:
            return FIRST_PRICE
        return next((FIRST_VARIANT + at for at, count in enumerate(row.counts) if count), FIRST_PRICE)

    def _move_on(self, hint: QAbstractItemDelegate.EndEditHint) -> None:
        """Enter moves down, or from a name to its price or quantity. Tab goes through the two price columns."""
        row, column = self.currentRow(), self.currentColumn()
        if column == NAME:
            column = self._column_after_name()
            if column >= FIRST_VARIANT:
                self.understood.emit(self._context.text(QUANTITY_HINT))
        elif hint is _Hint.SubmitModelCache or column >= FIRST_VARIANT:
            row += 1
        else:
            step = 1 if hint is _Hint.EditNextItem else -1
            rows_on, field = divmod(column - FIRST_PRICE + step, len(PriceColumn))
            row += rows_on
            column = FIRST_PRICE + field
        if 0 <= row < len(self.rows):
            self.setCurrentCell(row, column)
            is_editable = bool(self.currentIndex().flags() & Qt.ItemFlag.ItemIsEditable)
            if is_editable and hint is not _Hint.SubmitModelCache:
                self.edit(self.currentIndex())

    def _fill(self) -> None:
        context, project = self._context, self._project
        labels = [design.label for design in project.designs]
        self.rows = _shown_rows(project)
        self.setRowCount(len(self.rows))
        self.header.show_variants(labels)
        estimates_currency = RATES_CURRENCY if lacks_exchange_rate(project.designs[0], project.prices) else None
        for at, (row, name) in enumerate(zip(self.rows, short_names(self.rows, labels), strict=True)):
            items = [name_item(context, row, name, project.prices)]
            items += [price_item(context, row, column, estimates_currency) for column in PriceColumn]
            items += [quantity_item(context, row, count) for count in row.counts]
            for column, item in enumerate(items):
                self.setItem(at, column, item)
        if self.currentRow() < 0:
            self.setCurrentCell(0, FIRST_PRICE)


def _shown_rows(project: Project) -> tuple[PriceRow, ...]:
    """A box has a row only while it has a price."""
    boxes = {part.kind for design in project.designs for part in box_parts(design)}
    rows = [row for row in price_rows(project) if row.kind not in boxes or row.price.is_entered]
    return (*rows, *unused_price_rows(project))


class _PriceEditor(CommittingDelegate):
    """Hands the typed text to the table; the cells change only when the project does."""

    def __init__(self, context: AppContext, table: PriceTable) -> None:
        super().__init__(table)
        self._context = context
        self._table = table

    def paint(self, painter: QPainter, option: QStyleOptionViewItem, index: Index) -> None:
        paint_cell(self._context, painter, option, index)

    def make_editor(self, parent: QWidget, _option: QStyleOptionViewItem, index: Index) -> QWidget:
        """A price's editor starts with the typed amount alone, so that one from the list never becomes typed."""
        row = self._table.rows[index.row()]
        if index.column() == NAME:
            field = self._table.name_field(index.row(), parent)
            field.row_clicked.connect(partial(self.take, field, _Hint.SubmitModelCache))
            return field
        if index.column() >= FIRST_VARIANT:
            count = row.counts[index.column() - FIRST_VARIANT]
            return QLineEdit(str(count), parent, alignment=Qt.AlignmentFlag.AlignRight)
        typed = row.price.cell(tuple(PriceColumn)[index.column() - FIRST_PRICE])
        editor = QLineEdit(amount_text(typed, self._context.translator), parent)
        editor.setPlaceholderText(index.data() if typed is None else "")
        editor.setAlignment(Qt.AlignmentFlag.AlignRight)
        editor.textEdited.connect(partial(self._table.preview, index.row(), index.column()))
        return editor

    def updateEditorGeometry(self, editor: QWidget, option: QStyleOptionViewItem, index: Index) -> None:
        editor.setGeometry(option.rect.adjusted(1, 1, -1, -2) if index.column() == NAME else field_rect(option.rect))

    def setEditorData(self, editor: QWidget, index: Index) -> None:
        """Keep the text with which the editor was created."""

    def setModelData(self, editor: QWidget, _model: QAbstractItemModel, index: Index) -> None:
        if isinstance(editor, CostNameField) and editor.chosen is not None:
            self._table.tie_cost(index.row(), editor.chosen)
        elif isinstance(editor, CostNameField):
            self._table.rename_cost(index.row(), editor.text())
        elif isinstance(editor, QLineEdit) and index.column() >= FIRST_VARIANT:
            self._table.enter_quantity(index.row(), editor.text())
        elif isinstance(editor, QLineEdit) and editor.isModified():
            self._table.enter(index.row(), index.column(), [[editor.text()]])
