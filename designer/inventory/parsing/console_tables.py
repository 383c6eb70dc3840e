"""Read tables that a console has aligned with spaces, as ``Format-Table`` and ``qm list`` print them."""

import re
from collections.abc import Sequence
from itertools import pairwise, takewhile

_RULER = re.compile(r" *-+(?: +-+)+ *")
_SEARCHED_LINES = 50


def under_ruler(text: str) -> list[list[str]]:
    """Return the headings and rows of a table whose headings are each underlined with dashes; empty if none is."""
    lines = text.splitlines()
    at = next((at for at, line in enumerate(lines[:_SEARCHED_LINES]) if at and _RULER.fullmatch(line)), None)
    if at is None:
        return []
    body = [lines[at - 1], *takewhile(str.strip, lines[at + 1 :])]
    runs = pairwise(re.finditer("-+", lines[at]))
    cuts = [0, *(_cut(body, left.end(), right.start()) for left, right in runs), None]
    table = (lines[at - 1], *filter(str.strip, lines[at + 1 :]))
    rows = [[line[start:end].strip() for start, end in pairwise(cuts)] for line in table if line != lines[at]]
    return [*([line] for line in lines[: at - 1] if line.strip()), *rows]


def between_spaces(text: str) -> list[list[str]]:
    """Return the rows if gaps, or else single spaces, split every line into equally many cells; otherwise none."""
    lines = [line.strip() for line in text.splitlines() if line.strip("- ")]
    for gap in (" {2,}", " +"):
        rows = [re.split(gap, line) for line in lines]
        if len(rows) > 1 and len(set(map(len, rows))) == 1 and len(rows[0]) > 1:
            return rows
    return []


def _cut(lines: Sequence[str], start: int, end: int) -> int:
    """Return the last position between two headings that is blank in all lines; numbers overhang to the left."""
    blank = (at for at in range(end - 1, start - 1, -1) if not any(line[at : at + 1].strip() for line in lines))
    return next(blank, end)
