"""The price table: a row for each kind of part, a column for each variant, and the totals."""

from collections.abc import Sequence
from functools import partial
from textwrap import fill

from PySide6.QtCore import QAbstractItemModel, QModelIndex, QPersistentModelIndex, QSize, Qt, Signal
from PySide6.QtGui import QGuiApplication, QKeyEvent, QKeySequence
from PySide6.QtWidgets import (
    QAbstractItemDelegate,
    QAbstractItemView,
    QHeaderView,
    QLineEdit,
    QStyleOptionViewItem,
    QTableWidget,
    QTableWidgetItem,
    QWidget,
)

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.formatting.typed_price import amount_text, yearly_reading
from designer.app.modes.compare.prices.price_entry import FIELDS, price_edit
from designer.app.modes.compare.prices.price_sums import estimated_text, price_sums
from designer.app.services.context import AppContext
from designer.app.widgets.cell_typing import CommittingDelegate
from designer.app.widgets.item_views import TYPING_EDITS
from designer.base.errors import EditRefused
from designer.base.texts import Message, msg, msg_n, sentences
from designer.costs.bill import EACH_YEAR, PURCHASE, marked_as_example
from designer.costs.parts import OTHER, box_parts
from designer.costs.price_rows import PriceRow, price_rows, unused_price_rows
from designer.costs.pricing import cost_terms
from designer.costs.total import lacks_exchange_rate
from designer.drawing.graphics.ink import Face, Role
from designer.editing.commands.prices import SetNamedCost, SetPrices, named_costs
from designer.model.prices import MOST_COST_NAME_LENGTH, NamedCost, PriceColumn
from designer.model.project import Project
from designer.model.project_data.currency import RATES_CURRENCY
from designer.model.project_data.part_kinds import named_cost_kind, named_cost_place

FIRST_PRICE = 1
FIRST_VARIANT = FIRST_PRICE + len(FIELDS)
_PRICE_WIDTH, _SUM_WIDTH = 124, 144
_LEAST_TITLE_WIDTH = 320
_HEADING_CHARACTERS = 16
_CELL_PADDING = 20
_ODD_PRICE = msg("Is this price right? It is over five times, or under a fifth of, what the rates give.")
_Index = QModelIndex | QPersistentModelIndex


class PriceTable(QTableWidget):
    """Shows a project and proposes edits to it. The totals follow the text while it is typed."""

    edited = Signal(object)
    """The command for what was typed, pasted or deleted."""

    refused = Signal(object)
    """The message for input that is not a price."""

    understood = Signal(str)
    """How the recurring prices that were entered count."""

    def __init__(self, context: AppContext) -> None:
        super().__init__()
        self._context = context
        self._project = Project()
        self._rows: tuple[PriceRow, ...] = ()
        self._estimates_currency = ""
        self.setAccessibleName(context.text(msg("Prices")))
        self.typing = _PriceEditor(self)
        self.setItemDelegate(self.typing)
        self.setTabKeyNavigation(False)
        self.setSelectionMode(QAbstractItemView.SelectionMode.SingleSelection)
        self.setEditTriggers(TYPING_EDITS)
        self.verticalHeader().hide()
        self.verticalHeader().setSectionResizeMode(QHeaderView.ResizeMode.ResizeToContents)
        self.horizontalHeader().sectionResized.connect(self.resizeRowsToContents)

    def show_project(self, project: Project) -> None:
        """Fill the table, keeping the current cell."""
        self._project = project
        optional = {OTHER, *(part.kind for design in project.designs for part in box_parts(design))}
        self._rows = tuple(row for row in price_rows(project) if row.kind not in optional or row.price.is_entered)
        self._estimates_currency = ""
        if project.designs:
            self._rows += unused_price_rows(project)
            if lacks_exchange_rate(project.designs[0], project.prices):
                self._estimates_currency = RATES_CURRENCY
        self.setRowCount(len(self._rows) + 3)
        self._show_headings([design.label for design in project.designs])
        for at, row in enumerate(self._rows):
            self._show_row(at, row)
        self._show_totals(project)
        if self.currentRow() < 0:
            in_doubt = (at for at, row in enumerate(self._rows) if row.to_check)
            self.setCurrentCell(next(in_doubt, 0), FIRST_PRICE)

    def go_to(self, part_kind: str) -> None:
        """Select the part's purchase or, if it is only rented, its yearly cost."""
        for at, row in enumerate(self._rows):
            if row.kind == part_kind:
                is_rented = row.estimate is not None and not row.estimate.once
                self.setCurrentCell(at, FIRST_PRICE + 1 if is_rented else FIRST_PRICE)

    def kinds_to_check(self, *, only_current: bool = False) -> tuple[str, ...]:
        rows = (row for at, row in enumerate(self._rows) if at == self.currentRow() or not only_current)
        return tuple(row.kind for row in rows if row.to_check)

    def cost_place(self, row: int) -> tuple[str, int] | None:
        return named_cost_place(self._rows[row].kind) if 0 <= row < len(self._rows) else None

    def add_cost(self, owner: str) -> None:
        """Add a named cost to this variant, or to all, and start editing its name."""
        self.setFocus()
        position = len(named_costs(self._project, owner))
        self.edited.emit(SetNamedCost(owner, position, NamedCost(name=self._context.text(msg("Other costs")))))
        for at, row in enumerate(self._rows):
            if row.kind == named_cost_kind(owner, position):
                self.scrollToBottom()
                self.setCurrentCell(at, 0)
                self.edit(self.currentIndex())

    def rename_cost(self, row: int, text: str) -> None:
        if (place := self.cost_place(row)) and (name := " ".join(text.split())):
            self.edited.emit(SetNamedCost(*place, NamedCost(name=name, price=self._rows[row].price)))

    def delete_cost(self) -> None:
        self.setFocus()
        if place := self.cost_place(self.currentRow()):
            self.edited.emit(SetNamedCost(*place, None))

    def amount_text(self, row: int, column: int) -> str:
        """Return the text with which editing a price starts."""
        return self._number(getattr(self._rows[row].price, FIELDS[column - FIRST_PRICE]))

    def preview(self, row: int, column: int, text: str) -> None:
        """Show the totals that the text would give; for text that is no price, those of the project."""
        try:
            self._show_totals(self._edit(row, column, [[text]]).apply(self._project))
        except EditRefused:
            self._show_totals(self._project)

    def enter(self, row: int, column: int, cells: Sequence[Sequence[str]]) -> None:
        """Propose a block of cells from this one on."""
        try:
            self.edited.emit(self._edit(row, column, cells))
        except EditRefused as refusal:
            self.refused.emit(refusal.message)
        else:
            readings = filter(None, (yearly_reading(text, self._currency) for texts in cells for text in texts))
            self.understood.emit(" ".join(map(self._context.text, readings)))

    def closeEditor(self, editor: QWidget, hint: QAbstractItemDelegate.EndEditHint) -> None:
        super().closeEditor(editor, hint)
        self._show_totals(self._project)
        if hint is QAbstractItemDelegate.EndEditHint.SubmitModelCache:  # Enter moves down, as in a spreadsheet
            row, column = self.currentRow(), self.currentColumn()
            self.setCurrentCell(min(row + 1, len(self._rows) - 1) if column else row, column or FIRST_PRICE)

    def keyPressEvent(self, event: QKeyEvent) -> None:
        row, column = self.currentRow(), self.currentColumn()
        is_price = 0 <= row < len(self._rows) and FIRST_PRICE <= column < FIRST_VARIANT
        if is_price and event.matches(QKeySequence.StandardKey.Paste):
            self.enter(row, column, [line.split("\t") for line in QGuiApplication.clipboard().text().splitlines()])
        elif is_price and event.key() in {Qt.Key.Key_Delete, Qt.Key.Key_Backspace}:
            self.enter(row, column, [[""]])
        elif column == 0 and event.key() == Qt.Key.Key_Delete:
            self.delete_cost()
        else:
            super().keyPressEvent(event)

    @property
    def _currency(self) -> str:
        return cost_terms(self._project.designs[0], self._project.prices)[0]

    def _edit(self, row: int, column: int, cells: Sequence[Sequence[str]]) -> SetPrices:
        return price_edit(self._rows[row:], column - FIRST_PRICE, cells, self._currency)

    def _show_headings(self, variants: Sequence[str]) -> None:
        titles = [self._context.text(title) for title in (msg("Item"), msg("Unit price"), msg("Cost per year"))]
        self.setColumnCount(FIRST_VARIANT + len(variants))
        self.setHorizontalHeaderLabels([*titles, *(fill(label, _HEADING_CHARACTERS) for label in variants)])
        head = self.horizontalHeader()
        head.setDefaultAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        left = Qt.AlignmentFlag.AlignLeft | Qt.AlignmentFlag.AlignVCenter
        self.model().setHeaderData(0, Qt.Orientation.Horizontal, left, Qt.ItemDataRole.TextAlignmentRole)
        for column in range(FIRST_PRICE, self.columnCount()):
            least = _PRICE_WIDTH if column < FIRST_VARIANT else _SUM_WIDTH
            self.setColumnWidth(column, max(least, head.sectionSizeHint(column)))
        if self.viewport().width() - head.length() + self.columnWidth(0) >= _LEAST_TITLE_WIDTH:
            head.setSectionResizeMode(0, QHeaderView.ResizeMode.Stretch)
        else:
            head.setSectionResizeMode(0, QHeaderView.ResizeMode.Interactive)
            self.setColumnWidth(0, _LEAST_TITLE_WIDTH)

    def _show_row(self, at: int, row: PriceRow) -> None:
        hint = msg("Delete this sum to price the licences by unit.") if row.is_licence_sum else row.title
        query = _ODD_PRICE if row.is_odd else None
        title = "\n".join(map(self._context.text, filter(None, (row.title, _remark(row), query))))
        item = self._put(at, 0, title, Role.PENDING if row.to_check or row.is_odd else Role.TEXT, hint=hint)
        if self.cost_place(at):
            item.setFlags(item.flags() | Qt.ItemFlag.ItemIsEditable)
        for column, field in enumerate(PriceColumn, start=FIRST_PRICE):
            text, role, tooltip = self._price_cell(row, field)
            item = self._put(at, column, text, role, hint=tooltip)
            if field is PriceColumn.ONCE or not row.is_licence_sum:
                item.setFlags(item.flags() | Qt.ItemFlag.ItemIsEditable)
        for column, count in enumerate(row.counts, start=FIRST_VARIANT):
            self._put(at, column, f"{count}\u00a0×" if count else "", Role.DIM)

    def _price_cell(self, row: PriceRow, field: PriceColumn) -> tuple[Message | str, Role, Message | str]:
        amounts = {price.cell(field) for price in row.prices}
        if len(amounts) > 1:
            entered = sorted(amount for amount in amounts if amount is not None)
            span = "–".join(dict.fromkeys(map(self._number, (entered[0], entered[-1]))))
            hint = msg("The parts of this kind have different prices, or some have none. A new price applies to all.")
            return msg("{price} (varies)", price=span), Role.PENDING, hint
        if row.estimate is None or not row.estimate.cell(field):
            return self._number(amounts.pop()), Role.PENDING if row.to_check else Role.TEXT, row.to_check or ""
        hint = msg("An estimate. Type a price to replace it; delete the price to restore it.")
        if row.follows_prices:  # as a line of its own, this would shift the rows while prices are typed
            hint = sentences(msg("Estimated from your prices for similar parts."), hint)
        return estimated_text(row.estimate.cell(field), self._estimates_currency or None), Role.DIM, hint

    def _show_totals(self, project: Project) -> None:
        if not project.designs:
            return
        at, (_, years) = self.rowCount() - 1, cost_terms(project.designs[0], project.prices)
        title = msg_n("Total over {n} year", "Total over {n} years", years)
        title = marked_as_example(title) if project.prices.is_example else title
        items = []
        for row, name, role in ((at - 2, PURCHASE, Role.DIM), (at - 1, EACH_YEAR, Role.DIM), (at, title, Role.TEXT)):
            items.append(self._put(row, 0, name, role))
            items += [self._put(row, column, "", role) for column in range(FIRST_PRICE, FIRST_VARIANT)]
        for column, design in enumerate(project.designs, start=FIRST_VARIANT):
            sums = price_sums(design, project.prices)
            total = "\n".join(map(self._context.text, filter(None, (sums.total, sums.remark))))
            items.append(self._put(at - 2, column, sums.purchase, Role.DIM))
            items.append(self._put(at - 1, column, sums.yearly, Role.DIM))
            items.append(self._put(at, column, total, Role.TEXT))
        for item in items:
            item.setFont(interface_font(10.0, Face.SEMIBOLD))

    def _put(
        self, row: int, column: int, text: Message | str, role: Role, *, hint: Message | str = ""
    ) -> QTableWidgetItem:
        item = QTableWidgetItem(self._context.text(text))
        item.setFlags(Qt.ItemFlag.ItemIsEnabled | Qt.ItemFlag.ItemIsSelectable)
        item.setForeground(self._context.colour(role))
        item.setToolTip(self._context.text(hint))
        if column:
            item.setTextAlignment(Qt.AlignmentFlag.AlignRight | Qt.AlignmentFlag.AlignVCenter)
        self.setItem(row, column, item)
        return item

    def _number(self, amount: float | None) -> str:
        return amount_text(amount, self._context.translator)


def _remark(row: PriceRow) -> Message | None:
    """Say what is unusual about a row: an old or partial price, or a part that nobody uses."""
    if row.to_check:
        return row.to_check
    if row.not_counted:
        return row.not_counted
    if not any(row.counts) and row.price.is_entered:
        return msg("No variant has this part now. Its price corrects the estimates until you delete it.")
    return None


class _PriceEditor(CommittingDelegate):
    """Hands the typed text to the table; the cells change only when the project does."""

    def __init__(self, table: PriceTable) -> None:
        super().__init__(table)
        self._table = table

    def createEditor(self, parent: QWidget, _option: QStyleOptionViewItem, index: _Index) -> QWidget:
        if index.column() == 0:
            return QLineEdit(index.data(), parent, maxLength=MOST_COST_NAME_LENGTH)
        editor = QLineEdit(self._table.amount_text(index.row(), index.column()), parent)
        editor.setAlignment(Qt.AlignmentFlag.AlignRight)
        editor.textEdited.connect(partial(self._table.preview, index.row(), index.column()))
        return editor

    def sizeHint(self, option: QStyleOptionViewItem, index: _Index) -> QSize:
        """Qt wraps the text for the whole cell, but paints it inside the padding, which can take one more line."""
        padded = QStyleOptionViewItem(option)
        padded.rect = option.rect.adjusted(0, 0, -_CELL_PADDING, 0)
        return super().sizeHint(padded, index)

    def setEditorData(self, editor: QWidget, index: _Index) -> None:
        """Keep the editor's text, which a refresh of the table would otherwise overwrite."""

    def setModelData(self, editor: QWidget, _model: QAbstractItemModel, index: _Index) -> None:
        if isinstance(editor, QLineEdit) and index.column() == 0:
            self._table.rename_cost(index.row(), editor.text())
        elif isinstance(editor, QLineEdit) and editor.isModified():
            self._table.enter(index.row(), index.column(), [[editor.text()]])
