"""Read Excel workbooks as tables. Formulas are never evaluated; their cached values are used."""

import re
import warnings
import zlib
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from typing import Any
from zipfile import BadZipFile

from msgspec import Struct
lazy import openpyxl

from designer.importing.parsing import errors
from designer.importing.parsing.table import Cells, InventoryTable
from designer.importing.parsing.text_lists import Lines, has_decimal_commas
lazy from designer.importing.parsing.workbook_parts import WorkbookReader

_MAX_CELLS = errors.MOST_CELLS
_RVTOOLS_SHEET = "vinfo"
_HIDDEN_ROW = re.compile(rb'<(?:\w+:)?row (?=[^<>]*\bhidden="(?:1|true)")[^<>]*?\br="(\d{1,7})"')
_STRIKE = re.compile(rb'[<:]strike(?! val="(?:0|false)")')
_PARTS_WITH_FONTS = ("xl/styles.xml", "xl/sharedStrings.xml")
# What openpyxl raises for missing, truncated, inconsistent or malicious parts.
_BROKEN = (
    ArithmeticError,
    AttributeError,
    BadZipFile,
    EOFError,
    LookupError,
    OSError,
    RuntimeError,
    SyntaxError,
    TypeError,
    ValueError,
    zlib.error,
)


class _Scan(Struct, frozen=True):
    """What a search of the XML shows: the oversized sheets, each sheet's hidden rows, and a struck-through font."""

    oversized: frozenset[str]
    hidden_rows: Mapping[str, frozenset[int]]
    has_strike: bool


_UNSCANNED = _Scan(frozenset(), {}, has_strike=False)


class Workbook:
    """A workbook whose sheets are read on demand. Reading an oversized sheet is refused."""

    def __init__(self, book: openpyxl.Workbook, name: str, scan: _Scan = _UNSCANNED) -> None:
        self._scan = scan
        self._book = book
        self._name = name
        self.names: tuple[str, ...] = tuple(book.sheetnames)
        self.loaded: dict[str, Lines] = {}

    def has(self, *names: str) -> bool:
        """Return whether all these sheets exist."""
        return all(self._sheet_name(name) is not None for name in names)

    def table(self, name: str, *keys: str) -> InventoryTable | None:
        """Read the sheet as a table whose header has one of the key columns; None if either is missing."""
        return self.lines(name).table(*keys, prefix=name)

    def rows(self, name: str) -> list[Cells]:
        """Return all rows of the sheet; empty if it does not exist."""
        return list(self.lines(name).rows)

    def lines(self, name: str, most_rows: int | None = None) -> Lines:
        """Read the sheet, once; empty if it does not exist. More filled rows than ``most_rows`` are refused."""
        own = name if name in self.names else self._sheet_name(name)
        if own is None:
            return Lines()
        if own not in self.loaded:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore")
                marked = list(self._rows(own, most_rows or errors.MOST_ROWS))
            rows = [cells for cells, _ in marked]
            self.loaded[own] = Lines(
                rows,
                has_decimal_commas(rows, usual=False),
                hidden=self._scan.hidden_rows.get(own, frozenset()),
                struck={number: struck for number, (_, struck) in enumerate(marked, 1) if struck},
            )
        return self.loaded[own]

    def number_formats(self, name: str) -> dict[tuple[int, int], str]:
        """Return the formats of the numbers in a sheet that has been read, by row and column, both from 1."""
        formats = {}
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            for row in self._parsed_rows(name, values_only=False):
                numbers = [cell for cell in row if isinstance(cell.value, int | float)]
                with _library_parsing(self._name):
                    formats.update({(cell.row, cell.column): cell.number_format for cell in numbers})
        return formats

    def is_hidden(self, name: str) -> bool:
        return bool(self._book[name].sheet_state != "visible")

    def _sheet_name(self, wanted: str) -> str | None:
        """Find the sheet's actual name, ignoring case and the “tab” prefix of older exports."""
        plain = wanted.casefold()
        return next((name for name in self.names if name.strip().casefold() in {plain, f"tab{plain}"}), None)

    def _rows(self, name: str, most_rows: int) -> Iterator[tuple[Cells, frozenset[int]]]:
        """Yield each row's values, and the positions of those that are struck through."""
        if name in self._scan.oversized:
            raise errors.too_many_rows(self._name)
        count = filled = 0
        has_strike = self._scan.has_strike
        for row in self._parsed_rows(name, values_only=not has_strike):
            values, struck = self._with_strikes(row) if has_strike else (row, frozenset())
            count += len(row) + 1
            width = len(values) - values.count(None)
            filled += width > 0
            if width > errors.MOST_COLUMNS:
                raise errors.too_many_columns(self._name)
            if count > _MAX_CELLS or filled > most_rows:
                raise errors.too_many_rows(self._name)
            yield values, struck

    def _parsed_rows(self, name: str, *, values_only: bool) -> Iterator[tuple[Any, ...]]:
        """Yield the rows as openpyxl parses them. An exception of the caller's does not pass through here."""
        with _library_parsing(self._name):
            sheet = self._book[name]
            # Some tools write wrong sheet dimensions, which would cut off rows.
            sheet.reset_dimensions()
            yield from sheet.iter_rows(values_only=values_only)

    def _with_strikes(self, cells: tuple[Any, ...]) -> tuple[Cells, frozenset[int]]:
        """Return the values, and the positions of the struck ones. A cell that is struck in part holds the rest."""
        values, struck = [], set()
        for place, cell in enumerate(cells):
            with _library_parsing(self._name):
                value, is_struck = cell.value, cell.value is not None and cell.font.strike
            if isinstance(value, list):  # runs of text, which may have their own fonts
                kept = "".join(
                    str(run) for run in value if not (is_struck if isinstance(run, str) else run.font.strike)
                )
                is_struck = not kept.strip()
                value = str(value) if is_struck else kept
            values.append(value)
            if is_struck:
                struck.add(place)
        return values, frozenset(struck)


def open_workbook(data: bytes, name: str) -> Workbook:
    """Open a workbook; ``name`` is used in messages. Raises ``InventoryUnreadable``."""
    with warnings.catch_warnings():
        warnings.simplefilter("ignore")
        with _library_parsing(name):
            reader = WorkbookReader(data)
        scan = _scanned(reader, name)
        reader.rich_text = scan.has_strike
        with _library_parsing(name):
            reader.read()
    return Workbook(reader.wb, name, scan)


@contextmanager
def _library_parsing(name: str) -> Iterator[None]:
    """Report a failure of openpyxl as damage. Put no code of ours in the block, whose bug would be reported so too."""
    try:
        yield
    except _BROKEN as error:
        raise errors.damaged(name) from error


def _scanned(reader: WorkbookReader, name: str) -> _Scan:
    """Search the workbook's XML. Raises ``InventoryUnreadable`` for an oversized sheet that cannot stay unread.

    Only the further sheets of an RVTools export can, and only with a dimension element: without one, openpyxl parses
    the whole sheet while it opens the workbook.
    """
    with _library_parsing(name):
        paths = {sheet.name: link.target for sheet, link in reader.parser.find_sheets()}
        with_fonts = [reader.archive.read(path) for path in _PARTS_WITH_FONTS if path in reader.valid_files]
    main = {title for title in paths if _RVTOOLS_SHEET in title.casefold()}
    oversized, hidden_rows = set(), {}
    for title, path in paths.items():
        with _library_parsing(name):
            xml = reader.archive.read(path) if path in reader.valid_files else b""
        if _is_oversized(xml):
            if not main or title in main or b"dimension " not in xml[: xml.find(b"sheetData")]:
                raise errors.too_many_rows(name)
            oversized.add(title)
        elif b'hidden="1"' in xml or b'hidden="true"' in xml:  # the read-only mode of openpyxl does not report them
            hidden_rows[title] = frozenset(map(int, _HIDDEN_ROW.findall(xml)))
    return _Scan(frozenset(oversized), hidden_rows, any(map(_STRIKE.search, with_fonts)))


def _is_oversized(xml: bytes) -> bool:
    """Count cells and filled rows by the ends of their tags, with any prefix. That is much quicker than parsing."""
    if xml.count(b"/c>") + xml.count(b":c>") > _MAX_CELLS:
        return True
    if xml.count(b"row>") <= errors.MOST_ROWS:
        return False
    return sum(b"v>" in row or b"is>" in row for row in xml.split(b"row>")) > errors.MOST_ROWS
