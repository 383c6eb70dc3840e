"""Read tables that are drawn as text: in Markdown, or aligned with spaces as by ``Format-Table`` and ``qm list``."""

import re
from collections.abc import Sequence
from itertools import pairwise, takewhile

_RULER = re.compile(r" *-+(?: +-+)+ *")
_SEARCHED_LINES = 50
_ID_AND_NAME = re.compile(r"\d+ (?![KMGT]i?B?$)[^\W\d]\S*")
_BAR_RULER = re.compile(r"[\s:+=|-]*")
_EMPHASIS = re.compile(r"(?<![\w*~`])(\*\*|__|~~|[*_`])(?!\s)(.+?)(?<!\s)\1(?![\w*~`])")
"""A marked span, which begins and ends at the edge of a word. So “app_01_a” and “2*16*2” have none."""
_STRUCK_SPAN = re.compile(r"~~[^~]+~~")
_MARKED_CELL = re.compile(r"(\*\*|__|~~|[*_`])(.+)\1")
_LINK = re.compile(r"\[([^\[\]]+)\]\([^\s()]*[/.#][^\s()]*\)")
_LONGEST_MARKED = 200


def under_ruler(text: str) -> list[list[str]]:
    """Return the headings and rows of a table whose headings are each underlined with dashes; empty if none is."""
    lines = text.splitlines()
    at = next((at for at, line in enumerate(lines[:_SEARCHED_LINES]) if at and _RULER.fullmatch(line)), None)
    if at is None:
        return []
    body = [lines[at - 1], *takewhile(str.strip, lines[at + 1 :])]
    runs = pairwise(re.finditer("-+", lines[at]))
    cuts = [0, *(_cut(body, left.end(), right.start()) for left, right in runs), None]
    table = ("" if line == lines[at] else line for line in lines[at - 1 :])
    rows = [[line[start:end].strip() for start, end in pairwise(cuts)] for line in table]
    return [*([line] for line in lines[: at - 1]), *rows]


def between_spaces(text: str) -> list[list[str]]:
    """Return the rows if gaps, or else single spaces, split every line into equally many cells; otherwise none."""
    lines = [line.strip() if line.strip("- ") else "" for line in text.splitlines()]
    chosen: list[list[str]] = []
    for gap in (" {2,}", " +"):
        rows = [re.split(gap, line) if line else [] for line in lines]
        filled = list(filter(None, rows))
        if len(filled) > 1 and len(set(map(len, filled))) == 1 and len(filled[0]) > 1:
            chosen = rows
            # A right-aligned number stands one space before the next column.
            if not any(all(map(_ID_AND_NAME.fullmatch, column)) for column in zip(*filled[1:], strict=True)):
                break
    return chosen


def without_markdown(rows: Sequence[Sequence[str]]) -> tuple[list[list[str]], dict[int, frozenset[int]]]:
    """Return the rows without rulers and emphasis, and the positions of the struck cells by the number of their row.

    A cell that is struck in part, such as “~~16~~ 32”, holds the rest.
    """
    plain_rows, struck = [], {}
    for number, row in enumerate(rows, 1):
        kept = [_plain(_STRUCK_SPAN.sub("", cell)) for cell in row]
        places = [
            place for place, cell in enumerate(row) if _STRUCK_SPAN.search(cell) and not kept[place].strip(" *_`")
        ]
        for place in places:
            kept[place] = _plain(row[place])
        if places:
            struck[number] = frozenset(places)
        plain_rows.append([] if all(map(_BAR_RULER.fullmatch, row)) else kept)
    return plain_rows, struck


def is_cut_off(cell: str) -> bool:
    """Return whether ``Format-Table`` has shortened the text to fit its column."""
    return cell.endswith(("...", "…"))


def _plain(cell: str) -> str:
    """Remove the marks of each span and link. Around a whole cell, they may also stand apart from the words."""
    if len(cell) >= _LONGEST_MARKED:
        return cell
    text = _EMPHASIS.sub(r"\2", _LINK.sub(r"\1", cell))
    if text != cell:
        return _plain(text)
    marked = _MARKED_CELL.fullmatch(cell.strip())
    return cell if marked is None else _plain(marked[2])


def _cut(lines: Sequence[str], start: int, end: int) -> int:
    """Return the last position between two headings that is blank in all lines; numbers overhang to the left."""
    blank = (at for at in range(end - 1, start - 1, -1) if not any(line[at : at + 1].strip() for line in lines))
    return next(blank, end)
