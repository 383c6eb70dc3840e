"""Note the cells of a row whose size cannot be taken as it stands: it is struck through, or is no number."""

import re
from collections.abc import Container, Iterator, Mapping, Sequence

from designer.importing.column_mapping import Field
from designer.importing.inventory import UnreadSize
from designer.importing.parsing.table import InventoryColumn, InventoryRow, is_blank, text_of
from designer.importing.readers.size_columns import amount_in, count_in
from designer.model.workload import SizeKind

_SIZES = {
    Field.VCPUS: SizeKind.VCPUS,
    Field.SOCKETS: SizeKind.VCPUS,
    Field.CORES_PER_SOCKET: SizeKind.VCPUS,
    Field.MEMORY: SizeKind.MEMORY,
    Field.ASSIGNED: SizeKind.MEMORY,
    Field.DISK: SizeKind.DISK,
}
_RANGE = re.compile(r"(\d.*?)\s*(?:[-–—~…/]|\.{2,3}|\b(?:to|or|až|nebo|bis|oder)\b)\s*(\d.*)", re.IGNORECASE)
_LONGEST = 40


def unread_sizes(
    row: InventoryRow, columns: Mapping[Field, Sequence[InventoryColumn]], struck: Container[int]
) -> Iterator[UnreadSize]:
    """``struck`` are the positions of the row's struck-through cells. A range offers its upper end."""
    for field, size in _SIZES.items():
        is_stand_in = field is Field.ASSIGNED and Field.MEMORY in columns
        for column in () if is_stand_in else columns.get(field, ()):
            cell = row.at(column)
            if is_blank(cell):
                continue
            amount = _amount(cell, field, column, row)
            if amount is not None and column.position in struck:
                yield UnreadSize(size, text_of(cell)[:_LONGEST], (amount,), is_struck=True)
            elif amount is None:
                text = text_of(cell)[:_LONGEST]
                ends = _RANGE.fullmatch(text) if text == text_of(cell) else None  # a cut-off end is no amount
                is_whole = field not in {Field.SOCKETS, Field.CORES_PER_SOCKET}
                upper = _amount(ends[2], field, column, row) if ends and is_whole else None
                yield UnreadSize(size, text, (upper,) if upper else ())


def _amount(cell: object, field: Field, column: InventoryColumn, row: InventoryRow) -> float | None:
    if not field.is_size:
        return count_in(cell)
    return amount_in(cell, field, column.unit or "mib", decimal_comma=row.decimal_comma)
