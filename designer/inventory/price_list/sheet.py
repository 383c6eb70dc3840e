"""Find the table of prices in a CSV or Excel file, and return the rows that hold entries."""

import re
from collections.abc import Iterator, Mapping
from itertools import islice, zip_longest

from designer.base.errors import DesignerError
from designer.base.record import record
from designer.base.texts import Message, msg
from designer.inventory.parsing.contents import Contents
from designer.inventory.parsing.errors import InventoryUnreadable
from designer.inventory.parsing.table import HEADER_SEARCH_ROWS, Cells, is_blank, names_total, text_of
from designer.inventory.parsing.text_lists import Lines
from designer.inventory.price_list.headings import ListColumn, ListHeading, is_unit, recognised_columns
from designer.model.prices import MOST_PRODUCTS

MOST_MIB = 32
MOST_BYTES = MOST_MIB * 1024 * 1024
_OVERSIZED = "inventory-swollen"
_SEPARATOR = re.compile(r"[,;\t](?! )")
"""In a sentence, a space would follow."""
_FEWEST_SEPARATORS = 4
_ZERO_PADDED = re.compile(r"0{2,30}")


class RowUnreadable(DesignerError):
    """A row that is left out. The message is the cause, as a clause."""

    def __init__(self, cause: Message) -> None:
        super().__init__("price-row-unreadable", cause)


@record
class PriceSheet:
    """The ``lines`` of the sheet of this ``name``, of which the one at ``header_index`` has the ``headings``."""

    name: str
    lines: Lines
    header_index: int
    headings: tuple[str, ...]
    columns: Mapping[ListColumn, ListHeading]

    @property
    def title(self) -> str:
        """All text above the header."""
        return " ".join(text_of(cell) for cells in self.lines.rows[: self.header_index] for cell in cells)


@record
class SheetRow:
    """``number`` is the one that a spreadsheet shows. ``formats`` are a workbook's, by row and column."""

    sheet: PriceSheet
    number: int
    cells: Cells
    formats: Mapping[tuple[int, int], str]

    @property
    def has_unsplit_cells(self) -> bool:
        """Whether one cell holds a whole row or more, as it does after a quotation mark that is never closed."""
        separator_count = max(len(self.sheet.headings) - 1, _FEWEST_SEPARATORS)
        return any(len(_SEPARATOR.findall(cell)) >= separator_count for cell in self.cells if isinstance(cell, str))

    def value(self, column: ListColumn) -> object:
        heading = self.sheet.columns.get(column)
        if heading is None or heading.position >= len(self.cells):
            return None
        return self.cells[heading.position]

    def text(self, column: ListColumn) -> str:
        """Return the cell as one line, or nothing for a dash. A workbook's 123 in the format 00000 is ``00123``."""
        value = self.value(column)
        if isinstance(value, float) and value.is_integer():
            value = int(value)
        if isinstance(value, int) and _ZERO_PADDED.fullmatch(self.number_format(column)):
            return str(value).zfill(len(self.number_format(column)))
        return "" if is_blank(value) else text_of(value)

    def heading(self, column: ListColumn) -> ListHeading:
        """Return the heading of a column that the sheet has."""
        return self.sheet.columns[column]

    def number_format(self, column: ListColumn) -> str:
        heading = self.sheet.columns.get(column)
        return self.formats.get((self.number, heading.position + 1), "") if heading else ""


def price_sheets(contents: Contents) -> tuple[PriceSheet, list[str]]:
    """Return the first sheet with a table of prices, and the names of any others. Raises ``DesignerError``."""
    if len(contents.data) > MOST_BYTES:
        raise too_large(contents.name)
    contents.refuse_closed()
    sheets = []
    try:
        for name, lines in _visible_sheets(contents):
            if sheet := _with_header(name, lines):
                sheets.append(sheet)
    except InventoryUnreadable as error:
        if error.code != _OVERSIZED:
            raise
        # A long sheet behind the list, such as a distributor's whole catalogue, does no harm.
        if not sheets:
            raise too_large(contents.name) from error
    if not sheets:
        message = msg(
            "{name} is not a price list: it has no column “Kind” beside a name, size or price. Use a CSV or Excel "
            "file with headings such as Kind, Name, Cores, Memory and Price.",
            name=contents.name,
        )
        raise DesignerError("price-list-unknown", message)
    return sheets[0], [sheet.name for sheet in sheets[1:]]


def entry_rows(sheet: PriceSheet, contents: Contents) -> list[SheetRow]:
    """Leave out blank rows, section titles, totals and repeated headings. Raises ``DesignerError`` for too many."""
    filled = [(index, cells) for index, cells in _filled_rows(sheet.lines) if index > sheet.header_index]
    if len(filled) > MOST_PRODUCTS:
        raise too_large(contents.name)
    formats = contents.workbook.number_formats(sheet.name) if contents.workbook else {}
    rows = (SheetRow(sheet, index + 1, cells, formats) for index, cells in filled)
    return [row for row in rows if _is_entry(row)]


def too_large(name: str) -> DesignerError:
    message = msg(
        "{name} is too large for a price list: the limit is {rows} rows and {most} MiB. Keep only the products that "
        "you design with.",
        name=name,
        rows=MOST_PRODUCTS,
        most=MOST_MIB,
    )
    return DesignerError("price-list-too-large", message)


def _visible_sheets(contents: Contents) -> Iterator[tuple[str, Lines]]:
    workbook = contents.workbook
    if workbook is None:
        yield "", contents.lines
        return
    for name in workbook.names:
        if not workbook.is_hidden(name):
            yield name, workbook.lines(name, most_rows=MOST_PRODUCTS + HEADER_SEARCH_ROWS)


def _filled_rows(lines: Lines) -> Iterator[tuple[int, Cells]]:
    for index, cells in enumerate(lines.rows):
        if not all(map(is_blank, cells)):
            yield index, cells


def _with_header(name: str, lines: Lines) -> PriceSheet | None:
    for index, cells in islice(_filled_rows(lines), HEADER_SEARCH_ROWS):
        headings = tuple(map(text_of, cells))
        columns = recognised_columns(headings)
        if len(columns) < 2 or not columns.keys() & {ListColumn.KIND, ListColumn.KEY}:
            continue
        units = _units_below(lines, index, columns)
        if not units:
            return PriceSheet(name, lines, index, headings, columns)
        headings = tuple(f"{heading} {unit}".strip() for heading, unit in zip_longest(headings, units, fillvalue=""))
        return PriceSheet(name, lines, index + 1, headings, recognised_columns(headings))
    return None


def _units_below(lines: Lines, header_index: int, columns: Mapping[ListColumn, ListHeading]) -> list[str]:
    """Return the row below the header if it holds only units and currencies, and otherwise nothing."""
    if ListColumn.KIND not in columns or header_index + 1 == len(lines.rows):
        return []
    texts = [text_of(cell) for cell in lines.rows[header_index + 1]]
    # The section title "CAD" would pass for a currency, but stands further left.
    is_title = any(texts[: columns[ListColumn.KIND].position + 1])
    return texts if any(texts) and all(map(is_unit, texts)) and not is_title else []


def _is_entry(row: SheetRow) -> bool:
    texts = [text_of(cell) for cell in row.cells if not is_blank(cell)]
    if len(texts) == 1:
        return row.has_unsplit_cells
    headed = [column for column in (ListColumn.KIND, ListColumn.KEY) if column in row.sheet.columns]
    if all(row.text(column) == row.heading(column).text for column in headed):
        return False
    is_total = names_total(texts[0]) and row.text(ListColumn.KIND) in {"", texts[0]} and not row.text(ListColumn.KEY)
    return not is_total
