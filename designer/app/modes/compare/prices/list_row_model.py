"""What each row of a file of prices became, as a table in which its kind, sizes and period can be corrected."""

from collections.abc import Iterable
from enum import Enum, auto
from typing import Any

from PySide6.QtCore import QAbstractTableModel, QModelIndex, Qt, Signal

from designer.app.canvas.rendering.fonts import interface_font
from designer.app.services.context import AppContext
from designer.app.widgets.fact_table import Index
from designer.base.texts import Decimal, Message, as_message, msg, msg_in, truncated
from designer.base.units import memory_text, rate_text
from designer.costs.list_rows import scaled_price
from designer.drawing.graphics.ink import Face, Role
from designer.importing.price_list.doubts import doubt_text
from designer.importing.price_list.headings import COLUMN_LABELS, SIZE_COLUMNS
from designer.importing.price_list.list_reading import ListReading
from designer.importing.price_list.product_kinds import KIND_LABELS
from designer.importing.price_list.row_prices import payments_a_year
from designer.importing.price_list.row_reading import RowReading
from designer.importing.price_list.size_ranges import size_under
from designer.importing.price_list.sizes import NEEDED_COLUMNS, states_cpus
from designer.model.list_corrections import CorrectedRow, ListColumn
from designer.model.prices import ListedProduct, PriceColumn
from designer.model.product_size import ProductKind

_Role = Qt.ItemDataRole
_MOST_SHOWN = 300
_TB_PER_GIB = 2**30 / 10**12
_PERIODS = {0: "once", 12: "per month", 4: "per quarter", 1: "per year"}
CHOICES: dict[ListColumn, dict[str, Message]] = {
    ListColumn.KIND: {kind.value: label for kind, label in KIND_LABELS.items()},
    ListColumn.PERIOD: {
        "once": msg("once"),
        "per month": msg("per month"),
        "per quarter": msg("per quarter"),
        "per year": msg("per year"),
    },
}
"""For the cells that are chosen from a list: the text that is stored, and its label."""


class RowField(Enum):
    PRODUCT = auto()
    NOTE = auto()


Field = RowField | ListColumn | PriceColumn
FIELDS: tuple[Field, ...] = (
    RowField.PRODUCT,
    RowField.NOTE,
    ListColumn.KIND,
    *SIZE_COLUMNS,
    ListColumn.PERIOD,
    *PriceColumn,
)
_HEADINGS: dict[Field, Message | str] = {
    RowField.PRODUCT: msg("Product"),
    PriceColumn.ONCE: msg("Client's price"),
    PriceColumn.YEARLY: msg("Per year"),
    RowField.NOTE: msg("Status"),
}


class ListRowModel(QAbstractTableModel):
    """The table model of a price file's rows, as they were read.

    It stores no edits. It emits each as a correction, and is then given the file as read with it.
    """

    corrected = Signal(object)
    """Carries all ``ListCorrections``, including the one just made."""

    def __init__(self, context: AppContext, reading: ListReading) -> None:
        super().__init__()
        self._context = context
        self._reading = reading
        self._markup_percent = 0.0
        self._proposed_font = interface_font(9.5, Face.ITALIC)
        self._warning = context.icon("alert-triangle", Role.PENDING)
        self._remark = context.icon("info-circle", Role.DIM)

    def show_reading(self, reading: ListReading, markup_percent: float) -> None:
        """Show a new reading of the file. The current cell and the scroll position stay if the number of rows does."""
        self._markup_percent = markup_percent
        if len(reading.rows) != len(self._reading.rows):
            self.beginResetModel()
            self._reading = reading
            self.endResetModel()
        elif reading.rows:
            self._reading = reading
            self.dataChanged.emit(self.index(0, 0), self.index(len(reading.rows) - 1, len(FIELDS) - 1))
            self.headerDataChanged.emit(Qt.Orientation.Vertical, 0, len(reading.rows) - 1)

    def row_at(self, position: int) -> RowReading:
        return self._reading.rows[position]

    def status_texts(self) -> set[str]:
        """Return the heading of the status column, and the different texts in it."""
        statuses = {_HEADINGS[RowField.NOTE], *filter(None, map(_status, self._reading.rows))}
        return set(map(self._context.text, statuses))

    def set_ticks(self, positions: Iterable[int], *, is_ticked: bool) -> None:
        self._emit_corrections(
            self.row_at(position).correction.evolve(is_unticked=not is_ticked) for position in positions
        )

    def set_confirmed(self, positions: Iterable[int], *, is_confirmed: bool) -> None:
        """Confirm the doubtful rows among these, or hold them back again."""
        rows = filter(None, (self.row_at(position).doubtful for position in positions))
        products = [row.product.as_confirmed for row in rows]
        corrections = self._reading.corrections
        change = corrections.with_confirmed if is_confirmed else corrections.without_confirmed
        self.corrected.emit(change(products))

    def details(self, row: RowReading) -> str:
        """Return a row's full description, and why it is left out, held back or not used for sizing."""
        lines = [truncated(_product_text(row), _MOST_SHOWN)]
        if row.cause is not None and row.product is None:
            lines.append(self._context.text(msg("Left out: {cause}.", cause=row.cause)))
        elif row.cause is not None:
            lines.append(self._context.text(msg("Offered only under Other cost: {cause}.", cause=row.cause)))
        elif held := row.doubtful:
            cause = doubt_text(held.doubt, held.product.size.kind)
            if row.is_confirmed:
                lines.append(self._context.text(msg("Confirmed, although {cause}.", cause=cause)))
            else:
                lines.append(self._context.text(msg("Held back: {cause}. Correct it, or confirm it.", cause=cause)))
        return "\n".join(lines)

    def rowCount(self, parent: Index = QModelIndex()) -> int:  # noqa: B008 - Qt's own default
        return 0 if parent.isValid() else len(self._reading.rows)

    def columnCount(self, parent: Index = QModelIndex()) -> int:  # noqa: B008 - Qt's own default
        return 0 if parent.isValid() else len(FIELDS)

    def flags(self, index: Index) -> Qt.ItemFlag:
        flags = super().flags(index)
        if not index.isValid():
            return flags
        field = FIELDS[index.column()]
        if field is RowField.PRODUCT:
            return flags | Qt.ItemFlag.ItemIsUserCheckable
        is_correctable = isinstance(field, ListColumn) and field in self.row_at(index.row()).cells
        return flags | Qt.ItemFlag.ItemIsEditable if is_correctable else flags

    def headerData(self, section: int, orientation: Qt.Orientation, role: int = _Role.DisplayRole) -> Any:  # noqa: ANN401 - Qt's variant
        if orientation is Qt.Orientation.Vertical:
            return str(self.row_at(section).row.number) if role == _Role.DisplayRole else None
        if role == _Role.TextAlignmentRole:
            return _alignment(FIELDS[section])
        field = FIELDS[section]
        heading = COLUMN_LABELS[field] if isinstance(field, ListColumn) else _HEADINGS[field]
        return self._context.text(heading) if role == _Role.DisplayRole else None

    def data(self, index: Index, role: int = _Role.DisplayRole) -> Any:  # noqa: ANN401 - Qt's variant
        row, field = self.row_at(index.row()), FIELDS[index.column()]
        if role == _Role.DisplayRole:
            return self._text(row, field)
        if role == _Role.EditRole and isinstance(field, ListColumn):
            return _stored_text(row, field)
        if role == _Role.CheckStateRole and field is RowField.PRODUCT:
            return Qt.CheckState.Unchecked if row.correction.is_unticked else Qt.CheckState.Checked
        if role in {_Role.ToolTipRole, _Role.AccessibleDescriptionRole}:
            return self._hint(row, field)
        return self._look(row, field, role)

    def setData(self, index: Index, value: object, role: int = _Role.EditRole) -> bool:
        row, field = self.row_at(index.row()), FIELDS[index.column()]
        if role == _Role.CheckStateRole:
            self.set_ticks([index.row()], is_ticked=Qt.CheckState(value) is Qt.CheckState.Checked)
        elif isinstance(field, ListColumn) and value != _stored_text(row, field):
            self._emit_corrections([row.corrected({field: str(value).strip()})])
        return True

    def _emit_corrections(self, rows: Iterable[CorrectedRow]) -> None:
        self.corrected.emit(self._reading.corrections.with_rows(rows))

    def _hint(self, row: RowReading, field: Field) -> str | None:
        if isinstance(field, RowField):
            return self.details(row)
        return self._context.text(msg("Proposed; click to correct it")) if _is_proposed(row, field) else None

    def _look(self, row: RowReading, field: Field, role: int) -> object:
        if role == _Role.ForegroundRole:
            return self._context.colour(_text_role(row, field))
        if role == _Role.TextAlignmentRole:
            return _alignment(field)
        if role == _Role.DecorationRole and field is RowField.NOTE and _status(row):
            return self._warning if row.product is None or row.is_held_back else self._remark
        if role == _Role.FontRole and _is_proposed(row, field):
            return self._proposed_font
        return None

    def _text(self, row: RowReading, field: Field) -> str:
        if field is RowField.PRODUCT:
            return _product_text(row)
        if isinstance(field, PriceColumn):
            return self._price_text(row, field)
        if field is RowField.NOTE:
            return self._context.text(_status(row) or "")
        if field not in row.cells:
            return ""
        if field in CHOICES:
            return self._context.text(CHOICES[field].get(_stored_text(row, field), row.cells[field].text or "?"))
        return self._context.text(_size_text(row, field))

    def _price_text(self, row: RowReading, column: PriceColumn) -> str:
        if row.product is None:
            return ""
        amount = scaled_price(row.product.price, 1 + self._markup_percent / 100).cell(column)
        if amount is None:
            return ""
        figure = Decimal(amount, 0 if amount == round(amount) else 2)
        return f"{self._context.text(as_message(figure))} {row.product.currency}".strip()


def _product_text(row: RowReading) -> str:
    cells = row.row
    return cells.description or cells.text(ListColumn.PART_NUMBER) or cells.text(ListColumn.KEY)


def _status(row: RowReading) -> Message | None:
    if row.doubtful:
        return msg_in("row", "Confirmed") if row.is_confirmed else msg_in("row", "Held back")
    if row.cause is None or row.correction.is_unticked:
        return None
    return msg_in("row", "Left out") if row.product is None else msg("Not for sizing")


def _stored_text(row: RowReading, column: ListColumn) -> str:
    if column not in row.cells:
        return ""
    if column is ListColumn.KIND:
        return str(row.kind or "")
    text = row.cells[column].text
    return _PERIODS[payments_a_year(text)] if column is ListColumn.PERIOD else text


def _size_text(row: RowReading, column: ListColumn) -> Message | str:
    """Return a size as the program understood it, so that a misreading shows.

    For a row that is no listed product, return the cell's own text, or "?" if a needed size is missing.
    """
    if not isinstance(row.product, ListedProduct):
        return "?" if _is_missing(row, column) else row.cells[column].text
    size = row.product.size
    if column is ListColumn.MEMORY:
        return memory_text(size.memory_mib)
    if column is ListColumn.CAPACITY:
        return _capacity_text(row, size.capacity_gib)
    if column is ListColumn.SPEED:
        return rate_text(size.rate_mbit) if size.rate_mbit else msg("any")
    return str(size_under(size, column))


def _capacity_text(row: RowReading, gib: int) -> Message:
    """Word a capacity in the file's own unit, TB or TiB, so that it can be compared with the description."""
    if "ib" in f"{row.cells[ListColumn.CAPACITY].text} {row.row.unit(ListColumn.CAPACITY)}".casefold():
        return msg("{value}\u00a0TiB", value=Decimal(gib / 1024, 2, keep_zeros=False))
    return msg("{value}\u00a0TB", value=Decimal(gib * _TB_PER_GIB, 2, keep_zeros=False))


def _is_missing(row: RowReading, field: Field) -> bool:
    needed = NEEDED_COLUMNS[row.kind] if isinstance(row.kind, ProductKind) else ()
    return row.product is None and any(field is column and not row.cells[column].text for column in needed)


def _is_proposed(row: RowReading, field: Field) -> bool:
    """Whether the cell's value is the program's guess, and not stated in its column.

    That includes the two CPUs of a server and the two cores of a licence, which are assumed where nothing says
    otherwise.
    """
    if field is ListColumn.CPUS and row.kind is ProductKind.SERVER and not states_cpus(row.row):
        return True
    if field is ListColumn.CORES and row.kind is ProductKind.LICENCE and not row.cells[field].text:
        return True
    return field in row.proposed_columns


def _text_role(row: RowReading, field: Field) -> Role:
    if row.correction.is_unticked:
        return Role.FAINT
    if _is_missing(row, field):
        return Role.PENDING
    return Role.PRIMARY if _is_proposed(row, field) else Role.TEXT


def _alignment(field: Field) -> Qt.AlignmentFlag:
    is_number = isinstance(field, PriceColumn) or field in SIZE_COLUMNS
    return (Qt.AlignmentFlag.AlignRight if is_number else Qt.AlignmentFlag.AlignLeft) | Qt.AlignmentFlag.AlignVCenter
