"""Write commands that repeat for many elements as a data table and a loop, in PowerShell 2.0 syntax."""

import re
from collections.abc import Iterable, Mapping, Sequence
from itertools import batched

from designer.base.grouping import multimap
from designer.runbook.quoting import listed

Row = Mapping[str, str]
"""PowerShell expressions by variable name. The first entry identifies the element."""

MOST_LINES = 12
"""A command that would be repeated more often than this becomes a loop."""

IF_ANY = "-ErrorAction SilentlyContinue"

_VARIABLE = re.compile(r"\$(\w+)")
_CELLS_PER_LINE = 6


def array_of(names: Iterable[str]) -> str:
    return f"@({listed(names)})"


def array_lines(items: Iterable[str], per_line: int = _CELLS_PER_LINE) -> str:
    """Return an array of PowerShell expressions, on several lines if there are many."""
    cells = list(items)
    if len(cells) <= per_line:
        return f"@({', '.join(cells)})"
    lines = ",\n".join(f"    {', '.join(line)}" for line in batched(cells, per_line, strict=False))
    return f"@(\n{lines}\n)"


def when(condition: str, *body: str) -> tuple[str, ...]:
    return f"if ({condition}) {{", *(f"    {line}" for line in body), "}"


def unless_found(lookup: str, *body: str) -> tuple[str, ...]:
    """Return lines that run ``body`` only if the ``Get-`` command finds nothing, so that a step can be repeated."""
    return when(f"-not ({lookup} {IF_ANY})", *body)


def repeated(rows: Sequence[Row], *body: str) -> str:
    """Return commands that run ``body`` once for each row, with the row's values in the variables.

    A value that all rows share is written into the body. Rows that differ only in their first entry may be merged, so
    the order of the rows is not kept. The body must not contain text from the design.
    """
    if not rows:
        return ""
    if len(rows) == 1 or (len(body) == 1 and len(rows) <= MOST_LINES):
        return "\n".join(_filled(line, row) for row in rows for line in body)
    used = {name for line in body for name in _VARIABLE.findall(line)}
    key, *others = rows[0]
    varying = [name for name in others if name in used and any(row[name] != rows[0][name] for row in rows)]
    shared = {name: rows[0][name] for name in others if name not in varying}
    lines = [_filled(line, shared) for line in body]
    alike = multimap((tuple(row[name] for name in varying), row[key]) for row in rows)
    if not varying:
        names = array_lines(row[key] for row in rows)
        return "\n".join((f"$Names = {names}", *_loop(key, "Names", lines)))
    if 2 * len(alike) > len(rows):
        return _table([key, *varying], [[row[name] for name in (key, *varying)] for row in rows], lines)
    cells = [[*values, f"@({', '.join(keys)})"] for values, keys in alike.items()]
    return _table([*varying, "Names"], cells, _loop(key, "Names", lines))


def _table(columns: list[str], cells: list[list[str]], body: list[str]) -> str:
    unpack = f"{', '.join(f'${name}' for name in columns)} = $Row"
    per_line = 1 if "Names" in columns else max(1, _CELLS_PER_LINE // len(columns))
    rows = array_lines((f"({', '.join(row)})" for row in cells), per_line)
    return "\n".join((f"$Rows = {rows}", *_loop("Row", "Rows", [unpack, *body])))


def _loop(variable: str, values: str, body: list[str]) -> list[str]:
    return [f"foreach (${variable} in ${values}) {{", *(f"    {line}" for line in body), "}"]


def _filled(line: str, values: Row) -> str:
    return _VARIABLE.sub(lambda match: values.get(match[1], match[0]), line)
