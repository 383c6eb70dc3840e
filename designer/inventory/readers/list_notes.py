"""What the reader of plain lists has guessed, and what it warns of."""

import re
from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg, msg_n
from designer.inventory.column_mapping import UNITS, Field
from designer.inventory.parsing.heading_words import words_of
from designer.inventory.readers.list_columns import MappedTable
from designer.inventory.readers.size_columns import total_in

_GROUPED = re.compile(r"[1-9][.,]\d{3}")
_MOST_NAMED = 12
UNIT_NAMES = {spelling: unit for unit in UNITS for spelling in (unit.casefold(), unit.casefold().replace("i", ""))}


def _ambiguous_disks(mapped: MappedTable) -> Iterator[str]:
    """Yield the disk sizes such as “2.000” that are read as a few GiB but may mean thousands."""
    for column in mapped.columns.get(Field.DISK, ()):
        if column.unit in {"gb", "gib"}:
            for row in mapped.table:
                cell = row.at(column)
                if (
                    isinstance(cell, str)
                    and _GROUPED.fullmatch(cell.strip())
                    and (row.size_at(column) or 0) < 10 * 1024
                ):
                    yield cell.strip()


def warnings_of(tables: Sequence[MappedTable], subtotals: Sequence[str]) -> tuple[Message, ...]:
    """Return the warnings; ``subtotals`` names the VMs with a further disk that may be a subtotal."""
    found = [note for mapped in tables for note in _warnings(mapped)]
    if subtotals:
        found.append(
            msg(
                "Warning: a row without a name equals the sum of the disks above it and is added as a further disk "
                "to {vms}. If it is a subtotal, delete the row.",
                vms=tuple(dict.fromkeys(subtotals))[:_MOST_NAMED],
            )
        )
    return tuple(dict.fromkeys(found))


def assumptions_of(tables: Sequence[MappedTable]) -> tuple[Message, ...]:
    return tuple(dict.fromkeys(note for mapped in tables for note in _guesses(mapped)))


def _warnings(mapped: MappedTable) -> Iterator[Message]:
    columns = [column for field, own in mapped.columns.items() if field.is_size for column in own]
    if pair := next((cell for row in mapped.table for column in columns if total_in(cell := row.at(column))), None):
        yield msg(
            "Warning: of sizes such as “{text}”, only the second is read, as the total. If both count, join them "
            "with “+”.",
            text=str(pair)[:40],
        )
    if text := next(_ambiguous_disks(mapped), None):
        yield msg(
            "Warning: the disk size “{text}” is read as a decimal number. If it means thousands, remove the separator.",
            text=text,
        )
    if mapped.doubtful:
        yield msg_n(
            "Warning: {n} column of numbers is not read and could hold a size: {columns}. Assign it or ignore it.",
            "Warning: {n} columns of numbers are not read and could hold sizes: {columns}. Assign or ignore them.",
            len(mapped.doubtful),
            columns=tuple(mapped.table.labels[place] for place in mapped.doubtful[:_MOST_NAMED]),
        )
    sizes = (field for field in (Field.VCPUS, Field.MEMORY, Field.DISK) if field in mapped.columns)
    totals = tuple(mapped.heading(field) for field in sizes if words_of(mapped.heading(field)).is_total)
    if totals and mapped.has_vms and Field.QUANTITY in mapped.columns:
        yield msg(
            "Warning: the numbers under {columns} are read as sizes of one VM and multiplied by “{quantity}”. If they "
            "are totals of the row, add columns for one VM.",
            columns=totals,
            quantity=mapped.heading(Field.QUANTITY),
        )
    rows = mapped.table if mapped.has_vms else ()
    if cells := [text for row in rows for _, text in mapped.unreadable(row) if any(map(str.isdigit, text))]:
        yield msg_n(
            "Warning: {n} cell with a size or quantity is not understood and is left out: “{text}”.",
            "Warning: {n} cells with a size or quantity are not understood and are left out, such as “{text}”.",
            len(cells),
            text=cells[0][:40],
        )


def _guesses(mapped: MappedTable) -> Iterator[Message]:
    if mapped.has_vms and {Field.SOCKETS, Field.CORES_PER_SOCKET} <= mapped.columns.keys():
        yield msg(
            "A VM's vCPUs are “{sockets}” times “{cores}”.",
            sockets=mapped.heading(Field.SOCKETS),
            cores=mapped.heading(Field.CORES_PER_SOCKET),
        )
    if Field.QUANTITY in mapped.columns and mapped.has_hosts:
        yield msg(
            "Each row stands for as many hosts as “{column}” says; its sizes are those of one host.",
            column=mapped.heading(Field.QUANTITY),
        )
    elif Field.QUANTITY in mapped.columns:
        yield msg(
            "Each row stands for as many VMs as “{column}” says; its sizes are those of one VM.",
            column=mapped.heading(Field.QUANTITY),
        )
    if mapped.are_hosts_guessed:
        yield msg(
            "The entries under “{column}” are read as hosts because of their size. If they are VMs, map that column to "
            "the VM's name.",
            column=mapped.heading(Field.HOST),
        )
    for column in (column for own in mapped.columns.values() for column in own if column.position in mapped.guessed):
        yield msg(
            "The column “{column}” names no unit; its numbers are read as {unit}.",
            column=mapped.table.labels[column.position],
            unit=UNIT_NAMES[column.unit or "gib"],
        )
