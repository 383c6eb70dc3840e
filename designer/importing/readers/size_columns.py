"""Distinguish a list's sizes from its usage figures and counts, and find all columns that hold a VM's disks.

A heading alone is ambiguous. "CPU" over 2, 4, 8 gives vCPUs, but over 0.3, 12.5 their load. "Disks" over 80, 500 gives
sizes, but over 1, 2, 1 their number. So a sample of the cells is judged too.
"""

import re
from collections.abc import Collection, Mapping, Sequence
from copy import replace
from functools import lru_cache
from itertools import islice
from statistics import median_low

from designer.importing.column_mapping import Field
from designer.importing.parsing.heading_words import ColumnResource, words_of
from designer.importing.parsing.table import (
    Cells,
    InventoryColumn,
    InventoryRow,
    InventoryTable,
    is_blank,
    number,
    size_in,
    text_of,
)
from designer.importing.readers.joined_disks import is_joined

RESOURCES = {Field.VCPUS: ColumnResource.CPU, Field.MEMORY: ColumnResource.MEMORY, Field.DISK: ColumnResource.DISK}
_MOST_USUAL_VCPUS = 256
_MOST_USUAL_DISKS = 8
_IMPLAUSIBLE_DISKS = 100
_SAMPLE = 200
_UNIT = re.compile(r"[KMGT]i?B|[GT]|bytes", re.IGNORECASE)
_COUNT = re.compile(r"(\d{1,4})\s*(?:[x×]\s*(\d{1,3}))?\s*(?![mg]hz)[^\W\d]*", re.IGNORECASE)
_BETWEEN_DISKS = re.compile(r"[\n;|]|,\s|(?<=[BbGT])\s*,|(?<=[BbGT])\s+(?=\d|[A-Z]:)|\s(?=[A-Z]:)")
_DISK_LABEL = re.compile(r"^\s*[^\W\d][\w ]{0,20}[:=]\\?|\([^\d()]*\)\s*$")


def count_in(cell: object) -> int | None:
    """Read “4”, “4 vCPU” or “2 x 4”, but not “240 MHz”."""
    count = number(cell)
    if count is None and (words := _COUNT.fullmatch(text_of(cell))):
        count = int(words[1]) * int(words[2] or 1)
    return None if count is None or count < 0 else round(count)


def total_in(cell: object) -> str | None:
    """Return the total of a cell that gives the used size and the total, as “20 GiB / 580 GiB” does."""
    if not isinstance(cell, str) or cell.count("/") != 1:
        return None
    used, total = map(str.strip, cell.split("/"))
    both, whole = size_in(f"{used}+{total}", "gib"), size_in(total, "gib")  # in a sum, the last unit serves for both
    return total if both and whole and both <= 2 * whole else None


def amount_in(cell: object, field: Field, unit: str = "gib", *, decimal_comma: bool = False) -> float | None:
    """Read the cell of a size in MiB; ``unit`` is for numbers without one."""
    if not isinstance(cell, str):
        return size_in(cell, unit)
    return _amount_in_text(cell, field, unit, decimal_comma=decimal_comma)


@lru_cache(4096)
def _amount_in_text(text: str, field: Field, unit: str, *, decimal_comma: bool) -> float | None:
    read = disks_in if field is Field.DISK else size_in
    return read(total_in(text) or text, unit, decimal_comma=decimal_comma)


def disks_in(cell: object, unit: str, *, decimal_comma: bool = False) -> float | None:
    """Add up the disks of a cell in MiB: one a line, “80; 500” or “C: 80 GB, D: 1 TB”."""
    if isinstance(cell, str):
        cell = "+".join(_DISK_LABEL.sub("", part) for part in _BETWEEN_DISKS.split(cell) if part.strip())
    return size_in(cell, unit, decimal_comma=decimal_comma)


def holds_amounts(table: InventoryTable, rows: Sequence[InventoryRow], place: int, field: Field) -> bool:
    """Return whether the column may hold this size or count, judging by its heading and its first filled cells."""
    if not _heading_allows(table, place, field):
        return False
    cells = _cells(rows, place)
    if not cells:
        return True
    numbers = [amount for cell in cells if (amount := number(cell, decimal_comma=table.decimal_comma)) is not None]

    if not field.is_size:
        if field is Field.VCPUS and _look_like_cpu_load(numbers):
            return False
        return any(count_in(cell) is not None for cell in cells)

    has_no_unit = len(numbers) == len(cells) and table.unit_at(place) is None
    if has_no_unit and _look_like_counts_or_shares(numbers, table.labels[place], field):
        return False
    return any(amount_in(cell, field) is not None or (field is Field.DISK and is_joined(cell)) for cell in cells)


def _heading_allows(table: InventoryTable, place: int, field: Field) -> bool:
    """Whether the column's heading suits the field.

    A usage figure suits only the fields for usage, and the used space must not be a percentage.
    """
    if field is Field.USED_DISK:
        return "%" not in (*words_of(table.labels[place]).words, table.below_heading(place))
    return field is Field.DEMAND or not is_usage(table, place)


def _look_like_cpu_load(numbers: Sequence[float]) -> bool:
    """Fractions are a load in cores or per cent, and large numbers one in MHz."""
    has_fractions = any(figure % 1 for figure in numbers)
    return has_fractions or median_low(numbers or [0]) > _MOST_USUAL_VCPUS


def _look_like_counts_or_shares(numbers: Sequence[float], heading: str, field: Field) -> bool:
    words = words_of(heading)
    are_shares = 0 < max(numbers) < 1
    may_count_disks = field is Field.DISK and not words.is_one_disk
    are_few = median_low(numbers) <= _MOST_USUAL_DISKS and max(numbers) < _IMPLAUSIBLE_DISKS
    return words.is_count or are_shares or (may_count_disks and are_few)


def disk_columns(
    table: InventoryTable, rows: Sequence[InventoryRow], main: int | None, free: Collection[int]
) -> list[int]:
    """Return the columns that add up to a VM's disks: ``main`` and the single disks, unless it is their total."""
    heads = table.labels
    parts = [
        place
        for place in free
        if (words_of(heads[place]).is_one_disk or (main is not None and heads[place] == heads[main]))
        and holds_amounts(table, rows, place, Field.DISK)
    ]
    if main is None:
        return parts

    def size(row: InventoryRow, place: int) -> float:
        unit = table.unit_at(place) or "gib"
        return amount_in(row.at(InventoryColumn(place)), Field.DISK, unit, decimal_comma=table.decimal_comma) or 0

    has_first = any(words_of(heads[place]).is_first_disk for place in parts)
    is_total = has_first and all(size(row, main) - sum(size(row, place) for place in parts) > -1 for row in rows)
    return [main] if is_total or words_of(heads[main]).is_total else sorted((main, *parts))


def row_totals(table: InventoryTable) -> set[int]:
    """Return the columns that, beside a quantity, total what other columns give for one VM."""
    headings = list(map(words_of, table.labels))
    single = {
        words.resource or ColumnResource.DISK
        for words in headings
        if not words.is_total and (words.is_one_disk or any(map(words.is_amount_of, ColumnResource)))
    }
    return {place for place, words in enumerate(headings) if words.is_total and words.resource in single}


def field_named_by(heading: str) -> Field | None:
    """Return the size that a heading is about, unless it gives the usage."""
    words = words_of(heading)
    named = (field for field, resource in RESOURCES.items() if resource is words.resource)
    return None if words.is_usage else next(named, None)


def with_cell_units(table: InventoryTable, chosen: Mapping[int, Field | None]) -> tuple[InventoryTable, list[int]]:
    """Write the units of columns such as “Disk unit” behind their numbers; also return these columns."""
    rows = list(table)
    cells = [_cells(rows, place) for place in range(len(table.labels))]
    numeric = [place for place, own in enumerate(cells) if any(size_in(cell, "gib") for cell in own)]
    sizes: dict[int, int] = {}
    for place in range(len(cells)):
        if chosen.get(place, Field.UNIT) is Field.UNIT and holds_units(rows, place):
            size = _column_with_unit_at(table, place, numeric)
            if size is not None:
                sizes[size] = place

    def joined(own: Cells) -> Cells:
        units = {size: text_of(own[place]).rstrip(".") for size, place in sizes.items() if place < len(own)}
        return [
            f"{cell} {units[place]}" if units.get(place) and number(cell) is not None else cell
            for place, cell in enumerate(own)
        ]

    return (replace(table, rows=tuple(map(joined, table.rows))) if sizes else table), list(sizes.values())


def _column_with_unit_at(table: InventoryTable, unit_place: int, numeric: Sequence[int]) -> int | None:
    """Prefer the columns about the same size as the unit's heading, and of those its left neighbour."""
    field = field_named_by(table.labels[unit_place])
    same_size = [place for place in numeric if field and field_named_by(table.labels[place]) is field]
    left_neighbour = unit_place - 1
    if left_neighbour in (same_size or numeric):
        return left_neighbour
    return same_size[0] if same_size else None


def holds_units(rows: Sequence[InventoryRow], place: int) -> bool:
    """Return whether most of the column's texts are units of size."""
    texts = list(islice(filter(None, (text_of(row.at(InventoryColumn(place))).strip("-–") for row in rows)), _SAMPLE))
    return 2 * sum(bool(_UNIT.fullmatch(text)) for text in texts) > len(texts)


def is_usage(table: InventoryTable, place: int) -> bool:
    heading = table.labels[place]
    is_beside_limit = heading in {"cpu", "mem", "disk"} and f"max{heading}" in table.heads  # Proxmox
    return is_beside_limit or words_of(heading).is_usage or words_of(table.below_heading(place)).is_usage


def _cells(rows: Sequence[InventoryRow], place: int) -> list[object]:
    """Return a sample of the column: its first cells that are filled, however far down they are."""
    column = InventoryColumn(place)
    return list(islice((cell for row in rows if not is_blank(cell := row.at(column))), _SAMPLE))
