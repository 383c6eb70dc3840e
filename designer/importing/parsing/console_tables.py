"""Read tables that are drawn as text: in Markdown, or aligned with spaces as by ``Format-Table`` and ``qm list``."""

import re
from collections.abc import Sequence
from itertools import pairwise, takewhile

_RULER = re.compile(r" *-+(?: +-+)+ *")
_FIGURE = re.compile(r"\d[\d.,]*(?: ?[KMGT]i?B)?")
_PROMPT = re.compile(r"(?:\[[^\]]+\]: )?PS [^>]*>")
_ID_AND_NAME = re.compile(r"\d+ (?![KMGT]i?B?$)[^\W\d]\S*")
_BAR_RULER = re.compile(r"[\s:+=|-]*")
_EMPHASIS = re.compile(r"(?<![\w*~`])(\*\*|__|~~|[*_`])(?!\s)(.+?)(?<!\s)\1(?![\w*~`])")
"""A marked span, which begins and ends at the edge of a word. So “app_01_a” and “2*16*2” have none."""
_STRUCK_SPAN = re.compile(r"~~[^~]+~~")
_MARKED_CELL = re.compile(r"(\*\*|__|~~|[*_`])(.+)\1")
_LINK = re.compile(r"\[([^\[\]]+)\]\([^\s()]*[/.#][^\s()]*\)")
_LONGEST_MARKED = 200


def under_rulers(text: str) -> tuple[list[list[str]], list[int]]:
    """Read the tables whose headings are each underlined with dashes. Each is cut at its own columns.

    Return a row for each line of the text, and the positions of the rows with headings. Both are empty without a table.
    """
    lines = text.splitlines()
    starts = [at - 1 for at, line in enumerate(lines) if at and _underlines_headings(line, lines[at - 1])]
    if not starts:
        return [], []
    rows = [[line] for line in lines[: starts[0]]]
    for start, end in pairwise([*starts, len(lines)]):
        rows += _table_rows(lines[start:end])
    return rows, starts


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


def _underlines_headings(line: str, above: str) -> bool:
    """Return whether the line is a ruler below headings, and not one above a total or a stray line of a CSV file."""
    if not _RULER.fullmatch(line) or _RULER.fullmatch(above) or not above.strip():
        return False
    cuts = _cuts([above], line)
    are_headings_apart = all(not above[cut : cut + 1].strip() for cut in cuts)
    headings = _cells(above, cuts)
    has_figures = any(_FIGURE.fullmatch(heading) for heading in headings)
    return are_headings_apart and sum(map(bool, headings)) > 1 and not has_figures


def _table_rows(lines: Sequence[str]) -> list[list[str]]:
    """Cut a table into cells, from its line of headings up to the next table."""
    headings, ruler, *rest = lines
    body = list(takewhile(lambda line: line.strip() and not _PROMPT.match(line), rest))
    cuts = _cuts([headings, *body], ruler)
    rows = [_cells(headings, cuts), []]
    for position, line in enumerate(rest):
        # After a blank line, there may be more rows, but also a prompt or the caption of the next table.
        is_running_text = "  " not in line.strip() and len(line.split()) != len(cuts) + 1
        if _RULER.fullmatch(line):
            rows.append([])
        elif position >= len(body) and (is_running_text or _PROMPT.match(line)):
            rows.append([line.strip()])
        else:
            rows.append(_cells(line, cuts))
    return rows


def _cuts(lines: Sequence[str], ruler: str) -> list[int]:
    """Return the position between each two columns of the ruler at which these lines are cut."""
    return [_cut(lines, left.end(), right.start()) for left, right in pairwise(re.finditer("-+", ruler))]


def _cells(line: str, cuts: Sequence[int]) -> list[str]:
    return [line[start:end].strip() for start, end in pairwise([0, *cuts, None])]


def _cut(lines: Sequence[str], start: int, end: int) -> int:
    """Return the last position between two headings that is blank in all lines; numbers overhang to the left."""
    blank = (at for at in range(end - 1, start - 1, -1) if not any(line[at : at + 1].strip() for line in lines))
    return next(blank, end)
