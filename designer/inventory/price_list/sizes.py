"""Read the sizes of a product.

A unit stands in the cell or in the heading. Where a cell can be read in several ways, the one plausible reading counts:
a drive of "7,680 TB" has 7.68 TB, and one of "960" has 960 GB. With two plausible readings, the row is left out.
"""

import re
from collections.abc import Mapping
from dataclasses import replace

from designer.base.record import record
from designer.base.texts import Message, msg, truncated
from designer.inventory.parsing.table import number
from designer.inventory.price_list.sheet import RowUnreadable, SheetRow
from designer.model.list_corrections import ListColumn
from designer.model.product_size import ProductKind, ProductSize
from designer.model.reference import limits

NEEDED_COLUMNS: dict[ProductKind, tuple[ListColumn, ...]] = dict.fromkeys(ProductKind, (ListColumn.CAPACITY,)) | {
    ProductKind.SERVER: (ListColumn.CORES, ListColumn.MEMORY),
    ProductKind.SWITCH: (ListColumn.PORTS,),
    ProductKind.FC_SWITCH: (ListColumn.PORTS,),
    ProductKind.CIRCUIT: (ListColumn.SPEED,),
    ProductKind.LICENCE: (),
}
_GIB_PER_GB = 10**9 / 2**30
_MIB_BY_UNIT = {"m": 1, "mi": 1, "g": 2**10, "gi": 2**10, "t": 2**20, "ti": 2**20}
"""Memory is sold in binary units, however they are written."""
_GIB_BY_UNIT = {
    "g": _GIB_PER_GB,
    "t": 1000 * _GIB_PER_GB,
    "p": 1000**2 * _GIB_PER_GB,
    "gi": 1,
    "ti": 2**10,
    "pi": 2**20,
}
_MBIT_BY_UNIT = {"m": 1, "g": 1000}

_FIGURE = r"(?P<figure>\d[\d.,'’ ]*?(?:e[-+]?\d+)?) ?"
_MEMORY = re.compile(
    rf"(?:(?P<modules>\d\d?) ?[x×] ?)?{_FIGURE}(?:(?P<unit>[mgt]i?)b?(?: (?:ram|ecc|ddr\d|rdimm))*)?", re.IGNORECASE
)
_CAPACITY = re.compile(
    rf"{_FIGURE}(?:(?P<unit>[gtp]i?)b?(?: \(?(?:usable|net|využiteln\w+|nvme|ssd|hdd|sas|sata)\)?)*)?", re.IGNORECASE
)
_SPEED = re.compile(rf"(?:\d+/)*{_FIGURE}(?:(?P<unit>[mg])(?:b|be|bps|bit|bit/s|(?-i:b)/s|fc)?)?", re.IGNORECASE)
"""Of "10/25 GbE", the last speed counts."""
_COUNT = re.compile(r"(\d{1,5})(?:[.,]0{1,2})?(?: ?[x×](?: ?\D.*)?|[ -]?[^\W\d]+)?", re.IGNORECASE)
"""Matches "2", "32 cores", "16C" and "2 × Xeon 6526Y"."""
_CPUS_AND_CORES = re.compile(r"(\d{1,2}) ?[x×*] ?(\d{1,3})[ -]?[^\W\d]*", re.IGNORECASE)
_PORTS_AND_SPEED = re.compile(r"(\d{1,4}) ?(?:[x×]|ports?\b,?) ?((?:\d+/)*[\d.]+ ?G)[\w/]*(?:[ ,+].*)?", re.IGNORECASE)
"""Matches "24x 25GbE", also before the uplinks."""
_QUOTED_LENGTH = 40


@record
class _Measure:
    """How a column is read. ``factors`` convert to the model's unit, in which ``least`` and ``most`` are plausible.

    A number without any unit may have one of the ``usual_units``.
    """

    column: ListColumn
    pattern: re.Pattern[str]
    factors: Mapping[str, float]
    usual_units: tuple[str, ...]
    least: int
    most: int
    example: str


_SERVER_MEMORY = _Measure(ListColumn.MEMORY, _MEMORY, _MIB_BY_UNIT, ("m", "g", "t"), 8 * 2**10, 12 * 2**20, "768 GB")
_DRIVE_CAPACITY = _Measure(ListColumn.CAPACITY, _CAPACITY, _GIB_BY_UNIT, ("g", "t"), 130, 250_000, "3840 GB")
_STORE_CAPACITY = _Measure(ListColumn.CAPACITY, _CAPACITY, _GIB_BY_UNIT, ("g", "t"), 900, 20_000_000, "40 TB")
_PORT_SPEED = _Measure(ListColumn.SPEED, _SPEED, _MBIT_BY_UNIT, ("m", "g"), 1000, 800_000, "25 Gbit/s")
_CIRCUIT_SPEED = _Measure(ListColumn.SPEED, _SPEED, _MBIT_BY_UNIT, ("m", "g"), 50, 800_000, "10 Gbit/s")


def size_of(row: SheetRow, kind: ProductKind) -> ProductSize:
    """Read only the columns that this kind has. Raises ``RowUnreadable``."""
    match kind:
        case ProductKind.SERVER:
            sockets, cores = _cpus_and_cores(row)
            memory_mib = _needed(_measured(row, _SERVER_MEMORY), msg("its memory is missing"))
            size = ProductSize(kind=kind, sockets=sockets, cores=cores, memory_mib=memory_mib)
        case ProductKind.SWITCH | ProductKind.FC_SWITCH:
            ports, rate_mbit = _ports_and_speed(row)
            size = ProductSize(kind=kind, ports=ports, rate_mbit=rate_mbit)
        case ProductKind.CIRCUIT:
            rate_mbit = _needed(_measured(row, _CIRCUIT_SPEED), msg("its speed is missing"))
            size = ProductSize(kind=kind, rate_mbit=rate_mbit)
        case ProductKind.LICENCE:
            size = ProductSize(kind=kind, cores=_licensed_cores(row))
        case _:
            measure = _DRIVE_CAPACITY if kind is ProductKind.DRIVE else _STORE_CAPACITY
            capacity_gib = _needed(_measured(row, measure), msg("its capacity is missing"))
            size = ProductSize(kind=kind, capacity_gib=capacity_gib)
    if not size.can_be_built:
        raise RowUnreadable(msg("its size is beyond what a design can have"))
    return size


def states_cpus(row: SheetRow) -> bool:
    """Whether a server's row says how many CPUs it has. Otherwise their number is assumed."""
    return bool(row.text(ListColumn.CPUS)) or ListColumn.CPUS in sizes_in_other_cells(row)


def sizes_in_other_cells(row: SheetRow) -> set[ListColumn]:
    """Return the sizes that another's cell gives too, as the cores "2x16" give the CPUs."""
    columns = set()
    if _CPUS_AND_CORES.fullmatch(row.text(ListColumn.CORES)):
        columns.add(ListColumn.CPUS)
    if _PORTS_AND_SPEED.fullmatch(row.text(ListColumn.PORTS)):
        columns.add(ListColumn.SPEED)
    return columns


def count_in(text: str) -> int | None:
    count = _COUNT.fullmatch(text)
    return int(count[1]) if count else None


def unreadable_cell(row: SheetRow, column: ListColumn, example: str) -> RowUnreadable:
    cause = msg(
        "“{text}” under “{column}” is not a value such as {example}",
        text=truncated(row.text(column), _QUOTED_LENGTH),
        column=row.heading_text(column),
        example=example,
    )
    return RowUnreadable(cause)


def ambiguous_cell(row: SheetRow, column: ListColumn, example: str) -> RowUnreadable:
    cause = msg(
        "“{text}” under “{column}” can be read in two ways; write it like {example}",
        text=truncated(row.text(column), _QUOTED_LENGTH),
        column=row.heading_text(column),
        example=example,
    )
    return RowUnreadable(cause)


def _needed(size: int, cause: Message) -> int:
    if not size:
        raise RowUnreadable(cause)
    return size


def _cpus_and_cores(row: SheetRow) -> tuple[int, int]:
    sockets = _count(row, ListColumn.CPUS)
    if both := _CPUS_AND_CORES.fullmatch(row.text(ListColumn.CORES)):
        if sockets and sockets != int(both[1]):
            raise RowUnreadable(msg("its CPUs and its cores give different numbers of CPUs"))
        return int(both[1]), int(both[1]) * int(both[2])
    cores = _needed(_count(row, ListColumn.CORES), msg("its number of cores is missing"))
    if not sockets:
        sockets = 1 if cores % 2 else 2
    if cores % sockets:
        raise RowUnreadable(msg("its cores cannot be divided equally among its CPUs"))
    return sockets, cores


def _ports_and_speed(row: SheetRow) -> tuple[int, int]:
    rate_mbit = _measured(row, _PORT_SPEED)
    both = _PORTS_AND_SPEED.fullmatch(row.text(ListColumn.PORTS))
    if both is None:
        return _needed(_count(row, ListColumn.PORTS), msg("its number of ports is missing")), rate_mbit
    beside_ports = _measured(replace(row, replaced={ListColumn.SPEED: both[2]}), _PORT_SPEED)
    if rate_mbit not in {0, beside_ports}:
        raise RowUnreadable(msg("its ports and its speed give different speeds"))
    return int(both[1]), beside_ports


def _licensed_cores(row: SheetRow) -> int:
    pack_cores = limits.CORES_PER_PACK.value
    cores = _count(row, ListColumn.CORES) or pack_cores
    if cores % pack_cores:
        raise RowUnreadable(msg("a licence covers an even number of cores"))
    return cores


def _count(row: SheetRow, column: ListColumn) -> int:
    """Return 0 for an empty cell."""
    if not row.text(column):
        return 0
    count = count_in(row.text(column))
    if count is None:
        raise unreadable_cell(row, column, "2" if column is ListColumn.CPUS else "32")
    return count


def _measured(row: SheetRow, measure: _Measure) -> int:
    """Return the size in the model's unit, or 0 for an empty cell."""
    column = measure.column
    if row.text(column) in {"", "0"}:
        return 0
    cell = measure.pattern.fullmatch(row.text(column))
    if cell is None:
        raise unreadable_cell(row, column, measure.example)
    readings = _readings(row, measure, cell)
    # A small size is taken at its word if it has only one reading. It does no harm, since it never suffices.
    least = measure.least if len(readings) > 1 else 1
    plausible = [size for size in readings if least <= size <= measure.most]
    if len(plausible) > 1:
        raise ambiguous_cell(row, column, measure.example)
    if not plausible:
        raise unreadable_cell(row, column, measure.example)
    return plausible[0]


def _readings(row: SheetRow, measure: _Measure, cell: re.Match[str]) -> set[int]:
    """Return every size that the cell can mean."""
    unit = cell["unit"] or re.split("[bB]", row.unit(measure.column))[0]
    units = (unit.casefold(),) if unit else measure.usual_units
    value = row.value(measure.column)
    if not isinstance(value, str):
        figures = {number(value)}
    elif unit:
        # The mark in "7,680" or "1.920" may separate thousands or decimals.
        figures = {number(cell["figure"], decimal_comma=True), number(cell["figure"], decimal_comma=False)}
    else:
        figures = {number(cell["figure"], whole=True)}
    modules = int(cell.groupdict().get("modules") or 1)
    sizes = set()
    for figure in figures:
        for name in units:
            if figure is not None and name in measure.factors:
                sizes.add(round(modules * figure * measure.factors[name]))
    return sizes
