"""Find the tables of prices in a CSV or Excel file, and the rows of each that hold entries."""

import re
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from itertools import islice, zip_longest

from msgspec import Struct, field

from designer.base.errors import DesignerError
from designer.base.lazy import cached_property
from designer.base.texts import Message, msg, truncated
from designer.importing.parsing.amounts import without_period
from designer.importing.parsing.contents import Contents
from designer.importing.parsing.errors import InventoryUnreadable
from designer.importing.parsing.table import HEADER_SEARCH_ROWS, Cells, is_blank, names_total, number, text_of
from designer.importing.parsing.text_lists import Lines
from designer.importing.parsing.workbook import Workbook
from designer.importing.price_list.headings import COLUMN_LABELS, ListHeading, is_unit, recognised_columns
from designer.importing.price_list.price_headings import names_price
from designer.model.list_corrections import ListColumn
from designer.model.prices import MOST_PRODUCT_NAME_LENGTH, MOST_PRODUCTS
from designer.model.project_data.currency import CURRENCY_PATTERN

MOST_MIB = 32
MOST_BYTES = MOST_MIB * 1024 * 1024
_OVERSIZED = "inventory-swollen"
_SEPARATOR = re.compile(r"[,;\t](?! )")
"""In a sentence, a space would follow."""
_FEWEST_SEPARATORS = 4
_LONGEST_PERIOD = 16
_ZERO_PADDED = re.compile(r"0{2,30}")
_MARKING_A_LIST = {ListColumn.KIND, ListColumn.KEY}


class RowUnreadable(DesignerError):
    """A row that is left out. The message is the cause, as a clause."""

    def __init__(self, cause: Message) -> None:
        super().__init__("price-row-unreadable", cause)


@dataclass(frozen=True)
class PriceSheet:
    """The ``lines`` of the sheet of this ``name``, of which the one at ``header_index`` has the headings."""

    name: str
    lines: Lines
    header_index: int
    written_headings: tuple[str, ...]
    workbook: Workbook | None

    @property
    def title(self) -> str:
        """All text above the header."""
        return " ".join(text_of(cell) for cells in self.lines.rows[: self.header_index] for cell in cells)

    @cached_property
    def headings(self) -> tuple[str, ...]:
        """Each differs from the others: a second "Price" is "Price (2)", and a third column without one is "#3"."""
        seen: Counter[str] = Counter()
        headings = []
        for place, written in enumerate(self.written_headings, 1):
            heading = truncated(written, MOST_PRODUCT_NAME_LENGTH) or f"#{place}"
            seen[heading] += 1
            headings.append(heading if seen[heading] == 1 else f"{heading} ({seen[heading]})")
        return tuple(headings)

    @cached_property
    def filled_rows(self) -> list[tuple[int, Cells]]:
        """Those below the header, each with the number that a spreadsheet shows."""
        return [(index + 1, cells) for index, cells in _filled_rows(self.lines) if index > self.header_index]

    @cached_property
    def positions_with_numbers(self) -> set[int]:
        return self._positions_where(lambda text: re.search("[1-9]", text) is not None)

    @cached_property
    def positions_with_months(self) -> set[int]:
        return self._positions_where(lambda text: len(text) <= _LONGEST_PERIOD and without_period(text) == ("", 12))

    @cached_property
    def positions_with_currencies(self) -> set[int]:
        """Those of the columns that have a currency's code or sign, and no number."""
        with_currency = self._positions_where(lambda text: re.fullmatch(CURRENCY_PATTERN, text) is not None)
        return with_currency - self.positions_with_numbers

    @cached_property
    def formats(self) -> Mapping[tuple[int, int], str]:
        """A workbook's number formats, by row and column."""
        return self.workbook.number_formats(self.name) if self.workbook else {}

    def _positions_where(self, holds: Callable[[str], bool]) -> set[int]:
        columns = zip_longest(*(cells for _, cells in self.filled_rows))
        return {position for position, cells in enumerate(columns) if any(map(holds, map(text_of, set(cells))))}


class PriceTables(Struct, frozen=True):
    """The tables in the file of this ``name``, the likeliest list first."""

    name: str
    sheets: tuple[PriceSheet, ...]
    encoding_note: Message | None = None

    @property
    def headings(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(heading for sheet in self.sheets for heading in sheet.headings))


class SheetRow(Struct, frozen=True):
    """An entry below the title of its ``section``. The ``replaced`` texts stand in for the file's cells.

    The ``column_units`` are those in which most rows of its kind give a number without any unit.
    """

    sheet: PriceSheet
    columns: Mapping[ListColumn, ListHeading]
    number: int
    cells: Cells
    section: str = ""
    replaced: Mapping[ListColumn, str] = field(default_factory=dict)
    column_units: Mapping[ListColumn, str] = field(default_factory=dict)

    @property
    def has_unsplit_cells(self) -> bool:
        """Whether one cell holds a whole row or more, as it does after a quotation mark that is never closed."""
        separator_count = max(len(self.sheet.headings) - 1, _FEWEST_SEPARATORS)
        return any(len(_SEPARATOR.findall(cell)) >= separator_count for cell in self.cells if isinstance(cell, str))

    @property
    def description(self) -> str:
        return ", ".join(filter(None, (self.text(ListColumn.NAME), self.text(ListColumn.DESCRIPTION))))

    def value(self, column: ListColumn) -> object:
        if column in self.replaced:
            return self.replaced[column]
        heading = self.columns.get(column)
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

    def heading_text(self, column: ListColumn) -> Message | str:
        return self.columns[column].text if column in self.columns else COLUMN_LABELS[column]

    def unit(self, column: ListColumn) -> str:
        return self.columns[column].unit if column in self.columns else ""

    def number_format(self, column: ListColumn) -> str:
        heading = self.columns.get(column)
        return self.sheet.formats.get((self.number, heading.position + 1), "") if heading else ""


def price_tables(contents: Contents) -> PriceTables:
    """Open a CSV or Excel file. Raises ``DesignerError`` if it has no table."""
    name = contents.name
    if len(contents.data) > MOST_BYTES:
        raise too_large(name)
    contents.refuse_closed()
    sheets = []
    try:
        for sheet_name, lines in _visible_sheets(contents):
            if sheet := _with_header(sheet_name, lines, contents.workbook):
                sheets.append(sheet)
    except InventoryUnreadable as error:
        if error.code != _OVERSIZED:
            raise
        # A long sheet behind the list, such as a distributor's whole catalogue, does no harm.
        if not any(_likeness(sheet.headings) for sheet in sheets):
            raise too_large(name) from error
    if not sheets:
        raise not_a_list(name)
    sheets.sort(key=lambda sheet: -_likeness(sheet.headings))
    return PriceTables(name, tuple(sheets), contents.guess_note())


def entry_rows(sheet: PriceSheet, columns: Mapping[ListColumn, ListHeading]) -> Iterator[SheetRow]:
    """Leave out section titles, totals and repeated headings."""
    section = sheet.name
    for row_number, cells in sheet.filled_rows:
        row = SheetRow(sheet, columns, row_number, cells, section)
        texts = [text_of(cell) for cell in cells if not is_blank(cell)]
        if len(texts) == 1 and not row.has_unsplit_cells:
            section = texts[0]
        elif not _repeats_headings(row) and not _is_total(row, texts[0]):
            yield row


def too_large(name: str) -> DesignerError:
    message = msg(
        "{name} is too large for a price list: the limit is {rows} rows and {most} MiB. Keep only the products that "
        "you design with.",
        name=name,
        rows=MOST_PRODUCTS,
        most=MOST_MIB,
    )
    return DesignerError("price-list-too-large", message)


def not_a_list(name: str) -> DesignerError:
    message = msg(
        "{name} is not a price list: it has no column “Kind” beside a name, size or price. Use a CSV or Excel "
        "file with headings such as Kind, Name, Cores, Memory and Price.",
        name=name,
    )
    return DesignerError("price-list-unknown", message)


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


def _likeness(headings: Sequence[str]) -> int:
    """Return 2 for headings with a kind or a quotation key, 1 for other known ones, and 0 for the rest."""
    columns = recognised_columns(headings)
    if len(columns) + sum(map(names_price, headings)) < 2:
        return 0
    return 2 if columns.keys() & _MARKING_A_LIST else 1


def _with_header(name: str, lines: Lines, workbook: Workbook | None) -> PriceSheet | None:
    first_rows = {at: tuple(map(text_of, cells)) for at, cells in islice(_filled_rows(lines), HEADER_SEARCH_ROWS)}
    index = _header_index(first_rows)
    if index is None:
        return None
    headings = first_rows[index]
    if units := _units_below(lines, index, headings):
        headings = tuple(f"{heading} {unit}".strip() for heading, unit in zip_longest(headings, units, fillvalue=""))
        index += 1
    elif _has_subheadings(headings, first_rows.get(index + 1, ())):
        index += 1
        headings = tuple(_joined_headings(headings, first_rows[index]))
    return PriceSheet(name, lines, index, headings, workbook)


def _header_index(rows: Mapping[int, Sequence[str]]) -> int | None:
    """Headings in another language are the widest row of words that has numbers below it."""
    likeness = {index: _likeness(texts) for index, texts in rows.items()}
    for index in rows:
        if likeness[index] == 2:
            return index
    with_numbers = [index for index, texts in rows.items() if any(number(text) is not None for text in texts)]
    last_numbers = max(with_numbers, default=-1)
    widths = {}
    for index, texts in rows.items():
        width = sum(map(bool, texts))
        if width > 1 and index not in with_numbers and (likeness[index] or index < last_numbers):
            widths[index] = width
    return max(widths, key=lambda index: (likeness[index], widths[index]), default=None)


def _units_below(lines: Lines, header_index: int, headings: Sequence[str]) -> list[str]:
    """Return the row below the header if it holds only units and currencies, and otherwise nothing."""
    if header_index + 1 == len(lines.rows):
        return []
    texts = [text_of(cell) for cell in lines.rows[header_index + 1]]
    # The section title "CAD" would pass for a currency, but stands further left.
    kind = recognised_columns(headings).get(ListColumn.KIND)
    is_title = any(texts[: kind.position + 1 if kind else 1])
    return texts if any(texts) and all(map(is_unit, texts)) and not is_title else []


def _has_subheadings(headings: Sequence[str], below: Sequence[str]) -> bool:
    """A heading that spans several columns stands only in the first, and the row below names each of them."""
    pairs = list(zip_longest(headings, below, fillvalue=""))
    has_spanned_column = any(lower and not upper for upper, lower in pairs)
    first_column_is_empty = not next(lower for upper, lower in pairs if upper)
    return has_spanned_column and first_column_is_empty and all(number(text) is None for text in below)


def _joined_headings(headings: Sequence[str], below: Sequence[str]) -> Iterator[str]:
    group = ""
    for upper, lower in zip_longest(headings, below, fillvalue=""):
        group = upper or group
        if not lower:
            yield upper
        elif recognised_columns([lower]):
            yield lower
        else:
            yield f"{group} {lower}".strip()


def _repeats_headings(row: SheetRow) -> bool:
    pairs = zip(row.cells, row.sheet.written_headings, strict=False)
    return sum(bool(heading) and text_of(cell) == heading for cell, heading in pairs) > 1


def _is_total(row: SheetRow, first_text: str) -> bool:
    has_other_kind = row.text(ListColumn.KIND) not in {"", first_text}
    return names_total(first_text) and not has_other_kind and not row.text(ListColumn.KEY)
