"""Read a column whose cells may join a VM's disks with a bare comma, a space or a slash.

PowerShell writes two disks of 60 and 100 GB as “60,100” or “60 100”. The first could also be 60.1, both could be
60,100, and “60/100” could be the used space and the total. One cell cannot tell, but its column often can: beside
“80,2048” the comma separates no thousands, and beside “1,024” no disks. So each reading is tried on all such cells of
the column. If several are plausible, the user must choose.
"""

import re
from collections.abc import Mapping, Sequence
from copy import replace

from msgspec import Struct

from designer.importing.column_mapping import DiskReading
from designer.importing.parsing.heading_words import words_of
from designer.importing.parsing.table import MIB_BY_UNIT, InventoryColumn, InventoryTable, number, size_in
from designer.importing.parsing.units import disk_unit

_NUMBER, _UNIT = r"\d{1,15}(?:\.\d+)?", r"(?: ?[MG]i?B)?"
_SIZE = rf"{_NUMBER}(?: ?[MGT]i?B)?"
_JOINED = {
    ",": re.compile(rf"{_NUMBER}(?:,{_NUMBER})+(?P<unit>{_UNIT})", re.IGNORECASE),
    " ": re.compile(rf"{_NUMBER}(?: {_NUMBER})+(?P<unit>{_UNIT})", re.IGNORECASE),
    "/": re.compile(rf"{_SIZE}(?: ?/ ?{_SIZE})+(?P<unit>)", re.IGNORECASE),
}
_GROUPED = re.compile(r"[1-9]\d{0,2}(?:[, ]\d{3})+(?:\.\d+)?")
_LEAST_FIRST_DISK_MIB = 4 * 1024
_MOST_DISK_MIB = 64 << 20
"""The limit of a VHDX file."""


class JoinedDisks(Struct, frozen=True):
    """The ``rows`` of a column that join numbers, and the first one's size in MiB by each plausible reading."""

    heading: str
    rows: tuple[int, ...]
    example: str
    readings: Mapping[DiskReading, float]


class _Cell(Struct, frozen=True):
    row: int
    text: str
    parts: tuple[str, ...]
    unit: str
    """The unit behind the last number, as it is written."""

    @property
    def digits(self) -> str:
        return self.text.removesuffix(self.unit)


def is_joined(cell: object) -> bool:
    return isinstance(cell, str) and any(pattern.fullmatch(cell.strip()) for pattern in _JOINED.values())


def with_joined_disks(
    table: InventoryTable, place: int, unit: str | None, chosen: DiskReading | None
) -> tuple[InventoryTable, JoinedDisks | None]:
    """Rewrite the column's joined cells as the user has chosen, or by their only plausible reading.

    Where no cell can be a list of disks, the column holds ordinary numbers and is left alone.
    """
    for separator in _JOINED:
        cells = _joined_cells(table, place, separator)
        if not cells:
            continue
        possible = _possible_readings(cells, separator)
        sum_unit = unit or _guessed_unit(cells, DiskReading.SUM)
        if DiskReading.SUM not in possible or MIB_BY_UNIT[sum_unit] > MIB_BY_UNIT["gib"]:
            continue
        readings = [chosen] if chosen in possible else _plausible_readings(table, cells, possible, unit)
        if DiskReading.TOTAL in readings and "used" in words_of(table.labels[place]).words:
            readings = [DiskReading.TOTAL]
        if not readings:
            continue
        sizes = {reading: _size_mib(cells[0], reading, unit or _guessed_unit(cells, reading)) for reading in readings}
        joined = JoinedDisks(table.labels[place], tuple(cell.row for cell in cells), cells[0].text, sizes)
        return (table if len(readings) > 1 else _rewritten(table, place, cells, readings[0])), joined
    return table, None


def _joined_cells(table: InventoryTable, place: int, separator: str) -> list[_Cell]:
    """Return the column's cells that join several sizes with this separator.

    A non-breaking space is what a locale puts between thousands, and so joins nothing.
    """
    cells = []
    for row in table:
        cell = row.at(InventoryColumn(place))
        if isinstance(cell, str) and (match := _JOINED[separator].fullmatch(cell.strip())):
            parts = match[0].removesuffix(match["unit"]).split(separator)
            cells.append(_Cell(row.number, match[0], tuple(map(str.strip, parts)), match["unit"]))
    return cells


def _possible_readings(cells: Sequence[_Cell], separator: str) -> list[DiskReading]:
    """Return the readings whose form every cell has."""
    are_pairs = all(len(cell.parts) == 2 for cell in cells)
    has_form = {
        DiskReading.SUM: not any(re.match(r"0\d", part) for cell in cells for part in cell.parts),
        DiskReading.DECIMAL: separator == "," and are_pairs and not any("." in cell.text for cell in cells),
        DiskReading.THOUSANDS: all(_GROUPED.fullmatch(cell.digits) for cell in cells),
        DiskReading.TOTAL: separator == "/" and are_pairs,
    }
    return [reading for reading in DiskReading if has_form[reading]]


def _plausible_readings(
    table: InventoryTable, cells: Sequence[_Cell], possible: Sequence[DiskReading], unit: str | None
) -> list[DiskReading]:
    """Return nothing if the column holds ordinary numbers, which need no rewriting."""
    sum_unit = unit or _guessed_unit(cells, DiskReading.SUM)
    disks_mib = [[size_in(part + cell.unit, sum_unit) or 0 for part in cell.parts] for cell in cells]
    may_be_numbers = len(possible) > 1 or all("," in cell.text and number(cell.digits) for cell in cells)
    if may_be_numbers and not _look_like_disks(disks_mib, may_be_used_space=DiskReading.TOTAL in possible):
        return []

    implausible = set()
    if DiskReading.DECIMAL in possible:
        fractions = [cell.parts[1] for cell in cells]
        has_tenths = min(map(len, fractions)) == 1
        are_local_decimals = table.decimal_comma and not all(fraction.endswith("0") for fraction in fractions)
        if max(map(len, fractions)) <= 2 and (has_tenths or are_local_decimals):
            return []
        # A number keeps its final zeros only in a format with a fixed count of decimals.
        has_idle_zero = any(len(fraction) > 2 and fraction.endswith("0") for fraction in fractions)
        if has_idle_zero and len(set(map(len, fractions))) > 1:
            implausible.add(DiskReading.DECIMAL)
    if DiskReading.THOUSANDS in possible:
        if all(float(_number(cell, DiskReading.THOUSANDS)) % 1024 == 0 for cell in cells):
            return []
        own_unit = unit or _guessed_unit(cells, DiskReading.THOUSANDS)
        if max(_size_mib(cell, DiskReading.THOUSANDS, own_unit) for cell in cells) > _MOST_DISK_MIB:
            implausible.add(DiskReading.THOUSANDS)
    if any(disks[0] > disks[1] for disks in disks_mib):
        implausible.add(DiskReading.TOTAL)
    return [reading for reading in possible if reading not in implausible]


def _look_like_disks(disks_mib: Sequence[Sequence[float]], *, may_be_used_space: bool) -> bool:
    """Disks mostly have round sizes, as decimals and used space rarely do, and the first holds an operating system."""
    if min(disks[0] for disks in disks_mib) < _LEAST_FIRST_DISK_MIB or max(map(max, disks_mib)) > _MOST_DISK_MIB:
        return False
    significant = [disks if may_be_used_space else disks[1:] for disks in disks_mib]
    return 2 * sum(all(_is_round(size_mib / 1024) for size_mib in disks) for disks in significant) >= len(disks_mib)


def _is_round(size_gib: float) -> bool:
    """127 GiB is the default of Hyper-V. A single digit is far more often a decimal than a disk."""
    return size_gib >= 10 and (size_gib % 5 == 0 or size_gib % 8 == 0 or size_gib == 127)


def _number(cell: _Cell, reading: DiskReading) -> str:
    """Write the cell so that it has one reading in any locale; no decimal gets three digits."""
    if reading is DiskReading.DECIMAL:
        return ".".join(cell.parts) + "000"
    if reading is DiskReading.THOUSANDS:
        return "".join(cell.parts)
    return " + ".join(cell.parts) if reading is DiskReading.SUM else cell.parts[-1]


def _size_mib(cell: _Cell, reading: DiskReading, unit: str) -> float:
    return size_in(_number(cell, reading) + cell.unit, unit) or 0


def _guessed_unit(cells: Sequence[_Cell], reading: DiskReading) -> str:
    return disk_unit([_size_mib(cell, reading, "mib") for cell in cells if not any(map(str.isalpha, cell.text))])


def _rewritten(table: InventoryTable, place: int, cells: Sequence[_Cell], reading: DiskReading) -> InventoryTable:
    rows = list(table.rows)
    for cell in cells:
        old = rows[cell.row - table.first_number]
        rows[cell.row - table.first_number] = [*old[:place], _number(cell, reading) + cell.unit, *old[place + 1 :]]
    return replace(table, rows=tuple(rows))
