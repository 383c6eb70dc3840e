"""The upper part of the page for loading prices: the file's sheets, and what each column of one is read as."""

from itertools import islice

from PySide6.QtCore import Signal
from PySide6.QtWidgets import QWidget

from designer.app.layouts import grows, row
from designer.app.services.context import AppContext
from designer.app.widgets.check_list import CheckList
from designer.app.widgets.choice_box import set_choices
from designer.app.widgets.column_grid import CHOICE_HEIGHT, ROW_HEIGHT, ColumnGrid, GridColumn
from designer.app.widgets.fact_table import FactCell, FactRow
from designer.app.widgets.parts import PADDING
from designer.base.texts import msg
from designer.drawing.graphics.ink import Role
from designer.importing.parsing.table import Cells, is_blank, text_of
from designer.importing.price_list.headings import COLUMN_LABELS
from designer.importing.price_list.list_reading import ListReading, SheetReading
from designer.model.list_corrections import ListColumn

_PREVIEW_ROWS = 3
_SHEETS_WIDTH = 220
_LEAST_COLUMN_WIDTH = 112
_MOST_COLUMN_WIDTH = 220
_HEADER_AND_SCROLL_BAR = 46


class ListColumns(QWidget):
    """Shows the sheets of a price file and the first rows of one, with a choice of meaning for each column."""

    corrected = Signal(object)
    """Carries all ``ListCorrections``, including the one just made."""

    def __init__(self, context: AppContext, reading: ListReading) -> None:
        super().__init__()
        self._context = context
        self._reading = reading
        self.sheets = CheckList(context, msg("Sheets"), ((msg("Sheet"), 0), (msg("Rows"), 56)), {1})
        self.sheets.setFixedWidth(_SHEETS_WIDTH)
        self.grid = ColumnGrid(context)
        self.setLayout(row(self.sheets, grows(self.grid), spacing=PADDING))
        self.setFixedHeight(CHOICE_HEIGHT + _PREVIEW_ROWS * ROW_HEIGHT + _HEADER_AND_SCROLL_BAR)
        self.sheets.setVisible(len(reading.sheets) > 1)
        self.sheets.ticked.connect(self._choose_sheet)
        self.sheets.currentItemChanged.connect(self._show_sheet)
        self.grid.chosen.connect(self._choose_meaning)

    def show_reading(self, reading: ListReading) -> None:
        """Show how the file is read. If the price column of a sheet is unclear, turn to that sheet."""
        self._reading = reading
        rows = []
        for sheet in reading.sheets:
            name, count = sheet.sheet.name, self._context.translator.number(len(sheet.sheet.filled_rows))
            rows.append(FactRow((FactCell(name, hint=name), FactCell(count)), name))
        self.sheets.show_rows(rows, {sheet.sheet.name for sheet in reading.sheets if not sheet.is_read})
        unclear = [at for at, sheet in enumerate(reading.sheets) if sheet.is_read and sheet.rivals]
        current = unclear[0] if unclear else max(0, self.sheets.currentIndex().row())
        self.sheets.setCurrentIndex(self.sheets.model().index(current, 0))
        self._show_sheet()

    def reveal_price(self) -> None:
        """Scroll to the column that is the price, or may be."""
        sheet = self._sheet
        for heading in filter(None, (sheet.columns.get(ListColumn.PRICE), *sheet.rivals)):
            self.grid.scrollTo(self.grid.model().index(0, heading.position))

    @property
    def _sheet(self) -> SheetReading:
        return self._reading.sheets[max(0, self.sheets.currentIndex().row())]

    def _show_sheet(self) -> None:
        sheet, context = self._sheet, self._context
        entries = (entry for entry in sheet.sheet.filled_rows if sum(not is_blank(cell) for cell in entry[1]) > 1)
        preview = dict(islice(entries, _PREVIEW_ROWS))
        columns = []
        for at, heading in enumerate(sheet.sheet.headings):
            values = [_cell_text(cells, at) for cells in preview.values()]
            columns.append(GridColumn(heading, values, is_used=sheet.meaning_at(at) is not ListColumn.NONE))
        self.grid.show_columns(columns, (msg("Read as"),), list(preview))

        meanings = {column.value: label for column, label in COLUMN_LABELS.items()}
        for at, column in enumerate(columns):
            box = self.grid.box_at(0, at)
            box.setAccessibleName(context.text(msg("Meaning of the column {heading}", heading=column.heading)))
            box.setPlaceholderText(context.text(msg("choose…")))
            set_choices(box, context, meanings, sheet.meaning_at(at).value)
            text_width = max(map(self.grid.fontMetrics().horizontalAdvance, column.values), default=0) + PADDING
            needed = max(self.grid.horizontalHeader().sectionSizeHint(at), text_width)
            self.grid.setColumnWidth(at, min(max(needed, _LEAST_COLUMN_WIDTH), _MOST_COLUMN_WIDTH))
        for rival in sheet.rivals:
            self._mark_unclear(rival.position)

    def _mark_unclear(self, at: int) -> None:
        head = self.grid.horizontalHeaderItem(at)
        assert head is not None
        head.setIcon(self._context.icon("alert-triangle", Role.PENDING))
        self.grid.box_at(0, at).setCurrentIndex(-1)

    def _choose_meaning(self, _row: int, at: int, meaning: str) -> None:
        self.corrected.emit(self._reading.with_column(self._sheet.sheet.headings[at], ListColumn(meaning)))

    def _choose_sheet(self, name: str, is_read: bool) -> None:
        names = [sheet.sheet.name for sheet in self._reading.read_sheets if sheet.sheet.name != name]
        if is_read or not names:  # one sheet is always read
            names.append(name)
        self.corrected.emit(self._reading.corrections.evolve(sheets=tuple(names)))


def _cell_text(cells: Cells, at: int) -> str:
    cell = cells[at] if at < len(cells) else None
    # A workbook stores the result of a formula with all its digits.
    return f"{cell:.10g}" if isinstance(cell, float) else text_of(cell)
