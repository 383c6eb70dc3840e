"""Read Excel workbooks as tables. Formulas are never evaluated; their cached values are used."""

import io
import warnings
import zlib
from collections.abc import Iterator
from typing import TYPE_CHECKING
from zipfile import BadZipFile

from designer.inventory.parsing import errors
from designer.inventory.parsing.table import Cells, Table
from designer.inventory.parsing.text_lists import Lines, has_decimal_commas

if TYPE_CHECKING:
    import openpyxl

_MAX_CELLS = errors.MOST_CELLS
_SAMPLE_ROWS = 1000
_RVTOOLS_SHEET = "vinfo"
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


class Workbook:
    """A workbook whose sheets are read on demand. Reading one of the ``oversized`` sheets is refused."""

    def __init__(self, book: "openpyxl.Workbook", name: str, oversized: frozenset[str] = frozenset()) -> None:
        self._oversized = oversized
        self._book = book
        self._name = name
        self.names: tuple[str, ...] = tuple(book.sheetnames)
        self.loaded: dict[str, Lines] = {}

    def has(self, *names: str) -> bool:
        """Return whether all these sheets exist."""
        return all(self._sheet_name(name) is not None for name in names)

    def table(self, name: str, *keys: str) -> Table | None:
        """Read the sheet as a table whose header has one of the key columns; None if either is missing."""
        return self.lines(name).table(*keys, prefix=name)

    def rows(self, name: str) -> list[Cells]:
        """Return all rows of the sheet; empty if it does not exist."""
        return list(self.lines(name).rows)

    def lines(self, name: str) -> Lines:
        """Read the sheet, once; empty if it does not exist."""
        own = name if name in self.names else self._sheet_name(name)
        if own is None:
            return Lines()
        if own not in self.loaded:
            with warnings.catch_warnings():
                warnings.simplefilter("ignore")
                rows = list(self._rows(own))
            self.loaded[own] = Lines(rows, has_decimal_commas(rows[:_SAMPLE_ROWS], usual=False))
        return self.loaded[own]

    def is_hidden(self, name: str) -> bool:
        return bool(self._book[name].sheet_state != "visible")

    def _sheet_name(self, wanted: str) -> str | None:
        """Find the sheet's actual name, ignoring case and the “tab” prefix of older exports."""
        plain = wanted.casefold()
        return next((name for name in self.names if name.strip().casefold() in {plain, f"tab{plain}"}), None)

    def _rows(self, name: str) -> Iterator[Cells]:
        if name in self._oversized:
            raise errors.too_many_rows(self._name)
        try:
            sheet = self._book[name]
            if not hasattr(sheet, "iter_rows"):  # a chart
                return
            # Some tools write wrong sheet dimensions, which would cut off rows.
            sheet.reset_dimensions()
            count = filled = 0
            for row in sheet.iter_rows(values_only=True):
                count += len(row) + 1
                filled += any(cell is not None for cell in row)
                if count > _MAX_CELLS or filled > errors.MOST_ROWS:
                    raise errors.too_many_rows(self._name)
                yield row
        except _BROKEN as error:
            raise errors.damaged(self._name) from error


def open_workbook(data: bytes, name: str) -> Workbook:
    """Open a workbook; ``name`` is used in messages. Raises ``InventoryUnreadable``."""
    import openpyxl  # noqa: PLC0415 - slow to import, and only workbooks need it

    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore")
            oversized = frozenset(_oversized_sheets(data, name))
            return Workbook(openpyxl.load_workbook(io.BytesIO(data), read_only=True, data_only=True), name, oversized)
    except _BROKEN as error:
        raise errors.damaged(name) from error


def _oversized_sheets(data: bytes, name: str) -> Iterator[str]:
    """Yield the oversized sheets that can stay unread, and raise ``InventoryUnreadable`` for any other.

    Only the further sheets of an RVTools export can, and only with a dimension element: without one, openpyxl parses
    the whole sheet while it opens the workbook.
    """
    from openpyxl.reader.excel import ExcelReader  # noqa: PLC0415 - slow to import, and only workbooks need it

    reader = ExcelReader(io.BytesIO(data), read_only=True, keep_links=False)
    reader.read_manifest()
    reader.read_workbook()
    paths = {sheet.name: link.target for sheet, link in reader.parser.find_sheets()}
    main = {title for title in paths if _RVTOOLS_SHEET in title.casefold()}
    for title, path in paths.items():
        if path in reader.valid_files and _is_oversized(xml := reader.archive.read(path)):
            if not main or title in main or b"dimension " not in xml[: xml.find(b"sheetData")]:
                raise errors.too_many_rows(name)
            yield title


def _is_oversized(xml: bytes) -> bool:
    """Count cells and filled rows by the ends of their tags, with any prefix. That is much quicker than parsing."""
    if xml.count(b"/c>") + xml.count(b":c>") > _MAX_CELLS:
        return True
    if xml.count(b"row>") <= errors.MOST_ROWS:
        return False
    return sum(b"v>" in row or b"is>" in row for row in xml.split(b"row>")) > errors.MOST_ROWS
