"""Count the values of an inventory's columns, and test its rows against the chosen ones."""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

from designer.importing.column_mapping import RowCondition, ScopeColumn
from designer.importing.parsing import errors
from designer.importing.parsing.heading_words import words_of
from designer.importing.parsing.headings import is_same_heading
from designer.importing.parsing.table import is_blank, plain_head, text_of
from designer.importing.selection import matching

CellRows = Sequence[Mapping[str, object]]
"""The cells of each VM, by heading."""
_FEW_VALUES, _MOST_GROUPS = 15, 500
_GROUPING = re.compile(r"cluster|klastr|folder|slozka|resourcepool")


def heading_in(rows: CellRows, typed: str) -> str | None:
    alike = (heading for heading in headings_of(rows) if is_same_heading(typed, heading))
    numbered = {f"#{place}": heading for row in rows[:1] for place, heading in enumerate(row, start=1)}
    return min(alike, key=lambda heading: heading != typed, default=numbered.get(typed))


def headings_of(rows: CellRows) -> tuple[str, ...]:
    return tuple(dict.fromkeys(heading for row in rows for heading in row))


def values_under(rows: CellRows, heading: str) -> list[str]:
    """Return each row's value, spelt as it first is, so that “Yes” and “YES” are one."""
    cells, first = [row.get(heading) for row in rows], dict[str, str]()
    raw = ["" if cell is None else str(cell) for cell in cells]
    texts = {cell: "" if is_blank(cell) else text_of(cell) for cell in dict.fromkeys(raw)}
    return [first.setdefault(texts[cell].casefold(), texts[cell]) for cell in raw]


def in_scope(rows: CellRows, where: Iterable[RowCondition]) -> list[bool]:
    """Test each row. Raises ``InventoryUnreadable`` for a strict condition that names what no row has."""
    passed = [True] * len(rows)
    for condition in where:
        if (heading := heading_in(rows, condition.heading)) is not None:
            values = values_under(rows, heading)
            taken, unmatched = matching(values, condition.values)
            if condition.is_strict and unmatched is not None:
                raise errors.no_such_value(heading, unmatched, values)
            passed = [so_far and value in taken for so_far, value in zip(passed, values, strict=True)]
        elif condition.is_strict:
            raise errors.no_such_heading(condition.heading, headings_of(rows))
    return passed


def scope_columns(rows: CellRows, read: Iterable[str], where: Sequence[RowCondition]) -> Iterator[ScopeColumn]:
    """Yield the columns that have a condition, and those with few values that are neither ``read`` nor sizes."""
    chosen, read = {heading_in(rows, condition.heading): condition.values for condition in where}, set(read)
    for heading in headings_of(rows):
        name, unit = plain_head(heading)
        if heading in chosen or not (heading in read or unit or words_of(heading).resource):
            counts = Counter(values_under(rows, heading))
            if heading in chosen or 1 < len(counts) <= (_MOST_GROUPS if _GROUPING.search(name) else _FEW_VALUES):
                taken, _ = matching(counts, chosen.get(heading, ("*",)))
                yield ScopeColumn(heading, tuple(sorted(counts.items())), frozenset(counts.keys() - taken))
