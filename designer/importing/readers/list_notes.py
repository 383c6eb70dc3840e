"""What the reader of plain lists has guessed."""

from collections.abc import Iterator, Sequence

from designer.base.texts import Message, msg
from designer.importing.column_mapping import UNITS, DiskReading, Field
from designer.importing.parsing.console_tables import is_cut_off
from designer.importing.readers.list_columns import MappedTable

UNIT_NAMES = {spelling: unit for unit in UNITS for spelling in (unit.casefold(), unit.casefold().replace("i", ""))}


def assumptions_of(tables: Sequence[MappedTable]) -> tuple[Message, ...]:
    return tuple(dict.fromkeys(note for mapped in tables for note in _guesses(mapped)))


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
    if mapped.has_vms and mapped.has_sizes and any(is_cut_off(mapped.name(row)) for row in mapped.table):
        yield msg("Some names in the inventory are cut off. Equal rows with such a name count as separate VMs.")
    for joined in mapped.joined:
        if list(joined.readings) == [DiskReading.SUM]:
            yield msg(
                "Numbers that share a cell of “{column}” are a VM's disks, and are added up.", column=joined.heading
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
