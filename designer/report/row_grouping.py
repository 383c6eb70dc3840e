"""Merge identical table rows and shorten name lists, so that large clusters stay readable."""

import re
from collections.abc import Iterator, Mapping, Sequence
from copy import replace
from itertools import count, takewhile

from designer.base.grouping import group_by, multimap
from designer.base.name_ranges import as_ranges
from designer.base.texts import Message, msg
from designer.model.design import Design
from designer.report.content import Cell, Text
from designer.report.content import Row as TableRow
from designer.resilience.evaluation.matrix import Row

_NUMBERED = re.compile(r"(.*?)([0-9]{1,9})")
_MOST_NAMED = 4
_NAMES_IN_A_ROW = 20
_LEAST_ALIKE = 4
MOST_ROWS = 10
"""Above this many VMs or LUNs, similar ones are grouped."""
_MOST_NODES_APART = 6
"""The same limit for nodes, which some tables list in several states."""


def abbreviated_names(names: Sequence[str]) -> Message | str:
    """List the names, or only the first and a count if there are many."""
    if not names:
        return "–"
    if len(names) <= _MOST_NAMED:
        return ", ".join(names)
    return msg("{first} and {n} more", first=names[0], n=len(names) - 1)


def name_ranges(design: Design, ids: Sequence[str]) -> str:
    """Name every element, with consecutively numbered ones as a range, such as ``P1 … P16``."""
    return ", ".join(as_ranges(map(design.name_of, ids), most_named=_MOST_NAMED))


def rows_of_equals(alike: Mapping[tuple[Text, ...], Sequence[str]]) -> tuple[TableRow, ...]:
    """Return a row for the names that share each set of cells, or several if the names are too many for one."""
    rows: list[TableRow] = []
    for cells, names in alike.items():
        series = list(_series(names))
        parts = (series[start : start + _NAMES_IN_A_ROW] for start in range(0, len(series), _NAMES_IN_A_ROW))
        rows += [(Cell(", ".join(part), strong=True), *cells) for part in parts]
    return tuple(rows)


def _series(names: Sequence[str]) -> Iterator[str]:
    """Yield the names, and evenly numbered ones as a series, such as ``VM-01, VM-13 … VM-109``."""
    start = 0
    while start < len(names):
        length = _series_length(names[start:])
        if length <= _MOST_NAMED:
            length = 1
        first, *others = names[start : start + length]
        yield f"{first}, {others[0]} … {others[-1]}" if others else first
        start += length


def _series_length(names: Sequence[str]) -> int:
    """Count the leading names whose numbers rise by the step between the first two."""
    first, second = (_NUMBERED.fullmatch(name) for name in (*names, "")[:2])
    if first is None or second is None or (step := int(second[2]) - int(first[2])) <= 0:
        return 1
    expected = (f"{first[1]}{number:0{len(first[2])}}" for number in count(int(first[2]), step))
    return len(list(takewhile(bool, map(str.__eq__, names, expected, strict=False))))


def with_numbered_ranges(text: Message) -> Message:
    """Shorten the lists of names among the text's values, so that a long run becomes ``LUN-01 … LUN-120``."""
    params = tuple((key, _numbered_ranges(value) if isinstance(value, str) else value) for key, value in text.params)
    return replace(text, params=params)


def _numbered_ranges(names: str) -> str:
    return ", ".join(as_ranges(names.split(", "), most_named=MOST_ROWS))


def merge_identical_rows(rows: Sequence[tuple[str, tuple[Cell | Text, ...]]]) -> Iterator[TableRow]:
    """Yield one row per name; in a long table, merge rows that differ only by name."""
    if len(rows) <= _MOST_NODES_APART:
        yield from ((Cell(name, strong=True), *cells) for name, cells in rows)
        return
    for cells, names in multimap((cells, name) for name, cells in rows).items():
        yield (Cell(abbreviated_names(names), strong=True), *cells)


def merge_failure_rows(design: Design, rows: Sequence[Row]) -> Iterator[Row]:
    """Merge the failure rows of all nodes of a site, or of all node pairs, that have the same effect.

    The merged row shows the longest outage. Small groups are left as they are, and so are groups whose rows differ in
    anything but duration.
    """
    kinds = group_by(rows, lambda row: failed_sites(design, row))
    merged = {
        kind: alike
        for kind, alike in kinds.items()
        if kind and len(alike) >= _LEAST_ALIKE and len(set(map(_effect, alike))) == 1
    }
    for row in rows:
        kind = failed_sites(design, row)
        if kind not in merged:
            yield row
        elif row is merged[kind][0]:
            yield _merged_row(design, kind, max(merged[kind], key=lambda other: other.verdict.outage_us or 0))


def failed_sites(design: Design, row: Row) -> tuple[str, ...]:
    """Return the sites of the failed nodes; empty unless the event is a simultaneous failure of nodes."""
    parts = row.event.split("+")
    if not all(part.startswith("node:") and ">" not in part for part in parts):
        return ()
    return tuple(design.node(part.removeprefix("node:")).site for part in parts)


def _effect(row: Row) -> tuple[object, ...]:
    verdict = row.verdict
    return verdict.outcome, verdict.unprotected, verdict.data_loss, verdict.not_started, verdict.outage_us is None


def _merged_row(design: Design, kind: tuple[str, ...], row: Row) -> Row:
    title = (
        msg("any server at {site}", site=design.name_of(kind[0]))
        if len(kind) == 1
        else msg("any two servers, one at each site")
    )
    reason = msg("For example {event}: {reason}", event=row.title, reason=row.verdict.reason)
    return replace(row, title=title, verdict=replace(row.verdict, reason=reason))
