"""A table for someone else to fill in, and its CSV file. The module ``workbook`` writes it for Excel."""

import csv
import io
import textwrap
from collections.abc import Sequence

from msgspec import Struct

from designer.base.texts import Language

_FORMULA_STARTS = ("=", "+", "-", "@", "\t", "\r")


class FormColumn(Struct, frozen=True):
    """One column of a form, ``width`` characters wide. If it ``is_to_fill``, its cells are marked, and take amounts."""

    title: str
    width: int
    is_right_aligned: bool = False
    is_to_fill: bool = False


class FormTotal(Struct, frozen=True):
    """A row below the table. ``formulas`` are by the index of their column, and the label stands before the first."""

    label: str
    formulas: dict[int, str]


class FormSheet(Struct, frozen=True):
    """A table for someone else to fill in.

    In a workbook, the ``note`` is row 1, the header is row 2, and the totals follow the last row directly.
    """

    title: str
    note: str
    columns: tuple[FormColumn, ...]
    rows: tuple[tuple[str | int, ...], ...]
    totals: tuple[FormTotal, ...] = ()

    def line_count(self, cells: Sequence[str | int]) -> int:
        """Estimate how many lines a row takes. An indent and wide letters take up part of each column."""
        widths = (column.width - 3 for column in self.columns)
        return max(len(textwrap.wrap(str(cell), width)) for cell, width in zip(cells, widths, strict=True))


FIRST_ROW = 3


def form_csv(form: FormSheet, language: Language) -> bytes:
    """Write the header and the rows as Excel expects them in this language. It needs the byte order mark for UTF-8."""
    text = io.StringIO()
    writer = csv.writer(text, delimiter=";" if language == "cs" else ",", quoting=csv.QUOTE_NONNUMERIC)
    writer.writerow(_inert(column.title) for column in form.columns)
    for row in form.rows:
        writer.writerow(map(_inert, row))
    return text.getvalue().encode("utf-8-sig", "replace")


def _inert(value: str | int) -> str | int:
    """Put an apostrophe before a text that a spreadsheet would otherwise run as a formula."""
    looks_like_formula = isinstance(value, str) and value.startswith(_FORMULA_STARTS)
    return f"'{value}" if looks_like_formula else value
