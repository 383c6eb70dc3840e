"""Read delimited text (CSV, TSV) and JSON objects through the same interface as tables."""

import csv
import io
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import islice
from typing import Protocol

from msgspec import Struct

from designer.importing.parsing.console_tables import between_spaces, under_rulers, without_markdown
from designer.importing.parsing.table import (
    Cells,
    InventoryColumn,
    InventoryRow,
    InventoryTable,
    find_table,
    plain_head,
)

_FRACTION = re.compile(
    r"[-+]?(?:(?:\d{1,3}(?:[., \xa0]\d{3})+|\d{1,18})([.,])(?:\d\d?|\d{4,})|(?:0|\d{4,18})([.,])\d+)(?: ?[KMGT]i?B)?",
    re.ASCII,
)
"""A number with an unambiguous decimal mark: not followed by exactly three digits, or not preceded by a group."""

_ADDRESS = re.compile(r"\s*\d+(?:\.\d+){2,}\s*")
"""An IP address or a version, whose last point is no decimal mark."""
_SEPARATORS = "\t;|│,"
_SAMPLE_CHARACTERS, _SAMPLE_ROWS = 65_536, 100
_DECLARED = re.compile(r'"?sep=(.)"?[\r\n]', re.IGNORECASE)
_WIKI_HEADINGS = re.compile(r"^\|\|(?:[^|\n]+\|\|){2,}\s*?$", re.MULTILINE)
"""The headings of a table in Jira or Confluence, whose rows have single bars."""
_NAMES = ("name", "Name", "value", "label", "display")


class Listing(Protocol):
    """Rows from any source."""

    def __iter__(self) -> Iterator[InventoryRow]:
        """Yield the non-empty rows."""

    def has(self, *names: str) -> bool:
        """Return whether any of these columns exists."""


@dataclass(frozen=True, slots=True)
class Lines:
    """Raw rows, before the header has been located. ``opened`` collects the tables that were found in them.

    ``hidden`` are the numbers, from 1, of the hidden rows. ``struck`` gives the positions of the struck-through cells,
    by the number of their row. ``table_starts`` are the positions of the rows that a ruler marks as headings.
    """

    rows: Sequence[Cells] = ()
    decimal_comma: bool = False
    opened: list[InventoryTable] = field(default_factory=list, compare=False, repr=False)
    hidden: frozenset[int] = frozenset()
    struck: Mapping[int, frozenset[int]] = field(default_factory=dict)
    table_starts: Sequence[int] = ()

    def table(self, *keys: str, prefix: str = "") -> InventoryTable | None:
        """Find the table whose header has one of the key columns."""
        table = find_table(self.rows, *keys, prefix=prefix, decimal_comma=self.decimal_comma)
        if table is not None:
            self.opened.append(table)
        return table


class Sheets(Protocol):
    """Tables by name, in one file or in several."""

    def has(self, *names: str) -> bool:
        """Return whether all these sheets exist."""

    def table(self, name: str, *keys: str) -> InventoryTable | None:
        """Read the sheet as a table whose header has one of the key columns; None if either is missing."""


class LooseSheets(Struct, frozen=True):
    """Sheets stored as separate files."""

    sheets: Mapping[str, Lines]

    def has(self, *names: str) -> bool:
        return self.sheets.keys() >= {*names}

    def table(self, name: str, *keys: str) -> InventoryTable | None:
        return self.sheets[name].table(*keys, prefix=name) if name in self.sheets else None


def delimited(text: str) -> Lines:
    """Parse text delimited by commas, semicolons, tabs or bars, or aligned with spaces.

    The decimal mark is inferred from unambiguous numbers. If there are none or they disagree, a semicolon delimiter
    implies decimal commas. Raises ``csv.Error``.
    """
    text = _WIKI_HEADINGS.sub(lambda line: line[0].replace("||", "|"), text, count=1)
    declared = _DECLARED.match(text)
    delimiter = declared[1] if declared else separator_of(text)
    body = io.StringIO(text[declared.end() :] if declared else text, newline="")
    rows = csv.reader(body, delimiter=delimiter, skipinitialspace=True)
    ruled_rows, table_starts = under_rulers(text)
    kept = ruled_rows or [[] if row and row[0].startswith("#TYPE") else row for row in rows]
    if all(len(row) < 2 for row in kept):
        kept = between_spaces(text) or kept
    struck: dict[int, frozenset[int]] = {}
    if delimiter == "|":
        kept, struck = without_markdown(kept)
    decimal_comma = has_decimal_commas(kept, usual=delimiter == ";")
    return Lines(kept if any(kept) else (), decimal_comma, struck=struck, table_starts=table_starts)


def separator_of(text: str) -> str:
    """Return the separator that splits the most rows; a comma, which also occurs in numbers, loses a tie."""
    sample = text[:_SAMPLE_CHARACTERS]

    def rows_split(separator: str) -> int:
        rows = csv.reader(io.StringIO(sample, newline=""), delimiter=separator)
        return sum(len(row) > 1 for row in islice(filter(None, rows), _SAMPLE_ROWS))

    return max(_SEPARATORS, key=rows_split)


def has_decimal_commas(rows: Sequence[Cells], *, usual: bool) -> bool:
    """Infer the decimal mark from the numbers that are written as text; ``usual`` if they are ambiguous."""
    fractions = (
        _FRACTION.fullmatch(cell.strip())
        for row in rows
        for cell in row
        if isinstance(cell, str) and ("," in cell or "." in cell) and not _ADDRESS.fullmatch(cell)
    )
    marks = {match[1] or match[2] for match in fractions if match}
    return "," in marks if len(marks) == 1 else usual


class Records(Struct, frozen=True):
    """JSON objects, which may have different fields. A nested field is named ``outer.inner``."""

    objects: tuple[Mapping[str, object], ...]

    def __iter__(self) -> Iterator[InventoryRow]:
        for item in self.objects:
            cells = _flat(item)
            columns = {
                plain_head(name)[0]: InventoryColumn(place, plain_head(name)[1]) for place, name in enumerate(cells)
            }
            yield InventoryRow(columns, tuple(cells.values()))

    def has(self, *names: str) -> bool:
        """Return whether any of the objects has one of these fields."""
        wanted = {plain_head(name)[0] for name in names}
        fields = set[str]().union(*self.objects)
        return any(plain_head(name)[0] in wanted for name in fields)


def records(found: object) -> Records:
    """Wrap the objects in a list, or a single object; other values are ignored."""
    listed = found if isinstance(found, list) else [found]
    return Records(tuple(item for item in listed if isinstance(item, dict)))


def _flat(item: Mapping[str, object]) -> dict[str, object]:
    """Flatten an object; a nested object contributes its display name and its own fields."""
    cells: dict[str, object] = {}
    for name, value in item.items():
        if isinstance(value, dict):
            cells[name] = next((value[key] for key in _NAMES if key in value), None)
            cells |= {f"{name}.{inner}": _plain(part) for inner, part in value.items()}
        else:
            cells[name] = _plain(value)
    return cells


def _plain(value: object) -> object:
    if isinstance(value, dict):
        return next((value[key] for key in _NAMES if key in value), None)
    if isinstance(value, list):
        return ", ".join(str(_plain(item)) for item in value if isinstance(item, str | int | float | dict))
    return value
